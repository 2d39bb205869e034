/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The constants of the model of several regions. regions_model.c makes them, and
 * failover.c runs on them. */
#ifndef HA_REGIONS_PLAN_H
#define HA_REGIONS_PLAN_H

#include "models/infra/infra.h"
#include "models/regions/regions.h"
#include "sim/part.h"

#define HA_MOST_SHARED 6
#define HA_AT_ONCE     UINT32_MAX /* in place of a distribution */

/* The slots of the whole begin with these; those of the parts follow. */
enum {
    HA_SLOT_STAGE = 0,
    HA_SLOT_BACK = HA_N_FAILOVER_STAGES,
    HA_SLOT_UNROUTE,                                       /* one for each region */
    HA_SLOT_LOSS = HA_SLOT_UNROUTE + HA_MOST_REGIONS,      /* begin and end, for each */
    HA_SLOT_SHARED = HA_SLOT_LOSS + (2 * HA_MOST_REGIONS), /* likewise */
    HA_N_REGION_SLOTS = HA_SLOT_SHARED + (2 * HA_MOST_SHARED)
};

/* Everything that changes, besides the parts. Sets of regions are bits. */
struct ha_failover_row {
    uint16_t own_down[HA_MOST_REGIONS]; /* services, by the model of the region */
    uint16_t down;                      /* services of the whole */
    uint8_t serving;                    /* where writes go */
    uint8_t unrouted;                   /* active regions that get no requests */
    uint8_t left;                       /* by the last failover, and still down */
    uint8_t lost;                       /* in a drill */
    uint8_t shared;                     /* bits of shared failures that last */
    uint8_t dependencies;               /* bits of those that are down */
    uint8_t phase;                      /* HA_PHASE_..., or 1 + stage */
    uint8_t target;                     /* of the failover under way, else 0 */
};

enum { HA_PHASE_IDLE = 0, HA_PHASE_FAILED = HA_N_FAILOVER_STAGES + 1 };

/* A region or a dependency. */
struct ha_region_part {
    struct sim_part part;
    const char *name;
    uint8_t service[SIM_MAX_SERVICES]; /* of the part, for each one of the whole */
    uint8_t cause[SIM_MAX_CAUSES];     /* of the whole, for each one of the part */
    const struct ha_infra_plan *infra; /* NULL for a reliability system */
};

/* A failure that strikes several regions at once. */
struct ha_shared_failure {
    enum ha_fm mode;
    uint32_t strike_dist, heal_dist;
    uint16_t services; /* that it takes down */
    uint8_t regions;
    uint8_t cause;
};

struct ha_regions_plan {
    const struct ha_regions *spec;
    uint32_t n_parts; /* the regions, then the dependencies */
    struct ha_region_part part[HA_MOST_REGIONS + HA_MOST_DEPENDENCIES];
    uint32_t n_shared;
    struct ha_shared_failure shared[HA_MOST_SHARED];
    uint32_t stage_dist[HA_N_FAILOVER_STAGES][HA_MOST_REGIONS]; /* by the target */
    uint32_t back_dist;
    /* The delay of a failover then outweighs the rare moments in which a waiting region
     * is down too. So importance sampling leaves the failures of that region alone. */
    bool has_slow_failover;

    uint32_t n_services; /* without HA_FAILOVER_SERVICE */
    uint32_t n_causes;
    /* Bits of services. */
    uint16_t judged;    /* what the health checks of the router see */
    uint16_t trigger;   /* what a failover follows */
    uint16_t reads;     /* served by each active region, also beside a writer */
    uint16_t reachable; /* down while a region cannot be reached: all but the data */
    uint16_t counter;   /* HA_FAILOVER_SERVICE; 0 if there is no room for it */
    uint8_t delay_cause, failed_cause, loss_cause;
};

/* Sets the callbacks of a model whose plan is a struct ha_regions_plan. */
void ha_failover_set_callbacks(struct sim_model *model);

#endif
