/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Every installer configures the same kubelet, in one of two spellings:
 *
 *     maxPods: 20                              --max-pods=20
 *     kubeReserved: {cpu: 1, memory: 2Gi}      --kube-reserved=cpu=1,memory=2Gi
 *     evictionHard: {memory.available: 5%}     --eviction-hard=memory.available<5%
 *
 * Most installers do not state the size of their machines, and a what-if may change it.
 * So the amounts become labels of the node, from which ha_node_allocatable works out
 * what is left of any size.
 *
 * Sources: Kubernetes, "Reserve Compute Resources for System Daemons".
 */
#include "models/readers/installers/kubelet_settings.h"

#include <string.h>

#include "models/host/node_edit.h"
#include "models/text/shown_values.h"
#include "models/text/units.h"

#define TEXT(...) sim_arena_printf(d->in.arena, __VA_ARGS__)

/* The resources that can be reserved, as each spelling calls them. */
static const struct {
    const char *name, *signal;
} resources[] = {{"cpu", ""},
                 {"memory", "memory.available"},
                 {"ephemeral-storage", "nodefs.available"}};

constexpr size_t n_resources = sizeof(resources) / sizeof(*resources);

static void list_as_unread(struct ha_draft *d, struct ha_kubelet_source source,
                           const struct ha_entry *setting)
{
    ha_draft_add_field(d, source.object, HA_BEARS_size,
                       TEXT("%s.%s", source.path, setting->key), setting->key,
                       setting->value->place);
}

/* To the kubelet, a limit of 0 stands for its default. */
static bool set_pod_limit(struct ha_draft *d, struct ha_yaml *item,
                          const struct ha_yaml *value)
{
    const int64_t n_pods = ha_count_in(ha_yaml_text(value, ""));

    if (n_pods > 0) {
        ha_draft_set_count(d, ha_draft_part(d, item, "capacity", HA_YAML_MAP), "pods",
                           n_pods, value);
        ha_draft_add_label(d, item, HA_POD_LIMIT_LABEL, "fixed");
    }
    return n_pods >= 0;
}

/* `key` names a resource or a signal of eviction. One that no pod requests, such as
 * pid, has no effect. Returns false if the text is no amount. */
static bool set_amount(struct ha_draft *d, struct ha_yaml *item, const char *label,
                       const char *key, const char *text)
{
    const bool is_threshold = strcmp(label, HA_EVICTION_LABEL) == 0;
    size_t k = 0;

    while (k < n_resources &&
           strcmp(key, is_threshold ? resources[k].signal : resources[k].name) != 0) {
        k++;
    }
    if (k == n_resources) {
        return !ha_is_variable(key);
    }
    if (is_threshold && ha_units_read_percent(text, &(double){0}) == nullptr) {
        text = TEXT("%.*s" HA_PERCENT_ENDING, (int)strcspn(text, " %"), text);
    } else if ((k == 0 ? ha_units_read_cpu(text, &(int64_t){0})
                       : ha_units_read_bytes(text, &(int64_t){0})) != nullptr) {
        return false;
    }
    ha_draft_add_label(d, item, TEXT("%s%s", label, resources[k].name), text);
    return true;
}

/* Reads a map of amounts, or a flag's list of them. Returns false at a fault. */
static bool set_amounts(struct ha_draft *d, struct ha_yaml *item, const char *label,
                        const struct ha_yaml *value)
{
    char *rest = TEXT("%s", ha_yaml_text(value, ""));
    bool are_read = value->kind != HA_YAML_LIST;

    for (uint32_t i = 0; value->kind == HA_YAML_MAP && i < value->n; i++) {
        are_read &= set_amount(d, item, label, value->entry[i].key,
                               ha_yaml_text(value->entry[i].value, ""));
    }
    for (char *key; (key = strtok_r(rest, ", ", &rest)) != nullptr;) {
        char *amount = key + strcspn(key, "=<");

        if (*amount == '\0') {
            return false;
        }
        *amount++ = '\0';
        are_read &= set_amount(d, item, label, key, amount);
    }
    return are_read;
}

void ha_kubelet_apply(struct ha_draft *d, struct ha_kubelet_source source,
                      const struct ha_yaml *settings)
{
    const bool is_map = settings != nullptr && settings->kind == HA_YAML_MAP;

    for (uint32_t i = 0; is_map && source.item != nullptr && i < settings->n; i++) {
        const struct ha_entry *e = &settings->entry[i];
        bool is_read = true;

        if (ha_yaml_is_null(e->value)) {
            continue;
        }
        if (ha_is_among(e->key, "maxPods|max-pods")) {
            is_read = set_pod_limit(d, source.item, e->value);
        } else if (ha_is_among(e->key, "kubeReserved|kube-reserved")) {
            is_read = set_amounts(d, source.item, HA_KUBE_RESERVED_LABEL, e->value);
        } else if (ha_is_among(e->key, "systemReserved|system-reserved")) {
            is_read = set_amounts(d, source.item, HA_SYSTEM_RESERVED_LABEL, e->value);
        } else if (ha_is_among(e->key, "evictionHard|eviction-hard")) {
            is_read = set_amounts(d, source.item, HA_EVICTION_LABEL, e->value);
        } else if (strcmp(e->key, "registerWithTaints") == 0) {
            ha_draft_add_taints(d, source.item, e->value);
        }
        if (!is_read) {
            list_as_unread(d, source, e);
        }
    }
}
