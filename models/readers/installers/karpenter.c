/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The NodePools of Karpenter, with their node classes. A NodePool says which nodes may
 * run, but not how many do. So it is read last, and completes the other input:
 *
 *   a dump or a host file   lists the nodes, and the NodePool adds only its limits
 *   flags                   give the number and the type of the main pool's nodes. For
 *                           a new cluster, that is the number which nines has found
 *   an installer's file     has the fixed groups, and each NodePool adds a pool
 *
 * A pool whose number nobody gives starts empty if nodes are counted, so that it gets
 * those which its pods need. For a simulation it gets three in each zone, like the
 * assumed host, and Karpenter may grow it up to its limits. No count relies on that.
 * Karpenter takes spot nodes wherever it may.
 *
 * Source: Karpenter's documentation, "NodePools", "NodeClasses" and "Disruption".
 */
#include <string.h>

#include "models/host/node_edit.h"
#include "models/host/pool_limits.h"
#include "models/readers/installers/karpenter_rules.h"
#include "models/readers/installers/kubelet_settings.h"
#include "models/readers/installers/node_groups.h"
#include "models/text/shown_values.h"
#include "models/text/source_line.h"

#define CAPACITY_LABEL "karpenter.sh/capacity-type"

constexpr uint32_t USUAL_ZONES = 3;
constexpr int64_t USUAL_PER_ZONE = 3;
constexpr int64_t MOST_ADDED = 100; /* nodes that one failure lets Karpenter add */

struct karpenter {
    struct ha_draft d;
    struct ha_cloud_groups groups;
    struct ha_yaml *pools;       /* list: the NodePools */
    const struct ha_yaml *main;  /* one of them */
    const struct ha_yaml *typed; /* a pool of the flags, or NULL */
    int64_t n_typed;             /* the nodes of all those pools */
    bool has_groups;             /* An installer's file has given other pools. */
    struct ha_yaml *usual_zones; /* for a NodePool that lists none */
    bool assumes_zones;
};

static bool is_node_class(const struct ha_yaml *object)
{
    const bool is = ha_is_object_of(object, "karpenter.k8s.aws", "EC2NodeClass") ||
                    ha_is_object_of(object, "karpenter.azure.com", "AKSNodeClass");

    return is && ha_yaml_get(object, "spec") != nullptr;
}

/* ---- the other input ---- */

/* Of two NodePools with one name, the first is unread, except with --file-for. */
static void find_pools(struct karpenter *k)
{
    struct ha_draft *d = &k->d;
    struct sim_arena *arena = d->in.arena;
    const struct ha_input *input = d->call->input;

    for (uint32_t i = 0; i < input->objects->n; i++) {
        const struct ha_yaml *object = input->objects->item[i];
        uint32_t at = 0;

        if (!ha_is_node_pool(object)) {
            continue;
        }
        struct ha_yaml *pool = ha_yaml_merge(
            arena, nullptr, ha_installed_fill(arena, object, &d->out->notes));

        while (at < k->pools->n && strcmp(ha_node_pool_name(k->pools->item[at]),
                                          ha_node_pool_name(pool)) != 0) {
            at++;
        }
        if (at == k->pools->n) {
            ha_yaml_append(arena, k->pools, pool);
        } else {
            ha_account_add_object(&d->out->account, arena, k->pools->item[at],
                                  input->request->first_own_file > 0
                                      ? HA_BEARS_other_design
                                      : HA_BEARS_site);
            k->pools->item[at] = pool;
        }
    }
    k->main = ha_main_node_pool(k->pools);
}

/* The texts that flags stand for have names such as <flags>. */
static bool is_from_flags(const struct ha_yaml *node)
{
    const char *file = node->place.file;

    return file != nullptr && file[0] == '<' && strcmp(file, HA_STDIN_NAME) != 0;
}

static bool lists_nodes(const struct ha_yaml *doc, const void *context)
{
    const char *kind = ha_yaml_text_at(doc, "kind");
    const struct ha_yaml *host =
        strcmp(kind, "Design") == 0 ? ha_yaml_get(doc, "host") : doc;

    (void)context;
    return ha_is_among(kind, "Host|Design") && !is_from_flags(doc) &&
           ha_yaml_count(ha_yaml_get(host, "nodes")) +
                   ha_yaml_count(ha_yaml_get(host, "nodePools")) >
               0;
}

/* The flags' pools are replaced, and an installer's are kept. */
static void look_at_host(struct karpenter *k)
{
    struct ha_draft *d = &k->d;
    const struct ha_yaml *host = d->call->layers->host;
    const struct ha_yaml *pools = ha_yaml_get(host, "nodePools");
    const uint32_t n_zones = ha_yaml_count(ha_yaml_get(host, "zones"));

    if (ha_yaml_count(pools) == 0 || !is_from_flags(pools->item[0])) {
        k->has_groups = pools != nullptr || ha_yaml_get(host, "nodes") != nullptr;
        ha_draft_add_names(d, k->usual_zones, host, "zones");
    } else {
        k->typed = pools->item[0];
    }
    for (uint32_t i = 0; k->typed != nullptr && pools != nullptr && i < pools->n; i++) {
        const uint32_t own = ha_yaml_count(ha_yaml_get(pools->item[i], "zones"));

        k->n_typed += ha_count_in(ha_yaml_text_at(pools->item[i], "count")) *
                      (own > 0       ? own
                       : n_zones > 0 ? n_zones
                                     : USUAL_ZONES);
    }
    if (k->has_groups) {
        ha_draft_add_names(d, k->groups.zones, host, "zones");
    }
    if (k->has_groups && pools != nullptr) {
        ha_yaml_set(d->in.arena, d->tree, "nodePools",
                    ha_yaml_merge(d->in.arena, pools, nullptr));
    }
}

/* ---- zones ---- */

/* The subnets of its node class decide where a pool without a list of zones runs. They
 * are assumed to cover the zones that other pools list, and three in all. */
static void assume_zones(struct karpenter *k)
{
    struct ha_draft *d = &k->d;
    const char *flags = d->call->input->request->flags;
    const bool is_given =
        k->typed != nullptr && flags != nullptr && strstr(flags, "--zones") != nullptr;
    const uint32_t n = is_given
                           ? ha_yaml_count(ha_yaml_get(d->call->layers->host, "zones"))
                           : USUAL_ZONES;
    struct ha_yaml *zones = k->usual_zones;

    k->assumes_zones = !is_given;
    for (uint32_t i = 0; i < k->pools->n; i++) {
        ha_draft_add_names(d, zones,
                           ha_node_pool_values(k->pools->item[i], HA_ZONE_LABEL), "");
    }
    /* A zone's name ends with a letter, or on Azure with a number. */
    const char *like = zones->n > 0 ? zones->item[0]->text : "a";
    const int stem = (int)strlen(like) - (*like != '\0');

    for (int c = like[stem] <= '9' ? '1' : 'a'; zones->n < n && d->in.code == 0; c++) {
        ha_draft_add_name(d, zones,
                          sim_arena_printf(d->in.arena, "%.*s%c", stem, like, c));
    }
}

static const struct ha_yaml *zones_of(struct karpenter *k, const struct ha_yaml *pool)
{
    struct ha_draft *d = &k->d;
    const struct ha_yaml *listed = ha_node_pool_values(pool, HA_ZONE_LABEL);
    const struct ha_yaml *from = listed != nullptr ? listed : k->usual_zones;
    struct ha_yaml *zones = ha_yaml_new_list(d->in.arena);

    for (uint32_t i = 0; i < ha_yaml_count(from); i++) {
        const char *zone = ha_yaml_text(from->item[i], "");

        if (ha_node_pool_allows(pool, HA_ZONE_LABEL, zone)) {
            ha_draft_add_name(d, zones, zone);
        }
        /* The installer's zones may have assumed names, and so be the same ones. */
        if (k->has_groups && !ha_list_has(k->usual_zones, zone)) {
            ha_draft_add_field(d, pool, HA_BEARS_site, HA_REQUIREMENTS,
                               "a zone that no node group has", from->item[i]->place);
        }
    }
    if (zones->n == 0 && ha_read_fail(&d->in, ha_yaml_at(pool, HA_REQUIREMENTS),
                                      "these requirements allow no zone")) {
        sim_err_hint(d->in.err, "list the zones: operator: In, values: [ZONE, ZONE]");
    }
    if (listed == nullptr && k->assumes_zones) {
        ha_draft_assume_as(
            d, ha_assumed(HA_DECISIVE, "Karpenter's subnets are in %u zones", from->n),
            "Karpenter's subnets are in %u zones (--zones)", from->n);
    }
    return zones;
}

/* ---- one node ---- */

/* Turns a requirement into a label of the nodes, or else leaves it unread. */
static void apply_requirement(struct karpenter *k, const struct ha_yaml *pool,
                              uint32_t index, struct ha_yaml *item)
{
    static const char *const operators[] = {
        "In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt", "Gte", "Lte", nullptr};
    struct ha_draft *d = &k->d;
    const struct ha_yaml *own = ha_yaml_at(pool, HA_REQUIREMENTS)->item[index];
    const char *key = ha_read_need(&d->in, own, "key");
    const char *op = ha_read_need(&d->in, own, "operator");
    const struct ha_yaml *values = ha_read_list(&d->in, own, "values");
    const char *type =
        ha_yaml_text(ha_yaml_get(ha_yaml_get(item, "labels"), HA_TYPE_LABEL), "");

    (void)ha_read_word(&d->in, own, "operator", operators, 0);
    if (d->in.code != 0 || strcmp(key, CAPACITY_LABEL) == 0) {
        return;
    }
    const bool is_list = strcmp(op, "In") == 0 && ha_yaml_count(values) > 0;
    const bool is_of_cloud = strstr(key, "karpenter.") == key ||
                             strstr(key, "topology.") == key ||
                             strstr(key, "eks.amazonaws.com/instance-") == key;
    bool is_read = !is_of_cloud &&
                   (is_list ? values->n == 1 : ha_node_pool_allows(pool, key, nullptr));

    if (ha_is_type_label(key)) {
        const char *value =
            *type != '\0' ? ha_type_label(d->in.arena, type, key) : nullptr;

        is_read = *type != '\0';
        if (value != nullptr) {
            ha_draft_add_label(d, item, key, value);
        }
    } else if (strcmp(key, HA_ZONE_LABEL) == 0) {
        /* An assumed zone has no real name by which a pool could exclude it. */
        is_read = strcmp(op, "NotIn") != 0 || ha_node_pool_values(pool, key) != nullptr;
    } else if (is_list && !is_of_cloud) {
        ha_draft_add_label(d, item, key, ha_yaml_text(values->item[0], ""));
    }
    if (!is_read) {
        ha_draft_add_field(
            d, pool, HA_BEARS_site, HA_REQUIREMENTS,
            sim_arena_printf(d->in.arena, "the requirement on %.80s", key), own->place);
    }
}

static void apply_class(struct karpenter *k, const struct ha_yaml *pool,
                        struct ha_yaml *item)
{
    struct ha_draft *d = &k->d;
    const struct ha_yaml *ref = ha_yaml_at(pool, "spec.template.spec.nodeClassRef");
    const struct ha_yaml *class = ha_input_find(
        d->call->input, pool, ha_yaml_text(ha_yaml_get(ref, "kind"), "EC2NodeClass"),
        ha_yaml_text_at(ref, "name"));

    if (!is_node_class(class)) {
        ha_draft_assume(d, "a node class that is not in the input has the defaults");
        return;
    }
    const struct ha_yaml *spec = ha_yaml_get(class, "spec");
    const struct ha_yaml *disks = ha_read_list(&d->in, spec, "blockDeviceMappings");

    /* Bottlerocket keeps the pods' data on its last volume; other images have one. */
    if (ha_yaml_count(disks) > 0) {
        ha_tree_set_tree(d->in.arena, ha_draft_part(d, item, "capacity", HA_YAML_MAP),
                         "ephemeral-storage",
                         ha_yaml_at(disks->item[disks->n - 1], "ebs.volumeSize"));
    }
    ha_kubelet_apply(d, (struct ha_kubelet_source){item, class, "spec.kubelet"},
                     ha_yaml_get(spec, "kubelet"));
    ha_draft_search(d, class, "NodeClass", spec, "spec");
}

/* The flags give the main pool its type, or a plain size. */
static void set_type(struct karpenter *k, const struct ha_yaml *pool,
                     struct ha_yaml *item)
{
    struct ha_draft *d = &k->d;
    const struct ha_yaml *labels = ha_yaml_get(k->typed, "labels");
    const char *type = ha_node_pool_type(d->in.arena, pool);

    if (pool == k->main && k->typed != nullptr) {
        type = ha_yaml_text(ha_yaml_get(labels, HA_TYPE_LABEL), nullptr);
        ha_tree_set_tree(d->in.arena, item, "price", ha_yaml_get(k->typed, "price"));
        ha_tree_add_all(d->in.arena, ha_draft_part(d, item, "capacity", HA_YAML_MAP),
                        ha_yaml_get(k->typed, "capacity"));
    }
    if (type != nullptr && d->in.code == 0) {
        d->in.code = ha_node_pool_check_type(d->in.arena, pool, type, d->in.err);
    }
    ha_draft_set_machine_type(d, item, type != nullptr ? type : "");
    if (type != nullptr &&
        ha_yaml_count(ha_node_pool_values(pool, HA_TYPE_LABEL)) != 1) {
        ha_draft_assume_as(d,
                           ha_assumed(HA_MAJOR,
                                      "one node type stands for the %.40s pool",
                                      ha_node_pool_name(pool)),
                           "%s stands for all types that the %.40s pool allows", type,
                           ha_node_pool_name(pool));
    }
    /* As with the flags, a stated usage includes the DaemonSets. */
    if (k->typed != nullptr) {
        ha_tree_set_tree(d->in.arena, ha_draft_part(d, item, "labels", HA_YAML_MAP),
                         HA_DAEMONSETS_LABEL, ha_yaml_get(labels, HA_DAEMONSETS_LABEL));
    } else if (strcmp(ha_node_pool_cloud(pool), "aws") == 0) {
        ha_draft_add_label(d, item, HA_DAEMONSETS_LABEL, "eks");
    }
}

static bool takes_spot(struct ha_draft *d, const struct ha_yaml *pool)
{
    const bool does = ha_node_pool_allows(pool, CAPACITY_LABEL, "spot");

    if (does && ha_node_pool_allows(pool, CAPACITY_LABEL, "on-demand")) {
        ha_draft_assume_as(
            d, ha_assumed(HA_MAJOR, "spot nodes wherever they are allowed"),
            "a NodePool that allows both spot and on-demand nodes has only spot nodes");
    }
    return does;
}

static void describe_node(struct karpenter *k, const struct ha_yaml *pool,
                          struct ha_cloud_group *g)
{
    struct ha_draft *d = &k->d;
    const struct ha_yaml *template = ha_yaml_at(pool, "spec.template");
    const struct ha_yaml *rules = ha_read_list(&d->in, pool, HA_REQUIREMENTS);
    const bool keeps_nodes =
        ha_is_among(ha_yaml_text_at(pool, "spec.disruption.consolidationPolicy"),
                    "WhenEmpty") ||
        ha_is_among(ha_yaml_text_at(pool, "spec.disruption.consolidateAfter"), "Never");

    g->spot_percent = takes_spot(d, pool) ? 100 : 0;
    ha_draft_add_label(d, g->pool, HA_NODE_POOL_LABEL, ha_node_pool_name(pool));
    ha_draft_add_label(d, g->pool, CAPACITY_LABEL,
                       g->spot_percent > 0 ? "spot" : "on-demand");
    for (uint32_t i = 0; i < ha_yaml_count(rules); i++) {
        apply_requirement(k, pool, i, g->pool);
    }
    ha_draft_add_labels(d, g->pool, ha_read_map(&d->in, template, "metadata.labels"));
    ha_draft_add_taints(d, g->pool, ha_read_list(&d->in, template, "spec.taints"));
    ha_kubelet_apply(
        d, (struct ha_kubelet_source){g->pool, pool, "spec.template.spec.kubelet"},
        ha_yaml_at(template, "spec.kubelet"));
    apply_class(k, pool, g->pool);
    ha_tree_set_plain(d->in.arena, g->pool, "consolidation",
                      keeps_nodes ? "false" : "true");
}

/* ---- one pool ---- */

/* Adds the pool's limits to the host, and returns them. */
static const struct ha_yaml *add_limits(struct ha_draft *d, const struct ha_yaml *pool)
{
    const struct ha_yaml *given = ha_read_map(&d->in, pool, "spec.limits");
    struct ha_yaml *item = ha_tree_add_map(
        d->in.arena, ha_draft_part(d, d->tree, HA_POOL_LIMITS, HA_YAML_LIST));
    struct ha_yaml *limits = ha_yaml_new_map(d->in.arena);

    for (uint32_t i = 0; given != nullptr && i < given->n; i++) {
        const struct ha_entry *e = &given->entry[i];

        if (ha_is_among(e->key, HA_LIMITED) &&
            !ha_is_variable(ha_yaml_text(e->value, ""))) {
            ha_yaml_set(d->in.arena, limits, e->key, e->value);
        } else {
            ha_draft_add_field(
                d, pool, HA_BEARS_site, "spec.limits",
                sim_arena_printf(d->in.arena, "the limit on %.60s", e->key), e->place);
        }
    }
    ha_draft_set(d, item, "pool", ha_node_pool_name(pool), pool);
    ha_tree_set_tree(d->in.arena, item, "resources", limits);
    return limits;
}

static int64_t count_nodes(struct karpenter *k, const struct ha_yaml *pool,
                           const struct ha_cloud_group *g, int64_t n_allowed)
{
    struct ha_draft *d = &k->d;
    const bool is_counted = d->call->input->request->counts_nodes;
    const int64_t usual = USUAL_PER_ZONE * g->zones->n;

    if (pool == k->main && k->typed != nullptr) {
        if (k->n_typed > n_allowed && !is_counted) {
            ha_draft_assume_as(d,
                               ha_assumed(HA_DECISIVE,
                                          "higher limits for the %.40s pool",
                                          ha_node_pool_name(pool)),
                               "the limits of the %.40s pool are raised to %lld nodes",
                               ha_node_pool_name(pool), (long long)k->n_typed);
        }
        return k->n_typed;
    }
    if (k->has_groups || (pool == k->main && k->typed == nullptr)) {
        ha_draft_add_field(d, pool, HA_BEARS_uncounted, "status.resources",
                           "the current nodes", pool->place);
    }
    if (is_counted && (k->has_groups || pool != k->main)) {
        ha_draft_assume_as(d,
                           ha_assumed(HA_MAJOR, "no nodes yet in the %.40s pool",
                                      ha_node_pool_name(pool)),
                           "the %.40s pool has no nodes yet", ha_node_pool_name(pool));
        return 0;
    }
    const int64_t n = usual < n_allowed ? usual : n_allowed;

    ha_draft_assume_as(d,
                       ha_assumed(HA_DECISIVE, "%lld nodes in the %.40s pool",
                                  (long long)n, ha_node_pool_name(pool)),
                       "the %.40s pool has %lld nodes (a dump has the real number)",
                       ha_node_pool_name(pool), (long long)n);
    return n;
}

static void add_pool(struct karpenter *k, const struct ha_yaml *pool)
{
    struct ha_draft *d = &k->d;
    struct ha_cloud_group g = {.pool =
                                   ha_group_new_pool(d, ha_node_pool_name(pool), pool),
                               .can_grow = !d->call->input->request->counts_nodes};

    set_type(k, pool, g.pool);
    describe_node(k, pool, &g);
    g.zones = zones_of(k, pool);

    const struct ha_yaml *capacity = ha_yaml_get(g.pool, "capacity");
    const struct ha_limited size = {
        .mcpu = ha_read_amount(&d->in, capacity, "cpu", 4000),
        .bytes = ha_read_amount(&d->in, capacity, "memory", (int64_t)16 << 30),
        .n_gpus = ha_count_in(ha_yaml_text(ha_yaml_get(capacity, HA_GPU), "0")),
        .n_nodes = 1};
    const int64_t n_allowed =
        ha_nodes_within(add_limits(d, pool), (struct ha_limited){}, size);

    g.count = count_nodes(k, pool, &g, n_allowed);
    g.most = g.count + MOST_ADDED < n_allowed ? g.count + MOST_ADDED : n_allowed;
    ha_groups_add(&k->groups, g);
    ha_draft_search(d, pool, "Karpenter", ha_yaml_get(pool, "spec"), "spec");
    if (!ha_node_pool_limits_drains(pool)) {
        ha_draft_leave_out(d, pool, "spec.disruption.budgets", HA_BEARS_drains);
    }
}

/* ---- all pools ---- */

static void add_pools(struct karpenter *k)
{
    struct ha_draft *d = &k->d;

    k->groups = ha_groups_begin(d);
    look_at_host(k);
    if (k->usual_zones->n == 0) {
        assume_zones(k);
    }
    if (ha_yaml_get(d->call->layers->host, "catalog") == nullptr) {
        ha_draft_set_catalog(d, ha_node_pool_cloud(k->main));
    }
    add_pool(k, k->main);
    for (uint32_t i = 0; i < k->pools->n && d->in.code == 0; i++) {
        if (k->pools->item[i] != k->main) {
            add_pool(k, k->pools->item[i]);
        }
    }
    ha_groups_keep_empty(&k->groups);
    if (k->groups.n_nodes == 0 && !k->has_groups &&
        ha_read_fail(&d->in, k->main, "the limits of this NodePool allow no node")) {
        sim_err_hint(d->in.err, "raise spec.limits");
    }
}

/* Enters the objects that have not become pools. */
static void account_for_rest(struct karpenter *k, enum ha_bearing of_pools)
{
    struct ha_draft *d = &k->d;
    const struct ha_yaml *objects = d->call->input->objects;

    for (uint32_t i = 0; i < objects->n; i++) {
        const struct ha_yaml *object = objects->item[i];

        if ((is_node_class(object) || ha_is_node_pool(object)) &&
            !ha_account_has_object(&d->out->account, object)) {
            ha_account_add_object(&d->out->account, d->in.arena, object,
                                  is_node_class(object) ? HA_BEARS_definition
                                                        : of_pools);
        }
    }
}

static int read_pools(const struct ha_form_call *call, const struct ha_installed *first,
                      struct ha_form_result *out, struct sim_err *err)
{
    struct karpenter k = {.d = ha_draft_begin(call, first, out, err),
                          .pools = ha_yaml_new_list(call->arena),
                          .usual_zones = ha_yaml_new_list(call->arena)};
    const bool is_listed =
        call->layers->nodes->n > 0 ||
        ha_input_search(call->input, lists_nodes, nullptr) != nullptr;

    if (call->layers->control_plane != nullptr) {
        account_for_rest(&k, HA_BEARS_workers);
        return 0;
    }
    if (is_listed && !call->input->request->counts_nodes) {
        account_for_rest(&k, HA_BEARS_listed);
        return 0;
    }
    find_pools(&k);
    for (uint32_t i = 0; is_listed && i < k.pools->n; i++) {
        add_limits(&k.d, k.pools->item[i]);
    }
    if (!is_listed) {
        add_pools(&k);
    }
    account_for_rest(&k, HA_BEARS_acts);
    if (k.d.in.code == 0) {
        ha_draft_note(&k.d, is_listed ? "the limits of Karpenter's pools"
                                      : "the pools of Karpenter");
        out->host = k.d.tree;
    }
    return k.d.in.code;
}

bool ha_form_karpenter_matches(const struct ha_yaml *doc)
{
    return ha_is_node_pool(doc) || is_node_class(doc);
}

int ha_form_karpenter_read(const struct ha_form_call *call, const struct ha_yaml *doc,
                           struct ha_form_result *out, struct sim_err *err)
{
    (void)err;
    if (ha_is_node_pool(doc)) {
        out->addition = sim_arena_alloc(call->arena, sizeof(*out->addition));
        *out->addition = (struct ha_installed){
            .doc = doc, .path = call->path, .read = read_pools, .is_host = true};
    }
    return 0;
}
