/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Assembles the model: a design becomes one struct sim_model.
 *
 * The plan is made in this order: kube (and infra below it) compiles nodes, pods,
 * volumes, failure modes and controllers; vcluster adds its distributions, slots and
 * rows; the extra systems come last. Every slot has a (purpose, entity) pair, and the
 * number of the purpose says whether infra, kube or vcluster handles its events.
 *
 * An event: the handler of the slot changes its rows. Then the controllers of kube
 * and the parts of vcluster run level-triggered until nothing changes
 * (ha_kube_reconcile calls reconcile() in its loop).
 *
 * At the start everything is healthy: pods are placed as the scheduler would place
 * them on the empty cluster, all processes are up, the first member leads the store,
 * and the first replica holds both leases. By symmetry it does not matter which one.
 *
 * Errors found here: a pod that fits on no node, with its position in the file, and
 * more than 63 members. Errors in the values alone are found when the design is read
 * (models/readers/chart/rules.c).
 */
#include "models/vcluster/vcluster_model.h"
#include "models/objects/render.h"

#include <stdio.h>
#include <string.h>

#include "models/vcluster/components.h"
#include "models/vcluster/dependencies.h"
#include "models/vcluster/schedulable.h"
#include "models/vcluster/host/simulated_host.h"
#include "models/vcluster/tenant.h"
#include "models/vcluster/tenant_delays.h"
#include "sim/check.h"

static const char *const service_name[HA_N_VC_SERVICES] = {
#define HA_SERVICE(id, name, ...) name,
#include "models/design/services.def"
#undef HA_SERVICE
};

/* ---- level-triggered parts, in order of dependence ---- */

/* Changes that the parts read, except POD: see reconcile. */
#define INPUTS                                                                         \
    (HA_DIRTY_COMMON | HA_DIRTY_ZONE | HA_DIRTY_MACHINE | HA_DIRTY_DISK |              \
     HA_DIRTY_PROCESS | HA_DIRTY_OWNER)

/* Derives from the changed pods who is reachable. */
static void refresh(struct ha_vc *v, struct ha_kube *k)
{
    const uint64_t pods = v->k->changed.pods;
    const uint32_t n = v->plan->kube.n_pods;
    bool has_names = ha_infra_host_dns_is_up(&v->k->infra);

    for (uint32_t pod = ha_row_next(pods, 0, n); pod < n;
         pod = ha_row_next(pods, pod + 1, n)) {
        struct ha_vc_pod *p = &v->pod[pod];
        bool is_reachable = ha_kube_process_is_reachable(v->k, pod);

        if (is_reachable != p->is_reachable) {
            p->is_reachable = is_reachable;
            ha_raft_link_changed(v, pod);
            ha_kube_touch(k, ha_row_bit(pod)); /* its probe has read the old value */
        }
        if (has_names) {
            p->lacks_names = 0;
            p->data &= (uint8_t)~HA_DATA_UNDIALED;
        }
    }
}

static void reconcile(struct ha_kube *k, uint32_t dirty)
{
    struct ha_vc v = ha_vc_view(k);

    /* Only the repair of lost data reads what a pod does without a process. */
    if ((dirty & INPUTS) == 0 &&
        !((dirty & HA_DIRTY_POD) != 0 && ha_repair_is_due(&v))) {
        return;
    }
    refresh(&v, k);
    if ((k->changed.pods & v.plan->store_and_cp) != 0) {
        ha_raft_refresh(&v);
        ha_repair_reconcile(&v, k);
        ha_raft_reconcile(&v, k);
        ha_replica_reconcile(&v, k);
        ha_syncer_reconcile(&v, k);
        ha_kcm_reconcile(&v, k);
    }
    ha_dns_reconcile(&v, k);
}

static bool is_dns_pod(const struct ha_vc_plan *plan, uint32_t pod)
{
    return pod - plan->dns_first < plan->n_dns;
}

static bool is_cp_pod(const struct ha_vc_plan *plan, uint32_t pod)
{
    return pod - plan->cp_first < plan->n_cp;
}

static void fire_own(struct ha_kube *k, uint32_t purpose, uint32_t entity,
                     uint32_t slot)
{
    struct ha_vc v = ha_vc_view(k);

    switch ((enum ha_vc_purpose)purpose) {
    case HA_PURPOSE_APP_UP:
    case HA_PURPOSE_APP_LIMIT:
        if (is_cp_pod(v.plan, entity)) {
            ha_replica_fire(&v, k, (enum ha_vc_purpose)purpose, entity);
        } else if (is_dns_pod(v.plan, entity)) {
            ha_dns_fire(&v, k, entity);
        } else {
            ha_raft_fire(&v, k, (enum ha_vc_purpose)purpose, entity);
        }
        break;
    case HA_PURPOSE_SLOW_FSYNC:
        if (v.plan->n_members < 2) {
            ha_kcm_lease_lost(&v, k);
        } else {
            ha_raft_fire(&v, k, (enum ha_vc_purpose)purpose, entity);
        }
        break;
    case HA_PURPOSE_STICKY:
    case HA_PURPOSE_ELECTION:
        ha_raft_fire(&v, k, (enum ha_vc_purpose)purpose, entity);
        break;
    case HA_PURPOSE_REFILL:
    case HA_PURPOSE_RESTORE:
        ha_repair_fire(&v, k, (enum ha_vc_purpose)purpose, entity);
        break;
    case HA_PURPOSE_CANDIDATE:
    case HA_PURPOSE_LEASE:
    case HA_PURPOSE_CONTROLLERS:
        ha_syncer_fire(&v, k, (enum ha_vc_purpose)purpose, entity);
        break;
    case HA_PURPOSE_KCM:
        ha_kcm_fire(&v, k);
        break;
    case HA_PURPOSE_EXTRA:
        ha_extras_fire(&v, entity, slot);
        break;
    case HA_PURPOSE_VC_END:
        SIM_CHECK(false);
    }
}

/* ---- callbacks of the engine ---- */

static void settle(struct ha_kube *k)
{
    struct ha_vc v = ha_vc_view(k);

    for (uint32_t pod = 0; pod < v.plan->kube.n_pods; pod++) {
        if (!ha_kube_process_runs(k, pod)) {
            continue;
        }
        v.pod[pod].phase = HA_APP_UP;
        v.pod[pod].is_failing = 0;
        v.pod[pod].was_ready = !is_cp_pod(v.plan, pod) && !is_dns_pod(v.plan, pod);
        sim_disarm(k->run, ha_vc_slot(v.plan, HA_PURPOSE_APP_UP, pod));
        sim_disarm(k->run, ha_vc_slot(v.plan, HA_PURPOSE_APP_LIMIT, pod));
    }
}

static void start(const void *plan_ptr, struct sim_run *run)
{
    const struct ha_vc_plan *plan = plan_ptr;
    struct ha_kube k = ha_kube_view(&plan->kube, run);
    struct ha_vc v = ha_vc_view(&k);

    v.common->leader = plan->n_members > 0 && plan->store->is_raft
                           ? (uint16_t)plan->member_first
                           : HA_NO_POD;
    v.common->winner = HA_NO_POD;
    v.common->holder = plan->has_lease ? (uint16_t)plan->cp_first : HA_NO_POD;
    v.common->kcm_holder = (uint16_t)plan->cp_first;
    v.common->lease_phase = HA_LEASE_HELD;
    v.common->kcm_phase = HA_LEASE_HELD;
    v.common->has_controllers = plan->has_lease;
    v.common->api_was_up = 1;
    ha_kube_start(&k);
    settle(&k);
    ha_extras_start(&v);
    ha_kube_touch(&k, HA_ALL_ROWS);
    ha_kube_reconcile(&k);
    ha_services_refresh(&v);
}

/* Changes that the services read. */
#define SERVICES (INPUTS | HA_DIRTY_READY)

#ifdef SIM_DEBUG
static bool services_are_fresh(const struct ha_kube *k)
{
    struct ha_vc v = ha_vc_view(k);
    struct ha_vc_common before = *v.common;

    ha_services_refresh(&v);
    return memcmp(&before, v.common, sizeof(before)) == 0;
}
#endif

static void fire(const void *plan_ptr, struct sim_run *run, uint32_t slot)
{
    const struct ha_vc_plan *plan = plan_ptr;
    struct ha_slot_use use = plan->kube.use[slot];
    struct ha_kube k = ha_kube_view(&plan->kube, run);

    if (use.purpose < HA_PURPOSE_OWNER) {
        ha_kube_fire(&k, use.purpose, use.entity);
    } else {
        fire_own(&k, use.purpose, use.entity, slot);
    }
    if ((ha_kube_reconcile(&k) & SERVICES) != 0 || use.purpose == HA_PURPOSE_EXTRA) {
        struct ha_vc v = ha_vc_view(&k);

        ha_services_refresh(&v);
    }
    SIM_DEBUG_CHECK(services_are_fresh(&k));
}

static const struct ha_vc_common *common_of(const struct ha_vc_plan *plan,
                                            const struct sim_run *run)
{
    const unsigned char *state = sim_state_const(run);

    return (const void *)(state + plan->common_at);
}

static uint64_t down(const void *plan_ptr, const struct sim_run *run)
{
    return common_of(plan_ptr, run)->down;
}

static bool is_failing_over(const void *plan_ptr, const struct sim_run *run)
{
    return common_of(plan_ptr, run)->winner != HA_NO_POD;
}

static void degraded(const void *plan_ptr, const struct sim_run *run, double *bad)
{
    const struct ha_vc_plan *plan = plan_ptr;
    const struct ha_vc_common *common = common_of(plan, run);

    if (common->is_degraded != 0) {
        struct ha_kube k = ha_kube_view_const(&plan->kube, run);
        struct ha_vc v = ha_vc_view(&k);

        (void)ha_services_down(&v, bad);
        return;
    }
    for (uint32_t s = 0; s < HA_N_VC_SERVICES; s++) {
        bad[s] = common->down >> s & 1;
    }
}

static void blame(const void *plan_ptr, const struct sim_run *run, uint32_t service,
                  double *share)
{
    const struct ha_vc_plan *plan = plan_ptr;
    struct ha_kube k = ha_kube_view_const(&plan->kube, run);
    struct ha_vc v = ha_vc_view(&k);

    ha_services_blame(&v, service, share);
}

static bool pods_are_calm(const struct ha_vc *v)
{
    for (uint32_t pod = 0; pod < v->plan->kube.n_pods; pod++) {
        const struct ha_vc_pod *p = &v->pod[pod];
        bool exists = v->k->pod[pod].stage != HA_POD_ABSENT;

        if (p->data != 0 || p->is_failing || (exists && p->phase != HA_APP_UP)) {
            return false;
        }
    }
    return true;
}

static bool is_calm_on(bool (*host_is_calm)(const struct ha_kube *k),
                       const struct ha_vc_plan *plan, const struct sim_run *run)
{
    struct ha_kube k = ha_kube_view_const(&plan->kube, run);
    struct ha_vc v = ha_vc_view(&k);

    return host_is_calm(&k) && pods_are_calm(&v) && v.common->data_is_lost == 0 &&
           v.common->lease_phase == HA_LEASE_HELD &&
           v.common->kcm_phase == HA_LEASE_HELD &&
           (!plan->has_lease || v.common->has_controllers) &&
           (!plan->store->is_raft || v.common->store_works) &&
           ha_extras_are_calm(plan, run);
}

static bool is_calm(const void *plan, const struct sim_run *run)
{
    return is_calm_on(ha_kube_is_calm, plan, run);
}

static bool is_calm_in_use(const void *plan, const struct sim_run *run)
{
    return is_calm_on(ha_kube_is_calm_in_use, plan, run);
}

static bool is_unused(const void *plan_ptr, const struct sim_run *run, uint32_t slot)
{
    const struct ha_vc_plan *plan = plan_ptr;
    const struct ha_slot_use use = plan->kube.use[slot];
    const struct ha_kube k = ha_kube_view_const(&plan->kube, run);

    return use.purpose < (uint32_t)HA_N_FMS &&
           ha_fm_row[use.purpose].kind == HA_KIND_NODE &&
           !ha_kube_uses_node(&k, use.entity);
}

static int explain(const void *plan_ptr, const struct sim_run *run, uint32_t slot,
                   char *text, size_t size)
{
    const struct ha_vc_plan *plan = plan_ptr;
    struct ha_slot_use use = plan->kube.use[slot];
    struct ha_kube k = ha_kube_view_const(&plan->kube, run);
    struct ha_vc v = ha_vc_view(&k);

    if (use.purpose < HA_PURPOSE_OWNER) {
        return ha_kube_explain(&k, use.purpose, use.entity, text, size);
    }
    if (use.purpose == HA_PURPOSE_EXTRA) {
        return ha_blocks_explain(&plan->extras->item[use.entity].at, run, slot, text,
                                 size);
    }
    return ha_vc_explain(&v, use.purpose, use.entity, text, size);
}

/* ---- making the plan ---- */

static int check_members(const struct ha_design *design, struct sim_err *err)
{
    uint32_t members = ha_store_members(&design->vcluster);

    if (members > HA_ELECTION_MAX_MEMBERS) {
        return sim_err_set(err, SIM_ERR_LIMIT, "%u etcd members; the maximum is %d",
                           members, HA_ELECTION_MAX_MEMBERS);
    }
    return 0;
}

struct workloads {
    struct ha_kube_workload_spec spec[3];
    uint32_t n;
    int cp, etcd, dns; /* index or -1 */
};

static int add_workload(struct workloads *w, const struct ha_workload *workload,
                        const struct ha_kube_owner *owner,
                        const struct ha_design *design)
{
    struct ha_kube_workload_spec *spec;

    if (workload->replicas == 0) {
        return -1;
    }
    spec = &w->spec[w->n];
    ha_kube_workload_spec_init(spec, workload, &design->catalog);
    spec->owner = owner;
    ha_vc_fill_workload(spec, design);
    return (int)w->n++;
}

/* Does the API survive the loss of any one pod of the control plane or the store? */
static bool survives_one_pod(const struct ha_vcluster *vc)
{
    const uint32_t members = ha_store_members(vc);

    return vc->cp->replicas > 1 && (members == 0 || members > 2);
}

static int plan_kube(struct ha_vc_plan *plan, struct workloads *w, struct ha_builder *b,
                     const struct ha_model_options *options, struct sim_err *err)
{
    const struct ha_design *design = plan->design;
    struct ha_kube_spec spec = {
        .catalog = &design->catalog,
        .workload = w->spec,
        .n_pdbs = design->n_budgets,
        .pdb = design->budget,
        .fm_off = options->causes_off |
                  (survives_one_pod(&design->vcluster) ? HA_FM_BIT(BAD_ROLLOUT) : 0),
        .flat_backoff = options->flat_backoff,
        .lone_drains = options->lone_drains,
        .owner_plan = plan,
        .owner_reconcile = reconcile};

    struct ha_rendered rendered;
    struct ha_quota_limit limit[HA_QUOTA_LIMITS];

    w->cp = add_workload(w, design->vcluster.cp, &ha_vc_cp_owner, design);
    w->etcd = add_workload(w, design->vcluster.etcd, &ha_vc_etcd_owner, design);
    w->dns = add_workload(w, design->vcluster.coredns, &ha_vc_dns_owner, design);
    uint32_t n_pods[HA_MOST_WORKLOADS];

    for (uint32_t i = 0; i < w->n; i++) {
        n_pods[i] = ha_kube_n_pods(&w->spec[i]);
    }
    if (!options->all_nodes && !options->exponential_delays) {
        design = ha_simulated_host(b->arena, design, n_pods);
    }
    spec.host = &design->host;
    ha_render(b->arena, design, n_pods, &rendered);
    spec.n_objects = rendered.n_objects;
    spec.object = rendered.object;
    spec.n_workloads = w->n;
    spec.n_quotas = ha_quota_limits(design, limit);
    spec.quota = limit;
    return ha_kube_plan_init(&plan->kube, b, &spec, err);
}

static void plan_members(struct ha_vc_plan *plan, const struct workloads *w)
{
    const struct ha_vcluster *vc = &plan->design->vcluster;
    const struct ha_kube_workload *load = plan->kube.workload;
    uint32_t members = ha_store_members(vc);

    plan->cp_first = load[w->cp].first_pod;
    plan->n_cp = load[w->cp].n_pods;
    plan->replicas = vc->cp->replicas;
    plan->has_lease = vc->cp->replicas > 1 && plan->has_leases && plan->has_syncer;
    plan->cp_keeps_name = vc->cp->is_statefulset;
    if (members > 0) {
        plan->member_first =
            plan->store->is_in_replica ? plan->cp_first : load[w->etcd].first_pod;
        plan->n_members = members;
        plan->quorum = ha_etcd_quorum(members);
    }
    plan->store_and_cp = ha_row_range(plan->cp_first, plan->n_cp) |
                         ha_row_range(plan->member_first, plan->n_members);
    plan->dns_is_embedded = vc->coredns_is_embedded;
    plan->has_dns = vc->coredns_is_embedded || w->dns >= 0;
    if (w->dns >= 0) {
        plan->dns_first = load[w->dns].first_pod;
        plan->n_dns = load[w->dns].n_pods;
    }
}

static size_t round_up(size_t n)
{
    return (n + 7u) & ~(size_t)7u;
}

static void plan_rows(struct ha_vc_plan *plan)
{
    plan->common_at = round_up(plan->kube.state_end);
    plan->pods_at = plan->common_at + sizeof(struct ha_vc_common);
    plan->state_end =
        round_up(plan->pods_at + plan->kube.n_pods * sizeof(struct ha_vc_pod));
    plan->notes_at = round_up(plan->kube.notes_end);
    plan->notes_end = plan->notes_at + sizeof(struct ha_vc_notes);
}

static int plan_causes(struct ha_vc_plan *plan, struct sim_arena *arena,
                       struct sim_err *err)
{
    uint32_t n_extras = plan->extras == NULL ? 0 : plan->extras->n;

    plan->n_causes = HA_CAUSE_EXTRA + n_extras;
    if (plan->n_causes > SIM_MAX_CAUSES) {
        return sim_err_set(err, SIM_ERR_LIMIT, "%u root causes; the maximum is %d",
                           plan->n_causes, SIM_MAX_CAUSES);
    }
    plan->cause = sim_arena_calloc(arena, plan->n_causes, sizeof(*plan->cause));
    for (uint32_t i = 0; i < HA_N_FMS; i++) {
        plan->cause[i] = ha_fm_row[i].title;
    }
    plan->cause[HA_CAUSE_OTHER] = "other";
    for (uint32_t i = 0; i < n_extras; i++) {
        plan->cause[HA_CAUSE_EXTRA + i] = plan->extras->item[i].name;
    }
    return 0;
}

static void fill_model(const struct ha_vc_plan *plan, const struct ha_builder *b,
                       struct sim_model *out)
{
    memset(out, 0, sizeof(*out));
    out->name = plan->design->name;
    out->plan = plan;
    out->n_slots = b->n_slots;
    out->slot = b->slot;
    out->n_dists = b->n_dists;
    out->dist = b->dist;
    out->n_choices = b->n_choices;
    out->choice_id = b->choice_id;
    out->n_services = HA_N_VC_SERVICES;
    out->service = service_name;
    out->n_causes = plan->n_causes;
    out->cause = plan->cause;
    out->state_bytes = plan->state_end;
    out->notes_bytes = plan->notes_end;
    out->year_s = SIM_YEAR_S;
    out->start = start;
    out->fire = fire;
    out->down = down;
    out->is_calm = is_calm;
    if (plan->kube.has_many_awake) {
        out->is_calm_in_use = is_calm_in_use;
        out->is_unused = is_unused;
    }
    out->degraded = degraded;
    out->blame = blame;
    out->is_failing_over = is_failing_over;
    out->explain = explain;
}

static int make_model(const struct ha_design *design,
                      const struct ha_model_options *options, struct sim_arena *arena,
                      struct sim_model *out, struct sim_err *err)
{
    struct ha_vc_plan *plan = sim_arena_calloc(arena, 1, sizeof(*plan));
    struct workloads loads = {.n = 0};
    struct ha_builder b;
    int rc = check_members(design, err);

    ha_build_init(&b, arena, options->exponential_delays);
    plan->design = design;
    plan->store = design->vcluster.store;
    plan->has_leases = !options->no_leases;
    plan->has_syncer = design->vcluster.has_syncer;
    if (rc == 0) {
        rc = plan_kube(plan, &loads, &b, options, err);
    }
    if (rc == 0) {
        rc = ha_vc_check_schedulable(arena, plan, err);
    }
    if (rc != 0) {
        return rc;
    }
    plan_members(plan, &loads);
    plan_rows(plan);
    ha_vc_dists_make(plan, &b);
    ha_vc_slots_make(plan, &b, plan->kube.infra.pod_id);
    rc = ha_extras_plan(plan, &b, design, err);
    if (rc == 0) {
        rc = plan_causes(plan, arena, err);
    }
    if (rc != 0) {
        return rc;
    }
    ha_extras_place(plan, &b);
    plan->kube.use = b.use;
    plan->kube.n_slots = b.n_slots;
    plan->kube.model_end = plan->state_end;
    fill_model(plan, &b, out);
    ha_services_name_common(plan, out);
    out->components = ha_vc_components(plan, &b);
    out->parameters = ha_build_parameters(&b);
    return 0;
}

/* Messages about pods that cannot be placed name the number of nodes: on an error the
 * whole host is asked. */
int ha_vcluster_model(const struct ha_design *design,
                      const struct ha_model_options *options, struct sim_arena *arena,
                      struct sim_model *out, struct sim_err *err)
{
    struct ha_model_options whole = *options;

    if (make_model(design, options, arena, out, err) == 0) {
        return 0;
    }
    whole.all_nodes = true;
    return make_model(design, &whole, arena, out, err);
}
