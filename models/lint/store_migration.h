/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sentences of migration.c about a change of the store. */
#ifndef HA_STORE_MIGRATION_H
#define HA_STORE_MIGRATION_H

#include "models/design/design.h"

/* Is the design a kind: ControlPlane of this distribution? */
bool ha_is_distribution(const struct ha_design *design, const char *name);

/* Says what a running control plane needs in order to use the store `to`. */
const char *ha_migration_of_store(struct sim_arena *arena,
                                  const struct ha_design *running,
                                  const struct ha_store *to);

/* Says how the data of an etcd reach the sample cluster that replaces it. */
const char *ha_migration_to_sample(const struct ha_workload *old);

#endif
