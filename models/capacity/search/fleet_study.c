/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Studies a fleet in three steps.
 *
 *   1. The scheduler places all virtual clusters (models/fleet). Losses of nodes and
 *      zones are replayed over this placement, and on hosts with other numbers of
 *      nodes (capacity_search.c).
 *   2. One virtual cluster of each design is simulated in full. The pods of all others
 *      are a load of the nodes.
 *   3. The loss of each zone is played as a drill, once for each virtual cluster with
 *      delays of its own (at most MOST_PLAYED; more are scaled). This shows how many
 *      are down at the same moment.
 *
 * Together or alone? Each cause of downtime has a reach: the region, a zone, a node, or
 * one virtual cluster. So the simulation of one shows how much of its downtime it
 * shares with others.
 */
#include "models/analysis/design_study.h"
#include "models/capacity/search/fleet_study.h"

#include <math.h>
#include <string.h>

#include "models/capacity/search/part_sizing.h"
#include "models/drills/play/drill.h"
#include "models/fleet/fleet_load.h"
#include "models/host/node_edit.h"
#include "models/infra/cause_words.h"
#include "models/scheduler/moved_pods.h"
#include "sim/memory.h"

#define MOST_PLAYED 200

/* Other placements are tried until they have this many virtual clusters together. */
#define LUCK_TENANTS 60

/* ---- together or alone ---- */

enum ha_reach ha_cause_reach(const char *name)
{
    const enum ha_fm mode = ha_cause_mode(name);

    switch (mode != HA_N_FMS ? ha_fm_row[mode].kind : HA_KIND_POD) {
    case HA_KIND_REGION:
        return ha_fm_row[mode].effect < HA_EFFECT_PODS ? HA_REACH_ALL : HA_REACH_ONE;
    case HA_KIND_ZONE:
        return HA_REACH_ZONE;
    case HA_KIND_NODE:
    case HA_KIND_DOMAIN:
        return HA_REACH_NODE;
    default:
        return HA_REACH_ONE;
    }
}

const struct sim_service_result *ha_fleet_service(const struct ha_fleet_part *part)
{
    return &part->result.service[0];
}

static void sum_reaches(struct ha_fleet_part *part)
{
    const struct sim_service_result *s = ha_fleet_service(part);

    for (uint32_t i = 0; i < s->n_causes; i++) {
        const struct sim_estimate e =
            ha_downtime_s(&part->result, s->cause[i].unavailability);

        if (e.is_known) {
            part->reach_s[ha_cause_reach(s->cause[i].name)] += e.value;
        }
    }
}

/* ---- the loss of a zone, minute by minute ---- */

static void add_outage(struct ha_fleet_zone *zone, double began_s, double ended_s,
                       double n)
{
    zone->outage =
        sim_realloc(zone->outage, zone->n_outages + 1, sizeof(*zone->outage));
    zone->outage[zone->n_outages++] = (struct ha_fleet_outage){began_s, ended_s, n};
}

/* Plays the loss of a zone once, and adds the outages that ended. Returns false when
 * the API was still down at the end. */
static bool play_zone(struct ha_fleet_zone *zone, const struct ha_drill *drill,
                      const struct ha_drill_plan *plan, uint64_t seed)
{
    const struct ha_drill_run how = {.seed = seed, .until_s = -1};
    const uint32_t n_before = zone->n_outages;
    bool is_up = true;
    struct ha_trace trace;

    ha_drill_play(drill, plan, &how, &trace);
    for (size_t i = 0; i < trace.n_outages; i++) {
        const struct ha_trace_outage *o = &trace.outage[i];

        if (o->service == 0) {
            add_outage(zone, o->began_s - trace.from_s, o->ended_s - trace.from_s, 1);
            is_up = is_up && o->ended_s - trace.from_s < plan->watch_s;
        }
    }
    ha_trace_release(&trace);
    zone->n_outages = is_up ? zone->n_outages : n_before;
    return is_up;
}

/*
 * How many virtual clusters of design `k` are down after the loss of a zone. The
 * placement says which ones stay down. Drills say how long the others are: each drill
 * places its pods anew, so only those that recover are counted, and scaled.
 */
static void follow_zone(struct ha_fleet_case *c, uint32_t k, uint32_t z,
                        const struct ha_drill *drill, const struct sim_study *study)
{
    const struct ha_drill_plan plan = {
        .n_steps = 1,
        .step = {{.order = HA_FM_ZONE_MAJOR,
                  .target = {.kind = HA_KIND_ZONE, .entity = z},
                  .for_s = 2 * HA_FLEET_WATCHED_S}},
        .watch_s = HA_FLEET_WATCHED_S};
    const uint32_t n_placed = c->part[k].n_placed;
    const uint32_t n_played = n_placed < MOST_PLAYED ? n_placed : MOST_PLAYED;
    struct ha_fleet_zone *zone = &c->zone[z];
    const uint32_t n_down = zone->loss.n_down_of[k];
    const uint32_t first = zone->n_outages;
    uint32_t n_back = 0;

    for (uint32_t i = 0; i < n_played && !sim_study_is_interrupted(study); i++) {
        n_back += play_zone(zone, drill, &plan, study->seed + i);
    }
    for (uint32_t i = first; i < zone->n_outages; i++) {
        zone->outage[i].n = (double)(n_placed - n_down) / n_back;
    }
    if (n_down > 0) {
        add_outage(zone, 0, HUGE_VAL, n_down);
    }
}

static int follow_zones(struct ha_fleet_case *c, uint32_t k,
                        const struct sim_study *study, struct sim_err *err)
{
    struct ha_drill drill;
    int rc = ha_drill_open_zones(&drill, c->part[k].target, err);

    if (rc != 0) {
        return rc;
    }
    for (uint32_t z = 0; z < c->n_zones; z++) {
        follow_zone(c, k, z, &drill, study);
    }
    ha_drill_close(&drill);
    return 0;
}

double ha_fleet_down_at(const struct ha_fleet_zone *zone, double time_s)
{
    double n = 0;

    for (uint32_t i = 0; i < zone->n_outages; i++) {
        const struct ha_fleet_outage *o = &zone->outage[i];

        n += o->began_s <= time_s && time_s < o->ended_s ? o->n : 0;
    }
    return n;
}

/* ---- a fleet ---- */

/* Simulates one virtual cluster among the others. */
static int study_part(struct ha_fleet_case *c, uint32_t k, struct ha_target *target,
                      const struct sim_study *study, struct sim_err *err)
{
    struct ha_fleet_part *part = &c->part[k];

    if (part->n_placed == 0) {
        return 0;
    }
    ha_fleet_load(&c->fleet, k, c->reserves.zone, &target->design);
    int rc = ha_target_remodel(target, err);

    if (rc == -(int)SIM_ERR_INPUT || rc == -(int)SIM_ERR_NO_ROOM) {
        return 0; /* the model was made before: now the host is too full to start it */
    }
    if (rc == 0) {
        rc = ha_study_run(0, target->model, study, true, &part->result, err);
    }
    if (rc == 0) {
        part->has_result = true;
        sum_reaches(part);
        rc = follow_zones(c, k, study, err);
    }
    return rc;
}

static void note_placement(struct ha_fleet_case *c, const struct ha_target *target)
{
    struct ha_fleet *f = &c->fleet;
    struct ha_node_usage unplaced = f->pending_usage;

    c->n_placed = f->n;
    for (uint32_t k = 0; k < c->n_parts; k++) {
        const struct ha_fleet_kind *kind = &f->kind[k];
        struct ha_fleet_part *part = &c->part[k];

        *part = (struct ha_fleet_part){.target = &target[k],
                                       .n_wanted = kind->n_wanted,
                                       .n_placed = kind->n_placed,
                                       .short_of = kind->short_of,
                                       .message = kind->message};
        c->n_wanted += kind->n_wanted;
        for (uint32_t s = 0; s < ha_tenant_n_seats(&kind->tenant); s++) {
            const struct ha_sched_load load = ha_tenant_seat_load(&kind->tenant, s);

            ha_usage_add_load(&unplaced, &load, kind->n_wanted - kind->n_placed);
        }
        if (kind->short_of == NULL) {
            part->room = ha_fleet_room(f, k);
        }
    }
    const struct ha_tenant *tenant = &f->kind[0].tenant;
    const double margin_frac = tenant->design->host.margin_frac;

    /* No pod requests the margin. */
    ha_tenant_keep_margin(tenant, f->kind[0].state, margin_frac, -1);
    for (uint32_t n = 0; n < f->n_nodes; n++) {
        const uint32_t n_counted = !ha_node_is_dedicated(&tenant->design->host.node[n]);

        for (enum ha_sched_resource r = 0; r < HA_SCHED_N_RESOURCES; r++) {
            const struct ha_sched_share own =
                ha_sched_share_of(tenant->sched, f->kind[0].state, r, n, n_counted);

            c->share[r].used += own.used;
            c->share[r].all += own.all;
        }
    }
    ha_tenant_keep_margin(tenant, f->kind[0].state, margin_frac, 1);
    if (margin_frac > 0) { /* the pods that it keeps out have their requests too */
        c->share[HA_SCHED_OF_CPU].used += unplaced.amount[0];
        c->share[HA_SCHED_OF_MEMORY].used += unplaced.amount[1];
        c->share[HA_SCHED_OF_PODS].used += unplaced.amount[2];
    }
}

/* A design with a mistake can pass because its few virtual clusters happen to be spread
 * well. Other seeds show that. */
static void try_other_seeds(struct ha_fleet_case *c,
                            const struct ha_capacity_request *request)
{
    const struct sim_study *study = request->study;

    if (!ha_request_has_mistake(request) || request->survive == HA_RESERVE_NODE ||
        !ha_reserves_hold(&c->reserves, HA_RESERVE_ZONE)) {
        return;
    }
    while (c->n_other_seeds * c->n_wanted < LUCK_TENANTS &&
           !sim_study_is_interrupted(study)) {
        struct ha_fleet other;
        bool is_down = false;

        if (ha_capacity_place(&other, request, study->seed + c->n_other_seeds + 1,
                              &(struct sim_err){0}) != 0) {
            return;
        }
        for (uint32_t z = 0; z < c->n_zones && !is_down; z++) {
            is_down = ha_fleet_lose_zone(&other, c->zone[z].loss.name).n_down > 0;
        }
        c->n_other_seeds++;
        c->n_seeds_down += is_down;
        ha_fleet_release(&other);
    }
}

int ha_fleet_study(struct ha_fleet_case *c, const struct ha_capacity_request *request,
                   struct ha_target *simulated, const struct ha_node_sizes *sizes,
                   struct sim_err *err)
{
    const struct ha_host *host = &request->target->design.host;

    memset(c, 0, sizeof(*c));
    int rc = ha_capacity_place(&c->fleet, request, request->study->seed, err);

    if (rc != 0) {
        return rc;
    }
    c->n_parts = request->is_plain ? 0 : request->n_targets;
    note_placement(c, request->target);
    c->reserves = ha_fleet_find_reserves(&c->fleet, HA_RESERVE_ZONE, true);
    c->n_zones = host->n_zones;
    c->zone = sim_arena_calloc(&c->fleet.arena, host->n_zones, sizeof(*c->zone));
    for (uint32_t z = 0; z < host->n_zones; z++) {
        c->zone[z].loss = c->reserves.zone[z];
    }
    try_other_seeds(c, request);
    for (uint32_t i = 0; i <= sizes->n && rc == 0; i++) {
        rc = ha_capacity_search(i < sizes->n ? &c->resized[i] : &c->capacity,
                                &c->fleet.arena, request, &c->fleet, &c->reserves,
                                i < sizes->n ? sizes->size[i].text : NULL, err);
    }
    const struct ha_nodes_needed *advised = ha_capacity_advised(&c->capacity);
    const bool goes_down =
        rc == 0 &&
        (c->capacity.today.has_stops || c->n_seeds_down > 0 ||
         (advised->n > 0 &&
          !(advised->is_tolerant && c->capacity.needed[HA_RESERVE_NODE].is_tolerant)));

    for (uint32_t k = 0; k < c->n_parts && goes_down; k++) {
        c->part[k].cause = ha_capacity_find_cause(&request->target[k], &c->fleet, k,
                                                  &c->capacity, request->study);
    }
    for (uint32_t k = 0; simulated != NULL && k < c->n_parts && rc == 0; k++) {
        rc = study_part(c, k, &simulated[k], request->study, err);
    }
    if (rc != 0) {
        ha_fleet_case_release(c);
    }
    return rc;
}

void ha_fleet_case_release(struct ha_fleet_case *c)
{
    for (uint32_t k = 0; k < c->n_parts; k++) {
        if (c->part[k].has_result) {
            sim_result_release(&c->part[k].result);
        }
    }
    for (uint32_t z = 0; z < c->n_zones; z++) {
        sim_free(c->zone[z].outage);
    }
    c->n_parts = c->n_zones = 0; /* so that it may be released again */
    ha_fleet_release(&c->fleet);
}
