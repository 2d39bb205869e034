/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The worst placement that the hard rules of a workload allow.
 *
 * guarantee.c says how many pods may share a domain: a zone, a node or a rack.
 * Three things make a constraint weaker than it looks:
 *
 *   - a maxSkew above 1;
 *   - a selector that also counts another workload. Three API pods and three members
 *     of etcd are balanced even if two members share a zone;
 *   - domains without a node. The scheduler does not count them, so no pod waits, and
 *     the autoscaler adds no node. minDomains makes it count them.
 *
 * Source: Kubernetes documentation, "Pod Topology Spread Constraints".
 */
#include "models/lint/worst_placement.h"

#include <math.h>
#include <string.h>

#include "models/design/rates/domain_rates.h"
#include "models/host/domains.h"
#include "models/specs/old_labels.h"
#include "models/design/pods/workload_pods.h"
#include "models/design/pods/label_checks.h"
#include "models/lint/fix_risks.h"
#include "models/lint/misplaced_volumes.h"
#include "models/lint/seating.h"
#include "models/lint/zone_limit.h"
#include "sim/check.h"

static uint32_t least(uint32_t a, uint32_t b)
{
    return a < b ? a : b;
}

static bool is_zone(const char *key)
{
    return strcmp(key, HA_LINT_ZONE_LABEL) == 0;
}

static struct ha_level level_of(const char *key)
{
    return is_zone(key) ? ha_zone_level : ha_node_level;
}

static struct ha_units domains_of(const struct ha_lint_pods *pods, const char *key)
{
    return ha_units_of(pods->lint->seating, pods->workload, level_of(key));
}

static const struct ha_kube_pod *pod_of(const struct ha_lint_pods *pods)
{
    return ha_seating_pod(pods->lint->seating, pods->workload);
}

bool ha_lint_miscounts(const struct ha_lint_pods *pods, uint32_t at)
{
    if (at >= pod_of(pods)->n_spreads) {
        return false;
    }
    const struct ha_yaml *written = ha_yaml_get(pods->spec, HA_LINT_SPREAD)->item[at];

    return ha_yaml_get(written, "labelSelector") != NULL &&
           !ha_spread_counts_own(pods, &pod_of(pods)->spread[at]) &&
           !ha_labels_is_unused(pods->lint->arena, pods->lint->design, written);
}

uint32_t ha_lint_crowding(const struct ha_lint_pods *pods, const char *key)
{
    const struct ha_workload *w = pods->workload;
    const struct ha_level level = level_of(key);

    if (w->replicas < 2 || w->node != NULL) {
        return 0;
    }
    const struct ha_units units = ha_units_of(pods->lint->seating, w, level);

    if (units.n == 0) {
        return 0;
    }
    const uint32_t even =
        units.has_safe_node ? 0 : (w->replicas + units.n - 1) / units.n;
    const uint32_t most = ha_most_together(pods, level, w->replicas);

    return most > even ? most : 0;
}

bool ha_lint_cares_for_domain(const struct ha_lint_pods *pods, uint32_t d)
{
    const struct ha_host *host = &pods->lint->design->host;
    const struct ha_domain *domain = &host->domain[d];

    return !isinf(domain->mtbf_s) && ha_domain_takes(host, domain, pods->workload);
}

struct ha_lint_share ha_lint_share_at_most(const struct ha_lint_pods *pods,
                                           const char *key)
{
    const uint32_t n = pods->workload->most_replicas;
    const uint32_t n_domains = domains_of(pods, key).n_now;

    if (n_domains < 2) {
        return (struct ha_lint_share){0, n_domains};
    }
    const uint32_t most = ha_most_together(pods, level_of(key), n);
    const uint32_t even = (n + n_domains - 1) / n_domains;
    const bool has_rule = most < n && ha_lint_is_spread(pods, key);

    return (struct ha_lint_share){has_rule ? most : least(most, even), n_domains};
}

bool ha_lint_is_crowded(const struct ha_lint_pods *pods, const char *key)
{
    const struct ha_lint *lint = pods->lint;

    /* Workloads that vote together may be at risk although none is by itself. Luck
     * with one node is also luck during a drain. */
    for (uint32_t s = 0; s < lint->design->n_services; s++) {
        if ((is_zone(key) ? lint->lucky : lint->lucky_drain)[s] == pods->workload) {
            return true;
        }
    }
    return ha_lint_crowding(pods, key) > ha_lint_spare_pods(pods);
}

uint32_t ha_lint_enough_domains(const struct ha_lint_pods *pods)
{
    const uint32_t spare = ha_lint_spare_pods(pods);

    return spare > 0 ? (pods->workload->replicas + spare - 1) / spare : 0;
}

bool ha_lint_needs_nodes_for_drain(const struct ha_lint_pods *pods)
{
    return ha_lint_spare_pods(pods) == 2;
}

/* A constraint does not count a domain while its only node is being replaced. Returns
 * true if each pod needs a domain of its own, and could then join another pod. */
static bool may_lose_domain(const struct ha_lint_pods *pods, const char *key)
{
    const struct ha_lint *lint = pods->lint;
    const struct ha_workload *w = pods->workload;
    const struct ha_seats seats = ha_seating_count(lint->seating, w, false);
    const uint32_t n = domains_of(pods, key).n_now;
    const bool needs_own = ha_lint_enough_domains(pods) == n ||
                           (!is_zone(key) && ha_lint_needs_nodes_for_drain(pods));

    if (w->replicas != n || w->most_replicas > n || !needs_own ||
        ha_lint_assumes_nodes(lint) ||
        ha_seating_is_apart(lint->seating, w, is_zone(key) ? key : NULL)) {
        return false;
    }
    if (is_zone(key)) {
        return seats.n_even < 2 * n && !ha_volumes_surely_hold(lint->design, w, false);
    }
    return !ha_volumes_surely_hold(lint->design, w, seats.n_most > 1);
}

uint32_t ha_lint_min_domains(const struct ha_lint_pods *pods, const char *key)
{
    const struct ha_units domains = domains_of(pods, key);
    const uint32_t enough = least(ha_lint_enough_domains(pods), domains.n);

    if (may_lose_domain(pods, key)) {
        return domains.n_now;
    }
    return enough > domains.n_now ? enough : 0;
}

/* Below minDomains, the scheduler allows only one pod in each domain. If a drained node
 * has several, the first stays Pending and a PodDisruptionBudget holds the rest, so the
 * drain never ends. A drain takes a zone away only with its last node, and never from a
 * StatefulSet, whose constraint counts cordoned nodes too. */
void ha_lint_fix_min_domains(struct ha_lint *lint, const struct ha_lint_pods *pods,
                             const char *key, const char *path, uint32_t n_wanted)
{
    const struct ha_workload *w = pods->workload;
    const uint32_t n = domains_of(pods, key).n;
    const bool keeps_zones =
        is_zone(key) && (w->is_statefulset ||
                         ha_seating_count(lint->seating, w, false).n_even >= 2 * n);

    SIM_CHECK(n_wanted <= n);
    if (n_wanted > 1 &&
        (keeps_zones || n_wanted < n || (w->replicas <= n && w->most_replicas <= n))) {
        ha_lint_fix(lint, "%s.minDomains=%u", path, n_wanted);
        if (n_wanted > ha_lint_enough_domains(pods)) {
            ha_lint_name_fix(lint, HA_CURE_FOR_DRAINS);
        }
    }
}

static void tighten_spread(struct ha_lint *lint, const struct ha_lint_pods *pods,
                           const char *key, int32_t at)
{
    const char *path =
        HA_LINT_TEXT(lint, "%s." HA_LINT_SPREAD "[%d]", pods->scheduling, (int)at);
    const struct ha_spread *spread = &pod_of(pods)->spread[at];
    const char *domain = is_zone(key) ? "zone" : "node";
    const uint32_t skew = (uint32_t)spread->max_skew;
    const uint32_t n_domains = ha_lint_min_domains(pods, key);
    const bool lacks_domains =
        n_domains > (uint32_t)spread->min_domains && !ha_lint_assumes_nodes(lint);
    const struct ha_zone_limit limit = ha_zone_limit_of(lint->seating, pods->workload);
    const bool is_limit = skew > 1 && limit.n_per_zone > 0 && limit.at == (uint32_t)at;

    if (ha_lint_miscounts(pods, (uint32_t)at)) {
        ha_lint_add(
            lint, HA_LINT_TEXT(lint, "%s.labelSelector", path),
            "this labelSelector counts other pods than those of %s, so too many of "
            "its own can share a %s",
            pods->title, domain);
        ha_lint_correct_selector(
            lint, pods, ha_yaml_get(pods->spec, HA_LINT_SPREAD)->item[at], path);
    } else if (is_limit) {
        ha_lint_add(lint, HA_LINT_TEXT(lint, "%s.maxSkew", path),
                    "with this minDomains, maxSkew: %u is a limit per zone, which lets "
                    "too many of the %u pods of %s share a zone",
                    skew, pods->workload->replicas, pods->title);
    } else if (skew > 1) {
        ha_lint_add(lint, HA_LINT_TEXT(lint, "%s.maxSkew", path),
                    "maxSkew: %u lets too many pods of %s share a %s", skew,
                    pods->title, domain);
    } else if (lacks_domains) {
        ha_lint_add(lint, path,
                    "this constraint counts no %s %s, so too "
                    "many pods of %s can share one",
                    domain,
                    may_lose_domain(pods, key) ? "whose machine is being replaced"
                                               : "that the autoscaler has yet to add",
                    pods->title);
        lint->finding[lint->n - 1].is_note |=
            lint->n_dropped == 0 && n_domains > ha_lint_enough_domains(pods);
    } else {
        return;
    }
    if (is_limit) {
        ha_lint_remove_zone_limit(lint, pods, limit);
    } else if (skew > 1) {
        ha_lint_fix_skew(lint, pods, key, path);
    }
    /* What only a drain calls for is left to a note of its own. */
    if (lacks_domains && (lint->finding[lint->n - 1].is_note ||
                          n_domains <= ha_lint_enough_domains(pods))) {
        /* An operator's own constraint is in no file, so it is written out first. */
        if (ha_lint_written(lint, path) == NULL) {
            path = ha_lint_fix_spread(lint, pods, key);
        }
        ha_lint_fix_min_domains(lint, pods, key, path, n_domains);
    }
}

/* Five members on three nodes need all three, and gather on two while one is replaced.
 * minDomains prevents that, but a drain then ends only if a new node joins first. So it
 * is offered only where upgrades surge, and as a note whose risk the user must
 * accept. */
static void hold_shared_nodes(struct ha_lint *lint, const struct ha_lint_pods *pods,
                              int32_t at)
{
    const uint32_t n = domains_of(pods, HA_LINT_NODE_LABEL).n;
    const char *path =
        HA_LINT_TEXT(lint, "%s." HA_LINT_SPREAD "[%d]", pods->scheduling, (int)at);

    if (pods->quorum == NULL || pods->workload->replicas <= n ||
        ha_lint_enough_domains(pods) != n) {
        return;
    }
    if (ha_lint_assumes_nodes(lint) || !ha_drains_surge(lint->design) ||
        ha_volumes_surely_hold(
            lint->design, pods->workload,
            ha_seating_count(lint->seating, pods->workload, false).n_most > 1)) {
        return;
    }
    if ((uint32_t)pod_of(pods)->spread[at].min_domains >= n ||
        ha_lint_written(lint, path) == NULL) {
        return;
    }
    ha_lint_add(lint, path,
                "this constraint counts no node whose machine is being replaced, so "
                "too many pods of %s can share one",
                pods->title);
    lint->finding[lint->n - 1].is_note |= lint->n_dropped == 0;
    ha_lint_fix(lint, "%s.minDomains=%u", path, n);
    ha_lint_name_fix(lint, HA_CURE_FOR_SHARED_NODES);
}

void ha_lint_tighten(struct ha_lint *lint, const struct ha_lint_pods *pods,
                     const char *key)
{
    const int32_t at = ha_lint_find_spread(pods, key);

    if (at < 0 || pod_of(pods)->n_spreads == 0 || pods->scheduling == NULL ||
        pods->is_dns) {
        return;
    }
    if (ha_lint_is_crowded(pods, key) || may_lose_domain(pods, key)) {
        tighten_spread(lint, pods, key, at);
    } else if (!is_zone(key)) {
        hold_shared_nodes(lint, pods, at);
    }
}
