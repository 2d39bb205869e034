/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Plain simulation with control variates. It changes no probability and shares no code
 * with importance sampling, which is checked against it.
 *
 * A few outages of hours make most of the downtime, so a plain mean of 100,000 years is
 * still uncertain by 1 %. But we know how many failures a history should have had, and
 * how long their repairs should have taken. For each cause, three sums have mean 0:
 *
 *   - the number of failures, less the integral of their hazards;
 *   - repair times less their means, for repairs that begin while the service is down;
 *   - repair times less their means, for repairs that begin while it is up.
 *
 * A model never reads a delay, so the state after an event does not depend on the
 * delays that the event drew.
 *
 * The part of the downtime that these sums explain is subtracted. Coefficients are
 * fitted on one half of the histories and used on the other, so they add no bias.
 */
#include "tests/soak/reference_run.h"

#include <gsl/gsl_multifit.h>
#include <gsl/gsl_statistics_double.h>
#include <math.h>

#include "sim/core/world.h"
#include "tests/soak/series.h"

#define SEED         1000001 /* no series uses it */
#define WARMUP_YEARS 1

/* The numbers of a history: a constant, the sums by cause, the unavailability. */
enum column {
    CONSTANT,
    FAILURES,
    REPAIRS_UP = FAILURES + SIM_MAX_CAUSES,
    REPAIRS_DOWN = REPAIRS_UP + SIM_MAX_CAUSES,
    UNAVAILABILITY = REPAIRS_DOWN + SIM_MAX_CAUSES,
    N_COLUMNS
};

struct sample {
    const struct sim_model *model;
    gsl_matrix *rows; /* one for each history */
};

struct history {
    double *row;
    double *counted_s; /* [n_slots] time up to which the hazard is in the sums */
    double repair_s[SIM_MAX_CAUSES]; /* of the present event, less their means */
    uint64_t repaired;               /* causes in repair_s */
};

static bool is_watched(const struct sim_run *run, uint32_t slot)
{
    const struct sim_slot *about = &run->model->slot[slot];
    const uint32_t dist = run->timer[slot].dist;

    return about->cls == SIM_FAILURE && about->cause != SIM_NO_CAUSE &&
           sim_timer_is_armed(run, slot) &&
           (dist == SIM_LAW_RATE || sim_dist_has_hazard(&run->model->dist[dist]));
}

/* Call before a timer changes. */
static void count_hazard(struct sim_run *run, uint32_t slot)
{
    struct history *h = run->context;

    if (is_watched(run, slot)) {
        h->row[FAILURES + run->model->slot[slot].cause] -=
            sim_timer_hazard_between(run, slot, h->counted_s[slot], run->world->now_s);
    }
    h->counted_s[slot] = run->world->now_s;
}

static void hook_arm(struct sim_run *run, uint32_t slot, uint32_t dist)
{
    const struct sim_slot *about = &run->model->slot[slot];
    struct history *h = run->context;

    count_hazard(run, slot);
    sim_world_arm(run, slot, dist);
    if (about->cls == SIM_RECOVERY && about->cause != SIM_NO_CAUSE &&
        run->model->dist[dist].kind != SIM_DIST_DETERMINISTIC) {
        h->repair_s[about->cause] += sim_timer_time(run, slot) - run->world->now_s -
                                     run->model->dist[dist].mean_s;
        h->repaired |= UINT64_C(1) << about->cause;
    }
}

static void hook_arm_rate(struct sim_run *run, uint32_t slot, double rate_per_s)
{
    count_hazard(run, slot);
    sim_world_arm_rate(run, slot, rate_per_s);
}

static void hook_disarm(struct sim_run *run, uint32_t slot)
{
    count_hazard(run, slot);
    sim_world_disarm(run, slot);
}

static const struct sim_hooks hooks = {
    .arm = hook_arm, .arm_rate = hook_arm_rate, .disarm = hook_disarm};

static bool is_down(const struct sim_run *run)
{
    return (run->model->down(run->model->plan, run) & 1) != 0;
}

static void pass_time(struct sim_run *run, double until_s)
{
    struct history *h = run->context;

    if (is_down(run)) {
        h->row[UNAVAILABILITY] +=
            (until_s - run->world->now_s) / (SOAK_REFERENCE_YEARS * run->model->year_s);
    }
    sim_world_advance(run, until_s);
}

static void fire(struct sim_run *run, uint32_t slot)
{
    struct history *h = run->context;

    count_hazard(run, slot);
    if (is_watched(run, slot)) {
        h->row[FAILURES + run->model->slot[slot].cause] += 1.0;
    }
    sim_world_fire(run, slot, run->world->now_s);
    for (; h->repaired != 0; h->repaired &= h->repaired - 1) {
        const int cause = __builtin_ctzll(h->repaired);

        h->row[(is_down(run) ? REPAIRS_DOWN : REPAIRS_UP) + cause] +=
            h->repair_s[cause];
        h->repair_s[cause] = 0.0;
    }
}

static void measure(struct sim_run *run, double *row)
{
    const uint32_t n_slots = run->model->n_slots;
    const double end_s = run->world->now_s + SOAK_REFERENCE_YEARS * run->model->year_s;
    struct history h = {.row = row, .counted_s = sim_alloc(n_slots, sizeof(double))};
    uint32_t slot;
    double time_s;

    for (slot = 0; slot < n_slots; slot++) {
        h.counted_s[slot] = run->world->now_s;
    }
    row[CONSTANT] = 1.0;
    run->context = &h;
    run->hooks = &hooks;
    while (sim_world_next(run, &slot, &time_s) && time_s < end_s) {
        pass_time(run, time_s);
        fire(run, slot);
    }
    pass_time(run, end_s);
    for (slot = 0; slot < n_slots; slot++) {
        count_hazard(run, slot);
    }
    run->context = NULL;
    sim_free(h.counted_s);
}

static void play_history(void *context, unsigned worker, uint64_t item, unsigned place)
{
    const struct sample *sample = context;
    const double begin_s = WARMUP_YEARS * sample->model->year_s;
    struct sim_run run;
    uint32_t slot;
    double time_s;

    (void)worker;
    (void)place;
    sim_run_init(&run, sample->model);
    struct sim_world *world = sim_world_alloc(run.world_bytes);
    sim_run_bind(&run, world);
    sim_world_start(&run, SEED, item, 0);
    while (sim_world_next(&run, &slot, &time_s) && time_s < begin_s) {
        sim_world_fire(&run, slot, time_s);
    }
    sim_world_advance(&run, begin_s);
    measure(&run, gsl_matrix_ptr(sample->rows, item, 0));
    sim_run_unbind(&run);
    sim_free(world);
}

/* A second of repair is between 0 and 1 seconds of downtime. Without these limits, the
 * coefficient of a rare repair could be anything. */
static void limit_repairs(gsl_vector *beta, double history_s)
{
    for (size_t c = REPAIRS_UP; c < UNAVAILABILITY; c++) {
        gsl_vector_set(beta, c,
                       fmin(fmax(gsl_vector_get(beta, c), 0.0), 1.0 / history_s));
    }
}

/* A cause that never struck has a column that is nearly constant. The fit would take it
 * for the constant, and a part of the mean itself would be subtracted. */
static void drop_unseen_causes(gsl_matrix *rows)
{
    for (size_t c = FAILURES; c < REPAIRS_UP; c++) {
        gsl_vector_view column = gsl_matrix_column(rows, c);

        if (gsl_vector_max(&column.vector) <= 0) {
            gsl_vector_set_zero(&column.vector);
        }
    }
}

/* Fits the half of the rows that begins at `fitted`, and fills `rest` for the other
 * half: the unavailability less what the sums explain. */
static void subtract(const struct sample *sample, size_t fitted, double *rest)
{
    gsl_matrix *rows = sample->rows;
    const size_t half = rows->size1 / 2;
    gsl_matrix_view x = gsl_matrix_submatrix(rows, fitted, 0, half, UNAVAILABILITY);
    gsl_vector_view y = gsl_matrix_subcolumn(rows, UNAVAILABILITY, fitted, half);
    gsl_multifit_linear_workspace *work =
        gsl_multifit_linear_alloc(half, UNAVAILABILITY);
    gsl_matrix *covariance = gsl_matrix_alloc(UNAVAILABILITY, UNAVAILABILITY);
    gsl_vector *beta = gsl_vector_alloc(UNAVAILABILITY);
    double squares;
    size_t rank;

    /* Truncated, because a cause may have struck only in the other half. */
    gsl_multifit_linear_tsvd(&x.matrix, &y.vector, 0.02, beta, covariance, &squares,
                             &rank, work);
    limit_repairs(beta, SOAK_REFERENCE_YEARS * sample->model->year_s);
    for (size_t i = half - fitted; i < 2 * half - fitted; i++) {
        rest[i] = gsl_matrix_get(rows, i, UNAVAILABILITY);
        for (size_t c = FAILURES; c < UNAVAILABILITY; c++) {
            rest[i] -= gsl_vector_get(beta, c) * gsl_matrix_get(rows, i, c);
        }
    }
    gsl_vector_free(beta);
    gsl_matrix_free(covariance);
    gsl_multifit_linear_free(work);
}

static struct soak_reference mean_of(const double *x, size_t stride, size_t n)
{
    return (struct soak_reference){gsl_stats_mean(x, stride, n),
                                   gsl_stats_sd(x, stride, n) / sqrt((double)n)};
}

struct soak_reference soak_reference_run(const struct sim_model *model,
                                         uint32_t n_histories)
{
    const size_t n = n_histories;
    struct sample sample = {model, gsl_matrix_calloc(n, N_COLUMNS)};
    const double *raw = gsl_matrix_ptr(sample.rows, 0, UNAVAILABILITY);
    double *rest = sim_alloc(n, sizeof *rest);

    soak_on_all_cores(play_history, &sample, n);
    drop_unseen_causes(sample.rows);
    subtract(&sample, 0, rest);
    subtract(&sample, n / 2, rest);
    const struct soak_reference with = mean_of(rest, 1, n);
    const struct soak_reference without = mean_of(raw, N_COLUMNS, n);
    sim_free(rest);
    gsl_matrix_free(sample.rows);
    /* One extreme repair in the half that was not fitted can spoil the fit. */
    return with.se < without.se ? with : without;
}
