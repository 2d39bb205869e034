/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Which values of the user's files may be printed. Reports and build logs are shared,
 * and values files hold passwords under any key. So only the values that the model
 * reads are shown (shown_values.def), and true, false and null. Every other value, and
 * the login and query of a URL, is printed as <hidden>. Keys are always shown.
 *
 * Code that prints a tree, a setting or a line of a file gets it from here or from
 * shown_lines.h.
 */
#ifndef HA_SHOWN_VALUES_H
#define HA_SHOWN_VALUES_H

#include <stddef.h>
#include <stdint.h>

#include "sim/arena.h"

#define HA_HIDDEN "<hidden>"

/* The path of the probe that nines writes for etcd. Any other path may hold a token. */
#define HA_ETCD_HEALTH_PATH "/health?exclude=NOSPACE"

/* What `nines plan` writes where the user must fill in a database. It is shown. */
#define HA_SAMPLE_DATA_SOURCE "mysql://USER:PASSWORD@tcp(HOST:3306)/vcluster"

#define HA_MOST_PATH_KEYS 32

struct ha_yaml;

/* A part of a text. It need not end with a zero. */
struct ha_piece {
    const char *text;
    size_t length;
};

/* The keys that lead to a value. */
struct ha_key_path {
    uint32_t n; /* above HA_MOST_PATH_KEYS, keys are only counted */
    struct ha_piece key[HA_MOST_PATH_KEYS];
    bool is_own; /* in a Host, Catalog or other format of ours: all keys are read */
};

/* Appends a key to the path. The text is not copied. */
void ha_key_path_push(struct ha_key_path *path, struct ha_piece key);

/* True if the piece is one of the words, which are separated by '|'. */
bool ha_piece_is(struct ha_piece piece, const char *words);

/* ha_piece_is for a whole text. */
bool ha_is_among(const char *word, const char *words);

/* True if this value may be printed, apart from the login of a URL in it. */
bool ha_value_is_shown(const struct ha_key_path *path, struct ha_piece value);

/* The first login or query of a URL in the text: "user:password" of
 * "https://user:password@host", "token=1" of "https://host/?token=1". Its length is 0
 * if there is none. */
struct ha_piece ha_find_login(struct ha_piece text);

/* The text with the logins and queries of its URLs hidden. */
const char *ha_without_logins(struct sim_arena *arena, const char *text);

/* A copy of the tree for printing; values keep their origins. Adds the number of hidden
 * values to *n_hidden, unless that is NULL. */
struct ha_yaml *ha_shown_tree(struct sim_arena *arena, const struct ha_yaml *tree,
                              uint32_t *n_hidden);

/* An argument of --set for printing: "a.b=<hidden>,c.replicas=3". It also takes the
 * forms of --vary and sweep, "PATH=VALUE,VALUE". The result is still a valid
 * argument. */
const char *ha_shown_setting(struct sim_arena *arena, const char *setting);

/* The value itself, or <hidden>. `path` is written as for --set. */
const char *ha_shown_value(const char *path, const char *value);

/* The same for a path that the user varies over `n_values` values. If they are several,
 * a short number, percentage, duration or size is shown too, unless the path has a sign
 * of a credential. */
const char *ha_shown_among(const char *path, const char *value, uint32_t n_values);

#endif
