/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A reader expects more members to do no harm, and takes a table that shows otherwise
 * for a broken simulator. So the answer says that the larger size is worse, and names
 * the cause in which the two rows differ most.
 *
 * If a fix that only the larger sizes need has closed the gap, the answer names that
 * fix, because Steps lists only those of the recommended row.
 */
#include "models/advice/words/larger_sizes.h"

#include <string.h>

#include "models/advice/estimates/estimates_internal.h"
#include "models/advice/words/decision_words.h"
#include "models/analysis/cause_ranking.h"
#include "models/infra/infra.h"

#define TEXT(...) sim_arena_printf(d->arena, __VA_ARGS__)

/* What happens without nodeTaintsPolicy: Honor. */
#define STAYS_PENDING                                                                  \
    "a member that restarts during a zone outage can stay Pending, because the "       \
    "spread constraint still counts the failed zone"

static const struct ha_lint_rule *const failed_zone =
    &ha_lint_rules[HA_LINT_failed_zone_counts];

static const struct ha_variant *written_of(const struct ha_decision *d,
                                           const struct ha_advice_row *row)
{
    const struct ha_candidate *c = d->design;

    while (d->row[c->row].written != row->written) {
        c++;
    }
    return &c->written;
}

/* Rows with different failure rates say nothing about their sizes. Any other setting is
 * part of a design, and the rows' names tell of it. */
static bool have_same_assumption(const struct ha_decision *d,
                                 const struct ha_advice_row *a,
                                 const struct ha_advice_row *b)
{
    const char *const *set_a;
    const char *const *set_b;
    const uint32_t n = ha_variant_settings(written_of(d, a), &set_a);
    bool is_same = ha_variant_settings(written_of(d, b), &set_b) == n;

    for (uint32_t i = 0; is_same && i < n; i++) {
        is_same = strcmp(set_a[i], set_b[i]) == 0;
    }
    return is_same || d->premises.assumption == NULL;
}

/* A design's row without its fixes is no rival, if a row with them follows. */
static bool is_last_of_design(const struct ha_summary *s, const struct ha_table_row *r)
{
    return !r->is_by_hand &&
           (r + 1 == s->row + s->n || r[1].row->written != r->row->written);
}

/* Returns the cause that adds most to `row`, and writes that yearly time. */
static const char *find_cause(const struct ha_advice_row *row,
                              const struct ha_advice_row *than, double *most_s)
{
    const struct sim_service_result *own = ha_focus(&row->finding);
    const char *cause = NULL;

    *most_s = 0;
    for (uint32_t i = 0; i < own->n_causes; i++) {
        const char *name = own->cause[i].name;
        const double more_s =
            ha_cause_s(&row->finding, name) - ha_cause_s(&than->finding, name);

        if (more_s > *most_s) {
            *most_s = more_s;
            cause = name;
        }
    }
    return cause;
}

const char *ha_failed_zone_words(const struct ha_advice_row *row)
{
    const struct ha_lint *lint = &row->waypoint->lint;

    for (uint32_t i = 0; i < lint->n; i++) {
        if (lint->finding[i].rule == failed_zone) {
            return STAYS_PENDING ". nodeTaintsPolicy: Honor prevents that.";
        }
    }
    return STAYS_PENDING ". nodeTaintsPolicy: Honor prevents that, but lets members "
                         "crowd into the other zones.";
}

static bool is_surely_worse(const struct ha_advice_row *row,
                            const struct ha_advice_row *than)
{
    return !row->is_unreliable && !than->is_unreliable &&
           ha_verdict_of(ha_row_gain(row, than)) == SIM_VERDICT_WORSE;
}

/* A difference that may be noise is explained only if its cause is known to be real. */
static bool is_larger_and_worse(const struct ha_decision *d,
                                const struct ha_advice_row *row,
                                const struct ha_advice_row *than)
{
    if (ha_size_of(than) == 0 || ha_size_of(row) <= ha_size_of(than) ||
        !ha_cuts_downtime(than, row) || !have_same_assumption(d, row, than) ||
        row->finding.target->design.host.n_zones !=
            than->finding.target->design.host.n_zones) {
        return false;
    }
    double more_s;
    const char *cause = find_cause(row, than, &more_s);

    return is_surely_worse(row, than) ||
           (cause != NULL && ha_cause_mode(cause) == HA_FM_ZONE_MAJOR &&
            row->waypoint->lint.counts_failed_zone);
}

static const char *worse_words(const struct ha_decision *d,
                               const struct ha_table_row *large,
                               const struct ha_table_row *small)
{
    const double gap_s = large->row->downtime_s.value - small->row->downtime_s.value;
    double more_s;
    const char *cause = find_cause(large->row, small->row, &more_s);
    const char *text =
        TEXT("With %s, downtime %s higher than with %s", ha_design_words(d, large->row),
             is_surely_worse(large->row, small->row) ? "is" : "seems",
             ha_design_words(d, small->row));

    if (cause == NULL) {
        return TEXT("%s.", text);
    }
    text = TEXT("%s, %s from %s", text, more_s > gap_s / 2 ? "mostly" : "partly",
                ha_short(ha_cause_plural(cause), 48).s);
    if (ha_cause_mode(cause) != HA_FM_ZONE_MAJOR) {
        return TEXT("%s.", text);
    }
    if (large->row->tolerates < HA_SURVIVES_ZONE && !large->row->is_lucky) {
        return TEXT("%s, which that size does not always tolerate.", text);
    }
    if (large->row->waypoint->lint.counts_failed_zone) {
        return TEXT("%s: %s", text, ha_failed_zone_words(large->row));
    }
    return TEXT("%s.", text);
}

static const char *cured_words(const struct ha_decision *d, const struct ha_summary *s)
{
    const char *names = NULL;

    for (const struct ha_table_row *r = s->row; r < s->row + s->n; r++) {
        if (r != s->recommended && !r->is_by_hand &&
            ha_words_have(r->row->fixes, failed_zone->id)) {
            const char *name = ha_design_words(d, r->row);

            names = names != NULL ? TEXT("%s or %s", names, name) : name;
        }
    }
    if (names == NULL) {
        return NULL;
    }
    return TEXT("With %s, the fixes include nodeTaintsPolicy: Honor. Without "
                "it, " STAYS_PENDING ".",
                names);
}

/* Of several such pairs, it names the one whose downtimes are farthest apart. */
const char *ha_larger_size_words(const struct ha_decision *d,
                                 const struct ha_summary *s)
{
    const struct ha_table_row *large = NULL;
    const struct ha_table_row *small = NULL;
    double widest_s = 0;

    for (const struct ha_table_row *r = s->row; r < s->row + s->n; r++) {
        for (const struct ha_table_row *k = s->row; k < s->row + s->n; k++) {
            const double gap_s = ha_printed_row(r->row)->downtime_s.value -
                                 ha_printed_row(k->row)->downtime_s.value;

            if (gap_s > widest_s && !r->is_bound && is_last_of_design(s, r) &&
                is_last_of_design(s, k) && is_larger_and_worse(d, r->row, k->row)) {
                widest_s = gap_s;
                large = r;
                small = k;
            }
        }
    }
    return ha_join(d->arena, large != NULL ? worse_words(d, large, small) : NULL,
                   cured_words(d, s));
}
