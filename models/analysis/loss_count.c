/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * People ask whether a service tolerates the failure of any node, or of any node while
 * any other one is drained. Simulating all these would take too long, but counting is
 * cheap: take the lost pods out of the census, and ask the gates.
 *
 * A crash takes all pods of its node at once. A drain takes as many as their
 * PodDisruptionBudget allows, because the next ones wait for a replacement. But nodes
 * must be patched, so a budget does not protect pods that can never be evicted, or that
 * a local disk ties to the node. Nor does it help that a pod is unready already.
 *
 * A host may drain several nodes at once (drain.concurrency). The further nodes are
 * then the fullest ones of one workload, or of all together, and each such choice is
 * counted. They lose those pods that the budget still allows. How the drains keep pace
 * with each other plays no part.
 *
 * A zone or a member of a domain takes all its nodes. A domain of disks takes only the
 * pods whose volumes it stalls.
 *
 * Two nodes are equal if they have the same zone, duties and numbers of pods. Pairs of
 * equal nodes are counted once, so a hundred replicas cost no more than six.
 *
 * Leaves out: time, and with it failovers and replacements. Drills add those
 * (loss_trial.c).
 */
#include "models/analysis/loss_count.h"

#include <string.h>

#include "models/design/pods/node_duties.h"
#include "models/design/pods/workload_pods.h"
#include "models/design/rates/domain_rates.h"
#include "models/workloads/behaviour.h"
#include "sim/check.h"
#include "sim/memory.h"

/* ---- the map ---- */

struct ha_site *ha_pod_map_site(struct ha_pod_map *map, uint32_t node, uint32_t zone)
{
    for (uint32_t i = 0; i < map->n_sites; i++) {
        if (map->site[i].node == node) {
            return &map->site[i];
        }
    }
    map->site = sim_realloc(map->site, map->n_sites + 1, sizeof(*map->site));
    map->site[map->n_sites] = (struct ha_site){.node = node, .zone = zone};
    return &map->site[map->n_sites++];
}

void ha_pod_map_add(struct ha_pod_map *map, uint32_t workload, uint32_t node,
                    uint32_t zone, bool works)
{
    ha_census_add(&map->census, workload, zone, works);
    if (works && node != HA_NO_PLACE) {
        ha_pod_map_site(map, node, zone)->n_pods[workload]++;
    }
}

/* A pod works from the time that its process answers until it is deleted, and a member
 * of a quorum only while it votes. */
struct ha_pod_map ha_pod_map_of(const struct ha_kube *k, uint32_t lost_node)
{
    const struct ha_world v = ha_world_view(k);
    struct ha_pod_map map = {v.plan->design, v.plan->gates, .plan = v.plan};

    for (uint32_t pod = 0; pod < k->plan->n_pods; pod++) {
        const uint32_t w = k->plan->pod_workload[pod];
        const uint32_t at = k->pod[pod].node;
        const bool is_placed = k->pod[pod].stage >= HA_POD_BOUND;
        const bool works = ha_process_answers(&v, pod) && at != lost_node &&
                           (k->pod[pod].flags & HA_POD_TERMINATING) == 0 &&
                           (v.plan->keeper[w] == NULL || v.pod[pod].is_member);

        if (ha_pod_is_wanted(&v, pod)) {
            ha_pod_map_add(&map, w, at,
                           is_placed ? k->infra.plan->node_zone[at] : HA_NO_PLACE,
                           works);
        }
    }
    return map;
}

void ha_pod_map_divide(struct ha_pod_map *map, uint32_t domain,
                       uint32_t (*member_of)(const void *context, uint32_t domain,
                                             uint32_t node),
                       const void *context)
{
    map->domain = &map->design->host.domain[domain];
    for (struct ha_site *site = map->site; site < map->site + map->n_sites; site++) {
        const uint32_t m = member_of(context, domain, site->node);

        site->member = m != HA_NO_MEMBER ? &map->domain->member[m] : nullptr;
    }
}

/* No replica can serve while the store that it reads has no majority. */
static uint32_t find_down(const struct ha_pod_map *map, struct ha_census *census)
{
    /* A best case never lacks the pods of the workload that it spares. */
    if (map->design->spared != NULL) {
        census->running[map->design->spared->index] = map->design->spared->replicas;
    }
    for (uint32_t w = 0; map->plan != NULL && w < map->design->n_workloads; w++) {
        const struct ha_program_plan *store = map->plan->main[w]->store;

        if (store != NULL &&
            census->running[store->program->workload->index] < store->needed) {
            census->running[w] = 0;
        }
    }
    return ha_gates_count(map->gates, map->design, 0, census).all_down;
}

/* A volume that exists already may reach several zones, whatever its class. */
bool ha_pods_keep_zones(const struct ha_world_plan *plan, uint32_t workload)
{
    const struct ha_kube_workload *load = &plan->kube.workload[workload];

    return ha_kube_is_static(load) ||
           (load->is_statefulset && load->has_volume && load->is_zonal &&
            plan->design->workload[workload]->bound == NULL);
}

uint32_t ha_pod_map_down(const struct ha_pod_map *map)
{
    struct ha_census census = map->census;

    return find_down(map, &census);
}

/* ---- one loss ---- */

struct counting {
    const struct ha_pod_map *map;
    uint32_t most_evicted[HA_MOST_WORKLOADS]; /* at one time; 0: all */
    uint32_t sharing[HA_MOST_WORKLOADS];      /* the workloads of its budget, as bits */
    void (*note)(void *context, const struct ha_counted_loss *loss);
    void *context;
};

bool ha_node_is_listed(const uint32_t *list, uint32_t n, uint32_t node)
{
    for (uint32_t i = 0; i < n; i++) {
        if (list[i] == node) {
            return true;
        }
    }
    return false;
}

static bool is_hit(const struct ha_site *site, const struct ha_counted_loss *loss)
{
    return site->node == loss->node || site->node == loss->drained ||
           (site->zone == loss->zone && loss->zone != HA_NO_PLACE) ||
           (site->member == loss->member && loss->member != nullptr);
}

static bool fails_duty(const struct ha_pod_map *map, const struct ha_counted_loss *loss,
                       unsigned duty)
{
    uint32_t n = 0;
    uint32_t n_lost = 0;

    for (uint32_t i = 0; i < map->n_sites; i++) {
        const struct ha_site *site = &map->site[i];

        if ((site->duties & duty) != 0) {
            n++;
            n_lost += is_hit(site, loss) || (site->duties & HA_DUTY_UNMET) != 0;
        }
    }
    return ha_duty_fails(duty, n, n_lost);
}

/* Sums the numbers of those workloads whose bits are set. */
static uint32_t sum_of(const uint16_t *n_pods, uint32_t workloads)
{
    uint32_t n = 0;

    for (uint32_t w = 0; w < HA_MOST_WORKLOADS && workloads >> w != 0; w++) {
        n += (workloads >> w & 1) * n_pods[w];
    }
    return n;
}

/* Holds a loss while its pods are taken. */
struct taking {
    struct ha_counted_loss loss;
    struct ha_census census;
    uint16_t n_evicted[HA_MOST_WORKLOADS];
};

static void take_pods(struct taking *t, const struct ha_site *site, uint32_t w,
                      uint32_t n)
{
    const uint32_t zone = site->zone != HA_NO_PLACE ? site->zone : HA_CENSUS_NO_ZONE;

    SIM_DEBUG_CHECK(t->census.running[w] >= n);
    t->census.running[w] -= n;
    t->census.lost[w][zone] += (uint16_t)n;
    t->loss.n_lost[w] += (uint16_t)n;
}

/* Evicts the pods of one workload from a site, as far as its budget allows. */
static void evict(const struct counting *c, struct taking *t,
                  const struct ha_site *site, uint32_t w)
{
    const bool is_first = site->node == t->loss.drained;
    const uint32_t n_gone =
        is_first ? 0 : sum_of(t->n_evicted, c->sharing[w] & t->loss.chosen_for);
    const uint32_t most = c->most_evicted[w];
    uint32_t n = site->n_pods[w];

    if (most > 0 && n_gone >= most) {
        return;
    }
    if (most > 0 && n > most - n_gone &&
        !ha_has_local_volume(&c->map->design->host, c->map->design->workload[w])) {
        n = most - n_gone;
    }
    t->n_evicted[w] += (uint16_t)n;
    t->loss.evicted |= (uint32_t)(n > 0) << w;
    take_pods(t, site, w, n);
}

/* Returns the next node of the batch, or NULL if no other has such pods. */
static const struct ha_site *find_fullest(const struct ha_pod_map *map,
                                          const struct ha_counted_loss *loss)
{
    const struct ha_site *fullest = NULL;
    uint32_t most = 0;

    for (const struct ha_site *site = map->site; site < map->site + map->n_sites;
         site++) {
        const uint32_t n = sum_of(site->n_pods, loss->chosen_for);

        if (n > most && !is_hit(site, loss) &&
            !ha_node_is_listed(loss->further.node, loss->further.n, site->node)) {
            most = n;
            fullest = site;
        }
    }
    return fullest;
}

static void drain_further(const struct counting *c, struct taking *t)
{
    const struct ha_design *design = c->map->design;
    struct ha_batch *further = &t->loss.further;

    SIM_CHECK(design->host.drain_batch <= HA_MOST_DRAINED);
    while (t->loss.chosen_for != 0 && further->n + 1 < design->host.drain_batch) {
        const struct ha_site *site = find_fullest(c->map, &t->loss);

        if (site == NULL) {
            return;
        }
        further->node[further->n++] = site->node;
        for (uint32_t w = 0; w < design->n_workloads; w++) {
            if ((t->loss.chosen_for >> w & 1) != 0) {
                evict(c, t, site, w);
            }
        }
    }
}

static void take(const struct counting *c, struct taking *t)
{
    const struct ha_pod_map *map = c->map;

    t->census = map->census;
    for (const struct ha_site *site = map->site; site < map->site + map->n_sites;
         site++) {
        for (uint32_t w = 0; is_hit(site, &t->loss) && w < map->design->n_workloads;
             w++) {
            if (site->node == t->loss.drained) {
                evict(c, t, site, w);
            } else if (t->loss.member == nullptr ||
                       ha_domain_takes(&map->design->host, map->domain,
                                       map->design->workload[w])) {
                take_pods(t, site, w, site->n_pods[w]);
            }
        }
    }
    drain_further(c, t);
}

static void count_loss(const struct counting *c, uint32_t zone, uint32_t node,
                       uint32_t drained, uint32_t chosen_for,
                       const struct ha_domain_member *member)
{
    const struct ha_pod_map *map = c->map;
    struct taking t = {
        .loss = {zone, node, drained, .chosen_for = chosen_for, .member = member}};

    take(c, &t);
    t.loss.down = find_down(map, &t.census);
    t.loss.stops_host_api =
        fails_duty(map, &t.loss, HA_DUTY_API) || fails_duty(map, &t.loss, HA_DUTY_ETCD);
    c->note(c->context, &t.loss);
}

/* ---- all losses ---- */

static void read_budgets(struct counting *c)
{
    const struct ha_design *design = c->map->design;

    for (uint32_t i = 0; i < design->n_budgets; i++) {
        const struct ha_budget_spec *budget = &design->budget[i];
        uint32_t n_pods = 0;

        for (uint32_t w = 0; w < design->n_workloads; w++) {
            n_pods += (budget->workloads >> w & 1) * design->workload[w]->replicas;
        }
        for (uint32_t w = 0; w < design->n_workloads; w++) {
            if ((budget->workloads >> w & 1) != 0) {
                c->sharing[w] = budget->workloads;
                c->most_evicted[w] = ha_budget_allows(budget->pdb, n_pods);
            }
        }
    }
}

/* Does a site before this one, other than `except`, equal it? */
static bool is_repeated(const struct ha_pod_map *map, const struct ha_site *site,
                        const struct ha_site *except)
{
    for (const struct ha_site *other = map->site; other < site; other++) {
        if (other != except && other->zone == site->zone &&
            other->duties == site->duties &&
            memcmp(other->n_pods, site->n_pods, sizeof(site->n_pods)) == 0) {
            return true;
        }
    }
    return false;
}

static void count_pair(const struct counting *c, const struct ha_site *drained,
                       uint32_t node)
{
    const struct ha_design *design = c->map->design;

    for (uint32_t w = 0; design->host.drain_batch > 1 && w < design->n_workloads; w++) {
        if (drained->n_pods[w] > 0) {
            count_loss(c, HA_NO_PLACE, node, drained->node, UINT32_C(1) << w, nullptr);
        }
    }
    count_loss(c, HA_NO_PLACE, node, drained->node, UINT32_MAX, nullptr);
}

/* The last pair stands for the crash of any idle node. */
static void count_pairs(const struct counting *c, const struct ha_site *drained)
{
    for (uint32_t i = 0; i < c->map->n_sites; i++) {
        const struct ha_site *site = &c->map->site[i];

        if (site != drained && !is_repeated(c->map, site, drained)) {
            count_pair(c, drained, site->node);
        }
    }
    count_pair(c, drained, HA_NO_PLACE);
}

/* A member without a site takes nothing. */
static void count_members(const struct counting *c)
{
    const struct ha_pod_map *map = c->map;
    bool *is_counted = sim_alloc(map->domain->n_members + 1, sizeof(*is_counted));

    for (const struct ha_site *s = map->site; s < map->site + map->n_sites; s++) {
        if (s->member != nullptr && !is_counted[s->member - map->domain->member]) {
            is_counted[s->member - map->domain->member] = true;
            count_loss(c, HA_NO_PLACE, HA_NO_PLACE, HA_NO_PLACE, 0, s->member);
        }
    }
    sim_free(is_counted);
}

void ha_count_losses(const struct ha_pod_map *map, enum ha_loss_kind kind,
                     void (*note)(void *context, const struct ha_counted_loss *loss),
                     void *context)
{
    struct counting c = {.map = map, .note = note, .context = context};

    if (kind == HA_LOSE_MEMBERS) {
        count_members(&c);
        return;
    }
    if (kind == HA_LOSE_ZONES) {
        for (uint32_t zone = 0; zone < map->design->host.n_zones; zone++) {
            count_loss(&c, zone, HA_NO_PLACE, HA_NO_PLACE, 0, nullptr);
        }
        return;
    }
    read_budgets(&c);
    for (uint32_t i = 0; i < map->n_sites; i++) {
        if (kind == HA_LOSE_NODE) {
            count_loss(&c, HA_NO_PLACE, map->site[i].node, HA_NO_PLACE, 0, nullptr);
        } else if (!is_repeated(map, &map->site[i], NULL)) {
            count_pairs(&c, &map->site[i]);
        }
    }
}

/* Drills call this for each pair of workloads, and most workloads have lost no pod. */
static void revive(struct ha_census *census, uint32_t workload)
{
    static constexpr uint16_t none[HA_CENSUS_ZONES] = {};
    uint16_t *lost = census->lost[workload];

    if (memcmp(lost, none, sizeof(none)) == 0) {
        return;
    }
    for (uint32_t zone = 0; zone < HA_CENSUS_ZONES; zone++) {
        census->running[workload] += lost[zone];
        lost[zone] = 0;
    }
}

bool ha_loss_is_due_to(const struct ha_pod_map *map, const struct ha_counted_loss *loss,
                       uint32_t service, uint32_t workload, uint32_t *n_left)
{
    struct counting c = {.map = map};
    struct taking t = {.loss = {loss->zone, loss->node, loss->drained,
                                .chosen_for = loss->chosen_for,
                                .member = loss->member}};

    read_budgets(&c);
    take(&c, &t);
    for (uint32_t w = 0; w < map->design->n_workloads; w++) {
        if (w != workload) {
            revive(&t.census, w);
        }
    }
    if (ha_gates_count(map->gates, map->design, service, &t.census).is_up) {
        return false;
    }
    *n_left = t.census.running[workload];
    return true;
}
