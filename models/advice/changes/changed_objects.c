/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Pairs the documents of two revisions, and walks each pair to see how it differs.
 *
 * Documents are paired by kind, namespace and name, so moving one to another file
 * changes nothing. Each value that differs is one of these:
 *
 *   ignored    the tag or digest of an image, which most commits change
 *   cosmetic   metadata and status. They count only for the hash of the change
 *   judged     the model reads the field, or a link follows it
 *   unjudged   any other field. The answer names it, so that a pass never seems to
 *              cover more than was seen
 *
 * The walk also notes two faults that the API server refuses: a request above its
 * limit, and a number or boolean where a string must be.
 */
#include "models/advice/changes/changed_objects.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "models/design/fields/field_tables.h"
#include "models/design/identity/fingerprint.h"
#include "models/readers/apps/app_hosts.h"
#include "models/readers/apps/app_objects.h"
#include "models/readers/forms/known_kinds.h"
#include "models/readers/input/folder.h"
#include "models/readers/input/merge_patch.h"
#include "models/text/printable.h"
#include "models/text/shown_values.h"
#include "models/text/units.h"
#include "sim/check.h"

#define MOST_KEY      700
#define MOST_NAMELESS 200 /* documents of one kind and file that are told apart */
#define TAG_KEYS      "tag|newTag|digest"
/* Read whole, though they have no table of fields. */
#define READ_KINDS                                                                     \
    "Node|StorageClass|PersistentVolume|PriorityClass|Namespace|Host|Catalog|"         \
    "Workloads|Product|Design|ControlPlane|Regions|System"
/* The model reads these, but cannot know what the program makes of them. */
#define PROGRAM_KEYS "image|command|args|env|envFrom|limits"
/* Below these, links judge what is removed, and the values of LINK_VALUES. */
#define LINK_KEYS "ports|port|backend|defaultBackend|backendRefs|parentRefs"
#define LINK_VALUES                                                                    \
    "name|namespace|port|number|targetPort|containerPort|protocol|sectionName|"        \
    "serviceName|servicePort"

/* What the walk has found in one pair of documents. Without an arena, it only finds out
 * whether they differ. */
struct walk {
    struct sim_arena *arena;
    const char *key, *kind; /* of the document */
    uint64_t hash, hash_of_empty_values;
    bool differs;
    bool acts;                         /* a field differs that the model reads */
    const char *field;                 /* the first that is not judged */
    const struct ha_yaml *unquoted[2]; /* in each revision: a value that lacks quotes */
    const struct ha_yaml *excess[2];   /* in each revision: a request above its limit */
    struct ha_changed_field first, first_unjudged;
};

/* Where the walk is. */
struct step {
    const char *path, *key; /* without the indexes of lists */
    const char *program;    /* the one of PROGRAM_KEYS above it; or NULL */
    /* The path that people are shown. It ends where one revision has nothing. */
    const char *shown;
    struct ha_origin place; /* of `shown`; in the new revision, if that has it */
    bool is_cosmetic, is_link;
};

static bool path_begins(struct step at, const char *prefix)
{
    return strncmp(at.path, prefix, strlen(prefix)) == 0;
}

/* Returns a scalar as it stands in the file; "" for any other node. */
static const char *text_of(const struct ha_yaml *node)
{
    const char *text = ha_yaml_text(node, "");

    return node != NULL && text[0] != '\0' && node->written != NULL ? node->written
                                                                    : text;
}

static const struct ha_yaml *item_of(const struct ha_yaml *list, uint32_t i)
{
    return list != NULL && i < ha_yaml_count(list) ? list->item[i] : NULL;
}

size_t ha_image_name_length(const char *image)
{
    const char *slash = strrchr(image, '/');
    const char *last = slash != NULL ? slash : image;

    return (size_t)(last - image) + strcspn(last, ":@");
}

/* Would YAML read this node as something other than a string? */
static bool is_number_or_boolean(const struct ha_yaml *node)
{
    char *end = NULL;

    if (node == NULL || node->kind != HA_YAML_SCALAR || !node->is_plain) {
        return false;
    }
    (void)strtod(node->text, &end);
    return (*end == '\0' && strpbrk(node->text, "0123456789") != NULL) ||
           strcmp(node->text, "true") == 0 || strcmp(node->text, "false") == 0;
}

/* Returns the first request of a container that is above its limit; or NULL. */
static const struct ha_yaml *excess_in(const struct ha_yaml *resources)
{
    const struct ha_yaml *requests = ha_yaml_get(resources, "requests");

    for (uint32_t i = 0;
         requests != NULL && requests->kind == HA_YAML_MAP && i < requests->n; i++) {
        const struct ha_entry *e = &requests->entry[i];
        const struct ha_yaml *limit =
            ha_yaml_get(ha_yaml_get(resources, "limits"), e->key);
        const char *(*const read)(const char *, int64_t *) =
            strcmp(e->key, "cpu") == 0 ? ha_units_read_cpu : ha_units_read_bytes;
        int64_t requested = 0;
        int64_t allowed = 0;

        if (strcmp(e->key, "storage") != 0 &&
            read(text_of(e->value), &requested) == NULL &&
            read(text_of(limit), &allowed) == NULL && requested > allowed) {
            return e->value;
        }
    }
    return NULL;
}

/* Keeps the first field, without the steps that all fields of a pod have in common. */
static void note_field(struct ha_changed_field *field, struct step at)
{
    static const char *const common[] = {"spec.", "template.", "spec.", "containers."};

    if (field->path != NULL || at.shown == NULL) {
        return;
    }
    *field = (struct ha_changed_field){at.shown, at.place};
    for (size_t i = 0; i < sizeof(common) / sizeof(*common); i++) {
        if (strncmp(field->path, common[i], strlen(common[i])) == 0) {
            field->path += strlen(common[i]);
        }
    }
}

/* A label of a claim template may be called "tag", and must not change. */
static bool differs_only_in_tag(struct step at, const char *a, const char *b)
{
    if (strcmp(at.key, "image") == 0) {
        return ha_image_name_length(a) == ha_image_name_length(b) &&
               strncmp(a, b, ha_image_name_length(a)) == 0;
    }
    return ha_is_among(at.key, TAG_KEYS) &&
           strstr(at.path, "volumeClaimTemplates") == NULL;
}

/* Notes how one value differs. The hash leaves out the values of Secrets, because it is
 * printed. */
static void compare_texts(struct walk *w, struct step at, const char *a, const char *b)
{
    if (strcmp(a, b) == 0 || differs_only_in_tag(at, a, b)) {
        return;
    }
    w->differs = w->differs || !at.is_cosmetic;
    if (w->arena == NULL) {
        return;
    }
    w->hash +=
        ha_fingerprint_text(sim_arena_printf(w->arena, "%s %s=%s", w->key, at.path,
                                             strcmp(w->kind, "Secret") == 0 ? "" : b));
    const bool is_linked = b[0] == '\0' || ha_is_among(at.key, LINK_VALUES) ||
                           (strcmp(at.key, "weight") == 0 && strcmp(b, "0") != 0);

    if (!at.is_cosmetic && !(at.is_link && is_linked)) {
        const char *field = at.program != NULL
                                ? at.program
                                : ha_fields_without_effect(w->arena, w->kind, at.path);

        note_field(field != NULL ? &w->first_unjudged : &w->first, at);
        w->field = w->field != NULL ? w->field : field;
        w->acts = w->acts || (field == NULL && !ha_is_among(at.key, "name|key") &&
                              !path_begins(at, "spec.selector"));
    }
}

/* Tells apart the values that have no text. */
static const char *form_of(const struct ha_yaml *node)
{
    static const char *const form[] = {
        [HA_YAML_SCALAR] = "''", [HA_YAML_LIST] = "[]", [HA_YAML_MAP] = "{}"};

    if (node == NULL) {
        return "";
    }
    return ha_yaml_is_null(node) ? "null" : form[node->kind];
}

/* An empty value can act: `selector: {}` selects all pods, and no selector none. */
static void compare_forms(struct walk *w, struct step at, const struct ha_yaml *a,
                          const struct ha_yaml *b)
{
    if (w->arena != NULL && text_of(a)[0] == '\0' && text_of(b)[0] == '\0' &&
        strcmp(form_of(a), form_of(b)) != 0) {
        w->hash_of_empty_values += ha_fingerprint_text(
            sim_arena_printf(w->arena, "%s %s=%s", w->key, at.path, form_of(b)));
    }
}

static void compare(struct walk *w, struct step at, const struct ha_yaml *a,
                    const struct ha_yaml *b);

/* Goes one step down, to a key of the maps `a` and `b`. Either may be NULL. */
static void compare_key(struct walk *w, struct step above, const char *key,
                        const struct ha_yaml *a, const struct ha_yaml *b)
{
    const bool is_top = above.path[0] == '\0';
    const struct ha_yaml *now = ha_yaml_get(b, key);
    struct step at = above;

    at.key = key;
    at.path = w->arena == NULL || is_top
                  ? key
                  : sim_arena_printf(w->arena, "%s.%s", above.path, key);
    if (a != NULL && b != NULL && above.program == NULL) {
        at.shown = at.path;
        at.place = (now != NULL ? now : b)->place;
    }
    if (above.program == NULL && ha_is_among(key, PROGRAM_KEYS)) {
        at.program = key;
    }
    /* The API server refuses a change of the labels of a claim template. */
    at.is_cosmetic |=
        (strcmp(key, "metadata") == 0 &&
         strcmp(above.key, "volumeClaimTemplates") != 0) ||
        (is_top && strcmp(key, "status") == 0 && strcmp(w->kind, "Node") != 0);
    at.is_link |= ha_is_among(key, LINK_KEYS);
    compare(w, at, ha_yaml_get(a, key), now);
}

static bool must_be_string(const struct walk *w, struct step at)
{
    if (strcmp(w->kind, "ConfigMap") == 0) {
        return path_begins(at, "data.");
    }
    return ha_has_any(at.path,
                      "spec.containers.env.value$|spec.initContainers.env.value$");
}

/* Compares a node of the old revision with one of the new; either may be NULL. The
 * recursion is bounded, because the reader allows at most 200 levels. */
static void compare(struct walk *w, struct step at, const struct ha_yaml *a,
                    const struct ha_yaml *b)
{
    if (a == b ||
        (w->arena != NULL && ha_fingerprint_tree(a) == ha_fingerprint_tree(b))) {
        return;
    }
    compare_texts(w, at, text_of(a), text_of(b));
    compare_forms(w, at, a, b);
    if (must_be_string(w, at)) {
        w->unquoted[0] = is_number_or_boolean(a) ? a : w->unquoted[0];
        w->unquoted[1] = is_number_or_boolean(b) ? b : w->unquoted[1];
    }
    if (strcmp(at.key, "resources") == 0 && path_begins(at, "spec.")) {
        w->excess[0] = w->excess[0] != NULL ? w->excess[0] : excess_in(a);
        w->excess[1] = w->excess[1] != NULL ? w->excess[1] : excess_in(b);
    }
    /* A value that only loses its quotes has changed, too. */
    if (w->arena != NULL && !at.is_cosmetic && is_number_or_boolean(b) &&
        strcmp(text_of(a), text_of(b)) == 0 && !a->is_plain) {
        compare_texts(w, at, "in quotes", text_of(b));
    }
    for (uint32_t i = 0; i < ha_yaml_count(a) || i < ha_yaml_count(b); i++) {
        compare(w, at, item_of(a, i), item_of(b, i));
    }
    for (uint32_t i = 0; b != NULL && b->kind == HA_YAML_MAP && i < b->n; i++) {
        compare_key(w, at, b->entry[i].key, a, b);
    }
    for (uint32_t i = 0; a != NULL && a->kind == HA_YAML_MAP && i < a->n; i++) {
        if (ha_yaml_get(b, a->entry[i].key) == NULL) {
            compare_key(w, at, a->entry[i].key, a, b);
        }
    }
}

bool ha_trees_differ(const struct ha_yaml *a, const struct ha_yaml *b)
{
    struct walk w = {.kind = ""};

    compare(&w, (struct step){.path = "", .key = ""}, a, b);
    return w.differs;
}

/* ---- the documents of a revision ---- */

/* Writes the key KIND/NAMESPACE/NAME of a document. If it lacks a kind or a name,
 * writes its address in memory instead, and returns false. */
static bool write_key(char key[MOST_KEY], const struct ha_yaml *doc)
{
    const char *kind = ha_yaml_text_at(doc, "kind");
    const char *name = ha_yaml_text_at(doc, "metadata.name");

    if (kind[0] == '\0' || name[0] == '\0') {
        snprintf(key, MOST_KEY, "%p", (const void *)doc);
        return false;
    }
    snprintf(key, MOST_KEY, "%.80s/%.300s/%.300s", kind, ha_app_space(doc), name);
    return true;
}

/* The documents of both revisions, under one key each. */
struct pairs {
    struct sim_arena *arena;
    struct ha_intern keys;
    struct ha_yaml *doc[2]; /* lists; a missing document is NULL */
};

/* Adds a document, or the items of a list, to revision `side`: 0 is the old one. A
 * document without a name is known by its file below `folder`, and by its number
 * there. */
static void add_document(struct pairs *all, int side, struct ha_yaml *doc,
                         const char *folder)
{
    const struct ha_yaml *items =
        ha_app_is(doc, "List") ? ha_yaml_get(doc, "items") : doc;
    char key[MOST_KEY];
    uint32_t at = 0;

    for (uint32_t i = 0; i < ha_yaml_count(items); i++) {
        add_document(all, side, items->item[i], folder);
    }
    if (items != doc || doc->kind != HA_YAML_MAP) {
        return;
    }
    const bool has_name = write_key(key, doc);

    for (uint32_t n = 0;
         n == 0 || (!has_name && n < MOST_NAMELESS && all->doc[side]->item[at] != NULL);
         n++) {
        if (!has_name) {
            snprintf(key, sizeof(key), "%.80s %.500s %u", ha_yaml_text_at(doc, "kind"),
                     folder != NULL ? ha_path_below(folder, doc->place.file) : "", n);
        }
        at = ha_intern_text(&all->keys, key);
        for (int k = 0; k < 2 && at == all->doc[k]->n; k++) {
            ha_yaml_append(all->arena, all->doc[k], NULL);
        }
    }
    if (ha_is_merge_patch(doc) && all->doc[side]->item[at] != NULL) {
        doc = ha_merge_patch_apply(all->arena, all->doc[side]->item[at], doc);
    }
    all->doc[side]->item[at] = doc;
}

static void add_file(struct pairs *all, int side, const char *path, uint32_t n_files)
{
    const struct ha_folder *folder = ha_folder_at(path);
    struct ha_docs docs = {0, NULL};
    struct sim_err ignored;

    if (folder != NULL) {
        add_document(all, side, folder->objects, path);
        add_document(all, side, folder->rest, path);
    } else if (ha_input_read(all->arena, path, n_files, &docs, &ignored) == 0) {
        for (uint32_t i = 0; i < docs.n; i++) {
            add_document(all, side, docs.doc[i], NULL);
        }
    }
}

/* ---- the list ---- */

/* Adds a pair that differs. A whole object that comes or goes is judged if the model
 * reads its kind. */
static void add_change(struct ha_changed_objects *found, struct walk w,
                       const struct ha_yaml *before, const struct ha_yaml *after)
{
    const struct ha_yaml *doc = after != NULL ? after : before;
    const bool has_table = ha_fields_without_effect(w.arena, w.kind, "spec") == NULL &&
                           !ha_app_is_custom(doc);
    const bool is_read =
        has_table || ha_app_is_workload(doc) || ha_app_is_autoscaler(doc);
    char key[MOST_KEY];
    const char *title = doc->place.file;

    SIM_CHECK(before != NULL || after != NULL);
    if (write_key(key, doc)) {
        title = sim_arena_printf(w.arena, "%.40s/%.60s", w.kind,
                                 ha_yaml_text_at(doc, "metadata.name"));
    }
    found->item[found->n] = (struct ha_changed_object){
        .before = before,
        .after = after,
        .title = ha_printable(w.arena, title),
        .is_judged = w.field == NULL || ha_is_among(w.kind, READ_KINDS) ||
                     (is_read && (before == NULL || after == NULL)),
        .field = is_read && w.field != NULL ? ha_printable(w.arena, w.field) : NULL,
        .unquoted = w.unquoted[0] == NULL ? w.unquoted[1] : NULL,
        .excess = w.excess[0] == NULL ? w.excess[1] : NULL,
        .first = w.first.path != NULL ? w.first : w.first_unjudged,
        .unjudged_path = w.first_unjudged.path};
    found->alters_model = found->alters_model ||
                          ha_is_among(w.kind, "Host|Node|Catalog|Workloads") ||
                          (w.acts && before != NULL && !ha_app_is(doc, "Service"));
    /* Each change has two keys, so that the index of a key leads to it. */
    (void)ha_intern_text(&found->keys, key);
    snprintf(key, sizeof(key), "%p",
             before != NULL && after != NULL ? (const void *)before
                                             : &found->item[found->n]);
    (void)ha_intern_text(&found->keys, key);
    found->n++;
}

struct ha_changed_objects
ha_changed_objects_find(struct sim_arena *arena, const struct ha_design_request *before,
                        const struct ha_design_request *after)
{
    const struct ha_design_request *const request[] = {before, after};
    struct pairs all = {arena,
                        .doc = {ha_yaml_new_list(arena), ha_yaml_new_list(arena)}};
    struct ha_changed_objects found = {.n = 0};
    uint64_t hash_of_empty_values = 0;

    ha_intern_init(&all.keys, arena);
    ha_intern_init(&found.keys, arena);
    for (int side = 0; side < 2; side++) {
        for (uint32_t i = 0; i < request[side]->n_files; i++) {
            add_file(&all, side, request[side]->file[i], request[side]->n_files);
        }
        for (uint32_t i = 0; i < request[side]->n_sets; i++) {
            found.hash += (side == 0 ? UINT64_MAX : 1) *
                          ha_fingerprint_text(request[side]->set[i]);
        }
    }
    found.item = sim_arena_calloc(arena, all.keys.n + 1, sizeof(*found.item));
    for (uint32_t i = 0; i < all.keys.n; i++) {
        const struct ha_yaml *old = all.doc[0]->item[i];
        const struct ha_yaml *now = all.doc[1]->item[i];
        struct walk w = {.arena = arena,
                         .key = all.keys.entry[i].bytes,
                         .kind = ha_yaml_text_at(now != NULL ? now : old, "kind")};

        compare(&w, (struct step){.path = "", .key = ""}, old, now);
        found.hash += w.hash;
        hash_of_empty_values += w.hash_of_empty_values;
        if (w.differs) {
            add_change(&found, w, old, now);
        }
    }
    found.hash = found.hash != 0 ? found.hash : hash_of_empty_values;
    return found;
}

struct ha_changed_object *ha_change_of(const struct ha_changed_objects *all,
                                       const struct ha_yaml *object)
{
    const struct ha_yaml *resource = ha_yaml_at(object, "nines.resource.object");
    char key[MOST_KEY];

    (void)write_key(key, resource != NULL ? resource : object);

    const int32_t at = ha_intern_find_text(&all->keys, key);

    return at >= 0 ? &all->item[at / 2] : NULL;
}
