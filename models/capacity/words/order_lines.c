/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The lines Order and Saving: the way from today's nodes to the planned ones. Order
 * names the next purchase of the schedule and its last; a table has those between.
 */
#include "models/capacity/words/capacity_summary.h"

#define TEXT(...) sim_arena_printf(arena, __VA_ARGS__)

static struct ha_cluster_size cluster_of(const struct ha_alternative *row,
                                         const struct ha_pool_use *use)
{
    return (struct ha_cluster_size){&row->variant->target->design.host, row->c->pools,
                                    use};
}

/* Slides show the steps as rows, below a title with their result. */
static void set_steps(struct ha_capacity_summary *summary, struct sim_arena *arena,
                      struct ha_node_steps steps, const char *when,
                      const struct ha_nodes_needed *size)
{
    const struct ha_capacity_decision *d = summary->decision;

    summary->steps = steps;
    summary->has_changes |=
        steps.n > 1 || d->growth != NULL || summary->subject != NULL;
    summary->steps_title = TEXT("%sthe cluster %s %s%s", when,
                                size == d->saving ? "could have" : "will have",
                                ha_counted(arena, size->n, "node"),
                                ha_price_change_words(arena, d->focus->c, NULL, size));
}

const char *ha_period_words(struct sim_arena *arena, const struct ha_period *p)
{
    return p->month > 0 ? TEXT("before month %u", p->month)
                        : TEXT("for %s", ha_tenants_words(arena, &p->load->today,
                                                          p->load->n_tenants));
}

static void add_last_order(struct ha_capacity_summary *summary, struct sim_arena *arena)
{
    const struct ha_capacity_decision *d = summary->decision;
    const struct ha_schedule *s = &d->planned->schedule;
    const struct ha_period *p = s->last;
    const char *pools = ha_by_pool_cell(arena, p->load->pools, &p->size, true);

    summary->periods_title =
        TEXT("the last of %u orders, %s, leads to %s", s->n_orders,
             ha_period_words(arena, p), ha_nodes_words(arena, &p->size));
    ha_line_add_both(
        summary, HA_LABEL_ORDER, NULL,
        ha_sentence_of(arena, pools != NULL
                                  ? TEXT("%s: %s", summary->periods_title, pools)
                                  : summary->periods_title));
}

static void add_creation(struct ha_capacity_summary *summary, struct sim_arena *arena)
{
    const struct ha_capacity_decision *d = summary->decision;
    const struct ha_nodes_needed *first = &d->planned->schedule.next->size;
    const uint32_t n = first->n;
    const uint32_t n_zones = d->planned->c->today.n_zones;
    const char *where = n % n_zones == 0 ? TEXT(" (%u per zone)", n / n_zones)
                                         : " (spread over the zones)";
    const char *step =
        TEXT("create %s of %s%s", ha_counted(arena, n, "node"),
             d->chosen != NULL && d->question.sizes->n > 0 ? d->chosen->name
                                                           : first->pool->type,
             n_zones > 1 ? where : "");

    summary->steps.step[summary->steps.n++] = step;
    summary->steps_title =
        TEXT("the new cluster starts with %s", ha_nodes_words(arena, first));
    ha_line_add_both(summary, HA_LABEL_ORDER, NULL, ha_sentence_of(arena, step));
}

static void add_order(struct ha_capacity_summary *summary, struct sim_arena *arena)
{
    const struct ha_capacity_decision *d = summary->decision;
    const struct ha_capacity *today = d->focus->c;
    const struct ha_period *p = d->planned->schedule.next;
    const struct ha_node_steps steps = ha_steps_between(
        arena, cluster_of(d->focus, today->use), cluster_of(d->planned, p->size.pool));
    const char *price = ha_price_change_words(arena, today, NULL, &p->size);
    const char *when = d->order != NULL ? "" : TEXT("%s, ", ha_period_words(arena, p));

    if (steps.n > 0) {
        set_steps(summary, arena, steps, when, &p->size);
        ha_line_add_both(
            summary, HA_LABEL_ORDER, NULL,
            ha_sentence_of(arena, TEXT("%s%s%s", when, steps.clause, price)));
    }
}

/* A saving has fewer nodes than the cluster that it replaces, so it has a step. */
static void add_saving(struct ha_capacity_summary *summary, struct sim_arena *arena)
{
    const struct ha_capacity_decision *d = summary->decision;
    const struct ha_capacity *c = d->focus->c;

    if (d->saving == NULL) {
        return;
    }
    const struct ha_node_steps steps = ha_steps_between(
        arena, cluster_of(d->focus, d->order != NULL ? d->order->pool : c->use),
        cluster_of(d->focus, d->saving->pool));
    const char *text = TEXT("You could %s%s.", steps.clause,
                            ha_price_change_words(arena, c, d->order, d->saving));

    ha_line_add_both(summary, HA_LABEL_SAVING, d->order != NULL ? text : NULL, text);
    if (d->order == NULL) {
        set_steps(summary, arena, steps, "", d->saving);
    }
}

void ha_capacity_add_orders(struct ha_capacity_summary *summary,
                            struct sim_arena *arena)
{
    const struct ha_capacity_decision *d = summary->decision;
    const uint32_t n_orders = d->planned != NULL ? d->planned->schedule.n_orders : 0;

    if (n_orders > 0 && (d->order != NULL || d->growth != NULL)) {
        (d->is_new ? add_creation : add_order)(summary, arena);
    }
    if (n_orders > 1) {
        add_last_order(summary, arena);
    }
    add_saving(summary, arena);
}
