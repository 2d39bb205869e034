/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A fix is judged by its settings, not by its rule. So a new rule, and a setting that
 * the user types, get the warning too.
 *
 * Sources: kubernetes pkg/apis/apps/validation (ValidateStatefulSetUpdate, and
 * ValidateDeploymentStrategy), seen with kube-apiserver 1.34.3; vcluster
 * chart/templates/etcd-statefulset.yaml, which starts each member as part of a new
 * cluster; the vCluster documentation, which supports only the move from deployed to
 * embedded etcd.
 */
#include "models/lint/migration.h"

#include <string.h>

#include "models/design/reading_words.h"
#include "models/lint/misplaced_volumes.h"
#include "models/text/shown_values.h"

#define TEXT(...) sim_arena_printf(arena, __VA_ARGS__)

#define MUTABLE_IN_SET                                                                 \
    "replicas|ordinals|template|updateStrategy|revisionHistoryLimit|"                  \
    "persistentVolumeClaimRetentionPolicy|minReadySeconds"
#define ORPHAN "delete its StatefulSet with --cascade=orphan"

static const char *title_of(const struct ha_workload *w)
{
    return w->title != NULL ? w->title : w->name;
}

static bool is_kind(const struct ha_workload *w, const char *kinds)
{
    const char *root = w->keys.root != NULL ? w->keys.root : "";

    return ha_piece_is((struct ha_piece){root, strcspn(root, "/")}, kinds);
}

/* ---- the sentences ---- */

static const char *other_store(struct sim_arena *arena, const struct ha_store *from,
                               const struct ha_store *to)
{
    if (from == &ha_stores[HA_STORE_ETCD_DEPLOYED] &&
        to == &ha_stores[HA_STORE_ETCD_EMBEDDED]) {
        return "A running cluster needs migrateFromDeployedEtcd to copy its data: "
               "remove that key afterwards, or the old etcd keeps running.";
    }
    return TEXT("The change to %s does not move the data of an existing cluster: use "
                "it for a new one, or take a snapshot and restore it.",
                to->title);
}

/* Operators, installers and embedded etcd add members by themselves. */
static const char *other_members(struct sim_arena *arena,
                                 const struct ha_design *design,
                                 const struct ha_workload *w)
{
    const struct ha_vcluster *vc = &design->vcluster;

    if (w == vc->etcd && vc->store == &ha_stores[HA_STORE_ETCD_DEPLOYED]) {
        return "A running etcd keeps its members, and new ones form a second, empty "
               "cluster: use this for a new cluster, or take a snapshot and restore "
               "it.";
    }
    if (w == vc->etcd ? vc->store->is_beside
                      : w == vc->cp || !is_kind(w, "StatefulSet") ||
                            !ha_program_is_quorum(ha_main_program(design, w))) {
        return NULL;
    }
    return TEXT("A running %s must add or remove each member itself, or new ones may "
                "form a second cluster: change its list of members one at a time.",
                title_of(w));
}

static const char *other_claims(struct sim_arena *arena, const struct ha_design *design,
                                const struct ha_workload *w)
{
    if (w == design->vcluster.cp && !design->vcluster.store->is_in_replica) {
        return TEXT("The API server refuses to change the volumes of %s: " ORPHAN
                    ", apply the change, then delete the old pods and claims.",
                    title_of(w));
    }
    return TEXT("The API server refuses to change the volumes of %s: back up, " ORPHAN
                ", apply the change, then replace one pod and its claim at a time.",
                title_of(w));
}

static const char *other_field(struct sim_arena *arena, const struct ha_workload *w,
                               struct ha_piece field)
{
    return TEXT("The API server refuses to change %.*s of %s: first delete its %s with "
                "--cascade=orphan, which keeps the pods.",
                (int)field.length, field.text, title_of(w),
                w->is_statefulset ? "StatefulSet"
                : w->is_daemonset ? "DaemonSet"
                                  : "Deployment");
}

static const char *other_zones(struct sim_arena *arena, const struct ha_design *design)
{
    if (design->host.is_dedicated) {
        return "A machine stays in its zone: join one in the new zone and then remove "
               "an old one, one at a time.";
    }
    for (uint32_t i = 0; i < design->n_workloads; i++) {
        const struct ha_workload *w = design->workload[i];

        if (w->replicas > 1 && ha_volumes_hold_pods(design, w, false)) {
            return TEXT("The volumes of %s stay in their zones: to use a new zone, "
                        "replace one pod and its claim at a time.",
                        title_of(w));
        }
    }
    return NULL;
}

/* ---- settings ---- */

static struct ha_piece first_key(const char *path)
{
    return (struct ha_piece){path, path != NULL ? strcspn(path, ".[=") : 0};
}

static const char *of_store(struct sim_arena *arena, const struct ha_design *design,
                            const char *setting)
{
    const struct ha_store *now = design->vcluster.store;
    const char *rest = ha_setting_below(setting, design->keys.store.path);
    const char *placement = ha_setting_below(setting, "etcd.placement");

    if (placement != NULL && design->host.is_dedicated &&
        (strcmp(placement, "=stacked") == 0) != now->is_beside) {
        return other_store(
            arena, now,
            &ha_stores[now->is_beside ? HA_STORE_ETCD_NODES : HA_STORE_ETCD_STACKED]);
    }
    for (const struct ha_store *s = ha_stores;
         rest != NULL && s < ha_stores + HA_N_STORES; s++) {
        if (s != now && strcmp(rest, TEXT("%s.enabled=true", s->key)) == 0) {
            return other_store(arena, now, s);
        }
    }
    return NULL;
}

static const char *of_members(struct sim_arena *arena, const struct ha_design *design,
                              const char *setting)
{
    for (uint32_t i = 0; i < design->n_workloads; i++) {
        const struct ha_workload *w = design->workload[i];
        const char *rest = ha_setting_below(setting, w == design->vcluster.etcd
                                                         ? design->keys.members.path
                                                         : w->keys.replicas);

        if (rest != NULL && w->replicas > 0 &&
            strcmp(rest, TEXT("=%u", w->replicas - w->n_arbiters)) != 0) {
            return other_members(arena, design, w);
        }
    }
    return NULL;
}

/* `rest` continues the root of the workload. */
static const char *of_field(struct sim_arena *arena, const struct ha_design *design,
                            const struct ha_workload *w, const char *rest)
{
    const struct ha_piece field = first_key(ha_setting_below(rest, "spec"));
    const char *claim = ha_setting_below(rest, "persistence.volumeClaim");

    if (strcmp(rest, "spec.strategy.type=Recreate") == 0 && !w->is_recreated) {
        return TEXT("With server-side apply, the API server refuses Recreate while the "
                    "live %s has a rollingUpdate: apply it once without --server-side.",
                    title_of(w));
    }
    if (claim != NULL && ha_piece_is(first_key(claim), "enabled") &&
        w == design->vcluster.cp && !design->vcluster.store->is_in_replica) {
        return "The chart switches between a StatefulSet and a Deployment, so all pods "
               "of "
               "the control plane stop at once: plan a short outage.";
    }
    if ((claim != NULL && !ha_piece_is(first_key(claim), "retentionPolicy")) ||
        ha_setting_below(rest, "persistence.volumeClaimTemplates") != NULL ||
        (is_kind(w, "StatefulSet") && ha_piece_is(field, "volumeClaimTemplates"))) {
        return other_claims(arena, design, w);
    }
    if (w->is_statefulset &&
        ha_setting_below(rest, "scheduling.podManagementPolicy") != NULL) {
        return other_field(arena, w, first_key("podManagementPolicy"));
    }
    const bool is_fixed =
        is_kind(w, "StatefulSet")
            ? field.length > 0 && !ha_piece_is(field, MUTABLE_IN_SET)
            : is_kind(w, "Deployment|DaemonSet") && ha_piece_is(field, "selector");

    return is_fixed ? other_field(arena, w, field) : NULL;
}

static const char *of_fields(struct sim_arena *arena, const struct ha_design *design,
                             const char *setting)
{
    for (uint32_t i = 0; i < design->n_workloads; i++) {
        const struct ha_workload *w = design->workload[i];
        const char *rest = ha_setting_below(setting, w->keys.root);
        const char *words = rest != NULL ? of_field(arena, design, w, rest) : NULL;

        if (words != NULL) {
            return words;
        }
        if (w->has_volume && ha_setting_below(setting, w->keys.storage_class) != NULL) {
            return TEXT(
                "A claim keeps its storage class: back up %s, apply the change, "
                "then replace one pod and its claim at a time.",
                title_of(w));
        }
    }
    return NULL;
}

static const char *of_zones(struct sim_arena *arena, const struct ha_design *design,
                            const char *setting)
{
    const char *pool = ha_setting_below(setting, "host.nodePools");

    return ha_setting_below(setting, design->keys.zones) != NULL ||
                   (pool != NULL && strstr(pool, "].zones") != NULL)
               ? other_zones(arena, design)
               : NULL;
}

static const char *of_address(struct sim_arena *arena, const struct ha_design *design,
                              const char *setting)
{
    (void)arena;
    return design->vcluster.has_address && !design->vcluster.address_moves.is_set &&
                   ha_setting_below(setting, "loadBalancer") != NULL
               ? "Add the new address to the certificates of the API servers first, "
                 "then point each kubelet and kubeconfig at it."
               : NULL;
}

const char *ha_migration_of(struct sim_arena *arena, const struct ha_design *running,
                            const struct ha_lint_finding *f)
{
    /* The gravest comes first. */
    static const char *(*const judge[])(struct sim_arena *, const struct ha_design *,
                                        const char *) = {
        of_store, of_members, of_fields, of_zones, of_address};

    for (size_t i = 0; i < sizeof(judge) / sizeof(*judge); i++) {
        for (uint32_t k = 0; k < f->n_fixes; k++) {
            const char *words = judge[i](arena, running, f->fix[k]);

            if (words != NULL) {
                return words;
            }
        }
    }
    return ha_misplaced_by_fix(arena, running, f).words;
}

/* ---- designs ---- */

static const char *between_workloads(struct sim_arena *arena,
                                     const struct ha_design *running,
                                     const struct ha_workload *a,
                                     const struct ha_workload *b)
{
    const char *members =
        a->replicas != b->replicas ? other_members(arena, running, a) : NULL;

    if (members != NULL) {
        return members;
    }
    if (a->is_statefulset && a->keys.root != NULL &&
        (a->has_volume != b->has_volume ||
         (a->has_volume && (a->volume_bytes != b->volume_bytes ||
                            (a->storage_class != NULL && b->storage_class != NULL &&
                             strcmp(a->storage_class, b->storage_class) != 0))))) {
        return other_claims(arena, running, a);
    }
    if (a->is_statefulset && b->is_statefulset &&
        a->is_ordered_ready != b->is_ordered_ready) {
        return other_field(arena, a, first_key("podManagementPolicy"));
    }
    return ha_misplaced_by_template(arena, running, a, b).words;
}

const char *ha_migration_between(struct sim_arena *arena,
                                 const struct ha_design *running,
                                 const struct ha_design *next)
{
    const char *words = NULL;

    if (running->has_control_plane && next->has_control_plane &&
        running->vcluster.store != next->vcluster.store) {
        return other_store(arena, running->vcluster.store, next->vcluster.store);
    }
    for (uint32_t i = 0; i < running->n_workloads; i++) {
        for (uint32_t k = 0; words == NULL && k < next->n_workloads; k++) {
            const struct ha_workload *a = running->workload[i];

            if (strcmp(title_of(a), title_of(next->workload[k])) == 0) {
                words = between_workloads(arena, running, a, next->workload[k]);
            }
        }
    }
    return words == NULL && next->host.n_zones > running->host.n_zones
               ? other_zones(arena, running)
               : words;
}
