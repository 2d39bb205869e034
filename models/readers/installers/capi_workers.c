/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The nodes of a MachineDeployment or MachinePool. Their size and system stand in the
 * object of the infrastructure provider, their labels and taints in the KubeadmConfig.
 * Sources: The Cluster API Book, "Metadata propagation" and "Autoscaling"; the API
 * references of the providers for AWS, Azure, GCP and vSphere.
 */
#include "models/readers/installers/capi_workers.h"

#include <string.h>

#include "models/account/risky_words.h"
#include "models/host/instance_types.h"
#include "models/readers/apps/app_hosts.h"
#include "models/readers/installers/component_flags.h"

#define GROUP_SIZE "cluster.x-k8s.io/cluster-api-autoscaler-node-group-"

const struct ha_yaml *ha_capi_follow(const struct ha_draft *d,
                                     const struct ha_yaml *ref)
{
    const struct ha_yaml *others = d->cluster->others;

    for (uint32_t i = 0; i < others->n; i++) {
        if (strcmp(ha_yaml_text_at(others->item[i], "kind"),
                   ha_yaml_text_at(ref, "kind")) == 0 &&
            strcmp(ha_yaml_text_at(others->item[i], "metadata.name"),
                   ha_yaml_text_at(ref, "name")) == 0) {
            return others->item[i];
        }
    }
    return NULL;
}

void ha_capi_add_domains(struct ha_draft *d, struct ha_yaml *zones,
                         const struct ha_yaml *domains)
{
    for (uint32_t i = 0; domains != NULL && i < domains->n; i++) {
        const bool is_map = domains->kind == HA_YAML_MAP;
        const struct ha_yaml *item =
            is_map ? domains->entry[i].value : domains->item[i];
        const char *name = is_map ? domains->entry[i].key
                                  : ha_yaml_text(item, ha_yaml_text_at(item, "name"));

        if (name[0] != '\0' &&
            strcmp(ha_yaml_text_at(item, "controlPlane"), "false") != 0) {
            ha_draft_add_name(d, zones, name);
        }
    }
}

/* Where a template, or the object of a pool, describes one machine. */
static const char *machine_path(const struct ha_yaml *object)
{
    static const char *const paths[] = {"spec.template.spec", "spec.awsLaunchTemplate",
                                        "spec.template"};

    for (size_t i = 0; i < sizeof(paths) / sizeof(paths[0]); i++) {
        if (ha_yaml_at(object, paths[i]) != NULL) {
            return paths[i];
        }
    }
    return "spec";
}

static const char *type_of(const struct ha_yaml *machine)
{
    return ha_yaml_text(ha_yaml_get(machine, "vmSize"),
                        ha_yaml_text_at(machine, "instanceType"));
}

void ha_capi_price_control_plane(struct ha_draft *d, const struct ha_yaml *infra)
{
    struct ha_instance_type type;

    if (ha_instance_type_find(type_of(ha_yaml_at(infra, machine_path(infra))), &type) &&
        type.usd_month > 0) {
        ha_draft_set(d, ha_draft_part(d, d->tree, "machine", HA_YAML_MAP), "price",
                     sim_arena_printf(d->in.arena, "%.2f/month", type.usd_month),
                     infra);
    }
}

/* The providers for GCP and Azure document this default: RootDeviceSize in
 * gcpmachine_types.go, and OSDisk.DiskSizeGB in types.go. On AWS, the image decides. */
#define DEFAULT_DISK_GIB 30

static void set_disk(struct ha_draft *d, struct ha_yaml *pool, const char *kind,
                     const struct ha_yaml *machine)
{
    const bool is_gcp = strstr(kind, "GCPMachine") == kind;
    const bool is_azure = strstr(kind, "AzureMachine") == kind;

    ha_draft_set_disk(d, pool, machine, "rootDeviceSize",
                      is_gcp ? DEFAULT_DISK_GIB : 0);
    ha_draft_set_disk(d, pool, machine, "osDisk.diskSizeGB",
                      is_azure ? DEFAULT_DISK_GIB : 0);
    ha_draft_set_disk(d, pool, machine, "rootVolume.size", 0);
    ha_draft_set_disk(d, pool, machine, "diskGiB", 0);
    /* vSphere makes a linked clone by default, which keeps its template's disk
     * (VirtualMachineCloneSpec.CloneMode). A full clone can only enlarge that disk, so
     * diskGiB is still a better estimate than nines' own default. */
    if (ha_yaml_get(machine, "diskGiB") != NULL &&
        strcmp(ha_yaml_text_at(machine, "cloneMode"), "fullClone") != 0) {
        ha_draft_assume_as(
            d, ha_assumed(HA_DECISIVE, "the VM template's disk is as large as diskGiB"),
            "a linked clone ignores diskGiB, and keeps its template's disk");
    }
}

static void set_machine(struct ha_draft *d, struct ha_yaml *pool,
                        const struct ha_yaml *infra)
{
    const struct ha_yaml *machine = ha_yaml_at(infra, machine_path(infra));
    const int64_t vcpu = ha_count_in(ha_yaml_text_at(machine, "numCPUs"));
    const int64_t mib = ha_count_in(ha_yaml_text_at(machine, "memoryMiB"));
    const char *type = type_of(machine);

    if (vcpu > 0 && mib > 0) {
        ha_draft_set_capacity(d, pool, vcpu, mib);
    } else if (ha_draft_set_machine_type(d, pool, type) == 0) {
        ha_draft_assume_as(
            d, ha_assumed(HA_MINOR, "4 CPUs and 16Gi per node"),
            "4 vCPU and 16 GiB per node (nines import --host writes a file "
            "to edit)");
    }
    set_disk(d, pool, ha_yaml_text_at(infra, "kind"), machine);
    if (ha_yaml_get(machine, "spotMarketOptions") != NULL ||
        ha_yaml_get(machine, "spotVMOptions") != NULL ||
        strcmp(ha_yaml_text_at(machine, "provisioningModel"), "Spot") == 0 ||
        ha_is_true_at(machine, "preemptible")) {
        ha_tree_set_plain(d->in.arena, pool, "spot", "true");
    }
    if (strcmp(ha_yaml_text_at(machine, "osDisk.osType"), "Windows") == 0 ||
        strcmp(ha_yaml_text_at(machine, "os"), "Windows") == 0) {
        ha_draft_add_label(d, pool, "kubernetes.io/os", "windows");
    }
    ha_draft_search(d, infra, "ProviderMachine", machine, machine_path(infra));
    ha_draft_search(d, infra, "AWSMachinePool", ha_yaml_get(infra, "spec"), "spec");
}

/* Only labels of these domains get from a Machine to its Node. */
static void add_machine_labels(struct ha_draft *d, struct ha_yaml *pool,
                               const struct ha_yaml *labels)
{
    for (uint32_t i = 0; labels != NULL && labels->kind == HA_YAML_MAP && i < labels->n;
         i++) {
        const char *key = labels->entry[i].key;

        if (strstr(key, "node-role.kubernetes.io/") != NULL ||
            strstr(key, "node-restriction.kubernetes.io/") != NULL ||
            strstr(key, "node.cluster.x-k8s.io/") != NULL) {
            ha_draft_add_label(d, pool, key, ha_yaml_text(labels->entry[i].value, ""));
        }
    }
}

/* Files and commands do much that is harmless, so only risky words count. */
void ha_capi_name_scripts(struct ha_draft *d, const struct ha_yaml *object,
                          const char *path)
{
    static const char *const keys[] = {"files", "bootCommands", "preKubeadmCommands",
                                       "postKubeadmCommands"};

    for (size_t k = 0; k < sizeof(keys) / sizeof(*keys); k++) {
        const char *own = sim_arena_printf(d->in.arena, "%s.%s", path, keys[k]);
        const struct ha_yaml *list = ha_yaml_at(object, own);

        for (uint32_t i = 0; i < ha_yaml_count(list); i++) {
            const struct ha_yaml *item = list->item[i];

            if (ha_text_is_risky(item)) {
                ha_draft_add_field(d, object, HA_BEARS_script, own, keys[k],
                                   item->place);
                break;
            }
        }
    }
}

static void register_nodes(struct ha_draft *d, struct ha_yaml *pool,
                           const struct ha_yaml *config)
{
    const char *spec =
        ha_yaml_at(config, "spec.template") != NULL ? "spec.template.spec" : "spec";
    const char *path =
        sim_arena_printf(d->in.arena, "%s.joinConfiguration.nodeRegistration", spec);
    const struct ha_yaml *node = ha_yaml_at(config, path);

    if (strstr(ha_yaml_text_at(config, "kind"), "KubeadmConfig") == NULL) {
        ha_draft_assume(d, "workers without a KubeadmConfig have no labels or taints "
                           "of their own");
    }
    if (strstr(ha_yaml_text_at(node, "criSocket"), "npipe:") != NULL) {
        ha_draft_add_label(d, pool, "kubernetes.io/os", "windows");
    }
    ha_draft_add_taints(d, pool, ha_yaml_get(node, "taints"));
    ha_flags_apply(d, pool, config,
                   sim_arena_printf(d->in.arena, "%s.kubeletExtraArgs", path),
                   ha_yaml_get(node, "kubeletExtraArgs"));
    ha_draft_search(d, config, "KubeadmConfig", ha_yaml_get(config, "spec"), "spec");
    ha_capi_name_scripts(d, config, spec);
}

static const struct ha_yaml *zones_of(struct ha_draft *d, const struct ha_yaml *object,
                                      const struct ha_yaml *infra)
{
    const char *domain = ha_yaml_text_at(object, "spec.template.spec.failureDomain");
    struct ha_yaml *zones = ha_yaml_new_list(d->in.arena);

    ha_capi_add_domains(d, zones, ha_yaml_at(infra, "spec.availabilityZones"));
    if (zones->n == 0) {
        ha_capi_add_domains(d, zones, ha_yaml_at(object, "spec.failureDomains"));
    }
    if (domain[0] != '\0') {
        ha_draft_add_name(d, zones, domain);
    }
    if (zones->n == 0) {
        ha_draft_assume_as(
            d, ha_assumed(HA_DECISIVE, "nodes without a zone are in the same zone"),
            "workers without a failure domain share one zone");
        ha_draft_add_name(d, zones, "default");
    }
    return ha_draft_emptiest_first(d, zones);
}

int64_t ha_capi_add_workers(struct ha_draft *d, const struct ha_yaml *object)
{
    const struct ha_yaml *spec = ha_yaml_at(object, "spec.template.spec");
    const struct ha_yaml *infra =
        ha_capi_follow(d, ha_yaml_get(spec, "infrastructureRef"));
    const struct ha_yaml *notes = ha_yaml_at(object, "metadata.annotations");
    const int64_t least =
        ha_count_in(ha_yaml_text(ha_yaml_get(notes, GROUP_SIZE "min-size"), ""));
    const int64_t most =
        ha_count_in(ha_yaml_text(ha_yaml_get(notes, GROUP_SIZE "max-size"), ""));
    const int64_t count =
        ha_draft_read_count(d, object, "spec.replicas", least >= 0 ? least : 1);
    struct ha_yaml *pool = ha_yaml_new_map(d->in.arena);

    pool->place = object->place;
    ha_draft_set(d, pool, "name", ha_yaml_text_at(object, "metadata.name"), object);
    set_machine(d, pool, infra);
    add_machine_labels(d, pool, ha_yaml_at(object, "spec.template.metadata.labels"));
    register_nodes(d, pool, ha_capi_follow(d, ha_yaml_at(spec, "bootstrap.configRef")));
    /* An AWSMachinePool has limits of its own, with or without an autoscaler. */
    const int64_t group_least = ha_count_in(ha_yaml_text_at(infra, "spec.minSize"));
    const int64_t kept = group_least > least ? group_least : least;

    ha_draft_set_minimum(d, pool, kept < count ? kept : count);
    ha_draft_set_maximum(d, pool, ha_count_in(ha_yaml_text_at(infra, "spec.maxSize")));
    ha_draft_add_pool(d, pool, zones_of(d, object, infra), count, most);
    ha_draft_search(d, object, "MachineDeployment", ha_yaml_get(object, "spec"),
                    "spec");
    return count;
}
