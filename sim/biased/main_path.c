/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The main path: ordinary histories without bias. They show in which healthy states the
 * system is found, how its pods are placed and how old its parts are. Excursions start
 * from there.
 *
 * Visits. A history is visited once: a warm-up, then a fixed time is measured. More
 * precision comes from more histories, not from longer ones, because some properties
 * never change within a history (the zone of a volume). All visits of a run have the
 * same length, so the sums of batches need no further correction.
 *
 * First failures are not waited for. While the system is healthy, the expected number
 * of first failures of a group is the integral of its hazard. So at moments that are
 * evenly spaced in healthy time, excursions begin with a failure of each group. An
 * excursion stands for hazard x (time between moments) / (excursions of this group per
 * moment) failures. Neither the number of failures nor their kind adds noise, and the
 * number of excursions does not depend on how often things fail.
 *
 * The healthy time of a visit is measured first, on a copy. So every visit has the same
 * number of moments. With a fixed spacing, a visit would now and then lose one, and an
 * eighth of its score with it.
 *
 * Exits. Planned work and timers without a useful hazard cannot be forced. Excursions
 * start at every k-th of these events on the main path, from the state just before it.
 * Drains come in campaigns, and most visits would have none. So exits count for a
 * longer time, which begins within the warm-up.
 *
 * Unused parts. If one node in thirty has the pod, a short run may never let that one
 * fail. So a model can name the parts that nothing uses. Their failures are not forced,
 * and the system stays healthy while they are broken: they only happen on the main
 * path. One that does harm after all is an exit, so no downtime is lost.
 *
 * First year: histories of fixed length that start new. The downtime of an excursion
 * counts up to the end of the year. Its first outage counts only while the main path
 * had none.
 *
 * Sources: Cochran, "Sampling Techniques", ch. 5 and 8 (strata, systematic samples);
 * Bremaud, "Point Processes and Queues", ch. II (the hazard's integral is the expected
 * number of failures); Nicola, Shahabuddin, Heidelberger, Glynn, FTCS-23, 1993.
 */
#include <math.h>
#include <string.h>

#include "sim/biased/biased_internal.h"
#include "sim/biased/common_causes.h"

#define PACE_EVENTS  1600 /* at least, to measure the pace */
#define PACE_SKIPPED 100  /* first events, which may be those of a start */
#define LEAST_PACE   1e-3 /* part of the simulated time that they must cover */
#define MOST_BEHIND  32.0 /* events between two copies of a large state */
#define EXIT_LEAD    0.5  /* of the shortest warm-up: exits count in its last part */

/* What starts excursions in a stretch of the main path. */
enum measured { NOTHING, EXITS, EVERYTHING };

void sim_bias_player_init(struct sim_bias_player *player,
                          const struct sim_bias_plan *plan, struct sim_arena *arena)
{
    struct sim_bias_clocks *clocks = &player->clocks;

    *player = (struct sim_bias_player){.plan = plan};
    sim_run_init(&player->run, plan->model);
    player->run.context = player;
    player->run.is_brief = true;
    player->main = sim_world_alloc(player->run.world_bytes);
    player->before = sim_world_reserve(player->run.world_bytes);
    player->world = sim_world_reserve(player->run.world_bytes);
    player->first_hazard =
        sim_arena_calloc(arena, plan->n_clocks, sizeof *player->first_hazard);
    clocks->ix = sim_arena_calloc(arena, plan->n_clocks, sizeof *clocks->ix);
    clocks->hazard = sim_arena_calloc(arena, plan->n_clocks, sizeof *clocks->hazard);
    clocks->share = sim_arena_calloc(arena, plan->n_clocks, sizeof *clocks->share);
    clocks->memo = sim_arena_calloc(arena, plan->n_clocks, sizeof *clocks->memo);
    clocks->is_general =
        sim_arena_calloc(arena, plan->n_clocks, sizeof *clocks->is_general);
}

void sim_bias_player_release(struct sim_bias_player *player)
{
    sim_run_unbind(&player->run);
    sim_free(player->main);
    sim_free(player->before);
    sim_free(player->world);
}

size_t sim_bias_tally_bytes(const struct sim_model *model)
{
    return sizeof(struct sim_bias_tally) +
           model->n_services * sizeof(struct sim_bias_service);
}

static bool is_lost(const struct sim_run *run)
{
    return run->model->is_absorbing &&
           (run->model->down(run->model->plan, run) & 1) != 0;
}

/* Starts the next history of the batch. */
static void start_history(struct sim_bias_player *player, struct sim_bias_batch *batch)
{
    struct sim_run *run = &player->run;

    sim_run_bind(run, player->main);
    sim_world_start(run, batch->seed, batch->replication, 0);
    player->n_behind = HUGE_VAL;
    batch->replication += batch->stride;
    batch->next_branch = 1;
    if (!batch->is_started) {
        batch->is_started = true;
        for (uint32_t g = 0; g <= player->plan->n_groups; g++) {
            batch->due[g] = sim_draw_uniform(sim_world_draw(run));
            for (int k = 0; k < SIM_BIAS_ONSETS; k++) {
                batch->follow_due[g][k] = sim_draw_uniform(sim_world_draw(run));
            }
            for (int i = 0; i < SIM_BIAS_EVEN; i++) {
                batch->even[g][i] = sim_draw_uniform(sim_world_draw(run));
            }
        }
    }
}

/*
 * A stationary start for failure timers that age. At a random time, one meets a
 * lifetime drawn in proportion to its length, at a uniform place in it (Cox, "Renewal
 * Theory", ch. 5). Without this, parts that live for decades would all be young after
 * any affordable warm-up.
 */
static void start_aged(struct sim_bias_player *player)
{
    const struct sim_bias_plan *plan = player->plan;
    struct sim_run *run = &player->run;
    const double now_s = run->world->now_s;

    for (uint32_t c = 0; c < plan->n_clocks; c++) {
        const uint32_t slot = plan->clock_slot[c];
        struct sim_timer *timer = &run->timer[slot];
        if (!sim_timer_is_armed(run, slot) || timer->dist == SIM_LAW_RATE ||
            plan->dist_rate[timer->dist] > 0.0 || !plan->dist_hazard[timer->dist]) {
            continue;
        }
        const struct sim_dist *dist = &run->model->dist[timer->dist];
        const double life_s = sim_size_biased(dist, 1, sim_world_draw(run));
        const double place = sim_draw_uniform(sim_world_draw(run));
        timer->armed_at_s = now_s - place * life_s;
        sim_timer_set_time(run, slot, now_s + (1.0 - place) * life_s);
    }
}

/* Fires one event of the main path. */
static void fire(struct sim_bias_player *player, struct sim_bias_batch *batch,
                 uint32_t slot, double time_s)
{
    sim_world_fire(&player->run, slot, time_s);
    player->n_behind += 1.0;
    batch->tally->n_events++;
    batch->learned->total->n_main_events += 1.0;
}

/* ---- Where excursions start ------------------------------------------------------ */

/* True when an excursion may begin with a failure of this armed slot at any moment. */
static bool is_forced(const struct sim_bias_player *player, uint32_t slot)
{
    const struct sim_bias_plan *plan = player->plan;
    const struct sim_model *model = plan->model;
    const uint32_t dist = player->run.timer[slot].dist;

    return plan->clock_of[slot] != UINT32_MAX &&
           (dist == SIM_LAW_RATE || plan->dist_forced[dist]) &&
           (model->is_unused == NULL ||
            !model->is_unused(model->plan, &player->run, slot));
}

/* Takes the excursions of this first group that are due. */
static uint32_t take_due(struct sim_bias_player *player, struct sim_bias_batch *batch,
                         uint32_t group)
{
    batch->due[group] += player->plan->copies[group];
    const double n = floor(batch->due[group]);
    batch->due[group] -= n;
    return (uint32_t)n;
}

/* Fills the hazards of the failures that can begin an excursion, and their sums. */
static void sum_hazards(struct sim_bias_player *player)
{
    const struct sim_bias_plan *plan = player->plan;
    const struct sim_run *run = &player->run;

    memset(player->first_rate, 0, sizeof player->first_rate);
    for (uint32_t c = 0; c < plan->n_clocks; c++) {
        const uint32_t slot = plan->clock_slot[c];
        player->first_hazard[c] = 0.0;
        if (sim_timer_is_armed(run, slot) && is_forced(player, slot)) {
            player->first_hazard[c] = sim_timer_hazard(run, slot, run->world->now_s);
            player->first_rate[plan->clock_group[c]] += player->first_hazard[c];
        }
    }
}

/* Prepares player->before, which all excursions of a moment or exit are copied from. */
static void begin_excursions(struct sim_bias_player *player)
{
    sim_run_bind(&player->run, player->before);
    player->n_behind = HUGE_VAL;
    sim_world_forget_draws(&player->run);
    sim_bias_suspend(player);
}

static void end_excursions(struct sim_bias_player *player, struct sim_bias_batch *batch)
{
    batch->is_left |= player->run.stop.order == SIM_STOP_NOW;
    batch->tally->n_moments++;
    sim_run_bind(&player->run, player->main);
}

/* Simulates the excursions of one moment. */
static void play_moment(struct sim_bias_player *player, struct sim_bias_batch *batch)
{
    const struct sim_bias_plan *plan = player->plan;
    struct sim_run *run = &player->run;
    const double now_s = run->world->now_s;

    sum_hazards(player);
    sim_world_copy(run, player->before, run->world);
    begin_excursions(player);
    for (uint32_t g = 0; g < plan->n_groups; g++) {
        const double weight = player->first_rate[g] * batch->moment_s / plan->copies[g];
        player->tally = sim_bias_tally_of(plan, batch, g);
        if (player->tally == NULL || !(weight > 0.0)) {
            continue;
        }
        for (uint32_t n = take_due(player, batch, g); n > 0; n--) {
            sim_bias_play(player, g, SIM_SENSE_NONE, now_s, weight);
        }
    }
    end_excursions(player, batch);
}

/* Lets healthy time pass until until_s, with the moments in it. */
static void pass_healthy(struct sim_bias_player *player, struct sim_bias_batch *batch,
                         double until_s)
{
    struct sim_run *run = &player->run;
    const double from_s = run->world->now_s;
    double left_s = until_s - from_s;

    while (batch->moment_in_s < left_s && run->stop.order != SIM_STOP_NOW) {
        left_s -= batch->moment_in_s;
        batch->moment_in_s = batch->moment_s;
        sim_world_advance(run, fmax(until_s - left_s, run->world->now_s));
        play_moment(player, batch);
    }
    batch->moment_in_s -= left_s;
    batch->tally->healthy_s += until_s - from_s;
}

/* The next event may be an exit, whose excursions need the state before it. A copy of a
 * large state costs many events. So an older copy will do: catch_up repeats the
 * rest. */
static void keep_state(struct sim_bias_player *player)
{
    if (player->n_behind >= fmin(player->plan->size, MOST_BEHIND)) {
        sim_world_copy(&player->run, player->before, player->run.world);
        player->n_behind = 0.0;
    }
}

/* Brings player->before to the state before the last event of the main path. */
static void catch_up(struct sim_bias_player *player)
{
    uint32_t slot;
    double time_s;

    sim_run_bind(&player->run, player->before);
    while (player->n_behind > 1.0 && sim_world_next(&player->run, &slot, &time_s)) {
        sim_world_fire(&player->run, slot, time_s);
        player->n_behind -= 1.0;
    }
}

/* Fires an event of the healthy main path that is no forced failure. When it ends the
 * healthy state, it is an exit, and excursions may be due. */
static void leave_healthy(struct sim_bias_player *player, struct sim_bias_batch *batch,
                          uint32_t slot, double time_s)
{
    const struct sim_bias_plan *plan = player->plan;
    struct sim_run *run = &player->run;
    const double copies = plan->copies[plan->n_groups];
    const bool may_play = batch->due[plan->n_groups] + copies >= 1.0;

    if (may_play) {
        keep_state(player);
    }
    fire(player, batch, slot, time_s);
    if (sim_run_is_healthy(run)) {
        return;
    }
    batch->learned->total->n_exits += 1.0;
    uint32_t n = take_due(player, batch, plan->n_groups);
    if (n == 0) {
        return;
    }
    const double weight = plan->visit_s / sim_bias_exit_time_s(plan) / copies;
    catch_up(player);
    begin_excursions(player);
    player->tally = batch->tally;
    for (; n > 0 && run->stop.order != SIM_STOP_NOW; n--) {
        sim_bias_play(player, plan->n_groups, slot, time_s, weight);
    }
    end_excursions(player, batch);
}

/* The next event of the main path, with the moments before it. */
static void play_event(struct sim_bias_player *player, struct sim_bias_batch *batch,
                       uint32_t slot, double time_s, enum measured what)
{
    struct sim_run *run = &player->run;

    if (what == NOTHING || !sim_run_is_healthy(run)) {
        fire(player, batch, slot, time_s);
        return;
    }
    if (what == EVERYTHING) {
        pass_healthy(player, batch, time_s);
    }
    if (is_forced(player, slot)) {
        fire(player, batch, slot, time_s);
    } else {
        leave_healthy(player, batch, slot, time_s);
    }
}

/* ---- Visits ---------------------------------------------------------------------- */

/* Simulates until end_s. In an absorbing model a loss starts a new history, and end_s
 * is counted on. False when the study must end or no event is due. */
static bool play_until(struct sim_bias_player *player, struct sim_bias_batch *batch,
                       double end_s, enum measured what)
{
    struct sim_run *run = &player->run;
    uint32_t slot;
    double time_s;

    player->n_behind = HUGE_VAL;
    for (;;) {
        if (is_lost(run)) {
            end_s -= run->world->now_s;
            start_history(player, batch);
        }
        if (!sim_world_next(run, &slot, &time_s)) {
            batch->is_stuck |= run->stop.order != SIM_STOP_NOW;
            return false;
        }
        if (time_s >= end_s) {
            break;
        }
        play_event(player, batch, slot, time_s, what);
    }
    if (what == EVERYTHING && sim_run_is_healthy(run)) {
        pass_healthy(player, batch, end_s);
    }
    sim_world_advance(run, end_s);
    return run->stop.order != SIM_STOP_NOW;
}

/* The healthy time of the main path until end_s, found on a copy of it. */
static double healthy_ahead_s(struct sim_bias_player *player,
                              struct sim_bias_batch *batch, double end_s)
{
    struct sim_run *run = &player->run;
    double healthy_s = 0.0;
    uint32_t slot;
    double time_s;

    sim_world_copy(run, player->before, run->world);
    sim_run_bind(run, player->before);
    while (sim_world_next(run, &slot, &time_s) && time_s < end_s) {
        healthy_s += sim_run_is_healthy(run) ? time_s - run->world->now_s : 0.0;
        fire(player, batch, slot, time_s);
    }
    healthy_s += sim_run_is_healthy(run) ? end_s - run->world->now_s : 0.0;
    sim_run_bind(run, player->main);
    return healthy_s;
}

/* Spreads the moments of a visit evenly over healthy_s, from a random start. */
static void space_moments(struct sim_bias_player *player, struct sim_bias_batch *batch,
                          double healthy_s)
{
    batch->moment_s = healthy_s / SIM_BIAS_MOMENTS;
    batch->moment_in_s =
        batch->moment_s * sim_draw_uniform(sim_world_draw(&player->run));
}

double sim_bias_exit_time_s(const struct sim_bias_plan *plan)
{
    return plan->visit_s + EXIT_LEAD * plan->warmup_s;
}

/* The mean warm-up, and the measured time twice: see play_visit. */
double sim_bias_visit_events(const struct sim_bias_plan *plan)
{
    return plan->events_per_s * (1.5 * plan->warmup_s + 2.0 * plan->visit_s);
}

static void count_visit(const struct sim_bias_plan *plan, struct sim_bias_batch *batch)
{
    batch->learned->total->time_s += plan->visit_s;
    batch->learned->total->exit_time_s += sim_bias_exit_time_s(plan);
    batch->n_visits++;
    batch->learned->total->n_visits += 1.0;
}

/* Ageing timers start stationary; everything else is simulated for a while. The length
 * of the warm-up is random, so that measuring begins at a random time of fixed
 * schedules. */
static void play_visit(struct sim_bias_player *player, struct sim_bias_batch *batch)
{
    const struct sim_bias_plan *plan = player->plan;
    struct sim_run *run = &player->run;

    start_history(player, batch);
    start_aged(player);
    const double warm_s =
        plan->warmup_s * (1.0 + sim_draw_uniform(sim_world_draw(run)));
    const double lead_s = EXIT_LEAD * plan->warmup_s;
    if (!play_until(player, batch, warm_s - lead_s, NOTHING) ||
        !play_until(player, batch, run->world->now_s + lead_s, EXITS)) {
        return;
    }
    const double end_s = run->world->now_s + plan->visit_s;
    const double healthy_s = run->model->is_absorbing
                                 ? plan->visit_s
                                 : healthy_ahead_s(player, batch, end_s);
    space_moments(player, batch, healthy_s);
    sim_bias_common_begin_visit(plan, batch);
    if (play_until(player, batch, end_s, EVERYTHING)) {
        batch->tally->time_s += plan->visit_s;
        sim_bias_common_end_visit(plan, batch, healthy_s);
    }
}

double sim_bias_pace(struct sim_bias_player *player, struct sim_bias_batch *batch)
{
    struct sim_run *run = &player->run;
    const double least = PACE_EVENTS * player->plan->size;
    double begin_s = 0.0;
    double n = 0.0;
    uint32_t slot;
    double time_s;

    start_history(player, batch);
    for (int i = 0; !is_lost(run); i++) {
        if (i >= least && run->world->now_s - begin_s > LEAST_PACE * begin_s) {
            break;
        }
        if (!sim_world_next(run, &slot, &time_s)) {
            break;
        }
        fire(player, batch, slot, time_s);
        begin_s = i < PACE_SKIPPED ? time_s : begin_s;
        n += i >= PACE_SKIPPED;
    }
    return n / fmax(run->world->now_s - begin_s, 1.0);
}

void sim_bias_batch_play(struct sim_bias_player *player, struct sim_bias_batch *batch,
                         uint64_t n_visits)
{
    player->clean = 0;
    player->batch = batch;
    while (batch->n_visits < n_visits && !batch->is_stuck &&
           player->run.stop.order == SIM_GO_ON) {
        play_visit(player, batch);
        count_visit(player->plan, batch);
    }
}

/* ---- Histories that start new ---- */

/* After `slot` fired on the main path: returns the services whose outage began, and
 * removes them from those without an outage so far. */
static uint64_t note_main(struct sim_bias_player *player, struct sim_meter *meter,
                          uint32_t slot)
{
    const struct sim_run *run = &player->run;
    const uint64_t down = run->model->down(run->model->plan, run);
    const uint64_t begun = sim_meter_look(meter, run, down, slot).begun;

    player->clean &= ~begun;
    return begun;
}

/* Counts outages before the system is healthy for the first time. No excursion counts
 * these. */
static void count_beginning(struct sim_bias_player *player,
                            struct sim_bias_batch *batch, struct sim_meter *meter,
                            uint32_t slot)
{
    const bool is_early = player->run.world->now_s <= 0.5 * player->plan->horizon_s;
    const uint64_t clean = player->clean;

    for (uint64_t left = note_main(player, meter, slot); left != 0; left &= left - 1) {
        const uint32_t s = (uint32_t)__builtin_ctzll(left);
        struct sim_bias_service *service = &batch->tally->service[s];
        const bool is_first = (clean >> s & 1) != 0;

        sim_batch_add_outage(&service->sums, meter->trigger[s], 1.0);
        service->first += is_first;
        service->early += is_first && is_early;
    }
}

/* Simulates and counts until the system is healthy for the first time. */
static void play_beginning(struct sim_bias_player *player, struct sim_bias_batch *batch,
                           struct sim_meter *meter)
{
    struct sim_run *run = &player->run;
    const double horizon_s = player->plan->horizon_s;
    uint32_t slot;
    double time_s;

    count_beginning(player, batch, meter, run->model->n_slots);
    while (!sim_run_is_healthy(run) && sim_world_next(run, &slot, &time_s)) {
        const double delay_s = fmin(time_s, horizon_s) - run->world->now_s;

        for (uint64_t left = meter->down; left != 0; left &= left - 1) {
            batch->tally->service[__builtin_ctzll(left)].sums.down_s += delay_s;
        }
        if (time_s >= horizon_s) {
            sim_world_advance(run, horizon_s);
            return;
        }
        fire(player, batch, slot, time_s);
        count_beginning(player, batch, meter, slot);
    }
}

static void play_year(struct sim_bias_player *player, struct sim_bias_batch *batch)
{
    struct sim_run *run = &player->run;
    const double horizon_s = player->plan->horizon_s;
    struct sim_meter meter = {0};
    uint32_t slot;
    double time_s;

    player->clean = ~UINT64_C(0);
    play_beginning(player, batch, &meter);
    while (sim_world_next(run, &slot, &time_s) && time_s < horizon_s) {
        play_event(player, batch, slot, time_s, EVERYTHING);
        note_main(player, &meter, slot);
        if (is_lost(run)) {
            return;
        }
    }
    if (sim_run_is_healthy(run) && run->stop.order != SIM_STOP_NOW) {
        pass_healthy(player, batch, horizon_s);
    }
}

void sim_bias_batch_play_new(struct sim_bias_player *player,
                             struct sim_bias_batch *batch, uint64_t n_visits)
{
    player->batch = batch;
    while (batch->n_visits < n_visits && player->run.stop.order == SIM_GO_ON) {
        start_history(player, batch);
        space_moments(player, batch, player->plan->horizon_s);
        play_year(player, batch);
        batch->is_left |= player->run.stop.order == SIM_STOP_NOW;
        batch->tally->time_s += player->plan->horizon_s;
        count_visit(player->plan, batch);
    }
}
