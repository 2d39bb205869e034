/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Turns the searches for nodes into one answer.
 *
 * Each variant, node type and number of tenants is an alternative. Alternatives are
 * compared by the least cluster that each needs for the same failure, and never by the
 * nodes that they happen to start with. Who chooses depends on what was varied:
 *
 *   zones, node types   They change only the bill, so the cheapest wins. Today's stays
 *                       unless another saves clearly, or tolerates what today's cannot.
 *   numbers of nodes    The user has named the clusters. The cheapest that is enough
 *                       wins, if possible without an autoscaler or an emptied pool.
 *   all other values    Replicas, spot shares and tenants change what the user gets, so
 *                       the answer gives their counts, and chooses none.
 *
 * A load that grows by the month is compared by the cost of twelve months, and a range
 * of tenants at its end. If an estimated price or size, or the price of a site, could
 * change the choice, there is none. Nor does a choice shrink nodes of an unstated load.
 */
#include "models/capacity/capacity_decision.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "models/capacity/assumed_sizes.h"
#include "models/design/node_edit.h"
#include "sim/check.h"
#include "models/readers/unread_cluster.h"

/* Replacing all nodes is work, which a smaller saving than this does not repay. */
#define CLEAR_SAVING 0.02

/* Above this ratio, two types differ only in what they reserve for the system. */
#define ALIKE_FRAC 0.8

#define TEXT(...) sim_arena_printf(arena, __VA_ARGS__)

/* ---- the alternatives ---- */

/* Adds the row for one case of a variant. */
static void add_row(struct ha_capacity_decision *d, const char *name, double number,
                    const struct ha_fleet_variant *v, const struct ha_fleet_case *c)
{
    SIM_CHECK(d->n < HA_MOST_NODES_ROWS);
    struct ha_alternative *row = &d->row[d->n++];

    *row = (struct ha_alternative){
        name, v, c, &c->capacity, .is_current = v->is_current, .number = number};
    d->aim = row->c->today.aim > d->aim ? row->c->today.aim : d->aim;
    if (row->c->is_load_unknown) {
        return;
    }
    if (d->question.is_growing && v->growth != NULL) {
        row->point = v->growth->point;
        row->lacking = ha_growth_first_short(v->growth);
    } else if (c->capacity.today.lack != HA_LACKS_NOTHING) {
        row->lacking = row->c;
    }
    row->lacking = d->is_new && d->question.ask != HA_ASK_ENOUGH ? NULL : row->lacking;
}

/* Adds a row for each of --node-sizes beside the current one, unless it repeats
 * that. */
static void add_types(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    struct ha_alternative *own = d->row;
    const char *type = ha_workers_type(arena, &own->variant->target->design.host, true);

    own->name = type;
    own->number = 0;
    for (uint32_t k = 0; k < d->question.sizes->n; k++) {
        struct ha_alternative row = {d->question.sizes->size[k].name, own->variant,
                                     own->fleet, .c = &own->fleet->resized[k]};

        row.number = strtod(d->question.sizes->size[k].text, NULL);
        row.point = own->point != NULL ? own->variant->growth->resized[k] : NULL;
        if (d->is_new &&
            strcmp(d->question.sizes->size[k].text, d->question.new_type) == 0) {
            own->name = row.name;
            own->number = row.number;
        } else if (strcmp(row.name, type) != 0 ||
                   ha_capacity_least(row.c)->usd_month !=
                       ha_capacity_least(own->c)->usd_month) {
            d->row[d->n++] = row;
        }
    }
}

/* Each load of a list has a row too, unless the rows must share one load for a choice,
 * or would be too many. */
static void list_rows(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    const struct ha_capacity_question *q = &d->question;
    const bool has_loads = q->ask == HA_ASK_COUNTS && !q->is_growing &&
                           q->variant->n > 1 &&
                           q->variant->n * q->n_variants <= HA_MOST_NODES_ROWS;

    for (const struct ha_fleet_variant *v = q->variant; v < q->variant + q->n_variants;
         v++) {
        for (const struct ha_fleet_case *c = v->c; c < v->c + v->n; c++) {
            const char *load =
                ha_tenants_words(arena, &c->capacity.today, c->capacity.n_tenants);

            d->passes &= v->is_implied ||
                         (c->capacity.is_load_unknown &&
                          v->request.survive <= ha_capacity_top(&c->capacity)) ||
                         ha_capacity_passes(&c->capacity, 1);
            if (c->capacity.is_partial && d->n > 0) {
                return;
            }
            if (has_loads) {
                add_row(d, v->title != NULL ? TEXT("%s, %s", load, v->title) : load,
                        c->capacity.n_tenants, v, c);
                d->row[d->n - 1].is_current = false;
            } else if (c == ha_fleet_largest(v)) {
                add_row(d, v->title != NULL ? v->title : load, v->number, v, c);
                d->passes &= v->is_implied || d->row[d->n - 1].point == NULL ||
                             ha_capacity_passes(v->growth->point, v->growth->n_points);
            }
        }
    }
    if (q->sizes->n > 0 && d->n == 1 && !d->row->c->is_partial) {
        add_types(d, arena);
    }
}

static void set_size(const struct ha_capacity_decision *d, struct sim_arena *arena,
                     struct ha_alternative *row)
{
    const struct ha_capacity *c = row->c;

    if (d->question.ask == HA_ASK_ENOUGH) {
        row->size = (struct ha_nodes_needed){c->today.n_nodes, .is_tolerant = true,
                                             .usd_month = c->today_usd_month,
                                             .pool = c->use, .eviction = c->eviction};
        row->size.is_price_estimate =
            ha_node_set_of(c->pools, c->use, HA_ALL_POOLS).guessed_usd_month > 0;
    } else if (ha_capacity_top(c) == d->aim) {
        row->size = *ha_capacity_least(c);
    }
    row->schedule = ha_schedule_of(arena, row, true);
    if (d->question.ask == HA_ASK_CHEAPEST && row->size.n > 0) {
        row->usd_year = row->schedule.usd_year;
    }
    row->is_current &= !d->is_new;
    row->size.settings =
        ha_settings_join(arena, row->variant->settings, row->size.settings);
}

/* Orders names as people would: "5 replicas" before "10 replicas", and m6i.xlarge
 * before m6i.2xlarge. */
static int by_name(const void *left, const void *right)
{
    const struct ha_alternative *a = left;
    const struct ha_alternative *b = right;
    const double gap[] = {
        a->number - b->number, (double)strlen(a->name) - (double)strlen(b->name),
        (double)strcmp(a->name, b->name), a->size.usd_month - b->size.usd_month};
    int k = 0;

    while (k < 3 && gap[k] == 0) {
        k++;
    }
    return (gap[k] > 0) - (gap[k] < 0);
}

/* ---- the choice ---- */

double ha_alternative_cents(const struct ha_alternative *row)
{
    return round(100 * (row->usd_year > 0 ? row->usd_year : row->size.usd_month));
}

bool ha_alternative_is_cheaper(const struct ha_alternative *a,
                               const struct ha_alternative *b)
{
    if (a->size.n == 0 || b->size.n == 0) {
        return a->size.n > 0;
    }
    if (ha_alternative_cents(a) != ha_alternative_cents(b)) {
        return ha_alternative_cents(a) < ha_alternative_cents(b);
    }
    return a->size.n != b->size.n ? a->size.n < b->size.n
                                  : a->c->today.n_zones > b->c->today.n_zones;
}

/* Grades what a row's count achieves, from 0 (no count holds the load) to 3. */
static int grade_of(const struct ha_alternative *row)
{
    return row->size.n == 0 ? 0 : 1 + !row->size.lacks_zones + row->size.is_tolerant;
}

/* Can one failure take down the cluster's own control plane? */
static bool loses_control(const struct ha_standing *s)
{
    return s->control_loss == HA_RESERVE_ZONE ||
           (s->control_loss == HA_RESERVE_NODE && s->n_control_nodes == 1);
}

/* Returns a bit for CPU and one for memory, if a stated load has none of it. */
static uint32_t find_unstated(const struct ha_host *host)
{
    uint32_t stated = 0;

    for (uint32_t n = 0; n < host->n_nodes && host->others == NULL; n++) {
        const struct ha_node_usage load = ha_host_node_load(host->node[n]);

        for (uint32_t r = 0; r < HA_HOST_RESOURCES; r++) {
            stated |= load.amount[r] > 0 ? 1U << r : 0;
        }
    }
    return stated != 0 ? ~stated & 3U : 0;
}

/* Has a row's type less of resource r than today's, on each node or for the same load?
 * A new cluster has no type of today, so only the second counts, against any other
 * row. */
static bool offers_less(const struct ha_capacity_decision *d,
                        const struct ha_alternative *row, uint32_t r)
{
    const int stated = __builtin_ctz(~d->unstated);

    for (const struct ha_alternative *other = d->row;
         other < d->row + d->n && row->size.n > 0; other++) {
        if (other->size.n > 0 && (d->is_new || other == d->focus)) {
            const struct ha_pool_amounts *a = row->size.pool->of;
            const struct ha_pool_amounts *b = other->size.pool->of;
            const double scale = fmax(a[stated].offer / b[stated].offer, !d->is_new);

            if (a[r].offer < ALIKE_FRAC * scale * b[r].offer) {
                return true;
            }
        }
    }
    return false;
}

/* Has a row no node in a pool that has some in `all`? */
static bool empties_pool(const struct ha_alternative *row, const struct ha_pools *all)
{
    for (const struct ha_pool *p = all->pool; p < all->pool + all->n; p++) {
        const uint32_t i = ha_pools_find(row->c->pools, p->node);

        if (p->n_nodes > 0 &&
            (i == row->c->pools->n || row->c->pools->pool[i].n_nodes == 0)) {
            return true;
        }
    }
    return false;
}

const char *ha_capacity_objection(const struct ha_capacity_decision *d,
                                  const struct ha_alternative *row)
{
    const struct ha_capacity *today = d->focus->c;

    if (grade_of(row) < grade_of(d->chosen) ||
        (loses_control(&row->c->today) && !loses_control(&today->today) &&
         row->c->today.n_zones < today->today.n_zones)) {
        return "would not prevent an outage";
    }
    for (uint32_t r = 0; r <= HA_SCHED_OF_MEMORY; r++) {
        if ((d->unstated & 1U << r) != 0 && offers_less(d, row, r)) {
            return r == HA_SCHED_OF_CPU ? "may buy too little CPU"
                                        : "may buy too little memory";
        }
    }
    if (empties_pool(row, today->pools)) {
        return "would leave a pool without nodes";
    }
    /* N+1 does not depend on the zones, so fewer of them save only by chance. */
    return d->aim == HA_RESERVE_NODE && row->c->today.n_zones < today->today.n_zones
               ? "would give up a zone"
               : NULL;
}

/* Only more zones buy tolerance. If a design tolerates a failure on one node type and
 * not on another, its pods were spread by luck. */
static void choose_cheapest(struct ha_capacity_decision *d)
{
    const struct ha_alternative *current = d->focus;
    double cents = ha_alternative_cents(current);

    /* Uneven zones can be enough, and cost less than their count. */
    if (current->point == NULL && current->lacking == NULL &&
        current->c->autoscaled == HA_RESERVE_FIT) {
        cents = fmin(cents, round(100 * current->c->today_usd_month));
    }
    d->chosen = current;
    for (const struct ha_alternative *row = d->row; row < d->row + d->n; row++) {
        const bool gains =
            grade_of(row) > grade_of(current) &&
            (current->size.n == 0 || row->c->today.n_zones > current->c->today.n_zones);
        const bool saves =
            d->is_new || ha_alternative_cents(row) <= (1 - CLEAR_SAVING) * cents;

        if (ha_capacity_objection(d, row) == NULL &&
            ((gains && grade_of(row) > grade_of(d->chosen)) ||
             ha_capacity_objection(d, d->chosen) != NULL ||
             ((gains || saves) && ha_alternative_is_cheaper(row, d->chosen)))) {
            d->chosen = row;
        }
    }
}

/* Returns a row whose estimate could overturn the choice, or NULL. On equal types, it
 * can only if a row trades nodes of a known price for those of an estimated one. */
static const struct ha_alternative *find_guess(const struct ha_capacity_decision *d,
                                               struct sim_arena *arena)
{
    const bool has_types = d->question.varies_type;
    bool needs_prices = false;

    for (const struct ha_alternative *row = d->row; row < d->row + d->n; row++) {
        const double guessed =
            row->size.guessed_usd_month - d->chosen->size.guessed_usd_month;
        const double known = row->size.usd_month - d->chosen->size.usd_month - guessed;

        needs_prices |= row != d->chosen && row->size.n > 0 &&
                        (has_types || round(guessed) * round(known) < 0);
    }
    for (const struct ha_alternative *row = d->row; row < d->row + d->n; row++) {
        if (row->size.is_size_estimate ||
            (has_types && (ha_rests_on_size(arena, row, HA_SIZE_MACHINE) ||
                           ha_rests_on_size(arena, row, HA_SIZE_DISK))) ||
            (needs_prices && ha_counted_part(row, &row->size).is_price_estimate)) {
            return row;
        }
    }
    return NULL;
}

/* Outside a cloud, a zone is a site, and no row's cost includes its price. Could that
 * price overturn the choice? */
static bool rests_on_site(const struct ha_capacity_decision *d)
{
    for (const struct ha_alternative *row = d->row; row < d->row + d->n; row++) {
        if (row->c->today.n_zones < d->chosen->c->today.n_zones &&
            !d->chosen->is_current && ha_capacity_objection(d, row) == NULL) {
            return !ha_host_provider(&row->variant->target->design)
                        ->has_cloud_controller;
        }
    }
    return false;
}

/* Nodes that seem to run only the design have a load that nobody has stated. */
static bool is_assumed_empty(const struct ha_design *design)
{
    const struct ha_node_usage inside = ha_host_tenant_workload(design);

    return !design->host.has_usage &&
           inside.amount[0] + inside.amount[1] + inside.amount[2] == 0;
}

/* Would the order for the chosen row take CPU or memory from such nodes? */
static bool shrinks_unseen(const struct ha_capacity_decision *d)
{
    const struct ha_capacity *c = d->focus->schedule.period->load;
    const struct ha_nodes_needed *size = &d->chosen->schedule.period->size;
    bool shrinks = false;

    for (uint32_t i = 0; i < c->pools->n && size->n > 0; i++) {
        const uint32_t k = ha_pools_find(d->chosen->c->pools, c->pools->pool[i].node);

        if (k == d->chosen->c->pools->n) {
            continue; /* A chosen row can lack only a pool that has no nodes today. */
        }
        for (int r = 0; r <= HA_SCHED_OF_MEMORY; r++) {
            shrinks |= size->pool[k].of[r].allocatable < c->use[i].of[r].allocatable;
        }
    }
    return shrinks && !d->is_new &&
           (d->chosen != d->focus || ha_capacity_is_short(c)) &&
           is_assumed_empty(&d->focus->variant->target->design);
}

/* Of two clusters that are enough, one that needs no autoscaler wins at any price.
 * Today's wins a tie. */
static bool is_preferred(const struct ha_alternative *a, const struct ha_alternative *b)
{
    const bool stands_alone = a->c->autoscaled == HA_RESERVE_FIT;

    return stands_alone != (b->c->autoscaled == HA_RESERVE_FIT)
               ? stands_alone
               : ha_alternative_is_cheaper(a, b) ||
                     (a->is_current && !ha_alternative_is_cheaper(b, a));
}

static void choose(struct ha_capacity_decision *d)
{
    d->focus = &d->row[d->n - 1];
    for (uint32_t i = d->n; i-- > 0;) {
        const struct ha_alternative *row = &d->row[i];

        if (row->is_current || (row->lacking != NULL && !d->focus->is_current)) {
            d->focus = row;
        }
        if (d->question.ask == HA_ASK_ENOUGH && row->lacking == NULL &&
            (d->chosen == NULL ||
             (!is_preferred(d->chosen, row) &&
              (row->is_current || !empties_pool(row, d->chosen->c->pools))))) {
            d->chosen = row;
        }
        d->lacking = row->lacking != NULL ? row : d->lacking;
    }
    d->lacking = d->focus->lacking != NULL ? d->focus : d->lacking;
    if (d->question.ask == HA_ASK_CHEAPEST) {
        choose_cheapest(d);
    }
    if (d->n == 1 || (d->chosen != NULL &&
                      (d->chosen->size.n == 0 ||
                       (d->is_new && ha_capacity_objection(d, d->chosen) != NULL)))) {
        d->chosen = NULL;
    }
}

/* A count that stands beside a node type must not include nodes of other types. */
static void find_subject(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    const struct ha_capacity *c = d->focus->c;
    const uint32_t n_workers = d->focus->variant->target->design.host.workers.n;

    if (d->n == 1 || !d->question.varies_workers || n_workers == 0 ||
        n_workers == c->today.n_nodes) {
        return;
    }
    for (uint32_t i = 0; i < d->n; i++) {
        d->row[i].counts_workers = true;
    }
    d->subject = TEXT("the pool%s %s", ha_counted_pools(d->focus) > 1 ? "s" : "",
                      ha_pools_name(arena, c->pools, ha_counted_pools(d->focus)));
}

/* ---- the order ---- */

/* A saving must rest on known sizes, and keep all that the answer says of today. It
 * grows no pool, takes none below its count, and takes back nothing of the order. */
static bool may_save(struct sim_arena *arena, const struct ha_alternative *row)
{
    const struct ha_capacity *c = row->c;
    const bool is_short = ha_capacity_is_short(c);
    const bool is_tolerant =
        is_short ? ha_capacity_order(c)->is_tolerant : !c->today.has_stops;

    for (enum ha_size_kind kind = 0; kind < HA_N_SIZE_KINDS; kind++) {
        if (ha_rests_on_size(arena, row, kind)) {
            return false;
        }
    }
    for (uint32_t i = 0; i < c->pools->n; i++) {
        /* A size keeps the cordoned nodes, so the saving would remove healthy ones. */
        const bool has_cordon =
            ha_node_set_of(c->pools, row->size.pool, HA_BIT_OF(i)).n_nodes >
            row->size.count[i];

        if (row->size.count[i] > c->order.count[i] ||
            (row->size.count[i] < c->order.count[i] &&
             (has_cordon || ha_capacity_added(c, i) > 0 ||
              row->size.count[i] < ha_capacity_advised(c)->count[i]))) {
            return false;
        }
    }
    return !is_assumed_empty(&row->variant->target->design) &&
           !row->size.is_size_estimate && row->size.n > 0 &&
           row->size.n < (is_short ? ha_capacity_order(c)->n : c->today.n_nodes) &&
           (is_short || (row->lacking == NULL && row->size.is_enough)) &&
           (row->size.is_tolerant || !is_tolerant) && row->fleet->n_seeds_down == 0;
}

/* Today's row keeps its nodes, unless it is one of several and is short already.
 * Even then, it gives up none for a load that is only partly stated. */
static void find_order(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    struct ha_alternative *own = &d->row[d->focus - d->row];
    const struct ha_alternative *row = d->chosen != NULL ? d->chosen : own;
    const bool is_short = ha_capacity_is_short(own->schedule.period->load);

    if (d->n > 1 && (d->question.ask != HA_ASK_CHEAPEST || d->chosen == NULL)) {
        return;
    }
    if (!d->is_new && (d->n == 1 || !is_short || (row == own && d->unstated != 0))) {
        own->schedule = ha_schedule_of(arena, own, false);
    }
    d->planned = row;
    /* An answer that keeps today's row has its verdict, asked for or not. */
    d->passes &= row != own || own->lacking == NULL || own->lacking->spills;
    /* Two zones may lack both capacity and a majority. An order gives the capacity. */
    if (d->is_new || row != own || is_short ||
        (own->schedule.period->is_order &&
         own->schedule.period->load->today.lack == HA_LACKS_ZONES)) {
        d->order = &row->schedule.period->size;
    }
    if (!d->is_new && (d->n == 1 || d->order == NULL) && row->point == NULL &&
        d->unstated == 0 && may_save(arena, row)) {
        d->saving = &row->size;
    }
}

/* ---- the table ---- */

/* Its rows are the alternatives, or else the pools, or else the loads. */
static void fill_table(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    const bool has_months = d->growth != NULL && d->growth->wish.monthly_frac > 0;
    struct ha_capacity_table *t = &d->table;

    if (d->focus->c->is_load_unknown && d->focus->c->pools->n > 0) {
        *t = ha_pool_rows(arena, d->focus);
    } else if (d->n > 1) {
        *t = (struct ha_capacity_table){.ask = d->question.ask};
        for (const struct ha_alternative *a = d->row; a < d->row + d->n; a++) {
            t->row[t->n_rows++] = (struct ha_nodes_row){
                a->is_current ? TEXT("%s (current)", a->name) : a->name, a->c,
                .months = has_months ? &a->schedule : NULL, .alternative = a,
                .is_chosen = a == d->chosen};
        }
    } else if (d->row->c->pools->n > 1 && (has_months || d->growth == NULL)) {
        *t = ha_pool_rows(arena, d->row);
        t->kept = d->saving != NULL ? d->saving : d->order;
    } else if (d->growth != NULL ||
               (d->saving == NULL &&
                (d->order != NULL || !d->row->c->today.is_assumed) &&
                d->row->schedule.period->size.n != ha_capacity_advised(d->row->c)->n)) {
        /* If no Order or Saving leads to the count, show the nodes that will run. */
        *t = ha_period_rows(arena, &d->row->schedule, true);
    } else {
        *t = ha_load_row(arena, d->row->c);
    }
    ha_nodes_table_fill(t, arena);
    if (d->planned != NULL && d->growth != NULL) {
        d->periods = ha_period_rows(arena, &d->planned->schedule, false);
        ha_nodes_table_fill(&d->periods, arena);
    }
}

/* The answer explains one "*": that of the chosen row, or else of the current one, or
 * else of the last. */
static void find_star(struct ha_capacity_decision *d)
{
    for (const struct ha_nodes_row *r = d->table.row;
         r < d->table.row + d->table.n_rows; r++) {
        if (r->has_star &&
            (d->starred == NULL || r->alternative == NULL || r->is_chosen ||
             (d->starred != d->chosen && !d->starred->is_current))) {
            d->starred = r->alternative != NULL ? r->alternative : d->focus;
            d->starred_load = r->c;
        }
    }
}

const struct ha_capacity_decision *
ha_capacity_decide(struct sim_arena *arena, struct ha_capacity_question question)
{
    struct ha_capacity_decision *d = sim_arena_calloc(arena, 1, sizeof(*d));

    d->question = question;
    d->passes = true;
    d->is_new = question.new_type != NULL;
    d->unread = ha_unread_cluster(&question.variant->target->design);
    d->unstated = find_unstated(&question.variant->target->design.host);
    list_rows(d, arena);
    if (d->n == 1 || d->row->c->is_load_unknown) {
        d->question.ask = HA_ASK_COUNTS;
    }
    SIM_CHECK(d->n > 0);
    for (uint32_t i = 0; i < d->n; i++) {
        set_size(d, arena, &d->row[i]);
    }
    qsort(d->row, d->n, sizeof(*d->row), by_name);
    choose(d);
    find_subject(d, arena);
    if (d->chosen != NULL && d->question.ask == HA_ASK_CHEAPEST) {
        d->guessed = find_guess(d, arena);
        d->unchosen =
            rests_on_site(d)    ? ", because the costs leave out the price of a site"
            : shrinks_unseen(d) ? ": the input does not say how full the nodes are"
                                : NULL;
        d->chosen = d->guessed == NULL && d->unchosen == NULL ? d->chosen : NULL;
    }
    if (d->is_new && d->question.ask != HA_ASK_ENOUGH) {
        d->passes = false;
        for (uint32_t i = 0; i < d->n; i++) {
            d->passes |= d->row[i].size.is_enough;
        }
    }
    d->is_undecided = d->unread != NULL || d->focus->c->is_load_unknown;
    d->growth = d->focus->point != NULL ? d->focus->variant->growth : NULL;
    d->deciding = d->growth != NULL ? ha_growth_deciding(d->growth) : d->focus->c;
    find_order(d, arena);
    if (!d->focus->c->is_partial) {
        fill_table(d, arena);
        find_star(d);
    }
    d->figures = ha_capacity_figures_of(arena, d);
    ha_capacity_word(d, arena);
    ha_capacity_list_lines(d, arena);
    return d;
}
