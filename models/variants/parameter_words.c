/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Names the parameters of --vary and sweep, and their values, for people: "2 zones" in
 * place of "zones=2".
 *
 * A parameter that nines knows has a unit, which follows its value. Any other path is
 * called by its last key, split into words. If two parameters would get the same words,
 * their values are shown with the whole paths, so that each row of a table has a name
 * of its own.
 */
#include "models/variants/parameter_words.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "models/inputs/input_range.h"

#define CATALOG    "catalog."
#define SHORT_WORD 8 /* "enabled", "cpu": such a last key needs the one before it */

/* Returns the start of the key that ends at `end` in a dotted path. */
static const char *key_before(const char *path, const char *end)
{
    while (end > path && end[-1] != '.') {
        end--;
    }
    return end;
}

/* "node.drainRate" gives "node drain rate". */
static struct ha_name key_words(const char *keys)
{
    struct ha_name words = {""};
    size_t n = 0;

    for (const char *c = keys; *c != '\0' && n + 3 < sizeof(words.s); c++) {
        if (c > keys && isupper((unsigned char)*c) && islower((unsigned char)c[-1])) {
            words.s[n++] = ' ';
        }
        words.s[n++] = (char)(*c == '.' ? ' ' : tolower((unsigned char)*c));
    }
    return words;
}

struct ha_name ha_parameter_words(const struct ha_parameter *parameter)
{
    const char *path = parameter->name;
    const char *entry = strstr(path, CATALOG);
    const int param = entry != NULL ? ha_param_find(entry + strlen(CATALOG)) : -1;
    const char *from = key_before(path, path + strlen(path));

    if (param >= 0) {
        return ha_input_words((enum ha_param)param);
    }
    if (from > path && strlen(from) <= SHORT_WORD) {
        from = key_before(path, from - 1);
    }
    return key_words(from);
}

/* Another parameter may have the same words; then only the paths tell them apart. */
static bool has_namesake(const struct ha_space *space, const struct ha_parameter *p)
{
    for (uint32_t i = 0; i < space->n; i++) {
        if (&space->parameter[i] != p &&
            strcmp(ha_parameter_words(&space->parameter[i]).s,
                   ha_parameter_words(p).s) == 0) {
            return true;
        }
    }
    return false;
}

/* The value is true, false or a share of the nodes. */
static const char *spot_words(struct sim_arena *arena, const char *value)
{
    if (strcmp(value, "true") == 0) {
        return "spot nodes";
    }
    if (strtod(value, NULL) == 0) {
        return "on-demand nodes";
    }
    return sim_arena_printf(arena, "%s spot nodes", value);
}

const char *ha_parameter_value_words(const struct ha_space *space,
                                     const struct ha_parameter *p, uint32_t at)
{
    static const struct {
        const struct ha_parameter_kind *kind;
        const char *one, *many; /* follow the value */
    } units[] = {{&ha_vary_members, "member", "members"},
                 {&ha_vary_apiReplicas, "API replica", "API replicas"},
                 {&ha_vary_zones, "zone", "zones"},
                 {&ha_vary_nodes, "node per zone", "nodes per zone"},
                 {&ha_vary_maxPods, "pod per node", "pods per node"},
                 {&ha_vary_nodeType, "nodes", "nodes"},
                 {&ha_vary_lease, "s lease", "s lease"},
                 {&ha_vary_volumeClass, "volumes", "volumes"},
                 {&ha_vary_dataClass, "data volumes", "data volumes"}};
    const char *value = p->shown[at];

    if (p->kind == &ha_vary_allReplicas || strcmp(p->name, "replicas") == 0) {
        return ha_replicas_title(space->arena, space->base,
                                 (uint32_t)strtoul(p->values.item[at], NULL, 10));
    }
    for (size_t i = 0; i < sizeof(units) / sizeof(*units); i++) {
        if (p->kind == units[i].kind) {
            return sim_arena_printf(space->arena, "%s %s", value,
                                    strcmp(value, "1") == 0 ? units[i].one
                                                            : units[i].many);
        }
    }
    if (p->kind != &ha_vary_spot && has_namesake(space, p)) {
        return sim_arena_printf(space->arena, "%s: %s", p->name, value);
    }
    if (strcmp(key_before(p->name, p->name + strlen(p->name)), "spot") == 0) {
        return spot_words(space->arena, value);
    }
    /* The description of a catalogue's entry would leave no room for its value. */
    const char *entry = strstr(p->name, CATALOG);

    return sim_arena_printf(space->arena, "%s: %s",
                            entry != NULL ? key_words(entry + strlen(CATALOG)).s
                                          : ha_parameter_words(p).s,
                            value);
}
