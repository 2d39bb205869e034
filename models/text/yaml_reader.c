/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Like the decoder of Kubernetes, these functions are strict about types, treat null as
 * absent, and ignore fields that nobody reads. Names and quantities accept any scalar:
 * both cpu: 2 and cpu: "2" are common.
 */
#include "models/text/yaml_reader.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "models/text/suggest.h"
#include "models/text/units.h"

bool ha_read_fail(struct ha_reader *r, const struct ha_yaml *at, const char *fmt, ...)
{
    char message[512];
    va_list ap;

    if (r->code != 0) {
        return false;
    }
    va_start(ap, fmt);
    vsnprintf(message, sizeof(message), fmt, ap);
    va_end(ap);
    r->code = ha_yaml_error(r->err, at, "%s", message);
    return true;
}

static const char *const names[] = {"a single value", "a map", "a list"}; /* by kind */

/* The key is tried as a whole first, because it may contain dots ("nvidia.com/gpu"). */
static const struct ha_yaml *find(const struct ha_yaml *map, const char *key)
{
    const struct ha_yaml *node = ha_yaml_get(map, key);

    return node != NULL ? node : ha_yaml_at(map, key);
}

/* Reports "KEY: WHAT", or only WHAT if the key is "". */
static void refuse(struct ha_reader *r, const struct ha_yaml *at, const char *key,
                   const char *what)
{
    ha_read_fail(r, at, "%.200s%s%s", key, *key != '\0' ? ": " : "", what);
}

static const struct ha_yaml *of_kind(struct ha_reader *r, const struct ha_yaml *map,
                                     const char *key, enum ha_node_kind kind)
{
    const struct ha_yaml *node = find(map, key);
    char what[64];

    if (r->code != 0 || ha_yaml_is_null(node)) {
        return NULL;
    }
    if (node->kind != kind) {
        snprintf(what, sizeof(what), "expected %s, found %s", names[kind],
                 names[node->kind]);
        refuse(r, node, key, what);
        return NULL;
    }
    return node;
}

static bool is_among(const char *word, const char *const *words)
{
    while (*words != NULL && strcmp(*words, word) != 0) {
        words++;
    }
    return *words != NULL;
}

void ha_read_keys(struct ha_reader *r, const struct ha_yaml *map, const char *what,
                  const char *const *known)
{
    if (map == NULL) {
        return;
    }
    if (map->kind != HA_YAML_MAP) {
        ha_read_fail(r, map, "expected %s, which is a map; found %s", what,
                     names[map->kind]);
    }
    for (uint32_t i = 0; r->code == 0 && i < map->n; i++) {
        const char *key = map->entry[i].key;
        struct ha_suggest nearest;

        if (is_among(key, known)) {
            continue;
        }
        ha_suggest_init(&nearest, key);
        for (const char *const *k = known; *k != NULL; k++) {
            ha_suggest_offer(&nearest, *k);
        }
        r->code = ha_origin_error(r->err, &map->entry[i].place,
                                  "unknown key \"%.80s\" in %s", key, what);
        ha_suggest_hint(r->err, &nearest, NULL);
    }
}

const struct ha_yaml *ha_read_map(struct ha_reader *r, const struct ha_yaml *map,
                                  const char *key)
{
    return of_kind(r, map, key, HA_YAML_MAP);
}

const struct ha_yaml *ha_read_list(struct ha_reader *r, const struct ha_yaml *map,
                                   const char *key)
{
    return of_kind(r, map, key, HA_YAML_LIST);
}

const char *ha_read_text(struct ha_reader *r, const struct ha_yaml *map,
                         const char *key, const char *fallback)
{
    return ha_yaml_text(of_kind(r, map, key, HA_YAML_SCALAR), fallback);
}

const char *ha_read_need(struct ha_reader *r, const struct ha_yaml *map,
                         const char *key)
{
    const char *text = ha_read_text(r, map, key, "");

    if (*text == '\0') {
        refuse(r, map, key, "is missing or empty");
    }
    return text;
}

const char **ha_read_texts(struct ha_reader *r, const struct ha_yaml *map,
                           const char *key, uint32_t *n)
{
    const struct ha_yaml *list = ha_read_list(r, map, key);
    const char **out;

    *n = 0;
    if (list == NULL) {
        return NULL;
    }
    out = sim_arena_calloc(r->arena, list->n, sizeof(*out));
    for (uint32_t i = 0; i < list->n; i++) {
        if (list->item[i]->kind != HA_YAML_SCALAR) {
            ha_read_fail(r, list->item[i], "expected a string");
            return NULL;
        }
        out[i] = list->item[i]->text;
    }
    *n = list->n;
    return out;
}

int ha_read_word(struct ha_reader *r, const struct ha_yaml *map, const char *key,
                 const char *const *words, int fallback)
{
    const char *text = ha_read_text(r, map, key, NULL);
    struct ha_suggest nearest;
    char all[256] = "";

    if (text == NULL || text[0] == '\0') { /* as the API server defaults it */
        return fallback;
    }
    ha_suggest_init(&nearest, text);
    for (int i = 0; words[i] != NULL; i++) {
        const size_t used = strlen(all);

        if (strcmp(text, words[i]) == 0) {
            return i;
        }
        ha_suggest_offer(&nearest, words[i]);
        snprintf(all + used, sizeof(all) - used, "%s%s",
                 i == 0                 ? ""
                 : words[i + 1] == NULL ? " or "
                                        : ", ",
                 words[i]);
    }
    if (ha_read_fail(r, find(map, key), "%s is \"%.60s\"; expected %s", key, text,
                     all)) {
        ha_suggest_hint(r->err, &nearest, NULL);
    }
    return fallback;
}

bool ha_read_bool(struct ha_reader *r, const struct ha_yaml *map, const char *key,
                  bool fallback)
{
    const struct ha_yaml *node = of_kind(r, map, key, HA_YAML_SCALAR);
    bool value = fallback;

    if (node != NULL && !ha_yaml_bool(node, &value)) {
        refuse(r, node, key, "expected true or false");
    }
    return value;
}

int64_t ha_read_int(struct ha_reader *r, const struct ha_yaml *map, const char *key,
                    int64_t fallback, int64_t lo, int64_t hi)
{
    const struct ha_yaml *node = of_kind(r, map, key, HA_YAML_SCALAR);
    int64_t value = fallback;
    char what[96];

    if (node != NULL && (!ha_yaml_int(node, &value) || value < lo || value > hi)) {
        snprintf(what, sizeof(what), "expected a whole number from %lld to %lld",
                 (long long)lo, (long long)hi);
        refuse(r, node, key, what);
        return fallback;
    }
    return value;
}

double ha_read_number(struct ha_reader *r, const struct ha_yaml *map, const char *key,
                      double fallback)
{
    const struct ha_yaml *node = of_kind(r, map, key, HA_YAML_SCALAR);
    double value = fallback;

    if (node != NULL && !ha_yaml_double(node, &value)) {
        refuse(r, node, key, "expected a number");
    }
    return value;
}

double ha_read_duration(struct ha_reader *r, const struct ha_yaml *map, const char *key,
                        double fallback_s)
{
    const char *text = ha_read_text(r, map, key, NULL);
    double seconds = 0;
    const char *wrong;

    if (text == NULL || strcmp(text, "none") == 0) {
        return text == NULL ? fallback_s : 0;
    }
    wrong = ha_units_read_duration(text, &seconds);
    if (wrong != NULL) {
        refuse(r, find(map, key), key, wrong);
        return fallback_s;
    }
    return seconds;
}

double ha_read_price(struct ha_reader *r, const struct ha_yaml *map, const char *key,
                     const char *fallback)
{
    double usd_month = 0;
    const char *wrong =
        ha_units_read_price(ha_read_text(r, map, key, fallback), &usd_month);

    if (wrong != NULL) {
        refuse(r, find(map, key), key, wrong);
    }
    return usd_month;
}

int64_t ha_read_amount(struct ha_reader *r, const struct ha_yaml *map, const char *key,
                       int64_t fallback)
{
    const char *text = ha_read_text(r, map, key, NULL);
    const char *dot = strrchr(key, '.');
    int64_t value = fallback;
    const char *wrong;

    if (text == NULL) {
        return fallback;
    }
    wrong = strcmp(dot != NULL ? dot + 1 : key, "cpu") == 0
                ? ha_units_read_cpu(text, &value)
                : ha_units_read_bytes(text, &value);
    if (wrong != NULL) {
        refuse(r, find(map, key), key, wrong);
    }
    return value;
}
