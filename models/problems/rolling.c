/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Rolling maintenance. In each period the members are taken out of service one after
 * another, each for one maintenance window. Members fail and are repaired independently
 * of this schedule, also during their window. The system is up while k of n members are
 * neither failed nor in their window.
 *
 * One timer runs the schedule: the gap without maintenance, then n windows. Each member
 * has a flag, a timer for its failure and a timer for its repair.
 */
#include <math.h>

#include "models/blocks/blocks_internal.h"
#include "models/problems/exact_problem.h"

/* Slots: 0 the schedule, 1..n failures, n+1..2n repairs. The state has cells of 16
 * bits: the present window (0 = none), the number of failed members, and a flag for
 * each member (1 = failed). */
enum { CELL_WINDOW, CELL_FAILED, CELL_MEMBER };
enum { DIST_FAILURE, DIST_REPAIR, DIST_WINDOW, DIST_GAP };

static void start(const void *plan, struct sim_run *run)
{
    const struct problem_rolling *r = plan;
    sim_arm(run, 0, DIST_GAP);
    for (uint32_t m = 1; m <= r->n; m++) {
        sim_arm(run, m, DIST_FAILURE);
    }
}

static void fire(const void *plan, struct sim_run *run, uint32_t slot)
{
    const struct problem_rolling *r = plan;
    uint16_t *cell = sim_state(run);
    if (slot == 0) {
        cell[CELL_WINDOW] =
            cell[CELL_WINDOW] == r->n ? 0 : (uint16_t)(cell[CELL_WINDOW] + 1);
        sim_arm(run, 0, cell[CELL_WINDOW] == 0 ? DIST_GAP : DIST_WINDOW);
    } else if (slot <= r->n) {
        cell[CELL_MEMBER + slot - 1] = 1;
        cell[CELL_FAILED]++;
        sim_arm(run, r->n + slot, DIST_REPAIR);
    } else {
        cell[CELL_MEMBER + slot - 1 - r->n] = 0;
        cell[CELL_FAILED]--;
        sim_arm(run, slot - r->n, DIST_FAILURE);
    }
}

static uint64_t find_down(const void *plan, const struct sim_run *run)
{
    const struct problem_rolling *r = plan;
    const uint16_t *cell = sim_state_const(run);
    uint32_t out = cell[CELL_FAILED];
    if (cell[CELL_WINDOW] > 0) {
        out += cell[CELL_MEMBER + cell[CELL_WINDOW] - 1] == 0;
    }
    return r->n - out < r->k;
}

static bool is_calm(const void *plan, const struct sim_run *run)
{
    const uint16_t *cell = sim_state_const(run);
    (void)plan;
    return cell[CELL_WINDOW] == 0 && cell[CELL_FAILED] == 0;
}

static void find_broken(const void *plan, const struct sim_run *run, double *broken)
{
    const struct problem_rolling *r = plan;
    const uint16_t *cell = sim_state_const(run);
    broken[0] = (double)cell[CELL_FAILED] / r->n;
    broken[1] = cell[CELL_WINDOW] > 0;
}

/* P(fewer than k of n members run). Each is failed with probability q = 1 - p. */
static long double binomial_tail(uint32_t n, uint32_t k, long double q, long double p)
{
    long double sum = 0;
    for (uint32_t failed = n < k ? 0 : n - k + 1; failed <= n; failed++) {
        long double choose = roundl(expl(lgammal(n + 1.0L) - lgammal(failed + 1.0L) -
                                         lgammal((long double)(n - failed) + 1)));
        sum += choose * powl(q, failed) * powl(p, n - failed);
    }
    return sum;
}

long double problem_rolling_down(const struct problem_rolling *r, bool is_inside)
{
    long double cycle = (long double)r->mttf_s + (long double)r->mttr_s;
    return binomial_tail(r->n - is_inside, r->k, (long double)r->mttr_s / cycle,
                         (long double)r->mttf_s / cycle);
}

static bool closed_form(const void *plan, struct sim_arena *arena,
                        struct sim_closed_form *out)
{
    const struct problem_rolling *r = plan;
    long double share = r->n * (long double)r->window_s / (long double)r->period_s;
    (void)arena;
    out->unavailability = problem_rolling_down(r, false) * (1 - share) +
                          problem_rolling_down(r, true) * share;
    out->method = "closed form: binomial sums outside and inside the windows";
    return true;
}

/* The two components: the members, and the maintenance. */
static const struct sim_components *
new_components(struct sim_arena *arena, const struct sim_model *model, uint32_t n)
{
    static const char *const name[] = {"member", "maintenance"};
    struct sim_components *c = sim_arena_calloc(arena, 1, sizeof *c);
    uint16_t *of_slot = sim_arena_calloc(arena, model->n_slots, sizeof *of_slot);
    for (uint32_t s = 0; s < model->n_slots; s++) {
        of_slot[s] = s == 0 ? 1 : s <= n ? 0 : SIM_NO_PART;
    }
    *c = (struct sim_components){
        .n = 2, .name = name, .of_slot = of_slot, .broken = find_broken};
    return c;
}

int problem_rolling_read(const struct problem_reader *reader,
                         const struct ha_yaml *model, struct exact_problem *out)
{
    struct sim_arena *arena = reader->arena;
    struct problem_rolling *r = sim_arena_alloc(arena, sizeof *r);
    double n, k;
    if (problem_read_number(reader, model, "n", &n) != 0 ||
        problem_read_number(reader, model, "k", &k) != 0 ||
        problem_read_number(reader, model, "mttf_s", &r->mttf_s) != 0 ||
        problem_read_number(reader, model, "mttr_s", &r->mttr_s) != 0 ||
        problem_read_number(reader, model, "period_s", &r->period_s) != 0 ||
        problem_read_number(reader, model, "window_s", &r->window_s) != 0) {
        return -SIM_ERR_INPUT;
    }
    r->n = (uint32_t)n;
    r->k = (uint32_t)k;
    struct sim_dist *dist = sim_arena_calloc(arena, 4, sizeof *dist);
    dist[DIST_FAILURE] = sim_dist_exponential(r->mttf_s);
    dist[DIST_REPAIR] = sim_dist_exponential(r->mttr_s);
    dist[DIST_WINDOW] = sim_dist_deterministic(r->window_s);
    dist[DIST_GAP] = sim_dist_deterministic(r->period_s - r->n * r->window_s);
    const uint32_t n_slots = 1 + 2 * r->n;
    struct sim_slot *slot = sim_arena_calloc(arena, n_slots, sizeof *slot);
    const char **title = sim_arena_calloc(arena, n_slots, sizeof *title);
    struct ha_blocks causes;
    for (uint32_t s = 0; s < n_slots; s++) {
        bool fails = s > 0 && s <= r->n;
        title[s] = s == 0 ? "maintenance" : fails ? "member fails" : "member repaired";
        slot[s].id = sim_id("rolling/%u", s);
        slot[s].group = s > r->n;
        slot[s].cls = s == 0 ? SIM_OTHER : fails ? SIM_FAILURE : SIM_RECOVERY;
    }
    ha_blocks_make_causes(arena, n_slots, title, slot, &causes);
    out->rolling = r;
    out->model.plan = r;
    out->model.n_slots = n_slots;
    out->model.slot = slot;
    out->model.n_dists = 4;
    out->model.dist = dist;
    out->model.n_causes = causes.n_causes;
    out->model.cause = causes.cause;
    out->model.state_bytes = ((CELL_MEMBER + r->n) * sizeof(uint16_t) + 7) / 8 * 8;
    out->model.start = start;
    out->model.fire = fire;
    out->model.down = find_down;
    out->model.is_calm = is_calm;
    out->model.closed_form = closed_form;
    out->model.components = new_components(arena, &out->model, r->n);
    return 0;
}
