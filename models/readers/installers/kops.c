/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A Cluster of kOps with its InstanceGroups, as `kops get all -o yaml` prints them.
 *
 * The control plane is the etcd cluster "main". Each member names an InstanceGroup with
 * one machine, which also runs an API server, and that group's subnet gives the zone.
 * The workers are the groups with the role Node. They have minSize nodes, and grow up
 * to maxSize only if the Cluster enables the autoscaler.
 *
 * Unlike a managed cloud, kOps reserves no CPU or memory for the kubelet. A node holds
 * 110 pods, unless each pod takes an address of the VPC. Defaults: 2 nodes, and a disk
 * of 128 GiB. Sources: kOps documentation, "Cluster Resource" and "InstanceGroup
 * Resource".
 */
#include <string.h>

#include "models/host/node_edit.h"
#include "models/readers/installers/draft_endpoint.h"
#include "models/readers/installers/kops_network.h"
#include "models/readers/installers/kubelet_settings.h"
#include "models/readers/installers/node_groups.h"
#include "models/text/file_advice.h"
#include "models/text/shown_values.h"

#define GIVE_ALL     "give the output of kops get all -o yaml"
#define SERVER_ROLES "Master|ControlPlane"

constexpr int64_t DEFAULT_COUNT = 2;
constexpr int64_t DEFAULT_GIB = 128;
constexpr int64_t DEFAULT_PODS = 110;

struct kops {
    struct ha_draft d;
    const struct ha_yaml *cluster; /* or NULL */
    struct ha_yaml *groups;        /* list: its InstanceGroups */
};

static bool is_kind(const struct ha_yaml *doc, const char *kind)
{
    const bool is_of_kops =
        ha_is_object_of(doc, "kops.k8s.io", kind) || ha_is_object_of(doc, "kops", kind);

    return is_of_kops && ha_yaml_get(doc, "spec") != nullptr;
}

static const char *name_of(const struct ha_yaml *object)
{
    return ha_yaml_text_at(object, "metadata.name");
}

/* The name of the cluster that an object belongs to, or "". */
static const char *owner_of(const struct ha_yaml *object)
{
    return is_kind(object, "Cluster") ? name_of(object)
                                      : ha_node_label(object, "kops.k8s.io/cluster");
}

static bool has_role(const struct ha_yaml *group, const char *roles)
{
    return ha_is_among(ha_yaml_text_at(group, "spec.role"), roles);
}

/* `context` is the cluster's name, or NULL for any. */
static bool is_cluster(const struct ha_yaml *object, const void *context)
{
    return is_kind(object, "Cluster") &&
           (context == nullptr || strcmp(name_of(object), context) == 0);
}

static bool is_group(const struct ha_yaml *object, const void *context)
{
    (void)context;
    return is_kind(object, "InstanceGroup");
}

/* A group that names a cluster which the input lacks may be meant for this one. */
static void find_groups(struct kops *k)
{
    struct ha_draft *d = &k->d;
    struct sim_arena *arena = d->in.arena;
    const struct ha_input *input = d->call->input;

    for (uint32_t i = 0; i < input->objects->n; i++) {
        struct ha_yaml *object = input->objects->item[i];

        if (!is_kind(object, "InstanceGroup")) {
            continue;
        }
        const char *owner = owner_of(object);

        if (*owner == '\0' || strcmp(owner, owner_of(d->cluster->doc)) == 0) {
            const struct ha_yaml *filled =
                ha_installed_fill(arena, object, &d->out->notes);

            ha_yaml_append(arena, k->groups, ha_yaml_merge(arena, nullptr, filled));
        } else if (ha_input_search(input, is_cluster, owner) == nullptr) {
            ha_account_add_object(&d->out->account, arena, object, HA_BEARS_site);
        }
    }
}

/* ---- zones ---- */

/* kOps names each subnet after its zone, which serves if the Cluster is missing. */
static const char *zone_of_subnet(struct kops *k, const struct ha_yaml *group,
                                  const char *name)
{
    const struct ha_yaml *subnets = ha_read_list(&k->d.in, k->cluster, "spec.subnets");

    if (k->cluster == nullptr) {
        ha_draft_assume_as(&k->d, ha_assumed(HA_MAJOR, "one zone per subnet"),
                           "each subnet is in a different zone");
        return name;
    }
    for (uint32_t i = 0; i < ha_yaml_count(subnets); i++) {
        if (strcmp(ha_yaml_text_at(subnets->item[i], "name"), name) == 0) {
            return ha_yaml_text(ha_yaml_get(subnets->item[i], "zone"), "default");
        }
    }
    if (ha_read_fail(&k->d.in, ha_yaml_at(group, "spec.subnets"),
                     "the Cluster has no subnet \"%.60s\"", name)) {
        sim_err_hint(k->d.in.err, "write a name from the Cluster's spec.subnets");
    }
    return name;
}

/* On Google Cloud a subnet spans the region, so a group lists its zones. */
static const struct ha_yaml *zones_of(struct kops *k, const struct ha_yaml *group)
{
    struct ha_draft *d = &k->d;
    struct ha_yaml *zones = ha_yaml_new_list(d->in.arena);
    struct ha_yaml *subnets = ha_yaml_new_list(d->in.arena);

    ha_draft_add_names(d, zones, group, "spec.zones");
    if (zones->n == 0) {
        ha_draft_add_names(d, subnets, group, "spec.subnets");
    }
    for (uint32_t i = 0; i < subnets->n; i++) {
        ha_draft_add_name(d, zones, zone_of_subnet(k, group, subnets->item[i]->text));
    }
    if (zones->n == 0 &&
        ha_read_fail(&d->in, group, "this InstanceGroup has no zone")) {
        sim_err_hint(d->in.err, "list its subnets under spec.subnets");
    }
    return zones;
}

static const struct ha_yaml *find_group(const struct kops *k, const char *name)
{
    for (uint32_t i = 0; i < k->groups->n; i++) {
        if (strcmp(name_of(k->groups->item[i]), name) == 0) {
            return k->groups->item[i];
        }
    }
    return nullptr;
}

/* kOps names a server's group after its zone, which serves if the group is missing. */
static const char *zone_of_member(struct kops *k, const struct ha_yaml *member)
{
    const char *name = ha_yaml_text_at(member, "instanceGroup");
    const struct ha_yaml *group = find_group(k, name);
    const struct ha_yaml *subnets = ha_yaml_at(k->cluster, "spec.subnets");

    if (group != nullptr) {
        const struct ha_yaml *zones = zones_of(k, group);

        return zones->n > 0 ? zones->item[0]->text : "";
    }
    for (uint32_t i = 0; i < ha_yaml_count(subnets); i++) {
        const char *zone = ha_yaml_text_at(subnets->item[i], "zone");

        if (*zone != '\0' && strstr(name, zone) != nullptr) {
            ha_draft_assume_as(
                &k->d, ha_assumed(HA_MAJOR, "zones as in the groups' names"),
                "each etcd member is in the zone that its group is named after");
            return zone;
        }
    }
    if (ha_read_fail(&k->d.in, member,
                     "the input lacks the InstanceGroup \"%.60s\" of this etcd member",
                     name)) {
        sim_err_hint(k->d.in.err, GIVE_ALL);
    }
    return "";
}

/* ---- the control plane ---- */

static const struct ha_yaml *members_of(struct kops *k)
{
    const struct ha_yaml *all = ha_read_list(&k->d.in, k->cluster, "spec.etcdClusters");

    for (uint32_t i = 0; i < ha_yaml_count(all); i++) {
        if (strcmp(ha_yaml_text_at(all->item[i], "name"), "main") == 0) {
            return ha_read_list(&k->d.in, all->item[i], "etcdMembers");
        }
    }
    return nullptr;
}

/* Returns a map from each zone to its number of servers. */
static struct ha_yaml *count_servers(struct kops *k, const struct ha_yaml *members)
{
    struct ha_yaml *zones = ha_yaml_new_map(k->d.in.arena);

    zones->place = members->place;
    for (uint32_t i = 0; i < members->n && k->d.in.code == 0; i++) {
        const char *zone = zone_of_member(k, members->item[i]);
        const int64_t n = ha_count_in(ha_yaml_text(ha_yaml_get(zones, zone), "0"));

        ha_draft_set_count(&k->d, zones, zone, n + 1, members->item[i]);
    }
    return zones;
}

/* Without a load balancer, clients get the servers' addresses from DNS. */
static void read_endpoint(struct kops *k, int64_t n_servers)
{
    struct ha_draft *d = &k->d;

    if (ha_yaml_is_null(ha_yaml_at(k->cluster, "spec.api.loadBalancer"))) {
        d->out->installer.uses_dns = ha_yaml_at(k->cluster, "spec.api.dns") != nullptr;
        ha_draft_doubt_endpoint(d, n_servers);
    } else if (!d->cluster->is_host) {
        ha_draft_set(d, ha_tree_set_map(d->in.arena, d->tree, "loadBalancer"), "kind",
                     "cloud", nullptr);
    }
}

static void set_price(struct ha_draft *d, const struct ha_yaml *group)
{
    struct ha_instance_type type;

    if (ha_instance_type_find(ha_yaml_text_at(group, "spec.machineType"), &type) &&
        type.usd_month > 0) {
        ha_draft_set(d, ha_draft_part(d, d->tree, "machine", HA_YAML_MAP), "price",
                     sim_arena_printf(d->in.arena, "%.2f/month", type.usd_month),
                     group);
    }
}

/* A list of zones lets --replicas spread the servers anew. It holds if kOps has dealt
 * them in turn. */
static struct ha_yaml *as_list_if_even(struct ha_draft *d, struct ha_yaml *zones,
                                       uint32_t n_servers)
{
    struct ha_yaml *list = ha_yaml_new_list(d->in.arena);

    for (uint32_t z = 0; z < zones->n; z++) {
        const int64_t share = n_servers / zones->n + (z < n_servers % zones->n);

        if (ha_count_in(zones->entry[z].value->text) != share) {
            return zones;
        }
        ha_draft_add_name(d, list, zones->entry[z].key);
    }
    return list;
}

static void fill_control_plane(struct kops *k, const struct ha_yaml *members)
{
    struct ha_draft *d = &k->d;

    if (ha_yaml_count(members) == 0) {
        if (ha_read_fail(&d->in, d->cluster->doc,
                         "the input lacks a kOps Cluster with the etcd cluster main")) {
            sim_err_hint(d->in.err, GIVE_ALL);
        }
        return;
    }
    ha_draft_set(d, d->tree, "distribution", "kops", nullptr);
    ha_draft_set_count(d, d->tree, "nodes", members->n, members);
    ha_yaml_set(d->in.arena, d->tree, "zones",
                as_list_if_even(d, count_servers(k, members), members->n));
    set_price(d, find_group(k, ha_yaml_text_at(members->item[0], "instanceGroup")));
    read_endpoint(k, ha_draft_count_servers(d));
    ha_draft_assume_as(d, ha_assumed(HA_MAJOR, "in-place upgrades"),
                       "in-place upgrades; kOps replaces each machine");
}

/* The host's API fails with these nodes. */
static void add_servers(struct kops *k, struct ha_cloud_groups *all,
                        const struct ha_yaml *members)
{
    struct ha_draft *d = &k->d;
    const struct ha_yaml *zones = count_servers(k, members);

    for (uint32_t z = 0; z < zones->n && d->in.code == 0; z++) {
        struct ha_yaml *pool = ha_group_new_pool(d, "control-plane", members);
        struct ha_yaml *zone = ha_yaml_new_list(d->in.arena);
        const int64_t n = ha_count_in(zones->entry[z].value->text);

        ha_draft_add_label(d, pool, HA_CONTROL_PLANE_LABEL, "");
        ha_draft_add_label(d, pool, HA_DEDICATED_LABEL, "true");
        ha_draft_add_taint(d, pool, HA_CONTROL_PLANE_LABEL ":NoSchedule");
        ha_draft_add_name(d, zone, zones->entry[z].key);
        ha_draft_add_name(d, all->zones, zones->entry[z].key);
        ha_draft_add_pool(d, pool, zone, n, n);
    }
    read_endpoint(k, members->n);
}

/* ---- the workers ---- */

static void set_kubelet(struct kops *k, struct ha_yaml *pool,
                        const struct ha_yaml *group)
{
    struct ha_draft *d = &k->d;
    const struct ha_yaml *network = ha_yaml_at(k->cluster, "spec.networking");
    const bool takes_addresses =
        ha_yaml_get(network, "amazonvpc") != nullptr ||
        ha_is_among(ha_yaml_text_at(network, "cilium.ipam"), "eni");

    if (!takes_addresses) {
        ha_group_fix_pod_limit(d, pool, DEFAULT_PODS);
    }
    ha_draft_add_label(d, pool, HA_KUBE_RESERVED_LABEL "cpu", "0");
    ha_draft_add_label(d, pool, HA_KUBE_RESERVED_LABEL "memory", "0");
    ha_kubelet_apply(d, (struct ha_kubelet_source){pool, k->cluster, "spec.kubelet"},
                     ha_yaml_at(k->cluster, "spec.kubelet"));
    ha_kubelet_apply(d, (struct ha_kubelet_source){pool, group, "spec.kubelet"},
                     ha_yaml_at(group, "spec.kubelet"));
    ha_draft_leave_out(d, k->cluster, "spec.kubelet.taints", HA_BEARS_placement);
    ha_draft_leave_out(d, group, "spec.kubelet.taints", HA_BEARS_placement);
}

static struct ha_yaml *make_pool(struct kops *k, const struct ha_yaml *group)
{
    struct ha_draft *d = &k->d;
    struct ha_yaml *pool = ha_group_new_pool(d, name_of(group), group);
    const char *type =
        ha_group_smallest_type(d, group, "spec.mixedInstancesPolicy.instances",
                               ha_read_text(&d->in, group, "spec.machineType", ""));

    if (ha_draft_set_machine_type(d, pool, type) == 0) {
        ha_draft_assume(d, "4 vCPU and 16 GiB for the %.40s pool", name_of(group));
    }
    ha_draft_set_disk(d, pool, group, "spec.rootVolumeSize", DEFAULT_GIB);
    set_kubelet(k, pool, group);
    ha_draft_add_label(d, pool, "kops.k8s.io/instancegroup", name_of(group));
    ha_draft_add_label(d, pool, "node-role.kubernetes.io/node", "");
    ha_draft_add_labels(d, pool, ha_read_map(&d->in, group, "spec.nodeLabels"));
    ha_draft_add_taints(d, pool, ha_read_list(&d->in, group, "spec.taints"));
    return pool;
}

static void add_workers(struct kops *k, struct ha_cloud_groups *all,
                        const struct ha_yaml *group)
{
    struct ha_draft *d = &k->d;
    const struct ha_yaml *mix = ha_read_map(&d->in, group, "spec.mixedInstancesPolicy");
    const bool is_spot =
        (mix == nullptr && !ha_yaml_is_null(ha_yaml_at(group, "spec.maxPrice"))) ||
        ha_is_among(ha_yaml_text_at(group, "spec.gcpProvisioningModel"), "SPOT");
    struct ha_cloud_group g = {.pool = make_pool(k, group), .limit_key = "maxSize"};

    g.zones = zones_of(k, group);
    g.count = g.least = ha_draft_read_count(d, group, "spec.minSize", DEFAULT_COUNT);
    g.limit = g.most = ha_draft_read_count(d, group, "spec.maxSize", g.count);
    g.can_grow = ha_is_true_at(k->cluster, "spec.clusterAutoscaler.enabled") &&
                 ha_read_bool(&d->in, group, "spec.autoscale", true);
    g.n_on_demand = ha_draft_read_count(d, mix, "onDemandBase", 0);
    g.spot_percent =
        100 - ha_read_int(&d->in, mix, "onDemandAboveBase", is_spot ? 0 : 100, 0, 100);
    ha_groups_add(all, g);
    ha_draft_search(d, group, "InstanceGroup", ha_yaml_get(group, "spec"), "spec");
}

static void fill_host(struct kops *k, const struct ha_yaml *members)
{
    struct ha_draft *d = &k->d;
    struct ha_cloud_groups all = ha_groups_begin(d);

    ha_draft_set_version(d, ha_yaml_text_at(k->cluster, "spec.kubernetesVersion"));
    for (uint32_t i = 0; i < k->groups->n && d->in.code == 0; i++) {
        if (has_role(k->groups->item[i], "Node")) {
            add_workers(k, &all, k->groups->item[i]);
        }
    }
    if (all.n_nodes == 0 &&
        ha_read_fail(
            &d->in, d->cluster->doc,
            "the input has no InstanceGroup with the role Node and with nodes")) {
        sim_err_hint(d->in.err, GIVE_ALL "; or, %s", HA_GIVE_NODES);
    }
    if (!d->cluster->is_alone && ha_yaml_count(members) > 0) {
        add_servers(k, &all, members);
    } else {
        ha_draft_assume_as(d, ha_assumed(HA_MAJOR, "the control plane stays up"),
                           "the control plane stays up (nines run evaluates it)");
    }
    ha_groups_keep_empty(&all);
}

/* ---- the cluster ---- */

/* A server is simulated as one on-demand machine that runs. */
static void account_for_server(struct ha_draft *d, const struct ha_yaml *group)
{
    ha_draft_search(d, group, "InstanceGroup", ha_yaml_get(group, "spec"), "spec");
    ha_draft_leave_out(d, group, "spec.maxPrice", HA_BEARS_churn);
    ha_draft_leave_out(d, group, "spec.mixedInstancesPolicy", HA_BEARS_churn);
    if (ha_count_in(ha_yaml_text_at(group, "spec.minSize")) == 0) {
        ha_draft_leave_out(d, group, "spec.minSize", HA_BEARS_site);
    }
}

/* Enters the groups that have not become pools. */
static void account_for_groups(struct kops *k)
{
    struct ha_draft *d = &k->d;

    for (uint32_t i = 0; i < k->groups->n; i++) {
        const struct ha_yaml *group = k->groups->item[i];
        enum ha_bearing bearing = HA_BEARS_unknown;

        if (has_role(group, "Node")) {
            bearing = d->cluster->is_host ? HA_BEARS_acts : HA_BEARS_workers;
        } else if (has_role(group, SERVER_ROLES)) {
            bearing = HA_BEARS_acts;
            account_for_server(d, group);
        } else if (has_role(group, "Bastion|APIServer")) {
            bearing = has_role(group, "Bastion") ? HA_BEARS_access : HA_BEARS_helps;
        }
        ha_account_add_object(&d->out->account, d->in.arena, group, bearing);
    }
}

/* Without its Cluster, a group's machine type tells the cloud. */
static const char *catalog_of(const struct kops *k)
{
    const char *cloud = ha_yaml_text_at(k->cluster, "spec.cloudProvider");
    struct ha_instance_type type;

    if (ha_is_among(cloud, "aws|azure|gce")) {
        return strcmp(cloud, "gce") == 0 ? "gcp" : cloud;
    }
    return ha_instance_type_find(ha_yaml_text_at(k->d.cluster->doc, "spec.machineType"),
                                 &type)
               ? type.provider
               : nullptr;
}

static int read_cluster(const struct ha_form_call *call,
                        const struct ha_installed *cluster, struct ha_form_result *out,
                        struct sim_err *err)
{
    struct kops k = {.d = ha_draft_begin(call, cluster, out, err),
                     .cluster =
                         is_kind(cluster->doc, "Cluster") ? cluster->doc : nullptr,
                     .groups = ha_yaml_new_list(call->arena)};

    find_groups(&k);
    ha_draft_set_catalog(&k.d, catalog_of(&k));
    if (cluster->is_host) {
        fill_host(&k, members_of(&k));
    } else {
        fill_control_plane(&k, members_of(&k));
    }
    account_for_groups(&k);
    ha_kops_check_network(&k.d, k.cluster);
    ha_draft_search(&k.d, k.cluster, "kOps", ha_yaml_get(k.cluster, "spec"), "spec");
    return ha_draft_finish(&k.d, "a kOps cluster");
}

bool ha_form_kops_matches(const struct ha_yaml *doc)
{
    return is_kind(doc, "Cluster") || is_kind(doc, "InstanceGroup");
}

/* Without any Cluster, the first group stands for it. */
int ha_form_kops_read(const struct ha_form_call *call, const struct ha_yaml *doc,
                      struct ha_form_result *out, struct sim_err *err)
{
    const bool stands_in =
        ha_input_search(call->input, is_cluster, nullptr) == nullptr &&
        ha_input_search(call->input, is_group, nullptr) == doc;

    (void)err;
    if (is_kind(doc, "Cluster") || stands_in) {
        ha_installed_add(call, doc, *owner_of(doc) != '\0' ? owner_of(doc) : nullptr,
                         read_cluster, out);
    }
    return 0;
}
