/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Turns "three more nodes in each zone" into settings of the host.
 *
 * All of them are keys of `host.whatIf`, which keeps the load. The search for a number
 * of nodes loads exactly these settings, so its advice gives its result again.
 */
#include "models/capacity/host_scale.h"

#include <math.h>
#include <string.h>

#include "models/design/listed_pods.h"
#include "models/design/object_keys.h"
#include "models/text/yaml_draft.h"
#include "sim/check.h"

/* ---- which pools change ---- */

/* The nodes in a pool's smallest zone (`pick` is fmin), or in its largest (fmax). */
static int32_t in_zone(const struct ha_pool *p, double (*pick)(double, double))
{
    double n = p->n_in_zone[p->node->zone];

    for (uint32_t z = 0; z < HA_MOST_ZONES; z++) {
        n = (p->zones & HA_BIT_OF(z)) != 0 ? pick(n, p->n_in_zone[z]) : n;
    }
    return (int32_t)n;
}

/* If a pool's zones differ by one node, its first step down only makes them equal. The
 * settings fill the smaller zones up first, which must raise no autoscaler's limit. */
static bool shrinks_to_even(const struct ha_pool *p)
{
    const int32_t most = in_zone(p, fmax);

    return most == in_zone(p, fmin) + 1 &&
           (!p->has_autoscaler ||
            (int32_t)p->n_most >= most * __builtin_popcountll(p->zones));
}

/* whatIf.nodes gives all zones equally many workers. That suits unless the workers are
 * several pools, or an order by pool would then take nodes out of the largest zone.
 * Nor does it suit if addNodes or minNodes names the workers, as these act after it. */
static bool can_set_workers(const struct ha_pools *all, const struct ha_design *d)
{
    const struct ha_workers *w = &d->host.workers;
    const struct ha_yaml *added = ha_yaml_at(d->host_values, "whatIf.addNodes");
    const struct ha_yaml *minima = ha_yaml_at(d->host_values, "whatIf.minNodes");
    bool can =
        all->n == 0 ||
        (w->n_zones > 0 &&
         (all->n == 1 || (w->most <= w->least + 1 &&
                          (int)w->n_zones == __builtin_popcountll(all->pool->zones))));

    for (const struct ha_pool *p = all->pool; p < all->pool + all->n; p++) {
        can &= !p->node->is_worker ||
               (p->leader == 0 && ha_yaml_get(added, p->name) == NULL &&
                ha_yaml_get(minima, p->name) == NULL);
    }
    return can;
}

/* Lets the first pool change by whatIf.nodes. */
static void scale_workers(struct ha_host_scale *s)
{
    const struct ha_workers *workers = &s->design->host.workers;

    s->can_grow[0] = true;
    s->n_growing = workers->n;
    s->step_nodes = workers->n_zones > 0 ? workers->n_zones : 1;
    if (s->pools->n == 1) { /* it also grows into the zones where it has no node yet */
        s->step_nodes = (uint32_t)__builtin_popcountll(s->pools->pool->zones);
    }
    s->n_worker_zones = s->step_nodes;
    s->least_steps[0] =
        s->n_growing > 0 ? -(int32_t)((s->n_growing - 1) / s->step_nodes) : 0;
}

struct ha_host_scale ha_host_scale_of(struct sim_arena *arena,
                                      const struct ha_design *design,
                                      const struct ha_fleet *f, bool takes_all)
{
    const struct ha_host *host = &design->host;
    const struct ha_pools *all = ha_pools_of(arena, design);
    struct ha_host_scale s = {
        design, all, .sets_workers = !takes_all || can_set_workers(all, design)};
    bool has_pods[HA_MOST_POOLS + 1] = {false};
    bool has_local_data[HA_MOST_POOLS + 1] = {false};
    uint64_t empty_zones = all->pool->zones;

    for (uint32_t n = 0; n < f->n_nodes; n++) {
        const uint32_t i = ha_pools_find(all, &host->node[n]);

        empty_zones &= ~HA_BIT_OF(host->node[n].zone);
        for (uint32_t k = f->first_pod[n]; k < f->first_pod[n + 1]; k++) {
            has_pods[i] = true;
            has_local_data[i] |=
                f->pod[k].source != NULL && f->pod[k].source->tie == HA_TIED_TO_NODE;
        }
    }
    s.has_empty_zone = takes_all && empty_zones != 0 &&
                       ha_yaml_at(design->host_values, "whatIf.zones") == NULL;
    if (s.sets_workers) {
        scale_workers(&s);
    }
    for (uint32_t i = s.sets_workers; i < all->n; i++) {
        const struct ha_pool *p = &all->pool[i];

        s.can_grow[i] =
            p->leader == i &&
            (takes_all || (!p->node->is_worker && p->node->is_usable && has_pods[i]));
        if (s.can_grow[i]) {
            s.step_nodes += (uint32_t)__builtin_popcountll(p->zones);
            s.n_growing += p->n_nodes;
        }
        /* A pool of whose load the input says nothing has no known spare nodes.
         * Any other keeps a node in each zone. */
        if (s.can_grow[i] && !has_local_data[i] &&
            (host->has_usage || p->node->is_usable)) {
            s.least_steps[i] = in_zone(p, fmax) > 0 ? 1 - in_zone(p, fmax) : 0;
        }
    }
    SIM_CHECK(s.step_nodes > 0);
    s.most_steps = (int32_t)(HA_MOST_NODES - host->n_nodes) / (int32_t)s.step_nodes;
    return s;
}

/* ---- settings ---- */

#define SET(...) (settings.item[settings.n++] = sim_arena_printf(arena, __VA_ARGS__))

struct ha_settings ha_host_scale_settings(struct sim_arena *arena,
                                          const struct ha_host_scale *s,
                                          const int32_t *steps, const char *type)
{
    const struct ha_host *host = &s->design->host;
    const double each = host->workers.n / fmax(s->n_worker_zones, 1);
    struct ha_settings settings = {
        0, sim_arena_calloc(arena, 2 * s->pools->n + 4, sizeof(char *))};

    /* Zones that differ today become equal. */
    const double n_nodes = steps[0] + (steps[0] > 0 ? floor(each) : ceil(each));

    /* Other commands know only the zones that have nodes today. */
    if (steps[0] > 0 && s->has_empty_zone) {
        SET("host.whatIf.zones=%u", host->n_zones);
    }
    if (s->sets_workers && steps[0] != 0) {
        SET("host.whatIf.nodes=%.0f", n_nodes);
    }
    if (s->sets_workers && steps[0] > 0 && n_nodes > host->workers.most_max &&
        !ha_yaml_is_null(ha_yaml_at(s->design->host_values, "whatIf.maxNodes"))) {
        SET("host.whatIf.maxNodes=%.0f", n_nodes);
    }
    if (type != NULL) {
        SET("host.whatIf.nodeType=%s", type);
    }
    for (uint32_t c = s->sets_workers; c < s->pools->n; c++) {
        const struct ha_yaml *given =
            ha_yaml_at(s->design->host_values, "whatIf.addNodes");
        const struct ha_pool *p = &s->pools->pool[c];
        const char *key = ha_escaped_key(arena, p->name);
        int64_t n = 0;

        (void)ha_yaml_int(ha_yaml_get(given, p->name), &n);
        if (!s->can_grow[c] || steps[c] == 0) {
            continue;
        }
        if (steps[c] < 0 && n == 0 && shrinks_to_even(p)) {
            SET("host.whatIf.minNodes.%s=%d", key, in_zone(p, fmax));
        }
        if (steps[c] > 0 && n == 0 && in_zone(p, fmin) < in_zone(p, fmax)) {
            SET("host.whatIf.minNodes.%s=%d", key, in_zone(p, fmin) + steps[c]);
        } else {
            SET("host.whatIf.addNodes.%s=%d", key, (int)n + steps[c]);
        }
    }
    return settings;
}

struct ha_settings ha_settings_join(struct sim_arena *arena, struct ha_settings first,
                                    struct ha_settings second)
{
    const uint32_t n = first.n + second.n;
    const struct ha_settings all = {n, sim_arena_calloc(arena, n + 1, sizeof(char *))};

    for (uint32_t i = 0; i < n; i++) {
        all.item[i] = i < first.n ? first.item[i] : second.item[i - first.n];
    }
    return all;
}

/* ---- without reading the input again ---- */

static void *copy_of(struct sim_arena *arena, const void *items, size_t n, size_t most,
                     size_t size)
{
    return memcpy(sim_arena_calloc(arena, most, size), items, n * size);
}

bool ha_host_scale_apply(struct ha_design *d, const struct ha_design *today,
                         struct ha_settings settings)
{
    struct sim_arena *a = &d->arena;
    struct ha_host *h = &d->host;

    SIM_CHECK(!today->host.is_reshaped && today->host.others != NULL);
    *d = *today;
    sim_arena_init(a);
    struct ha_yaml *tree = ha_yaml_share_map(a, today->host_values);
    struct ha_other_pods *pods = copy_of(a, h->others, 1, 1, sizeof(*pods));
    bool is_set = true;

    for (uint32_t i = 0; i < settings.n && is_set; i++) {
        const char *text = settings.item[i] + strlen("host.");
        struct ha_setting setting;

        is_set = ha_setting_read(a, &text, &setting) &&
                 !ha_setting_apply(a, &tree, NULL, &setting);
    }
    struct ha_host_reader r = {.in = {a, &(struct sim_err){0}, 0},
                               .tree = tree,
                               .provider = ha_host_provider(d),
                               .out = h};

    d->host_values = tree;
    h->node = copy_of(a, h->node, h->n_nodes, HA_MOST_NODES, sizeof(*h->node));
    h->spare = copy_of(a, h->spare, h->n_spares, HA_MOST_NODES, sizeof(*h->spare));
    h->group = copy_of(a, h->group, h->n_groups, HA_MOST_NODES, sizeof(*h->group));
    h->others = pods;
    pods->pod = copy_of(a, pods->pod, pods->n, pods->n + 1, sizeof(*pods->pod));
    ha_intern_init(&r.node_name, a);
    for (uint32_t n = 0; n < h->n_nodes; n++) {
        (void)ha_intern_text(&r.node_name, h->node[n].name);
    }
    if (!is_set || ha_host_apply_what_if(&r) != 0) {
        ha_design_release(d);
        return false;
    }
    ha_other_pods_locate(pods, a, h);
    return true;
}
