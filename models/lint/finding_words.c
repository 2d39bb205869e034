/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The short forms of a finding. Most of their words are in rules.def. */
#include "models/lint/finding_words.h"
#include "models/design/outside/recovery_setting.h"
#include "models/text/source_line.h"
#include "models/text/file.h"

#include <string.h>

const char *ha_step_name(struct sim_arena *arena, const char *pattern,
                         const char *title)
{
    const int n = (int)strcspn(pattern, "@");

    return pattern[n] == '\0' ? sim_arena_strdup(arena, pattern)
                              : sim_arena_printf(arena, "%.*s%s%s", n, pattern, title,
                                                 pattern + n + 1);
}

const char *ha_weakness_words(struct sim_arena *arena, const struct ha_design *design,
                              const struct ha_lint_finding *f)
{
    const struct ha_workload *w = design->workload[f->workload];
    const char *words = f->rule->weakness;

    if (f->rule == &ha_lint_rules[HA_LINT_even_members] && w->replicas == 2) {
        return ha_step_name(arena,
                            ha_design_is_fenced(design)
                                ? "@ stops until one member has fenced the other"
                                : "@ has two members, and needs both",
                            w->title);
    }
    if (f->rule == &ha_lint_rules[HA_LINT_uncounted_members] &&
        w->etcd_form == HA_ETCD_STANDALONE) {
        return ha_step_name(arena, "@'s pods do not form a cluster", w->title);
    }
    if (f->rule == &ha_lint_rules[HA_LINT_single_replica] && w->node != NULL) {
        return ha_step_name(arena, "@ has one node", w->title);
    }
    return words != NULL ? ha_step_name(arena, words, w->title) : f->rule->title;
}

const char *ha_cure_words(struct sim_arena *arena, const struct ha_design *design,
                          const struct ha_lint_finding *f)
{
    return ha_step_name(arena, f->cure != NULL ? f->cure : f->rule->cure,
                        design->workload[f->workload]->title);
}

const char *ha_line_words(struct sim_arena *arena, struct ha_origin place)
{
    if (place.line <= 0 || ha_source_is_flags(place.file)) {
        return "";
    }

    return sim_arena_printf(arena, " (%s:%d)", ha_base_name(place.file), place.line);
}
