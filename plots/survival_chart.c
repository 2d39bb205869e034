/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What survives what: a grid of designs by losses. A cell says whether the judged
 * service stays up or goes down, how often and for how long. Zones get columns of
 * their own only if there are few, all designs have the same ones, and it matters which
 * of them fails.
 */
#include <math.h>
#include <string.h>

#include "models/advice/words/decision_summary.h"
#include "models/drills/region_losses.h"
#include "plots/shown_designs.h"

#define MOST_ZONES   4 /* with a column each */
#define MOST_COLUMNS (2 + MOST_ZONES)
#define LONG_S       600.0 /* a longer stop lasts until a repair, and is bold */
#define HEAD_PX      38    /* of the titles of the columns */
#define ALIKE_TIMES  1.15
#define NAME_PX      200 /* leaves room for the names of zones */
#define FEW_COLUMNS  3   /* leave room for long names */
#define FOLDED_ROWS  8   /* on a slide, more rows have only one line each */
#define GAP_PX       2

struct grid {
    uint32_t n;
    const char *title[MOST_COLUMNS + 1]; /* of the losses */
    enum ha_loss_kind kind[MOST_COLUMNS + 1];
    const struct plot_designs *designs;        /* NULL: no column for regions */
    struct ha_stops region[PLOT_MOST_DESIGNS]; /* the worst one of each design */
};

static const struct ha_stops *judged(const struct ha_survival *s,
                                     const struct ha_survived_loss *loss)
{
    return &loss->service[s->request.service];
}

/* NULL when the design has no loss with this title. */
static const struct ha_stops *find_stops(const struct ha_survival *s, const char *title)
{
    for (uint32_t k = 0; k < s->n_losses && s->n_placements > 0; k++) {
        if (strcmp(s->loss[k].title, title) == 0) {
            return judged(s, &s->loss[k]);
        }
    }
    return judged(s, &s->any_zone)->n > 0 && strcmp(s->any_zone.title, title) == 0
               ? judged(s, &s->any_zone)
               : NULL;
}

static bool has_zones_of(const struct ha_survival *s, const struct ha_survival *all)
{
    bool has_all = s->n_losses == 0 || s->n_losses == all->n_losses;

    for (uint32_t k = 0; k < s->n_losses; k++) {
        has_all &= find_stops(all, s->loss[k].title) != NULL;
    }
    return has_all;
}

/* Do two losses take the service down equally often, apart from chance? "Always" is a
 * verdict, and not an estimate. */
static bool has_same_risk(const struct ha_stops *a, const struct ha_stops *b)
{
    return (a->n_down == a->n) == (b->n_down == b->n) &&
           !ha_risks_differ(&(struct ha_risk){.stops = *a},
                            &(struct ha_risk){.stops = *b});
}

static bool do_zones_differ(const struct ha_survival *s)
{
    for (const struct ha_survived_loss *l = s->loss; l < s->loss + s->n_losses; l++) {
        if (l->kind == HA_LOSE_ZONES &&
            !has_same_risk(judged(s, l), judged(s, &s->any_zone))) {
            return true;
        }
    }
    return false;
}

static struct grid list_columns(const struct plot_designs *d, bool is_narrow)
{
    const struct ha_survival *widest = &d->advised->survival;
    struct grid grid = {.n = 0};
    bool shows_each = false;

    for (uint32_t i = 0; i < d->n; i++) {
        shows_each |= do_zones_differ(&d->row[i]->survival);
        widest = d->row[i]->survival.n_losses > widest->n_losses ? &d->row[i]->survival
                                                                 : widest;
    }
    shows_each &= !is_narrow && widest->n_losses <= MOST_COLUMNS;
    for (uint32_t i = 0; i < d->n; i++) {
        shows_each &= has_zones_of(&d->row[i]->survival, widest);
    }
    for (uint32_t k = 0; k < widest->n_losses; k++) {
        if (shows_each || widest->loss[k].kind != HA_LOSE_ZONES) {
            grid.kind[grid.n] = widest->loss[k].kind;
            grid.title[grid.n++] = widest->loss[k].title;
        }
    }
    if (!shows_each) {
        grid.kind[grid.n] = HA_LOSE_ZONES;
        grid.title[grid.n++] = widest->any_zone.title;
    }
    return grid;
}

/* The last column, if some design has several regions. */
static void add_regions(const struct plot_designs *d, struct grid *grid)
{

    for (uint32_t i = 0; i < d->n; i++) {
        grid->designs =
            ha_has_several_regions(d->row[i]->finding.target) ? d : grid->designs;
    }
    if (grid->designs == NULL) {
        return;
    }
    grid->kind[grid->n] = HA_LOSE_ZONES;
    grid->title[grid->n++] = "the worst region";
    for (uint32_t i = 0; i < d->n; i++) {
        const struct ha_advice_row *row = d->row[i];
        const struct ha_region_losses losses = row->worst_regions;
        double worst_s = 0;

        for (uint32_t r = 0; r < losses.n; r++) {
            worst_s = fmax(worst_s, losses.loss[r].downtime_s);
        }
        grid->region[i] = ha_stops_count(&worst_s, NULL, losses.n > 0);
    }
}

/* NULL when the design has no loss in column k. */
static const struct ha_stops *stops_at(const struct grid *grid,
                                       const struct ha_advice_row *row, uint32_t k)
{
    const struct plot_designs *d = grid->designs;

    for (uint32_t i = 0; d != NULL && k == grid->n - 1 && i < d->n; i++) {
        if (d->row[i] == row && grid->region[i].n > 0) {
            return &grid->region[i];
        }
    }
    return find_stops(&row->survival, grid->title[k]);
}

/* ---- words ---- */

/* "(28% risk)", or "if that zone is room1" when the name of the zone decides. */
static struct ha_name zone_words(const struct ha_survival *s)
{
    const struct ha_stops *any = judged(s, &s->any_zone);

    for (uint32_t k = 0; k < s->n_losses && any->n_down < any->n; k++) {
        const struct ha_stops *stops = judged(s, &s->loss[k]);

        if (s->loss[k].kind == HA_LOSE_ZONES && stops->n_down == stops->n &&
            stops->n_down == any->n_down) {
            return plot_words("if that zone is %s", ha_short(s->loss[k].name, 24).s);
        }
    }
    if (any->n_down == 0) {
        return plot_words("never");
    }
    return plot_words("%s",
                      any->n_down == any->n ? "every time" : ha_stops_risk(any).s);
}

static void say_finding(const struct plot_designs *d, struct plot_chart *chart)
{
    const struct ha_survival *advised = &d->advised->survival;
    const struct ha_name after = zone_words(advised);
    const struct ha_survival *earlier = &d->before->survival;
    const bool survives_node = advised->loss[0].kind == HA_LOSE_NODE &&
                               judged(advised, &advised->loss[0])->n_down == 0;

    if (plot_doubt(d, d->advised, HA_LOSE_ZONES) != NULL) {
        plot_headline(chart, "With %s, a zone outage may take the service down",
                      plot_design_words(d, d->advised).s);
    } else if (judged(advised, &advised->any_zone)->stops_syncing) {
        plot_headline(chart, "With %s, a zone outage can stop syncing",
                      plot_design_words(d, d->advised).s);
    } else if (ha_stops_share(judged(earlier, &earlier->any_zone)).low >
               ha_stops_share(judged(advised, &advised->any_zone)).high) {
        plot_headline(
            chart, "With %s, a zone outage takes the service down %s; %s, %s%s",
            plot_design_words(d, d->before).s, zone_words(earlier).s,
            plot_design_against(d, d->advised, d->before).s,
            ha_risk_is_partial(&plot_decided(d, d->advised)->row->zone) ? "less often "
                                                                        : "",
            after.s);
    } else if (advised->n_exposed == advised->n_placements &&
               judged(advised, &advised->any_zone)->n == 2 * advised->n_placements &&
               judged(advised, &advised->any_zone)->n_down == advised->n_placements) {
        plot_headline(
            chart,
            "With %s, the service tolerates an outage of only one of the two zones",
            plot_design_words(d, d->advised).s);
    } else if (judged(advised, &advised->any_zone)->n_down > 0) {
        plot_headline(chart, "With %s, a zone outage takes the service down %s",
                      plot_design_words(d, d->advised).s, after.s);
    } else {
        plot_headline(chart, "With %s, the service tolerates %sany zone outage",
                      plot_design_words(d, d->advised).s,
                      survives_node ? "a single node failure and " : "");
    }
}

/* ---- cells ---- */

struct cell {
    unsigned color;
    struct ha_name what, detail;
    bool is_bold;
};

/* A doubt (plot_doubt) takes the place of "stays up". */
static struct cell cell_of(const struct ha_stops *stops, const char *doubt)
{
    struct cell cell = {.color = CHART_PALE_GOOD,
                        .what = plot_words("%s", ha_stops_state(stops).s)};

    if (stops->n_down > 0 ||
        stops->stops_syncing) { /* the risk gets a line of its own */
        cell.detail = plot_words("%s", ha_stops_risk(stops).s);
        cell.color = CHART_PALE_BAD;
        cell.is_bold = stops->down_s > LONG_S;
    } else if (doubt != NULL) {
        cell.what = plot_words("%s", doubt);
        cell.color = CHART_PALE_BAD;
    } else if (stops->failover_s > 0) {
        cell.detail = plot_words("(failover %s)", ha_about(stops->failover_s, 2).s);
        cell.color = CHART_PALE_PAUSE;
    }
    return cell;
}

static void label_cell(struct plot_chart *chart, const struct cell *cell, double x,
                       double y, double width_px, double height_px)
{
    const struct plot_font big = {.align = PLOT_CENTER, .is_bold = cell->is_bold};
    const struct plot_font small = {.size = CHART_SMALL_PX, .align = PLOT_CENTER};

    const struct ha_name both = plot_words("%s %s", cell->what.s, cell->detail.s);

    if (height_px < 2 * CHART_LINE_PX) {
        plot_label(chart, x, y, small,
                   plot_text_px(both.s, small) <= width_px ? both.s : cell->what.s);
    } else {
        plot_label(chart, x, cell->detail.s[0] != '\0' ? y - 8 : y,
                   plot_text_px(cell->what.s, big) <= width_px ? big : small,
                   cell->what.s);
        plot_label(chart, x, y + 9, small, cell->detail.s);
    }
}

/* Shares and medians of drills differ by chance. */
static bool is_alike(const struct ha_stops *a, const struct ha_stops *b)
{
    const double a_s = a->n_down > 0 ? a->down_s : a->failover_s;
    const double b_s = b->n_down > 0 ? b->down_s : b->failover_s;
    /* The median of few stops is less sure. */
    const double times = a->n_down > 0 && a->n_down < a->n
                             ? fmax(1 + 2 / sqrt(a->n_down), ALIKE_TIMES)
                             : ALIKE_TIMES;

    return cell_of(a, NULL).color == cell_of(b, NULL).color && has_same_risk(a, b) &&
           (a_s == b_s || fmax(a_s, b_s) < times * fmin(a_s, b_s));
}

/* A cell that the summary also has shows its figures. Where the others differ only by
 * chance, a zone takes the figures of an earlier zone, and a design with fixes those
 * that it had as written. */
static const struct ha_stops *shown_down(const struct plot_designs *d,
                                         const struct grid *grid, uint32_t i,
                                         uint32_t k)
{
    const struct ha_stops *own = stops_at(grid, d->row[i], k);
    const struct ha_stops *written =
        stops_at(grid, &d->decision->row[d->row[i]->written], k);

    const struct ha_table_row *r = plot_decided(d, d->row[i]);
    const struct ha_survival *s = &d->row[i]->survival;

    if (grid->kind[k] == HA_LOSE_NODE_IN_DRAIN && r->row->drain.stops.n_down > 0) {
        return &r->row->drain.stops;
    }
    if (own == judged(s, &s->any_zone) && r->row->zone.stops.n_down > 0) {
        return &r->row->zone.stops;
    }
    for (uint32_t z = 0; own != NULL && k < s->n_losses && z < k; z++) {
        const struct ha_stops *earlier = stops_at(grid, d->row[i], z);

        if (grid->kind[z] == HA_LOSE_ZONES && is_alike(own, earlier)) {
            return shown_down(d, grid, i, z);
        }
    }
    return own != NULL && written != NULL && is_alike(own, written) ? written : own;
}

static void put_cells(const struct plot_designs *d, const struct grid *grid,
                      struct plot_chart *chart, double height_px, double lower_px)
{
    const double width_px = (chart->right - chart->left) / grid->n;
    const double pitch_px = (chart->bottom - chart->top) / d->n;

    fprintf(chart->gp, "columns = %u\ngap = %.4f\nhalf = %.4f\nlower = %.4f\n", grid->n,
            GAP_PX / width_px, height_px / 2 / pitch_px, lower_px / pitch_px);
    plot_block(chart, "cells",
               "row column colour placements stops median_stop_s median_pause_s design "
               "loss down median_down_s");
    for (uint32_t i = 0; i < d->n; i++) {
        for (uint32_t k = 0; k < grid->n; k++) {
            const struct ha_stops *stops = shown_down(d, grid, i, k);

            if (stops == NULL) {
                continue;
            }
            const struct cell cell =
                cell_of(stops, plot_doubt(d, d->row[i], grid->kind[k]));

            label_cell(chart, &cell, chart->left + (k + 0.5) * width_px,
                       plot_row_y(chart, i, d->n) + lower_px, width_px - 3 * GAP_PX,
                       height_px);
            fprintf(chart->dat, "%u %u 0x%06X %u %u %.6g %.6g", i + 1, k + 1,
                    cell.color, stops->n, stops->n_stops, stops->stop_s,
                    stops->pause_s);
            plot_field(chart->dat, d->row[i]->name);
            plot_field(chart->dat, grid->title[k]);
            fprintf(chart->dat, " %u %.6g\n", stops->n_down, stops->down_s);
        }
    }
}

static void put_titles(const struct grid *grid, struct plot_chart *chart)
{
    const struct plot_font font = {.size = 13, .align = PLOT_CENTER, .is_bold = true};
    const double width_px = (chart->right - chart->left) / grid->n;

    for (uint32_t k = 0; k < grid->n; k++) {
        const char *title = grid->title[k];
        const char *name = strncmp(title, "zone ", 5) == 0 ? title + 5 : title;
        const struct plot_lines lines =
            plot_wrap(ha_zone_noun(name)[0] == '\0' ? name : title, font,
                      width_px - 2 * GAP_PX, 2);

        plot_label_lines(chart, chart->left + (k + 0.5) * width_px,
                         chart->top - 4 - lines.n * 8.0, font, &lines);
    }
}

static bool has_equal_cells(const struct plot_designs *d, const struct grid *grid,
                            const struct ha_advice_row *a,
                            const struct ha_advice_row *b)
{
    if (strcmp(plot_decided(d, a)->row->zone.text,
               plot_decided(d, b)->row->zone.text) != 0 ||
        strcmp(plot_decided(d, a)->row->drain.text,
               plot_decided(d, b)->row->drain.text) != 0) {
        return false; /* the summary tells them apart */
    }
    for (uint32_t k = 0; k < grid->n; k++) {
        const struct ha_stops *own = stops_at(grid, a, k);
        const struct ha_stops *other = stops_at(grid, b, k);

        if ((plot_doubt(d, a, grid->kind[k]) == NULL) !=
                (plot_doubt(d, b, grid->kind[k]) == NULL) ||
            (own == NULL || other == NULL ? own != other : !is_alike(own, other))) {
            return false;
        }
    }
    return true;
}

/* Returns the designs without those that look like an earlier one, and names the
 * rows. */
static struct plot_designs merge_rows(const struct plot_designs *d,
                                      const struct grid *grid, struct plot_row *row)
{
    struct plot_designs merged = *d;

    merged.n = 0;
    for (uint32_t i = 0; i < d->n; i++) {
        const struct plot_row own = plot_design_row(d, d->row[i]);
        uint32_t at = 0;

        while (at < merged.n && !has_equal_cells(d, grid, merged.row[at], d->row[i])) {
            at++;
        }
        if (at == merged.n) {
            merged.row[merged.n] = d->row[i];
            row[merged.n++] = own;
        } else {
            row[at].name = merged.row[at]->written == d->row[i]->written
                               ? plot_words("%s, also with fixes%s", row[at].name.s,
                                            own.is_bold ? " (recommended)" : "")
                               : plot_words("%s; %s", row[at].name.s, own.name.s);
            row[at].is_bold |= own.is_bold;
        }
    }
    return merged;
}

bool plot_chart_survival(const struct plot_designs *d, struct plot_chart *chart)
{
    const struct ha_survival *advised = &d->advised->survival;
    const bool is_narrow = chart->shape == PLOT_PHONE;
    struct plot_row row[PLOT_MOST_DESIGNS];

    if (judged(advised, &advised->any_zone)->n == 0) {
        return false;
    }
    struct grid grid = list_columns(d, is_narrow);

    add_regions(d, &grid);

    const struct plot_designs merged = merge_rows(d, &grid, row);

    chart->has_finding = true;
    if (merged.n == 1 && d->n > 2) {
        row[0].name = plot_words("all %u designs", d->n);
    }
    say_finding(d, chart);
    plot_designs_subline(
        d, chart,
        plot_words("Columns are what fails. Times are medians; a risk is the "
                   "share of drills (%u placements) with an outage.",
                   advised->n_placements)
            .s);
    chart->top += HEAD_PX;
    chart->most_name_px = merged.n <= FOLDED_ROWS && grid.n > FEW_COLUMNS ? NAME_PX : 0;
    chart->least_row_px = 2 * (CHART_LINE_PX + GAP_PX);
    const double bar_px = plot_rows_lay(chart, row, merged.n, 10);
    const double pitch_px = (chart->bottom - chart->top) / merged.n;

    chart->right = chart->width - CHART_MARGIN_PX;
    put_titles(&grid, chart);
    /* On a phone a cell also takes the line of text below the bar. */
    put_cells(&merged, &grid, chart,
              is_narrow ? bar_px + CHART_LINE_PX + 4 : pitch_px - 2 * GAP_PX,
              is_narrow ? CHART_LINE_PX / 2.0 + 2 : 0);
    return true;
}
