/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rule that orders two steps of a path. step_order.c gathers its evidence. */
#ifndef HA_PRECEDENCE_RULE_H
#define HA_PRECEDENCE_RULE_H

/* What is known about one step. struct ha_step explains `is_needed` and `is_key`. */
struct ha_precedence_evidence {
    const char *rule;   /* The id of the lint rule that the step fixes, or NULL. */
    bool is_for_drains; /* The fix tightens a constraint for the sake of drains. */
    bool is_switch;     /* The step switches to another design. */
    bool is_needed, is_key, is_free;
    double saved_s; /* the yearly downtime that it saves */
};

/* Returns true if a step must move before one that the search has taken earlier. */
bool ha_step_overtakes(struct ha_precedence_evidence later,
                       struct ha_precedence_evidence earlier);

#endif
