/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which workloads a service of a design needs. */
#ifndef HA_SERVICE_NEEDS_H
#define HA_SERVICE_NEEDS_H

#include "models/design/design.h"

/* Is a program of the workload an input of the service's own gate? */
bool ha_service_names(const struct ha_design *design, const struct ha_service *service,
                      const struct ha_workload *workload);

/* Does the service need the workload, directly or through other services? */
bool ha_service_needs(const struct ha_design *design, uint32_t service,
                      const struct ha_workload *workload);

/* Every control plane has the service "dns", but its pods may be switched off, or run
 * on machines that are not simulated. Nothing is known about such a service. */
bool ha_service_is_simulated(const struct ha_design *design, uint32_t service);

/* Fails if `asked`, the value of --service or NULL, names such a service. */
int ha_service_check_asked(const struct ha_design *design, const char *asked,
                           struct sim_err *err);

/* Returns a workload that the service needs, and whose pods would replace each other
 * but all keep their volumes on NFS; or NULL. */
const struct ha_workload *ha_service_on_nfs(const struct ha_design *design,
                                            uint32_t service);

#endif
