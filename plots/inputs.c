/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Which failure rates and durations are worth finding out (a tornado chart): the
 * downtime of the advised design with each of them at either end of its range, the
 * others at their best estimate. A reliability system has no catalogue, and no such
 * chart.
 */
#include <math.h>
#include <string.h>

#include "models/advice/words/decision.h"
#include "models/infra/cause_words.h"
#include "models/infra/infra.h"
#include "models/inputs/input_range.h"
#include "models/text/units.h"
#include "plots/shown_designs.h"
#include "plots/time_axis.h"

#define MOST_INPUTS 5
#define LEAST_SHARE 0.02 /* of the downtime: smaller effects are left out */

#define SP "\xC2\xA0" /* no line breaks at this space */

/* "0.1 to 2 a year", "10 min to 3 h", "1 to 20 %" */
static struct ha_name range_words(const struct ha_param_value *value, const char *unit)
{
    double unit_s;

    if (strncmp(unit, "1/", 2) == 0) {
        return plot_words("%.2g" SP "to" SP "%.4g" SP "a" SP "year", value->lo,
                          value->hi);
    }
    if (strcmp(unit, "prob") == 0) {
        return plot_words("%.2g" SP "to" SP "%.3g%%", 100 * value->lo, 100 * value->hi);
    }
    unit_s = 1;
    (void)ha_units_read_duration(
        plot_words("1%s", strcmp(unit, "min") == 0 ? "m" : unit).s, &unit_s);
    return plot_words("%s" SP "to" SP "%s", ha_length_of_time(value->lo * unit_s).s,
                      ha_length_of_time(value->hi * unit_s).s);
}

/* "zone outage: how often" where the input belongs to one failure mode. */
static struct ha_name name_of(enum ha_param param)
{
    for (const struct ha_fm_row *fm = ha_fm_row; fm < ha_fm_row + HA_N_FMS; fm++) {
        if (fm->rate == param || fm->duration == param) {
            return plot_words("%s: how %s", ha_cause_words(fm->title),
                              fm->rate == param ? "often" : "long");
        }
    }
    return ha_input_words(param);
}

static uint32_t count_rows(const struct ha_input_range *range)
{
    uint32_t n = 0;

    while (n < range->n && n < MOST_INPUTS &&
           fabs(range->input[n].at_high_s - range->input[n].at_low_s) >=
               LEAST_SHARE * range->downtime_s.value) {
        n++;
    }
    return n;
}

bool plot_chart_inputs(const struct plot_designs *d, struct plot_chart *chart)
{
    const struct ha_finding *f = &d->advised->finding;
    const struct ha_text simulated = ha_duration(d->advised->downtime_s);
    struct plot_row row[MOST_INPUTS];
    struct ha_input_range range;
    double most_s = 0;

    ha_input_range(f, &range);
    const uint32_t n = count_rows(&range);

    if (!range.downtime_s.is_known || n == 0) {
        return false;
    }
    plot_block(chart, "inputs", "row least_s most_s key input");
    for (uint32_t i = 0; i < n; i++) {
        const struct ha_input *in = &range.input[i];
        const double low_s = fmin(in->at_low_s, in->at_high_s);
        const double high_s = fmax(in->at_low_s, in->at_high_s);

        row[i] = (struct plot_row){
            .name = plot_words("%s (%s)", name_of(in->param).s,
                               range_words(&f->target->design.catalog.value[in->param],
                                           ha_param_unit(in->param))
                                   .s),
            .text =
                plot_words("%s to %s", ha_about(low_s, 2).s, ha_about(high_s, 2).s)};
        most_s = fmax(most_s, high_s);
        fprintf(chart->dat, "%u %.9g %.9g", i + 1, low_s, high_s);
        plot_field(chart->dat, ha_param_key(in->param));
        plot_field(chart->dat, row[i].name.s);
        fputc('\n', chart->dat);
    }
    const struct plot_axis axis = plot_axis_linear(most_s);

    chart->has_finding = true;
    plot_headline(
        chart,
        "Uncertainty range: %s to %s of downtime per year; the largest unknown is %s",
        ha_about(range.downtime_s.low, 2).s, ha_about(range.downtime_s.high, 2).s,
        ha_input_words(range.input[0].param).s);
    plot_subline(chart, plot_words("That is for %s, with all inputs uncertain. Each "
                                   "bar varies one input across its range.",
                                   plot_design_words(d->advised).s)
                            .s);
    plot_subline(chart, d->advice->decision->slide.words.doubt);
    plot_key(chart, CHART_GOOD,
             plot_words("less than the %s simulated", simulated.s).s);
    plot_key(chart, CHART_BAD, "more");
    plot_rows_lay(chart, row, n, PLOT_AXIS_PX);
    plot_axis_put(&axis, chart, 'x');
    fprintf(chart->gp, "base = %.9g\n", range.downtime_s.value);
    return true;
}
