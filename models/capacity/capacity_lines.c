/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Lists the sentences that stand around the table of a decision on capacity.
 *
 * The head has what the headline rests on: the reason for the exit code, a doubt, and
 * an assumed size. Below the table follow the order, the saving, what more nodes do not
 * mend, and the assumptions. No sentence computes anything; each reads the decision.
 */
#include "models/capacity/assumed_sizes.h"
#include "models/capacity/capacity_decision.h"
#include "models/design/instance_types.h"
#include "models/drills/outside_losses.h"
#include "models/lint/finding_words.h"
#include "models/text/printable.h"
#include "sim/check.h"

#define MOST_LINES (32 + HA_MOST_POOLS) /* without the warnings of the input */

#define TEXT(...) sim_arena_printf(arena, __VA_ARGS__)

void ha_line_add_both(struct ha_capacity_decision *d, enum ha_screen_label label,
                      const char *plain, const char *text)
{
    SIM_CHECK(d->n_lines < MOST_LINES + d->focus->variant->target->design.n_warnings);
    if (text != NULL || plain != NULL) {
        d->line[d->n_lines++] = (struct ha_capacity_line){label, text, plain};
        d->has_changes |= plain != NULL && label == HA_LABEL_WARNING;
    }
}

static void add_line(struct ha_capacity_decision *d, enum ha_screen_label label,
                     const char *text)
{
    ha_line_add_both(d, label, text, text);
}

/* Makes a sentence of a clause about one row, and names the row unless the headline
 * does. Returns NULL if the clause is NULL. */
static const char *about(struct sim_arena *arena, const struct ha_capacity_decision *d,
                         const struct ha_alternative *row, const char *clause)
{
    if (clause == NULL) {
        return NULL;
    }
    return d->n > 1 && row != NULL && row != d->chosen
               ? TEXT("With %s, %s.", row->name, clause)
               : ha_sentence_of(arena, clause);
}

/* A what-if on zones or types is judged on nodes that nines derives from today's. They
 * are in no row, so no sentence describes them. */
static bool has_unlisted_nodes(const struct ha_capacity_decision *d,
                               const struct ha_alternative *row)
{
    const struct ha_target *running = row->variant->request.running;
    const struct ha_host *host = &row->variant->target->design.host;

    return running != NULL && !row->variant->is_current &&
           d->question.ask != HA_ASK_ENOUGH &&
           (d->question.varies_type || host->n_nodes != running->design.host.n_nodes ||
            host->n_zones != running->design.host.n_zones);
}

/* ---- outages that headroom does not prevent ---- */

/* Says why tenants go down although their pods have room; or returns NULL. If a finding
 * is the cause, *place gets its file and line, which slides leave out. */
static const char *cause_words(struct sim_arena *arena, const struct ha_fleet_case *c,
                               const char **place)
{
    for (const struct ha_fleet_part *p = c->part; p < c->part + c->n_parts; p++) {
        const struct ha_capacity_cause *cause = &p->cause;
        const char *outside = ha_outside_fault_words(
            arena, p->target, 0,
            cause->failure == HA_RESERVE_ZONE ? HA_LOSE_ZONES : HA_LOSE_NODE);

        if (cause->finding != NULL) {
            *place = ha_line_words(arena, cause->finding->place);
            return ha_weakness_words(arena, &p->target->design, cause->finding);
        }
        if (cause->too_small != NULL) {
            return TEXT(
                "%s needs %u of its %u pods; in %s, that takes at least %u replicas",
                ha_short(cause->too_small->title, 60).s, cause->n_needed,
                cause->too_small->replicas,
                ha_reserve_failure(arena, &c->capacity.today, cause->failure),
                cause->n_replicas);
        }
        if (outside != NULL || cause->why != NULL) {
            return outside != NULL ? outside : cause->why;
        }
    }
    return NULL;
}

/* If a finding explains why a verdict is undecided, that is a weakness and no doubt. */
static bool is_doubt(const struct ha_capacity_cause *cause)
{
    return cause->is_undecided && cause->finding == NULL;
}

static const char *effect_words(struct sim_arena *arena, const struct ha_fleet_case *c)
{
    const struct ha_standing *s = &c->capacity.today;
    const struct ha_capacity_cause *cause = &c->part->cause;
    const char *failure = ha_reserve_failure(arena, s, cause->failure);

    if (c->n_seeds_down > 0) {
        return TEXT("a zone outage takes one %s down in %u of %u other placements",
                    s->nouns.tenant, c->n_seeds_down, c->n_other_seeds);
    }
    if (cause->stops_syncing) {
        return TEXT("%s can stop syncing", failure);
    }
    return is_doubt(cause) ? TEXT("it is undecided whether %s takes %ss down", failure,
                                  s->nouns.tenant)
                           : "a failure may cause an outage";
}

/* Returns true if this case's cause of an outage is also the reason for the headline.
 * It is not if the headline orders nodes before today's have run short. */
static bool explains_headline(const struct ha_capacity_decision *d,
                              const struct ha_fleet_case *c)
{
    return !d->is_new && d->n == 1 && d->deciding->today.lack == HA_LACKS_SPREAD &&
           (c->part->cause.failure >= d->deciding->today.lacking ||
            d->starred == NULL) &&
           (d->growth == NULL || d->deciding != ha_growth_first_order(d->growth) ||
            ha_capacity_is_short(d->deciding));
}

/* One design has the same weakness with any load, and on any workers. */
static bool shares_weakness(const struct ha_capacity_decision *d)
{
    return (d->question.n_variants == 1 ||
            (d->question.varies_workers && d->question.ask == HA_ASK_COUNTS)) &&
           d->table.row->has_star && d->table.row[d->table.n_rows - 1].has_star;
}

/* Explains the counts with a "*", or else an outage on today's nodes. If that outage is
 * the verdict or a doubt, it belongs to the head. Slides do not show the count for N+1,
 * so they get no warning if only that count has a "*". */
static void add_outage(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    const struct ha_alternative *row = d->starred != NULL ? d->starred : d->focus;
    const struct ha_capacity *load = d->starred != NULL ? d->starred_load : row->c;
    const bool is_early = row->point != NULL &&
                          row->fleet->part->cause.failure == HA_RESERVE_FIT &&
                          d->starred != NULL;
    const struct ha_fleet_case *c = is_early ? row->variant->c : row->fleet;
    const struct ha_standing *s = &c->capacity.today;
    const char *place = "";
    const char *cause = cause_words(arena, c, &place);

    if (cause != NULL && explains_headline(d, c)) {
        ha_line_add_both(
            d, HA_IN_HEAD,
            TEXT("%s: %s.", ha_standing_words(arena, &d->deciding->today).lead, cause),
            TEXT("Cause: %s%s.", cause, place));
        cause = NULL;
        place = "";
    }
    if (cause == NULL && (d->n > 1 || ha_capacity_is_short(d->deciding))) {
        cause = ha_stranded_words(arena, row->c);
    }
    if (cause == NULL && ha_capacity_advised(load)->lacks_zones && s->n_zones == 2) {
        cause = ha_majority_words(arena, s);
    }
    const enum ha_screen_label label =
        is_doubt(&c->part->cause) ? HA_IN_HEAD : HA_LABEL_WARNING;
    const char *effect = TEXT("%s%s%s", effect_words(arena, c),
                              cause != NULL ? ": " : "", cause != NULL ? cause : "");

    if (d->starred != NULL) {
        const struct ha_alternative *named = shares_weakness(d) ? NULL : row;
        const bool is_aside = ha_capacity_advised(load)->is_tolerant &&
                              ha_capacity_advised(row->c)->is_tolerant &&
                              load->order.is_tolerant && !s->has_stops &&
                              c->n_seeds_down == 0;
        const char *where = is_aside ? TEXT("with only the nodes for %s",
                                            ha_reserve_name(arena, s, HA_RESERVE_NODE))
                                     : "even with enough headroom";

        ha_line_add_both(
            d, label,
            is_aside ? NULL : about(arena, d, named, TEXT("%s, %s", where, effect)),
            about(arena, d, named, TEXT("%s (*), %s%s", where, effect, place)));
    } else if (c->n_parts == 0) {
        add_line(d, label, about(arena, d, row, cause));
    } else if (!d->is_new && !has_unlisted_nodes(d, row) &&
               s->lack == HA_LACKS_NOTHING && (s->has_stops || c->n_seeds_down > 0)) {
        const char *text = TEXT("On %s %s, %s", s->whose,
                                ha_counted(arena, s->n_nodes, "node"), effect);

        ha_line_add_both(d, label, TEXT("%s.", text), TEXT("%s%s.", text, place));
    }
}

/* ---- the head ---- */

/* Says when and why the nodes that a row starts with are not enough. */
static const char *lacking_words(struct sim_arena *arena,
                                 const struct ha_alternative *row)
{
    struct ha_capacity_words words = ha_standing_words(arena, &row->lacking->today);
    const char *when = row->is_current && !row->c->today.is_assumed ? " today" : "";

    if (!ha_capacity_is_short(row->lacking)) {
        words = ha_capacity_words(arena, row->lacking, "");
    } else if (ha_pools_count_leaders(row->lacking->pools) > 1) {
        words.reason = ha_short_pool_words(arena, row->lacking);
    }
    /* A count of outages on assumed nodes would be read as that of a row. */
    if (row->c->today.is_assumed && row->lacking->today.lack == HA_LACKS_SPREAD) {
        words.reason = "a failure may cause an outage.";
    }
    return TEXT("%s%s%s: %s", words.lead,
                row->point != NULL && row->lacking > row->point ? " later" : when,
                row->variant->is_current ? "" : TEXT(" with %s", row->variant->title),
                words.reason);
}

static void add_lacking(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    const struct ha_alternative *row = d->lacking;
    const char *text = row != d->told ? lacking_words(arena, row) : NULL;

    if (has_unlisted_nodes(d, row)) {
        text = TEXT("Exit code 3 comes from the alternative with %s.", row->name);
        ha_line_add_both(d, HA_IN_HEAD, NULL, d->passes ? NULL : text);
        return;
    }
    /* Without growth, the table on the first slide marks the shortage. A slide that
     * explains a choice has no room for the reason of the shortage too, and beside an
     * order a bare "later" would seem to be about the plan. */
    const bool is_brief = text != NULL && d->question.ask == HA_ASK_CHEAPEST &&
                          ha_capacity_is_short(row->lacking);
    const char *plain = is_brief ? TEXT("%.*s.", (int)strcspn(text, ":"), text) : text;
    const bool is_aside = d->growth == NULL || (is_brief && row->lacking > row->point);

    ha_line_add_both(d, HA_IN_HEAD, d->order != NULL && is_aside ? NULL : plain, text);
    if (d->passes && row->lacking->spills) {
        add_line(d, HA_IN_HEAD,
                 "As it is, the cluster passes only if pods can move to other pools.");
    }
}

/* A what-if counts only the pools that it varies. Without an order, nothing else would
 * say that another pool must grow. */
static void add_other_pools(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    const struct ha_capacity *c = d->focus->c;
    uint64_t pools = 0;

    for (uint32_t i = 0; i < c->pools->n; i++) {
        pools |= ha_capacity_added(c, i) > 0 ? HA_BIT_OF(i) : 0;
    }
    pools &= ~ha_counted_pools(d->focus);
    if (pools != 0 && d->order == NULL) {
        add_line(d, HA_LABEL_WARNING,
                 TEXT("The counts leave out %s, which must grow.",
                      ha_pools_name(arena, c->pools, pools)));
    }
}

static void add_assumed_size(struct ha_capacity_decision *d, struct sim_arena *arena,
                             enum ha_size_kind kind)
{
    for (const struct ha_alternative *row = d->row; row < d->row + d->n; row++) {
        const struct ha_assumed_size size =
            ha_assumed_size(arena, &row->variant->target->design, kind);

        /* Even if the machine's size sets no count, it sets the price. */
        if (size.words != NULL &&
            (kind == HA_SIZE_MACHINE || ha_rests_on_size(arena, row, kind))) {
            ha_line_add_both(
                d, HA_IN_HEAD, TEXT("The figures assume %s.", size.words),
                TEXT("The figures assume %s; give the real size as in --set %s.",
                     size.words, ha_shell_word(size.setting).s));
            return;
        }
    }
}

/* Says why nothing is chosen, and how to give what is missing. The price of a type does
 * not settle its disk, or the discount of spot nodes. */
static void add_guess(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    const struct ha_alternative *row = d->guessed;
    const bool is_type =
        (d->question.varies_type || row->c->pools->n == 1) &&
        !ha_rests_on_size(arena, row, HA_SIZE_DISK) &&
        (row->size.is_size_estimate || row->size.eviction.n_nodes == 0);
    const char *plain = TEXT(
        "Nothing is chosen, because the %s of %s is an estimate.",
        row->size.is_size_estimate || !row->size.is_price_estimate ? "size" : "price",
        is_type && d->question.varies_type ? row->name : "some nodes");

    ha_line_add_both(d, HA_IN_HEAD, plain,
                     is_type ? TEXT("%s Give the real one as in %s.", plain,
                                    ha_price_example(arena, row, d->question.sizes))
                             : plain);
}

static void add_head(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    const struct ha_fleet *f = &d->focus->fleet->fleet;

    /* If the running tenants do not fit on assumed nodes, the assumption is wrong. */
    if (f->contradiction != NULL &&
        (!d->focus->c->today.is_assumed || f->n >= f->n_in_usage)) {
        add_line(d, HA_IN_HEAD,
                 TEXT("The inputs contradict each other: %s.", f->contradiction));
    }
    if (d->table.n_rows == 0) {
        add_line(d, HA_IN_HEAD, "The search for the number of nodes was stopped.");
    }
    if (d->guessed != NULL) {
        add_guess(d, arena);
    } else if (d->unchosen != NULL) {
        add_line(d, HA_IN_HEAD, TEXT("Nothing is chosen%s.", d->unchosen));
    }
    if (d->lacking != NULL) {
        add_lacking(d, arena);
    }
    if (d->focus->c->is_load_unknown) {
        add_line(d, HA_IN_HEAD,
                 d->question.is_growing
                     ? "Each max usage is for today, and allows for a year of growth."
                     : NULL);
        ha_line_add_both(
            d, HA_IN_HEAD, NULL,
            ha_yaml_count(d->focus->variant->target->design.host.listed_nodes) > 0
                ? "Give the load with -f pods.json (from kubectl get pods -A -o "
                  "json), or as in --usage 60%."
                : "Give the share that pods request, as in --usage 60%.");
    }
    /* A headline that passes names the autoscaler itself. */
    for (uint32_t i = 0; i < d->n && (d->told == NULL || !d->headline.is_good); i++) {
        const struct ha_alternative *row = &d->row[i];
        const char *waiting = ha_autoscaled_words(arena, row);

        if (waiting != NULL && row->size.n > 0 && !d->is_new &&
            (d->n == 1 || d->order == NULL ||
             (d->planned == row && d->deciding->autoscaled != HA_RESERVE_FIT)) &&
            !has_unlisted_nodes(d, row) &&
            (d->question.ask == HA_ASK_COUNTS ||
             row == (d->question.ask == HA_ASK_ENOUGH ? d->chosen : d->focus))) {
            add_line(d, HA_IN_HEAD,
                     about(arena, d, row,
                           TEXT("the cluster relies on its autoscaler: %s", waiting)));
            break;
        }
    }
}

/* ---- warnings ---- */

/* Says from which load on a pool of the row exceeds its maximum; or returns NULL. */
static const char *maximum_words(struct sim_arena *arena,
                                 const struct ha_capacity_decision *d,
                                 const struct ha_alternative *row, uint32_t i)
{
    const struct ha_pool *pool = &row->c->pools->pool[i];
    const struct ha_schedule *s = &row->schedule;

    for (const struct ha_period *p = s->period;
         p < s->period + s->n && pool->n_limit > 0; p++) {
        const bool is_named = d->question.ask == HA_ASK_ENOUGH;
        const struct ha_nodes_needed *size = is_named ? &row->size : &p->size;
        const uint32_t n = size->n > 0 ? size->pool[i].n_nodes : 0;

        if (n > pool->n_limit && (d->n > 1 || n > pool->n_nodes)) {
            const uint32_t last =
                s->last != NULL && !is_named ? s->last->size.pool[i].n_nodes : n;

            return TEXT("the maximum of %s for %s is too low: %u are needed%s%s",
                        ha_counted(arena, pool->n_limit, "node"),
                        ha_pool_words(arena, row->c->pools, i), n,
                        p > s->period ? TEXT(" %s", ha_period_words(arena, p)) : "",
                        last > n ? TEXT(", and %u later", last) : "");
        }
    }
    return NULL;
}

/* Names the maxima that the chosen row exceeds. If none is chosen, they are those of
 * the first row that exceeds any. */
static void add_maxima(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    const char *all = NULL;

    for (const struct ha_alternative *row = d->row; row < d->row + d->n && all == NULL;
         row++) {
        for (uint32_t i = 0;
             i < row->c->pools->n &&
             (d->chosen != NULL ? row == d->chosen : d->question.ask != HA_ASK_ENOUGH);
             i++) {
            ha_list_append(arena, &all, " ",
                           about(arena, d, row, maximum_words(arena, d, row, i)));
        }
    }
    add_line(d, HA_LABEL_WARNING, all);
}

/* Explains why the order for a load leaves a pool below its count, if its uneven zones
 * are enough. Returns NULL otherwise. */
static const char *uneven_words(struct sim_arena *arena,
                                const struct ha_capacity_decision *d,
                                const struct ha_capacity *c)
{
    const uint32_t *count = ha_capacity_advised(c)->count;

    for (uint32_t i = 0;
         i < c->pools->n && c->order.n > 0 && c->left_to_autoscaler == 0; i++) {
        const uint32_t n = c->order.count[i];

        if (n < count[i] && count[i] < n + ha_capacity_step(c, i) &&
            (!c->use[i].is_shared || (d->order == NULL && d->growth != NULL))) {
            return TEXT(
                "The count of %u for %s assumes equal zones; %u will do for %s.",
                count[i], ha_pool_words(arena, c->pools, i), n,
                ha_tenants_words(arena, &c->today, c->n_tenants));
        }
    }
    return NULL;
}

/* Explains a count that differs from what the pods need where they run today. */
static void add_luck(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    const struct ha_capacity *c = d->focus->schedule.period->load;
    const struct ha_nodes_needed *fresh = ha_capacity_advised(c);
    const char *stay = "The plan leaves today's pods where they run.";
    const char *text = NULL;

    for (uint32_t i = 0;
         i < c->pools->n && fresh->n > 0 && c->left_to_autoscaler == 0 &&
         d->focus->variant->target->design.host.others != NULL && text == NULL;
         i++) {
        if (fresh->count[i] >= c->order.count[i] + ha_capacity_step(c, i)) {
            text = TEXT("%s After an upgrade, the load needs %u nodes in %s.", stay,
                        fresh->count[i], ha_pool_words(arena, c->pools, i));
        } else if (d->n == 1 && c->order.count[i] > fresh->count[i] &&
                   fresh->pool[i].n_nodes > c->use[i].n_nodes) {
            text = stay;
        }
    }
    if (c->lucky != NULL) {
        text = TEXT(
            "The counts keep the pods where they run. If they are scheduled again, %s.",
            ha_no_gap_words(arena, c->lucky, NULL));
    }
    add_line(d, HA_LABEL_WARNING, text);
}

/* Warns that pods stay Pending if all spot nodes are evicted. A what-if that does not
 * choose by price has a column for this, so only its slide of a growth needs the line.
 * Its last row has the most spot nodes. */
static void add_eviction(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    const struct ha_eviction e =
        d->order != NULL ? d->order->eviction : d->focus->variant->c->capacity.eviction;

    if (d->n > 1 && d->question.ask != HA_ASK_CHEAPEST) {
        if (d->growth != NULL && d->row[d->n - 1].size.eviction.n_pending > 0) {
            ha_line_add_both(d, HA_LABEL_WARNING,
                             "An eviction of all spot nodes leaves some pods Pending.",
                             NULL);
        }
    } else if (e.n_pending > 0) {
        add_line(d, HA_LABEL_WARNING,
                 TEXT("An eviction of all spot nodes leaves %s Pending.",
                      ha_evicted_words(arena, e)));
    }
}

/* Warns of what the price of the chosen row leaves out. Every node pays for its
 * DaemonSets, which only a dump shows. Without one, a type looks too good beside one
 * that needs fewer nodes. */
static void add_drawbacks(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    const struct ha_alternative *own = d->chosen;
    const struct ha_alternative *least = own; /* the first row that is enough */
    const uint32_t n_zones = own->c->today.n_zones;
    struct ha_instance_type type;
    bool has_more_nodes = false;
    bool forgoes_third_zone = false;

    for (const struct ha_alternative *row = d->row; row < d->row + d->n; row++) {
        has_more_nodes |= row->size.n > 0 && row->size.n < own->size.n &&
                          row->c->today.n_zones == n_zones;
        least = row < least && row->lacking == NULL ? row : least;
        forgoes_third_zone |= n_zones < 3 && row->c->today.n_zones >= 3;
    }
    if (has_more_nodes && d->question.varies_type &&
        own->variant->target->design.host.others == NULL) {
        add_line(d, HA_LABEL_WARNING,
                 "Without a dump of the Pods, your own DaemonSets are not counted "
                 "on every node, which favours the type with more nodes.");
    }
    if (own->size.is_arm && (d->is_new || !d->focus->c->is_arm)) {
        add_line(d, HA_LABEL_WARNING,
                 "For the chosen type, all images must be built for ARM.");
    }
    if (d->question.varies_type && own->size.pool->type != NULL &&
        ha_instance_type_find(own->size.pool->type, &type) && type.is_burstable) {
        add_line(d, HA_LABEL_WARNING,
                 TEXT("%s is burstable: the counts take its CPUs as whole, but a "
                      "steady load is throttled or costs extra.",
                      type.name));
    }
    /* A what-if on the number of nodes may remove all those of a pool. */
    for (uint32_t i = 0; i < least->c->pools->n && d->question.ask == HA_ASK_ENOUGH;
         i++) {
        const struct ha_pool *p = &least->c->pools->pool[i];

        if (p->n_nodes == 0 && p->node->is_worker && !least->is_current) {
            add_line(d, HA_LABEL_WARNING,
                     TEXT("With %s, the pool %s has no nodes.", least->name,
                          ha_pool_name(arena, p)));
        }
    }
    if (forgoes_third_zone && d->aim == HA_RESERVE_ZONE) {
        add_line(
            d, HA_LABEL_WARNING,
            "A quorum, such as etcd's, needs three zones to tolerate a zone outage.");
    }
}

static void add_unstated(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    static const char *const names[] = {NULL, "CPU", "memory", "CPU and no memory"};

    if (d->unstated != 0) {
        add_line(
            d, HA_LABEL_WARNING,
            TEXT("The stated load has no %s, so your real pods may need more nodes.",
                 names[d->unstated]));
    }
}

static void add_warnings(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    const struct ha_alternative *focus = d->focus;
    const struct ha_fleet_case *today =
        d->growth != NULL ? focus->variant->c : focus->fleet;
    const struct ha_design *design = &focus->variant->target->design;

    add_maxima(d, arena);
    add_other_pools(d, arena);
    add_unstated(d, arena);
    add_outage(d, arena);
    if (d->planned == focus && !d->is_new && (d->n == 1 || d->order == NULL)) {
        const struct ha_growth *g = d->n == 1 ? d->growth : NULL;
        const char *text = uneven_words(arena, d, focus->schedule.period->load);

        /* The chart of a growth draws the count of every load. */
        for (uint32_t i = 1; g != NULL && i < g->n_points && text == NULL; i++) {
            text = uneven_words(arena, d, &g->point[i]);
        }
        ha_line_add_both(d, HA_IN_HEAD, g != NULL ? text : NULL, text);
    }
    add_luck(d, arena);
    if (d->chosen != NULL) {
        add_drawbacks(d, arena);
    }
    add_eviction(d, arena);
    add_line(d, HA_LABEL_WARNING,
             ha_stuck_words(arena, &today->fleet, &today->reserves));
    add_line(d, HA_LABEL_WARNING, ha_down_words(arena, &today->fleet));
    add_line(d, HA_LABEL_WARNING,
             ha_control_loss_words(arena, &today->reserves.standing));
    for (uint32_t i = 0; i < design->n_warnings; i++) {
        const struct ha_note_tag *tag = &design->warning_tag[i];
        const char *text = TEXT("%s.", ha_brief_warning(design, i));

        ha_line_add_both(d, tag->is_unread_cluster ? HA_IN_HEAD : HA_LABEL_WARNING,
                         tag->kind != HA_NOTE_REMARK ? text : NULL, text);
    }
}

void ha_capacity_list_lines(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    d->line = sim_arena_calloc(
        arena, MOST_LINES + d->focus->variant->target->design.n_warnings,
        sizeof(*d->line));
    d->notes = ha_capacity_notes(arena, d, true);
    add_head(d, arena);
    ha_capacity_add_orders(d, arena);
    add_warnings(d, arena);
    for (enum ha_size_kind kind = 0;
         kind < HA_N_SIZE_KINDS && !d->focus->c->is_load_unknown; kind++) {
        add_assumed_size(d, arena, kind);
    }
    ha_line_add_both(d, HA_LABEL_ASSUMPTIONS, NULL, ha_notes_brief(arena, d->notes));
}
