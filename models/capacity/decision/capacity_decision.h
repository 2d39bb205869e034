/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The answer to a question on capacity, as one read-only value. The screen, the JSON,
 * the report and the slides show it, and none of them chooses again.
 *
 *     alternatives -> their least nodes -> choice -> schedule -> verdict
 */
#ifndef HA_CAPACITY_DECISION_H
#define HA_CAPACITY_DECISION_H

#include "models/capacity/decision/alternatives.h"
#include "models/capacity/decision/capacity_verdict.h"

/* What the user has asked, with the nodes that each variant needs. */
struct ha_capacity_question {
    enum ha_capacity_ask ask;
    bool varies_type;
    bool varies_workers; /* True for their type, number or share of spot nodes. */
    bool is_growing; /* True if the user asked for the growth, and not only a chart. */
    const struct ha_node_sizes *sizes;
    uint32_t n_variants;
    struct ha_fleet_variant *variant;
    const char *other_store; /* the note of struct ha_shared_store; or NULL */
    const char *new_type; /* The type of a cluster that does not exist yet; or NULL. */
    bool assumes_zones; /* True if the user has not given the zones of that cluster. */
    /* Today's load on today's nodes, if --pods changes it in all variants; or NULL. */
    const struct ha_capacity *unchanged;
};

struct ha_capacity_decision {
    struct sim_arena *arena; /* It owns the decision, and all that is closed from it. */
    struct ha_capacity_question question;
    /* The higher priority on which this decision relies; or NULL. */
    const struct ha_higher_priority *priority;
    /* The alternatives, in an order that does not depend on how they were typed. A
     * question without a what-if has one. */
    uint32_t n;
    struct ha_alternative row[HA_MOST_NODES_ROWS];
    const struct ha_alternative *chosen; /* NULL if the choice is left to the user */
    struct ha_nodes_choice choice;
    struct ha_capacity_verdict verdict;
    /* The row whose nodes the rest of the answer describes: the current one if there is
     * one, or else the first that lacks headroom. */
    const struct ha_alternative *focus;
    struct ha_alternative unchanged; /* It has only that load of the question. */
    const struct ha_growth *growth; /* of that row, if the user asked for it; or NULL */
    const struct ha_capacity
        *deciding; /* the load of that row that its verdict is about */
    /* Bit r is set if a stated load leaves out resource r, which is CPU or memory. */
    uint32_t unstated;
    /* The row that is named as the reason for exit code 3; or NULL. */
    const struct ha_alternative *lacking;
    enum ha_reserve aim; /* All rows are sized for this reserve. */
    /* If assumed nodes stand in for a cluster that the input describes, this names its
     * file, and nothing passes: exit code 4. Otherwise it is NULL. */
    const char *unread;
    struct ha_guess blocker; /* The first ha_blocking_doubt of a row. */
    bool resizes_assumed;    /* True if ha_resizes_assumed holds for any row. */
    bool is_new; /* True if no nodes run today. No row is then current, or lacking. */
    /* The cluster to plan for, if it differs from today's; and the one to which a
     * cluster without a what-if could shrink. Either may be NULL. */
    const struct ha_nodes_needed *order, *saving;
    /* The row that the user is to run, with its schedule; NULL if that is left open. */
    const struct ha_alternative *planned;
};

/* Returns false if, of several variants, one does not have two zones. */
bool ha_may_all_split_quorum(const struct ha_capacity_question *question);

/* Decides a question whose variants are studied; the first must have a case. The result
 * lives in the arena, and points into the variants. It places and drills nothing. */
struct ha_capacity_decision *ha_capacity_decide(struct sim_arena *arena,
                                                struct ha_capacity_question question);

/* Returns the figures by which the rows are compared, once they have their sizes and
 * their focus (row_contest.c). */
struct ha_nodes_contest ha_capacity_contest(const struct ha_capacity_decision *d);

/* Returns the chosen row, or else the focus. */
const struct ha_alternative *ha_row_to_run(const struct ha_capacity_decision *d);

#endif
