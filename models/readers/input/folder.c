/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A repository also holds files that are no manifests: values, templates, settings of
 * other tools. They must not stop the answer. A dump may hold one object several times.
 *
 * A folder is one deployment unless it has two versions of an object, a Kustomization
 * that changes or leaves out objects, or a link to a folder outside.
 *
 * Sources: kustomize api/types/kustomization.go; replicatedhq/troubleshoot, collector
 * clusterResources, whose older files are arrays of objects without a kind.
 */
#include "models/readers/input/folder.h"

#include <dirent.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "models/host/live_pods.h"
#include "models/readers/input/file_names.h"
#include "models/readers/input/flux_variables.h"
#include "models/readers/input/known_texts.h"
#include "models/text/shown_values.h"
#include "models/text/tree_hash.h"

#define UNUSED_KINDS                                                                   \
    "Event|Endpoints|EndpointSlice|Lease|ControllerRevision|Job|CronJob|"              \
    "CustomResourceDefinition|ServiceAccount|Role|RoleBinding|ClusterRole|"            \
    "ClusterRoleBinding|Kustomization|Component|PodMetrics|NodeMetrics"
#define HARMLESS_KEYS                                                                  \
    "apiVersion|kind|metadata|resources|bases|images|commonAnnotations|"               \
    "buildMetadata|sortOptions|generatorOptions"
#define FLUX_KEYS   "patches|patchesStrategicMerge|patchesJson6902|components"
#define RENDER      "render one deployment, and give that: kubectl kustomize FOLDER"
#define MOST_LEVELS 40 /* of folders */

/* The name of a folder or file of a support bundle, and what it lists. */
static const struct bundled {
    const char *name, *version, *kind;
} bundled[] = {{"nodes", "v1", "Node"},
               {"namespaces", "v1", "Namespace"},
               {"pods", "v1", "Pod"},
               {"services", "v1", "Service"},
               {"configmaps", "v1", "ConfigMap"},
               {"pvcs", "v1", "PersistentVolumeClaim"},
               {"pvs", "v1", "PersistentVolume"},
               {"deployments", "apps/v1", "Deployment"},
               {"statefulsets", "apps/v1", "StatefulSet"},
               {"daemonsets", "apps/v1", "DaemonSet"},
               {"ingress", "networking.k8s.io/v1", "Ingress"},
               {"pod-disruption-budgets", "policy/v1", "PodDisruptionBudget"},
               {"storage-classes", "storage.k8s.io/v1", "StorageClass"}};

struct known {
    struct ha_folder folder;
    const char *path;
    char real[PATH_MAX];
    struct ha_intern names;  /* of folder.objects, in their order */
    struct ha_intern shared; /* what Kustomizations list outside their own folders */
    struct ha_folder_fault **end;
    struct known *older;
};

static struct sim_arena arena; /* of no guard: it lives as long as the process */
static struct known *newest;

bool ha_is_folder(const char *path)
{
    struct stat status;

    return strcmp(path, "-") != 0 && stat(path, &status) == 0 &&
           S_ISDIR(status.st_mode);
}

const char *ha_path_below(const char *folder, const char *path)
{
    const size_t n = strlen(folder);

    return strncmp(path, folder, n) == 0 ? path + n + strspn(path + n, "/") : path;
}

bool ha_is_unused_object(const struct ha_yaml *object)
{
    const char *kind = ha_yaml_text_at(object, "kind");
    const struct ha_yaml *items = ha_yaml_get(object, "items"); /* of a PodList */

    return ha_is_among(kind, UNUSED_KINDS) ||
           (items != NULL && ha_yaml_is_null(items)) ||
           (strcmp(kind, "ReplicaSet") == 0 && ha_owner_of(object) != NULL);
}

static void add_fault(struct known *k, const struct sim_err *err, const char *hint)
{
    struct ha_folder_fault *fault = sim_arena_alloc(&arena, sizeof(*fault));

    *fault = (struct ha_folder_fault){*err, hint != NULL, NULL};
    if (hint != NULL) {
        sim_err_hint(&fault->err, "%s", hint);
    }
    *k->end = fault;
    k->end = &fault->next;
}

/* ---- objects ---- */

static bool differ_at(const struct ha_yaml *a, const struct ha_yaml *b,
                      const char *path)
{
    return ha_fingerprint_tree(ha_yaml_at(a, path)) !=
           ha_fingerprint_tree(ha_yaml_at(b, path));
}

/* All counts but the status, and the metadata that the server sets. */
static bool are_equal(const struct ha_yaml *a, const struct ha_yaml *b)
{
    const char *uid = ha_yaml_text_at(a, "metadata.uid");
    bool are =
        !differ_at(a, b, "metadata.labels") && !differ_at(a, b, "metadata.annotations");

    for (uint32_t i = 0; are && i < a->n + b->n; i++) {
        const char *key = i < a->n ? a->entry[i].key : b->entry[i - a->n].key;

        are = ha_is_among(key, "apiVersion|kind|metadata|status") ||
              !differ_at(a, b, key);
    }
    return are ||
           (uid[0] != '\0' && strcmp(uid, ha_yaml_text_at(b, "metadata.uid")) == 0);
}

/* The last version counts, as with kubectl apply. A patch lacks the selector. */
static void add_object(struct known *k, struct ha_yaml *object)
{
    struct ha_yaml *list = k->folder.objects;
    const char *version = ha_yaml_text_at(object, "apiVersion");
    const char *kind = ha_yaml_text_at(object, "kind");
    const char *name = ha_yaml_text_at(object, "metadata.name");
    const uint32_t i = ha_intern_text(
        &k->names,
        name[0] == '\0' || strncmp(version, "nines/", strlen("nines/")) == 0
            ? sim_arena_printf(&arena, "%u", list->n)
            : sim_arena_printf(&arena, "%.*s %s %s/%s", (int)strcspn(version, "/"),
                               version, kind,
                               ha_yaml_text_at(object, "metadata.namespace"), name));
    struct sim_err err;

    if (i == list->n) {
        ha_yaml_append(&arena, list, object);
    } else if (!are_equal(list->item[i], object)) {
        (void)ha_origin_error(
            &err, &object->place, "the %.40s %.60s has another version in %.200s:%d",
            kind, name, list->item[i]->place.file, list->item[i]->place.line);
        add_fault(k, &err, "name the folder of one environment, or render it first");
        if (ha_yaml_at(object, "spec.selector") != NULL ||
            ha_yaml_at(list->item[i], "spec.selector") == NULL) {
            list->item[i] = object;
        }
    }
}

/* Gives an object of a support bundle the kind that its path names. */
static struct ha_yaml *with_kind(struct ha_yaml *object, const char *path)
{
    const char *below = strstr(path, "cluster-resources/");
    const char *name = below != NULL ? strchr(below, '/') + 1 : strrchr(path, '/') + 1;
    const struct ha_piece first = {name, strcspn(name, "/.")};

    for (size_t i = 0; i < sizeof(bundled) / sizeof(bundled[0]); i++) {
        if (ha_yaml_get(object, "kind") == NULL &&
            ha_yaml_at(object, "metadata.name") != NULL &&
            ha_piece_is(first, bundled[i].name)) {
            struct ha_yaml *typed = ha_yaml_share_map(&arena, object);

            typed->place = object->place;
            ha_tree_set_text(&arena, typed, "apiVersion", bundled[i].version);
            ha_tree_set_text(&arena, typed, "kind", bundled[i].kind);
            return typed;
        }
    }
    return object;
}

/* ---- Kustomize ---- */

static bool changes_objects(const struct ha_entry *e, bool is_flux)
{
    bool does =
        e->value->kind == HA_YAML_SCALAR ? !ha_yaml_is_null(e->value) : e->value->n > 0;

    for (uint32_t i = 0; strcmp(e->key, "images") == 0 && i < ha_yaml_count(e->value);
         i++) {
        if (ha_yaml_get(e->value->item[i], "newName") != NULL) {
            return true;
        }
    }
    return does && (is_flux ? ha_is_among(e->key, FLUX_KEYS)
                            : !ha_is_among(e->key, HARMLESS_KEYS));
}

static bool is_below(const char *folder, const char *path)
{
    const size_t n = strlen(folder);

    return strncmp(path, folder, n) == 0 &&
           (n == 1 || path[n] == '/' || path[n] == '\0');
}

/* That of Flux in a dump has a uid: what it changes has happened. */
static void check_keys(struct known *k, const struct ha_yaml *doc)
{
    const struct ha_yaml *spec = ha_yaml_get(doc, "spec");
    const struct ha_yaml *map = spec != NULL ? spec : doc;
    struct sim_err err;

    for (uint32_t i = 0; map->kind == HA_YAML_MAP && i < map->n; i++) {
        if (changes_objects(&map->entry[i], spec != NULL) &&
            ha_yaml_at(doc, "metadata.uid") == NULL) {
            (void)ha_origin_error(&err, &map->entry[i].place,
                                  "this Kustomization changes objects (%.40s), and "
                                  "is not applied",
                                  map->entry[i].key);
            add_fault(k, &err, RENDER);
            return;
        }
    }
}

/* Is the file listed, or a folder above it? Cuts the path. */
static bool is_listed(const struct known *k, const struct ha_intern *listed, char *real)
{
    for (char *end = real + strlen(real); end != NULL; end = strrchr(real, '/')) {
        *end = '\0';
        if (ha_intern_find_text(listed, real) >= 0 ||
            ha_intern_find_text(&k->shared, real) >= 0) {
            return true;
        }
    }
    return false;
}

/* The files from `first` on are those below the folder of the Kustomization. */
static void check_resources(struct known *k, const struct ha_yaml *doc,
                            const char *folder, uint32_t first)
{
    const struct ha_yaml *files = k->folder.files;
    const struct ha_yaml *const lists[] = {ha_yaml_get(doc, "resources"),
                                           ha_yaml_get(doc, "bases")};
    struct ha_intern listed;
    char real[PATH_MAX];
    struct sim_err err;

    ha_intern_init(&listed, &arena);
    for (size_t l = 0; l < 2; l++) {
        for (uint32_t i = 0; i < ha_yaml_count(lists[l]); i++) {
            const struct ha_yaml *item = lists[l]->item[i];

            if (realpath(
                    sim_arena_printf(&arena, "%s%s", folder, ha_yaml_text(item, "")),
                    real) == NULL ||
                !is_below(k->real, real)) {
                (void)ha_origin_error(&err, &item->place,
                                      "this Kustomization adds objects that are not "
                                      "in the folder");
                add_fault(k, &err, RENDER);
                return;
            }
            (void)ha_intern_text(
                strncmp(ha_yaml_text(item, ""), "../", strlen("../")) == 0 ? &k->shared
                                                                           : &listed,
                real);
        }
    }
    for (uint32_t i = first; i < files->n; i++) {
        const char *path = files->item[i]->written;

        if (realpath(path, real) != NULL && !is_listed(k, &listed, real)) {
            (void)ha_origin_error(&err, &doc->place,
                                  "this Kustomization leaves out %.200s", path);
            add_fault(k, &err, RENDER);
            return;
        }
    }
}

/* ---- files ---- */

/* Returns true if it has objects. The recursion is bounded, because the reader allows
 * at most 200 levels. */
static bool add_document(struct known *k, struct ha_yaml *doc, const char *path)
{
    const struct ha_yaml *items =
        ha_is_among(ha_yaml_text(ha_yaml_get(doc, "kind"), "List"), "List")
            ? ha_yaml_get(doc, "items")
            : NULL;
    const struct ha_yaml *list = items != NULL ? items : doc;
    bool has = false;

    if (list->kind == HA_YAML_LIST) {
        for (uint32_t i = 0; i < list->n; i++) {
            has = add_document(k, with_kind(list->item[i], path), path) || has;
        }
        return has;
    }
    if (ha_yaml_get(doc, "kind") == NULL || ha_yaml_get(doc, "apiVersion") == NULL) {
        k->folder.n_others += !ha_yaml_is_null(doc);
    } else if (!ha_is_unused_object(doc)) {
        add_object(k, doc);
        has = true;
    } else if (ha_is_among(ha_yaml_text_at(doc, "kind"), "Kustomization")) {
        check_keys(k, doc);
    }
    if (!has) {
        ha_yaml_append(&arena, k->folder.rest, doc);
    }
    return has;
}

/* Returns the file if it is that of Kustomize, else NULL. */
static const struct ha_yaml *add_file(struct known *k, const char *path, bool is_own)
{
    struct ha_docs docs = {0, NULL};
    struct sim_err err = {0};
    bool has = false;

    if (ha_input_read_file(&arena, path, 2, &docs, &err) != 0) {
        sim_err_at(&err, path, err.line, err.column);
        add_fault(k, &err, NULL);
        return NULL;
    }
    if (is_own) {
        return docs.n > 0 ? docs.doc[0] : NULL;
    }
    for (uint32_t i = 0; i < docs.n; i++) {
        has = add_document(k, docs.doc[i], path) || has;
    }
    if (has) {
        ha_yaml_append(&arena, k->folder.files,
                       ha_yaml_new_scalar(&arena, path, false));
    }
    return NULL;
}

/* Links to folders are not followed: they may form a circle. */
static void check_link(struct known *k, const char *path)
{
    char real[PATH_MAX];
    struct sim_err err;

    if (realpath(path, real) != NULL && !is_below(k->real, real) &&
        !is_below(real, k->real)) {
        sim_err_set(&err, SIM_ERR_INPUT, "this link to another folder is not followed");
        sim_err_at(&err, path, 0, 0);
        add_fault(k, &err, "copy its files into the folder");
    }
}

static int by_name(const struct dirent **a, const struct dirent **b)
{
    return strcmp((*a)->d_name, (*b)->d_name);
}

static int is_visible(const struct dirent *entry)
{
    return entry->d_name[0] != '.';
}

static int add_folder(struct known *k, const char *name, int level, struct sim_err *err)
{
    struct dirent **entry = NULL;
    const int n = scandir(name, &entry, is_visible, by_name);
    const char *folder = sim_arena_printf(&arena, "%s%s", name,
                                          name[strlen(name) - 1] == '/' ? "" : "/");
    const uint32_t first = k->folder.files->n;
    const struct ha_yaml *kustomization = NULL;

    for (int i = 0; i < n; i++) {
        const char *path = sim_arena_printf(&arena, "%s%s", folder, entry[i]->d_name);
        const bool is_own = ha_is_among(
            entry[i]->d_name, "kustomization.yaml|kustomization.yml|Kustomization");
        struct stat status;

        if (lstat(path, &status) == 0 && S_ISDIR(status.st_mode)) {
            if (level < MOST_LEVELS && add_folder(k, path, level + 1, err) != 0) {
                sim_err_at(err, path, 0, 0);
                add_fault(k, err, NULL);
            }
        } else if (ha_is_folder(path)) {
            check_link(k, path);
        } else if ((is_own || ha_yaml_ending(path) > 0) && stat(path, &status) == 0 &&
                   S_ISREG(status.st_mode) && status.st_size > 0) {
            const struct ha_yaml *doc = add_file(k, path, is_own);

            kustomization = doc != NULL ? doc : kustomization;
        }
        free(entry[i]);
    }
    free(entry);
    if (kustomization != NULL) {
        struct ha_folder_fault **const before = k->end;

        ha_yaml_append(&arena, k->folder.rest,
                       (struct ha_yaml *)(uintptr_t)kustomization);
        check_keys(k, kustomization);
        if (k->end == before) {
            check_resources(k, kustomization, folder, first);
        }
    }
    return n < 0 ? sim_err_set(err, SIM_ERR_IO, "cannot read the folder %.200s", name)
                 : 0;
}

int ha_folder_read(const char *path, const struct ha_folder **out, struct sim_err *err)
{
    struct known *k = newest;
    struct sim_err own = {0};

    while (k != NULL && strcmp(k->path, path) != 0) {
        k = k->older;
    }
    if (k == NULL) {
        k = sim_arena_alloc(&arena, sizeof(*k));
        k->folder.objects = ha_yaml_new_list(&arena);
        k->folder.files = ha_yaml_new_list(&arena);
        k->folder.rest = ha_yaml_new_list(&arena);
        k->path = sim_arena_strdup(&arena, path);
        k->end = &k->folder.fault;
        ha_intern_init(&k->names, &arena);
        ha_intern_init(&k->shared, &arena);
        if (realpath(path, k->real) == NULL || add_folder(k, path, 0, &own) != 0) {
            sim_err_set(err, SIM_ERR_IO, "cannot read the folder %.200s", path);
            return -(int)SIM_ERR_IO;
        }
        if (ha_flux_substitute(&arena, k->folder.objects, k->folder.rest, &own) != 0) {
            add_fault(k, &own,
                      "set it in postBuild.substitute, or render first: flux build "
                      "kustomization");
        }
        k->older = newest;
        newest = k;
    }
    *out = &k->folder;
    return 0;
}

const struct ha_folder *ha_folder_at(const char *path)
{
    const struct ha_folder *folder = NULL;

    return ha_is_folder(path) && ha_folder_read(path, &folder, NULL) == 0 ? folder
                                                                          : NULL;
}

static int read_folder(const char *path, struct ha_docs *out, struct sim_err *err)
{
    const struct ha_folder *folder = NULL;
    const int code = ha_folder_read(path, &folder, err);

    if (code != 0) {
        return code;
    }
    *out = (struct ha_docs){folder->objects->n, folder->objects->item};
    if (out->n > 0) {
        return 0;
    }
    if (folder->fault != NULL && err != NULL) {
        *err = folder->fault->err;
    } else {
        sim_err_set(err, SIM_ERR_INPUT, "the folder %.200s has no manifests", path);
        sim_err_hint(err, "name a file, or render a chart first: helm template FOLDER");
    }
    return -SIM_ERR_INPUT;
}

int ha_input_read(struct sim_arena *own, const char *path, uint32_t n_files,
                  struct ha_docs *out, struct sim_err *err)
{
    return ha_is_folder(path) ? read_folder(path, out, err)
                              : ha_input_read_file(own, path, n_files, out, err);
}
