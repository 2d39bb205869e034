/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The text of this slide never shrinks. A page takes the items that fit its height and
 * its number of words, and leaves the others to the next page. If the panel does not
 * fit below the table, all of it moves. The spare height is then shared among the
 * items, and a page with much of it gets larger text and begins lower.
 */
#include "plots/changes_slide.h"

#include <ctype.h>
#include <math.h>
#include <string.h>

#include "plots/slide_table.h"
#include "sim/check.h"

#define MOST_WORDS    140 /* of a page */
#define NUMBER_PX     44  /* the width of the column of numbers */
#define LABEL_PX      144
#define HEADING_PX    44
#define PANEL_PX      36 /* above the panel, and inside its edges */
#define LEAST_GAP_PX  10 /* between two items */
#define ROOMY_TEXT_PX 20
#define MOST_GAP_PX   40

#define N_PAGES 10

/* `basis` has at most seven items, and each page takes at least one. */
static const char *const page_names[][N_PAGES] = {
    {"changes", "changes_2", "changes_3", "changes_4", "changes_5", "changes_6",
     "changes_7", "changes_8", "changes_9", "changes_10"},
    {"basis", "basis_2", "basis_3", "basis_4", "basis_5", "basis_6", "basis_7"}};

struct page {
    const struct plot_changes *all;
    uint32_t first;
    uint32_t *end; /* The layout writes the index of the first item that it leaves. */
};

void plot_changes_add(struct plot_changes *changes, struct plot_change item)
{
    SIM_CHECK(item.label != NULL || changes->n == 0 ||
              changes->item[changes->n - 1].label == NULL);
    item.second = plot_count_words(item.second) > 0 ? item.second : NULL;
    if (item.text != NULL && changes->n < PLOT_MOST_CHANGES) {
        changes->item[changes->n++] = item;
    }
}

/* Returns where the second cells begin: after the longest first cell, but neither far
 * left nor far right of the middle. */
static double second_x(const struct plot_chart *chart, const struct plot_changes *all)
{
    double text_px = 0;

    for (const struct plot_change *c = all->item; c < all->item + all->n; c++) {
        if (c->second != NULL) {
            text_px =
                fmax(text_px,
                     plot_text_px(c->text, (struct plot_font){.size = chart->text_px}));
        }
    }
    return chart->margin + NUMBER_PX + fmin(fmax(text_px, 340), 460) + 3 * PLOT_PAD_PX;
}

/* Places row i of a schedule around the height y, and returns its height. With
 * `has_headings`, it places those instead. The columns share the width equally, but the
 * list of pools gets a larger part. */
static double put_period(struct plot_chart *chart, const struct ha_capacity_table *t,
                         ptrdiff_t i, double y, bool has_headings)
{
    const struct plot_font font = {.size = chart->text_px};
    const bool has_pools = t->row->c->pools->n > 1;
    const double part_px = (chart->width - 2 * chart->margin - PLOT_PAD_PX) /
                           (t->n_columns + 2.0 + has_pools);
    double x = chart->margin + PLOT_PAD_PX;
    double height_px = 0;

    for (uint32_t k = 0; k <= t->n_columns; k++) {
        const char *heading = k > 0 ? t->column[k - 1].heading : t->heading;
        const bool is_wide = heading == t->fullness_heading || k == t->n_columns;
        const double width_px = part_px * (is_wide ? 1.5 : 1 + (k + 1 == t->n_columns));
        const struct plot_lines lines =
            plot_wrap(k > 0 ? t->column[k - 1].cell[i] : t->row[i].name, font,
                      width_px - PLOT_PAD_PX, PLOT_MOST_LINES);

        if (has_headings) {
            plot_table_heading(
                chart, x, PLOT_LEFT, 0.7 * width_px,
                plot_words("%c%s", toupper((unsigned char)*heading), heading + 1).s);
        } else {
            plot_label_lines(chart, x, y, font, &lines);
        }
        height_px = fmax(height_px, lines.n * plot_line_px(font));
        x += width_px;
    }
    return height_px - LEAST_GAP_PX + 2; /* So twelve months fit on one page. */
}

/* Places the texts of an item around the height y, and returns their height. A chart
 * without labels only measures. */
static double put_texts(struct plot_chart *chart, const struct page *page,
                        const struct plot_change *c, double y)
{
    const struct plot_changes *all = page->all;
    const struct plot_font font = {.size = chart->text_px};
    const double x = chart->margin + (c->label != NULL ? LABEL_PX : NUMBER_PX);
    const double middle = second_x(chart, all);
    const double right = chart->width - chart->margin - PLOT_PAD_PX;
    const double end = c->second != NULL ? middle - 3 * PLOT_PAD_PX : right;
    const struct plot_lines text =
        all->command != NULL && c == &all->item[all->n - 1]
            ? *all->command
            : plot_wrap(c->text, font, end - x, PLOT_MOST_LINES);
    const struct plot_lines second = plot_wrap(c->second != NULL ? c->second : "", font,
                                               right - middle, PLOT_MOST_LINES);
    const struct plot_font bold = {
        font.size,
        c->label != NULL && all->command == NULL ? CHART_BAD_INK : CHART_GOOD,
        PLOT_LEFT, true};

    if (c->label == NULL && all->schedule != NULL) {
        return put_period(chart, all->schedule, c - all->item, y, false);
    }
    if (c->label == NULL || c == all->item + page->first || c[-1].label == NULL ||
        strcmp(c->label, c[-1].label) != 0) {
        plot_label(chart, chart->margin + PLOT_PAD_PX,
                   y - (text.n - 1.0) * plot_line_px(font) / 2, bold,
                   c->label != NULL ? c->label
                                    : plot_words("%td", c - all->item + 1).s);
    }
    plot_label_lines(chart, x, y, font, &text);
    plot_label_lines(chart, middle, y, font, &second);
    return fmax(text.n, second.n) * plot_line_px(font);
}

static double texts_px(const struct plot_chart *chart, const struct page *page,
                       const struct plot_change *c)
{
    struct plot_chart trial = *chart;

    trial.labels = NULL;
    return put_texts(&trial, page, c, 0);
}

/* Chooses the items of a page, which has at least one. Returns the spare height of
 * each. */
static double choose_items(const struct plot_chart *chart, const struct page *page,
                           uint32_t n_words)
{
    const struct plot_changes *all = page->all;
    double spare_px =
        plot_room_px(chart, all->item[page->first].label == NULL ? HEADING_PX : 0);
    double gap_px = 0;

    for (uint32_t i = page->first, n = 1; i < all->n; i++, n++) {
        const struct plot_change *c = &all->item[i];
        const bool opens_panel = c->label != NULL && (n == 1 || c[-1].label == NULL);

        spare_px -= texts_px(chart, page, c) + (opens_panel ? PANEL_PX : 0);
        n_words += plot_count_words(c->label != NULL ? c->label : "1") +
                   plot_count_words(c->text) + plot_count_words(c->second);
        if (n > 1 && (n_words > MOST_WORDS || spare_px < n * LEAST_GAP_PX)) {
            break;
        }
        if (c->label == NULL || all->item[page->first].label != NULL ||
            i + 1 == all->n) {
            *page->end = i + 1;
            gap_px = spare_px / n;
        }
    }
    return fmax(gap_px, 0);
}

/* Places the rows from c on, and returns the first item that is no row. */
static const struct plot_change *put_rows(struct plot_chart *chart,
                                          const struct page *page, double gap_px)
{
    const struct plot_changes *all = page->all;
    const struct plot_change *first = all->item + page->first;
    const struct plot_change *c = first;
    bool has_second = false;

    for (; c < all->item + *page->end && c->label == NULL; c++) {
        has_second |= c->second != NULL;
    }
    chart->top += c > first ? HEADING_PX : 0;
    if (c > first && all->schedule != NULL) {
        put_period(chart, all->schedule, 0, 0, true);
    } else if (c > first) {
        plot_table_heading(chart, chart->margin + NUMBER_PX, PLOT_LEFT, chart->width,
                           all->heading[0]);
        plot_table_heading(chart, second_x(chart, all), PLOT_LEFT, chart->width,
                           has_second ? all->heading[1] : "");
    }
    for (const struct plot_change *row = first; row < c; row++) {
        const double height_px = texts_px(chart, page, row) + gap_px;

        put_texts(chart, page, row, plot_table_row(chart, height_px, false, ""));
    }
    return c;
}

static void put_panel(struct plot_chart *chart, const struct page *page,
                      const struct plot_change *c, double gap_px)
{
    const double top = chart->top + PANEL_PX / 2.0;

    chart->top = top + PANEL_PX / 4.0;
    for (; c < page->all->item + *page->end; c++) {
        const double height_px = texts_px(chart, page, c) + gap_px;

        put_texts(chart, page, c, chart->top + height_px / 2);
        chart->top += height_px;
    }
    chart->top += PANEL_PX / 4.0;
    plot_round_box_put(
        chart,
        (struct plot_box){chart->margin, top, chart->width - 2 * chart->margin,
                          chart->top - top},
        page->all->command != NULL ? CHART_PAPER : CHART_PALE_BAD, "panel", "");
}

static bool fill(const void *subject, struct plot_chart *chart)
{
    const struct page *page = subject;
    const struct plot_changes *all = page->all;
    const bool is_panel =
        all->item[page->first].label != NULL && all->panel_title != NULL;
    const bool is_continued =
        page->first > 0 && (!is_panel || all->item[page->first - 1].label != NULL);

    plot_title(chart,
               plot_words("%s%s", is_panel ? all->panel_title : all->title,
                          is_continued ? " (continued)" : "")
                   .s,
               page->first == 0 ? all->subtitle : NULL);
    plot_table_begin(chart);

    const uint32_t n_words = chart->n_words + plot_count_words(all->heading[0]) +
                             plot_count_words(all->heading[1]);
    double gap_px = choose_items(chart, page, n_words);

    if (gap_px >= MOST_GAP_PX && all->command == NULL && all->schedule == NULL) {
        chart->text_px = ROOMY_TEXT_PX;
        gap_px = choose_items(chart, page, n_words);
    }
    chart->top += fdim(gap_px, MOST_GAP_PX) * (*page->end - page->first) / 3;
    gap_px = fmin(gap_px, MOST_GAP_PX);
    const struct plot_change *line = put_rows(chart, page, gap_px);

    if (line < all->item + *page->end) {
        put_panel(chart, page, line, fmin(gap_px, 0.7 * MOST_GAP_PX));
    }
    plot_table_end(chart);
    chart->has_finding = true;
    return true;
}

/* A report on capacity has the changes to the nodes, and then those to the design. */
int plot_changes_draw(const struct plot_changes *changes, struct plot_deck *deck,
                      struct sim_err *err)
{
    const char *const *names = page_names[changes->command != NULL];
    uint32_t end = 0;
    size_t k = 0;
    int rc = 0;

    for (uint32_t i = 0; i < deck->n_slides && deck->n_pages > 0; i++) {
        k += k < N_PAGES && strcmp(deck->slide[i].name, names[k]) == 0;
    }
    for (; rc == 0 && end + changes->has_option < changes->n && k < N_PAGES; k++) {
        rc = plot_slide_draw(
            &(struct plot_chart){.name = names[k], .is_backup = changes->is_backup},
            fill, &(struct page){changes, end, &end}, deck, err);
    }
    deck->option = changes->has_option && end < changes->n
                       ? changes->item[changes->n - 1].text
                       : NULL;
    return rc;
}
