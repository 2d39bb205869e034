/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/analysis/lint_fixes.h"

#include "models/lint/ignore.h"
#include "models/text/input_faults.h"
#include "models/readers/load.h"

#define MOST_ROUNDS 4
#define REPLICAS    "statefulSet.highAvailability.replicas=%d"

/* --replicas is applied last, so it would undo a fix. Writes it as up to two settings,
 * and returns their number. */
static uint32_t spell_replicas(const struct ha_lint *lint, int replicas,
                               const char **set)
{
    set[0] = sim_arena_printf(lint->arena, "controlPlane." REPLICAS, replicas);
    if (!lint->design->vcluster.store->has_pods) {
        return 1;
    }
    set[1] = sim_arena_printf(
        lint->arena, "controlPlane.backingStore.etcd.deploy." REPLICAS, replicas);
    return 2;
}

struct ha_design_request ha_lint_fixed(const struct ha_lint *lint,
                                       const struct ha_design_request *request,
                                       const struct ha_lint_finding *left)
{
    struct ha_design_request fixed = *request;
    const char **set = sim_arena_calloc(
        lint->arena, request->n_sets + lint->n * HA_MOST_FIXES + 3, sizeof(*set));

    fixed.original = lint->design;
    fixed.is_variant = true;
    fixed.n_sets = 0;
    fixed.set = set;
    for (uint32_t i = 0; i < request->n_sets; i++) {
        set[fixed.n_sets++] = request->set[i];
    }
    if (request->replicas > 0 && !lint->design->vcluster.is_standalone) {
        fixed.n_sets += spell_replicas(lint, request->replicas, set + fixed.n_sets);
        fixed.replicas = 0;
    }
    for (uint32_t i = 0; i < lint->n; i++) {
        const struct ha_lint_finding *f = &lint->finding[i];

        for (uint32_t k = 0; k < f->n_fixes && f != left && f->ignored == NULL; k++) {
            set[fixed.n_sets++] = f->fix[k];
        }
    }
    if (left != NULL && left->risk != NULL) {
        set[fixed.n_sets++] = left->risk;
    }
    return fixed;
}

/* Appends the findings of the fixed design. They have no place in a file of the user:
 * that of the first finding stands for it. */
static uint32_t append(struct ha_lint *lint, const struct ha_lint *later)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < later->n && lint->n < HA_MOST_FINDINGS; i++) {
        if (later->finding[i].ignored == NULL) {
            lint->finding[lint->n] = later->finding[i];
            lint->finding[lint->n++].place = lint->finding[0].place;
            n++;
        }
    }
    return n;
}

void ha_lint_follow(struct ha_lint *lint, const struct ha_design_request *request,
                    const char *rules, const char *config)
{
    uint32_t n_new = lint->n;

    for (int round = 0; round < MOST_ROUNDS && n_new > 0; round++) {
        const struct ha_design_request fixed = ha_lint_fixed(lint, request, NULL);
        ha_fault_listener *listener = ha_fault_listen(NULL);
        struct ha_design design;
        struct ha_lint later;
        struct sim_err err;
        const int rc = ha_design_load(&fixed, &design, &err);

        ha_fault_listen(listener);
        if (rc != 0) {
            return;
        }
        ha_lint_run(&later, &design, lint->arena, rules);
        n_new = config != NULL && ha_lint_ignore(&later, config, &err) != 0
                    ? 0
                    : append(lint, &later);
        ha_design_release(&design);
    }
}
