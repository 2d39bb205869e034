/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Judges whether a change, such as a pull request, makes a service worse. The header
 * also has two helpers for judging rows against requirements; the rule for that is in
 * drills/judgement.h.
 *
 * The two "revisions" are the files before and after the change. A "row" holds the
 * results of one design. A "doubt" is something that the input leaves open, such as
 * whether web needs db. The "usual reading" makes the likely assumption about it, and
 * the "cautious reading" makes the pessimistic one.
 */
#ifndef HA_VERDICT_H
#define HA_VERDICT_H

#include "models/advice/estimates/design_estimates.h"
#include "models/design/app_reading.h"

/* ---- requirements ---- */

/* May the objects of the request's folders differ from those that are deployed? The
 * user can declare that harmless in the design's account. */
bool ha_folder_is_unsure(const struct ha_design_request *request,
                         const struct ha_design *design);

/* Estimates the verdict on the SLO if the downtime were multiplied by this factor. */
enum ha_verdict ha_slo_judge_scaled(const struct ha_slo *slo,
                                    const struct sim_service_result *s, double factor);

/* ---- changes ---- */

/* A change is undecided if it may add more than this share of the earlier downtime. */
#define HA_VAGUE_FRAC 0.1

/* Lists the reasons for a verdict on a change, with the worst first. */
enum ha_change_kind {
    HA_CHANGE_UNPLACED,
    HA_CHANGE_UNREAD,
    HA_CHANGE_LOSES_DATA,
    HA_CHANGE_LACKS, /* A reference from one object to another is broken. */
    HA_CHANGE_UNREACHABLE,
    HA_CHANGE_SURVIVES_LESS,
    HA_CHANGE_ADDS_DOWNTIME,
    HA_CHANGE_NEW_ERROR,
    /* The reasons above make a change worse. Those below leave it undecided, except for
     * the last one. */
    HA_CHANGE_MIGRATION,
    HA_CHANGE_UNSURE_LINK,
    /* The service has changed, but its downtime is unknown in both revisions. */
    HA_CHANGE_UNJUDGED,
    HA_CHANGE_UNSURE,
    /* The change adds or alters an unread entry of the service's account. */
    HA_CHANGE_UNREAD_INPUT,
    /* Under the cautious reading of a doubt, the service is worse or can no longer be
     * judged. */
    HA_CHANGE_IN_DOUBT,
    HA_CHANGE_VAGUE, /* The simulation cannot rule out 10% more downtime. */
    HA_CHANGE_HARMLESS
};

/* Describes a harmful effect of a change that no simulation shows, such as lost data
 * (changes/review.h). */
struct ha_change_harm {
    enum ha_change_kind kind;
    struct ha_origin place;
    const char *words;
    /* If the change breaks a reference between objects, these are the workload's
     * objects in the two revisions. Either may be NULL. */
    const struct ha_yaml *before, *after;
    struct ha_change_harm *next;
};

/* Holds what is known about a service in one revision. */
struct ha_revised {
    bool is_unplaced, is_unread, is_unreachable;
    /* True if the files in the revision's folder are not deployed together as written,
     * so nines cannot be sure what runs. */
    bool is_unsure;
    /* True if the service tolerates a failure only if its pods happen to be placed
     * well. */
    bool is_lucky;
    /* The results under the usual and the cautious reading of the doubts. Their `slo`
     * fields are not used. */
    struct ha_outcome own, cautious;
    double downtime_s; /* The yearly downtime. */
    /* The remaining fields are set only for the new revision. */
    bool is_changed; /* True if one of the service's objects has changed. */
    bool is_repair;  /* True if the change is only a repair (see struct ha_review). */
    /* True if all new doubts about the service concern workloads that have not
     * changed. */
    bool has_old_doubts;
    /* True if the service no longer tolerates a node failure during a drain. */
    bool loses_drain;
    /* A failure domain that it was sure to tolerate and is not any more, or NULL; and
     * the new verdict on that. */
    const char *lost_domain;
    enum ha_verdict domain_verdict;
    /* The worst harm that the review has found, or NULL. */
    const struct ha_change_harm *harm;
};

struct ha_change_verdict {
    enum ha_change_kind kind;
    /* HA_SLO_MISSED means that the change makes the service worse. */
    enum ha_verdict verdict;
    /* The smallest failure that is no longer tolerated. It is filled if `kind` is
     * HA_CHANGE_SURVIVES_LESS or `is_left_to_luck` is set. HA_SURVIVES_NONE means that
     * only a node failure during a drain is no longer tolerated. */
    enum ha_survives lost;
    const char
        *domain; /* If this is not NULL, its failure takes the place of `lost`. */
    /* True if the change removes the hard rule that spread the pods over nodes or
     * zones. */
    bool is_left_to_luck;
    /* The harm that has decided the verdict, or NULL if none has. */
    const struct ha_change_harm *harm;
};

/* Returns true if `more_s` is a real addition to a yearly downtime of `level_s`. The
 * 95% confidence interval of `more_s` must lie above 0. That also happens by chance to
 * 1 in 40 changes without any effect, and most of those additions are tiny. So an
 * addition of under 1% counts only if it is at least twice its margin of error. */
bool ha_adds_downtime(struct sim_estimate more_s, double level_s);

/* Returns true if the added downtime is at least twice its margin of error. */
bool ha_clearly_adds(struct sim_estimate more_s);

/* Returns the verdict on a change of this kind: missed (the service gets worse),
 * undecided, or met (the service does not get worse). */
enum ha_verdict ha_change_verdict_of(enum ha_change_kind kind);

/* Returns the verdict on a change to one service. `more_s` is the yearly downtime that
 * the change adds. `cautious_more_s` is the same under the cautious reading of the
 * doubts, and is ignored if it is unknown. */
struct ha_change_verdict ha_judge_change(const struct ha_revised *before,
                                         const struct ha_revised *after,
                                         struct sim_estimate more_s,
                                         struct sim_estimate cautious_more_s);

/* Returns the verdict as "worse", "undecided" or "not worse". */
const char *ha_change_word(struct ha_change_verdict change);

/* Returns the name of this kind of change in the JSON output, such as "broken-link". */
const char *ha_change_id(enum ha_change_kind kind);

/* Returns the reason as a clause that follows the service's name, such as "no longer
 * tolerates a zone outage". */
const char *ha_change_why(struct sim_arena *arena, struct ha_change_verdict change);

#endif
