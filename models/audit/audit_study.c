/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What is simulated of the shapes, all by the runner and through its store:
 *
 *   screen    each shape roughly, and further only to decide its SLO
 *   losses    each shape, as drills
 *   sharpen   the leading shapes, and those that could be among them
 *   steps     the leading shapes, and those that cost their dependents most
 */
#include <math.h>

#include "models/audit/audit.h"
#include "models/drills/survival.h"
#include "sim/clock.h"

/* At least these shapes have their steps tried for the sake of their dependents. */
#define N_SHARED 3
/* Of one shape, unless the user asks for a precision or an SLO. */
#define SCREEN_EVENTS  600000
#define SHARPEN_EVENTS 1600000

/* A record of the store: shares of the placements in which a loss stops a service. */
struct ha_stop_shares {
    struct sim_estimate zone, node;
};

static int play_losses(const struct ha_target *target, const struct sim_study *study,
                       void *record, struct sim_err *err)
{
    struct ha_stop_shares *shares = record;
    struct ha_survival_request request = ha_survival_default(HA_LOSE_ZONES);
    struct ha_survival found;

    request.stop = study->stop;
    request.watch_s = HA_ODDS_WATCH_S;
    request.outage_watch_s = 0;
    request.only_odds = true;

    int rc = ha_survival_study(target, &request, &found, err);

    if (rc != 0) {
        return rc;
    }
    shares->zone = shares->node = ha_stops_share(&found.any_zone.service[0]);
    ha_survival_release(&found);
    /* A zone is lost with all its nodes. */
    if (shares->zone.value > 0) {
        request.losses = HA_LOSE_NODE;
        rc = ha_survival_study(target, &request, &found, err);
        if (rc == 0) {
            shares->node = ha_stops_share(&found.loss[0].service[0]);
            ha_survival_release(&found);
        }
    }
    return rc;
}

/* The record is whether the service stays up if a node fails during a drain. */
static int play_drain(const struct ha_target *target, const struct sim_study *study,
                      void *record, struct sim_err *err)
{
    struct ha_survival_request request = ha_survival_default(HA_LOSE_NODE_IN_DRAIN);
    struct ha_survival found;

    request.stop = study->stop;
    request.watch_s = HA_ODDS_WATCH_S;
    request.outage_watch_s = 0;
    request.only_odds = true;
    request.ends_at_down = true;

    const int rc = ha_survival_study(target, &request, &found, err);

    if (rc == 0) {
        *(bool *)record = found.loss[0].service[0].n_down == 0;
        ha_survival_release(&found);
    }
    return rc;
}

enum pass { SCREEN, LOSSES, DRAINS, SHARPEN };

static bool is_in_pass(const struct ha_shape *shape, enum pass pass, double precision)
{
    const struct ha_cell *cell = &shape->cell;

    if (pass == SCREEN || cell->state < HA_CELL_DONE) {
        return pass == SCREEN && cell->state == HA_CELL_OPEN && !shape->is_spared;
    }
    if (pass == LOSSES) {
        return !shape->zone_frac.is_known;
    }
    if (pass == DRAINS) {
        return shape->node_frac.value == 0;
    }
    return shape->is_top && (cell->is_flagged || sim_estimate_relative_half_width(
                                                     cell->unavailability) > precision);
}

static void take_cell(struct ha_shape *shape, const struct ha_cell *cell,
                      const struct ha_stop_shares *shares)
{
    if (shares != NULL && cell->state == HA_CELL_DONE) {
        shape->zone_frac = shares->zone;
        shape->node_frac = shares->node;
    } else if (cell->state != HA_CELL_OPEN) {
        shape->cell = *cell;
    }
}

/* Runs the shapes from `first` on that are in the pass and have its SLO. */
static int run_group(struct ha_audit *a, struct ha_runner runner, enum pass pass,
                     uint32_t first, bool *is_done, struct sim_err *err)
{
    struct sim_arena scratch;

    sim_arena_init(&scratch);

    const uint32_t most = a->n_shapes - first;
    struct ha_shape **shape = sim_arena_calloc(&scratch, most, sizeof(void *));
    uint64_t *key = sim_arena_calloc(&scratch, most, sizeof(*key));
    struct ha_stop_shares *shares = sim_arena_calloc(&scratch, most, sizeof(*shares));
    struct ha_cells cells = {
        .variant = sim_arena_calloc(&scratch, most, sizeof(struct ha_variant)),
        .store = a->cells.store,
        .shape = key,
        .fill = pass == LOSSES ? play_losses : NULL,
        .records = {HA_RECORD_LOSSES, shares, sizeof(*shares)},
        .noun = pass == LOSSES ? "drills" : "shapes"};

    bool *survives_drain = sim_arena_calloc(&scratch, most, sizeof(bool));

    if (pass == DRAINS) {
        cells.fill = play_drain;
        cells.records =
            (struct ha_record){HA_RECORD_DRAIN, survives_drain, sizeof(bool)};
        cells.noun = "drills";
    }
    runner.slo = a->shape[first]->slo;
    if (a->has_budget && !runner.slo.is_asked) {
        runner.study.max_events = pass == SHARPEN ? SHARPEN_EVENTS : SCREEN_EVENTS;
    }
    for (uint32_t i = first; i < a->n_shapes; i++) {
        const struct ha_slo *slo = &a->shape[i]->slo;

        if (!is_done[i] && slo->is_asked == runner.slo.is_asked &&
            slo->target == runner.slo.target && slo->window_s == runner.slo.window_s) {
            is_done[i] = true;
            shape[cells.n] = a->shape[i];
            key[cells.n] = a->shape[i]->key;
            cells.variant[cells.n++] = a->shape[i]->variant;
        }
    }
    cells.cell = sim_arena_calloc(&scratch, cells.n, sizeof(*cells.cell));

    const int rc = ha_runner_run_cells(&runner, &cells, err);

    for (uint32_t i = 0; i < cells.n; i++) {
        if (pass == DRAINS) {
            shape[i]->survives_drain = survives_drain[i];
        } else {
            take_cell(shape[i], &cells.cell[i], pass == LOSSES ? &shares[i] : NULL);
        }
    }
    sim_arena_clear(&scratch);
    return rc;
}

/* The time limit is for the whole audit. Returns false when it is used up. */
static bool has_time(const struct ha_audit *a, struct ha_runner *runner)
{
    runner->began_s = a->began_s;
    if (ha_runner_is_over(runner)) {
        return false;
    }
    if (runner->study.max_time_s > 0) {
        runner->study.max_time_s =
            fmax(runner->study.max_time_s - (sim_clock_s() - a->began_s), 1e-3);
    }
    return true;
}

static int run_pass(struct ha_audit *a, struct ha_runner runner, enum pass pass,
                    struct ha_shard shard, struct sim_err *err)
{
    bool *is_done = sim_arena_calloc(&a->arena, a->n_shapes + 1, sizeof(bool));
    const bool is_drill = pass == LOSSES || pass == DRAINS;
    int rc = 0;

    runner.policy = HA_POLICY_DECIDE;
    for (uint32_t i = 0; i < a->n_shapes; i++) {
        is_done[i] = !is_in_pass(a->shape[i], pass, runner.study.precision) ||
                     !ha_shard_has(shard, i, a->n_shapes);
    }
    for (uint32_t i = 0; rc == 0 && i < a->n_shapes; i++) {
        struct ha_runner own = runner;

        if (!is_done[i] && (has_time(a, &own) || is_drill)) {
            own.study.max_time_s = is_drill ? 0 : own.study.max_time_s;
            rc = run_group(a, own, pass, i, is_done, err);
        }
    }
    return rc;
}

/* ---- screening ---- */

/* A neighbour that cannot be placed must not stop a row. Returns true if a row has a
 * new shape. */
static bool settle_refused(struct ha_audit *a)
{
    bool has_new = false;

    for (uint32_t i = 0; i < a->n_rows; i++) {
        struct ha_audit_row *row = a->row[i];

        if (row->shape == NULL || row->shape->cell.state != HA_CELL_REFUSED) {
            continue;
        }
        if (ha_audit_strip_row(a, row)) {
            ha_audit_load_row(a, row);
            has_new = true;
            continue;
        }
        struct sim_err *err = sim_arena_alloc(&a->arena, sizeof(*err));
        struct ha_variant own = ha_variant_of(&row->request); /* it has its own names */

        if (ha_variant_load(&own)) {
            sim_err_set(err, SIM_ERR_INPUT, "%s", row->shape->cell.why);
        } else {
            *err = *own.refusal;
        }
        ha_variant_release(&own);
        row->refusal = err;
        row->shape = row->other = NULL;
    }
    return has_new;
}

static bool asks_about_drains(const struct ha_audit *a)
{
    for (uint32_t i = 0; i < a->n_rows; i++) {
        if (a->row[i]->demand.survive.has_drain) {
            return true;
        }
    }
    return false;
}

int ha_audit_screen(struct ha_audit *a, struct ha_runner runner, struct sim_err *err)
{
    const struct ha_shard shard = a->cells.shard;
    int rc = 0;

    a->began_s = sim_clock_s();
    a->has_budget = runner.study.precision < a->wishes.rough_frac;
    runner.study.precision = fmax(runner.study.precision, a->wishes.rough_frac);
    do {
        rc = run_pass(a, runner, SCREEN, shard, err);
    } while (rc == 0 && shard.count == 0 && settle_refused(a));
    rc = rc == 0 ? run_pass(a, runner, LOSSES, shard, err) : rc;
    rc = rc == 0 && asks_about_drains(a) ? run_pass(a, runner, DRAINS, shard, err) : rc;
    a->cells.n = a->n_shapes;
    a->cells.cell =
        sim_arena_calloc(&a->arena, a->n_shapes + 1, sizeof(struct ha_cell));
    for (uint32_t i = 0; i < a->n_shapes; i++) {
        a->cells.cell[i] = a->shape[i]->cell;
    }
    return rc;
}

/* ---- the leading rows ---- */

/* Marks the shapes of the first rows, and as many more that could take their place. */
static void mark_top(struct ha_audit *a)
{
    const uint32_t n_top = a->wishes.n_top;
    const struct ha_audit_row *last = NULL;
    uint32_t n_more = 0;

    for (uint32_t i = 0; i < a->n_leading; i++) {
        const struct ha_audit_row *row = a->ranked[i];

        last = i < n_top ? row : last;
        row->shape->is_top =
            row->shape->is_top || i < n_top ||
            (last != NULL && row->tier == last->tier &&
             ha_row_downtime_s(row).high > ha_row_downtime_s(last).value &&
             n_more++ < n_top);
    }
}

static bool has_own_offer(const struct ha_audit_row *row)
{
    for (const struct ha_audit_step *s = row->step; s < row->step + row->n_steps; s++) {
        if ((row->own >> s->is.workload & 1) != 0) {
            return true;
        }
    }
    return false;
}

/* The row whose downtime counts most often, of those whose steps were not tried. */
static struct ha_audit_row *most_shared(const struct ha_audit *a)
{
    struct ha_audit_row *best = NULL;
    double most_s = 0;

    for (uint32_t i = 0; i < a->n_leading; i++) {
        struct ha_audit_row *row = a->ranked[i];
        const double sum_s = row->n_dependents * ha_row_own_s(row);

        if (!row->shape->has_steps && has_own_offer(row) && sum_s > 0 &&
            (best == NULL || (sum_s > most_s &&
                              (row->tier < HA_TIER_USED || row->tier == best->tier)))) {
            best = row;
            most_s = sum_s;
        }
    }
    return best;
}

static int try_row(struct ha_audit *a, const struct ha_audit_row *row,
                   struct ha_runner runner, struct sim_err *err)
{
    return row != NULL && !row->shape->has_steps && has_time(a, &runner)
               ? ha_shape_try_steps(a, row->shape, runner, err)
               : 0;
}

static int try_steps(struct ha_audit *a, struct ha_runner runner, struct sim_err *err)
{
    const uint32_t n_top = a->wishes.n_top;
    int rc = 0;

    for (uint32_t i = 0; rc == 0 && i < n_top && i < a->n_leading; i++) {
        rc = try_row(a, a->ranked[i], runner, err);
    }
    for (uint32_t i = 0; rc == 0 && n_top > 0 && (i < N_SHARED || i < n_top / 2); i++) {
        rc = try_row(a, most_shared(a), runner, err);
    }
    return rc;
}

int ha_audit_finish(struct ha_audit *a, struct ha_runner runner, struct sim_err *err)
{
    int rc = 0;

    ha_audit_rank(a);
    if (runner.study.years <= 0 && runner.study.precision < a->wishes.rough_frac &&
        a->wishes.n_top > 0) {
        mark_top(a);
        rc = run_pass(a, runner, SHARPEN, (struct ha_shard){0, 0}, err);
        ha_audit_rank(a);
    }
    rc = rc == 0 && a->wishes.tries_steps ? try_steps(a, runner, err) : rc;
    ha_audit_list_changes(a);
    a->is_incomplete = sim_study_is_interrupted(&runner.study);
    for (uint32_t i = 0; i < a->n_rows; i++) {
        a->is_incomplete |= a->row[i]->refusal == NULL &&
                            !ha_row_has_figures(a->row[i]) &&
                            !a->row[i]->shape->is_spared;
    }
    return rc;
}
