/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The timer slots of Kubernetes: one for each purpose and entity. Their names select
 * their random streams. */
#include <string.h>

#include "models/kube/kube.h"

/* The names of the entities that have a timer of this purpose, and their number. */
static const char *const *entities(const struct ha_kube_plan *plan, uint32_t purpose,
                                   uint32_t *n)
{
    static const char *const all[] = {"all"};
    if (purpose <= HA_PURPOSE_NODE_RETIRE) {
        *n = plan->n_nodes;
        return plan->infra.node_id;
    }
    switch (purpose) {
    case HA_PURPOSE_ZONE_TOKEN:
        *n = plan->n_zones;
        return plan->infra.zone_name;
    case HA_PURPOSE_VOLUME_STEP:
        *n = plan->n_volumes;
        return plan->infra.volume_id;
    case HA_PURPOSE_DRAIN_LIMIT:
    case HA_PURPOSE_OPERATOR:
    case HA_PURPOSE_HOST_LOAD:
        *n = 1;
        return all;
    case HA_PURPOSE_POD_AVAILABLE:
        *n = plan->has_min_ready ? plan->n_pods : 0;
        return plan->infra.pod_id;
    case HA_PURPOSE_POD_FIRST_PROBE:
        *n = plan->has_first_probe ? plan->n_pods : 0;
        return plan->infra.pod_id;
    case HA_PURPOSE_TARGET:
        *n = plan->n_targets;
        return plan->target_name;
    case HA_PURPOSE_CREATION:
        *n = plan->has_webhooks ? plan->n_workloads : 0;
        return plan->workload_name;
    default:
        *n = plan->n_pods;
        return plan->infra.pod_id;
    }
}

void ha_kube_plan_slots(struct ha_kube_plan *plan, struct ha_builder *b)
{
    static const char *const name[] = {
        "node/%s/stale",  "node/%s/report",    "node/%s/back",
        "node/%s/taint",  "node/%s/cloud",     "node/%s/oos",
        "node/%s/repair", "node/%s/provision", "node/%s/retire",
        "zone/%s/token",  "pod/%s/step",       "pod/%s/stop",
        "pod/%s/gc",      "pod/%s/ready",      "pod/%s/endpoint",
        "pod/%s/evict",   "pod/%s/drain",      "pod/%s/calm",
        "volume/%s/step", "drain/%s/limit",    "people/%s/repair",
        "node/%s/load",   "pod/%s/available",  "pod/%s/probe",
        "target/%s/lag",  "workload/%s/create"};
    static_assert(sizeof name / sizeof name[0] == HA_PURPOSE_KUBE_END - HA_PURPOSE_KUBE,
                  "one name for each purpose");
    for (uint32_t p = HA_PURPOSE_KUBE; p < HA_PURPOSE_KUBE_END; p++) {
        const char *format = name[p - HA_PURPOSE_KUBE];
        const char *tail = strstr(format, "%s") + 2;
        int head = (int)(strstr(format, "%s") - format);
        plan->slot[p - HA_PURPOSE_KUBE] = b->n_slots;
        uint32_t n = 0;
        const char *const *entity = entities(plan, p, &n);
        for (uint32_t e = 0; e < n; e++) {
            ha_build_slot(b, p, e, SIM_RECOVERY, "%.*s%s%s", head, format, entity[e],
                          tail);
        }
    }
    plan->place_choice = b->n_choices;
    for (uint32_t p = 0; p < plan->n_pods; p++) {
        ha_build_choice(b, "pod/%s/place", plan->infra.pod_id[p]);
    }
}
