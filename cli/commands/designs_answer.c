/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What `run`, `compare` and `report` do alike. The charts of a report are drawn as SVG
 * in a temporary directory (TMPDIR), and read from there.
 */
#include "cli/commands/designs_answer.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/console/signals.h"
#include "plots/draw_charts.h"
#include "plots/gantt.h"
#include "plots/gnuplot.h"
#include "sim/check.h"

#define SEARCHED_YEARS 20 /* "worst year in 20" of `nines run` */

int cli_check_results(const struct cli_outputs *outputs, const struct cli_files *files,
                      const struct cli_effort *effort, struct sim_err *err)
{
    if (!effort->slo.is_asked && cli_outputs_need(outputs, CLI_FROM_TESTS)) {
        sim_err_set(err, SIM_ERR_USAGE, "the format junit needs an SLO");
        sim_err_hint(err, "add one, for example --slo 99.99");
        return -(int)SIM_ERR_USAGE;
    }
    return cli_outputs_check(outputs, files, err);
}

uint32_t cli_listed_mistakes(const struct cli_outputs *outputs)
{
    const bool has_text = cli_outputs_need(outputs, CLI_FROM_DOCUMENT) ||
                          cli_outputs_need(outputs, CLI_FROM_DETAILS);

    if (cli_outputs_need(outputs, CLI_FROM_PAGE)) {
        return HA_MOST_FINDINGS;
    }
    return has_text && !outputs->talk->is_quiet ? CLI_TABLE_MISTAKES : 0;
}

int cli_compare_designs(const struct cli_effort *effort, const struct cli_talk *talk,
                        struct ha_comparison *c, struct ha_advice *advice,
                        uint32_t n_listed, bool has_report, struct sim_err *err)
{
    static const char *const version[] = {"gnuplot", "--version", NULL};
    int rc =
        has_report ? plot_process_run(version, NULL, PLOT_PROCESS_LIMIT_S, err) : 0;

    const unsigned losses = n_listed > 0 ? HA_LOSE_ZONES : 0;
    const struct ha_advice_wishes wishes = {.prices_fixes = has_report || n_listed > 0,
                                            .prices_notes = has_report,
                                            .losses =
                                                has_report ? HA_LOSE_ALL : losses};

    return rc == 0 ? cli_effort_advise(effort, talk, c, wishes, advice, err) : rc;
}

/* ---- the report ---- */

static int draw_charts(struct sim_arena *arena, struct cli_report_answer *report,
                       struct sim_err *err)
{
    static const char *const name[] = {"causes", "topology", "survival",
                                       "years",  "inputs",   "pareto"};
    int rc = 0;

    for (size_t i = 0; rc == 0 && i < sizeof(name) / sizeof(name[0]); i++) {
        struct plot_picture picture;

        rc = plot_chart_svg(report->compared.advice, name[i], arena, &picture, err);
        if (picture.has_finding) {
            report->chart[report->n_charts++] =
                (struct cli_picture){picture.wide, picture.narrow};
        }
    }
    return rc;
}

static const char *draw_gantt(struct sim_arena *arena, struct plot_gantt gantt,
                              bool is_narrow)
{
    char *text = NULL;
    size_t length;
    FILE *memory = cli_allocated(open_memstream(&text, &length));

    gantt.is_narrow = is_narrow;
    plot_gantt_write(memory, &gantt);
    fclose(memory);
    const char *svg = sim_arena_strdup(arena, cli_allocated(text));

    free(text);
    return svg;
}

/* Outages that strike every design, such as a wrong change, are left out if there are
 * others: they show nothing of this design. */
static void find_outage(struct sim_arena *arena, const struct ha_finding *f,
                        uint64_t seed, struct cli_report_outage *out)
{
    struct sim_study study = sim_study_default();
    struct ha_trace t;

    study.seed = seed;
    study.years = out->searched_years = SEARCHED_YEARS;
    study.focus = f->focus;
    study.stop = &cli_stop;
    struct ha_longest longest =
        ha_trace_longest(f->target, &study, HA_OUTAGES_OF_DESIGN);

    out->is_of_design = longest.is_found;
    if (!longest.is_found) {
        longest = ha_trace_longest(f->target, &study, HA_ALL_OUTAGES);
    }
    out->is_found = longest.is_found;
    if (!longest.is_found) {
        return;
    }
    out->year = longest.year;
    out->number = longest.number;
    ha_trace_year(&t, f->target, seed, longest.year);
    const struct ha_trace_outage *o = ha_trace_outage(&t, f->focus, longest.number);
    const struct ha_episode e = ha_trace_episode(&t, o);
    const struct plot_gantt gantt = {.trace = &t,
                                     .service = f->focus,
                                     .from_s = t.line.event[e.first].time_s,
                                     .to_s = t.line.event[e.end - 1].time_s,
                                     .title = out->summary.sentence[0]};

    ha_outage_summarise(&t, o, &out->summary);
    out->picture.wide = draw_gantt(arena, gantt, false);
    out->picture.narrow = draw_gantt(arena, gantt, true);
    ha_trace_release(&t);
}

int cli_write_report(const char *path, struct cli_report_answer *report,
                     struct sim_err *err)
{
    const struct ha_finding *first = &report->compared.comparison->finding[0];
    struct sim_arena arena;
    int rc;

    sim_arena_init(&arena);
    cli_signals_hold(); /* no temporary directory remains */
    rc = draw_charts(&arena, report, err);
    cli_signals_release();
    if (rc == 0 && first->target->has_design) {
        find_outage(&arena, first, report->compared.effort->seed, &report->outage);
    }
    rc = rc == 0 ? cli_write_file(path, "html", &cli_report_view, report, err) : rc;
    sim_arena_clear(&arena);
    return rc;
}
