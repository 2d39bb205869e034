/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Explains the downtime of the recommended design.
 *
 * A comparison of sizes first says how many members each size may lose. More members
 * help only against failures that stop some of them. So the explanation then gives the
 * downtime from causes that stop all members at once, if that is most of it, and
 * otherwise the largest cause.
 */
#include <math.h>

#include "models/advice/words/decision_words.h"
#include "models/analysis/cause_ranking.h"
#include "models/design/reading_words.h"
#include "models/infra/cause_words.h"

#define TEXT(...) sim_arena_printf(d->arena, __VA_ARGS__)

/* Returns the program whose pods the sizes count: the store of a control plane if it is
 * a quorum, and otherwise the varied workload's own. */
static const struct ha_program *counted(const struct ha_advice_row *row)
{
    const struct ha_design *design = &row->finding.target->design;
    const struct ha_workload *varied = ha_design_varied(design);

    for (const struct ha_program *p = design->program;
         p < design->program + design->n_programs; p++) {
        if (ha_program_is_quorum(p) &&
            (p->workload == varied || p->workload == design->vcluster.etcd)) {
            return p;
        }
    }
    return ha_main_program(design, varied);
}

static uint32_t size_of(const struct ha_advice_row *row)
{
    return row->finding.target->has_design ? counted(row)->workload->replicas : 0;
}

bool ha_sizes_differ(const struct ha_decision *d)
{
    for (uint32_t i = 1; i < d->n_designs; i++) {
        if (size_of(&d->row[d->design[i].row]) != size_of(&d->row[d->design[0].row])) {
            return true;
        }
    }
    return false;
}

/* Returns the row of the least size above `size`, or NULL. */
static const struct ha_advice_row *next_size(const struct ha_summary *s, uint32_t size)
{
    const struct ha_advice_row *next = NULL;

    for (const struct ha_table_row *r = s->row; r < s->row + s->n; r++) {
        if (size_of(r->row) > size &&
            (next == NULL || size_of(r->row) <= size_of(next))) {
            next = r->row;
        }
    }
    return next;
}

/* "With 3, 5 and 7 members, the quorum can lose 1, 2 and 3." What a partitioned store
 * can lose depends on its copies, and not on its size, so it gets no such sentence. */
static const char *spares_words(const struct ha_decision *d, const struct ha_summary *s)
{
    const struct ha_program *p = NULL;
    const char *sizes = "";
    const char *spares = "";
    bool is_quorum = true;

    for (const struct ha_advice_row *row = next_size(s, 0); row != NULL;) {
        const uint32_t n = size_of(row);
        const struct ha_advice_row *next = next_size(s, n);
        const char *mark = next != NULL ? ", " : " and ";

        mark = p != NULL ? mark : "";
        p = counted(row);
        is_quorum &= n == 1 || ha_program_is_quorum(p);
        sizes = TEXT("%s%s%u", sizes, mark, n);
        spares = TEXT("%s%s%.0f", spares, mark, fdim(n, ha_program_needs(p)));
        row = next;
    }
    if (p == NULL || p->copies.needed > 0) {
        return NULL;
    }
    return TEXT("With %s %s, %s can lose %s.", sizes,
                is_quorum ? "members" : "replicas",
                is_quorum ? "the quorum" : p->workload->title, spares);
}

/* Does the table show a larger size with noticeably less downtime than the recommended
 * one, in as many zones? */
static bool does_size_help(const struct ha_summary *s)
{
    const struct ha_advice_row *own = s->recommended->row;

    for (const struct ha_table_row *r = s->row; r < s->row + s->n; r++) {
        if (size_of(r->row) > size_of(own) &&
            r->row->finding.target->design.host.n_zones ==
                own->finding.target->design.host.n_zones &&
            r->row->downtime_s.value < (1 - HA_WORTH_FRAC) * own->downtime_s.value) {
            return true;
        }
    }
    return false;
}

/* In a single zone, that zone's outage stops all replicas too. */
static bool stops_all(const struct ha_target *target, const char *cause)
{
    return target->regions == NULL &&
           (ha_cause_is_shared(cause) || (target->design.host.n_zones == 1 &&
                                          ha_cause_mode(cause) == HA_FM_ZONE_MAJOR));
}

static const char *cause_words(const struct ha_decision *d, const struct ha_summary *s)
{
    const struct ha_advice_row *row = s->recommended->row;
    const struct sim_service_result *own = ha_focus(&row->finding);
    const char *largest = own->cause[0].name;
    const double largest_s = ha_cause_s(&row->finding, largest);
    const char *cause = TEXT("%s", ha_short(ha_cause_plural(largest), 48).s);
    double all_s = 0;

    for (uint32_t i = 0; i < own->n_causes; i++) {
        if (stops_all(row->finding.target, own->cause[i].name)) {
            all_s = fmin(all_s + ha_cause_s(&row->finding, own->cause[i].name),
                         row->downtime_s.value);
        }
    }
    const bool is_enough =
        s->compares_sizes && next_size(s, size_of(row)) != NULL && !does_size_help(s);
    const char *them = row->finding.target->design.host.n_zones == 1
                           ? "them all in one zone"
                           : "them all";
    const char *text = TEXT("%s/yr comes from causes that stop %s, %s %s.",
                            ha_about(all_s, row->needs_third_digit ? 3 : 2).s,
                            s->compares_sizes ? them : "all replicas at once",
                            largest_s > all_s / 2 ? "mostly" : "led by", cause);

    if (!stops_all(row->finding.target, largest) || all_s < row->downtime_s.value / 2) {
        text = TEXT("the largest %scause of downtime is %s (%s/yr).",
                    row->is_fixed && d->best_case == NULL ? "remaining " : "", cause,
                    ha_about(largest_s, 2).s);
    }
    if (is_enough) {
        return TEXT("More than %u hardly cut the downtime: %s", size_of(row), text);
    }
    if (s->compares_sizes) {
        return TEXT("Spare ones turn outages into failovers, but %s", text);
    }
    return ha_capital(d->arena, text);
}

void ha_summary_add_why(const struct ha_decision *d, struct ha_summary *s)
{
    const struct ha_slo_gap *gap = &d->gap;
    const struct ha_advice_row *row = s->recommended->row;

    if (d->premises.question != NULL) {
        return;
    }
    s->why = d->recommends && ha_sizes_differ(d) ? spares_words(d, s) : NULL;
    s->compares_sizes = s->why != NULL;
    /* An SLO that is met needs no explanation, but a choice of size does. */
    if ((gap->cause == NULL && !s->compares_sizes) ||
        ha_focus(&row->finding)->n_causes == 0 || !(row->downtime_s.value > 0) ||
        row->is_unreliable ||
        !(sim_estimate_relative_half_width(row->downtime_s) <= HA_WIDE_FRAC)) {
        return;
    }
    s->why = ha_join(d->arena, s->why, cause_words(d, s));
    if (gap->is_met_if_rare) {
        s->why =
            TEXT("%s To meet %s%%, cut those outages by %.0f%%.", s->why, d->slo.text,
                 ceil(100 * (1 - gap->low_per_year / gap->rate_per_year) - 1e-6));
    }
}
