/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The row of one design in an answer (closed_answer.h), with or without its fixes.
 *
 * A figure is printed no finer than it is known. So each one says in which form it is
 * printed, and whoever asks whether two figures are equal asks about those forms.
 */
#ifndef HA_DESIGN_FIGURES_H
#define HA_DESIGN_FIGURES_H

#include "models/answer/outcome_figures.h"
#include "models/answer/quorum_figures.h"
#include "models/answer/requirement.h"
#include "models/answer/rescue_figures.h"
#include "models/answer/stops.h"

/* A change of less than this share of the downtime counts as neither gain nor harm. */
#define HA_SMALL_FRAC 0.01
/* A step that costs money must remove at least this share of the downtime. */
#define HA_WORTH_FRAC 0.05
/* A margin of error is printed if it exceeds this share of the estimate. */
#define HA_WIDE_FRAC 0.15
/* A smaller share of a figure is only a rounding error. */
#define HA_ROUNDING_FRAC 1e-9

/* Who has brought the design into the advice? */
enum ha_row_origin {
    HA_ORIGIN_COMPARED, /* The user has named it, or `plan` has searched it. */
    /* It comes from one of several files that the user has named side by side. */
    HA_ORIGIN_NAMED_FILE,
    /* The user has named no other design, so its title is only a file name. */
    HA_ORIGIN_SOLE,
    /* It is the design of the user's files, and none of the compared values. */
    HA_ORIGIN_FILES,
    HA_ORIGIN_PROPOSED /* nines has proposed it, by adding zones, nodes or members. */
};

/* ---- downtime ---- */

enum ha_downtime_form {
    HA_DOWNTIME_UNKNOWN,
    HA_DOWNTIME_UNSEEN, /* "none in 40 yr" */
    HA_DOWNTIME_BOUND,  /* "under 35 min" */
    HA_DOWNTIME_RANGE,  /* "42 to 89 min" */
    HA_DOWNTIME_VAGUE,  /* "49 min ±30%" */
    HA_DOWNTIME_SHARP   /* "49 min" */
};

/* The downtime per year. */
struct ha_downtime {
    enum ha_downtime_form form;
    struct sim_estimate own_s;
    /* The same, unless the row prints the figure of another that differs by noise. */
    struct sim_estimate printed_s;
    bool has_third_digit;
    bool is_unreliable;
    /* True if only the upper end of the interval says anything, whatever the form. */
    bool is_bound;
    double simulated_years;
    /* The downtime under the cautious reading of the design's doubts, if it has any. */
    struct sim_estimate cautious_s;
    bool has_doubts;
};

/* Does the figure stand for the upper end of its interval, and not for its estimate? */
bool ha_downtime_is_upper_end(const struct ha_downtime *downtime);

/* Returns the time that the figure stands for. */
double ha_downtime_level_s(const struct ha_downtime *downtime);

/* Returns the significant digits with which that time is printed. */
int ha_downtime_digits(const struct ha_downtime *downtime);

/* Returns the margin of error in per cent, rounded up to a multiple of ten. */
double ha_downtime_margin_percent(const struct ha_downtime *downtime);

/* Returns the availability in per cent, rounded down to these decimals. */
double ha_availability_percent(const struct ha_downtime *downtime, double year_s,
                               int n_decimals);

/* Does the table print the same downtime for both? */
bool ha_same_downtime(const struct ha_downtime *a, const struct ha_downtime *b);

/* Is the printed downtime noticeably below that of another row? */
bool ha_cuts_downtime(const struct ha_downtime *downtime, const struct ha_downtime *of);

/* Is the printed downtime above that of another row, by a share that counts? */
bool ha_downtime_reads_worse(const struct ha_downtime *downtime,
                             const struct ha_downtime *than);

/* Is the row's own estimate precise enough to be explained? */
bool ha_is_sharp_downtime(const struct ha_downtime *downtime);

/* The share of the SLO's periods, such as years, that stay within the error budget. */
struct ha_share_within {
    struct sim_estimate own;
    struct sim_estimate printed; /* It is not known if the estimate is unreliable. */
    bool is_range;               /* True if it is so vague that it reads as a range. */
    /* The printed share in per cent, with one decimal or none. */
    double percent;
    int n_decimals;
};

/* ---- failures ---- */

/* The failures that a table has a column for. */
enum ha_table_failure {
    HA_NODE_FAILS,
    HA_ZONE_FAILS,
    HA_REGION_FAILS,
    HA_NODE_FAILS_IN_DRAIN,
    HA_MEMBER_FAILS, /* Each of the question's domains has a failure from here on. */
    HA_N_TABLE_FAILURES = HA_MEMBER_FAILS + HA_MOST_NAMED_DOMAINS
};

/* Returns the value of --survive that asks for a failure before HA_MEMBER_FAILS. */
struct ha_tolerance ha_tolerance_of_failure(enum ha_table_failure failure);

/* The same for any failure of a table with these domains. A domain comes without the
 * node failure that --survive adds. */
struct ha_tolerance ha_tolerance_of_column(const struct ha_domain_names *domains,
                                           enum ha_table_failure failure);

struct ha_failure_verdict {
    bool is_known;
    enum ha_verdict verdict;
    /* True if a doubt or an unreadable file leaves the verdict undecided. */
    bool is_doubted;
};

/* What a failure does to the service. */
enum ha_effect_kind {
    HA_EFFECT_UNTESTED,
    HA_EFFECT_STAYS_UP,
    HA_EFFECT_FAILS_OVER, /* to another region */
    HA_EFFECT_UNDECIDED,
    HA_EFFECT_NOT_GUARANTEED, /* The drills pass only because of a lucky placement. */
    HA_EFFECT_CAN_GO_DOWN,
    HA_EFFECT_GOES_DOWN,
    HA_EFFECT_MEASURED /* It is not tolerated, and `stops` has the length and risk. */
};

struct ha_effect {
    enum ha_effect_kind kind;
    struct ha_stops stops; /* as the table prints them, if they are measured */
    /* What the row's own drills found; `n` is 0 without any. If `stops` are those of
     * another row that differs only by noise, `result_of` names it. */
    struct ha_stops drilled;
    const char *result_of;
};

/* Does the table show a pass? It does so only if --survive would give one. */
bool ha_is_tolerated(const struct ha_effect *effect);

/* Does the table give a risk, because only some placements go down? */
bool ha_has_partial_risk(const struct ha_effect *effect);

/* Is the effect good news, bad news, or neither because it is not known? */
enum ha_tone ha_effect_tone(const struct ha_effect *effect);

/* Does the table print the same effect for both? */
bool ha_same_effect(const struct ha_effect *a, const struct ha_effect *b);

/* How a row stands to one of the question's failure domains. */
struct ha_domain_figures {
    uint32_t n_members; /* 0 if the design lacks the domain */
    const char *why;    /* Says why its failure is not tolerated, or is NULL. */
    /* What one member holds, such as "2 of the 3 members", if that is why and those
     * pods never move. Otherwise it is NULL. */
    const char *held;
    enum ha_breakage breakage;
};

/* The time to recover from a disaster, or the time whose writes are then lost. */
struct ha_recovery_time {
    bool is_known; /* False if the input has no recovery plan. */
    double time_s; /* It is infinite if nothing limits it. */
    bool is_met;   /* It is also true without an objective. */
    bool is_lag;   /* It is the assumed lag of a member that survives. */
};

/* ---- data ---- */

/* Where the store keeps its data. The design alone decides this. */
enum ha_storage {
    HA_STORED_ELSEWHERE, /* in a database outside the cluster, or not at all */
    HA_STORED_IN_PODS,
    HA_STORED_ON_ONE_MACHINE,
    HA_STORED_ON_ONE_VOLUME,
    HA_STORED_IN_COPIES
};

/* How often the data is lost, so that people must restore a backup. */
struct ha_data_figures {
    enum ha_storage storage;
    bool is_known;
    double losses_per_year;
    double hardware_per_year; /* the part that lost machines and disks cause */
    bool lacks_failures;      /* True if the user has switched one of those off. */
};

/* Returns the years between two losses as they are printed, to one digit. */
double ha_data_years(const struct ha_data_figures *data);

/* ---- the row ---- */

/* The racks, hypervisors and other members of failure domains that one design has
 * beyond another. Only the domains that grow are listed. */
struct ha_more_members {
    uint32_t n;
    struct ha_grown_domain {
        const char *name;
        uint32_t n_more;
        bool has_price;
    } domain[HA_MOST_NAMED_DOMAINS];
};

static inline bool ha_members_lack_price(const struct ha_more_members *more)
{
    for (uint32_t i = 0; i < more->n; i++) {
        if (!more->domain[i].has_price) {
            return true;
        }
    }
    return false;
}

struct ha_price {
    bool is_known;
    double usd_month;         /* as the table has it */
    double cluster_usd_month; /* of all nodes of the host cluster */
    uint32_t n_more_sites;    /* beyond those of the current design; without a price */
    struct ha_more_members members;
    bool needs_licence;
};

/* The names by which programs know a row. */
struct ha_row_keys {
    const char *row, *design; /* "prod, fixed" and "prod" */
    uint32_t n_fixes;
    const char *const *fix; /* the lint rules whose fixes the row includes */
    /* The row whose study this one shares, and the one whose downtime it prints. Each
     * may be NULL. */
    const char *result_of, *printed_like;
};

struct ha_design_figures {
    uint32_t source;   /* The index of the row in the decision that was closed. */
    const char *title; /* The design's name without its fixes: "3 replicas". */
    struct ha_row_keys keys;
    enum ha_row_origin origin;
    bool has_fixes;
    /* True if the row shows the best case after a failover that the user must set up.
     * Such a row comes last, and has no verdict on the SLO. */
    bool is_best_case;
    /* The members of the quorum, or else the replicas of the compared workload. It is 0
     * for a model without pods. */
    uint32_t size;
    /* Those of the compared workload, and of a control plane's etcd or 0. */
    uint32_t n_replicas, n_members;
    uint32_t n_nodes, n_zones, n_spot_nodes;
    bool has_regions;

    struct ha_judgement judgement;
    enum ha_survives tolerates; /* the largest failure, under the usual reading */
    bool is_lucky;       /* It passes the next larger one too, but only by luck. */
    bool is_unreachable; /* No request succeeds, even without a failure. */
    struct ha_effect effect[HA_N_TABLE_FAILURES];
    struct ha_failure_verdict verdict_on[HA_N_TABLE_FAILURES];
    struct ha_domain_figures domain[HA_MOST_NAMED_DOMAINS];
    struct ha_recovery_time rto, rpo;

    struct ha_downtime downtime;
    struct sim_estimate saved_s; /* per year, compared with the current design */
    struct ha_share_within within;
    struct ha_quorum_figures quorum;
    struct ha_rescue_figures rescue;
    struct ha_data_figures data;
    struct ha_outcomes outcomes;
    struct ha_outcome_name outcome_name[HA_N_OUTCOMES];
    struct ha_price price;
};

/* Returns a price as it is printed: in whole dollars from $10 on, and else in cents. */
double ha_printed_usd(double usd);

#endif
