/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Searches the number of nodes with the scheduler.
 *
 * A trial loads the designs with the settings for a number of nodes, places the fleet
 * and plays its losses, exactly as `nines fleet` does. The search begins at an estimate
 * from the sum of the requests, doubles its stride, and then halves the interval. Its
 * result passes and one step less fails.
 *
 * Passing is not monotonic in the number of nodes: pods pack differently on each host,
 * and a host with one node in each zone spreads the replicas that a larger one does
 * not. So today's host divides the search. If it fails, only larger hosts are tried. If
 * it passes and one step less fails, it is the result; advice that was followed stands.
 *
 * Pools with different taints first grow by equal steps. Then each set of them is
 * made as small as it can be.
 */
#include "models/drills/capacity_search.h"

#include <math.h>
#include <string.h>

#include "models/drills/capacity_internal.h"
#include "models/text/input_faults.h"
#include "sim/memory.h"

/* A search gives up at this multiple of its estimate, and some steps more. */
#define GIVE_UP_TIMES 4
#define GIVE_UP_STEPS 10

double ha_nodes_usd_month(const struct ha_host *host)
{
    double usd = 0;

    for (uint32_t n = 0; n < host->n_nodes; n++) {
        usd += host->node[n].price_usd_month;
    }
    return usd;
}

const struct ha_lint_finding *ha_capacity_mistake(const struct ha_target *target)
{
    static const int rules[] = {HA_LINT_single_replica, HA_LINT_single_member,
                                HA_LINT_no_selector,    HA_LINT_wrong_selector,
                                HA_LINT_wrong_key,      HA_LINT_shared_zone,
                                HA_LINT_shared_node,    HA_LINT_even_members};

    for (size_t k = 0; k < sizeof(rules) / sizeof(rules[0]); k++) {
        for (uint32_t i = 0; i < target->lint.n; i++) {
            if (target->lint.finding[i].rule == &ha_lint_rules[rules[k]]) {
                return &target->lint.finding[i];
            }
        }
    }
    return NULL;
}

uint32_t ha_capacity_wanted(const struct ha_capacity_request *request)
{
    uint32_t n = 0;

    for (uint32_t k = 0; k < request->n_targets; k++) {
        n += request->n_wanted[k];
    }
    return n;
}

static bool has_mistake(const struct ha_capacity_request *request)
{
    for (uint32_t k = 0; k < request->n_targets; k++) {
        if (ha_capacity_mistake(&request->target[k]) != NULL) {
            return true;
        }
    }
    return false;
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

/* ---- a trial ---- */

struct trial {
    struct trial *next;
    int32_t steps[HA_MOST_SCALED_CLASSES];
    enum ha_reserve last; /* the reserves up to this one are known */
    bool has_room[HA_N_RESERVES], stays_up[HA_N_RESERVES];
    const char *short_of[HA_N_RESERVES]; /* literals */
    uint32_t n_nodes;
    double usd_month;
    double needed_frac[HA_N_RESERVES]; /* estimate, as a share of these nodes */
};

struct search {
    const struct ha_capacity_request *request;
    struct sim_arena *arena;
    struct ha_host_scale scale;
    const struct ha_node_size *size;
    struct ha_node_usage usage; /* of the whole host today */
    struct trial *trials;
    /* What is tested. */
    enum ha_reserve reserve;
    bool needs_up;
    int32_t steps[HA_MOST_SCALED_CLASSES];
    int32_t class; /* the one that varies; negative: all */
};

static struct ha_node_usage sum_usage(const struct ha_fleet *f)
{
    struct ha_node_usage sum = {{0}};

    for (uint32_t n = 0; n < f->n_nodes; n++) {
        const struct ha_plain_pods *pods = &f->others[n];

        for (int r = 0; r < 2; r++) {
            sum.amount[r] += f->taken[n].amount[r] + pods->last.amount[r + 1] +
                             ((int64_t)pods->n - 1) * pods->each.amount[r + 1];
        }
    }
    return sum;
}

static double estimate_needed(const struct ha_fleet *f, const struct ha_reserves *r,
                              enum ha_reserve which)
{
    const struct ha_fleet_loss *zone = which == HA_RESERVE_ZONE ? r->worst : NULL;
    const struct ha_fleet_kind *kind = &f->kind[0];
    double most = 0;

    for (int k = 0; k < HA_SCHED_N_RESOURCES; k++) {
        const struct ha_sched_share share = ha_sched_find_share(
            kind->tenant.sched, kind->state, (enum ha_sched_resource)k);

        most = fmax(most, share.all > 0 ? (double)share.used / (double)share.all : 0);
        most = fmax(most, zone != NULL ? zone->needed_frac[k] : 0);
    }
    return r->fits ? most : fmax(1, kind->n_wanted / fmax(kind->n_placed, 1));
}

/* A node holds no more usage than it has room for. Returns the resource of which some
 * was cut off, or NULL. Rounding a share to a whole amount loses less than 1 a node. */
static const char *find_cut(const struct search *s, const struct ha_fleet *f)
{
    const struct ha_node_usage usage = sum_usage(f);

    if (usage.amount[0] + f->n_nodes < s->usage.amount[0]) {
        return "cpu";
    }
    return usage.amount[1] + f->n_nodes < s->usage.amount[1] ? "memory" : NULL;
}

static void note_result(struct search *s, struct trial *t, const struct ha_fleet *f,
                        const struct ha_reserves *r)
{
    const char *cut = find_cut(s, f);

    t->n_nodes = f->n_nodes;
    t->usd_month = ha_nodes_usd_month(&f->kind[0].tenant.design->host);
    for (int i = 0; i < HA_N_RESERVES; i++) {
        t->needed_frac[i] = estimate_needed(f, r, (enum ha_reserve)i);
        t->has_room[i] = r->has_room[i] && cut == NULL;
        t->stays_up[i] = r->stays_up[i];
        t->short_of[i] =
            cut != NULL ? cut : r->short_of[i < (int)t->last ? i : (int)t->last];
    }
}

int ha_load_scaled(const struct ha_target *target, struct ha_settings more,
                   struct sim_arena *arena, struct ha_design *design)
{
    struct ha_design_request request = target->request;
    const char **set =
        sim_arena_calloc(arena, request.n_sets + more.n + 1, sizeof(*set));
    ha_fault_listener *listener = ha_fault_listen(NULL);
    struct sim_err err;

    for (uint32_t i = 0; i < request.n_sets + more.n; i++) {
        set[i] = i < request.n_sets ? request.set[i] : more.item[i - request.n_sets];
    }
    request.set = set;
    request.n_sets += more.n;
    request.original = &target->design;
    const int rc = ha_design_load(&request, design, &err);

    ha_fault_listen(listener);
    return rc;
}

/* A host that the readers refuse, as too small for the design, has no reserve. */
static void run_trial(struct search *s, struct trial *t)
{
    const struct ha_capacity_request *q = s->request;
    const struct ha_settings more =
        ha_host_scale_settings(s->arena, &s->scale, t->steps, s->size);
    struct ha_design *design = sim_alloc(q->n_targets, sizeof(*design));
    const struct ha_design *list[HA_MOST_FLEET_DESIGNS];
    struct ha_fleet fleet;
    struct sim_err err;
    uint32_t n = 0;

    for (int i = 0; i < HA_N_RESERVES; i++) {
        t->short_of[i] = "nodes";
    }
    while (n < q->n_targets &&
           ha_load_scaled(&q->target[n], more, s->arena, &design[n]) == 0) {
        list[n] = &design[n];
        n++;
    }
    if (n == q->n_targets &&
        ha_fleet_place(&fleet, n, list, q->n_wanted, q->study->seed, &err) == 0) {
        const struct ha_reserves r = ha_fleet_find_reserves(&fleet, t->last, false);

        note_result(s, t, &fleet, &r);
        ha_fleet_release(&fleet);
    }
    while (n > 0) {
        ha_design_release(&design[--n]);
    }
    sim_free(design);
}

static struct trial *add_trial(struct search *s, enum ha_reserve last)
{
    struct trial *t = sim_arena_calloc(s->arena, 1, sizeof(*t));

    memcpy(t->steps, s->steps, sizeof(t->steps));
    t->last = last;
    t->next = s->trials;
    s->trials = t;
    return t;
}

/* The trial with x steps; s->steps has them afterwards. */
static const struct trial *trial_at(struct search *s, int32_t x)
{
    for (uint32_t c = 0; c < s->scale.n_classes; c++) {
        s->steps[c] = s->class < 0 || s->class == (int32_t)c ? x : s->steps[c];
    }
    for (const struct trial *t = s->trials; t != NULL; t = t->next) {
        if (memcmp(t->steps, s->steps, sizeof(s->steps)) == 0 &&
            (t->last >= s->reserve || !t->has_room[t->last])) {
            return t;
        }
    }
    /* The search for each reserve asks for one step less than today. */
    struct trial *t = add_trial(s, x == -1 ? HA_RESERVE_ZONE : s->reserve);

    if (!sim_study_is_interrupted(s->request->study)) {
        run_trial(s, t);
    }
    return t;
}

static bool passes(void *context, int32_t x)
{
    struct search *s = context;
    const struct trial *t = trial_at(s, x);

    return t->has_room[s->reserve] && (t->stays_up[s->reserve] || !s->needs_up);
}

/* ---- the number of nodes ---- */

/* The steps that the trial with x steps suggests. */
static double guess_from(struct search *s, int32_t x)
{
    const struct trial *t = trial_at(s, x);
    const double n_growing = s->scale.n_growing + (double)x * s->scale.step_nodes;
    const double more = (t->needed_frac[s->reserve] - 1) * fmax(n_growing, 1);

    return x + ceil(more / s->scale.step_nodes);
}

/* The fewest equal steps from `least` on; false: there are none. */
static bool find_steps(struct search *s, int32_t least, double guess, int32_t *found)
{
    const double counts = (double)s->scale.n_growing / s->scale.step_nodes;
    const double limit = GIVE_UP_TIMES * (counts + fmax(guess, least)) - counts;
    int32_t most = (int32_t)fmin(s->scale.most_steps, fmax(limit, 0) + GIVE_UP_STEPS);

    if (least <= 0 && !passes(s, 0)) {
        least = 1;
    } else if (least <= 0) {
        most = least < 0 && passes(s, -1) ? -1 : 0;
        least = most < 0 ? least : 0;
    }
    *found = ha_find_first(passes, s, least, most, guess);
    return *found <= most;
}

/* Fills `out` for the host with x equal steps, which passes. */
static void describe(struct search *s, int32_t x, struct ha_nodes_needed *out)
{
    /* When the host must grow, no pool shrinks. */
    const int32_t least = x > 0 ? 0 : s->scale.least_steps;

    if (x > least) {
        const struct trial *less = trial_at(s, x - 1);

        out->short_of = less->has_room[s->reserve] ? "room to spread the replicas"
                                                   : less->short_of[s->reserve];
    }
    const struct trial *t = trial_at(s, x);

    for (uint32_t c = s->scale.n_classes; s->scale.n_classes > 1 && c > 0; c--) {
        s->class = (int32_t)c - 1;
        t = trial_at(s, ha_find_first(passes, s, least, x - 1, fmin(0, x - 1)));
    }
    s->class = -1;
    out->n = t->n_nodes;
    out->is_enough = s->needs_up;
    out->usd_month = t->usd_month;
    out->settings = ha_host_scale_settings(s->arena, &s->scale, t->steps, s->size);
}

/* What the number of nodes can do for virtual clusters that stay down. */
enum help {
    HELP_NONE,  /* today they have room and stay down, for a known cause */
    HELP_ROOM,  /* the design or the zones have a fault: only room may be missing */
    HELP_SPREAD /* replicas may spread only where there is more room than they need */
};

static enum help find_help(const struct search *s, const struct ha_reserves *today)
{
    if (!has_mistake(s->request) &&
        !(s->reserve == HA_RESERVE_ZONE && ha_reserves_lack_zones(today))) {
        return HELP_SPREAD;
    }
    return today->has_room[s->reserve] && !today->stays_up[s->reserve] ? HELP_NONE
                                                                       : HELP_ROOM;
}

/* Searches one reserve from *least on, and raises *least to the result: first the steps
 * that give all pods room, then those that also keep all virtual clusters up. */
static void find_needed(struct search *s, int32_t *least, enum help help,
                        struct ha_nodes_needed *out)
{
    const bool is_first = s->reserve == HA_RESERVE_FIT;
    int32_t x = 0;
    int32_t more = 0;

    s->needs_up = false;
    double guess = guess_from(s, is_first ? 0 : *least);

    if (is_first) { /* the sum of the requests does not show what packing wastes */
        guess = guess_from(s, (int32_t)fmax(*least, fmin(guess, s->scale.most_steps)));
    }
    if (!find_steps(s, *least, guess, &x)) {
        *least = INT32_MAX;
        return;
    }
    s->needs_up = true;
    const bool may_stay_up =
        help == HELP_SPREAD || (help == HELP_ROOM && passes(s, x > 0 ? x : 0));

    s->needs_up = may_stay_up && find_steps(s, x, x, &more);
    *least = s->needs_up ? more : x;
    describe(s, *least, out);
}

int ha_capacity_search(struct ha_capacity *out, struct sim_arena *arena,
                       const struct ha_capacity_request *request,
                       const struct ha_fleet *fleet, const struct ha_reserves *today,
                       const struct ha_node_size *size, struct sim_err *err)
{
    struct search s = {.request = request,
                       .arena = arena,
                       .scale =
                           ha_host_scale_of(arena, &request->target->design, fleet),
                       .size = size,
                       .usage = sum_usage(fleet),
                       .class = -1};
    int32_t least = s.scale.least_steps;

    if (size != NULL && s.scale.n_pools == 0) {
        sim_err_set(err, SIM_ERR_USAGE,
                    "only the nodes of a pool can have another size");
        sim_err_hint(err, "nines import nodes.yaml writes a host file with pools");
        return -(int)SIM_ERR_USAGE;
    }
    *out = (struct ha_capacity){.n_tenants = ha_capacity_wanted(request)};
    if (size == NULL) {
        note_result(&s, add_trial(&s, HA_RESERVE_ZONE), fleet, today);
    }
    for (int i = 0; i < HA_N_RESERVES && least != INT32_MAX; i++) {
        const bool may_be_enough = i == 0 || out->needed[i - 1].is_enough;

        s.reserve = (enum ha_reserve)i;
        if (i != HA_RESERVE_ZONE || today->n_used_zones > 1) {
            find_needed(&s, &least, may_be_enough ? find_help(&s, today) : HELP_NONE,
                        &out->needed[i]);
        }
    }
    if (sim_study_is_interrupted(request->study)) {
        *out = (struct ha_capacity){.n_tenants = out->n_tenants, .is_partial = true};
    }
    return 0;
}
