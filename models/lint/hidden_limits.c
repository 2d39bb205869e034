/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Quota and LimitRange come together unless one of them is false. The LimitRange gives
 * each container without limits its defaults (1 core, 512Mi): the control plane is then
 * throttled, and etcd is killed when it needs more memory.
 *
 * Kills by a memory limit are simulated (models/workloads/host/memory_limit.c).
 * Throttling is not, because it depends on the load: a throttled process answers its
 * probes too late, and is restarted. The price covers everything from no restart to as
 * many crashes as the catalogue's range allows.
 */
#include <stdio.h>
#include <string.h>

#include "models/lint/lint.h"
#include "models/workloads/host/memory_limit.h"

static const struct {
    const char *resource, *enough[HA_LINT_DNS];
} limits[] = {{"cpu", {"4", "2"}}, {"memory", {"4Gi", "2Gi"}}};
enum { N_LIMITS = sizeof(limits) / sizeof(limits[0]) };

/* "1 cpu and 512Mi memory": the defaults that the containers get; "" if none. */
static void list_defaults(const struct ha_lint *lint, const char *path, char *text,
                          size_t size)
{
    const struct ha_yaml *defaults =
        ha_yaml_at(lint->design->values, "policies.limitRange.default");
    const struct ha_yaml *own =
        ha_yaml_get(ha_yaml_at(lint->design->values, path), "resources");
    size_t n = 0;

    text[0] = '\0';
    for (int i = 0; i < N_LIMITS; i++) {
        const char *value =
            ha_yaml_text(ha_yaml_get(defaults, limits[i].resource), NULL);

        if (value != NULL && ha_yaml_is_null(ha_yaml_get(ha_yaml_get(own, "limits"),
                                                         limits[i].resource))) {
            n += (size_t)snprintf(text + n, size - n, "%s%.20s %s",
                                  n > 0 ? " and " : "", value, limits[i].resource);
        }
    }
}

static void add_risk(struct ha_lint *lint, const struct ha_workload *load)
{
    const struct ha_vcluster *vc = &lint->design->vcluster;
    const enum ha_param rate =
        load == vc->etcd ? HA_PARAM_ETCD_CRASH_RATE : HA_PARAM_POD_CRASH_RATE;
    const struct ha_param_value *v = &lint->design->catalog.value[rate];
    char setting[80];
    char words[120];

    if (v->hi > v->mid && ha_oom_kills_per_year(load) == 0) {
        snprintf(setting, sizeof(setting), "catalog.%s=%g/y", ha_param_key(rate),
                 v->hi);
        snprintf(words, sizeof(words),
                 "if the limit makes each pod crash up to %g times a year, not %g",
                 v->hi, v->mid);
        ha_lint_risk(lint, setting, words);
    }
}

void ha_lint_hidden_limits(struct ha_lint *lint)
{
    const bool is_by_quota =
        strcmp(
            ha_yaml_text(
                ha_yaml_at(lint->design->values, "policies.resourceQuota.enabled"), ""),
            "true") == 0;

    for (int which = 0; which < HA_LINT_DNS; which++) {
        const struct ha_lint_pods pods = ha_lint_pods_of(lint->design, which);
        char defaults[80];

        list_defaults(lint, pods.path, defaults, sizeof(defaults));
        if (!lint->design->vcluster.has_limit_range || pods.workload->replicas == 0 ||
            defaults[0] == '\0') {
            continue;
        }
        ha_lint_add(lint,
                    is_by_quota ? "policies.resourceQuota.enabled"
                                : "policies.limitRange.enabled",
                    "%s limits each pod of %s to %s",
                    is_by_quota ? "the LimitRange that comes with this quota"
                                : "this LimitRange",
                    pods.title, defaults);
        for (int i = 0; i < N_LIMITS; i++) {
            if (strstr(defaults, limits[i].resource) != NULL) {
                ha_lint_fix(lint, "%s.resources.limits.%s=%s", pods.path,
                            limits[i].resource, limits[i].enough[which]);
            }
        }
        add_risk(lint, pods.workload);
    }
}
