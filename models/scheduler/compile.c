/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Compiling Kubernetes objects for placement: names, nodes, taints, topology keys.
 *
 * Steps, each of which needs the one before:
 *   1. columns: the resources that some pod requests; others are ignored;
 *   2. nodes: allocatable by column, taints as numbers, flags, images;
 *   3. shapes (shapes.c): groups of pods that are equal for placement;
 *   4. matches (matches.c): selectors against shapes, counters;
 *   5. volumes (volumes.c): claims, volumes, and the nodes that can use them;
 *   6. the layout of the state (placement_state.c).
 *
 * Well-known taints (taints.def) come first in the list of taints; their index gives
 * their flag. If a Node object has one already, it keeps its position among the node's
 * taints, because messages name the first untolerated taint, but it is active only
 * while the node's flag is set. All other taints are constant.
 *
 * For each topology key the values of the label become numbers, in order of the nodes.
 * Then "same zone" is a comparison of integers.
 */
#include <stdlib.h>
#include <string.h>

#include "models/objects/object_reader.h"
#include "models/scheduler/scheduler_internal.h"

#define MAX_NODES 1000000u

static const struct ha_sched_taint known_taint[] = {
#define NO_SCHEDULE                       HA_TAINT_NO_SCHEDULE
#define NO_EXECUTE                        HA_TAINT_NO_EXECUTE
#define HA_SCHED_TAINT(name, key, effect) {key, "", effect},
#include "models/scheduler/taints.def"
#undef HA_SCHED_TAINT
#undef NO_SCHEDULE
#undef NO_EXECUTE
};
#define N_KNOWN        (sizeof(known_taint) / sizeof(known_taint[0]))
#define FLAG_OF(known) (1u << ((known) + HA_SCHED_BIT_BEFORE_TAINTS_ + 1))

/* ---- columns ---- */

/* Extended resources, huge pages, attachable volumes. NodeResourcesFit ignores others
 * such as "storage" and "pods" (k8s pkg/scheduler/util/utils.go). */
static bool is_scalar(const char *resource)
{
    if (strncmp(resource, "requests.", 9) == 0) {
        return false;
    }
    return strchr(resource, '/') != NULL || strncmp(resource, "hugepages-", 10) == 0 ||
           strncmp(resource, "attachable-volumes-", 19) == 0;
}

static void add_columns(struct ha_sched_build *b, const struct ha_amounts *amounts)
{
    for (uint32_t i = 0; i < amounts->n; i++) {
        if (is_scalar(amounts->item[i].resource)) {
            ha_intern_text(&b->columns, amounts->item[i].resource);
        }
    }
}

static int by_text(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static int build_columns(struct ha_sched_build *b)
{
    static const char *const first[] = {"pods", "cpu", "memory", "ephemeral-storage"};
    struct ha_sched *s = b->s;
    const struct ha_objects *o = s->objects;

    for (uint32_t i = 0; i < o->n_pods; i++) {
        for (uint32_t k = 0; k < o->pod[i].n_containers; k++) {
            add_columns(b, &o->pod[i].container[k].requests);
        }
        for (uint32_t k = 0; k < o->pod[i].n_inits; k++) {
            add_columns(b, &o->pod[i].init[k].requests);
        }
        add_columns(b, &o->pod[i].overhead);
    }
    for (uint32_t i = 0; i < o->n_nodes; i++) {
        add_columns(b, &o->node[i].overhead);
    }
    s->n_columns = HA_COL_FIRST_SCALAR + b->columns.n;
    if (s->n_columns > HA_SCHED_MAX_COLUMNS) {
        return sim_err_set(
            b->err, SIM_ERR_LIMIT,
            "pods request %u kinds of extended resources: at most %d are supported",
            b->columns.n, HA_SCHED_MAX_COLUMNS - HA_COL_FIRST_SCALAR);
    }
    s->column = sim_arena_calloc(b->arena, s->n_columns, sizeof(char *));
    memcpy(s->column, first, sizeof(first));
    for (uint32_t i = 0; i < b->columns.n; i++) {
        s->column[HA_COL_FIRST_SCALAR + i] = b->columns.entry[i].bytes;
    }
    qsort(s->column + HA_COL_FIRST_SCALAR, b->columns.n, sizeof(char *), by_text);
    return 0;
}

/* ---- nodes ---- */

static uint32_t intern_taint(struct ha_sched_build *b, const struct ha_taint *taint)
{
    ha_key_clear(&b->text);
    ha_key_text(&b->text, taint->key);
    ha_key_text(&b->text, taint->value);
    ha_key_int(&b->text, taint->effect);
    return ha_intern(&b->taints, b->text.bytes, b->text.n);
}

static void add_taint(struct ha_sched_build *b, const struct ha_taint *taint,
                      struct ha_sched_node_taint *out, uint32_t *flags)
{
    struct ha_sched *s = b->s;

    out->taint = intern_taint(b, taint);
    out->flag = 0;
    if (out->taint < N_KNOWN) {
        out->flag = FLAG_OF(out->taint);
        *flags |= out->flag;
    }
    s->taint[out->taint].key = taint->key;
    s->taint[out->taint].value = taint->value;
    s->taint[out->taint].effect = taint->effect;
}

static void build_taints(struct ha_sched_build *b)
{
    struct ha_sched *s = b->s;
    const struct ha_objects *o = s->objects;
    uint32_t n = 0;

    for (uint32_t i = 0; i < s->n_nodes; i++) {
        n += o->node[i].n_taints;
    }
    s->first_taint =
        sim_arena_calloc(b->arena, (size_t)s->n_nodes + 1, sizeof(uint32_t));
    s->node_taint = sim_arena_calloc(b->arena, n, sizeof(*s->node_taint));
    s->taint = sim_arena_calloc(b->arena, n + N_KNOWN, sizeof(*s->taint));
    s->flags = sim_arena_calloc(b->arena, s->n_nodes, sizeof(uint32_t));
    for (uint32_t i = 0; i < N_KNOWN; i++) {
        const struct ha_taint taint = {known_taint[i].key, "", known_taint[i].effect};

        s->taint[intern_taint(b, &taint)] = known_taint[i];
    }
    n = 0;
    for (uint32_t i = 0; i < s->n_nodes; i++) {
        const struct ha_kube_node *node = &o->node[i];

        s->flags[i] = HA_SCHED_NODE_PRESENT |
                      (node->is_unschedulable ? HA_SCHED_NODE_CORDONED : 0);
        for (uint32_t k = 0; k < node->n_taints; k++) {
            add_taint(b, &node->taint[k], &s->node_taint[n++], &s->flags[i]);
        }
        s->first_taint[i + 1] = n;
    }
    s->n_taints = b->taints.n;
    s->taint_words = ha_bit_words(s->n_taints);
}

static void build_images(struct ha_sched_build *b)
{
    struct ha_sched *s = b->s;
    const struct ha_objects *o = s->objects;
    uint32_t n = 0;

    for (uint32_t i = 0; i < s->n_nodes; i++) {
        for (uint32_t k = 0; k < o->node[i].n_images; k++) {
            n += o->node[i].image[k].n_names;
        }
    }
    s->image = sim_arena_calloc(b->arena, n, sizeof(*s->image));
    for (uint32_t i = 0; i < s->n_nodes; i++) {
        for (uint32_t k = 0; k < o->node[i].n_images; k++) {
            const struct ha_image *image = &o->node[i].image[k];

            for (uint32_t j = 0; j < image->n_names; j++) {
                const uint32_t ix = ha_intern_text(&b->images, image->name[j]);

                if (s->image[ix].nodes == NULL) {
                    s->image[ix].nodes =
                        sim_arena_calloc(b->arena, s->node_words, sizeof(uint64_t));
                    s->image[ix].size_bytes = image->size_bytes;
                }
                ha_bit_set(s->image[ix].nodes, i);
            }
        }
    }
    s->n_images = b->images.n;
}

void ha_sched_build_nodes(struct ha_sched_build *b)
{
    struct ha_sched *s = b->s;
    const struct ha_objects *o = s->objects;

    s->allocatable =
        sim_arena_calloc(b->arena, (size_t)s->n_nodes * s->n_columns, sizeof(int64_t));
    for (uint32_t i = 0; i < s->n_nodes; i++) {
        const char *name = o->node[i].meta.name;

        ha_intern_text(&s->node_names, name);
        for (uint32_t k = 0; k < s->n_columns; k++) {
            ha_amounts_get(&o->node[i].allocatable, s->column[k],
                           &s->allocatable[(size_t)i * s->n_columns + k]);
        }
    }
    ha_sched_build_others(b);
    ha_sched_build_taint_classes(b);
    build_taints(b);
    build_images(b);
}

/* ---- all of it ---- */

static int check_bound(struct ha_sched_build *b)
{
    const struct ha_sched *s = b->s;
    uint32_t *n_pods = sim_arena_calloc(b->arena, s->n_nodes, sizeof(uint32_t));

    for (uint32_t i = 0; i < s->n_pods; i++) {
        const struct ha_kube_pod *pod = &s->objects->pod[i];
        const int32_t node = ha_sched_find_node(s, pod->node_name);

        if (*pod->node_name == '\0' || pod->is_finished) {
            continue;
        }
        if (node < 0) {
            const int code = ha_yaml_error(
                b->err, ha_yaml_at(pod->tree, "spec.nodeName"),
                "pod %.120s/%.120s runs on node %.120s, but there is no such Node",
                pod->meta.ns, pod->meta.name, pod->node_name);

            sim_err_hint(b->err, "add the Node object to the files, or remove the pod");
            return code;
        }
        if (++n_pods[node] > HA_SCHED_MAX_PODS) {
            return sim_err_set(b->err, SIM_ERR_LIMIT,
                               "more than %d pods run on node %.120s",
                               HA_SCHED_MAX_PODS, pod->node_name);
        }
    }
    return 0;
}

static int build_all(struct ha_sched_build *b)
{
    struct ha_sched *s = b->s;
    int code = build_columns(b);

    if (code != 0) {
        return code;
    }
    ha_sched_build_nodes(b);
    s->zone_key = ha_sched_build_key(b, "topology.kubernetes.io/zone");
    s->hostname_key = ha_sched_build_key(b, "kubernetes.io/hostname");
    code = check_bound(b);
    if (code == 0) {
        code = ha_sched_build_shapes(b);
    }
    if (code == 0) {
        ha_sched_build_spreads(b);
        ha_sched_build_matches(b);
        ha_sched_build_volumes(b);
        ha_sched_layout(s);
    }
    return code;
}

int ha_sched_compile(struct sim_arena *arena, const struct ha_objects *objects,
                     const struct ha_sched_options *options,
                     const struct ha_sched **out, struct sim_err *err)
{
    struct ha_sched_build b = {.arena = arena, .err = err};
    struct ha_intern *const tables[] = {&b.keys,   &b.taints,     &b.columns,
                                        &b.images, &b.predicates, &b.counters,
                                        &b.words};
    struct ha_sched *s;
    int code;

    *out = NULL;
    if (objects->n_nodes > MAX_NODES || objects->n_pods > MAX_NODES * 10) {
        return sim_err_set(err, SIM_ERR_LIMIT, "more than %u nodes", MAX_NODES);
    }
    s = sim_arena_alloc(arena, sizeof(*s));
    b.s = s;
    s->objects = objects;
    s->options = *options;
    s->n_nodes = objects->n_nodes;
    s->n_pods = objects->n_pods;
    s->n_pdbs = objects->n_pdbs;
    s->node_words = ha_bit_words(s->n_nodes);
    s->pod_words = ha_bit_words(s->n_pods);
    for (size_t i = 0; i < sizeof(tables) / sizeof(tables[0]); i++) {
        ha_intern_init(tables[i], arena);
    }
    ha_intern_init(&s->node_names, arena);
    ha_intern_init(&s->claim_names, arena);
    code = build_all(&b);
    ha_key_release(&b.text);
    *out = code == 0 ? s : NULL;
    return code;
}

/* ---- looking up ---- */

uint32_t ha_sched_n_nodes(const struct ha_sched *sched)
{
    return sched->n_nodes;
}

uint32_t ha_sched_n_pods(const struct ha_sched *sched)
{
    return sched->n_pods;
}

const struct ha_objects *ha_sched_objects(const struct ha_sched *sched)
{
    return sched->objects;
}

bool ha_sched_are_alike(const struct ha_sched *sched, uint32_t a, uint32_t b)
{
    return sched->pod[a].shape == sched->pod[b].shape;
}

uint32_t ha_sched_pod_n_claims(const struct ha_sched *sched, uint32_t pod)
{
    return sched->pod[pod].n_claims;
}

int32_t ha_sched_pod_claim(const struct ha_sched *sched, uint32_t pod, uint32_t k)
{
    return k < sched->pod[pod].n_claims ? (int32_t)sched->pod[pod].claim[k]
                                        : HA_SCHED_NONE;
}

bool ha_sched_pdb_covers(const struct ha_sched *sched, uint32_t pdb, uint32_t pod)
{
    return ha_bit(sched->pdb_covers + pdb * sched->pod_words, pod);
}
