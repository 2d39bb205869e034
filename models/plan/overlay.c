/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The change that a design needs, as an overlay: a file for another -f, for nines and
 * for `vcluster create`. It is the difference between the merged values of the user's
 * files and those of the design, so it also has what --set changed. Maps keep only
 * changed keys, lists are written as a whole, and null removes a key, as Helm merges.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "models/readers/layers.h"
#include "models/plan/plan_internal.h"
#include "models/text/shown_values.h"
#include "models/text/yaml_write.h"

static bool is_equal(const struct ha_yaml *a, const struct ha_yaml *b)
{
    if (a->kind != b->kind || a->n != b->n) {
        return false;
    }
    if (a->kind == HA_YAML_SCALAR) {
        return strcmp(a->text, b->text) == 0 && a->is_plain == b->is_plain;
    }
    for (uint32_t i = 0; i < a->n; i++) {
        const struct ha_yaml *other =
            a->kind == HA_YAML_LIST ? b->item[i] : ha_yaml_get(b, a->entry[i].key);
        const struct ha_yaml *own =
            a->kind == HA_YAML_LIST ? a->item[i] : a->entry[i].value;

        if (other == NULL || !is_equal(own, other)) {
            return false;
        }
    }
    return true;
}

/* What must be merged over `before` to get `after`; two maps. */
static struct ha_yaml *difference(struct sim_arena *arena, const struct ha_yaml *before,
                                  const struct ha_yaml *after)
{
    struct ha_yaml *out = ha_yaml_new_map(arena);

    for (uint32_t i = 0; i < after->n; i++) {
        const char *key = after->entry[i].key;
        struct ha_yaml *now = after->entry[i].value;
        const struct ha_yaml *old = ha_yaml_get(before, key);

        if (old != NULL && old->kind == HA_YAML_MAP && now->kind == HA_YAML_MAP) {
            struct ha_yaml *below = difference(arena, old, now);

            if (below->n > 0) {
                ha_yaml_set(arena, out, key, below);
            }
        } else if (old == NULL || !is_equal(old, now)) {
            ha_yaml_set(arena, out, key, now);
        }
    }
    for (uint32_t i = 0; i < before->n; i++) {
        const char *key = before->entry[i].key;

        if (ha_yaml_get(after, key) == NULL) {
            ha_yaml_set(arena, out, key, ha_yaml_new_scalar(arena, "null", true));
        }
    }
    return out;
}

/* Merges the user's files and these settings. */
static int merge(struct ha_plan *plan, const struct ha_chart *chart, uint32_t n_sets,
                 const char *const *set, struct ha_layers *layers, struct sim_err *err)
{
    int rc;

    ha_layers_init(layers, &plan->arena, chart);
    rc = ha_layers_read(layers, &plan->request, err);
    for (uint32_t i = 0; i < n_sets && rc == 0; i++) {
        rc = ha_layers_set(layers, set[i], err);
    }
    return rc;
}

/* Settings of the host, the catalogue or a kind: ControlPlane are no vCluster values.
 * A setting with a hidden value stays on the command line too, so that a password is
 * not copied to a file. Lists are written whole, so settings of their items stay
 * together. */
static bool is_for_overlay(const struct ha_layers *layers,
                           const struct ha_design_request *request, const char *setting)
{
    const size_t list = strcspn(setting, "[=");

    for (uint32_t i = 0; i < request->n_sets; i++) {
        const char *other = request->set[i];

        if (strncmp(other, setting, list + 1) == 0 &&
            strcmp(ha_shown_setting(layers->arena, other), other) != 0) {
            return false;
        }
    }
    return layers->control_plane == NULL && strncmp(setting, "host.", 5) != 0 &&
           strncmp(setting, "catalog.", 8) != 0;
}

static const char *text_of(struct sim_arena *arena, const struct ha_yaml *change)
{
    const char *kept = "";
    char *text = NULL;
    size_t length = 0;
    FILE *memory = change->n > 0 ? open_memstream(&text, &length) : NULL;

    if (memory != NULL) {
        ha_yaml_write(memory, change, false);
        fclose(memory);
        kept = sim_arena_strdup(arena, text);
        free(text);
    }
    return kept;
}

int ha_plan_overlay(struct ha_plan *plan, uint32_t design, struct ha_plan_overlay *out,
                    struct sim_err *err)
{
    const struct ha_plan_design *d = &plan->design[design];
    const struct ha_design_request request =
        ha_plan_request(plan, d->n_sets, d->set, &plan->arena);
    struct ha_layers before;
    struct ha_layers after;
    struct ha_chart chart;
    const char **set = sim_arena_calloc(&plan->arena, request.n_sets + 1, sizeof(*set));
    uint32_t n_sets = 0;
    int rc = ha_chart_read(&chart, err);

    rc = rc == 0 ? merge(plan, &chart, 0, NULL, &before, err) : rc;
    for (uint32_t i = 0; rc == 0 && i < request.n_sets; i++) {
        if (is_for_overlay(&before, &request, request.set[i])) {
            set[n_sets++] = request.set[i];
        }
    }
    rc = rc == 0 ? merge(plan, &chart, n_sets, set, &after, err) : rc;
    if (rc != 0) {
        return rc;
    }

    const struct ha_yaml *change =
        difference(&plan->arena, before.values, after.values);
    const char **rest =
        sim_arena_calloc(&plan->arena, request.n_sets + 1, sizeof(*out->rest));

    *out = (struct ha_plan_overlay){
        .yaml = text_of(&plan->arena, ha_shown_tree(&plan->arena, change, NULL)),
        .file = text_of(&plan->arena, change),
        .rest = rest};
    for (uint32_t i = 0; i < request.n_sets; i++) {
        if (!is_for_overlay(&after, &request, request.set[i])) {
            out->rest[out->n_rest++] = request.set[i];
        }
    }
    return 0;
}
