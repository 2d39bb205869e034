/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How much more downtime each row has than the winner, and how much less than today. */
#include <math.h>

#include "models/advice/decision/decision_internal.h"

/* The difference that the advice went by, where two rows have one. */
static void find_difference(const struct ha_decision *d, struct ha_advice_row *row)
{
    const struct ha_advice_row *chosen = &d->row[d->chosen];
    const double year_s = row->finding.result->year_s;
    const bool is_start = row == &d->row[d->start];
    /* No pair is spent on a design that a proposal has replaced. */
    const bool is_out = row->is_replaced || (chosen->is_proposed && row->lacks_loss);
    const struct sim_estimate of_totals =
        ha_estimate_less(row->downtime_s, chosen->downtime_s);
    struct sim_estimate more = {.is_known = false};

    ha_compare(&chosen->finding, &row->finding, &row->against);
    if (is_start) {
        more = ha_path_gain(&d->path);
    } else if (d->path.all->runner.policy.budget != NULL && !d->wishes.is_quick &&
               row->written != d->start && (row->is_aside || row->is_proposed)) {
        /* It has lost, and has a study of its own, so a pair would add little. */
        more = ha_gain_between(row->run, chosen->run);
        more = more.is_known ? more : of_totals;
    } else if (!d->is_direct && row->waypoint->lint.design != NULL && !is_out &&
               row->downtime_s.value < FAR_APART * chosen->downtime_s.value) {
        /* The lead over the design that is given up has decided the choice. */
        more = ha_waypoint_gain(d->path.all, row->waypoint, chosen->waypoint,
                                chosen->downtime_s.value,
                                row->written == d->start ? HA_SHARP : HA_SCREENING);
    }
    if (more.is_known) {
        more = ha_estimate_spanning(more, of_totals.value);
    }
    if (of_totals.is_known &&
        (more.is_known ? ha_half_width(of_totals) < ha_half_width(more) : is_out)) {
        more = of_totals;
    }
    if (more.is_known) {
        row->against.difference = ha_scaled(more, 1 / year_s);
        row->against.verdict = ha_verdict_of(more);
    }
}

static struct sim_estimate above_chosen_s(const struct ha_decision *d,
                                          const struct ha_advice_row *row)
{
    return row == &d->row[d->chosen]
               ? sim_estimate_exact(0)
               : ha_downtime_s(row->finding.result, row->against.difference);
}

/* Adds up the differences from the start to each design that they lead to. */
static void follow_differences(const struct ha_decision *d,
                               const struct ha_comparison *c,
                               struct sim_estimate *saved_s)
{
    saved_s[d->start_design] = sim_estimate_exact(0);
    for (uint32_t turn = 0; turn < c->n * c->n_differences; turn++) {
        const struct ha_difference *pair = &c->difference[turn % c->n_differences];
        const struct sim_estimate more_s =
            ha_downtime_s(c->finding[pair->a].result, pair->found.difference);

        if (saved_s[pair->a].is_known && !saved_s[pair->b].is_known) {
            saved_s[pair->b] = ha_estimate_less(saved_s[pair->a], more_s);
        } else if (saved_s[pair->b].is_known && !saved_s[pair->a].is_known) {
            saved_s[pair->a] = ha_estimate_plus(saved_s[pair->b], more_s);
        }
    }
}

/* Narrows the savings of the designs as written by the differences of their
 * comparison. */
static void pair_savings(const struct ha_decision *d, struct ha_advice_row *rows,
                         const struct ha_comparison *c)
{
    const struct ha_advice_row *start = &d->row[d->start];
    struct sim_estimate paired_s[HA_MOST_DESIGNS + 1] = {{.is_known = false}};

    follow_differences(d, c, paired_s);
    for (uint32_t i = 0; i < d->n_compared; i++) {
        struct ha_advice_row *row = &rows[d->row[d->design[i].row].written];

        if (paired_s[i].is_known &&
            (!row->saved_s.is_known ||
             ha_half_width(paired_s[i]) <= ha_half_width(row->saved_s))) {
            row->saved_s = ha_estimate_spanning(paired_s[i], start->downtime_s.value -
                                                                 row->downtime_s.value);
        }
    }
}

void ha_compare_rows(const struct ha_decision *d, struct ha_advice_row *rows,
                     const struct ha_comparison *c)
{
    for (uint32_t i = 0; i < d->n; i++) {
        if (i != d->chosen) {
            find_difference(d, &rows[i]);
        }
    }
    for (struct ha_advice_row *row = rows; row < rows + d->n; row++) {
        row->saved_s = ha_estimate_less(above_chosen_s(d, &d->row[d->start]),
                                        above_chosen_s(d, row));
        if (row->saved_s.is_known && row->downtime_s.is_known) {
            row->saved_s =
                ha_estimate_spanning(row->saved_s, d->row[d->start].downtime_s.value -
                                                       row->downtime_s.value);
        }
    }
    if (c != NULL) {
        pair_savings(d, rows, c);
    }
}
