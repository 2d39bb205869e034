/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Reads and changes single nodes of a host: their name, zone, size and price.
 *
 * The scheduler sees only a node's v1 Node object. So a change must reach every label
 * that a pod might select, including deprecated ones and each cloud's label for spot
 * nodes. The nodes of a pool and the variants of a design share these objects. A change
 * therefore never writes into one: it copies the maps on the path to the value, and
 * gives the node the copy.
 *
 * A node that gets another size keeps what is particular to its cluster. It keeps its
 * ratio of real to advertised memory, its ratio of allocatable to the provider's
 * formula, and a pod limit that was configured. Otherwise a type of equal size would
 * seem to hold more pods, and every comparison would favour a change.
 */
#include "models/design/node_edit.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "models/design/label_checks.h"
#include "models/text/shown_values.h"
#include "models/text/units.h"

#define ZONE_LABEL "topology.kubernetes.io/zone"

/* The taints of a node that is not Ready, and those that often come with them. */
#define DOWN_TAINTS "node.kubernetes.io/not-ready|node.kubernetes.io/unreachable"
#define SYMPTOM_TAINTS                                                                 \
    "node.kubernetes.io/out-of-service|node.kubernetes.io/network-unavailable|"        \
    "node.kubernetes.io/disk-pressure|node.kubernetes.io/memory-pressure|"             \
    "node.cloudprovider.kubernetes.io/shutdown|node.cilium.io/agent-not-ready"

/* No kernel leaves less of the advertised memory. A node with less is not of the size
 * that its label suggests. */
#define LEAST_REAL_MEMORY 0.85

#define MOST_BY_PREFIXES 250
#define BEFORE_NITRO     "t2|m3|m4|c3|c4|r3|r4|i2|i3|d2|h1|x1|x1e|g3|p2|p3|f1"

/* Key, value on a spot node, value on another node. */
static const char *const spot_labels[][3] = {
    {"eks.amazonaws.com/capacityType", "SPOT", "ON_DEMAND"},
    {"karpenter.sh/capacity-type", "spot", "on-demand"},
    {"cloud.google.com/gke-spot", "true", NULL},
    {"cloud.google.com/gke-preemptible", "true", NULL},
    {"cloud.google.com/gke-provisioning", "spot", "standard"},
    {"kubernetes.azure.com/scalesetpriority", "spot", NULL},
    {"kubernetes.azure.com/priority", "spot", "regular"},
    {"node-lifecycle", "spot", "on-demand"}, /* eksctl */
    {"node.kubernetes.io/lifecycle", "spot", "normal"},
    {NULL, NULL, NULL}};

const char *ha_node_label(const struct ha_yaml *object, const char *key)
{
    return ha_yaml_text(ha_yaml_get(ha_yaml_at(object, "metadata.labels"), key), "");
}

const char *ha_kube_rack(const struct ha_yaml *node)
{
    return ha_node_label(node, HA_RACK_LABEL);
}

const char *ha_node_type(const struct ha_yaml *object)
{
    const char *type = ha_node_label(object, HA_TYPE_LABEL);

    return type[0] != '\0' ? type
                           : ha_node_label(object, "beta.kubernetes.io/instance-type");
}

const char *ha_node_pool_label(const struct ha_yaml *object)
{
    static const char *const labels[] = {"eks.amazonaws.com/nodegroup",
                                         "cloud.google.com/gke-nodepool",
                                         "kubernetes.azure.com/agentpool",
                                         "agentpool",
                                         "karpenter.sh/nodepool",
                                         "kops.k8s.io/instancegroup",
                                         "alpha.eksctl.io/nodegroup-name",
                                         "doks.digitalocean.com/node-pool",
                                         "k8s.scaleway.com/pool-name",
                                         "node-pool",
                                         "nodepool"};
    const struct ha_yaml *own = ha_yaml_at(object, "metadata.labels");

    for (size_t i = 0; i < sizeof(labels) / sizeof(labels[0]); i++) {
        if (*ha_yaml_text(ha_yaml_get(own, labels[i]), "") != '\0') {
            return labels[i];
        }
    }
    return NULL;
}

const char *ha_node_pool(const struct ha_host_node *node)
{
    const char *label = *node->pool == '\0' ? ha_node_pool_label(node->object) : NULL;

    return label != NULL ? ha_node_label(node->object, label) : node->pool;
}

bool ha_node_is_control_plane(const struct ha_yaml *object)
{
    const struct ha_yaml *labels = ha_yaml_at(object, "metadata.labels");

    return ha_yaml_get(labels, HA_CONTROL_PLANE_LABEL) != NULL ||
           ha_yaml_get(labels, HA_MASTER_LABEL) != NULL;
}

bool ha_node_is_dedicated(const struct ha_host_node *node)
{
    return !node->is_worker && *ha_node_label(node->object, HA_DEDICATED_LABEL) != '\0';
}

bool ha_node_is_karpenters(const struct ha_yaml *object)
{
    return ha_node_label(object, "karpenter.sh/nodepool")[0] != '\0' ||
           ha_node_label(object, "karpenter.sh/provisioner-name")[0] != '\0';
}

bool ha_kube_is_spot(const struct ha_yaml *node)
{
    const struct ha_yaml *labels = ha_yaml_at(node, "metadata.labels");
    bool is_spot = false;

    for (size_t i = 0; spot_labels[i][0] != NULL && !is_spot; i++) {
        is_spot = strcmp(ha_yaml_text(ha_yaml_get(labels, spot_labels[i][0]), ""),
                         spot_labels[i][1]) == 0;
    }
    return is_spot;
}

/* With prefix delegation, the VPC CNI has 16 addresses in place of each one, but only
 * on Nitro machines. EKS then raises the pod limit of a managed group, up to 110, or
 * 250 above 30 vCPUs. Sources: EKS user guide, "Increase the available IP addresses for
 * your Amazon EKS node"; awslabs/amazon-eks-ami, max-pods-calculator.sh. */
static int pods_of(const struct ha_provider *provider, struct ha_instance_type type,
                   const char *rule)
{
    const bool is_listed = type.pods > 0 && strcmp(type.provider, provider->key) == 0;
    const int pods = is_listed ? type.pods : provider->pods_per_node;

    type.name[strcspn(type.name, ".")] = '\0'; /* its family */
    if (strcmp(rule, HA_BY_PREFIXES) != 0 || ha_is_among(type.name, BEFORE_NITRO)) {
        return pods;
    }
    /* Two pods use the node's own address. */
    return (int)fmin(16 * (pods - 2) + 2, type.mcpu > 30000 ? MOST_BY_PREFIXES : 110);
}

int ha_usual_pods(const struct ha_provider *provider, const struct ha_yaml *object)
{
    struct ha_instance_type type;

    return ha_instance_type_find(ha_node_type(object), &type)
               ? pods_of(provider, type, ha_node_label(object, HA_POD_LIMIT_LABEL))
               : provider->pods_per_node;
}

int64_t ha_provider_allocatable(const struct ha_provider *provider,
                                const char *resource, int64_t amount, int64_t pods)
{
    const int64_t most = provider->most_reserving_pods;

    return ha_allocatable(provider->key, resource, amount,
                          most > 0 && most < pods ? most : pods);
}

int ha_host_read_type(const struct ha_provider *provider, const char *text,
                      struct ha_instance_type *out, struct sim_err *err)
{
    int code = 0;

    if (!ha_instance_type_read(text, out)) {
        code = sim_err_set(err, SIM_ERR_INPUT,
                           "nodeType: the size of \"%.60s\" is unknown", text);
        sim_err_hint(err, "write a type such as m6i.2xlarge, n2-standard-8 or "
                          "Standard_D8s_v5, or a size such as 8x32Gi=0.38/h");
    } else if (out->provider != NULL && provider->id_scheme[0] != '\0' &&
               strcmp(out->provider, provider->key) != 0) {
        code =
            sim_err_set(err, SIM_ERR_INPUT,
                        "nodeType: %s is a type of %s, but the host's provider is %s",
                        out->name, out->provider, provider->key);
        sim_err_hint(err, "name a type of %s, or add --catalog %s", provider->key,
                     out->provider);
    }
    return code;
}

int ha_host_read_spot(const struct ha_provider *provider, const char *text,
                      double *share, struct sim_err *err)
{
    int code = 0;

    *share = strcmp(text, "true") == 0;
    if (*share == 0 && strcmp(text, "false") != 0 && strcmp(text, "0") != 0 &&
        (ha_units_read_percent(text, share) != NULL || *share < 0 || *share > 1)) {
        code =
            sim_err_set(err, SIM_ERR_INPUT,
                        "spot is \"%.60s\"; expected a share from 0%% to 100%%", text);
    } else if (*share > 0 && provider->spot_label[0] == '\0') {
        code = sim_err_set(err, SIM_ERR_INPUT,
                           "spot: the provider %s has no spot nodes", provider->key);
        sim_err_hint(err, "for a host in a cloud, add --catalog aws, gcp or azure");
    }
    return code;
}

/* ---- changes ---- */

/* A copy of a map that may be changed, without the key `dropped`. */
static struct ha_yaml *copy_of(struct sim_arena *arena, const struct ha_yaml *map,
                               const char *dropped)
{
    struct ha_yaml *copy = ha_yaml_new_map(arena);

    for (uint32_t i = 0; map != NULL && map->kind == HA_YAML_MAP && i < map->n; i++) {
        const struct ha_entry *entry = &map->entry[i];

        if (strcmp(entry->key, dropped) != 0) {
            ha_yaml_push_entry(arena, copy, entry->key, entry->place, entry->value);
        }
    }
    copy->place = map != NULL ? map->place : copy->place;
    return copy;
}

/* Replaces map[key] by such a copy, and returns it. */
static struct ha_yaml *open_map(struct sim_arena *arena, struct ha_yaml *map,
                                const char *key, const char *dropped)
{
    struct ha_yaml *copy = copy_of(arena, ha_yaml_get(map, key), dropped);

    ha_yaml_set(arena, map, key, copy);
    return copy;
}

/* Gives a node its own Node, and returns that Node's own copy of "metadata", "spec" or
 * "status". */
static struct ha_yaml *open_part(struct sim_arena *arena, struct ha_host_node *node,
                                 const char *key)
{
    struct ha_yaml *object = copy_of(arena, node->object, "");

    node->object = object;
    return open_map(arena, object, key, "");
}

void ha_node_set_label(struct sim_arena *arena, struct ha_host_node *node,
                       const char *key, const char *value)
{
    const struct ha_yaml *now =
        ha_yaml_get(ha_yaml_at(node->object, "metadata.labels"), key);

    if (value != NULL ? strcmp(ha_yaml_text(now, ""), value) == 0 : now == NULL) {
        return;
    }
    struct ha_yaml *labels = open_map(arena, open_part(arena, node, "metadata"),
                                      "labels", value == NULL ? key : "");

    if (value != NULL) {
        ha_tree_set_text(arena, labels, key, value);
    }
}

/* Sets a well-known label, and its deprecated twin if the node has that. */
static void set_known_label(struct sim_arena *arena, struct ha_host_node *node,
                            const char *key, const char *value)
{
    ha_node_set_label(arena, node, key, value);
    for (const struct ha_old_label *row = ha_old_labels; row->old != NULL; row++) {
        if (strcmp(row->current, key) == 0 &&
            ha_node_label(node->object, row->old)[0] != '\0') {
            ha_node_set_label(arena, node, row->old, value);
        }
    }
}

/* If a node has one of the taints in `signs`, removes all those in `dropped`, and
 * returns true. */
static bool drop_taints(struct sim_arena *arena, struct ha_host_node *node,
                        const char *signs, const char *dropped)
{
    const struct ha_yaml *taints = ha_yaml_at(node->object, "spec.taints");
    struct ha_yaml *kept = ha_yaml_new_list(arena);
    bool has_sign = false;

    for (uint32_t i = 0; i < ha_yaml_count(taints); i++) {
        const char *key = ha_yaml_text_at(taints->item[i], "key");

        has_sign |= ha_is_among(key, signs);
        if (!ha_is_among(key, dropped)) {
            ha_yaml_append(arena, kept, taints->item[i]);
        }
    }
    if (has_sign) {
        ha_yaml_set(arena, open_part(arena, node, "spec"), "taints", kept);
    }
    return has_sign;
}

bool ha_node_make_ready(struct sim_arena *arena, struct ha_host_node *node)
{
    return drop_taints(arena, node, DOWN_TAINTS, DOWN_TAINTS "|" SYMPTOM_TAINTS);
}

void ha_node_cordon_if_leaving(struct sim_arena *arena, struct ha_host_node *node)
{
    if (drop_taints(arena, node, HA_REMOVAL_TAINTS, HA_REMOVAL_TAINTS)) {
        ha_tree_set_plain(arena, open_part(arena, node, "spec"), "unschedulable",
                          "true");
    }
}

int64_t ha_node_devices(const struct ha_host_node *node, const char *key,
                        const char *device)
{
    const struct ha_yaml *map = ha_yaml_get(ha_yaml_get(node->object, "status"), key);
    int64_t n = 0;

    if (device != NULL) {
        (void)ha_units_read_bytes(ha_yaml_text(ha_yaml_get(map, device), "0"), &n);
    }
    return n;
}

bool ha_node_hold_devices(struct sim_arena *arena, struct ha_host_node *node,
                          const char *device, int64_t n)
{
    const int64_t held = ha_node_devices(node, HA_HELD_DEVICES, device);

    if (n > ha_node_devices(node, "allocatable", device) - held) {
        return false;
    }
    ha_tree_set_text(
        arena, open_map(arena, open_part(arena, node, "status"), HA_HELD_DEVICES, ""),
        device, sim_arena_printf(arena, "%lld", (long long)held + n));
    return true;
}

void ha_node_set_name(struct sim_arena *arena, struct ha_host_node *node,
                      const char *name)
{
    struct ha_yaml *metadata = open_part(arena, node, "metadata");

    node->name = name;
    ha_tree_set_text(arena, metadata, "name", name);
    ha_tree_set_text(arena, open_map(arena, metadata, "labels", ""),
                     "kubernetes.io/hostname", name);
}

void ha_node_set_zone(struct sim_arena *arena, struct ha_host_node *node,
                      const struct ha_host *host, uint32_t to)
{
    const struct ha_yaml *labels = ha_yaml_at(node->object, "metadata.labels");
    const char *old = host->zone[node->zone].name;

    for (uint32_t i = 0; labels != NULL && labels->kind == HA_YAML_MAP && i < labels->n;
         i++) {
        if (strstr(labels->entry[i].key, "zone") != NULL &&
            strcmp(ha_yaml_text(labels->entry[i].value, ""), old) == 0) {
            ha_node_set_label(arena, node, labels->entry[i].key, host->zone[to].name);
        }
    }
    ha_node_set_label(arena, node, ZONE_LABEL, host->zone[to].name);
    node->zone = to;
}

void ha_node_set_spot(struct sim_arena *arena, struct ha_host_node *node,
                      const struct ha_provider *provider, bool is_spot)
{
    for (size_t i = 0; spot_labels[i][0] != NULL; i++) {
        if (ha_node_label(node->object, spot_labels[i][0])[0] != '\0') {
            ha_node_set_label(arena, node, spot_labels[i][0],
                              spot_labels[i][is_spot ? 1 : 2]);
        }
    }
    if (is_spot && !ha_kube_is_spot(node->object) && provider->spot_label[0] != '\0') {
        ha_node_set_label(arena, node, provider->spot_label, provider->spot_value);
    }
}

void ha_node_set_amounts(struct sim_arena *arena, struct ha_host_node *node,
                         const char *key, const struct ha_node_usage *amounts)
{
    struct ha_yaml *map = open_map(arena, open_part(arena, node, "status"), key, "");

    for (int k = 0; k < HA_HOST_RESOURCES; k++) {
        ha_tree_set_text(arena, map, ha_host_resources[k],
                         sim_arena_printf(arena, k == 0 ? "%lldm" : "%lld",
                                          (long long)amounts->amount[k]));
    }
}

void ha_node_leave_out_kernel(struct sim_arena *arena, const struct ha_yaml *object,
                              struct ha_yaml *capacity)
{
    struct ha_instance_type type;
    int64_t bytes = 0;

    (void)ha_units_read_bytes(ha_yaml_text_at(capacity, "memory"), &bytes);
    if (ha_instance_type_find(ha_node_type(object), &type) && bytes == type.bytes) {
        ha_tree_set_text(
            arena, capacity, "memory",
            sim_arena_printf(arena, "%lld",
                             (long long)ha_real_memory(type.provider, bytes)));
    }
}

struct ha_node_usage ha_node_capacity(const struct ha_host_node *node)
{
    const bool has_capacity = ha_yaml_at(node->object, "status.capacity") != NULL;

    return ha_host_node_amounts(node, has_capacity ? "capacity" : "allocatable");
}

/* Sets the capacity, and what is allocatable of it. A node that reserves more or less
 * than its provider's formula says goes on doing so, in the same ratio. */
static void set_capacity(struct sim_arena *arena, struct ha_host_node *node,
                         const struct ha_provider *provider, struct ha_node_usage size)
{
    const struct ha_node_usage old = ha_node_capacity(node);
    const struct ha_node_usage old_room = ha_host_node_amounts(node, "allocatable");
    struct ha_node_usage room = size;

    for (int k = 0; k < 2; k++) {
        const char *resource = ha_host_resources[k];
        const int64_t before = ha_provider_allocatable(
            provider, resource, old.amount[k], old_room.amount[2]);
        const int64_t after =
            ha_provider_allocatable(provider, resource, size.amount[k], size.amount[2]);
        const double ratio =
            before > 0 ? (double)old_room.amount[k] / (double)before : 1;

        room.amount[k] = llround(fmin(ratio * (double)after, (double)size.amount[k]));
    }
    ha_node_set_amounts(arena, node, "capacity", &size);
    ha_node_set_amounts(arena, node, "allocatable", &room);
}

void ha_node_set_max_pods(struct sim_arena *arena, struct ha_host_node *node,
                          const struct ha_provider *provider, int64_t n_pods)
{
    struct ha_node_usage size = ha_node_capacity(node);

    size.amount[2] = n_pods;
    set_capacity(arena, node, provider, size);
}

/* The memory that a node would report if it were of `type`. A node of a known type
 * shows how much of the advertised memory this cluster's nodes get. */
static int64_t memory_as(const struct ha_host_node *node,
                         const struct ha_instance_type *type)
{
    struct ha_instance_type own;

    if (ha_instance_type_find(ha_node_type(node->object), &own)) {
        const double ratio =
            (double)ha_node_capacity(node).amount[1] / (double)own.bytes;

        if (ratio >= LEAST_REAL_MEMORY && ratio <= 1) {
            return llround(ratio * (double)type->bytes);
        }
    }
    return type->provider != NULL ? ha_real_memory(type->provider, type->bytes)
                                  : type->bytes;
}

/* The provider whose limits and reserves a node has. Without a providerID, the pod
 * limit of its type still shows it. */
static const struct ha_provider *maker_of(const struct ha_host_node *node,
                                          const struct ha_provider *provider)
{
    struct ha_instance_type own;

    if (provider->id_scheme[0] == '\0' &&
        ha_instance_type_find(ha_node_type(node->object), &own) && own.pods > 0 &&
        own.pods == ha_host_node_amounts(node, "allocatable").amount[2]) {
        return ha_provider_find(own.provider);
    }
    return provider;
}

/* The pod limit that a node would have if it were of `type`. A limit that differs from
 * its own type's was configured, and stays. */
static int64_t pods_as(const struct ha_host_node *node,
                       const struct ha_provider *provider,
                       const struct ha_instance_type *type)
{
    const int64_t pods = ha_host_node_amounts(node, "allocatable").amount[2];
    const char *rule = ha_node_label(node->object, HA_POD_LIMIT_LABEL);
    const int usual = ha_usual_pods(provider, node->object);
    /* Large types hold more than the usual limit if no ceiling is configured. */
    const bool is_uncapped =
        *rule == '\0' && pods > usual && usual > provider->pods_per_node;

    if (strcmp(rule, "fixed") != 0 && (pods == 0 || pods == usual || is_uncapped)) {
        /* A dump does not name its CNI's settings, but this limit shows them. */
        return pods_of(provider, *type,
                       is_uncapped && pods == MOST_BY_PREFIXES ? HA_BY_PREFIXES : rule);
    }
    return pods;
}

/* A node that offers the GPUs of its type gets those of the new type. With time
 * slicing, it offers each GPU several times, and that factor stays. */
static void set_gpus(struct sim_arena *arena, struct ha_host_node *node, int n_gpus)
{
    static const char *const keys[] = {"capacity", "allocatable"};
    struct ha_instance_type own;

    if (!ha_instance_type_find(ha_node_type(node->object), &own) || own.gpus == 0) {
        return;
    }
    for (int k = 0; k < 2; k++) {
        struct ha_yaml *map =
            open_map(arena, open_part(arena, node, "status"), keys[k], "");
        const double n = strtod(ha_yaml_text(ha_yaml_get(map, HA_GPU), "0"), NULL);

        ha_tree_set_text(arena, map, HA_GPU,
                         sim_arena_printf(arena, "%.0f", floor(n * n_gpus / own.gpus)));
    }
}

/* Sets the amounts and labels of a type. */
static void set_size(struct sim_arena *arena, struct ha_host_node *node,
                     const struct ha_provider *provider,
                     const struct ha_instance_type *type)
{
    const struct ha_provider *maker = maker_of(node, provider);
    const struct ha_node_usage size = {
        {type->mcpu, memory_as(node, type), pods_as(node, maker, type)}};

    set_capacity(arena, node, maker, size);
    if (type->provider != NULL) {
        set_gpus(arena, node, type->gpus);
    }
    set_known_label(arena, node, HA_TYPE_LABEL,
                    type->provider != NULL ? type->name : NULL);
    if (type->provider != NULL) {
        set_known_label(arena, node, "kubernetes.io/arch",
                        type->is_arm ? "arm64" : "amd64");
    }
}

/* A provider's usual node has 4 vCPUs and 16 GiB. Memory makes up about a third of its
 * price: twice as much costs 31% more on AWS (m5, r5), and 35% on Google Cloud (n2).
 * A Node that states no memory is taken to have the usual amount for its vCPUs. */
double ha_guess_price(const struct ha_provider *provider, int64_t mcpu, int64_t bytes)
{
    const double by_cpu = (double)mcpu / 4000;
    const double by_memory = bytes > 0 ? (double)bytes / (16.0 * (1 << 30)) : by_cpu;
    double usd_month = 0;

    (void)ha_units_read_price(provider->node_price, &usd_month);
    return usd_month * ((2 * by_cpu + by_memory) / 3);
}

bool ha_node_set_type(struct sim_arena *arena, struct ha_host_node *node,
                      const struct ha_provider *provider,
                      const struct ha_instance_type *type)
{
    const struct ha_node_usage old = ha_node_capacity(node);
    /* A plain size is the present one if it equals the real or the advertised size. */
    const bool is_new =
        type->provider != NULL
            ? strcasecmp(type->name, ha_node_type(node->object)) != 0
            : type->mcpu != old.amount[0] || (type->bytes != old.amount[1] &&
                                              memory_as(node, type) != old.amount[1]);

    if (is_new || type->has_own_price) {
        /* A price that the user gives is final, also for a spot node. */
        const bool is_discounted =
            !type->has_own_price && ha_kube_is_spot(node->object);

        node->has_guessed_discount = is_discounted;
        node->is_price_estimate = type->usd_month < 0;
        node->is_list_price = !node->is_price_estimate && !type->has_own_price;
        node->discount_percent = node->is_list_price ? type->discount_percent : 0;
        node->price_usd_month = node->is_price_estimate
                                    ? ha_guess_price(provider, type->mcpu, type->bytes)
                                    : type->usd_month;
        node->price_usd_month *= is_discounted ? HA_SPOT_PRICE : 1;
    }
    node->is_size_estimate =
        type->is_size_guessed && (is_new || node->is_size_estimate);
    if (is_new) {
        set_size(arena, node, provider, type);
    }
    return is_new;
}
