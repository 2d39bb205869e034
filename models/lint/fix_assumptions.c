/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Decides which lines of a patch get a comment for the reviewer, because they rest on
 * something that the files do not show. There are two such things:
 *
 *   - No manifest says that a program can run twice. The reader withholds a second pod
 *     where it sees a sign against it (app_state.c), but no list of signs is complete.
 *   - A values file does not name its chart's version, and an older chart refuses a key
 *     that it does not know.
 *
 * A fix is judged by its settings, so a setting that the user types gets the comment
 * too.
 */
#include "models/lint/fix_assumptions.h"

#include <stdlib.h>

#include "models/design/object_keys.h"
#include "models/lint/misplaced_volumes.h"
#include "models/readers/chart/chart_version.h"
#include "models/readers/chart/table.h"

/* The comment for a setting that takes an application from one pod to several. */
static const char *of_scaling(struct sim_arena *arena, const struct ha_design *design,
                              const char *setting)
{
    for (uint32_t i = 0; design->reading != NULL && i < design->n_workloads; i++) {
        const struct ha_workload *w = design->workload[i];
        const char *rest = ha_setting_below(setting, w->keys.replicas);

        if (rest != NULL && *rest == '=' && strtol(rest + 1, NULL, 10) > 1 &&
            w->replicas == 1) {
            return sim_arena_printf(arena,
                                    "This assumes that several pods of %s can run side "
                                    "by side, without doing a job twice or splitting "
                                    "its state.",
                                    w->title);
        }
    }
    return NULL;
}

/* The comment for a setting that adds a key which older charts lack. A version without
 * its patch number is an assumed one, or the upper end of a range. */
static const char *of_chart(struct sim_arena *arena, const struct ha_design *design,
                            const char *setting)
{
    if (design->chart_version % 100 != HA_CHART_LAST_PATCH || design->has_old_layout) {
        return NULL;
    }
    const struct ha_set_path path = ha_set_path_of(arena, setting);
    const struct ha_chart_key *key = ha_chart_of(HA_CHART_OLDEST).root;
    const struct ha_yaml *written = design->user_values;
    int known = HA_CHART_OLDEST; /* the user's own keys need this release */

    for (uint32_t i = 0; i < path.n && key != NULL; i++) {
        key = ha_chart_below(key, path.step[i].text);
        written = ha_yaml_get(written, path.step[i].text);
        if (key != NULL && key->first > known && written == NULL) {
            return sim_arena_printf(arena,
                                    "%s needs vCluster chart 0.%d or later; older "
                                    "charts refuse this key.",
                                    key->name, key->first);
        }
        known = key != NULL ? key->first : known;
    }
    return NULL;
}

void ha_fix_name_assumption(struct sim_arena *arena, const struct ha_design *design,
                            struct ha_lint_finding *f)
{
    for (uint32_t k = 0; k < f->n_fixes && f->assumption == NULL; k++) {
        f->assumption = ha_is_object_key(f->fix[k])
                            ? of_scaling(arena, design, f->fix[k])
                            : of_chart(arena, design, f->fix[k]);
        f->assumption_at = k;
    }
}
