/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Decides which printed figures differ only by noise, and finds such rows.
 *
 * A reader takes "49, 50 and 48 min" for a ranking. So the text and the slides print
 * one figure for such rows, while the JSON keeps each row's own. They also get one
 * verdict on the SLO, or chance would decide which of them is worth its price.
 *
 * A row follows the current design if it can, else the recommended one, and else the
 * cheapest. It never follows a row that follows another, so errors do not add up.
 */
#include <gsl/gsl_sort_double.h>
#include <math.h>

#include "models/advice/estimates/estimates_internal.h"
#include "models/analysis/fitted_totals.h"
#include "sim/check.h"

/* A difference with a wider margin, as a share of the downtime, may well be real. */
#define VAGUE_FRAC 0.1
/* A share of good periods with a wider margin is vague. */
#define VAGUE_SHARE 0.02

/* This one rule serves the downtimes, the drills and the losses of the quorum. A
 * statistically significant difference is hidden only below `shown_frac`, and any other
 * below `noise_frac`. The median of a drill has no interval, but those of two equal
 * drills differ by about a tenth. */
bool ha_reads_alike(enum ha_printed kind, struct sim_estimate more)
{
    static const struct {
        double shown_frac, noise_frac;
    } most[] = {[HA_PRINTED_DOWNTIME] = {HA_SMALL_FRAC, HA_WORTH_FRAC},
                [HA_PRINTED_FREQUENCY] = {0, INFINITY},
                [HA_PRINTED_LENGTH] = {0.1, 0.1}};
    const bool is_shown = more.low > 0 || more.high < 0;
    const double most_frac = is_shown ? most[kind].shown_frac : most[kind].noise_frac;

    return more.is_known && fabs(more.value) < most_frac;
}

bool ha_is_named_file(const struct ha_advice_row *row)
{
    return row->origin == HA_ORIGIN_NAMED_FILE && row->version == HA_AS_WRITTEN;
}

bool ha_gives_exit_code(const struct ha_advice_row *row)
{
    return row->version == HA_AS_WRITTEN && row->origin != HA_ORIGIN_PROPOSED;
}

/* The exit code rests on the designs as they are written, so those keep the verdict of
 * their own study. Among several rows with one downtime, some two shares often differ
 * significantly by chance. So with one verdict, it is enough that the intervals
 * overlap. */
static bool may_share_verdict(const struct ha_advice_row *row,
                              const struct ha_advice_row *other, double margin_frac)
{
    const struct sim_estimate more = ha_estimate_less(row->met_share, other->met_share);
    const bool is_noise = ha_verdict_of(more) == SIM_VERDICT_NONE_SHOWN;

    if (row->studied_verdict == other->studied_verdict) {
        return is_noise ||
               (more.is_known && row->met_share.low <= other->met_share.high &&
                other->met_share.low <= row->met_share.high);
    }
    return is_noise && !ha_gives_exit_code(row) && margin_frac < VAGUE_FRAC &&
           (row->studied_verdict == HA_SLO_OPEN ||
            other->studied_verdict == HA_SLO_OPEN);
}

static bool is_like(const struct ha_advice_row *row, const struct ha_advice_row *other,
                    bool has_slo)
{
    const struct sim_estimate gain =
        ha_scaled(ha_row_gain(other, row), 1 / other->downtime_s.value);

    return ha_reads_alike(HA_PRINTED_DOWNTIME, gain) &&
           (!has_slo || may_share_verdict(row, other, ha_half_width(gain)));
}

/* Does the table print a simulated figure for row i? */
static bool has_figure(const struct ha_advice_row *row, uint32_t n, uint32_t i,
                       uint32_t start)
{
    const bool is_last = i + 1 == n || row[i + 1].written != row[i].written;
    const bool is_listed = row[i].written == start || ha_is_named_file(&row[i]) ||
                           (is_last && row[i].standing != HA_REPLACED);
    const bool has_interval =
        row[i].downtime_s.low > 0 && row[i].downtime_s.low < row[i].downtime_s.high;

    return is_listed && has_interval && !row[i].is_unreliable &&
           row[i].finding.target->has_design;
}

/* Does the table print the own figure of row i? */
static bool leads(const struct ha_advice_row *row, uint32_t n, uint32_t i,
                  uint32_t start)
{
    return has_figure(row, n, i, start) && row[i].like == NULL;
}

/* Near the SLO, the widths of the intervals decide which rows get a verdict. A row
 * could then pass beside an undecided one with better figures. So both are undecided. A
 * verdict that gives the exit code must stay, and is extended to a row that deserves it
 * more. */
void ha_share_verdict(struct ha_advice_row *decided, struct ha_advice_row *open)
{
    if (decided->studied_verdict == HA_SLO_OPEN ||
        open->studied_verdict != HA_SLO_OPEN) {
        return;
    }
    const bool is_met = decided->studied_verdict == HA_SLO_MET;
    const struct ha_advice_row *higher = is_met ? decided : open;
    const struct ha_advice_row *lower = is_met ? open : decided;
    const struct sim_estimate lead =
        ha_estimate_less(higher->met_share, lower->met_share);

    /* The figures justify the two verdicts. */
    if (lead.low > 0 ||
        higher->downtime_s.value < (1 - HA_WORTH_FRAC) * lower->downtime_s.value) {
        return;
    }
    /* A vague row says nothing about a sharp one. */
    if (ha_half_width(open->met_share) > VAGUE_SHARE) {
        return;
    }
    if (!ha_gives_exit_code(decided)) {
        decided->studied_verdict = HA_SLO_OPEN;
    } else if (!ha_gives_exit_code(open) && lead.value <= 0) {
        open->studied_verdict = decided->studied_verdict;
    }
}

void ha_find_alike(struct ha_advice_row *row, uint32_t n, uint32_t start,
                   uint32_t chosen, bool has_slo)
{
    double rank[HA_MOST_FITTED];
    size_t order[HA_MOST_FITTED];

    SIM_CHECK(n <= HA_MOST_FITTED && start < n && chosen < n);
    for (uint32_t i = 0; i < n; i++) {
        rank[i] = row[i].usd_month;
        row[i].like = NULL;
    }
    rank[chosen] = -1;
    rank[start] = -2;
    gsl_sort_smallest_index(order, n, rank, 1, n);
    for (const size_t *i = order; i < order + n; i++) {
        for (const size_t *k = order; k < i && row[*i].like == NULL; k++) {
            if (has_figure(row, n, (uint32_t)*i, start) &&
                leads(row, n, (uint32_t)*k, start) &&
                is_like(&row[*i], &row[*k], has_slo)) {
                row[*i].like = &row[*k];
            }
        }
    }
    for (uint32_t i = 0; has_slo && i < n; i++) {
        for (uint32_t k = 0; k < n; k++) {
            if (leads(row, n, i, start) && leads(row, n, k, start)) {
                ha_share_verdict(&row[i], &row[k]);
            }
        }
    }
}

const struct ha_advice_row *ha_printed_row(const struct ha_advice_row *row)
{
    return row->like != NULL ? row->like : row;
}

bool ha_reads_worse(const struct ha_advice_row *row, const struct ha_advice_row *than)
{
    const double more =
        ha_printed_row(row)->downtime_s.value / ha_printed_row(than)->downtime_s.value -
        1;

    return more > 0 && !ha_reads_alike(HA_PRINTED_DOWNTIME, sim_estimate_exact(more));
}
