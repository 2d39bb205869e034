/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Minimal cuts of independent components, from the decision diagram of their gates. A
 * cut is a set of units that takes the system down when all of them fail.
 *
 * The minimal cuts of a node that tests unit v (Rauzy 1993) are those of its up branch,
 * and v together with each cut of its down branch that is not a cut of the up branch.
 *
 * The Fussell-Vesely importance of a unit is P(a failed minimal cut contains it | the
 * system is down). It comes from a second diagram, made of the cuts with that unit.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "models/blocks/answers/answers_internal.h"
#include "models/problems/exact_answers.h"

enum { MAX_NODES = 375000, MAX_CUTS = 5000, MAX_FV_CUTS = 3000, MAX_ALL_CUTS = 200000 };

struct cut_list {
    uint32_t n;
    uint64_t *set; /* n times n_words */
};

struct cut_finder {
    struct ha_diagram *s;
    struct sim_arena arena;
    uint32_t n_words;
    struct cut_list *list; /* by node */
    uint64_t total;
};

static bool holds(const uint64_t *set, uint32_t v)
{
    return (set[v / 64] >> (v % 64) & 1) != 0;
}

/* True when the function is false while exactly the variables of the set are false. */
static bool cuts(const struct ha_bdd *bdd, uint32_t node, const uint64_t *set)
{
    while (node > HA_BDD_TRUE) {
        const struct ha_bdd_node *n = &bdd->node[node];
        node = holds(set, n->variable) ? n->low : n->high;
    }
    return node == HA_BDD_FALSE;
}

static void find_cuts_of(struct cut_finder *f, uint32_t i)
{
    const struct ha_bdd_node *node = &f->s->bdd.node[i];
    const struct cut_list *low = &f->list[node->low], *high = &f->list[node->high];
    struct cut_list *out = &f->list[i];
    size_t bytes = f->n_words * sizeof(uint64_t);
    out->set = sim_arena_calloc(&f->arena, low->n + (size_t)high->n, bytes);
    if (high->n > 0) {
        memcpy(out->set, high->set, high->n * bytes);
    }
    out->n = high->n;
    for (uint32_t c = 0; c < low->n; c++) {
        const uint64_t *set = low->set + (size_t)c * f->n_words;
        if (cuts(&f->s->bdd, node->high, set)) {
            continue;
        }
        uint64_t *to = out->set + (size_t)out->n++ * f->n_words;
        memcpy(to, set, bytes);
        to[node->variable / 64] |= (uint64_t)1 << (node->variable % 64);
    }
    f->total += out->n;
}

static void mark_used(const struct ha_bdd *bdd, uint32_t root, uint8_t *used)
{
    used[root] = 1;
    for (uint32_t i = bdd->n; i-- > 2;) {
        if (used[i]) {
            used[bdd->node[i].low] = 1;
            used[bdd->node[i].high] = 1;
        }
    }
}

/* The minimal cuts of the root, or an empty list when there are too many. */
static struct cut_list find_cuts(struct cut_finder *f)
{
    const struct ha_bdd *bdd = &f->s->bdd;
    uint8_t *used = sim_arena_calloc(&f->arena, bdd->n, sizeof *used);
    f->n_words = f->s->n_variables / 64 + 1;
    f->list = sim_arena_calloc(&f->arena, bdd->n, sizeof *f->list);
    /* The empty set is a cut of the function "false". */
    f->list[HA_BDD_FALSE].n = 1;
    f->list[HA_BDD_FALSE].set = sim_arena_calloc(&f->arena, f->n_words, 8);
    mark_used(bdd, f->s->root, used);
    for (uint32_t i = 2; i <= f->s->root && f->total <= MAX_ALL_CUTS; i++) {
        if (used[i]) {
            find_cuts_of(f, i);
        }
    }
    bool is_too_many = f->total > MAX_ALL_CUTS || f->list[f->s->root].n > MAX_CUTS;
    if (is_too_many) {
        f->list[f->s->root].n = 0;
    }
    return f->list[f->s->root];
}

/* P(all units of some cut with unit v are down). */
static long double prob_cuts_with(struct ha_diagram *s, const struct cut_list *list,
                                  uint32_t n_words, uint32_t v)
{
    struct ha_bdd bdd;
    ha_bdd_init(&bdd, MAX_NODES);
    uint32_t none = HA_BDD_TRUE; /* no cut with v is down */
    for (uint32_t c = 0; c < list->n; c++) {
        const uint64_t *set = list->set + (size_t)c * n_words;
        if (!holds(set, v)) {
            continue;
        }
        uint32_t some_up = HA_BDD_FALSE;
        for (uint32_t w = s->n_variables; w-- > 0;) {
            if (holds(set, w)) {
                some_up =
                    ha_bdd_ite(&bdd, ha_bdd_variable(&bdd, w), HA_BDD_TRUE, some_up);
            }
        }
        none = ha_bdd_ite(&bdd, none, some_up, HA_BDD_FALSE);
    }
    long double *down = calloc(bdd.n, sizeof *down);
    long double result = (long double)NAN;
    if (down != NULL && !bdd.is_full) {
        ha_bdd_prob_false(&bdd, s->q, s->p, down);
        result = down[none];
    }
    free(down);
    ha_bdd_release(&bdd);
    return result;
}

static int compare_cuts(const void *a, const void *b)
{
    const struct exact_cut *x = a, *y = b;
    if (x->n != y->n) {
        return x->n < y->n ? -1 : 1;
    }
    for (uint32_t i = 0; i < x->n; i++) {
        int order = strcmp(x->component[i], y->component[i]);
        if (order != 0) {
            return order;
        }
    }
    return 0;
}

static int compare_names(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static void write_cuts(struct sim_arena *arena, const struct cut_finder *f,
                       const struct cut_list *list, const char *const *name,
                       struct exact_answers *out)
{
    struct exact_cut *cut = sim_arena_calloc(arena, list->n, sizeof *cut);
    for (uint32_t c = 0; c < list->n; c++) {
        const uint64_t *set = list->set + (size_t)c * f->n_words;
        const char **component =
            sim_arena_calloc(arena, f->s->n_variables, sizeof *component);
        for (uint32_t v = 0; v < f->s->n_variables; v++) {
            if (holds(set, v)) {
                component[cut[c].n++] = name[v];
            }
        }
        qsort(component, cut[c].n, sizeof *component, compare_names);
        cut[c].component = component;
    }
    qsort(cut, list->n, sizeof *cut, compare_cuts);
    out->n_cuts = list->n;
    out->cut = cut;
}

/* Fills the Fussell-Vesely importance of each unit and the name of each variable. */
static void measure(struct cut_finder *f, const struct cut_list *list,
                    struct exact_importance *importance, const char **name)
{
    const struct ha_shop *shop = f->s->blocks->shop;
    ha_bdd_prob_false(&f->s->bdd, f->s->q, f->s->p, f->s->down);
    const long double total = f->s->down[f->s->root];
    for (uint32_t c = 0; c < shop->n_classes; c++) {
        for (uint32_t u = 0; u < shop->class_units[c]; u++, importance++) {
            uint32_t v = f->s->first[c];
            importance->fussell_vesely = list->n > 0 ? 0 : (double)NAN;
            if (v == UINT32_MAX) {
                continue;
            }
            name[v + u] = importance->name;
            importance->fussell_vesely =
                list->n > 0 && list->n <= MAX_FV_CUTS
                    ? (double)(prob_cuts_with(f->s, list, f->n_words, v + u) / total)
                    : (double)NAN;
        }
    }
}

void exact_answers_cuts(struct sim_arena *arena, const struct ha_blocks *blocks,
                        struct exact_answers *out)
{
    struct ha_diagram diagram;
    struct cut_finder finder = {.s = &diagram};
    if (!ha_diagram_make(arena, blocks, &diagram)) {
        return;
    }
    sim_arena_init(&finder.arena);
    const char **name = sim_arena_calloc(arena, diagram.n_variables, sizeof *name);
    struct cut_list list = find_cuts(&finder);
    measure(&finder, &list, out->importance, name);
    write_cuts(arena, &finder, &list, name, out);
    sim_arena_clear(&finder.arena);
    ha_diagram_release(&diagram);
}
