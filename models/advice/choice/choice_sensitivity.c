/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Moves each uncertain entry of the catalogue to the ends of its range, and looks for
 * one that changes the choice.
 *
 * The effect of the rate or the duration of a failure follows from the causes
 * (models/inputs/input_range.c). The shares of the causes are noisy, so a simulation
 * must confirm what they suggest. Probabilities and delays must be simulated. That
 * happens only where the causes that they act on are large enough to change the choice.
 * The delays are moved together, and bisected.
 *
 * An entry that hits all designs alike can change the choice too, because the rule is
 * about shares of the downtime. It is named only if no other entry does.
 */
#include "models/advice/choice/choice_sensitivity.h"

#include <math.h>
#include <string.h>

#include "models/analysis/cause_ranking.h"
#include "models/infra/infra.h"
#include "models/inputs/input_range.h"

#define ALIKE_FRAC   0.1 /* effects on two designs that differ by less are equal */
#define DELAY_FACTOR 3.0 /* by which all delays together may move a downtime */
#define MOST_TRIALS  10

#define OWN_CAUSES UINT64_MAX /* all that the design can change */
#define SPOT       (HA_FM_BIT(SPOT_EVICTION) | HA_FM_BIT(SPOT_WAVE))

/* The causes that a probability acts on. Two pods mostly fail together with its
 * square. */
static const struct chance {
    uint64_t causes;
    enum ha_param param;
    int power;
} chances[] = {{HA_FM_BIT(ZONE_MAJOR), HA_PARAM_ZONE_MAJOR_NODE_FRAC, 2},
               {HA_FM_BIT(ZONE_MINOR), HA_PARAM_ZONE_MINOR_NODE_FRAC, 2},
               {SPOT, HA_PARAM_NODE_SPOT_WAVE_NODE_FRAC, 2},
               {SPOT, HA_PARAM_NODE_SPOT_WAVE_SHARE, 1},
               {HA_FM_BIT(BAD_ROLLOUT), HA_PARAM_CHANGE_STOPPED_PROB, 2}};
#define N_CHANCES (sizeof(chances) / sizeof(*chances))

struct search {
    const struct ha_estimates *e;
    const struct ha_contest *contest;
    uint32_t chosen;
    struct ha_sensitivity found;
    double *factor;    /* of the downtime of each design */
    bool *is_rival;    /* the design may be chosen in the present trial */
    uint32_t named;    /* the design that try_rates has noted */
    uint32_t n_trials; /* so far */
};

static const struct ha_finding *finding_of(const struct ha_estimates *e,
                                           uint32_t design)
{
    return &e->row[e->design[design].row].finding;
}

/* Returns the design that wins with the present factors. */
static uint32_t winner(const struct search *s)
{
    return ha_winner_at(s->e, s->contest, s->chosen, s->factor);
}

static const struct ha_param_value *value_of(const struct search *s,
                                             enum ha_param param)
{
    return &finding_of(s->e, s->chosen)->target->design.catalog.value[param];
}

static const char *setting_of(const struct search *s, enum ha_param param, bool is_high)
{
    const struct ha_param_value *value = value_of(s, param);
    const char *unit = ha_param_unit(param);

    return sim_arena_printf(s->e->arena, "catalog.%s=%.6g%s", ha_param_key(param),
                            is_high ? value->hi : value->lo,
                            strcmp(unit, "prob") == 0     ? ""
                            : strncmp(unit, "1/", 2) == 0 ? "/y"
                                                          : unit);
}

static void note(struct search *s, enum ha_param param, bool is_high, uint32_t other)
{
    s->found = (struct ha_sensitivity){
        true, param, is_high, setting_of(s, param, is_high), s->e->design[other].name};
}

/* ---- rates and durations ---- */

/* Returns the share of its downtime that a design gains at an end of an entry. */
static double growth(const struct ha_input_range *range, enum ha_param param,
                     bool is_high)
{
    for (const struct ha_input *in = range->input; in < range->input + range->n; in++) {
        if (in->param == param) {
            return (is_high ? in->at_high_s : in->at_low_s) / range->downtime_s.value -
                   1;
        }
    }
    return 0;
}

/* Fills the factors. Where an effect is alike on a design and on the chosen one, the
 * noise of the two is left out. Returns the choice, and *moved_s, by which its
 * difference to the chosen design moves. */
static uint32_t choice_at_end(struct search *s, const struct ha_input_range *range,
                              enum ha_param param, bool is_high, double *moved_s)
{
    const struct ha_estimates *e = s->e;
    const double own_s = e->design[s->chosen].downtime_s.value *
                         growth(&range[s->chosen], param, is_high);

    for (uint32_t i = 0; i < e->n_designs; i++) {
        const double now_s = e->design[i].downtime_s.value;
        const double more_s = now_s * growth(&range[i], param, is_high);

        s->factor[i] = now_s > 0 && fabs(more_s - own_s) < ALIKE_FRAC * fabs(own_s)
                           ? 1 + own_s / now_s
                           : 1 + growth(&range[i], param, is_high);
    }
    const uint32_t other = winner(s);

    *moved_s = fabs(e->design[other].downtime_s.value * (s->factor[other] - 1) - own_s);
    *moved_s = *moved_s > ALIKE_FRAC / 2 * fabs(own_s) ? *moved_s : 0;
    return other;
}

/* Notes the entry that changes the choice and moves the difference most; else the one
 * with the largest effect. Returns true if it moves the difference. */
static bool try_rates(struct search *s, const struct ha_input_range *range)
{
    const struct ha_estimates *e = s->e;
    double most_s = -1;

    for (uint32_t k = 0; k < e->n_designs; k++) {
        const struct ha_input_range *own = &range[(s->chosen + k) % e->n_designs];

        for (uint32_t end = 0; end < 2 * own->n; end++) {
            const enum ha_param param = own->input[end / 2].param;
            double moved_s;
            const uint32_t other =
                choice_at_end(s, range, param, end % 2 == 0, &moved_s);

            if (other != s->chosen && moved_s > most_s) {
                note(s, param, end % 2 == 0, other);
                s->named = other;
                most_s = moved_s;
            }
        }
    }
    return most_s > 0;
}

/* ---- what must be simulated ---- */

static double share_of(const struct ha_estimates *e, uint32_t design, uint64_t causes)
{
    const struct sim_service_result *s = ha_focus(finding_of(e, design));
    double share = 0;

    for (const struct sim_cause_result *c = s->cause; c < s->cause + s->n_causes; c++) {
        if (causes == OWN_CAUSES
                ? !ha_cause_is_shared(c->name)
                : c->cause < HA_N_FMS && (causes >> c->cause & 1) != 0) {
            share += c->share.value;
        }
    }
    return share;
}

/* Returns the downtime that a design has in common with the chosen one, cause by cause,
 * among those that a design can change. A delay acts on it alike in both. */
static double common_s(const struct search *s, uint32_t design)
{
    const struct sim_service_result *own = ha_focus(finding_of(s->e, design));
    double sum_s = 0;

    for (uint32_t i = 0; i < own->n_causes; i++) {
        const char *name = own->cause[i].name;

        if (!ha_cause_is_shared(name)) {
            sum_s += fmin(ha_cause_s(finding_of(s->e, design), name),
                          ha_cause_s(finding_of(s->e, s->chosen), name));
        }
    }
    return sum_s;
}

/* The downtime of these causes changes in each design by a factor between 1 and `most`.
 * Marks the designs that could then be chosen, and returns false if there are none. */
static bool find_rivals(struct search *s, uint64_t causes, double most)
{
    const struct ha_estimates *e = s->e;
    bool has_rival = false;

    for (uint32_t rival = 0; rival < e->n_designs; rival++) {
        const double alike_s = causes == OWN_CAUSES ? common_s(s, rival) : 0;

        for (uint32_t i = 0; i < e->n_designs; i++) {
            const double least = alike_s / fmax(e->design[i].downtime_s.value, 1e-9);
            const double share =
                (i == rival) == (most < 1) ? share_of(e, i, causes) : fmin(least, 1);

            s->factor[i] = 1 + share * (most - 1);
        }
        s->is_rival[rival] = rival != s->chosen && winner(s) == rival;
        has_rival = has_rival || s->is_rival[rival];
    }
    return has_rival;
}

/* Fills the factors from the chosen design and its rivals with these settings. A
 * screening favours the rivals. Else a change that noise can explain counts as none. */
static void measure(struct search *s, struct ha_words settings, bool is_screening)
{
    const struct ha_estimates *e = s->e;
    struct ha_waypoints *all = e->all;
    const struct ha_candidate *chosen = &e->design[s->chosen];
    const double now_s = chosen->downtime_s.value;
    struct ha_waypoint *own = ha_waypoint_after(all, chosen->best, settings, NULL);
    const struct sim_estimate less_s =
        ha_waypoint_gain(all, chosen->best, own, now_s, HA_SCREENING);
    const double then_s =
        now_s - (less_s.low > 0 || less_s.high < 0 ? less_s.value : 0);

    for (uint32_t i = 0; i < e->n_designs; i++) {
        const struct ha_candidate *d = &e->design[i];
        double saved_s = now_s - d->downtime_s.value;

        if (s->is_rival[i]) {
            const struct sim_estimate gain = ha_waypoint_gain(
                all, own, ha_waypoint_after(all, d->best, settings, NULL), now_s,
                is_screening);

            if (gain.is_known &&
                (is_screening || saved_s < gain.low || saved_s > gain.high)) {
                saved_s = is_screening ? gain.high : gain.value;
            }
        }
        s->factor[i] = d->downtime_s.value > 0
                           ? fmax(then_s - saved_s, 0) / d->downtime_s.value
                           : 1;
    }
}

/* Returns the choice with these settings. */
static uint32_t simulate(struct search *s, struct ha_words settings)
{
    const struct ha_estimates *e = s->e;

    if (e->all->is_direct || s->n_trials++ >= MOST_TRIALS) {
        return s->chosen;
    }
    measure(s, settings, true);
    if (winner(s) == s->chosen) {
        return s->chosen;
    }
    measure(s, settings, false);
    return winner(s);
}

/* Keeps the doubt that try_rates has noted only if a simulation has the same result.
 * A run of fixed length simulates nothing beside its designs. */
static bool confirm_rate(struct search *s)
{
    const struct ha_estimates *e = s->e;

    s->is_rival[s->named] = true;
    if (e->all->is_direct ||
        simulate(s, (struct ha_words){1, &s->found.setting}) == s->named) {
        return true;
    }
    s->found = (struct ha_sensitivity){.changes = false};
    return false;
}

static bool has_end(const struct ha_param_value *value, bool is_high)
{
    return value->is_set && value->mid > 0 &&
           (is_high ? value->hi > value->mid : value->lo < value->mid);
}

static bool try_chance(struct search *s, const struct chance *c, bool is_high)
{
    const struct ha_param_value *value = value_of(s, c->param);

    if (!has_end(value, is_high) ||
        !find_rivals(s, c->causes,
                     pow((is_high ? value->hi : value->lo) / value->mid, c->power))) {
        return false;
    }
    const char *word = setting_of(s, c->param, is_high);
    const uint32_t other = simulate(s, (struct ha_words){1, &word});

    if (other != s->chosen) {
        note(s, c->param, is_high, other);
    }
    return other != s->chosen;
}

/* Tries the probabilities whose causes are the largest first; with `only_largest`, no
 * others. Returns true if one changes the choice. */
static bool try_chances(struct search *s, bool only_largest)
{
    const uint32_t chosen = s->chosen;
    double below = HUGE_VAL;

    do {
        double largest = 0;

        for (const struct chance *c = chances; c < chances + N_CHANCES; c++) {
            const double share = share_of(s->e, chosen, c->causes);

            largest = share < below ? fmax(largest, share) : largest;
        }
        for (const struct chance *c = chances; c < chances + N_CHANCES; c++) {
            if (share_of(s->e, chosen, c->causes) == largest &&
                (try_chance(s, c, true) || try_chance(s, c, false))) {
                return true;
            }
        }
        below = largest;
    } while (below > 0 && !only_largest);
    return false;
}

/* Is it no rate or duration of a failure, and none of the probabilities above? */
static bool is_delay(enum ha_param param)
{
    for (const struct ha_fm_row *row = ha_fm_row; row < ha_fm_row + HA_N_FMS; row++) {
        if (row->rate == param || (row->duration == param && row->cls == SIM_FAILURE)) {
            return false;
        }
    }
    for (const struct chance *c = chances; c < chances + N_CHANCES; c++) {
        if (c->param == param) {
            return false;
        }
    }
    return param != HA_PARAM_ZONE_ESCALATE_PROB;
}

/* A cached image shortens a repair, so its chance counts as a delay in reverse. */
static bool is_high_end(enum ha_param param, bool is_worse)
{
    return param == HA_PARAM_IMAGE_CACHED_PROB ? !is_worse : is_worse;
}

/* If entries together do not change the choice, none of them does. The recursion halves
 * their number. */
static bool bisect(struct search *s, const enum ha_param *param, uint32_t n,
                   bool is_worse)
{
    const struct ha_estimates *e = s->e;
    struct ha_words settings = {0, NULL};

    for (uint32_t i = 0; i < n; i++) {
        ha_words_add(&settings, e->arena,
                     setting_of(s, param[i], is_high_end(param[i], is_worse)));
    }
    const uint32_t other = n > 0 ? simulate(s, settings) : s->chosen;

    if (other == s->chosen) {
        return false;
    }
    if (n == 1) {
        note(s, *param, is_high_end(*param, is_worse), other);
    }
    return n == 1 || bisect(s, param, n / 2, is_worse) ||
           bisect(s, param + n / 2, n - n / 2, is_worse);
}

static bool try_delays(struct search *s, bool is_worse)
{
    enum ha_param param[HA_N_PARAMS];
    uint32_t n = 0;

    for (enum ha_param p = 0; p < HA_N_PARAMS; p++) {
        if (is_delay(p) && has_end(value_of(s, p), is_high_end(p, is_worse))) {
            param[n++] = p;
        }
    }
    return find_rivals(s, OWN_CAUSES, is_worse ? DELAY_FACTOR : 1 / DELAY_FACTOR) &&
           bisect(s, param, n, is_worse);
}

struct ha_sensitivity ha_suspect_sensitivity(const struct ha_choice *choice)
{
    const struct ha_estimates *e = choice->estimates;
    const uint32_t chosen = choice->design;

    if (e == NULL) {
        return (struct ha_sensitivity){.changes = false};
    }
    struct ha_input_range *range =
        sim_arena_calloc(e->arena, e->n_designs, sizeof(*range));
    struct search s = {
        .e = e,
        .contest = choice->contest,
        .chosen = chosen,
        .factor = sim_arena_calloc(e->arena, e->n_designs, sizeof(double)),
        .is_rival = sim_arena_calloc(e->arena, e->n_designs, sizeof(bool))};

    for (uint32_t i = 0; i < e->n_designs; i++) {
        ha_input_range(finding_of(e, i), &range[i]);
    }
    if (range[chosen].n == 0) {
        return s.found;
    }
    const bool is_found = try_rates(&s, range) && confirm_rate(&s);

    if (!try_chances(&s, is_found) && !is_found && !try_delays(&s, true)) {
        (void)try_delays(&s, false);
    }
    return s.found;
}
