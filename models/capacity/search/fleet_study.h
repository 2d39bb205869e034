/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What a platform team asks of a host with many virtual clusters: do they fit, what
 * does one of them get, which failures stop many at once, and how long does the host
 * need to place their pods again?
 */
#ifndef HA_FLEET_STUDY_H
#define HA_FLEET_STUDY_H

#include "models/analysis/quantities.h"
#include "models/capacity/search/capacity_drills.h"
#include "sim/study.h"

/* How many virtual clusters a cause stops together. */
enum ha_reach {
    HA_REACH_ALL,  /* the region, the network, the host's control plane */
    HA_REACH_ZONE, /* those with pods in a zone */
    HA_REACH_NODE, /* those with pods on a node */
    HA_REACH_ONE,  /* one alone */
    HA_N_REACHES
};
enum ha_reach ha_cause_reach(const char *name);

/* An outage of one virtual cluster after the loss of a zone, from drills. */
struct ha_fleet_outage {
    double began_s, ended_s; /* from the loss */
    double n;                /* virtual clusters that it stands for */
};

struct ha_fleet_zone {
    struct ha_fleet_loss loss;
    uint32_t n_outages;
    struct ha_fleet_outage *outage;
};

/* One design in the fleet. */
struct ha_fleet_part {
    const struct ha_target *target;
    uint32_t n_wanted, n_placed;
    struct ha_room room;            /* how many more fit; when all were placed */
    const char *short_of, *message; /* why not all were placed, or NULL */
    struct ha_capacity_cause cause; /* why it goes down; zeros if nothing does */
    bool has_result;
    struct sim_result result;     /* of one virtual cluster, with the others as load */
    double reach_s[HA_N_REACHES]; /* its downtime a year, by enum ha_reach */
};

/* A fleet of one size. */
struct ha_fleet_case {
    uint32_t n_wanted, n_placed;
    uint32_t n_parts; /* 0: a plain cluster */
    struct ha_fleet_part part[HA_MOST_FLEET_DESIGNS];
    struct ha_sched_share share[HA_SCHED_N_RESOURCES]; /* requested of the host */
    struct ha_reserves reserves;
    /* When a design with a mistake passes: the other placements that were tried, and
     * those in which a virtual cluster stays down after the loss of a zone. */
    uint32_t n_other_seeds, n_seeds_down;
    struct ha_capacity capacity;
    unsigned conditions; /* Set by the decision: see ha_find_conditions. */
    struct ha_capacity resized[HA_MOST_NODE_SIZES]; /* with each other size of node */
    uint32_t n_zones;
    struct ha_fleet_zone *zone;
    struct ha_fleet fleet;
};

/* The zone drills last this long; nothing is known after it. */
#define HA_FLEET_WATCHED_S 3600.0

/*
 * Studies the virtual clusters of a request on their host. Its `study` says how one of
 * them is simulated. That happens if `simulated` is given: the targets of the request,
 * whose hosts then get the fleet as load. Errors: as ha_fleet_place, ha_capacity_search
 * and sim_study_run. On error nothing is left to release.
 */
int ha_fleet_study(struct ha_fleet_case *out, const struct ha_capacity_request *request,
                   struct ha_target *simulated, const struct ha_node_sizes *sizes,
                   struct sim_err *err);
void ha_fleet_case_release(struct ha_fleet_case *c);

/* Virtual clusters whose API is down at this time after the loss of the zone. */
double ha_fleet_down_at(const struct ha_fleet_zone *zone, double time_s);

/* The judged service of a part. */
const struct sim_service_result *ha_fleet_service(const struct ha_fleet_part *part);

#endif
