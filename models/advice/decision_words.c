/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/advice/decision_words.h"

#include <ctype.h>
#include <math.h>
#include <string.h>

#include "models/advice/advice_internal.h"
#include "models/advice/advice_untried.h"
#include "models/analysis/cause_ranking.h"
#include "models/design/reading_words.h"

#define NOTE_COLUMNS 87 /* of a line, after its label */

#define TEXT(...)    sim_arena_printf(&a->arena, __VA_ARGS__)
#define TIME(time_s) ha_about(time_s, 2).s

/* ---- phrases ---- */

const char *ha_subject_words(struct sim_arena *arena, const struct ha_finding *f)
{
    return f->focus == 0 && f->target->has_design && f->target->design.reading == NULL
               ? sim_arena_printf(arena, "the %s", f->target->design.nouns.service)
               : sim_arena_printf(arena, "%s", ha_short(ha_focus(f)->name, 40).s);
}

const char *ha_line_words(struct sim_arena *arena, struct ha_origin place)
{
    if (place.line <= 0) {
        return "";
    }
    const char *slash = strrchr(place.file, '/');

    return sim_arena_printf(arena, " (%s:%d)", slash != NULL ? slash + 1 : place.file,
                            place.line);
}

const char *ha_met_words(enum ha_verdict verdict)
{
    return verdict == HA_SLO_MISSED ? "not met" : ha_verdict_word(verdict);
}

const char *ha_outcome_words(enum ha_verdict recommended, enum ha_verdict best)
{
    if (recommended == best) {
        return ha_met_words(best);
    }
    return recommended == HA_SLO_MET      ? "met only with the recommended changes"
           : recommended == HA_SLO_MISSED ? "not met by the recommended design"
                                          : "undecided for the recommended design";
}

const char *ha_capital(struct sim_arena *arena, const char *text)
{
    char *copy = sim_arena_strdup(arena, text);

    *copy = (char)toupper((unsigned char)*copy);
    return copy;
}

struct ha_text ha_change_time(double change_s, double level_s)
{
    const double unit_s = level_s >= 6000 ? 6000 : level_s >= 600 ? 600 : 0;

    return ha_about(fabs(change_s), fabs(change_s) < unit_s ? 1 : 2);
}

/* " (+$53/mo)"; "" for an equal price. */
static const char *more_money(struct ha_advice *a, const struct ha_advice_row *from,
                              const struct ha_advice_row *to)
{
    const double cluster_usd = ha_more_for_cluster(a, from, to);
    const double usd =
        cluster_usd != 0 ? cluster_usd : ha_shown_cost(a, to) - ha_shown_cost(a, from);

    return !a->has_prices || fabs(usd) < HA_LEAST_USD
               ? ""
               : TEXT(" (%s%s/mo%s%s)", usd > 0 ? "+" : "-", ha_money(fabs(usd)).s,
                      cluster_usd != 0 ? " for the cluster" : "",
                      to->licensed != NULL && from->licensed == NULL ? ", and a licence"
                                                                     : "");
}

const char *ha_join(struct sim_arena *arena, const char *first, const char *second)
{
    return first != NULL && second != NULL
               ? sim_arena_printf(arena, "%s %s", first, second)
           : first != NULL ? first
                           : second;
}

/* ---- lines 1 and 2 ---- */

bool ha_step_is_required(const struct ha_advice *a, const struct ha_step *step)
{
    const struct ha_tolerance needed = a->wishes.path.survive;

    return a->row[a->chosen].lacks_loss && step->survives >= needed.loss &&
           (!needed.has_drain || step->survives_drain) &&
           (!ha_step_adds_region(step) || needed.loss == HA_SURVIVES_REGION);
}

/* A zone comes before a region. */
static const struct ha_step *find_option(const struct ha_advice *a)
{
    const struct ha_step *best = NULL;

    for (const struct ha_step *step = a->path.first; step != NULL; step = step->next) {
        if ((step->state == HA_STEP_LEFT || step->state == HA_STEP_UNNEEDED) &&
            (ha_step_gains(step, HA_SMALL_FRAC) ||
             step->survives > a->start_survives) &&
            (best == NULL || ha_step_adds_region(best) ||
             (step->least_s > best->least_s && !ha_step_adds_region(step)))) {
            best = step;
        }
    }
    return best;
}

/* Does the option lead the headline? A requirement must need it, or it must gain more
 * than all that is recommended. */
static bool option_leads(const struct ha_advice *a, const struct ha_decision *d)
{
    const struct ha_step *step = d->option;

    return step != NULL &&
           (ha_step_is_required(a, step) ||
            (step->state == HA_STEP_LEFT && !ha_step_adds_region(step) &&
             ha_step_gains(step, HA_WORTH_FRAC) &&
             step->saved_s.value >= ha_path_gain(&a->path).value &&
             (!a->slo.is_asked || d->recommended->judgement.slo != HA_SLO_MET)));
}

/* The first step that is worth naming. The order of minor fixes is chance, so one of
 * them is named only if it removes the outage of line 2. */
static const struct ha_step *find_first_step(const struct ha_advice *a,
                                             const struct ha_decision *d)
{
    const struct ha_step *step = ha_path_ranked(&a->path, 1);

    if (a->path.wishes.is_untried) {
        return a->n_designs == 1 ? ha_advice_first_untried(a) : NULL;
    }
    step = step != NULL && step->design != NULL ? ha_path_ranked(&a->path, 2) : step;
    if (step != NULL && step->state != HA_STEP_PRACTICE) {
        return step;
    }
    for (step = a->path.first;
         step != NULL && d->weakness != NULL && d->weakness->finding != NULL;
         step = step->next) {
        if (ha_step_is_advised(step) && step->finding != NULL &&
            step->finding->rule == d->weakness->finding->rule &&
            d->recommended->tolerates > d->current->tolerates) {
            return step;
        }
    }
    return NULL;
}

/* With no step to name, the headline says whether all is well. */
static const char *no_step_words(struct ha_advice *a, const struct ha_decision *d)
{
    const struct ha_decision_row *now = d->current;
    const struct ha_decision_row *then = d->recommended;
    const struct ha_step *untried =
        a->waypoints.is_direct ? ha_advice_first_untried(a) : NULL;

    if (then != now && (ha_fixes_matter(a, then->row) ||
                        then->tolerates > now->tolerates || now->row->is_unreachable)) {
        return "apply the free fixes";
    }
    if (a->path.wishes.is_untried || now->row->is_unreliable) {
        return a->path.wishes.is_untried
                   ? "none, because a run of fixed length tries no changes"
                   : "simulate longer before you decide";
    }
    if (!a->aside.is_near_floor && untried != NULL) {
        return TEXT("%s (this run does not measure the gain)", untried->name);
    }
    if (!a->aside.is_near_floor && a->aside.avoidable_s > 0) {
        return a->aside.cause == NULL
                   ? "simulate longer before you decide"
                   : TEXT("investigate %s, the largest avoidable cause of downtime",
                          ha_short(ha_cause_plural(a->aside.cause), 48).s);
    }
    return now->judgement.all == HA_SLO_MET && now->tolerates > HA_SURVIVES_NONE
               ? "no change needed"
               : "keep the design; none of the simulated changes helps significantly";
}

static void find_headline(struct ha_advice *a, struct ha_decision *d)
{
    const struct ha_step *step = find_first_step(a, d);
    const char *text = step != NULL ? step->name : NULL;

    if ((a->n_designs > 1 || a->is_search) &&
        !(step != NULL && ha_is_resized(a, d->recommended->row))) {
        const bool is_enough =
            a->keeps && a->slo.is_asked && d->recommended->judgement.all == HA_SLO_MET;
        const bool is_in_vain = a->aside.saving != NULL && d->best.slo == HA_SLO_MISSED;

        text = TEXT("%s %s%s%s", a->keeps ? "keep" : "use",
                    ha_short(ha_design_words(a, d->recommended->row), 80).s,
                    step != NULL ? " and "
                    : is_enough  ? ", which meets the SLO"
                    : is_in_vain ? ", since a migration would not meet the SLO either"
                                 : "",
                    step != NULL ? text : "");
    }
    if (text == NULL && d->weakness == NULL) {
        text =
            d->recommended->row->is_unreliable
                ? "the downtime is not known"
                : TEXT("%.*s", (int)strlen(a->words.decision) - 1, a->words.decision);
    }
    if (option_leads(a, d)) {
        text = text != NULL ? TEXT("%s; until then, %s", d->option->name, text)
                            : d->option->name;
        step = d->option;
    }
    d->action = TEXT("%s%s", text != NULL ? text : no_step_words(a, d),
                     a->doubt.changes ? " (low confidence)" : "");
    d->by_hand = step != NULL && (step == d->option || step->way != NULL) ? step : NULL;
    d->headline = ha_capital(&a->arena, d->action);
    d->place = step != NULL && !a->doubt.changes &&
                       (step != d->option || text == step->name) &&
                       step->finding != NULL
                   ? ha_line_words(&a->arena, ha_step_finding(step)->place)
                   : "";
}

static const char *reason(struct ha_advice *a, const struct ha_decision *d)
{
    const struct ha_weakness *w = d->weakness;
    const enum ha_survives tolerates = d->asked->tolerates;
    const char *place =
        w->finding != NULL ? ha_line_words(&a->arena, w->finding->place) : "";
    const bool follows_headline = a->n_designs > 1 || a->is_search ||
                                  (!a->slo.is_asked && !a->wishes.path.has_survive);
    const char *why =
        w->why == NULL
            ? ""
            : TEXT(": %s%s", w->why,
                   follows_headline && strcmp(place, d->place) == 0 ? "" : place);
    const char *when =
        d->asked->is_current
            ? "As configured"
            : TEXT("With %s", ha_short(ha_design_words(a, d->asked->row), 40).s);

    if (tolerates == HA_SURVIVES_NONE && w->why != NULL && d->asked->is_current) {
        return TEXT("Single point of failure%s.", why);
    }
    if (tolerates < HA_SURVIVES_ZONE) {
        const char *text = TEXT("%s can take %s down%s.",
                                ha_failure_words(tolerates + 1), d->subject, why);

        return d->asked->is_current &&
                       strlen(when) + 2 + strlen(text) > HA_NOTES_COLUMNS
                   ? ha_capital(&a->arena, text)
                   : TEXT("%s, %s", when, text);
    }
    return TEXT("%s, %s %s%s.", when, d->subject,
                tolerates == HA_SURVIVES_ZONE
                    ? "tolerates a node failure or a zone outage"
                    : "recovers from a node failure, a zone outage or a region outage",
                w->surely_survives[w->row] < tolerates ? ", if an assumption holds"
                                                       : "");
}

/* ---- the other designs ---- */

/* What the recommended design gains over the one that it replaces. */
static const char *gain_words(struct ha_advice *a, const struct ha_decision *d)
{
    const struct ha_advice_row *own = d->recommended->row;
    const struct ha_advice_row *old = &a->row[a->design[a->start_design].row];
    const double saved_s = old->downtime_s.value - own->downtime_s.value;
    const char *effect =
        old->against.verdict == SIM_VERDICT_NONE_SHOWN || old->is_unreliable
            ? "no significant change in downtime"
            : TEXT("%s/yr %s downtime",
                   ha_change_time(saved_s, old->downtime_s.value).s,
                   saved_s > 0 ? "less" : "more");

    return TEXT("Compared with %s%s: %s%s.", ha_short(ha_design_words(a, old), 40).s,
                old->is_fixed && ha_fixes_matter(a, old) ? " + fixes" : "", effect,
                more_money(a, old, own));
}

/* Of the designs that have significantly less downtime, the one with the least. */
static const char *rival_words(struct ha_advice *a, const struct ha_decision *d)
{
    const struct ha_advice_row *own = d->recommended->row;
    const double level_s = own->downtime_s.value;
    const struct ha_advice_row *best = own;

    for (uint32_t i = 0; i < a->n_designs; i++) {
        const struct ha_advice_row *row = &a->row[a->design[i].row];

        if (!row->is_unreliable &&
            (a->aside.saving == NULL || a->design[i].migration == NULL) &&
            row->against.verdict == SIM_VERDICT_BETTER &&
            row->downtime_s.value < best->downtime_s.value - HA_SMALL_FRAC * level_s) {
            best = row;
        }
    }
    const double saved_s = level_s - best->downtime_s.value;

    return best == own ? NULL
                       : TEXT("Choosing %s%s would save %s%s/yr.",
                              ha_short(ha_design_words(a, best), 48).s,
                              more_money(a, own, best),
                              saved_s < HA_WORTH_FRAC * level_s ? "only " : "",
                              ha_change_time(saved_s, level_s).s);
}

enum ha_survives ha_tolerance_when_fixed(struct ha_advice *a,
                                         const struct ha_advice_row *row)
{
    const bool has_fixed = row + 1 < a->row + a->n && row[1].written == row->written;
    struct ha_waypoint *w = has_fixed ? row[1].waypoint : row->waypoint;

    (void)ha_waypoint_survives(&a->waypoints, w);
    return w->twin->survives;
}

/* The cheapest design that tolerates this too, and gives up no other failure. */
static const char *drain_words(struct ha_advice *a, const struct ha_decision *d,
                               bool is_only_gain)
{
    const struct ha_decision_row *own = d->recommended;
    const struct ha_decision_row *best = NULL;

    for (const struct ha_decision_row *r = d->row; r < d->row + d->n; r++) {
        if (own->drain.share > 0 && r->drain.is_known && r->drain.share == 0 &&
            r->row->written != own->row->written && !r->row->is_too_dear &&
            (best == NULL || r->row->usd_month < best->row->usd_month) &&
            ha_tolerance_when_fixed(a, r->row) >= own->tolerates) {
            best = r;
        }
    }
    return best == NULL
               ? NULL
               : TEXT("%s %s%s %s tolerate a node failure during a drain.",
                      is_only_gain ? "Choose" : "Choosing", ha_short(best->name, 48).s,
                      more_money(a, own->row, best->row),
                      is_only_gain ? "only to" : "would");
}

/* Without a current design, or for other nodes, nothing else says what the recommended
 * design costs more. */
static const char *cheaper_words(struct ha_advice *a, const struct ha_decision *d)
{
    const struct ha_advice_row *own = d->recommended->row;
    const struct ha_advice_row *best = own;
    const bool is_unsaid = !d->current->is_current || d->row->cluster_cost != NULL;

    for (uint32_t i = 0; i < a->n_designs && is_unsaid; i++) {
        const struct ha_advice_row *row = &a->row[a->design[i].row];

        best = row->usd_month < best->usd_month - HA_LEAST_USD ? row : best;
    }
    const double more_s =
        ha_downtime_s(best->finding.result, best->against.difference).high;

    if (best == own || best->is_unreliable || !(more_s > 0 && isfinite(more_s))) {
        return NULL;
    }
    const enum ha_survives kept = ha_tolerance_when_fixed(a, best);

    return TEXT("Choosing %s%s would add up to %s/yr%s.",
                ha_short(ha_design_words(a, best), 48).s, more_money(a, own, best),
                ha_change_time(more_s, own->downtime_s.value).s,
                kept < d->recommended->tolerates
                    ? TEXT(", and not tolerate %s", ha_failure_words(kept + 1))
                    : "");
}

static const char *alternatives(struct ha_advice *a, const struct ha_decision *d)
{
    const char *rival = rival_words(a, d);
    const struct ha_advice_row *vague = ha_vague_rival(a);

    if (rival == NULL && vague != NULL) {
        rival = TEXT("The simulation is too short to tell whether %s would be better.",
                     ha_short(ha_design_words(a, vague), 40).s);
    }
    const char *text = ha_join(&a->arena, rival, drain_words(a, d, rival == NULL));

    if (a->chosen_design != a->start_design) {
        return ha_join(&a->arena, gain_words(a, d), text);
    }
    text = ha_join(&a->arena, cheaper_words(a, d), text);
    return text != NULL || a->n_designs == 1 || a->aside.saving != NULL
               ? text
               : "No other design brings a significant improvement.";
}

static const char *saving_words(struct ha_advice *a, const struct ha_decision *d)
{
    const struct ha_advice_row *own = d->recommended->row;
    const struct ha_advice_row *other = a->aside.saving;
    const double usd = own->usd_month - other->usd_month;
    const double level_s = own->downtime_s.value;

    return usd >= HA_LEAST_USD
               ? TEXT("Choosing %s would save %s/mo, but needs a migration.",
                      other->title, ha_money(usd).s)
               : TEXT("Choosing %s%s would save %s/yr, but needs a migration.",
                      other->title, more_money(a, own, other),
                      ha_change_time(level_s - other->downtime_s.value, level_s).s);
}

static const char *rise_words(struct ha_advice *a, const char *failure,
                              struct ha_risk now, struct ha_risk then)
{
    return now.is_known && then.is_known && then.share > now.share &&
                   ha_risks_differ(now, then)
               ? TEXT("The recommendation raises the outage risk %s from %s to %s.",
                      failure, now.text, then.text)
               : NULL;
}

/* The risks that the recommended design raises. */
static const char *rises(struct ha_advice *a, const struct ha_decision *d)
{
    return ha_join(
        &a->arena,
        rise_words(a, "for a zone failure", d->current->zone, d->recommended->zone),
        rise_words(a, "during a drain", d->current->drain, d->recommended->drain));
}

/* ---- the SLO ---- */

/* "52.6 min/yr", "21.6 min in 30 d". */
static const char *error_budget_words(struct sim_arena *arena,
                                      const struct ha_advice *a)
{
    const double year_s = a->row->finding.result->year_s;

    return sim_arena_printf(
        arena, "%s%s%s", ha_about(ha_slo_budget(&a->slo, year_s), 3).s,
        a->slo.window_s > 0 ? " " : "/yr",
        a->slo.window_s > 0 ? ha_slo_words(&a->slo, year_s).per : "");
}

const char *ha_slo_evidence(struct sim_arena *arena, const struct ha_advice *a,
                            const struct ha_decision_row *r)
{
    const struct ha_advice_row *row = r->row;
    const double year_s = row->finding.result->year_s;
    const struct ha_window_words periods = ha_slo_words(&a->slo, year_s);
    const double used = 100 * row->downtime_s.value / (a->slo.target_miss * year_s);
    const struct sim_estimate mean = ha_focus(&row->finding)->unavailability;

    if (row->is_unreachable) {
        return "No request succeeds.";
    }
    if (r->judgement.slo == HA_SLO_MET ||
        (r->judgement.slo == HA_SLO_MISSED &&
         ha_slo_mean_decides(&a->slo, row->met_share, mean))) {
        return sim_arena_printf(
            arena, "Expected downtime is %s/yr, %s of the error budget.", r->downtime,
            used < 1 ? "under 1%" : sim_arena_printf(arena, "%.0f%%", used));
    }
    if (r->judgement.slo == HA_SLO_OPEN &&
        ha_slo_judge(&a->slo, row->met_share, mean) == HA_SLO_MET) {
        return "The SLO is met only if an assumption holds.";
    }
    if (ha_slo_mean_decides(&a->slo, row->met_share, mean)) {
        return sim_arena_printf(
            arena, "Expected downtime is %s/yr, and may exceed the error budget.",
            r->downtime);
    }
    if (!row->met_share.is_known || row->is_unreliable) {
        return sim_arena_printf(
            arena, "This run gives no reliable figure for single %s.", periods.plural);
    }
    return sim_arena_printf(
        arena, "The error budget (%s) holds in %s%s of %s; the target is %.4g%%.",
        error_budget_words(arena, a), r->judgement.slo == HA_SLO_OPEN ? "about " : "",
        r->within, periods.plural, 100 * a->slo.sure);
}

static const char *slo(struct ha_advice *a, const struct ha_decision *d)
{
    const struct ha_decision_row *r = d->recommended;
    const enum ha_verdict verdict = r->judgement.slo;
    const char *holds =
        a->gap.holds != NULL ? TEXT("%s%% is met.", a->gap.holds) : NULL;
    const char *lead =
        TEXT("%s.", ha_capital(&a->arena, ha_outcome_words(verdict, d->best.slo)));

    if (!a->slo.is_asked) {
        return NULL;
    }
    if (ha_slo_judge_share(&a->slo, r->row->met_share) == HA_SLO_MET ||
        ha_slo_mean_decides(&a->slo, r->row->met_share,
                            ha_focus(&r->row->finding)->unavailability) ||
        !r->row->met_share.is_known) {
        lead = ha_join(&a->arena, lead, ha_slo_evidence(&a->arena, a, r));
        return ha_join(&a->arena, lead, verdict == HA_SLO_MISSED ? holds : NULL);
    }
    return ha_join(&a->arena,
                   TEXT("%s The error budget (%s) must hold in %.4g%% of %s.", lead,
                        error_budget_words(&a->arena, a), 100 * a->slo.sure,
                        a->slo.window_s > 0 ? "periods" : "years"),
                   holds);
}

/* ---- what remains ---- */

static bool is_about_replicas(const struct ha_advice *a)
{
    const struct ha_target *first = a->row->finding.target;

    for (uint32_t i = 1; i < a->n && first->has_design; i++) {
        const struct ha_target *other = a->row[i].finding.target;

        if (other->has_design && ha_design_varied(&other->design)->replicas !=
                                     ha_design_varied(&first->design)->replicas) {
            return true;
        }
    }
    return a->n_designs == 1;
}

static const char *why(struct ha_advice *a, const struct ha_decision *d)
{
    const struct ha_advice_gap *gap = &a->gap;
    const struct ha_advice_row *row = d->recommended->row;

    if (gap->cause == NULL || row->is_unreliable ||
        !(sim_estimate_relative_half_width(row->downtime_s) <= HA_WIDE_FRAC)) {
        return NULL;
    }
    const char *cause = TEXT("%s", ha_short(ha_cause_plural(gap->cause), 48).s);
    const bool is_floor = a->aside.is_near_floor && is_about_replicas(a) &&
                          a->aside.assumption == NULL &&
                          row->usd_month <= d->current->row->usd_month + HA_LEAST_USD;
    const char *cut =
        gap->is_met_if_rare
            ? TEXT("To meet %s%%, cut those outages by %.0f%%.", a->slo.text,
                   ceil(100 * (1 - gap->low_per_year / gap->rate_per_year) - 1e-6))
            : NULL;

    if (!ha_cause_is_shared(gap->cause) || row->finding.target->regions != NULL ||
        gap->shared_s < row->downtime_s.value / 2) {
        return ha_join(&a->arena,
                       TEXT("The largest %scause of downtime is %s (%s/yr).",
                            row->is_fixed ? "remaining " : "", cause,
                            TIME(gap->cause_s)),
                       cut);
    }
    return ha_join(&a->arena,
                   TEXT("%s%s/yr is common to all designs, %s %s.",
                        is_floor ? "More replicas will not help: " : "",
                        TIME(fmin(gap->shared_s, row->downtime_s.value)),
                        gap->cause_s > gap->shared_s / 2 ? "mostly" : "led by", cause),
                   cut);
}

static const char *cost_basis(const struct ha_advice *a, const struct ha_decision *d)
{
    const struct ha_cost *cost = &d->recommended->row->finding.target->cost;

    if (!a->has_prices || a->prices_hosts) {
        return a->has_prices ? "Costs include all nodes of each region." : NULL;
    }
    return cost->owns_host || cost->outside > 0 || cost->regions > 0 ? NULL
           : d->row->cluster_cost != NULL ? "Design cost covers pods and volumes."
                                          : "Cost covers pods and volumes only.";
}

void ha_decision_put_in_words(struct ha_advice *a, struct ha_decision *d)
{
    d->subject = ha_subject_words(&a->arena, &d->asked->row->finding);
    d->option = find_option(a);
    find_headline(a, d);
    d->reason =
        d->weakness != NULL && !d->asked->row->is_unreachable ? reason(a, d) : NULL;
    d->alternatives = ha_join(&a->arena, alternatives(a, d), rises(a, d));
    d->saving = a->aside.saving != NULL ? saving_words(a, d) : NULL;
    d->benefit = ha_benefit_words(a, d);
    if (a->aside.assumption != NULL) {
        d->action = "none, because the rows differ in an assumption";
        d->headline = "No recommendation: the rows differ in an assumption";
        d->place = "";
        d->by_hand = NULL;
        d->alternatives = TEXT("To choose a design, give one value: --set %s=VALUE.",
                               a->aside.assumption);
    }
    d->slo = slo(a, d);
    d->why = why(a, d);
    d->latency = ha_latency_words(a, d);
    d->uncertainty = ha_uncertainty_words(&a->arena, d->recommended->row);
    d->sensitivity = a->words.doubt;
    d->assumptions =
        ha_notes_brief(&a->arena, d->asked->row->finding.target->notes, NOTE_COLUMNS);
    d->cost_basis = cost_basis(a, d);
}
