/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The fix sets the label by which the chart selects its pods, and removes labels
 * that they do not have. */
#include <stdio.h>
#include <string.h>

#include "models/readers/chart/label_checks.h"
#include "models/lint/lint.h"

/* The key as a part of a path, where dots separate keys. */
static const char *escaped(struct sim_arena *arena, const char *key)
{
    char *out = sim_arena_alloc(arena, 2 * strlen(key) + 1);
    char *at = out;

    for (; *key != '\0'; key++) {
        if (strchr(".[]=,\\", *key) != NULL) {
            *at++ = '\\';
        }
        *at++ = *key;
    }
    return out;
}

static void check(struct ha_lint *lint, const struct ha_lint_pods *pods,
                  const struct ha_yaml *item, const char *path, const char *what)
{
    const struct ha_yaml *selector = ha_yaml_get(item, "labelSelector");
    const struct ha_yaml *labels = ha_yaml_get(selector, "matchLabels");
    const struct ha_yaml *own =
        ha_yaml_at(pods->workload->pod_template, "metadata.labels");
    char at[320];

    if (ha_yaml_is_null(selector) || !ha_labels_is_unused(lint->design, item)) {
        return;
    }
    snprintf(at, sizeof(at), "%s.labelSelector.matchLabels", path);
    ha_lint_add(lint, at,
                "this %s of %s has no effect: no pod has the labels of its "
                "labelSelector",
                what, pods->title);
    ha_lint_fix(lint, "%s.%s=%s", at, pods->label, pods->value);
    for (uint32_t i = 0; i < labels->n; i++) {
        const char *key = labels->entry[i].key;
        const char *value = ha_yaml_text(labels->entry[i].value, "");

        if (strcmp(key, pods->label) != 0 &&
            strcmp(ha_yaml_text(ha_yaml_get(own, key), ""), value) != 0) {
            ha_lint_fix(lint, "%s.%s=null", at, escaped(lint->arena, key));
        }
    }
}

void ha_lint_wrong_selector(struct ha_lint *lint)
{
    ha_lint_each_rule(lint, check);
}
