/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A container sees only the keys that `items` and `subPath` leave, and an entry of
 * `env` hides a variable of `envFrom`. $(NAME) is replaced if `env` gives it a value.
 * Sidecars that export metrics are left out.
 */
#include "models/readers/apps/app_texts.h"

#include <ctype.h>
#include <string.h>

#include "models/readers/apps/app_hosts.h"
#include "models/text/config_data.h"
#include "models/text/printable.h"

#define MOST_REPLACED 16 /* variables in one text */
#define MOST_EXPANDED 4096
#define MOST_FLAG     60

struct walk {
    struct sim_arena *arena;
    const struct ha_app_objects *objects;
    const struct ha_yaml *workload, *container;
    bool is_init;
    ha_text_visitor *visit;
    void *context;
};

/* The names of the two holders in the fields that refer to them. */
static const struct holder {
    const char *kind, *key_ref, *ref, *volume;
} holders[] = {{"ConfigMap", "configMapKeyRef", "configMapRef", "configMap"},
               {"Secret", "secretKeyRef", "secretRef", "secret"}};
#define N_HOLDERS (sizeof(holders) / sizeof(holders[0]))

static const char *const data_keys[] = {"stringData", "data"};

static const struct ha_yaml *find_holder(const struct walk *w, const struct holder *h,
                                         const struct ha_yaml *ref)
{
    const char *name =
        ha_yaml_text(ha_yaml_get(ref, "secretName"), ha_yaml_text_at(ref, "name"));

    return name[0] != '\0' ? ha_app_find(w->objects, w->workload, h->kind, name) : NULL;
}

static const struct ha_yaml *find_named(const struct ha_yaml *list, const char *key,
                                        const char *name)
{
    for (uint32_t i = ha_yaml_count(list); i-- > 0;) {
        if (strcmp(ha_yaml_text_at(list->item[i], key), name) == 0) {
            return list->item[i];
        }
    }
    return NULL;
}

/* The text of a scalar with its line breaks. */
static const char *written(const struct ha_yaml *node)
{
    const char *text = ha_yaml_text(node, "");

    return text[0] != '\0' && node->written != NULL ? node->written : text;
}

static void visit_text(const struct walk *w, struct ha_app_text t)
{
    t.image = ha_yaml_text_at(w->container, "image");
    w->visit(w->context, &t);
}

static void visit_held(const struct walk *w, struct ha_app_text t, const char *key)
{
    t.node = ha_config_data(w->arena, t.holder, key);
    if (t.node != NULL) {
        t.text = written(t.node);
        visit_text(w, t);
    }
}

/* ---- variables and arguments ---- */

static const char *expanded(const struct walk *w, const char *text)
{
    const struct ha_yaml *env = ha_yaml_get(w->container, "env");
    size_t from = 0;

    for (int i = 0; i < MOST_REPLACED && strlen(text) < MOST_EXPANDED; i++) {
        const char *at = strstr(text + from, "$(");
        const char *end = at != NULL ? strchr(at, ')') : NULL;

        if (end == NULL) {
            break;
        }
        const char *name = sim_arena_strndup(w->arena, at + 2, (size_t)(end - at - 2));
        const char *value = ha_yaml_text_at(find_named(env, "name", name), "value");

        from = (size_t)(at - text) + (value[0] != '\0' ? 0 : 2);
        if (value[0] != '\0') {
            text = sim_arena_printf(w->arena, "%.*s%s%s", (int)(at - text), text, value,
                                    end + 1);
        }
    }
    return text;
}

static void walk_variable(const struct walk *w, const struct ha_yaml *variable)
{
    struct ha_app_text t = {.form = HA_TEXT_VARIABLE,
                            .name = ha_yaml_text_at(variable, "name"),
                            .node = ha_yaml_get(variable, "value"),
                            .is_init = w->is_init};

    if (t.node != NULL) {
        t.text = expanded(w, written(t.node));
        visit_text(w, t);
    }
    for (const struct holder *h = holders; h < holders + N_HOLDERS; h++) {
        const struct ha_yaml *ref =
            ha_yaml_get(ha_yaml_get(variable, "valueFrom"), h->key_ref);

        t.holder = find_holder(w, h, ref);
        visit_held(w, t, ha_yaml_text_at(ref, "key"));
    }
}

static void walk_env_from(const struct walk *w, const struct ha_yaml *source)
{
    const struct ha_yaml *env = ha_yaml_get(w->container, "env");
    struct ha_app_text t = {.form = HA_TEXT_VARIABLE, .is_init = w->is_init};

    for (size_t i = 0; i < 2 * N_HOLDERS; i++) {
        const struct holder *h = &holders[i / 2];

        t.holder = find_holder(w, h, ha_yaml_get(source, h->ref));

        const struct ha_yaml *map = ha_yaml_get(t.holder, data_keys[i % 2]);

        for (uint32_t k = 0; map != NULL && map->kind == HA_YAML_MAP && k < map->n;
             k++) {
            t.name = sim_arena_printf(
                w->arena, "%s%s", ha_yaml_text_at(source, "prefix"), map->entry[k].key);
            if (find_named(env, "name", t.name) == NULL) {
                visit_held(w, t, map->entry[k].key);
            }
        }
    }
}

/* The length of "--db-host" in "--db-host=db" or by itself; else 0. */
static size_t flag_length(const char *word)
{
    size_t n = 0;

    while (isalnum((unsigned char)word[n]) ||
           (word[n] != '\0' && strchr("-._", word[n]) != NULL)) {
        n++;
    }
    return word[0] == '-' && n <= MOST_FLAG &&
                   (word[n] == '=' || (word[n] == '\0' && (word[1] == '-' || n == 2)))
               ? n
               : 0;
}

static void walk_arguments(const struct walk *w, const struct ha_yaml *list)
{
    const char *flag = ""; /* the word before, if it awaits a value */

    for (uint32_t i = 0; i < ha_yaml_count(list); i++) {
        const char *word = written(list->item[i]);
        const size_t n = flag_length(word);
        const struct ha_app_text t = {
            .form = HA_TEXT_ARGUMENT,
            .name = n > 0 ? sim_arena_strndup(w->arena, word, n) : flag,
            .text = expanded(w, word + n),
            .node = list->item[i],
            .is_init = w->is_init};

        visit_text(w, t);
        flag = n > 0 && word[n] == '\0' && strcmp(word, "-c") != 0 ? word : "";
    }
}

/* ---- files ---- */

static bool is_script(const char *name)
{
    return strlen(name) > 3 && strcmp(name + strlen(name) - 3, ".sh") == 0;
}

/* An init container that mounts settings usually writes them for the program. */
static void walk_files(const struct walk *w, const struct ha_yaml *source,
                       const char *sub_path)
{
    for (size_t i = 0; i < 2 * N_HOLDERS; i++) {
        const struct ha_yaml *ref = ha_yaml_get(source, holders[i / 2].volume);
        const struct ha_yaml *items = ha_yaml_get(ref, "items");
        struct ha_app_text t = {.form = HA_TEXT_FILE,
                                .holder = find_holder(w, &holders[i / 2], ref)};
        const struct ha_yaml *map = ha_yaml_get(t.holder, data_keys[i % 2]);

        for (uint32_t k = 0; map != NULL && map->kind == HA_YAML_MAP && k < map->n;
             k++) {
            const struct ha_yaml *item = find_named(items, "key", map->entry[k].key);
            const char *path =
                ha_yaml_text(ha_yaml_get(item, "path"), map->entry[k].key);
            const size_t n = strlen(sub_path);

            t.name = map->entry[k].key;
            t.is_init = w->is_init && is_script(t.name);
            if ((item != NULL || ha_yaml_count(items) == 0) &&
                (n == 0 || (strncmp(path, sub_path, n) == 0 &&
                            (path[n] == '\0' || path[n] == '/')))) {
                visit_held(w, t, map->entry[k].key);
            }
        }
    }
}

static void walk_mount(const struct walk *w, const struct ha_yaml *mount)
{
    const struct ha_yaml *volume =
        find_named(ha_yaml_at(w->workload, "spec.template.spec.volumes"), "name",
                   ha_yaml_text_at(mount, "name"));
    const struct ha_yaml *sources = ha_yaml_at(volume, "projected.sources");

    walk_files(w, volume, ha_yaml_text_at(mount, "subPath"));
    for (uint32_t i = 0; i < ha_yaml_count(sources); i++) {
        walk_files(w, sources->item[i], ha_yaml_text_at(mount, "subPath"));
    }
}

/* ---- containers ---- */

static void walk_list(const struct walk *w, const char *key,
                      void (*walk_item)(const struct walk *, const struct ha_yaml *))
{
    const struct ha_yaml *list = ha_yaml_get(w->container, key);

    for (uint32_t i = 0; i < ha_yaml_count(list); i++) {
        walk_item(w, list->item[i]);
    }
}

/* Does an init container copy files from elsewhere, or only wait? */
static bool fetches(const struct ha_yaml *container)
{
    static const char *const keys[] = {"command", "args"};
    bool does = ha_has_any(ha_yaml_text_at(container, "name"),
                           "git|clone|download|fetch|restore|wait");

    for (size_t k = 0; k < 2; k++) {
        const struct ha_yaml *words = ha_yaml_get(container, keys[k]);

        for (uint32_t i = 0; i < ha_yaml_count(words); i++) {
            does = does || ha_has_any(ha_yaml_text(words->item[i], ""),
                                      "git clone|clone$|wget|curl");
        }
    }
    return does && !ha_has_any(ha_yaml_text_at(container, "name"), "conf");
}

/* Can an init container write settings to a volume that another container mounts? */
static bool writes_settings(const struct ha_yaml *spec, const struct ha_yaml *container)
{
    const struct ha_yaml *mounts = ha_yaml_get(container, "volumeMounts");
    const struct ha_yaml *others = ha_yaml_get(spec, "containers");
    bool does = false;

    for (uint32_t i = 0; i < ha_yaml_count(mounts); i++) {
        const char *name = ha_yaml_text_at(mounts->item[i], "name");
        const struct ha_yaml *volume =
            find_named(ha_yaml_get(spec, "volumes"), "name", name);
        const bool is_written =
            (volume == NULL || ha_yaml_get(volume, "emptyDir") != NULL ||
             ha_yaml_get(volume, "persistentVolumeClaim") != NULL) &&
            strcmp(ha_yaml_text_at(mounts->item[i], "readOnly"), "true") != 0 &&
            !ha_has_any(ha_yaml_text_at(mounts->item[i], "mountPath"),
                        "/tmp$|/log$|/logs$");

        for (uint32_t k = 0; is_written && k < ha_yaml_count(others); k++) {
            does = does || find_named(ha_yaml_get(others->item[k], "volumeMounts"),
                                      "name", name) != NULL;
        }
    }
    return does && !fetches(container);
}

void ha_app_each_text(struct sim_arena *arena, const struct ha_app_objects *objects,
                      const struct ha_yaml *workload, ha_text_visitor *visit,
                      void *context)
{
    const struct ha_yaml *spec = ha_yaml_at(workload, "spec.template.spec");
    struct walk w = {arena, objects, workload, NULL, false, visit, context};

    for (int is_init = 0; is_init < 2; is_init++) {
        const struct ha_yaml *list =
            ha_yaml_get(spec, is_init ? "initContainers" : "containers");

        for (uint32_t i = 0; i < ha_yaml_count(list); i++) {
            w.container = list->item[i];
            w.is_init =
                is_init &&
                strcmp(ha_yaml_text_at(w.container, "restartPolicy"), "Always") != 0 &&
                !writes_settings(spec, w.container);
            if (i == 0 ||
                strstr(ha_yaml_text_at(w.container, "image"), "exporter") == NULL) {
                walk_list(&w, "env", walk_variable);
                walk_list(&w, "envFrom", walk_env_from);
                walk_arguments(&w, ha_yaml_get(w.container, "command"));
                walk_arguments(&w, ha_yaml_get(w.container, "args"));
                walk_list(&w, "volumeMounts", walk_mount);
            }
        }
    }
}

const char *ha_app_text_words(struct sim_arena *arena, const struct ha_app_text *t)
{
    static const char *const form[] = {[HA_TEXT_VARIABLE] = "variable",
                                       [HA_TEXT_ARGUMENT] = "argument",
                                       [HA_TEXT_FILE] = "file"};
    const char *words =
        t->name[0] != '\0' ? sim_arena_printf(arena, "%s %.60s", form[t->form], t->name)
                           : "command line";

    if (t->holder != NULL) {
        words = sim_arena_printf(arena, "%s from %s %.60s", words,
                                 ha_yaml_text_at(t->holder, "kind"),
                                 ha_yaml_text_at(t->holder, "metadata.name"));
    }
    return ha_printable(arena, words);
}
