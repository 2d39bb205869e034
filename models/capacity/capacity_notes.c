/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Lists what an answer on capacity assumes, and what it leaves out.
 *
 * A note is made only if its subject occurs in the input, so that the few which reach
 * the first screen matter. It is decisive if the user could get another number of nodes
 * by settling it, and then it names the flag that does so, where there is one. Each
 * note has a brief for the first screen, and a sentence for -v.
 */
#include <string.h>

#include "models/capacity/capacity_decision.h"
#include "models/design/node_edit.h"
#include "models/design/listed_pods.h"
#include "models/text/estimate_text.h"
#include "models/text/printable.h"

static const struct ha_design *design_of(const struct ha_fleet_case *c)
{
    return c->fleet.kind[0].tenant.design;
}

/* Is `what` the bottleneck for any reserve? */
static bool is_bound_by(const struct ha_capacity *capacity, const char *what)
{
    for (int i = 0; i < HA_N_RESERVES; i++) {
        const char *short_of = capacity->needed[i].short_of;

        if (short_of != NULL && strcmp(short_of, what) == 0) {
            return true;
        }
    }
    return false;
}

static bool lacks_storage(const struct ha_host *host)
{
    bool does = false;

    for (uint32_t i = 0; i < host->n_nodes; i++) {
        does |= ha_yaml_at(host->node[i].object,
                           "status.allocatable.ephemeral-storage") == NULL;
    }
    return does;
}

static void note_limits(struct ha_notes *notes, struct sim_arena *arena,
                        const struct ha_fleet_case *c)
{
    if (is_bound_by(&c->capacity, "ephemeral storage") &&
        lacks_storage(&design_of(c)->host)) {
        ha_notes_add(
            notes, arena,
            ha_assumed(HA_DECISIVE, "a Node that lists no ephemeral-storage has none"),
            "a Node that lists no ephemeral-storage has none, as for "
            "kube-scheduler: add it to status.allocatable");
    }
    if (is_bound_by(&c->capacity, "pods per node")) {
        ha_notes_add(notes, arena, HA_REMARK,
                     "the limit of pods per node sets a count; --vary maxPods=58,110 "
                     "compares others");
    }
    if (is_bound_by(&c->capacity, "volumes per node")) {
        ha_notes_add(
            notes, arena, ha_assumed(HA_MAJOR, "no higher limit of volumes per node"),
            "the limit of volumes per node sets a count: it is the cloud's usual one, "
            "unless the host file has capacity.volumes");
    }
}

/* A what-if changes only the workers, unless it is on zones. Names their pool. */
static void note_workers(struct ha_notes *notes, struct sim_arena *arena,
                         const struct ha_fleet_case *c)
{
    const struct ha_pools *all = c->capacity.pools;
    const struct ha_yaml *what_if = ha_yaml_get(design_of(c)->host_values, "whatIf");
    const uint32_t n_keys = design_of(c)->host.is_reshaped ? what_if->n : 0;
    const bool has_zones = ha_yaml_get(what_if, "zones") != NULL;

    if (all->n > 1 && all->pool[0].node->is_worker && !all->pool[1].node->is_worker &&
        (n_keys > has_zones || c->resized->pools != NULL)) {
        const char *name = ha_pool_name(arena, all->pool);

        ha_notes_add(
            notes, arena,
            ha_assumed(HA_DECISIVE, "what-ifs that name no pool change %s", name),
            "what-ifs change only the pool %s, unless addNodes names another", name);
    }
}

/* A cordon is mostly lifted soon, and then fewer nodes may do. */
static void note_cordons(struct ha_notes *notes, struct sim_arena *arena,
                         const struct ha_host *host)
{
    const char *who = NULL;
    uint32_t n = 0;

    for (uint32_t i = 0; i < host->n_nodes; i++) {
        if (ha_is_true_at(host->node[i].object, "spec.unschedulable")) {
            who = ++n > 1 ? sim_arena_printf(arena, "%u nodes", n) : host->node[i].name;
        }
    }
    if (n > 0) {
        ha_notes_add(
            notes, arena,
            ha_assumed(HA_DECISIVE, "the cordon on %s stays", ha_short(who, 60).s),
            "the cordon on %s stays: such a node is counted and keeps its pods, "
            "but takes no others",
            ha_short(who, 60).s);
    }
}

/* Notes what the counts assume about upgrades, spot nodes and the autoscaler. */
static void note_host(struct ha_notes *notes, struct sim_arena *arena,
                      const struct ha_fleet_case *c, bool names_flags)
{
    const struct ha_host *host = &design_of(c)->host;
    const uint32_t n_out = host->drain_batch + 1;

    if (host->drain_batch > 1 && !host->drain_surges &&
        c->reserves.standing.n_spare < n_out - 1) {
        ha_notes_add(notes, arena,
                     ha_left_out(HA_DECISIVE, "%u drains at once%s", host->drain_batch,
                                 names_flags
                                     ? sim_arena_printf(
                                           arena, " (--set host.spareNodes=%u)", n_out)
                                     : ""),
                     "upgrades drain %u nodes at once, without surge: add --set "
                     "host.spareNodes=%u to count these and a failure",
                     host->drain_batch, n_out);
    }
    if (c->reserves.spot.n_nodes > 0) {
        ha_notes_add(
            notes, arena,
            ha_assumed(HA_DECISIVE, "the verdict takes spot nodes to fail one by one"),
            "the verdict takes spot nodes to fail one by one; nines compare "
            "--vary spot=0%%,50%% shows their downtime");
    }
    if (c->reserves.standing.aim != HA_RESERVE_ZONE) {
        ha_notes_put(
            notes, arena,
            (struct ha_note){
                .tag = ha_assumed(
                    HA_DECISIVE,
                    "all nodes are in one zone, so only node failures are judged")});
    }
    note_workers(notes, arena, c);
    if (c->fleet.scale_up_s >= 0 && !c->reserves.fits) {
        ha_notes_add(notes, arena,
                     ha_left_out(HA_DECISIVE, "the autoscaler before a failure"),
                     "the autoscaler is counted only after a failure: set count to the "
                     "nodes that run before it");
    }
    if (host->margin_frac == 0) {
        ha_notes_add(
            notes, arena, ha_assumed(HA_MAJOR, "no safety margin"),
            "the numbers of nodes have no safety margin: with another seed, a "
            "host that only just passes can fail; --set host.margin=20%% keeps one");
    }
    note_limits(notes, arena, c);
}

/* N+1 gives room to the pods that a drain moves, but buys no node for a pod whose
 * volume or rules allow no move. */
static void note_drains(struct ha_notes *notes, struct sim_arena *arena,
                        const struct ha_fleet_case *c)
{
    const struct ha_nodes_needed *needed = &c->capacity.needed[HA_RESERVE_NODE];

    if (needed->waiting != NULL) {
        ha_notes_add(
            notes, arena,
            ha_assumed(HA_DECISIVE, "on %u nodes, %s may wait in a drain", needed->n,
                       ha_short(needed->waiting, 36).s),
            "on %u nodes, a pod of %s stays Pending while its node is drained or down: "
            "its volume or rules allow no other node, and none is added for it",
            needed->n, ha_short(needed->waiting, 120).s);
    }
}

/* Notes what runs inside each virtual cluster, or that it is not counted. */
static void note_workload(struct ha_notes *notes, struct sim_arena *arena,
                          const struct ha_design *design, bool names_flags)
{
    const struct ha_node_usage asked = ha_host_tenant_workload(design);

    if (design->vcluster.has_limit_range && asked.amount[2] == 0 &&
        asked.amount[0] + asked.amount[1] > 0) { /* each pod gets its defaults */
        ha_notes_put(notes, arena,
                     (struct ha_note){
                         .tag = ha_assumed(HA_DECISIVE, "%u workload pods per tenant",
                                           ha_plain_pods_of(&asked, true).n)});
    }
    if (asked.amount[0] + asked.amount[1] > 0) {
        ha_notes_put(
            notes, arena,
            (struct ha_note){
                .tag = ha_assumed(
                    HA_DECISIVE, "each tenant's workloads request %s CPU and %s",
                    ha_cpu(asked.amount[0]).s,
                    asked.amount[1] > 0 ? ha_bytes(asked.amount[1]).s : "no memory")});
    } else if (design->has_control_plane && asked.amount[2] == 0) {
        ha_notes_add(notes, arena,
                     ha_left_out(HA_DECISIVE, "the tenants' workloads%s",
                                 names_flags ? " (--workload)" : ""),
                     "only control planes are counted: add --workload cpu=2,memory=4Gi "
                     "for what runs in each");
    }
}

static bool has_shared_pool(const struct ha_capacity *c)
{
    for (uint32_t i = 0; i < c->pools->n; i++) {
        if (c->use[i].is_shared) {
            return true;
        }
    }
    return false;
}

/* Notes how the host's own load was read: as a sum, or from the Pods of a dump. */
static void note_usage(struct ha_notes *notes, struct sim_arena *arena,
                       const struct ha_fleet_case *c)
{
    const struct ha_fleet *f = &c->fleet;
    const struct ha_other_pods *dump = design_of(c)->host.others;

    if (dump == NULL) {
        ha_notes_add(
            notes, arena,
            c->n_parts > 0 ? HA_ASSUMED
                           : ha_assumed(HA_DECISIVE, "pods are small, and %s",
                                        has_shared_pool(&c->capacity)
                                            ? "can move between pools with equal taints"
                                            : "have no rules but their pool"),
            "the host's usage is taken as small pods of priority 0 that can run on any "
            "node with the taints of their own");
        return;
    }
    ha_notes_add(notes, arena, HA_ASSUMED,
                 "a claim without its PersistentVolume is a zonal disk");
    ha_notes_add(
        notes, arena, ha_assumed(HA_MINOR, "pods stay in place"),
        "the dump's pods stay on their nodes, and new nodes are empty; "
        "pods that a what-if displaces are spread, and growth fills the fewest nodes");
    if (dump->n_unread > 0) {
        ha_notes_add(
            notes, arena,
            ha_left_out(HA_DECISIVE, "the pod affinity of %s",
                        ha_counted(arena, dump->n_unread, "pod")),
            "the dump's pods keep anti-affinity and spread only among their own kind, "
            "by node or zone; %u of them may need more nodes for other rules",
            dump->n_unread);
    }
    if (f->n_new > 0) {
        const char *pods = ha_counted(arena, f->n_new, "Pending pod");

        ha_notes_add(notes, arena,
                     ha_assumed(HA_DECISIVE, "the load includes %s", pods),
                     "the load includes %s of the dump", pods);
    }
    if (f->unplaceable != NULL) {
        const char *name = ha_workload_words(arena, f, f->unplaceable);

        ha_notes_add(
            notes, arena,
            ha_left_out(HA_DECISIVE, "Pending pods that no node would take (%s)", name),
            "Pending pods such as those of %s are no load: their requests or rules "
            "suit none of these nodes, even when it is empty",
            name);
    }
    if (f->n_migrated > 0) {
        ha_notes_add(notes, arena,
                     ha_assumed(HA_DECISIVE,
                                "the pods tied to removed nodes or zones are migrated"),
                     "the what-if removes the node or zone that a volume or selector "
                     "names; %u such pod%s taken to be migrated",
                     f->n_migrated, f->n_migrated == 1 ? " is" : "s are");
    }
}

static struct ha_notes notes_of_case(struct sim_arena *arena,
                                     const struct ha_fleet_case *c, bool names_flags)
{
    const struct ha_fleet *f = &c->fleet;
    struct ha_notes notes = {0, NULL};
    const bool has_usage = f->n_pending + f->n_others > 0;

    note_cordons(&notes, arena, &design_of(c)->host);
    if (has_usage) {
        note_usage(&notes, arena, c);
    }
    note_drains(&notes, arena, c);
    if (c->n_parts == 0) {
        note_host(&notes, arena, c, names_flags);
        ha_notes_add_all(&notes, arena, design_of(c)->notes);
        return notes;
    }
    if (f->n_in_usage > 0) {
        ha_notes_add(&notes, arena, HA_ASSUMED,
                     "%u of the %ss run today: %s is taken out of the usage for each",
                     f->n_in_usage, design_of(c)->nouns.tenant,
                     f->n_recognised == f->n_in_usage ? "what the dump shows"
                                                      : "what this design requests");
    } else if (has_usage) {
        ha_notes_add(&notes, arena,
                     ha_assumed(HA_DECISIVE, "all tenants are new%s",
                                names_flags ? " (else --running N)" : ""),
                     "the %ss come on top of the usage: add --running N if N of them "
                     "are part of it",
                     design_of(c)->nouns.tenant);
    }
    note_workload(&notes, arena, design_of(c), names_flags);
    note_host(&notes, arena, c, names_flags);
    for (uint32_t k = 0; k < c->n_parts; k++) {
        ha_notes_add_all(&notes, arena, c->part[k].target->notes);
    }
    return notes;
}

/* Does any count of a row rely on nodes that the autoscaler adds after a failure? */
static bool is_autoscaled(const struct ha_alternative *row)
{
    const struct ha_capacity *first = row->point != NULL ? row->point : row->c;
    const uint32_t n = row->point != NULL ? row->variant->growth->n_points : 1;
    bool is = false;

    for (const struct ha_capacity *c = first; c < first + n; c++) {
        for (int r = HA_RESERVE_NODE; r < HA_N_RESERVES; r++) {
            for (uint32_t i = 0; c->needed[r].n > 0 && i < c->pools->n; i++) {
                is |= c->needed[r].pool[i].is_autoscaled[r];
            }
        }
    }
    return is;
}

struct ha_notes ha_capacity_notes(struct sim_arena *arena,
                                  const struct ha_capacity_decision *d,
                                  bool names_flags)
{
    const struct ha_target *running = d->question.variant->request.running;
    struct ha_notes notes = {0, NULL};

    if (d->question.other_store != NULL) {
        ha_notes_add(&notes, arena,
                     ha_assumed(HA_DECISIVE, "several replicas use etcd, not SQLite"),
                     "%s", d->question.other_store);
    }
    for (const struct ha_alternative *row = d->row; row < d->row + d->n; row++) {
        if (is_autoscaled(row)) {
            ha_notes_put(
                &notes, arena,
                (struct ha_note){
                    .tag = ha_assumed(HA_DECISIVE,
                                      "the autoscaler adds nodes after a failure")});
        }
        if (d->n > 1 && row->size.is_price_estimate && !row->is_current) {
            ha_notes_add(
                &notes, arena,
                ha_assumed(HA_DECISIVE, "an estimated price follows the cores"),
                "a type without a known price is priced by its cores; give its price "
                "as in 16x64Gi=0.77/h");
        }
        ha_notes_add_all(
            &notes, arena,
            notes_of_case(arena, ha_fleet_largest(row->variant), names_flags));
    }
    if (running != NULL) { /* some notes are made only when the files are parsed */
        ha_notes_add_all(&notes, arena, running->design.notes);
    }
    return notes;
}
