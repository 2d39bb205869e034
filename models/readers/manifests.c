/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Reads a control plane from Kubernetes objects.
 *
 * vCluster. Its chart stores all values in the Secret vc-config-NAME (older charts: a
 * ConfigMap), under config.yaml. These values are the design; the other objects follow
 * from them.
 *
 * Other hosted control planes (Kamaji, k0smotron, HyperShift, plain Deployments). A
 * workload is recognised by the images of its containers, or by their names where the
 * image has none (OpenShift). What the values of a vCluster can say is translated to
 * them: replicas, volume claims, probes, the disruption budget. So --replicas and --set
 * work. The pods themselves (labels, affinity, tolerations, resources) replace those of
 * the vCluster chart afterwards.
 *
 *   API server and etcd in one pod, k3s, k0s    embedded etcd (one replica: SQLite)
 *   etcd in a workload of its own               deployed etcd
 *
 * Objects of other kinds are ignored: Services, roles, custom resources.
 *
 * Sources: loft-sh/vcluster chart/templates/config-secret.yaml; clastix/kamaji
 * docs/concepts.md.
 *
 * Leaves out: controller managers in a Deployment of their own, whose failures are
 * those of the API server's pods; databases behind kine.
 */
#include "models/readers/manifests.h"

#include <string.h>

#include "models/design/pod_resources.h"
#include "models/text/yaml_reader.h"

enum part { API = 1, ETCD = 2, DNS = 4 };

static const struct {
    const char *name; /* of an image or a container */
    uint32_t parts;
} images[] = {
    {"kube-apiserver", API}, {"k3s", API | ETCD}, {"k0s", API | ETCD},
    {"vcluster-pro", API},   {"vcluster", API},   {"etcd", ETCD},
    {"coredns", DNS},
};

struct found {
    const struct ha_yaml *api, *etcd, *dns; /* workloads, or NULL */
};

/* ---- the values of a vCluster ---- */

static int digit_of(char c)
{
    static const char digits[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    const char *at = c != '\0' ? strchr(digits, c) : NULL;

    return at != NULL ? (int)(at - digits) : -1;
}

/* Decodes base64; other characters (line breaks, padding) are skipped. */
static char *decode(struct sim_arena *arena, const char *text, size_t *length)
{
    char *out = sim_arena_alloc(arena, strlen(text) + 1);
    uint32_t bits = 0;
    int n_bits = 0;

    *length = 0;
    for (; *text != '\0'; text++) {
        if (digit_of(*text) < 0) {
            continue;
        }
        bits = bits << 6 | (uint32_t)digit_of(*text);
        n_bits += 6;
        if (n_bits >= 8) {
            n_bits -= 8;
            out[(*length)++] = (char)(bits >> n_bits & 0xff);
        }
    }
    out[*length] = '\0';
    return out;
}

static const struct ha_yaml *find_config(const struct ha_yaml *object)
{
    const char *name = ha_yaml_text(ha_yaml_at(object, "metadata.name"), "");
    const struct ha_yaml *config =
        ha_yaml_get(ha_yaml_get(object, "data"), "config.yaml");

    return strlen(name) > strlen("vc-config-") &&
                   strncmp(name, "vc-config-", strlen("vc-config-")) == 0 &&
                   ha_yaml_text(config, NULL) != NULL
               ? config
               : NULL;
}

static int read_config(struct ha_layers *l, const struct ha_yaml *object,
                       const struct ha_yaml *config, struct sim_err *err)
{
    const char *name = ha_yaml_text(ha_yaml_at(object, "metadata.name"), "");
    bool is_secret =
        strcmp(ha_yaml_text(ha_yaml_get(object, "kind"), ""), "Secret") == 0;
    const char *text = config->written;
    size_t length = strlen(text);

    if (is_secret) {
        text = decode(l->arena, text, &length);
    }
    if (l->name == NULL) {
        l->name = name + strlen("vc-config-");
    }
    return ha_layers_add_text(
        l, sim_arena_printf(l->arena, "%s (%s)", object->place.file, name), text,
        length, err);
}

/* ---- other control planes ---- */

/* Does the name of an image or a container say what it is? "registry/etcd:3.5" does. */
static bool is_called(const char *text, const char *name)
{
    const char *slash = strrchr(text, '/');
    const char *base = slash != NULL ? slash + 1 : text;
    size_t n = strlen(name);

    return strncmp(base, name, n) == 0 && strchr(":@", base[n]) != NULL;
}

static uint32_t parts_of(const struct ha_yaml *workload)
{
    const struct ha_yaml *list = ha_yaml_at(workload, "spec.template.spec.containers");
    uint32_t parts = 0;

    for (uint32_t c = 0; list != NULL && list->kind == HA_YAML_LIST && c < list->n;
         c++) {
        const char *image = ha_yaml_text(ha_yaml_get(list->item[c], "image"), "");
        const char *name = ha_yaml_text(ha_yaml_get(list->item[c], "name"), "");

        for (size_t i = 0; i < sizeof(images) / sizeof(images[0]); i++) {
            if (is_called(image, images[i].name) || is_called(name, images[i].name)) {
                parts |= images[i].parts;
            }
        }
    }
    return parts;
}

static int take(const struct ha_yaml **slot, const struct ha_yaml *workload,
                const char *what, struct sim_err *err)
{
    int code = 0;

    if (*slot != NULL) {
        code =
            ha_yaml_error(err, workload, "a second workload runs %s: %.60s and %.60s",
                          what, ha_yaml_text(ha_yaml_at(*slot, "metadata.name"), ""),
                          ha_yaml_text(ha_yaml_at(workload, "metadata.name"), ""));
        sim_err_hint(err, "give the manifests of one control plane");
    }
    *slot = workload;
    return code;
}

static int find_workloads(const struct ha_yaml *list, struct found *out,
                          struct sim_err *err)
{
    int code = 0;

    for (uint32_t i = 0; i < list->n && code == 0; i++) {
        uint32_t parts = parts_of(list->item[i]);

        if ((parts & API) != 0) {
            code = take(&out->api, list->item[i], "the API server", err);
        } else if ((parts & ETCD) != 0) {
            code = take(&out->etcd, list->item[i], "etcd", err);
        } else if ((parts & DNS) != 0) {
            code = take(&out->dns, list->item[i], "CoreDNS", err);
        }
    }
    return code;
}

/* Says what is missing. */
static int check_found(const struct ha_yaml *list, const struct found *f,
                       struct sim_err *err)
{
    int code = 0;

    if (f->api == NULL) {
        code = ha_yaml_error(err, list->item[0],
                             "no API server among the manifests: no container has the "
                             "image kube-apiserver, k3s, k0s or vcluster");
        sim_err_hint(err, "add the Deployment or StatefulSet that runs it; "
                          "nines import makes a host file from nodes and pods");
    } else if (f->etcd == NULL && (parts_of(f->api) & ETCD) == 0) {
        code = ha_yaml_error(err, f->api,
                             "%.60s needs an etcd, and no container has the "
                             "image etcd",
                             ha_yaml_text(ha_yaml_at(f->api, "metadata.name"), ""));
        sim_err_hint(err, "add the StatefulSet that runs it");
    }
    return code;
}

/* ---- translation to values ---- */

/* The tree with path = value, which may be NULL: then nothing changes. */
static struct ha_yaml *with(struct sim_arena *arena, const struct ha_yaml *tree,
                            const char *path, const struct ha_yaml *value)
{
    char *rest = sim_arena_strdup(arena, path);
    struct ha_yaml *inner = ha_yaml_merge(arena, value, NULL);

    for (char *dot = rest; value != NULL && dot != NULL;) {
        struct ha_yaml *outer = ha_yaml_new_map(arena);

        dot = strrchr(rest, '.');
        ha_yaml_set(arena, outer, dot != NULL ? dot + 1 : rest, inner);
        inner = outer;
        if (dot != NULL) {
            *dot = '\0';
        }
    }
    return ha_yaml_merge(arena, tree, value != NULL ? inner : NULL);
}

static struct ha_yaml *plain(struct sim_arena *arena, const char *text)
{
    return ha_yaml_new_scalar(arena, text, true);
}

struct copied {
    const char *from, *to;
};

static struct ha_yaml *copy_all(struct sim_arena *arena, struct ha_yaml *values,
                                const struct ha_yaml *object, const char *prefix,
                                const struct copied *row, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        values =
            with(arena, values, sim_arena_printf(arena, "%s.%s", prefix, row[i].to),
                 ha_yaml_at(object, row[i].from));
    }
    return values;
}

#define COPY_ALL(arena, values, object, prefix, rows)                                  \
    copy_all(arena, values, object, prefix, rows, sizeof(rows) / sizeof((rows)[0]))

static struct ha_yaml *add_workload(struct sim_arena *arena, struct ha_yaml *values,
                                    const struct ha_yaml *workload, const char *prefix)
{
    static const struct copied rows[] = {
        {"spec.replicas", "highAvailability.replicas"},
        {"spec.podManagementPolicy", "scheduling.podManagementPolicy"},
        {"spec.volumeClaimTemplates", "persistence.volumeClaimTemplates"}};

    values = with(arena, values,
                  sim_arena_printf(arena, "%s.persistence.volumeClaim.enabled", prefix),
                  plain(arena, "false")); /* volumeClaimTemplates count without it */
    return COPY_ALL(arena, values, workload, prefix, rows);
}

static bool selects(const struct ha_yaml *pdb, const struct ha_yaml *workload)
{
    const struct ha_yaml *wanted = ha_yaml_at(pdb, "spec.selector.matchLabels");
    const struct ha_yaml *labels =
        ha_yaml_at(workload, "spec.template.metadata.labels");
    bool does = wanted != NULL && wanted->kind == HA_YAML_MAP && wanted->n > 0;

    for (uint32_t i = 0; does && i < wanted->n; i++) {
        does = strcmp(ha_yaml_text(ha_yaml_get(labels, wanted->entry[i].key), ""),
                      ha_yaml_text(wanted->entry[i].value, "")) == 0;
    }
    return does;
}

static struct ha_yaml *add_budget(struct sim_arena *arena, struct ha_yaml *values,
                                  const struct ha_yaml *list, const struct ha_yaml *api)
{
    static const char pdb[] = "controlPlane.advanced.podDisruptionBudget";
    static const struct copied rows[] = {
        {"spec.minAvailable", "minAvailable"},
        {"spec.maxUnavailable", "maxUnavailable"},
        {"spec.unhealthyPodEvictionPolicy", "unhealthyPodEvictionPolicy"}};

    for (uint32_t i = 0; i < list->n; i++) {
        const char *kind = ha_yaml_text(ha_yaml_get(list->item[i], "kind"), "");

        if (strcmp(kind, "PodDisruptionBudget") == 0 && selects(list->item[i], api)) {
            values = with(arena, values, sim_arena_printf(arena, "%s.enabled", pdb),
                          plain(arena, "true"));
            values = COPY_ALL(arena, values, list->item[i], pdb, rows);
        }
    }
    return values;
}

static const char *store_of(const struct found *f)
{
    int64_t replicas = 1;

    if (f->etcd != NULL) {
        return "deploy";
    }
    (void)ha_yaml_int(ha_yaml_at(f->api, "spec.replicas"), &replicas);
    return replicas > 1 || strcmp(ha_yaml_text(ha_yaml_get(f->api, "kind"), ""),
                                  "StatefulSet") != 0
               ? "embedded"
               : NULL; /* SQLite */
}

static struct ha_yaml *translate(struct ha_layers *l, const struct found *f)
{
    static const char etcd[] = "controlPlane.backingStore.etcd";
    static const char dns[] = "controlPlane.coredns";
    struct sim_arena *arena = l->arena;
    struct ha_yaml *values = ha_yaml_new_map(arena);
    const char *store = store_of(f);

    values = add_workload(arena, values, f->api, "controlPlane.statefulSet");
    if (store != NULL) {
        values =
            with(arena, values, sim_arena_printf(arena, "%s.%s.enabled", etcd, store),
                 plain(arena, "true"));
    }
    if (f->etcd != NULL) {
        values = add_workload(arena, values, f->etcd,
                              sim_arena_printf(arena, "%s.deploy.statefulSet", etcd));
    }
    values = with(arena, values, sim_arena_printf(arena, "%s.enabled", dns),
                  plain(arena, f->dns != NULL ? "true" : "false"));
    values = with(arena, values, sim_arena_printf(arena, "%s.deployment.replicas", dns),
                  ha_yaml_at(f->dns, "spec.replicas"));
    return add_budget(arena, values, l->manifests, f->api);
}

int ha_manifests_adopt(struct ha_layers *l, struct sim_err *err)
{
    const struct ha_yaml *list = l->manifests;
    struct found f = {NULL, NULL, NULL};
    int code = 0;

    if (list->n > 0 && (l->values->n > 0 || l->control_plane != NULL)) {
        code = ha_yaml_error(err, list->item[0],
                             "the control plane is given twice: by %s and by manifests",
                             l->values_file);
        sim_err_hint(err, "keep one of the two; nines import makes a host file from "
                          "nodes and pods");
        return code;
    }
    for (uint32_t i = 0; i < list->n; i++) {
        const struct ha_yaml *config = find_config(list->item[i]);

        if (config != NULL) {
            return read_config(l, list->item[i], config, err);
        }
    }
    code = find_workloads(list, &f, err);
    if (code == 0 && list->n > 0) {
        code = check_found(list, &f, err);
    }
    if (code == 0 && f.api != NULL) {
        l->values = translate(l, &f);
        l->api = f.api;
        l->etcd = f.etcd;
        l->dns = f.dns;
        code = ha_schema_check(&l->chart, l->values, err);
    }
    return code;
}

/* ---- pods ---- */

static void set_pods(struct ha_workload *w, const struct ha_yaml *object,
                     struct sim_arena *arena)
{
    struct ha_yaml *pod;
    struct ha_yaml *spec;

    if (object == NULL) {
        return;
    }
    pod = ha_yaml_merge(arena, ha_yaml_at(object, "spec.template"), NULL);
    spec = ha_yaml_merge(arena, ha_yaml_get(pod, "spec"), NULL);
    ha_pod_set_default_resources(arena, spec, NULL);
    ha_yaml_set(arena, pod, "spec", spec);
    w->pod_template = pod;
    w->name = ha_yaml_text(ha_yaml_at(object, "metadata.name"), w->name);
    w->is_statefulset =
        strcmp(ha_yaml_text(ha_yaml_get(object, "kind"), ""), "StatefulSet") == 0;
}

void ha_manifests_apply(const struct ha_layers *l, struct ha_design *design)
{
    struct ha_vcluster *vc = &design->vcluster;

    if (l->api != NULL) {
        set_pods(vc->cp, l->api, &design->arena);
        set_pods(vc->etcd, l->etcd, &design->arena);
        set_pods(vc->coredns, l->dns, &design->arena);
        vc->has_syncer = false;
    }
}
