/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How often a loss stops a service, and for how long: numbers and their words. */
#ifndef HA_STOPS_H
#define HA_STOPS_H

#include "models/text/number_text.h"
#include "models/text/printable.h"
#include "sim/result.h"

#define HA_STOP_S 60.0 /* a service that is down for longer has stopped */

/* What one loss does to one service. */
struct ha_stops {
    uint32_t n;       /* placements played */
    uint32_t n_stops; /* those with more than HA_STOP_S of downtime */
    double stop_s;    /* their median downtime; infinity: it never ended; 0: none */
    double pause_s;   /* median downtime of the others: elections and takeovers */
    double longest_s;
    bool is_one_of_two; /* of two zones, one is fatal in each placement */
};

/* Sums up the downtimes of n placements, and sorts them. */
struct ha_stops ha_stops_count(double *downtime_s, uint32_t n);

/* Returns the share of placements in which the service stops, with its 95 %
 * interval. */
struct sim_estimate ha_stops_share(const struct ha_stops *stops);

/* Returns how often it stops: "never", "28 % of the time", "for 1 of 2 zones" or
 * "always". */
struct ha_text ha_stops_words(const struct ha_stops *stops);

/* Returns what a stop of this service is called: "API unreachable", "consul down". */
struct ha_name ha_service_stop(const char *service);

/* Returns the name of a node without its domain: "ip-10-42-3-17". */
struct ha_name ha_node_words(const char *node);

/* Returns for how long: "6 h 1 min" or "never ends"; "" if it never stops. */
struct ha_text ha_stops_length(const struct ha_stops *stops);

#endif
