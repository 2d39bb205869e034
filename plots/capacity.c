/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * How many nodes does the fleet need as it grows? A line for each reserve, today's
 * nodes as a level, and today's fleet as a mark on it.
 */
#include "plots/capacity.h"

#include <math.h>

#define LABEL_PX 60 /* the width of "until 100" */
#define AXIS_PX  50
#define PAGE_PX  210 /* height of the area, except on a slide */

/* The ranges of the axes. */
struct frame {
    double x_min, x_max, y_max;
};

/* The reserves that have a line. */
static uint32_t count_lines(const struct ha_growth *g)
{
    uint32_t n = 0;

    while (n < HA_N_RESERVES && g->point[g->asked].needed[n].n > 0) {
        n++;
    }
    return n;
}

static void put_words(const struct ha_growth *g, uint32_t top, struct plot_chart *chart)
{
    static const char *const aim[HA_N_RESERVES] = {"fit", "lose a node", "lose a zone"};
    const struct ha_capacity *asked = &g->point[g->asked];
    const struct ha_nodes_needed *needed = &asked->needed[top];

    plot_headline(chart, "%u %ss need %u nodes to %s; today's %u %s", asked->n_tenants,
                  g->tenant, needed->n, needed->is_enough ? aim[top] : "have room",
                  g->today_nodes,
                  g->most_tenants[top] == 0
                      ? "are too few for one"
                      : plot_words("last until %u", g->most_tenants[top]).s);
    plot_subline(chart, needed->is_enough
                            ? "Nodes needed. Each step is searched at its right end."
                            : "Nodes that give all pods room. With this design, some "
                              "copies stay down even then.");
    snprintf(chart->method, sizeof(chart->method), "searched with the scheduler");
    chart->has_finding = true;
}

static struct ha_name label_of(const struct ha_growth *g, uint32_t reserve,
                               const struct plot_chart *chart)
{
    static const char *const name[HA_N_RESERVES] = {"fits", "room for a node",
                                                    "room for a zone"};
    const struct ha_nodes_needed *needed = &g->point[g->n_points - 1].needed[reserve];
    const char *text = name[reserve];

    if (chart->shape == PLOT_PHONE || g->asked + 1 < g->n_points) {
        return plot_words("%s", text);
    }
    return needed->usd_month > 0 ? plot_words("%s: %u, %s", text, needed->n,
                                              ha_money(needed->usd_month).s)
                                 : plot_words("%s: %u", text, needed->n);
}

/* A dot with a text below it, or above and to its left. */
static void put_mark(struct plot_chart *chart, struct frame f, uint32_t n_tenants,
                     uint32_t n_nodes, double lower_px, const char *text)
{
    const struct plot_font font = {.align = PLOT_CENTER, .is_bold = true};
    const double half_px = plot_text_px(text, font) / 2;
    const double shift_px =
        lower_px < 0 ? half_px : 0; /* the line rises to the right */
    const double x =
        chart->left - shift_px +
        (n_tenants - f.x_min) / (f.x_max - f.x_min) * (chart->right - chart->left);

    fprintf(chart->dat, "%u %u", n_tenants, n_nodes);
    plot_field(chart->dat, text);
    fputc('\n', chart->dat);
    plot_label(chart, fmax(fmin(x, chart->right - half_px), chart->left + half_px),
               chart->bottom - n_nodes / f.y_max * (chart->bottom - chart->top) +
                   lower_px,
               font, text);
}

/* Marks today, the end of today's nodes, and the fleet that was asked about. */
static void put_marks(struct plot_chart *chart, const struct ha_growth *g, uint32_t top,
                      struct frame f)
{
    const struct ha_capacity *asked = &g->point[g->asked];
    const uint32_t n_nodes = asked->needed[top].n;
    const uint32_t end = g->most_tenants[top];
    const bool is_apart = fabs((double)n_nodes - g->today_nodes) / f.y_max *
                              (chart->bottom - chart->top) >
                          CHART_LINE_PX;

    const double spare_px = ((double)end - g->today_tenants) / (f.x_max - f.x_min) *
                            (chart->right - chart->left);

    plot_block(chart, "marks", "virtual_clusters nodes text");
    /* The label goes to the side of today's level that the lines leave free. */
    put_mark(chart, f, g->today_tenants, g->today_nodes,
             end > g->today_tenants && spare_px > LABEL_PX ? -15 : 15,
             g->today_tenants <= g->most_tenants[HA_RESERVE_FIT] ? "today" : "too few");
    if (end >= f.x_min && end <= f.x_max) {
        put_mark(chart, f, end, g->today_nodes, -15, plot_words("until %u", end).s);
    }
    if (is_apart && n_nodes > g->today_nodes) {
        put_mark(chart, f, asked->n_tenants, n_nodes, -15,
                 plot_words("%u nodes", n_nodes).s);
    }
}

static void put_labels(struct plot_chart *chart, const struct ha_growth *g, uint32_t n,
                       struct frame f)
{
    const double px_each = (chart->bottom - chart->top) / f.y_max;
    const struct plot_font quiet = {
        .size = 13, .color = CHART_QUIET, .align = PLOT_RIGHT};
    double y[HA_N_RESERVES];

    for (uint32_t i = 0; i < n; i++) {
        y[i] = g->point[g->n_points - 1].needed[i].n;
    }
    plot_spread(y, n, CHART_LINE_PX / px_each, 0, f.y_max);
    for (uint32_t i = 0; i < n; i++) {
        plot_label(chart, chart->right + 10, chart->bottom - y[i] * px_each,
                   (struct plot_font){.color = plot_line_color(n - 1 - i)},
                   label_of(g, i, chart).s);
    }
    plot_label(chart, chart->right, chart->bottom + 38, quiet,
               plot_words("%ss", g->tenant).s);
}

/* The end of today's nodes is a point too. Returns the most nodes on the line. */
static double put_line(struct plot_chart *chart, const struct ha_growth *g,
                       uint32_t reserve)
{
    const uint32_t end = g->most_tenants[reserve];
    double most = 0;

    plot_block(chart, "line", "virtual_clusters nodes usd_per_month");
    for (const struct ha_capacity *c = g->point; c < g->point + g->n_points; c++) {
        const struct ha_nodes_needed *needed = &c->needed[reserve];

        if (needed->n > 0 && c > g->point && c[-1].n_tenants < end &&
            end < c->n_tenants) {
            fprintf(chart->dat, "%u %u %.0f\n", end, g->today_nodes,
                    needed->usd_month / needed->n * g->today_nodes);
        }
        if (needed->n > 0) {
            fprintf(chart->dat, "%u %u %.0f\n", c->n_tenants, needed->n,
                    needed->usd_month);
        }
        most = fmax(most, needed->n);
    }
    return most;
}

/* Returns the most nodes on the lines. */
static double put_lines(struct plot_chart *chart, const struct ha_growth *g, uint32_t n)
{
    double most = 0;

    fputs("colors = \"", chart->gp);
    for (uint32_t i = 0; i < n; i++) {
        fprintf(chart->gp, "%s#%06X", i > 0 ? " " : "", plot_line_color(n - 1 - i));
        most = fmax(most, put_line(chart, g, i));
    }
    fputs("\"\n", chart->gp);
    return most;
}

bool plot_capacity_fill(const void *growth, struct plot_chart *chart)
{
    const struct ha_growth *g = growth;
    const uint32_t n = count_lines(g);
    const double from = fmin(g->point[0].n_tenants, g->today_tenants);
    const double to = fmax(g->point[g->n_points - 1].n_tenants, g->today_tenants);
    const double span = fmax(to - from, 1);
    double labels_px = 0;

    if (n == 0) {
        return false;
    }
    const double most = fmax(put_lines(chart, g, n), g->today_nodes);
    const double step = plot_round_step(fmax(most / 6, 1));
    const struct frame f = {from - span / 10, to, step * ceil(most * 1.1 / step)};

    for (uint32_t i = 0; i < n; i++) {
        labels_px = fmax(labels_px,
                         plot_text_px(label_of(g, i, chart).s, (struct plot_font){0}));
    }
    put_words(g, n - 1, chart);
    chart->left = CHART_MARGIN_PX + 36;
    chart->right = chart->width - CHART_MARGIN_PX - 10 - labels_px;
    chart->top += 14;
    plot_area(chart,
              chart->shape == PLOT_SLIDE ? plot_room_px(chart, AXIS_PX) : PAGE_PX,
              AXIS_PX);
    fprintf(
        chart->gp,
        "n_lines = %u\ny_max = %g\ny_step = %g\nx_min = %g\nx_max = %g\nx_step = %g\n"
        "today_y = %u\n",
        n, f.y_max, step, f.x_min, f.x_max,
        plot_round_step(fmax(span / (chart->shape == PLOT_PHONE ? 4 : 8), 1)),
        g->today_nodes);
    put_marks(chart, g, n - 1, f);
    put_labels(chart, g, n, f);
    return true;
}

int plot_capacity_draw(const struct ha_growth *growth, const char *dir,
                       struct sim_err *err)
{
    return plot_chart_draw(&(struct plot_chart){.name = "capacity"}, plot_capacity_fill,
                           growth, dir, err);
}
