/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Sources: Kubernetes, "Resource Quotas"; k8s pkg/quota/v1/evaluator/core/pods.go. */
#include "models/specs/quota_rules.h"

#include <string.h>

#include "models/specs/pod_resources.h"
#include "models/text/shown_values.h"
#include "models/text/yaml_queries.h"

static bool is_best_effort(const struct ha_yaml *spec)
{
    return ha_pod_request(spec, "cpu", 0) == 0 &&
           ha_pod_request(spec, "memory", 0) == 0;
}

static bool has_class(const struct ha_yaml *term, const char *class)
{
    const char *test = ha_yaml_text(ha_yaml_get(term, "operator"), "Exists");
    const bool is_listed = ha_list_has(ha_yaml_get(term, "values"), class);

    if (ha_is_among(test, "In|NotIn")) {
        return is_listed == (strcmp(test, "In") == 0);
    }
    return (class[0] != '\0') == (strcmp(test, "Exists") == 0);
}

/* `term` is that of a scopeSelector, or NULL. No workload's pods are Terminating. */
static bool is_in_scope(const char *scope, const struct ha_yaml *term,
                        const struct ha_yaml *spec)
{
    if (strcmp(scope, "PriorityClass") == 0) {
        return has_class(term, ha_yaml_text_at(spec, "priorityClassName"));
    }
    if (ha_is_among(scope, "BestEffort|NotBestEffort")) {
        return is_best_effort(spec) == (strcmp(scope, "BestEffort") == 0);
    }
    return strcmp(scope, "NotTerminating") == 0;
}

bool ha_quota_selects(const struct ha_yaml *quota, const struct ha_yaml *spec)
{
    const struct ha_yaml *scopes = ha_yaml_at(quota, "spec.scopes");
    const struct ha_yaml *terms =
        ha_yaml_at(quota, "spec.scopeSelector.matchExpressions");
    bool does = true;

    for (uint32_t i = 0; i < ha_yaml_count(scopes); i++) {
        does &= is_in_scope(ha_yaml_text(scopes->item[i], ""), nullptr, spec);
    }
    for (uint32_t i = 0; i < ha_yaml_count(terms); i++) {
        does &= is_in_scope(ha_yaml_text_at(terms->item[i], "scopeName"),
                            terms->item[i], spec);
    }
    return does;
}

bool ha_quota_is_on_limits(const char *key)
{
    return strncmp(key, "limits.", strlen("limits.")) == 0;
}

/* "cpu" in a quota means requests.cpu. */
const char *ha_quota_resource(const char *key)
{
    const bool has_prefix = ha_quota_is_on_limits(key) ||
                            strncmp(key, "requests.", strlen("requests.")) == 0;

    return has_prefix ? strchr(key, '.') + 1 : key;
}

int64_t ha_quota_pod_amount(const char *key, const struct ha_yaml *spec)
{
    if (ha_is_among(key, "pods|count/pods")) {
        return 1;
    }
    return ha_quota_is_on_limits(key) ? ha_pod_limit(spec, ha_quota_resource(key))
                                      : ha_pod_request(spec, ha_quota_resource(key), 0);
}
