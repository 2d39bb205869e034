/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks of the chart's pods: resources, scheduling, quota, limit range. */
#ifndef HA_RULES_PODS_H
#define HA_RULES_PODS_H

#include "models/text/yaml_reader.h"

/* Finds pod templates that the API server rejects: wrong quantities, limits below
 * requests, broken spread constraints and probes. */
int ha_rules_pods(struct ha_reader *r, const struct ha_yaml *values);

/* Finds a quota that rejects the pods of vCluster because they lack
 * requests or limits. */
int ha_rules_quota(struct ha_reader *r, const struct ha_yaml *values);

#endif
