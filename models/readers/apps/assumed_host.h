/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The nodes of a design whose user describes none. */
#ifndef HA_ASSUMED_HOST_H
#define HA_ASSUMED_HOST_H

#include "models/design/design.h"
#include "models/design/live_pods.h"

/* The running Pods (may be NULL) and the workloads among `objects`, without those that
 * ask nothing new of the nodes. */
const struct ha_yaml *ha_host_tenants(struct sim_arena *arena,
                                      const struct ha_yaml *objects,
                                      const struct ha_live_pods *pods);

struct ha_host_evidence {
    const struct ha_yaml *tenants;   /* from ha_host_tenants */
    const struct ha_yaml *nodes;     /* a list of Nodes without a size */
    const struct ha_live_pods *pods; /* or NULL */
    /* Of a hosted control plane: in place of the above, a list of pod specs.
     * design->host has been read, and only what these pods lack on it is changed. NULL
     * for an application. */
    const struct ha_yaml *specs;
};

/* The host tree, with nodes that have the names, the size and the labels that the input
 * asks for. It notes that in the design. Returns `host` itself if a file describes the
 * nodes, or if the usual ones will do. */
const struct ha_yaml *ha_assumed_host(struct ha_design *design,
                                      const struct ha_yaml *host,
                                      struct ha_host_evidence evidence);

#endif
