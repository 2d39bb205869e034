/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which nodes of a host a pod spec allows. */
#ifndef HA_NODE_MATCHER_H
#define HA_NODE_MATCHER_H

#include "models/host/host_parts.h"

/* For each node of the host, then each spare: do the node selector, node affinity and
 * tolerations of a pod spec allow it? Cordoned nodes are not. `spec` may be NULL. */
const bool *ha_spec_nodes(struct sim_arena *arena, const struct ha_yaml *spec,
                          const struct ha_host *host);

/* Remembers the answers of ha_spec_nodes for a host. A cluster has many pods but few
 * different rules, and each answer reads the labels of all nodes. */
struct ha_matcher;
struct ha_matcher *ha_matcher_new(struct sim_arena *arena, const struct ha_host *host);
const bool *ha_matcher_nodes(struct ha_matcher *matcher, const struct ha_yaml *spec);

/* Does a pod spec allow every node that has no taint? A toleration lets a pod run on a
 * tainted node, but does not keep it there. */
bool ha_matcher_is_mobile(struct ha_matcher *matcher, const struct ha_yaml *spec);

/* For each node and spare: do its labels suit the spec, whatever its zone and name? */
void ha_spec_selects(const struct ha_yaml *spec, const struct ha_host *host,
                     bool *does);

/* By node, then spare: do the selectors and tolerations of a pod spec allow it? */
struct ha_spec_reach {
    const bool *may;
    const bool *may_anywhere; /* whatever its zone and name */
    bool allows_all;          /* If set, `may` has every node and spare. */
    bool names_nodes;         /* It asks for one node by its name. */
    bool lists_nodes;         /* It asks for one of several, or for one. */
};

struct ha_spec_reach ha_spec_reach(struct sim_arena *arena, const struct ha_yaml *spec,
                                   const struct ha_host *host);

/* Equal for pod specs with equal node selectors, node affinity and tolerations. */
uint64_t ha_spec_reach_id(const struct ha_yaml *spec);

/* Marks each node, then each spare, that the spec allows with these tolerations in
 * place of its own. Errors: SIM_ERR_INPUT for a selector that cannot be read. */
[[nodiscard]] int ha_spec_admits(struct sim_arena *arena, const struct ha_yaml *spec,
                                 const struct ha_yaml *tolerations,
                                 const struct ha_host *host, bool *does,
                                 struct sim_err *err);

#endif
