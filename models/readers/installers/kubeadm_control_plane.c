/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A KubeadmControlPlane of Cluster API, with the objects around it: the Cluster, the
 * cluster of its infrastructure provider, MachineHealthChecks, and for a host the
 * MachineDeployments and MachinePools.
 *
 * Cluster API spreads the control plane over the failure domains of the infrastructure.
 * The providers of the three large clouds use up to three zones and a managed load
 * balancer. A MachineDeployment is in one failure domain. Replicas default to 1.
 * Source: The Cluster API Book, "Kubeadm-based control plane management" and
 * "Healthchecking".
 */
#include <string.h>

#include "models/design/pods/node_duties.h"
#include "models/host/node_edit.h"
#include "models/readers/forms/forms.h"
#include "models/readers/installers/capi_workers.h"
#include "models/readers/installers/component_flags.h"
#include "models/readers/installers/draft_endpoint.h"
#include "models/text/file_advice.h"
#include "models/text/shown_values.h"
#include "sim/check.h"

#define CAPI    "cluster.x-k8s.io"
#define KUBEADM "spec.kubeadmConfigSpec."

static const struct {
    const char *kind, *catalog;
} clouds[] = {{"AWSMachineTemplate", "aws"},
              {"GCPMachineTemplate", "gcp"},
              {"AzureMachineTemplate", "azure"}};

struct capi {
    struct ha_draft d;
    const struct ha_yaml *spec;    /* of the KubeadmControlPlane */
    const struct ha_yaml *cluster; /* its Cluster, or NULL */
    const char *catalog;           /* NULL: no cloud with failure data */
};

static const struct ha_yaml *find_cluster(const struct ha_installed *kcp)
{
    for (uint32_t i = 0; i < kcp->others->n; i++) {
        const struct ha_yaml *object = kcp->others->item[i];

        if (ha_is_object_of(object, CAPI, "Cluster") &&
            strcmp(ha_yaml_text_at(object, "spec.controlPlaneRef.name"),
                   ha_yaml_text_at(kcp->doc, "metadata.name")) == 0) {
            return object;
        }
    }
    return NULL;
}

static bool is_part(const struct capi *c, const struct ha_yaml *object,
                    const char *kind)
{
    const char *name = ha_yaml_text_at(object, "spec.clusterName");

    return ha_is_object_of(object, CAPI, kind) &&
           (c->cluster == NULL || name[0] == '\0' ||
            strcmp(name, ha_yaml_text_at(c->cluster, "metadata.name")) == 0);
}

/* The reference has moved with the versions of the API. */
static const struct ha_yaml *machine_ref(const struct ha_yaml *spec)
{
    static const char *const paths[] = {"machineTemplate.spec.infrastructureRef",
                                        "machineTemplate.infrastructureRef",
                                        "infrastructureTemplate"};
    const struct ha_yaml *ref = NULL;

    for (size_t i = 0; i < sizeof(paths) / sizeof(paths[0]) && ref == NULL; i++) {
        ref = ha_yaml_at(spec, paths[i]);
    }
    return ref;
}

/* The provider's object for the cluster, or NULL. If the input lacks the Cluster that
 * refers to it, the machines tell its kind: an AWSMachineTemplate has an AWSCluster. */
static const struct ha_yaml *find_infrastructure(struct capi *c)
{
    const struct ha_yaml *others = c->d.cluster->others;
    const char *machine = ha_yaml_text_at(machine_ref(c->spec), "kind");
    const char *suffix = strstr(machine, "MachineTemplate");
    const struct ha_yaml *found = NULL;
    uint32_t n = 0;

    if (c->cluster != NULL || suffix == NULL) {
        return ha_capi_follow(&c->d, ha_yaml_at(c->cluster, "spec.infrastructureRef"));
    }
    const char *kind = sim_arena_printf(c->d.in.arena, "%.*sCluster",
                                        (int)(suffix - machine), machine);

    for (uint32_t i = 0; i < others->n; i++) {
        if (ha_is_object_of(others->item[i], "infrastructure." CAPI, kind)) {
            found = others->item[i];
            n++;
        }
    }
    return n == 1 ? found : NULL;
}

/* ---- zones ---- */

/* On AWS, the failure domains are the zones of the private subnets
 * (cluster-api-provider-aws, AWSClusterReconciler). It skips Local and Wavelength
 * Zones, whose names go on after the region's number: us-west-2-lax-1a. Returns the
 * number of private subnets that name no zone. */
static uint32_t add_subnets(struct capi *c, struct ha_yaml *zones,
                            const struct ha_yaml *subnets)
{
    uint32_t n_unknown = 0;

    for (uint32_t i = 0; i < ha_yaml_count(subnets); i++) {
        const char *zone =
            ha_yaml_text(ha_yaml_get(subnets->item[i], "availabilityZone"), NULL);
        const bool is_private = !ha_is_true_at(subnets->item[i], "isPublic");

        if (is_private && zone != NULL &&
            strchr(zone + strcspn(zone, "123456789"), '-') == NULL) {
            ha_draft_add_name(&c->d, zones, zone);
        }
        n_unknown += is_private && zone == NULL;
    }
    return n_unknown;
}

/* The zones of the region that the file names, up to three. Sources: Microsoft, "List
 * of Azure regions" (September 2025); for us-west-1, eksctl's pkg/az/az.go. */
static int64_t count_region_zones(const struct ha_yaml *infra)
{
    static const char without_zones[] =
        "australiacentral|australiacentral2|australiasoutheast|brazilsoutheast|"
        "canadaeast|francesouth|germanynorth|koreasouth|northcentralus|norwaywest|"
        "southafricawest|southindia|switzerlandwest|uaecentral|ukwest|westcentralus|"
        "westindia|westus";

    if (ha_is_among(ha_yaml_text_at(infra, "spec.location"), without_zones)) {
        return 1;
    }
    return strcmp(ha_yaml_text_at(infra, "spec.region"), "us-west-1") == 0 ? 2 : 3;
}

static void assume_zones(struct capi *c, int64_t n)
{
    static const char *const words[] = {"one zone", "two zones", "three zones"};

    SIM_CHECK(n >= 1 && n <= 3);
    if (!c->d.cluster->is_host && !ha_draft_is_overridden(&c->d, "zones")) {
        const char *region = c->catalog != NULL && n < 3 ? "a region with " : "";

        ha_draft_assume_as(&c->d,
                           ha_assumed(HA_DECISIVE, "the current nodes are in %s%s",
                                      region, words[n - 1]),
                           "%s%s (--set 'zones={%s}')", region, words[n - 1],
                           n < 3 ? "a,b,c" : "a");
    }
}

/* Azure's spec.failureDomains does not list the zones. It only closes some of the
 * region's to the control plane (cluster-api-provider-azure, AzureClusterClassSpec). */
static void add_open_zones(struct capi *c, struct ha_yaml *zones,
                           const struct ha_yaml *listed)
{
    static const char *const names[] = {"1", "2", "3"};

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        const struct ha_yaml *zone = ha_yaml_get(listed, names[i]);

        if (zone == NULL || ha_is_true_at(zone, "controlPlane")) {
            ha_draft_add_name(&c->d, zones, names[i]);
        }
    }
    if (zones->n == 0 &&
        ha_read_fail(&c->d.in, listed, "all zones are closed to the control plane")) {
        sim_err_hint(c->d.in.err, "write controlPlane: true for at least one");
    }
}

/* For a host, it returns NULL unless the input names the zones. */
static struct ha_yaml *find_zones(struct capi *c)
{
    static const char *const paths[] = {"status.failureDomains", "spec.failureDomains",
                                        "spec.controlPlaneAvailabilityZones",
                                        "spec.controlPlaneRegions"};
    const struct ha_yaml *infra = find_infrastructure(c);
    const int64_t limit = ha_count_in(
        ha_yaml_text_at(infra, "spec.network.vpc.availabilityZoneUsageLimit"));
    struct ha_yaml *zones = ha_yaml_new_list(c->d.in.arena);
    int64_t n = c->catalog != NULL ? count_region_zones(infra) : 1;
    const bool is_azure =
        ha_is_object_of(infra, "infrastructure." CAPI, "AzureCluster");
    uint32_t n_unknown = 0;

    for (size_t i = 0; i < sizeof(paths) / sizeof(paths[0]) && zones->n == 0; i++) {
        const struct ha_yaml *listed = ha_yaml_at(infra, paths[i]);

        if (!is_azure || i == 0) {
            ha_capi_add_domains(&c->d, zones, listed);
        } else if (!ha_yaml_is_null(listed) && n > 1) {
            add_open_zones(c, zones, listed);
        }
    }
    if (zones->n == 0 && ha_is_object_of(infra, "infrastructure." CAPI, "AWSCluster")) {
        n_unknown =
            add_subnets(c, zones, ha_yaml_at(infra, "spec.network.subnets")) +
            add_subnets(c, zones, ha_yaml_at(infra, "spec.networkSpec.subnets"));
    }
    if (zones->n > 0 && n_unknown == 0) {
        return zones;
    }
    if (n_unknown > 0 && zones->n + n_unknown < n) {
        n = zones->n + n_unknown; /* a subnet lies in one zone */
    } else if (limit > 0 && limit <= 26 &&
               (n != 2 || limit < n)) { /* a region of two has no more */
        n = limit;
    } else {
        assume_zones(c, n);
    }
    if (c->d.cluster->is_host) {
        return NULL;
    }
    for (int z = 0; zones->n < n; z++) {
        ha_draft_add_name(&c->d, zones, sim_arena_printf(c->d.in.arena, "%c", 'a' + z));
    }
    return zones;
}

/* ---- the control plane ---- */

static void read_replicas(struct capi *c)
{
    const struct ha_yaml *node = ha_yaml_get(c->spec, "replicas");
    const char *text = ha_yaml_text(node, "");
    const bool is_open = ha_is_variable(text) && ha_count_in(text) < 0;
    const bool is_first = c->d.in.code == 0;

    if (is_open && c->d.cluster->has_count) {
        return;
    }
    ha_draft_set_count(&c->d, c->d.tree, "nodes",
                       ha_draft_read_count(&c->d, c->spec, "replicas", 1), node);
    if (is_open && is_first) {
        sim_err_hint(c->d.in.err, "add --replicas 3, or give the output of clusterctl "
                                  "generate cluster");
    }
}

static bool has_health_check(const struct capi *c)
{
    const struct ha_yaml *others = c->d.cluster->others;

    for (uint32_t i = 0; i < others->n; i++) {
        if (is_part(c, others->item[i], "MachineHealthCheck") &&
            ha_yaml_get(ha_yaml_at(others->item[i], "spec.selector.matchLabels"),
                        CAPI "/control-plane") != NULL) {
            return true;
        }
    }
    return false;
}

/* Returns the item of `files` with the manifest of kube-vip, or NULL. */
static const struct ha_yaml *find_kube_vip(struct capi *c)
{
    const struct ha_yaml *files =
        ha_read_list(&c->d.in, c->spec, "kubeadmConfigSpec.files");
    const struct ha_yaml *found = NULL;

    for (uint32_t i = 0; files != NULL && i < files->n; i++) {
        const char *path = ha_yaml_text_at(files->item[i], "path");

        if (strstr(path, "kube-vip") != NULL &&
            (found == NULL || strstr(path, "/manifests/") != NULL)) {
            found = files->item[i];
        }
    }
    return found;
}

/* kube-vip's own manual lets a command write that manifest. */
static bool has_kube_vip_command(struct capi *c)
{
    const struct ha_yaml *commands =
        ha_read_list(&c->d.in, c->spec, "kubeadmConfigSpec.preKubeadmCommands");

    for (uint32_t i = 0; i < ha_yaml_count(commands); i++) {
        const struct ha_yaml *command = commands->item[i];

        if (command->kind == HA_YAML_SCALAR &&
            strstr(command->written, "kube-vip manifest") != NULL) {
            return true;
        }
    }
    return false;
}

/* Returns a variable of the static Pod in a file, or else `usual`. */
static const char *pod_variable(struct capi *c, const struct ha_yaml *file,
                                const char *name, const char *usual)
{
    const struct ha_yaml *content = ha_yaml_get(file, "content");
    const char *text = ha_yaml_text(content, NULL) != NULL ? content->written : "";
    struct ha_docs docs;

    if (ha_docs_parse(c->d.in.arena, "kube-vip", text, strlen(text), &docs, NULL) !=
            0 ||
        docs.n == 0) {
        return usual;
    }
    const struct ha_yaml *all = ha_yaml_at(docs.doc[0], "spec.containers");
    const struct ha_yaml *env =
        ha_yaml_count(all) > 0 ? ha_yaml_get(all->item[0], "env") : NULL;

    for (uint32_t i = 0; env != NULL && i < ha_yaml_count(env); i++) {
        if (strcmp(ha_yaml_text_at(env->item[i], "name"), name) == 0) {
            return ha_yaml_text_at(env->item[i], "value");
        }
    }
    return usual;
}

/* The keys of the providers for Hetzner, IBM, OpenStack, OCI and DigitalOcean. */
static bool has_balancer(struct capi *c)
{
    static const char *const paths[] = {
        "spec.controlPlaneLoadBalancer", "spec.apiServerLoadBalancer",
        "spec.apiServer.managedLoadBalancer", "spec.networkSpec.apiServerLoadBalancer",
        "spec.network.apiServerLoadBalancers"};
    const struct ha_yaml *infra = find_infrastructure(c);

    for (size_t i = 0; i < sizeof(paths) / sizeof(paths[0]); i++) {
        const struct ha_yaml *balancer = ha_yaml_at(infra, paths[i]);

        if (!ha_yaml_is_null(balancer)) {
            return strcmp(ha_yaml_text_at(balancer, "enabled"), "false") != 0;
        }
    }
    return false;
}

static void read_endpoint(struct capi *c, int64_t n_servers)
{
    struct ha_draft *d = &c->d;
    const struct ha_yaml *vip = find_kube_vip(c);
    const bool is_managed = c->catalog != NULL || has_balancer(c);

    if (!is_managed && vip == NULL && !has_kube_vip_command(c)) {
        ha_draft_doubt_endpoint(d, n_servers);
    } else if (d->cluster->is_host) {
        return;
    } else if (is_managed) {
        ha_draft_set(d, ha_tree_set_map(d->in.arena, d->tree, "loadBalancer"), "kind",
                     "cloud", NULL);
    } else {
        const char *lease = pod_variable(c, vip, "vip_leaseduration", "");
        const char *retry = pod_variable(c, vip, "vip_retryperiod", "2");

        ha_draft_set_vip(d, ha_kube_vip_failover_s(lease, retry));
    }
}

/* With maxSurge: 0, an upgrade removes a machine first, much as the model does. */
static void note_upgrades(struct capi *c)
{
    const char *surge = ha_yaml_text(
        ha_yaml_at(c->spec, "rollout.strategy.rollingUpdate.maxSurge"),
        ha_yaml_text_at(c->spec, "rolloutStrategy.rollingUpdate.maxSurge"));

    if (strcmp(surge, "0") == 0) {
        ha_draft_assume_as(&c->d, ha_assumed(HA_MAJOR, "in-place upgrades"),
                           "in-place upgrades; Cluster API replaces each machine");
        return;
    }
    ha_draft_assume_as(
        &c->d,
        ha_assumed(HA_MAJOR,
                   "upgrades modelled as in-place, which overstates their downtime"),
        "in-place upgrades; Cluster API adds a new machine first, so "
        "its upgrades cause less downtime");
}

static void fill_control_plane(struct capi *c)
{
    struct ha_draft *d = &c->d;
    const struct ha_yaml *etcd =
        ha_yaml_at(c->spec, "kubeadmConfigSpec.clusterConfiguration.etcd.external");
    const struct ha_yaml *members = ha_read_list(&d->in, etcd, "endpoints");

    ha_draft_set(d, d->tree, "distribution", "kubeadm", NULL);
    read_replicas(c);
    ha_capi_price_control_plane(d, ha_capi_follow(d, machine_ref(c->spec)));
    ha_yaml_set(d->in.arena, d->tree, "zones", find_zones(c));
    if (!ha_yaml_is_null(etcd)) {
        struct ha_yaml *out = ha_draft_part(d, d->tree, "etcd", HA_YAML_MAP);

        ha_draft_set(d, out, "placement", "external", etcd);
        if (members != NULL && members->n > 1) {
            ha_draft_set_count(d, out, "members", members->n, members);
        } else {
            ha_draft_assume_as(d, ha_assumed(HA_MAJOR, "3 etcd members"),
                               "3 members of the external etcd (--set etcd.members=N)");
        }
    }
    read_endpoint(c, ha_draft_count_servers(d));
    note_upgrades(c);
    /* Machines of the three large clouds are not lost for good. Cluster API never
     * remediates the only server. */
    if (c->catalog == NULL && has_health_check(c) && ha_draft_count_servers(d) > 1) {
        ha_draft_set(d, ha_tree_set_map(d->in.arena, d->tree, "replacement"), "by",
                     "automatic", NULL);
    }
}

/* ---- the workers ---- */

/* An empty list of taints lets pods run on the servers. The tables skip it. */
static void name_removed_taint(struct ha_draft *d, const char *path)
{
    const struct ha_yaml *doc = d->cluster->doc;
    const struct ha_yaml *taints = ha_yaml_at(doc, path);

    if (taints != NULL && taints->kind == HA_YAML_LIST && taints->n == 0) {
        ha_draft_add_field(d, doc, HA_BEARS_helps, path, "nodeRegistration.taints",
                           taints->place);
    }
}

/* All servers but the first one join, so that configuration stands for all. kubeadm
 * adds its own taint only if the configuration has none. */
static void register_servers(struct ha_draft *d, struct ha_yaml *pool, int64_t n)
{
    const struct ha_yaml *doc = d->cluster->doc;
    const char *join = KUBEADM "joinConfiguration.nodeRegistration";
    const char *init = KUBEADM "initConfiguration.nodeRegistration";
    const char *path = n > 1 && ha_yaml_at(doc, join) != NULL ? join : init;
    const struct ha_yaml *node = ha_yaml_at(doc, path);

    if (ha_yaml_count(ha_yaml_get(node, "taints")) == 0) {
        ha_draft_add_taint(d, pool, HA_CONTROL_PLANE_LABEL ":NoSchedule");
    }
    ha_draft_add_taints(d, pool, ha_yaml_get(node, "taints"));
    ha_flags_apply(d, pool, doc,
                   sim_arena_printf(d->in.arena, "%s.kubeletExtraArgs", path),
                   ha_yaml_get(node, "kubeletExtraArgs"));
    ha_capi_name_scripts(d, doc, "spec.kubeadmConfigSpec");
}

/* The host's API fails with these nodes. Unless the input names their zones, they take
 * those of the workers in turn. */
static void add_servers(struct capi *c)
{
    struct ha_draft *d = &c->d;
    const struct ha_yaml *pools = ha_yaml_get(d->tree, "nodePools");
    const int64_t n = ha_count_in(ha_yaml_text(ha_yaml_get(c->spec, "replicas"), "1"));
    struct ha_yaml *pool = ha_yaml_new_map(d->in.arena);
    struct ha_yaml *zones = find_zones(c);
    struct ha_yaml *of_workers = ha_yaml_new_list(d->in.arena);

    for (uint32_t i = 0; i < ha_yaml_count(pools); i++) {
        ha_capi_add_domains(d, of_workers, ha_yaml_get(pools->item[i], "zones"));
    }
    if (zones == NULL || ha_zones_are_unnamed(of_workers)) {
        zones = of_workers;
        ha_draft_assume(d, "the control plane nodes are in the zones of the workers");
    }
    pool->place = d->tree->place;
    ha_draft_set(d, pool, "name", "control-plane", NULL);
    ha_draft_add_label(d, pool, HA_CONTROL_PLANE_LABEL, "");
    if (ha_yaml_at(c->spec, "kubeadmConfigSpec.clusterConfiguration.etcd.external")) {
        ha_draft_add_label(d, pool, HA_ETCD_LABEL, "false");
    }
    ha_draft_add_label(d, pool, HA_DEDICATED_LABEL, "true");
    register_servers(d, pool, n);
    name_removed_taint(d, KUBEADM "initConfiguration.nodeRegistration.taints");
    name_removed_taint(d, KUBEADM "joinConfiguration.nodeRegistration.taints");
    ha_draft_add_pool(d, pool, zones, n, n);
    read_endpoint(c, n);
}

static void fill_host(struct capi *c)
{
    const struct ha_yaml *others = c->d.cluster->others;
    int64_t n = 0;

    ha_draft_set_version(&c->d, ha_yaml_text_at(c->spec, "version"));
    for (uint32_t i = 0; i < others->n; i++) {
        if (is_part(c, others->item[i], "MachineDeployment") ||
            is_part(c, others->item[i], "MachinePool")) {
            n += ha_capi_add_workers(&c->d, others->item[i]);
        }
    }
    if (n == 0 &&
        ha_read_fail(&c->d.in, c->d.cluster->doc,
                     "this Cluster API cluster has no workers to host pods")) {
        sim_err_hint(c->d.in.err, "add its MachineDeployments; or, %s", HA_GIVE_NODES);
    }
    if (!c->d.cluster->is_alone) {
        add_servers(c);
    } else {
        ha_draft_assume_as(&c->d, ha_assumed(HA_MAJOR, "the control plane stays up"),
                           "the control plane stays up (nines run evaluates it)");
    }
}

static void read_flags(struct capi *c)
{
    static const char *const components[] = {"etcd.local", "apiServer",
                                             "controllerManager"};
    const struct ha_yaml *doc = c->d.cluster->doc;

    for (size_t i = 0; i < sizeof(components) / sizeof(components[0]); i++) {
        const char *path = sim_arena_printf(
            c->d.in.arena, "spec.kubeadmConfigSpec.clusterConfiguration.%s.extraArgs",
            components[i]);

        ha_flags_apply(&c->d, NULL, doc, path, ha_yaml_at(doc, path));
    }
    const struct ha_yaml *etcd =
        ha_yaml_at(c->spec, "kubeadmConfigSpec.clusterConfiguration.etcd.local");

    ha_flags_tune_etcd(&c->d, ha_yaml_get(etcd, "extraArgs"),
                       ha_yaml_get(etcd, "extraEnvs"));
}

static int read_cluster(const struct ha_form_call *call,
                        const struct ha_installed *cluster, struct ha_form_result *out,
                        struct sim_err *err)
{
    struct capi c = {.d = ha_draft_begin(call, cluster, out, err),
                     .spec = ha_yaml_get(cluster->doc, "spec"),
                     .cluster = find_cluster(cluster)};

    for (size_t i = 0; i < sizeof(clouds) / sizeof(clouds[0]); i++) {
        if (strcmp(ha_yaml_text_at(machine_ref(c.spec), "kind"), clouds[i].kind) == 0) {
            c.catalog = clouds[i].catalog;
        }
    }
    ha_draft_set_catalog(&c.d, c.catalog);
    if (cluster->is_host) {
        fill_host(&c);
    } else {
        fill_control_plane(&c);
        ha_draft_search(&c.d, cluster->doc, "KubeadmControlPlane", c.spec, "spec");
    }
    read_flags(&c);
    return ha_draft_finish(&c.d, "a Cluster API cluster");
}

bool ha_form_kubeadm_control_plane_matches(const struct ha_yaml *doc)
{
    return ha_is_object_of(doc, "controlplane." CAPI, "KubeadmControlPlane");
}

int ha_form_kubeadm_control_plane_read(const struct ha_form_call *call,
                                       const struct ha_yaml *doc,
                                       struct ha_form_result *out, struct sim_err *err)
{
    (void)err;
    ha_installed_add(call, doc, ha_yaml_text(ha_yaml_at(doc, "metadata.name"), NULL),
                     read_cluster, out);
    return 0;
}
