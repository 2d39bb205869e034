/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table of a first screen: one row for each row of the decision. */
#include <math.h>

#include "cli/views/advice_screen.h"

#define SHORT_TABLE 4 /* rows */
#define MOST_FOLDED 2 /* names */

#define TEXT(...) cli_text(s->screen.doc, __VA_ARGS__)

/* What a table gives up when it is too wide, in this order. Names are folded before
 * the last two. */
enum density { ROOMY, SHORT_HEADING, FEW_COLUMNS, NO_AVAILABILITY, NO_FIGURES };

/* The lines of the table: its two headings, and then the designs. */
enum line { UPPER, LOWER, DESIGN };

struct pen {
    struct cli_advice_screen *s;
    enum density density;
    enum line line;
};

/* A column is written once, for its headings and for its cells. */
static void put(struct pen p, const char *upper, const char *lower, const char *cell,
                enum cli_role role)
{
    const char *const text[] = {[UPPER] = upper, [LOWER] = lower, [DESIGN] = cell};

    cli_screen_cell(&p.s->screen, text[p.line], p.line == DESIGN ? role : CLI_STRONG);
}

static void put_verdict(struct pen p, const char *upper, const char *lower,
                        const char *figure, enum ha_verdict verdict)
{
    figure = p.density < NO_FIGURES ? figure : "";
    put(p, upper, lower,
        cli_text(p.s->screen.doc, "%s%s%s", figure, *figure != '\0' ? ", " : "",
                 ha_met_words(verdict)),
        verdict == HA_SLO_MET ? CLI_GOOD : CLI_BAD);
}

static const char *recovery_time(struct cli_advice_screen *s,
                                 const struct ha_recovery *recovery, double time_s)
{
    return recovery->how == NULL ? ""
           : isinf(time_s)       ? "all"
                                 : cli_time(s->screen.doc, time_s);
}

static void put_requirements(struct pen p, const struct ha_decision_row *r)
{
    struct cli_advice_screen *s = p.s;
    const struct ha_objectives *limit = &s->advice->wishes.path.objectives;
    const struct ha_recovery *recovery = &r->row->finding.target->recovery;
    const char *within =
        s->advice->slo.window_s > 0 ? "PERIODS WITHIN" : "YEARS WITHIN";

    if (s->advice->slo.is_asked && r->is_by_hand) {
        put(p, "", "", r->within, CLI_PLAIN);
    } else if (s->advice->slo.is_asked) {
        put_verdict(p, within, "ERROR BUDGET",
                    r->row->met_share.is_known ? r->within : "", r->judgement.slo);
    }
    if (limit->has_rto) {
        put_verdict(p, "", TEXT("RTO %s", s->effort->rto_text),
                    recovery_time(s, recovery, recovery->rto_p95_s),
                    ha_recovery_meets_rto(recovery, limit) ? HA_SLO_MET
                                                           : HA_SLO_MISSED);
    }
    if (limit->has_rpo) {
        put_verdict(p, "", TEXT("RPO %s", s->effort->rpo_text),
                    recovery_time(s, recovery, recovery->rpo_most_s),
                    ha_recovery_meets_rpo(recovery, limit) ? HA_SLO_MET
                                                           : HA_SLO_MISSED);
    }
}

/* The risks alone show neither a single point of failure nor a second region. */
static bool tolerance_differs(const struct ha_decision *d)
{
    bool differs = false;

    for (const struct ha_decision_row *r = d->row; r < d->row + d->n; r++) {
        differs |= (r->tolerates == HA_SURVIVES_NONE) !=
                       (d->row->tolerates == HA_SURVIVES_NONE) ||
                   r->tolerates == HA_SURVIVES_REGION;
    }
    return differs;
}

static void put_failures(struct pen p, const struct ha_decision_row *r)
{
    struct cli_advice_screen *s = p.s;
    const struct ha_decision *d = s->advice->decision;
    const struct ha_objectives *limit = &s->advice->wishes.path.objectives;
    const bool is_asked = ha_advice_demand(s->advice).survive.loss > HA_SURVIVES_NONE;
    int width = ha_text_width("ZONE");

    for (uint32_t i = 0; i < d->n; i++) {
        width = (int)fmax(width, ha_text_width(d->row[i].zone.text));
    }
    if (is_asked || (p.density < FEW_COLUMNS && tolerance_differs(d))) {
        put(p, "FAILURE", "TOLERATED", ha_survives_key(r->tolerates),
            !is_asked || r->is_by_hand        ? CLI_PLAIN
            : r->judgement.loss == HA_SLO_MET ? CLI_GOOD
                                              : CLI_BAD);
    }
    if (p.density < FEW_COLUMNS || (!limit->has_rto && !limit->has_rpo)) {
        put(p, p.density == ROOMY ? "OUTAGE RISK ON FAILURE OF" : "OUTAGE RISK",
            TEXT("%-*s  %s", width, "ZONE",
                 p.density == ROOMY ? "NODE DURING DRAIN" : "DRAIN"),
            TEXT("%-*s  %s", width, r->zone.text, r->drain.text), CLI_PLAIN);
    }
}

static void put_line(struct pen p, const struct ha_decision_row *r)
{
    struct cli_advice_screen *s = p.s;
    const bool is_marked = r->is_recommended && !s->is_gate;
    const bool by_requests = r->row->finding.target->design.measures_requests;

    cli_screen_row(&s->screen,
                   p.line == UPPER   ? ""
                   : p.line == LOWER ? "  DESIGN"
                                     : TEXT("%s %s%s", is_marked ? ">" : " ", r->name,
                                            r->is_current ? " (current)" : ""),
                   is_marked || p.line != DESIGN ? CLI_STRONG : CLI_PLAIN);
    if (p.density < NO_AVAILABILITY) {
        put(p, "", "AVAILABILITY", r->availability, CLI_PLAIN);
    }
    put(p, by_requests ? "FAILED" : "", by_requests ? "REQUESTS/YR" : "DOWNTIME/YR",
        r->downtime, CLI_PLAIN);
    put_requirements(p, r);
    put_failures(p, r);
    if (r->cost != NULL) {
        put(p, r->cluster_cost != NULL ? "DESIGN" : "", "COST/MO", r->cost, CLI_PLAIN);
    }
    if (r->cluster_cost != NULL) {
        put(p, "CLUSTER", "COST/MO", r->cluster_cost, CLI_PLAIN);
    }
}

/* A long table needs the room for its notes: there, another design that has a row with
 * fixes has only that row. */
static bool is_shown(const struct cli_advice_screen *s, const struct ha_decision_row *r)
{
    const struct ha_decision *d = s->advice->decision;

    if (s->is_gate) {
        return !r->row->is_fixed;
    }
    return d->n <= SHORT_TABLE || r == d->current || r == d->asked ||
           r->row->is_fixed || r + 1 == d->row + d->n || r[1].is_by_hand ||
           r[1].row->written != r->row->written;
}

void cli_screen_designs(struct cli_advice_screen *s)
{
    const struct ha_decision *d = s->advice->decision;
    enum density density = ROOMY;

    do {
        s->screen.n_rows = 0;
        put_line((struct pen){s, density, UPPER}, d->row);
        put_line((struct pen){s, density, LOWER}, d->row);
        for (const struct ha_decision_row *r = d->row; r < d->row + d->n; r++) {
            if (is_shown(s, r)) {
                put_line((struct pen){s, density, DESIGN}, r);
            }
        }
    } while (
        !cli_screen_table_fits(&s->screen, density >= FEW_COLUMNS ? MOST_FOLDED : 0) &&
        density++ < NO_FIGURES);
}
