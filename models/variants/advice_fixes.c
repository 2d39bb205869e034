/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The mistakes of the advised design, each with its price and its diff. */
#include <stdlib.h>
#include <string.h>

#include "models/lint/patch.h"
#include "models/variants/advice_steps.h"

/* The diff that corrects only this finding; NULL when there is none. */
static const char *diff_of(struct ha_advice *a, const struct ha_target *target,
                           const struct ha_lint_finding *finding)
{
    const struct ha_lint one = {
        .design = &target->design, .arena = &a->arena, .n = 1, .finding = {*finding}};
    struct ha_patch_options options = {.reveals = false};
    struct sim_err ignored;
    char *text = NULL;
    size_t length = 0;
    FILE *memory = open_memstream(&text, &length);

    if (memory == NULL) {
        return NULL;
    }
    const int rc = ha_lint_write_patch(memory, &one, target->request.n_files,
                                       target->request.file, &options, &ignored);

    fclose(memory);
    const char *diff = rc == 0 && length > 0 ? sim_arena_strdup(&a->arena, text) : NULL;

    free(text);
    return diff;
}

static bool is_side_note(const struct ha_advice *a, const struct ha_lint_finding *f)
{
    return (f->rule->severity == HA_SEVERITY_NOTE ||
            a->row[a->today].finding.target->design.judged != NULL) &&
           strcmp(f->service, ha_focus(&a->row[a->today].finding)->name) != 0;
}

/* Notes about other services, and in an application all findings about them, come last,
 * so the order does not depend on whether they have prices. */
static bool is_before(const struct ha_advice *a, const struct ha_lint_finding *x,
                      const struct ha_lint_finding *y)
{
    return is_side_note(a, x) != is_side_note(a, y) ? is_side_note(a, y)
                                                    : ha_lint_is_before(x, y);
}

static void insert(struct ha_advice *a, struct ha_advice_fix fix)
{
    uint32_t at = a->n_fixes++;

    for (; at > 0 && is_before(a, fix.finding, a->fix[at - 1].finding); at--) {
        a->fix[at] = a->fix[at - 1];
    }
    a->fix[at] = fix;
}

int ha_advice_list_fixes(struct ha_advice *a, const struct ha_runner *runner,
                         struct ha_pricing how, struct sim_err *err)
{
    struct ha_target *target = a->row[a->today].variant->target;
    const struct ha_lint *lint = &target->lint;
    bool has_mistakes = false;
    int rc = 0;

    for (uint32_t i = 0; i < lint->n; i++) {
        has_mistakes |=
            lint->finding[i].ignored == NULL &&
            (how.has_notes || lint->finding[i].rule->severity > HA_SEVERITY_NOTE);
    }
    if (runner != NULL && has_mistakes && !sim_study_is_interrupted(&runner->study)) {
        rc = ha_lint_prices_add(target, runner, how, err);
    }
    for (const struct ha_lint_finding *f = lint->finding; f < lint->finding + lint->n;
         f++) {
        if (f->ignored == NULL) {
            insert(a, (struct ha_advice_fix){f, ha_free_fixes_have(&a->fixes, f->rule),
                                             diff_of(a, target, f)});
        }
    }
    return rc;
}
