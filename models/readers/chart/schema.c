/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Checks vCluster values against the schema of the chart (loft-sh/vcluster
 * chart/values.schema.json, 0.37.0), which is built into the program.
 *
 * Only the parts of JSON Schema that this schema uses are supported: $ref into $defs,
 * properties, additionalProperties (false, true or a schema), patternProperties ".*",
 * items, type, and oneOf/anyOf of types. All objects forbid unknown keys, so a misspelt
 * key is refused. Unlike Helm's message, ours names the place, the nearest key, the
 * path where a key of this name exists, and the replacement of a key from an older
 * release (old_keys.def).
 *
 * Types follow YAML 1.2 as Helm reads it: plain true and false are booleans, plain
 * numbers are numbers and not strings, 1e3 is an integer. Helm removes nulls before it
 * checks; here the keys of nulls are still checked.
 *
 * Not supported: `required`, which only private-node pools and patches use, and which
 * affects no result of nines. The recursion is bounded by the depth limit of the YAML
 * reader, and by MAX_SEARCH_DEPTH in the search for a key elsewhere.
 */
#include "models/readers/chart/schema.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "models/design/design.h"
#include "models/design/fields.h"
#include "models/text/assets.h"
#include "models/text/input_faults.h"
#include "models/text/shown_values.h"
#include "models/text/suggest.h"

#define MAX_PATH         512
#define MAX_SEARCH_DEPTH 8

struct walk {
    const struct ha_chart *chart;
    char path[MAX_PATH]; /* "controlPlane.statefulSet", "" at the top */
    size_t length;
    struct sim_err *err;
};

static const struct {
    const char *path, *hint;
} old_keys[] = {
#define HA_OLD_KEY(path, hint) {path, hint},
#include "models/readers/chart/old_keys.def"
#undef HA_OLD_KEY
};

int ha_chart_read(struct ha_chart *out, struct sim_err *err)
{
    const int code =
        ha_asset_tree("configs/schema/vcluster-values.schema.json", &out->schema, err);

    return code != 0 ? code : ha_asset_tree(HA_CHART_DEFAULTS, &out->defaults, err);
}

/* ---- reading the schema ---- */

static const struct ha_yaml *resolve(const struct ha_chart *chart,
                                     const struct ha_yaml *schema)
{
    for (int hops = 0; hops < 16; hops++) {
        const char *ref = ha_yaml_text(ha_yaml_get(schema, "$ref"), NULL);

        if (ref == NULL || strncmp(ref, "#/$defs/", 8) != 0) {
            break;
        }
        schema = ha_yaml_get(ha_yaml_get(chart->schema, "$defs"), ref + 8);
    }
    return schema;
}

/* The schema of a key of a map. NULL if the key is not allowed, or if any value is;
 * then `is_open` is set. */
static const struct ha_yaml *schema_of_key(const struct ha_yaml *schema,
                                           const char *key, bool *is_open)
{
    const struct ha_yaml *known = ha_yaml_get(ha_yaml_get(schema, "properties"), key);
    const struct ha_yaml *others = ha_yaml_get(schema, "additionalProperties");
    bool allowed = true;

    *is_open = false;
    if (known != NULL) {
        return known;
    }
    if (others != NULL && others->kind == HA_YAML_MAP) {
        return others;
    }
    if (others != NULL) {
        (void)ha_yaml_bool(others, &allowed);
    }
    *is_open = allowed;
    return NULL;
}

const struct ha_yaml *ha_schema_keys(const struct ha_chart *chart,
                                     const struct ha_yaml *schema)
{
    for (int hops = 0; hops < 4; hops++) { /* a list of maps, a map of maps */
        schema = resolve(chart, schema);
        const struct ha_yaml *keys = ha_yaml_get(schema, "properties");
        const struct ha_yaml *items = ha_yaml_get(schema, "items");

        if (keys != NULL) {
            return keys;
        }
        schema = items != NULL ? items : ha_yaml_get(schema, "additionalProperties");
    }
    return NULL;
}

static void visit_keys(const struct ha_chart *chart, const struct ha_yaml *schema,
                       char *path, int depth, ha_schema_visitor *visit, void *context)
{
    const struct ha_yaml *keys = ha_schema_keys(chart, schema);
    const size_t used = strlen(path);

    for (uint32_t i = 0; keys != NULL && depth > 0 && i < keys->n; i++) {
        snprintf(path + used, MAX_PATH - used, "%s%s", used > 0 ? "." : "",
                 keys->entry[i].key);
        visit(context, path, keys->entry[i].value);
        visit_keys(chart, keys->entry[i].value, path, depth - 1, visit, context);
        path[used] = '\0';
    }
}

void ha_schema_walk(const struct ha_chart *chart, ha_schema_visitor *visit,
                    void *context)
{
    char path[MAX_PATH] = "";

    visit_keys(chart, chart->schema, path, MAX_SEARCH_DEPTH + 1, visit, context);
}

/* ---- unknown keys ---- */

static const char *old_key_hint(const char *path)
{
    for (size_t i = 0; i < sizeof(old_keys) / sizeof(old_keys[0]); i++) {
        if (strcmp(old_keys[i].path, path) == 0) {
            return old_keys[i].hint;
        }
    }
    return NULL;
}

/* Finds `key` exactly `depth` levels below `schema` and appends its path to `path`. */
static bool search(const struct ha_chart *chart, const struct ha_yaml *schema,
                   const char *key, int depth, char *path, size_t size)
{
    const struct ha_yaml *keys = ha_yaml_get(resolve(chart, schema), "properties");
    size_t used = strlen(path);

    if (keys == NULL) {
        return false;
    }
    if (depth == 0) {
        if (ha_yaml_get(keys, key) == NULL) {
            return false;
        }
        snprintf(path + used, size - used, "%s%s", used > 0 ? "." : "", key);
        return true;
    }
    for (uint32_t i = 0; i < keys->n; i++) {
        snprintf(path + used, size - used, "%s%s", used > 0 ? "." : "",
                 keys->entry[i].key);
        if (search(chart, keys->entry[i].value, key, depth - 1, path, size)) {
            return true;
        }
        path[used] = '\0';
    }
    return false;
}

/* Looks for the key first below the place where it was written, then everywhere. */
static bool find_elsewhere(const struct walk *w, const struct ha_yaml *schema,
                           const char *key, char *path, size_t size)
{
    snprintf(path, size, "%s", w->path);
    for (int depth = 1; depth < 4; depth++) {
        if (search(w->chart, schema, key, depth, path, size)) {
            return true;
        }
    }
    path[0] = '\0';
    for (int depth = 0; depth < MAX_SEARCH_DEPTH; depth++) {
        if (search(w->chart, w->chart->schema, key, depth, path, size)) {
            return true;
        }
    }
    return false;
}

static bool is_host_key(const char *key)
{
    size_t n;
    const struct ha_field *table = ha_host_fields(&n);

    for (size_t i = 0; i < n; i++) {
        if (strcmp(table[i].path, key) == 0) {
            return true;
        }
    }
    return false;
}

/* True for values of a parent chart, which has those of vCluster below a key. */
static bool is_parent_chart(const struct walk *w, const struct ha_entry *entry)
{
    const struct ha_yaml *known = ha_yaml_get(w->chart->schema, "properties");
    const struct ha_yaml *below = entry->value;

    return w->length == 0 && below != NULL && below->kind == HA_YAML_MAP &&
           below->n > 0 && ha_yaml_get(known, below->entry[0].key) != NULL;
}

/* "backup.interval=1h" without "catalog." in front: finds the key of the catalogue. */
static const char *catalog_key(const struct ha_entry *entry)
{
    char key[128];
    size_t used = (size_t)snprintf(key, sizeof(key), "%.60s", entry->key);
    const struct ha_yaml *below = entry->value;

    while (below->kind == HA_YAML_MAP && below->n == 1 && used < sizeof(key) / 2) {
        used += (size_t)snprintf(key + used, sizeof(key) - used, ".%.60s",
                                 below->entry[0].key);
        below = below->entry[0].value;
    }
    for (int param = 0; param < HA_N_PARAMS; param++) {
        if (strcmp(ha_param_key((enum ha_param)param), key) == 0) {
            return ha_param_key((enum ha_param)param);
        }
    }
    return NULL;
}

static void hint_for_unknown(struct walk *w, const struct ha_yaml *schema,
                             const struct ha_entry *entry)
{
    const struct ha_yaml *keys = ha_yaml_get(schema, "properties");
    const char *key = entry->key;
    struct ha_suggest nearest;
    char full[2 * MAX_PATH];
    const char *old;

    snprintf(full, sizeof(full), "%s%s%.200s", w->path, w->length > 0 ? "." : "", key);
    old = old_key_hint(full);
    ha_suggest_init(&nearest, key);
    for (uint32_t i = 0; keys != NULL && i < keys->n; i++) {
        ha_suggest_offer(&nearest, keys->entry[i].key);
    }
    if (is_parent_chart(w, entry)) {
        sim_err_hint(w->err, "if these are values of a parent chart, pass only what is "
                             "below this key, one level further left");
    } else if (old != NULL) {
        sim_err_hint(w->err, "%s", old);
    } else if (w->length == 0 && catalog_key(entry) != NULL) {
        sim_err_hint(w->err, "did you mean catalog.%s?", catalog_key(entry));
    } else if (w->length == 0 && is_host_key(key)) {
        sim_err_hint(w->err, "if this is a host file, begin it with "
                             "\"apiVersion: nines/v1\" and \"kind: Host\"");
    } else if (nearest.best != NULL) {
        ha_suggest_hint(w->err, &nearest, NULL);
    } else if (find_elsewhere(w, schema, key, full, sizeof(full))) {
        sim_err_hint(w->err, "did you mean %.400s?", full);
    } else if (keys != NULL && keys->n > 0 && keys->n <= 8) {
        int used = snprintf(full, sizeof(full), "known keys:");

        for (uint32_t i = 0; i < keys->n; i++) {
            used += snprintf(full + used, sizeof(full) - (size_t)used, "%s %.40s",
                             i > 0 ? "," : "", keys->entry[i].key);
        }
        sim_err_hint(w->err, "%s", full);
    }
}

static int unknown_key(struct walk *w, const struct ha_yaml *schema,
                       const struct ha_entry *entry)
{
    int code = ha_origin_error(w->err, &entry->place, "unknown key \"%.100s\" %s%s",
                               entry->key, w->length > 0 ? "under " : "in the values",
                               w->path);

    if (w->err != NULL && strlen(entry->key) < 120) {
        w->err->excerpt_len = (int)strlen(entry->key);
    }
    hint_for_unknown(w, schema, entry);
    return code;
}

/* ---- types ---- */

static bool is_number(const struct ha_yaml *node)
{
    double unused;

    return node->is_plain && ha_yaml_double(node, &unused);
}

static bool is_whole(const struct ha_yaml *node)
{
    double number = 0;

    return node->is_plain && ha_yaml_double(node, &number) && floor(number) == number &&
           fabs(number) < 9e15;
}

static bool has_type(const struct ha_yaml *node, const char *type)
{
    bool unused;

    if (strcmp(type, "object") == 0) {
        return node->kind == HA_YAML_MAP;
    }
    if (strcmp(type, "array") == 0) {
        return node->kind == HA_YAML_LIST;
    }
    if (node->kind != HA_YAML_SCALAR) {
        return false;
    }
    if (strcmp(type, "boolean") == 0) {
        return ha_yaml_bool(node, &unused);
    }
    if (strcmp(type, "integer") == 0) {
        return is_whole(node);
    }
    if (strcmp(type, "number") == 0) {
        return is_number(node);
    }
    return strcmp(type, "string") != 0 ||
           (!ha_yaml_bool(node, &unused) && !is_number(node));
}

static const char *describe(const char *type)
{
    static const char *const names[][2] = {
        {"object", "a map"},          {"array", "a list"},
        {"boolean", "true or false"}, {"integer", "a whole number"},
        {"number", "a number"},       {"string", "a string"}};

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        if (strcmp(names[i][0], type) == 0) {
            return names[i][1];
        }
    }
    return type;
}

/* True if the quoted text would have this type without its quotes. */
static bool fits(const struct ha_yaml *quoted, const char *type)
{
    struct ha_yaml bare = *quoted;

    bare.is_plain = true;
    return has_type(&bare, type);
}

static int wrong_type(struct walk *w, const struct ha_yaml *node, const char *type)
{
    const char *shown = ha_shown_value(w->path, ha_yaml_text(node, ""));
    char found[160];
    int code;

    if (node->kind == HA_YAML_SCALAR) {
        snprintf(found, sizeof(found), "%s%.100s%s", node->is_plain ? "" : "\"", shown,
                 node->is_plain ? "" : "\"");
    } else {
        snprintf(found, sizeof(found), node->kind == HA_YAML_MAP ? "a map" : "a list");
    }
    code = ha_yaml_error(w->err, node, "%s must be %s, found %s", w->path,
                         describe(type), found);
    if (node->kind == HA_YAML_SCALAR && strcmp(type, "string") == 0) {
        sim_err_hint(w->err, "put it in quotes: \"%.100s\"",
                     shown == node->text ? shown : "...");
    } else if (node->kind == HA_YAML_SCALAR && !node->is_plain && fits(node, type)) {
        sim_err_hint(w->err, "write it without quotes: %.100s",
                     shown == node->text ? shown : "...");
    }
    return code;
}

/* Checks a oneOf or anyOf. The chart has them only for "string or boolean" and for the
 * free-form maps of plugins. */
static int check_choice(struct walk *w, const struct ha_yaml *choice,
                        const struct ha_yaml *node)
{
    for (uint32_t i = 0; i < choice->n; i++) {
        const char *type = ha_yaml_text(ha_yaml_get(choice->item[i], "type"), NULL);

        if (type == NULL || has_type(node, type)) {
            return 0;
        }
    }
    return wrong_type(w, node, "a string, true or false");
}

/* ---- the walk ---- */

static int check(struct walk *w, const struct ha_yaml *schema,
                 const struct ha_yaml *node);

static int check_map(struct walk *w, const struct ha_yaml *schema,
                     const struct ha_yaml *map)
{
    int code = 0;
    size_t length = w->length;

    for (uint32_t i = 0; i < map->n; i++) {
        const struct ha_entry *entry = &map->entry[i];
        bool is_open = false;
        const struct ha_yaml *child = schema_of_key(schema, entry->key, &is_open);

        if (child == NULL && !is_open) {
            ha_fault_note(&code, unknown_key(w, schema, entry), w->err);
        }
        if (child == NULL || ha_yaml_is_null(entry->value)) {
            continue;
        }
        w->length += (size_t)snprintf(w->path + length, sizeof(w->path) - length,
                                      "%s%.100s", length > 0 ? "." : "", entry->key);
        if (w->length >= sizeof(w->path)) {
            w->length = sizeof(w->path) - 1;
        }
        ha_fault_note(&code, check(w, child, entry->value), w->err);
        w->length = length;
        w->path[length] = '\0';
    }
    return code;
}

static int check_items(struct walk *w, const struct ha_yaml *schema,
                       const struct ha_yaml *list)
{
    int code = 0;

    for (uint32_t i = 0; schema != NULL && i < list->n; i++) {
        if (!ha_yaml_is_null(list->item[i])) {
            ha_fault_note(&code, check(w, schema, list->item[i]), w->err);
        }
    }
    return code;
}

static int check(struct walk *w, const struct ha_yaml *schema,
                 const struct ha_yaml *node)
{
    const struct ha_yaml *one_of;
    const char *type;

    if (strcmp(ha_yaml_text(node, ""), HA_HIDDEN) == 0) {
        return 0; /* from a command that we printed */
    }
    schema = resolve(w->chart, schema);
    one_of = ha_yaml_get(schema, "oneOf");
    if (one_of == NULL) {
        one_of = ha_yaml_get(schema, "anyOf");
    }
    if (one_of != NULL) {
        return check_choice(w, one_of, node);
    }
    type = ha_yaml_text(ha_yaml_get(schema, "type"), NULL);
    if (type != NULL && !has_type(node, type)) {
        return wrong_type(w, node, type);
    }
    if (node->kind == HA_YAML_MAP) {
        return check_map(w, schema, node);
    }
    return node->kind == HA_YAML_LIST
               ? check_items(w, ha_yaml_get(schema, "items"), node)
               : 0;
}

int ha_schema_check(const struct ha_chart *chart, const struct ha_yaml *values,
                    struct sim_err *err)
{
    struct walk w = {chart, "", 0, err};

    if (ha_yaml_is_null(values)) {
        return 0;
    }
    if (values->kind != HA_YAML_MAP) {
        return ha_yaml_error(err, values, "vCluster values must be a map");
    }
    return check_map(&w, chart->schema, values);
}
