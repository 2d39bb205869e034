/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A repeated drill: quantiles of each measure, and how the first measure that varies is
 * distributed. For the loss of each zone in turn: a row for each zone.
 */
#include <inttypes.h>
#include <math.h>

#include "cli/views/trace_view.h"

#define BINS      12
#define BAR_CELLS 40
#define LONG_S    60.0 /* shorter outages are elections */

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

uint32_t cli_count_long(const struct ha_repeats *r, uint32_t measure)
{
    const double *value_s = r->sorted_s + (size_t)measure * r->n;
    uint32_t n = 0;

    while (n < r->n && value_s[r->n - 1 - n] > LONG_S) {
        n++;
    }
    return n;
}

static void add_quantiles(struct cli_document *doc, const struct ha_repeats *r)
{
    static const double quantile[] = {0.05, 0.5, 0.95, 1.0};
    bool has_range = false;

    for (uint32_t m = 0; m < r->n_measures; m++) {
        has_range |= r->measure[m].has_range;
    }
    cli_table(doc, "MEASURE", "5 %", "MEDIAN", "95 %", "LONGEST",
              has_range ? "EXPECTED" : NULL);
    for (uint32_t m = 0; m < r->n_measures; m++) {
        cli_row(doc, ha_service_words(r->measure[m].name));
        for (uint32_t c = 0; c < 4; c++) {
            cli_cell(doc, "%s", cli_measured(ha_repeats_quantile(r, m, quantile[c])).s);
        }
        if (r->measure[m].has_range) {
            cli_cell(doc, "%s: met in %.0f %%%s", cli_expected(doc, &r->measure[m]),
                     100 * ha_repeats_met(r, m),
                     ha_repeats_met(r, m) >= HA_REPEATS_ENOUGH ? "" : ", too few");
        }
    }
}

static void add_bar(struct cli_document *doc, const char *label, uint32_t count,
                    uint32_t most)
{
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
                  ha_service_words(r->measure[measure].name));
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

/* Adds the command that plays one repetition step by step; `zone` may be NULL. */
static void propose_longest(struct cli_document *doc, const struct cli_drill_subject *s,
                            const char *zone, uint64_t seed)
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
    if (zone != NULL) {
        cli_drill_put_zone(doc->more, s->flags, zone);
    } else {
        cli_drill_put(doc->more, s->flags);
    }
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
        propose_longest(doc, a->subject, NULL, ha_repeats_longest(r, varying));
    }
}

/* "22 %: 5 h 40 min": the share of long outages, and their median. */
static void add_long_share(struct cli_document *doc, const struct ha_repeats *r,
                           uint32_t measure)
{
    const double *value_s = r->sorted_s + (size_t)measure * r->n;
    const uint32_t n_long = cli_count_long(r, measure);

    if (n_long == 0) {
        cli_cell(doc, "never");
    } else {
        cli_cell(doc, "%.3g %%: %s", 100.0 * n_long / r->n,
                 cli_measured(value_s[r->n - 1 - n_long / 2]).s);
    }
}

static void zones_document(struct cli_document *doc, const void *answer)
{
    const struct cli_repeats_answer *a = answer;
    const struct ha_repeats *r = a->repeats;
    uint32_t worst = 0;

    cli_add_subject(doc, a->subject);
    if (a->n_zones == 0) {
        return;
    }
    cli_paragraph(doc,
                  "Each zone is lost %u times, each time with the pods placed anew. "
                  "How often is a "
                  "service down for more than a minute, and how long (median)?",
                  r->n);
    doc->last->is_folded = true;
    doc->indent = 2;
    cli_table(doc, "ZONE LOST");
    for (uint32_t m = 0; m < r->n_measures; m++) {
        cli_cell(doc, "%s", ha_service_words(r->measure[m].name));
    }
    for (uint32_t z = 0; z < a->n_zones; z++) {
        cli_row(doc, a->zone[z]);
        for (uint32_t m = 0; m < r->n_measures; m++) {
            add_long_share(doc, &r[z], m);
        }
        if (ha_repeats_quantile(&r[z], 0, 1) > ha_repeats_quantile(&r[worst], 0, 1)) {
            worst = z;
        }
    }
    propose_longest(doc, a->subject, a->zone[worst], ha_repeats_longest(&r[worst], 0));
}

const struct cli_view cli_repeats_view = {.document = document,
                                          .tree = cli_repeats_json,
                                          .rows = cli_repeats_rows,
                                          .table_name = "text"};
const struct cli_view cli_zones_view = {.document = zones_document,
                                        .table_name = "text"};
