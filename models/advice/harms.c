/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/advice/harms.h"

#include <string.h>

#include "models/lint/migration.h"
#include "models/readers/apps/app_hosts.h"
#include "models/readers/apps/app_objects.h"
#include "models/readers/config_file.h"
#include "models/text/units.h"

#define TEXT(...) sim_arena_printf(r->arena, __VA_ARGS__)
#define CLAIM     "PersistentVolumeClaim"

/* Returns an earlier harm with the same words, or the new one. */
static struct ha_change_harm *add(struct ha_review *r, enum ha_change_kind kind,
                                  struct ha_origin place, const char *words)
{
    struct ha_change_harm **at = &r->harm;

    for (; *at != NULL && (*at)->kind <= kind; at = &(*at)->next) {
        if ((*at)->place.line == place.line && strcmp((*at)->words, words) == 0) {
            return *at;
        }
    }
    struct ha_change_harm *harm = sim_arena_alloc(r->arena, sizeof(*harm));

    place.file = place.file != NULL ? TEXT("%s", place.file) : NULL;
    *harm = (struct ha_change_harm){kind, place, TEXT("%s", words), .next = *at};
    *at = harm;
    return harm;
}

/* An object that only gains or loses its namespace stays the same one. */
static bool is_deleted(const struct ha_review *r, const struct ha_changed_object *c)
{
    bool is = c->after == NULL;

    for (uint32_t i = 0; is && i < r->changed.n; i++) {
        const struct ha_changed_object *k = &r->changed.item[i];

        is = k->before != NULL || strcmp(k->title, c->title) != 0 ||
             !ha_app_are_near(k->after, c->before);
    }
    return is;
}

/* In bytes; 0 unless it is a claim with a size. */
static int64_t size_of(const struct ha_yaml *object)
{
    const char *text = ha_yaml_text_at(object, "spec.resources.requests.storage");
    int64_t n = 0;

    return ha_app_is(object, CLAIM) && ha_units_read_bytes(text, &n) == NULL ? n : 0;
}

/* Source: kubernetes, pkg/apis/core/validation: ValidatePersistentVolumeClaimUpdate,
 * ValidatePersistentVolumeUpdate and ValidateServiceUpdate. */
static void review_object(struct ha_review *r, const struct ha_changed_object *c)
{
    static const char *const fixed[][2] = {{CLAIM, "spec.accessModes"},
                                           {CLAIM, "spec.storageClassName"},
                                           {CLAIM, "spec.volumeName"},
                                           {"PersistentVolume", "spec.nodeAffinity"},
                                           {"Service", "spec.clusterIP"}};

    for (size_t i = 0; c->before != NULL && i < sizeof(fixed) / sizeof(*fixed); i++) {
        const struct ha_yaml *old = ha_yaml_at(c->before, fixed[i][1]);
        const struct ha_yaml *now = ha_yaml_at(c->after, fixed[i][1]);

        if (now != NULL && ha_app_is(c->after, fixed[i][0]) &&
            ha_trees_differ(old, now) &&
            (old != NULL || strcmp(ha_yaml_text(now, ""), "None") == 0)) {
            (void)add(r, HA_CHANGE_MIGRATION, now->place,
                      TEXT("the API server refuses to change %s of %s", fixed[i][1],
                           c->title));
        }
    }
    if (size_of(c->after) > 0 && size_of(c->after) < size_of(c->before)) {
        (void)add(
            r, HA_CHANGE_MIGRATION, c->after->place,
            TEXT("the API server refuses to shrink %s, and a new claim starts empty",
                 c->title));
    }
    if (c->before != NULL && ha_app_is(c->before, CLAIM) && is_deleted(r, c)) {
        (void)add(r, HA_CHANGE_LOSES_DATA, c->before->place,
                  TEXT("%s is removed, and its data with it", c->title));
    }
    if (c->excess != NULL) {
        (void)add(r, HA_CHANGE_NEW_ERROR, c->excess->place,
                  TEXT("this request of %s is above its limit, so the API server "
                       "refuses its pods",
                       c->title));
    }
    if (c->unquoted != NULL) {
        (void)add(r, HA_CHANGE_NEW_ERROR, c->unquoted->place,
                  TEXT("the API server refuses %s, because this value must be a "
                       "string: put it in quotes",
                       c->title));
    }
}

int ha_review_begin(struct ha_review *r, struct sim_arena *arena,
                    const struct ha_design_request *before,
                    const struct ha_design_request *after, struct sim_err *err)
{
    const struct ha_yaml *list = NULL;
    const int code = ha_config_read_accepted(arena, after->config, &list, err);

    *r = (struct ha_review){.arena = arena,
                            .changed = ha_changed_objects_find(arena, before, after)};
    r->id = TEXT("%08x", (unsigned)(r->changed.hash >> 32U));
    for (uint32_t i = 0; code == 0 && i < ha_yaml_count(list); i++) {
        if (strcmp(ha_yaml_text_at(list->item[i], "change"), r->id) == 0) {
            r->accepted = ha_yaml_text_at(list->item[i], "reason");
        }
    }
    for (uint32_t i = 0; i < r->changed.n; i++) {
        review_object(r, &r->changed.item[i]);
    }
    return code;
}

const struct ha_change_harm *ha_harm_worse(const struct ha_change_harm *a,
                                           const struct ha_change_harm *b)
{
    return a == NULL || (b != NULL && b->kind < a->kind) ? b : a;
}

void ha_review_read(struct ha_review *r, const struct ha_yaml *object)
{
    struct ha_changed_object *change = ha_change_of(&r->changed, object);

    if (change != NULL) {
        change->is_judged = true;
    }
}

void ha_review_read_resources(struct ha_review *r, const struct ha_yaml *manifests)
{
    for (uint32_t i = 0; i < ha_yaml_count(manifests); i++) {
        const struct ha_yaml *resource =
            ha_yaml_at(manifests->item[i], "nines.resource.object");

        ha_review_read(r, resource);
        r->changed.alters_model |= ha_change_of(&r->changed, resource) != NULL;
    }
}

enum ha_verdict ha_review_verdict(const struct ha_review *r, enum ha_verdict found)
{
    return r != NULL && r->accepted != NULL ? HA_SLO_MET : found;
}

/* ---- links ---- */

enum link_key { BOTH, SOURCE, TARGET };

static struct ha_hits find(const struct ha_index *index, enum link_key key,
                           const struct ha_app_link *link)
{
    return ha_index_find(index, "", "%llx %llx",
                         key != TARGET ? (unsigned long long)link->source : 0,
                         key != SOURCE ? (unsigned long long)link->target : 0);
}

static struct ha_index index_of(struct sim_arena *arena, struct ha_app_links links)
{
    struct ha_index index;

    ha_index_init(&index, arena);
    for (uint32_t i = 0; i < links.n; i++) {
        const unsigned long long source = links.item[i].source;
        const unsigned long long target = links.item[i].target;

        ha_index_add(&index, i, "", "%llx %llx", source, target);
        ha_index_add(&index, i, "", "%llx 0", source);
        ha_index_add(&index, i, "", "0 %llx", target);
    }
    return index;
}

/* A Service that leads out of the cluster is a target, too. */
static bool resolves(const struct ha_app_link *link)
{
    return link->end == HA_LINK_FOLLOWED ||
           (link->end == HA_LINK_OUTSIDE && link->to != NULL &&
            link->kind != HA_LINK_PODS);
}

/* What a link was before: itself; else one that it replaces; else another link to its
 * target. NULL if it is new. */
static const struct ha_app_link *former(struct ha_app_links before,
                                        const struct ha_index *old,
                                        const struct ha_index *now,
                                        const struct ha_app_link *link)
{
    struct ha_hits hits = find(old, BOTH, link);
    uint32_t same = UINT32_MAX;

    /* Two containers may probe one port, which only one of them declares. */
    while (ha_hits_next(&hits)) {
        same = same == UINT32_MAX || before.item[hits.at].end == link->end ? hits.at
                                                                           : same;
    }
    if (same != UINT32_MAX) {
        return &before.item[same];
    }
    for (hits = find(old, SOURCE, link); !link->is_vague && ha_hits_next(&hits);) {
        if (before.item[hits.at].end == HA_LINK_FOLLOWED &&
            find(now, BOTH, &before.item[hits.at]).n == 0) {
            return &before.item[hits.at];
        }
    }
    hits = find(old, TARGET, link);
    return ha_hits_next(&hits) ? &before.item[hits.at] : NULL;
}

/* Users lose nothing by a route that has only other backends now. */
static bool is_rerouted(const struct ha_review *r, const struct ha_app_link *was)
{
    const struct ha_changed_object *route =
        was != NULL ? ha_change_of(&r->changed, was->to) : NULL;

    return route != NULL && route->after != NULL && route->is_judged;
}

/* The links to users come last: a broken route says more than that none is left. */
static void review_link(struct ha_review *r, const struct ha_app_link *was,
                        const struct ha_app_link *l)
{
    const struct ha_yaml *workload = was != NULL ? was->workload : NULL;
    const bool is_old_error =
        was != NULL && was->end == HA_LINK_BROKEN && was->source == l->source;
    const struct ha_changed_object *alias =
        l->kind == HA_LINK_ALIAS ? ha_change_of(&r->changed, l->from) : NULL;
    const bool was_optional = was != NULL && was->kind == HA_LINK_HOLDER &&
                              was->end == HA_LINK_OUTSIDE && was->source == l->source;
    const bool has_resolved = was != NULL ? resolves(was) || was_optional
                                          : alias != NULL && alias->before != NULL;

    if ((l->end == HA_LINK_BROKEN ? is_old_error : !has_resolved) ||
        (l->kind == HA_LINK_USERS &&
         (is_rerouted(r, was) ||
          ha_review_link_of(r, workload, l->workload) != NULL))) {
        return;
    }
    struct ha_change_harm *harm =
        add(r, l->end == HA_LINK_UNSURE ? HA_CHANGE_UNSURE_LINK : HA_CHANGE_LACKS,
            l->at->place.file != NULL ? l->at->place : l->from->place, l->words);

    harm->before = workload;
    harm->after = l->workload;
    ha_review_read(r, l->from);
    ha_review_read(r, l->kind == HA_LINK_HOLDER ? l->to : NULL);
}

/* All links of a kind are gone. An alias needs none, a headless Service no ports. */
static void review_cut(struct ha_review *r, const struct ha_app_link *was)
{
    static const char *const field[HA_LINK_USERS + 1] = {
        [HA_LINK_ROUTE] = "backends",
        [HA_LINK_GATEWAY] = "spec.parentRefs",
        [HA_LINK_PODS] = "spec.selector",
        [HA_LINK_PORT] = "spec.ports"};
    const char *path = field[was->kind];
    const struct ha_changed_object *c = ha_change_of(&r->changed, was->from);
    const struct ha_yaml *now = c != NULL && path != NULL ? c->after : NULL;

    if (now != NULL && ha_yaml_at(now, "spec.externalName") == NULL &&
        (was->kind == HA_LINK_ROUTE ||
         ha_trees_differ(ha_yaml_at(c->before, path), NULL)) &&
        !ha_trees_differ(ha_yaml_at(now, path), NULL) &&
        (was->kind != HA_LINK_PORT ||
         strcmp(ha_yaml_text_at(now, "spec.clusterIP"), "None") != 0)) {
        add(r, HA_CHANGE_LACKS, now->place, TEXT("%s has lost its %s", c->title, path))
            ->before = was->workload;
    }
}

void ha_review_links(struct ha_review *r, struct ha_app_links before,
                     struct ha_app_links after)
{
    const struct ha_index old = index_of(r->arena, before);
    const struct ha_index now = index_of(r->arena, after);

    for (const struct ha_app_link *l = after.item; l < after.item + after.n; l++) {
        if (l->words != NULL) {
            review_link(r, former(before, &old, &now, l), l);
        }
        const struct ha_changed_object *user = ha_change_of(&r->changed, l->workload);

        r->adds_address |= l->kind == HA_LINK_ADDRESS && resolves(l) &&
                           (user == NULL || user->before != NULL) &&
                           find(&old, SOURCE, l).n == 0;
    }
    for (const struct ha_app_link *l = before.item; l < before.item + before.n; l++) {
        const struct ha_app_link *next =
            l->end >= HA_LINK_ABSENT ? former(after, &now, &old, l) : NULL;

        if (l->end == HA_LINK_FOLLOWED && find(&now, SOURCE, l).n == 0) {
            review_cut(r, l);
        }
        r->is_repair = r->is_repair || (next != NULL && next->end == HA_LINK_FOLLOWED &&
                                        !r->changed.alters_model && !r->adds_address);
    }
}

const struct ha_change_harm *ha_review_link_of(const struct ha_review *r,
                                               const struct ha_yaml *before,
                                               const struct ha_yaml *after)
{
    const struct ha_change_harm *harm = r->harm;

    while (harm != NULL && (before == NULL || harm->before != before) &&
           (after == NULL || harm->after != after)) {
        harm = harm->next;
    }
    return harm;
}

/* ---- data ---- */

/* The first mount of a volume that is not read-only; or an empty map. */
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

/* Another claim or another kind of volume may have been given the data. A claim from a
 * template starts empty. With another path, the program may miss its folder. */
static const struct ha_change_harm *review_claims(struct ha_review *r,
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
        const bool is_lost =
            mount != NULL ? mount->n == 0
                          : count_temporary(b->object) > count_temporary(a->object) ||
                                (n_templates > 0 && n_templates == now->n);

        if (mount == NULL ||
            (e->value->n > 0 && strcmp(path_of(r, e->value), path_of(r, mount)) != 0)) {
            return add(r, is_lost ? HA_CHANGE_LOSES_DATA : HA_CHANGE_MIGRATION,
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
static const struct ha_change_harm *
review_store(struct ha_review *r, const struct ha_design *a, const struct ha_design *b)
{
    const struct ha_vcluster *old = &a->vcluster;
    const struct ha_vcluster *now = &b->vcluster;

    if (!old->has_syncer || !now->has_syncer) {
        return NULL;
    }
    const struct ha_workload *had = old->store->is_in_replica ? old->cp : old->etcd;
    const struct ha_workload *has = now->store->is_in_replica ? now->cp : now->etcd;
    const struct ha_origin file = {b->file, 0, 0};

    if (old->store == now->store) {
        return had != NULL && has != NULL && had->has_volume && !has->has_volume
                   ? add(r, HA_CHANGE_LOSES_DATA, file,
                         TEXT("%s loses its volume, and its data with it", has->title))
                   : NULL;
    }
    return old->store == &ha_stores[HA_STORE_ETCD_DEPLOYED] &&
                   ha_is_true_at(b->values, "controlPlane.backingStore.etcd.embedded."
                                            "migrateFromDeployedEtcd")
               ? NULL
               : add(r, HA_CHANGE_LOSES_DATA, file,
                     TEXT("the vCluster changes its store from %s to %s, and starts "
                          "without its data",
                          old->store->title, now->store->title));
}

/* ---- designs ---- */

/* The workloads of a control plane are named after its file, and keep their titles. */
static const struct ha_workload *former_workload(const struct ha_design *before,
                                                 const struct ha_design *after,
                                                 const struct ha_workload *w)
{
    for (uint32_t i = 0; i < before->n_workloads; i++) {
        const struct ha_workload *old = before->workload[i];

        if (strcmp(old->name, w->name) == 0 || strcmp(old->title, w->title) == 0) {
            return old;
        }
    }
    return w == after->main ? before->main : NULL;
}

/* Asks the rules of migrations about one workload. A new zone needs none unless the
 * pods are to use it, and a claim of its own can grow. */
static const char *migration_of(struct ha_review *r, const struct ha_design *before,
                                const struct ha_design *after,
                                const struct ha_workload *a, struct ha_workload b)
{
    static const char *const fixed[] = {"spec.selector", "spec.serviceName"};
    struct ha_design next = *after;

    /* With another name or namespace, it is a new object that replaces the old one. */
    if (a->object != NULL && b.object != NULL && before->reading != NULL &&
        (!ha_app_are_near(a->object, b.object) ||
         strcmp(ha_app_name(a->object), ha_app_name(b.object)) != 0)) {
        return NULL;
    }
    if (b.object != NULL && ha_yaml_at(b.object, "spec.volumeClaimTemplates") == NULL &&
        b.volume_bytes > a->volume_bytes) {
        b.volume_bytes = a->volume_bytes;
        b.has_volume = a->has_volume;
    }
    next.workload[0] = &b;
    next.n_workloads = 1;
    next.host.n_zones = before->host.n_zones;
    for (size_t i = 0; i < sizeof(fixed) / sizeof(*fixed); i++) {
        const struct ha_changed_object *change = ha_change_of(&r->changed, b.object);

        if (change != NULL && change->before != NULL && change->after != NULL &&
            ha_app_is_workload(change->after) &&
            ha_trees_differ(ha_yaml_at(change->before, fixed[i]),
                            ha_yaml_at(change->after, fixed[i]))) {
            const struct ha_lint_finding f = {
                .rule = &ha_setting_rule,
                .workload = a->index,
                .n_fixes = 1,
                .fix = {TEXT("%s.%s=null", a->keys.root, fixed[i])}};

            return ha_migration_of(r->arena, before, &f);
        }
    }
    return ha_migration_between(r->arena, before, &next);
}

/* The API server never took a workload whose selector is broken. */
static bool was_refused(const struct ha_lint *lint, const struct ha_workload *w)
{
    bool is = false;

    for (uint32_t i = 0;
         lint->design->reading != NULL && i < lint->design->reading->links.n; i++) {
        const struct ha_app_link *l = &lint->design->reading->links.item[i];

        is = is || (l->kind == HA_LINK_SELECTOR && l->end == HA_LINK_BROKEN &&
                    l->from == w->object);
    }
    return is;
}

bool ha_finding_is_old(const struct ha_lint *before, const struct ha_lint *after,
                       const struct ha_lint_finding *f)
{
    const struct ha_workload *old = former_workload(
        before->design, after->design, after->design->workload[f->workload]);
    bool is = false;

    for (uint32_t i = 0; old != NULL && i < before->n; i++) {
        is = is || (before->finding[i].rule == f->rule &&
                    before->finding[i].workload == old->index);
    }
    return is;
}

/* A new workload may start with one pod. Its links are reviewed with all others. */
static bool is_new_error(const struct ha_review *r, const struct ha_lint *before,
                         const struct ha_lint *after, const struct ha_lint_finding *f)
{
    const struct ha_workload *w = after->design->workload[f->workload];
    const struct ha_workload *old =
        before != NULL ? former_workload(before->design, after->design, w) : NULL;
    const struct ha_changed_object *change = ha_change_of(&r->changed, w->object);
    const ptrdiff_t rule = f->rule - ha_lint_rules;

    if (f->rule->severity != HA_SEVERITY_ERROR || f->ignored != NULL ||
        rule == HA_LINT_broken_link ||
        (before != NULL && ha_finding_is_old(before, after, f))) {
        return false;
    }
    return old != NULL ||
           (change != NULL && change->before == NULL &&
            rule != HA_LINT_single_replica && rule != HA_LINT_single_member);
}

const struct ha_change_harm *ha_review_designs(struct ha_review *r,
                                               const struct ha_lint *before,
                                               const struct ha_lint *after,
                                               uint32_t own)
{
    const struct ha_design *now = after->design;
    const struct ha_change_harm *store =
        before != NULL ? review_store(r, before->design, now) : NULL;
    const struct ha_change_harm *worst = store;

    for (uint32_t i = 0; before != NULL && store == NULL && i < now->n_workloads; i++) {
        const struct ha_workload *b = now->workload[i];
        const struct ha_workload *a = former_workload(before->design, now, b);

        if (a == NULL || was_refused(before, a) ||
            (now->reading != NULL && !ha_lint_is_needed(after, b))) {
            continue;
        }
        const struct ha_change_harm *harm =
            b->object != NULL ? review_claims(r, a, b) : NULL;
        const char *words =
            harm == NULL ? migration_of(r, before->design, now, a, *b) : NULL;

        if (words != NULL) {
            harm = add(r, HA_CHANGE_MIGRATION,
                       b->object != NULL ? b->object->place
                                         : (struct ha_origin){now->file, 0, 0},
                       TEXT("%.*s", (int)strlen(words) - 1, words));
        }
        ha_review_read(r, harm != NULL ? b->object : NULL);
        worst = ha_harm_worse(worst, harm);
    }
    for (const struct ha_lint_finding *f = after->finding;
         f < after->finding + after->n; f++) {
        if ((own >> f->workload & 1U) != 0 && is_new_error(r, before, after, f)) {
            worst = ha_harm_worse(worst, add(r, HA_CHANGE_NEW_ERROR, f->place,
                                             TEXT("%s (%s)", f->why, f->rule->id)));
        }
    }
    return worst;
}
