/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The loss of whole regions, played on the model of all (models/regions). */
#ifndef HA_REGION_DRILL_H
#define HA_REGION_DRILL_H

#include "models/drills/measure.h"

/* Returns the median length of an outage of a region. */
double ha_region_outage_s(const struct ha_target *target);

/*
 * Plays steps whose target.entity is a region, and fills the trace. A region is back
 * after `for_s`, or the median outage of the catalogue. Failovers succeed, unless
 * how->seed draws them. how->measuring gets the downtime of services; its measures
 * must be of that kind.
 */
void ha_region_drill_play(const struct ha_target *target,
                          const struct ha_drill_plan *plan,
                          const struct ha_drill_run *how, struct ha_trace *trace);

/* Returns when another region takes over from a drill of the first region alone: after
 * an outage of the service that lasts as long as the median failover. Infinity:
 * never. */
double ha_region_takeover_s(const struct ha_target *target,
                            const struct sim_timeline *line, uint32_t service,
                            double from_s);

#endif
