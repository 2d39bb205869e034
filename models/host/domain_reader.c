/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Reads and checks `domains:`. Each item says in one of three ways who belongs where:
 *
 *   members   lists the nodes of each member
 *   label     names a label that the nodes have; each value is a member
 *   count     says only how many members each zone has
 *
 * The first two place the nodes of the input, and must place all of them: a node that
 * was forgotten would never fail with its rack. Nodes that nines adds are dealt later
 * (domain_dealing.c).
 *
 * Two domains need no item: the racks that HA_RACK_LABEL names, and the file server of
 * `nfsServer: single`.
 */
#include <math.h>
#include <string.h>

#include "models/host/domain_draft.h"
#include "models/host/domain_labels.h"
#include "models/host/node_edit.h"
#include "models/specs/old_labels.h"
#include "models/text/short_list.h"
#include "models/text/shown_values.h"
#include "models/text/suggest.h"

#define TEXT(...) sim_arena_printf(r->in.arena, __VA_ARGS__)

/* Kubernetes sets these labels, so nines may follow them, but gives them to no node. */
#define OWN_LABELS                                                                     \
    "kubernetes.io/hostname|topology.kubernetes.io/zone|topology.kubernetes.io/"       \
    "region|"                                                                          \
    "node.kubernetes.io/instance-type|kubernetes.io/arch|kubernetes.io/os"

/* ---- messages ---- */

/* Ends an error with the nearest of the names, and the first few of them. */
static void offer(struct ha_host_reader *r, const char *word, const char *what,
                  const struct ha_intern *names)
{
    struct ha_suggest nearest;
    const char *list = "";
    uint32_t n = 0;

    ha_suggest_init(&nearest, word);
    for (uint32_t i = 0; i < names->n; i++) {
        ha_suggest_offer(&nearest, names->entry[i].bytes);
    }
    for (; n < names->n && strlen(list) < 120; n++) {
        list = TEXT("%s%s%.80s", list, n > 0 ? ", " : "", names->entry[n].bytes);
    }
    ha_suggest_hint(r->in.err, &nearest, "%s %s%s", what, list,
                    n < names->n ? TEXT(" and %u more", names->n - n) : "");
}

/* ---- berths ---- */

static uint32_t berth_of(struct ha_host_reader *r, struct ha_domain_draft *d,
                         const char *zone, struct ha_members members)
{
    const uint32_t n = d->berth_keys.n;
    const char *key = zone;

    for (uint32_t i = 0; i < members.n; i++) {
        key = TEXT("%s\n%u", key, members.index[i]);
    }
    const uint32_t index = ha_intern_text(&d->berth_keys, key);

    if (index == n) {
        d->berth = ha_with_room(r->in.arena, d->berth, n, sizeof(*d->berth));
        d->berth[n] = (struct ha_berth){zone, members};
    }
    return index;
}

static struct ha_members with_member(struct ha_host_reader *r,
                                     struct ha_members members, uint32_t member)
{
    return (struct ha_members){
        members.n + 1,
        ha_appended(r->in.arena, members.index, members.n, &member, sizeof(member))};
}

static void place(struct ha_host_reader *r, struct ha_domain_draft *d, const char *zone,
                  const char *name, struct ha_members members)
{
    const uint32_t n = d->placed.n;

    if (ha_intern_text(&d->placed, TEXT("%s %s", zone, name)) == n) {
        d->placed_berth =
            ha_with_room(r->in.arena, d->placed_berth, n, sizeof(*d->placed_berth));
        d->placed_berth[n] = berth_of(r, d, zone, members);
    }
}

/* ---- by a list of members ---- */

/* A node that a list of members may name. */
struct known_node {
    const char *zone;
    bool must_be_listed;
    struct ha_members members;
};

struct known_nodes {
    struct ha_intern names;
    struct known_node *node;
    uint32_t n_written; /* The files have this many of them. */
};

/* The nodes of the files come first. A machine that only a setting adds may be listed,
 * but need not be. */
static struct known_nodes find_nodes(struct ha_host_reader *r)
{
    const struct ha_yaml *written = r->objects->written_nodes;
    const struct ha_host *host = r->out;
    struct known_nodes known = {
        .node = sim_arena_calloc(r->in.arena, ha_yaml_count(written) + host->n_nodes,
                                 sizeof(*known.node))};

    ha_intern_init(&known.names, r->in.arena);
    for (uint32_t i = 0; i < ha_yaml_count(written); i++) {
        const char *name = ha_yaml_text_at(written->item[i], "name");

        known.node[ha_intern_text(&known.names, name)].zone =
            ha_yaml_text_at(written->item[i], "zone");
    }
    known.n_written = written != nullptr ? known.names.n : host->n_nodes;
    for (uint32_t n = 0; n < host->n_nodes; n++) {
        struct known_node *node =
            &known.node[ha_intern_text(&known.names, host->node[n].name)];

        node->must_be_listed = written == nullptr || node->zone != nullptr;
        if (node->zone == nullptr) {
            node->zone = host->zone[host->node[n].zone].name;
        }
    }
    return known;
}

static void list_node(struct ha_host_reader *r, const struct ha_domain_draft *d,
                      struct known_nodes *known, const struct ha_yaml *item,
                      uint32_t member)
{
    const char *name = ha_yaml_text(item, "");
    const int32_t index = ha_intern_find_text(&known->names, name);

    if (index < 0) {
        if (ha_read_fail(&r->in, item, "there is no node called \"%.60s\"", name)) {
            offer(r, name, "the nodes are", &known->names);
        }
        return;
    }
    struct ha_members *own = &known->node[index].members;

    if (own->n > 0 && own->index[own->n - 1] == member) {
        (void)ha_read_fail(&r->in, item, "node \"%.60s\" is listed twice", name);
    } else if (own->n > 0 && d->domain.label != nullptr &&
               ha_read_fail(&r->in, item,
                            "node \"%.60s\" is in two members of %s, but a label has "
                            "only one value",
                            name, d->domain.name)) {
        sim_err_hint(r->in.err, "remove label, or list the node once");
    }
    *own = with_member(r, *own, member);
}

static void read_member(struct ha_host_reader *r, struct ha_domain_draft *d,
                        struct known_nodes *known, const struct ha_entry *entry)
{
    const uint32_t member = ha_intern_text(&d->member_names, entry->key);
    const struct ha_yaml *nodes = entry->value;

    if (entry->key[0] == '\0' || strpbrk(entry->key, ",=") != nullptr) {
        (void)ha_read_fail(&r->in, nodes,
                           "flags could not name the %s \"%.60s\"; use a name without "
                           "commas and equal signs",
                           d->domain.name, entry->key);
    } else if (nodes->kind != HA_YAML_LIST) {
        (void)ha_read_fail(&r->in, nodes,
                           "expected a list of nodes, as in %.60s: [%.60s]", entry->key,
                           r->out->node[0].name);
    }
    for (uint32_t i = 0; i < ha_yaml_count(nodes) && r->in.code == 0; i++) {
        list_node(r, d, known, nodes->item[i], member);
    }
    if (ha_yaml_count(nodes) > 0) {
        return;
    }
    /* An empty member is in the zone of the file's nodes, whatever a setting adds. */
    for (uint32_t i = 0; i < known->n_written; i++) {
        if (strcmp(known->node[i].zone, known->node[0].zone) != 0 &&
            ha_read_fail(&r->in, nodes, "%s %.60s has no node, so its zone is unknown",
                         d->domain.name, entry->key)) {
            sim_err_hint(r->in.err, "remove it, or give the number in each zone with "
                                    "count");
        }
    }
    (void)berth_of(r, d, known->node[0].zone,
                   with_member(r, (struct ha_members){}, member));
}

/* A node's own label must agree with the list, because the scheduler follows it. */
static void check_labels(struct ha_host_reader *r, const struct ha_domain_draft *d,
                         const struct known_nodes *known)
{
    const struct ha_host *host = r->out;

    for (uint32_t n = 0; d->domain.label != nullptr && n < host->n_nodes; n++) {
        const char *name = host->node[n].name;
        const char *value = ha_node_label(host->node[n].object, d->domain.label);
        const struct ha_members own =
            known->node[ha_intern_find_text(&known->names, name)].members;
        const char *member =
            own.n > 0 ? d->member_names.entry[*own.index].bytes : value;

        if (*value != '\0' && strcmp(value, member) != 0 &&
            ha_read_fail(&r->in, ha_yaml_get(d->item, "label"),
                         "node \"%.60s\" is listed in %s %.60s, but has the label "
                         "%.100s=%.60s",
                         name, d->domain.name, member, d->domain.label, value)) {
            sim_err_hint(r->in.err, "remove members to follow the label");
        }
    }
}

static void read_members(struct ha_host_reader *r, struct ha_domain_draft *d,
                         const struct ha_yaml *members)
{
    struct known_nodes known = find_nodes(r);

    if (members->kind != HA_YAML_MAP || members->n == 0) {
        (void)ha_read_fail(
            &r->in, members,
            "members: expected the nodes of each %s, as in {%s1: [%.60s]}",
            d->domain.name, d->domain.name, r->out->node[0].name);
        return;
    }
    for (uint32_t i = 0; i < members->n && r->in.code == 0; i++) {
        read_member(r, d, &known, &members->entry[i]);
    }
    for (uint32_t i = 0; i < known.names.n && r->in.code == 0; i++) {
        const char *name = known.names.entry[i].bytes;

        if (known.node[i].members.n > 0) {
            place(r, d, known.node[i].zone, name, known.node[i].members);
        } else if (known.node[i].must_be_listed &&
                   ha_read_fail(&r->in, members, "node \"%.60s\" is in no %s", name,
                                d->domain.name)) {
            offer(r, "", "add it to a new member, or to one of", &d->member_names);
        }
    }
    check_labels(r, d, &known);
}

/* ---- by a label ---- */

static bool has_label(const struct ha_host *host, const char *label)
{
    for (uint32_t n = 0; n < host->n_nodes; n++) {
        if (*ha_node_label(host->node[n].object, label) != '\0') {
            return true;
        }
    }
    return false;
}

/* Does one value of the label stand for different things in two zones? */
static bool repeats_values(struct ha_host_reader *r, const char *label)
{
    const struct ha_host *host = r->out;
    const struct ha_domain_label *known = ha_domain_label_find(label);
    struct ha_intern values;
    struct ha_intern pairs;

    ha_intern_init(&values, r->in.arena);
    ha_intern_init(&pairs, r->in.arena);
    for (uint32_t n = 0; n < host->n_nodes + host->n_spares; n++) {
        const struct ha_host_node *node = ha_host_node_at(host, n);
        const char *value = ha_node_label(node->object, label);

        if (*value != '\0') {
            const uint32_t pair[] = {node->zone, ha_intern_text(&values, value)};

            (void)ha_intern(&pairs, pair, sizeof(pair));
        }
    }
    return known != nullptr && known->is_by_zone && pairs.n > values.n;
}

static void follow_label(struct ha_host_reader *r, struct ha_domain_draft *d)
{
    const struct ha_host *host = r->out;
    const char *label = d->domain.label;
    const bool is_by_zone = repeats_values(r, label);
    const bool may_lack = d->domain.is_implied || d->count > 0;
    const struct known_nodes known = find_nodes(r);
    const char *unlabelled = nullptr;

    for (uint32_t n = 0; n < host->n_nodes + host->n_spares; n++) {
        const struct ha_host_node *node = ha_host_node_at(host, n);
        const char *zone = host->zone[node->zone].name;
        const char *value = ha_node_label(node->object, label);

        if (*value != '\0') {
            const char *name = is_by_zone ? TEXT("%s-%s", zone, value) : value;
            const struct ha_members own = with_member(
                r, (struct ha_members){}, ha_intern_text(&d->member_names, name));

            place(r, d, zone, node->name, own);
            place(r, d, zone, TEXT("=%s", value), own);
        } else if (!may_lack && n < host->n_nodes &&
                   known.node[ha_intern_find_text(&known.names, node->name)]
                       .must_be_listed) {
            unlabelled = unlabelled != nullptr ? unlabelled : node->name;
        }
    }
    if (unlabelled != nullptr &&
        ha_read_fail(&r->in, d->item,
                     "node \"%.60s\" is in no %s, because it lacks the label %.100s",
                     unlabelled, d->domain.name, label)) {
        offer(r, "",
              TEXT("label it, or deal such nodes evenly by adding the number in each "
                   "zone, as in --domain %s=3; the label's values are",
                   d->domain.name),
              &d->member_names);
    }
}

static bool has_own_label(const struct ha_domain_draft *d)
{
    return d->domain.label != nullptr &&
           ha_is_among(ha_label_today(d->domain.label), OWN_LABELS);
}

void ha_domain_follow_new_nodes(struct ha_host_reader *r, struct ha_domain_draft *d)
{
    if (has_own_label(d)) {
        ha_intern_init(&d->berth_keys, r->in.arena);
        ha_intern_init(&d->placed, r->in.arena);
        d->berth = nullptr;
        d->placed_berth = nullptr;
        follow_label(r, d);
        d->n_given_members = d->member_names.n;
    }
}

/* `before` is the first domain. A label that nines gives to the nodes must be free. */
static void check_label(struct ha_host_reader *r, const struct ha_domain_draft *before,
                        const struct ha_domain_draft *d)
{
    const struct ha_yaml *at = ha_yaml_get(d->item, "label");
    const bool is_given =
        d->count > 0 || !ha_yaml_is_null(ha_yaml_get(d->item, "members"));

    if (ha_yaml_is_null(at)) {
        return;
    }
    if (!ha_is_label_key(at->text)) {
        (void)ha_read_fail(&r->in, at,
                           "label: expected the key of a node label, such as "
                           "topology.rook.io/rack");
    } else if (is_given && has_own_label(d) &&
               ha_read_fail(
                   &r->in, at,
                   "Kubernetes sets the label %s, so members or a count cannot "
                   "change it",
                   at->text)) {
        sim_err_hint(r->in.err, "keep only the label, or use one of your own");
    }
    for (; before < d; before++) {
        const bool changes_it = is_given || before->count > 0 ||
                                ha_yaml_get(before->item, "members") != nullptr;

        if (changes_it && before->domain.label != nullptr &&
            strcmp(before->domain.label, at->text) == 0) {
            (void)ha_read_fail(&r->in, at, "the domain %s has this label already",
                               before->domain.name);
        }
    }
}

static void refuse_label(struct ha_host_reader *r, const struct ha_domain_draft *d)
{
    struct ha_intern keys;

    ha_intern_init(&keys, r->in.arena);
    for (uint32_t n = 0; n < r->out->n_nodes; n++) {
        const struct ha_yaml *all =
            ha_yaml_at(r->out->node[n].object, "metadata.labels");

        for (uint32_t i = 0; all != nullptr && all->kind == HA_YAML_MAP && i < all->n;
             i++) {
            const char *key = all->entry[i].key;

            if (strcmp(ha_node_label(r->out->node[0].object, key),
                       ha_yaml_text(all->entry[i].value, "")) != 0) {
                (void)ha_intern_text(&keys, key);
            }
        }
    }
    if (ha_read_fail(&r->in, ha_yaml_get(d->item, "label"),
                     "no node has the label \"%.100s\"", d->domain.label)) {
        offer(r, d->domain.label,
              TEXT("to deal the nodes evenly, use --domain %s=3%s", d->domain.name,
                   keys.n > 0 ? "; the labels that tell them apart are" : ""),
              &keys);
    }
}

/* ---- the items ---- */

/* Returns NAN if the key is absent, and INFINITY for `none`. */
static double time_of(struct ha_host_reader *r, const struct ha_yaml *item,
                      const char *key)
{
    return strcmp(ha_yaml_text_at(item, key), "none") == 0
               ? (double)INFINITY
               : ha_read_duration(&r->in, item, key, NAN);
}

static void read_numbers(struct ha_host_reader *r, struct ha_domain_draft *d)
{
    struct ha_domain *domain = &d->domain;
    const struct ha_yaml *item = d->item;

    d->count = (uint32_t)ha_read_int(&r->in, item, "count", 0, 1, HA_MOST_MEMBERS);
    d->price_usd_month = ha_yaml_is_null(ha_yaml_get(item, "price"))
                             ? (double)NAN
                             : ha_read_price(&r->in, item, "price", "0/h");
    domain->effect = (enum ha_domain_effect)ha_read_word(
        &r->in, item, "effect", ha_domain_effect_words, HA_DOMAIN_POWER);
    domain->holds_local_disks = ha_read_bool(&r->in, item, "holdsLocalDisks", false);
    if (domain->holds_local_disks && domain->effect != HA_DOMAIN_DISKS) {
        (void)ha_read_fail(&r->in, ha_yaml_get(item, "holdsLocalDisks"),
                           "holdsLocalDisks needs effect: disks");
    }
    domain->mtbf_s = time_of(r, item, "mtbf");
    domain->mttr_s = time_of(r, item, "mttr");
    domain->restart_after_s = fmin(time_of(r, item, "restartAfter"), INFINITY);
    if (domain->mtbf_s <= 0) {
        (void)ha_read_fail(&r->in, ha_yaml_get(item, "mtbf"),
                           "mtbf must be more than 0; for a %s that never fails, write "
                           "none",
                           domain->name);
    }
    if (domain->mttr_s <= 0 || isinf(domain->mttr_s)) {
        (void)ha_read_fail(&r->in, ha_yaml_get(item, "mttr"),
                           "mttr must be a time of more than 0, such as 4h");
    }
}

static void start(struct ha_host_reader *r, struct ha_domain_draft *d,
                  const struct ha_yaml *item)
{
    d->item = item;
    d->domain.place = item->place;
    ha_intern_init(&d->member_names, r->in.arena);
    ha_intern_init(&d->berth_keys, r->in.arena);
    ha_intern_init(&d->placed, r->in.arena);
    read_numbers(r, d);
}

static void read_domain(struct ha_host_reader *r, const struct ha_domain_draft *first,
                        struct ha_domain_draft *d, const struct ha_yaml *item)
{
    const struct ha_yaml *members = ha_yaml_get(item, "members");
    const bool has_racks = strcmp(d->domain.name, "rack") == 0 &&
                           ha_yaml_is_null(members) && has_label(r->out, HA_RACK_LABEL);

    start(r, d, item);
    d->domain.label =
        ha_read_text(&r->in, item, "label", has_racks ? HA_RACK_LABEL : nullptr);
    check_label(r, first, d);
    if (!ha_yaml_is_null(members)) {
        read_members(r, d, members);
    } else if (d->domain.label != nullptr && has_label(r->out, d->domain.label)) {
        follow_label(r, d);
    } else if (d->count == 0 && d->domain.label != nullptr) {
        refuse_label(r, d);
    } else if (d->count == 0 &&
               ha_read_fail(&r->in, item,
                            "the domain %s does not say which nodes belong together",
                            d->domain.name)) {
        sim_err_hint(r->in.err, "give it members, label or count");
    }
    d->n_given_members = d->member_names.n;
    d->domain.has_given_members = d->n_given_members > 0;
}

static const char *read_name(struct ha_host_reader *r, const struct ha_yaml *items,
                             uint32_t i)
{
    const struct ha_yaml *given = ha_yaml_get(items->item[i], "name");
    const char *name = ha_yaml_text(given, "");
    const char *fault = ha_domain_name_fault(name);

    if (given == nullptr) {
        (void)ha_read_fail(&r->in, items->item[i],
                           "a domain needs a name, such as rack");
    } else if (fault != nullptr &&
               ha_read_fail(&r->in, given, "a domain cannot be called \"%.60s\": %s",
                            name, fault)) {
        sim_err_hint(r->in.err,
                     "use a name such as rack, hypervisor, feed or datastore");
    }
    for (uint32_t k = 0; k < i; k++) {
        if (strcmp(ha_yaml_text_at(items->item[k], "name"), name) == 0) {
            (void)ha_read_fail(&r->in, given, "two domains are called \"%.60s\"", name);
        }
    }
    return name;
}

static bool implies_racks(const struct ha_host *host,
                          const struct ha_domain_drafts *drafts)
{
    for (const struct ha_domain_draft *d = drafts->draft; d < drafts->draft + drafts->n;
         d++) {
        if (strcmp(d->domain.name, "rack") == 0 ||
            (d->domain.label != nullptr &&
             strcmp(d->domain.label, HA_RACK_LABEL) == 0)) {
            return false;
        }
    }
    return has_label(host, HA_RACK_LABEL);
}

static void add_racks(struct ha_host_reader *r, struct ha_domain_draft *d)
{
    d->domain =
        (struct ha_domain){.name = "rack", .label = HA_RACK_LABEL, .is_implied = true};
    start(r, d, ha_yaml_new_map(r->in.arena));
    follow_label(r, d);
    d->n_given_members = d->member_names.n;
}

static void add_file_server(struct ha_host_reader *r, struct ha_domain_drafts *drafts)
{
    for (uint32_t i = 0; i < drafts->n; i++) {
        const struct ha_domain_draft *other = &drafts->draft[i];

        if (strcmp(other->domain.name, "file-server") == 0 &&
            ha_read_fail(&r->in, other->item,
                         "nfsServer: single is already the domain file-server")) {
            sim_err_hint(r->in.err,
                         "rename this domain, or set the server's rates with "
                         "--mtbf file-server=TIME --mttr file-server=TIME");
        }
    }
    struct ha_domain_draft *d = &drafts->draft[drafts->n++];

    d->domain = (struct ha_domain){
        .name = "file-server", .is_implied = true, .is_file_server = true};
    start(r, d, ha_yaml_new_map(r->in.arena));
    d->domain.effect = HA_DOMAIN_DISKS;
    d->domain.place = ha_yaml_get(r->tree, "nfsServer")->place;
    d->n_given_members = 1 + ha_intern_text(&d->member_names, "file-server");
}

static void refuse_more(struct ha_host_reader *r, const struct ha_yaml *item)
{
    if (ha_read_fail(&r->in, item, "the host has more than %u kinds of failure domain",
                     HA_MOST_DOMAINS)) {
        sim_err_hint(r->in.err, "join kinds that have the same members, such as a rack "
                                "and its switch");
    }
}

int ha_domains_read(struct ha_host_reader *r, struct ha_domain_drafts *out)
{
    const struct ha_yaml *items = ha_yaml_get(r->tree, "domains");
    const uint32_t n_items = ha_yaml_count(items);

    if (n_items > HA_MOST_DOMAINS) {
        refuse_more(r, items->item[HA_MOST_DOMAINS]);
        return r->in.code;
    }
    out->draft = sim_arena_calloc(r->in.arena, n_items + 2, sizeof(*out->draft));
    for (; out->n < n_items && r->in.code == 0; out->n++) {
        out->draft[out->n].domain.name = read_name(r, items, out->n);
        read_domain(r, out->draft, &out->draft[out->n], items->item[out->n]);
    }
    if (r->in.code == 0 && implies_racks(r->out, out)) {
        add_racks(r, &out->draft[out->n++]);
    }
    if (r->in.code == 0 &&
        strcmp(ha_yaml_text_at(r->tree, "nfsServer"), "single") == 0) {
        add_file_server(r, out);
    }
    if (out->n > HA_MOST_DOMAINS) {
        refuse_more(r, items->item[n_items - 1]);
    }
    return r->in.code;
}
