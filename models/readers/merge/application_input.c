/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Deployments and StatefulSets are an application if the input has no control plane.
 * In a dump of a host, they are only its load if --set describes a vCluster.
 */
#include "models/readers/merge/application_input.h"

#include <string.h>

#include "models/account/account_words.h"
#include "models/readers/apps/app_objects.h"
#include "models/readers/apps/app_owners.h"
#include "models/readers/apps/app_slice.h"
#include "models/readers/apps/operators.h"
#include "models/design/fields/field_types.h"
#include "models/design/fields/object_keys.h"
#include "models/readers/merge/merge_state.h"
#include "models/text/input_faults.h"
#include "models/text/shown_values.h"

/* Beside Nodes and without workloads, pods are the load under a vCluster. */
void ha_application_adopt_pods(struct ha_merge *m)
{
    const struct ha_design_request *r = m->input->request;
    const struct ha_adoption wanted = {.takes_all = r->slice != NULL &&
                                                    r->slice->to_fill != NULL,
                                       .has_nodes = m->layers.nodes->n > 0,
                                       .service = r->service};

    m->facts.live = r->original != NULL ? r->original->pods
                                        : ha_live_pods_index(m->arena, m->layers.pods);
    if (m->facts.values_file == NULL && m->layers.pods->n > 0 &&
        (wanted.takes_all || !wanted.has_nodes || ha_application_is_meant(m))) {
        ha_app_adopt_pods(m->arena, m->layers.manifests, m->facts.live, wanted);
    }
}

int ha_application_expand(struct ha_merge *m, struct sim_err *err)
{
    if (m->facts.values_file != NULL && !ha_application_is_inside(&m->layers)) {
        return 0;
    }
    const int code = ha_operators_expand(m->arena, m->layers.manifests, err);

    return code != 0 ? code : ha_operators_guess(m->arena, m->layers.manifests, err);
}

/* A slice has objects that its survey has checked. */
int ha_application_check_types(const struct ha_merge *m, struct sim_err *err)
{
    const struct ha_slice *slice = m->input->request->slice;
    int code = 0;

    for (uint32_t i = 0;
         (slice == NULL || slice->to_fill != NULL) && i < m->layers.manifests->n; i++) {
        ha_fault_note(&code, ha_field_types_check(m->layers.manifests->item[i], err),
                      err);
    }
    return code;
}

bool ha_request_sets_values(const struct ha_design_request *request)
{
    for (uint32_t i = 0; i < request->n_sets; i++) {
        const char *set = request->set[i];

        if (!ha_is_object_key(set) &&
            !ha_piece_is((struct ha_piece){set, strcspn(set, ".=")},
                         "host|catalog|workloads|services|" HA_HARMLESS_KEY)) {
            return true;
        }
    }
    return false;
}

bool ha_application_is_meant(const struct ha_merge *m)
{
    return ha_count_workloads(&m->layers) > 0 &&
           (m->layers.nodes->n == 0 || !ha_request_sets_values(m->input->request));
}

static int check_inside(const struct ha_merge *m, struct sim_err *err)
{
    int code = 0;

    if (m->input->request->slice != NULL) {
        code =
            ha_yaml_error(err, ha_yaml_get(m->layers.overlay, "runsIn"),
                          "an audit cannot evaluate an application inside a vCluster");
        sim_err_hint(err, "give the same files to nines run, lint or compare; or audit "
                          "them without runsIn");
    } else if (m->facts.values_file == NULL || m->layers.control_plane != NULL ||
               m->facts.release.is_rendered || m->facts.subject.api != NULL ||
               ha_count_workloads(&m->layers) == 0) {
        code = ha_yaml_error(err, ha_yaml_get(m->layers.overlay, "runsIn"),
                             "runsIn: vcluster needs the values of a vCluster and the "
                             "Deployments that run in it");
        sim_err_hint(err, "name the values, also if they lie in a folder: nines run "
                          "vcluster.yaml -f app.yaml -f overlay.yaml");
    }
    return code;
}

/* A control plane in pods takes only the corrections that concern etcd's members. */
static bool corrects_members(const struct ha_merge *m)
{
    const struct ha_yaml *all = ha_yaml_get(m->layers.overlay, "workloads");
    bool does = m->facts.subject.etcd != NULL && all != NULL &&
                all->kind == HA_YAML_MAP &&
                ha_yaml_get(m->layers.overlay, "services") == NULL;

    for (uint32_t i = 0; does && i < all->n; i++) {
        const struct ha_yaml *own = all->entry[i].value;
        const bool is_api =
            strcmp(all->entry[i].key, ha_app_name(m->facts.subject.api)) == 0;

        does = own->kind == HA_YAML_MAP &&
               strcmp(all->entry[i].key, ha_app_name(m->facts.subject.dns)) != 0;
        for (uint32_t k = 0; does && k < own->n; k++) {
            does = ha_is_among(own->entry[k].key,
                               is_api ? "discovers" : "needs|scales|pinned");
        }
    }
    return does;
}

/* Does the input have Pods, but neither their workloads nor a control plane? */
static bool is_bare_dump(const struct ha_merge *m)
{
    return m->layers.pods->n > 0 && m->facts.values_file == NULL &&
           m->layers.control_plane == NULL && !m->facts.release.is_rendered &&
           m->facts.subject.api == NULL && ha_count_workloads(&m->layers) == 0;
}

int ha_application_check(const struct ha_merge *m, struct sim_err *err)
{
    int code = 0;

    if (ha_application_is_inside(&m->layers)) {
        return check_inside(m, err);
    }
    if (m->input->request->varied != NULL && !m->facts.subject.has_application) {
        code = sim_err_set(err, SIM_ERR_USAGE,
                           "--replicas names the workload \"%.60s\", and the input is "
                           "no application",
                           m->input->request->varied);
        sim_err_hint(
            err, "%s",
            is_bare_dump(m)
                ? "to count nodes, use nines fleet with --vary NAME:replicas=3,5; "
                  "otherwise, add the workloads to the dump: kubectl get nodes,all -A "
                  "-o json"
                : "omit the name, as in --replicas 3,5; to vary only etcd, use "
                  "--vary members=3,5");
    } else if (m->layers.overlay != NULL && !m->facts.subject.has_application &&
               m->facts.subject.store == NULL && !corrects_members(m)) {
        code = ha_yaml_error(err, m->layers.overlay,
                             "workloads and services correct how an application is "
                             "read, and the input is none");
        sim_err_hint(err, "give its Deployments and StatefulSets: nines run app.yaml "
                          "-f overlay.yaml");
    } else if (m->facts.subject.has_application && m->layers.values->n > 0) {
        code = ha_origin_error(err, &m->layers.values->entry[0].value->place,
                               "an application has no key \"%.60s\"",
                               m->layers.values->entry[0].key);
        sim_err_hint(err,
                     "change a manifest with --set Deployment/NAME.spec.replicas=3, or "
                     "its reading with --set workloads.NAME.needs=2");
    }
    return code;
}
