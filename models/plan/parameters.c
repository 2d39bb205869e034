/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The named parameters of a search, and their default values.
 *
 *   store         stores that need nothing else: embedded and deployed etcd, embedded
 *                 SQLite, and an external database. An external etcd only if the design
 *                 has one, because its endpoint cannot be guessed
 *   replicas      1, 2, 3 and 5. More than five members make writes slower and hardly
 *                 prevent outages (etcd FAQ, "What is maximum cluster size?")
 *   members       3 and 5
 *   storageClass  the classes of the host that differ in kind, speed or failures
 *   nodes         up to maxCount of the node pool, if it has one
 *   zones         stays as it is
 *
 * Nodes and zones can be varied by name when the host has a single node pool.
 */
#include "models/plan/parameters.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "models/design/disks.h"
#include "models/text/shown_values.h"
#include "models/text/suggest.h"

#define CP    "controlPlane.statefulSet"
#define STORE "controlPlane.backingStore"
#define ETCD  STORE ".etcd.deploy.statefulSet"
#define CLAIM ".persistence.volumeClaim"

#define MOST_NUMBER 99

void ha_settings_add(struct ha_settings *settings, const char *setting)
{
    if (settings->n < HA_MOST_SETTINGS) {
        settings->item[settings->n++] = setting;
    }
}

static const char *number_text(struct sim_arena *arena, uint32_t n)
{
    return sim_arena_printf(arena, "%u", n);
}

/* ---- store ---- */

const struct ha_store *ha_parameter_store(const char *key)
{
    for (int i = 0; i < HA_N_STORES; i++) {
        if (ha_stores[i].key[0] != '\0' && strcmp(ha_stores[i].key, key) == 0) {
            return &ha_stores[i];
        }
    }
    return NULL;
}

static const char *now_store(struct sim_arena *arena, const struct ha_design *base)
{
    (void)arena;
    return base->vcluster.has_syncer && !base->vcluster.is_standalone
               ? base->vcluster.store->key
               : NULL;
}

static const char *values_store(struct sim_arena *arena, const struct ha_design *base)
{
    (void)arena;
    (void)base;
    return "database.embedded,etcd.embedded,etcd.deploy,database.external";
}

static bool set_store(struct sim_arena *arena, const struct ha_design *base,
                      const struct ha_store *store, const char *value,
                      struct ha_settings *settings)
{
    const char *claim =
        ha_yaml_text(ha_yaml_at(base->values, CP CLAIM ".enabled"), "auto");

    for (int i = 0; i < HA_N_STORES; i++) {
        const char *key = ha_stores[i].key;
        bool is_on = false;

        if (key[0] != '\0' && strcmp(key, value) != 0 &&
            ha_yaml_bool(ha_yaml_at(base->values,
                                    sim_arena_printf(arena, STORE ".%s.enabled", key)),
                         &is_on) &&
            is_on) {
            ha_settings_add(settings,
                            sim_arena_printf(arena, STORE ".%s.enabled=false", key));
        }
    }
    ha_settings_add(settings, sim_arena_printf(arena, STORE ".%s.enabled=true", value));
    if (store == &ha_stores[HA_STORE_ETCD_EMBEDDED] &&
        base->vcluster.store == &ha_stores[HA_STORE_ETCD_DEPLOYED]) {
        ha_settings_add(settings, STORE ".etcd.embedded.migrateFromDeployedEtcd=true");
    }
    if (store->is_in_replica && strcmp(claim, "false") == 0) {
        ha_settings_add(settings, CP CLAIM ".enabled=auto");
    }
    if (strcmp(value, "database.external") == 0 &&
        ha_yaml_text(ha_yaml_at(base->values, STORE ".database.external.dataSource"),
                     "")[0] == '\0') {
        ha_settings_add(settings,
                        STORE ".database.external.dataSource=" HA_SAMPLE_DATA_SOURCE);
    }
    return true;
}

/* ---- replicas and members ---- */

static const char *now_replicas(struct sim_arena *arena, const struct ha_design *base)
{
    return number_text(arena, base->vcluster.cp->replicas);
}

static const char *values_replicas(struct sim_arena *arena,
                                   const struct ha_design *base)
{
    (void)arena;
    return base->vcluster.is_standalone ? "1,3,5" : "1,2,3,5";
}

static bool set_replicas(struct sim_arena *arena, const struct ha_design *base,
                         const struct ha_store *store, const char *value,
                         struct ha_settings *settings)
{
    (void)store;
    ha_settings_add(settings, sim_arena_printf(arena, "%s=%s",
                                               base->vcluster.is_standalone ? "nodes"
                                                                            : CP
                                                   ".highAvailability.replicas",
                                               value));
    return true;
}

static const char *now_members(struct sim_arena *arena, const struct ha_design *base)
{
    (void)arena;
    return base->vcluster.is_standalone
               ? NULL
               : ha_yaml_text(
                     ha_yaml_at(base->values, ETCD ".highAvailability.replicas"), "1");
}

static const char *values_members(struct sim_arena *arena, const struct ha_design *base)
{
    (void)arena;
    (void)base;
    return "3,5";
}

static bool set_members(struct sim_arena *arena, const struct ha_design *base,
                        const struct ha_store *store, const char *value,
                        struct ha_settings *settings)
{
    (void)base;
    if (store != &ha_stores[HA_STORE_ETCD_DEPLOYED]) {
        return false;
    }
    ha_settings_add(
        settings, sim_arena_printf(arena, ETCD ".highAvailability.replicas=%s", value));
    return true;
}

/* ---- storage class ---- */

static const char *now_storageClass(struct sim_arena *arena,
                                    const struct ha_design *base)
{
    const struct ha_vcluster *vc = &base->vcluster;
    const struct ha_workload *holder = vc->store->has_pods ? vc->etcd : vc->cp;

    (void)arena;
    return vc->is_standalone               ? NULL
           : holder->storage_class != NULL ? holder->storage_class
                                           : "";
}

static bool is_like(const struct ha_storage_class *a, const struct ha_storage_class *b)
{
    return a->provisioner == b->provisioner && a->disk == b->disk &&
           a->is_immediate == b->is_immediate && a->overrides == b->overrides;
}

/* The class in use stands for all that are like it. */
static const char *values_storageClass(struct sim_arena *arena,
                                       const struct ha_design *base)
{
    const struct ha_host *host = &base->host;
    const struct ha_storage_class *kept[HA_MOST_VALUES];
    const char *now = now_storageClass(arena, base);
    const char *list = NULL;
    uint32_t n = 0;

    for (int pass = 0; pass < 2; pass++) {
        for (uint32_t i = 0; i < host->n_classes && n < HA_MOST_VALUES; i++) {
            const struct ha_storage_class *class = &host->storage_class[i];
            bool is_new = pass == 1 || strcmp(class->name, now) == 0;

            for (uint32_t k = 0; k < n; k++) {
                is_new = is_new && !is_like(kept[k], class);
            }
            if (is_new) {
                kept[n++] = class;
                list = list == NULL
                           ? class->name
                           : sim_arena_printf(arena, "%s,%s", list, class->name);
            }
        }
    }
    return n > 1 ? list : NULL;
}

static bool set_storageClass(struct sim_arena *arena, const struct ha_design *base,
                             const struct ha_store *store, const char *value,
                             struct ha_settings *settings)
{
    (void)base;
    if (!store->is_in_replica && !store->has_pods) {
        return false;
    }
    ha_settings_add(settings, sim_arena_printf(arena, "%s" CLAIM ".storageClass=%s",
                                               store->has_pods ? ETCD : CP, value));
    return true;
}

/* ---- nodes and zones ---- */

/* Do all nodes belong to one pool with equal numbers of nodes in all zones? */
static bool has_one_pool(const struct ha_design *base)
{
    const struct ha_host *host = &base->host;

    if (base->vcluster.is_standalone || host->n_groups != host->n_zones + 1) {
        return false;
    }
    for (uint32_t i = 0; i < host->n_nodes; i++) {
        if (host->node[i].group == 0 ||
            strcmp(host->node[i].pool, host->node[0].pool) != 0) {
            return false;
        }
    }
    return host->n_nodes > 0;
}

static const char *now_nodes(struct sim_arena *arena, const struct ha_design *base)
{
    return has_one_pool(base) ? number_text(arena, base->host.group[1].count) : NULL;
}

static const char *values_nodes(struct sim_arena *arena, const struct ha_design *base)
{
    const struct ha_node_group *group = &base->host.group[1];

    return group->max > group->count
               ? sim_arena_printf(arena, "%u,%u", group->count, group->max)
               : NULL;
}

static bool set_nodes(struct sim_arena *arena, const struct ha_design *base,
                      const struct ha_store *store, const char *value,
                      struct ha_settings *settings)
{
    (void)base;
    (void)store;
    ha_settings_add(settings,
                    sim_arena_printf(arena, "host.nodePools[0].count=%s", value));
    return true;
}

static const char *now_zones(struct sim_arena *arena, const struct ha_design *base)
{
    return base->vcluster.is_standalone || has_one_pool(base)
               ? number_text(arena, base->host.n_zones)
               : NULL;
}

static const char *values_zones(struct sim_arena *arena, const struct ha_design *base)
{
    (void)arena;
    (void)base;
    return NULL;
}

/* The first zones of the host, and new ones when it has fewer. */
static bool set_zones(struct sim_arena *arena, const struct ha_design *base,
                      const struct ha_store *store, const char *value,
                      struct ha_settings *settings)
{
    const uint32_t n = (uint32_t)strtoul(value, NULL, 10);
    const char *list = "";

    (void)store;
    for (uint32_t i = 0; i < n; i++) {
        const char *name = i < base->host.n_zones
                               ? base->host.zone[i].name
                               : sim_arena_printf(arena, "new%u", i + 1);

        list = sim_arena_printf(arena, "%s%s%s", list, i > 0 ? "," : "", name);
    }
    ha_settings_add(
        settings, sim_arena_printf(arena, "%szones={%s}",
                                   base->vcluster.is_standalone ? "" : "host.", list));
    return true;
}

const struct ha_parameter_row ha_parameter_row[] = {
#define HA_PARAMETER(name, meaning)                                                    \
    {#name, meaning, now_##name, values_##name, set_##name},
#include "models/plan/parameters.def"
#undef HA_PARAMETER
    {NULL, NULL, NULL, NULL, NULL}};

const char *ha_parameter_words(const struct ha_parameter *parameter, const char *value)
{
    return parameter->row == &ha_parameter_row[0] && ha_parameter_store(value) != NULL
               ? ha_parameter_store(value)->title
               : value;
}

/* ---- lists ---- */

static bool has_value(const struct ha_parameter *p, const char *value)
{
    for (uint32_t i = 0; i < p->n; i++) {
        if (strcmp(p->value[i], value) == 0) {
            return true;
        }
    }
    return false;
}

/* Splits at commas outside of braces. Returns false when there are too many values, or
 * an empty one. */
static bool add_values(struct ha_parameter *p, struct sim_arena *arena,
                       const char *list)
{
    for (;;) {
        size_t n = 0;
        int depth = 0;

        while (list[n] != '\0' && (list[n] != ',' || depth > 0)) {
            depth += (list[n] == '{') - (list[n] == '}');
            n++;
        }

        const char *value = sim_arena_strndup(arena, list, n);

        if (n == 0 || p->n == HA_MOST_VALUES) {
            return false;
        }
        if (!has_value(p, value)) {
            p->value[p->n++] = value;
        }
        if (list[n] == '\0') {
            return true;
        }
        list += n + 1;
    }
}

void ha_parameters_default(struct ha_parameters *all, struct sim_arena *arena,
                           const struct ha_design *base)
{
    for (const struct ha_parameter_row *row = ha_parameter_row; row->name != NULL;
         row++) {
        struct ha_parameter *p = &all->item[all->n];
        const char *now = row->now(arena, base);
        const char *values = now != NULL ? row->values(arena, base) : NULL;

        if (values != NULL) {
            *p = (struct ha_parameter){.row = row, .name = row->name, .now = now};
            if (now[0] != '\0') {
                p->value[p->n++] = now;
            }
            add_values(p, arena, values);
            all->n++;
        }
    }
}

static int check_number(const struct ha_parameter *p, struct sim_err *err)
{
    for (uint32_t i = 0; i < p->n; i++) {
        const char *text = p->value[i];
        const size_t digits = strspn(text, "0123456789");
        const long n = digits > 0 && digits < 4 ? strtol(text, NULL, 10) : 0;

        if (text[digits] != '\0' || n < 1 || n > MOST_NUMBER) {
            return sim_err_set(
                err, SIM_ERR_USAGE,
                "--vary %s: \"%.60s\" is not a whole number from 1 to %d", p->name,
                text, MOST_NUMBER);
        }
    }
    return 0;
}

static int check_store(const struct ha_parameter *p, struct sim_err *err)
{
    struct ha_suggest near;

    for (uint32_t i = 0; i < p->n; i++) {
        if (ha_parameter_store(p->value[i]) != NULL) {
            continue;
        }
        sim_err_set(err, SIM_ERR_USAGE, "--vary store: there is no store \"%.60s\"",
                    p->value[i]);
        ha_suggest_init(&near, p->value[i]);
        for (int k = 0; k < HA_N_STORES; k++) {
            ha_suggest_offer(&near, ha_stores[k].key);
        }
        ha_suggest_hint(err, &near,
                        "choose from etcd.embedded, etcd.deploy, database.embedded and "
                        "database.external");
        return -(int)SIM_ERR_USAGE;
    }
    return 0;
}

static int find_row(struct ha_parameter *p, struct sim_arena *arena,
                    const struct ha_design *base, struct sim_err *err)
{
    for (const struct ha_parameter_row *row = ha_parameter_row; row->name != NULL;
         row++) {
        if (strcmp(row->name, p->name) != 0) {
            continue;
        }
        p->row = row;
        p->now = row->now(arena, base);
        if (p->now == NULL) {
            sim_err_set(err, SIM_ERR_USAGE,
                        "--vary %s: this design has no single number", p->name);
            sim_err_hint(err, "name a path as for --set: host.nodePools[0].count=2,3");
            return -(int)SIM_ERR_USAGE;
        }
        return row == &ha_parameter_row[0]              ? check_store(p, err)
               : strcmp(row->name, "storageClass") == 0 ? 0
                                                        : check_number(p, err);
    }
    p->now = ha_yaml_text(ha_yaml_at(base->values, p->name), NULL);
    return 0;
}

int ha_parameters_add(struct ha_parameters *all, struct sim_arena *arena,
                      const struct ha_design *base, const char *text,
                      struct sim_err *err)
{
    const char *equals = strchr(text, '=');
    struct ha_parameter *p = &all->item[all->n];

    if (all->n == HA_MOST_PARAMETERS) {
        return sim_err_set(err, SIM_ERR_USAGE, "--vary: at most %d parameters",
                           HA_MOST_PARAMETERS);
    }
    *p = (struct ha_parameter){.row = NULL};
    if (equals == NULL || equals == text || !add_values(p, arena, equals + 1)) {
        sim_err_set(err, SIM_ERR_USAGE,
                    "--vary: \"%.100s\" is not PARAMETER=VALUE,VALUE with at most %d "
                    "values",
                    ha_shown_setting(arena, text), HA_MOST_VALUES);
        sim_err_hint(err, "for example --vary replicas=3,5 or --vary "
                          "controlPlane.coredns.deployment.replicas=1,2");
        return -(int)SIM_ERR_USAGE;
    }
    p->name = sim_arena_strndup(arena, text, (size_t)(equals - text));
    for (uint32_t i = 0; i < all->n; i++) {
        if (strcmp(all->item[i].name, p->name) == 0) {
            return sim_err_set(err, SIM_ERR_USAGE, "--vary: %.100s is given twice",
                               p->name);
        }
    }
    all->n++;
    return find_row(p, arena, base, err);
}
