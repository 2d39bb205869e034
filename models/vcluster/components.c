/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The components of a design, as a platform engineer names them, for measures of
 * importance (docs/model/sensitivity.md).
 *
 *   component                      is broken while
 *   region, cloud API, host control plane, host DNS
 *                                  one of their failure modes is active
 *   releases and certificates      a change, renewal or restore of the tenant is active
 *   zone Z, node N, volume V       one of their own failure modes or planned work is
 *                                  active. If a zone outage takes a node down, the zone
 *                                  is broken, not the node
 *   API replica, etcd member, CoreDNS pod
 *                                  it is not up although its node is, or has no node.
 *                                  Pods of one kind are alike: the component stands for
 *                                  one of them, chosen at random
 *   etcd leader, syncer lease, controller-manager lease
 *                                  nobody holds it although a candidate is up
 *   extra systems, by name         they are down
 *
 * A failure belongs to the component whose timer fired. What controllers do about it
 * later belongs to no component. If there are more than SIM_MAX_COMPONENTS, the last
 * volumes and nodes are left out.
 */
#include <string.h>

#include "models/vcluster/components.h"
#include "models/vcluster/dependencies.h"
#include "sim/check.h"

/* Components that exist once, in this order. */
enum { REGION, CLOUD_API, HOST_CP, HOST_DNS, RELEASES, N_COMMON };

static const char *const common_name[N_COMMON] = {"region", "cloud API",
                                                  "host control plane", "host DNS",
                                                  "releases and certificates"};

/* Pods of one kind. */
struct kind {
    uint32_t first_pod, n_pods;
    uint32_t wanted; /* 0: the design has none */
    uint16_t at;     /* index of the component */
};

struct ha_vc_parts {
    uint32_t n;
    uint32_t common_faults[N_COMMON]; /* bits of failure modes */
    uint32_t node_faults, volume_faults;
    uint16_t leader_at, lease_at, kcm_at, extras_at; /* SIM_NO_PART: no component */
    struct kind cp, etcd, dns;
    uint16_t zones_at, nodes_at, volumes_at;
    uint32_t n_zones, n_nodes, n_volumes; /* those that have a component */
};

/* The component to which a region-wide failure mode belongs. */
static uint32_t common_of(uint32_t fm)
{
    switch (ha_fm_row[fm].effect) {
    case HA_EFFECT_NONE:
    case HA_EFFECT_POWER:
    case HA_EFFECT_LINK:
    case HA_EFFECT_KUBELET:
    case HA_EFFECT_PAUSE:
    case HA_EFFECT_STORAGE:
        break;
    case HA_EFFECT_CLOUD_API:
        return CLOUD_API;
    case HA_EFFECT_HOST_API:
        return HOST_CP;
    case HA_EFFECT_HOST_DNS:
        return HOST_DNS;
    case HA_EFFECT_PODS:
    case HA_EFFECT_STORE:
    case HA_EFFECT_CONTROL_PLANE:
    case HA_EFFECT_TENANT:
        return RELEASES;
    }
    return REGION;
}

/* ---- what is broken now ---- */

/* Share of the wanted pods that are not up although their nodes are. */
static double share_broken(const struct ha_vc *v, const struct kind *kind)
{
    uint32_t fine = 0;

    for (uint32_t i = 0; i < kind->n_pods; i++) {
        const uint32_t pod = kind->first_pod + i;
        const struct ha_pod_row *row = &v->k->pod[pod];

        if (row->stage == HA_POD_ABSENT || row->stage == HA_POD_PENDING) {
            continue;
        }
        fine += v->pod[pod].phase == HA_APP_UP ||
                !ha_infra_is_reachable(&v->k->infra, row->node);
    }
    return fine < kind->wanted ? (double)(kind->wanted - fine) / kind->wanted : 0.0;
}

static bool has_candidate(const struct ha_vc *v)
{
    for (uint32_t i = 0; i < v->plan->n_cp; i++) {
        if (ha_replica_serves(v, v->plan->cp_first + i)) {
            return true;
        }
    }
    return false;
}

/* Leaders and leases that nobody holds although a candidate is up. */
static void vacancies(const struct ha_vc *v, double *broken)
{
    const struct ha_vc_parts *parts = v->plan->parts;
    const struct ha_vc_common *c = v->common;
    const bool lease_is_open =
        c->lease_phase != HA_LEASE_HELD || c->has_controllers == 0;

    if (parts->leader_at != SIM_NO_PART) {
        broken[parts->leader_at] =
            c->leader == HA_NO_POD && c->members_up >= v->plan->quorum;
    }
    if (parts->lease_at != SIM_NO_PART) {
        broken[parts->lease_at] = lease_is_open && has_candidate(v);
    }
    broken[parts->kcm_at] = c->kcm_phase != HA_LEASE_HELD && has_candidate(v);
}

static void break_common(const struct ha_vc *v, double *broken)
{
    const struct ha_vc_parts *parts = v->plan->parts;
    const struct ha_vc_common *c = v->common;
    const uint32_t faults = v->k->infra.common->faults;

    for (uint32_t i = 0; i < N_COMMON; i++) {
        broken[i] = (faults & parts->common_faults[i]) != 0;
    }
    for (uint32_t i = 0; v->plan->extras != NULL && i < v->plan->extras->n; i++) {
        broken[parts->extras_at + i] = (c->extras_down >> i & 1u) != 0;
    }
}

static void broken(const void *plan_ptr, const struct sim_run *run, double *out)
{
    const struct ha_vc_plan *plan = plan_ptr;
    const struct ha_vc_parts *parts = plan->parts;
    struct ha_kube k = ha_kube_view_const(&plan->kube, run);
    struct ha_vc v = ha_vc_view(&k);
    const struct kind *kinds[] = {&parts->cp, &parts->etcd, &parts->dns};

    break_common(&v, out);
    vacancies(&v, out);
    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
        if (kinds[i]->wanted > 0) {
            out[kinds[i]->at] = share_broken(&v, kinds[i]);
        }
    }
    for (uint32_t z = 0; z < parts->n_zones; z++) {
        out[parts->zones_at + z] = k.infra.zone[z].faults != 0;
    }
    for (uint32_t n = 0; n < parts->n_nodes; n++) {
        const struct ha_infra_machine *m = &k.infra.machine[n];

        /* A spare row for machines that may join is not broken. Nor is a node that
         * is_calm_in_use does not look at. */
        out[parts->nodes_at + n] =
            m->is_spare == 0 &&
            ((m->faults & parts->node_faults) != 0 || m->is_destroyed != 0) &&
            (!plan->kube.has_many_awake || ha_kube_uses_node(&k, n));
    }
    for (uint32_t i = 0; i < parts->n_volumes; i++) {
        const struct ha_infra_disk *d = &k.infra.disk[i];

        out[parts->volumes_at + i] =
            (d->faults & parts->volume_faults) != 0 || d->is_blank != 0;
    }
}

/* ---- names ---- */

struct writer {
    struct sim_arena *arena;
    const char **name;
    uint32_t n;
};

static uint16_t add(struct writer *w, const char *name)
{
    SIM_CHECK(w->n < SIM_MAX_COMPONENTS);
    w->name[w->n] = name;
    return (uint16_t)w->n++;
}

/* Adds as many components as fit. Returns their number. */
static uint32_t add_named(struct writer *w, const char *what, uint32_t n,
                          const char *const *name, uint16_t *at)
{
    const uint32_t room = SIM_MAX_COMPONENTS - w->n;

    n = n < room ? n : room;
    *at = (uint16_t)w->n;
    for (uint32_t i = 0; i < n; i++) {
        (void)add(w, sim_arena_printf(w->arena, "%s %s", what, name[i]));
    }
    return n;
}

static struct kind add_kind(struct writer *w, const char *name, uint32_t first_pod,
                            uint32_t n_pods, uint32_t wanted)
{
    struct kind kind = {first_pod, n_pods, wanted, SIM_NO_PART};

    if (wanted > 0) {
        kind.at = add(w, name);
    }
    return kind;
}

static void name_pods(const struct ha_vc_plan *plan, struct writer *w,
                      struct ha_vc_parts *parts)
{
    const bool has_etcd_pods = plan->n_members > 0 && !plan->store->is_in_replica;
    const uint32_t n_dns =
        plan->n_dns > 0 ? plan->design->vcluster.coredns->replicas : 0;

    parts->cp = add_kind(w, "API replica", plan->cp_first, plan->n_cp, plan->replicas);
    parts->etcd = add_kind(w, "etcd member", plan->member_first, plan->n_members,
                           has_etcd_pods ? plan->n_members : 0);
    parts->dns = add_kind(w, "CoreDNS pod", plan->dns_first, plan->n_dns, n_dns);
}

static void name_all(const struct ha_vc_plan *plan, struct writer *w,
                     struct ha_vc_parts *parts)
{
    const struct ha_infra_plan *infra = &plan->kube.infra;

    for (uint32_t i = 0; i < N_COMMON; i++) {
        (void)add(w, common_name[i]);
    }
    parts->leader_at = plan->store->is_raft ? add(w, "etcd leader") : SIM_NO_PART;
    parts->lease_at = plan->has_lease ? add(w, "syncer lease") : SIM_NO_PART;
    parts->kcm_at = add(w, "controller-manager lease");
    parts->extras_at = (uint16_t)w->n;
    for (uint32_t i = 0; plan->extras != NULL && i < plan->extras->n; i++) {
        (void)add(w,
                  sim_arena_printf(w->arena, "system %s", plan->extras->item[i].name));
    }
    name_pods(plan, w, parts);
    parts->n_zones = add_named(w, "zone", infra->n_of[HA_KIND_ZONE], infra->zone_name,
                               &parts->zones_at);
    parts->n_nodes = add_named(w, "node", infra->n_of[HA_KIND_NODE], infra->node_name,
                               &parts->nodes_at);
    parts->n_volumes = add_named(w, "volume", infra->n_of[HA_KIND_VOLUME],
                                 infra->volume_name, &parts->volumes_at);
    parts->n = w->n;
}

/* ---- the component of each slot ---- */

static uint16_t pod_part(const struct ha_vc_parts *parts, uint32_t pod)
{
    const struct kind *kinds[] = {&parts->cp, &parts->etcd, &parts->dns};

    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
        if (kinds[i]->wanted > 0 && pod - kinds[i]->first_pod < kinds[i]->n_pods) {
            return kinds[i]->at;
        }
    }
    return SIM_NO_PART;
}

static uint16_t nth(uint16_t at, uint32_t n, uint32_t i)
{
    return i < n ? (uint16_t)(at + i) : SIM_NO_PART;
}

static uint16_t strike_part(const struct ha_vc_parts *parts, uint32_t fm,
                            uint32_t entity)
{
    switch (ha_fm_row[fm].kind) {
    case HA_KIND_REGION:
        return (uint16_t)common_of(fm);
    case HA_KIND_ZONE:
        return nth(parts->zones_at, parts->n_zones, entity);
    case HA_KIND_NODE:
        return nth(parts->nodes_at, parts->n_nodes, entity);
    case HA_KIND_VOLUME:
        return nth(parts->volumes_at, parts->n_volumes, entity);
    case HA_KIND_POD:
        return pod_part(parts, entity);
    case HA_KIND_LINK:
    case HA_N_KINDS:
        break;
    }
    return SIM_NO_PART;
}

static uint16_t part_of(const struct ha_vc_plan *plan, const struct sim_slot *slot,
                        const struct ha_slot_use *use)
{
    const struct ha_vc_parts *parts = plan->parts;

    if (use->purpose < (uint32_t)HA_N_FMS) {
        return strike_part(parts, use->purpose, use->entity);
    }
    switch (use->purpose) {
    case HA_PURPOSE_APP_LIMIT:
        return pod_part(parts, use->entity);
    case HA_PURPOSE_ELECTION:
        return parts->leader_at;
    case HA_PURPOSE_LEASE:
        return parts->lease_at;
    case HA_PURPOSE_KCM:
        return parts->kcm_at;
    case HA_PURPOSE_EXTRA:
        return slot->cls == SIM_RECOVERY ? SIM_NO_PART
                                         : (uint16_t)(parts->extras_at + use->entity);
    default:
        return SIM_NO_PART;
    }
}

static uint32_t bits_of_kind(enum ha_fm_kind kind)
{
    uint32_t bits = 0;

    for (uint32_t fm = 0; fm < HA_N_FMS; fm++) {
        bits |= ha_fm_row[fm].kind == kind ? UINT32_C(1) << fm : 0;
    }
    return bits;
}

const struct sim_components *ha_vc_components(struct ha_vc_plan *plan,
                                              const struct ha_builder *b)
{
    struct sim_components *out = sim_arena_calloc(b->arena, 1, sizeof(*out));
    struct ha_vc_parts *parts = sim_arena_calloc(b->arena, 1, sizeof(*parts));
    uint16_t *of_slot = sim_arena_calloc(b->arena, b->n_slots, sizeof(*of_slot));
    struct writer w = {.arena = b->arena};

    w.name = sim_arena_calloc(b->arena, SIM_MAX_COMPONENTS, sizeof(*w.name));
    for (uint32_t fm = 0; fm < HA_N_FMS; fm++) {
        if (ha_fm_row[fm].kind == HA_KIND_REGION) {
            parts->common_faults[common_of(fm)] |= UINT32_C(1) << fm;
        }
    }
    parts->node_faults = bits_of_kind(HA_KIND_NODE);
    parts->volume_faults = bits_of_kind(HA_KIND_VOLUME);
    name_all(plan, &w, parts);
    plan->parts = parts;
    for (uint32_t s = 0; s < b->n_slots; s++) {
        of_slot[s] = part_of(plan, &b->slot[s], &b->use[s]);
    }
    *out = (struct sim_components){
        .n = w.n, .name = w.name, .of_slot = of_slot, .broken = broken};
    return out;
}
