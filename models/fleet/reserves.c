/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Which losses a fleet survives: the verdict of `nines fleet` and `nines place
 * --headroom`, and the test of each step in the search for a number of nodes.
 *
 * Every zone is lost in turn, and every node of a host with up to 500 nodes. Of a
 * larger host only the nodes with the most pods of the fleet are lost. A loss that is
 * sure to leave room is not played.
 *
 * With `spareNodes: 2` another node is drained when a node fails: the largest one of
 * its own zone, and then the largest one elsewhere.
 *
 * If the user names a failure domain, each of its members is lost too, as part of the
 * reserve for a node failure. A domain has no place in the order of the reserves,
 * because a rack may span zones.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "models/design/pods/node_duties.h"
#include "models/fleet/fleet_loss.h"
#include "models/host/changed_loads.h"
#include "models/host/domains.h"
#include "models/host/listed_pods.h"
#include "models/host/node_edit.h"
#include "models/scheduler/moved_pods.h"
#include "models/text/capped.h"
#include "sim/check.h"

#define ALL_TRIED 500

/* Worse: more stay down, more pods find no room, more stop, more are hit, more of the
 * usage has no node to go to. */
static bool is_worse(const struct ha_fleet_loss *a, const struct ha_fleet_loss *b)
{
    const uint32_t x[] = {a->n_down, a->n_no_room, a->n_stopped, a->n_hit,
                          a->n_others_stay};
    const uint32_t y[] = {b->n_down, b->n_no_room, b->n_stopped, b->n_hit,
                          b->n_others_stay};

    for (size_t i = 0; i < sizeof(x) / sizeof(x[0]); i++) {
        if (x[i] != y[i]) {
            return x[i] > y[i];
        }
    }
    return false;
}

/* A loss may take all nodes. If only some pools are judged, that is their shortage only
 * if they have pods, or the nodes that a pod would get first. Otherwise an idle pool
 * would grow, although the pods of the others cannot use it. */
static bool needs_a_node(const struct ha_fleet *f)
{
    const struct ha_host_node *node = f->kind[0].tenant.design->host.node;
    bool does = f->is_ignored == NULL || f->first_pod[f->n_nodes] > 0;
    bool has_workers = false;

    for (uint32_t n = 0; n < f->n_nodes; n++) {
        has_workers |= node[n].is_worker;
    }
    for (uint32_t n = 0; n < f->n_nodes && !does; n++) {
        does = !f->is_ignored[n] && (node[n].is_worker || !has_workers);
    }
    return does;
}

/* Notes whether a loss leaves room, and whether all stay up. */
static void judge(const struct ha_fleet *f, struct ha_reserves *r,
                  enum ha_reserve which, const struct ha_fleet_loss *loss)
{
    const bool leaves_none = !loss->is_evicted && needs_a_node(f) &&
                             (!loss->is_zone || r->standing.n_zones > 1);

    if ((loss->n_no_room > 0 || leaves_none) && r->has_room[which]) {
        r->has_room[which] = false;
        r->short_of[which] = leaves_none ? HA_SHORT_OF_NODES : loss->short_of;
        r->large[which] = loss->finds_no_gap ? loss->pending : r->large[which];
    }
    r->has_pool_room[which] &= loss->n_no_room == loss->n_stranded && !leaves_none;
    r->stays_up[which] = r->stays_up[which] && loss->n_down == 0;
}

/* ---- nodes ---- */

struct ranked_node {
    uint32_t node, n_own;
    int64_t mcpu;
    int64_t size_mcpu; /* 0 unless the size is ranked */
};

static int by_load(const void *a, const void *b)
{
    const struct ranked_node *x = a;
    const struct ranked_node *y = b;

    if (x->size_mcpu != y->size_mcpu) {
        return x->size_mcpu > y->size_mcpu ? -1 : 1;
    }
    if (x->n_own != y->n_own) {
        return x->n_own > y->n_own ? -1 : 1;
    }
    if (x->mcpu != y->mcpu) {
        return x->mcpu > y->mcpu ? -1 : 1;
    }
    return (x->node > y->node) - (x->node < y->node);
}

static const struct ranked_node *rank_nodes(struct ha_fleet *f, bool by_size)
{
    const struct ha_host *host = &f->kind[0].tenant.design->host;
    struct ranked_node *rank = sim_arena_calloc(&f->arena, f->n_nodes, sizeof(*rank));

    for (uint32_t n = 0; n < f->n_nodes; n++) {
        rank[n].node = n;
        rank[n].size_mcpu =
            by_size ? ha_host_node_amounts(&host->node[n], "allocatable").amount[0] : 0;
        for (uint32_t i = f->first_pod[n]; i < f->first_pod[n + 1]; i++) {
            rank[n].n_own += f->pod[i].pod != HA_SCHED_NONE;
            rank[n].mcpu = ha_capped_sum(rank[n].mcpu, f->pod[i].load->amount[1]);
        }
    }
    qsort(rank, f->n_nodes, sizeof(*rank), by_load);
    return rank;
}

/* Marks the failed node, and the first n - 1 others of `rank` that have its taints:
 * before all those in its zone, or before all those elsewhere. A tenant's pods may use
 * any load pool (load_pools.h). So if the node's own pool is too small, a third round
 * takes nodes of the others. */
static void mark_lost(const struct ha_fleet *f, const struct ha_reserves *r,
                      const struct ranked_node *rank, uint32_t failed, bool in_its_zone,
                      bool *is_lost)
{
    const struct ha_fleet_kind *kind = &f->kind[0];
    const struct ha_host_node *node = kind->tenant.design->host.node;
    const uint32_t class = ha_sched_taint_class(kind->tenant.sched, failed);
    const uint32_t n_rounds = f->has_fences && !f->is_plain ? 3 : 2;
    uint32_t n = r->standing.n_spare - 1;

    memset(is_lost, 0, f->n_nodes * sizeof(*is_lost));
    is_lost[failed] = true;
    for (uint32_t i = 0; i < n_rounds * f->n_nodes && n > 0; i++) {
        const uint32_t at = rank[i % f->n_nodes].node;

        if (!is_lost[at] &&
            ha_sched_is_open(kind->tenant.sched, kind->state, at,
                             i < 2 * f->n_nodes ? class : HA_SCHED_UNTAINTED) &&
            (i >= f->n_nodes || (node[at].zone == node[failed].zone) == in_its_zone)) {
            is_lost[at] = true;
            n--;
        }
    }
}

/* Where the load is only a sum, the workers of one group differ in nothing but how full
 * they are. So the first of them to be lost, which is the fullest, stands for all. */
static bool repeats_loss(const struct ha_fleet *f, uint32_t n, bool *is_group_lost)
{
    const struct ha_host *host = &f->kind[0].tenant.design->host;
    const uint32_t group = host->node[n].group;
    const bool does = is_group_lost[group];

    is_group_lost[group] = group != 0 && host->node[n].is_worker && f->is_plain &&
                           host->load.listed == NULL && host->n_spare_nodes == 1;
    return does;
}

/* Finds the most that any pod of a node requests of each resource. Returns false if
 * more than room and selectors decides where one of them can go. */
static bool find_largest(const struct ha_fleet *f, uint32_t node,
                         struct ha_sched_load *largest)
{
    for (uint32_t i = f->first_pod[node]; i < f->first_pod[node + 1]; i++) {
        const struct ha_sched_load *load = f->pod[i].load;
        const struct ha_other_pod *p = ha_rules_of(&f->pod[i]);

        if (load->volumes > 0 || load->n_devices > 0 ||
            (p != NULL && (p->tie != HA_UNTIED || p->peers.group != 0))) {
            return false;
        }
        for (size_t k = 0; k < sizeof(load->amount) / sizeof(*load->amount); k++) {
            if (load->amount[k] > largest->amount[k]) {
                largest->amount[k] = load->amount[k];
            }
        }
    }
    return true;
}

static bool is_selected_by_all(const struct ha_fleet *f, uint32_t node, uint32_t other)
{
    for (uint32_t i = f->first_pod[node]; i < f->first_pod[node + 1]; i++) {
        const struct ha_other_pod *p = ha_rules_of(&f->pod[i]);

        if (p != NULL && !p->reach.may[f->origin[other]]) {
            return false;
        }
    }
    return true;
}

/* A node's k pods all find room if k other nodes could each take any of them, since the
 * earlier pods leave one of those nodes untouched. */
static bool is_harmless(const struct ha_fleet *f, uint32_t node)
{
    const struct ha_sched *sched = f->kind->tenant.sched;
    const struct ha_host *host = &f->kind->tenant.design->host;
    const uint32_t class = ha_sched_taint_class(sched, node);
    uint32_t n_missing = f->first_pod[node + 1] - f->first_pod[node];
    struct ha_sched_load largest = {0};

    if (f->n > 0 || host->keeps_pods || host->n_spare_nodes > 1 ||
        ha_fleet_is_down(f, node) || !find_largest(f, node, &largest)) {
        return false;
    }
    for (uint32_t n = 0; n < f->n_nodes && n_missing > 0; n++) {
        if (n != node && ha_sched_is_open(sched, f->kind->state, n, class) &&
            ha_sched_load_lacks(sched, f->kind->state, n, &largest) ==
                HA_SCHED_N_RESOURCES &&
            is_selected_by_all(f, node, n)) {
            n_missing--;
        }
    }
    return n_missing == 0;
}

static void lose_each_node(struct ha_fleet *f, struct ha_reserves *r, bool is_thorough)
{
    const uint32_t n_ways = r->standing.n_spare > 1 ? 2 : 1;
    const struct ranked_node *rank = rank_nodes(f, n_ways > 1);
    const uint32_t n =
        f->n_nodes <= ALL_TRIED ? f->n_nodes : ALL_TRIED * ALL_TRIED / f->n_nodes;
    bool is_group_lost[HA_MOST_NODES] = {false};
    bool *is_lost = sim_arena_calloc(&f->arena, f->n_nodes, sizeof(bool));

    for (uint32_t i = 0;
         i < n * n_ways && (is_thorough || r->has_pool_room[HA_RESERVE_NODE]); i++) {
        const uint32_t node = rank[i / n_ways].node;

        if (repeats_loss(f, node, is_group_lost) || (i > 0 && is_harmless(f, node))) {
            continue;
        }
        mark_lost(f, r, rank, node, i % n_ways == 0, is_lost);
        const struct ha_fleet_loss loss = ha_fleet_lose_in_drain(f, is_lost, node);

        judge(f, r, HA_RESERVE_NODE, &loss);
        r->failure_lacks_room |= loss.n_no_room > loss.n_drain_no_room;
        r->drain_lacks_room |= loss.n_drain_no_room > 0;
        if (i == 0 || is_worse(&loss, &r->node)) {
            r->node = loss;
        }
    }
}

/* A member that is as bad as the worst node is shown, because the user has asked. */
static void lose_members(struct ha_fleet *f, struct ha_reserves *r, bool is_thorough)
{
    const struct ha_host *host = &f->kind[0].tenant.design->host;
    const int domain = ha_host_find_domain(host, f->domain);

    SIM_CHECK(domain >= 0);
    for (uint32_t m = 0; m < host->domain[domain].n_members &&
                         (is_thorough || r->has_pool_room[HA_RESERVE_NODE]);
         m++) {
        const struct ha_fleet_loss loss = ha_fleet_lose_member(f, (uint32_t)domain, m);
        const bool is_larger = r->node.domain == NULL || loss.n_nodes > r->node.n_nodes;

        judge(f, r, HA_RESERVE_NODE, &loss);
        r->failure_lacks_room |= loss.n_no_room > 0;
        if (is_worse(&loss, &r->node) || (is_larger && !is_worse(&r->node, &loss))) {
            r->node = loss;
        }
    }
}

static void lose_nodes(struct ha_fleet *f, struct ha_reserves *r, bool is_thorough)
{
    lose_each_node(f, r, is_thorough);
    if (f->domain != NULL) {
        lose_members(f, r, is_thorough);
    }
}

/* A notice lets them be drained. */
static void lose_spot_nodes(struct ha_fleet *f, struct ha_reserves *r)
{
    const struct ha_host_node *node = f->kind[0].tenant.design->host.node;
    bool *is_lost = sim_arena_calloc(&f->arena, f->n_nodes, sizeof(bool));
    uint32_t last = UINT32_MAX;

    for (uint32_t n = 0; n < f->n_nodes; n++) {
        is_lost[n] = ha_kube_is_spot(node[n].object);
        last = is_lost[n] ? n : last;
    }
    if (last != UINT32_MAX) {
        r->spot = ha_fleet_lose_in_drain(f, is_lost, last);
        r->spot.name = "spot";
    }
}

/* ---- zones ---- */

static void lose_zones(struct ha_fleet *f, struct ha_reserves *r, bool is_thorough)
{
    const struct ha_host *host = &f->kind[0].tenant.design->host;

    r->n_zones = host->n_zones;
    r->zone = sim_arena_calloc(&f->arena, host->n_zones, sizeof(*r->zone));
    for (uint32_t z = 0;
         z < r->n_zones && (is_thorough || r->has_pool_room[HA_RESERVE_ZONE]); z++) {
        r->zone[z] = ha_fleet_lose_zone(f, host->zone[z].name);
        judge(f, r, HA_RESERVE_ZONE, &r->zone[z]);
        if (r->standing.n_zones > 1 &&
            (r->worst == NULL || is_worse(&r->zone[z], r->worst))) {
            r->worst = &r->zone[z];
        }
    }
}

/* A pool with few nodes may have none yet in some of its zones. But several nodes that
 * share one zone were put there on purpose. */
static uint32_t count_zones(const struct ha_host *host)
{
    uint64_t used = 0; /* a bit for each of HA_MOST_ZONES */

    for (uint32_t n = 0; n < host->n_nodes + host->n_spares; n++) {
        if (n == host->n_nodes && n > 1 && __builtin_popcountll(used) == 1) {
            break;
        }
        used |= HA_BIT_OF(ha_host_node_at(host, n)->zone);
    }
    return (uint32_t)__builtin_popcountll(used);
}

/* ---- the verdict ---- */

static void inherit(struct ha_reserves *r, enum ha_reserve which)
{
    r->has_room[which] = r->has_room[which - 1];
    r->has_pool_room[which] = r->has_pool_room[which - 1];
    r->stays_up[which] = r->stays_up[which - 1];
    r->short_of[which] = r->short_of[which - 1];
    r->large[which] = r->large[which - 1];
}

static bool member_takes_servers(const struct ha_host *host, const char *name)
{
    const uint32_t domain = (uint32_t)ha_host_find_domain(host, name);

    return (ha_duties_lost_in(host, domain, NULL) & HA_DUTY_SERVER) != 0;
}

/* One failure comes before several, because it is likelier. A managed cluster lists no
 * control plane nodes. */
static void find_control_loss(struct ha_standing *s, const struct ha_host *host)
{
    const bool fails_by_one = (ha_duties_lost(host, 1, 0) & HA_DUTY_SERVER) != 0;

    s->n_control_nodes = fails_by_one ? 1 : s->n_spare;
    if (!fails_by_one && s->domain != NULL && member_takes_servers(host, s->domain)) {
        s->control_loss = HA_RESERVE_NODE;
        s->is_control_in_member = true;
    } else if (!fails_by_one && s->aim == HA_RESERVE_ZONE &&
               (ha_duties_lost(host, 0, HA_ANY_ZONES) & HA_DUTY_SERVER) != 0) {
        s->control_loss = HA_RESERVE_ZONE;
        s->n_control_nodes = host->has_single_nat ? 0 : s->n_control_nodes;
    } else if (fails_by_one || (s->n_spare > 1 && (ha_duties_lost(host, s->n_spare, 0) &
                                                   HA_DUTY_SERVER) != 0)) {
        s->control_loss = HA_RESERVE_NODE;
    }
}

/* What is known of a fleet before any loss. */
static struct ha_standing describe(const struct ha_fleet *f)
{
    const struct ha_design *design = f->kind[0].tenant.design;
    struct ha_standing s = {.n_zones = count_zones(&design->host),
                            .n_spare = design->host.n_spare_nodes,
                            .domain = f->domain,
                            .n_placed = f->n,
                            .load_frac = f->load_frac,
                            .margin_frac = design->host.margin_frac,
                            .members = design->nouns.members};

    const bool has_nodes = ha_yaml_count(design->host.listed_nodes) > 0 ||
                           ha_yaml_get(design->host_values, "nodePools") != NULL ||
                           ha_yaml_get(design->host_values, "nodes") != NULL;

    s.is_assumed = design->host.is_default || !(has_nodes || design->host.is_reshaped);
    s.load.is_changed = ha_load_is_changed(&design->host);
    s.whose = design->host.is_reshaped ? "the" : s.is_assumed ? "the assumed" : "your";
    s.aim = s.n_zones > 1 ||
                    !ha_yaml_is_null(ha_yaml_at(design->host_values, "whatIf.zones"))
                ? HA_RESERVE_ZONE
                : HA_RESERVE_NODE;
    s.aim = f->survive != HA_RESERVE_FIT ? f->survive : s.aim;
    s.aim = f->needs_no_spare ? HA_RESERVE_FIT : s.aim;
    for (uint32_t n = 0; n < f->n_nodes; n++) {
        s.n_nodes += !ha_node_is_dedicated(&design->host.node[n]);
    }
    for (uint32_t k = 0; k < f->n_kinds; k++) {
        s.n_wanted += f->kind[k].n_wanted;
    }
    s.load.n = s.n_wanted > 0 ? s.n_wanted : (uint32_t)lround(100 * s.load_frac);
    s.load.tenant = s.n_wanted > 0 ? design->nouns.tenant : NULL;
    s.is_usual_load = s.n_wanted <= 1 && s.load_frac <= 1;
    return s;
}

/* A lack of room comes before all others, except where only more zones help. */
static void conclude(struct ha_reserves *r)
{
    struct ha_standing *s = &r->standing;
    const bool is_plain = s->n_wanted == 0;

    s->has_stops = (is_plain ? r->node.n_others_stay : r->node.n_stopped) > 0;
    s->has_stops |= is_plain && s->control_loss != HA_RESERVE_FIT;
    for (uint32_t z = 0; z < r->n_zones && s->n_zones > 1 && s->aim == HA_RESERVE_ZONE;
         z++) {
        s->has_stops |=
            (is_plain ? r->zone[z].n_others_stay : r->zone[z].n_stopped) > 0;
    }
    for (int i = HA_N_RESERVES - 1; i >= 0; i--) {
        const bool is_zone = i == HA_RESERVE_ZONE;

        s->has_room[i] = r->has_room[i];
        s->holds[i] = ha_reserves_hold(r, (enum ha_reserve)i);
        if (i > (int)s->aim || s->holds[i] ||
            (r->has_room[i] && s->lack == HA_LACKS_ROOM)) {
            continue;
        }
        s->lacking = (enum ha_reserve)i;
        s->short_of_key = r->short_of[i];
        s->short_of = ha_shortage_of(r->short_of[i]);
        s->is_for_drain =
            i == HA_RESERVE_NODE && r->drain_lacks_room && !r->failure_lacks_room;
        s->n_down = is_zone && r->worst != NULL ? r->worst->n_down : r->node.n_down;
        s->lack = is_zone && ha_reserves_lack_zones(r) ? HA_LACKS_ZONES
                  : r->has_room[i]                     ? HA_LACKS_SPREAD
                                                       : HA_LACKS_ROOM;
    }
}

struct ha_reserves ha_fleet_find_reserves(struct ha_fleet *f, enum ha_reserve last,
                                          bool is_thorough)
{
    struct ha_reserves r = {.standing = describe(f),
                            .short_of = {f->pending_short_of},
                            .fits = ha_fleet_fits(f)};

    r.has_room[HA_RESERVE_FIT] = r.has_pool_room[HA_RESERVE_FIT] = r.fits;
    r.stays_up[HA_RESERVE_FIT] = true;
    for (uint32_t k = 0; k < f->n_kinds && r.short_of[HA_RESERVE_FIT] == NULL; k++) {
        r.short_of[HA_RESERVE_FIT] = f->kind[k].short_of;
    }
    const struct ha_fleet_view v = {f, f->kind->tenant.sched, f->kind->state, NULL};

    if (f->n_pending > 0 &&
        ha_fleet_finds_no_gap(&v, &f->first_pending, f->pending_usage.amount)) {
        r.large[HA_RESERVE_FIT] = f->first_pending;
    }
    if (f->n_pending > 0) {
        r.short_of[HA_RESERVE_FIT] = ha_fleet_name_shortage(
            &v, &f->first_pending, f->pending_usage.amount, r.short_of[HA_RESERVE_FIT]);
    }
    if (last >= HA_RESERVE_NODE) {
        inherit(&r, HA_RESERVE_NODE);
        lose_nodes(f, &r, is_thorough);
    }
    if (last >= HA_RESERVE_ZONE) {
        inherit(&r, HA_RESERVE_ZONE);
        lose_zones(f, &r, is_thorough);
        r.stays_up[HA_RESERVE_ZONE] &= r.standing.n_zones > 1;
    }
    if (is_thorough || r.has_pool_room[HA_RESERVE_NODE]) {
        lose_spot_nodes(f, &r);
    }
    if (is_thorough) {
        find_control_loss(&r.standing, &f->kind->tenant.design->host);
    }
    conclude(&r);
    return r;
}

bool ha_fleet_has_room(struct ha_fleet *f, enum ha_reserve reserve)
{
    struct ha_reserves r = {.standing = describe(f)};

    reserve = reserve == HA_RESERVE_ZONE && r.standing.n_zones < 2 ? HA_RESERVE_NODE
                                                                   : reserve;
    SIM_CHECK(reserve != HA_RESERVE_FIT);
    r.has_pool_room[reserve] = ha_fleet_fits(f);
    (reserve == HA_RESERVE_ZONE ? lose_zones : lose_nodes)(f, &r, false);
    return r.has_pool_room[reserve];
}

bool ha_reserves_hold(const struct ha_reserves *r, enum ha_reserve which)
{
    return r->has_room[which] && r->stays_up[which];
}

bool ha_reserves_lack_zones(const struct ha_reserves *r)
{
    if (r->standing.n_zones != 2) {
        return r->standing.n_zones < 2;
    }
    for (uint32_t z = 0; z < r->n_zones; z++) {
        if (r->zone[z].n_down > 0 && !r->zone[z].lacks_quorum) {
            return false;
        }
    }
    return r->worst != NULL && r->worst->n_down > 0;
}

const struct ha_fleet_loss *ha_reserves_deciding(const struct ha_reserves *r)
{
    const struct ha_standing *s = &r->standing;
    const bool is_node = s->lack != HA_LACKS_NOTHING && s->lacking == HA_RESERVE_NODE;
    const struct ha_fleet_loss *worst = &r->node;

    for (uint32_t z = 0; z < r->n_zones && s->aim == HA_RESERVE_ZONE && !is_node; z++) {
        const struct ha_fleet_loss *l = &r->zone[z];

        if (l->n_down != worst->n_down         ? l->n_down > worst->n_down
            : l->n_no_room != worst->n_no_room ? l->n_no_room > worst->n_no_room
            : l->n_stopped != worst->n_stopped
                ? l->n_stopped > worst->n_stopped
                : l->n_added > worst->n_added || !worst->is_zone) {
            worst = l;
        }
    }
    return worst;
}
