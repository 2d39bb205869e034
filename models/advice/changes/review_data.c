/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Whether a workload still finds its data after a change.
 *
 * A workload keeps data in the claims and host folders that it mounts for writing. If
 * it no longer mounts one of them, the volumes that it has instead decide:
 *
 *   - An emptyDir, or a claim from a template, starts empty. So the data are lost.
 *   - Someone may have put the data into any other claim or volume. So the change needs
 *     a migration.
 *
 * A volume that is mounted at another path needs a migration, too. A vCluster loses its
 * data if it gives up its volume or changes its store.
 */
#include "models/advice/changes/review.h"

#include <string.h>

#include "models/readers/apps/app_hosts.h"
#include "models/readers/apps/app_objects.h"

#define TEXT(...) sim_arena_printf(r->arena, __VA_ARGS__)

/* Returns the first mount of a volume that is not read-only; or an empty map. */
static struct ha_yaml *mount_of(struct ha_review *r, const struct ha_yaml *object,
                                const char *name)
{
    const struct ha_yaml *list = ha_yaml_at(object, "spec.template.spec.containers");

    for (uint32_t i = 0; i < ha_yaml_count(list); i++) {
        const struct ha_yaml *mounts = ha_yaml_get(list->item[i], "volumeMounts");

        for (uint32_t k = 0; k < ha_yaml_count(mounts); k++) {
            if (strcmp(ha_yaml_text_at(mounts->item[k], "name"), name) == 0 &&
                !ha_is_true_at(mounts->item[k], "readOnly")) {
                return mounts->item[k];
            }
        }
    }
    return ha_yaml_new_map(r->arena);
}

/* Maps each place where the first pod keeps data, as "claim db", to its mount. */
static struct ha_yaml *stores_of(struct ha_review *r, const struct ha_yaml *object)
{
    const struct ha_yaml *templates = ha_yaml_at(object, "spec.volumeClaimTemplates");
    const struct ha_yaml *volumes = ha_yaml_at(object, "spec.template.spec.volumes");
    struct ha_yaml *all = ha_yaml_new_map(r->arena);

    for (uint32_t i = 0; i < ha_yaml_count(templates); i++) {
        const char *name = ha_yaml_text_at(templates->item[i], "metadata.name");

        ha_yaml_set(r->arena, all, TEXT("claim %s-%s-0", name, ha_app_name(object)),
                    mount_of(r, object, name));
    }
    for (uint32_t i = 0; i < ha_yaml_count(volumes); i++) {
        const struct ha_yaml *v = volumes->item[i];
        struct ha_yaml *mount = mount_of(r, object, ha_yaml_text_at(v, "name"));
        const char *claim = ha_yaml_text_at(v, "persistentVolumeClaim.claimName");
        const char *path = ha_yaml_text(ha_yaml_at(v, "hostPath.path"),
                                        ha_yaml_text_at(v, "nfs.path"));

        if (claim[0] != '\0') {
            ha_yaml_set(r->arena, all, TEXT("claim %s", claim), mount);
        } else if (mount->n > 0 && strlen(path) > 1 &&
                   !ha_has_any(path, HA_SYSTEM_FOLDERS)) {
            ha_yaml_set(r->arena, all, TEXT("folder %s", path), mount);
        }
    }
    return all;
}

/* Returns where a container sees the volume, as a text to compare. */
static const char *path_of(struct ha_review *r, const struct ha_yaml *mount)
{
    return TEXT("%s %s", ha_yaml_text_at(mount, "mountPath"),
                ha_yaml_text_at(mount, "subPath"));
}

static uint32_t count_temporary(const struct ha_yaml *object)
{
    const struct ha_yaml *volumes = ha_yaml_at(object, "spec.template.spec.volumes");
    uint32_t n = 0;

    for (uint32_t i = 0; i < ha_yaml_count(volumes); i++) {
        n += ha_yaml_get(volumes->item[i], "emptyDir") != NULL;
    }
    return n;
}

const struct ha_change_harm *ha_review_claims(struct ha_review *r,
                                              const struct ha_workload *a,
                                              const struct ha_workload *b)
{
    const struct ha_yaml *old = stores_of(r, a->object);
    const struct ha_yaml *now = stores_of(r, b->object);
    const uint32_t n_templates =
        ha_yaml_count(ha_yaml_at(b->object, "spec.volumeClaimTemplates"));

    for (uint32_t i = 0; i < old->n; i++) {
        const struct ha_entry *e = &old->entry[i];
        const struct ha_yaml *mount =
            ha_app_are_near(a->object, b->object) ? ha_yaml_get(now, e->key) : NULL;
        /* The claim is there but not mounted, or only empty volumes can replace it. */
        bool is_lost = mount != NULL && mount->n == 0;

        if (mount == NULL) {
            is_lost = count_temporary(b->object) > count_temporary(a->object) ||
                      (n_templates > 0 && n_templates == now->n);
        }
        if (mount == NULL ||
            (e->value->n > 0 && strcmp(path_of(r, e->value), path_of(r, mount)) != 0)) {
            return ha_review_add(
                r, is_lost ? HA_CHANGE_LOSES_DATA : HA_CHANGE_MIGRATION,
                b->object->place,
                TEXT("%.60s no longer mounts the %.90s%s, %s", b->name, e->key,
                     mount != NULL && !is_lost ? " at its old path" : "",
                     is_lost ? "and starts without its data"
                             : "so its data must be moved first"));
        }
    }
    return NULL;
}

/* vCluster can move its data only from deployed to embedded etcd. */
const struct ha_change_harm *ha_review_store(struct ha_review *r,
                                             const struct ha_design *a,
                                             const struct ha_design *b)
{
    const struct ha_vcluster *old = &a->vcluster;
    const struct ha_vcluster *now = &b->vcluster;

    if (!old->has_syncer || !now->has_syncer) {
        return NULL;
    }
    const struct ha_workload *old_holder =
        old->store->is_in_replica ? old->cp : old->etcd;
    const struct ha_workload *holder = now->store->is_in_replica ? now->cp : now->etcd;
    const struct ha_origin file = {b->file, 0, 0};
    const bool is_migrated =
        old->store == &ha_stores[HA_STORE_ETCD_DEPLOYED] &&
        ha_is_true_at(
            b->values,
            "controlPlane.backingStore.etcd.embedded.migrateFromDeployedEtcd");

    if (old->store == now->store && old_holder != NULL && holder != NULL &&
        old_holder->has_volume && !holder->has_volume) {
        return ha_review_add(
            r, HA_CHANGE_LOSES_DATA, file,
            TEXT("%s loses its volume, and its data with it", holder->title));
    }
    if (old->store == now->store || is_migrated) {
        return NULL;
    }
    return ha_review_add(r, HA_CHANGE_LOSES_DATA, file,
                         TEXT("the vCluster changes its store from %s to %s, which is "
                              "unsupported and may lose its data",
                              old->store->title, now->store->title));
}
