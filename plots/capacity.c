/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * How many nodes does the fleet need as it grows? One line for the highest reserve,
 * today's nodes as a level, and today's fleet as a mark on it.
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
    plot_subline(
        chart, plot_words("%s%s",
                          needed->is_enough
                              ? "Nodes needed."
                              : "Nodes that give all pods room. With this design, some "
                                "copies stay down even then.",
                          g->n_steps > 0
                              ? ""
                              : " The circles are searched; the line only joins them.")
                   .s);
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

static void put_labels(struct plot_chart *chart, const struct ha_growth *g,
                       struct frame f)
{
    const double px_each = (chart->bottom - chart->top) / f.y_max;
    const struct plot_font quiet = {
        .size = 13, .color = CHART_QUIET, .align = PLOT_RIGHT};

    plot_label(chart, chart->right + 10,
               chart->bottom - g->point[g->n_points - 1].needed[g->aim].n * px_each,
               (struct plot_font){.color = CHART_GOOD}, label_of(g, g->aim, chart).s);
    plot_label(chart, chart->right, chart->bottom + 38, quiet,
               plot_words("%ss", g->tenant).s);
}

static double put_point(struct plot_chart *chart, uint32_t n_tenants,
                        const struct ha_nodes_needed *needed)
{
    if (needed->n > 0) {
        fprintf(chart->dat, "%u %u %.0f\n", n_tenants, needed->n, needed->usd_month);
    }
    return needed->n;
}

/* Each step has its first and its last count. Returns the most nodes on the line. */
static double put_line(struct plot_chart *chart, const struct ha_growth *g)
{
    const struct ha_growth_step *end = g->step + g->n_steps;
    double most = 0;

    plot_block(chart, "line", "virtual_clusters nodes usd_per_month");
    for (const struct ha_growth_step *s = g->step; s < end; s++) {
        most = fmax(most, put_point(chart, s->from_tenants, &s->needed));
        put_point(chart,
                  s + 1 < end ? s[1].from_tenants - 1
                              : g->point[g->n_points - 1].n_tenants,
                  &s->needed);
    }
    for (uint32_t i = 0; g->n_steps == 0 && i < g->n_points; i++) {
        most = fmax(
            most, put_point(chart, g->point[i].n_tenants, &g->point[i].needed[g->aim]));
    }
    return most;
}

bool plot_capacity_fill(const void *growth, struct plot_chart *chart)
{
    const struct ha_growth *g = growth;
    const double from = fmin(g->point[0].n_tenants, g->today_tenants);
    const double to = fmax(g->point[g->n_points - 1].n_tenants, g->today_tenants);
    const double span = fmax(to - from, 1);
    const double labels_px =
        plot_text_px(label_of(g, g->aim, chart).s, (struct plot_font){0});

    if (g->point[g->asked].needed[g->aim].n == 0) {
        return false;
    }
    const double most = fmax(put_line(chart, g), g->today_nodes);
    const double step = plot_round_step(fmax(most / 6, 1));
    const struct frame f = {from - span / 10, to, step * ceil(most * 1.1 / step)};

    put_words(g, g->aim, chart);
    chart->left = CHART_MARGIN_PX + 36;
    chart->right = chart->width - CHART_MARGIN_PX - 10 - labels_px;
    chart->top += 14;
    plot_area(chart,
              chart->shape == PLOT_SLIDE ? plot_room_px(chart, AXIS_PX) : PAGE_PX,
              AXIS_PX);
    fprintf(
        chart->gp,
        "has_steps = %d\ny_max = %g\ny_step = %g\nx_min = %g\nx_max = %g\nx_step = %g\n"
        "today_y = %u\n",
        g->n_steps > 0, f.y_max, step, f.x_min, f.x_max,
        plot_round_step(fmax(span / (chart->shape == PLOT_PHONE ? 4 : 8), 1)),
        g->today_nodes);
    put_marks(chart, g, g->aim, f);
    put_labels(chart, g, f);
    return true;
}

int plot_capacity_draw(const struct ha_growth *growth, const char *dir,
                       struct sim_err *err)
{
    return plot_chart_draw(&(struct plot_chart){.name = "capacity"}, plot_capacity_fill,
                           growth, dir, err);
}
