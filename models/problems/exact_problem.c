/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Reads a problem. `model` describes the system. Outside it only id, title, year_s and
 * the thresholds for the downtime of a year are read.
 *
 * A problem made of components is converted to `kind: System`: seconds get their unit,
 * and gates get other names. The gate consecutive_f, which fails when k neighbours are
 * down, becomes the gate that needs one of every k neighbours.
 */
#include "models/problems/exact_problem.h"

#include <stdlib.h>
#include <string.h>

#include "models/blocks/answers/answers.h"

bool exact_problem_matches(const struct ha_yaml *doc)
{
    return strcmp(ha_yaml_text(ha_yaml_get(doc, "format"), ""), "ha-exact-problem/1") ==
           0;
}

const struct ha_yaml *problem_need(const struct problem_reader *reader,
                                   const struct ha_yaml *map, const char *key)
{
    const struct ha_yaml *value = ha_yaml_get(map, key);
    if (value == NULL) {
        ha_yaml_error(reader->err, map, "the key \"%s\" is missing here", key);
    }
    return value;
}

int problem_read_number(const struct problem_reader *reader, const struct ha_yaml *map,
                        const char *key, double *out)
{
    const struct ha_yaml *node = problem_need(reader, map, key);
    if (node == NULL) {
        return -SIM_ERR_INPUT;
    }
    return ha_yaml_double(node, out) && *out > 0
               ? 0
               : ha_yaml_error(reader->err, node, "expected a number above 0");
}

/* ---- As `kind: System` ---- */

static struct ha_yaml *text(struct sim_arena *arena, const char *value)
{
    return ha_yaml_new_scalar(arena, value, true);
}

/* A number of seconds, with its unit. */
static struct ha_yaml *seconds(struct sim_arena *arena, const struct ha_yaml *node)
{
    const char *value = ha_yaml_text(node, "");
    return text(arena, strcmp(value, "0") == 0 ? value
                                               : sim_arena_printf(arena, "%ss", value));
}

/* A distribution {dist, mean_s: 60} as {dist, mean: 60s}. */
static struct ha_yaml *distribution(struct sim_arena *arena, const struct ha_yaml *from)
{
    struct ha_yaml *to = ha_yaml_new_map(arena);
    for (uint32_t i = 0; i < from->n; i++) {
        const struct ha_yaml *value = from->entry[i].value;
        char *key = sim_arena_printf(arena, "%s", from->entry[i].key);
        const size_t n = strlen(key);
        if (value->kind == HA_YAML_LIST) { /* branches */
            struct ha_yaml *list = ha_yaml_new_list(arena);
            for (uint32_t k = 0; k < value->n; k++) {
                ha_yaml_append(arena, list, distribution(arena, value->item[k]));
            }
            ha_yaml_set(arena, to, key, list);
        } else if (n > 2 && strcmp(key + n - 2, "_s") == 0) {
            key[n - 2] = '\0';
            ha_yaml_set(arena, to, key, seconds(arena, value));
        } else {
            ha_yaml_set(arena, to, key, text(arena, ha_yaml_text(value, "")));
        }
    }
    return to;
}

static struct ha_yaml *gate(struct sim_arena *arena, const struct ha_yaml *from);

/* A new gate {key: [...]} with the inputs from..to-1 of a gate. */
static struct ha_yaml *gate_of(struct sim_arena *arena, const char *key,
                               const struct ha_yaml *in, uint32_t from, uint32_t to)
{
    struct ha_yaml *map = ha_yaml_new_map(arena);
    struct ha_yaml *list = ha_yaml_new_list(arena);
    for (uint32_t i = from; i < to; i++) {
        ha_yaml_append(arena, list, gate(arena, in->item[i]));
    }
    ha_yaml_set(arena, map, key, list);
    return map;
}

static struct ha_yaml *gate(struct sim_arena *arena, const struct ha_yaml *from)
{
    const char *kind = ha_yaml_text(ha_yaml_get(from, "gate"), "");
    const struct ha_yaml *in = ha_yaml_get(from, "in");
    int64_t k = 0;
    if (in == NULL || in->kind != HA_YAML_LIST) {
        return text(arena, ha_yaml_text(from, ""));
    }
    if (strcmp(kind, "and") == 0 || strcmp(kind, "or") == 0) {
        return gate_of(arena, kind[0] == 'a' ? "all" : "any", in, 0, in->n);
    }
    if (strcmp(kind, "kofn") == 0) {
        struct ha_yaml *map = gate_of(arena, "of", in, 0, in->n);
        ha_yaml_set(arena, map, "atLeast",
                    text(arena, ha_yaml_text(ha_yaml_get(from, "k"), "")));
        return map;
    }
    struct ha_yaml *map = ha_yaml_new_map(arena); /* consecutive_f */
    struct ha_yaml *list = ha_yaml_new_list(arena);
    ha_yaml_int(ha_yaml_get(from, "k"), &k);
    for (uint32_t i = 0; i + k <= in->n; i++) {
        ha_yaml_append(arena, list, gate_of(arena, "any", in, i, i + (uint32_t)k));
    }
    ha_yaml_set(arena, map, "all", list);
    return map;
}

/* alternating_renewal: components and gates. */
static void write_components(struct sim_arena *arena, const struct ha_yaml *model,
                             struct ha_yaml *system)
{
    const struct ha_yaml *from = ha_yaml_get(model, "components");
    struct ha_yaml *list = ha_yaml_new_list(arena);
    for (uint32_t i = 0; i < from->n; i++) {
        const struct ha_yaml *c = from->item[i];
        struct ha_yaml *to = ha_yaml_new_map(arena);
        ha_yaml_set(arena, to, "name",
                    text(arena, ha_yaml_text(ha_yaml_get(c, "name"), "")));
        ha_yaml_set(arena, to, "failure",
                    distribution(arena, ha_yaml_get(c, "failure")));
        ha_yaml_set(arena, to, "repair", distribution(arena, ha_yaml_get(c, "repair")));
        ha_yaml_append(arena, list, to);
    }
    ha_yaml_set(arena, system, "components", list);
    ha_yaml_set(arena, system, "up", gate(arena, ha_yaml_get(model, "up")));
}

/* machine_repair_general (k of n members, one crew) and single_unit_downtime. */
static void write_members(struct sim_arena *arena, const struct ha_yaml *model,
                          struct ha_yaml *system)
{
    const struct ha_yaml *n = ha_yaml_get(model, "n");
    const char *name = n == NULL ? "unit" : "member";
    struct ha_yaml *list = ha_yaml_new_list(arena);
    struct ha_yaml *member = ha_yaml_new_map(arena);
    ha_yaml_set(arena, member, "name", text(arena, name));
    ha_yaml_set(arena, member, "failure", seconds(arena, ha_yaml_get(model, "mttf_s")));
    ha_yaml_set(arena, member, "repair",
                distribution(arena, ha_yaml_get(model, "repair")));
    ha_yaml_append(arena, list, member);
    ha_yaml_set(arena, system, "components", list);
    if (n == NULL) {
        return;
    }
    struct ha_yaml *up = ha_yaml_new_map(arena);
    struct ha_yaml *of = ha_yaml_new_list(arena);
    struct ha_yaml *crews = ha_yaml_new_map(arena);
    ha_yaml_set(arena, member, "count", text(arena, ha_yaml_text(n, "")));
    ha_yaml_set(arena, member, "crew", text(arena, "crew"));
    ha_yaml_set(arena, crews, "crew", text(arena, "1"));
    ha_yaml_set(arena, system, "crews", crews);
    ha_yaml_append(arena, of, text(arena, name));
    ha_yaml_set(arena, up, "atLeast",
                text(arena, ha_yaml_text(ha_yaml_get(model, "k"), "")));
    ha_yaml_set(arena, up, "of", of);
    ha_yaml_set(arena, system, "up", up);
}

/* ---- Reading ---- */

static int load_system(struct sim_arena *arena, const struct ha_yaml *system,
                       struct exact_problem *out, struct sim_err *err)
{
    struct ha_blocks *blocks = sim_arena_alloc(arena, sizeof *blocks);
    int rc = ha_blocks_load(arena, system, blocks, err);
    if (rc == 0) {
        ha_blocks_model(arena, blocks, &out->model);
        out->model.closed_form = ha_blocks_closed_form;
        out->blocks = blocks;
        out->title = blocks->title;
    }
    return rc;
}

static int load_kind(const struct problem_reader *reader, const struct ha_yaml *model,
                     struct exact_problem *out)
{
    struct sim_arena *arena = reader->arena;
    struct ha_yaml *system = ha_yaml_new_map(arena);
    if (strcmp(out->kind, "markov_events") == 0) {
        return problem_events_read(reader, model, out);
    }
    if (strcmp(out->kind, "rolling_maintenance") == 0) {
        return problem_rolling_read(reader, model, out);
    }
    ha_yaml_set(arena, system, "kind", text(arena, "System"));
    if (strcmp(out->kind, "alternating_renewal") == 0) {
        write_components(arena, model, system);
    } else {
        write_members(arena, model, system);
    }
    return load_system(arena, system, out, reader->err);
}

static int read_thresholds(const struct problem_reader *reader,
                           const struct ha_yaml *doc, struct exact_problem *out)
{
    const struct ha_yaml *list = ha_yaml_at(doc, "model.thresholds_s");
    if (list == NULL) {
        list = ha_yaml_at(doc, "answers.year1_prob_downtime_exceeds");
    }
    if (list == NULL || list->kind != HA_YAML_LIST) {
        return 0;
    }
    double *threshold_s = sim_arena_calloc(reader->arena, list->n, sizeof *threshold_s);
    for (uint32_t i = 0; i < list->n; i++) {
        const struct ha_yaml *node = list->item[i];
        node = node->kind == HA_YAML_MAP ? ha_yaml_get(node, "seconds") : node;
        if (!ha_yaml_double(node, &threshold_s[i]) || threshold_s[i] < 0) {
            return ha_yaml_error(reader->err, node, "expected a time of 0 or more");
        }
    }
    out->n_thresholds = list->n;
    out->threshold_s = threshold_s;
    return 0;
}

int exact_problem_load_scaled(struct sim_arena *arena, const struct ha_yaml *doc,
                              const char *name, double factor,
                              struct exact_problem *out, struct sim_err *err)
{
    static const char *const service[] = {"system"};
    const struct problem_reader reader = {arena, name, factor, err};
    memset(out, 0, sizeof *out);
    out->doc = doc;
    if (!exact_problem_matches(doc)) {
        out->kind = "System";
        return load_system(arena, doc, out, err);
    }
    const struct ha_yaml *model = problem_need(&reader, doc, "model");
    const struct ha_yaml *kind = problem_need(&reader, model, "kind");
    out->kind = ha_yaml_text(kind, "");
    if (kind == NULL || load_kind(&reader, model, out) != 0) {
        return -SIM_ERR_INPUT;
    }
    out->title = ha_yaml_text(ha_yaml_get(doc, "title"), "");
    out->model.name = ha_yaml_text(ha_yaml_get(doc, "id"), "problem");
    out->model.n_services = 1;
    out->model.service = service;
    out->model.year_s = 365 * 86400.0; /* default of the problem format */
    if (ha_yaml_get(doc, "year_s") != NULL &&
        problem_read_number(&reader, doc, "year_s", &out->model.year_s) != 0) {
        return -SIM_ERR_INPUT;
    }
    return read_thresholds(&reader, doc, out);
}

int exact_problem_load(struct sim_arena *arena, const struct ha_yaml *doc,
                       struct exact_problem *out, struct sim_err *err)
{
    return exact_problem_load_scaled(arena, doc, NULL, 1, out, err);
}
