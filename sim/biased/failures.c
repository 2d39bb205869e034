/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Draws the next failure: which failure timer fires, and when. Updates the likelihood
 * ratios of all strategies.
 *
 * Window. The armed failure timers are collected for a window that ends at the next
 * event of any other kind. Within it no rate is changed by the model. Let h_i be the
 * mean hazard of timer i in the window, c_k the intensity (failures per second) that
 * strategy k wants, and s_i the share of timer i in it. Timer i then runs at max(h_i,
 * c_k s_i): a hazard is raised, never lowered, and stays as it is where failures are
 * frequent enough. When the distribution is not exponential, its hazard is multiplied
 * by the constant factor max(h_i, c_k s_i) / h_i. So the shape of the distribution
 * stays, and only its cumulative hazard H_i is needed.
 *
 * Shares. One part is balanced: evenly over the failure groups, and inside a group by
 * hazard. This is safe for unbalanced systems. The rest, if anything was learned, goes
 * to the failures that preceded outages in the pilot, and to those known to lead to an
 * outage.
 *
 * The next failure. All timers together are one Poisson process with sum_i max(h_i,
 * c_k s_i) w expected points in a window of length w. The distances between its points
 * are drawn from the unit exponential distribution. Each point belongs to timer i in
 * proportion to its expected number, at a uniform place in it (superposition and
 * marking, Kingman, "Poisson Processes", ch. 2 and 5). The earliest point is the next
 * failure. So a window without failure costs one draw and no inverse.
 *
 * The likelihood ratios: ln(g_k/f) = - sum_i (factor_ki - 1) dH_i over time, + ln
 * factor_ki at the failure of timer i. Over a whole window the sum is (sum of raised
 * hazards - sum of original hazards) w.
 *
 * The strategy of a segment sets the intensities (sim/biased/segments.c).
 *
 * Patience. Sometimes the danger lasts much longer: a drain that usually takes minutes
 * is refused for an hour. At the intensity for minutes, an hour without failure is so
 * improbable that the few excursions which get there have huge weights. So when a
 * segment lasts longer than expected, its intensities fall to LATE_MASS / (time since
 * it began). Then every doubling of the time is equally likely to see the next failure.
 * A window ends at each doubling, because one long wait may hold many of them.
 *
 * All intensities depend on the past alone, so the likelihood ratio is a martingale,
 * and scores may be weighted at any event (sim_bias_weight).
 *
 * Sources: Shahabuddin, Management Science 40, 1994 (balanced failure biasing);
 * Nicola, Shahabuddin, Nakayama, IEEE Trans. Reliability 50, 2001.
 */
#include <math.h>
#include <string.h>

#include "sim/biased/biased_internal.h"

#include "sim/core/poison.h"

#define NO_WINDOW_S 3600.0 /* length of a window when nothing is scheduled */
#define MOST_MASS   40.0   /* most expected failures of one timer in a window */
#define BALANCED    0.3    /* part of the shares that is always balanced */
#define NEARLY      0.99   /* of the patience: it is over, whatever the rounding */
#define LATE_MASS   0.35   /* expected failures while a late segment doubles its age */

static double raise_to(double hazard, double wanted)
{
    return wanted > hazard ? wanted : hazard;
}

static double raised_hazard(const struct sim_bias_clocks *clocks,
                            const struct sim_bias_path *path, int k, uint32_t i)
{
    if (k == SIM_BIAS_PLAIN) {
        return clocks->hazard[i];
    }
    return raise_to(clocks->hazard[i], path->intensity[k] * clocks->share[i]);
}

/* ---- Windows --------------------------------------------------------------------- */

/* Cumulative hazard at at_s. The end of one window is the start of the next, so the
 * last result is kept. */
static double cumulative(struct sim_bias_memo *memo, const struct sim_dist *dist,
                         const struct sim_timer *timer, double at_s)
{
    if (memo->at_s != at_s || memo->armed_at_s != timer->armed_at_s ||
        memo->dist != timer->dist) {
        *memo = (struct sim_bias_memo){
            .armed_at_s = timer->armed_at_s,
            .at_s = at_s,
            .hazard = sim_dist_cumulative_hazard(dist, at_s - timer->armed_at_s),
            .dist = timer->dist,
        };
    }
    return memo->hazard;
}

/* Mean hazard of failure timer c in the window, for any distribution. */
static double general_hazard(struct sim_bias_player *player, uint32_t c)
{
    const struct sim_run *run = &player->run;
    const struct sim_timer *timer = &run->timer[player->plan->clock_slot[c]];
    const struct sim_dist *dist = &run->model->dist[timer->dist];
    const double now_s = run->world->now_s;
    const double window_s = player->clocks.window_s;
    struct sim_bias_memo *memo = &player->clocks.memo[c];
    const double begin = cumulative(memo, dist, timer, now_s);
    const double end = cumulative(memo, dist, timer, now_s + window_s);

    return (end - begin) / window_s;
}

/* Collects the armed failure timers that have a hazard. */
static void collect(struct sim_bias_player *player)
{
    const struct sim_bias_plan *plan = player->plan;
    const struct sim_run *run = &player->run;
    struct sim_bias_clocks *clocks = &player->clocks;
    uint32_t i = 0;

    clocks->n_general = 0;
    for (uint32_t c = 0; c < plan->n_clocks; c++) {
        const uint32_t slot = plan->clock_slot[c];
        if (!sim_timer_is_armed(run, slot) || sim_bias_is_muted(plan, c)) {
            continue;
        }
        const struct sim_timer *timer = &run->timer[slot];
        double hazard = timer->rate_per_s;
        clocks->is_general[i] = false;
        if (timer->dist != SIM_LAW_RATE) {
            if (!plan->dist_hazard[timer->dist]) {
                continue;
            }
            hazard = plan->dist_rate[timer->dist];
            if (!(hazard > 0.0)) {
                hazard = general_hazard(player, c);
                clocks->is_general[i] = true;
                clocks->n_general++;
            }
        }
        clocks->ix[i] = c;
        clocks->hazard[i] = hazard;
        i++;
    }
    clocks->n = i;
}

/* Shortens the window when a timer is almost certain to fire in it (its hazard may be
 * infinite at the end), so that its cumulative hazard stays below MOST_MASS. True:
 * collect the timers again. */
static bool shorten(struct sim_bias_player *player)
{
    const struct sim_run *run = &player->run;
    struct sim_bias_clocks *clocks = &player->clocks;
    const double window_s = clocks->window_s;

    for (uint32_t i = 0; i < clocks->n; i++) {
        if (!clocks->is_general[i] || clocks->hazard[i] * window_s <= MOST_MASS) {
            continue;
        }
        const uint32_t slot = player->plan->clock_slot[clocks->ix[i]];
        const struct sim_timer *timer = &run->timer[slot];
        const struct sim_dist *dist = &run->model->dist[timer->dist];
        const double age_s = run->world->now_s - timer->armed_at_s;
        const double h = sim_dist_cumulative_hazard(dist, age_s) + 0.5 * MOST_MASS;
        const double until_s = sim_dist_cumulative_hazard_inverse(dist, h) - age_s;
        if (until_s > 0.0 && until_s < clocks->window_s) {
            clocks->window_s = until_s;
        }
    }
    return clocks->window_s < window_s;
}

static bool is_useful(const uint64_t *useful, uint32_t c)
{
    return useful != NULL && (useful[c / 64] >> (c % 64) & 1) != 0;
}

/* Sums over the collected timers, from which shares are computed. */
struct sums {
    double rate[SIM_BIAS_GROUPS]; /* hazard by group */
    /* Hazard by group, only of timers that lead to an outage. */
    double useful[SIM_BIAS_GROUPS];
    uint32_t n_groups;
    uint32_t n_useful; /* groups with timers that lead to an outage */
    uint32_t detour;   /* a group whose timers all count as such, or UINT32_MAX */
    double learned;
};

static void sum_up(const struct sim_bias_player *player, struct sums *sums)
{
    const struct sim_bias_clocks *clocks = &player->clocks;
    const uint64_t *useful = player->path.useful;

    for (uint32_t i = 0; i < clocks->n; i++) {
        const uint32_t c = clocks->ix[i];
        const uint32_t g = player->plan->clock_group[c];
        const double h = clocks->hazard[i];
        sums->learned += player->plan->clock_share[c];
        sums->n_groups += sums->rate[g] == 0.0 && h > 0.0;
        sums->rate[g] += h;
        if (is_useful(useful, c)) {
            sums->n_useful += sums->useful[g] == 0.0 && h > 0.0;
            sums->useful[g] += h;
        }
    }
}

/* The shortest way to an outage need not be the likeliest: three more failures of a bad
 * kind of part may come sooner than two of a good kind. Parts that stand in for each
 * other are alike. So more failures like the first one are always tried. */
static void add_detour(struct sums *sums, uint32_t first)
{
    if (sums->n_useful > 0 && first < SIM_BIAS_GROUPS && sums->rate[first] > 0.0 &&
        sums->useful[first] == 0.0) {
        sums->detour = first;
        sums->useful[first] = sums->rate[first];
        sums->n_useful++;
    }
}

static void share_out(struct sim_bias_player *player)
{
    struct sim_bias_clocks *clocks = &player->clocks;
    const uint64_t *useful = player->path.useful;
    struct sums sums = {.detour = UINT32_MAX};

    sum_up(player, &sums);
    add_detour(&sums, player->path.first);
    const int n_learned = (sums.learned > 0.0) + (sums.n_useful > 0);
    const double balanced = n_learned > 0 ? BALANCED : 1.0;
    const double part = n_learned > 0 ? (1.0 - BALANCED) / n_learned : 0.0;
    for (uint32_t i = 0; i < clocks->n; i++) {
        const uint32_t c = clocks->ix[i];
        const uint32_t g = player->plan->clock_group[c];
        const double h = clocks->hazard[i];
        clocks->share[i] =
            h > 0.0 ? balanced * h / (sums.rate[g] * sums.n_groups) : 0.0;
        if (sums.learned > 0.0) {
            clocks->share[i] += part * player->plan->clock_share[c] / sums.learned;
        }
        if (h > 0.0 && (g == sums.detour || is_useful(useful, c))) {
            clocks->share[i] += part * h / (sums.useful[g] * sums.n_useful);
        }
    }
}

/* Total hazard of the collected timers under strategy k. */
static double sum_raised(const struct sim_bias_clocks *clocks,
                         const struct sim_bias_path *path, int k)
{
    double sum = 0.0;

    for (uint32_t i = 0; i < clocks->n; i++) {
        sum += raised_hazard(clocks, path, k, i);
    }
    return sum;
}

/* The total hazards of all strategies. In one loop, no sum waits for another. */
static void sum_all_raised(struct sim_bias_clocks *clocks,
                           const struct sim_bias_path *path)
{
    double sum[SIM_BIAS_STRATEGIES] = {0};

    for (uint32_t i = 0; i < clocks->n; i++) {
        for (int k = 0; k < SIM_BIAS_STRATEGIES; k++) {
            sum[k] += raised_hazard(clocks, path, k, i);
        }
    }
    memcpy(clocks->raised, sum, sizeof sum);
}

/* Lowers the intensities when the segment has lasted longer than expected. */
static void be_patient(struct sim_bias_player *player)
{
    struct sim_bias_path *path = &player->path;

    if (player->run.world->now_s - path->opened_s < NEARLY * path->patience_s) {
        return;
    }
    const double late = LATE_MASS / path->patience_s;
    path->patience_s *= 2.0;
    for (int k = SIM_BIAS_LAST_RECOVERY; k < SIM_BIAS_STRATEGIES; k++) {
        path->intensity[k] = fmin(path->intensity[k], late);
    }
    player->clocks.is_current = false;
}

/* Most events touch no failure timer. Then only the window is new, and with it the
 * strategy that aims at the next event. */
void sim_bias_survey(struct sim_bias_player *player, double window_s)
{
    struct sim_bias_clocks *clocks = &player->clocks;
    struct sim_bias_path *path = &player->path;

    be_patient(player);
    const bool is_current = clocks->is_current && clocks->n_general == 0;
    const double patient_s =
        path->opened_s + path->patience_s - player->run.world->now_s;

    clocks->window_s = fmin(isfinite(window_s) ? window_s : NO_WINDOW_S,
                            patient_s > 0.0 ? patient_s : HUGE_VAL);
    const bool aims_at_event =
        path->odds[SIM_BIAS_NEXT_EVENT] > 0.0 && isfinite(window_s);

    path->intensity[SIM_BIAS_NEXT_EVENT] =
        aims_at_event ? player->plan->mass / window_s : 0.0;
    if (is_current) {
        clocks->raised[SIM_BIAS_NEXT_EVENT] =
            aims_at_event ? sum_raised(clocks, path, SIM_BIAS_NEXT_EVENT)
                          : clocks->raised[SIM_BIAS_PLAIN];
        return;
    }
    do {
        collect(player);
    } while (clocks->n_general > 0 && shorten(player));
    share_out(player);
    sum_all_raised(clocks, path);
    clocks->is_current = true;
}

/* ---- The next failure --------------------------------------------------------------
 */

static uint32_t pick_clock(const struct sim_bias_clocks *clocks,
                           const struct sim_bias_path *path, int k, double u)
{
    uint32_t last = UINT32_MAX;

    u *= clocks->raised[k];
    for (uint32_t i = 0; i < clocks->n; i++) {
        const double rate = raised_hazard(clocks, path, k, i);
        if (rate > 0.0) {
            last = i;
            u -= rate;
            if (u < 0.0) {
                break;
            }
        }
    }
    return last;
}

/* The time at which timer i has used the part v of its cumulative hazard in the
 * window. */
static double delay_of(const struct sim_bias_player *player, uint32_t i, double v)
{
    const struct sim_run *run = &player->run;
    const struct sim_bias_clocks *clocks = &player->clocks;

    if (!clocks->is_general[i]) {
        return v * clocks->window_s;
    }
    const uint32_t slot = player->plan->clock_slot[clocks->ix[i]];
    const struct sim_timer *timer = &run->timer[slot];
    const struct sim_dist *dist = &run->model->dist[timer->dist];
    const double age_s = run->world->now_s - timer->armed_at_s;
    const double h = sim_dist_cumulative_hazard(dist, age_s) +
                     v * clocks->hazard[i] * clocks->window_s;
    const double delay_s = sim_dist_cumulative_hazard_inverse(dist, h) - age_s;

    return fmin(fmax(0.0, delay_s), clocks->window_s);
}

/* The same by one draw for each timer: quicker when many points are expected. */
static uint32_t first_of_all(struct sim_bias_player *player, double *delay_s)
{
    const struct sim_bias_clocks *clocks = &player->clocks;
    const struct sim_bias_path *path = &player->path;
    uint32_t first = UINT32_MAX;

    for (uint32_t i = 0; i < clocks->n; i++) {
        const double mass =
            raised_hazard(clocks, path, (int)path->strategy, i) * clocks->window_s;
        const double at =
            mass > 0.0 ? sim_draw_exp(sim_world_draw(&player->run)) : HUGE_VAL;
        const double at_s = at < mass ? delay_of(player, i, at / mass) : HUGE_VAL;
        if (at_s < *delay_s) {
            *delay_s = at_s;
            first = i;
        }
    }
    return first;
}

uint32_t sim_bias_next_failure(struct sim_bias_player *player, double *delay_s)
{
    const struct sim_bias_clocks *clocks = &player->clocks;
    const struct sim_bias_path *path = &player->path;
    struct sim_run *run = &player->run;
    const int k = (int)path->strategy;
    const double mass = clocks->raised[k] * clocks->window_s;
    uint32_t first = UINT32_MAX;

    *delay_s = HUGE_VAL;
    if (clocks->n_general > 0 && mass > clocks->n) {
        return first_of_all(player, delay_s);
    }
    double at = sim_draw_exp(sim_world_draw(run));
    while (at < mass) {
        const uint32_t i =
            pick_clock(clocks, path, k, sim_draw_uniform(sim_world_draw(run)));
        /* All hazards are constant: no inverse is needed. */
        if (clocks->n_general == 0) {
            *delay_s = at / clocks->raised[k];
            return i;
        }
        const double at_s = delay_of(player, i, sim_draw_uniform(sim_world_draw(run)));
        if (at_s < *delay_s) {
            *delay_s = at_s;
            first = i;
        }
        at += sim_draw_exp(sim_world_draw(run));
    }
    return first;
}

/* ---- Likelihood ratios ----------------------------------------------------------- */

/* Updates the ratios for a part of the window, timer by timer. */
static void account_part(struct sim_bias_player *player, double delay_s)
{
    const struct sim_bias_clocks *clocks = &player->clocks;
    struct sim_bias_path *path = &player->path;
    const double now_s = player->run.world->now_s;

    for (uint32_t i = 0; i < clocks->n; i++) {
        double hazard = clocks->hazard[i] * delay_s;
        if (!(clocks->hazard[i] > 0.0)) {
            continue;
        }
        if (clocks->is_general[i]) {
            const uint32_t slot = player->plan->clock_slot[clocks->ix[i]];
            hazard =
                sim_timer_hazard_between(&player->run, slot, now_s, now_s + delay_s);
        }
        const double per = hazard / clocks->hazard[i];
        for (int k = 1; k < SIM_BIAS_STRATEGIES; k++) {
            const double wanted = path->intensity[k] * clocks->share[i];
            path->log_ratio[k] -= fmax(0.0, wanted - clocks->hazard[i]) * per;
        }
    }
}

void sim_bias_account(struct sim_bias_player *player, double delay_s, uint32_t index)
{
    const struct sim_bias_clocks *clocks = &player->clocks;
    struct sim_bias_path *path = &player->path;

    if (clocks->n_general > 0 && delay_s < clocks->window_s) {
        account_part(player, delay_s);
    } else {
        for (int k = 1; k < SIM_BIAS_STRATEGIES; k++) {
            path->log_ratio[k] -=
                (clocks->raised[k] - clocks->raised[SIM_BIAS_PLAIN]) * delay_s;
        }
    }
    for (int k = 1; index != UINT32_MAX && k < SIM_BIAS_STRATEGIES; k++) {
        path->log_ratio[k] +=
            log(raised_hazard(clocks, path, k, index) / clocks->hazard[index]);
    }
}
