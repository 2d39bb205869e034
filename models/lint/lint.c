/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Runs the rules of rules.def. A rule sees the typed design and gives paths; here a
 * path becomes a place in a file. The place of a value that nobody wrote is the nearest
 * key above it, because that is where the fix belongs.
 */
#include "models/lint/lint.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "models/text/suggest.h"
#include "models/workloads/behaviour.h"
#include "models/readers/chart/values.h"

const struct ha_lint_rule ha_lint_rules[HA_N_LINT_RULES] = {
#define HA_LINT(file, id, severity, service, title)                                    \
    {id, HA_SEVERITY_##severity, service, title, ha_lint_##file},
#include "models/lint/rules.def"
#undef HA_LINT
};

const char *ha_severity_name(enum ha_severity severity)
{
    static const char *const name[] = {"note", "warning", "error"};

    return name[severity];
}

/* ---- places ---- */

/* Reads the next step of a path, "key" or "[3]", and returns the rest. */
static const char *next_step(const char *path, char *step, size_t size)
{
    const size_t n = path[0] == '[' ? strcspn(path, "]") : strcspn(path, ".[");

    snprintf(step, size, "%.*s", (int)n, path);
    path += n + (path[n] == ']');
    return path + (*path == '.');
}

static struct ha_origin place_of(const struct ha_design *design, const char *path)
{
    const struct ha_yaml *node = design->user_values;
    struct ha_origin place = {design->file, 1, 1};
    char step[128];

    while (*path != '\0' && node != NULL) {
        const struct ha_yaml *below = NULL;

        path = next_step(path, step, sizeof(step));
        if (step[0] == '[') {
            const unsigned long i = strtoul(step + 1, NULL, 10);

            below = node->kind == HA_YAML_LIST && i < node->n ? node->item[i] : NULL;
            place = below != NULL ? below->place : place;
        }
        for (uint32_t i = 0; node->kind == HA_YAML_MAP && i < node->n; i++) {
            if (strcmp(node->entry[i].key, step) == 0) {
                below = node->entry[i].value;
                place =
                    below->kind == HA_YAML_SCALAR ? below->place : node->entry[i].place;
            }
        }
        node = below;
    }
    return place;
}

/* ---- findings ---- */

const char *ha_lint_place(const struct ha_lint_finding *f, char *text, size_t size)
{
    if (f->place.line > 0) {
        snprintf(text, size, "%s:%d:%d", f->place.file, f->place.line, f->place.column);
    } else {
        snprintf(text, size, "%s", f->place.file);
    }
    return text;
}

void ha_lint_add(struct ha_lint *lint, const char *path, const char *why, ...)
{
    struct ha_lint_finding *f = &lint->finding[lint->n];
    char text[512];
    va_list ap;

    if (lint->n == HA_MOST_FINDINGS) {
        return;
    }
    va_start(ap, why);
    vsnprintf(text, sizeof(text), why, ap);
    va_end(ap);
    *f = (struct ha_lint_finding){.rule = lint->rule,
                                  .place = place_of(lint->design, path),
                                  .why = sim_arena_strdup(lint->arena, text)};
    lint->n++;
}

void ha_lint_fix(struct ha_lint *lint, const char *setting, ...)
{
    struct ha_lint_finding *f = &lint->finding[lint->n - 1];
    char text[512];
    va_list ap;

    if (f->n_fixes < HA_MOST_FIXES) {
        va_start(ap, setting);
        vsnprintf(text, sizeof(text), setting, ap);
        va_end(ap);
        f->fix[f->n_fixes++] = sim_arena_strdup(lint->arena, text);
    }
}

void ha_lint_risk(struct ha_lint *lint, const char *setting, const char *words)
{
    struct ha_lint_finding *f = &lint->finding[lint->n - 1];

    f->risk = sim_arena_strdup(lint->arena, setting);
    f->risk_words = sim_arena_strdup(lint->arena, words);
}

/* Is the id in a list with commas? */
static bool is_listed(const char *rules, const char *id)
{
    const size_t length = strlen(id);

    while (rules != NULL) {
        if (strncmp(rules, id, length) == 0 && strchr(",", rules[length]) != NULL) {
            return true;
        }
        rules = strchr(rules, ',');
        rules = rules != NULL ? rules + 1 : NULL;
    }
    return false;
}

void ha_lint_run(struct ha_lint *lint, const struct ha_design *design,
                 struct sim_arena *arena, const char *rules)
{
    *lint = (struct ha_lint){.design = design, .arena = arena};
    if (design->workload[0]->keys.root == NULL) {
        return; /* no pods of the chart: the fixes would have nothing to change */
    }
    for (int i = 0; i < HA_N_LINT_RULES; i++) {
        lint->rule = &ha_lint_rules[i];
        if (rules == NULL || is_listed(rules, lint->rule->id)) {
            lint->rule->find(lint);
        }
    }
}

int ha_lint_check_ids(const char *rules, struct sim_err *err)
{
    char id[64];

    while (rules != NULL && *rules != '\0') {
        const size_t length = strcspn(rules, ",");
        struct ha_suggest near;
        bool is_known = false;

        snprintf(id, sizeof(id), "%.*s", (int)length, rules);
        ha_suggest_init(&near, id);
        for (int i = 0; i < HA_N_LINT_RULES; i++) {
            is_known = is_known || strcmp(ha_lint_rules[i].id, id) == 0;
            ha_suggest_offer(&near, ha_lint_rules[i].id);
        }
        if (!is_known) {
            sim_err_set(err, SIM_ERR_USAGE, "unknown lint rule \"%s\"", id);
            ha_suggest_hint(err, &near, "nines explain findings");
            return -(int)SIM_ERR_USAGE;
        }
        rules += length + (rules[length] == ',');
    }
    return 0;
}

/* ---- pods ---- */

struct ha_lint_pods ha_lint_pods_of(const struct ha_design *design, int which)
{
    const struct ha_vcluster *vc = &design->vcluster;
    const struct ha_workload *const all[HA_N_LINT_PODS] = {vc->cp, vc->etcd,
                                                           vc->coredns};
    const struct ha_workload *w = all[which];
    const bool has_label = w->selector != NULL && w->selector->n > 0;

    return (struct ha_lint_pods){
        .workload = w,
        .path = w->keys.root,
        .scheduling = w->keys.scheduling,
        .title = w->title,
        .label = has_label ? w->selector->entry[0].key : "app",
        .value = has_label ? ha_yaml_text(w->selector->entry[0].value, "") : w->name};
}

const struct ha_program *ha_lint_quorum(const struct ha_design *design, uint32_t *spare)
{
    for (uint32_t i = 0; i < design->n_programs; i++) {
        const struct ha_program *program = &design->program[i];

        if (ha_program_is_quorum(program)) {
            *spare = program->workload->replicas - ha_behaviour_quorum.needed(program);
            return program;
        }
    }
    return NULL;
}

bool ha_lint_members(const struct ha_design *design, struct ha_lint_pods *pods)
{
    const struct ha_store *store = design->vcluster.store;

    *pods = ha_lint_pods_of(design, store->has_pods ? HA_LINT_ETCD : HA_LINT_CP);
    return store->is_raft;
}

static void visit_list(struct ha_lint *lint, const struct ha_lint_pods *pods,
                       const char *list, const char *inner, const char *what,
                       ha_lint_visitor *visit)
{
    char path[256];
    const struct ha_yaml *items;

    snprintf(path, sizeof(path), "%s.%s", pods->scheduling, list);
    items = ha_yaml_at(lint->design->user_values, path);
    for (uint32_t i = 0; items != NULL && items->kind == HA_YAML_LIST && i < items->n;
         i++) {
        const struct ha_yaml *item = items->item[i];

        snprintf(path, sizeof(path), "%s.%s[%u]%s", pods->scheduling, list, i, inner);
        visit(lint, pods, *inner == '\0' ? item : ha_yaml_get(item, inner + 1), path,
              what);
    }
}

void ha_lint_each_rule(struct ha_lint *lint, ha_lint_visitor *visit)
{
    for (int i = 0; i < HA_N_LINT_PODS; i++) {
        const struct ha_lint_pods pods = ha_lint_pods_of(lint->design, i);

        if (pods.workload->replicas == 0) {
            continue;
        }
        visit_list(lint, &pods, "topologySpreadConstraints", "", "spread constraint",
                   visit);
        visit_list(lint, &pods,
                   "affinity.podAntiAffinity."
                   "requiredDuringSchedulingIgnoredDuringExecution",
                   "", "anti-affinity rule", visit);
        visit_list(lint, &pods,
                   "affinity.podAntiAffinity."
                   "preferredDuringSchedulingIgnoredDuringExecution",
                   ".podAffinityTerm", "anti-affinity rule", visit);
    }
}
