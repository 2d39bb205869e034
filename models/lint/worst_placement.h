/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the hard placement rules of a workload assure, and how to tighten them. A `key`
 * is HA_LINT_ZONE_LABEL or HA_LINT_NODE_LABEL. */
#ifndef HA_WORST_PLACEMENT_H
#define HA_WORST_PLACEMENT_H

#include "models/lint/guarantee.h"

/* Does the spread constraint at this position count other pods than exactly these? A
 * selector whose labels match nothing is left to no-selector and wrong-selector. */
bool ha_lint_miscounts(const struct ha_lint_pods *pods, uint32_t at);

/* Returns the most pods that the rules let share one zone or node; or 0 if that is no
 * more than in an even spread. */
uint32_t ha_lint_crowding(const struct ha_lint_pods *pods, const char *key);

/* Is a failure of this domain one that the user expects, and that hurts these pods? */
bool ha_lint_cares_for_domain(const struct ha_lint_pods *pods, uint32_t domain);

struct ha_lint_share {
    uint32_t n_pods; /* of the fullest zone or node; 0 if there is only one */
    uint32_t n_domains;
};

/* Returns how the pods are shared at the autoscaler's maximum. Without a hard rule,
 * they are taken to be spread evenly. */
struct ha_lint_share ha_lint_share_at_most(const struct ha_lint_pods *pods,
                                           const char *key);

/* Can the rules let so many pods share a zone or node that its loss is an outage, which
 * an even spread would avoid or reduce? */
bool ha_lint_is_crowded(const struct ha_lint_pods *pods, const char *key);

/* Adds a finding if the pods have a spread constraint with this key, and are crowded
 * all the same. Its fix corrects that constraint. */
void ha_lint_tighten(struct ha_lint *lint, const struct ha_lint_pods *pods,
                     const char *key);

/* Returns the fewest zones or nodes of which the evenly spread pods can lose one; 0 if
 * they can spare no pod. */
uint32_t ha_lint_enough_domains(const struct ha_lint_pods *pods);

/* Do the pods tolerate a node failure during a drain only if no two share a node? */
bool ha_lint_needs_nodes_for_drain(const struct ha_lint_pods *pods);

/* Returns the minDomains that a constraint needs so that it also counts the zones or
 * nodes that an autoscaler has yet to add; 0 if it needs none. */
uint32_t ha_lint_min_domains(const struct ha_lint_pods *pods, const char *key);

/* Gives the constraint at `path` this minDomains, unless that could block a drain, even
 * with the most pods that an autoscaler allows. */
void ha_lint_fix_min_domains(struct ha_lint *lint, const struct ha_lint_pods *pods,
                             const char *key, const char *path, uint32_t n_wanted);

#endif
