/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An answer explains one outage, and names its cause once. */
#include "models/claims/node_outage_claims.h"

#include "models/claims/node_columns.h"
#include "models/claims/standing_claims.h"

/* Is the cause of the outage also the reason for the headline? It is not if the
 * headline orders nodes before today's have run short. */
static bool explains_headline(const struct ha_node_facts *f)
{
    const struct ha_node_outage *o = &f->outage;
    const struct ha_load_facts *c = f->deciding;

    if (o->cause.kind == HA_DOWN_UNEXPLAINED || f->is_new || f->n_compared > 1 ||
        c->today.lack != HA_LACKS_SPREAD) {
        return false;
    }
    const bool is_of_star = o->has_star && o->failure < c->today.lacking;
    const bool orders_early = f->growth != NULL && c == f->growth->full && !c->is_short;

    return !is_of_star && !orders_early;
}

/* Returns the cause if two zones are too few for a quorum. */
static struct ha_outage_cause quorum_cause(const struct ha_node_outage *o)
{
    if (o->load->lacks_zones && o->today.n_zones == 2) {
        return (struct ha_outage_cause){.kind = HA_DOWN_TWO_ZONES,
                                        .about = o->today.members};
    }
    return (struct ha_outage_cause){.kind = HA_DOWN_UNEXPLAINED};
}

/* Returns a cause that lies in the cluster's zones, unless the headline has it. */
static struct ha_outage_cause zones_cause(const struct ha_node_facts *f)
{
    const struct ha_listed_names stranded = f->outage.of->load->stranded;

    if (stranded.n > 0 && (f->n_compared > 1 || f->deciding->is_short)) {
        return (struct ha_outage_cause){.kind = HA_DOWN_STRANDED_POOLS,
                                        .pools = stranded};
    }
    return quorum_cause(&f->outage);
}

static bool stops_today(const struct ha_node_outage *o)
{
    return o->today.has_stops || o->n_placements_down > 0;
}

static struct ha_node_outage_terms terms_of(const struct ha_node_outage *o,
                                            struct ha_outage_cause cause)
{
    struct ha_node_outage_terms t = {.whose = o->today.whose,
                                     .tenant = o->today.load.tenant,
                                     .n_nodes = o->today.n_nodes,
                                     .failure = {.reserve = o->failure,
                                                 .n_spare = o->today.n_spare,
                                                 .domain = o->today.domain},
                                     .n_placements = o->n_placements,
                                     .n_placements_down = o->n_placements_down,
                                     .cause = cause};

    if (o->n_placements_down > 0) {
        t.effect = HA_GOES_DOWN_IF_PLACED;
    } else if (o->stops_syncing) {
        t.effect = HA_PAUSES_SYNCING;
    } else if (o->is_doubt) {
        t.effect = HA_DOWN_IN_DOUBT;
    }
    return t;
}

static enum ha_screen_label place_of(const struct ha_node_outage *o)
{
    return o->is_doubt ? HA_IN_HEAD : HA_LABEL_WARNING;
}

/* One design has the same weakness with any load, and on any workers. */
static bool shares_weakness(const struct ha_node_table *t)
{
    const struct ha_answer_row *first = &t->row[t->row->nodes->kind == HA_ROW_TODAY];

    return t->is_one_design && ha_row_has_star(first) &&
           ha_row_has_star(&t->row[t->n_rows - 1]);
}

/* Is the cause one that stays, however many nodes there are? */
static bool defies_nodes(const struct ha_node_outage_terms *t)
{
    return t->effect == HA_MAY_GO_DOWN && t->cause.kind != HA_DOWN_UNEXPLAINED &&
           t->cause.kind != HA_DOWN_FEW_NODES;
}

static void claim_star(struct ha_claims *list, const struct ha_node_facts *f,
                       struct ha_node_outage_terms t)
{
    const struct ha_node_outage *o = &f->outage;
    const bool is_plan_tolerant = o->load->is_tolerant && o->of->load->is_tolerant &&
                                  o->load->is_order_tolerant && !o->load->lacks_zones;
    /* Slides do not show the count for N+1. */
    const bool is_only_spare_count = is_plan_tolerant && !stops_today(o);
    const bool has_order = f->planned != NULL && f->planned->schedule.n_orders > 0;

    t.with = shares_weakness(&f->table) ? NULL : ha_name_unless_told(f, o->of);
    t.has_star = !f->table.omits_stars;
    if (t.has_star && is_only_spare_count) {
        t.where = HA_OUTAGE_AT_SPARE_COUNT;
    } else if (!t.has_star && defies_nodes(&t)) {
        t.where = HA_OUTAGE_DESPITE_NODES;
    }
    /* The first slide shows no warnings. If the planned count has no "*" either, it
     * would seem to recommend nodes that prevent the outage. */
    const bool is_unmarked =
        !t.has_star || (o->load->lacks_zones && o->load->is_tolerant);

    if (is_unmarked && !is_plan_tolerant && !o->is_doubt && has_order &&
        ha_find_claim(list, HA_CLAIM_headroom_omits_waiting) == NULL) {
        ha_claim_order_leaves_outage(list, f->planned->row, quorum_cause(o));
    }
    struct ha_claim *claim = ha_claim_outage_despite_room(list, o->of->row, t);

    claim->place = place_of(o);
    claim->audience = is_only_spare_count ? HA_FOR_SCREEN : HA_FOR_ALL;
}

void ha_claim_node_outage(struct ha_claims *list)
{
    const struct ha_node_facts *f = list->answer->nodes;
    const struct ha_node_outage *o = &f->outage;
    const bool is_told = explains_headline(f);
    const bool has_cause = o->cause.kind != HA_DOWN_UNEXPLAINED && !is_told;
    struct ha_node_outage_terms t = terms_of(o, has_cause ? o->cause : zones_cause(f));

    if (is_told) {
        ha_claim_cause_of_verdict(
            list, f->focus->own_row,
            (struct ha_weakness_terms){.cause = o->cause,
                                       .standing = ha_standing_of(&f->deciding->today),
                                       .domain = f->deciding->today.domain});
    }
    if (o->has_star) {
        claim_star(list, f, t);
    } else if (t.tenant == NULL) {
        if (t.cause.kind != HA_DOWN_UNEXPLAINED) {
            ha_claim_zones_fall_short(
                list, o->of->row,
                (struct ha_weakness_terms){.cause = t.cause,
                                           .with = ha_name_unless_told(f, o->of)});
        }
    } else if (!f->is_new && !o->of->has_unlisted_nodes &&
               o->today.lack == HA_LACKS_NOTHING && stops_today(o)) {
        t.where = HA_OUTAGE_ON_OWN_NODES;
        ha_claim_outage_despite_room(list, o->of->own_row, t)->place = place_of(o);
    } else if (f->caveats.spare.has_stops) {
        t.where = defies_nodes(&t) ? HA_OUTAGE_DESPITE_NODES : HA_OUTAGE_DESPITE_ROOM;
        t.with = ha_name_unless_told(f, o->of);
        ha_claim_outage_despite_room(list, o->of->row, t)->place = place_of(o);
    } else if (f->n_compared > 1 && t.cause.kind == HA_DOWN_TWO_ZONES) {
        /* The rows are sized for a node failure, and may show no other count. */
        ha_claim_zones_fall_short(list, o->of->row,
                                  (struct ha_weakness_terms){.cause = t.cause});
    }
}
