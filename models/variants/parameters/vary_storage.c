/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The parameters `volumeClass` and `dataClass`. A search tries the classes of the host
 * that differ in kind, speed or failures. */
#include "models/variants/parameters/parameter_kind.h"

#define CLASS      ".persistence.volumeClaim.storageClass"
#define MOST_USUAL 24

/* Of an application, the claims of the judged workload are varied. */
static bool has_claims(const struct ha_design *base)
{
    return base->judged->has_volume &&
           ha_yaml_at(base->judged->object, "spec.volumeClaimTemplates") != NULL;
}

static int check(const struct ha_design *base, const char *name, const char *value,
                 struct sim_err *err)
{
    (void)value;
    if (base->judged != NULL && !has_claims(base)) {
        return sim_err_set(err, SIM_ERR_USAGE, "%s: %.60s has no volumeClaimTemplates",
                           name, base->judged->name);
    }
    if (!base->owns_host) {
        return 0;
    }
    sim_err_set(err, SIM_ERR_USAGE, "%s: a kind: ControlPlane has no volumes", name);
    sim_err_hint(err, "it has disk=local,network");
    return -(int)SIM_ERR_USAGE;
}

static bool set_all(struct ha_change *c, const char *value)
{
    if (c->base->judged != NULL) {
        HA_CHANGE_SET(c, "%s.volumeClaimTemplates[0].spec.storageClassName=%s",
                      c->base->judged->keys.root, value);
        return true;
    }
    HA_CHANGE_SET(c, HA_PATH_CP CLASS "=%s", value);
    HA_CHANGE_SET(c, HA_PATH_ETCD CLASS "=%s", value);
    return true;
}

const struct ha_parameter_kind ha_vary_volumeClass = {.set = set_all, .check = check};

static const char *now(struct sim_arena *arena, const struct ha_design *base)
{
    const struct ha_vcluster *vc = &base->vcluster;

    (void)arena;
    if (base->judged != NULL) {
        return has_claims(base) ? base->judged->storage_class : NULL;
    }
    const struct ha_workload *holder = vc->store->has_pods ? vc->etcd : vc->cp;

    if (base->owns_host) {
        return NULL;
    }
    return holder->storage_class != NULL ? holder->storage_class : "";
}

static bool is_like(const struct ha_storage_class *a, const struct ha_storage_class *b)
{
    return a->provisioner == b->provisioner && a->disk == b->disk &&
           a->is_immediate == b->is_immediate && a->overrides == b->overrides;
}

/* The class in use stands for all that are like it. */
static const char *usual(struct sim_arena *arena, const struct ha_design *base)
{
    const struct ha_host *host = &base->host;
    const struct ha_storage_class *kept[MOST_USUAL] = {
        ha_host_class(host, now(arena, base))};
    uint32_t n = kept[0] != NULL;
    const char *list = "";

    for (uint32_t i = 0; i < host->n_classes && n < MOST_USUAL; i++) {
        bool is_new = true;

        for (uint32_t k = 0; k < n; k++) {
            is_new = is_new && !is_like(kept[k], &host->storage_class[i]);
        }
        if (is_new) {
            kept[n++] = &host->storage_class[i];
        }
    }
    for (uint32_t k = 0; k < n; k++) {
        list = sim_arena_printf(arena, "%s,%s", list, kept[k]->name);
    }
    return n > 1 ? list + 1 : NULL;
}

static bool set_data(struct ha_change *c, const char *value)
{
    if (c->base->judged != NULL) {
        return set_all(c, value);
    }
    if (!c->store->is_in_replica && !c->store->has_pods) {
        return false;
    }
    HA_CHANGE_SET(c, "%s" CLASS "=%s", c->store->has_pods ? HA_PATH_ETCD : HA_PATH_CP,
                  value);
    return true;
}

const struct ha_parameter_kind ha_vary_dataClass = {set_data, check, now, usual};
