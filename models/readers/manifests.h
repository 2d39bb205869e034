/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The StatefulSets and Deployments of a hosted control plane, in place of values. */
#ifndef HA_MANIFESTS_H
#define HA_MANIFESTS_H

#include "models/readers/layers.h"

/*
 * Turns the manifests of the layers into values: the images say which workload runs the
 * API server and which etcd. If the layers have values or a ControlPlane, the manifests
 * are only named in a note. Errors: SIM_ERR_INPUT if a part is missing, or if the
 * control plane is given twice.
 */
int ha_manifests_adopt(struct ha_layers *layers, struct sim_err *err);

/* Gives the host, which must have been read, a storage class for hostPath volumes if
 * the manifests keep their data in one. */
void ha_manifests_add_classes(const struct ha_layers *layers, struct ha_design *design);

/* Gives the workloads of another control plane than vCluster the pods of their
 * manifests. The design must have been read. */
void ha_manifests_apply(const struct ha_layers *layers, struct ha_design *design);

/* Adds the PodDisruptionBudget that selects a workload from manifests, if there is one.
 * That of the API server is part of the values instead. */
void ha_manifests_add_budget(struct ha_design *design, const struct ha_workload *w);

#endif
