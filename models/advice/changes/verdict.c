/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/advice/changes/verdict.h"

#include <math.h>

#include "models/readers/input/folder.h"
#include "models/readers/build/account_closing.h"
#include "models/readers/input/folder_faults.h"

/* ---- requirements ---- */

bool ha_folder_is_unsure(const struct ha_design_request *request,
                         const struct ha_design *design)
{
    return ha_folders_fault(request->n_files, request->file, true) != NULL &&
           !ha_account_excuses_file(&design->account, NULL);
}

/* Periods that miss the SLO are taken to arrive as a Poisson process whose rate is
 * proportional to the downtime. That is close for the rate of the largest cause, and
 * rough for durations. */
enum ha_verdict ha_slo_judge_scaled(const struct ha_slo *slo,
                                    const struct sim_service_result *s, double factor)
{
    const struct sim_estimate mean = sim_estimate_scale(s->unavailability, factor);
    struct sim_estimate met = s->slo_met_share;

    met.value = pow(met.value, factor);
    met.low = pow(met.low, factor);
    met.high = pow(met.high, factor);
    /* A clear miss was simulated only roughly. Its wide interval is no doubt. */
    if (ha_slo_judge_service(slo, s) == HA_SLO_MISSED &&
        ha_slo_judge(slo, sim_estimate_exact(met.value),
                     sim_estimate_exact(mean.value)) == HA_SLO_MISSED) {
        return HA_SLO_MISSED;
    }
    return ha_slo_judge(slo, met, mean);
}

/* ---- changes ---- */

bool ha_clearly_adds(struct sim_estimate more_s)
{
    return more_s.is_known && more_s.low > 0 && more_s.low >= more_s.value / 2;
}

bool ha_adds_downtime(struct sim_estimate more_s, double level_s)
{
    return ha_clearly_adds(more_s) || (more_s.is_known && more_s.low > 0 &&
                                       more_s.value >= HA_SMALL_FRAC * level_s);
}

static bool has_figures(const struct ha_revised *r)
{
    return !r->is_unplaced && !r->is_unread && !r->is_unreachable;
}

static bool is_weaker(struct ha_outcome before, struct ha_outcome after)
{
    return before.knows_losses &&
           (!after.knows_losses || after.survives < before.survives);
}

static enum ha_change_kind kind_of_fault(const struct ha_revised *r)
{
    if (r->is_unplaced) {
        return HA_CHANGE_UNPLACED;
    }
    return r->is_unreachable ? HA_CHANGE_UNREACHABLE : HA_CHANGE_UNREAD;
}

static enum ha_change_kind kind_of_figures(const struct ha_revised *before,
                                           const struct ha_revised *after,
                                           struct sim_estimate more_s,
                                           struct sim_estimate cautious_more_s)
{
    if (after->is_repair) {
        return HA_CHANGE_HARMLESS;
    }
    if (is_weaker(before->own, after->own) || after->loses_drain ||
        after->domain_verdict == HA_SLO_MISSED) {
        return HA_CHANGE_SURVIVES_LESS;
    }
    if (ha_adds_downtime(more_s, before->downtime_s)) {
        return HA_CHANGE_ADDS_DOWNTIME;
    }
    if (after->lost_domain != NULL) {
        return HA_CHANGE_IN_DOUBT;
    }
    if (!after->has_old_doubts &&
        (is_weaker(before->cautious, after->cautious) ||
         ha_adds_downtime(cautious_more_s, before->downtime_s))) {
        return HA_CHANGE_IN_DOUBT;
    }
    return !more_s.is_known || more_s.high > HA_VAGUE_FRAC * before->downtime_s
               ? HA_CHANGE_VAGUE
               : HA_CHANGE_HARMLESS;
}

enum ha_verdict ha_change_verdict_of(enum ha_change_kind kind)
{
    return kind < HA_CHANGE_MIGRATION  ? HA_SLO_MISSED
           : kind < HA_CHANGE_HARMLESS ? HA_SLO_OPEN
                                       : HA_SLO_MET;
}

/* A node or a zone that is no longer tolerated is named before a domain. */
static bool is_domain_at_fault(struct ha_change_verdict c,
                               const struct ha_revised *after)
{
    const enum ha_change_kind kind = after->domain_verdict == HA_SLO_MISSED
                                         ? HA_CHANGE_SURVIVES_LESS
                                         : HA_CHANGE_IN_DOUBT;

    return after->lost_domain != NULL && c.kind == kind && c.lost == HA_SURVIVES_NONE;
}

/* A repair is harmless, and so is a fault that the change leaves alone. What else comes
 * with a repair must keep what the pods tolerated behind the broken link. */
struct ha_change_verdict ha_judge_change(const struct ha_revised *before,
                                         const struct ha_revised *after,
                                         struct sim_estimate more_s,
                                         struct sim_estimate cautious_more_s)
{
    struct ha_change_verdict c = {.kind = HA_CHANGE_HARMLESS};

    if (is_weaker(before->own, after->own)) {
        c.lost = (enum ha_survives)(after->own.survives + 1);
    }
    if (has_figures(before)) {
        c.kind = has_figures(after)
                     ? kind_of_figures(before, after, more_s, cautious_more_s)
                     : kind_of_fault(after);
    } else if (!has_figures(after) && after->is_changed) {
        c.kind = HA_CHANGE_UNJUDGED;
    } else if (before->is_unreachable && has_figures(after) && !after->is_repair &&
               is_weaker(before->own, after->own)) {
        c.kind = HA_CHANGE_SURVIVES_LESS;
    }
    c.kind = after->is_unsure && c.kind > HA_CHANGE_UNSURE ? HA_CHANGE_UNSURE : c.kind;
    if (after->harm != NULL &&
        (after->harm->kind < c.kind ||
         (c.kind == HA_CHANGE_UNREAD && after->harm->kind == HA_CHANGE_LACKS))) {
        c.kind = after->harm->kind;
        c.harm = after->harm;
    }
    c.is_left_to_luck =
        c.kind == HA_CHANGE_IN_DOUBT && after->is_lucky && !before->is_lucky;
    if (c.is_left_to_luck) {
        c.lost =
            after->cautious.knows_losses && after->cautious.survives == HA_SURVIVES_NONE
                ? HA_SURVIVES_NODE
                : HA_SURVIVES_ZONE;
    }
    if (is_domain_at_fault(c, after)) {
        c.is_left_to_luck = c.kind == HA_CHANGE_IN_DOUBT;
        c.domain = after->lost_domain;
    }
    c.verdict = ha_change_verdict_of(c.kind);
    return c;
}

const char *ha_change_word(struct ha_change_verdict change)
{
    static const char *const word[] = {[HA_SLO_MET] = "not worse",
                                       [HA_SLO_MISSED] = "worse",
                                       [HA_SLO_OPEN] = "undecided"};

    return word[change.verdict];
}

/* The words continue the name of the service. */
static const struct {
    const char *id, *why;
} changes[] = {
    [HA_CHANGE_UNPLACED] = {"unplaced", "can no longer be scheduled"},
    [HA_CHANGE_UNREAD] = {"unread", "can no longer be read"},
    [HA_CHANGE_LOSES_DATA] = {"data-loss", "loses data"},
    [HA_CHANGE_LACKS] = {"broken-link", "has a broken link"},
    [HA_CHANGE_UNREACHABLE] = {"unreachable", "can no longer be reached"},
    [HA_CHANGE_SURVIVES_LESS] = {"survives-less", "no longer tolerates"},
    [HA_CHANGE_ADDS_DOWNTIME] = {"more-downtime", "has more downtime"},
    [HA_CHANGE_NEW_ERROR] = {"new-error", "has a new error"},
    [HA_CHANGE_MIGRATION] = {"migration", "needs a migration"},
    [HA_CHANGE_UNSURE_LINK] = {"unconfirmed-port", "may have a broken link"},
    [HA_CHANGE_UNJUDGED] = {"not-judged", "is changed, and cannot be evaluated"},
    [HA_CHANGE_UNSURE] = {"unsure",
                          "is read from files that are not deployed as they are"},
    [HA_CHANGE_UNREAD_INPUT] = {"unread-input",
                                "is affected by input that nines does not read"},
    [HA_CHANGE_IN_DOUBT] = {"in-doubt", "is worse if an assumption is wrong"},
    [HA_CHANGE_VAGUE] = {"vague", "may have a tenth more downtime"},
    [HA_CHANGE_HARMLESS] = {"harmless",
                            "tolerates the same failures, and shows no more downtime"}};

const char *ha_change_id(enum ha_change_kind kind)
{
    return changes[kind].id;
}

const char *ha_change_why(struct sim_arena *arena, struct ha_change_verdict change)
{
    const char *why = changes[change.kind].why;

    if (change.harm != NULL) {
        return sim_arena_printf(arena, "%s: %s", why, change.harm->words);
    }
    const char *failure = change.lost == HA_SURVIVES_NONE
                              ? HA_DRAIN_WORDS
                              : ha_failure_words(change.lost);

    if (change.domain != NULL) {
        failure = ha_domain_failure_words(arena, change.domain);
    }
    if (change.is_left_to_luck) {
        return sim_arena_printf(
            arena, "may no longer tolerate %s: no hard constraint spreads its pods",
            failure);
    }
    if (change.kind != HA_CHANGE_SURVIVES_LESS) {
        return why;
    }
    return sim_arena_printf(arena, "%s %s", why, failure);
}
