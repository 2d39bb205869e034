/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Loads and studies what `fleet` and `report` are asked about nodes, and decides it. */
#ifndef CLI_CAPACITY_QUESTION_H
#define CLI_CAPACITY_QUESTION_H

#include "cli/console/effort.h"
#include "cli/console/fleet_flags.h"
#include "cli/views/fleet_view.h"

/* Were the months sized in the hope that a higher priority leads the answer? */
enum cli_priority_bet { CLI_BET_NONE, CLI_BET_PLACED, CLI_BET_LOST };

struct cli_capacity {
    /* Filled by the caller. */
    struct sim_arena *arena;
    const struct cli_fleet_flags *flags; /* with at least one size of the fleet */
    uint32_t n_targets;
    struct ha_target *target; /* the designs of the files, which share the host */
    bool are_rivals; /* Each design has the host to itself, and is an alternative. */
    bool is_plain;   /* There is no design: the host is sized for its own load. */
    const struct cli_cluster *cluster; /* its flags; or NULL */
    struct cli_list vary;
    const char *replicas; /* "3,5,7", or NULL */
    bool wants_growth;    /* The loads around a single one are studied too. */
    bool has_no_chart;    /* Nothing will be drawn of the answer. */
    bool simulates;       /* One tenant of each design is simulated among the others. */
    struct sim_study study;

    struct cli_fleet_answer answer;
    struct ha_fleet_variant *raised; /* the study of a higher priority; or NULL */
    struct cli_unchanged *unchanged; /* that of unchanged_load.h; or NULL */
    enum cli_priority_bet bet;
};

/* Does --vary change more than the cluster? */
bool cli_varies_design(const struct cli_list *vary);

/* Does it change the type of the nodes? */
bool cli_varies_type(const struct cli_list *vary);

/* Does a parameter change a workload of the load? */
bool cli_varies_pods(const struct ha_parameter *p);

/* Loads the variants. Errors: SIM_ERR_USAGE, and those of ha_target_load. */
[[nodiscard]] int cli_capacity_load(struct cli_capacity *q, struct sim_err *err);

/* Finds the nodes that each variant needs, and fills the decision.
 * Errors: as ha_fleet_study. */
[[nodiscard]] int cli_capacity_decide(struct cli_capacity *q, struct sim_err *err);

/* Releases the variants, also after an error. */
void cli_capacity_release(struct cli_capacity *q);

#endif
