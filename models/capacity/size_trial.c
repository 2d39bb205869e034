/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A trial loads the designs with the settings for a number of nodes, places the fleet
 * and plays its losses, exactly as `nines fleet` does, until one lacks room. It serves
 * all reserves, because loading costs more than the losses. No size is tried twice.
 */
#include "models/capacity/size_trial.h"

#include <math.h>
#include <string.h>

#include "models/capacity/capacity_drills.h"
#include "models/capacity/capacity_internal.h"
#include "models/capacity/capacity_words.h"
#include "models/design/node_edit.h"
#include "models/design/object_keys.h"

static double estimate_needed(const struct ha_fleet *f, const struct ha_reserves *r,
                              enum ha_reserve which)
{
    const struct ha_fleet_loss *zone = which == HA_RESERVE_ZONE ? r->worst : NULL;
    const struct ha_fleet_kind *kind = &f->kind[0];
    double most = 0;

    for (int k = 0; k < HA_SCHED_N_RESOURCES; k++) {
        const struct ha_sched_share share = ha_sched_find_share(
            kind->tenant.sched, kind->state, (enum ha_sched_resource)k);

        most = fmax(most, share.all > 0 ? (double)share.used / (double)share.all : 0);
        most = fmax(most, zone != NULL ? zone->needed_frac[k] : 0);
    }
    return r->fits            ? most
           : f->n_pending > 0 ? 1 + f->n_pending / fmax(f->first_pod[f->n_nodes], 1)
                              : fmax(1, kind->n_wanted / fmax(kind->n_placed, 1));
}

void ha_trial_note(struct ha_size_search *s, struct ha_size_trial *t,
                   struct ha_fleet *f, const struct ha_reserves *r)
{
    const struct ha_host *host = &f->kind[0].tenant.design->host;

    t->n_nodes = r->standing.n_nodes;
    t->is_for_drain = r->standing.is_for_drain;
    t->lacks_zones = r->standing.lack == HA_LACKS_ZONES;
    if (r->fits && r->spot.n_nodes > 0) {
        t->eviction = (struct ha_eviction){
            r->spot.n_nodes,
            r->spot.is_evicted ? r->spot.n_no_room + r->spot.n_refused : UINT32_MAX};
    }
    t->n_workers = host->workers.n;
    t->pending = ha_pending_workload(s->arena, f, r);
    t->pool = ha_pools_measure(s->arena, s->scale.pools, f, r);
    if (r->refused.load != NULL) { /* the name must outlive the design */
        t->waiting =
            sim_arena_strdup(s->arena, ha_workload_words(s->arena, f, &r->refused));
    }
    t->usd_month = ha_nodes_usd_month(host);
    for (uint32_t n = 0; n < f->n_nodes; n++) {
        t->is_price_estimate |=
            host->node[n].is_worker && host->node[n].is_price_estimate;
        t->is_arm |= host->node[n].is_worker &&
                     strcmp(ha_node_label(host->node[n].object, "kubernetes.io/arch"),
                            "arm64") == 0;
    }
    /* What stops a virtual cluster in this placement needs no drill. */
    t->is_drilled[HA_RESERVE_NODE] = r->node.n_stopped > 0;
    t->is_drilled[HA_RESERVE_ZONE] = f->n > 0 && r->standing.has_stops;
    for (int i = 0; i < HA_N_RESERVES; i++) {
        t->needed_frac[i] = estimate_needed(f, r, (enum ha_reserve)i);
        t->has_room[i] = r->has_room[i];
        t->has_pool_room[i] = r->has_pool_room[i];
        t->stays_up[i] = r->stays_up[i];
        t->short_of[i] = r->short_of[i];
    }
}

bool ha_trial_run(struct ha_size_search *s, struct ha_size_trial *t,
                  struct sim_err *err)
{
    struct ha_capacity_request q = *s->request;
    struct ha_target *target = ha_scaled_load(&q, t->settings, s->arena, err);
    struct ha_fleet fleet;

    for (int i = 0; i < HA_N_RESERVES; i++) {
        t->short_of[i] = "nodes";
    }
    q.target = target;
    if (target != NULL && ha_capacity_place(&fleet, &q, q.study->seed, err) == 0) {
        const struct ha_reserves r =
            ha_fleet_find_reserves(&fleet, HA_RESERVE_ZONE, false);

        ha_trial_note(s, t, &fleet, &r);

        ha_fleet_release(&fleet);
    }
    ha_scaled_free(target, q.n_targets);
    return t->n_nodes > 0;
}

struct ha_size_trial *ha_trial_add(struct ha_size_search *s)
{
    struct ha_size_trial *t = sim_arena_calloc(s->arena, 1, sizeof(*t));

    memcpy(t->steps, s->steps, sizeof(t->steps));
    t->settings = ha_host_scale_settings(s->arena, &s->scale, t->steps, s->type);
    t->next = s->trials;
    s->trials = t;
    return t;
}

struct ha_size_trial *ha_trial_at(struct ha_size_search *s, int32_t x)
{
    for (int32_t i = 0; i < HA_MOST_POOLS; i++) {
        if (s->scale.can_grow[i] && (s->pool < 0 || s->pool == i)) {
            s->steps[i] = s->pool < 0 ? s->base[i] + x : x;
        }
    }
    for (struct ha_size_trial *t = s->trials; t != NULL; t = t->next) {
        if (memcmp(t->steps, s->steps, sizeof(s->steps)) == 0) {
            return t;
        }
    }
    struct ha_size_trial *t = ha_trial_add(s);

    if (!sim_study_is_interrupted(s->request->study)) {
        (void)ha_trial_run(s, t, &(struct sim_err){0});
    }
    return t;
}

bool ha_trial_is_tolerant(struct ha_size_search *s, struct ha_size_trial *t,
                          enum ha_reserve reserve)
{
    for (int i = HA_RESERVE_NODE; i <= (int)reserve; i++) {
        if (!t->is_drilled[i]) {
            t->is_drilled[i] = true;
            t->is_tolerant[i] = ha_capacity_tolerates(s->request, t->settings,
                                                      (enum ha_reserve)i, s->arena);
        }
        if (!t->is_tolerant[i]) {
            return false;
        }
    }
    return true;
}

bool ha_trial_is_safe(const struct ha_size_search *s, const struct ha_size_trial *t)
{
    bool is = s->request->is_alternative ||
              t->eviction.n_pending <= s->shrunk->eviction.n_pending;

    for (uint32_t i = 0; i < s->scale.pools->n; i++) {
        is &= t->pool[i].n_nodes >= s->scale.pools->pool[i].n_least;
    }
    return is;
}

static bool passes(const struct ha_size_search *s, const struct ha_size_trial *t)
{
    return (s->ignores_stranded ? t->has_pool_room : t->has_room)[s->reserve] &&
           (t->stays_up[s->reserve] || !s->needs_up) &&
           (s->shrunk == NULL || ha_trial_is_safe(s, t));
}

bool ha_trial_passes(void *context, int32_t x)
{
    return passes(context, ha_trial_at(context, x));
}

/* Steps do not describe such a trial, so it stays out of the search's list. */
struct ha_size_trial *ha_trial_without(struct ha_size_search *s,
                                       struct ha_size_trial *t, uint32_t pool,
                                       uint32_t zone)
{
    struct ha_size_trial *less = sim_arena_calloc(s->arena, 1, sizeof(*less));
    const char *setting = sim_arena_printf(
        s->arena, "host.whatIf.addNodes.%s@%s=-1",
        ha_escaped_key(s->arena, s->scale.pools->pool[pool].name),
        ha_escaped_key(s->arena, s->scale.design->host.zone[zone].name));

    memcpy(less->steps, t->steps, sizeof(less->steps));
    less->settings =
        ha_settings_join(s->arena, t->settings, (struct ha_settings){1, &setting});
    s->shrunk = t;
    const bool is_better = ha_trial_run(s, less, &(struct sim_err){0}) &&
                           less->n_nodes < t->n_nodes && passes(s, less);

    s->shrunk = NULL;
    return is_better ? less : t;
}

struct ha_nodes_needed ha_trial_describe(struct ha_size_search *s,
                                         struct ha_size_trial *t, const char *short_of)
{
    struct ha_nodes_needed out = {.n = t->n_nodes,
                                  .n_workers = t->n_workers,
                                  .is_enough = s->needs_up,
                                  .is_tolerant = s->needs_up &&
                                                 ha_trial_is_tolerant(s, t, s->reserve),
                                  .lacks_zones = t->lacks_zones,
                                  .is_arm = t->is_arm,
                                  .eviction = t->eviction,
                                  .is_price_estimate = t->is_price_estimate,
                                  .usd_month = t->usd_month,
                                  .short_of = short_of,
                                  .waiting = t->waiting,
                                  .pool = t->pool,
                                  .settings = t->settings};

    memcpy(out.steps, t->steps, sizeof(out.steps));
    return out;
}

const char *ha_trial_lack(struct ha_size_search *s, uint32_t pool, int32_t x)
{
    const struct ha_size_trial *t = ha_trial_at(s, x);
    const char *short_of = t->has_room[s->reserve] ? "room to spread the replicas"
                                                   : t->short_of[s->reserve];

    if (s->shrunk == NULL) {
        s->out->limit[s->reserve][pool] =
            (struct ha_pool_limit){short_of, t->is_for_drain};
    }
    return short_of;
}
