/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The downtime of the table's rows if failures are more frequent. Each row is a line,
 * with its name and its last figure at the right end. Rows that differ only by noise
 * share one line. A grey band shows the downtime that is common to all designs, which
 * the factor does not multiply.
 */
#include <math.h>

#include "models/claims/rate_claims.h"
#include "models/claims/rate_curves.h"
#include "models/wording/evidence_phrases.h"
#include "models/wording/rate_wording.h"
#include "plots/curve_axes.h"
#include "plots/shown_designs.h"

#define LAST        (HA_N_RATE_FACTORS - 1)
#define PAD_FRAC    0.07 /* of the axis, before the first factor and after the last */
#define LABEL_FRAC  0.32 /* of the chart's width */
#define GAP_PX      10
#define PAGE_PX     280
#define LABEL_LINES 4

/* The curves that are drawn, from the highest to the lowest at the last factor. */
struct lines {
    uint32_t n;
    uint32_t row[HA_MOST_RATE_CURVES];
    struct plot_scale scale;
};

/* Returns the last point that is known. The line ends there. */
static double last_s(const struct ha_rate_curves *c, uint32_t row)
{
    const struct sim_estimate *e = &c->curve[row].down_s[LAST];

    while (!e->is_known && e > c->curve[row].down_s) {
        e--;
    }
    return e->value;
}

/* An interval that is far longer than its point would flatten all lines, so the axis
 * cuts it off. */
static struct lines choose_lines(const struct ha_rate_curves *c)
{
    struct lines lines = {.n = 0};
    double least_s = HUGE_VAL;
    double most_s = 0;
    double top_s = 0;

    for (uint32_t i = 0; i < c->n; i++) {
        uint32_t at = lines.n;

        if (ha_rate_leader(c, i) != i) {
            continue;
        }
        for (; at > 0 && last_s(c, lines.row[at - 1]) < last_s(c, i); at--) {
            lines.row[at] = lines.row[at - 1];
        }
        lines.row[at] = i;
        lines.n++;
        for (const struct sim_estimate *e = c->curve[i].down_s;
             e <= &c->curve[i].down_s[LAST]; e++) {
            if (!e->is_known) {
                continue;
            }
            least_s = fmin(least_s, e->value);
            most_s = fmax(most_s, e->value);
            top_s = fmax(top_s, fmin(e->high, 1.5 * e->value));
        }
    }
    lines.scale = plot_time_scale(least_s, most_s, top_s);
    return lines;
}

static double x_of(const struct plot_chart *chart, int k)
{
    const double part = log(ha_rate_factor[k]) / log(ha_rate_factor[LAST]);

    return chart->left +
           (chart->right - chart->left) * (PAD_FRAC + part) / (1 + 2 * PAD_FRAC);
}

static unsigned color_of(const struct plot_designs *d, uint32_t row)
{
    if (row == d->answer->rates->recommended) {
        return CHART_GOOD;
    }
    return d->answer->row[row].is_current ? CHART_BAD_INK : CHART_QUIET;
}

static void put_axes(const struct plot_designs *d, struct plot_chart *chart,
                     const struct lines *lines)
{
    const struct plot_scale *scale = &lines->scale;
    const struct plot_font font = plot_small_font(chart, PLOT_CENTER);
    const double below_px =
        (chart->shape == PLOT_PHONE ? 2 : 1) * plot_line_px(font) + GAP_PX;

    chart->top += GAP_PX;
    chart->left = chart->margin + plot_tics_px(chart, scale);
    chart->right = (1 - LABEL_FRAC) * chart->width - chart->margin / 2;
    plot_area(chart,
              chart->shape == PLOT_SLIDE ? plot_room_px(chart, below_px + GAP_PX)
                                         : PAGE_PX,
              below_px);
    plot_tics_put(chart, scale);
    for (int k = 0; k < HA_N_RATE_FACTORS; k++) {
        const struct plot_lines text =
            plot_wrap(ha_rate_factor_words(d->arena, d->answer->rates, k), font,
                      0.38 * (chart->right - chart->left), 2);

        plot_label_lines(chart, x_of(chart, k), chart->bottom + (below_px + GAP_PX) / 2,
                         font, &text);
    }
    fprintf(chart->gp,
            "x_min = %.9g\nx_max = %.9g\ny_min = %.9g\ny_max = %.9g\nis_log_y = %d\n",
            pow(ha_rate_factor[LAST], -PAD_FRAC),
            pow(ha_rate_factor[LAST], 1 + PAD_FRAC), scale->least, scale->most,
            scale->is_log);
}

/* The band is left out if it has no room for the words that explain it. */
static void put_band(const struct plot_designs *d, struct plot_chart *chart,
                     const struct lines *lines)
{
    const double common_s = d->answer->common.down_s;
    const struct plot_font font = plot_small_font(chart, PLOT_CENTER);
    const double top = common_s > lines->scale.least
                           ? plot_scale_y(chart, &lines->scale, common_s)
                           : chart->bottom;
    const struct plot_lines text = plot_wrap(ha_common_phrase(d->arena, common_s), font,
                                             chart->right - chart->left - GAP_PX, 2);
    const bool has_room = chart->bottom - top >= text.n * plot_line_px(font) + GAP_PX;

    fprintf(chart->gp, "common = %.9g\n", has_room ? common_s : 0);
    if (has_room) {
        plot_label_lines(chart, (chart->left + chart->right) / 2,
                         (top + chart->bottom) / 2, font, &text);
    }
}

static const char *name_of(const struct plot_designs *d, uint32_t leader)
{
    const struct ha_closed_answer *a = d->answer;
    const struct ha_answer_row *row[HA_MOST_RATE_CURVES];
    uint32_t n = 0;

    for (uint32_t i = 0; i < a->rates->n; i++) {
        if (ha_rate_leader(a->rates, i) == leader) {
            row[n++] = &a->row[i];
        }
    }
    return ha_rate_curve_name(d->arena, a, &a->row[leader], row, n);
}

static void put_labels(const struct plot_designs *d, struct plot_chart *chart,
                       const struct lines *lines)
{
    const struct ha_rate_curves *c = d->answer->rates;
    const double x = chart->right + GAP_PX / 2.0;
    const double line_px = plot_line_px((struct plot_font){.size = chart->small_px});
    const double fit = (chart->bottom - chart->top) / lines->n / line_px;
    struct plot_lines text[HA_MOST_RATE_CURVES];
    struct plot_font font[HA_MOST_RATE_CURVES];
    double y[HA_MOST_RATE_CURVES];
    double gap_px = 0;

    for (uint32_t i = 0; i < lines->n; i++) {
        const uint32_t row = lines->row[i];
        const char *figure = ha_rate_point_words(d->arena, &c->curve[row], LAST);
        const char *role = plot_answer_row(d, &d->answer->row[row]).role;
        const struct plot_row label = {
            .name = plot_words("%.200s: %s", name_of(d, row), figure),
            .role = role != NULL ? sim_arena_printf(d->arena, "%s: %s", role, figure)
                                 : NULL};

        font[i] = (struct plot_font){chart->small_px, color_of(d, row), PLOT_LEFT,
                                     row == c->recommended};
        text[i] =
            plot_name_lines(chart, &label, font[i], chart->width - chart->margin - x,
                            (uint32_t)fmax(fmin(fit, LABEL_LINES), 1));
        y[i] = plot_scale_y(chart, &lines->scale, last_s(c, row));
        gap_px = fmax(gap_px, text[i].n * line_px + 2);
    }
    plot_spread(y, lines->n, gap_px, chart->top + gap_px / 4,
                chart->bottom - gap_px / 2);
    for (uint32_t i = 0; i < lines->n; i++) {
        plot_label_lines(chart, x, y[i], font[i], &text[i]);
    }
}

/* Each line is a block of the data, and they follow the grid. */
static void put_lines(const struct plot_designs *d, struct plot_chart *chart,
                      const struct lines *lines)
{
    const struct ha_rate_curves *c = d->answer->rates;

    for (uint32_t i = 0; i < lines->n; i++) {
        const uint32_t row = lines->row[i];

        plot_block(chart, plot_words("line%u", i + 1).s,
                   "factor downtime_s low_s high_s colour name");
        for (int k = 0; k < HA_N_RATE_FACTORS; k++) {
            const struct sim_estimate e = c->curve[row].down_s[k];

            if (!e.is_known) {
                continue;
            }
            fprintf(chart->dat, "%g %.9g %.9g %.9g 0x%06X", ha_rate_factor[k], e.value,
                    e.low, e.high, color_of(d, row));
            plot_field(chart->dat, d->answer->row[row].design.keys.row);
            fputc('\n', chart->dat);
        }
        if (row == c->recommended) {
            fprintf(chart->gp, "bold = %u\n", i + 1);
        }
    }
    fprintf(chart->gp, "lines = %u\n", lines->n);
}

bool plot_chart_rates(const struct plot_designs *d, struct plot_chart *chart)
{
    const struct ha_slide_parts slide = ha_rates_slide(d->arena, d->answer);

    if (slide.title.n == 0) {
        return false;
    }
    const struct lines lines = choose_lines(d->answer->rates);

    chart->has_finding = true;
    plot_claims_title(chart, &slide,
                      plot_words("Downtime per year if %s fail more often%s",
                                 ha_rate_parts_words(d->arena, d->answer->rates),
                                 lines.scale.is_log ? " (logarithmic scale)" : "")
                          .s);
    plot_foot(chart, ha_join(d->arena, ha_say_all(&slide.foot, HA_PLAIN),
                             "Points are simulated, with 95% confidence intervals."));
    put_axes(d, chart, &lines);
    put_band(d, chart, &lines);
    put_lines(d, chart, &lines);
    put_labels(d, chart, &lines);
    return true;
}
