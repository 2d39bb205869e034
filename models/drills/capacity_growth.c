/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The nodes that a fleet needs as it grows, and how far today's nodes carry it. */
#include <math.h>

#include "models/drills/capacity_internal.h"
#include "sim/memory.h"

#define GROWTH_POINTS 7

/* The request for n virtual clusters in all, in the ratio of the given one. */
static struct ha_capacity_request with_tenants(const struct ha_capacity_request *given,
                                               uint32_t n)
{
    struct ha_capacity_request out = *given;
    uint64_t all = 0;
    uint64_t before = 0;

    for (uint32_t k = 0; k < given->n_targets; k++) {
        all += given->n_wanted[k];
    }
    for (uint32_t k = 0; k < given->n_targets && all > 0; k++) {
        const uint64_t after = before + given->n_wanted[k];

        out.n_wanted[k] = (uint32_t)(after * n / all - before * n / all);
        before = after;
    }
    return out;
}

static int place_today(struct ha_fleet *fleet, const struct ha_capacity_request *q,
                       struct sim_err *err)
{
    const struct ha_design *list[HA_MOST_FLEET_DESIGNS];

    for (uint32_t k = 0; k < q->n_targets; k++) {
        list[k] = &q->target[k].design;
    }
    return ha_fleet_place(fleet, q->n_targets, list, q->n_wanted, q->study->seed, err);
}

struct ending {
    const struct ha_capacity_request *request;
    enum ha_reserve reserve;
    bool needs_up;
};

static bool is_over(const struct ending *e, const struct ha_reserves *r)
{
    return !r->has_room[e->reserve] || (e->needs_up && !r->stays_up[e->reserve]);
}

static bool has_ended(void *context, int32_t n_tenants)
{
    const struct ending *e = context;
    const struct ha_capacity_request q = with_tenants(e->request, (uint32_t)n_tenants);
    struct ha_fleet fleet;
    struct sim_err err;

    if (sim_study_is_interrupted(q.study) || place_today(&fleet, &q, &err) != 0) {
        return true;
    }
    const struct ha_reserves r = ha_fleet_find_reserves(&fleet, e->reserve, false);

    ha_fleet_release(&fleet);
    return is_over(e, &r);
}

/* A reserve ends before the first point at which today's host lacks it, and after the
 * points before that one. `today` has the reserves at each point. */
static void find_ends(struct ha_growth *g, const struct ha_capacity_request *request,
                      const struct ha_reserves *today)
{
    const struct ha_capacity *last = &g->point[g->n_points - 1];
    int32_t most = HA_MOST_TENANTS;

    for (int i = 0; i < HA_N_RESERVES && (i < HA_RESERVE_ZONE || g->has_zones); i++) {
        const struct ha_nodes_needed *needed = &last->needed[i];
        struct ending e = {request, (enum ha_reserve)i, needed->is_enough};
        const double guess =
            (double)last->n_tenants * g->today_nodes / fmax(needed->n, 1);
        int32_t least = 1;

        for (uint32_t p = 0; p < g->n_points; p++) {
            const int32_t n = (int32_t)g->point[p].n_tenants;

            if (n <= most && is_over(&e, &today[p])) {
                most = n - 1;
            } else if (n <= most) {
                least = n + 1;
            }
        }
        most =
            ha_find_first(has_ended, &e, least, most, needed->n > 0 ? guess : least) -
            1;
        g->most_tenants[i] = (uint32_t)most;
        g->is_enough[i] = needed->is_enough || needed->n == 0;
    }
}

/* Only the verdicts of *today outlive the call. */
static int search_point(struct ha_capacity *out, struct sim_arena *arena,
                        const struct ha_capacity_request *request,
                        struct ha_reserves *today, struct sim_err *err)
{
    struct ha_fleet fleet;
    int rc = place_today(&fleet, request, err);

    if (rc == 0) {
        *today = ha_fleet_find_reserves(&fleet, HA_RESERVE_ZONE, true);
        rc = ha_capacity_search(out, arena, request, &fleet, today, NULL, err);
        ha_fleet_release(&fleet);
    }
    return rc;
}

/* `size` ascends; equal neighbours are one point. */
static int study_sizes(struct ha_growth *g, struct sim_arena *arena,
                       const struct ha_capacity_request *request,
                       const uint32_t size[GROWTH_POINTS], uint32_t asked,
                       struct sim_err *err)
{
    const struct ha_design *design = &request->target->design;
    const uint32_t n_running = ha_host_tenants_in_usage(design);
    struct ha_reserves today[GROWTH_POINTS] = {0};
    int rc = 0;

    *g = (struct ha_growth){
        .tenant = design->nouns.tenant,
        .today_nodes = design->host.n_nodes,
        .today_tenants = n_running > 0 ? n_running : ha_capacity_wanted(request)};
    for (uint32_t i = 0; i < GROWTH_POINTS && rc == 0; i++) {
        if (i == 0 || size[i] > size[i - 1]) {
            const struct ha_capacity_request q = with_tenants(request, size[i]);

            g->asked = size[i] == asked ? g->n_points : g->asked;
            rc = search_point(&g->point[g->n_points], arena, &q, &today[g->n_points],
                              err);
            g->has_zones = today[g->n_points++].n_used_zones > 1;
        }
    }
    if (rc == 0) {
        find_ends(g, request, today);
    }
    return rc;
}

int ha_growth_study(struct ha_growth *g, struct sim_arena *arena,
                    const struct ha_capacity_request *request, uint32_t from,
                    uint32_t to, struct sim_err *err)
{
    uint32_t size[GROWTH_POINTS];

    for (uint32_t i = 0; i < GROWTH_POINTS; i++) {
        size[i] = from + (to - from) * i / (GROWTH_POINTS - 1);
    }
    return study_sizes(g, arena, request, size, to, err);
}

int ha_growth_study_around(struct ha_growth *g, struct sim_arena *arena,
                           const struct ha_capacity_request *request,
                           struct sim_err *err)
{
    const uint32_t n = ha_capacity_wanted(request);
    uint32_t size[GROWTH_POINTS];

    for (uint32_t i = 0; i < GROWTH_POINTS; i++) { /* in quarters of n */
        size[i] = (uint32_t)fmin(ceil(n * (i + 2) / 4.0), HA_MOST_TENANTS);
    }
    return study_sizes(g, arena, request, size, n, err);
}

/* ---- the steps between the points ---- */

/* The first count after a step, and before the point `next`, for which the nodes of the
 * step are too few; else that of `next`. */
static uint32_t find_edge(const struct ha_growth *g, struct sim_arena *arena,
                          const struct ha_capacity_request *request,
                          const struct ha_growth_step *step,
                          const struct ha_capacity *next)
{
    struct ha_target *grown = sim_alloc(request->n_targets, sizeof(*grown));
    struct ha_capacity_request q = *request;
    struct ending e = {&q, g->aim, step->needed.is_enough};
    const double guess =
        (double)next->n_tenants * step->needed.n / fmax(next->needed[g->aim].n, 1);
    uint32_t edge = next->n_tenants;
    uint32_t n = 0;

    q.target = grown;
    while (n < q.n_targets && ha_load_scaled(&request->target[n], step->needed.settings,
                                             arena, &grown[n].design) == 0) {
        n++;
    }
    if (n == q.n_targets && step->needed.n > 0) {
        edge = (uint32_t)ha_find_first(has_ended, &e, (int32_t)step->from_tenants + 1,
                                       (int32_t)edge - 1, guess);
    }
    while (n > 0) {
        ha_design_release(&grown[--n].design);
    }
    sim_free(grown);
    return edge;
}

/* More steps than this would take long, and each would be too small to see. */
static bool has_many_steps(const struct ha_growth *g)
{
    const struct ha_capacity *last = &g->point[g->n_points - 1];
    const double span = (double)last->needed[g->aim].n - g->point[0].needed[g->aim].n;

    return fmin(span / (g->has_zones ? 3 : 1),
                last->n_tenants - g->point[0].n_tenants) >= HA_MOST_GROWTH_STEPS;
}

int ha_growth_find_steps(struct ha_growth *g, struct sim_arena *arena,
                         const struct ha_capacity_request *request, struct sim_err *err)
{
    struct ha_capacity at = g->point[0];
    const struct ha_capacity *next = g->point + 1;
    int rc = 0;

    for (int i = 0; i < HA_N_RESERVES && g->point[g->asked].needed[i].n > 0; i++) {
        g->aim = (enum ha_reserve)i;
    }
    g->n_steps = 0;
    while (rc == 0 && !has_many_steps(g) && !sim_study_is_interrupted(request->study)) {
        const struct ha_growth_step step = {at.n_tenants, at.needed[g->aim]};

        if (g->n_steps == 0 || step.needed.n != g->step[g->n_steps - 1].needed.n) {
            if (g->n_steps == HA_MOST_GROWTH_STEPS) {
                break;
            }
            g->step[g->n_steps++] = step;
        }
        if (next == g->point + g->n_points) {
            return 0;
        }
        const struct ha_capacity_request q =
            with_tenants(request, next->needed[g->aim].n == step.needed.n
                                      ? next->n_tenants
                                      : find_edge(g, arena, request, &step, next));

        if (ha_capacity_wanted(&q) == next->n_tenants) {
            at = *next++;
        } else {
            rc = search_point(&at, arena, &q, &(struct ha_reserves){0}, err);
        }
    }
    g->n_steps = 0;
    return rc;
}
