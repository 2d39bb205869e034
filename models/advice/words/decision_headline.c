/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The first two lines of a summary: what to do, and which failure takes the service
 * down today.
 *
 * The headline is one sentence. It names the recommended design, if there are several,
 * then the first step, and each fix that changes a tolerated failure. It counts the
 * other changes, which Steps names. It chooses nothing. Where no step is worth naming,
 * it says whether that is because all is well.
 *
 * It never states the verdict on an SLO. The choice mostly holds across the range of
 * the failure rates, and that verdict mostly does not.
 */
#include <math.h>
#include <string.h>

#include "models/advice/words/decision_words.h"
#include "models/advice/words/slide_words.h"
#include "models/analysis/cause_ranking.h"
#include "models/design/reading_words.h"
#include "models/readers/unread_cluster.h"
#include "sim/check.h"
#include "models/design/node_duties.h"
#include "models/lint/finding_words.h"

#define LINE_COLUMNS 100 /* of the first screen */

#define TEXT(...) sim_arena_printf(d->arena, __VA_ARGS__)

/* ---- line 1 ---- */

/* "49 min of downtime a year" */
static const char *downtime_words(const struct ha_decision *d,
                                  const struct ha_advice_row *row)
{
    const struct ha_target *target = row->finding.target;
    const struct sim_service_result *s = ha_focus(&row->finding);
    const struct ha_app_reading *reading = target->design.reading;
    const char *service = "";
    double years;

    if (reading != NULL && (reading->n_workloads > 1 || d->n_designs > 1)) {
        service = TEXT(" for %s", ha_short(s->name, 48).s);
    } else if (row->finding.focus > 0 && target->has_design) {
        service = TEXT(" (%s)", ha_service_words(s->name));
    }
    if (!row->downtime_s.is_known) {
        return s->mttff_s.is_known
                   ? TEXT("%s to the first loss on average", ha_duration(s->mttff_s).s)
                   : "downtime not known";
    }
    if (ha_none_seen(row->finding.result, s, &years)) {
        return TEXT("no downtime seen%s", service);
    }
    return TEXT("%s of %s a year%s", ha_downtime_figure(row).s,
                ha_loss_words(&target->design), service);
}

/* "49 min of downtime a year, $78 a month" */
static const char *figure_words(const struct ha_decision *d,
                                const struct ha_advice_row *row)
{
    if (!d->has_prices) {
        return downtime_words(d, row);
    }
    return TEXT("%s, %s a month", downtime_words(d, row),
                ha_money(ha_shown_cost(d, row)).s);
}

/* Do the free fixes together gain what no single one of them does? */
static bool fixes_matter(const struct ha_summary *s)
{
    const struct ha_table_row *now = s->current;
    const struct ha_table_row *then = s->recommended;

    return then->row->downtime_s.value <
               (1 - HA_WORTH_FRAC) * now->row->downtime_s.value ||
           (then->row->judgement.slo == HA_SLO_MET &&
            now->row->judgement.slo != HA_SLO_MET) ||
           (now->row->lacks_loss && !then->row->lacks_loss) ||
           then->row->tolerates > now->row->tolerates || now->row->is_unreachable;
}

/* Counts the changes that the headline does not name: "2 more fixes". */
static const char *count_words(const struct ha_decision *d, const struct ha_summary *s,
                               const char *kind)
{
    return TEXT("%u %sfix%s", s->n_unnamed, kind, s->n_unnamed == 1 ? "" : "es");
}

/* With no step to name, the headline says whether all is well. */
static const char *no_step_words(const struct ha_decision *d, struct ha_summary *s)
{
    const struct ha_table_row *now = s->current;
    const struct ha_step *untried = d->is_direct ? ha_first_untried(d) : NULL;

    if (d->path.wishes.is_untried) {
        return "none, because this run tries no changes";
    }
    if (s->recommended->row->is_lucky) {
        return TEXT(
            "check that %s's pods are spread over the %ss",
            ha_short(ha_waypoint_luck(s->recommended->row->waypoint)->title, 40).s,
            ha_survives_key(s->recommended->row->tolerates + 1));
    }
    if (now->row->is_unreliable) {
        return "simulate longer before you decide";
    }
    if (!d->aside.is_near_floor && untried != NULL) {
        return TEXT("%s (this run does not measure the gain)", untried->name);
    }
    if (ha_first_option(d) != NULL || d->n_designs > d->n_compared) {
        return "keep the design";
    }
    if (!d->aside.is_near_floor && d->aside.avoidable_s > 0) {
        if (d->aside.cause == NULL) {
            return "simulate longer before you decide";
        }
        /* A lesser cause would contradict the slide that names the largest one. */
        return d->aside.cause == ha_focus(&d->row[d->chosen].finding)->cause[0].name
                   ? TEXT("investigate %s, the largest cause of downtime",
                          ha_short(ha_cause_plural(d->aside.cause), 48).s)
                   : "keep the design";
    }
    if (now->row->judgement.all != HA_SLO_MET ||
        now->row->tolerates == HA_SURVIVES_NONE) {
        return "keep the design; none of the simulated "
               "changes helps significantly";
    }
    const struct ha_lint *lint = &now->row->waypoint->lint;

    for (const struct ha_lint_finding *f = lint->finding; f < lint->finding + lint->n;
         f++) {
        if (f->ignored == NULL && ha_severity_of(f) == HA_SEVERITY_ERROR) {
            return TEXT("correct the error %s%s", f->rule->id,
                        ha_line_words(d->arena, f->place));
        }
    }
    if (d->patch.lint != NULL && d->patch.lint->has_risk) {
        return "keep the design; the fixes gain little, and one of them is risky";
    }
    s->needs_no_change = true;
    return s->n_unnamed == 0
               ? "no change needed"
               : TEXT("no change needed beyond %s", count_words(d, s, "minor "));
}

/* The recommended design: "keep 3 replicas"; NULL if it is the only one. A model
 * without pods has no steps, so its figures are the answer. */
static const char *design_words(const struct ha_decision *d, const struct ha_summary *s,
                                bool has_step)
{
    const struct ha_advice_row *row = s->recommended->row;
    const bool is_last_size = d->premises.left_out != NULL && !row->is_sole;
    const bool is_futile =
        !has_step && d->aside.saving != NULL && s->best.slo == HA_SLO_MISSED;

    if (row->is_proposed) {
        return d->design[d->choice.design].action;
    }
    if ((d->n_compared > 1 || d->is_search || is_last_size) &&
        !(has_step &&
          (ha_is_resized(d, row) || (d->keeps && ha_has_uncounted_pods(s))))) {
        return TEXT("%s %s%s", d->keeps ? "keep" : "use",
                    ha_short(ha_design_words(d, row), 80).s,
                    is_futile ? ", since a migration would not meet the SLO either"
                              : "");
    }
    if (has_step || d->weakness != NULL) {
        return NULL;
    }
    if (row->is_unreliable) {
        return "the downtime is not known";
    }
    return TEXT("%s: %s", ha_short(row->design, 48).s, figure_words(d, row));
}

/* What to run until the cluster has changed: "Keep 3 replicas and spread etcd over the
 * nodes." */
static const char *interim_words(const struct ha_decision *d)
{
    const struct ha_waypoint *root = d->interim->root;
    const struct ha_design *design = root->lint.design;

    if (design == NULL) {
        return NULL;
    }
    const char *size =
        ha_replicas_title(d->arena, design, ha_design_varied(design)->replicas);
    const char *text = !ha_advice_differs_from_files(&d->interim->written)
                           ? TEXT("keep %s", size)
                           : TEXT("%s %s", d->interim->action,
                                  design->host.is_dedicated ? "in today's setup"
                                                            : "on today's cluster");
    const struct ha_step *fixes = &d->interim->fixes;

    return TEXT("%s%s.", ha_capital(d->arena, ha_step_and_fix(d->arena, fixes, text)),
                fixes->words.n > 0 && fixes->key_fixes.n == 0 ? ", with the free fixes"
                                                              : "");
}

/* Returns the name of a server of the host that is not Ready, if the next node failure
 * can then take the host's API down; or NULL. */
static const char *lost_server(struct sim_arena *arena, const struct ha_host *host)
{
    if ((ha_duties_lost(host, 1, 0) & HA_DUTY_SERVER) == 0) {
        return NULL;
    }
    const uint8_t *duties = ha_node_duties(arena, host);

    for (uint32_t n = 0; n < host->n_nodes; n++) {
        if ((duties[n] & HA_DUTY_UNMET) != 0 && (duties[n] & HA_DUTY_SERVER) != 0) {
            return host->node[n].name;
        }
    }
    return NULL;
}

/* The remedy for a verdict that no other design would settle: an unread file, a lost
 * server, or running Pods that stand worse than their rules place them. Or NULL. */
static const char *remedy_words(const struct ha_decision *d,
                                const struct ha_table_row *r)
{
    const struct ha_waypoint *w = r->row->waypoint;
    const struct ha_input_evidence input = ha_waypoint_evidence(w);
    const struct ha_today pods = r->row->zone.is_of_today || input.pods.nodes.n > 0
                                     ? input.pods
                                     : input.pods_in_drain;

    if (r->row->judgement.reason == HA_REASON_UNREAD) {
        return ha_unread_cluster(&w->variant.target->design) != NULL
                   ? "add your cluster's Nodes to the input"
                   : "correct the input that could not be read";
    }
    if (r->row->judgement.reason == HA_REASON_OUTSIDE) {
        const char *server = lost_server(d->arena, &w->variant.target->design.host);

        if (server != NULL) {
            return TEXT("first repair the node %s", server);
        }
    }
    if (!r->row->judgement.suffices ||
        !(r->row->zone.is_of_today || r->row->drain.is_of_today)) {
        return NULL;
    }
    if (!pods.is_crowded) {
        return "restore the pods that are not ready";
    }
    return ha_step_name(d->arena, pods.remedy,
                        w->lint.design->workload[pods.workload]->title);
}

/* A row that meets it may be too expensive, or give up another failure. */
static const char *what_meets(const struct ha_decision *d, const struct ha_summary *s)
{
    for (const struct ha_table_row *r = s->row; r < s->row + s->n; r++) {
        if (r->row->judgement.loss == HA_SLO_MET) {
            return "only another design";
        }
    }
    return d->n_compared > 1 ? "no compared design" : "no recommended change";
}

/* Fills the headline of an advice that recommends something. */
static void recommend(const struct ha_decision *d, struct ha_summary *s)
{
    struct ha_steps_list named = d->named;
    const struct ha_step *last = named.n > 0 ? named.step[named.n - 1] : NULL;
    const char *design = design_words(d, s, last != NULL);
    const char *remedy = remedy_words(d, s->recommended);
    struct ha_step rest = {
        .name = TEXT("make %s", count_words(d, s, last != NULL ? "more " : ""))};
    const bool counts = s->n_unnamed > 0 && (last != NULL || design != NULL ||
                                             remedy != NULL || fixes_matter(s));

    if (counts) {
        ha_steps_add(&named, d->arena, &rest);
    }
    const char *text = ha_steps_words(d->arena, design, named);

    if (remedy != NULL) {
        text = text != NULL ? TEXT("%s, and %s", remedy, text) : remedy;
    }
    /* A failover by hand may meet it, which no row of the advice shows. */
    const bool falls_short = d->by_hand == NULL && remedy == NULL &&
                             s->recommended->row->judgement.loss == HA_SLO_MISSED &&
                             !d->path.wishes.is_untried;

    if (falls_short) {
        text = TEXT("%s; %s meets the requirement",
                    text != NULL ? text : "keep the design", what_meets(d, s));
    }
    text = text != NULL ? text : no_step_words(d, s);
    if (s->n_unnamed > 0 && !counts && !s->needs_no_change) {
        text = TEXT("%s (with %s)", text, count_words(d, s, "minor "));
    }
    const char *ending = TEXT("%s%s", ha_tie_words(d),
                              d->choice.sensitivity.changes ? " (low confidence)" : "");

    s->action = TEXT("%s%s", text, ending);
    if (last != NULL) {
        s->brief_action = TEXT("%s%s", ha_brief_action(d, s, remedy, design), ending);
    }
    s->headline = ha_capital(d->arena, s->action);
    s->until_then = d->interim != NULL ? interim_words(d) : NULL;
    /* The place follows the headline, so that must end with the step. */
    if (d->named.n == 1 && !counts && last->finding != NULL &&
        (last->from != NULL || last->to == NULL) && !d->choice.sensitivity.changes &&
        !falls_short && *ha_tie_words(d) == '\0') {
        s->place = ha_line_words(d->arena, ha_step_finding(last)->place);
    }
}

/* While a question is open, answering it is the recommendation. */
static void ask_question(const struct ha_decision *d, struct ha_summary *s)
{
    const struct ha_guess *g = d->premises.question;

    s->action =
        TEXT("first settle whether %s %s", ha_short(g->workload->name, 40).s,
             g->majority != NULL ? "needs a majority of its pods"
                                 : TEXT("%s or %s", g->taken_words, g->other_words));
    s->headline = ha_capital(d->arena, s->action);
}

/* The figures are those of the recommended row, which lacks a step by hand. */
static const char *summary_words(const struct ha_decision *d,
                                 const struct ha_summary *s)
{
    const struct ha_table_row *r = s->recommended;
    const char *figures = figure_words(d, r->row);

    if (!d->recommends) {
        return TEXT("%s.", s->headline);
    }
    if (d->weakness == NULL && d->n_designs == 1 && !d->is_search) {
        return TEXT("%s: %s.", ha_short(r->row->design, 48).s, figures);
    }
    if (d->by_hand != NULL) {
        return TEXT("%s. Until then: %s.", s->headline, figures);
    }
    if (s->is_new || strcmp(r->downtime, s->current->downtime) == 0) {
        return TEXT("%s: %s.", s->headline, figures);
    }
    return TEXT("%s: %s (now: %s).", s->headline, figures, s->current->downtime);
}

/* ---- line 2 ---- */

/* Ends a sentence with its cause: ": redis has one replica (shop.yaml:110)." The line
 * is left out if the headline has just named the fix, whose step has that line. */
static struct ha_hinted with_cause(const struct ha_decision *d, const char *text)
{
    const struct ha_weakness *w = d->weakness;
    const char *place =
        w->finding != NULL ? ha_line_words(d->arena, w->finding->place) : "";
    const bool follows_headline = d->n_compared > 1 || d->is_search ||
                                  (!d->slo.is_asked && !d->wishes.path.has_survive);

    const struct ha_step *first = d->named.n > 0 ? d->named.step[0] : NULL;
    const bool is_named = w->finding != NULL && first != NULL &&
                          first->finding != NULL &&
                          first->finding->rule == w->finding->rule &&
                          first->workload == w->finding->workload;

    return ha_with_hint(d->arena, w->why != NULL ? TEXT("%s: %s", text, w->why) : text,
                        follows_headline && is_named ? "" : place);
}

/* "With 3 nodes". It adds "in 2 zones" if the recommendation has more of them. */
static const char *with_design(const struct ha_decision *d,
                               const struct ha_advice_row *row)
{
    const uint32_t n_zones = row->finding.target->design.host.n_zones;
    const char *words = TEXT("With %s", ha_short(ha_design_words(d, row), 40).s);

    if (row->finding.target->design.host.n_nodes > 1 && strstr(words, "zone") == NULL &&
        n_zones < d->row[d->chosen].finding.target->design.host.n_zones) {
        return TEXT("%s in %u zone%s", words, n_zones, n_zones > 1 ? "s" : "");
    }
    return words;
}

/* Names the least failure that takes the asked design down, with its cause. If there is
 * none up to a zone outage, it says what has decided a tie, or what the design
 * tolerates. A row named "1 node" needs no cause. */
static struct ha_hinted reason_words(const struct ha_decision *d,
                                     const struct ha_summary *s)
{
    const struct ha_weakness *w = d->weakness;
    const struct ha_table_row *r = s->asked;
    const char *when = r->is_current ? "As configured" : with_design(d, r->row);

    if (ha_waypoint_evidence(r->row->waypoint).is_unread && r->is_current) {
        when = "In the files that were read";
    }
    if (r->row->tolerates == HA_SURVIVES_NONE && w->why != NULL && !r->row->is_lucky &&
        (r->is_current || r->row->finding.target->request.replicas == 1)) {
        return r->is_current ? with_cause(d, "Single point of failure")
                             : ha_unhinted(TEXT("%s, a node failure can take %s down.",
                                                when, s->subject));
    }
    if (d->wishes.path.survive.has_drain &&
        r->row->tolerates >= d->wishes.path.survive.loss &&
        !ha_risk_is_none(&r->row->drain)) {
        const struct ha_input_evidence input = ha_waypoint_evidence(r->row->waypoint);
        const char *why = r->row->drain.is_lucky      ? input.drain_luck
                          : r->row->drain.is_of_today ? input.drain_today
                                                      : w->drain_why;

        return ha_unhinted(TEXT("%s, %s %s take %s down%s.", when, HA_DRAIN_WORDS,
                                r->row->drain.is_lucky ? "may" : "can", s->subject,
                                why != NULL ? TEXT(": %s", why) : ""));
    }
    if (r->row->zone.stops.stops_syncing && r->row->zone.stops.n_down == 0) {
        return ha_unhinted(
            TEXT("%s, %s can stop syncing, because the host cluster's API fails.", when,
                 ha_failure_words(r->row->tolerates + 1)));
    }
    if (s->is_new && r == s->recommended && r->row->tolerates == HA_SURVIVES_NODE) {
        return with_cause(d,
                          TEXT("%s, %s tolerates a node failure, but not a zone outage",
                               when, s->subject));
    }
    if (r->row->tolerates < HA_SURVIVES_ZONE) {
        const char *text =
            TEXT("%s %s take %s down", ha_failure_words(r->row->tolerates + 1),
                 r->row->is_lucky ? "may" : "can", s->subject);
        const struct ha_hinted whole = with_cause(d, TEXT("%s, %s", when, text));

        if (r->is_current && strlen(whole.text) > LINE_COLUMNS) {
            return with_cause(d, ha_capital(d->arena, text));
        }
        return whole;
    }
    if (ha_tiebreak_words(d) != NULL) {
        return ha_unhinted(ha_tiebreak_words(d));
    }
    return ha_unhinted(
        TEXT("%s, %s %s%s.", when, s->subject,
             r->row->tolerates == HA_SURVIVES_ZONE
                 ? "tolerates a node failure or a zone outage"
                 : "recovers from a node failure, a zone outage or a region outage",
             w->surely_survives[w->row] < r->row->tolerates ||
                     r->row->judgement.loss_reason == HA_REASON_DOUBT
                 ? ", if an assumption holds"
                 : ""));
}

void ha_summary_add_headline(const struct ha_decision *d, struct ha_summary *s)
{
    s->place = "";
    if (d->is_interrupted && d->row->finding.target->has_design) {
        s->action = "none, because the run was interrupted";
        s->brief_action = s->headline = "No recommendation: the run was interrupted";
    } else if (d->premises.question != NULL) {
        ask_question(d, s);
    } else if (d->premises.assumption != NULL) {
        s->action = "none, because the rows differ in an assumption";
        s->brief_action = s->headline =
            "No recommendation: the rows differ in an assumption";
    } else {

        recommend(d, s);
    }
    SIM_CHECK(s->action != NULL && s->headline != NULL);
    s->brief_action = s->brief_action != NULL ? s->brief_action : s->action;
    s->one_line = summary_words(d, s);
    if (d->weakness != NULL && !s->asked->row->is_unreachable &&
        d->premises.question == NULL) {
        s->reason = reason_words(d, s);
    }
}
