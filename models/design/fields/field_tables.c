/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Walks an object along the tables of field_tables.def, which describes their syntax.
 * Only keys are copied from the object: a value may be a secret.
 */
#include "models/design/fields/field_tables.h"

#include <ctype.h>
#include <fnmatch.h>
#include <string.h>

#include "models/account/risky_words.h"
#include "models/text/printable.h"
#include "models/text/shown_values.h"
#include "models/text/yaml_queries.h"
#include "sim/check.h"

/* The keys beside `spec`. "nines" is that of the objects that nines makes. */
#define OBJECT_KEYS "apiVersion|kind|metadata|spec|status|sops|nines"

enum column { ACTS, HARMLESS, NOT_SIMULATED, N_COLUMNS };

static const struct table {
    const char *name;
    const char *words[N_COLUMNS];
} tables[] = {
#define HA_FIELDS(name, acts, harmless, not_simulated)                                 \
    {name, {acts, harmless, not_simulated}},
#include "models/design/fields/field_tables.def"
#undef HA_FIELDS
};

#define HA_FIELDS(...)
#define HA_OPEN(keys)
static const struct inner {
    const char *above, *below;
} inner[] = {
#define HA_INNER(above, below) {above, below},
#include "models/design/fields/field_tables.def"
#undef HA_INNER
};
#undef HA_OPEN
#define HA_INNER(...)
#define HA_OPEN(keys) keys
static const char open_keys[] =
#include "models/design/fields/field_tables.def"
    ;
#undef HA_OPEN
#undef HA_INNER
#undef HA_FIELDS

/* What a table says about a path. */
struct verdict {
    enum ha_bearing bearing;
    bool has_children;     /* the table lists paths below it */
    struct ha_piece table; /* KEY:TABLE */
    struct ha_piece usual; /* KEY=VALUE|VALUE */
};

/* A node on the way through an object. */
struct step {
    const struct table *table;
    const char *in_table; /* path from the table's map, without indexes */
    const char *path;     /* from the object */
    const char *key;      /* the last key of the path; or the object's kind */
};

static const struct table *table_named(struct ha_piece name)
{
    for (size_t i = 0; i < sizeof(tables) / sizeof(tables[0]); i++) {
        if (ha_piece_is(name, tables[i].name)) {
            return &tables[i];
        }
    }
    return NULL;
}

/* What one word of a column says. */
static struct verdict verdict_of(const char *word, enum column column)
{
    const size_t key = strcspn(word, " :=@");
    const size_t end = strcspn(word, " @");
    const struct ha_piece rest = {word + key + 1, end > key ? end - key - 1 : 0};
    struct verdict verdict = {.table = word[key] == ':' ? rest : (struct ha_piece){0},
                              .usual = word[key] == '=' ? rest : (struct ha_piece){0}};

    if (column != NOT_SIMULATED) {
        verdict.bearing = column == ACTS ? HA_BEARS_acts : HA_BEARS_none;
    } else if (word[end] == '@') {
        verdict.bearing =
            ha_bearing_named(word + end + 1, strcspn(word + end + 1, " "));
    }
    return verdict;
}

/* A word that names the path wins over one that ends in "*". */
static struct verdict look_up(const struct table *table, const char *path)
{
    const size_t n = strlen(path);
    struct verdict found = {.bearing = HA_BEARS_unknown};

    for (enum column column = ACTS; column < N_COLUMNS; column++) {
        for (const char *word = table->words[column]; *word != '\0';) {
            const size_t key = strcspn(word, " :=@");
            const size_t length = key + strcspn(word + key, " ");

            if (key == n && strncmp(word, path, n) == 0) {
                return verdict_of(word, column);
            }
            if (key > n && word[n] == '.' && strncmp(word, path, n) == 0) {
                found.has_children = true;
            } else if (word[key - 1] == '*' && strncmp(word, path, key - 1) == 0) {
                found.bearing = verdict_of(word, column).bearing;
            }
            word += length + strspn(word + length, " ");
        }
    }
    return found;
}

static bool is_usual(struct sim_arena *arena, const struct ha_yaml *node,
                     struct ha_piece usual)
{
    bool is = false;

    for (size_t at = 0; !is && node->kind == HA_YAML_SCALAR && at < usual.length;) {
        const size_t length = strcspn(usual.text + at, "|@ ");

        is = fnmatch(sim_arena_strndup(arena, usual.text + at, length), node->text,
                     0) == 0;
        at += length + 1;
    }
    return is;
}

static const char *joined(struct sim_arena *arena, const char *path, const char *key)
{
    return path[0] != '\0' ? sim_arena_printf(arena, "%s.%s", path, key) : key;
}

/* A single word such as "type" says little without the key above it. */
static const char *short_name(struct sim_arena *arena, const char *above,
                              const char *key)
{
    for (const char *at = key; *at != '\0'; at++) {
        if (!islower((unsigned char)*at)) {
            return key;
        }
    }
    return joined(arena, above, key);
}

static void visit(const struct ha_field_search *search, const struct step *at,
                  const struct ha_yaml *node);

static void add_entry(const struct ha_field_search *search, const struct step *above,
                      const struct step *at, const struct ha_entry *entry,
                      enum ha_bearing bearing)
{
    const bool is_plain_script =
        bearing == HA_BEARS_script && !ha_text_is_risky(entry->value);

    ha_account_add(search->account, search->arena,
                   (struct ha_account_entry){
                       .bearing = is_plain_script ? HA_BEARS_setup : bearing,
                       .object = search->object,
                       .path = at->path,
                       .name = short_name(search->arena, above->key, at->key),
                       .value = entry->value,
                       .place = entry->place});
}

static struct step step_to(struct sim_arena *arena, const struct step *above,
                           const struct ha_entry *entry)
{
    const char *key = ha_printable(arena, sim_arena_printf(arena, "%.60s", entry->key));

    return (struct step){above->table, joined(arena, above->in_table, entry->key),
                         joined(arena, above->path, key), key};
}

static struct step step_to_item(struct sim_arena *arena, struct step at, uint32_t index)
{
    at.path = sim_arena_printf(arena, "%s[%u]", at.path, index);
    return at;
}

/* Looks below a field that acts. `known` has the keys that may stand there, or is NULL.
 * The recursion is bounded by the depth limit of the YAML reader. */
static void visit_inner(const struct ha_field_search *search, const struct step *at,
                        const struct ha_yaml *node, const char *known)
{
    if (node->kind == HA_YAML_SCALAR || ha_is_among(at->key, open_keys)) {
        return;
    }
    for (size_t i = 0; known == NULL && i < sizeof(inner) / sizeof(inner[0]); i++) {
        known = ha_is_among(at->key, inner[i].above) ? inner[i].below : NULL;
    }
    for (uint32_t i = 0; i < ha_yaml_count(node); i++) {
        const struct step item = step_to_item(search->arena, *at, i);

        visit_inner(search, &item, node->item[i], known);
    }
    for (uint32_t i = 0; node->kind == HA_YAML_MAP && i < node->n; i++) {
        const struct ha_entry *entry = &node->entry[i];
        const bool is_known = known == NULL || ha_is_among(entry->key, known);

        if (ha_yaml_is_empty(entry->value) ||
            (is_known && entry->value->kind == HA_YAML_SCALAR)) {
            continue;
        }
        const struct step below = step_to(search->arena, at, entry);

        if (is_known) {
            visit_inner(search, &below, entry->value, known);
        } else {
            add_entry(search, at, &below, entry, HA_BEARS_unknown);
        }
    }
}

static void visit_entry(const struct ha_field_search *search, const struct step *above,
                        const struct ha_entry *entry)
{
    if (ha_yaml_is_empty(entry->value)) {
        return;
    }
    struct step at = step_to(search->arena, above, entry);
    const struct verdict verdict = look_up(at.table, at.in_table);

    if (verdict.table.length > 0) {
        at.table = table_named(verdict.table);
        at.in_table = "";
        SIM_CHECK(at.table != NULL);
    }
    if (verdict.table.length > 0 || verdict.has_children) {
        visit(search, &at, entry->value);
    } else if (is_usual(search->arena, entry->value, verdict.usual)) {
        add_entry(search, above, &at, entry, HA_BEARS_none);
    } else {
        add_entry(search, above, &at, entry, verdict.bearing);
        if (verdict.bearing == HA_BEARS_acts) {
            visit_inner(search, &at, entry->value, NULL);
        }
    }
}

static void visit(const struct ha_field_search *search, const struct step *at,
                  const struct ha_yaml *node)
{
    for (uint32_t i = 0; node->kind == HA_YAML_MAP && i < node->n; i++) {
        visit_entry(search, at, &node->entry[i]);
    }
    for (uint32_t i = 0; i < ha_yaml_count(node); i++) {
        const struct step item = step_to_item(search->arena, *at, i);

        visit(search, &item, node->item[i]);
    }
}

/* An object that nines has made of another is no part of the input. */
static void visit_root(const struct ha_field_search *search, const struct step *root,
                       const struct ha_yaml *node)
{
    const struct ha_yaml *object = search->object;
    const bool is_input = root->key[0] != '\0' && ha_yaml_get(object, "nines") == NULL;
    const bool has_spec = is_input && strcmp(root->path, "spec") == 0;

    if (is_input) {
        ha_account_add_object(search->account, search->arena, object, HA_BEARS_acts);
    }
    for (uint32_t i = 0; has_spec && i < object->n; i++) {
        const struct ha_entry *entry = &object->entry[i];
        const struct step top = {root->table, "", "", root->key};

        if (!ha_is_among(entry->key, OBJECT_KEYS) && !ha_yaml_is_empty(entry->value)) {
            const struct step at = step_to(search->arena, &top, entry);

            add_entry(search, &top, &at, entry, HA_BEARS_unknown);
        }
    }
    if (node != NULL) {
        visit(search, root, node);
    }
}

void ha_fields_search(const struct ha_field_search *search, const char *table,
                      const struct ha_yaml *node, const char *path)
{
    const struct step root = {table_named((struct ha_piece){table, strlen(table)}), "",
                              path, ha_yaml_text_at(search->object, "kind")};

    SIM_CHECK(root.table != NULL);
    visit_root(search, &root, node);
}

void ha_fields_search_spec(const struct ha_field_search *search)
{
    const char *kind = ha_yaml_text_at(search->object, "kind");

    if (table_named((struct ha_piece){kind, strlen(kind)}) != NULL) {
        ha_fields_search(search, kind, ha_yaml_get(search->object, "spec"), "spec");
    }
}

void ha_fields_search_keys(const struct ha_field_search *search)
{
    const char *kind = ha_yaml_text_at(search->object, "kind");

    for (size_t i = 0; i < sizeof(inner) / sizeof(inner[0]); i++) {
        if (strcmp(kind, inner[i].above) == 0) {
            visit_inner(search, &(struct step){NULL, "", "", kind}, search->object,
                        inner[i].below);
        }
    }
}

const char *ha_fields_without_effect(struct sim_arena *arena, const char *kind,
                                     const char *path)
{
    const struct table *table = table_named((struct ha_piece){kind, strlen(kind)});
    const char *first = path + strcspn(path, ".");

    if (table == NULL ||
        !ha_piece_is((struct ha_piece){path, (size_t)(first - path)}, "spec")) {
        return sim_arena_strndup(arena, path, (size_t)(first - path));
    }
    for (const char *key = first, *above = path; *key++ != '\0';
         above = key, key += strcspn(key, ".")) {
        const char *end = key + strcspn(key, ".");
        const struct verdict verdict = look_up(
            table, sim_arena_strndup(arena, first + 1, (size_t)(end - first - 1)));

        if (verdict.table.length > 0) {
            table = table_named(verdict.table);
            first = end;
        } else if (!verdict.has_children) {
            key = strcmp(key, "name") == 0 ? above : key; /* it says little alone */
            return verdict.bearing == HA_BEARS_acts
                       ? NULL
                       : sim_arena_strndup(arena, key, (size_t)(end - key));
        }
    }
    return NULL;
}

bool ha_fields_are_words(const char *words)
{
    for (const char *word = words; *word != '\0';) {
        const size_t length = strcspn(word, " ");
        const struct verdict verdict = verdict_of(word, NOT_SIMULATED);
        const size_t key = strcspn(word, " :=@");

        if (key == 0 || verdict.bearing == HA_N_BEARINGS ||
            (word[key] == ':' && table_named(verdict.table) == NULL)) {
            return false;
        }
        word += length + strspn(word + length, " ");
    }
    return true;
}

void ha_fields_search_by(const struct ha_field_search *search, const char *acts,
                         const char *harmless, const char *not_simulated)
{
    const char *kind = ha_yaml_text_at(search->object, "kind");
    const struct table table = {kind, {acts, harmless, not_simulated}};

    visit_root(search, &(struct step){&table, "", "spec", kind},
               ha_yaml_get(search->object, "spec"));
}

void ha_fields_add(const struct ha_field_search *search, enum ha_bearing bearing,
                   const char *path, const char *name, struct ha_origin place)
{
    ha_account_add(search->account, search->arena,
                   (struct ha_account_entry){.bearing = bearing,
                                             .object = search->object,
                                             .path = path,
                                             .name = name,
                                             .place = place});
}
