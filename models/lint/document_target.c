/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/lint/document_target.h"

#include <string.h>

#include "models/design/object_keys.h"
#include "models/text/set_path.h"
#include "models/text/source_line.h"

/* Sets *key to the first key of a setting, and returns the rest. */
static const char *split(struct sim_arena *arena, const char *setting, const char **key)
{
    const struct ha_set_step first = ha_set_path_of(arena, setting).step[0];

    *key = first.text;
    return first.end + (*first.end == '.');
}

/* The path of the object in a document, which may be a List; NULL if it is not
 * there. */
static const char *find_object(struct sim_arena *arena, const struct ha_yaml *doc,
                               const char *key)
{
    const struct ha_yaml *items = ha_yaml_get(doc, "items");

    for (uint32_t i = 0; items != NULL && items->kind == HA_YAML_LIST && i < items->n;
         i++) {
        if (ha_object_has_key(items->item[i], key)) {
            return sim_arena_printf(arena, "items[%u]", i);
        }
    }
    return ha_object_has_key(doc, key) ? "" : NULL;
}

/* Has it been read from a cluster? Generators write a status of zeros. */
static bool is_live(const struct ha_yaml *object)
{
    const struct ha_yaml *status = ha_yaml_get(object, "status");
    bool is = ha_yaml_text_at(object, "metadata.uid")[0] != '\0';

    for (uint32_t i = 0; status != NULL && status->kind == HA_YAML_MAP && i < status->n;
         i++) {
        const char *value = ha_yaml_text(status->entry[i].value, "");

        is = is || (value[0] != '\0' && strcmp(value, "0") != 0);
    }
    return is;
}

/* Is it the object from a cluster, or a running pod, which shows that its file is a
 * dump? The recursion is bounded, because the reader allows at most 200 levels. */
static bool shows_dump(const struct ha_yaml *doc, const char *key)
{
    const struct ha_yaml *items = ha_yaml_get(doc, "items");
    bool does = (strcmp(ha_yaml_text_at(doc, "kind"), "Pod") == 0 ||
                 ha_object_has_key(doc, key)) &&
                is_live(doc);

    for (uint32_t i = 0; !does && i < ha_yaml_count(items); i++) {
        does = shows_dump(items->item[i], key);
    }
    return does;
}

static bool is_dump_of(const struct ha_docs *docs, const char *key)
{
    bool is = false;

    for (uint32_t d = 0; !is && d < docs->n; d++) {
        is = shows_dump(docs->doc[d], key);
    }
    return is;
}

static bool is_control_plane(const struct ha_yaml *doc)
{
    return strcmp(ha_yaml_text(ha_yaml_get(doc, "kind"), ""), "ControlPlane") == 0;
}

/* New keys are written without quotes, and a new object is another document. */
static const char *obstacle_in(const char *file, const struct ha_yaml *doc)
{
    const char *name = strcmp(file, "-") == 0 ? HA_STDIN_NAME : file;
    const char *obstacle = ha_fix_obstacle_in(name);

    if (obstacle != NULL) {
        return obstacle;
    }
    const char *line = ha_source_line(name, doc->place.line);

    return line != NULL && line[0] == '{' &&
                   strchr("\"\r\n", line[1 + strspn(line + 1, " ")]) != NULL
               ? "the file is JSON, and --fix writes YAML"
               : NULL;
}

/* Of several kind: ControlPlane, the last one that has the key counts. So does the last
 * of equal objects; but a change of a dump reaches no cluster, so a manifest wins. */
struct ha_fix_target ha_document_target_of(struct sim_arena *arena, uint32_t n_files,
                                           const char *const *file,
                                           const struct ha_docs *docs,
                                           const char *setting)
{
    const char *key;
    const char *rest = split(arena, setting, &key);
    const bool is_object = ha_is_object_key(key);
    struct ha_fix_target target = {
        .setting = is_object ? rest : setting,
        .obstacle = is_object ? "an operator makes its object; change the resource "
                                "that it is made from"
                              : "it is a key of a kind: ControlPlane, and no file has "
                                "one; add one, or let nines import write it"};

    for (uint32_t i = 0; i < n_files; i++) {
        for (uint32_t d = 0; d < docs[i].n; d++) {
            const struct ha_yaml *doc = docs[i].doc[d];
            const bool is_first = target.root.prefix == NULL;
            const char *prefix =
                is_object ? find_object(arena, doc, key)
                : is_control_plane(doc) && (is_first || ha_yaml_get(doc, key) != NULL)
                    ? ""
                    : NULL;

            const bool is_dump =
                prefix != NULL && is_object && is_dump_of(&docs[i], key);

            target.has_dump = target.has_dump || is_dump;
            if (prefix != NULL && (is_first || !is_dump || target.is_dump)) {
                target.is_dump = is_dump;
                target.file = i;
                target.root = (struct ha_edit_root){.document = d, .prefix = prefix};
                target.place = doc->place;
                target.obstacle = obstacle_in(file[i], doc);
            }
        }
    }
    return target;
}

const char *ha_document_append(struct sim_arena *arena, const char *text,
                               const char *setting)
{
    static const char version[] = "apiVersion=";
    const char *key;
    const char *rest = split(arena, setting, &key);
    const size_t n = strlen(text);
    const char *end = text[strcspn(text, "\r\n")] == '\r' ? "\r\n" : "\n";

    if (!ha_is_object_key(key) || strncmp(rest, version, strlen(version)) != 0) {
        return NULL;
    }
    const char *first = strchr(key, '/');
    const char *last = strrchr(key, '/');
    const char *space = last > first + 1
                            ? sim_arena_printf(arena, "  namespace: %.*s%s",
                                               (int)(last - first - 1), first + 1, end)
                            : "";

    return sim_arena_printf(
        arena, "%s%s---%sapiVersion: %s%skind: %.*s%smetadata:%s  name: %s%s%s", text,
        n > 0 && text[n - 1] != '\n' ? end : "", end, rest + strlen(version), end,
        (int)(first - key), key, end, end, last + 1, end, space);
}
