/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Why does the cluster need these nodes? Each pool has a bar for what it offers with
 * all its nodes, after a node failure and after a zone outage. The requests fill the
 * bar, or stand out beyond it. The pool that decides comes first, and the title reads
 * its bar.
 *
 * The bars are sums, but the verdict comes from placing each pod. Where the two differ,
 * the sentence below the title says why.
 */
#include "plots/headroom_chart.h"

#include <math.h>
#include <string.h>

#include "models/capacity/capacity_decision.h"
#include "plots/rows.h"

#define MOST_POOLS 5

/* The resource that a pool runs out of; or else the one that it has least to spare
 * of. */
static enum ha_sched_resource resource_of(const struct ha_capacity *c, uint32_t i)
{
    const char *lack = c->limit[ha_capacity_setting(c, i)][i].short_of;

    for (enum ha_sched_resource r = 0; r < HA_SCHED_N_RESOURCES; r++) {
        if (lack != NULL && strcmp(lack, ha_short_of_resource[r]) == 0) {
            return r;
        }
    }
    return ha_pool_scarcest(&c->use[i]);
}

static struct ha_name amount_words(double amount, enum ha_sched_resource r)
{
    static const char *const unit[] = {"CPUs", "GiB", "pod slots", "volume slots",
                                       "GPUs"};
    static const double size[] = {1000, 1 << 30, 1, 1, 1};

    return plot_words("%g %s", round(10 * amount / size[r]) / 10, unit[r]);
}

/* Returns the pool that matters most, of those with requests that are not yet `shown`:
 * one that must grow, and then the fullest. Returns -1 if there is none. */
static int32_t next_pool(const struct ha_capacity *c, uint64_t shown)
{
    int32_t next = -1;
    double most = 0;

    for (uint32_t i = 0; i < c->pools->n; i++) {
        const struct ha_pool_amounts *a = &c->use[i].of[resource_of(c, i)];
        const double rank =
            (ha_capacity_order(c)->steps[i] > 0) +
            a->requested / (1 + a->requested + a->left[ha_capacity_top(c)]);

        if (rank > most && a->requested > 0 && c->pools->pool[i].leader == i &&
            (shown & HA_BIT_OF(i)) == 0) {
            most = rank;
            next = (int32_t)i;
        }
    }
    return next;
}

/* Does the pool need more nodes for this reserve? */
static bool lacks(const struct ha_capacity *c, uint32_t i, enum ha_reserve k)
{
    return c->needed[k].steps[i] > 0;
}

/* Does a drain lack room within its zone, although the whole pool has enough? */
static bool lacks_in_zone(const struct ha_capacity *c, uint32_t i)
{
    const struct ha_pool_amounts *a = &c->use[i].of[resource_of(c, i)];

    return c->today.is_for_drain && lacks(c, i, HA_RESERVE_NODE) &&
           a->requested <= a->left[HA_RESERVE_NODE] && a->zone_requested > a->zone_left;
}

/* The title reads the first bar that is too short and that takes the whole order. */
static void put_title(const struct ha_capacity *c, uint32_t i, struct sim_arena *arena,
                      struct plot_chart *chart)
{
    const enum ha_sched_resource r = resource_of(c, i);
    const struct ha_pool_amounts *a = &c->use[i].of[r];
    const struct ha_name pods = plot_words(
        "With %s, pods%s%s", ha_tenants_words(arena, &c->today, c->n_tenants),
        c->pools->n > 1 ? " in " : "",
        c->pools->n > 1 ? ha_pool_group_name(arena, c->pools, i) : "");
    enum ha_reserve k = ha_capacity_top(c);

    while (k > HA_RESERVE_FIT && lacks(c, i, k) && a->requested > a->left[k - 1] &&
           c->needed[k - 1].steps[i] == c->needed[k].steps[i]) {
        k--;
    }
    if (lacks_in_zone(c, i) &&
        (a->requested <= a->left[k] ||
         c->needed[HA_RESERVE_NODE].steps[i] == c->needed[k].steps[i])) {
        plot_headline(chart, "%s request %s in one zone, and a drain there leaves %s",
                      pods.s, amount_words(a->zone_requested, r).s,
                      amount_words(a->zone_left, r).s);
        plot_subline(chart, "The other zones do not help: the pods' volumes or rules "
                            "keep them in their zone.");
        return;
    }
    plot_headline(
        chart, "%s request %s, and %s %s%s", pods.s, amount_words(a->requested, r).s,
        k == HA_RESERVE_FIT
            ? "the nodes have"
            : plot_words("%s leaves", ha_reserve_failure(arena, &c->today, k)).s,
        amount_words(a->left[k], r).s,
        lacks(c, i, k) && a->requested <= a->left[k] ? ", but not where they can use it"
                                                     : "");
    if (c->today.lacking <= k && lacks(c, i, c->today.lacking) &&
        a->requested <= a->left[c->today.lacking]) {
        plot_subline(chart, "Not all that is free can be used: each pod needs its room "
                            "on a single node that its rules allow.");
    }
}

/* Explains each shortage for which no node is ordered, and the colours. */
static void put_words(const struct ha_capacity *c, struct sim_arena *arena,
                      struct plot_chart *chart)
{
    for (uint32_t k = 0; k < c->pools->n; k++) {
        enum ha_reserve r = ha_capacity_top(c);

        if (lacks(c, k, r) && !c->needed[r].pool[k].is_autoscaled[r]) {
            r = HA_RESERVE_NODE; /* the order explains only the other bar */
        }
        const struct ha_pool_use *use = &c->needed[r].pool[k];
        const struct ha_pool_amounts *a = &c->use[k].of[resource_of(c, k)];

        if (a->requested > a->left[r] && (!lacks(c, k, r) || use->is_autoscaled[r]) &&
            c->pools->pool[k].leader == k) {
            plot_subline(
                chart,
                plot_words(
                    "What %s lacks after %s %s.",
                    c->pools->n > 1 ? ha_pool_group_name(arena, c->pools, k)
                                    : "the cluster",
                    ha_reserve_failure(arena, &c->today, r),
                    r == HA_RESERVE_ZONE && use->is_stranded
                        ? "can come only from nodes in a second zone"
                    : use->is_autoscaled[r] ? "is added by the autoscaler"
                    : use->is_shared
                        ? "is free in other pools, or its pods wait for their nodes"
                        : "is for pods that wait for their nodes, as those of a "
                          "StatefulSet do")
                    .s);
        }
    }
    plot_subline(chart, ha_control_loss_words(arena, &c->today));
    plot_key(chart, CHART_GOOD, "requested");
    plot_key(chart, CHART_GREY, "free");
    plot_key(chart, CHART_BAD, "requested, but not available");
    snprintf(chart->method, sizeof(chart->method),
             "Today's nodes, without what DaemonSets request%s%s",
             ha_kept_free_words(arena, c->today.margin_frac),
             c->pools->n > 1 ? ". The fullest pools, each on its own scale" : "");
}

struct bars {
    struct plot_chart *chart;
    uint32_t n;
    struct plot_row row[MOST_POOLS * (HA_N_RESERVES + 1)];
    enum ha_sched_resource resource; /* of the pool that is being drawn */
    double whole;                    /* its amount that fills the width */
};

static void put_bar(struct bars *b, const char *name, double requested, double left,
                    bool names_requests)
{
    const struct ha_name amount = amount_words(left, b->resource);

    b->row[b->n] = (struct plot_row){
        plot_words("%s", name),
        names_requests ? plot_words("%s for requests of %s", amount.s,
                                    amount_words(requested, b->resource).s)
                       : plot_words("%s left", amount.s),
        .text_color = left < requested ? CHART_BAD_INK : 0};
    requested /= b->whole;
    left /= b->whole;
    plot_row_part(b->chart, b->n, 0, fmin(requested, left), CHART_GOOD, "requested");
    plot_row_part(b->chart, b->n, requested, left, CHART_GREY, "free");
    plot_row_part(b->chart, b->n++, left, requested, CHART_BAD, "missing");
}

bool plot_headroom_fill(const void *decision, struct plot_chart *chart)
{
    const struct ha_capacity_decision *d = decision;
    const struct ha_capacity *c = d->deciding;
    struct bars b = {.chart = chart};
    struct sim_arena arena;
    uint64_t shown = 0;

    if (next_pool(c, 0) < 0 || ha_capacity_order(c)->n == 0) {
        return false;
    }
    sim_arena_init(&arena);
    put_title(c, (uint32_t)next_pool(c, 0), &arena, chart);
    if (d->question.n_variants > 1 || d->question.varies_type) {
        plot_subline(chart,
                     plot_words("This is the cluster of %s with %s, before any order.",
                                ha_counted(&arena, c->today.n_nodes, "node"),
                                d->focus->name)
                         .s);
    }
    put_words(c, &arena, chart);
    plot_block(chart, "parts", "row from share colour name");
    for (int turn = 0; turn < MOST_POOLS && next_pool(c, shown) >= 0; turn++) {
        const uint32_t i = (uint32_t)next_pool(c, shown);
        const struct ha_pool_amounts *a = &c->use[i].of[resource_of(c, i)];

        b.resource = resource_of(c, i);
        b.whole = fmax(a->requested, a->left[HA_RESERVE_FIT]);
        put_bar(&b,
                c->pools->n > 1 ? ha_pool_group_name(&arena, c->pools, i) : "all nodes",
                a->requested, a->left[HA_RESERVE_FIT], true);
        b.row[b.n - 1].is_bold = true;
        for (enum ha_reserve k = HA_RESERVE_NODE; k <= ha_capacity_top(c); k++) {
            put_bar(&b,
                    plot_words("after %s", ha_reserve_failure(&arena, &c->today, k)).s,
                    a->requested, a->left[k], false);
        }
        if (lacks_in_zone(c, i)) {
            put_bar(&b, "one zone, in a drain", a->zone_requested, a->zone_left, true);
        }
        shown |= HA_BIT_OF(i);
    }
    plot_rows_lay(chart, b.row, b.n, 0);
    fputs("x_max = 1\nx_step = 0\n", chart->gp);
    chart->template = "fleet_pods";
    chart->has_finding = true;
    sim_arena_clear(&arena);
    return true;
}
