/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The advice: which design to take, and what to change in it. `run`, `compare`, `plan`
 * and the report all print this one choice. The rule is in docs/choosing.md.
 *
 *     ha_advise(&advice, &comparison, runner, (struct ha_advice_wishes){0}, &err);
 *     puts(advice.words.decision);
 *     ha_advice_release(&advice);      before the comparison
 */
#ifndef HA_ADVICE_H
#define HA_ADVICE_H

#include "models/drills/survival.h"
#include "models/variants/comparison.h"
#include "models/variants/lint_fixes.h"
#include "models/variants/lint_prices.h"

/* Without a design that meets an SLO, this much more than the least downtime is as good
 * as the least. */
#define HA_ADVICE_NEAR_FRAC 0.05

/* One thing that the user can do: a design as written, or with its free fixes. */
struct ha_advice_row {
    const char *name;   /* "3 replicas", "3 replicas, fixed" */
    const char *design; /* name of the user's design: "3 replicas" */
    uint32_t written;   /* row of that design as written */
    bool is_fixed;
    /* A fixed row has these fixes. A row as written could have them. */
    struct ha_free_fixes fixes;
    const struct ha_variant *variant;
    struct ha_finding finding;      /* target and result */
    struct sim_estimate downtime_s; /* a year */
    struct sim_estimate met_share;  /* of periods within the SLO */
    enum ha_verdict verdict;        /* HA_SLO_OPEN when no SLO is asked for */
    bool is_borderline;             /* see ha_slo_is_borderline */
    double usd_month;               /* ha_cost_among; 0 without `has_prices` */
    const char *licensed; /* "embedded etcd" needs the commercial vCluster; or NULL */
    bool is_too_dear;     /* for the budget of a plan: it is not chosen */
    struct ha_survival survival;   /* of the wished losses; zeros when not played */
    struct sim_comparison against; /* this row minus the chosen one */
};

enum ha_advice_reason {
    HA_ADVICE_ONLY,      /* there is one row */
    HA_ADVICE_MEETS,     /* the cheapest that meets the SLO */
    HA_ADVICE_MATCHES,   /* undecided, but as good as a dearer one that meets it */
    HA_ADVICE_NEAR_BEST, /* the cheapest within HA_ADVICE_NEAR_FRAC of the best */
    HA_ADVICE_PRESENT /* a plan: the present design will do, and others save little */
};

/* A mistake in the chosen design as it is written. */
struct ha_advice_fix {
    const struct ha_lint_finding *finding; /* its price may be NULL */
    bool is_advised;                       /* free, and part of the advice */
    const char *diff;                      /* of the user's files; NULL: by hand */
};

/* What the chosen row achieves when it does not meet the SLO, or none is asked for. */
struct ha_advice_gap {
    const char *holds;   /* the highest usual SLO that it meets: "99.9"; or NULL */
    const char *perhaps; /* the next higher one, if it may meet that; or NULL */
    double shared_s;     /* downtime a year of causes that stop any design */
    const char *cause;   /* the largest cause; NULL without downtime */
    double cause_s;
    /* Simulated only when an SLO is missed: the share of periods within it when that
     * cause has the low end of its range as its rate. If that is not enough, also the
     * share without the cause. */
    const char *setting; /* "catalog.change.outage.rate=0.1/y"; or NULL */
    double rate_per_year, low_per_year;
    struct sim_estimate met_if_rare, met_if_never;
};

/* Does another design win when one entry of the catalogue is at an end of its range? */
struct ha_advice_doubt {
    bool is_checked; /* there are several designs, and their rates have ranges */
    bool changes;
    enum ha_param param; /* of those that change it, the one with the largest effect */
    bool is_high;        /* at the high end */
    uint32_t row;        /* wins there */
};

/* Whole sentences in plain text, in the order of reading. Only `decision` is never
 * NULL. */
struct ha_advice_words {
    const char *decision; /* "Keep 3 replicas and apply the free fixes: 48.9 min ..." */
    const char *others;   /* what the other designs would give for their price */
    const char *verdict;  /* on the SLO, and the highest one that holds */
    const char *holds;    /* that last part of the verdict alone */
    const char *caveat;   /* a licence, or a guess that the choice rests on */
    const char *rule;     /* of the SLO: it belongs wherever a verdict stands */
    const char *fix_first; /* the worst mistake, with its place and price */
    const char *gap;       /* what no design changes, and what would help */
    const char *range;     /* of the downtime, because failure rates are estimates */
    const char *doubt;     /* whether the choice holds within these ranges */
    const char *reason;    /* why this row is chosen; no sentence: "the cheapest ..." */
};

struct ha_advice {
    struct ha_slo slo;
    uint32_t n;
    struct ha_advice_row *row; /* each design as written, then its fixed row if any */
    uint32_t n_designs;        /* rows as written */
    bool has_prices;           /* all rows have one */

    uint32_t chosen; /* row */
    uint32_t today;  /* row: the chosen design as written */
    enum ha_advice_reason reason;
    bool keeps; /* the user's files describe the chosen design, apart from fixes */
    struct ha_free_fixes fixes; /* to apply */
    /* Settings that turn the user's files into the chosen row, as for --set. The first
     * n_design_settings choose the design; the others are its fixes. */
    uint32_t n_settings, n_design_settings;
    const char **setting;
    uint32_t n_fixes;
    struct ha_advice_fix fix[HA_MOST_FINDINGS]; /* the most downtime first */
    struct ha_advice_gap gap;
    struct ha_advice_doubt doubt;
    struct ha_advice_words words;

    /* Private. */
    uint32_t n_own;
    struct ha_variant *own; /* the fixed designs */
    struct sim_arena arena;
};

struct ha_advice_wishes {
    bool prices_fixes; /* simulate what each mistake of the chosen design costs */
    bool prices_notes; /* also what its notes cost, which takes longer */
    /* To play for each row: bits of enum ha_loss_kind. With HA_LOSE_ZONES alone, only
     * the odds of a stop are found, and not its length. */
    unsigned losses;
    bool is_quick; /* without an SLO, a rough downtime of the fixed designs is enough */
    bool skips_fixed; /* name the free fixes, but do not simulate the fixed designs */
};

/* Simulates a loaded comparison as ha_comparison_play does, then each design with its
 * free fixes, and advises. The advice points into the comparison. Release it also after
 * an error. Errors: as ha_comparison_play. */
int ha_advise(struct ha_advice *advice, struct ha_comparison *comparison,
              struct ha_runner runner, struct ha_advice_wishes wishes,
              struct sim_err *err);

/* "3 replicas", or "3 nodes" for a control plane without a host. */
const char *ha_replicas_name(struct sim_arena *arena, const struct ha_design *design,
                             uint32_t n);

/* "met", "missed", "borderline" or "undecided". */
const char *ha_advice_verdict(const struct ha_advice_row *row);

/* "cheapest-that-meets", "near-best" ...: the reason for programs. */
const char *ha_advice_reason_key(enum ha_advice_reason reason);

/* Frees the fixed designs and all texts. An advice of zeros may be released. */
void ha_advice_release(struct ha_advice *advice);

#endif
