/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Orders and merges the sources of vCluster values. */
#include "models/readers/value_sources.h"

#include "models/text/input_faults.h"

void ha_sources_add(struct ha_layers *l, struct ha_source source)
{
    struct ha_source **slot = l->sources != NULL ? &l->last_source->next : &l->sources;

    l->last_source = *slot = sim_arena_alloc(l->arena, sizeof(source));
    **slot = source;
}

/* The link to the first source of a kind; it holds NULL if there is none. */
static struct ha_source **find(struct ha_source **slot, enum ha_source_kind kind)
{
    while (*slot != NULL && (*slot)->kind != kind) {
        slot = &(*slot)->next;
    }
    return slot;
}

bool ha_sources_have(const struct ha_layers *l, enum ha_source_kind kind)
{
    struct ha_source *first = l->sources;

    return *find(&first, kind) != NULL;
}

static int refuse_missing(struct ha_layers *l, const struct ha_source *missing,
                          struct sim_err *err)
{
    const char *names = missing->what;
    int code;

    for (const struct ha_source *s = missing->next; s != NULL; s = s->next) {
        if (s->kind == HA_SOURCE_ELSEWHERE) {
            names = sim_arena_printf(l->arena, "%s, then %s", names, s->what);
        }
    }
    code = ha_yaml_error(err, missing->node,
                         "these values are not in the input: %.600s", names);
    sim_err_hint(err, "add each as a file, in this order: -f values.yaml. It may hold "
                      "the values or the "
                      "object that is named, or {} if these values do not matter");
    return code;
}

/* The link to the first file that can fill a gap. */
static struct ha_source **find_file(struct ha_source **slot)
{
    while (*slot != NULL && (*slot)->kind != HA_SOURCE_FILE &&
           (*slot)->kind != HA_SOURCE_BLANK) {
        slot = &(*slot)->next;
    }
    return slot;
}

/* Moves a values file to each place where values from elsewhere belong. */
static int fill_gaps(struct ha_layers *l, struct sim_err *err)
{
    struct ha_source *gap;

    while ((gap = *find(&l->sources, HA_SOURCE_ELSEWHERE)) != NULL) {
        struct ha_source **link = find_file(&l->sources);
        const struct ha_source *file = *link;

        if (file == NULL) {
            return refuse_missing(l, gap, err);
        }
        *link = file->next;
        ha_layers_note_as(l, HA_ASSUMED, "%.200s is taken for %.200s", file->path,
                          gap->what);
        gap->kind = HA_SOURCE_INLINE;
        gap->node = file->node;
        gap->path = file->path;
    }
    for (struct ha_source **link = &l->sources;
         *(link = find(link, HA_SOURCE_BLANK)) != NULL;) {
        *link = (*link)->next;
    }
    return 0;
}

/* Rendered values are complete: they would hide all values before them. */
static int refuse_hidden(const struct ha_source *first,
                         const struct ha_source *rendered, struct sim_err *err)
{
    const int code = ha_yaml_error(
        err, rendered->node,
        "the control plane is given twice: by %s and by rendered manifests",
        first->path);

    sim_err_hint(err, "keep one of the two, or name the values after the manifests to "
                      "change these");
    return code;
}

static int merge_one(struct ha_layers *l, const struct ha_source *s,
                     struct sim_err *err)
{
    const struct ha_yaml *values = s->node;

    if (s->kind == HA_SOURCE_RENDERED) {
        return ha_layers_add_rendered_values(l, values, s->path, err);
    }
    if (s->kind == HA_SOURCE_CHANGE) {
        const int code = s->change(s, &values);

        if (code != 0 || values == NULL) {
            return code;
        }
    } else if (values->kind == HA_YAML_MAP) {
        ha_yaml_append(l->arena, l->blocks, ha_yaml_share_map(l->arena, values));
    }
    return ha_layers_add_values(l, values, s->path, err);
}

int ha_sources_merge(struct ha_layers *l, struct sim_err *err)
{
    const struct ha_source *rendered = *find(&l->sources, HA_SOURCE_RENDERED);
    int code = fill_gaps(l, err);

    if (code != 0) {
        return code;
    }
    if (rendered != NULL && rendered != l->sources) {
        return refuse_hidden(l->sources, rendered, err);
    }
    l->blocks = ha_yaml_new_list(l->arena);
    for (const struct ha_source *s = l->sources; s != NULL; s = s->next) {
        ha_fault_note(&code, merge_one(l, s, err), err);
    }
    return code;
}
