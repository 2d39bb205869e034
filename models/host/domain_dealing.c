/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Gives every node and spare of a host its members of each failure domain.
 *
 * The input places the nodes that it has (domain_reader.c). But a what-if, --replicas
 * or an autoscaler brings others, and `count` places none. So each zone is settled in
 * three steps:
 *
 *   berths   The zone has those of the input. If `count` asks for another number of
 *            members, the first ones stay, new ones are made up, and all nodes are
 *            dealt again. A zone that the input lacks gets as many as the first one.
 *   keep     A node of the input keeps its berth. So does a new node of a pool whose
 *            labels name its member, because the pool can grow nowhere else.
 *   deal     Each other node joins the berth with the fewest nodes of its pool, and
 *            among those the one with the fewest nodes at all. Spares come last.
 *
 * So pools and zones are both spread evenly, and the first 3 of 5 machines are where a
 * design with 3 has them. Made-up members are called rack1, rack2 and so on, or with
 * several zones a-rack1.
 */
#include <string.h>

#include "models/host/domain_draft.h"
#include "models/host/node_edit.h"
#include "models/text/short_list.h"
#include "sim/check.h"

#define TEXT(...) sim_arena_printf(t->arena, __VA_ARGS__)

constexpr uint32_t NONE = UINT32_MAX;

/* A berth of the finished host. */
struct slot {
    struct ha_members members; /* indexes into the draft's names, until `finish` */
    const char *value;         /* of the label, if the input has one for this berth */
    uint32_t zone;
    uint32_t n_nodes, n_of_pool;
};

struct table {
    struct sim_arena *arena;
    struct ha_host *host;
    struct ha_domain_draft *draft;
    uint32_t n_slots;
    struct slot *slot;
    uint32_t *slot_of_berth; /* NONE if its zone is gone, or is dealt again */
    uint32_t *slot_of_node;  /* NONE for a node in no member */
};

/* ---- berths ---- */

static uint32_t add_slot(struct table *t, uint32_t zone, struct ha_members members)
{
    t->slot = ha_with_room(t->arena, t->slot, t->n_slots, sizeof(*t->slot));
    t->slot[t->n_slots] = (struct slot){.members = members, .zone = zone};
    return t->n_slots++;
}

static void add_single(struct table *t, uint32_t zone, uint32_t member)
{
    const uint32_t *index = ha_appended(t->arena, nullptr, 0, &member, sizeof(member));

    (void)add_slot(t, zone, (struct ha_members){1, index});
}

/* Returns the member with the next number that the input has not used as a name. */
static uint32_t make_up(struct table *t, uint32_t zone, uint32_t *number)
{
    const char *prefix =
        t->host->n_zones > 1 ? TEXT("%s-", t->host->zone[zone].name) : "";
    uint32_t member = 0;

    do {
        member =
            ha_intern_text(&t->draft->member_names,
                           TEXT("%s%s%u", prefix, t->draft->domain.name, ++*number));
    } while (member < t->draft->n_given_members);
    return member;
}

/* Marks the input's members that are in this zone, or else those that are in another.
 */
static bool *members_in(const struct table *t, const char *zone, bool is_inside)
{
    const struct ha_domain_draft *d = t->draft;
    bool *is_in = sim_arena_calloc(t->arena, d->n_given_members + 1, sizeof(*is_in));

    for (const struct ha_berth *b = d->berth; b < d->berth + d->berth_keys.n; b++) {
        for (uint32_t i = 0; i < b->members.n; i++) {
            is_in[b->members.index[i]] |= (strcmp(b->zone, zone) == 0) == is_inside;
        }
    }
    return is_in;
}

static void count_out(struct table *t, uint32_t zone, const bool *is_given)
{
    uint32_t n = 0;

    for (uint32_t m = 0; m < t->draft->n_given_members && n < t->draft->count; m++) {
        if (is_given[m]) {
            add_single(t, zone, m);
            n++;
        }
    }
    for (uint32_t number = n; n < t->draft->count; n++) {
        add_single(t, zone, make_up(t, zone, &number));
    }
}

/* A member that already serves several zones, such as a shared datastore, serves the
 * new zone too. */
static void copy_first_zone(struct table *t, uint32_t zone)
{
    const struct ha_domain_draft *d = t->draft;
    const char *first = d->berth[0].zone;
    const bool *is_shared = members_in(t, first, false);
    uint32_t *twin = sim_arena_calloc(t->arena, d->n_given_members, sizeof(*twin));
    uint32_t number = 0;

    for (const struct ha_berth *b = d->berth; b < d->berth + d->berth_keys.n; b++) {
        if (strcmp(b->zone, first) != 0) {
            continue;
        }
        uint32_t *index = sim_arena_calloc(t->arena, b->members.n, sizeof(*index));

        for (uint32_t i = 0; i < b->members.n; i++) {
            const uint32_t m = b->members.index[i];

            if (twin[m] == 0 && !is_shared[m]) {
                twin[m] = make_up(t, zone, &number);
            }
            index[i] = is_shared[m] ? m : twin[m];
        }
        (void)add_slot(t, zone, (struct ha_members){b->members.n, index});
    }
}

static void add_slots(struct table *t, uint32_t zone)
{
    const struct ha_domain_draft *d = t->draft;
    const char *name = t->host->zone[zone].name;
    const bool *is_given = members_in(t, name, true);
    uint32_t n_given = 0;

    for (uint32_t m = 0; m < d->n_given_members; m++) {
        n_given += is_given[m];
    }
    if (d->domain.is_file_server) {
        add_single(t, zone, 0);
        return;
    }
    if (d->count > 0 && d->count != n_given) {
        count_out(t, zone, is_given);
        return;
    }
    if (n_given == 0 && (!d->domain.is_implied || t->host->zone[zone].is_added)) {
        copy_first_zone(t, zone);
    }
    for (uint32_t b = 0; b < d->berth_keys.n; b++) {
        if (strcmp(d->berth[b].zone, name) == 0) {
            t->slot_of_berth[b] = add_slot(t, zone, d->berth[b].members);
        }
    }
}

/* ---- keep and deal ---- */

static const char *label_of(const struct table *t, const struct ha_host_node *node)
{
    const char *label = t->draft->domain.label;

    return label != nullptr ? ha_node_label(node->object, label) : "";
}

static uint32_t kept_slot(const struct table *t, const struct ha_host_node *node)
{
    const struct ha_domain_draft *d = t->draft;
    const char *zone = t->host->zone[node->zone].name;

    if (d->placed.n == 0) {
        return NONE;
    }
    int32_t at = ha_intern_find_text(&d->placed, TEXT("%s %s", zone, node->name));

    if (at < 0 && node->group != 0) {
        at = ha_intern_find_text(&d->placed, TEXT("%s =%s", zone, label_of(t, node)));
    }
    return at < 0 ? NONE : t->slot_of_berth[d->placed_berth[at]];
}

static uint32_t emptiest(const struct table *t, uint32_t first)
{
    uint32_t best = first;

    for (uint32_t i = first; i < t->n_slots; i++) {
        const struct slot *a = &t->slot[i];
        const struct slot *b = &t->slot[best];

        if (a->n_of_pool != b->n_of_pool ? a->n_of_pool < b->n_of_pool
                                         : a->n_nodes < b->n_nodes) {
            best = i;
        }
    }
    return best;
}

/* Deals the nodes before `end` of the pool that begins at `head`. The slots of its
 * zone begin at `first`. */
static void deal_pool(struct table *t, uint32_t first, uint32_t head,
                      const uint32_t *next, uint32_t end)
{
    for (uint32_t i = first; i < t->n_slots; i++) {
        t->slot[i].n_of_pool = 0;
    }
    for (uint32_t n = head; n < end; n = next[n]) {
        if (t->slot_of_node[n] != NONE) {
            t->slot[t->slot_of_node[n]].n_of_pool++;
        }
    }
    for (uint32_t n = head; n < end; n = next[n]) {
        const bool stays_out = t->draft->domain.is_implied &&
                               !t->draft->domain.is_file_server &&
                               *label_of(t, ha_host_node_at(t->host, n)) == '\0';

        if (t->slot_of_node[n] == NONE && !stays_out) {
            t->slot_of_node[n] = emptiest(t, first);
            t->slot[t->slot_of_node[n]].n_of_pool++;
            t->slot[t->slot_of_node[n]].n_nodes++;
        }
    }
}

/* The nodes and spares of each pool in each zone, as linked lists in their order. */
struct pools {
    bool *is_head;
    uint32_t *next;
};

static struct pools find_pools(struct sim_arena *arena, const struct ha_host *host)
{
    const uint32_t n_all = host->n_nodes + host->n_spares;
    const struct pools pools = {sim_arena_calloc(arena, n_all, sizeof(bool)),
                                sim_arena_calloc(arena, n_all, sizeof(uint32_t))};
    uint32_t *last = sim_arena_calloc(arena, n_all, sizeof(*last));
    struct ha_intern names;
    struct ha_intern keys;

    ha_intern_init(&names, arena);
    ha_intern_init(&keys, arena);
    for (uint32_t n = 0; n < n_all; n++) {
        const struct ha_host_node *node = ha_host_node_at(host, n);
        const uint32_t key[] = {node->zone, ha_intern_text(&names, ha_node_pool(node))};
        const uint32_t n_before = keys.n;
        const uint32_t pool = ha_intern(&keys, key, sizeof(key));

        pools.is_head[n] = pool == n_before;
        pools.next[pools.is_head[n] ? n : last[pool]] = n;
        pools.next[n] = NONE;
        last[pool] = n;
    }
    return pools;
}

static void settle_zone(struct table *t, uint32_t zone, const struct pools *pools)
{
    const struct ha_host *host = t->host;
    const uint32_t n_all = host->n_nodes + host->n_spares;
    const uint32_t end[] = {host->n_nodes, n_all};
    const uint32_t first = t->n_slots;

    add_slots(t, zone);
    for (uint32_t n = 0; n < n_all; n++) {
        const struct ha_host_node *node = ha_host_node_at(host, n);

        if (node->zone != zone) {
            continue;
        }
        t->slot_of_node[n] = kept_slot(t, node);
        if (t->slot_of_node[n] != NONE) {
            SIM_CHECK(t->slot != nullptr);
            struct slot *slot = &t->slot[t->slot_of_node[n]];

            slot->n_nodes += n < host->n_nodes;
            slot->value = *label_of(t, node) != '\0' ? label_of(t, node) : slot->value;
        }
    }
    for (uint32_t pass = 0; pass < 2 && first < t->n_slots; pass++) {
        for (uint32_t n = 0; n < end[pass]; n++) {
            if (pools->is_head[n] && ha_host_node_at(host, n)->zone == zone) {
                deal_pool(t, first, n, pools->next, end[pass]);
            }
        }
    }
}

/* ---- the finished host ---- */

/* Lists the members that have a berth, in the order of their names' first use. */
static struct ha_domain finish(struct table *t)
{
    const struct ha_intern *names = &t->draft->member_names;
    struct ha_domain domain = t->draft->domain;
    struct ha_domain_member *member =
        sim_arena_calloc(t->arena, names->n, sizeof(*member));
    uint32_t *number = sim_arena_calloc(t->arena, names->n, sizeof(*number));

    for (const struct slot *s = t->slot; s < t->slot + t->n_slots; s++) {
        for (uint32_t i = 0; i < s->members.n; i++) {
            const uint32_t m = s->members.index[i];
            const bool is_elsewhere =
                member[m].name != nullptr && member[m].zone != s->zone;

            member[m] = (struct ha_domain_member){
                names->entry[m].bytes, t->draft->price_usd_month,
                is_elsewhere ? HA_SEVERAL_ZONES : s->zone};
        }
    }
    for (uint32_t m = 0; m < names->n; m++) {
        if (member[m].name != nullptr) {
            number[m] = domain.n_members;
            member[domain.n_members++] = member[m];
        }
    }
    for (struct slot *s = t->slot; s < t->slot + t->n_slots; s++) {
        uint32_t *index = sim_arena_calloc(t->arena, s->members.n, sizeof(*index));

        for (uint32_t i = 0; i < s->members.n; i++) {
            index[i] = number[s->members.index[i]];
        }
        s->members.index = index;
    }
    domain.member = member;
    return domain;
}

static void set_labels(const struct table *t, const struct ha_domain *domain)
{
    const struct ha_host *host = t->host;

    for (uint32_t n = 0; n < host->n_nodes + host->n_spares; n++) {
        if (domain->label != nullptr && t->slot_of_node[n] != NONE) {
            const struct slot *s = &t->slot[t->slot_of_node[n]];

            ha_node_set_label(t->arena, ha_host_node_at(host, n), domain->label,
                              s->value != nullptr
                                  ? s->value
                                  : domain->member[*s->members.index].name);
        }
    }
}

/* Nodes with equal berths share one array, so a pointer tells them apart. */
static void set_members(struct sim_arena *arena, struct ha_host *host,
                        const struct table *table)
{
    const uint32_t n_all = host->n_nodes + host->n_spares;
    struct ha_members **shared = sim_arena_calloc(arena, n_all, sizeof(*shared));
    struct ha_intern keys;

    ha_intern_init(&keys, arena);
    for (uint32_t n = 0; n < n_all; n++) {
        uint32_t key[HA_MOST_DOMAINS] = {};

        for (uint32_t d = 0; d < host->n_domains; d++) {
            key[d] = table[d].slot_of_node[n];
        }
        struct ha_members **own = &shared[ha_intern(&keys, key, sizeof(key))];

        if (*own == nullptr) {
            *own = sim_arena_calloc(arena, host->n_domains, sizeof(**own));
        }
        for (uint32_t d = 0; d < host->n_domains; d++) {
            if (key[d] != NONE) {
                (*own)[d] = table[d].slot[key[d]].members;
            }
        }
        ha_host_node_at(host, n)->members = *own;
    }
}

static uint32_t *all_none(struct sim_arena *arena, uint32_t n)
{
    uint32_t *list = sim_arena_calloc(arena, n + 1, sizeof(*list));

    return memset(list, 0xff, n * sizeof(*list));
}

int ha_domains_deal(struct ha_host_reader *r, const struct ha_domain_drafts *drafts)
{
    struct sim_arena *arena = r->in.arena;
    struct ha_host *host = r->out;
    struct table table[HA_MOST_DOMAINS] = {};

    if (drafts->n == 0) {
        return 0;
    }
    SIM_CHECK(drafts->n <= HA_MOST_DOMAINS);
    struct ha_domain *domain = sim_arena_calloc(arena, drafts->n, sizeof(*domain));
    const struct pools pools = find_pools(arena, host);

    for (uint32_t d = 0; d < drafts->n; d++) {
        struct table *t = &table[d];

        ha_domain_follow_new_nodes(r, &drafts->draft[d]);
        *t = (struct table){
            .arena = arena,
            .host = host,
            .draft = &drafts->draft[d],
            .slot_of_berth = all_none(arena, drafts->draft[d].berth_keys.n),
            .slot_of_node = all_none(arena, host->n_nodes + host->n_spares)};
        for (uint32_t zone = 0; zone < host->n_zones; zone++) {
            settle_zone(t, zone, &pools);
        }
        domain[d] = finish(t);
        if (domain[d].n_members > HA_MOST_MEMBERS) {
            return ha_yaml_error(r->in.err, t->draft->item,
                                 "the domain %s has %u members in all zones together; "
                                 "the limit is %u",
                                 domain[d].name, domain[d].n_members, HA_MOST_MEMBERS);
        }
        set_labels(t, &domain[d]);
    }
    host->n_domains = drafts->n;
    host->domain = domain;
    set_members(arena, host, table);
    return r->in.code;
}
