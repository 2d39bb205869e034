/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * An add-on takes room in two ways. Its DaemonSets run on each node, so they make every
 * node smaller (host_usage.c). Its Deployment runs once in the cluster, so its pods are
 * placed like any others, and need room after a failure (pod_changes.c).
 *
 * On small nodes the pod slots matter most: a t3.medium has 17, and the DaemonSets of a
 * usual cluster take 5 of them. The figures are the add-ons' defaults.
 */
#include "models/host/eks_addons.h"

#include <string.h>

#include "models/host/pod_changes.h"
#include "models/text/yaml_queries.h"

#define MIB (INT64_C(1) << 20)

/* The sum of the first two rows below. */
const struct ha_node_usage ha_eks_daemonsets = {{150, 0, 2}};

/* The sources are those of the add-ons, except where one stands here. */
static const struct daemonset {
    const char *name;
    const char *addon; /* NULL if each node has it, or its like. */
    struct ha_node_usage requests;
} daemonsets[] = {
    /* Two containers request 25m each (aws/amazon-vpc-cni-k8s, aws-k8s-cni.yaml). */
    {"aws-node", NULL, {{50, 0, 1}}},
    {"kube-proxy", NULL, {{100, 0, 1}}},
    {"ebs-csi-node", "aws-ebs-csi-driver", {{30, 104 * MIB, 1}}},
    {"cloudwatch-agent", "amazon-cloudwatch-observability", {{250, 128 * MIB, 1}}},
    {"fluent-bit", "amazon-cloudwatch-observability", {{50, 25 * MIB, 1}}},
    /* aws/eks-pod-identity-agent: it requests nothing. */
    {"eks-pod-identity-agent", "eks-pod-identity-agent", {{0, 0, 1}}},
    {.name = NULL}};

static const struct ha_eks_addon addons[] = {
    {.name = "vpc-cni"},
    {.name = "kube-proxy"},
    /* kubernetes/kubernetes, cluster/addons/dns/coredns; EKS runs two replicas. */
    {.name = "coredns",
     .deployment = "coredns",
     .replicas = 2,
     .mcpu = 100,
     .bytes = 70 * MIB},
    /* kubernetes-sigs/metrics-server, manifests/base. EKS runs two replicas (AWS
     * re:Post, "Kubernetes Metrics Server setup recommendations"). */
    {.name = "metrics-server",
     .deployment = "metrics-server",
     .replicas = 2,
     .mcpu = 100,
     .bytes = 200 * MIB},
    /* kubernetes-sigs/aws-ebs-csi-driver, deploy/kubernetes/base */
    {.name = "aws-ebs-csi-driver",
     .deployment = "ebs-csi-controller",
     .replicas = 2,
     .mcpu = 60,
     .bytes = 232 * MIB},
    /* aws-observability/helm-charts: the operator of the two agents */
    {.name = "amazon-cloudwatch-observability",
     .deployment = "amazon-cloudwatch-observability-controller-manager",
     .replicas = 1,
     .mcpu = 100,
     .bytes = 64 * MIB},
    {.name = "eks-pod-identity-agent"},
    {.name = NULL}};

const struct ha_eks_addon *ha_eks_addon_find(const char *name)
{
    for (const struct ha_eks_addon *a = addons; a->name != NULL; a++) {
        if (strcmp(a->name, name) == 0) {
            return a;
        }
    }
    return NULL;
}

const struct ha_eks_addon *ha_eks_addon_next(const struct ha_yaml *host,
                                             const struct ha_eks_addon *last)
{
    const struct ha_yaml *names = ha_yaml_get(host, HA_ADDONS);

    for (const struct ha_eks_addon *a = last != NULL ? last + 1 : addons;
         a->name != NULL; a++) {
        if (ha_list_has(names, a->name)) {
            return a;
        }
    }
    return NULL;
}

static bool is_installed(const struct ha_yaml *host, const struct daemonset *d)
{
    return d->addon == NULL || ha_list_has(ha_yaml_get(host, HA_ADDONS), d->addon);
}

/* Does --pods put a DaemonSet of this name, in any namespace, on all nodes? */
static bool is_specified(const struct ha_yaml *host, const struct daemonset *d)
{
    const struct ha_yaml *changes = ha_yaml_get(host, HA_POD_CHANGES);
    const uint32_t n = changes != NULL && changes->kind == HA_YAML_MAP ? changes->n : 0;

    for (uint32_t i = 0; i < n; i++) {
        const struct ha_entry *e = &changes->entry[i];
        const char *slash = strchr(e->key, '/');

        if (strcmp(slash != NULL ? slash + 1 : e->key, d->name) == 0 &&
            strcmp(ha_yaml_text_at(e->value, "replicas"), "each") == 0 &&
            ha_yaml_is_null(ha_yaml_get(e->value, "pool"))) {
            return true;
        }
    }
    return false;
}

static void add_requests(struct ha_node_usage *sum, const struct daemonset *d)
{
    for (int k = 0; k < HA_HOST_RESOURCES; k++) {
        sum->amount[k] += d->requests.amount[k];
    }
}

struct ha_node_usage ha_eks_daemons(const struct ha_yaml *host)
{
    struct ha_node_usage sum = {};

    for (const struct daemonset *d = daemonsets; d->name != NULL; d++) {
        if (is_installed(host, d) && !is_specified(host, d)) {
            add_requests(&sum, d);
        }
    }
    return sum;
}

bool ha_eks_daemon_is_replaced(const struct ha_yaml *host)
{
    bool is = false;

    for (const struct daemonset *d = daemonsets; d->name != NULL; d++) {
        is |= is_installed(host, d) && is_specified(host, d);
    }
    return is;
}

struct ha_node_usage ha_ordinary_daemons(void)
{
    struct ha_node_usage sum = {};

    for (const struct daemonset *d = daemonsets; d->name != NULL; d++) {
        add_requests(&sum, d);
    }
    return sum;
}
