/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A segment lasts from one failure to the next. One strategy is drawn for
 * the whole segment. If every event had its own bias, excursions with many harmless
 * events (a retry timer, restarts during a long node repair) would be useless: each
 * event multiplies the weight by the probability that nothing failed, and the product
 * goes to 0. Instead the weight is multiplied by the likelihood ratio against the
 * *mixture* of all strategies. This bounds the factor of a segment by 1 / odds of the
 * strategy without bias:
 *
 *     weight *= f / sum_k odds_k g_k  =  1 / sum_k odds_k exp(log_ratio_k)
 *
 * Several segments multiply these factors. So the plain strategy gets higher odds as
 * the weight grows (set_odds), and also after a stall, whose outage needs no failure.
 *
 * Strategies. Each strategy assumes how long the danger lasts, and wants an intensity
 * that makes a failure likely within that time. Scheduled timers show this time only
 * where a recovery is one timer. In a chain of short stages (detected, restarted,
 * ready, in the load balancer) only the first stage is scheduled. So some strategies
 * use the time until all is healthy that was learned for the group of the last
 * failure.
 *
 * Source: Hesterberg, Technometrics 37, 1995 (defensive mixtures).
 */
#include <math.h>

#include "sim/biased/biased_internal.h"

#include "sim/core/poison.h"

#define EARLY       6.0  /* SIM_BIAS_EARLY: the usual time divided by this */
#define LONG_REPAIR 3.0  /* SIM_BIAS_USUAL: at least the last recovery over this */
#define MOST_GROWTH 10.0 /* of a weight by segments, since it was lowest */
#define STALLED     0.9  /* least odds of the plain strategy after a stall */

/* The part of strategy k in the mixture. This runs at most events, and the ratio is
 * exactly 1 for the plain strategy and for those that raise no hazard. */
static double part_of(const struct sim_bias_path *path, int k)
{
    if (path->odds[k] == 0.0 || path->log_ratio[k] == 0.0) {
        return path->odds[k];
    }
    return path->odds[k] * exp(path->log_ratio[k]);
}

double sim_bias_weight(const struct sim_bias_path *path)
{
    if (!path->is_biased) {
        return path->weight;
    }
    double mixture = 0.0;

    for (int k = 0; k < SIM_BIAS_STRATEGIES; k++) {
        mixture += part_of(path, k);
    }
    return path->weight / mixture;
}

/* Keeps the posterior odds of the strategies in the open segment, for learning. */
static void keep_credit(struct sim_bias_path *path)
{
    double mixture = 0.0;

    if (path->n_steps == 0 || path->n_steps > SIM_BIAS_TRACE) {
        /* An outage by the failure that closed the segment, or too many failures. */
        return;
    }
    double *credit = path->step[path->n_steps - 1].credit;
    for (int k = 0; k < SIM_BIAS_STRATEGIES; k++) {
        credit[k] = part_of(path, k);
        mixture += credit[k];
    }
    for (int k = 0; k < SIM_BIAS_STRATEGIES; k++) {
        credit[k] /= mixture;
    }
}

void sim_bias_segment_close(struct sim_bias_path *path)
{
    keep_credit(path);
    path->weight = sim_bias_weight(path);
    for (int k = 0; k < SIM_BIAS_STRATEGIES; k++) {
        path->log_ratio[k] = 0.0;
    }
}

double sim_bias_last_recovery_s(const struct sim_bias_player *player)
{
    const struct sim_run *run = &player->run;
    double last_s = run->world->now_s;

    for (uint32_t i = 0; i < player->plan->n_recoveries; i++) {
        const double at_s = sim_timer_time(run, player->plan->recovery_slot[i]);
        last_s = at_s > last_s ? at_s : last_s; /* not armed: NaN */
    }
    return last_s - run->world->now_s;
}

static uint32_t draw_strategy(const double *odds, double u)
{
    uint32_t k = 0;

    for (; k + 1 < SIM_BIAS_STRATEGIES; k++) {
        u -= odds[k];
        if (u < 0.0) {
            break;
        }
    }
    return k;
}

/* The intensity that makes a failure likely within time_s; 0: no bias. */
static double within(const struct sim_bias_plan *plan, double time_s)
{
    return time_s > 0.0 ? plan->mass / time_s : 0.0;
}

double sim_bias_growth(struct sim_bias_path *path)
{
    path->lowest = fmin(path->lowest, path->weight);
    return path->weight / path->lowest;
}

/* The odds of the plan, with more for the plain strategy where the bias is a risk. */
static void set_odds(const struct sim_bias_plan *plan, struct sim_bias_path *path)
{
    const double *odds = plan->odds[path->group];
    const bool is_stalled = plan->trait[path->first] == SIM_BIAS_STALLING;
    const double least = fmin(
        fmax(sim_bias_growth(path) / MOST_GROWTH, is_stalled ? STALLED : 0.0), 1.0);
    const double plain = odds[SIM_BIAS_PLAIN];
    const double rest = least > plain ? (1.0 - least) / (1.0 - plain) : 1.0;

    for (int k = 0; k < SIM_BIAS_STRATEGIES; k++) {
        path->odds[k] = k == SIM_BIAS_PLAIN ? fmax(plain, least) : rest * odds[k];
    }
}

void sim_bias_segment_open(struct sim_bias_player *player)
{
    const struct sim_bias_plan *plan = player->plan;
    struct sim_bias_path *path = &player->path;

    for (int k = 0; k < SIM_BIAS_STRATEGIES; k++) {
        path->log_ratio[k] = 0.0;
        path->intensity[k] = 0.0;
    }
    player->clocks.is_current = false; /* the intensities are new */
    set_odds(plan, path);
    path->strategy =
        draw_strategy(path->odds, sim_draw_uniform(sim_world_draw(&player->run)));
    const double last_s = sim_bias_last_recovery_s(player);
    const double learned_s = plan->healthy_in_s[path->group];
    const double usual_s = learned_s > 0.0 ? learned_s : last_s;

    path->opened_s = player->run.world->now_s;
    path->patience_s = usual_s > 0.0 ? fmax(last_s, usual_s) : HUGE_VAL;
    path->intensity[SIM_BIAS_LAST_RECOVERY] = within(plan, last_s);
    path->intensity[SIM_BIAS_USUAL] = within(plan, fmax(usual_s, last_s / LONG_REPAIR));
    path->intensity[SIM_BIAS_EARLY] = within(plan, usual_s / EARLY);
}

void sim_bias_note_failure(struct sim_bias_player *player, uint32_t ix, double at_s)
{
    const struct sim_bias_plan *plan = player->plan;
    struct sim_bias_path *path = &player->path;

    path->group = ix == UINT32_MAX ? plan->n_groups : plan->clock_group[ix];
    if (path->n_steps < SIM_BIAS_TRACE) {
        path->step[path->n_steps] = (struct sim_bias_step){
            .at_s = at_s, .score = path->score[plan->focus], .group = path->group};
    }
    path->n_steps++;
}
