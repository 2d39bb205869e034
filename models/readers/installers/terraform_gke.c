/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The node pools of GKE in a plan or state. Each count is for one zone, except for the
 * autoscaler's total_ limits.
 *
 * A pool may stand in three places: in a resource of its own, in the node_pool blocks
 * of its cluster, or, as the default pool of a new cluster, in the cluster itself. A
 * state repeats every pool in those blocks, so a resource wins over a block.
 *
 * Defaults: three zones of a region, e2-medium, a disk of 100 GiB, and automatic
 * repair. Source: the Google provider's documentation, "google_container_cluster" and
 * "google_container_node_pool".
 */
#include <string.h>

#include "models/readers/installers/terraform_file.h"
#include "models/text/shown_values.h"

#define POOL_TYPE "google_container_node_pool"
#define NEEDED                                                                         \
    "location node_locations node_config.spot node_config.preemptible "                \
    "node_config.labels node_config.taint max_pods_per_node"

constexpr int64_t DEFAULT_GIB = 100;

/* A zone, such as us-central1-a, ends with one letter after a dash. */
static bool is_zone(const char *location)
{
    const size_t length = strlen(location);

    return length > 2 && location[length - 2] == '-';
}

/* The node_locations of a zonal cluster omit its own zone. Those of a pool do not. */
static const struct ha_yaml *zones_of(struct ha_draft *d, const struct ha_yaml *pool,
                                      const struct ha_yaml *cluster)
{
    const char *location = ha_yaml_text(ha_yaml_get(cluster, "location"),
                                        ha_yaml_text_at(pool, "location"));
    struct ha_yaml *zones = ha_yaml_new_list(d->in.arena);

    if (pool != cluster) {
        ha_draft_add_names(d, zones, pool, "node_locations");
    }
    if (zones->n > 0) {
        return zones;
    }
    if (is_zone(location)) {
        ha_draft_add_name(d, zones, location);
    }
    ha_draft_add_names(d, zones, cluster, "node_locations");
    if (zones->n == 0 && *location == '\0') {
        ha_draft_assume_as(d, ha_assumed(HA_DECISIVE, "one zone, the provider's"),
                           "a cluster without a location is in one zone");
        ha_draft_add_name(d, zones, "default");
    } else if (zones->n == 0) {
        ha_draft_assume_as(d, ha_assumed(HA_MAJOR, "GKE's 3 zones"),
                           "three zones, as GKE chooses");
        for (const char *letter = "abc"; *letter != '\0'; letter++) {
            ha_draft_add_name(
                d, zones, sim_arena_printf(d->in.arena, "%s-%c", location, *letter));
        }
    }
    return zones;
}

static void set_machine(struct ha_tf_file *f, const struct ha_tf_resource *r,
                        struct ha_yaml *pool, const struct ha_yaml *cluster)
{
    struct ha_draft *d = &f->d;
    const struct ha_yaml *config = ha_read_map(&d->in, r->values, "node_config");
    const struct ha_yaml *taints = ha_read_list(&d->in, config, "effective_taints");
    const int64_t n_pods = ha_draft_read_count(
        d, r->values, "max_pods_per_node",
        ha_draft_read_count(d, cluster, "default_max_pods_per_node", 0));

    ha_tf_set_type(f, r, pool,
                   ha_read_text(&d->in, config, "machine_type", "e2-medium"),
                   "node_config.machine_type");
    ha_draft_set_disk(d, pool, config, "disk_size_gb", DEFAULT_GIB);
    if (n_pods > 0) {
        ha_group_fix_pod_limit(d, pool, n_pods);
    }
    if (strstr(ha_yaml_text_at(config, "image_type"), "WINDOWS") != nullptr) {
        ha_draft_add_label(d, pool, "kubernetes.io/os", "windows");
    }
    ha_draft_add_label(d, pool, "cloud.google.com/gke-nodepool", r->name);
    ha_draft_add_labels(d, pool, ha_read_map(&d->in, config, "labels"));
    /* The effective taints are those of the last apply, with any that GKE has added. */
    if (ha_yaml_get(config, "taint") != nullptr) {
        taints = ha_read_list(&d->in, config, "taint");
    }
    ha_tf_add_taints(f, pool, taints);
}

/* An autoscaler's limit for all zones together. A state has 0 for the unused key. */
static int64_t read_limit(struct ha_tf_file *f, const struct ha_tf_resource *r,
                          const char *end, uint32_t n_zones)
{
    struct sim_arena *arena = f->d.in.arena;
    const int64_t total = ha_tf_read_count(
        f, r, sim_arena_printf(arena, "autoscaling.total_%s_node_count", end), 0);
    const int64_t each = ha_tf_read_count(
        f, r, sim_arena_printf(arena, "autoscaling.%s_node_count", end), 0);

    return total > 0 ? total : each * n_zones;
}

static void add_pool(struct ha_tf_file *f, const struct ha_tf_resource *r,
                     struct ha_yaml *pool, const struct ha_yaml *cluster)
{
    const bool is_spot = ha_is_true_at(r->values, "node_config.spot") ||
                         ha_is_true_at(r->values, "node_config.preemptible");
    int64_t each = ha_tf_read_count(f, r, "node_count", -1);
    struct ha_cloud_group g = {.pool = pool,
                               .zones = zones_of(&f->d, r->values, cluster),
                               .spot_percent = is_spot ? 100 : 0};

    set_machine(f, r, pool, cluster);
    g.least = read_limit(f, r, "min", g.zones->n);
    g.limit = g.most = read_limit(f, r, "max", g.zones->n);
    g.can_grow = g.most > 0;
    each = each >= 0 ? each : ha_tf_read_count(f, r, "initial_node_count", 0);
    g.count = each * g.zones->n > g.least ? each * g.zones->n : g.least;
    g.batch =
        ha_read_int(&f->d.in, r->values, "upgrade_settings.max_unavailable", 0, 0, 100);
    g.is_repaired = ha_yaml_get(r->values, "management") == nullptr ||
                    ha_is_true_at(r->values, "management.auto_repair");
    ha_groups_add(&f->groups, g);
    /* With this policy, the autoscaler does not keep the zones even. */
    if (g.zones->n > 1 &&
        ha_is_among(ha_yaml_text_at(r->values, "autoscaling.location_policy"), "ANY")) {
        ha_tf_leave_out(f, r, "autoscaling.location_policy", HA_BEARS_site);
    }
}

/* A pool that the plan deletes still has its block, and is in the prior state. */
static bool has_resource(const struct ha_tf_file *f, const char *name)
{
    for (const struct ha_tf_resource *r = f->resource; r < f->resource + f->n; r++) {
        if (strcmp(r->type, POOL_TYPE) == 0 &&
            strcmp(ha_yaml_text_at(r->values, "name"), name) == 0) {
            return true;
        }
    }
    return false;
}

static void add_own_pools(struct ha_tf_file *f, const struct ha_tf_resource *cluster)
{
    const struct ha_yaml *blocks = ha_read_list(&f->d.in, cluster->values, "node_pool");

    for (uint32_t i = 0; i < ha_yaml_count(blocks); i++) {
        struct ha_tf_resource block = ha_tf_block(f, cluster, "node_pool", i);

        if (!has_resource(f, ha_yaml_text_at(block.values, "name"))) {
            add_pool(f, &block, ha_tf_new_pool(f, &block, "name"), cluster->values);
            ha_tf_account(f, &block, POOL_TYPE, NEEDED);
        }
    }
    if (blocks == nullptr &&
        !ha_is_true_at(cluster->values, "remove_default_node_pool")) {
        struct ha_tf_resource own = *cluster;

        own.name = "default-pool";
        add_pool(f, &own, ha_group_new_pool(&f->d, own.name, own.values), own.values);
        own.values = ha_tf_block(f, cluster, "node_config", 0).values;
        ha_tf_account(f, &own, "GKENodeConfig", NEEDED);
    }
}

void ha_tf_read_gke(struct ha_tf_file *f, const struct ha_tf_resource *cluster)
{
    const struct ha_yaml *values = cluster != nullptr ? cluster->values : nullptr;

    if (ha_is_true_at(values, "enable_autopilot")) {
        return; /* Google sizes these nodes, and bills the pods. */
    }
    if (cluster != nullptr) {
        ha_draft_set_version(
            &f->d, ha_yaml_text(ha_yaml_get(values, "master_version"),
                                ha_yaml_text_at(values, "min_master_version")));
        ha_tf_account(f, cluster, "google_container_cluster",
                      "location node_locations default_max_pods_per_node");
        add_own_pools(f, cluster);
    }
    for (struct ha_tf_resource *r = nullptr; (r = ha_tf_next(f, POOL_TYPE, r));) {
        add_pool(f, r, ha_tf_new_pool(f, r, "name"), values);
        ha_tf_account(f, r, POOL_TYPE, NEEDED);
    }
    /* A zonal cluster has its API in one zone, wherever its nodes are. */
    if (is_zone(ha_yaml_text_at(values, "location")) && f->groups.zones->n > 1) {
        ha_tf_leave_out(f, cluster, "location", HA_BEARS_path);
    }
    if (f->groups.n_repaired < f->groups.n_nodes) {
        ha_tree_set_plain(f->d.in.arena, f->d.tree, "autorepair", "false");
    }
}
