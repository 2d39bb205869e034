/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Designs with the fixes of lint. */
#ifndef HA_LINT_FIXES_H
#define HA_LINT_FIXES_H

#include "models/lint/lint.h"
#include "models/variants/variant.h"

#define HA_ALL_FIXES "all fixes" /* the name of the variant that leaves none out */

/* The variant with the fixes of all findings (ha_lint_is_applied). `left` (may be NULL)
 * is left in, with its risk (ha_lint_risk). The settings live in the arena of lint. */
struct ha_variant ha_lint_fixed(const struct ha_lint *lint,
                                const struct ha_design_request *request,
                                const struct ha_lint_finding *left);

/* The variant with all fixes, on the host that the fix of `f` describes. */
struct ha_variant ha_lint_fixed_host(const struct ha_lint *lint,
                                     const struct ha_design_request *request,
                                     const struct ha_lint_finding *f);

/* Adds the mistakes of the fixed design: three replicas instead of one need a rule that
 * spreads them. `rules` is as for ha_lint_run, and `config` as for ha_lint_ignore or
 * NULL. */
void ha_lint_follow(struct ha_lint *lint, const struct ha_design_request *request,
                    const char *rules, const char *config);

/* A fix may need more than the quota allows: some pods would never be created. Raises
 * the quota in each fix that takes more of it. Where the quota is large enough, the
 * finding says what its fix takes from the tenants. */
void ha_lint_fit_quota(struct ha_lint *lint, const struct ha_design_request *request);

/* The free fixes of a variant. */
struct ha_free_fixes {
    uint32_t n;
    const char **rule; /* their ids */
};

/* Is the fix of this rule among them? */
bool ha_free_fixes_have(const struct ha_free_fixes *fixes,
                        const struct ha_lint_rule *rule);

/* Adds the fixes of lint that cost nothing to the settings of a variant. `design` is
 * its design, and is replaced by the fixed one. A fix is left out when it changes one
 * of the variant's own settings, a number of replicas, or machines. */
struct ha_free_fixes ha_variant_fix(struct ha_variant *variant, struct sim_arena *arena,
                                    struct ha_design *design);

#endif
