/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A spread constraint counts old and new pods together, and a Deployment deletes its
 * old pods without regard to it. So a roll-out can end with as many pods in one zone as
 * the replicas and the surge together had there (kubernetes issue 98215).
 *
 * That is a finding only if the loss of this zone then leaves too few pods. It is a
 * note if a node must also be drained for that.
 *
 * A synced pod cannot have matchLabelKeys. Without a surge, each new pod is placed
 * after an old one has gone, and so restores the spread.
 */
#include <string.h>

#include "models/design/pods/syncer.h"
#include "models/design/pods/workload_pods.h"
#include "models/design/services/reading_words.h"
#include "models/lint/guarantee.h"
#include "models/lint/lint_rollouts.h"
#include "models/lint/seating.h"

static uint32_t most_in_one(uint32_t n_pods, uint32_t n_domains)
{
    return (n_pods + n_domains - 1) / n_domains;
}

static void fix_surge(struct ha_lint *lint, const struct ha_lint_pods *pods)
{
    const char *rolling =
        HA_LINT_TEXT(lint, "%s.spec.strategy.%s", ha_lint_controller(lint, pods),
                     ha_lint_is_argo(lint, pods) ? "canary" : "rollingUpdate");

    if (ha_yaml_get(pods->workload->object, "nines") != NULL ||
        (ha_lint_is_argo(lint, pods) && ha_lint_written(lint, rolling) == NULL)) {
        return; /* An operator has no such key, and blue-green always surges. */
    }
    ha_lint_fix(lint, "%s.maxSurge=0", rolling);
    if (pods->workload->max_unavailable == 0) {
        ha_lint_fix(lint, "%s.maxUnavailable=1", rolling);
    }
    ha_lint_name_fix(lint, "roll out @ without surge pods");
}

/* Does the constraint count old and new pods together, while no other rule keeps them
 * apart? */
static bool may_be_skewed(const struct ha_lint *lint, const struct ha_lint_pods *pods,
                          const struct ha_yaml *item, const char *key)
{
    const struct ha_workload *w = pods->workload;
    const bool surges = !w->is_statefulset && w->max_surge > 0 && !pods->is_dns;
    const bool is_spread = ha_yaml_get(item, "whenUnsatisfiable") != NULL;
    const bool counts_by_revision =
        ha_workload_revision_key(w) != NULL &&
        ha_yaml_count(ha_yaml_get(item, "matchLabelKeys")) > 0;

    return surges && is_spread && !counts_by_revision && !ha_lint_is_apart(pods, key) &&
           !ha_seating_repels_more(lint->seating, w);
}

static void check_constraint(struct ha_lint *lint, const struct ha_lint_pods *pods,
                             const struct ha_yaml *item, const char *path,
                             const char *what)
{
    const struct ha_workload *w = pods->workload;
    const char *key = ha_yaml_text_at(item, "topologyKey");
    struct ha_level level;

    (void)what;
    if (!ha_level_of_key(&lint->design->host, key, &level) ||
        !may_be_skewed(lint, pods, item, key)) {
        return;
    }
    const bool is_node = level.kind == HA_LEVEL_NODE;
    const uint32_t n = ha_units_of(lint->seating, w, level).n;
    const uint32_t needed = ha_program_needs(ha_main_program(lint->design, w));

    if (n < 2) {
        return;
    }
    const uint32_t before = most_in_one(w->replicas, n);
    const uint32_t after = most_in_one(w->replicas + w->max_surge, n);
    const bool is_fatal = after + needed > w->replicas;
    const bool is_fatal_in_drain =
        after + needed == w->replicas &&
        (is_node || !ha_lint_is_spread(pods, HA_LINT_NODE_LABEL));

    if (after == before || before + needed > w->replicas ||
        !(is_fatal || is_fatal_in_drain)) {
        return;
    }
    ha_lint_add(
        lint, path,
        "this constraint counts old and new pods together: a rollout may leave "
        "%u of the %u pods of %s %s, whose failure %s takes the service down",
        after, w->replicas, pods->title,
        !is_node && is_fatal
            ? HA_LINT_TEXT(lint, "in one %s", ha_level_name(&lint->design->host, level))
            : "on one node",
        is_fatal ? "then" : "during a drain");
    lint->finding[lint->n - 1].is_note |= lint->n_dropped == 0 && !is_fatal;
    if (ha_syncer_bars_label_keys(lint->design, w)) {
        fix_surge(lint, pods);
    } else {
        ha_lint_fix_revisions(lint, pods, path);
        /* matchLabelKeys is valid only beside a selector, so the fix adds that too. */
        if (ha_lint_written(lint, HA_LINT_TEXT(lint, "%s.labelSelector", path)) ==
            NULL) {
            ha_lint_name_fix(lint,
                             "add a labelSelector and matchLabelKeys to @'s spread "
                             "constraint");
        }
    }
}

void ha_lint_rollout_skew(struct ha_lint *lint)
{
    ha_lint_each_rule(lint, check_constraint);
}
