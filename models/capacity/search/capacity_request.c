/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the search for nodes and the study of growth share: they load and place a
 * request, read an answer, and look for the first number that passes a test. */
#include <math.h>

#include "models/capacity/search/capacity_internal.h"
#include "models/host/changed_loads.h"
#include "models/text/activity.h"
#include "models/text/input_faults.h"
#include "sim/memory.h"

uint32_t ha_capacity_wanted(const struct ha_capacity_request *request)
{
    uint32_t n = 0;

    for (uint32_t k = 0; k < request->n_targets; k++) {
        n += request->n_wanted[k];
    }
    return n;
}

struct ha_capacity_request ha_capacity_scaled(const struct ha_capacity_request *given,
                                              uint32_t n)
{
    struct ha_capacity_request out = *given;
    const uint64_t all = ha_capacity_wanted(given);
    uint64_t before = 0;

    out.load_frac = 0;
    for (uint32_t k = 0; k < given->n_targets && all > 0; k++) {
        const uint64_t after = before + given->n_wanted[k];

        out.n_wanted[k] = (uint32_t)(after * n / all - before * n / all);
        before = after;
    }
    return out;
}

int ha_capacity_place_as(struct ha_fleet *fleet, const struct ha_capacity_request *q,
                         struct ha_fleet_order order, struct sim_err *err)
{
    static const uint32_t none[HA_MOST_FLEET_DESIGNS];
    const struct ha_design *list[HA_MOST_FLEET_DESIGNS];
    const struct ha_design *running[HA_MOST_FLEET_DESIGNS];

    for (uint32_t k = 0; k < q->n_targets; k++) {
        list[k] = &q->target[k].design;
        running[k] = q->running != NULL ? &q->running[k].design : list[k];
    }
    order.n_designs = q->n_targets;
    order.design = list;
    order.survive = q->survive;
    order.needs_no_spare = q->needs_no_spare;
    order.domain = q->domain;
    order.raised = q->raised;
    order.running = running;
    order.has_tenants = !q->is_plain;
    order.n_wanted = q->is_plain ? none : q->n_wanted;
    order.load_frac = q->is_plain ? q->n_wanted[0] / 100.0 : 1;
    order.load_frac = q->is_plain && q->load_frac > 0 ? q->load_frac : order.load_frac;
    ha_activity(0, 0, "placing the pods on %u nodes", q->target->design.host.n_nodes);
    return ha_fleet_place_order(fleet, order, err);
}

struct ha_fleet_order ha_verdict_order(const struct ha_capacity_request *q,
                                       uint64_t seed)
{
    struct ha_fleet_order order = {.seed = seed, .reserve = HA_RESERVE_FIT};

    if (!q->needs_no_spare) {
        order.reserve =
            q->survive == HA_RESERVE_NODE ? HA_RESERVE_NODE : HA_RESERVE_ZONE;
    }
    return order;
}

int ha_capacity_place(struct ha_fleet *fleet, const struct ha_capacity_request *q,
                      uint64_t seed, struct sim_err *err)
{
    return ha_capacity_place_as(fleet, q, ha_verdict_order(q, seed), err);
}

int ha_capacity_find(struct ha_capacity *out, struct sim_arena *arena,
                     const struct ha_capacity_request *q, struct sim_err *err)
{
    struct ha_fleet fleet;
    int rc = ha_capacity_place(&fleet, q, q->study->seed, err);

    if (rc == 0) {
        const struct ha_reserves today =
            ha_fleet_find_reserves(&fleet, HA_RESERVE_ZONE, true);

        rc = ha_capacity_search(out, arena, q, &fleet, &today, NULL, err);
        ha_fleet_release(&fleet);
    }
    return rc;
}

uint32_t ha_capacity_of_new(const struct ha_capacity *c)
{
    return (uint32_t)fmax(ha_capacity_least(c)->n, c->today.n_nodes);
}

enum ha_reserve ha_capacity_widest(const struct ha_capacity *c)
{
    return c->today.n_zones > 1 ? HA_RESERVE_ZONE : HA_RESERVE_NODE;
}

enum ha_reserve ha_capacity_top(const struct ha_capacity *c)
{
    if (c->is_single_server) {
        return HA_RESERVE_FIT;
    }
    if (c->splits_quorum) {
        return HA_RESERVE_NODE;
    }
    return c->today.aim < HA_RESERVE_ZONE ? c->today.aim : ha_capacity_widest(c);
}

bool ha_size_suffices(const struct ha_capacity *c, const struct ha_nodes_needed *size)
{
    return size->is_enough && !c->splits_quorum;
}

uint32_t ha_capacity_step(const struct ha_capacity *c, uint32_t pool)
{
    return ha_capacity_top(c) == HA_RESERVE_ZONE
               ? ha_pool_n_zones(&c->pools->pool[pool])
               : 1;
}

const struct ha_nodes_needed *ha_capacity_advised(const struct ha_capacity *c)
{
    return &c->needed[ha_capacity_top(c)];
}

const struct ha_nodes_needed *ha_capacity_order(const struct ha_capacity *c)
{
    const struct ha_nodes_needed *advised = ha_capacity_advised(c);
    const bool has_spare = c->order.n == c->today.n_nodes && advised->n < c->order.n;

    return advised->n == 0 || (c->pools->n == 1 && has_spare) ? advised : &c->order;
}

const struct ha_nodes_needed *ha_capacity_least(const struct ha_capacity *c)
{
    return c->least.n > 0 && !c->is_partial ? &c->least : ha_capacity_advised(c);
}

enum ha_reserve ha_capacity_setting(const struct ha_capacity *c, uint32_t pool)
{
    const uint32_t leader = c->pools->pool[pool].leader;
    const double step = ha_capacity_step(c, leader);
    enum ha_reserve r = ha_capacity_top(c);

    while (r > HA_RESERVE_FIT && ceil(c->needed[r - 1].count[leader] / step) ==
                                     ceil(c->needed[r].count[leader] / step)) {
        r--;
    }
    return r;
}

uint32_t ha_capacity_added(const struct ha_capacity *c, uint32_t pool)
{
    const struct ha_nodes_needed *order = ha_capacity_order(c);
    const uint32_t today = c->pools->pool[pool].n_nodes;

    return order->n > 0 && order->pool[pool].n_nodes > today
               ? order->pool[pool].n_nodes - today
               : 0;
}

bool ha_rests_on_placement(const struct ha_capacity *c,
                           const struct ha_nodes_needed *plan, uint32_t pool)
{
    const struct ha_nodes_needed *count = ha_capacity_advised(c);

    if (count->n == 0 || plan->n == 0 || !c->has_dump) {
        return false;
    }
    return (c->left_to_autoscaler & HA_BIT_OF(pool)) == 0 &&
           count->count[pool] >= plan->count[pool] + ha_capacity_step(c, pool);
}

bool ha_capacity_passes(const struct ha_capacity *c, uint32_t n)
{
    while (n > 0 && (c[n - 1].today.lack == HA_LACKS_NOTHING || c[n - 1].spills)) {
        n--;
    }
    return n == 0;
}

bool ha_capacity_is_short(const struct ha_capacity *c)
{
    const struct ha_nodes_needed *needed = ha_capacity_order(c);

    return needed->n > c->today.n_nodes &&
           (c->today.lack == HA_LACKS_ROOM || c->autoscaled != HA_RESERVE_FIT ||
            (c->today.lack == HA_LACKS_SPREAD && needed->is_enough));
}

void ha_capacity_raise(struct ha_capacity *c, const struct ha_capacity *smaller)
{
    for (int i = 0; i < HA_N_RESERVES; i++) {
        if (c->needed[i].n > 0 && c->needed[i].n < smaller->needed[i].n &&
            (c->order.n <= smaller->order.n || i != (int)ha_capacity_top(c)) &&
            c->needed[i].is_enough == smaller->needed[i].is_enough) {
            const bool is_tolerant = c->needed[i].is_tolerant;

            c->needed[i] = smaller->needed[i];
            c->needed[i].is_tolerant &= is_tolerant;
            if (i == (int)ha_capacity_top(c)) {
                c->order = smaller->order;
                c->least = smaller->least;
                c->order.is_tolerant &= is_tolerant;
            }
        }
    }
}

/* ---- another host ---- */

void ha_scaled_free(struct ha_target *target, uint32_t n)
{
    for (uint32_t k = 0; target != NULL && k < n; k++) {
        ha_design_release(&target[k].design);
    }
    sim_free(target);
}

/* Reading a dump's Pods again would take longer than placing them. But only the reader
 * deals new nodes to failure domains. */
struct ha_target *ha_scaled_copy(const struct ha_capacity_request *q,
                                 struct ha_settings more)
{
    struct ha_target *target = sim_alloc(q->n_targets, sizeof(*target));
    const struct ha_design *today = &q->target->design;

    if (q->is_plain && today->host.load.listed != NULL &&
        ha_load_has_pods(&today->host) && today->host.n_domains == 0 &&
        !today->host.is_reshaped && ha_host_scale_apply(&target->design, today, more)) {
        return target;
    }
    sim_free(target);
    return NULL;
}

struct ha_target *ha_scaled_load(const struct ha_capacity_request *q,
                                 struct ha_settings more, struct sim_arena *arena,
                                 struct sim_err *err)
{
    struct ha_target *target = ha_scaled_copy(q, more);

    if (target != NULL) {
        return target;
    }
    target = sim_alloc(q->n_targets, sizeof(*target));
    ha_fault_listener *listener = ha_fault_listen(NULL);

    for (uint32_t k = 0; target != NULL && k < q->n_targets; k++) {
        struct ha_design_request request = q->target[k].request;
        const char **set =
            sim_arena_calloc(arena, request.n_sets + more.n + 1, sizeof(*set));

        for (uint32_t i = 0; i < request.n_sets + more.n; i++) {
            set[i] =
                i < request.n_sets ? request.set[i] : more.item[i - request.n_sets];
        }
        request.set = set;
        request.n_sets += more.n;
        request.original = &q->target[k].design;
        request.may_not_fit = true;
        target[k].request = request;
        if (ha_design_load(&request, &target[k].design, err) != 0) {
            ha_scaled_free(target, k);
            target = NULL;
        }
    }
    ha_fault_listen(listener);
    return target;
}

/* ---- the first number that passes ---- */

int32_t ha_find_first(ha_test_fn *passes, void *context, int32_t least, int32_t most,
                      double guess)
{
    int32_t fails = least - 1;
    int32_t good = most + 1;
    int32_t x = (int32_t)fmax(least, fmin(most, guess));

    for (int32_t stride = 1; fails < x && x < good; stride *= 2) {
        const bool is_good = passes(context, x);

        *(is_good ? &good : &fails) = x;
        x += is_good ? -stride : stride;
    }
    while (good - fails > 1) {
        x = fails + (good - fails) / 2;
        *(passes(context, x) ? &good : &fails) = x;
    }
    return good;
}
