/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The services of the tenant: up or down, and the share of requests that fail while
 * they are up.
 *
 *   api-read, api-write  a replica in the Service's endpoints answers. Reads of the
 *                        Kubernetes API are linearizable, so reads and writes need the
 *                        store alike. The services differ only by extra systems.
 *   control-loop         the syncer leads, and the tenant's and the host's API work;
 *                        without syncer, the controller manager leads
 *   dns                  a DNS pod in the endpoints answers
 *   data                 the store has its data. Down from a loss until the restore is
 *                        done. Losses are counted; their duration does not matter.
 *
 * A failure of the whole tenant (a bad change, an expired certificate, a restore)
 * also takes services down, whatever the pods do.
 *
 * Each row of services.def names one of the rules below, or a rule in another file.
 *
 * Failing share of the API: the share of endpoints that do not answer (a client is
 * sent to each endpoint with equal odds until it is removed), plus the connections of
 * API servers to a deployed etcd of M members that hang:
 *
 *   - 1/M for each member whose node has fallen silent, until keepalive ends the
 *     connections (at most 40 s);
 *   - after that, until the member leaves the Service's endpoints: the new connections
 *     that are sent to this member again;
 *   - while the host's DNS is down: 1/M for each member that has ended, since nobody
 *     can connect again.
 *
 * Not modelled: clients of a member whose process alone restarts need about a second.
 *
 * Sources: k8s.io/apiserver pkg/storage/storagebackend/factory/etcd3.go (keepalive 30
 * + 10 s); Kubernetes Services and EndpointSlices.
 */
#include "models/design/fingerprint.h"
#include "models/vcluster/blame.h"
#include "models/vcluster/dependencies.h"
#include "models/vcluster/tenant.h"

/* ---- API ---- */

static void count_endpoints(const struct ha_vc *v, uint32_t *all, uint32_t *good)
{
    *all = 0;
    *good = 0;
    for (uint32_t i = 0; i < v->plan->n_cp; i++) {
        uint32_t pod = v->plan->cp_first + i;

        if ((v->k->pod[pod].flags & HA_POD_ENDPOINT) != 0) {
            (*all)++;
            *good += ha_replica_serves(v, pod);
        }
    }
}

/* Is the pod on a node that fell silent? New connections to it hang; they are not
 * refused. */
static bool is_silent(const struct ha_vc *v, uint32_t pod)
{
    const struct ha_pod_row *row = &v->k->pod[pod];

    return row->stage >= HA_POD_STARTING &&
           !ha_infra_is_reachable(&v->k->infra, row->node);
}

/* Share of an API server's store connections that hang: see the top of this file. */
static double hanging_share(const struct ha_vc *v)
{
    uint32_t n_hanging = 0;
    uint32_t n_endpoints = 0;
    uint32_t n_moved = 0; /* silent, dropped by clients, still an endpoint */

    if (!v->plan->store->is_raft || v->plan->store->is_in_replica ||
        v->plan->store->is_beside) {
        return 0.0;
    }
    for (uint32_t i = 0; i < v->plan->n_members; i++) {
        uint32_t pod = v->plan->member_first + i;
        bool is_endpoint = (v->k->pod[pod].flags & HA_POD_ENDPOINT) != 0;
        bool hangs = (v->pod[pod].data & (HA_DATA_STICKY | HA_DATA_UNDIALED)) != 0 ||
                     (v->pod[pod].is_member && !ha_raft_hears_leader(v, pod));

        n_hanging += hangs;
        n_endpoints += is_endpoint;
        n_moved += is_endpoint && !hangs && is_silent(v, pod);
    }
    if (n_moved == 0) {
        return (double)n_hanging / v->plan->n_members;
    }
    return (n_hanging + (double)n_moved * n_moved / n_endpoints) / v->plan->n_members;
}

static bool api_is_up(const struct ha_vc *v, double *bad)
{
    uint32_t all, good;

    count_endpoints(v, &all, &good);
    if (good > 0) {
        *bad = 1.0 - (double)good / all * (1.0 - hanging_share(v));
    }
    return good > 0;
}

/* Is the replica down only because its store is? */
static bool lacks_only_store(const struct ha_vc *v, uint32_t pod)
{
    return v->pod[pod].is_reachable && !v->pod[pod].lacks_names &&
           !ha_store_is_usable(v, pod) &&
           (v->pod[pod].phase == HA_APP_UP || v->pod[pod].phase == HA_APP_WAITING);
}

static void blame_replicas(const struct ha_vc *v, struct ha_shares *s)
{
    for (uint32_t i = 0; i < v->plan->n_cp; i++) {
        uint32_t pod = v->plan->cp_first + i;
        bool is_wanted =
            v->k->pod[pod].stage != HA_POD_ABSENT || v->plan->n_cp == v->plan->replicas;

        if (!is_wanted) {
            continue; /* a spare row of a Deployment */
        }
        if (lacks_only_store(v, pod)) {
            ha_blame_store(v, s, 1.0);
        } else if (!ha_replica_serves(v, pod) ||
                   (v->k->pod[pod].flags & HA_POD_ENDPOINT) == 0) {
            ha_blame_add(s, ha_blame_pod(v, pod), 1.0);
        }
    }
}

const struct ha_service_rule ha_service_api = {api_is_up, blame_replicas};

/* ---- control loop ---- */

static void blame_control_loop(const struct ha_vc *v, struct ha_shares *s)
{
    const struct ha_infra *infra = &v->k->infra;
    uint8_t host = ha_infra_host_api_cause(infra);

    if (!ha_infra_host_api_is_up(infra) && host != SIM_NO_CAUSE) {
        ha_blame_add(s, host, 1.0);
    } else if (!v->plan->has_syncer && v->note->kcm_cause != 0) {
        ha_blame_add(s, ha_blame_noted(v->note->kcm_cause), 1.0);
    } else if (!v->plan->has_lease) {
        blame_replicas(v, s);
    } else if (v->note->holder_cause != 0) {
        ha_blame_add(s, ha_blame_noted(v->note->holder_cause), 1.0);
    } else if (v->common->holder != HA_NO_POD) {
        if (lacks_only_store(v, v->common->holder)) {
            ha_blame_store(v, s, 1.0);
        } else {
            ha_blame_add(s, ha_blame_pod(v, v->common->holder), 1.0);
        }
    }
}

static bool control_loop_is_up(const struct ha_vc *v, double *bad)
{
    (void)bad;
    return ha_syncer_works(v);
}

const struct ha_service_rule ha_service_control_loop = {control_loop_is_up,
                                                        blame_control_loop};

/* ---- DNS ---- */

static bool dns_is_up(const struct ha_vc *v, double *bad)
{
    return !v->plan->has_dns || ha_dns_works(v, bad);
}

static void blame_dns(const struct ha_vc *v, struct ha_shares *s)
{
    if (v->plan->dns_is_embedded) {
        blame_replicas(v, s);
        return;
    }
    for (uint32_t i = 0; i < v->plan->n_dns; i++) {
        uint32_t pod = v->plan->dns_first + i;

        if (v->k->pod[pod].stage != HA_POD_ABSENT &&
            (v->pod[pod].phase != HA_APP_UP || !v->pod[pod].is_reachable)) {
            ha_blame_add(s, ha_blame_pod(v, pod), 1.0);
        }
    }
}

const struct ha_service_rule ha_service_dns = {dns_is_up, blame_dns};

/* ---- data ---- */

static bool data_is_there(const struct ha_vc *v, double *bad)
{
    (void)bad;
    return v->common->data_is_lost == 0;
}

static void blame_data(const struct ha_vc *v, struct ha_shares *s)
{
    ha_blame_add(s, ha_blame_noted(v->note->data_cause), 1.0);
}

const struct ha_service_rule ha_service_data = {data_is_there, blame_data};

/* ---- all services ---- */

enum { ITSELF, API }; /* NEEDS in services.def */

const struct ha_service_row ha_services[HA_N_VC_SERVICES] = {
#define HA_SERVICE(id, name_, words, measure, needs, rule_, meaning)                   \
    {.name = (name_), .needs_api = (needs) == API, .rule = &ha_service_##rule_},
#include "models/design/services.def"
#undef HA_SERVICE
};

/* Failure modes (bits) that are enough to take the service down. */
static uint32_t tenant_faults(const struct ha_vc_plan *plan, uint32_t service)
{
    bool needs_api = ha_services[service].needs_api ||
                     (service == HA_SERVICE_DNS && plan->dns_is_embedded);

    if (service == HA_SERVICE_DNS && !plan->has_syncer) {
        return 0; /* CoreDNS answers from its cache */
    }
    /* A restore deletes all synced pods, CoreDNS too. */
    return needs_api ? ha_fm_mask_of_tenant() : ha_fm_mask(HA_EFFECT_TENANT);
}

uint64_t ha_services_down(const struct ha_vc *v, double *bad)
{
    const uint32_t faults = v->k->infra.common->faults;
    const struct ha_service_rule *last = NULL;
    bool is_up = false;
    double share = 0.0;
    uint64_t down = 0;

#pragma GCC unroll 8 /* the table becomes direct calls */
    for (uint32_t s = 0; s < HA_N_VC_SERVICES; s++) {
        if (ha_services[s].rule != last) { /* consecutive services may share a rule */
            last = ha_services[s].rule;
            share = 0.0;
            is_up = last->is_up(v, &share);
        }
        bad[s] = share;
        if (!is_up || (faults & tenant_faults(v->plan, s)) != 0 ||
            ha_extras_down_for(v, s) != 0) {
            down |= UINT64_C(1) << s;
            bad[s] = 1.0;
        }
    }
    return down;
}

void ha_services_refresh(struct ha_vc *v)
{
    double bad[HA_N_VC_SERVICES];
    uint64_t down = ha_services_down(v, bad);

    v->common->down = (uint8_t)down;
    v->common->is_degraded = 0;
    for (uint32_t s = 0; s < HA_N_VC_SERVICES; s++) {
        if (bad[s] > 0.0 && (down >> s & 1) == 0) {
            v->common->is_degraded = 1;
        }
    }
}

/* Blames a failure of the whole tenant, or an extra system, if it takes the service
 * down by itself. */
static bool blame_whole(const struct ha_vc *v, uint32_t service, struct ha_shares *s)
{
    uint32_t faults = v->k->infra.common->faults & tenant_faults(v->plan, service);
    uint32_t extras = ha_extras_down_for(v, service);
    uint8_t first;

    if (faults != 0) {
        first = ha_infra_common_cause_among(&v->k->infra, faults);
        ha_blame_add(s, first != SIM_NO_CAUSE ? first : (uint8_t)__builtin_ctz(faults),
                     1.0);
        return true;
    }
    if (extras != 0) {
        ha_blame_add(s, (uint8_t)(HA_CAUSE_EXTRA + __builtin_ctz(extras)), 1.0);
        return true;
    }
    return false;
}

void ha_services_blame(const struct ha_vc *v, uint32_t service, double *share)
{
    struct ha_shares s = {share, v->plan->n_causes, 0.0};

    for (uint32_t i = 0; i < s.n; i++) {
        share[i] = 0.0;
    }
    if (!blame_whole(v, service, &s)) {
        ha_services[service].rule->blame(v, &s);
    }
    if (s.total <= 0.0) {
        ha_blame_add(&s, HA_CAUSE_OTHER, 1.0);
    }
    for (uint32_t i = 0; i < s.n && s.total != 1.0; i++) {
        share[i] /= s.total;
    }
}

/* Failures of the whole tenant touch no pod. Bad roll-outs are left out, because only
 * some designs have them. Three moments tell the distributions of a catalogue apart. */
void ha_services_name_common(const struct ha_vc_plan *plan, struct sim_model *model)
{
    for (uint32_t s = 0; s < HA_N_VC_SERVICES; s++) {
        const uint32_t faults = tenant_faults(plan, s) & ~HA_FM_BIT(BAD_ROLLOUT) &
                                plan->kube.infra.modes[HA_KIND_REGION];

        model->common_causes |= faults;
        for (uint32_t left = faults; left != 0; left &= left - 1) {
            const int cause = __builtin_ctz(left);
            const struct ha_fm_plan *fm = &plan->kube.infra.fm[cause];
            const struct sim_dist *repair = &model->dist[fm->heal_dist];
            const double number[] = {s,
                                     cause,
                                     model->dist[fm->strike_dist].mean_s,
                                     repair->mean_s,
                                     repair->moment2,
                                     repair->moment3};

            model->common_id = ha_fingerprint_numbers(
                model->common_id, sizeof(number) / sizeof(*number), number);
        }
    }
}
