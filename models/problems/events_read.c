/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Reads guarded events: parameters, variables, events, `up`, and `reach` (the
 * probability of reaching one set of states before another).
 *
 * A parameter is a constant expression that may use the parameters above it. Its value
 * is compiled into the expressions. The parameters that occur in rates only are also
 * listed, because the downtime has an elasticity for them. To find it, the document is
 * read again with that parameter scaled.
 *
 * Each event gets a list of the events that read a variable it writes. When it fires,
 * only those are checked again.
 */
#include <math.h>
#include <string.h>

#include "models/blocks/blocks_internal.h"
#include "models/problems/exact_problem.h"
#include "sim/check.h"

enum { MAX_VARIABLES = 4096, MAX_EVENTS = 20000, MAX_PARAMETERS = 4096 };

struct events_reader {
    const struct problem_reader *base;
    struct problem_events *events;
    struct problem_event *event; /* events->event while it is being filled */
    struct problem_symbols symbols;
};

static int need_map(const struct problem_reader *reader, const struct ha_yaml *model,
                    const char *key, uint32_t most, const struct ha_yaml **out)
{
    *out = problem_need(reader, model, key);
    if (*out == NULL) {
        return -SIM_ERR_INPUT;
    }
    if ((*out)->kind != HA_YAML_MAP) {
        return ha_yaml_error(reader->err, *out, "expected a map of names under %s",
                             key);
    }
    if ((*out)->n > most) {
        return ha_yaml_error(reader->err, *out, "more than %u %s", most, key);
    }
    return 0;
}

static int check_new_name(struct events_reader *r, const struct ha_entry *entry)
{
    if (!problem_symbol_is_name(entry->key) || strlen(entry->key) > 100 ||
        strcmp(entry->key, "min") == 0 || strcmp(entry->key, "max") == 0) {
        return ha_origin_error(r->base->err, &entry->place,
                               "\"%s\" cannot be a name; use letters, digits and _",
                               entry->key);
    }
    if (problem_symbols_find(&r->symbols, entry->key) != NULL) {
        return ha_origin_error(r->base->err, &entry->place,
                               "\"%s\" is already the name of a parameter", entry->key);
    }
    return 0;
}

static int compile(struct events_reader *r, const struct ha_yaml *node,
                   struct problem_expr *out)
{
    return problem_expr_compile(r->base->arena, node, &r->symbols, out, r->base->err);
}

/* A constant: a parameter, an initial value. */
static int read_constant(struct events_reader *r, const struct ha_yaml *node,
                         long double *out)
{
    struct problem_expr expr;
    int rc = compile(r, node, &expr);
    if (rc < 0) {
        return rc;
    }
    if (!expr.is_constant || !isfinite(expr.constant)) {
        return ha_yaml_error(r->base->err, node, "expected a constant number");
    }
    *out = expr.constant;
    return 0;
}

static int read_parameters(struct events_reader *r, const struct ha_yaml *map)
{
    for (uint32_t i = 0; map != NULL && i < map->n; i++) {
        const struct ha_entry *entry = &map->entry[i];
        struct problem_symbol symbol = {.name = entry->key, .index = i};
        int rc = check_new_name(r, entry);
        if (rc == 0) {
            rc = read_constant(r, entry->value, &symbol.value);
        }
        if (rc < 0) {
            return rc;
        }
        if (r->base->scaled != NULL && strcmp(r->base->scaled, entry->key) == 0) {
            symbol.value *= (long double)r->base->factor;
        }
        problem_symbols_add(&r->symbols, symbol);
    }
    return 0;
}

static int read_variables(struct events_reader *r, const struct ha_yaml *map)
{
    struct problem_events *events = r->events;
    double *init = sim_arena_calloc(r->base->arena, map->n, sizeof *init);
    const char **name = sim_arena_calloc(r->base->arena, map->n, sizeof *name);
    for (uint32_t i = 0; i < map->n; i++) {
        const struct ha_entry *entry = &map->entry[i];
        const struct ha_yaml *value = entry->value;
        long double number = 0;
        int rc = check_new_name(r, entry);
        if (rc == 0 && value->kind == HA_YAML_MAP) {
            value = problem_need(r->base, value, "init");
        }
        if (rc < 0 || value == NULL) {
            return -SIM_ERR_INPUT;
        }
        rc = read_constant(r, value, &number);
        if (rc < 0) {
            return rc;
        }
        init[i] = (double)number + 0.0;
        name[i] = entry->key;
    }
    for (uint32_t i = 0; i < map->n; i++) {
        if (problem_symbols_find(&r->symbols, name[i]) != NULL) {
            return ha_origin_error(r->base->err, &map->entry[i].place,
                                   "\"%s\" is named twice", name[i]);
        }
        problem_symbols_add(
            &r->symbols,
            (struct problem_symbol){.name = name[i], .is_variable = true, .index = i});
    }
    events->n_variables = map->n;
    events->init = init;
    events->variable = name;
    return 0;
}

static int read_updates(struct events_reader *r, const struct ha_yaml *node,
                        struct problem_event *event)
{
    const struct ha_yaml *map = problem_need(r->base, node, "update");
    if (map == NULL) {
        return -SIM_ERR_INPUT;
    }
    if (map->kind != HA_YAML_MAP || map->n > PROBLEM_MAX_UPDATES) {
        return ha_yaml_error(r->base->err, map,
                             "expected a map of at most %d variables and their values",
                             PROBLEM_MAX_UPDATES);
    }
    uint32_t *target = sim_arena_calloc(r->base->arena, map->n, sizeof *target);
    struct problem_expr *value =
        sim_arena_calloc(r->base->arena, map->n, sizeof *value);
    for (uint32_t u = 0; u < map->n; u++) {
        const struct problem_symbol *symbol =
            problem_symbols_find(&r->symbols, map->entry[u].key);
        if (symbol == NULL || !symbol->is_variable) {
            return ha_origin_error(r->base->err, &map->entry[u].place,
                                   "\"%s\" is not a variable", map->entry[u].key);
        }
        target[u] = symbol->index;
        int rc = compile(r, map->entry[u].value, &value[u]);
        if (rc < 0) {
            return rc;
        }
        event->always_moves |= problem_expr_is_shift(&value[u], target[u]);
    }
    event->n_updates = map->n;
    event->target = target;
    event->value = value;
    return 0;
}

static int read_event(struct events_reader *r, const struct ha_yaml *node,
                      struct problem_event *event)
{
    int rc = 0;
    event->node = node;
    event->name = ha_yaml_text(ha_yaml_get(node, "name"), "event");
    const struct ha_yaml *guard = ha_yaml_get(node, "guard");
    const struct ha_yaml *rate = problem_need(r->base, node, "rate");
    if (rate == NULL) {
        return -SIM_ERR_INPUT;
    }
    if (guard == NULL) {
        event->guard = problem_expr_constant(r->base->arena, 1);
    } else {
        rc = compile(r, guard, &event->guard);
    }
    if (rc == 0) {
        rc = compile(r, rate, &event->rate);
    }
    return rc < 0 ? rc : read_updates(r, node, event);
}

static int read_events(struct events_reader *r, const struct ha_yaml *model)
{
    const struct ha_yaml *list = problem_need(r->base, model, "events");
    if (list == NULL) {
        return -SIM_ERR_INPUT;
    }
    if (list->kind != HA_YAML_LIST || list->n == 0 || list->n > MAX_EVENTS) {
        return ha_yaml_error(r->base->err, list, "expected a list of 1 to %d events",
                             MAX_EVENTS);
    }
    struct problem_event *event =
        sim_arena_calloc(r->base->arena, list->n, sizeof *event);
    for (uint32_t e = 0; e < list->n; e++) {
        int rc = read_event(r, list->item[e], &event[e]);
        if (rc < 0) {
            return rc;
        }
    }
    r->events->n_events = list->n;
    r->events->event = event;
    r->event = event;
    return 0;
}

/* ---- The events to check after an event ---- */

/* The events that read each variable, as lists in one array. */
struct reader_lists {
    uint32_t *begin; /* n_variables + 1 */
    uint32_t *event;
};

static void add_reads(const struct problem_expr *expr, uint32_t e, uint32_t *mark,
                      const uint32_t *begin, uint32_t *fill, uint32_t *event)
{
    for (uint32_t i = 0; i < expr->n_reads; i++) {
        uint32_t v = expr->read[i];
        if (mark[v] == e + 1) {
            continue;
        }
        mark[v] = e + 1;
        if (event != NULL) {
            event[begin[v] + fill[v]] = e;
        }
        fill[v]++;
    }
}

static void visit_reads(const struct problem_events *events, uint32_t *mark,
                        const uint32_t *begin, uint32_t *fill, uint32_t *list)
{
    for (uint32_t e = 0; e < events->n_events; e++) {
        const struct problem_event *event = &events->event[e];
        add_reads(&event->guard, e, mark, begin, fill, list);
        add_reads(&event->rate, e, mark, begin, fill, list);
        for (uint32_t u = 0; !event->always_moves && u < event->n_updates; u++) {
            struct problem_expr target = {.n_reads = 1, .read = &event->target[u]};
            add_reads(&target, e, mark, begin, fill, list);
            add_reads(&event->value[u], e, mark, begin, fill, list);
        }
    }
}

static struct reader_lists find_readers(struct sim_arena *arena,
                                        const struct problem_events *events)
{
    uint32_t n = events->n_variables;
    uint32_t *mark = sim_arena_calloc(arena, n, sizeof *mark);
    uint32_t *fill = sim_arena_calloc(arena, n, sizeof *fill);
    struct reader_lists lists = {
        .begin = sim_arena_calloc(arena, n + 1, sizeof *lists.begin)};
    visit_reads(events, mark, lists.begin, fill, NULL);
    for (uint32_t v = 0; v < n; v++) {
        lists.begin[v + 1] = lists.begin[v] + fill[v];
        fill[v] = 0;
        mark[v] = 0;
    }
    lists.event = sim_arena_calloc(arena, lists.begin[n], sizeof *lists.event);
    visit_reads(events, mark, lists.begin, fill, lists.event);
    return lists;
}

static void link_events(struct sim_arena *arena, struct problem_events *events,
                        struct problem_event *event)
{
    struct reader_lists lists = find_readers(arena, events);
    uint32_t *mark = sim_arena_calloc(arena, events->n_events, sizeof *mark);
    uint32_t *found = sim_arena_calloc(arena, events->n_events, sizeof *found);
    for (uint32_t e = 0; e < events->n_events; e++) {
        SIM_CHECK(event != NULL);
        uint32_t n = 0;
        found[n++] = e; /* the event that fired is no longer armed */
        mark[e] = e + 1;
        for (uint32_t u = 0; u < event[e].n_updates; u++) {
            uint32_t v = event[e].target[u];
            for (uint32_t i = lists.begin[v]; i < lists.begin[v + 1]; i++) {
                if (mark[lists.event[i]] != e + 1) {
                    mark[lists.event[i]] = e + 1;
                    found[n++] = lists.event[i];
                }
            }
        }
        uint32_t *touched = sim_arena_calloc(arena, n, sizeof *touched);
        memcpy(touched, found, n * sizeof *touched);
        event[e].touched = touched;
        event[e].n_touched = n;
    }
}

/* ---- Reach, and parameters of rates ---- */

static int read_reach(struct events_reader *r, const struct ha_yaml *reach)
{
    struct problem_events *events = r->events;
    const struct ha_yaml *target = problem_need(r->base, reach, "target");
    const struct ha_yaml *avoid = ha_yaml_get(reach, "avoid");
    if (target == NULL) {
        return -SIM_ERR_INPUT;
    }
    int rc = compile(r, target, &events->target);
    events->avoid = problem_expr_constant(r->base->arena, 0);
    if (rc == 0 && avoid != NULL) {
        rc = compile(r, avoid, &events->avoid);
    }
    double *from = sim_arena_calloc(r->base->arena, events->n_variables, sizeof *from);
    memcpy(from, events->init, events->n_variables * sizeof *from);
    const struct ha_yaml *map = ha_yaml_get(reach, "start");
    for (uint32_t i = 0; rc == 0 && map != NULL && map->entry && i < map->n; i++) {
        const struct problem_symbol *symbol =
            problem_symbols_find(&r->symbols, map->entry[i].key);
        long double value = 0;
        if (symbol == NULL || !symbol->is_variable) {
            return ha_origin_error(r->base->err, &map->entry[i].place,
                                   "\"%s\" is not a variable", map->entry[i].key);
        }
        rc = read_constant(r, map->entry[i].value, &value);
        from[symbol->index] = rc == 0 ? (double)value + 0.0 : 0;
    }
    events->reach_start = from;
    events->has_reach = rc == 0;
    return rc;
}

/* True when the scalar contains the word `name`. */
static bool mentions(const struct ha_yaml *node, const char *name)
{
    if (node == NULL || node->kind != HA_YAML_SCALAR) {
        return false;
    }
    size_t n = strlen(name);
    for (const char *p = strstr(node->text, name); p != NULL; p = strstr(p + 1, name)) {
        static const char word[] =
            "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
            "0123456789_";
        bool begins = p == node->text || strchr(word, p[-1]) == NULL;
        if (begins && (p[n] == '\0' || strchr(word, p[n]) == NULL)) {
            return true;
        }
    }
    return false;
}

static bool any_mentions(const struct ha_yaml *map, const char *name)
{
    for (uint32_t i = 0; map != NULL && map->kind == HA_YAML_MAP && i < map->n; i++) {
        const struct ha_yaml *value = map->entry[i].value;
        if (mentions(value, name) || mentions(ha_yaml_get(value, "init"), name)) {
            return true;
        }
    }
    return false;
}

/* True when the parameter `name` occurs in rates only. Such a parameter changes how
 * often events happen, not which events are possible. */
static bool is_rate_parameter(const struct problem_events *events,
                              const struct ha_yaml *model, const char *name,
                              const struct ha_yaml *parameters)
{
    if (mentions(ha_yaml_get(model, "up"), name) ||
        any_mentions(ha_yaml_get(model, "variables"), name)) {
        return false;
    }
    bool is_used = any_mentions(parameters, name);
    for (uint32_t e = 0; e < events->n_events; e++) {
        const struct ha_yaml *node = events->event[e].node;
        if (mentions(ha_yaml_get(node, "guard"), name) ||
            any_mentions(ha_yaml_get(node, "update"), name)) {
            return false;
        }
        is_used |= mentions(ha_yaml_get(node, "rate"), name);
    }
    return is_used;
}

static void find_rate_parameters(struct events_reader *r, const struct ha_yaml *model)
{
    const struct ha_yaml *map = ha_yaml_get(model, "parameters");
    if (map == NULL) {
        return;
    }
    const char **name = sim_arena_calloc(r->base->arena, map->n, sizeof *name);
    uint32_t n = 0;
    for (uint32_t i = 0; i < map->n; i++) {
        if (is_rate_parameter(r->events, model, map->entry[i].key, map)) {
            name[n++] = map->entry[i].key;
        }
    }
    r->events->n_parameters = n;
    r->events->parameter = name;
}

static int read_model(struct events_reader *r, const struct ha_yaml *model)
{
    const struct ha_yaml *parameters = ha_yaml_get(model, "parameters");
    const struct ha_yaml *variables = NULL;
    if (parameters != NULL && ha_yaml_is_null(parameters)) {
        parameters = NULL;
    }
    int rc = parameters == NULL
                 ? 0
                 : need_map(r->base, model, "parameters", MAX_PARAMETERS, &parameters);
    if (rc == 0) {
        rc = need_map(r->base, model, "variables", MAX_VARIABLES, &variables);
    }
    if (rc < 0 || variables == NULL) {
        return rc;
    }
    problem_symbols_init(&r->symbols, r->base->arena,
                         (parameters == NULL ? 0 : parameters->n) + variables->n);
    const struct ha_yaml *up = problem_need(r->base, model, "up");
    const struct ha_yaml *reach = ha_yaml_get(model, "reach");
    rc = up == NULL ? -SIM_ERR_INPUT : read_parameters(r, parameters);
    rc = rc < 0 ? rc : read_variables(r, variables);
    rc = rc < 0 ? rc : read_events(r, model);
    rc = rc < 0 ? rc : compile(r, up, &r->events->up);
    rc = rc < 0 || reach == NULL ? rc : read_reach(r, reach);
    if (rc == 0) {
        find_rate_parameters(r, model);
    }
    return rc;
}

int problem_events_read_rates(const struct problem_reader *reader,
                              const struct problem_events *events,
                              struct problem_expr *rate)
{
    struct problem_events scratch = {0};
    struct events_reader r = {.base = reader, .events = &scratch};
    const struct ha_yaml *parameters = ha_yaml_get(events->node, "parameters");
    const struct ha_yaml *variables = ha_yaml_get(events->node, "variables");
    problem_symbols_init(&r.symbols, reader->arena,
                         (parameters == NULL ? 0 : parameters->n) + variables->n);
    int rc = read_parameters(&r, parameters);
    rc = rc < 0 ? rc : read_variables(&r, variables);
    for (uint32_t e = 0; rc == 0 && e < events->n_events; e++) {
        rc = compile(&r, ha_yaml_get(events->event[e].node, "rate"), &rate[e]);
    }
    return rc;
}

int problem_events_read(const struct problem_reader *reader,
                        const struct ha_yaml *model, struct exact_problem *out)
{
    struct sim_arena *arena = reader->arena;
    struct problem_events *events = sim_arena_alloc(arena, sizeof *events);
    struct events_reader r = {.base = reader, .events = events};
    events->node = model;
    int rc = read_model(&r, model);
    if (rc < 0) {
        return rc;
    }
    link_events(arena, events, r.event);
    const uint32_t n = events->n_events;
    struct sim_slot *slot = sim_arena_calloc(arena, n, sizeof *slot);
    const char **title = sim_arena_calloc(arena, n, sizeof *title);
    struct ha_blocks causes;
    for (uint32_t e = 0; e < n; e++) {
        slot[e].id = sim_id("event/%u/%s", e, events->event[e].name);
        title[e] = events->event[e].name;
    }
    ha_blocks_make_causes(arena, n, title, slot, &causes);
    ha_yaml_bool(ha_yaml_get(model, "absorbing"), &out->model.is_absorbing);
    out->events = events;
    out->model.n_slots = n;
    out->model.slot = slot;
    out->model.n_causes = causes.n_causes;
    out->model.cause = causes.cause;
    out->model.state_bytes = events->n_variables * sizeof(double);
    problem_events_model(events, &out->model);
    rc = problem_events_classify(reader, out->model.is_absorbing, events, slot);
    if (rc == 0) {
        problem_events_declare(arena, events, &out->model);
    }
    return rc;
}
