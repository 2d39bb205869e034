/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Threads take the next cell from a counter and write its answer to its place, so the
 * order in which cells end does not matter. Loading is not made for threads, because
 * files are read once and kept (models/text/source_line.c). So one lock protects it. It
 * takes a small part of the time of a simulation.
 *
 * A cell that misses the SLO by far needs no precise answer. With `may_end_early` it is
 * first simulated to ROUGH_PRECISION, and ends there if the share of periods that meet
 * the SLO is below the target by more than the width of its interval. This decision
 * depends on the cell alone. It pays only when a precise answer takes much longer: the
 * guide's design takes about as long for 10 % as for 5 %.
 *
 * Importance sampling begins each cell with what it learned about the design as it is,
 * without the parameters that vary. So no cell depends on which of its neighbours were
 * simulated before it.
 */
#include "models/analysis/cells.h"

#include <pthread.h>
#include <stdio.h>

#include "models/analysis/cause_ranking.h"
#include "models/design/fingerprint.h"
#include "models/readers/chart/raised_quota.h"
#include "models/text/input_faults.h"
#include "sim/clock.h"
#include "sim/memory.h"

#define ROUGH_PRECISION 0.1
#define FINE_PRECISION  0.03 /* from here on a rough answer first is worth its time */
#define MOST_THREADS    256

struct crew {
    struct ha_cells *cells;
    double began_s;
    pthread_mutex_t loading;
    pthread_mutex_t lock; /* for all below, and for calls of recall and finished */
    uint32_t next;        /* cell to take */
    uint32_t refused;     /* the first refused cell; n: none */
    int rc;               /* of the error that ends the run */
    struct sim_err *err;
    struct sim_experience experience;
    uint64_t taught_by; /* fingerprint of the design that filled it; 0: none */
};

/* One cell, while a thread works on it. */
struct work {
    struct crew *crew;
    uint32_t i;
    uint64_t key;
    struct ha_target target;
    struct ha_cell cell;
    struct sim_err err;
};

/* ---- loading ---- */

static int load(void *context)
{
    struct work *w = context;

    return ha_target_load(&w->crew->cells->request[w->i], &w->target, &w->err);
}

/* The guard is inside the lock: it is released also when memory runs out. */
static int load_alone(struct work *w)
{
    int rc;

    pthread_mutex_lock(&w->crew->loading);
    rc = sim_guard(load, w, &w->err);
    pthread_mutex_unlock(&w->crew->loading);
    return rc;
}

/* Learns about the teacher. When that fails, each cell learns for itself. */
static int learn(void *context)
{
    struct crew *crew = context;
    const struct ha_cells *cells = crew->cells;
    struct ha_target target;
    struct sim_study study;
    struct sim_result result;
    struct sim_err err;

    if (cells->teacher == NULL || ha_target_load(cells->teacher, &target, &err) != 0) {
        return 0;
    }
    if (cells->make_study(cells->context, target.model, &study, &err) == 0 &&
        (study.method == SIM_METHOD_AUTO || study.method == SIM_METHOD_BIASED)) {
        study.jobs = cells->jobs;
        study.stop = cells->stop;
        study.progress = NULL;
        study.learns_only = true;
        study.experience = &crew->experience;
        crew->taught_by = target.fingerprint;
        if (sim_study_run(target.model, &study, &result, &err) == 0) {
            sim_result_release(&result);
        }
    }
    ha_target_release(&target);
    return 0;
}

static uint64_t key_of(const struct work *w, const struct sim_study *study)
{
    const struct ha_cells *cells = w->crew->cells;
    const uint64_t designs[] = {w->target.fingerprint, w->crew->taught_by};
    const double number[] = {study->method,
                             (double)study->seed,
                             study->years,
                             study->precision,
                             (double)study->max_events,
                             study->confidence,
                             study->window_s,
                             study->budget_s,
                             study->focus,
                             study->all_causes,
                             study->first_year,
                             study->order,
                             study->max_states,
                             study->warmup_years,
                             cells->may_end_early && cells->slo.is_asked,
                             cells->slo.sure};

    return ha_fingerprint_numbers(ha_fingerprint_bytes(designs, sizeof(designs)),
                                  sizeof(number) / sizeof(number[0]), number);
}

/* ---- simulating ---- */

static void read_result(const struct sim_result *r, uint32_t focus,
                        struct ha_cell *cell)
{
    const struct sim_service_result *s = &r->service[focus];
    uint32_t i = 0;

    *cell = (struct ha_cell){
        .state = HA_CELL_DONE,
        .is_flagged = s->is_flagged,
        .is_partial = r->is_partial,
        .year_s = r->year_s,
        .simulated_years = r->simulated_years,
        .unavailability = s->unavailability,
        .outages_per_year = s->outages_per_year,
        .slo_met_share = s->slo_met_share,
        .changeable_s = ha_changeable_s(r, s),
    };
    snprintf(cell->method, sizeof(cell->method), "%s", r->method);
    snprintf(cell->why, sizeof(cell->why), "%s", s->is_flagged ? s->why : "");
    while (i < s->n_causes && ha_cause_is_shared(s->cause[i].name)) {
        i++;
    }
    if (i < s->n_causes && s->cause[i].unavailability.value > 0) {
        cell->cause_s = ha_downtime_s(r, s->cause[i].unavailability).value;
        snprintf(cell->cause, sizeof(cell->cause), "%s", s->cause[i].name);
    }
}

/* The cell stays open when the study was stopped. */
static int play(struct work *w, struct sim_study study)
{
    const struct ha_cells *cells = w->crew->cells;
    struct sim_result result;
    int rc;

    study.jobs = cells->jobs / cells->n > 1 ? cells->jobs / cells->n : 1;
    study.stop = cells->stop;
    study.progress = NULL;
    /* A cell must not fill an empty experience: others read it at the same time. */
    study.experience = w->crew->experience.memory != NULL ? &w->crew->experience : NULL;
    rc = sim_study_run(w->target.model, &study, &result, &w->err);
    if (rc == -(int)SIM_ERR_INTERRUPTED) {
        return 0;
    }
    if (rc == 0) {
        if (result.is_repeatable) {
            read_result(&result, study.focus, &w->cell);
        }
        sim_result_release(&result);
    }
    return rc;
}

static bool is_hopeless(const struct ha_slo *slo, const struct ha_cell *cell)
{
    const struct sim_estimate met = cell->slo_met_share;

    return !cell->is_flagged && met.is_known &&
           met.high + (met.high - met.low) < slo->sure;
}

static int simulate(struct work *w, const struct sim_study *study)
{
    const struct ha_cells *cells = w->crew->cells;
    struct sim_study rough = *study;
    int rc;

    if (!cells->may_end_early || !cells->slo.is_asked || study->years > 0 ||
        study->precision > FINE_PRECISION) {
        return play(w, *study);
    }
    rough.precision = ROUGH_PRECISION;
    rc = play(w, rough);
    if (rc != 0 || w->cell.state == HA_CELL_OPEN) {
        return rc;
    }
    if (is_hopeless(&cells->slo, &w->cell)) {
        w->cell.state = HA_CELL_HOPELESS;
        return 0;
    }
    w->cell = (struct ha_cell){.state = HA_CELL_OPEN};
    return play(w, *study);
}

static bool recall(struct work *w)
{
    struct ha_cells *cells = w->crew->cells;
    bool is_found;

    if (cells->recall == NULL) {
        return false;
    }
    pthread_mutex_lock(&w->crew->lock);
    is_found = cells->recall(cells->context, w->key, &w->cell);
    pthread_mutex_unlock(&w->crew->lock);
    return is_found;
}

static int answer(void *context)
{
    struct work *w = context;
    const struct ha_cells *cells = w->crew->cells;
    struct sim_study study;
    int rc = load_alone(w);

    if (rc != 0) {
        return rc;
    }
    rc = cells->make_study(cells->context, w->target.model, &study, &w->err);
    if (rc == 0) {
        w->key = key_of(w, &study);
        w->cell.is_recalled = recall(w);
        rc = w->cell.is_recalled ? 0 : simulate(w, &study);
    }
    const char *note = ha_quota_raised_note(&w->target.design, &w->target.arena);

    snprintf(w->cell.note, sizeof(w->cell.note), "%s", note != NULL ? note : "");
    w->cell.has_cost = w->target.cost.is_known;
    w->cell.cost_usd_month = w->cell.has_cost ? ha_cost_own(&w->target.cost) : 0;
    ha_target_release(&w->target);
    return rc;
}

/* ---- all cells ---- */

static bool is_over(const struct crew *crew)
{
    const struct ha_cells *cells = crew->cells;

    return crew->rc != 0 || crew->next == cells->n ||
           (cells->stop != NULL && *cells->stop != 0) ||
           (cells->max_time_s > 0 && sim_clock_s() - crew->began_s > cells->max_time_s);
}

/* Keeps the answer of a cell. Only lack of memory and `finished` end the run. */
static void keep(struct work *w, int rc)
{
    struct crew *crew = w->crew;
    struct ha_cells *cells = crew->cells;

    if (rc != 0) {
        w->cell.state = HA_CELL_REFUSED;
        snprintf(w->cell.why, sizeof(w->cell.why), "%.*s", (int)sizeof(w->cell.why) - 1,
                 w->err.message);
        if (w->i < crew->refused) {
            crew->refused = w->i;
            cells->refusal = w->err;
        }
    }
    cells->cell[w->i] = w->cell;
    if (rc != -(int)SIM_ERR_MEMORY) {
        rc = cells->finished != NULL && w->cell.state != HA_CELL_OPEN
                 ? cells->finished(cells->context, w->i, w->key, &w->err)
                 : 0;
    }
    if (rc != 0 && crew->rc == 0) {
        crew->rc = rc;
        *crew->err = w->err;
    }
}

static void *work_on(void *context)
{
    struct crew *crew = context;
    struct work w;

    pthread_mutex_lock(&crew->lock);
    while (!is_over(crew)) {
        w = (struct work){.crew = crew, .i = crew->next++};
        pthread_mutex_unlock(&crew->lock);
        const int rc = sim_guard(answer, &w, &w.err);

        pthread_mutex_lock(&crew->lock);
        keep(&w, rc);
    }
    pthread_mutex_unlock(&crew->lock);
    return NULL;
}

int ha_cells_run(struct ha_cells *cells, struct sim_err *err)
{
    struct crew crew = {.cells = cells,
                        .began_s = sim_clock_s(),
                        .loading = PTHREAD_MUTEX_INITIALIZER,
                        .lock = PTHREAD_MUTEX_INITIALIZER,
                        .refused = cells->n,
                        .err = err};
    ha_fault_listener *listener = ha_fault_listen(NULL); /* refusals are answers */
    pthread_t thread[MOST_THREADS];
    unsigned n_started = 0;

    for (uint32_t i = 0; i < cells->n; i++) {
        cells->cell[i] = (struct ha_cell){.state = HA_CELL_OPEN};
    }
    sim_experience_init(&crew.experience);
    crew.rc = sim_guard(learn, &crew, err);
    while (n_started + 1 < cells->jobs && n_started + 1 < cells->n &&
           n_started < MOST_THREADS &&
           pthread_create(&thread[n_started], NULL, work_on, &crew) == 0) {
        n_started++;
    }
    work_on(&crew);
    for (unsigned i = 0; i < n_started; i++) {
        pthread_join(thread[i], NULL);
    }
    sim_experience_release(&crew.experience);
    ha_fault_listen(listener);
    return crew.rc;
}

enum ha_verdict ha_cell_judge(const struct ha_slo *slo, const struct ha_cell *cell)
{
    return cell->state == HA_CELL_HOPELESS ? HA_SLO_MISSED
                                           : ha_slo_judge(slo, cell->slo_met_share);
}
