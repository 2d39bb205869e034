/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Turns what an object says about a Helm release into sources of values. */
#include "models/readers/wrappers/wrapper.h"

#include <string.h>

#include "models/readers/value_sources.h"
#include "models/readers/wrappers/variables.h"
#include "models/text/yaml_embedded.h"

struct ha_wrapper ha_wrapper_open(struct ha_layers *layers, const struct ha_yaml *doc,
                                  const char *path, struct sim_err *err)
{
    return (struct ha_wrapper){.layers = layers,
                               .object = ha_fill_defaults(layers->arena, doc),
                               .path = path,
                               .err = err};
}

const char *ha_wrapper_text(const struct ha_yaml *node, const char *path)
{
    const char *text = ha_yaml_text(ha_yaml_at(node, path), "");

    return text[0] != '\0' ? text : NULL;
}

const char *ha_wrapper_name(const struct ha_wrapper *w)
{
    return ha_yaml_text(ha_yaml_at(w->object, "metadata.name"), "vcluster");
}

uint32_t ha_wrapper_count(const struct ha_yaml *list)
{
    return list != NULL && list->kind == HA_YAML_LIST ? list->n : 0;
}

/* The name of a vCluster chart, or NULL. Before 0.20 each distribution had a chart. */
static const char *known_chart(const char *chart)
{
    static const char *const names[] = {"vcluster", "vcluster-k8s", "vcluster-k0s",
                                        "vcluster-eks"};
    const char *slash = chart != NULL ? strrchr(chart, '/') : NULL;
    const char *base = slash != NULL ? slash + 1 : chart;

    for (size_t i = 0; base != NULL && i < sizeof(names) / sizeof(names[0]); i++) {
        if (strcmp(base, names[i]) == 0) {
            return names[i];
        }
    }
    return NULL;
}

bool ha_is_vcluster_chart(const char *chart)
{
    return known_chart(chart) != NULL;
}

static void set_version(struct ha_layers *l, const struct ha_release *release)
{
    const char *chart = known_chart(release->chart);
    const char *version = ha_yaml_text(release->version, "");
    struct ha_yaml *label;

    if (version[0] == '\0' || ha_has_variable(version)) {
        return;
    }
    label = ha_yaml_merge(l->arena, NULL, release->version);
    if (chart != NULL && strcmp(chart, "vcluster") != 0) {
        ha_yaml_set_text(l->arena, label,
                         sim_arena_printf(l->arena, "%s-%s", chart, version));
    }
    l->chart_version = label;
}

bool ha_wrapper_begin(struct ha_wrapper *w, struct ha_release release)
{
    struct ha_layers *l = w->layers;
    const char *name = ha_wrapper_name(w);

    if (w->code != 0 || !ha_layers_offer(l, w->object, name)) {
        return false;
    }
    if (!ha_has_variable(name)) {
        l->object_name = name;
    }
    if (release.name != NULL && !ha_has_variable(release.name)) {
        l->release = release.name;
    }
    set_version(l, &release);
    /* An object without values installs the defaults of the chart. */
    ha_sources_add(l, (struct ha_source){.kind = HA_SOURCE_INLINE,
                                         .node = ha_yaml_new_map(l->arena),
                                         .path = w->path});
    return true;
}

void ha_wrapper_skip(struct ha_wrapper *w, const char *does, const char *what)
{
    struct ha_layers *l = w->layers;

    if (l->skipped == NULL) {
        l->skipped = w->object;
        l->why_skipped = sim_arena_printf(
            l->arena, "the %.40s %.60s %s %.200s",
            ha_yaml_text(ha_yaml_get(w->object, "kind"), "object"), ha_wrapper_name(w),
            does, what != NULL ? what : "that it does not name");
    }
}

void ha_wrapper_elsewhere(struct ha_wrapper *w, const struct ha_yaml *place,
                          const char *kind, const char *name)
{
    const char *what = sim_arena_printf(w->layers->arena, "the %s %.200s", kind, name);

    ha_sources_add(w->layers, (struct ha_source){.kind = HA_SOURCE_ELSEWHERE,
                                                 .node = place,
                                                 .path = w->path,
                                                 .what = what});
}

const struct ha_yaml *ha_wrapper_parse(struct ha_wrapper *w, const struct ha_yaml *node)
{
    const struct ha_yaml *tree = NULL;

    if (w->code != 0 || ha_yaml_is_null(node)) {
        return NULL;
    }
    if (w->is_template && node->kind == HA_YAML_SCALAR &&
        strstr(node->written, "{{") != NULL) {
        w->code = ha_yaml_error(w->err, node,
                                "these values are a template with a loop or a "
                                "definition, which nines does not evaluate");
        sim_err_hint(w->err, "give the values of an installed release: helm get values "
                             "NAME -n NAMESPACE -o yaml | nines run -f -");
        return NULL;
    }
    w->code = ha_yaml_parse_embedded(w->layers->arena, node, &tree, w->err);
    return w->code == 0 ? tree : NULL;
}

void ha_wrapper_add(struct ha_wrapper *w, const struct ha_yaml *node)
{
    struct sim_arena *arena = w->layers->arena;
    const struct ha_yaml *tree = ha_wrapper_parse(w, node);

    if (tree != NULL && tree->kind == HA_YAML_SCALAR && ha_has_variable(tree->text)) {
        ha_wrapper_elsewhere(w, node, "content of the variable", tree->text);
    } else if (tree != NULL) {
        ha_sources_add(w->layers,
                       (struct ha_source){.kind = HA_SOURCE_INLINE,
                                          .node = ha_drop_unfilled(arena, tree),
                                          .path = w->path});
    }
}

static void set_in(struct ha_wrapper *w, struct ha_layers *own, const char *path,
                   const struct ha_yaml *value)
{
    if (w->code == 0 && path != NULL && value != NULL &&
        value->kind == HA_YAML_SCALAR) {
        w->code = ha_layers_set_at(own, path, value, w->err);
    }
}

/* Layers in which parameters are set apart from all other values. */
static struct ha_layers own_layers(const struct ha_wrapper *w)
{
    struct ha_layers own;

    ha_layers_init(&own, w->layers->arena, &w->layers->chart);
    return own;
}

void ha_wrapper_set(struct ha_wrapper *w, const char *path, const struct ha_yaml *value)
{
    struct ha_layers own = own_layers(w);

    set_in(w, &own, path, value);
    ha_wrapper_add(w, own.values);
}

void ha_wrapper_set_all(struct ha_wrapper *w, const struct ha_yaml *list)
{
    struct ha_layers own = own_layers(w);

    for (uint32_t i = 0; i < ha_wrapper_count(list); i++) {
        set_in(w, &own, ha_wrapper_text(list->item[i], "name"),
               ha_yaml_get(list->item[i], "value"));
    }
    ha_wrapper_add(w, own.values);
}

void ha_wrapper_add_from(struct ha_wrapper *w, const struct ha_yaml *reference,
                         const char *kind, const char *key)
{
    struct sim_arena *arena = w->layers->arena;
    const char *name = ha_yaml_text(ha_yaml_get(reference, "name"), "");
    const struct ha_yaml *object = ha_layers_find(w->layers, w->object, kind, name);
    const struct ha_yaml *text = ha_config_data(arena, object, key);

    if (text != NULL) {
        ha_wrapper_add(w, ha_fill_defaults(arena, text));
    } else {
        ha_wrapper_elsewhere(w, reference, kind, name);
    }
}
