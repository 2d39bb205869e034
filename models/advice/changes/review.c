/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Finds what a change does that no simulation shows, and lists it as harms, worst
 * first.
 *
 *   objects   a fixed field is changed, a claim shrinks or is removed, or a value is
 *             one that the API server refuses
 *   values    those of a vCluster change in a folder, where nothing reads them
 *   links     a link that resolved no longer does (review_links.c)
 *   data      a workload starts without its data (review_data.c)
 *   designs   a running workload needs a migration (lint/migration.h), or has a new
 *             error of lint
 *   account   an unread entry is new, or has changed (review_unread.c)
 *
 * A change fails only for what it changed, because a check that is always red gets
 * switched off. So a fault that the old revision has too is never a harm. A team lets
 * one change pass by naming its hash in .nines.yaml.
 */
#include "models/advice/changes/review.h"

#include <inttypes.h>
#include <string.h>

#include "models/lint/migration.h"
#include "models/readers/apps/app_objects.h"
#include "models/readers/folder_values.h"
#include "models/readers/input/folder.h"
#include "models/readers/merge/config_file.h"
#include "models/text/printable.h"
#include "models/text/tree_hash.h"
#include "models/text/units.h"
#include "sim/check.h"

#define TEXT(...) sim_arena_printf(r->arena, __VA_ARGS__)
#define CLAIM     "PersistentVolumeClaim"

struct ha_change_harm *ha_review_add(struct ha_review *r, enum ha_change_kind kind,
                                     struct ha_origin place, const char *words)
{
    struct ha_change_harm **at = &r->harm;

    SIM_CHECK(kind < HA_CHANGE_HARMLESS && words != NULL);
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
    for (uint32_t i = 0; c->after == NULL && i < r->changed.n; i++) {
        const struct ha_changed_object *added = &r->changed.item[i];

        if (added->before == NULL && strcmp(added->title, c->title) == 0 &&
            ha_app_are_near(added->after, c->before)) {
            return false;
        }
    }
    return c->after == NULL;
}

/* Returns the bytes that a claim requests; 0 for any other object. */
static int64_t size_of(const struct ha_yaml *object)
{
    const char *text = ha_yaml_text_at(object, "spec.resources.requests.storage");
    int64_t n = 0;

    return ha_app_is(object, CLAIM) && ha_units_read_bytes(text, &n) == NULL ? n : 0;
}

/* Adds the harms that one changed object shows by itself. A fixed field that only one
 * revision names may have been filled in by the cluster, so it is no harm, unless it
 * makes a Service headless.
 *
 * Source: kubernetes, pkg/apis/core/validation: ValidatePersistentVolumeClaimUpdate,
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
            (void)ha_review_add(r, HA_CHANGE_MIGRATION, now->place,
                                TEXT("the API server refuses to change %s of %s",
                                     fixed[i][1], c->title));
        }
    }
    if (size_of(c->after) > 0 && size_of(c->after) < size_of(c->before)) {
        (void)ha_review_add(
            r, HA_CHANGE_MIGRATION, c->after->place,
            TEXT("the API server refuses to shrink %s, and a new claim starts empty",
                 c->title));
    }
    if (c->before != NULL && ha_app_is(c->before, CLAIM) && is_deleted(r, c)) {
        (void)ha_review_add(r, HA_CHANGE_LOSES_DATA, c->before->place,
                            TEXT("%s is removed, and its data with it", c->title));
    }
    if (c->excess != NULL) {
        (void)ha_review_add(
            r, HA_CHANGE_NEW_ERROR, c->excess->place,
            TEXT("this request of %s is above its limit, so the API server "
                 "refuses its pods",
                 c->title));
    }
    if (c->unquoted != NULL) {
        (void)ha_review_add(
            r, HA_CHANGE_NEW_ERROR, c->unquoted->place,
            TEXT("the API server refuses %s, because this value must be a "
                 "string: put it in quotes",
                 c->title));
    }
}

/* Returns the flags that give a revision its further files, such as the host. */
static const char *further_files(struct ha_review *r, const char *revision,
                                 const struct ha_design_request *request)
{
    const char *flags = "";

    for (uint32_t i = 0; i < request->n_files; i++) {
        if (!ha_is_folder(request->file[i])) {
            flags = TEXT("%s --file-for %s:%s", flags, revision,
                         ha_shell_word(request->file[i]).s);
        }
    }
    return flags;
}

/* Returns the sentence with the command that judges a changed file of values. */
static const char *way_to_judge(struct ha_review *r, const struct ha_changed_object *c,
                                const char *flags)
{
    if (c->after == NULL) {
        return "This file is gone. If it has moved, give nines audit its two versions";
    }
    const struct ha_name file = ha_shell_word(c->after->place.file);

    if (c->before == NULL) {
        return TEXT("Run nines audit %s to evaluate the new file", file.s);
    }
    return TEXT("Run nines audit %s %s --fail-on worse%s to evaluate them",
                ha_shell_word(c->before->place.file).s, file.s, flags);
}

/* The values of a vCluster can lose its data, so their change must not pass unread. */
static void review_values(struct ha_review *r, const struct ha_design_request *before,
                          const struct ha_design_request *after)
{
    const struct ha_yaml *const lists[] = {ha_folder_values(r->arena, before),
                                           ha_folder_values(r->arena, after)};
    const char *flags =
        TEXT("%s%s", further_files(r, "old", before), further_files(r, "new", after));

    for (int side = 0; side < 2; side++) {
        for (uint32_t i = 0; i < lists[side]->n; i++) {
            const struct ha_changed_object *c =
                ha_change_of(&r->changed, lists[side]->item[i]);

            if (c != NULL) {
                (void)ha_review_add(
                    r, HA_CHANGE_UNJUDGED,
                    (c->after != NULL ? c->after : c->before)->place,
                    TEXT("the values of a vCluster are not read from a folder. %s",
                         way_to_judge(r, c, flags)));
            }
        }
    }
}

static void identify(struct ha_review *r)
{
    const struct ha_yaml *list = r->accept_list;
    uint64_t hash = r->changed.hash;

    for (uint32_t i = 0; i < r->unread.n; i++) {
        hash += ha_fingerprint_text(r->unread.entry[i].bytes);
    }
    r->id = TEXT("%08x", (unsigned)(hash >> 32U));
    r->accepted = NULL;
    for (uint32_t i = 0; list != NULL && i < ha_yaml_count(list); i++) {
        if (strcmp(ha_yaml_text_at(list->item[i], "change"), r->id) == 0) {
            r->accepted = ha_yaml_text_at(list->item[i], "reason");
        }
    }
}

void ha_review_extend_id(struct ha_review *r, uint64_t hash)
{
    if (r->unread.n == 0) {
        ha_intern_init(&r->unread, r->arena);
    }
    (void)ha_intern_text(&r->unread, TEXT("%016" PRIx64, hash));
    identify(r);
}

int ha_review_begin(struct ha_review *r, struct sim_arena *arena,
                    const struct ha_design_request *before,
                    const struct ha_design_request *after, struct sim_err *err)
{
    const struct ha_yaml *list = NULL;
    const int code = ha_config_read_accepted(arena, after->config, &list, err);

    *r = (struct ha_review){.arena = arena,
                            .changed = ha_changed_objects_find(arena, before, after),
                            .accept_list = code == 0 ? list : NULL};
    identify(r);
    for (uint32_t i = 0; i < r->changed.n; i++) {
        review_object(r, &r->changed.item[i]);
    }
    review_values(r, before, after);
    return code;
}

const struct ha_change_harm *ha_review_worse(const struct ha_change_harm *a,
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

/* ---- designs ---- */

/* Returns the workload of the old design that `w` continues; or NULL. The workloads of
 * a control plane are named after its file, so their titles count as well. */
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

/* Asks the rules of migrations about one workload, which goes from `a` to `b`. A new
 * zone needs no migration unless the pods are to use it, and a claim that no template
 * makes can grow. */
static const char *migration_of(struct ha_review *r, const struct ha_design *before,
                                const struct ha_design *after,
                                const struct ha_workload *a, struct ha_workload b)
{
    static const char *const fixed[] = {"spec.selector", "spec.serviceName"};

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
    return ha_migration_of_workload(r->arena, before, after, a, &b);
}

/* The API server never accepted a workload whose selector is broken, so there is
 * nothing to migrate. */
static bool was_refused(const struct ha_lint *lint, const struct ha_workload *w)
{
    const struct ha_app_reading *reading = lint->design->reading;

    for (uint32_t i = 0; reading != NULL && i < reading->links.n; i++) {
        const struct ha_app_link *l = &reading->links.item[i];

        if (l->kind == HA_LINK_SELECTOR && l->end == HA_LINK_BROKEN &&
            l->from == w->object) {
            return true;
        }
    }
    return false;
}

bool ha_review_is_old_finding(const struct ha_lint *before, const struct ha_lint *after,
                              const struct ha_lint_finding *f)
{
    const struct ha_workload *old = former_workload(
        before->design, after->design, after->design->workload[f->workload]);

    for (uint32_t i = 0; old != NULL && i < before->n; i++) {
        if (before->finding[i].rule == f->rule &&
            before->finding[i].workload == old->index) {
            return true;
        }
    }
    return false;
}

bool ha_review_starts_need(const struct ha_review *r, const struct ha_lint *before,
                           const struct ha_lint *after)
{
    const struct ha_design *now = after->design;
    bool starts = false;
    bool weakens =
        before == NULL || before->design == NULL || now == NULL || r->adds_address;

    for (uint32_t i = 0; !weakens && i < now->n_workloads; i++) {
        const struct ha_workload *w = now->workload[i];
        const struct ha_workload *old = former_workload(before->design, now, w);
        const struct ha_changed_object *c = ha_change_of(&r->changed, w->object);

        starts =
            starts || (old == NULL && c != NULL && ha_lint_is_needed(after, w) &&
                       strcmp(ha_yaml_text_at(c->before, "spec.replicas"), "0") == 0);
        weakens = old != NULL && w->replicas < old->replicas;
        for (uint32_t k = 0; old != NULL && c != NULL && k < after->n; k++) {
            weakens = weakens ||
                      (after->finding[k].workload == i &&
                       !ha_review_is_old_finding(before, after, &after->finding[k]));
        }
    }
    return starts && !weakens;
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
        (before != NULL && ha_review_is_old_finding(before, after, f))) {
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
        before != NULL ? ha_review_store(r, before->design, now) : NULL;
    const struct ha_change_harm *worst = store;

    for (uint32_t i = 0; before != NULL && store == NULL && i < now->n_workloads; i++) {
        const struct ha_workload *b = now->workload[i];
        const struct ha_workload *a = former_workload(before->design, now, b);

        if (a == NULL || was_refused(before, a) ||
            (now->reading != NULL && !ha_lint_is_needed(after, b))) {
            continue;
        }
        const struct ha_change_harm *harm =
            b->object != NULL ? ha_review_claims(r, a, b) : NULL;
        const char *words =
            harm == NULL ? migration_of(r, before->design, now, a, *b) : NULL;

        if (words != NULL) {
            harm =
                ha_review_add(r, HA_CHANGE_MIGRATION,
                              b->object != NULL ? b->object->place
                                                : (struct ha_origin){now->file, 0, 0},
                              TEXT("%.*s", (int)strlen(words) - 1, words));
        }
        ha_review_read(r, harm != NULL ? b->object : NULL);
        worst = ha_review_worse(worst, harm);
    }
    for (const struct ha_lint_finding *f = after->finding;
         f < after->finding + after->n; f++) {
        if ((own >> f->workload & 1U) != 0 && is_new_error(r, before, after, f)) {
            worst = ha_review_worse(
                worst, ha_review_add(r, HA_CHANGE_NEW_ERROR, f->place,
                                     TEXT("%s (%s)", f->why, f->rule->id)));
        }
    }
    return worst;
}
