/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Cost against downtime. A line connects the designs worth their price: each has less
 * downtime than the cheaper ones, and the simulation shows it. The dots are averages,
 * and the SLO is about single years. So it has no line: the colour of a dot is its
 * verdict.
 *
 * Each name takes the nearest free place. If that is not beside its dot, a thin line
 * leads there.
 */
#include <math.h>

#include "models/claims/outage_claims.h"
#include "plots/levels.h"
#include "plots/shown_designs.h"

#define LEAST_USD    0.005
#define RADIUS_PX    7 /* of a dot */
#define MOST_NAME_PX 330
#define NAME_LINES   3  /* at most */
#define MOST_STEPS   20 /* lines above or below a dot */
#define TIC_PX       84
#define PAGE_PX      220 /* height of the area in a page */

struct dot {
    const struct ha_answer_row *row;
    struct plot_level level;
    double usd_month;
    bool is_front;
    double x, y;
    double top, bottom;                   /* of the dot with its interval */
    double name_left, name_right, name_y; /* all 0: it has no name yet */
    struct plot_lines name;
    enum plot_align align;
};

struct picture {
    uint32_t n;
    struct dot dot[PLOT_MOST_DESIGNS]; /* the cheapest first */
    double most_usd;
    struct plot_axis axis;
};

static bool is_before(const struct dot *a, const struct dot *b)
{
    return fabs(a->usd_month - b->usd_month) >= LEAST_USD
               ? a->usd_month < b->usd_month
               : a->row->design.downtime.own_s.value <
                     b->row->design.downtime.own_s.value;
}

/* Two alternatives share the noise of the current design in their savings, so their
 * totals may tell them apart where their savings do not. */
static bool is_better(const struct plot_designs *d, const struct ha_answer_row *row,
                      const struct ha_answer_row *other)
{
    const struct sim_estimate own_s = row->design.saved_s;
    const struct sim_estimate other_s = other->design.saved_s;

    if (other == d->answer->current) {
        return row != other && own_s.is_known && own_s.low > 0;
    }
    if (row == d->answer->current) {
        return other_s.is_known && other_s.high < 0;
    }
    return (own_s.is_known && other_s.is_known && own_s.low > other_s.high) ||
           row->design.downtime.own_s.high < other->design.downtime.own_s.low;
}

static void collect(const struct plot_designs *d, struct picture *p)
{
    struct plot_level level[PLOT_MOST_DESIGNS];
    const struct ha_answer_row *last = NULL;

    for (; p->n < d->n; p->n++) {
        const struct ha_answer_row *row = d->row[p->n];
        const struct dot dot = {.row = row,
                                .level = plot_level_of(row->design.downtime.printed_s),
                                .usd_month = ha_compared_usd(d->answer, row)};
        uint32_t at = p->n;

        for (; at > 0 && is_before(&dot, &p->dot[at - 1]); at--) {
            p->dot[at] = p->dot[at - 1];
        }
        level[p->n] = dot.level;
        p->dot[at] = dot;
    }
    for (struct dot *dot = p->dot; dot < p->dot + p->n; dot++) {
        dot->is_front = last == NULL || is_better(d, dot->row, last);
        last = dot->is_front ? dot->row : last;
        p->most_usd = fmax(1.08 * dot->usd_month, 1);
    }
    p->axis = plot_levels_axis(level, d->n, d->answer->question.year_s);
    p->axis.most_s *= p->axis.is_log ? 1 : 1.2; /* room for names */
    for (struct dot *dot = p->dot; dot < p->dot + p->n; dot++) {
        dot->level = plot_level_on(&p->axis, dot->level);
    }
}

/* ---- words ---- */

static unsigned color_of(const struct plot_designs *d, const struct dot *dot)
{
    static const unsigned color[] = {[HA_SLO_MET] = CHART_GOOD,
                                     [HA_SLO_MISSED] = CHART_BAD,
                                     [HA_SLO_OPEN] = CHART_QUIET};

    if (d->answer->question.slo.is_asked) {
        return color[dot->row->design.judgement.slo];
    }
    return dot->is_front ? CHART_GOOD : CHART_QUIET;
}

static void put_key(const struct plot_designs *d, const struct picture *p,
                    struct plot_chart *chart)
{
    static const unsigned color[] = {CHART_GOOD, CHART_BAD, CHART_QUIET};
    static const char *const words[2][3] = {
        {"beats all cheaper designs", "", "no better than a cheaper one"},
        {"SLO met", "SLO not met", "SLO borderline or undecided"}};

    for (uint32_t k = 0; k < 3; k++) {
        bool is_used = false;

        for (uint32_t i = 0; i < p->n; i++) {
            is_used |= color_of(d, &p->dot[i]) == color[k];
        }
        if (is_used) {
            plot_key(chart, color[k], words[d->answer->question.slo.is_asked][k]);
        }
    }
}

/* ---- names ---- */

static double half_height_px(const struct dot *dot)
{
    return dot->name.n * CHART_LINE_PX / 2.0;
}

/* Does the way from a dot to the height y cross the name of another dot? */
static bool crosses(const struct dot *dot, double y, double left, double right,
                    double name_y)
{
    return dot->x > left - RADIUS_PX && dot->x < right + RADIUS_PX &&
           name_y > fmin(dot->y, y) + 1 && name_y < fmax(dot->y, y) - 1;
}

static bool is_free(const struct picture *p, const struct plot_chart *chart,
                    const struct dot *dot, double left, double right, double y)
{
    const double half_px = half_height_px(dot);
    const struct dot *front = NULL; /* the line leaves it to the right */
    bool is_clear = left > chart->left && right < chart->width - 4 &&
                    y - half_px > chart->top - CHART_LINE_PX / 2.0 &&
                    y + half_px < chart->bottom;

    for (const struct dot *o = p->dot; o < p->dot + p->n; o++) {
        is_clear &= y + half_px <= o->top || y - half_px >= o->bottom ||
                    o->x <= left - RADIUS_PX || o->x >= right + RADIUS_PX;
        is_clear &= fabs(o->name_y - y) >= half_px + half_height_px(o) ||
                    o->name_right + 8 <= left || o->name_left - 8 >= right;
        if (o->name_y > 0) {
            is_clear &= !crosses(dot, y, o->name_left, o->name_right, o->name_y) &&
                        !crosses(o, o->name_y, left, right, y);
        }
        if (o->is_front && front != NULL) {
            is_clear &=
                fabs(front->y - y) >= half_px || o->x <= left || front->x >= right;
            is_clear &= o->x <= left || o->x >= right || y + half_px <= front->y ||
                        y - half_px >= o->y;
        }
        front = o->is_front ? o : front;
    }
    return is_clear;
}

static struct plot_font font_of(const struct plot_designs *d, const struct dot *dot)
{
    const bool is_bold = plot_answer_row(d, dot->row).is_bold;

    return (struct plot_font){.size = 13, .align = dot->align, .is_bold = is_bold};
}

/* Tries right and left of the dot, then lines above and below it. Returns false if no
 * place is free. */
static bool place_name(const struct picture *p, const struct plot_chart *chart,
                       struct dot *dot)
{
    static const enum plot_align aligns[] = {PLOT_LEFT, PLOT_RIGHT, PLOT_CENTER};
    const double width_px = dot->name.width_px;
    const double lefts[] = {dot->x + RADIUS_PX + 3, dot->x - RADIUS_PX - 3 - width_px,
                            dot->x - width_px / 2};

    for (int k = 3; k < 3 * 2 * MOST_STEPS; k++) {
        const int turn = k / 3; /* 1: beside the dot; 2: below; 3: above; ... */
        const int step = turn % 2 == 0 ? turn / 2 : -(turn / 2);
        const double left = lefts[k % 3];
        const double y = dot->y + step * (CHART_LINE_PX + 1.0);

        if (is_free(p, chart, dot, left, left + width_px, y)) {
            dot->name_left = left;
            dot->name_right = left + width_px;
            dot->name_y = y;
            dot->align = aligns[k % 3];
            return true;
        }
    }
    return false;
}

/* Lets dot `first` choose its place before the others. Returns the names placed. */
static uint32_t place_from(struct picture *p, const struct plot_chart *chart,
                           uint32_t first)
{
    uint32_t n_named = place_name(p, chart, &p->dot[first]);

    for (uint32_t i = 0; i < p->n; i++) {
        n_named += i != first && place_name(p, chart, &p->dot[i]);
    }
    return n_named;
}

static void put_name(const struct plot_designs *d, struct plot_chart *chart,
                     const struct dot *dot)
{
    const double x = dot->align == PLOT_LEFT    ? dot->name_left
                     : dot->align == PLOT_RIGHT ? dot->name_right
                                                : dot->x;

    if (dot->name_y > 0) {
        plot_label_lines(chart, x, dot->name_y, font_of(d, dot), &dot->name);
    }
}

static double height_of(const struct picture *p, const struct plot_chart *chart,
                        double value_s)
{
    return chart->bottom -
           (chart->bottom - chart->top) * plot_axis_part(&p->axis, value_s);
}

/* The advised design chooses first, unless another order names more dots. */
static void place_names(const struct plot_designs *d, struct picture *p,
                        struct plot_chart *chart)
{
    const double most_px = fmin(MOST_NAME_PX, 0.6 * (chart->right - chart->left));
    uint32_t advised = 0;

    for (uint32_t i = 0; i < p->n; i++) {
        struct dot *dot = &p->dot[i];
        const struct plot_row row = plot_answer_row(d, dot->row);

        dot->x =
            chart->left + (chart->right - chart->left) * dot->usd_month / p->most_usd;
        dot->y = height_of(p, chart, dot->level.value_s);
        dot->top = fmin(height_of(p, chart, dot->level.high_s), dot->y - RADIUS_PX);
        dot->bottom = fmax(height_of(p, chart, dot->level.low_s), dot->y + RADIUS_PX);
        dot->name = plot_wrap(plot_tagged_name(&row).s, font_of(d, dot), most_px,
                              NAME_LINES);
        advised = dot->row == d->answer->recommended ? i : advised;
    }
    const struct picture unnamed = *p;
    uint32_t most_named = place_from(p, chart, advised);

    for (uint32_t first = 0; first < p->n && most_named < p->n; first++) {
        struct picture other = unnamed;
        const uint32_t n_named = place_from(&other, chart, first);

        if (n_named > most_named) {
            most_named = n_named;
            *p = other;
        }
    }
    for (uint32_t i = 0; i < p->n; i++) {
        put_name(d, chart, &p->dot[i]);
    }
}

/* ---- the files ---- */

static void put_money_axis(const struct picture *p, struct plot_chart *chart)
{
    const double step =
        plot_round_step(p->most_usd * TIC_PX / (chart->right - chart->left));

    fprintf(chart->gp, "x_axis = 'set xrange [0:%.9g]; set xtics (\"$0\" 0",
            p->most_usd);
    for (int k = 1; k * step <= p->most_usd; k++) {
        fprintf(chart->gp, ", \"%s\" %.9g", ha_money(k * step).s, k * step);
    }
    fputs(")'\n", chart->gp);
}

static void put_data(const struct plot_designs *d, const struct picture *p,
                     struct plot_chart *chart)
{
    plot_block(
        chart, "dots",
        "usd_month downtime_s low_s high_s colour is_worth_its_price name verdict");
    for (const struct dot *dot = p->dot; dot < p->dot + p->n; dot++) {
        fprintf(chart->dat, "%.9g %.9g %.9g %.9g 0x%06X %d", dot->usd_month,
                dot->level.value_s, dot->level.low_s, dot->level.high_s,
                color_of(d, dot), dot->is_front);
        plot_row_fields(d, dot->row, chart->dat);
        fputc('\n', chart->dat);
        if (dot->name_y > 0 && fabs(dot->name_y - dot->y) > half_height_px(dot)) {
            const double edge_px = half_height_px(dot) - CHART_LINE_PX / 2.0 + 6;

            fprintf(chart->gp,
                    "set arrow from screen %.4f, %.4f to screen %.4f, %.4f nohead back "
                    "linewidth 0.7 linecolor rgb '#8B949E'\n",
                    dot->x / chart->width, 1 - dot->y / chart->height,
                    fmin(fmax(dot->x, dot->name_left - 2), dot->name_right + 2) /
                        chart->width,
                    1 - (dot->name_y + (dot->name_y > dot->y ? -edge_px : edge_px)) /
                            chart->height);
        }
    }
    plot_block(chart, "front", "usd_month downtime_s");
    for (const struct dot *dot = p->dot; dot < p->dot + p->n; dot++) {
        if (dot->is_front) {
            fprintf(chart->dat, "%.9g %.9g\n", dot->usd_month, dot->level.value_s);
        }
    }
}

bool plot_chart_pareto(const struct plot_designs *d, struct plot_chart *chart)
{
    const struct plot_font quiet = {
        .size = 13, .color = CHART_QUIET, .align = PLOT_RIGHT};
    struct picture p = {.n = 0};

    if (!d->answer->table.has_prices) {
        return false;
    }
    collect(d, &p);
    plot_headline(chart, "%s",
                  ha_say_chosen(d->arena, d->answer, ha_choose_pareto_title, HA_BRIEF));
    plot_designs_subline(d, chart, "Average downtime per year vs. cost.");
    put_key(d, &p, chart);
    chart->top += 14;
    chart->left = CHART_MARGIN_PX + 76;
    chart->right = chart->width - CHART_MARGIN_PX - 12;
    plot_area(chart,
              chart->shape == PLOT_SLIDE ? plot_room_px(chart, PLOT_TALL_AXIS_PX)
                                         : PAGE_PX,
              PLOT_TALL_AXIS_PX);
    plot_label(chart, chart->right, chart->bottom + 38, quiet,
               d->answer->table.clusters_differ ? "Cluster cost/mo" : "Cost/mo");
    place_names(d, &p, chart);
    put_money_axis(&p, chart);
    plot_axis_put(&p.axis, chart, 'y');
    put_data(d, &p, chart);
    return true;
}
