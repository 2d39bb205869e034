/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides whether a network policy may cut off pods that the service needs. */
#ifndef HA_NETWORK_POLICIES_H
#define HA_NETWORK_POLICIES_H

#include "models/design/design.h"

/* Returns HA_BEARS_traffic if it may, and otherwise the reason why it is harmless.
 * `reached` has a bit for each needed workload in the policy's namespace. The other
 * policies are taken from the design's account. */
enum ha_bearing ha_bearing_of_network_policy(struct ha_design *design,
                                             const struct ha_yaml *policy,
                                             uint32_t reached);

#endif
