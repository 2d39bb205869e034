/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A control plane on its own machines, described as a design that the model knows.
 *
 *   machines      nodes of a host that has no other tasks (machine_order.c)
 *   processes     static pods: each is tied to its node (struct ha_workload.node) and
 *                 tolerates every NoExecute taint, so nothing moves or evicts it
 *   witness       one more machine, with only a member of etcd
 *   disk          a volume that is tied to the node
 *   upgrades      drains. A disruption budget of one pod makes people wait until all
 *                 other nodes are healthy, as kubeadm and Cluster API require
 *   lost machine  node.hw_perm.repair: detection, response and rebuild together. The
 *                 new machine has an empty disk, and its member catches up
 *   certificates  renewed by upgrades, which restart the pods anyway
 *   kubelet       static pods go on while it hangs, and load balancers ask the API
 *                 server itself. So a node that is only NotReady does not matter
 *   host          none: its API, its DNS and the cloud API are not needed by static
 *                 pods, so their outages are taken out of the catalogue. The
 *                 controllers of the nodes need the control plane's own API
 *
 * kubeadm, Talos, RKE2 and k0s restart etcd, the API server and the controller manager
 * separately. k3s and a standalone vCluster are one process, which ends if one part
 * does; that is the model of a vCluster pod with embedded etcd.
 *
 * The pods themselves are made in static_pods.c, once the host is read.
 * A virtual address is a program (models/vcluster/address.c).
 * The other load balancers are outside systems (models/design/outside/outside.c).
 *
 * Sources: kubernetes/kubeadm (manifests of the static pods: requests, livenessProbe
 * 10 s x 8); Cluster API documentation, MachineHealthCheck (300 s).
 *
 * CoreDNS has 2 replicas as in kubeadm; k3s and vCluster have one. A controller of k0s
 * has no kubelet and runs none, unless it is a worker too. Leaves out: worker nodes.
 */
#include "models/readers/build/control_plane.h"

#include <string.h>

#include "models/design/rates/catalog.h"
#include "models/host/domain_labels.h"
#include "models/host/fields.h"
#include "models/readers/build/build.h"
#include "models/readers/build/control_plane_timers.h"
#include "models/readers/build/control_plane_tree.h"
#include "models/readers/build/machine_order.h"
#include "models/readers/chart/values.h"
#include "models/readers/merge/standalone.h"
#include "models/readers/trees/machine_zones.h"
#include "models/text/yaml_reader.h"

/* The taints of a machine that runs nothing else. Only static pods tolerate them. */
#define ONLY_ETCD "[{key: witness}]"

static const char host_text[] =
    "{cloudController: false, autorepair: false, controlPlanePrice: 0/h,"
    " drain: {limit: none, forced: false, surge: false},"
    " storageClasses: [{name: disk, provisioner: rancher.io/local-path,"
    " default: true}]}";

/* By replacement.by. */
static const struct {
    const char *by;
    double response_s, rebuild_s;
} replacements[] = {
    {"hand", 1800, 86400}, {"spares", 1800, 1800}, {"automatic", 0, 600}};

/* ---- machines ---- */

/* A list of zones may name the witness's among the others, and so does the map of an
 * installer. That does not put other machines there. */
static bool is_witness_alone(const struct ha_build *b, const struct ha_yaml *tree)
{
    const struct ha_yaml *zones = ha_yaml_get(tree, "zones");
    const struct ha_yaml *names = ha_zone_names(b->arena, zones);

    if (witness_of(tree) == NULL ||
        (names->n == 1 && word_is(tree, "witness", names->item[0]->text))) {
        return false;
    }
    return b->facts->installer.is_present ||
           ha_yaml_is_null(ha_yaml_get(zones, witness_of(tree))) ||
           ha_zone_count_machines(ha_yaml_get(zones, witness_of(tree))) == 0;
}

/* The zones of all machines but the witness. */
static struct ha_yaml *own_zones(const struct ha_build *b, const struct ha_yaml *tree)
{
    struct sim_arena *arena = b->arena;
    const struct ha_yaml *zones = ha_zone_names(arena, ha_yaml_get(tree, "zones"));
    struct ha_yaml *own = ha_yaml_new_list(arena);

    own->place = zones->place;
    for (uint32_t i = 0; i < zones->n; i++) {
        if (!word_is(tree, "witness", zones->item[i]->text) ||
            !is_witness_alone(b, tree)) {
            ha_yaml_append(arena, own, zones->item[i]);
        }
    }
    return own;
}

static struct ha_yaml *add_machine(struct sim_arena *arena, struct ha_yaml *nodes,
                                   const struct ha_yaml *tree, const char *zone,
                                   const char *name)
{
    struct ha_yaml *node = ha_tree_add_map(arena, nodes);

    node->place = tree->place;
    ha_tree_set_text(arena, node, "name", name);
    ha_tree_set_text(arena, node, "zone", zone);
    ha_tree_add_all(arena, node, ha_yaml_get(tree, "machine"));
    return node;
}

/* Appends their zones to `zones`, if it lacks them. */
static void add_machines(struct ha_build *b, struct ha_yaml *nodes,
                         struct ha_yaml *zones, const struct ha_yaml *tree,
                         const struct ha_machine_wish *wish)
{
    const struct ha_machine_seat *seat = ha_machines_in_order(b, wish);

    for (uint32_t i = 0; i < wish->n; i++) {
        uint32_t z = 0;

        add_machine(b->arena, nodes, tree, seat[i].zone, seat[i].name)->place =
            wish->zones->kind == HA_YAML_MAP ? wish->zones->place : tree->place;
        while (z < zones->n && strcmp(zones->item[z]->text, seat[i].zone) != 0) {
            z++;
        }
        if (z == zones->n) {
            ha_yaml_append(b->arena, zones,
                           ha_yaml_new_scalar(b->arena, seat[i].zone, false));
        }
    }
}

/* Returns how surely an API server's machine runs etcd too: 2 if its installer says so,
 * 1 if it is new to the control plane, and 0 if its installer says otherwise. */
static int member_rank(const struct ha_yaml *known, const struct ha_yaml *node)
{
    for (uint32_t i = 0; i < ha_yaml_count(known); i++) {
        const struct ha_yaml *machine = known->item[i];

        if (strcmp(ha_yaml_text_at(machine, "name"), ha_yaml_text_at(node, "name")) ==
                0 &&
            !ha_is_true_at(machine, "worker")) {
            return ha_is_true_at(machine, "etcd") ? 2 : 0;
        }
    }
    return 1;
}

/* Removes one of etcd's own machines, which begin at `first`: one in this zone, or else
 * the last. */
static void remove_member(struct ha_yaml *nodes, uint32_t first, const char *zone)
{
    uint32_t at = nodes->n - 1;

    for (uint32_t i = first; i < nodes->n; i++) {
        at = strcmp(ha_yaml_text_at(nodes->item[i], "zone"), zone) == 0 ? i : at;
    }
    for (nodes->n--; at < nodes->n; at++) {
        nodes->item[at] = nodes->item[at + 1];
    }
}

/* Moves members of an external etcd to the machines of the first `n_servers` nodes, so
 * that a machine with both roles fails once, and is paid for once. */
static void share_machines(struct ha_build *b, struct ha_yaml *nodes,
                           uint32_t n_servers)
{
    const uint32_t n_members = nodes->n - n_servers;
    const uint32_t n_smaller = n_members < n_servers ? n_members : n_servers;
    uint32_t n_left = n_smaller > b->facts->installer.n_unshared
                          ? n_smaller - b->facts->installer.n_unshared
                          : 0;

    for (int rank = 2; rank >= 0; rank--) {
        for (uint32_t i = 0; i < n_servers && n_left > 0; i++) {
            struct ha_yaml *node = nodes->item[i];

            if (member_rank(b->facts->installer.machines, node) == rank) {
                ha_tree_set_tree(b->arena, node, "labels",
                                 parse(b->arena, "{" HA_MEMBER_LABEL ": etcd}"));
                remove_member(nodes, n_servers, ha_yaml_text_at(node, "zone"));
                n_left--;
            }
        }
    }
}

/* Returns an installer's name for a machine of etcd that no node has yet, or NULL. A
 * `zone` of NULL stands for any. */
static const char *find_free_name(const struct ha_yaml *known,
                                  const struct ha_yaml *nodes, const char *zone)
{
    for (uint32_t k = 0; k < known->n; k++) {
        const struct ha_entry *machine = &known->entry[k];
        bool is_free = zone == NULL || strcmp(machine->value->text, zone) == 0;

        for (uint32_t i = 0; i < nodes->n && is_free; i++) {
            is_free = !word_is(nodes->item[i], "name", machine->key);
        }
        if (is_free) {
            return machine->key;
        }
    }
    return NULL;
}

/* Gives etcd's own machines, which begin at `first`, the names that their installer has
 * for them. Those that a setting has moved to another zone come second. */
static void name_members(struct ha_build *b, struct ha_yaml *nodes, uint32_t first,
                         const struct ha_yaml *zones)
{
    const struct ha_yaml *known = b->facts->installer.etcd_machines;

    for (int has_moved = 0; has_moved <= 1 && known != NULL; has_moved++) {
        for (uint32_t i = first; i < nodes->n; i++) {
            struct ha_yaml *node = nodes->item[i];
            const char *zone = ha_yaml_text_at(node, "zone");
            const struct ha_yaml *listed = ha_yaml_get(zones, zone);
            const bool has_name =
                (listed != NULL && listed->kind == HA_YAML_LIST) ||
                ha_yaml_get(known, ha_yaml_text_at(node, "name")) != NULL;
            const char *name = find_free_name(known, nodes, has_moved ? NULL : zone);

            if (!has_name && name != NULL) {
                ha_tree_set_text(b->arena, node, "name", name);
            }
        }
    }
}

static void add_own_machines(struct ha_build *b, struct ha_yaml *nodes,
                             struct ha_yaml *zones, const struct ha_yaml *tree)
{
    const struct ha_yaml *given = ha_yaml_get(tree, "zones");
    const struct ha_yaml *of_etcd = ha_yaml_at(tree, "etcd.zones");
    const struct ha_yaml *own = own_zones(b, tree);
    struct ha_machine_wish wish = {
        .zones =
            given->kind == HA_YAML_MAP && own->n == ha_zone_names(b->arena, given)->n
                ? given
                : own,
        .n = count_of(tree, "nodes"),
        .infix = "",
        .last = ha_yaml_text(ha_yaml_at(tree, "loadBalancer.node"), NULL)};

    wish.known = b->facts->installer.machines;
    add_machines(b, nodes, zones, tree, &wish);
    if (word_is(tree, "etcd.placement", "external")) {
        add_machines(b, nodes, zones, tree,
                     &(struct ha_machine_wish){.zones = of_etcd != NULL ? of_etcd : own,
                                               .n = count_of(tree, "etcd.members"),
                                               .infix = "-etcd"});
    }
    for (uint32_t i = wish.n; i < nodes->n; i++) {
        ha_tree_set_tree(b->arena, nodes->item[i], "taints",
                         parse(b->arena, ONLY_ETCD));
    }
    if (b->facts->installer.shares_machines) {
        share_machines(b, nodes, wish.n);
    }
    name_members(b, nodes, wish.n, of_etcd);
}

/* The witness is the last machine, so that its member follows the others. */
static void add_witness(struct ha_build *b, struct ha_yaml *nodes,
                        struct ha_yaml *zones, const struct ha_yaml *tree)
{
    struct sim_arena *arena = b->arena;
    const char *zone = witness_of(tree);
    const bool is_alone = is_witness_alone(b, tree);
    const struct ha_yaml *size = ha_yaml_at(tree, "witnessMachine.capacity");
    struct ha_yaml *node =
        add_machine(arena, nodes, tree, zone,
                    is_alone ? sim_arena_printf(arena, "%s1", zone) : "witness");

    if (size != NULL) { /* The price of the other machines is not that of this size. */
        ha_yaml_set(arena, node, "capacity",
                    ha_yaml_merge(arena, ha_yaml_get(node, "capacity"), size));
        ha_tree_set_plain(arena, node, "price", "null");
    }
    ha_tree_set_tree(arena, node, "price", ha_yaml_at(tree, "witnessMachine.price"));
    ha_tree_set_tree(arena, node, "taints", parse(arena, ONLY_ETCD));
    if (is_alone) {
        ha_yaml_append(arena, zones,
                       ha_yaml_merge(arena, NULL, ha_yaml_get(tree, "witness")));
    }
}

/* Of an installer's labels, the machines get those that name a domain, or might. */
static void add_labels(struct ha_build *b, struct ha_yaml *node,
                       const struct ha_yaml *domains)
{
    const struct ha_yaml *given =
        ha_yaml_get(b->facts->installer.labels, ha_yaml_text_at(node, "name"));
    struct ha_yaml *labels = ha_yaml_new_map(b->arena);

    ha_tree_add_all(b->arena, labels, ha_yaml_get(node, "labels"));
    for (uint32_t i = 0; given != NULL && i < given->n; i++) {
        const char *key = given->entry[i].key;
        bool is_wanted = ha_domain_label_find(key) != NULL;

        for (uint32_t d = 0; d < ha_yaml_count(domains); d++) {
            is_wanted |= word_is(domains->item[d], "label", key);
        }
        if (is_wanted) {
            ha_yaml_set(b->arena, labels, key, given->entry[i].value);
        }
    }
    ha_tree_set_tree(b->arena, node, "labels", labels);
}

static struct ha_yaml *make_host(struct ha_build *b, const struct ha_yaml *tree)
{
    struct sim_arena *arena = b->arena;
    struct ha_yaml *host = parse(arena, host_text);
    struct ha_yaml *class = ha_yaml_get(host, "storageClasses")->item[0];
    struct ha_yaml *nodes = ha_tree_set_list(arena, host, "nodes");
    struct ha_yaml *zones = own_zones(b, tree);

    ha_tree_set_text(arena, class, "like", ha_yaml_get(tree, "disk")->text);
    ha_tree_set_tree(arena, host, "catalog", ha_yaml_get(tree, "catalog"));
    ha_tree_set_tree(arena, host, "roundTrips", ha_yaml_get(tree, "roundTrips"));
    ha_tree_set_tree(arena, host, "sites", ha_yaml_get(tree, "sites"));
    ha_tree_set_tree(arena, host, "domains", ha_yaml_get(tree, "domains"));
    add_own_machines(b, nodes, zones, tree);
    if (witness_of(tree) != NULL) {
        add_witness(b, nodes, zones, tree);
    }
    for (uint32_t i = 0; i < nodes->n; i++) {
        add_labels(b, nodes->item[i], ha_yaml_get(tree, "domains"));
    }
    ha_tree_set_tree(arena, host, "zones", zones);
    return host;
}

/* ---- failure data ---- */

static void set_entry(struct ha_build *b, const char *text)
{
    ha_tree_add_all(b->arena, b->derived_entries, parse(b->arena, text));
}

static void set_repair(struct ha_build *b, struct ha_reader *r,
                       const struct ha_yaml *tree)
{
    const struct ha_yaml *how = ha_yaml_get(tree, "replacement");

    for (size_t i = 0; i < sizeof(replacements) / sizeof(replacements[0]); i++) {
        if (word_is(how, "by", replacements[i].by)) {
            double total_s =
                ha_read_duration(r, how, "detection", 0) +
                ha_read_duration(r, how, "response", replacements[i].response_s) +
                ha_read_duration(r, how, "rebuild", replacements[i].rebuild_s);

            set_entry(b, sim_arena_printf(b->arena,
                                          "{node.hw_perm.repair: {value: %g, unit: h, "
                                          "sigma: 1, source: replacement}}",
                                          total_s / 3600));
        }
    }
}

static void set_upgrades(struct ha_build *b, struct ha_reader *r,
                         const struct ha_yaml *tree)
{
    const struct ha_yaml *upgrades = ha_yaml_get(tree, "upgrades");
    double down_s = ha_read_duration(r, upgrades, "nodeDown", 0);

    if (ha_yaml_get(upgrades, "perYear") != NULL) {
        set_entry(b, sim_arena_printf(b->arena, "{node.drain.rate: %u/y}",
                                      count_of(upgrades, "perYear")));
    }
    if (down_s > 0) {
        set_entry(b, sim_arena_printf(b->arena,
                                      "{node.drain.node_down: {value: %g, unit: s, "
                                      "source: upgrades.nodeDown}}",
                                      down_s));
    }
}

void ha_control_plane_limit_causes(struct ha_catalog *catalog)
{
    static const enum ha_param of_hosts[] = {
        HA_PARAM_HOSTCP_OUTAGE_RATE, HA_PARAM_HOSTCP_UPGRADE_RATE,
        HA_PARAM_HOSTDNS_OUTAGE_RATE, HA_PARAM_REGION_CLOUD_API_RATE};

    for (size_t i = 0; i < sizeof(of_hosts) / sizeof(*of_hosts); i++) {
        ha_catalog_leave_out(catalog, of_hosts[i],
                             "static pods need no host cluster and no cloud API");
    }
    ha_catalog_leave_out(catalog, HA_PARAM_NODE_NOTREADY_RATE,
                         "static pods keep running while their kubelet hangs");
    ha_catalog_leave_out(catalog, HA_PARAM_CERT_RENEWAL_RATE,
                         "upgrades renew the certificates");
}

/* ---- all layers ---- */

/* Values beside a ControlPlane must be those of its standalone vCluster. */
static int check_values(const struct ha_build *b, const struct ha_yaml *tree,
                        struct sim_err *err)
{
    const char *embedded = "controlPlane.backingStore.etcd.embedded.enabled";
    const char *deployed = "controlPlane.backingStore.etcd.deploy.enabled";
    const struct ha_store *store =
        ha_values_store(&(struct ha_reader){b->arena, NULL, 0}, b->layers.values);
    int code = 0;

    if (b->layers.values->n > 0 && !ha_is_standalone(b->layers.values)) {
        code = ha_origin_error(err, &b->layers.values->entry[0].place,
                               "vCluster values and a kind: ControlPlane are two "
                               "designs");
        sim_err_hint(err, "compare them, or set controlPlane.standalone.enabled: true");
    } else if (word_is(b->layers.values, deployed, "true")) {
        code = ha_yaml_error(
            err, ha_yaml_at(b->layers.values, deployed),
            "a standalone vCluster has no host cluster to deploy etcd on");
        sim_err_hint(err, "remove it, and set %s: true", embedded);
    } else if (!store->is_in_replica) {
        code = ha_yaml_error(
            err, ha_yaml_at(b->layers.values, "controlPlane.backingStore"),
            "nines does not simulate a standalone vCluster on an %s", store->title);
    } else if (b->layers.values->n > 0 && count_of(tree, "nodes") > 1 &&
               !word_is(b->layers.values, embedded, "true")) {
        code = ha_yaml_error(
            err, ha_yaml_at(b->layers.values, "controlPlane.standalone"),
            "%u standalone nodes need embedded etcd", count_of(tree, "nodes"));
        sim_err_hint(err, "set %s: true", embedded);
    }
    return code;
}

static int check_witness(const struct ha_build *b, const struct ha_yaml *tree,
                         struct sim_err *err)
{
    const struct ha_yaml *witness = ha_yaml_get(tree, "witness");
    int code = 0;

    if (witness_of(tree) == NULL) {
        return 0;
    }
    if (witness->text[0] == '\0' || strcmp(witness->text, "true") == 0 ||
        strcmp(witness->text, "false") == 0 || own_zones(b, tree)->n == 0) {
        code = ha_yaml_error(err, witness, "a witness needs the name of its zone");
        sim_err_hint(err, "for example zones: [dc1, dc2] and witness: dc3");
    } else if (word_is(tree, "distribution", "vcluster") &&
               word_is(tree, "etcd.placement", "stacked")) {
        code = ha_yaml_error(
            err, witness,
            "the embedded etcd of a vCluster has no member without an API server");
        sim_err_hint(err, "remove witness, and add its zone to zones");
    }
    return code;
}

static int check_zones(const struct ha_build *b, const struct ha_yaml *tree,
                       struct sim_err *err)
{
    const struct ha_yaml *zones[] = {ha_yaml_get(tree, "zones"),
                                     ha_yaml_at(tree, "etcd.zones")};
    int code = 0;

    for (size_t i = 0; i < 2 && code == 0; i++) {
        if (zones[i] != NULL && ha_zone_names(b->arena, zones[i])->n == 0) {
            code =
                ha_yaml_error(err, zones[i], "a control plane needs at least one zone");
        }
    }
    if (code == 0 && zones[1] != NULL && word_is(tree, "etcd.placement", "stacked")) {
        code =
            ha_yaml_error(err, zones[1], "a stacked etcd is in the zones of the nodes");
        sim_err_hint(err, "remove etcd.zones, or set placement: external");
    }
    return code;
}

static int check_sense(const struct ha_build *b, const struct ha_yaml *tree,
                       struct sim_err *err)
{
    static const char *const keys[] = {"nodes",          "nodePools", "zones",
                                       "storageClasses", "whatIf",    "nodeType"};
    const struct ha_yaml *members = ha_yaml_at(b->layers.control_plane, "etcd.members");
    int code = check_values(b, tree, err);

    code = code != 0 ? code : check_zones(b, tree, err);
    code = code != 0 ? code : check_witness(b, tree, err);
    code = code != 0 ? code : ha_control_plane_check_timers(tree, err);

    for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]) && code == 0; i++) {
        if (ha_yaml_get(b->layers.host, keys[i]) != NULL) {
            code =
                ha_yaml_error(err, ha_yaml_get(b->layers.host, keys[i]),
                              "%s: a kind: ControlPlane has its own machines", keys[i]);
            sim_err_hint(err, "describe them there: nodes, zones, machine, disk");
        }
    }
    if (code == 0 && ha_yaml_count(ha_yaml_get(tree, "domains")) > 0 &&
        ha_yaml_get(b->layers.host, "domains") != NULL) {
        code =
            ha_yaml_error(err, ha_yaml_get(b->layers.host, "domains"),
                          "the domains are given twice: here and in the ControlPlane");
        sim_err_hint(err, "list them all in one of the two");
    }
    if (code == 0 && b->layers.nodes->n > 0) {
        code = ha_yaml_error(err, b->layers.nodes->item[0],
                             "a kind: ControlPlane takes no Node objects");
        sim_err_hint(err, "set nodes and zones of the ControlPlane");
    }
    if (code == 0 && !ha_yaml_is_null(members) &&
        word_is(tree, "etcd.placement", "stacked") &&
        count_of(tree, "etcd.members") != count_of(tree, "nodes")) {
        code = ha_yaml_error(err, members,
                             "a stacked etcd has one member on each of the %u nodes",
                             count_of(tree, "nodes"));
        sim_err_hint(err, "remove members, or set placement: external");
    }
    return code;
}

/* The members of a domain name the machines of the file, and --replicas or other zones
 * may give the design others. The notes on the file's machines are dropped. */
static const struct ha_yaml *written_machines(const struct ha_build *b)
{
    const struct ha_yaml *tree = ha_control_plane_complete(
        b->arena, b->layers.written_plane != NULL ? b->layers.written_plane
                                                  : ha_yaml_new_map(b->arena));
    struct ha_build quiet = *b;

    if (check_zones(b, tree, NULL) != 0 || check_witness(b, tree, NULL) != 0) {
        return NULL;
    }
    quiet.notes = (struct ha_notes){0};
    return ha_yaml_get(make_host(&quiet, tree), "nodes");
}

int ha_control_plane_expand(struct ha_build *b, const struct ha_yaml *tree,
                            struct sim_err *err)
{
    struct ha_reader r = {b->arena, err, 0};
    int code = check_sense(b, tree, err);

    if (code != 0) {
        return code;
    }
    b->layers.host = ha_yaml_merge(b->arena, make_host(b, tree), b->layers.host);
    if (ha_yaml_get(b->layers.host, "domains") != NULL) {
        b->written_nodes = written_machines(b);
    }
    if (!ha_yaml_is_null(ha_yaml_get(b->layers.control_plane, "replacement"))) {
        set_repair(b, &r, tree);
    }
    set_upgrades(b, &r, tree);
    return r.code;
}
