/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What an answer on capacity holds beside its rows. models/capacity/closing fills it.
 *
 * An *alternative* is a value of a what-if, such as "3 zones". A question without a
 * what-if has one. If a higher priority leads the answer, everything here is with that
 * priority, and the cluster without it is one more alternative. Only the verdict is
 * still about the nodes and the pods as they are today.
 */
#ifndef HA_NODE_FACTS_H
#define HA_NODE_FACTS_H

#include "models/answer/load_changes.h"
#include "models/answer/load_facts.h"
#include "models/answer/node_pictures.h"
#include "models/answer/node_table.h"

/* A whole cluster, as a script would order it. */
struct ha_cluster_facts {
    /* If it is sized for a failure domain: its name, and for each pool the nodes in
     * each member. */
    const char *domain;
    const struct ha_node_counts *in_member;
    struct ha_priced_nodes nodes;
    bool is_tolerant;
    const char *short_of_key;        /* as the JSON has it; or NULL */
    struct ha_listed_names settings; /* the arguments of --set that give it */
    struct ha_node_counts pools;     /* under the names of the input */
};

/* The way to a cluster. It has no steps if there is none. */
struct ha_node_change {
    struct ha_node_steps steps;
    struct ha_priced_nodes nodes; /* after the steps */
    struct ha_price_change price; /* beside the cluster that the steps begin with */
    bool is_later;                /* True if it is due at `due`, and not now. */
    struct ha_growth_stage due;
};

/* What the user runs with an alternative, now and after each order. */
struct ha_schedule_facts {
    uint32_t n_orders;
    struct ha_node_change next;
    struct ha_last_order {
        struct ha_growth_stage due;
        struct ha_priced_nodes nodes;
        struct ha_node_counts pools; /* empty if they would repeat the total */
        uint32_t
            n_stages; /* A claim has the number of orders here, unless a table does. */
    } last;
    double usd_year;    /* the price of the months 0 to 11; or 0 */
    bool has_months;    /* False for a range of tenants. */
    uint32_t n_periods; /* Only a growth lists its periods. */
    const struct ha_period_facts {
        uint32_t from; /* the month, or else the number of tenants */
        bool is_order;
        struct ha_cluster_facts cluster;
    } * period;
};

struct ha_alternative_facts {
    const char *name;
    const char *title; /* its values of --vary; or NULL */
    /* The rows that show its count, and the nodes that it starts with. Either may be
     * NULL. */
    const struct ha_answer_row *row, *own_row;
    bool is_current;
    bool is_varied; /* False if it starts with the nodes of the user's files. */
    /* True if nines has derived the nodes that it starts with. No row shows them. */
    bool has_unlisted_nodes;

    const struct ha_load_facts *load;    /* With growth, this is the last one. */
    const struct ha_load_facts *lacking; /* the first that is too much; or NULL */
    /* The cluster by which it is compared: the least that is safe or, for
     * HA_ASK_ENOUGH, the one that was asked about. */
    struct ha_cluster_facts cluster;
    struct ha_node_purpose purpose;
    /* These count only the pools that the what-if changes: that cluster, the one with
     * which the schedule begins, today's, and the count without any minimum. */
    struct ha_priced_nodes nodes, start;
    uint32_t n_today, n_count;
    struct ha_schedule_facts schedule;

    uint32_t n_cheaper; /* the alternatives that are cheaper, or win the tie */
    double cents;       /* the cost by which it is compared */
    double usd_year;    /* of its least clusters in the months 0 to 11; or 0 */
    enum ha_nodes_objection objection;
    bool has_discount;
    double discounted_usd_month;

    bool has_gpus;
    struct ha_spot_eviction eviction;
    struct ha_waiting_pods waiting;
    uint32_t n_excesses;
    const struct ha_pool_excess *excess;
    struct ha_listed_names
        emptied; /* the pools that the what-if leaves without nodes */
    struct ha_size_guess size[HA_N_SIZE_KINDS];
};

struct ha_priority_facts {
    enum ha_priority_role role;
    struct ha_node_step step;
    uint32_t n_pods;
    const char *alternative;         /* whose count the large pods raise */
    uint32_t n_without, n_with;      /* nodes, for the last load */
    struct ha_cluster_facts cluster; /* with the priority */
    struct ha_priced_nodes count;    /* the part of its count that the table shows */
    /* If the priority leads: the alternative without it, and what that must order
     * now. */
    const struct ha_alternative_facts *without;
    struct ha_cluster_facts order_without;
};

/* The outage that the answer explains: that of the counts with a "*", or else one on
 * today's nodes. */
struct ha_node_outage {
    const struct ha_alternative_facts *of;
    bool has_star;
    const struct ha_load_facts *load; /* of the count with the "*" */
    struct ha_standing today;         /* of the load whose drills found the cause */
    struct ha_outage_cause cause;
    enum ha_reserve failure; /* the smallest that takes a tenant down */
    bool is_doubt;           /* True if the input leaves open whether it does. */
    bool stops_syncing;
    uint32_t n_placements, n_placements_down; /* beside the one that was judged */
};

/* What a node failure does to a cluster that was sized without a spare node. */
struct ha_spare_facts {
    uint32_t n_nodes; /* 0 if the user has not asked for such a cluster */
    bool is_only_node, has_spare, is_growing;
    /* True if that failure may take a tenant down, even with a spare. */
    bool has_stops;
    struct ha_node_loss failure;
    struct ha_priced_nodes needed; /* for that failure */
};

/* A large pod that makes a count higher than the sum of the requests would. */
struct ha_large_pod {
    const char *with;     /* A claim names the alternative here, if it must. */
    const char *workload; /* NULL if there is none */
    struct ha_pool_label pool;
    struct ha_node_loss failure;
};

/* A pod that needs a spare node because of a rule, and so sets a count. */
struct ha_ruled_pod {
    const char *with;     /* A claim names the alternative here, if it must. */
    const char *workload; /* NULL if there is none */
    struct ha_pool_label pool;
    struct ha_node_loss failure;
    enum ha_shortage rule;
    bool is_rounded; /* True if equal zones raise that count further. */
};

/* The pools that pass with fewer nodes than their count for equal zones. */
struct ha_equal_zones {
    const char *with;            /* A claim names the alternative here, if it must. */
    struct ha_pool_label uneven; /* The plan leaves these below their count. */
    struct ha_pool_label small;  /* The load of each fits on one node, */
    uint32_t n_enough;           /* so that it passes with this many. */
    bool is_ordered;             /* True if the plan buys more for one of those. */
    /* The plan buys for a pool in each zone, and fewer nodes in one might do. */
    bool rounds_order;
    bool is_growing;
};

/* How the plan depends on the nodes on which the pods run today. */
struct ha_placement_facts {
    bool matters;
    struct ha_pool_label pool;
    uint32_t n_after_upgrade; /* the count of that pool then; or 0 */
    const char *lucky;        /* a large pod that fits only there; or NULL */
};

struct ha_input_warning {
    const char *text; /* as its reader has written it, without a full stop */
    bool is_remark;
};

/* What an order of nodes does not fix, and what its counts and prices leave out. */
struct ha_node_caveats {
    const char *contradiction; /* of the inputs; or NULL */
    const char *unread; /* why assumed nodes stand in for those of a file; or NULL */
    const char *blocker, *unblocking; /* what keeps pods from starting, and the flags */
    struct ha_price_guess guess;
    struct ha_large_pod large_pod;
    struct ha_ruled_pod ruled_pod;
    struct ha_scaled_workloads scaled;
    struct ha_equal_zones equal_zones;
    struct ha_placement_facts placement;
    struct ha_spare_facts spare;
    /* Of the pools that a what-if does not count: those that must grow today, and those
     * that the total resizes, with their size if that is one for all rows. */
    struct ha_pool_label short_pools, resized_pools;
    bool has_resized_count;
    uint32_t n_resized_nodes;
    /* What a specified load leaves out. */
    struct ha_unstated_requests {
        bool lacks_cpu, lacks_memory;
        const char *workload; /* NULL if it is a sum that leaves them out */
    } unstated;
    bool lists_nodes; /* True if the input has Node objects. */
    bool has_idle_pool_flag;
    bool has_autoscaler;              /* in the first pool of the alternative to run */
    bool lacks_daemons, moves_to_arm; /* with the chosen alternative */
    const char *burstable_type;       /* or NULL */
    struct ha_spot_eviction eviction; /* on the nodes that the user is to run */
    struct ha_unmatched_tenants unmatched;
    struct ha_stuck_pods stuck;
    struct ha_down_nodes down;
    struct ha_node_loss control_loss; /* It takes the cluster's control plane down. */
    uint32_t n_warnings;
    const struct ha_input_warning *warning;
    const char *assumptions; /* the briefs of the notes (design/notes.h); or NULL */
};

/* How far today's nodes carry a growth, for each reserve. */
struct ha_growth_record {
    uint32_t n_nodes;
    int most_tenants[HA_N_RESERVES]; /* -1 without tenants, or if nodes do not help */
    int first_short[HA_N_RESERVES];  /* the index of a load; -1 if all have it */
    uint32_t headroom_up_to;
    double added_usd_month;
};

/* One design under one load of a variant, before any action. A plain cluster has one
 * record for each load, without a design. The CSV lists these, and the JSON those
 * of the first design. */
struct ha_load_record {
    uint32_t variant, load, part; /* the indices of its study */
    uint32_t combination;         /* of --vary */
    bool passes;                  /* False if the load misses, or is undecided. */
    const struct ha_growth_record *growth; /* of its variant; or NULL */
    uint32_t n_tenants;
    const char *design;          /* or "" */
    uint32_t n_wanted, n_placed; /* of that design */
    struct sim_estimate unavailability;
    double year_s;
    /* Each is the worst of all zone outages. */
    uint32_t n_down, n_without_room;
    double last_placed_s;
    uint32_t n_needed[HA_N_RESERVES]; /* 0 if no count tolerates that failure */
};

/* The tenants on the nodes of the input, without any higher priority. */
struct ha_fleet_facts {
    bool is_placed;
    bool has_problem; /* True if headroom is lacking, or the inputs contradict. */
    bool fits;        /* True if the largest load fits while nothing fails. */
};

struct ha_node_facts {
    /* ---- the question ---- */

    struct ha_cluster_subject subject;
    enum ha_capacity_ask ask;
    enum ha_reserve aim; /* All alternatives are sized for this reserve. */
    bool is_new;         /* True if no nodes run today. */
    bool varies_type;
    bool asks_for_growth, asks_for_zones;
    struct ha_pool_label counted;   /* the pools of a what-if, if there are others */
    struct ha_load_changes changes; /* All other facts are for the load with these. */
    /* Today's load without them, unless it is an alternative: its row or NULL, and its
     * count in the counted pools, which may have no nodes. */
    struct {
        const struct ha_answer_row *row;
        struct ha_priced_nodes nodes;
    } unchanged;

    /* ---- the decision ---- */

    struct ha_capacity_verdict verdict;
    uint32_t n_compared, n_alternatives; /* Those of the user come first. */
    const struct ha_alternative_facts *alternative;
    /* The current alternative, or else the first that lacks headroom. */
    const struct ha_alternative_facts *focus;
    /* The winner, the one that the user is to run, and the one that gives exit code 3.
     * Each may be NULL. */
    const struct ha_alternative_facts *chosen, *planned, *lacking;
    enum ha_nodes_outcome outcome;
    const struct ha_growth_facts *growth; /* of the focus; or NULL */
    const struct ha_load_facts *deciding; /* the load that its verdict is about */

    bool orders_now;
    /* The cluster to plan for, and the one to which today's could shrink. Either may
     * have no nodes. If a guess prevents a choice, the order is for today's type. */
    struct ha_cluster_facts order, saving;
    struct ha_node_change shrinking; /* to the saving, after any order */
    double saved_usd_month;          /* beside today's nodes */
    struct ha_priority_facts priority;

    struct ha_node_outage outage;
    struct ha_node_caveats caveats;
    struct ha_fleet_facts fleet;

    /* ---- what is shown ---- */

    struct ha_node_table table;   /* It has the rows of the answer. */
    struct ha_node_table periods; /* the planned schedule, if the load grows */
    struct ha_node_pictures pictures;
    uint32_t n_records;
    const struct ha_load_record *record;
    const struct ha_growth_record *first_growth; /* of the first variant; or NULL */
};

/* Returns the chosen alternative, or else the focus. */
const struct ha_alternative_facts *ha_alternative_to_run(const struct ha_node_facts *f);

/* Returns the name with which a sentence on an alternative begins. That is NULL if the
 * headline has chosen it, or if there is no other. */
const char *ha_name_unless_told(const struct ha_node_facts *f,
                                const struct ha_alternative_facts *x);

/* Returns an alternative with GPUs if the type that is chosen for a new cluster has
 * none, or NULL. */
const struct ha_alternative_facts *ha_rival_with_gpus(const struct ha_node_facts *f);

/* Visits the alternatives that the user has asked about. */
/* NOLINTBEGIN(bugprone-macro-parentheses): `x` is declared here. */
#define HA_FOR_ALTERNATIVES(x, facts)                                                  \
    for (const struct ha_alternative_facts *x = (facts)->alternative;                  \
         x < (facts)->alternative + (facts)->n_compared; x++)
/* NOLINTEND(bugprone-macro-parentheses) */

#endif
