/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Simulated years are the wrong place to look for this outage: a zone fails once in 40
 * years, so the longest outage of a short history is an election. Instead the cause
 * comes from the estimates, and is ordered in drills: on each zone or pod, with several
 * seeds. Of the drills that stop the service, the one with the median downtime is
 * shown.
 *
 * A good design survives every single failure, and loses its minutes when two overlap.
 * If single failures are too harmless to explain the estimate, two are played.
 *
 * The better design gets the same seed. It is shown to survive only if it does so for
 * every zone or pod.
 */
#include "models/drills/avoidable_outage.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "models/analysis/cause_ranking.h"
#include "models/drills/survival.h"

#define MOST_DRILLS  96 /* for one cause and one number of failures */
#define MOST_SEEDS   32
#define LEAST_SAVED  0.1  /* of a cause; less may be the noise of the simulation */
#define MOST_CAUSES  4    /* that are tried */
#define SECOND_AT_S  60.0 /* the second failure */
#define ENOUGH_SHARE 0.25 /* of the estimate, that single failures must explain */

/* A drill: failures of one mode, from one zone or pod on. */
struct attempt {
    enum ha_fm mode;
    uint32_t n_failures, first;
    uint64_t seed;
    double downtime_s;
};

/* A pod stands for its node or volume, so that no idle node is struck. */
static enum ha_fm_kind kind_of_target(enum ha_fm mode)
{
    const enum ha_fm_kind kind = ha_fm_row[mode].kind;

    return kind == HA_KIND_REGION || kind == HA_KIND_ZONE ? kind : HA_KIND_POD;
}

static uint32_t count_targets(const struct ha_drill *drill, enum ha_fm mode)
{
    const uint32_t n = drill->plan->kube.infra.n_of[kind_of_target(mode)];

    return n < MOST_DRILLS ? n : MOST_DRILLS;
}

static struct ha_drill_plan plan_of(const struct ha_drill *drill, struct attempt a)
{
    struct ha_drill_plan plan = {.n_steps = a.n_failures, .watch_s = HA_DRILL_WATCH_S};

    for (uint32_t i = 0; i < a.n_failures; i++) {
        plan.step[i] = (struct ha_drill_step){
            .at_s = i * SECOND_AT_S,
            .order = a.mode,
            .target = {.kind = kind_of_target(a.mode),
                       .entity = (a.first + i) % count_targets(drill, a.mode)},
            .for_s = -1};
    }
    return plan;
}

/* Fills the trace. Returns the downtime; -1 if a failure was not possible. */
static double play(const struct ha_drill *drill, uint32_t service, struct attempt a,
                   struct ha_trace *trace)
{
    const struct ha_drill_plan plan = plan_of(drill, a);
    const struct ha_drill_run how = {.seed = a.seed, .until_s = -1};
    double downtime_s = 0;

    ha_drill_play(drill, &plan, &how, trace);
    for (const struct ha_trace_outage *o = trace->outage;
         o < trace->outage + trace->n_outages; o++) {
        downtime_s += o->service == service ? o->ended_s - o->began_s : 0;
    }
    return trace->refused == 0 ? downtime_s : -1;
}

static double measure(const struct ha_drill *drill, uint32_t service, struct attempt a)
{
    struct ha_trace trace;
    const double downtime_s = play(drill, service, a, &trace);

    ha_trace_release(&trace);
    return downtime_s;
}

/* ---- a typical outage ---- */

static int by_downtime(const void *a, const void *b)
{
    const struct attempt *x = a;
    const struct attempt *y = b;

    if (x->downtime_s != y->downtime_s) {
        return x->downtime_s > y->downtime_s ? -1 : 1;
    }
    return x->seed != y->seed ? (x->seed > y->seed) - (x->seed < y->seed)
                              : (int)x->first - (int)y->first;
}

/* The median of the drills that stop the service, or else of those with any downtime.
 * *sum_s is the mean downtime when each target fails once. */
static struct attempt find_typical(const struct ha_drill *drill, uint32_t service,
                                   struct attempt like, double *sum_s)
{
    const uint32_t n_targets = count_targets(drill, like.mode);
    const uint32_t n_seeds =
        (uint32_t)fmin(MOST_SEEDS, (double)MOST_DRILLS / n_targets);
    struct attempt all[MOST_DRILLS];
    uint32_t n_stops = 0;
    uint32_t n_outages = 0;

    *sum_s = 0;
    for (uint32_t i = 0; i < n_seeds * n_targets; i++) {
        all[i] = like;
        all[i].seed += i / n_targets;
        all[i].first = i % n_targets;
        all[i].downtime_s = measure(drill, service, all[i]);
        n_stops += all[i].downtime_s > HA_STOP_S;
        n_outages += all[i].downtime_s > 0;
        *sum_s += fmax(all[i].downtime_s, 0) / n_seeds;
    }
    qsort(all, (size_t)n_seeds * n_targets, sizeof(*all), by_downtime);
    return all[(n_stops > 0 ? n_stops : n_outages) / 2];
}

/* Its downtime is not above 0 if the cause shows nothing. */
static struct attempt choose_drill(const struct ha_drill *drill,
                                   const struct ha_finding *f, enum ha_fm mode,
                                   uint64_t seed)
{
    const double rate_per_year =
        ha_catalog_rate_per_year(&f->target->design.catalog, ha_fm_row[mode].rate);
    double sum_s;
    const struct attempt one =
        find_typical(drill, f->focus, (struct attempt){mode, 1, 0, seed, 0}, &sum_s);

    if (one.downtime_s > HA_STOP_S || count_targets(drill, mode) < 2 ||
        rate_per_year * sum_s >= ENOUGH_SHARE * ha_cause_s(f, ha_fm_row[mode].title)) {
        return one;
    }
    const struct attempt two =
        find_typical(drill, f->focus, (struct attempt){mode, 2, 0, seed, 0}, &sum_s);

    return two.downtime_s > HA_STOP_S ? two : one;
}

/* The drill with the same target, so that the failure lasts equally long. If the
 * service survives that one, another target that stops it. */
static struct attempt find_counterpart(const struct ha_drill *drill, uint32_t service,
                                       struct attempt like)
{
    const uint32_t n_targets = count_targets(drill, like.mode);
    struct attempt found = {.downtime_s = -1};

    for (uint32_t i = 0;
         i < n_targets && like.n_failures <= n_targets && found.downtime_s <= HA_STOP_S;
         i++) {
        struct attempt a = like;

        a.first = (like.first + i) % n_targets;
        a.downtime_s = measure(drill, service, a);
        if (found.downtime_s < 0 || a.downtime_s > HA_STOP_S) {
            found = a;
        }
    }
    return found;
}

/* ---- the drill in words ---- */

static const char *order_of(struct sim_arena *arena, const struct ha_drill *drill,
                            const struct ha_drill_step *step)
{
    const struct ha_infra_plan *infra = &drill->plan->kube.infra;
    const char *const *name =
        step->target.kind == HA_KIND_ZONE ? infra->zone_name : infra->pod_name;
    const bool has_target = step->target.kind != HA_KIND_REGION;

    return sim_arena_printf(
        arena, "%s%s%s%s", ha_drill_order_word(step->order).s, has_target ? "=" : "",
        has_target ? name[step->target.entity] : "",
        step->at_s > 0 ? sim_arena_printf(arena, "@%.0fs", step->at_s) : "");
}

static const char *failure_of(struct sim_arena *arena, const struct ha_trace *t,
                              uint32_t n_failures)
{
    const char *text = "";
    uint32_t n = 0;

    for (size_t i = 0; i < t->line.n_events && n < n_failures; i++) {
        if (t->mark[i].weight == HA_TRACE_ROOT &&
            t->line.event[i].time_s >= t->from_s) {
            text = sim_arena_printf(arena, "%s%s%.*s", text, n++ > 0 ? ", then " : "",
                                    (int)t->mark[i].pods_at, t->line.event[i].text);
        }
    }
    return text;
}

/* What made the failure the longest outage of the service. */
static const char *reason_of(const struct ha_trace *t, uint32_t service)
{
    const char *reason = NULL;
    double longest_s = 0;

    for (const struct ha_trace_outage *o = t->outage; o < t->outage + t->n_outages;
         o++) {
        if (o->service == service && o->ended_s - o->began_s > longest_s) {
            longest_s = o->ended_s - o->began_s;
            reason = o->chain.n > 2 ? o->chain.link[1].text : NULL;
        }
    }
    return reason;
}

/* Takes over the open drill of `played`. */
static void keep(struct sim_arena *arena, struct ha_played_drill *played,
                 uint32_t service, struct attempt a)
{
    const struct ha_drill_plan plan = plan_of(&played->drill, a);

    played->is_played = true;
    played->downtime_s = play(&played->drill, service, a, &played->trace);
    played->n_failures = a.n_failures;
    for (uint32_t i = 0; i < a.n_failures; i++) {
        played->order[i] = order_of(arena, &played->drill, &plan.step[i]);
    }
    played->failure = failure_of(arena, &played->trace, a.n_failures);
    played->reason = reason_of(&played->trace, service);
}

/* ---- the cause ---- */

/* The avoidable cause that saves the most, but less than `below_s`. HA_N_FMS: none. */
static enum ha_fm find_cause(const struct ha_finding *before,
                             const struct ha_finding *after, double *below_s)
{
    enum ha_fm largest = HA_N_FMS;
    double most_s = 0;

    for (int mode = 0; mode < HA_N_FMS; mode++) {
        const char *cause = ha_fm_row[mode].title;
        const double saved_s =
            ha_cause_s(before, cause) - (after != NULL ? ha_cause_s(after, cause) : 0);

        if (!ha_cause_is_shared(cause) && saved_s > most_s && saved_s < *below_s &&
            saved_s > LEAST_SAVED * ha_cause_s(before, cause)) {
            most_s = saved_s;
            largest = (enum ha_fm)mode;
        }
    }
    *below_s = most_s;
    return largest;
}

static void play_after(struct ha_avoidable_outage *out, const struct ha_finding *after,
                       struct attempt like)
{
    struct sim_err ignored;

    out->after_s = ha_cause_s(after, out->cause);
    if (ha_drill_open(&out->after.drill, after->target, &ignored) != 0) {
        return;
    }
    const struct attempt a = find_counterpart(&out->after.drill, after->focus, like);

    if (a.downtime_s >= 0) {
        keep(&out->arena, &out->after, after->focus, a);
    } else {
        ha_drill_close(&out->after.drill);
    }
}

void ha_avoidable_outage_find(const struct ha_finding *before,
                              const struct ha_finding *after, uint64_t seed,
                              struct ha_avoidable_outage *out)
{
    double below_s = HUGE_VAL;
    struct sim_err ignored;

    memset(out, 0, sizeof(*out));
    sim_arena_init(&out->arena);
    if (ha_drill_open(&out->before.drill, before->target, &ignored) != 0) {
        return;
    }
    for (uint32_t i = 0; i < MOST_CAUSES; i++) {
        const enum ha_fm mode = find_cause(before, after, &below_s);

        if (mode == HA_N_FMS || ha_fm_row[mode].kind == HA_KIND_LINK) {
            continue;
        }
        const struct attempt a = choose_drill(&out->before.drill, before, mode, seed);

        if (a.downtime_s > 0) {
            out->cause = ha_fm_row[mode].title;
            out->is_largest = i == 0;
            out->before_s = ha_cause_s(before, out->cause);
            keep(&out->arena, &out->before, before->focus, a);
            if (after != NULL) {
                play_after(out, after, a);
            }
            return;
        }
    }
    ha_drill_close(&out->before.drill);
}

static void release_drill(struct ha_played_drill *played)
{
    if (played->is_played) {
        ha_trace_release(&played->trace);
        ha_drill_close(&played->drill);
    }
}

void ha_avoidable_outage_release(struct ha_avoidable_outage *outage)
{
    release_drill(&outage->before);
    release_drill(&outage->after);
    sim_arena_clear(&outage->arena);
    memset(outage, 0, sizeof(*outage));
}
