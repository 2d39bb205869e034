/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A host file from the objects of a real cluster.
 *
 * Nodes of one pool and one size become one entry of nodePools for each number of them
 * in a zone. The pool is the value of the label that the provider, Karpenter or kops
 * sets. Without such a label, control-plane nodes and workers are told apart by the
 * role label.
 *
 * A Node object can be given to nines as it is, too. A host file is for what comes
 * next: changing the number of nodes, adding failure data, keeping it in git.
 *
 * The load by other pods becomes `usage:`, the requests of all pods that run,
 * divided by what the nodes offer.
 *
 * Leaves out: prices, the limits of autoscalers, extended resources.
 */
#include "models/readers/import_host.h"

#include <ctype.h>
#include <math.h>
#include <string.h>

#include "models/design/host.h"
#include "models/design/pod_resources.h"
#include "models/text/units.h"

#define ZONE_LABEL   "topology.kubernetes.io/zone"
#define REGION_LABEL "topology.kubernetes.io/region"
#define ROLE_LABEL   "node-role.kubernetes.io/control-plane"

/* Nodes of one size and rack. They may be in several zones. */
struct group {
    const char *pool;
    const char *why;            /* where its name comes from */
    const struct ha_yaml *node; /* the first */
};

struct importer {
    struct sim_arena *arena;
    FILE *out;
    struct ha_yaml *nodes, *pods, *classes, *budgets; /* lists */
    uint32_t n_groups, n_zones;
    struct group *group;
    uint32_t *group_of; /* of each node */
    const char **zone;
    uint32_t *zone_of; /* of each node */
};

/* ---- small pieces ---- */

static const char *label_of(const struct ha_yaml *node, const char *key)
{
    return ha_yaml_text(ha_yaml_get(ha_yaml_at(node, "metadata.labels"), key), NULL);
}

/* The value at the path if it is of this kind, else NULL. */
static const struct ha_yaml *part(const struct ha_yaml *object, const char *path,
                                  enum ha_node_kind kind)
{
    const struct ha_yaml *found = ha_yaml_at(object, path);

    return found != NULL && found->kind == kind ? found : NULL;
}

/* The text as a YAML scalar that reads back as a string. */
static const char *word(struct importer *im, const char *text)
{
    static const char *const reserved[] = {"true", "false", "null", "yes", "no",
                                           "on",   "off",   "y",    "n"};
    bool is_plain = isalpha((unsigned char)text[0]) != 0;
    char *out = sim_arena_alloc(im->arena, 2 * strlen(text) + 3);
    size_t n = 0;

    for (const char *c = text; *c != '\0'; c++) {
        is_plain =
            is_plain && (isalnum((unsigned char)*c) || strchr("-_./", *c) != NULL);
    }
    for (size_t i = 0; i < sizeof(reserved) / sizeof(reserved[0]); i++) {
        is_plain = is_plain && strcmp(text, reserved[i]) != 0;
    }
    if (is_plain) {
        return text;
    }
    out[n++] = '"';
    for (const char *c = text; *c != '\0'; c++) {
        if (*c == '"' || *c == '\\') {
            out[n++] = '\\';
        }
        out[n++] = *c;
    }
    out[n++] = '"';
    out[n] = '\0';
    return out;
}

/* Sorts the objects of all documents into the lists. */
static void collect(struct importer *im, struct ha_yaml *object)
{
    const struct {
        const char *kind;
        struct ha_yaml *list;
    } kinds[] = {{"Node", im->nodes},
                 {"Pod", im->pods},
                 {"StorageClass", im->classes},
                 {"PodDisruptionBudget", im->budgets}};
    const char *kind = ha_yaml_text(ha_yaml_get(object, "kind"), "");

    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
        if (strcmp(kind, kinds[i].kind) == 0) {
            ha_yaml_append(im->arena, kinds[i].list, object);
        }
    }
}

/* ---- groups and zones ---- */

static void name_pool(struct importer *im, const struct ha_yaml *node,
                      struct group *out)
{
    static const char *const labels[] = {
        "eks.amazonaws.com/nodegroup",    "cloud.google.com/gke-nodepool",
        "kubernetes.azure.com/agentpool", "agentpool",
        "karpenter.sh/nodepool",          "kops.k8s.io/instancegroup"};

    for (size_t i = 0; i < sizeof(labels) / sizeof(labels[0]); i++) {
        if (label_of(node, labels[i]) != NULL) {
            out->pool = label_of(node, labels[i]);
            out->why = sim_arena_printf(im->arena, "label %s", labels[i]);
            return;
        }
    }
    out->pool = label_of(node, ROLE_LABEL) != NULL ? "control-plane" : "workers";
    out->why = "guessed: the nodes have no label of a node pool";
}

static bool is_equal(const struct ha_yaml *a, const struct ha_yaml *b, const char *path)
{
    return strcmp(ha_yaml_text(ha_yaml_at(a, path), ""),
                  ha_yaml_text(ha_yaml_at(b, path), "")) == 0;
}

static uint32_t find_group(struct importer *im, const struct ha_yaml *node)
{
    struct group new = {.node = node};
    uint32_t n_same = 1;

    name_pool(im, node, &new);
    for (uint32_t g = 0; g < im->n_groups; g++) {
        const struct group *old = &im->group[g];
        struct group its = {.node = old->node};

        name_pool(im, old->node, &its);
        if (strcmp(its.pool, new.pool) != 0) {
            continue;
        }
        if (is_equal(old->node, node, "status.capacity.cpu") &&
            is_equal(old->node, node, "status.capacity.memory") &&
            strcmp(ha_kube_rack(old->node), ha_kube_rack(node)) == 0) {
            return g;
        }
        n_same++;
    }
    if (n_same > 1) {
        new.pool = sim_arena_printf(im->arena, "%s-%u", new.pool, n_same);
        new.why = "nodes of another size or rack in this pool";
    }
    im->group[im->n_groups] = new;
    return im->n_groups++;
}

static uint32_t find_zone(struct importer *im, const struct ha_yaml *node)
{
    const char *name = label_of(node, ZONE_LABEL);

    name = name != NULL ? name : "default";
    for (uint32_t z = 0; z < im->n_zones; z++) {
        if (strcmp(im->zone[z], name) == 0) {
            return z;
        }
    }
    im->zone[im->n_zones] = name;
    return im->n_zones++;
}

static int sort_nodes(struct importer *im, struct sim_err *err)
{
    const struct ha_yaml *nodes = im->nodes;

    im->group = sim_arena_calloc(im->arena, nodes->n, sizeof(*im->group));
    im->group_of = sim_arena_calloc(im->arena, nodes->n, sizeof(*im->group_of));
    im->zone = sim_arena_calloc(im->arena, nodes->n, sizeof(*im->zone));
    im->zone_of = sim_arena_calloc(im->arena, nodes->n, sizeof(*im->zone_of));
    for (uint32_t i = 0; i < nodes->n; i++) {
        if (ha_yaml_at(nodes->item[i], "status.capacity.cpu") == NULL) {
            int code = ha_yaml_error(err, nodes->item[i], "this Node has no status");

            sim_err_hint(err, "use the full output: kubectl get nodes -o yaml");
            return code;
        }
        im->group_of[i] = find_group(im, nodes->item[i]);
        im->zone_of[i] = find_zone(im, nodes->item[i]);
    }
    return 0;
}

static uint32_t count_nodes(const struct importer *im, uint32_t group, uint32_t zone)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < im->nodes->n; i++) {
        n += im->group_of[i] == group && im->zone_of[i] == zone;
    }
    return n;
}

/* ---- load ---- */

static int64_t amount_of(const struct ha_yaml *node, const char *resource)
{
    const struct ha_yaml *all = ha_yaml_at(node, "status.allocatable");
    const char *text = ha_yaml_text(ha_yaml_get(all, resource), "0");
    int64_t amount = 0;

    (void)(strcmp(resource, "cpu") == 0 ? ha_units_read_cpu(text, &amount)
                                        : ha_units_read_bytes(text, &amount));
    return amount;
}

/* Share of a resource of the group that pods have requested, in percent. */
static double load_of(const struct importer *im, uint32_t group, const char *resource)
{
    double offered = 0;
    double asked = 0;

    for (uint32_t i = 0; i < im->nodes->n; i++) {
        const char *name =
            ha_yaml_text(ha_yaml_at(im->nodes->item[i], "metadata.name"), "");

        if (im->group_of[i] != group) {
            continue;
        }
        offered += (double)amount_of(im->nodes->item[i], resource);
        for (uint32_t p = 0; p < im->pods->n; p++) {
            const struct ha_yaml *spec = ha_yaml_get(im->pods->item[p], "spec");
            const char *phase =
                ha_yaml_text(ha_yaml_at(im->pods->item[p], "status.phase"), "");

            if (strcmp(ha_yaml_text(ha_yaml_get(spec, "nodeName"), ""), name) == 0 &&
                strcmp(phase, "Succeeded") != 0 && strcmp(phase, "Failed") != 0) {
                asked += (double)ha_pod_request(spec, resource, 0);
            }
        }
    }
    return offered > 0 ? 100 * asked / offered : 0;
}

/* ---- writing ---- */

static void put_amounts(struct importer *im, const struct ha_yaml *node,
                        const char *key)
{
    static const char *const resources[] = {"cpu", "memory", "pods",
                                            "ephemeral-storage"};
    const struct ha_yaml *all = ha_yaml_get(ha_yaml_get(node, "status"), key);
    const char *comma = "";

    if (all == NULL) {
        return;
    }
    fprintf(im->out, "    %s: {", key);
    for (size_t i = 0; i < sizeof(resources) / sizeof(resources[0]); i++) {
        const char *text = ha_yaml_text(ha_yaml_get(all, resources[i]), NULL);

        if (text != NULL) {
            fprintf(im->out, "%s%s: %s", comma, resources[i], text);
            comma = ", ";
        }
    }
    fprintf(im->out, "}\n");
}

/* Labels that nines sets itself, or that name a single node. */
static bool is_known_label(const char *key)
{
    static const char *const known[] = {"kubernetes.io/hostname", "topology.",
                                        "failure-domain.", "beta.kubernetes.io/"};

    for (size_t i = 0; i < sizeof(known) / sizeof(known[0]); i++) {
        if (strncmp(key, known[i], strlen(known[i])) == 0) {
            return true;
        }
    }
    return false;
}

/* Do all nodes of the group have this label? */
static bool is_common(const struct importer *im, uint32_t group,
                      const struct ha_entry *label)
{
    for (uint32_t i = 0; i < im->nodes->n; i++) {
        const char *value = label_of(im->nodes->item[i], label->key);

        if (im->group_of[i] == group &&
            (value == NULL || strcmp(value, ha_yaml_text(label->value, "")) != 0)) {
            return false;
        }
    }
    return true;
}

static void put_labels(struct importer *im, uint32_t group)
{
    const struct ha_yaml *labels =
        part(im->group[group].node, "metadata.labels", HA_YAML_MAP);
    const char *head = "    labels:\n";

    for (uint32_t i = 0; labels != NULL && i < labels->n; i++) {
        const struct ha_entry *label = &labels->entry[i];

        if ((!is_known_label(label->key) || strcmp(label->key, HA_RACK_LABEL) == 0) &&
            is_common(im, group, label)) {
            fprintf(im->out, "%s      %s: %s\n", head, word(im, label->key),
                    word(im, ha_yaml_text(label->value, "")));
            head = "";
        }
    }
}

static void put_taints(struct importer *im, const struct ha_yaml *node)
{
    const struct ha_yaml *taints = part(node, "spec.taints", HA_YAML_LIST);
    const char *head = "    taints:\n";

    for (uint32_t i = 0; taints != NULL && i < taints->n; i++) {
        const struct ha_yaml *taint = taints->item[i];
        const char *key = ha_yaml_text(ha_yaml_get(taint, "key"), "");

        if (key[0] == '\0' ||
            strncmp(key, "node.kubernetes.io/", strlen("node.kubernetes.io/")) == 0) {
            continue; /* of the present state, such as not-ready */
        }
        fprintf(im->out, "%s      - {key: %s, value: %s, effect: %s}\n", head,
                word(im, key), word(im, ha_yaml_text(ha_yaml_get(taint, "value"), "")),
                word(im, ha_yaml_text(ha_yaml_get(taint, "effect"), "NoSchedule")));
        head = "";
    }
}

/* One entry for the zones in which the group has `count` nodes. */
static void put_pool(struct importer *im, uint32_t g, uint32_t count)
{
    const struct group *group = &im->group[g];
    const char *comma = "";

    fprintf(im->out, "  - name: %s  # %s\n    zones: [", word(im, group->pool),
            group->why);
    for (uint32_t z = 0; z < im->n_zones; z++) {
        if (count_nodes(im, g, z) == count) {
            fprintf(im->out, "%s%s", comma, word(im, im->zone[z]));
            comma = ", ";
        }
    }
    fprintf(im->out, "]\n    count: %u  # in each zone\n", count);
    if (im->pods->n > 0) {
        fprintf(im->out,
                "    usage: {cpu: %.0f%%, memory: %.0f%%}  # requests of all pods\n",
                fmin(load_of(im, g, "cpu"), 100), fmin(load_of(im, g, "memory"), 100));
    }
    put_amounts(im, group->node, "capacity");
    put_amounts(im, group->node, "allocatable");
    put_labels(im, g);
    put_taints(im, group->node);
}

static void put_pools(struct importer *im)
{
    fprintf(im->out, "nodePools:\n");
    for (uint32_t g = 0; g < im->n_groups; g++) {
        for (uint32_t z = 0; z < im->n_zones; z++) {
            const uint32_t count = count_nodes(im, g, z);
            bool is_new = count > 0;

            for (uint32_t k = 0; k < z; k++) {
                is_new = is_new && count_nodes(im, g, k) != count;
            }
            if (is_new) {
                put_pool(im, g, count);
            }
        }
    }
}

static void put_classes(struct importer *im)
{
    if (im->classes->n == 0) {
        fprintf(im->out, "# no storage classes among the objects: that of the provider "
                         "is assumed\n");
        return;
    }
    fprintf(im->out, "storageClasses:\n");
    for (uint32_t i = 0; i < im->classes->n; i++) {
        const struct ha_yaml *class = im->classes->item[i];
        const char *driver = ha_yaml_text(ha_yaml_get(class, "provisioner"), "");
        const struct ha_yaml *notes = ha_yaml_at(class, "metadata.annotations");
        const struct ha_yaml *parameters = part(class, "parameters", HA_YAML_MAP);

        fprintf(im->out, "  - name: %s\n    provisioner: %s\n",
                word(im, ha_yaml_text(ha_yaml_at(class, "metadata.name"), "")),
                word(im, driver));
        if (!ha_provisioner_is_known(driver)) {
            fprintf(im->out, "    like: rbd  # guessed: this driver is unknown; ebs, "
                             "network or local?\n");
        }
        if (strcmp(
                ha_yaml_text(
                    ha_yaml_get(notes, "storageclass.kubernetes.io/is-default-class"),
                    ""),
                "true") == 0) {
            fprintf(im->out, "    default: true\n");
        }
        fprintf(im->out, "    volumeBindingMode: %s\n",
                word(im, ha_yaml_text(ha_yaml_get(class, "volumeBindingMode"),
                                      "Immediate")));
        for (uint32_t p = 0; parameters != NULL && p < parameters->n; p++) {
            fprintf(im->out, "%s      %s: %s\n", p == 0 ? "    parameters:\n" : "",
                    word(im, parameters->entry[p].key),
                    word(im, ha_yaml_text(parameters->entry[p].value, "")));
        }
    }
}

static void put_budgets(struct importer *im)
{
    uint32_t n_blocking = 0;

    for (uint32_t i = 0; i < im->budgets->n; i++) {
        int64_t allowed = 1;

        (void)ha_yaml_int(ha_yaml_at(im->budgets->item[i], "status.disruptionsAllowed"),
                          &allowed);
        n_blocking += allowed == 0;
    }
    if (n_blocking > 0) {
        fprintf(im->out,
                "# %u of %u disruption budgets allow no eviction now: drains of their "
                "nodes wait.\n# nines simulates only the budgets of its design.\n",
                n_blocking, im->budgets->n);
    }
}

static void put_head(struct importer *im)
{
    const struct ha_yaml *node = im->nodes->item[0];
    const char *id = ha_yaml_text(ha_yaml_at(node, "spec.providerID"), NULL);
    const char *version =
        ha_yaml_text(ha_yaml_at(node, "status.nodeInfo.kubeletVersion"), "");
    const char *catalog = ha_provider_of_nodes(im->nodes);
    int major = 0;
    int minor = 0;

    fprintf(im->out,
            "# Made by nines import from %u nodes, %u pods and %u storage classes.\n"
            "# Comments say what was guessed.\napiVersion: nines/v1\nkind: Host\n",
            im->nodes->n, im->pods->n, im->classes->n);
    fprintf(im->out, "catalog: %s  # %s%s\n", catalog != NULL ? catalog : "on-prem",
            catalog != NULL ? "providerID " : "guessed: the nodes have no providerID",
            catalog != NULL && id != NULL ? id : "");
    if (label_of(node, REGION_LABEL) != NULL) {
        fprintf(im->out, "region: %s\n", word(im, label_of(node, REGION_LABEL)));
    }
    if (sscanf(version, "v%d.%d", &major, &minor) == 2) {
        fprintf(im->out, "kubernetes: \"%d.%d\"\n", major, minor);
    }
    fprintf(im->out, "zones: [");
    for (uint32_t z = 0; z < im->n_zones; z++) {
        fprintf(im->out, "%s%s", z > 0 ? ", " : "", word(im, im->zone[z]));
    }
    fprintf(im->out, "]%s\n",
            label_of(node, ZONE_LABEL) == NULL
                ? "  # guessed: the nodes have no label " ZONE_LABEL
                : "");
}

int ha_import_host(struct sim_arena *arena, const struct ha_docs *docs, uint32_t n_docs,
                   FILE *out, struct sim_err *err)
{
    struct importer im = {.arena = arena,
                          .out = out,
                          .nodes = ha_yaml_new_list(arena),
                          .pods = ha_yaml_new_list(arena),
                          .classes = ha_yaml_new_list(arena),
                          .budgets = ha_yaml_new_list(arena)};
    int code;

    for (uint32_t d = 0; d < n_docs; d++) {
        for (uint32_t i = 0; i < docs[d].n; i++) {
            const struct ha_yaml *items = part(docs[d].doc[i], "items", HA_YAML_LIST);

            collect(&im, docs[d].doc[i]);
            for (uint32_t k = 0; items != NULL && k < items->n; k++) {
                collect(&im, items->item[k]);
            }
        }
    }
    if (im.nodes->n == 0) {
        code = sim_err_set(err, SIM_ERR_INPUT, "there are no Node objects");
        sim_err_hint(err, "kubectl get nodes,pods,sc,pdb -A -o yaml | nines import");
        return code;
    }
    code = sort_nodes(&im, err);
    if (code == 0) {
        put_head(&im);
        put_pools(&im);
        put_classes(&im);
        put_budgets(&im);
    }
    return code;
}
