/* SPDX-License-Identifier: GPL-3.0-or-later */
/* From a list of machines with roles to a kind: Host or a kind: ControlPlane. */
#include "models/readers/installers/machines.h"

#include <string.h>

#include "models/design/pods/node_duties.h"
#include "models/host/node_edit.h"
#include "models/host/server_labels.h"
#include "models/readers/forms/addresses.h"
#include "models/readers/installers/draft_endpoint.h"
#include "models/readers/trees/machine_zones.h"
#include "models/text/file_advice.h"

struct ha_machine *ha_machines_add(struct ha_draft *d, struct ha_machines *all,
                                   const char *name, const struct ha_yaml *at)
{
    struct ha_machine *machine;

    if (all->machine == NULL) {
        all->machine =
            sim_arena_calloc(d->in.arena, HA_DRAFT_MOST_NODES, sizeof(*all->machine));
    }
    if (all->n == HA_DRAFT_MOST_NODES) {
        ha_read_fail(&d->in, at, "more than %d machines", HA_DRAFT_MOST_NODES);
        return &all->machine[all->n - 1];
    }
    machine = &all->machine[all->n++];
    machine->node = ha_yaml_new_map(d->in.arena);
    machine->node->place = at->place;
    ha_draft_set(d, machine->node, "name", name, at);
    return machine;
}

uint32_t ha_machines_count_control(const struct ha_machines *all)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < all->n; i++) {
        n += all->machine[i].is_control;
    }
    return n;
}

static const char *zone_of(const struct ha_machine *machine)
{
    const char *zone = ha_yaml_text(
        ha_yaml_get(ha_yaml_get(machine->node, "labels"), HA_ZONE_LABEL), "");

    return zone[0] != '\0' ? zone : "default";
}

static const char *name_of(const struct ha_machine *machine)
{
    return ha_yaml_text_at(machine->node, "name");
}

/* Returns the one machine that has the API's address, or NULL. */
static const struct ha_machine *find_holder(const struct ha_draft *d,
                                            const struct ha_machines *all)
{
    const char *owner = ha_address_owner(d->call->arena, d->out->installer.owners,
                                         ha_yaml_text(all->endpoint, ""));

    for (const struct ha_machine *m = all->machine; m < all->machine + all->n; m++) {
        if (owner != NULL ? strcmp(name_of(m), owner) == 0
                          : m->is_control && all->entrance == HA_ENTRANCE_ONE_NODE) {
            return m;
        }
    }
    return NULL;
}

/* ---- the host ---- */

static void assume_one_zone(struct ha_draft *d)
{
    ha_draft_assume_as(
        d, ha_assumed(HA_DECISIVE, "nodes without a zone are in the same zone"),
        "nodes without a zone label share one zone");
}

/* Labels a machine on which the host's API depends. One that runs no pods becomes a
 * tainted node. It joins the first zone if it or all workers lack a zone label, because
 * a made-up zone would change what the spread constraints allow. */
static void add_server(struct ha_draft *d, const struct ha_machines *all,
                       const struct ha_machine *m)
{
    struct ha_yaml *zones = ha_draft_part(d, d->tree, "zones", HA_YAML_LIST);
    const char *zone = zone_of(m);
    const bool is_node = m->is_control && !m->lacks_kubelet;

    if (m->is_control) {
        ha_draft_add_label(d, m->node, HA_CONTROL_PLANE_LABEL, "");
    }
    if (all->n_external_etcd > 0) {
        ha_draft_add_label(d, m->node, HA_ETCD_LABEL, m->is_etcd ? "true" : "false");
    }
    if (ha_yaml_get(m->node, "zone") != NULL || zones->n == 0) {
        return; /* it is among the workers already, or the host is refused as empty */
    }
    if (strcmp(zone, "default") == 0 || ha_zones_are_unnamed(zones)) {
        zone = zones->item[0]->text;
        ha_draft_add_label(
            d, m->node, ha_zones_are_unnamed(zones) ? HA_ZONE_LABEL : HA_NO_ZONE_LABEL,
            zone);
        assume_one_zone(d);
    }
    if (!is_node) {
        ha_draft_add_label(d, m->node, HA_NO_KUBELET_LABEL, "true");
    }
    ha_draft_add_label(d, m->node, HA_DEDICATED_LABEL, "true");
    ha_draft_add_name(d, zones, zone);
    ha_draft_set(d, m->node, "zone", zone, m->node);
    ha_draft_add_taint(d, m->node,
                       is_node ? HA_CONTROL_PLANE_LABEL ":NoSchedule"
                               : HA_NO_KUBELET_LABEL ":NoSchedule");
    ha_yaml_append(d->in.arena, ha_draft_part(d, d->tree, "nodes", HA_YAML_LIST),
                   m->node);
}

/* A kubelet on a server uses the API server beside it. Any other kubelet uses the API's
 * address, unless it has a local proxy. */
static void add_servers(struct ha_draft *d, const struct ha_machines *all)
{
    const struct ha_machine *const end = all->machine + all->n;
    const struct ha_machine *holder = NULL;

    for (const struct ha_machine *m = all->machine; m < end; m++) {
        if (m->is_worker && !m->is_control && !m->has_api_proxy) {
            holder = find_holder(d, all);
            if (holder == NULL && all->entrance == HA_ENTRANCE_UNKNOWN) {
                ha_draft_doubt_endpoint(d, ha_machines_count_control(all));
            }
            break;
        }
    }
    for (const struct ha_machine *m = all->machine; m < end; m++) {
        if (m->is_control || m->is_etcd || m == holder) {
            add_server(d, all, m);
        }
    }
    if (holder != NULL && (ha_machines_count_control(all) > 1 || !holder->is_control)) {
        ha_draft_add_label(d, holder->node, HA_API_ADDRESS_LABEL, "true");
        ha_draft_assume_as(
            d,
            ha_assumed(HA_DECISIVE, "workers reach the API only at %.40s",
                       name_of(holder)),
            "the workers reach the API only at the address of %.60s", name_of(holder));
    }
}

static void fill_host(struct ha_draft *d, const struct ha_machines *all)
{
    struct ha_yaml *zones = ha_tree_set_list(d->in.arena, d->tree, "zones");
    struct ha_yaml *nodes = ha_tree_set_list(d->in.arena, d->tree, "nodes");
    bool has_workers = false;

    for (uint32_t i = 0; i < all->n; i++) {
        has_workers = has_workers || all->machine[i].is_worker;
    }
    if (!has_workers) {
        ha_draft_assume(d, "pods may run on the control-plane nodes, as there are no "
                           "workers");
    }
    for (uint32_t i = 0; i < all->n; i++) {
        const struct ha_machine *machine = &all->machine[i];

        if (has_workers ? machine->is_worker : machine->is_control) {
            if (strcmp(zone_of(machine), "default") == 0) {
                assume_one_zone(d);
            }
            ha_draft_add_name(d, zones, zone_of(machine));
            ha_draft_set(d, machine->node, "zone", zone_of(machine), machine->node);
            ha_yaml_append(d->in.arena, nodes, machine->node);
        }
    }
    if (!d->cluster->is_alone) {
        add_servers(d, all);
    } else {
        ha_draft_assume_as(d, ha_assumed(HA_MAJOR, "the control plane stays up"),
                           "the control plane stays up (nines run evaluates it)");
    }
    ha_draft_assume_as(d, ha_assumed(HA_MINOR, "4 CPUs and 16Gi per node"),
                       "4 vCPU and 16 GiB per node (nines import --host writes a file "
                       "to edit)");
}

/* ---- the control plane ---- */

static bool has_zone(const struct ha_machine *machine)
{
    return strcmp(zone_of(machine), "default") != 0;
}

static bool has_role(const struct ha_machine *machine, bool is_etcd)
{
    return is_etcd ? machine->is_etcd : machine->is_control;
}

/* Can each machine of the control plane be called by its name? */
static bool have_names(const struct ha_machines *all, struct sim_arena *arena)
{
    struct ha_intern seen;

    ha_intern_init(&seen, arena);
    for (uint32_t i = 0; i < all->n; i++) {
        const char *name = name_of(&all->machine[i]);

        if (name[0] == '\0' || ha_is_variable(name) ||
            ha_intern_text(&seen, name) != i) {
            return false;
        }
    }
    return true;
}

/* Zones with more than an even share of the machines come first. */
static void order_zones(struct ha_yaml *zones)
{
    const uint32_t total = ha_zones_count_machines(zones);

    for (uint32_t z = 0, n_first = 0; z < zones->n; z++) {
        const struct ha_entry zone = zones->entry[z];

        if (zone.value->n > total / zones->n) {
            memmove(&zones->entry[n_first + 1], &zones->entry[n_first],
                    (z - n_first) * sizeof(zone));
            zones->entry[n_first++] = zone;
        }
    }
}

/* The machines of each zone. Those of an etcd that shares some with the API servers
 * are only counted, because no two machines may have one name. */
static struct ha_yaml *list_zones(struct ha_draft *d, const struct ha_machines *all,
                                  bool is_etcd, const char *unlabelled)
{
    struct ha_yaml *zones = ha_yaml_new_map(d->in.arena);
    bool is_named = have_names(all, d->in.arena);

    zones->place = d->tree->place;
    for (uint32_t at = 0; at < all->n; at++) {
        const struct ha_machine *m = &all->machine[at];

        if (has_role(m, is_etcd)) {
            struct ha_yaml *list = ha_draft_part(
                d, zones, has_zone(m) ? zone_of(m) : unlabelled, HA_YAML_LIST);

            ha_yaml_append(
                d->in.arena, list,
                ha_yaml_merge(d->in.arena, NULL, ha_yaml_get(m->node, "name")));
            is_named = is_named && !(is_etcd && m->is_control);
        }
    }
    order_zones(zones);
    for (uint32_t z = 0; !is_named && z < zones->n; z++) {
        ha_draft_set_count(d, zones, zones->entry[z].key, zones->entry[z].value->n,
                           NULL);
    }
    return zones;
}

/* Adds an item of struct ha_machine_wish's `known`. */
static void list_machine(struct ha_draft *d, const struct ha_machine *m,
                         const char *zone)
{
    struct ha_installer_facts *facts = &d->out->installer;

    if (facts->machines == NULL) {
        facts->machines = ha_yaml_new_list(d->in.arena);
    }
    struct ha_yaml *item = ha_tree_add_map(d->in.arena, facts->machines);

    ha_draft_set(d, item, "name", name_of(m), NULL);
    ha_draft_set(d, item, "zone", zone, NULL);
    ha_tree_set_plain(d->in.arena, item, "worker", m->is_control ? "false" : "true");
    ha_tree_set_plain(d->in.arena, item, "etcd", m->is_etcd ? "true" : "false");
}

static void fill_zones(struct ha_draft *d, const struct ha_machines *all)
{
    uint32_t n_labelled[2] = {0, 0}; /* API servers, members of an external etcd */

    for (uint32_t at = 0; at < all->n; at++) {
        const struct ha_machine *m = &all->machine[at];

        n_labelled[0] += m->is_control && has_zone(m);
        n_labelled[1] += m->is_etcd && has_zone(m);
    }
    const char *unlabelled = n_labelled[0] > 0 ? "default" : "a";

    if (n_labelled[0] < ha_machines_count_control(all) &&
        !ha_draft_is_overridden(d, "zones")) {
        ha_draft_assume_as(
            d,
            ha_assumed(HA_DECISIVE, n_labelled[0] == 0
                                        ? "the current nodes are in one zone"
                                        : "nodes without a zone are in the same zone"),
            n_labelled[0] == 0 ? "one zone (--set 'zones={a,b,c}')"
                               : "nodes without a zone label share one zone");
    }
    ha_yaml_set(d->in.arena, d->tree, "zones", list_zones(d, all, false, unlabelled));
    if (all->n_external_etcd > 0 && n_labelled[1] > 0) {
        ha_yaml_set(d->in.arena, ha_draft_part(d, d->tree, "etcd", HA_YAML_MAP),
                    "zones", list_zones(d, all, true, unlabelled));
    } else if (all->n_external_etcd > 0 && n_labelled[0] > 0) {
        ha_draft_assume(d, "etcd members spread evenly across zones (etcd.zones)");
    }
    d->out->installer.etcd_machines = ha_yaml_new_map(d->in.arena);
    for (uint32_t i = have_names(all, d->in.arena) ? 0 : all->n; i < all->n; i++) {
        const struct ha_machine *m = &all->machine[i];
        const char *zone = has_zone(m) ? zone_of(m) : unlabelled;

        if (m->is_etcd && !m->is_control) {
            ha_draft_set(d, d->out->installer.etcd_machines, name_of(m), zone, NULL);
        } else if (m->is_control ||
                   (m->is_worker && has_zone(m) == (n_labelled[0] > 0))) {
            list_machine(d, m, zone);
        }
    }
}

static void set_holder(struct ha_draft *d, const struct ha_machine *holder,
                       const struct ha_yaml *endpoint)
{
    struct ha_yaml *out = ha_draft_part(d, d->tree, "loadBalancer", HA_YAML_MAP);

    ha_draft_set(d, out, holder->is_control ? "failover" : "kind",
                 holder->is_control ? "none" : "machine",
                 endpoint != NULL ? endpoint : holder->node);
    if (holder->is_control && d->out->installer.machines != NULL) {
        ha_draft_set(d, out, "node", name_of(holder), holder->node);
    }
}

/* Nodes that --replicas or a step adds do not change the address. */
static void fill_entrance(struct ha_draft *d, const struct ha_machines *all)
{
    const struct ha_machine *holder = find_holder(d, all);

    if (ha_draft_has_balancer(d)) {
        return;
    }
    if (holder != NULL) {
        set_holder(d, holder, all->endpoint);
        if (holder->is_control && all->entrance == HA_ENTRANCE_VIP) {
            ha_draft_set_vip(d, 0); /* It exists, but the endpoint does not use it. */
        }
        if (ha_draft_count_servers(d) > 1 &&
            !ha_draft_is_overridden(d, "loadBalancer.failover")) {
            ha_draft_assume_as(
                d,
                ha_assumed(HA_DECISIVE, "clients connect to a single node's "
                                        "address"),
                "clients get the address of one node, %.60s, and it never "
                "moves (--set loadBalancer.kind=vip, or =cloud)",
                name_of(holder));
        }
    } else if (all->entrance == HA_ENTRANCE_VIP) {
        ha_draft_set_vip(d, all->vip_failover_s);
    } else {
        ha_draft_doubt_endpoint(d, ha_machines_count_control(all));
    }
}

static void fill_control_plane(struct ha_draft *d, const struct ha_machines *all)
{
    const struct ha_machine *first = all->machine;

    while (!first->is_control) {
        first++;
    }
    ha_draft_set(d, d->tree, "distribution", all->distribution, NULL);
    ha_draft_set_count(d, d->tree, "nodes", ha_machines_count_control(all),
                       first->node);
    fill_zones(d, all);
    d->out->installer.labels = ha_yaml_new_map(d->in.arena);
    for (const struct ha_machine *m = all->machine; m < all->machine + all->n; m++) {
        ha_tree_set_tree(d->in.arena, d->out->installer.labels, name_of(m),
                         ha_yaml_get(m->node, "labels"));
    }
    if (all->n_external_etcd > 0) {
        struct ha_yaml *etcd = ha_draft_part(d, d->tree, "etcd", HA_YAML_MAP);

        ha_draft_set(d, etcd, "placement", "external", NULL);
        ha_draft_set_count(d, etcd, "members", all->n_external_etcd, NULL);
    }
    fill_entrance(d, all);
}

int ha_machines_finish(struct ha_draft *d, const struct ha_machines *all)
{
    const bool is_host = d->cluster->is_host;

    if (all->n == 0 || (!is_host && ha_machines_count_control(all) == 0)) {
        if (ha_read_fail(&d->in, d->cluster->doc, "the file describes %s without %s",
                         all->tool, is_host ? "machines" : "control-plane nodes")) {
            sim_err_hint(d->in.err, "add them, or, " HA_GIVE_CONTROL_PLANE("%s"),
                         all->distribution);
        }
        return d->in.code;
    }
    for (const struct ha_machine *m = all->machine; m < all->machine + all->n; m++) {
        ha_address_add(d->call->arena, d->out->installer.owners, name_of(m),
                       name_of(m));
        for (size_t k = 0; k < sizeof(m->address) / sizeof(m->address[0]); k++) {
            ha_address_add(d->call->arena, d->out->installer.owners, name_of(m),
                           m->address[k]);
        }
    }
    ha_draft_set_catalog(d, NULL);
    if (is_host) {
        fill_host(d, all);
    } else {
        fill_control_plane(d, all);
    }
    return ha_draft_finish(d, all->tool);
}
