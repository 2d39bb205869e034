/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Gives the flags of a cluster that does not exist yet their number of nodes. */
#ifndef CLI_NEW_CLUSTER_FLAGS_H
#define CLI_NEW_CLUSTER_FLAGS_H

#include "cli/console/designs.h"
#include "cli/console/fleet_flags.h"

/* If the cluster is new, rewrites its text with the nodes that its first load needs.
 * Call this after all flags are settled, and before any design is loaded. It prints no
 * error, because the command's own loading finds the same. */
void cli_size_new_cluster(struct cli_designs *designs, struct cli_fleet_flags fleet,
                          uint64_t seed);

#endif
