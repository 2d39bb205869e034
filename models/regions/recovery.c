/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 *   one region, with data       a restore from the last backup
 *   one region, without data    waiting for the region
 *   several active regions      the router's detection
 *   else                        the stages of a failover to the warmest other region
 *
 * A store that cannot be replicated, such as etcd, is restored from its backup even if
 * the other region is declared to be a standby.
 */
#include "models/regions/recovery.h"

#include <math.h>

#include "models/workloads/backup.h"

#define MOST_P    0.95
#define SUM_CELLS 200

static void set_rto(struct ha_recovery *r, const struct sim_dist *time, double more_s)
{
    r->rto_s = more_s + (time != NULL ? sim_dist_quantile(time, 0.5) : 0);
    r->rto_p95_s = more_s + (time != NULL ? sim_dist_quantile(time, MOST_P) : 0);
}

static void set_backups(struct ha_recovery *r, const struct ha_design *design)
{
    const struct ha_backup backup =
        design != NULL ? ha_backup_of(design) : (struct ha_backup){.is_made = false};

    r->rpo_s = backup.is_made ? backup.mean_lost_s : HUGE_VAL;
    r->rpo_most_s = backup.is_made ? backup.most_lost_s : HUGE_VAL;
}

static struct ha_recovery in_one_region(const struct ha_design *design)
{
    const bool has_data = ha_design_has_data(design);
    struct ha_recovery r = {.how = NULL};
    struct sim_dist time;

    if (ha_catalog_duration(&design->catalog,
                            has_data ? HA_PARAM_RESTORE_EVENT_DURATION
                                     : HA_PARAM_REGION_DATAPLANE_DURATION,
                            &time)) {
        r.how = has_data ? "restore in the same region" : "wait for the region";
        set_rto(&r, &time, 0);
    }
    if (has_data) {
        set_backups(&r, design);
    }
    return r;
}

static void add_stages(struct ha_recovery *r, const struct ha_regions *regions,
                       int n_stages, const struct sim_dist *restore,
                       struct sim_arena *arena)
{
    const uint32_t to = regions->spare < regions->n ? regions->spare : 0;
    struct sim_dist random[HA_N_FAILOVER_STAGES + 1];
    uint32_t n = 0;
    double fixed_s = 0;

    for (int stage = 0; stage < n_stages + (restore != NULL); stage++) {
        const struct sim_dist *time =
            stage == n_stages
                ? restore
                : ha_failover_time(regions, (enum ha_failover_stage)stage, to);

        if (time->kind == SIM_DIST_DETERMINISTIC) {
            fixed_s += time->mean_s;
        } else {
            random[n++] = *time;
        }
    }
    if (n > 1) {
        random[0] = sim_dist_sum(arena, n, random, SUM_CELLS);
    }
    set_rto(r, n > 0 ? random : NULL, fixed_s);
}

struct ha_recovery ha_recovery_of(const struct ha_regions *regions,
                                  const struct ha_design *design,
                                  struct sim_arena *arena)
{
    struct ha_recovery r = {.how = NULL};

    if (regions == NULL || regions->n == 1) {
        return design != NULL ? in_one_region(design) : r;
    }
    const bool is_routed = ha_regions_are_routed(regions);
    const struct ha_region *to = &regions->region[is_routed ? 1 : regions->spare];
    const bool is_restore = to->role == HA_ROLE_COLD ||
                            (design != NULL && ha_design_lone_store(design) != NULL);
    struct sim_dist restore;
    /* The start of a cold region or a standby includes the restore. */
    const bool adds_restore =
        is_restore && to->role != HA_ROLE_COLD && to->role != HA_ROLE_STANDBY &&
        ha_catalog_duration(&design->catalog, HA_PARAM_RESTORE_EVENT_DURATION,
                            &restore);

    add_stages(&r, regions, is_routed ? 1 : HA_N_FAILOVER_STAGES,
               adds_restore ? &restore : NULL, arena);
    r.how = is_routed && !is_restore
                ? "the router leaves the region out"
                : sim_arena_printf(arena, "%s %s",
                                   is_restore ? "restore in" : "failover to", to->name);
    if (regions->has_data && !is_restore && regions->lag.mean_s > 0) {
        r.rpo_s = regions->lag.mean_s;
        r.rpo_most_s = sim_dist_quantile(&regions->lag, MOST_P);
    } else if (is_restore && regions->backup_s > 0) {
        r.rpo_s = regions->backup_s / 2;
        r.rpo_most_s = regions->backup_s;
    } else if (is_restore && regions->has_data) {
        set_backups(&r, design);
    }
    return r;
}

bool ha_recovery_meets_rto(const struct ha_recovery *r,
                           const struct ha_objectives *limit)
{
    return !limit->has_rto || (r->how != NULL && r->rto_p95_s <= limit->rto_s);
}

bool ha_recovery_meets_rpo(const struct ha_recovery *r,
                           const struct ha_objectives *limit)
{
    return !limit->has_rpo || (r->how != NULL && r->rpo_most_s <= limit->rpo_s);
}

bool ha_recovery_meets(const struct ha_recovery *recovery,
                       const struct ha_objectives *objectives)
{
    return ha_recovery_meets_rto(recovery, objectives) &&
           ha_recovery_meets_rpo(recovery, objectives);
}
