/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Draws the Gantt chart.
 *
 * An election takes a second, a detection a minute, a repair hours. On a linear axis
 * the first two are invisible. So the axis is cut at every change of a state, and each
 * piece is as wide as the logarithm of its length. The order is kept, nothing vanishes,
 * and the ticks show the true times.
 *
 * Services and leaders come first. Then each zone has a group of rows: its own, those
 * of its pods, and those of its nodes that changed. A pod is listed where it was first;
 * when it moves to another zone, its bar says so.
 *
 * Gnuplot could draw the bars, but not fit texts into them. The SVG is small enough to
 * be written here, with one style element for both themes.
 */
#include "plots/gantt.h"

#include <gsl/gsl_sort.h>
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "models/text/estimate_text.h"
#include "models/text/printable.h"
#include "plots/layout.h"
#include "plots/svg.h"
#include "sim/memory.h"
#include "models/text/number_text.h"

#define RIGHT_PX   14
#define HEAD_PX    48 /* title and subtitle */
#define TOP_PX     26
#define ROW_PX     22
#define BAR_PX     16
#define GROUP_PX   8 /* between two groups */
#define BOTTOM_PX  54
#define CHAR_PX    6.3 /* of 11 px text */
#define TICK_PX    66  /* least distance of two ticks */
#define MOST_ROWS  48
#define LEAST_LOOP 6   /* spans of restarts that are drawn as one */
#define SHORT_S    0.5 /* lengths below are drawn about linearly */
#define MARGIN_S   2.0 /* drawn before and after the part: all was well */

/* LibreOffice applies the rules for dark pages on any page, unless they select by an
 * attribute. So the colours are attributes, as in svg.c. */
#define INK   "fill=\"#24292f\""
#define QUIET "fill=\"#5b6470\""

static const char style[] =
    "<style>\n"
    ".gantt text{" PLOT_ARIAL_WIDTH "}\n"
    "@media screen and (prefers-color-scheme:dark){\n"
    "[" INK "]{fill:#e6edf3}[" QUIET "]{fill:#8b949e}\n"
    "[fill=\"#fffffe\"]{fill:#0d1117}[stroke=\"#d0d7de\"]{stroke:#30363d}\n"
    "[fill=\"#c6def0\"]{fill:#1f4a68}[fill=\"#f3d58a\"]{fill:#6d5410}\n"
    "[fill-opacity=\".13\"]{fill-opacity:.25}}\n"
    "</style>\n";

/* The colours of bars, in the order of the key. None is in the palette of svg.c, whose
 * rules hold for the whole page of a report. */
enum look { WORKS, STARTING, FAILED, DOWN, N_LOOKS };
static const struct {
    const char *class, *fill, *word;
} looks[N_LOOKS] = {{"works", "#c6def0", "healthy"},
                    {"starting", "#f3d58a", "starting"},
                    {"failed", "#5b3a78", "failure"},
                    {"down", "#b34a01", "down"}};

struct drawing {
    FILE *out;
    const struct plot_gantt *g;
    uint32_t n_rows;
    const struct ha_lane *row[MOST_ROWS];
    size_t n_knots;
    double *knot_s; /* where the axis is cut, in order */
    double *knot_px;
    double from_s, to_s; /* what is drawn, with margins */
    int width;
    double names_px; /* width of the column of names */
    double top_px;   /* of the first row */
    double height;
};

/* ---- rows ---- */

static bool exists(const struct ha_lane *lane, double from_s, double to_s)
{
    for (size_t i = 0; i < lane->n_spans; i++) {
        if (lane->span[i].state != HA_LANE_ABSENT && lane->span[i].to_s > from_s &&
            lane->span[i].from_s < to_s) {
            return true;
        }
    }
    return false;
}

/* Is the node down with its whole zone? Then the row of the zone says so. */
static bool follows_zone(const struct ha_lane *lane)
{
    for (size_t i = 0; i < lane->n_spans; i++) {
        if (ha_span_follows_zone(&lane->span[i])) {
            return true;
        }
    }
    return false;
}

/* Leaders, members and replicas are always shown; of the others, only what changed. */
static bool is_shown(const struct plot_gantt *g, const struct ha_lane *lane)
{
    const bool is_focus =
        lane->layer == HA_LAYER_SERVICE &&
        strcmp(lane->name, g->trace->target->model->service[g->service]) == 0;
    const bool is_core = lane->layer == HA_LAYER_ELECTION ||
                         lane->layer == HA_LAYER_ETCD ||
                         lane->layer == HA_LAYER_CONTROL_PLANE || is_focus;

    return exists(lane, g->from_s, g->to_s) &&
           (is_core || ha_lane_is_news(lane, g->from_s, g->to_s)) &&
           !(lane->layer == HA_LAYER_NODE && follows_zone(lane));
}

/* Do two services have equal states? Reads and writes mostly do: one row is enough. */
static bool is_equal(const struct ha_lane *a, const struct ha_lane *b)
{
    bool same = a->layer == HA_LAYER_SERVICE && b->layer == HA_LAYER_SERVICE &&
                a->n_spans == b->n_spans;

    for (size_t i = 0; same && i < a->n_spans; i++) {
        same = a->span[i].from_s == b->span[i].from_s;
    }
    return same;
}

/* The zone in which a lane begins, or NULL. */
static const char *zone_of(const struct plot_gantt *g, const struct ha_lane *lane)
{
    for (size_t i = 0; i < lane->n_spans; i++) {
        if (lane->span[i].zone != NULL && lane->span[i].to_s > g->from_s - MARGIN_S) {
            return lane->span[i].zone;
        }
    }
    return NULL;
}

/* Adds the lanes of a zone, or with NULL those of none. */
static void add_rows(struct drawing *d, const char *zone)
{
    const struct ha_lanes *lanes = d->g->trace->lanes;

    for (uint32_t i = 0; i < lanes->n && d->n_rows < MOST_ROWS; i++) {
        const struct ha_lane *lane = &lanes->lane[i];

        if (lane->layer != HA_LAYER_ZONE && zone_of(d->g, lane) == zone &&
            is_shown(d->g, lane) &&
            (d->n_rows == 0 || !is_equal(lane, d->row[d->n_rows - 1]))) {
            d->row[d->n_rows++] = lane;
        }
    }
}

static void choose_rows(struct drawing *d)
{
    const struct ha_lanes *lanes = d->g->trace->lanes;

    add_rows(d, NULL);
    for (uint32_t i = 0; i < lanes->n && d->n_rows < MOST_ROWS; i++) {
        const struct ha_lane *zone = &lanes->lane[i];
        const uint32_t first = d->n_rows;

        if (zone->layer == HA_LAYER_ZONE) {
            d->row[d->n_rows++] = zone;
            add_rows(d, zone->name);
            d->n_rows -= d->n_rows == first + 1 && !is_shown(d->g, zone);
        }
    }
}

static bool begins_group(const struct drawing *d, uint32_t row)
{
    return d->row[row]->layer == HA_LAYER_ZONE ||
           (zone_of(d->g, d->row[row]) == NULL &&
            d->row[row]->layer != d->row[row - 1]->layer);
}

static double row_top(const struct drawing *d, uint32_t row)
{
    double y = d->top_px + row * ROW_PX;

    for (uint32_t i = 1; i <= row && i < d->n_rows; i++) {
        y += begins_group(d, i) ? GROUP_PX : 0;
    }
    return y;
}

/* ---- the axis ---- */

static size_t count_spans(const struct drawing *d)
{
    size_t n = 0;

    for (uint32_t r = 0; r < d->n_rows; r++) {
        n += d->row[r]->n_spans;
    }
    return n;
}

/* Cuts the axis at each change in a row. */
static void add_knots(struct drawing *d)
{
    for (uint32_t r = 0; r < d->n_rows; r++) {
        for (size_t i = 0; i < d->row[r]->n_spans; i++) {
            const double at_s = d->row[r]->span[i].from_s;

            if (at_s > d->from_s && at_s < d->to_s) {
                d->knot_s[d->n_knots++] = at_s;
            }
        }
    }
}

static void cut_axis(struct drawing *d)
{
    const size_t most = 2 + count_spans(d);
    double sum = 0;

    d->knot_s = sim_alloc(most, sizeof(double));
    d->knot_px = sim_alloc(most, sizeof(double));
    d->knot_s[d->n_knots++] = d->from_s;
    d->knot_s[d->n_knots++] = d->to_s;
    add_knots(d);
    gsl_sort(d->knot_s, 1, d->n_knots);
    for (size_t i = 1; i < d->n_knots; i++) {
        sum += log1p((d->knot_s[i] - d->knot_s[i - 1]) / SHORT_S);
        d->knot_px[i] = sum;
    }
    for (size_t i = 0; i < d->n_knots; i++) {
        d->knot_px[i] = d->names_px + d->knot_px[i] / fmax(sum, 1e-9) *
                                          (d->width - d->names_px - RIGHT_PX);
    }
}

static double x_of(const struct drawing *d, double time_s)
{
    size_t i = 1;

    if (time_s <= d->knot_s[0]) {
        return d->knot_px[0];
    }
    for (size_t last = d->n_knots - 1; i < last;) {
        const size_t middle = i + (last - i) / 2;

        if (d->knot_s[middle] < time_s) {
            i = middle + 1;
        } else {
            last = middle;
        }
    }
    const double length_s = d->knot_s[i] - d->knot_s[i - 1];
    const double part = length_s > 0 ? (time_s - d->knot_s[i - 1]) / length_s : 1;

    return d->knot_px[i - 1] + fmin(part, 1) * (d->knot_px[i] - d->knot_px[i - 1]);
}

/* ---- drawing ---- */

static void put_text(struct drawing *d, double x, double y, const char *attributes,
                     const char *text)
{
    fprintf(d->out, "<text x=\"%.1f\" y=\"%.1f\" %s>", x, y, attributes);
    ha_xml_text(d->out, text);
    fputs("</text>\n", d->out);
}

static void put_bar(struct drawing *d, enum look look, struct plot_box box)
{
    fprintf(d->out,
            "<rect class=\"%s\" x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.0f\" "
            "fill=\"%s\"/>\n",
            looks[look].class, box.x, box.y, box.width, box.height, looks[look].fill);
}

/* Pods differ in the end of their names. */
static struct ha_name without_middle(const char *name, int width)
{
    const size_t n = strlen(name);
    struct ha_name text;

    if (ha_text_width(name) <= width || n != (size_t)ha_text_width(name)) {
        return ha_short(name, width);
    }
    snprintf(text.s, sizeof(text.s), "%.*s…%s", width / 2 - 1, name,
             name + n - (size_t)(width - width / 2));
    return text;
}

/* Pods without the name of the design in front: "etcd-0". What is left of a control-
 * plane pod is its number: "API server 0". */
static struct ha_name short_name(const struct drawing *d, const char *name)
{
    const char *design =
        d->g->trace->target->has_design ? d->g->trace->target->design.name : "";
    const size_t n = strlen(design);
    struct ha_name text;

    if (d->g->trace->target->design.has_reading || strncmp(name, design, n) != 0 ||
        name[n] != '-') {
        return without_middle(name, 24);
    }
    name += n + 1;
    snprintf(text.s, sizeof(text.s), "%s%.200s",
             ha_has_only_digits(name) ? "API server " : "",
             ha_short(name, 24).s);
    return text;
}

static struct ha_name row_name(const struct drawing *d, uint32_t row)
{
    static const char *const before[HA_N_LAYERS] = {
        [HA_LAYER_ZONE] = "zone ", [HA_LAYER_NODE] = "node "};
    const struct ha_lane *lane = d->row[row];
    struct ha_name text;

    snprintf(text.s, sizeof(text.s), "%s%.200s",
             before[lane->layer] != NULL ? before[lane->layer] : "",
             short_name(d, lane->name).s);
    return text;
}

static double width_of_names(const struct drawing *d)
{
    double width = 0;

    for (uint32_t r = 0; r < d->n_rows; r++) {
        const struct plot_font font = {.size = 11,
                                       .is_bold = d->row[r]->layer == HA_LAYER_ZONE};

        width = fmax(width, plot_text_px(row_name(d, r).s, font));
    }
    return width + 16;
}

static void put_span(struct drawing *d, uint32_t row, const struct ha_span *s)
{
    static const enum look look_of[] = {
        [HA_LANE_WORKS] = WORKS, [HA_LANE_STARTING] = STARTING, [HA_LANE_DOWN] = DOWN};
    const double left = x_of(d, s->from_s);
    const double width = fmax(x_of(d, s->to_s) - left, 1.5);
    const double y = row_top(d, row);
    const bool is_cause = s->state == HA_LANE_DOWN && d->g->trace->lanes->has_design &&
                          d->row[row]->layer >= HA_LAYER_COMMON;
    const bool has_moved = s->state == HA_LANE_WORKS &&
                           s->zone != zone_of(d->g, d->row[row]) && s->zone != NULL;
    const struct ha_name label = has_moved
                                     ? plot_words("in zone %s", ha_short(s->zone, 24).s)
                                     : short_name(d, s->label);

    if (s->state == HA_LANE_ABSENT) {
        return;
    }
    put_bar(d, is_cause ? FAILED : look_of[s->state],
            (struct plot_box){left, y, width, BAR_PX});
    if (label.s[0] != '\0' && ha_text_width(label.s) * CHAR_PX + 6 < width) {
        put_text(d, left + 4, y + 12, s->state == HA_LANE_DOWN ? "fill=\"#fff\"" : INK,
                 label.s);
    }
}

/* Returns the number of spans from `first` on in which a pod starts and fails in
 * turn. */
static size_t count_loop(const struct ha_lane *lane, size_t first)
{
    size_t end = first;

    while (end < lane->n_spans && lane->layer > HA_LAYER_ELECTION &&
           lane->layer < HA_LAYER_COMMON &&
           lane->span[end].state ==
               ((end - first) % 2 == 0 ? HA_LANE_STARTING : HA_LANE_DOWN)) {
        end++;
    }
    return (end - first) / 2 * 2;
}

static void put_rows(struct drawing *d)
{
    for (uint32_t r = 0; r < d->n_rows; r++) {
        put_text(d, d->names_px - 8, row_top(d, r) + 12,
                 d->row[r]->layer == HA_LAYER_ZONE
                     ? INK " font-weight=\"bold\" text-anchor=\"end\""
                     : INK " text-anchor=\"end\"",
                 row_name(d, r).s);
        for (size_t i = 0; i < d->row[r]->n_spans; i++) {
            const size_t n = count_loop(d->row[r], i);
            const struct ha_name loop = plot_words("restarts %zu times", n / 2);
            struct ha_span s = d->row[r]->span[i];

            if (n >= LEAST_LOOP) {
                i += n - 1;
                s = (struct ha_span){s.from_s, d->row[r]->span[i].to_s, HA_LANE_DOWN,
                                     loop.s, s.zone};
            }
            if (s.to_s > d->from_s && s.from_s < d->to_s) {
                put_span(d, r, &s);
            }
        }
    }
}

/* Shades the outages behind all rows, with their lengths above. */
static void put_outages(struct drawing *d)
{
    const struct ha_trace *t = d->g->trace;
    const double bottom = row_top(d, d->n_rows - 1) + ROW_PX;
    double free_px = 0; /* labels end here */

    for (size_t i = 0; i < t->n_outages; i++) {
        const struct ha_trace_outage *o = &t->outage[i];

        if (o->service != d->g->service || o->ended_s <= d->g->from_s ||
            o->began_s >= d->g->to_s) {
            continue;
        }
        const double left = x_of(d, o->began_s);
        const double right = fmax(x_of(d, o->ended_s), left + 2);

        fprintf(d->out,
                "<rect class=\"shade\" x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" "
                "height=\"%.1f\" fill=\"#d55e00\" fill-opacity=\".13\"/>\n",
                left, d->top_px - 6, right - left, bottom - d->top_px + 6);
        if (left >= free_px && isfinite(o->ended_s)) {
            const struct ha_text length = ha_about(o->ended_s - o->began_s, 3);

            put_text(d, left, d->top_px - 10, INK, length.s);
            free_px = left + ha_text_width(length.s) * CHAR_PX + 8;
        }
    }
}

static struct ha_text clock_of(double seconds)
{
    const uint64_t s = (uint64_t)fmax(floor(seconds + 1e-6), 0);
    struct ha_text text;

    snprintf(text.s, sizeof(text.s), "+%" PRIu64 ":%02" PRIu64 ":%02" PRIu64, s / 3600,
             s / 60 % 60, s % 60);
    return text;
}

static void put_axis(struct drawing *d)
{
    const double bottom = row_top(d, d->n_rows - 1) + ROW_PX;
    double last_px = -TICK_PX;

    for (size_t i = 0; i < d->n_knots; i++) {
        const double x = d->knot_px[i];

        if (d->knot_s[i] < d->g->from_s || x - last_px < TICK_PX ||
            x > d->width - RIGHT_PX - TICK_PX / 2.0) {
            continue;
        }
        fprintf(d->out,
                "<line x1=\"%.1f\" x2=\"%.1f\" y1=\"%.1f\" y2=\"%.1f\" "
                "stroke=\"#d0d7de\"/>\n",
                x, x, d->top_px - 6, bottom + 4);
        put_text(d, x, bottom + 16, QUIET " text-anchor=\"middle\"",
                 clock_of(d->knot_s[i] - d->g->from_s).s);
        last_px = x;
    }
}

static void put_key(struct drawing *d)
{
    double x = d->names_px;
    const double y = d->height - 14;

    for (enum look i = 0; i < N_LOOKS; i++) {
        put_bar(d, i, (struct plot_box){x, y - 10, 12, 12});
        put_text(d, x + 17, y, QUIET, looks[i].word);
        x += 17 + (double)strlen(looks[i].word) * CHAR_PX + 18;
    }
    put_text(d, x, y, QUIET,
             "shaded: outage. Quiet periods are compressed; ticks show actual times.");
}

void plot_gantt_write(FILE *out, const struct plot_gantt *g)
{
    struct drawing d = {.out = out,
                        .g = g,
                        .from_s = g->from_s - MARGIN_S,
                        .to_s = g->to_s + MARGIN_S,
                        .width = CHART_WIDTH};

    choose_rows(&d);
    d.names_px = width_of_names(&d);
    d.top_px = TOP_PX + HEAD_PX;
    cut_axis(&d);
    d.height = row_top(&d, d.n_rows - 1) + ROW_PX + BOTTOM_PX;
    fprintf(out,
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"gantt\" role=\"img\" "
            "font-family=\"Arial, Helvetica, sans-serif\" font-size=\"11\" "
            "viewBox=\"0 0 %d %.0f\">\n<desc>",
            d.width, d.height);
    ha_xml_text(out, g->title);
    fprintf(out, "</desc>\n%s", style);
    fputs("<rect width=\"100%\" height=\"100%\" fill=\"#fffffe\"/>\n", out);
    put_text(&d, 14, 24, INK " font-size=\"16\" font-weight=\"bold\"", g->title);
    put_text(&d, 14, 43, QUIET,
             plot_wrap(g->subtitle, (struct plot_font){.size = 11}, d.width - 28, 1)
                 .line[0]
                 .s);
    put_axis(&d);
    put_outages(&d);
    put_rows(&d);
    put_key(&d);
    fputs("</svg>\n", out);
    sim_free(d.knot_s);
    sim_free(d.knot_px);
}
