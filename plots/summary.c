/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The decision on one slide, to be read in ten seconds: the recommendation as its
 * title, one sentence with the reason, a row for each design, and a few facts. All
 * texts are those of the first screen (decision.h), without flags and lines of files. 
 *
 * No design that the user has compared is ever left out, and no fact that the decision
 * depends on. If they do not fit, the slide grows taller.
 *
 * In the report the page has the title and the facts, and the chart only the rows. On
 * a phone the columns of a row stand below its bar.
 */
#include <math.h>
#include <string.h>

#include "models/advice/words/decision_facts.h"
#include "plots/shown_designs.h"
#include "plots/slide_table.h"

#define EDGE_PX       CHART_MARGIN_PX
#define PAD_PX        10  /* inside a row, and between its parts */
#define HEAD_PX       58  /* the titles of the columns */
#define KEY_GAP_PX    8   /* between the rows and their key */
#define LABEL_PX      116 /* of a fact */
#define LEAST_BAR_PX  50
#define MOST_BAR_PX   210
#define MOST_NAME_PX  280
#define LEAST_ROW_PX  24
#define FOLDED_ROW_PX (2 * CHART_LINE_PX + 4)
#define USUAL_ROW_PX  42 /* in a page */
#define MOST_ROW_PX   64
#define PHONE_LINE_PX 20
#define WRAPPED_PX    180 /* A longer name wraps before a column gives way. */
#define USUAL_FACTS   6   /* more cannot be read at a glance */
#define RULE          0xD0D7DEU

static const struct plot_font head_font = {.size = 12, .color = CHART_QUIET};
static const struct plot_font small_print = {.size = 11, .color = CHART_QUIET};

struct table {
    struct plot_chart *chart;
    const struct ha_summary *s;
    struct ha_table_layout layout;
    uint32_t n_columns;
    double name_px, bar_px, time_px, column_px[HA_N_COLUMNS];
    double least_row_px; /* more if a name takes two lines */
    double longest_s;    /* of the bars */
};

/* ---- the parts of a row ---- */

static bool is_marked(const struct ha_summary *s, const struct ha_table_row *r)
{
    return s->n > 1 && r == s->marked;
}

/* What stands below a name. "Until then" marks the design to run until a step by hand
 * is done. */
static const char *tag_of(const struct ha_summary *s, const struct ha_table_row *r)
{
    if (is_marked(s, r)) {
        return r->is_current ? "current, recommended" : "recommended";
    }
    if (r->is_recommended && s->n > 1) {
        return r->is_current ? "current, until then" : "until then";
    }
    return r->is_current ? "current" : "";
}

static double drawn_s(const struct ha_table_row *r)
{
    const struct sim_estimate e = r->row->downtime_s;

    if (!e.is_known || r->row->is_unreliable) {
        return 0;
    }
    return fmax(r->is_bound ? e.high : e.value, 0);
}

static void put_band(const struct table *t, const struct ha_table_row *r, double y,
                     double height)
{
    const struct plot_box box = {EDGE_PX, y, t->chart->width - 2 * EDGE_PX, height};

    if (is_marked(t->s, r)) {
        plot_box_put(t->chart, box, CHART_PALE_GOOD, "recommended", r->name);
    }
    plot_box_put(t->chart, (struct plot_box){box.x, y, box.width, 1}, RULE, "rule", "");
}

/* The tag has a line of its own if there is room; else it follows the name. */
static void put_name(const struct table *t, const struct ha_table_row *r, double y,
                     double height)
{
    const uint32_t most = (uint32_t)fmax((height - 4) / CHART_LINE_PX, 1);
    const struct plot_font font = plot_fit(
        r->name, (struct plot_font){.is_bold = is_marked(t->s, r)}, t->name_px, most);
    const struct plot_font tag_font = {
        .size = 12, .color = font.is_bold ? CHART_GOOD : CHART_QUIET};
    const char *tag = tag_of(t->s, r);
    struct plot_lines name = plot_wrap(r->name, font, t->name_px, most);

    if (*tag != '\0' && name.n < most) {
        y -= CHART_LINE_PX / 2.0;
        plot_label(t->chart, EDGE_PX + PAD_PX, y + (name.n + 1) * CHART_LINE_PX / 2.0,
                   tag_font, tag);
    } else if (r->is_current) { /* the band marks the recommended row */
        name = plot_wrap(plot_words("%.200s (current)", r->name).s, font, t->name_px,
                         most);
    }
    plot_label_lines(t->chart, EDGE_PX + PAD_PX, y, font, &name);
}

static void put_bar(const struct table *t, const struct ha_table_row *r, double x,
                    double y, double height)
{
    const double px_per_s = t->longest_s > 0 ? t->bar_px / t->longest_s : 0;
    const double all_px = drawn_s(r) * px_per_s;

    plot_box_put(t->chart, (struct plot_box){x, y - height / 2, all_px, height},
                 r->is_bound ? RULE : CHART_GOOD, "downtime", r->name);
    plot_label(t->chart, x + all_px + 6, y,
               (struct plot_font){.is_bold = is_marked(t->s, r)}, r->downtime);
}

static const char *heading_of(const struct table *t, enum ha_column_kind k)
{
    return t->s->column[k].heading.text[t->layout.form[k]];
}

/* The key explains the star on a cost that has no space for the word "licence". */
static bool has_star(const struct table *t, const struct ha_table_row *r)
{
    return r->row->licensed != NULL && t->layout.form[HA_COLUMN_COST] == HA_FORM_SHORT;
}

/* A fault is also marked by a box, for grey print and colour-blind readers. */
static void put_cell(const struct table *t, const struct ha_table_row *r,
                     enum ha_column_kind k, double x, double y)
{
    static const unsigned ink[] = {[HA_TONE_PLAIN] = CHART_INK,
                                   [HA_TONE_FINE] = CHART_GOOD_INK,
                                   [HA_TONE_FAULT] = CHART_BAD_INK};
    const bool is_fault = r->cell[k].tone == HA_TONE_FAULT;
    const struct plot_font font = {.color = ink[r->cell[k].tone],
                                   .align = PLOT_CENTER,
                                   .is_bold = is_fault || is_marked(t->s, r)};
    const struct ha_name text =
        plot_words("%s%s", r->cell[k].text[t->layout.form[k]],
                   k == HA_COLUMN_COST && has_star(t, r) ? "*" : "");
    const double width = plot_text_px(text.s, font) + 6;

    if (is_fault) {
        plot_box_put(t->chart, (struct plot_box){x - width / 2, y - 9, width, 19},
                     CHART_PALE_BAD, "fault", heading_of(t, k));
    }
    plot_label(t->chart, x, y, font, text.s);
}

/* ---- the table ---- */

static double column_px(const struct table *t, enum ha_column_kind k,
                        enum ha_cell_form form)
{
    if (k == HA_COLUMN_DOWNTIME) {
        return PAD_PX + LEAST_BAR_PX + t->time_px;
    }
    double px =
        plot_wrap(t->s->column[k].heading.text[form], head_font, 80, 3).width_px;

    for (const struct ha_table_row *r = t->s->row; r < t->s->row + t->s->n; r++) {
        px = fmax(px, plot_text_px(r->cell[k].text[form],
                                   (struct plot_font){.is_bold = true}));
    }
    return px + PAD_PX;
}

/* The bars get the width that the columns leave. If there is none, the names wrap. */
static void share_width(struct table *t)
{
    const double all_px = CHART_WIDTH - 2 * EDGE_PX - 2 * PAD_PX;
    struct ha_table_space space = {.usual = all_px - t->name_px,
                                   .most = all_px - fmin(t->name_px, WRAPPED_PX)};
    double spare_px = space.usual;

    for (enum ha_column_kind k = 0; k < HA_N_COLUMNS; k++) {
        if (t->s->column[k].rank > HA_RANK_ABSENT) {
            space.width[k][HA_FORM_SHORT] = column_px(t, k, HA_FORM_SHORT);
            space.width[k][HA_FORM_LONG] = column_px(t, k, HA_FORM_LONG);
        }
    }
    t->layout = ha_fit_table(t->s, &space);
    for (enum ha_column_kind k = 0; k < HA_N_COLUMNS; k++) {
        t->column_px[k] = space.width[k][t->layout.form[k]];
        t->n_columns += t->layout.form[k] != HA_FORM_NONE;
        spare_px -= t->column_px[k];
    }
    const double more_px = fmin(fmax(spare_px, 0), MOST_BAR_PX - LEAST_BAR_PX);

    t->name_px += fmin(spare_px, 0);
    t->bar_px = LEAST_BAR_PX + more_px;
    t->column_px[HA_COLUMN_DOWNTIME] += more_px;
    for (enum ha_column_kind k = 0; k < HA_N_COLUMNS; k++) {
        t->column_px[k] += fdim(spare_px, more_px) / t->n_columns;
    }
}

/* `x` is the column's left edge, and `top` is the top of the first row. */
static void put_column(const struct table *t, enum ha_column_kind k, double x,
                       double top, double row_px)
{
    const bool has_bars = k == HA_COLUMN_DOWNTIME;
    const struct plot_font font = {.size = head_font.size,
                                   .color = head_font.color,
                                   .align = has_bars ? PLOT_LEFT : PLOT_CENTER};
    const struct plot_lines title =
        plot_wrap(heading_of(t, k), font, has_bars ? t->column_px[k] - PAD_PX : 80, 3);

    x += has_bars ? PAD_PX : t->column_px[k] / 2;
    plot_label_lines(t->chart, x, top - 4 - 7.5 * title.n, font, &title);
    for (uint32_t i = 0; i < t->s->n; i++) {
        const double y = top + (i + 0.5) * row_px;

        if (has_bars) {
            put_bar(t, &t->s->row[i], x, y, fmin(0.55 * row_px, 24));
        } else {
            put_cell(t, &t->s->row[i], k, x, y);
        }
    }
}

static void put_wide(struct table *t, double row_px)
{
    const double top = t->chart->top + HEAD_PX;
    double x = EDGE_PX + PAD_PX + t->name_px;

    plot_label(t->chart, EDGE_PX + PAD_PX, top - 11.5, head_font, "Design");
    for (uint32_t i = 0; i < t->s->n; i++) {
        put_band(t, &t->s->row[i], top + i * row_px, row_px);
        put_name(t, &t->s->row[i], top + (i + 0.5) * row_px, row_px);
    }
    for (enum ha_column_kind k = 0; k < HA_N_COLUMNS; k++) {
        if (t->layout.form[k] != HA_FORM_NONE) {
            put_column(t, k, x, top, row_px);
            x += t->column_px[k];
        }
    }
    t->chart->top = top + t->s->n * row_px;
}

/* The layout for a phone. */
static void put_narrow(struct table *t)
{
    const double name_px = 2 * CHART_LINE_PX + 8;
    const double row_px = name_px + (t->n_columns + 1) * PHONE_LINE_PX + PAD_PX;
    const struct plot_font font = {.size = 13, .color = CHART_QUIET};
    const double x = EDGE_PX + PAD_PX;

    t->name_px = CHART_PHONE_WIDTH - 2 * x;
    t->bar_px = t->name_px - t->time_px;
    for (uint32_t i = 0; i < t->s->n; i++, t->chart->top += row_px) {
        double y = t->chart->top + name_px + PHONE_LINE_PX / 2.0;

        put_band(t, &t->s->row[i], t->chart->top, row_px);
        put_name(t, &t->s->row[i], t->chart->top + name_px / 2, name_px);
        plot_label(t->chart, x, y, font, heading_of(t, HA_COLUMN_DOWNTIME));
        put_bar(t, &t->s->row[i], x, y += PHONE_LINE_PX, 14);
        for (enum ha_column_kind k = 0; k < HA_N_COLUMNS; k++) {
            const char *text = t->s->row[i].cell[k].text[t->layout.form[k]];

            if (text == NULL || k == HA_COLUMN_DOWNTIME) {
                continue;
            }
            const double cell_px =
                plot_text_px(text, (struct plot_font){.is_bold = true});

            y += PHONE_LINE_PX;
            plot_label(t->chart, x, y,
                       plot_fit(heading_of(t, k), font, t->name_px - cell_px, 1),
                       heading_of(t, k));
            put_cell(t, &t->s->row[i], k,
                     CHART_PHONE_WIDTH - EDGE_PX - fmax(cell_px / 2 + 3, 76), y);
        }
    }
}

/* The key may take more than one line. */
static void put_key(const struct table *t, struct plot_chart *chart)
{
    bool has_licence = false;
    bool has_pause = false;

    for (const struct ha_table_row *r = t->s->row; r < t->s->row + t->s->n; r++) {
        has_licence |= has_star(t, r);
    }
    for (enum ha_outcome_kind k = 0; k < HA_N_OUTCOMES; k++) {
        has_pause |= t->layout.form[HA_COLUMN_OUTCOME + (unsigned)k] != HA_FORM_NONE &&
                     ha_outcome_rows[k].service != HA_NO_PAUSE;
    }
    chart->top += KEY_GAP_PX;
    if (has_pause) {
        plot_key(chart, 0, "Pauses are for a failure of the worst node.");
    }
    if (has_licence) {
        plot_key(chart, 0, "* excludes the vCluster licence");
    }
}

static double key_px(const struct table *t)
{
    struct plot_chart trial = *t->chart;

    trial.labels = NULL;
    put_key(t, &trial);
    return trial.top - t->chart->top;
}

static void end_table(const struct table *t)
{
    plot_box_put(
        t->chart,
        (struct plot_box){EDGE_PX, t->chart->top, t->chart->width - 2 * EDGE_PX, 1},
        RULE, "rule", "");
    put_key(t, t->chart);
}

/* Finds the widths of names and times, and the scale of the bars. */
static void measure(struct table *t)
{
    const struct plot_font bold = {.is_bold = true};

    for (const struct ha_table_row *r = t->s->row; r < t->s->row + t->s->n; r++) {
        double name_px = plot_text_px(r->name, bold);

        if (r->is_current) {
            name_px += plot_text_px(" (current)", head_font);
        }
        t->name_px = fmin(
            fmax(fmax(t->name_px, name_px), plot_text_px(tag_of(t->s, r), head_font)),
            MOST_NAME_PX);
        t->time_px = fmax(t->time_px, plot_text_px(r->downtime, bold) + PAD_PX);
        t->longest_s = fmax(t->longest_s, drawn_s(r));
    }
    share_width(t);
    t->least_row_px = LEAST_ROW_PX;
    for (const struct ha_table_row *r = t->s->row; r < t->s->row + t->s->n; r++) {
        const struct ha_name name =
            plot_words("%.200s%s", r->name, r->is_current ? " (current)" : "");
        const struct plot_font font = {.is_bold = is_marked(t->s, r)};

        t->least_row_px =
            fmax(t->least_row_px,
                 plot_wrap(name.s, font, t->name_px, 3).n * CHART_LINE_PX + 4);
    }
}

/* ---- around the table ---- */

/* Returns the height of a text under its label. Without a chart it only measures. */
static double put_fact(struct plot_chart *chart, double y, const char *name,
                       struct ha_fact fact, struct plot_font font)
{
    const struct plot_font label = {
        font.size, fact.label == HA_LABEL_WARNING ? CHART_BAD_INK : font.color,
        PLOT_LEFT, true};
    const double label_px = fmax(LABEL_PX, plot_text_px(name, label) + 4);
    const struct plot_lines lines =
        plot_wrap(fact.plain != NULL ? fact.plain : "", font,
                  CHART_WIDTH - 2 * EDGE_PX - label_px, PLOT_MOST_LINES);
    const double line_px = ceil(1.2 * font.size);

    if (chart != NULL && lines.n > 0) {
        plot_label(chart, EDGE_PX, y + line_px / 2, label, name);
        plot_label_lines(chart, EDGE_PX + label_px, y + lines.n * line_px / 2, font,
                         &lines);
    }
    return lines.n > 0 ? lines.n * line_px + 3 : 0;
}

static double put_facts(struct plot_chart *chart, double y,
                        const struct ha_facts *facts, struct plot_font font)
{
    double px = 0;

    for (uint32_t i = 0; i < facts->n; i++) {
        px += put_fact(chart, y + px, ha_fact_label(facts, i), facts->fact[i], font);
    }
    return px;
}

static void put_titles(struct plot_chart *chart, const char *title,
                       const char *subtitle)
{
    struct plot_font font = {.size = 28, .is_bold = true};

    while (font.size > 20 &&
           plot_text_px(title, font) >
               (font.size > 23 ? 1 : 1.8) * (CHART_WIDTH - 2 * EDGE_PX)) {
        font.size--;
    }
    chart->top += 4;
    plot_paragraph(chart, font, title, 3);
    plot_paragraph(chart, (struct plot_font){.size = 15, .color = CHART_QUIET},
                   subtitle, 3);
}

/* Shares the height of a slide. The facts that are needed may squeeze the rows; the
 * others get only what is spare. */
static void put_slide(struct table *t, struct ha_facts facts)
{
    struct plot_font font = {.size = 13};
    struct plot_chart *chart = t->chart;
    double rows_px = plot_room_px(chart, HEAD_PX + key_px(t) + PAD_PX + 4);

    while (font.size > small_print.size &&
           rows_px - put_facts(NULL, 0, &facts, font) < t->s->n * t->least_row_px) {
        font.size--;
    }
    rows_px -= put_facts(NULL, 0, &facts, font);

    const double lacks_px = fmax(ceil(t->s->n * t->least_row_px - rows_px), 0);

    chart->height = CHART_HEIGHT + (int)lacks_px;
    rows_px += lacks_px;

    const double row_px = fmin(rows_px / t->s->n, MOST_ROW_PX);
    const double spare_px = rows_px - row_px * t->s->n;

    chart->top += spare_px / 4;
    put_wide(t, row_px);
    end_table(t);
    chart->top += PAD_PX + spare_px / 4;
    put_facts(chart, chart->top, &facts, font);
}

/* Returns the decision without the designs that nines has proposed and passed over. */
static struct ha_summary without_proposals(const struct ha_summary *all,
                                           struct sim_arena *arena)
{
    struct ha_summary few = *all;
    struct ha_table_row *row = sim_arena_calloc(arena, all->n, sizeof(*row));

    few.row = row;
    few.n = 0;
    for (const struct ha_table_row *r = all->row; r < all->row + all->n; r++) {
        if (r == all->marked) {
            few.marked = &row[few.n];
        }
        if (!plot_is_passed_over(all, r)) {
            row[few.n++] = *r;
        }
    }
    return few;
}

bool plot_chart_summary(const struct plot_designs *designs, struct plot_chart *chart)
{
    const struct ha_decision *d = designs->decision;
    const struct ha_summary *s = d->summary;
    const struct plot_lead *lead = designs->lead;
    struct sim_arena arena;

    sim_arena_init(&arena);
    struct ha_summary few = without_proposals(s, &arena);
    struct table t = {.chart = chart, .s = chart->shape == PLOT_SLIDE ? &few : s};

    ha_summary_add_columns(d, &few); /* Fewer rows may differ in fewer columns. */
    measure(&t);
    snprintf(chart->headline, sizeof(chart->headline), "%s",
             lead != NULL ? lead->title : s->headline);
    plot_table_begin(chart);
    if (chart->shape == PLOT_SLIDE) {
        const struct ha_facts facts =
            ha_facts_of(&arena, d, (struct ha_facts_wishes){.has_nodes = lead != NULL});
        const char *reason =
            lead != NULL ? lead->subtitle : ha_verdict_words(&arena, d);

        reason = reason != NULL ? reason : s->reason.plain;
        put_titles(chart, chart->headline, reason != NULL ? reason : "");
        put_slide(&t, facts);
    } else {
        if (chart->shape == PLOT_PHONE) {
            put_narrow(&t);
        } else {
            put_wide(&t, fmax(s->n > 6 ? USUAL_ROW_PX - 4 : USUAL_ROW_PX + 6,
                              t.least_row_px));
        }
        end_table(&t);
        chart->height = (int)chart->top + 4;
    }
    chart->bottom = chart->height;
    chart->top = 0;
    chart->has_finding = true;
    sim_arena_clear(&arena);
    return true;
}
