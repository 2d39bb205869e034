/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The cheapest design that meets an SLO.
 *
 *     fill the first part of struct ha_plan
 *     ha_plan_load(&plan, &err);      lists the designs, with their cost
 *     ha_plan_search(&plan, &err);    simulates them, the cheapest first
 *     ha_plan_release(&plan);
 *
 * Costs are known exactly, so only downtime needs simulation. Designs are simulated in
 * the order of their cost. The result is a list in which each design meets the SLO, and
 * has less downtime than all cheaper ones in the list. A design is first simulated
 * roughly, and more precisely only while it may belong to the list. All use the same
 * seed, so designs that share a node share its failures.
 */
#ifndef HA_PLAN_H
#define HA_PLAN_H

#include "models/analysis/comparison.h"

#define HA_PLAN_LOOKS        5 /* most simulations of a design, for its SLO */
#define HA_PLAN_MOST_DESIGNS 2000
#define HA_PLAN_MOST_TOP     20

enum ha_plan_state {
    HA_PLAN_NOT_SIMULATED, /* dearer than the designs that were found */
    HA_PLAN_MEETS,
    HA_PLAN_MISSES,
    HA_PLAN_OPEN,      /* too close to the SLO */
    HA_PLAN_NO_BETTER, /* than a design that meets the SLO and costs no more */
    HA_PLAN_REFUSED    /* cannot run; why_not has the reason */
};

struct ha_plan_design {
    const char *change; /* "store: embedded etcd, replicas: 2"; "" for none */
    uint32_t n_sets;    /* settings in the form of --set, on top of the request */
    const char **set;
    bool is_commercial; /* needs the commercial vCluster, unlike the present design */
    uint32_t n_fixes;   /* rules of lint whose free fix is among the settings */
    const char **fix;
    uint64_t fingerprint;
    struct ha_cost cost;
    double usd_month; /* ha_cost_among: the cost among the designs of this plan */
    enum ha_plan_state state;
    const char *why_not;      /* HA_PLAN_REFUSED */
    uint32_t n_looks;         /* simulations so far */
    double precision;         /* of the last one */
    struct ha_target *target; /* NULL unless simulated */
    struct sim_result result;
};

/* A limit without which the best design would meet the SLO. */
struct ha_plan_limit {
    const char *words; /* "causes that no design can change: region outage, ..." */
    bool is_binding;   /* without it, the SLO is met */
    struct sim_estimate share; /* of years that meet the SLO without it */
};
#define HA_PLAN_MOST_LIMITS 4

struct ha_plan {
    /* Filled by the caller. */
    struct ha_design_request request;
    uint32_t n_vary;
    const char *const *vary; /* PARAMETER=VALUE,VALUE; none: the default list */
    bool has_fixes;          /* free fixes of lint are part of each design */
    double budget_usd_month; /* 0: no limit */
    uint32_t top;            /* number of designs to find */
    struct ha_slo slo;
    struct sim_study study; /* precision: of the designs that are listed */
    double max_time_s;      /* for all designs; 0: no limit */
    void (*announce)(const char *name, void *context); /* before each simulation */
    void *context;

    /* Filled by ha_plan_load. */
    const char *name; /* of the design as it is */
    uint32_t n;
    struct ha_plan_design *design; /* by cost, the cheapest first */
    uint32_t base;                 /* index of the design as it is */
    uint32_t n_refused;
    const char *varied; /* "store, replicas, members" */

    /* Filled by ha_plan_search. */
    uint32_t n_found;
    uint32_t found[HA_PLAN_MOST_TOP]; /* the list, within the budget */
    uint32_t best; /* without any: the most years within the SLO; else found[0] */
    uint32_t open_source;  /* the cheapest that meets the SLO without the commercial
                              vCluster, when `best` needs that; else n */
    uint32_t above_budget; /* the cheapest that meets the SLO for more money; n: none */
    uint32_t n_limits;
    struct ha_plan_limit limit[HA_PLAN_MOST_LIMITS];
    bool is_open;           /* none was found, but some are undecided */
    bool is_partial;        /* stopped by a signal or the time limit */
    double told_apart;      /* ratio of downtimes from which two designs differ */
    struct sim_arena arena; /* owns everything above but targets and results */
};

/* Lists the designs. Errors: those of ha_design_load for the design as it is;
 * SIM_ERR_USAGE for a wrong --vary, for a host without prices, and when no design can
 * run. On error nothing is left to release. */
int ha_plan_load(struct ha_plan *plan, struct sim_err *err);

/* Loads a design of the plan that the host has room for: the design as it is, else the
 * cheapest one. Its model has the services of all. Errors: that of the design as it is,
 * when no design fits. */
int ha_plan_load_any(struct ha_plan *plan, struct ha_target *target,
                     struct sim_err *err);

/* Simulates until the cheapest designs are found. When there are none, also finds out
 * which limits prevent it. Errors: as sim_study_run. */
int ha_plan_search(struct ha_plan *plan, struct sim_err *err);

void ha_plan_release(struct ha_plan *plan);

/* The result of a simulated design. */
struct ha_finding ha_plan_finding(const struct ha_plan *plan, uint32_t design);

/* The designs that were simulated, at most HA_MOST_DESIGNS: first those that were
 * found, then the design as it is, then the others by cost. For charts; nothing is to
 * be released. */
void ha_plan_compare(const struct ha_plan *plan, struct ha_comparison *comparison);

/* The vCluster values that a design changes, as YAML for another -f after the files of
 * the request; "" when it changes none. The settings that are no values (host, nodes)
 * are in `rest`, in the form of --set. Both live in the arena of the plan. */
struct ha_plan_overlay {
    const char *yaml; /* for printing: values that the model does not read are hidden */
    const char *file; /* for --patch: with all values */
    uint32_t n_rest;
    const char **rest;
};
int ha_plan_overlay(struct ha_plan *plan, uint32_t design,
                    struct ha_plan_overlay *overlay, struct sim_err *err);

#endif
