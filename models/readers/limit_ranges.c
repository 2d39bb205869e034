/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The API server accepts a workload whatever the LimitRange says, and then rejects its
 * pods. A StatefulSet has deleted the old pod by then, so the service never returns.
 * Such a design is refused, unless the judged service does not need those pods: one
 * workload of a cluster must not prevent the answer about the others.
 *
 * Each item of a LimitRange bounds either each container or the sum of the pod, after
 * the defaults have been filled in. An amount that is still missing is not judged. The
 * LimitRange in a vCluster's values also holds for the pods that the vCluster syncs.
 *
 * Source: k8s plugin/pkg/admission/limitranger.
 */
#include "models/readers/limit_ranges.h"

#include <string.h>

#include "models/design/pod_resources.h"
#include "models/design/service_needs.h"
#include "models/design/syncer.h"
#include "models/readers/apps/app_objects.h"

/* Returns the key of the item whose bound for this resource the pod breaks, or NULL. */
static const char *broken_bound(const struct ha_yaml *item, const struct ha_yaml *spec,
                                const char *resource)
{
    const int64_t request = ha_pod_request(spec, resource, 0);
    const int64_t limit = ha_pod_limit(spec, resource);
    const int64_t most = ha_amount_in(ha_yaml_get(item, "max"), resource, INT64_MAX);
    const struct ha_yaml *ratios = ha_yaml_get(item, "maxLimitRequestRatio");
    double ratio = 0;

    if (limit > most || request > most) {
        return "max";
    }
    if (request > limit &&
        limit == ha_amount_in(ha_yaml_get(item, "default"), resource, -1)) {
        return "default";
    }
    if (request > 0 && request < ha_amount_in(ha_yaml_get(item, "min"), resource, 0)) {
        return "min";
    }
    if (ha_yaml_double(ha_yaml_get(ratios, resource), &ratio) &&
        (double)limit > ratio * (double)request) {
        return "maxLimitRequestRatio";
    }
    return NULL;
}

/* `spec` has the containers that are judged together. */
static int check_sum(const struct ha_yaml *item, const struct ha_yaml *spec,
                     const struct ha_workload *w, struct sim_err *err)
{
    static const char *const resources[] = {"cpu", "memory", "ephemeral-storage"};

    for (size_t i = 0; i < sizeof(resources) / sizeof(*resources); i++) {
        const char *key = broken_bound(item, spec, resources[i]);

        if (key != NULL) {
            const int code =
                ha_yaml_error(err, ha_yaml_get(ha_yaml_get(item, key), resources[i]),
                              "the LimitRange's %s.%s rejects the pods of %s", key,
                              resources[i], w->title);

            sim_err_hint(err,
                         "change this value, or the resources of their containers");
            return code;
        }
    }
    return 0;
}

static int check_item(struct sim_arena *arena, const struct ha_yaml *item,
                      const struct ha_workload *w, struct sim_err *err)
{
    static const char *const lists[] = {"initContainers", "containers"};
    struct ha_yaml *spec =
        ha_yaml_share_map(arena, ha_yaml_get(w->pod_template, "spec"));
    int code = 0;

    if (strcmp(ha_yaml_text_at(item, "type"), "Pod") == 0) {
        ha_yaml_set(arena, spec, "overhead",
                    ha_yaml_new_map(arena)); /* it does not count */
        return check_sum(item, spec, w, err);
    }
    ha_pod_set_default_resources(arena, spec, item);
    for (size_t k = 0; k < sizeof(lists) / sizeof(*lists); k++) {
        const struct ha_yaml *list = ha_yaml_get(spec, lists[k]);

        for (uint32_t i = 0; code == 0 && i < ha_yaml_count(list); i++) {
            struct ha_yaml *alone = ha_yaml_new_map(arena);

            ha_yaml_append(arena, ha_tree_set_list(arena, alone, "containers"),
                           list->item[i]);
            code = check_sum(item, alone, w, err);
        }
    }
    return code;
}

int ha_limit_ranges_admit(struct ha_design *design, const struct ha_workload *w,
                          struct sim_err *err)
{
    int code = 0;

    if (design->vcluster.has_limit_range &&
        (w->synced_by == NULL || ha_syncer_copies_pods(design))) {
        code = check_item(&design->arena,
                          ha_yaml_at(design->values, "policies.limitRange"), w, err);
    }
    for (uint32_t k = 0; w->object != NULL && k < ha_yaml_count(design->manifests);
         k++) {
        const struct ha_yaml *range = design->manifests->item[k];

        if (!ha_app_is(range, "LimitRange") || !ha_app_are_near(w->object, range)) {
            continue;
        }
        const struct ha_yaml *items = ha_yaml_at(range, "spec.limits");

        for (uint32_t i = 0; code == 0 && i < ha_yaml_count(items); i++) {
            code = check_item(&design->arena, items->item[i], w, err);
        }
    }
    return code;
}

int ha_limit_ranges_check(struct ha_design *design, struct sim_err *err)
{
    for (uint32_t i = 0; i < design->n_workloads; i++) {
        const struct ha_workload *w = design->workload[i];
        const bool is_needed =
            design->has_control_plane || ha_service_needs(design, 0, w);
        const int code = ha_limit_ranges_admit(design, w, is_needed ? err : NULL);

        if (code != 0 && is_needed) {
            return code;
        }
        if (code != 0) {
            ha_design_warn(design, "a LimitRange rejects new pods of %.60s", w->title);
        }
    }
    return 0;
}
