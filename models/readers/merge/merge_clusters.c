/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides whether the cluster of an installer is the design or its host, which depends
 * on all the other files. Then its form reads it. */
#include "models/readers/merge/merge_clusters.h"

#include <string.h>

#include "models/readers/merge/application_input.h"
#include "models/readers/merge/manifest_parts.h"
#include "models/readers/merge/merge_trees.h"

/* Takes the objects that belong to the clusters out of the manifests. */
static const struct ha_yaml *take_others(struct ha_merge *m)
{
    struct ha_yaml *others = ha_yaml_new_list(m->arena);
    struct ha_yaml *rest = ha_yaml_new_list(m->arena);

    for (uint32_t i = 0; i < m->layers.manifests->n; i++) {
        struct ha_yaml *object = m->layers.manifests->item[i];

        ha_yaml_append(m->arena, ha_belongs_to_installer(object) ? others : rest,
                       object);
    }
    m->layers.manifests = rest;
    return others;
}

static bool has_count(const struct ha_merge *m)
{
    const struct ha_design_request *request = m->input->request;

    for (uint32_t i = 0; i < request->n_sets; i++) {
        if (strncmp(request->set[i], "nodes=", strlen("nodes=")) == 0 ||
            strstr(request->set[i], ",nodes=") != NULL) {
            return true;
        }
    }
    return request->replicas > 0 ||
           ha_yaml_get(m->layers.control_plane, "nodes") != NULL;
}

/* True if the input has a control plane that needs a host, other than Kamaji's. */
static bool has_tenant(const struct ha_merge *m)
{
    return ha_sources_have(&m->sources, HA_SOURCE_FILE) ||
           ha_sources_have(&m->sources, HA_SOURCE_INLINE) ||
           ha_sources_have(&m->sources, HA_SOURCE_RENDERED) ||
           ha_manifest_first_api(m) != NULL;
}

/* The workloads of operators are added only later, after --set. So a copy tells whether
 * there will be any. A faulty resource counts too, and is reported then. */
static bool has_application(const struct ha_merge *m)
{
    struct ha_merge copy = *m;
    struct sim_err ignored;

    copy.layers.manifests = ha_yaml_merge(m->arena, NULL, m->layers.manifests);
    return ha_application_expand(&copy, &ignored) != 0 ||
           ha_application_is_meant(&copy);
}

static bool is_hosted(const struct ha_merge *m)
{
    for (const struct ha_installed *c = m->installed; c != NULL; c = c->next) {
        if (c->is_hosted) {
            return true;
        }
    }
    return false;
}

static int refuse_second(const struct ha_installed *first,
                         const struct ha_installed *second, struct sim_err *err)
{
    const int code =
        ha_yaml_error(err, second->doc, "a second cluster; the first is at %s:%d",
                      first->doc->place.file, first->doc->place.line);

    sim_err_hint(err, "pass one cluster at a time; nines compare A B compares two");
    return code;
}

static int read_cluster(struct ha_merge *m, const struct ha_installed *cluster,
                        struct sim_err *err)
{
    const struct ha_form_call call = ha_merge_call(m, cluster->path);
    struct ha_form_result result = ha_merge_begin_result(m);
    const int code = cluster->read(&call, cluster, &result, err);
    const int merged = ha_merge_result(m, &result, cluster->path, err);

    return code != 0 ? code : merged;
}

static int adopt_clusters(struct ha_merge *m, bool is_host, struct sim_err *err)
{
    const struct ha_installed *done[2] = {NULL, NULL}; /* by is_hosted */
    const struct ha_yaml *others;
    bool can_choose_host;
    int code = 0;

    if (m->installed == NULL) {
        return 0;
    }
    others = take_others(m);
    is_host = is_host || is_hosted(m) || has_tenant(m) || ha_application_is_meant(m) ||
              has_application(m);
    /* --design chooses among hosts only if no design has a name */
    can_choose_host =
        m->offers.first == NULL && !is_hosted(m) && m->installed->next != NULL;
    for (struct ha_installed *c = m->installed; c != NULL && code == 0; c = c->next) {
        if (c->is_hosted && has_tenant(m)) {
            /* as in a dump: its Deployment is there too, and says more */
            ha_merge_note_as(
                m, ha_left_out(HA_MAJOR, "the TenantControlPlane"),
                "not read: the TenantControlPlane in %s, because the input "
                "has another control plane",
                c->doc->place.file);
            continue;
        }
        c->is_alone = !is_host && m->input->request->prefers_host;
        c->is_host = (is_host || c->is_alone) && !c->is_hosted;
        c->has_count = has_count(m);
        if ((!c->is_host || can_choose_host) &&
            !ha_offers_add(&m->offers, c->doc, c->name != NULL ? c->name : c->path)) {
            continue;
        }
        c->doc = ha_installed_fill(m->arena, c->doc, &m->facts.notes);
        c->others = ha_installed_fill(m->arena, others, &m->facts.notes);
        code = done[c->is_hosted] != NULL ? refuse_second(done[c->is_hosted], c, err)
                                          : read_cluster(m, c, err);
        done[c->is_hosted] = c;
    }
    return code;
}

int ha_installed_adopt(struct ha_merge *m, bool is_host, struct sim_err *err)
{
    const int code = adopt_clusters(m, is_host, err);

    return code == 0 && m->addition != NULL ? read_cluster(m, m->addition, err) : code;
}
