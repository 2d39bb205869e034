/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Rendered manifests in place of vCluster values: the output of `helm template`, or the
 * StatefulSets and Deployments of another hosted control plane.
 */
#ifndef HA_MANIFESTS_H
#define HA_MANIFESTS_H

#include "models/readers/layers.h"

/*
 * Turns the manifests of the layers into values. The chart of vCluster stores its
 * values in a Secret; they are taken from there. Otherwise the images say which
 * workload runs the API server and which etcd. Errors: SIM_ERR_INPUT when this cannot
 * be told, or when values are given too. Does nothing without manifests.
 */
int ha_manifests_adopt(struct ha_layers *layers, struct sim_err *err);

/* Gives the workloads of another control plane than vCluster the pods of their
 * manifests. The design must have been read. */
void ha_manifests_apply(const struct ha_layers *layers, struct ha_design *design);

#endif
