/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Turns "three more nodes in each zone" into settings of the host.
 *
 * `usage` is given for each node, so a larger count alone would bring more load. The
 * settings therefore lower it in proportion, rounded up. The search for a number of
 * nodes loads exactly these settings, so its advice gives its result again.
 */
#include "models/drills/host_scale.h"

#include <math.h>
#include <string.h>

#include "models/scheduler/moved_pods.h"
#include "models/text/number_text.h"
#include "models/text/units.h"

#define MOST_NODES    5000
#define POOL_SETTINGS 12 /* at most, for one pool */
#define MEBI          1048576.0

/* ---- which pools grow ---- */

struct pool_facts {
    struct ha_scaled_pool pool;
    uint32_t taints; /* class in the scheduler */
    uint64_t zones;  /* a bit for each */
    uint32_t n_own, n_pods;
    double mcpu;
};

static const struct ha_yaml *pool_tree(const struct ha_design *design, uint32_t index)
{
    const struct ha_yaml *pools = ha_yaml_get(design->host_values, "nodePools");

    return ha_yaml_is_null(pools) ? NULL : pools->item[index];
}

/* The groups of a host are its pools in their zones, in the order of the file. */
static uint32_t *pools_of_groups(struct sim_arena *arena,
                                 const struct ha_design *design)
{
    const struct ha_host *host = &design->host;
    uint32_t *pool = sim_arena_calloc(arena, host->n_groups, sizeof(*pool));

    for (uint32_t g = 1, index = 0; g < host->n_groups; index++) {
        const struct ha_yaml *zones = ha_yaml_get(pool_tree(design, index), "zones");
        const uint32_t n = ha_yaml_is_null(zones) ? host->n_zones : zones->n;

        for (uint32_t i = 0; i < n; i++) {
            pool[g++] = index;
        }
    }
    return pool;
}

static void add_node(struct pool_facts *facts, const struct ha_host *host,
                     const struct ha_fleet *f, uint32_t n)
{
    struct ha_host_node node = host->node[n];
    const uint64_t zone = UINT64_C(1) << node.zone;

    node.object = node.bare != NULL ? node.bare : node.object;
    if (facts->zones == 0) {
        facts->pool.node = node;
        facts->pool.count = host->group[node.group].count;
        facts->pool.max = host->group[node.group].max;
        facts->taints = ha_sched_taint_class(f->kind[0].tenant.sched, n);
    }
    facts->pool.n_zones += (facts->zones & zone) == 0;
    facts->zones |= zone;
    facts->mcpu += (double)ha_host_node_amounts(&node, "allocatable").amount[0];
    for (uint32_t i = f->first_pod[n]; i < f->first_pod[n + 1]; i++) {
        facts->n_own += f->pod[i].member != HA_SCHED_NONE;
        facts->n_pods++;
    }
}

static bool is_busier(const struct pool_facts *a, const struct pool_facts *b)
{
    return a->n_own != b->n_own ? a->n_own > b->n_own : a->mcpu > b->mcpu;
}

/* The busiest pool with a zone in which no pool of its taints grows yet; or NULL. */
static struct pool_facts *next_pool(struct pool_facts *facts, uint32_t n,
                                    bool needs_pods, const uint64_t *covered)
{
    struct pool_facts *best = NULL;

    for (struct pool_facts *p = facts; p < facts + n; p++) {
        if ((p->zones & ~covered[p->taints]) != 0 && (p->n_pods > 0 || !needs_pods) &&
            (best == NULL || is_busier(p, best))) {
            best = p;
        }
    }
    return best;
}

static void choose_pools(struct ha_host_scale *s, struct sim_arena *arena,
                         const struct ha_fleet *f)
{
    const struct ha_host *host = &s->design->host;
    const uint32_t *pool_of = pools_of_groups(arena, s->design);
    const uint32_t n_pools = pool_of[host->n_groups - 1] + 1;
    struct pool_facts *facts = sim_arena_calloc(arena, n_pools, sizeof(*facts));
    uint64_t *covered = sim_arena_calloc(arena, host->n_nodes + 1, sizeof(*covered));
    uint32_t *class = sim_arena_calloc(arena, host->n_nodes + 1, sizeof(*class));

    for (uint32_t n = 0; n < host->n_nodes; n++) {
        if (host->node[n].group != 0) {
            add_node(&facts[pool_of[host->node[n].group]], host, f, n);
        }
    }
    s->pool = sim_arena_calloc(arena, n_pools, sizeof(*s->pool));
    for (struct pool_facts *p;
         (p = next_pool(facts, n_pools, f->n > 0, covered)) != NULL;) {
        if (covered[p->taints] == 0) {
            s->n_classes += s->n_classes < HA_MOST_SCALED_CLASSES;
            class[p->taints] = s->n_classes - 1;
        }
        covered[p->taints] |= p->zones;
        p->pool.index = (uint32_t)(p - facts);
        p->pool.class = class[p->taints];
        s->pool[s->n_pools++] = p->pool;
    }
}

static int32_t extra_nodes(const struct ha_design *design)
{
    int64_t n = 0;

    (void)ha_yaml_int(ha_yaml_get(design->host_values, "extraNodes"), &n);
    return (int32_t)n;
}

struct ha_host_scale ha_host_scale_of(struct sim_arena *arena,
                                      const struct ha_design *design,
                                      const struct ha_fleet *fleet)
{
    const struct ha_host *host = &design->host;
    struct ha_host_scale s = {.design = design};

    choose_pools(&s, arena, fleet);
    for (const struct ha_scaled_pool *p = s.pool; p < s.pool + s.n_pools; p++) {
        const int32_t least = 1 - (int32_t)p->count;

        s.least_steps = least < s.least_steps ? least : s.least_steps;
        s.step_nodes += p->n_zones;
        s.n_growing += p->n_zones * p->count;
    }
    if (s.n_pools == 0) {
        s.n_classes = 1;
        s.least_steps = -extra_nodes(design);
        s.step_nodes = host->n_zones;
        s.n_growing = host->n_nodes;
    }
    s.most_steps = (MOST_NODES - (int32_t)host->n_nodes) / (int32_t)s.step_nodes;
    return s;
}

/* ---- settings ---- */

#define SET(...) (out->item[out->n++] = sim_arena_printf(arena, __VA_ARGS__))

static void set_size(struct sim_arena *arena, struct ha_settings *out, const char *key,
                     const struct ha_host_scale *s, const struct ha_scaled_pool *p,
                     const struct ha_node_size *size)
{
    const struct ha_yaml *tree = pool_tree(s->design, p->index);
    const double mcpu = (double)ha_host_node_amounts(&p->node, "capacity").amount[0];
    const double usd = size->usd_month >= 0 ? size->usd_month
                                            : p->node.price_usd_month *
                                                  (double)size->mcpu / fmax(mcpu, 1);

    SET("%s.capacity.cpu=%g", key, (double)size->mcpu / 1000);
    SET("%s.capacity.memory=%.0fMi", key, (double)size->bytes / MEBI);
    SET("%s.price=%.2f/month", key, usd);
    if (!ha_yaml_is_null(ha_yaml_get(tree, "allocatable"))) {
        SET("%s.allocatable=null", key);
    }
}

static void set_usage(struct sim_arena *arena, struct ha_settings *out, const char *key,
                      const struct ha_host_scale *s, const struct ha_scaled_pool *p,
                      double ratio, bool is_resized)
{
    const struct ha_yaml *own = ha_yaml_get(pool_tree(s->design, p->index), "usage");
    const struct ha_yaml *usage =
        ha_yaml_is_null(own) ? ha_yaml_get(s->design->host_values, "usage") : own;
    const struct ha_node_usage used = ha_host_node_amounts(&p->node, "used");
    const bool is_all = s->n_pools == 1 && s->n_growing == s->design->host.n_nodes;
    double share = 0;

    if (ha_yaml_is_null(usage) ||
        used.amount[0] + used.amount[1] + used.amount[2] == 0) {
        return;
    }
    if (!is_resized && ha_units_read_percent(ha_yaml_text(usage, ""), &share) == NULL) {
        SET("%s.usage=%g%%", is_all && usage != own ? "host" : key,
            fmin(ceil(share * ratio * 1e4 - 1e-6) / 100, 100));
        return;
    }
    if (usage == own && own->kind == HA_YAML_SCALAR) {
        SET("%s.usage=null", key);
    }
    SET("%s.usage.cpu=%.0fm", key, ceil((double)used.amount[0] * ratio));
    SET("%s.usage.memory=%.0fMi", key, ceil((double)used.amount[1] * ratio / MEBI));
    if (used.amount[2] > 0) {
        SET("%s.usage.pods=%.0f", key, ceil((double)used.amount[2] * ratio));
    }
}

struct ha_settings ha_host_scale_settings(struct sim_arena *arena,
                                          const struct ha_host_scale *s,
                                          const int32_t *steps,
                                          const struct ha_node_size *size)
{
    struct ha_settings settings = {
        0, sim_arena_calloc(arena, (size_t)s->n_pools * POOL_SETTINGS + 1,
                            sizeof(char *))};
    struct ha_settings *out = &settings;

    if (s->n_pools == 0 && steps[0] != 0) {
        SET("host.extraNodes=%d", extra_nodes(s->design) + steps[0]);
    }
    for (const struct ha_scaled_pool *p = s->pool; p < s->pool + s->n_pools; p++) {
        const char *key = sim_arena_printf(arena, "host.nodePools[%u]", p->index);
        const int32_t wanted = (int32_t)p->count + steps[p->class];
        const uint32_t count = wanted > 1 ? (uint32_t)wanted : 1;
        const struct ha_yaml *max =
            ha_yaml_get(pool_tree(s->design, p->index), "maxCount");
        const bool is_resized = size != NULL && p->class == 0;

        if (count == p->count && !is_resized) {
            continue;
        }
        SET("%s.count=%u", key, count);
        if (count > p->max && strcmp(ha_yaml_text(max, "0"), "0") != 0) {
            SET("%s.maxCount=%u", key, count);
        }
        if (is_resized) {
            set_size(arena, out, key, s, p, size);
        }
        set_usage(arena, out, key, s, p, (double)p->count / count, is_resized);
    }
    return settings;
}
