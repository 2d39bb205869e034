/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Helm reads values with sigs.k8s.io/yaml, which follows YAML 1.1 without its base-60
 * numbers. The rules here were compared with `helm template` of Helm 4.2:
 *
 *   booleans   y, yes, on, true and their opposites; lower case, Capital or UPPER
 *   integers   010 and 0o10 are octal, 0x1f is hexadecimal, 0b11 is binary; 08 is 8
 *   numbers    underscores after the first character are ignored
 */
#include "models/text/yaml_helm.h"

#include <ctype.h>
#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define MAX_NUMBER  128                /* characters */
#define EXACT_BELOW 9007199254740992.0 /* 2^53: Helm keeps numbers as doubles */

static bool read_bool(const char *text, bool *value)
{
    static const char *const words[][2] = {
        {"n", "y"},        {"N", "Y"},        {"no", "yes"},    {"No", "Yes"},
        {"NO", "YES"},     {"off", "on"},     {"Off", "On"},    {"OFF", "ON"},
        {"false", "true"}, {"False", "True"}, {"FALSE", "TRUE"}};

    for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++) {
        *value = strcmp(text, words[i][1]) == 0;
        if (*value || strcmp(text, words[i][0]) == 0) {
            return true;
        }
    }
    return false;
}

/* Reads digits without a sign, in the base that their prefix names. */
static bool read_whole(const char *digits, double *value)
{
    static const struct {
        char letter;
        int base;
        const char *allowed;
    } bases[] = {
        {'x', 16, "0123456789abcdefABCDEF"}, {'o', 8, "01234567"}, {'b', 2, "01"}};
    const char *allowed = "01234567";
    int base = 8;

    if (digits[0] != '0') {
        return false;
    }
    for (size_t i = 0; i < sizeof(bases) / sizeof(bases[0]); i++) {
        if (tolower((unsigned char)digits[1]) == bases[i].letter) {
            allowed = bases[i].allowed;
            base = bases[i].base;
            digits += 2;
            break;
        }
    }
    errno = 0;
    *value = (double)strtoull(digits, NULL, base);
    return digits[0] != '\0' && digits[strspn(digits, allowed)] == '\0' && errno == 0;
}

static bool read_number(const char *text, double *value)
{
    char bare[MAX_NUMBER] = "";
    size_t n = 0;
    char *end;

    if (text[0] == '_' || strlen(text) >= sizeof(bare)) {
        return false;
    }
    for (; *text != '\0'; text++) {
        if (*text != '_') {
            bare[n++] = *text;
        }
    }
    if (read_whole(bare + (bare[0] == '+' || bare[0] == '-'), value)) {
        *value = bare[0] == '-' ? -*value : *value;
        return true;
    }
    *value = strtod(bare, &end);
    return strspn(bare, "+-.0123456789eE") == n && end != bare && *end == '\0' &&
           isfinite(*value);
}

enum ha_yaml_type ha_yaml_type_of(const struct ha_yaml *node)
{
    double number;
    bool truth;

    if (ha_yaml_is_null(node)) {
        return HA_TYPE_NULL;
    }
    if (node->kind != HA_YAML_SCALAR) {
        return node->kind == HA_YAML_MAP ? HA_TYPE_MAP : HA_TYPE_LIST;
    }
    if (node->is_plain && read_bool(node->text, &truth)) {
        return HA_TYPE_BOOL;
    }
    if (node->is_plain && read_number(node->text, &number)) {
        return number == floor(number) ? HA_TYPE_INT : HA_TYPE_FLOAT;
    }
    return HA_TYPE_STRING;
}

static const char *usual_spelling(struct sim_arena *arena, const struct ha_yaml *scalar)
{
    double number;
    bool truth;

    if (read_bool(scalar->text, &truth)) {
        return truth ? "true" : "false";
    }
    if (!read_number(scalar->text, &number)) {
        return scalar->text;
    }
    if (number == floor(number) && fabs(number) < EXACT_BELOW) {
        return sim_arena_printf(arena, "%lld", (long long)number);
    }
    return ha_yaml_double(scalar, &number) ? scalar->text
                                           : sim_arena_printf(arena, "%.15g", number);
}

/* The recursion is bounded by the depth limit of the reader. */
static struct ha_yaml *copy_tree(struct sim_arena *arena, const struct ha_yaml *node,
                                 bool respells)
{
    struct ha_yaml *copy = sim_arena_alloc(arena, sizeof(*copy));

    *copy = *node;
    copy->n = 0;
    if (respells && node->kind == HA_YAML_SCALAR && node->is_plain) {
        copy->text = usual_spelling(arena, node);
        copy->length = (uint32_t)strlen(copy->text);
    }
    for (uint32_t i = 0; i < node->n; i++) {
        if (node->kind == HA_YAML_LIST) {
            ha_yaml_append(arena, copy, copy_tree(arena, node->item[i], respells));
        } else {
            ha_yaml_push_entry(arena, copy, node->entry[i].key, node->entry[i].place,
                               copy_tree(arena, node->entry[i].value, respells));
        }
    }
    return copy;
}

struct ha_yaml *ha_yaml_as_helm(struct sim_arena *arena, const struct ha_yaml *tree)
{
    return tree != NULL ? copy_tree(arena, tree, true) : NULL;
}

static int by_key(const void *key, const void *entry)
{
    return strcmp(key, (*(const struct ha_entry *const *)entry)->key);
}

/* Changes `map` in place. Its keys are sorted first, so that large maps merge quickly.
 * New keys are added last, because adding moves the entries. */
static void lay_over(struct sim_arena *arena, struct ha_yaml *map,
                     const struct ha_yaml *over)
{
    struct ha_entry **sorted =
        sim_arena_calloc(arena, map->n, sizeof(struct ha_entry *));
    struct ha_yaml *added = ha_yaml_new_map(arena);

    ha_yaml_sort(map, sorted);
    map->place = over->place;
    for (uint32_t i = 0; i < over->n; i++) {
        const struct ha_entry *newer = &over->entry[i];
        struct ha_entry **found =
            bsearch(newer->key, sorted, map->n, sizeof(struct ha_entry *), by_key);

        if (found == NULL) {
            ha_yaml_push_entry(arena, added, newer->key, newer->place,
                               copy_tree(arena, newer->value, false));
            continue;
        }
        (*found)->place = newer->place;
        if ((*found)->value->kind == HA_YAML_MAP && newer->value->kind == HA_YAML_MAP) {
            lay_over(arena, (*found)->value, newer->value);
        } else {
            (*found)->value = copy_tree(arena, newer->value, false);
        }
    }
    for (uint32_t i = 0; i < added->n; i++) {
        ha_yaml_push_entry(arena, map, added->entry[i].key, added->entry[i].place,
                           added->entry[i].value);
    }
}

struct ha_yaml *ha_yaml_overlay(struct sim_arena *arena, const struct ha_yaml *base,
                                const struct ha_yaml *over)
{
    struct ha_yaml *out;

    if (over != NULL &&
        (base == NULL || base->kind != HA_YAML_MAP || over->kind != HA_YAML_MAP)) {
        return copy_tree(arena, over, false);
    }
    out = base != NULL ? copy_tree(arena, base, false) : ha_yaml_new_map(arena);
    if (over != NULL) {
        lay_over(arena, out, over);
    }
    return out;
}
