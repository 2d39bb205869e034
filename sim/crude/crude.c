/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The crude driver: plain Monte Carlo. It simulates independent histories and measures
 * them. It fits every model and assumes nothing, so the other drivers are checked
 * against it. It is also the right method whenever outages are common.
 *
 * A replication is one history; sim/crude/history_length.c chooses its length.
 *
 * When to stop. With `years`: after exactly that time. Otherwise when the interval is
 * as narrow as requested. A run that looks often and stops at the first narrow interval
 * stops too early: the interval is narrow when long outages happen to be missing. So
 * the run looks rarely. After a first part, the length of the whole run is predicted
 * from the variance, as in Stein's two-stage procedure (Annals of Mathematical
 * Statistics 16, 1945), and precision is checked again only at that length. The first
 * part has at least 32 replications, and enough outages that their variance is known.
 *
 * A run whose precision would take more than study->max_events ends there. A time limit
 * or a signal may stop the run sooner. The result then says that it is partial, and how
 * many years repeat it. A probe that finds next to no downtime ends far sooner
 * (sim/core/probe.c).
 *
 * Threads take replications in order and merge them in order (sim/threads.h), so
 * the result does not depend on their number. First-year measures come from separate
 * histories (branch 1) that start new and have no warm-up.
 */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/clock.h"
#include "sim/core/drivers.h"
#include "sim/core/probe.h"
#include "sim/crude/history_length.h"
#include "sim/crude/tally.h"
#include "sim/measure/unseen.h"
#include "sim/threads.h"

#define MIN_EFFECTIVE     50.0 /* outages of equal length that would tell as much */
#define LEAST_GROWTH      1.1  /* of the run, from one check of the precision */
#define MOST_GROWTH       4.0  /* to the next; a prediction may be far too long */
#define MAX_GROUP         64
#define AWAIT_YEARS       50.0 /* longest wait for a first outage */
#define WATCHED_YEARS     10.0 /* of each tenth history, when outages are too rare */
#define EACH_WAITS        10
#define MOST_FIRST        4000.0 /* most histories simulated to their first outage */
#define MOST_FIRST_EVENTS 2e7    /* most events in them; else the outage is too rare */
#define GIVE_UP           100.0  /* give up after 100 times the guessed time */
#define PILOT_EVENTS      10000

enum phase {
    LONG_RUN = 0,
    FIRST_YEAR = 1,
    PILOT = 2
}; /* also the branch of its random numbers */

#define APART 128 /* bytes: two cache lines, which the processor fetches together */

/* The memory of one thread, on separate cache lines. */
struct lane {
    _Alignas(APART) struct sim_run run;
};

struct crude {
    const struct sim_model *model;
    const struct sim_study *study;
    struct sim_history_plan plan;      /* of the present phase */
    struct sim_history_plan long_plan; /* of each tenth first-year history: longer */
    enum phase phase;
    uint64_t n_wanted;   /* replications of a fixed number of years, or 0 */
    double events_per_s; /* per second of simulated time, from the pilot */
    double unseen_s;     /* length of an outage not seen, from the pilot */
    bool can_fail;       /* the pilot has met a failure timer that was armed */

    unsigned jobs;
    struct lane *lane;
    unsigned group;             /* replications per item of work */
    struct sim_record **record; /* [places][group], on separate cache lines */
    struct sim_arena records;
    uint64_t n_target; /* replications up to the next checkpoint */

    /* Changes during simulation; on cache lines that no thread reads then. */
    _Alignas(APART) struct sim_tally tally;
    uint64_t n_merged; /* replications of this phase merged so far */
    double shown_s;    /* last progress report */
    bool is_cut;       /* stopped by the clock or a signal */
    bool is_left; /* stopped within a history: it and all later ones do not count */
};

/* ---- Planning ------------------------------------------------------------- */

/* Measures events per second of simulated time, and the longest recovery, at the start
 * of one history. */
static void play_pilot(struct crude *crude)
{
    struct sim_run *run = &crude->lane[0].run;
    struct sim_world *copy = sim_world_reserve(run->world_bytes);
    uint32_t slot;
    double time_s = 0.0;
    uint32_t n = 0;

    sim_world_start(run, crude->study->seed, 0, PILOT);
    while (n < PILOT_EVENTS && sim_world_next(run, &slot, &time_s) &&
           time_s < crude->model->year_s) {
        sim_world_fire(run, slot, time_s);
        n++;
    }
    crude->events_per_s =
        n == 0 ? 0.0
               : n / fmax(n < PILOT_EVENTS ? crude->model->year_s : time_s, 1e-300);
    crude->unseen_s = sim_unseen_try(run, copy);
    for (slot = 0; slot < crude->model->n_slots; slot++) {
        crude->can_fail |= crude->model->slot[slot].cls == SIM_FAILURE &&
                           sim_timer_is_armed(run, slot);
    }
    sim_free(copy);
}

static void set_measured(struct crude *crude, double length_s, double warmup_s)
{
    struct sim_history_plan *plan = &crude->plan;

    plan->from_s = warmup_s;
    plan->to_s = warmup_s + length_s;
    plan->run_out_s = fmax(length_s, crude->model->year_s);
    plan->window_s = crude->study->window_s;
    plan->n_windows = sim_whole_windows(length_s, plan->window_s);
    plan->budget_s = crude->study->budget_s;
    plan->await_until_s = 0.0;
}

static void plan_long_run(struct crude *crude, double first_events)
{
    const struct sim_history_length length = sim_history_length(&(struct sim_pace){
        crude->study, crude->model->year_s, crude->events_per_s, first_events});

    crude->phase = LONG_RUN;
    crude->n_wanted = length.n_wanted;
    set_measured(crude, length.measured_s, length.warmup_s);
}

static void plan_first_year(struct crude *crude)
{
    double year_s = crude->model->year_s;
    double await_s = AWAIT_YEARS * year_s * (crude->model->is_absorbing ? 100.0 : 1.0);

    crude->phase = FIRST_YEAR;
    crude->n_wanted = (uint64_t)fmin(ceil(crude->study->years), 1e9);
    set_measured(crude, year_s, 0.0);
    crude->plan.n_windows = 0;
    crude->plan.sense = NULL;
    crude->plan.run_out_s = 0.0;
    crude->plan.await = crude->study->focus;
    crude->plan.await_until_s =
        fmin(await_s, SIM_MAX_EVENTS_EACH / fmax(crude->events_per_s, 1e-300));
    crude->long_plan = crude->plan;
}

/* ---- Threads and memory --------------------------------------------------- */

static void open_lanes(struct crude *crude)
{
    crude->jobs = sim_threads_clamp(crude->study->jobs);
    crude->lane = sim_alloc_aligned(crude->jobs * sizeof(*crude->lane));
    for (unsigned i = 0; i < crude->jobs; i++) {
        struct sim_run *run = &crude->lane[i].run;

        sim_run_init(run, crude->model);
        sim_run_bind(run, sim_world_alloc(run->world_bytes + APART));
        sim_stop_init(&run->stop, crude->study, 1.0);
    }
    sim_arena_init(&crude->records);
}

static void close_lanes(struct crude *crude)
{
    for (unsigned i = 0; i < crude->jobs; i++) {
        sim_free(crude->lane[i].run.world);
        sim_run_unbind(&crude->lane[i].run);
    }
    sim_free(crude->lane);
    sim_arena_clear(&crude->records);
}

/* Allocates records for all places of the ring, for the plan of this phase. */
static void make_records(struct crude *crude)
{
    double each =
        crude->events_per_s * (crude->plan.to_s + crude->plan.await_until_s) + 1.0;
    unsigned places = sim_threads_places(crude->jobs);

    crude->group = (unsigned)fmin(fmax(SIM_EVENTS_PER_ITEM / each, 1.0), MAX_GROUP);
    sim_arena_clear(&crude->records);
    crude->record = sim_arena_calloc(&crude->records, places, sizeof(*crude->record));
    for (unsigned p = 0; p < places; p++) {
        sim_arena_alloc(&crude->records, APART);
        crude->record[p] =
            sim_arena_calloc(&crude->records, crude->group, sizeof(**crude->record));
        for (unsigned i = 0; i < crude->group; i++) {
            sim_record_init(&crude->record[p][i], &crude->records, crude->model,
                            &crude->plan);
        }
    }
}

/* The replications [*from, *to) of a work item. Item 0 begins at replication 0. */
static void range_of(const struct crude *crude, uint64_t item, uint64_t *from,
                     uint64_t *to)
{
    *from = item * crude->group;
    *to = *from + crude->group;
    *to = *to < crude->n_target ? *to : crude->n_target;
}

/* When first outages are too rare to wait for, each tenth history is still simulated
 * for ten years. These give the probability of an outage within five and ten years. */
static const struct sim_history_plan *plan_of(const struct crude *crude, uint64_t r)
{
    return crude->phase == FIRST_YEAR && r % EACH_WAITS == 0 ? &crude->long_plan
                                                             : &crude->plan;
}

static void play_item(void *context, unsigned worker, uint64_t item, unsigned place)
{
    struct crude *crude = context;
    struct sim_run *run = &crude->lane[worker].run;
    uint64_t from;
    uint64_t to;

    range_of(crude, item, &from, &to);
    sim_run_bind(run, run->world); /* failed checks report this world */
    for (uint64_t r = from; r < to; r++) {
        struct sim_record *record = &crude->record[place][r - from];

        sim_history_play(run, plan_of(crude, r), crude->study->seed, r,
                         (uint64_t)crude->phase, record);
        record->is_incomplete = run->stop.order == SIM_STOP_NOW;
    }
}

/* ---- Stopping and progress ------------------------------------------------ */

static struct sim_estimate estimate_now(const struct crude *crude)
{
    return crude->phase == LONG_RUN
               ? sim_tally_unavailability(&crude->tally, crude->study->focus)
               : sim_tally_first_year(&crude->tally, crude->study->focus);
}

/* The relative half-width of the downtime; with all_causes, the largest one of the
 * downtime and of each cause of 1 % share or more. */
static double width_now(const struct crude *crude)
{
    const uint32_t focus = crude->study->focus;
    const struct sim_estimate all = estimate_now(crude);
    double width = sim_estimate_relative_half_width(all);

    if (crude->phase == LONG_RUN && all.value > 1.0 - 1e-12) {
        return 0.0; /* always down */
    }
    for (uint32_t c = 0; crude->study->all_causes && crude->phase == LONG_RUN &&
                         c <= crude->model->n_causes;
         c++) {
        const struct sim_estimate e = sim_tally_cause(&crude->tally, focus, c);

        if (e.value >= 0.01 * all.value) {
            width = fmax(width, sim_estimate_relative_half_width(e));
        }
    }
    return width;
}

/* The number of equal contributions that would give the downtime the same variance. */
static double effective_number(const struct crude *crude)
{
    const struct sim_service_tally *t = &crude->tally.service[crude->study->focus];
    const struct sim_series *s =
        crude->phase == LONG_RUN ? &t->down_s : &t->first_down_s;
    const double se2 = sim_series_se2(s);

    return se2 > 0.0 ? s->mean * s->mean / se2 : HUGE_VAL;
}

/* The number of replications after which the requested precision is expected. */
static double predict_replications(const struct crude *crude)
{
    const double n = (double)crude->n_merged;
    const double goal = sim_precision_goal(crude->study->precision);

    if (crude->n_merged < SIM_MIN_REPLICATIONS) {
        return fmax(SIM_MIN_REPLICATIONS, crude->study->least_histories);
    }
    return fmax(n * pow(width_now(crude) / goal, 2.0),
                n * MIN_EFFECTIVE / effective_number(crude));
}

/* The share of windows within the budget so far. It is unknown without any window. */
static struct sim_estimate met_now(const struct crude *crude)
{
    const struct sim_service_tally *t = &crude->tally.service[crude->study->focus];

    return sim_interval_share(t->n_windows_met, t->n_windows, crude->study->confidence);
}

static struct sim_glimpse glimpse_now(const struct crude *crude)
{
    const bool has_windows = crude->phase == LONG_RUN;

    return (struct sim_glimpse){estimate_now(crude),
                                has_windows ? met_now(crude) : sim_estimate_unknown()};
}

static bool is_slight(const struct crude *crude)
{
    return sim_probe_is_slight(crude->model, crude->study, estimate_now(crude).value);
}

static bool is_precise(const struct crude *crude)
{
    const struct sim_study *study = crude->study;

    if (study->only_verdict && crude->tally.service[study->focus].n_windows > 0) {
        return sim_study_is_decided(study, met_now(crude));
    }
    return width_now(crude) <= study->precision &&
           effective_number(crude) >= MIN_EFFECTIVE;
}

static void show_progress(struct crude *crude)
{
    const struct sim_study *study = crude->study;
    const double now_s = sim_clock_s();

    if (study->progress == NULL || now_s - crude->shown_s < 0.05) {
        return;
    }
    const double n = (double)crude->n_merged;
    const double events = (double)crude->tally.n_events / (double)study->max_events;
    const double done = crude->n_wanted > 0
                            ? n / (double)crude->n_wanted
                            : fmax(n / predict_replications(crude), events);

    crude->shown_s = now_s;
    sim_study_report(study, (struct sim_done){done, done}, estimate_now(crude),
                     (double)crude->tally.n_replications * crude->tally.measured_s /
                         crude->model->year_s);
}

static void merge_item(void *context, uint64_t item, unsigned place)
{
    struct crude *crude = context;
    uint64_t from;
    uint64_t to;

    range_of(crude, item, &from, &to);
    for (uint64_t r = from; r < to; r++) {
        struct sim_record *record = &crude->record[place][r - from];

        crude->is_left |= record->is_incomplete;
        if (crude->is_left) {
            return;
        }
        if (crude->phase == LONG_RUN) {
            sim_tally_add(&crude->tally, &crude->plan, record);
        } else {
            sim_tally_add_first_year(&crude->tally, plan_of(crude, r), record);
        }
        crude->n_merged = r + 1;
    }
    show_progress(crude);
}

static bool should_stop(void *context)
{
    struct crude *crude = context;
    crude->is_cut |= sim_study_is_over(crude->study, 1.0);
    return crude->is_cut;
}

/* ---- Playing a phase ------------------------------------------------------ */

/* Simulates replications up to n_target, which must be a whole number of groups or the
 * last target of the phase. */
static void play_to_target(struct crude *crude)
{
    struct sim_work work = {
        .context = crude,
        .play = play_item,
        .merge = merge_item,
        .should_stop = should_stop,
        .places = sim_threads_places(crude->jobs),
    };
    uint64_t first = crude->n_merged / crude->group;
    uint64_t last = (crude->n_target + crude->group - 1) / crude->group;

    sim_threads_run(&work, crude->jobs, first, last);
    crude->is_cut |= crude->is_left;
}

/* The number of replications at which precision is checked next. n_most: the number
 * that uses up the events of the study. */
static uint64_t next_checkpoint(const struct crude *crude, double n_most)
{
    const double n = (double)crude->n_merged;
    double next = fmax(predict_replications(crude), LEAST_GROWTH * n);

    if (crude->n_merged > 0) {
        next = fmin(next, fmin(MOST_GROWTH * n, n_most));
    }
    return ((uint64_t)ceil(next) + crude->group - 1) / crude->group * crude->group;
}

static void play_by_precision(struct crude *crude)
{
    const double before = (double)crude->tally.n_events;
    const double most =
        fmin((double)crude->study->max_events, sim_study_grant(crude->study));
    double n_most = HUGE_VAL;

    do {
        crude->n_target = next_checkpoint(crude, n_most);
        play_to_target(crude);

        const double allowed = is_slight(crude)
                                   ? sim_probe_allowed(crude->study, glimpse_now(crude))
                                   : most;

        n_most = (double)crude->n_merged * fmin(most, allowed) /
                 fmax((double)crude->tally.n_events - before, 1.0);
        if (crude->tally.service[crude->study->focus].n_first_unseen > 0) {
            crude->plan.await_until_s = 0.0; /* too rare: do not wait any longer */
            crude->long_plan.await_until_s = fmin(crude->long_plan.await_until_s,
                                                  WATCHED_YEARS * crude->model->year_s);
        }
    } while (!crude->is_cut && !is_precise(crude) &&
             LEAST_GROWTH * (double)crude->n_merged < n_most);
}

static void play_phase(struct crude *crude)
{
    crude->n_merged = 0;
    for (unsigned i = 0; i < crude->jobs; i++) { /* each phase has its own events */
        sim_stop_init(&crude->lane[i].run.stop, crude->study, 1.0);
    }
    make_records(crude);
    if (crude->n_wanted > 0) {
        crude->n_target = crude->n_wanted;
        play_to_target(crude);
    } else {
        play_by_precision(crude);
    }
}

/* ---- Entry points ---------------------------------------------------------- */

static void describe(struct crude *crude, struct sim_result *result)
{
    struct sim_estimate e = estimate_now(crude);
    double width = sim_estimate_relative_half_width(e);
    const bool is_settled =
        is_slight(crude) && sim_probe_is_settled(crude->study, glimpse_now(crude));

    snprintf(result->method, sizeof(result->method), "crude");
    if (result->reason[0] == '\0') {
        const uint64_t n = crude->tally.n_replications + crude->tally.n_first;

        snprintf(result->reason, sizeof(result->reason),
                 "plain simulation: %llu histories", (unsigned long long)n);
    }
    result->is_repeatable = !crude->is_cut;
    result->is_partial =
        crude->is_cut || (!(crude->study->years > 0.0) && !is_settled &&
                          width > crude->study->precision && e.value < 1.0 - 1e-12);
    if (crude->is_cut) {
        result->years_to_repeat = result->simulated_years;
    }
}

static int play_all(const struct sim_model *model, const struct sim_study *study,
                    double first_events, struct sim_result *result, struct sim_err *err)
{
    struct crude crude = {.model = model, .study = study};
    int failed = 0;

    open_lanes(&crude);
    play_pilot(&crude);
    plan_long_run(&crude, first_events);
    sim_tally_init(&crude.tally, model, study, crude.plan.to_s - crude.plan.from_s);
    crude.tally.unseen_s = crude.unseen_s;
    crude.tally.lacks_repair = crude.can_fail && !(crude.unseen_s > 0.0);
    crude.plan.sense = study->sensitivity ? &crude.tally.sense_plan : NULL;
    if (!model->is_absorbing) {
        play_phase(&crude);
    }
    if ((study->first_year || model->is_absorbing) && !crude.is_cut) {
        plan_first_year(&crude);
        play_phase(&crude);
    }
    sim_tally_fill(&crude.tally, result);
    describe(&crude, result);
    for (unsigned i = 0; i < crude.jobs; i++) {
        failed = sim_stop_refuse(&crude.lane[i].run.stop, failed, err);
    }
    sim_tally_release(&crude.tally);
    close_lanes(&crude);
    return failed;
}

int sim_crude_run(const struct sim_model *model, const struct sim_study *study,
                  struct sim_result *result, struct sim_err *err)
{
    return play_all(model, study, study->granted_events, result, err);
}

int sim_crude_bound(const struct sim_model *model, const struct sim_study *study,
                    struct sim_result *result, struct sim_err *err)
{
    const double most = fmin(sim_study_grant(study), sim_probe_events(study));
    struct sim_study probe = *study;

    probe.is_probe = true;
    return play_all(model, &probe, most, result, err);
}

void sim_crude_first_outage(const struct sim_model *model,
                            const struct sim_study *study, double about_s,
                            struct sim_service_result *out)
{
    struct crude crude = {.model = model, .study = study};
    const double n = fmin(ceil(pow(2.0 / study->precision, 2.0)), MOST_FIRST);
    const double watched_s = fmax(GIVE_UP * about_s, WATCHED_YEARS * model->year_s);

    open_lanes(&crude);
    play_pilot(&crude);
    if (about_s > 0.0 && n * about_s * crude.events_per_s < MOST_FIRST_EVENTS) {
        plan_first_year(&crude);
        set_measured(&crude, 1.0, 0.0); /* only the first outage matters */
        crude.plan.n_windows = 0;
        crude.plan.await_until_s = watched_s;
        crude.long_plan = crude.plan;
        crude.n_wanted = (uint64_t)n;
        sim_tally_init(&crude.tally, model, study, 1.0);
        play_phase(&crude);
        if (!crude.is_cut) {
            sim_tally_fill_first_outage(&crude.tally, study->focus, out);
        }
        sim_tally_release(&crude.tally);
    }
    close_lanes(&crude);
}
