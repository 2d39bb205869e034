/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The years between two losses of the quorum, for each row of the table. They differ by
 * factors of a hundred, so the scale is logarithmic, and a row has a dot instead of a
 * bar. A line shows its interval. A bound has no dot, but a dotted line that begins at
 * it and has no end.
 */
#include <math.h>

#include "models/advice/words/quorum_words.h"
#include "models/analysis/quorum_losses.h"
#include "plots/shown_designs.h"
#include "plots/slide_table.h"

#define HEADING_PX  34
#define MOST_ROW_PX 76
#define DOT_PX      14
#define OPEN_PX     36 /* beyond the end of the scale, for a bound */

struct scale {
    double left, right; /* in pixels */
    double least_years;
};

static double x_of(struct scale scale, double years)
{
    const double part =
        log(years / scale.least_years) / log(HA_MOST_QUORUM_YEARS / scale.least_years);

    return scale.left + fmin(part, 1) * (scale.right - scale.left);
}

static void put_mark(struct plot_chart *chart, struct scale scale,
                     const struct ha_table_row *r, double y)
{
    const unsigned color = r->is_recommended ? CHART_GOOD : CHART_QUIET;
    const struct sim_estimate e = r->row->losses.per_year;
    const double x = x_of(scale, r->quorum_years);
    const double from = x_of(scale, 1 / e.high);
    const double to = r->has_quorum_bound ? x : x_of(scale, 1 / e.low);

    plot_box_put(chart, (struct plot_box){from, y - 2, fdim(to, from), 4}, color,
                 "interval", r->name);
    if (r->has_quorum_bound) {
        plot_box_put(chart, (struct plot_box){x - 2, y - DOT_PX / 2.0, 4, DOT_PX},
                     color, "bound", r->name);
        for (int at = (int)x + 6; at < scale.right + OPEN_PX; at += 8) {
            plot_box_put(chart, (struct plot_box){at, y - 2, 4, 4}, color, "beyond",
                         r->name);
        }
    } else {
        plot_round_box_put(
            chart,
            (struct plot_box){x - DOT_PX / 2.0, y - DOT_PX / 2.0, DOT_PX, DOT_PX},
            color, "estimate", r->name);
    }
}

/* On a phone, the mark stands below the texts. The last row has the scale below it. */
static void put_row(struct plot_chart *chart, const struct plot_designs *designs,
                    struct scale scale, const struct ha_table_row *r, double height_px)
{
    const struct ha_summary *s = designs->decision->summary;
    const bool is_phone = chart->shape == PLOT_PHONE;
    const double edge = chart->margin + PLOT_PAD_PX;
    const double below_px = is_phone ? DOT_PX + 8 : 0;
    struct plot_cell name = {
        .font = {.size = height_px == MOST_ROW_PX ? chart->text_px : chart->small_px,
                 .is_bold = r->is_recommended},
        .note = plot_tag_words(designs, r),
        .note_color = r->is_recommended ? CHART_GOOD : CHART_QUIET};

    name.lines =
        plot_wrap(r->name, name.font,
                  is_phone ? chart->width / 2.0 : scale.left - edge - DOT_PX, 3);
    height_px = fmax(height_px, plot_cell_height_px(&name) + below_px + 2);

    const double y =
        plot_table_row(chart, height_px, r->is_recommended, r->name) - below_px / 2;

    plot_cell_put(chart, edge, y, &name);
    name.font.align = PLOT_RIGHT;
    plot_label(chart, chart->width - edge, y, name.font, ha_quorum_cell(r).s);
    for (int power = 3; pow(10, power) > scale.least_years / 2; power--) {
        const double x = x_of(scale, pow(10, power));
        const double line_px = is_phone ? below_px : height_px;

        plot_box_put(chart, (struct plot_box){x, chart->top - line_px, 1, line_px},
                     CHART_RULE, "grid", "");
        if (r == s->row + s->n - 1) {
            plot_label(
                chart, x, chart->top + 16,
                (struct plot_font){chart->small_px, CHART_QUIET, PLOT_CENTER, false},
                power == 3 ? "1,000" : plot_words("%g", pow(10, power)).s);
        }
    }
    if (r->quorum_years > 0) {
        put_mark(chart, scale, r, is_phone ? chart->top - below_px / 2 : y);
    }
}

bool plot_chart_quorum(const struct plot_designs *designs, struct plot_chart *chart)
{
    const struct ha_summary *s = designs->decision->summary;
    struct scale scale = chart->shape == PLOT_PHONE ? (struct scale){44, 330, 1}
                                                    : (struct scale){310, 730, 1};
    struct sim_arena arena;

    if (s->column[HA_COLUMN_QUORUM].rank == HA_RANK_ABSENT) {
        return false;
    }
    sim_arena_init(&arena);
    plot_title(chart, ha_quorum_title(&arena, s), ha_quorum_subtitle(&arena, s));
    sim_arena_clear(&arena);
    plot_foot(chart, "Lines are 95% confidence intervals. Outages that stop every "
                     "design, such as a region's, are left out.");
    for (const struct ha_table_row *r = s->row; r < s->row + s->n; r++) {
        while (r->row->losses.per_year.high * scale.least_years > 1) {
            scale.least_years /= 10;
        }
    }
    plot_table_begin(chart);
    chart->top += HEADING_PX;
    plot_table_heading(chart, scale.left, PLOT_LEFT, chart->width,
                       "Years between two losses of the quorum");
    for (uint32_t i = 0; i < s->n; i++) {
        const double room_px = plot_room_px(chart, PLOT_AXIS_PX) / (s->n - i);

        put_row(chart, designs, scale, &s->row[i],
                chart->shape == PLOT_SLIDE ? fmin(room_px, MOST_ROW_PX) : 3 * DOT_PX);
    }
    chart->top += PLOT_AXIS_PX;
    plot_table_end(chart);
    chart->has_finding = true;
    return true;
}
