/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The part of a report that shows a bad day: the longest outage of the first design in
 * twenty simulated years, as a chart, in five sentences, and with the command that
 * shows every step. Outages that strike every design, such as a wrong change, are left
 * out if there are others: they show nothing of this one.
 */
#include <inttypes.h>

#include "cli/console/command_line.h"
#include "cli/console/signals.h"
#include "cli/formats/formats.h"
#include "models/drills/outage_summary.h"
#include "plots/gantt.h"

#define SEARCHED_YEARS 20 /* "worst year in 20" of `nines run` */

static void put_sentences(FILE *out, const struct ha_outage_summary *summary)
{
    fputs("<p>", out);
    for (int i = 0; i < HA_SUMMARY_SENTENCES; i++) {
        fputs(i > 0 ? " " : "", out);
        ha_xml_text(out, summary->sentence[i]);
    }
    fputs("</p>\n", out);
}

static void put_command(FILE *out, const struct ha_trace *t, uint64_t number)
{
    char text[4096];
    FILE *line = fmemopen(text, sizeof(text), "w");

    if (line == NULL) {
        return; /* the page is complete without it */
    }
    fputs("nines trace", line);
    cli_put_design(line, &t->target->request);
    fprintf(line, " --seed %" PRIu64 " --year %" PRIu64 " --around %" PRIu64, t->seed,
            t->year, number);
    fclose(line);
    text[sizeof(text) - 1] = '\0';
    fputs("<pre>", out);
    ha_xml_text(out, text);
    fputs("</pre>\n", out);
}

void cli_report_outage(FILE *out, const struct ha_finding *finding, uint64_t seed)
{
    const struct ha_target *target = finding->target;
    struct sim_study study = sim_study_default();
    struct ha_longest longest = {.is_found = false};
    struct ha_outage_summary summary;
    struct ha_trace t;
    bool is_of_design = false;

    study.seed = seed;
    study.years = SEARCHED_YEARS;
    study.focus = finding->focus;
    study.stop = &cli_stop;
    if (target->has_design) {
        longest = ha_trace_longest(target, &study, HA_OUTAGES_OF_DESIGN);
        is_of_design = longest.is_found;
    }
    if (target->has_design && !is_of_design) {
        longest = ha_trace_longest(target, &study, HA_ALL_OUTAGES);
    }
    if (!longest.is_found) {
        return;
    }
    ha_trace_year(&t, target, seed, longest.year);
    const struct ha_trace_outage *o =
        ha_trace_outage(&t, finding->focus, longest.number);
    const struct ha_episode e = ha_trace_episode(&t, o);

    ha_outage_summarise(&t, o, &summary);
    fputs("<h2>", out);
    ha_xml_text(out, target->name);
    fprintf(out, ": the longest outage in %d years%s</h2>\n", SEARCHED_YEARS,
            is_of_design ? " that the design can change" : "");
    for (int is_narrow = 0; is_narrow < 2; is_narrow++) {
        fprintf(out, "<figure class=\"%s\">\n", is_narrow ? "phone" : "screen");
        plot_gantt_write(out,
                         &(struct plot_gantt){.trace = &t,
                                              .service = finding->focus,
                                              .from_s = t.line.event[e.first].time_s,
                                              .to_s = t.line.event[e.end - 1].time_s,
                                              .title = summary.sentence[0],
                                              .is_narrow = is_narrow});
        fputs("</figure>\n", out);
    }
    put_sentences(out, &summary);
    put_command(out, &t, longest.number);
    ha_trace_release(&t);
}
