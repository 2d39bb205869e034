/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Downtime by root cause, one stacked bar per design on a linear axis. Causes that a
 * design can avoid come first, in colours, so that their lengths can be compared. Those
 * that stop any design alike (a region outage, a wrong change) follow in one grey, the
 * largest apart. A cause is named in its part of a bar where that is wide enough; the
 * key has all colours.
 *
 * A single design has a bar for each cause instead. Where grey would fill the bars, it
 * is left out, unless the title is about it.
 */
#include <math.h>
#include <string.h>

#include "models/advice/words/decision.h"
#include "models/analysis/cause_ranking.h"
#include "plots/cause_colors.h"
#include "plots/shown_designs.h"
#include "plots/time_axis.h"

#define MOST_EACH   5 /* avoidable causes, and shared ones; the others are summed */
#define MOST_PARTS  (2 * MOST_EACH + 2)
#define LEAST_SHARE 0.01 /* of the longest bar: smaller causes are summed as well */
#define WORTH_SAYING                                                                   \
    0.05           /* of a design's downtime, for a headline on what it can avoid */
#define GAP_PX 1.5 /* between neighbours, where there is room */

struct part {
    const char *cause; /* NULL: all that its half of the bar has left */
    const char *name;
    unsigned color;
    bool is_shared; /* ha_cause_is_shared */
};

struct stack {
    struct part part[MOST_PARTS]; /* those that a design can avoid, then the shared */
    uint32_t n;
    double longest_s;
    bool is_about_shared; /* the title names a shared cause */
    bool is_zoomed;       /* only what a design can avoid is drawn */
};

/* The downtime that the design can change, or with is_shared that it cannot. */
static double half_s(const struct ha_advice_row *row, bool is_shared)
{
    const struct sim_estimate own =
        ha_changeable_s(row->finding.result, ha_focus(&row->finding));
    const double own_s = own.is_known ? own.value : row->downtime_s.value;

    return is_shared ? row->downtime_s.value - own_s : own_s;
}

static double part_s(const struct stack *stack, const struct part *part,
                     const struct ha_advice_row *row)
{
    if (part->cause != NULL) {
        return ha_cause_s(&row->finding, part->cause);
    }
    double rest_s = half_s(row, part->is_shared);

    for (const struct part *p = stack->part; p < stack->part + stack->n; p++) {
        if (p->cause != NULL && p->is_shared == part->is_shared) {
            rest_s -= ha_cause_s(&row->finding, p->cause);
        }
    }
    return fmax(rest_s, 0);
}

/* The largest cause of one half of a row's bar; NULL if it has none. */
static const char *largest(const struct ha_advice_row *row, bool is_shared)
{
    const struct sim_service_result *s = ha_focus(&row->finding);

    for (uint32_t i = 0; i < s->n_causes; i++) { /* largest first */
        if (ha_cause_is_shared(s->cause[i].name) == is_shared &&
            s->cause[i].unavailability.value > 0) {
            return s->cause[i].name;
        }
    }
    return NULL;
}

/* The largest cause of the current design always gets a part: the title may name it. */
static void collect_half(struct stack *stack, const struct ha_cause_rows *causes,
                         const struct ha_advice_row *current, bool is_shared,
                         uint32_t most)
{
    const char *named = largest(current, is_shared);
    uint32_t room = most - (named != NULL);
    unsigned used[MOST_EACH];
    uint32_t n = 0;
    bool has_rest = false;

    for (const struct ha_cause_row *c = causes->row; c < causes->row + causes->n; c++) {
        if (ha_cause_is_shared(c->name) != is_shared) {
            continue;
        }
        const bool is_named = named != NULL && strcmp(c->name, named) == 0;
        const bool is_known = strcmp(c->name, "other") != 0;

        if (is_named ||
            (room > 0 && is_known && c->most_s >= LEAST_SHARE * stack->longest_s)) {
            room -= !is_named;
            stack->part[stack->n++] =
                (struct part){c->name, ha_cause_words(c->name),
                              plot_cause_color(c->name, used, n), is_shared};
            used[n++] = stack->part[stack->n - 1].color;
        } else {
            has_rest = true;
        }
    }
    if (has_rest) {
        stack->part[stack->n++] =
            is_shared
                ? (struct part){NULL, "other causes", CHART_GREY, true}
                : (struct part){NULL,
                                n > 0 ? "other avoidable causes" : "avoidable causes",
                                PLOT_OTHER_CAUSES, false};
    }
}

static void collect(const struct plot_designs *d, struct stack *stack)
{
    struct ha_finding finding[PLOT_MOST_DESIGNS] = {{0}};
    struct ha_cause_rows causes;
    double own_s = 0;

    for (uint32_t i = 0; i < d->n; i++) {
        finding[i] = d->row[i]->finding;
        own_s = fmax(own_s, half_s(d->row[i], false));
        stack->longest_s = fmax(stack->longest_s, d->row[i]->downtime_s.value);
    }
    ha_causes_rank(finding, d->n, &causes);
    stack->is_about_shared =
        largest(d->before, false) == NULL ||
        half_s(d->before, false) < WORTH_SAYING * d->before->downtime_s.value;
    stack->is_zoomed = !stack->is_about_shared && own_s > 0 &&
                       own_s < PLOT_ZOOM_FRAC * stack->longest_s;
    stack->longest_s = stack->is_zoomed ? own_s : stack->longest_s;
    collect_half(stack, &causes, d->before, false, MOST_EACH);
    if (!stack->is_zoomed) {
        collect_half(stack, &causes, d->before, true, d->n > 1 ? 1 : MOST_EACH);
    }
}

/* ---- words ---- */

static bool has_regions(const struct plot_designs *d)
{
    bool found = false;

    for (uint32_t i = 0; i < d->n; i++) {
        found |= d->row[i]->finding.target->regions != NULL;
    }
    return found;
}

/* A second region avoids some of the grey causes. */
static const char *shared_words(const struct plot_designs *d)
{
    return has_regions(d) ? "not reduced by more replicas" : "common to all designs";
}

static void say_finding(const struct plot_designs *d, const struct stack *stack,
                        struct plot_chart *chart)
{
    const struct ha_advice_row *row = d->before;
    const char *own = largest(row, false);
    const char *shared = largest(row, true);

    if (own == NULL && shared == NULL) {
        plot_headline(chart, "No outage was seen with %s", plot_design_words(d, row).s);
    } else if (stack->is_about_shared) {
        plot_headline(chart, "With %s, %.0f%% of the downtime is %s, led by %s",
                      plot_design_words(d, row).s,
                      floor(100 * half_s(row, true) / row->downtime_s.value),
                      shared_words(d),
                      ha_short(ha_cause_plural(shared != NULL ? shared : own), 40).s);
    } else {
        const bool is_apart = plot_differ(d, row, d->advised);
        const struct ha_text cost = ha_about(ha_cause_s(&row->finding, own), 2);
        const double after_s = ha_cause_s(&d->advised->finding, own);
        const struct ha_name after = plot_words(
            ", %s %s", after_s >= 1 ? ha_about(after_s, 2).s : "below a second",
            plot_design_against(d, d->advised, row).s);

        plot_headline(chart, "The largest %scause is %s: %s/yr %s%s",
                      shared != NULL ? "avoidable " : "",
                      ha_short(ha_cause_words(own), 40).s, cost.s,
                      plot_design_against(d, row, is_apart ? d->advised : row).s,
                      is_apart ? after.s : "");
    }
}

static void put_key(const struct plot_designs *d, const struct stack *stack,
                    struct plot_chart *chart)
{
    const char *shared = largest(d->before, true);
    const bool has_shared = stack->part[stack->n - 1].is_shared;

    for (uint32_t k = 0; d->n > 1 && k < stack->n && !stack->part[k].is_shared; k++) {
        plot_key(chart, stack->part[k].color, stack->part[k].name);
    }
    if (stack->is_about_shared &&
        shared != NULL) { /* its part may be too narrow for a name */
        plot_key(
            chart, CHART_GREY,
            plot_words("%s, such as %s", shared_words(d), ha_cause_plural(shared)).s);
    } else if (has_shared) {
        plot_key(chart, CHART_GREY, shared_words(d));
    }
}

/* ---- bars ---- */

static void put_part(struct plot_chart *chart, uint32_t row, const char *design,
                     const struct part *part, double from_s, double length_s)
{
    fprintf(chart->dat, "%u %.9g %.9g 0x%06X", row + 1, from_s, length_s, part->color);
    plot_field(chart->dat, design);
    plot_field(chart->dat, part->cause != NULL ? part->cause : part->name);
    fputc('\n', chart->dat);
}

static void put_stacks(const struct plot_designs *d, const struct stack *stack,
                       struct plot_chart *chart)
{
    const struct plot_axis axis = plot_axis_linear(stack->longest_s);
    struct plot_row row[PLOT_MOST_DESIGNS];

    for (uint32_t i = 0; i < d->n; i++) {
        row[i] = plot_design_row(d, d->row[i]);
        row[i].text = plot_words(
            "%s%s%s", stack->is_zoomed ? ha_about(half_s(d->row[i], false), 2).s : "",
            stack->is_zoomed ? " of " : "",
            plot_downtime_words(d->row[i]->downtime_s).s);
    }
    const double bar_px = plot_rows_lay(chart, row, d->n, PLOT_AXIS_PX);
    const double px_per_s = (chart->right - chart->left) / axis.most_s;

    plot_axis_put(&axis, chart, 'x');
    fprintf(chart->gp, "gap = %.9g\n", GAP_PX / px_per_s);
    for (uint32_t i = 0; i < d->n; i++) {
        double from_s = 0;

        for (const struct part *p = stack->part; p < stack->part + stack->n; p++) {
            const double length_s = part_s(stack, p, d->row[i]);
            const struct plot_font font = {
                .size = CHART_SMALL_PX,
                .color = p->is_shared ? CHART_INK : plot_ink_on(p->color),
                .align = PLOT_CENTER};

            if (length_s > 0) {
                put_part(chart, i, d->row[i]->name, p, from_s, length_s);
            }
            if (length_s * px_per_s > plot_text_px(p->name, font) + 8 &&
                bar_px > CHART_SMALL_PX + 2) {
                plot_label(chart, chart->left + (from_s + length_s / 2) * px_per_s,
                           plot_row_y(chart, i, d->n), font, p->name);
            }
            from_s += length_s;
        }
    }
}

static void put_single(const struct ha_advice_row *design, const struct stack *stack,
                       struct plot_chart *chart)
{
    struct plot_row row[MOST_PARTS];
    double most_s = 0;

    for (uint32_t k = 0; k < stack->n; k++) {
        const struct part part = stack->part[k];
        const double length_s = part_s(stack, &part, design);

        row[k] = (struct plot_row){.name = ha_short(part.name, 60),
                                   .text = plot_words("%s", ha_about(length_s, 2).s)};
        put_part(chart, k, design->name, &part, 0, length_s);
        most_s = fmax(most_s, length_s);
    }
    const struct plot_axis axis = plot_axis_linear(most_s);

    plot_rows_lay(chart, row, stack->n, PLOT_AXIS_PX);
    plot_axis_put(&axis, chart, 'x');
    fputs("gap = 0\n", chart->gp);
}

bool plot_chart_causes(const struct plot_designs *d, struct plot_chart *chart)
{
    struct stack stack = {.n = 0};

    collect(d, &stack);
    if (stack.n == 0) {
        return false;
    }
    chart->has_finding = !d->advice->decision->current->is_bound; /* else it is noise */
    say_finding(d, &stack, chart);
    if (stack.is_zoomed) {
        const char *shared = largest(d->advised, true);
        const double shared_s = d->advice->gap.shared_s; /* as on the first screen */

        plot_designs_subline(
            d, chart,
            plot_words(
                "Avoidable downtime per year. Excludes %s/yr %s, mostly %s.",
                ha_about(shared_s > 0 ? shared_s : half_s(d->advised, true), 2).s,
                shared_words(d),
                shared != NULL ? ha_short(ha_cause_plural(shared), 40).s
                               : "rare causes")
                .s);
    } else {
        plot_designs_subline(d, chart, "Downtime per year, by root cause.");
    }
    put_key(d, &stack, chart);
    plot_block(chart, "parts", "row from_s downtime_s colour design cause");
    if (d->n == 1) {
        put_single(d->advised, &stack, chart);
    } else {
        put_stacks(d, &stack, chart);
    }
    return true;
}
