/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Two designs have one shape if they differ only in names, and in fields that decide
 * nothing. The hash takes every field of the objects that is not listed here, so a
 * field that the model learns to read separates shapes without a change of this file.
 *
 * A name counts by the order in which it first appears. So a selector that matches its
 * own pods differs from one that does not. Images, variables and arguments count by
 * what the reader has made of them: the programs, the gates and the findings of lint.
 */
#include <stdio.h>
#include <string.h>

#include "models/audit/audit.h"
#include "models/design/fingerprint.h"
#include "models/readers/apps/app_objects.h"
#include "models/text/shown_values.h"

#define SKIPPED_KEYS                                                                   \
    "env|envFrom|image|imagePullPolicy|imagePullSecrets|volumeMounts|securityContext|" \
    "configMap|secret|projected|serviceAccount|serviceAccountName|creationTimestamp|"  \
    "clusterIPs|nodePort|volumeName|revisionHistoryLimit|providerID|podCIDR|podCIDRs|" \
    "timeAdded|status"
#define NAME_KEYS                                                                      \
    "name|namespace|labels|matchLabels|selector|labelSelector|serviceName|claimName|"  \
    "port|targetPort|containerPort|hostPort|path|clusterIP"
/* Parts of the keys of annotations that tools write. */
#define NOISE                                                                          \
    "last-applied|revision|checksum|hash|argocd|helm.sh|fluxcd|restartedAt|"           \
    "external-dns|cert-manager|prometheus|pv.kubernetes.io|selected-node|reloader"
/* Of these, only the annotations and the class count: the rest names many Services. */
#define ROUTE_KINDS "Ingress|HTTPRoute|GRPCRoute|VirtualService|IngressRoute|Route"

struct hasher {
    uint64_t hash;
    struct ha_intern names;
};

static bool is_among(const char *word, const char *words)
{
    return ha_piece_is((struct ha_piece){word, strlen(word)}, words);
}

static void add_number(struct hasher *h, double number)
{
    h->hash = ha_fingerprint_numbers(h->hash, 1, &number);
}

static void add_hash(struct hasher *h, uint64_t hash)
{
    const uint64_t both[] = {h->hash, hash};

    h->hash = ha_fingerprint_bytes(both, sizeof(both));
}

static void add_text(struct hasher *h, const char *text)
{
    add_hash(h, text != NULL ? ha_fingerprint_bytes(text, strlen(text)) : 0);
}

static void add_name(struct hasher *h, const char *name)
{
    add_number(h, name != NULL ? (double)ha_intern_text(&h->names, name) : -1);
}

static bool is_noise(const char *key)
{
    char word[32];

    for (const char *at = NOISE; *at != '\0'; at += *at == '|') {
        const size_t n = strcspn(at, "|");

        snprintf(word, sizeof(word), "%.*s", (int)n, at);
        if (strstr(key, word) != NULL) {
            return true;
        }
        at += n;
    }
    return false;
}

static bool is_skipped(const struct ha_yaml *map, const char *above, const char *key)
{
    if (strcmp(above, "annotations") == 0) {
        return is_noise(key);
    }
    return is_among(key, SKIPPED_KEYS) ||
           (is_among(key, "command|args") && ha_yaml_get(map, "image") != NULL);
}

/* The recursion is bounded, because the reader allows at most 200 levels. */
static void add_tree(struct hasher *h, const struct ha_yaml *node, const char *above,
                     bool is_name)
{
    if (node != NULL && node->kind == HA_YAML_SCALAR) {
        const bool is_word = strcmp(above, "operator") == 0 ||
                             strcmp(node->text, "None") == 0; /* a headless Service */

        (is_name && !is_word ? add_name : add_text)(h, node->text);
        return;
    }
    for (uint32_t i = 0; node != NULL && i < node->n; i++) {
        if (node->kind == HA_YAML_LIST) {
            add_tree(h, node->item[i], above, is_name);
            continue;
        }
        const char *key = node->entry[i].key;

        if (is_name || !is_skipped(node, above, key)) {
            add_text(h, key);
            add_tree(h, node->entry[i].value, key,
                     is_name || (is_among(key, NAME_KEYS) &&
                                 strcmp(above, "nodeSelector") != 0));
        }
    }
    add_text(h, ".");
}

static void add_object(struct hasher *h, const struct ha_yaml *object)
{
    const char *kind = ha_yaml_text_at(object, "kind");

    if (is_among(kind, "ConfigMap|Secret|PersistentVolume")) {
        return;
    }
    add_text(h, kind);
    add_tree(h, ha_yaml_at(object, "metadata.annotations"), "annotations", false);
    if (is_among(kind, ROUTE_KINDS)) {
        add_text(h, ha_yaml_text_at(object, "spec.ingressClassName"));
        return;
    }
    add_name(h, ha_yaml_text_at(object, "metadata.name"));
    add_name(h, ha_app_space(object));
    for (uint32_t i = 0; object->kind == HA_YAML_MAP && i < object->n; i++) {
        if (!is_among(object->entry[i].key, "metadata|status|nines")) {
            add_tree(h, object->entry[i].value, "", false);
        }
    }
}

static void add_range(struct hasher *h, struct ha_delay_range range)
{
    add_number(h, range.is_set ? range.min_s : -1);
    add_number(h, range.is_set ? range.max_s : -1);
}

static void add_program(struct hasher *h, const struct ha_program *p)
{
    const struct ha_workload *w = p->workload;
    const double number[] = {w->index,
                             w->replicas,
                             w->is_released,
                             w->why_not_more != NULL,
                             w->has_pre_stop,
                             w->memory_mib,
                             p->needed,
                             p->probe,
                             p->voters,
                             p->releases,
                             p->holds_state,
                             p->is_singleton,
                             p->lacks_prevote,
                             p->heartbeat_s,
                             p->election_s,
                             p->lease.duration_s,
                             p->lease.renew_deadline_s,
                             p->lease.retry_period_s,
                             p->copies.count,
                             p->copies.needed,
                             p->copies.domain,
                             p->copies.membership};

    h->hash = ha_fingerprint_numbers(h->hash, sizeof(number) / sizeof(*number), number);
    add_name(h, p->name);
    add_name(h, p->copies.group);
    add_name(h, p->copies.electorate);
    add_text(h, p->behaviour);
    add_text(h, p->product);
    add_range(h, p->start);
    add_range(h, p->failover);
    add_range(h, p->resume);
    add_range(h, w->exit);
}

static void add_application(struct hasher *h, const struct ha_design *d)
{
    for (uint32_t i = 0; i < d->manifests->n; i++) {
        add_object(h, d->manifests->item[i]);
    }
    for (uint32_t i = 0; i < d->n_programs; i++) {
        add_program(h, &d->program[i]);
    }
    for (const struct ha_service *s = d->service; s < d->service + d->n_services; s++) {
        add_name(h, s->name);
        add_number(h, s->gate);
        for (uint32_t k = 0; k < s->n_needs; k++) {
            add_number(h, s->need[k].kind);
            add_name(h, s->need[k].name);
        }
    }
    for (uint32_t i = 0; i < d->n_guesses; i++) {
        add_number(h, d->guess[i].workload->index);
    }
    for (uint32_t n = 0; d->host.unloaded != NULL && n < d->host.n_nodes; n++) {
        add_hash(
            h, ha_fingerprint_tree(ha_yaml_at(d->host.node[n].object, "status.used")));
    }
}

uint64_t ha_shape_of(const struct ha_lint *lint)
{
    const struct ha_design *d = lint->design;
    struct hasher h = {.hash = 0};
    struct sim_arena scratch;

    sim_arena_init(&scratch);
    ha_intern_init(&h.names, &scratch);
    h.hash = ha_fingerprint_existing(d);
    if (d->has_control_plane) {
        add_number(&h, d->chart_version);
        add_tree(&h, d->values, "", false);
    }
    if (d->has_reading || !d->vcluster.has_syncer) {
        add_application(&h, d);
    }
    for (const struct ha_lint_finding *f = lint->finding; f < lint->finding + lint->n;
         f++) {
        add_text(&h, f->rule->id);
        add_number(&h, f->ignored != NULL ? -1.0 - f->workload : f->workload);
    }
    sim_arena_clear(&scratch);
    return h.hash;
}

uint64_t ha_shape_of_host(const struct ha_cluster *c)
{
    static const char *const of_node[] = {
        "metadata.labels",    "spec.taints", "spec.unschedulable",
        "status.allocatable", "status.used", "status.nodeInfo.kubeletVersion"};
    struct hasher h = {.hash = 0};

    add_text(&h, c->design.catalog.name);
    add_text(&h, c->request.chart_version);
    for (uint32_t i = 0; i < c->request.n_sets; i++) {
        add_text(&h, c->request.set[i]);
    }
    for (uint32_t i = 0; i < c->host->n; i++) {
        const struct ha_yaml *doc = c->host->item[i];

        for (size_t k = 0; k < sizeof(of_node) / sizeof(of_node[0]); k++) {
            add_hash(&h, ha_fingerprint_tree(ha_yaml_at(doc, of_node[k])));
        }
        if (!ha_app_is(doc, "Node")) {
            add_hash(&h, ha_fingerprint_tree(doc));
        }
    }
    return h.hash;
}
