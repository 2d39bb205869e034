/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Compares the links of two revisions (design/links.h), and finds those that the change
 * breaks.
 *
 * Most repositories do not hold their whole cluster, so a missing target alone proves
 * nothing. A link is a harm in three cases:
 *
 *   - the new revision proves that it fails, and the old one did not;
 *   - it resolved in the old revision, and does not in the new one;
 *   - its field is gone, as when a Service loses its selector.
 *
 * A link is known by two hashes, of its source and of its target. If a change edits one
 * end, the other end still leads to the link that it replaces.
 */
#include "models/advice/changes/review.h"

#include <string.h>

#include "models/readers/apps/app_objects.h"

#define TEXT(...) sim_arena_printf(r->arena, __VA_ARGS__)

enum link_key { BOTH, SOURCE, TARGET };

/* Finds the links that have the source of this one, its target, or both. */
static struct ha_hits find(const struct ha_index *index, enum link_key key,
                           const struct ha_app_link *link)
{
    return ha_index_find(index, "", "%llx %llx",
                         key != TARGET ? (unsigned long long)link->source : 0,
                         key != SOURCE ? (unsigned long long)link->target : 0);
}

static struct ha_index index_of(struct sim_arena *arena, struct ha_app_links links)
{
    struct ha_index index;

    ha_index_init(&index, arena);
    for (uint32_t i = 0; i < links.n; i++) {
        const unsigned long long source = links.item[i].source;
        const unsigned long long target = links.item[i].target;

        ha_index_add(&index, i, "", "%llx %llx", source, target);
        ha_index_add(&index, i, "", "%llx 0", source);
        ha_index_add(&index, i, "", "0 %llx", target);
    }
    return index;
}

/* A Service that leads out of the cluster is a target, too. */
static bool resolves(const struct ha_app_link *link)
{
    return link->end == HA_LINK_FOLLOWED ||
           (link->end == HA_LINK_OUTSIDE && link->to != NULL &&
            link->kind != HA_LINK_PODS);
}

/* Returns what a link was in the old revision: itself, or else a link of its source
 * that it replaces, or else another link to its target. Returns NULL if it is new.
 * `old` and `now` index the links of the two revisions. */
static const struct ha_app_link *former(struct ha_app_links before,
                                        const struct ha_index *old,
                                        const struct ha_index *now,
                                        const struct ha_app_link *link)
{
    struct ha_hits hits = find(old, BOTH, link);
    uint32_t same = UINT32_MAX;

    /* Two containers may probe one port, which only one of them declares. */
    while (ha_hits_next(&hits)) {
        if (same == UINT32_MAX || before.item[hits.at].end == link->end) {
            same = hits.at;
        }
    }
    if (same != UINT32_MAX) {
        return &before.item[same];
    }
    for (hits = find(old, SOURCE, link); !link->is_vague && ha_hits_next(&hits);) {
        if (before.item[hits.at].end == HA_LINK_FOLLOWED &&
            find(now, BOTH, &before.item[hits.at]).n == 0) {
            return &before.item[hits.at];
        }
    }
    hits = find(old, TARGET, link);
    return ha_hits_next(&hits) ? &before.item[hits.at] : NULL;
}

/* Users lose nothing if the route that led to a workload leads to other backends
 * instead. */
static bool is_rerouted(const struct ha_review *r, const struct ha_app_link *was)
{
    const struct ha_changed_object *route =
        was != NULL ? ha_change_of(&r->changed, was->to) : NULL;

    return route != NULL && route->after != NULL && route->is_judged;
}

/* Adds a link that does not resolve, if the change is to blame. `was` is its former
 * link, or NULL. That a workload has lost its users is said only if no broken route
 * explains it. */
static void review_link(struct ha_review *r, const struct ha_app_link *was,
                        const struct ha_app_link *l)
{
    const struct ha_yaml *workload = was != NULL ? was->workload : NULL;
    const bool is_old_error =
        was != NULL && was->end == HA_LINK_BROKEN && was->source == l->source;
    const struct ha_changed_object *alias =
        l->kind == HA_LINK_ALIAS ? ha_change_of(&r->changed, l->from) : NULL;
    const bool was_optional = was != NULL && was->kind == HA_LINK_HOLDER &&
                              was->end == HA_LINK_OUTSIDE && was->source == l->source;
    /* A Service that becomes an alias had a target before: its own pods. */
    const bool has_resolved = was != NULL ? resolves(was) || was_optional
                                          : alias != NULL && alias->before != NULL;
    const bool is_new_fault = l->end == HA_LINK_BROKEN ? !is_old_error : has_resolved;

    if (!is_new_fault || (l->kind == HA_LINK_USERS &&
                          (is_rerouted(r, was) ||
                           ha_review_link_of(r, workload, l->workload) != NULL))) {
        return;
    }
    struct ha_change_harm *harm = ha_review_add(
        r, l->end == HA_LINK_UNSURE ? HA_CHANGE_UNSURE_LINK : HA_CHANGE_LACKS,
        l->at->place.file != NULL ? l->at->place : l->from->place, l->words);

    harm->before = workload;
    harm->after = l->workload;
    ha_review_read(r, l->from);
    ha_review_read(r, l->kind == HA_LINK_HOLDER ? l->to : NULL);
}

/* Adds a harm for an object that has lost all its links of one kind. An alias needs no
 * selector or ports, and a headless Service no ports. */
static void review_cut(struct ha_review *r, const struct ha_app_link *was)
{
    static const char *const field[HA_LINK_USERS + 1] = {
        [HA_LINK_ROUTE] = "backends",
        [HA_LINK_GATEWAY] = "spec.parentRefs",
        [HA_LINK_PODS] = "spec.selector",
        [HA_LINK_PORT] = "spec.ports"};
    const char *path = field[was->kind];
    const struct ha_changed_object *c = ha_change_of(&r->changed, was->from);
    const struct ha_yaml *now = c != NULL && path != NULL ? c->after : NULL;

    if (now != NULL && ha_yaml_at(now, "spec.externalName") == NULL &&
        (was->kind == HA_LINK_ROUTE ||
         ha_trees_differ(ha_yaml_at(c->before, path), NULL)) &&
        !ha_trees_differ(ha_yaml_at(now, path), NULL) &&
        (was->kind != HA_LINK_PORT ||
         strcmp(ha_yaml_text_at(now, "spec.clusterIP"), "None") != 0)) {
        ha_review_add(r, HA_CHANGE_LACKS, now->place,
                      TEXT("%s has lost its %s", c->title, path))
            ->before = was->workload;
    }
}

void ha_review_links(struct ha_review *r, struct ha_app_links before,
                     struct ha_app_links after)
{
    const struct ha_index old = index_of(r->arena, before);
    const struct ha_index now = index_of(r->arena, after);

    for (const struct ha_app_link *l = after.item; l < after.item + after.n; l++) {
        if (l->words != NULL) {
            review_link(r, former(before, &old, &now, l), l);
        }
        const struct ha_changed_object *user = ha_change_of(&r->changed, l->workload);

        r->adds_address |= l->kind == HA_LINK_ADDRESS && resolves(l) &&
                           (user == NULL || user->before != NULL) &&
                           find(&old, SOURCE, l).n == 0;
    }
    for (const struct ha_app_link *l = before.item; l < before.item + before.n; l++) {
        const struct ha_app_link *next =
            l->end >= HA_LINK_ABSENT ? former(after, &now, &old, l) : NULL;

        if (l->end == HA_LINK_FOLLOWED && find(&now, SOURCE, l).n == 0) {
            review_cut(r, l);
        }
        r->is_repair = r->is_repair || (next != NULL && next->end == HA_LINK_FOLLOWED &&
                                        !r->changed.alters_model && !r->adds_address);
    }
}

const struct ha_change_harm *ha_review_link_of(const struct ha_review *r,
                                               const struct ha_yaml *before,
                                               const struct ha_yaml *after)
{
    const struct ha_change_harm *harm = r->harm;

    while (harm != NULL && (before == NULL || harm->before != before) &&
           (after == NULL || harm->after != after)) {
        harm = harm->next;
    }
    return harm;
}
