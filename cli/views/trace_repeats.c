/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A repeated drill: quantiles of each measure, and how the first measure that varies is
 * distributed.
 */
#include <inttypes.h>
#include <math.h>

#include "cli/views/trace_view.h"
#include "sim/check.h"

#define BINS      12
#define BAR_CELLS 40

struct ha_text cli_measured(double value_s)
{
    if (isinf(value_s)) {
        return (struct ha_text){"never ends"};
    }
    return value_s > 0 ? ha_about(value_s, 3) : (struct ha_text){"0 s"};
}

const char *cli_expected(struct cli_document *doc, const struct ha_measure *m)
{
    if (isinf(m->at_least_s) || m->at_most_s <= 0) {
        return "never";
    }
    if (m->at_most_s >= 1e15) {
        return cli_text(doc, "at least %s", ha_length_of_time(m->at_least_s).s);
    }
    return m->at_least_s > 0
               ? cli_text(doc, "%s to %s", ha_length_of_time(m->at_least_s).s,
                          ha_length_of_time(m->at_most_s).s)
               : cli_text(doc, "at most %s", ha_length_of_time(m->at_most_s).s);
}

static void add_quantiles(struct cli_document *doc, const struct ha_repeats *r)
{
    static const double quantile[] = {0.05, 0.5, 0.95, 1.0};
    bool has_range = false;

    for (uint32_t m = 0; m < r->n_measures; m++) {
        has_range |= r->measure[m].has_range;
    }
    cli_table(doc, "MEASURE", "5%", "MEDIAN", "95%", "LONGEST",
              has_range ? "EXPECTED" : NULL);
    for (uint32_t m = 0; m < r->n_measures; m++) {
        cli_row(doc, cli_text(doc, "%s%s", ha_measure_words(&r->measure[m]),
                              r->measure[m].kind == HA_MEASURE_FAILING ? " for" : ""));
        for (uint32_t c = 0; c < 4; c++) {
            cli_cell(doc, "%s", cli_measured(ha_repeats_quantile(r, m, quantile[c])).s);
        }
        if (r->measure[m].has_range) {
            cli_cell(doc, "%s: met in %.0f%%%s", cli_expected(doc, &r->measure[m]),
                     100 * ha_repeats_met(r, m),
                     ha_repeats_met(r, m) >= HA_REPEATS_ENOUGH ? "" : ", too few");
        }
    }
}

static void add_bar(struct cli_document *doc, const char *label, uint32_t count,
                    uint32_t most)
{
    SIM_CHECK(count <= most);
    cli_row(doc, label, "");
    for (uint32_t c = 0; count > 0 && c < (count * BAR_CELLS + most - 1) / most; c++) {
        fputs("█", doc->more);
    }
    cli_add(doc, "%s%u", count > 0 ? " " : "", count);
}

/* Times from milliseconds to days, so each bar is for times longer by a fixed factor.
 * Repetitions without an outage, and those whose outage never ends, have bars of their
 * own. */
static void add_histogram(struct cli_document *doc, const struct ha_repeats *r,
                          uint32_t measure)
{
    const double *value_s = r->sorted_s + (size_t)measure * r->n;
    uint32_t count[BINS] = {0};
    uint32_t first = 0;
    uint32_t end = r->n;

    while (first < end && !(value_s[first] > 0)) {
        first++;
    }
    while (end > first && isinf(value_s[end - 1])) {
        end--;
    }
    const double low_s = end > first ? value_s[first] : 1;
    const double width = end > first ? log(value_s[end - 1] / low_s) / BINS : 0;
    const uint32_t n_bins = end == first ? 0 : width > 0 ? BINS : 1;
    uint32_t most = first > r->n - end ? first : r->n - end;

    for (uint32_t i = first; i < end; i++) {
        const uint32_t bin =
            width > 0 ? (uint32_t)fmin(log(value_s[i] / low_s) / width, BINS - 1) : 0;

        count[bin]++;
        most = count[bin] > most ? count[bin] : most;
    }
    cli_paragraph(doc, "%s (a bar counts from its time up to the next)",
                  ha_measure_words(&r->measure[measure]));
    cli_block(doc, CLI_VALUES)->is_attached = true;
    doc->last->column[0].least = 10;
    if (first > 0) {
        add_bar(doc, "never", first, most);
    }
    for (uint32_t b = 0; b < n_bins; b++) {
        add_bar(doc, ha_about(low_s * exp(b * width), 3).s, count[b], most);
    }
    if (end < r->n) {
        add_bar(doc, "never ends", r->n - end, most);
    }
}

/* Adds the command that plays one repetition step by step. */
static void propose_longest(struct cli_document *doc, const struct cli_drill_subject *s,
                            uint64_t seed)
{
    if (doc->is_quiet) {
        return;
    }
    cli_begin_commands(doc, NULL);
    cli_add_design_command(doc, "nines trace", s->request);
    if (s->file != NULL) {
        cli_add(doc, " --scenario ");
        cli_put_word(doc->more, s->file);
    }
    if (s->number > 0) {
        cli_add(doc, " --only %u", s->number);
    }
    cli_drill_put(doc->more, s->flags);
    cli_add(doc, " --seed %" PRIu64, seed);
    cli_cell(doc, "the longest, step by step");
}

static void document(struct cli_document *doc, const void *answer)
{
    const struct cli_repeats_answer *a = answer;
    const struct ha_repeats *r = a->repeats;

    cli_add_subject(doc, a->subject);
    if (r->n == 0) {
        return;
    }
    const uint32_t varying = ha_repeats_varying(r);

    cli_paragraph(doc,
                  "%u repetition%s with random delays, seeds %" PRIu64 " to %" PRIu64,
                  r->n, cli_plural(r->n), r->seed, r->seed + r->n - 1);
    doc->indent = 2;
    add_quantiles(doc, r);
    if (varying < r->n_measures) {
        add_histogram(doc, r, varying);
        propose_longest(doc, a->subject, ha_repeats_longest(r, varying));
    }
}

const struct cli_view cli_repeats_view = {.document = document,
                                          .tree = cli_repeats_json,
                                          .rows = cli_repeats_rows,
                                          .table_name = "text"};
