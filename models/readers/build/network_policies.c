/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Network policies are not simulated. A policy that may select a needed pod is unread,
 * unless the input shows that the pod's traffic is admitted:
 *
 *   from its peers    if its pods work together, as the members of a quorum do
 *   from its clients  the workloads that depend on it. Nobody knows the clients of the
 *                     evaluated service itself, so its ports must be open to all
 *   to anywhere       if egress is restricted, because no manifest lists all that a
 *                     pod calls
 *
 * The policies of Kubernetes add up, so one may admit what another denies. Those of
 * other projects can overrule each other, and only their selectors are read.
 *
 * Source: Kubernetes documentation, "Network Policies".
 */
#include "models/readers/build/network_policies.h"

#include <string.h>

#include "models/design/app_reading.h"
#include "models/readers/apps/app_hosts.h"
#include "models/readers/apps/app_objects.h"
#include "models/specs/selector.h"
#include "models/text/shown_values.h"
#include "models/text/yaml_queries.h"

/* Parts of the names of ports. A port with any other name is for peers and clients. */
#define SIDE_PORTS   "metric|prometheus|exporter|monitor|jmx|health|probe|admin|debug"
#define CLIENT_PORTS "client"
#define PEER_PORTS   "peer|follower|election|gossip|raft|-bus$"

/* Parts of the keys of labels that Kubernetes or Cilium add to a pod. */
#define ADDED_LABELS "pod-name|pod-index|-hash|io.kubernetes.|io.cilium.|:"

enum match { NO, MAYBE, YES };

/* One policy, and one workload that it may select. */
struct scene {
    struct ha_design *design;
    const struct ha_yaml *policy;
    const struct ha_workload *workload;
};

struct flow {
    bool is_egress;
    const struct ha_workload *source; /* nullptr stands for anyone */
    const struct ha_yaml *port;       /* of a container; nullptr stands for all */
};

/* ---- selectors ---- */

/* Values do not say what their release is called, and an operator adds labels that
 * nines does not know. */
static bool is_label_known(const struct ha_workload *w, const char *key, bool is_listed)
{
    if (w->object == nullptr && ha_has_any(key, "release$|vcluster.loft.sh/")) {
        return false;
    }
    const bool may_be_added = ha_yaml_get(w->object, "nines") != nullptr ||
                              ha_app_is_role(key) || ha_has_any(key, ADDED_LABELS);

    return is_listed || !may_be_added;
}

static enum match match_pods(struct sim_arena *arena, const struct ha_yaml *node,
                             const struct ha_workload *w)
{
    struct ha_selector selector;
    struct ha_labels labels;
    struct sim_err ignored;
    enum match match = YES;

    if (ha_yaml_is_null(node)) {
        return YES;
    }
    if (ha_selector_read(arena, node, &selector, &ignored) != 0 ||
        ha_labels_read(arena, ha_yaml_at(w->pod_template, "metadata.labels"), &labels,
                       &ignored) != 0) {
        return MAYBE;
    }
    for (uint32_t i = 0; i < selector.n; i++) {
        const struct ha_selector one = {.n = 1, .item = &selector.item[i]};
        const char *key = one.item->key;

        if (!is_label_known(w, key, ha_labels_get(&labels, key) != nullptr)) {
            match = MAYBE;
        } else if (!ha_selector_matches(&one, &labels)) {
            return NO;
        }
    }
    return match;
}

static bool is_of_kubernetes(const struct ha_yaml *object)
{
    return ha_app_is(object, "NetworkPolicy") &&
           ha_is_among(ha_yaml_text_at(object, "apiVersion"),
                       "networking.k8s.io/v1|extensions/v1beta1");
}

/* The other two keys are those of Cilium and of Istio. */
static enum match selects(const struct scene *s, const struct ha_yaml *policy)
{
    static const char *const keys[] = {"spec.podSelector", "spec.endpointSelector",
                                       "spec.selector"};
    const struct ha_yaml *selector = nullptr;

    for (size_t i = 0; selector == nullptr && i < sizeof(keys) / sizeof(*keys); i++) {
        selector = ha_yaml_at(policy, keys[i]);
    }
    return match_pods(&s->design->arena, selector, s->workload);
}

/* ---- the rules of one policy ---- */

static bool isolates(const struct ha_yaml *policy, bool is_egress)
{
    const struct ha_yaml *types = ha_yaml_at(policy, "spec.policyTypes");

    if (ha_yaml_count(types) > 0) {
        return ha_list_has(types, is_egress ? "Egress" : "Ingress");
    }
    return !is_egress || ha_yaml_count(ha_yaml_at(policy, "spec.egress")) > 0;
}

static bool selects_all(const struct ha_yaml *selector)
{
    return ha_yaml_is_empty(ha_yaml_get(selector, "matchLabels")) &&
           ha_yaml_count(ha_yaml_get(selector, "matchExpressions")) == 0;
}

/* Only the label with its name is known of a namespace. */
static bool covers_namespace(const struct scene *s, const struct ha_yaml *spaces,
                             const struct ha_workload *source)
{
    const struct ha_yaml *labels = ha_yaml_get(spaces, "matchLabels");
    const char *name =
        ha_yaml_text(ha_yaml_get(labels, "kubernetes.io/metadata.name"), nullptr);

    if (ha_yaml_is_null(spaces)) {
        return ha_app_are_near(source->object, s->workload->object);
    }
    return selects_all(spaces) ||
           (name != nullptr && labels->n == 1 && spaces->n == 1 &&
            strcmp(name, ha_app_space(source->object)) == 0);
}

/* No selector covers a pod in the network of its node. */
static bool covers_source(const struct scene *s, const struct ha_yaml *peer,
                          const struct ha_workload *source)
{
    const struct ha_yaml *pods = ha_yaml_get(peer, "podSelector");
    const struct ha_yaml *spaces = ha_yaml_get(peer, "namespaceSelector");

    if (ha_yaml_is_null(pods) && ha_yaml_is_null(spaces)) {
        return false;
    }
    if (source == nullptr) {
        return !ha_yaml_is_null(spaces) && selects_all(spaces) && selects_all(pods);
    }
    return !ha_is_true_at(source->pod_template, "spec.hostNetwork") &&
           covers_namespace(s, spaces, source) &&
           match_pods(&s->design->arena, pods, source) == YES;
}

static bool covers_port(const struct ha_yaml *allowed, const struct ha_yaml *port)
{
    const struct ha_yaml *first = ha_yaml_get(allowed, "port");
    int64_t number = 0;
    int64_t least = 0;

    if (strcmp(ha_yaml_text(ha_yaml_get(allowed, "protocol"), "TCP"),
               ha_yaml_text(ha_yaml_get(port, "protocol"), "TCP")) != 0) {
        return false;
    }
    if (ha_yaml_is_null(first)) {
        return true;
    }
    if (!ha_yaml_int(first, &least)) {
        return strcmp(ha_yaml_text(first, "-"), ha_yaml_text_at(port, "name")) == 0;
    }
    int64_t most = least;

    (void)ha_yaml_int(ha_yaml_get(allowed, "endPort"), &most);
    return ha_yaml_int(ha_yaml_get(port, "containerPort"), &number) &&
           least <= number && number <= most;
}

static bool rule_admits(const struct scene *s, const struct ha_yaml *rule,
                        struct flow flow)
{
    const struct ha_yaml *peers = ha_yaml_get(rule, flow.is_egress ? "to" : "from");
    const struct ha_yaml *ports = ha_yaml_get(rule, "ports");
    bool has_peer = ha_yaml_is_null(peers) || peers->n == 0;
    bool has_port = ha_yaml_is_null(ports) || ports->n == 0;

    for (uint32_t i = 0; !flow.is_egress && i < ha_yaml_count(peers); i++) {
        has_peer |= covers_source(s, peers->item[i], flow.source);
    }
    for (uint32_t i = 0; flow.port != nullptr && i < ha_yaml_count(ports); i++) {
        has_port |= covers_port(ports->item[i], flow.port);
    }
    return has_peer && has_port;
}

static bool policy_admits(const struct scene *s, const struct ha_yaml *policy,
                          struct flow flow)
{
    const struct ha_yaml *rules =
        ha_yaml_at(policy, flow.is_egress ? "spec.egress" : "spec.ingress");
    bool does = false;

    for (uint32_t i = 0; i < ha_yaml_count(rules); i++) {
        does |= rule_admits(s, rules->item[i], flow);
    }
    return does && isolates(policy, flow.is_egress);
}

/* ---- all policies together ---- */

/* Does this other policy surely apply to the workload, if the scene's policy does? */
static bool applies_too(const struct scene *s, const struct ha_yaml *other)
{
    const char *space = ha_app_space(other);
    const bool is_beside =
        strcmp(space, ha_app_space(s->policy)) == 0 ||
        (space[0] != '\0' && strcmp(space, ha_app_space(s->workload->object)) == 0);

    return is_beside && is_of_kubernetes(other) && selects(s, other) == YES;
}

static bool is_admitted(const struct scene *s, struct flow flow)
{
    const struct ha_account *account = &s->design->account;
    bool is = policy_admits(s, s->policy, flow);

    for (uint32_t i = 0; !is && i < account->n; i++) {
        const struct ha_account_entry *e = &account->entry[i];

        is = e->sort == HA_OF_OBJECT && applies_too(s, e->object) &&
             policy_admits(s, e->object, flow);
    }
    return is;
}

/* Can the source reach each port, except those with these words in their names? If the
 * pod lists no such port, all must be open. */
static bool can_reach(const struct scene *s, const struct ha_workload *source,
                      const char *other_ports)
{
    const struct ha_yaml *containers =
        ha_yaml_at(s->workload->pod_template, "spec.containers");
    bool has_port = false;
    bool can = true;

    for (uint32_t i = 0; i < ha_yaml_count(containers); i++) {
        const struct ha_yaml *ports = ha_yaml_get(containers->item[i], "ports");

        for (uint32_t k = 0; k < ha_yaml_count(ports); k++) {
            const struct flow flow = {.source = source, .port = ports->item[k]};

            if (!ha_has_any(ha_yaml_text_at(flow.port, "name"), other_ports)) {
                has_port = true;
                can = can && is_admitted(s, flow);
            }
        }
    }
    return has_port ? can : is_admitted(s, (struct flow){.source = source});
}

/* ---- who calls a workload ---- */

/* The workloads of one product may form one store. Arbiters have no workload. */
static bool admits_peers(const struct scene *s)
{
    const struct ha_design *design = s->design;
    const struct ha_program *end = design->program + design->n_programs;
    const bool has_arbiters = s->workload->n_arbiters > 0;
    bool does = true;

    for (const struct ha_program *own = design->program; own < end; own++) {
        if (own->workload != s->workload || ha_is_among(own->behaviour, "replicas")) {
            continue;
        }
        for (const struct ha_program *peer = design->program; peer < end; peer++) {
            const bool is_alike = own->product != nullptr && peer->product != nullptr &&
                                  strcmp(own->product, peer->product) == 0;

            if (peer == own || is_alike) {
                does &= can_reach(s, has_arbiters ? nullptr : peer->workload,
                                  SIDE_PORTS "|" CLIENT_PORTS);
            }
        }
    }
    return does;
}

/* A service has the name of its Service, or of its workload if it has none. */
static bool serves(const struct scene *s, const struct ha_workload *w, const char *name)
{
    const struct ha_app_objects *input = s->design->reading->input;
    const struct ha_yaml *service =
        input != nullptr ? ha_app_find(input, w->object, "Service", name) : nullptr;
    const struct ha_yaml *labels = ha_yaml_at(service, "spec.selector");

    if (labels == nullptr) {
        return strcmp(w->name, name) == 0;
    }
    struct ha_yaml *selector = ha_yaml_new_map(&s->design->arena);

    ha_yaml_push_entry(&s->design->arena, selector, "matchLabels", labels->place,
                       ha_yaml_merge(&s->design->arena, nullptr, labels));
    return match_pods(&s->design->arena, selector, w) != NO;
}

static bool admits_client(const struct scene *s, const struct ha_workload *client)
{
    return can_reach(s, client, SIDE_PORTS "|" PEER_PORTS);
}

/* A service whose pods are not in the design is an unknown client. */
static bool admits_service(const struct scene *s, const char *service)
{
    bool is_known = false;
    bool does = true;

    for (uint32_t i = 0; i < s->design->n_workloads; i++) {
        if (serves(s, s->design->workload[i], service)) {
            is_known = true;
            does &= admits_client(s, s->design->workload[i]);
        }
    }
    return is_known ? does : admits_client(s, nullptr);
}

static bool admits_clients(const struct scene *s)
{
    const struct ha_design *design = s->design;
    const bool is_behind = design->reading != nullptr && s->workload != design->main &&
                           !serves(s, s->workload, design->service[0].name);
    bool has_client = false;
    bool does = true;

    for (const struct ha_dependency *d = is_behind ? design->reading->dependency
                                                   : nullptr;
         d != nullptr; d = d->next) {
        if (d->why_not == nullptr && serves(s, s->workload, d->need)) {
            has_client = true;
            does &= admits_service(s, d->service);
        }
    }
    return has_client ? does : admits_client(s, nullptr);
}

static bool admits_ingress(const struct scene *s)
{
    return !isolates(s->policy, false) || (admits_peers(s) && admits_clients(s));
}

static bool admits_egress(const struct scene *s)
{
    return !isolates(s->policy, true) ||
           is_admitted(s, (struct flow){.is_egress = true});
}

static bool admits_all(const struct scene *s)
{
    return is_of_kubernetes(s->policy) && admits_ingress(s) && admits_egress(s);
}

enum ha_bearing ha_bearing_of_network_policy(struct ha_design *design,
                                             const struct ha_yaml *policy,
                                             uint32_t reached)
{
    enum ha_bearing bearing = HA_BEARS_elsewhere;

    for (uint32_t i = 0; i < design->n_workloads; i++) {
        const struct scene s = {design, policy, design->workload[i]};

        if ((reached >> i & 1) == 0 || s.workload->replicas == 0 ||
            selects(&s, policy) == NO) {
            continue;
        }
        if (!admits_all(&s)) {
            return HA_BEARS_traffic;
        }
        bearing = HA_BEARS_admitted;
    }
    return bearing;
}
