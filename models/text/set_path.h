/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The path and the value of a setting, as --set takes it. Dots separate keys, [3] and
 * [name] select an item of a list, and a backslash escapes the next character.
 *
 * true, false, null and whole numbers are typed, {a,b} is a list, and everything else
 * is a string. So is a value that begins with a backslash: version=\2.
 */
#ifndef HA_SET_PATH_H
#define HA_SET_PATH_H

#include <stdint.h>

#include "models/text/yaml.h"

#define HA_MOST_SET_STEPS 64

struct ha_set_step {
    const char *text; /* without backslashes */
    bool is_item;     /* true for [text], false for a key */
    const char *end;  /* what follows it in the parsed text */
};

struct ha_set_path {
    uint32_t n;
    struct ha_set_step step[HA_MOST_SET_STEPS];
    const char *rest;    /* the text behind the path: "=VALUE" in a setting */
    const char *problem; /* NULL if the path is well-formed; then n is at least 1 */
};

/* Reads the path at the start of a text. */
struct ha_set_path ha_set_path_of(struct sim_arena *arena, const char *text);

/* Copies *text up to its end or an unescaped character of `stops`, without backslashes.
 * Moves *text there. */
const char *ha_set_take(struct sim_arena *arena, const char **text, const char *stops);

/* Reads the value at *text, and moves *text behind it. NULL for a list without its end.
 * Helm also types "NULL" and "+3". The kinds of nines type only the usual spelling, so
 * that "NULL" can be a name there. */
struct ha_yaml *ha_set_value(struct sim_arena *arena, const char **text, bool is_helm);

/* Returns true if the path leads to an entry of the catalogue. */
bool ha_set_path_is_entry(const struct ha_set_path *path);

/* Returns true if a value begins like a YAML map: {sigma: 0.3}. */
bool ha_set_is_map(const char *text);

/* Reads such a map, and moves *text behind it. Returns NULL if it is malformed. */
struct ha_yaml *ha_set_map(struct sim_arena *arena, const char **text);

/* Gives a value and all its parts the origin of their setting. */
void ha_set_place(struct ha_yaml *value, struct ha_origin place);

/* The typed value of a text that has no escapes. */
struct ha_yaml *ha_set_scalar(struct sim_arena *arena, const char *text, bool is_helm);

/* Spells a string as a value, so that it is read as this string. */
const char *ha_set_string(struct sim_arena *arena, const char *text);

#endif
