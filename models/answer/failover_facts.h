/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What an answer (closed_answer.h) knows of the pauses that follow a failure. */
#ifndef HA_FAILOVER_FACTS_H
#define HA_FAILOVER_FACTS_H

#include "models/answer/outcome_figures.h"
#include "models/answer/pause_phases.h"

/* The failure that an outcome follows. */
enum ha_trigger { HA_AFTER_NOTHING, HA_AFTER_NODE, HA_AFTER_DATABASE };

/* The outcomes of one design. */
struct ha_pause_facts {
    struct ha_outcomes outcomes;
    struct ha_outcome_name name[HA_N_OUTCOMES];
    enum ha_trigger trigger[HA_N_OUTCOMES];
    bool has_syncer, is_dedicated;
    bool is_frail;         /* True if it is not sure to tolerate a node failure. */
    bool is_lucky;         /* Its drills pass all the same. */
    bool is_risk_of_today; /* The risk comes from where its pods run today. */
    /* The phases of each outcome, or NULL if they were not measured. */
    const struct ha_phases *wait;
};

/* The design that came second. */
struct ha_runner_up {
    const char *title; /* It is NULL if there is none. */
    bool is_proposed;
    bool is_obvious; /* True if a reader can think of no other design. */
    const char
        *warning; /* The title of a lint finding that counts against it, or NULL. */
    /* True if that finding is a missing spread, and yet the drills found no outage. */
    bool is_spread_anyway;
    struct ha_pause_facts won, lost;
};

/* The table may have merged the recommended design into the current row, because a
 * pause that has no column does not keep two rows apart. So it has its own facts. */
struct ha_failover_facts {
    struct ha_pause_facts now, then;
    struct ha_runner_up runner_up;
};

#endif
