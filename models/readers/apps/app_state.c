/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What follows from the state that a workload keeps.
 *
 * More replicas help only if the pods share their state, or have none. A second pod of
 * a plain database is a second database behind the same Service, so no advice may add
 * it. A missing claim proves nothing: many charts keep their data in an emptyDir.
 *
 * The pods of an unknown StatefulSet may be independent, or may vote. Several of them
 * behind one Service may replace each other, or be shards. Such a guess can decide the
 * answer, so the design lists it with the setting for the other reading.
 */
#include <string.h>

#include "models/design/object_keys.h"
#include "models/readers/apps/app_accounts.h"
#include "models/readers/apps/app_hosts.h"
#include "models/readers/apps/app_purpose.h"
#include "models/readers/apps/app_settings.h"
#include "models/text/shown_values.h"

#define DATABASE_ENDINGS                                                               \
    "db|database|redis|valkey|mongo|mongodb|mysql|mariadb|postgres|postgresql"
#define CLUSTER_MARKS "cluster|peerdiscovery|replicaset|replset|join|seeds"

/* Celery's beat: "Periodic Tasks" in its manual. The names are guesses. */
#define SINGLETON_MARKS   "leaderelect=false|leaderelection=false| beat "
#define SINGLETON_ENDINGS "beat|celerybeat|cron|clock|singleton|coordinator|pushgateway"

/* Settings and ports that the server of a store has, and its clients do not. */
#define SERVER_MARKS                                                                   \
    "quorumvoters=|kafkanodeid=|kafkabrokerid=|kafkaprocessroles=|"                    \
    "advertisedlisteners=| pgdata=|postgresinitdb|postgreshostauthmethod=|"            \
    "mysqlrootpassword=|mariadbrootpassword=|"                                         \
    "mongoinitdb|zoomyid=|zookeeperclientport=|rabbitmqerlangcookie=|"                 \
    "rabbitmqnodename=|listenclienturls=|discoverytype=singlenode|neo4jauth=|"         \
    "influxdbinit|cassandraseeds=|mssqlpid=|redisserver |valkeyserver |"               \
    "--appendonly|--requirepass| mongod | mysqld "
#define SERVER_PORTS                                                                   \
    "containerport=5432 |containerport=3306 |containerport=6379 |containerport=9092 |" \
    "containerport=27017 |containerport=2181 |containerport=5672 |"                    \
    "containerport=1433 |containerport=9042 "
#define PROXY_NAMES                                                                    \
    "proxy|pool|bouncer|router|mongos$|envoy|pgcat|maxscale|gateway|traefik|ingress"
#define FILE_MARKS  "sqlite|jdbc=h2=|=devfile "
#define LEASE_MARKS "leaderelect| election|-election|electionid|leaseduration|leasename"
#define TOOL_NAMES                                                                     \
    "exporter|operator|state-metrics|external-dns|controller-manager|-controller$|"    \
    "deployer|installer|provisioner|reloader|autoscaler"

/* Is the last word of a name or an image one of the endings? */
static bool ends_in(const char *name, const char *endings)
{
    const char *base = strrchr(name, '/') != NULL ? strrchr(name, '/') + 1 : name;
    const char *end = base + strcspn(base, ":@");
    const char *word = end;

    while (word > base && word[-1] != '-') {
        word--;
    }
    return ha_piece_is((struct ha_piece){word, (size_t)(end - word)}, endings);
}

static bool is_named(const struct ha_app_part *part, const char *endings)
{
    const struct ha_yaml *containers =
        ha_yaml_at(part->object, "spec.template.spec.containers");

    return ends_in(ha_yaml_text_at(part->object, "metadata.name"), endings) ||
           (ha_yaml_count(containers) > 0 &&
            ends_in(ha_yaml_text_at(containers->item[0], "image"), endings));
}

static bool writes_node_folder(const struct ha_app_part *part)
{
    const struct ha_yaml *volumes =
        ha_yaml_at(part->object, "spec.template.spec.volumes");
    bool does = false;

    for (uint32_t i = 0; i < ha_yaml_count(volumes); i++) {
        does = does || strstr(ha_yaml_text_at(volumes->item[i], "hostPath.path"),
                              "data") != NULL;
    }
    return does;
}

/* Does the first container write to an emptyDir where programs keep their data? */
static bool writes_own_folder(const struct ha_app_part *part)
{
    const struct ha_yaml *spec = ha_yaml_at(part->object, "spec.template.spec");
    const struct ha_yaml *containers = ha_yaml_get(spec, "containers");
    const struct ha_yaml *volumes = ha_yaml_get(spec, "volumes");
    const struct ha_yaml *mounts = ha_yaml_get(
        ha_yaml_count(containers) > 0 ? containers->item[0] : NULL, "volumeMounts");
    bool does = false;

    for (uint32_t i = 0; i < ha_yaml_count(mounts); i++) {
        const char *name = ha_yaml_text_at(mounts->item[i], "name");
        const char *path = ha_yaml_text_at(mounts->item[i], "mountPath");
        const bool is_data =
            (ha_has_any(path, "/var/lib/|/data|-data$|_data$|/storage|/db$|_home$") ||
             strncmp(path, "/bitnami/", strlen("/bitnami/")) == 0 ||
             ha_has_any(name, "data$|storage$")) &&
            !ha_has_any(path,
                        "tmp|cache|nginx|istio|/log$|/logs|/run/|plugins|/etc/") &&
            strcmp(ha_yaml_text_at(mounts->item[i], "readOnly"), "true") != 0;

        for (uint32_t k = 0; is_data && k < ha_yaml_count(volumes); k++) {
            does =
                does || (ha_yaml_get(volumes->item[k], "emptyDir") != NULL &&
                         strcmp(ha_yaml_text_at(volumes->item[k], "name"), name) == 0);
        }
    }
    return does;
}

/* A program that runs in several roles keeps its data where all can reach it. */
static bool has_other_roles(const struct ha_app *app, const struct ha_app_part *part)
{
    struct ha_hits hits = ha_app_candidates(app, ha_app_space(part->object), NULL);
    bool has = false;

    while (!has && ha_hits_next(&hits)) {
        const struct ha_app_part *other = &app->part[hits.at];

        has = strcmp(ha_app_image(other), ha_app_image(part)) == 0 &&
              strcmp(ha_app_component(other), ha_app_component(part)) != 0;
    }
    return has;
}

/* Has it claims, and are they all for logs or a cache? */
static bool claims_only_scratch(const struct ha_app_part *part)
{
    const struct ha_yaml *claims =
        ha_yaml_at(part->object, "spec.volumeClaimTemplates");
    bool does = ha_yaml_count(claims) > 0;

    for (uint32_t i = 0; i < ha_yaml_count(claims); i++) {
        does = does && ha_has_any(ha_yaml_text_at(claims->item[i], "metadata.name"),
                                  "logs$|tmp$|scratch$");
    }
    return does;
}

/* Of a Deployment with one pod and no claim. */
static const char *why_not_second(const struct ha_app *app,
                                  const struct ha_app_part *part)
{
    if (is_named(part, DATABASE_ENDINGS)) {
        return "by its name it is a database, and each pod would be a separate one";
    }
    if (!ha_app_is_called(part, PROXY_NAMES) &&
        ha_settings_have(part->settings, SERVER_MARKS "|" SERVER_PORTS)) {
        return "it seems to be the server of a store, and each pod would be a separate "
               "one";
    }
    if (ha_settings_have(part->settings, FILE_MARKS)) {
        return "it seems to keep its database in a file of the pod";
    }
    if (part->product == NULL && !ha_app_is_called(part, PROXY_NAMES) &&
        writes_own_folder(part) && !has_other_roles(app, part)) {
        return "it seems to keep its data in an emptyDir, which pods do not share";
    }
    if (ha_settings_have(part->settings, SINGLETON_MARKS) ||
        is_named(part, SINGLETON_ENDINGS) ||
        (ha_app_is_called(part, TOOL_NAMES) &&
         !ha_has_any(part->workload.name,
                     "webhook|apiserver|admission|ingress|nginx|gateway") &&
         !ha_settings_have(part->settings, LEASE_MARKS))) {
        return "it elects no leader, so two pods may do its work twice";
    }
    return part->workload.is_recreated
               ? "its strategy Recreate says that two pods must not overlap"
               : NULL;
}

/* Of a workload whose pods neither vote nor elect. */
static const char *why_not_more_replicas(const struct ha_app *app,
                                         const struct ha_app_part *part)
{
    const struct ha_workload *w = &part->workload;

    if ((part->traits & HA_PRODUCT_HOLDS_STATE) != 0) {
        return "each pod would be a separate database";
    }
    if (part->product != NULL && ha_app_is(part->object, "StatefulSet")) {
        return NULL; /* its pods are known to be equal */
    }
    if (ha_app_is(part->object, "StatefulSet") &&
        (part->scaler != NULL || claims_only_scratch(part))) {
        return NULL; /* it is made to scale */
    }
    if (w->has_volume || (w->replicas == 1 && writes_node_folder(part))) {
        return "each pod would have separate data on its volume";
    }
    if (w->is_statefulset) {
        return "the pods of a StatefulSet may each have separate data";
    }
    return w->replicas > 1 ? NULL : why_not_second(app, part);
}

static const char *why_not_more(const struct ha_app *app,
                                const struct ha_app_part *part)
{
    if (part->workload.is_daemonset) {
        return "a DaemonSet has one pod on each node";
    }
    if ((part->traits & HA_PRODUCT_SINGLETON) != 0) {
        return "each pod would have separate state";
    }
    if (ha_app_makes_load(part)) {
        return "by its name it sends test requests, and more pods would send more";
    }
    if (strcmp(part->behaviour, "replicas") == 0) {
        return why_not_more_replicas(app, part);
    }
    if (!ha_app_is(part->object, "StatefulSet") && part->workload.has_volume) {
        return "only one node can mount its volume";
    }
    return part->workload.replicas == 1 && part->correction == NULL &&
                   ha_yaml_get(part->object, "apiVersion") != NULL &&
                   ha_settings_have(part->settings, " image=rabbitmq ") &&
                   !ha_settings_have(part->settings, CLUSTER_MARKS)
               ? "nothing joins its pods, so each would be a separate broker"
               : NULL;
}

void ha_app_read_scaling(struct ha_app *app, struct ha_app_part *part)
{
    const char *why = why_not_more(app, part);

    if (!ha_read_bool(&app->in, part->correction, "scales", why == NULL)) {
        part->workload.why_not_more = why != NULL ? why : "the overlay says so";
    }
}

static bool is_unknown_store(const struct ha_app_part *part)
{
    return part->product == NULL && ha_app_is(part->object, "StatefulSet") &&
           ha_yaml_is_null(ha_yaml_get(part->correction, "behaviour")) &&
           ha_yaml_is_null(ha_yaml_get(part->correction, "needs"));
}

/* Is it one of several StatefulSets of a kept service, of which any one is enough? A
 * single quorum among them makes the service need all. */
static bool may_be_shard(const struct ha_app *app, const struct ha_app_part *part)
{
    for (const struct ha_app_service *s = app->service;
         s < app->service + app->n_services; s++) {
        uint32_t n_sets = 0;
        bool has_part = false;
        bool has_product = false;

        for (uint32_t i = 0; s->is_kept && i < s->n_parts; i++) {
            n_sets += ha_app_is(s->part[i]->object, "StatefulSet");
            has_part = has_part || s->part[i] == part;
            has_product = has_product || s->part[i]->product != NULL;
        }
        if (has_part && !has_product && n_sets > 1 &&
            (s == app->judged || s->is_needed)) {
            return true;
        }
    }
    return false;
}

/* Pods with disks may each hold the only copy of a shard, unless a setting says that
 * there are enough copies for a majority. */
struct ha_guess ha_app_guess_store(struct ha_app *app, const struct ha_app_part *part)
{
    struct sim_arena *arena = app->in.arena;
    const bool is_unknown = is_unknown_store(part);
    const bool is_shard = is_unknown && may_be_shard(app, part);

    if (!is_shard && !(is_unknown && part->workload.replicas > 1)) {
        return (struct ha_guess){.workload = NULL};
    }
    const char *key = ha_escaped_key(arena, part->workload.name);
    struct ha_guess guess = {
        .workload = &part->workload,
        .taken = sim_arena_printf(arena, "workloads.%s.behaviour=replicas", key),
        .other = sim_arena_printf(arena, "workloads.%s.behaviour=quorum", key),
        .taken_words = is_shard ? "is a copy" : "needs any one pod",
        .other_words = is_shard ? "is a shard" : "needs a majority"};

    if (!is_shard && part->workload.replicas > 2 &&
        ha_yaml_count(ha_yaml_at(part->object, "spec.volumeClaimTemplates")) > 0 &&
        !claims_only_scratch(part) &&
        ha_settings_number(part->settings, "replicationfactor=", 1) < 3) {
        guess.other = sim_arena_printf(arena, "workloads.%s.needs=%u", key,
                                       part->workload.replicas);
        guess.other_words = "needs every pod";
    }
    return guess;
}

void ha_app_list_guesses(struct ha_app *app)
{
    struct ha_design *design = app->design;
    struct ha_guess *all = sim_arena_calloc(
        app->in.arena, (size_t)3 * HA_MOST_WORKLOADS + 1, sizeof(*all));

    design->guess = all;
    for (uint32_t i = 0; i < app->n_parts && app->in.code == 0; i++) {
        const struct ha_app_part *part = &app->part[i];
        struct ha_guess *guess = &all[design->n_guesses];

        if (part->is_needed) {
            *guess = ha_app_guess_store(app, part);
            design->n_guesses +=
                guess->workload != NULL || ha_app_guess_copies(app, part, guess);
        }
    }
    /* A survey has the doubts of a slice. */
    if (app->in.code == 0 && app->request->first_workload == 0 &&
        (app->request->slice == NULL || app->request->slice->survey == NULL)) {
        design->n_guesses += ha_app_list_doubts(app, &all[design->n_guesses]);
    }
}
