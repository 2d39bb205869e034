/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The model of a design that may have a control plane. */
#ifndef HA_VCLUSTER_MODEL_H
#define HA_VCLUSTER_MODEL_H

#include "models/workloads/workload_model.h"

/* ha_workload_model, with the code of this folder for the programs of a control plane,
 * if the design has one. */
int ha_vcluster_model(const struct ha_design *design,
                      const struct ha_model_options *options, struct sim_arena *arena,
                      struct sim_model *out, struct sim_err *err);

#endif
