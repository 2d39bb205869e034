/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The words of drills: orders, targets and roles. An order is the title of a failure
 * mode with dashes, as tables of root causes print it.
 */
#include <stdio.h>
#include <string.h>

#include "models/drills/drill.h"

static const char *const role_word[HA_N_DRILL_ROLES] = {
    [HA_ROLE_ETCD_LEADER] = "etcd leader",
    [HA_ROLE_ETCD_FOLLOWER] = "etcd follower",
    [HA_ROLE_SYNCER_LEADER] = "syncer leader",
    [HA_ROLE_KCM_LEADER] = "controller-manager leader",
    [HA_ROLE_API_REPLICA] = "API replica",
    [HA_ROLE_DNS_POD] = "DNS pod",
};

/* Equal, but for dashes, underscores, spaces, and upper or lower case? */
static bool is_like(const char *a, const char *b)
{
    for (; *a != '\0' && *b != '\0'; a++, b++) {
        const bool is_gap = strchr("-_ ", *a) != NULL && strchr("-_ ", *b) != NULL;

        if (!is_gap && (*a | 0x20) != (*b | 0x20)) {
            return false;
        }
    }
    return *a == *b;
}

/* ---- orders ---- */

struct ha_text ha_drill_order_word(uint32_t order)
{
    struct ha_text text = {"delete-pod"};

    if (order < HA_N_FMS) {
        snprintf(text.s, sizeof(text.s), "%s", ha_fm_row[order].title);
    }
    for (char *c = text.s; *c != '\0'; c++) {
        *c = *c == ' ' ? '-' : *c >= 'A' && *c <= 'Z' ? (char)(*c | 0x20) : *c;
    }
    return text;
}

/* How many parts of "pod-delete" are parts of "delete-pod"? */
static uint32_t count_shared(const char *word, const char *order)
{
    uint32_t n = 0;

    while (*word != '\0') {
        const size_t length = strcspn(word, "-_ ");

        for (const char *part = order; *part != '\0';) {
            const size_t other = strcspn(part, "-");

            n += length == other && strncmp(word, part, length) == 0;
            part += other + strspn(part + other, "-");
        }
        word += length + strspn(word + length, "-_ ");
    }
    return n;
}

/* No order is spelled almost so: takes the one that shares the most parts. */
static const char *find_shared(const char *word, const struct ha_text *words)
{
    const char *best = NULL;
    uint32_t most = 0;

    for (uint32_t i = 0; i < HA_N_DRILL_ORDERS; i++) {
        const uint32_t n = count_shared(word, words[i].s);

        if (n > most) {
            most = n;
            best = words[i].s;
        }
    }
    return best;
}

uint32_t ha_drill_order(const char *word, struct ha_suggest *near)
{
    static struct ha_text words[HA_N_DRILL_ORDERS]; /* for `near`, which keeps one */

    ha_suggest_init(near, word);
    for (uint32_t i = 0; i < HA_N_DRILL_ORDERS; i++) {
        words[i] = ha_drill_order_word(i);
        if (is_like(words[i].s, word) ||
            (i < HA_N_FMS && strcmp(ha_fm_row[i].key, word) == 0)) {
            return i;
        }
        ha_suggest_offer(near, words[i].s);
    }
    near->best = near->best != NULL ? near->best : find_shared(word, words);
    return HA_N_DRILL_ORDERS;
}

enum ha_fm_kind ha_drill_kind(uint32_t order)
{
    return order < HA_N_FMS ? ha_fm_row[order].kind : HA_KIND_POD;
}

const char *ha_drill_kind_word(enum ha_fm_kind kind)
{
    static const char *const word[HA_N_KINDS] = {"region", "zone",   "node",
                                                 "pod",    "volume", "link"};

    return word[kind];
}

/* ---- targets ---- */

/* "etcd-0" names the pod prod-etcd-0. */
static bool is_named(const char *full, const char *name, enum ha_fm_kind kind)
{
    const size_t n_full = strlen(full);
    const size_t n = strlen(name);

    if (strcmp(full, name) == 0) {
        return true;
    }
    return kind >= HA_KIND_POD && n >= 3 && n_full > n && full[n_full - n - 1] == '-' &&
           strcmp(full + n_full - n, name) == 0;
}

static const char *const *names_of(const struct ha_infra_plan *infra,
                                   enum ha_fm_kind kind)
{
    switch (kind) {
    case HA_KIND_ZONE:
        return infra->zone_name;
    case HA_KIND_NODE:
        return infra->node_name;
    case HA_KIND_POD:
        return infra->pod_name;
    case HA_KIND_VOLUME:
        return infra->volume_name;
    case HA_KIND_LINK:
        return infra->link_name;
    default:
        return NULL;
    }
}

static bool find_named(const struct ha_drill *drill, enum ha_fm_kind kind,
                       const char *name, struct ha_drill_target *out,
                       struct ha_suggest *near)
{
    const struct ha_infra_plan *infra = &drill->plan->kube.infra;
    const char *const *names = names_of(infra, kind);

    for (uint32_t i = 0; names != NULL && i < infra->n_of[kind]; i++) {
        if (is_named(names[i], name, kind)) {
            *out = (struct ha_drill_target){.kind = kind, .entity = i};
            return true;
        }
        ha_suggest_offer(near, names[i]);
    }
    return false;
}

struct ha_text ha_drill_names(const struct ha_drill *drill, enum ha_fm_kind kind)
{
    const struct ha_infra_plan *infra = &drill->plan->kube.infra;
    const char *const *names = names_of(infra, kind);
    struct ha_text text = {""};
    size_t used = 0;

    for (uint32_t i = 0; names != NULL && i < infra->n_of[kind]; i++) {
        if (used + strlen(names[i]) + 8 > sizeof(text.s)) {
            snprintf(text.s + used, sizeof(text.s) - used, ", ...");
            break;
        }
        used += (size_t)snprintf(text.s + used, sizeof(text.s) - used, "%s%s",
                                 i > 0 ? ", " : "", names[i]);
    }
    return text;
}

/* Does the design have pods with this role? */
static bool has_role(const struct ha_vc_plan *plan, int role)
{
    switch ((enum ha_drill_role)role) {
    case HA_ROLE_ETCD_LEADER:
        return plan->store->is_raft && plan->n_members > 0;
    case HA_ROLE_ETCD_FOLLOWER:
        return plan->store->is_raft && plan->n_members > 1;
    case HA_ROLE_DNS_POD:
        return plan->n_dns > 0;
    default:
        return true;
    }
}

static bool is_member(const struct ha_vc_plan *plan, uint32_t pod)
{
    return pod - plan->member_first < plan->n_members;
}

/* "etcd-0/etcd-1": two members of the store. */
static bool find_link(const struct ha_drill *drill, const char *name,
                      struct ha_drill_target *out, struct ha_suggest *near)
{
    const char *slash = strchr(name, '/');
    struct ha_drill_target end;
    char first[128];

    ha_suggest_init(near, name);
    if (slash == NULL || drill->plan->kube.infra.n_of[HA_KIND_LINK] == 0 ||
        (size_t)(slash - name) >= sizeof(first)) {
        return false;
    }
    snprintf(first, sizeof(first), "%.*s", (int)(slash - name), name);
    if (!ha_drill_find(drill, HA_KIND_POD, first, out, near) ||
        !ha_drill_find(drill, HA_KIND_POD, slash + 1, &end, near)) {
        return false;
    }
    out->kind = HA_KIND_LINK;
    out->peer = end.entity;
    out->peer_role = end.role;
    return (out->role != HA_ROLE_NONE || is_member(drill->plan, out->entity)) &&
           (end.role != HA_ROLE_NONE || is_member(drill->plan, end.entity));
}

bool ha_drill_find(const struct ha_drill *drill, enum ha_fm_kind kind, const char *name,
                   struct ha_drill_target *out, struct ha_suggest *near)
{
    if (kind == HA_KIND_LINK) {
        return find_link(drill, name, out, near);
    }
    ha_suggest_init(near, name);
    if (find_named(drill, kind, name, out, near) ||
        (kind != HA_KIND_POD && find_named(drill, HA_KIND_POD, name, out, near))) {
        return true;
    }
    for (int role = HA_ROLE_NONE + 1; role < HA_N_DRILL_ROLES; role++) {
        if (!has_role(drill->plan, role)) {
            continue;
        }
        if (is_like(role_word[role], name)) {
            *out = (struct ha_drill_target){.kind = HA_KIND_POD,
                                            .role = (enum ha_drill_role)role};
            return true;
        }
        ha_suggest_offer(near, role_word[role]);
    }
    return false;
}

/* ---- who is meant now? ---- */

static uint32_t find_follower(const struct ha_vc *v)
{
    for (uint32_t i = v->plan->n_members; i > 0; i--) {
        const uint32_t pod = v->plan->member_first + i - 1;

        if (v->pod[pod].is_member && pod != v->common->leader) {
            return pod;
        }
    }
    return HA_NO_POD;
}

static uint32_t find_up(const struct ha_vc *v, uint32_t first, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        if (v->pod[first + i].phase == HA_APP_UP && v->pod[first + i].is_reachable) {
            return first + i;
        }
    }
    return HA_NO_POD;
}

static uint32_t pod_with(const struct ha_vc *v, enum ha_drill_role role)
{
    switch (role) {
    case HA_ROLE_ETCD_LEADER:
        return v->common->leader;
    case HA_ROLE_ETCD_FOLLOWER:
        return find_follower(v);
    case HA_ROLE_SYNCER_LEADER:
        if (!v->plan->has_lease) { /* a single replica leads without a lease */
            return find_up(v, v->plan->cp_first, v->plan->n_cp);
        }
        return v->common->lease_phase == HA_LEASE_HELD ? v->common->holder : HA_NO_POD;
    case HA_ROLE_KCM_LEADER:
        return v->common->kcm_phase == HA_LEASE_HELD ? v->common->kcm_holder
                                                     : HA_NO_POD;
    case HA_ROLE_API_REPLICA:
        return find_up(v, v->plan->cp_first, v->plan->n_cp);
    case HA_ROLE_DNS_POD:
        return find_up(v, v->plan->dns_first, v->plan->n_dns);
    default:
        return HA_NO_POD;
    }
}

/* The link between two pods, or UINT32_MAX when they are not two store members. */
static uint32_t link_between(const struct ha_vc *v, uint32_t a, uint32_t b)
{
    const uint32_t first = v->plan->member_first;

    return a != b && is_member(v->plan, a) && is_member(v->plan, b)
               ? ha_infra_link(a - first, b - first)
               : UINT32_MAX;
}

uint32_t ha_drill_resolve(const struct ha_vc *v, const struct ha_drill_target *target,
                          enum ha_fm_kind kind)
{
    const uint32_t pod =
        target->role == HA_ROLE_NONE ? target->entity : pod_with(v, target->role);

    if (kind == HA_KIND_LINK) {
        return link_between(v, pod,
                            target->peer_role == HA_ROLE_NONE
                                ? target->peer
                                : pod_with(v, target->peer_role));
    }
    if (target->kind == kind && (kind != HA_KIND_POD || pod != HA_NO_POD)) {
        return pod;
    }
    if (target->kind != HA_KIND_POD || pod == HA_NO_POD) {
        return UINT32_MAX;
    }
    if (kind == HA_KIND_VOLUME) {
        return ha_kube_volume_of(v->k, pod);
    }
    const uint32_t node =
        v->k->pod[pod].stage >= HA_POD_BOUND ? v->k->pod[pod].node : HA_NOWHERE;

    if (node == HA_NOWHERE) {
        return UINT32_MAX;
    }
    return kind == HA_KIND_ZONE ? v->plan->kube.infra.node_zone[node] : node;
}
