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
#include "models/readers/chart_choice.h"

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

void ha_fix_name_assumption(struct sim_arena *arena, const struct ha_design *design,
                            struct ha_lint_finding *f)
{
    for (uint32_t k = 0; k < f->n_fixes && f->assumption == NULL; k++) {
        f->assumption = ha_is_object_key(f->fix[k])
                            ? of_scaling(arena, design, f->fix[k])
                            : ha_chart_new_key_words(arena, design, f->fix[k]);
        f->assumption_at = k;
    }
}
