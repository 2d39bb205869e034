/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Divides an outage among its root causes. The rules are at the top of blame.c. */
#ifndef HA_BLAME_H
#define HA_BLAME_H

#include "models/workloads/workload_world.h"

/* Weights by root cause; `total` is their sum. */
struct ha_shares {
    double *share;
    uint32_t n;
    double total;
};

void ha_blame_add(struct ha_shares *s, uint8_t cause, double weight);
/* The cause in a field of struct ha_program_notes, or HA_CAUSE_OTHER if there is
 * none. */
uint8_t ha_blame_noted(uint8_t note);
/* The root cause why this pod does not work: the pod's, else its node's, its disk's or
 * the region's. SIM_NO_CAUSE if none is known. */
uint8_t ha_blame_pod_cause(const struct ha_world *v, uint32_t pod);
/* ha_blame_pod_cause, but HA_CAUSE_OTHER if none is known. */
uint8_t ha_blame_pod(const struct ha_world *v, uint32_t pod);

#endif
