/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The constants of the tenant control plane, the view of its world, and the functions
 * that its parts call of one another. The parts, one file each:
 *
 *   replica    a control-plane container: start, probes, restart loop
 *   raft       members, quorum and leader of an embedded or deployed etcd
 *   links      members that cannot reach each other
 *   stores     what a replica needs of its backing store
 *   repair     members without data, and the restore when a majority has none
 *   syncer     the lease on the host, and the control loop
 *   kcm        kube-controller-manager's lease in the tenant
 *   coredns    CoreDNS as pods of the tenant, or inside the control plane
 *   services   which services are down, what share of requests fails, and why
 *
 * They run level-triggered from reconcile() in vcluster_model.c, in the order of
 * their dependencies (data, store, replicas, leases, DNS). Each changes only its own
 * fields and timers.
 */
#ifndef HA_TENANT_H
#define HA_TENANT_H

#include "models/design/design.h"
#include "models/infra/builder.h"
#include "models/kube/kube_plan.h"
#include "models/vcluster/election.h"
#include "models/vcluster/lease.h"
#include "models/vcluster/tenant_rows.h"

/* Timer purposes of this folder. The entity is in brackets. */
enum ha_vc_purpose {
    HA_PURPOSE_APP_UP = HA_PURPOSE_OWNER, /* [pod] start-up of the process ends */
    HA_PURPOSE_APP_LIMIT,   /* [pod] a probe or start limit kills the container */
    HA_PURPOSE_CANDIDATE,   /* [control-plane pod] takes the expired syncer lease */
    HA_PURPOSE_REFILL,      /* [member] its lost data is restored */
    HA_PURPOSE_STICKY,      /* [member] connections to its silent node end */
    HA_PURPOSE_ELECTION,    /* [0] a raft leader is elected, or one steps down */
    HA_PURPOSE_SLOW_FSYNC,  /* [0] the disk of the raft leader was too slow */
    HA_PURPOSE_RESTORE,     /* [0] the lost data is restored from a backup */
    HA_PURPOSE_LEASE,       /* [0] next phase of the syncer lease */
    HA_PURPOSE_CONTROLLERS, /* [0] the new syncer leader's controllers run */
    HA_PURPOSE_KCM,         /* [0] next phase of the controller-manager lease */
    HA_PURPOSE_EXTRA,       /* [system] an extra system: dependencies.c */
    HA_PURPOSE_VC_END
};

static_assert(HA_N_VC_SERVICES <= 8, "the services that are down are bits of one byte");

/* Root causes after the failure modes: "other" for outages without a known cause, then
 * the extra systems by name. */
#define HA_CAUSE_OTHER ((uint8_t)HA_N_FMS)
#define HA_CAUSE_EXTRA ((uint8_t)(HA_N_FMS + 1))

struct ha_vc;

struct ha_vc_dists {
    uint32_t start_cp, start_etcd, start_dns; /* process start -> usable */
    uint32_t store_limit;                     /* a start without a store ends: 300 s */
    uint32_t liveness;     /* errors -> the probe kills: U(120, 180) */
    uint32_t startup_etcd; /* readyz without quorum -> the probe kills: 250 s */
    uint32_t step_down, regained;
    uint32_t *lost;      /* [survivors]: election after a leader's death */
    uint32_t deposed;    /* election after the return of a member with a higher term */
    uint32_t slow_fsync; /* the leader's disk is too slow; HA_NO_DIST: it never is */
    uint32_t slow_gap;   /* time without leader then; HA_NO_DIST: one election */
    uint32_t refill, operator_refill, restore, sticky;
    uint32_t lease_expiry, lease_takeover, lease_last_try, lease_give_up,
        lease_expiry_after, lease_looks, lease_looks_and_waits, lease_waits;
    uint32_t controllers;
    uint32_t kcm_last_try, kcm_give_up, kcm_waits;
    uint32_t *kcm_crash; /* [candidates]: the holder ended, the store works */
    uint32_t *kcm_stall; /* [candidates]: after a stall of the store */
};

struct ha_vc_plan {
    struct ha_kube_plan kube;
    const struct ha_design *design;
    const struct ha_store *store;
    uint32_t cp_first, n_cp;          /* pod rows of the control plane */
    uint32_t replicas;                /* wanted control-plane pods */
    uint32_t member_first, n_members; /* pod rows of the raft members, or none */
    uint32_t quorum;
    uint64_t store_and_cp;     /* their pods, a set of rows */
    uint32_t dns_first, n_dns; /* pod rows of CoreDNS, or none */
    bool dns_is_embedded, has_dns;
    bool has_syncer;    /* false: only the controller manager has a lease */
    bool has_leases;    /* false: no elections (struct ha_model_options) */
    bool has_prevote;   /* etcd's --pre-vote */
    bool has_lease;     /* the syncer has a lease: more than one replica */
    bool cp_keeps_name; /* StatefulSet: a new pod has the old name */
    struct ha_vc_dists dist;
    uint32_t slot[HA_PURPOSE_VC_END - HA_PURPOSE_OWNER];
    uint32_t leader_choice, holder_choice, read_choice, kcm_choice, takeover_choice;
    double takeover_fails_p;
    double *read_p;                    /* [asked * (n_cp + 1) + read], see lease.h */
    const struct ha_vc_extras *extras; /* NULL without extra systems */
    const struct ha_vc_parts *parts;   /* see components.c */
    const char **cause;
    uint32_t n_causes;
    size_t common_at, pods_at, extras_at, state_end;
    size_t notes_at, notes_end;
};

/* The slot of (purpose, entity). Pods and members are numbered by their pod rows. */
static inline uint32_t ha_vc_slot(const struct ha_vc_plan *plan,
                                  enum ha_vc_purpose purpose, uint32_t entity)
{
    return plan->slot[purpose - HA_PURPOSE_OWNER] + entity;
}

/* ---- tenant_view.c ---- */

struct ha_vc {
    const struct ha_vc_plan *plan;
    const struct ha_kube *k;
    struct sim_run *run; /* NULL in the pure callbacks */
    struct ha_vc_common *common;
    struct ha_vc_pod *pod;
    struct ha_vc_notes *note;
};

/* The view of the tenant in the world of k. */
static inline struct ha_vc ha_vc_view(const struct ha_kube *k)
{
    const struct ha_vc_plan *plan = k->plan->owner_plan;
    unsigned char *state = (unsigned char *)k->head - k->plan->head_at;
    unsigned char *notes = k->pod_note - k->plan->pod_notes_at;

    return (struct ha_vc){.plan = plan,
                          .k = k,
                          .run = k->run,
                          .common = (void *)(state + plan->common_at),
                          .pod = (void *)(state + plan->pods_at),
                          .note = (void *)(notes + plan->notes_at)};
}

/* Must a process that starts in this pod resolve names with the host's DNS: of its
 * peers, or of a store outside its pod? */
static inline bool ha_vc_needs_names(const struct ha_vc_plan *plan, uint32_t pod)
{
    bool is_cp = pod - plan->cp_first < plan->n_cp;

    return (is_cp && !plan->store->is_in_replica) || plan->n_members > 1;
}

/* A process started in this pod: notes whether the host's DNS resolves its peers. */
void ha_vc_find_others(struct ha_vc *v, uint32_t pod);
/* The pod has taken over a lease. True, with the probability failover.fail_prob: it
 * does not do the work, until people restart it. */
bool ha_vc_takeover_fails(struct ha_vc *v, struct ha_kube *k, uint32_t pod);
/* A takeover by this pod has failed. */
static inline bool ha_vc_hangs(const struct ha_vc *v, uint32_t pod)
{
    return (v->k->pod[pod].flags & HA_POD_HUNG) != 0;
}
/* The process in this control-plane pod has started. It may lack its store. */
static inline bool ha_replica_is_up(const struct ha_vc *v, uint32_t pod)
{
    return v->pod[pod].phase == HA_APP_UP;
}

/* Up, its store usable, and reachable by clients: it answers requests. */
bool ha_replica_serves(const struct ha_vc *v, uint32_t pod);

/* Extra systems that are down and that the service needs, as bits. */
uint32_t ha_extras_down_for(const struct ha_vc *v, uint32_t service);

/* ---- stores.c ---- */

/* Can this control-plane pod read and write now? Pure. */
bool ha_store_is_usable(const struct ha_vc *v, uint32_t pod);
/* Number of members whose data is simulated: 0 for an external store. */
uint32_t ha_store_members(const struct ha_vcluster *vcluster);

/* ---- replica.c ---- */

extern const struct ha_kube_owner ha_vc_cp_owner;
void ha_replica_reconcile(struct ha_vc *v, struct ha_kube *k);
void ha_replica_fire(struct ha_vc *v, struct ha_kube *k, enum ha_vc_purpose purpose,
                     uint32_t pod);

/* ---- raft.c ---- */

extern const struct ha_kube_owner ha_vc_etcd_owner;
/* Brings the derived fields of the members and the store up to date. */
void ha_raft_refresh(struct ha_vc *v);
void ha_raft_reconcile(struct ha_vc *v, struct ha_kube *k);
void ha_raft_fire(struct ha_vc *v, struct ha_kube *k, enum ha_vc_purpose purpose,
                  uint32_t entity);
/* The process received SIGTERM: if it leads, it hands leadership over. */
void ha_raft_leader_leaves(struct ha_vc *v, uint32_t pod);
/* The process of a pod with a store member ended. */
void ha_raft_member_stopped(struct ha_vc *v, struct ha_kube *k, uint32_t pod,
                            enum ha_stop how);
/* The pod became reachable or unreachable. */
void ha_raft_link_changed(struct ha_vc *v, uint32_t pod);
/* links.c: could this member lead, that is, does it reach a majority? Pure, after
 * ha_raft_refresh. */
bool ha_raft_can_lead(const struct ha_vc *v, uint32_t pod);
/* Some member could lead. */
bool ha_raft_has_quorum(const struct ha_vc *v);
/* False: the link between this member and the leader has failed. */
static inline bool ha_raft_hears_leader(const struct ha_vc *v, uint32_t pod)
{
    const uint16_t leader = v->common->leader;

    return leader == HA_NO_POD || ha_infra_link_works(&v->k->infra, pod, leader);
}

/* Election timing by the values (extraArgs of etcd) and the catalogue. */
struct ha_etcd_timing ha_raft_timing(const struct ha_design *design);

/* ---- repair.c ---- */

/* Some member has lost its data. Pure. */
bool ha_repair_is_due(const struct ha_vc *v);
void ha_repair_reconcile(struct ha_vc *v, struct ha_kube *k);
void ha_repair_fire(struct ha_vc *v, struct ha_kube *k, enum ha_vc_purpose purpose,
                    uint32_t member);
/* The pod object was deleted, and data in an emptyDir with it. */
void ha_repair_pod_removed(struct ha_vc *v, struct ha_kube *k, uint32_t pod);

/* ---- syncer.c, kcm.c ---- */

void ha_syncer_reconcile(struct ha_vc *v, struct ha_kube *k);
void ha_syncer_fire(struct ha_vc *v, struct ha_kube *k, enum ha_vc_purpose purpose,
                    uint32_t pod);
/* The process of this pod is about to end: notes the root cause if it leads. */
void ha_syncer_holder_leaves(struct ha_vc *v, uint32_t pod);
/* No later pod will have the name of this pod (a Deployment's pod was deleted). */
void ha_syncer_name_lost(struct ha_vc *v, uint32_t pod);
/* The control loop works: a syncer leads, its API and the host API answer. Pure. */
bool ha_syncer_works(const struct ha_vc *v);
/* A leader's controllers mirror pods between tenant and host. Pure. */
bool ha_syncer_mirrors(const struct ha_vc *v);

void ha_kcm_reconcile(struct ha_vc *v, struct ha_kube *k);
void ha_kcm_fire(struct ha_vc *v, struct ha_kube *k);
/* One write took longer than the lease: the holder exits. */
void ha_kcm_lease_lost(struct ha_vc *v, struct ha_kube *k);
/* The tenant's controllers work, the Deployment controller among them. Pure. */
bool ha_kcm_works(const struct ha_vc *v);

/* ---- coredns.c ---- */

extern const struct ha_kube_owner ha_vc_dns_owner;
/* Like is_up of struct ha_service_rule. */
bool ha_dns_works(const struct ha_vc *v, double *bad);
void ha_dns_reconcile(struct ha_vc *v, struct ha_kube *k);
void ha_dns_fire(struct ha_vc *v, struct ha_kube *k, uint32_t pod);

/* ---- services.c ---- */

struct ha_shares; /* blame.h */

/* Decides whether a service is up. */
struct ha_service_rule {
    /* Is it up? Then *bad, which is 0 before, may become the share of requests that
     * fail all the same. */
    bool (*is_up)(const struct ha_vc *v, double *bad);
    /* Adds the root causes of what the service lacks. */
    void (*blame)(const struct ha_vc *v, struct ha_shares *s);
};

#define HA_SERVICE(id, name, words, measure, needs, rule, ...)                         \
    extern const struct ha_service_rule ha_service_##rule;
#include "models/design/services.def"
#undef HA_SERVICE

struct ha_service_row {
    const char *name;
    bool needs_api; /* down with the control plane, and with what that needs */
    const struct ha_service_rule *rule;
};
extern const struct ha_service_row ha_services[HA_N_VC_SERVICES];

/* The services that are down, as bits. Fills bad[] with the failing share of each. */
uint64_t ha_services_down(const struct ha_vc *v, double *bad);
/* Brings the derived fields `down` and `is_degraded` up to date. */
void ha_services_refresh(struct ha_vc *v);
void ha_services_blame(const struct ha_vc *v, uint32_t service, double *share);
/* Fills common_causes and common_id of a model that has its distributions. */
void ha_services_name_common(const struct ha_vc_plan *plan, struct sim_model *model);

/* ---- tenant_timeline.c ---- */

int ha_vc_explain(const struct ha_vc *v, uint32_t purpose, uint32_t entity, char *text,
                  size_t size);

#endif
