/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Which failure rates and durations are worth finding out (a tornado chart): the
 * downtime of the advised design with each of them at either end of its range, the
 * others at their best estimate. A bar above them has the whole uncertainty range. A
 * reliability system has no catalogue, and no such chart.
 */
#include <math.h>
#include <string.h>

#include "models/advice/closing/listed_rows.h"
#include "models/infra/cause_words.h"
#include "models/infra/infra.h"
#include "models/inputs/input_amounts.h"
#include "plots/shown_designs.h"
#include "plots/time_axis.h"

#define MOST_INPUTS 5
#define LEAST_SHARE 0.02 /* of the downtime: smaller effects are left out */
#define NAME_PX     400

/* "frequency of zone outages" where the input belongs to one failure mode. */
static struct ha_name name_of(enum ha_param param)
{
    for (const struct ha_fm_row *fm = ha_fm_row; fm < ha_fm_row + HA_N_FMS; fm++) {
        if (fm->rate == param || fm->duration == param) {
            return plot_words("%s of %s", fm->rate == param ? "frequency" : "duration",
                              fm->kind == HA_KIND_DOMAIN ? "rack failures"
                                                         : ha_cause_plural(fm->title));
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

/* Writes bar i, and returns its row. */
static struct plot_row put_bar(struct plot_chart *chart, uint32_t i, const char *key,
                               struct ha_name name, double low_s, double high_s)
{
    fprintf(chart->dat, "%u %.9g %.9g", i + 1, low_s, high_s);
    plot_field(chart->dat, key);
    plot_field(chart->dat, name.s);
    fputc('\n', chart->dat);
    return (struct plot_row){
        .name = name,
        .text = plot_words("%s to %s", ha_about(low_s, 2).s, ha_about(high_s, 2).s),
        .is_bold = i == 0};
}

static void put_title(const struct plot_designs *d, struct plot_chart *chart,
                      enum ha_param largest)
{
    const struct ha_text simulated =
        ha_downtime_estimate(&d->answer->recommended->design.downtime);
    const struct ha_name input = name_of(largest);

    plot_title(
        chart,
        plot_words("The estimate of %s of downtime per year depends most on %s%s",
                   simulated.s, strncmp(input.s, "how ", 4) == 0 ? "" : "the ", input.s)
            .s,
        plot_words("Long-run average of %s, across each input's range",
                   plot_advised_words(d))
            .s);
    plot_foot(chart, "The first bar is the 90% uncertainty range. The inputs are "
                     "estimates from public incident reports, papers and judgement.");
    plot_key(chart, CHART_GOOD, plot_words("less than %s", simulated.s).s);
    plot_key(chart, CHART_BAD, "more");
}

bool plot_chart_inputs(const struct plot_designs *d, struct plot_chart *chart)
{
    const struct ha_finding *f =
        &ha_source_row(d->studies, d->answer->recommended)->finding;
    struct plot_row row[1 + MOST_INPUTS];
    struct ha_input_range range;
    double most_s = 0;

    ha_input_range(f, &range);
    const uint32_t n = count_rows(&range);

    if (!range.downtime_s.is_known || n == 0) {
        return false;
    }
    const struct ha_name all =
        range.beside != NULL
            ? plot_words("all inputs, plus %s (not simulated)", range.beside)
            : plot_words("all inputs combined");

    plot_block(chart, "inputs", "row least_s most_s key input");
    row[0] = put_bar(chart, 0, "all", all, range.downtime_s.low, range.downtime_s.high);
    for (uint32_t i = 1; i <= n; i++) {
        const struct ha_input *in = &range.input[i - 1];
        const double high_s = fmax(in->at_low_s, in->at_high_s);
        const struct ha_param_value *value =
            &f->target->design.catalog.value[in->param];

        row[i] = put_bar(chart, i, ha_param_key(in->param), name_of(in->param),
                         fmin(in->at_low_s, in->at_high_s), high_s);
        row[i].tag = sim_arena_strdup(d->arena,
                                      ha_input_span(in->param, value->lo, value->hi).s);
        most_s = fmax(most_s, high_s);
    }
    const struct plot_axis axis = plot_axis_linear(fmax(most_s, range.downtime_s.high));

    chart->has_finding =
        !d->answer->recommended->design.downtime.is_bound; /* else it is noise */
    put_title(d, chart, range.input[0].param);
    chart->most_name_px = NAME_PX;
    chart->least_row_px = 2 * CHART_LINE_PX + 4;
    plot_rows_lay(chart, row, n + 1, PLOT_AXIS_PX);
    plot_axis_put(&axis, chart, 'x');
    fprintf(chart->gp, "base = %.9g\n", range.downtime_s.value);
    return true;
}
