/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * nines trace: what happens, minute by minute, when something fails.
 *
 * It plays a drill, or one year of a simulated history again, and explains the outages.
 */
#include <inttypes.h>
#include <string.h>

#include "cli/commands/commands.h"
#include "cli/console/color.h"
#include "cli/console/command_line.h"
#include "cli/console/drill_flags.h"
#include "cli/console/error.h"
#include "cli/console/progress.h"
#include "cli/console/signals.h"
#include "cli/formats/trace_formats.h"
#include "models/drills/scenario.h"
#include "models/text/file.h"
#include "models/text/input_faults.h"
#include "models/text/suggest.h"

#define SEARCHED_YEARS 100
#define MOST_REPEATS   1000000
#define MOST_SCENARIOS 1000000
#define ZONE_REPEATS   100        /* of `--lose zone` */
#define NO_SEED        UINT64_MAX /* --seed is not given */

static const struct cli_usage usage = {
    .name = "trace",
    .synopsis = "nines trace FILE [-f FILE]... [flags]",
    .about =
        "What happens, minute by minute, when something fails: a drill, or one year "
        "of a\nsimulated history with the causes of each outage.",
    .examples = "  nines trace vcluster.yaml -f host.yaml\n"
                "  nines trace vcluster.yaml --lose zone            # each zone\n"
                "  nines trace vcluster.yaml --lose zone=b\n"
                "  nines trace vcluster.yaml --drain b2 --lose leader@2m\n"
                "  nines trace vcluster.yaml --lose zone=b --at 12m\n"
                "  nines trace vcluster.yaml --worst\n"
                "  nines trace vcluster.yaml --year 7 --around 2",
    .after =
        "Exit codes: 0 done; 1 could not finish; 2 wrong usage, design or "
        "scenario;\n3 a drill did not go as the scenario expects; 130 interrupted.",
};

struct asked {
    struct cli_input input;
    struct cli_talk talk;
    struct cli_drill drill;
    const char *scenario; /* file; NULL: none */
    uint64_t only;        /* number of the scenario in the file; 0: all */
    double at_s;          /* --at; negative: not given */
    uint64_t repeat;      /* 0: once, with typical delays */
    int format;           /* enum cli_trace_format */
    uint64_t seed;        /* NO_SEED: histories take 1, a single drill typical delays */
    uint64_t year, around, years;
    bool is_worst;
    const char *service;
};

static int parse(int argc, char **argv, struct asked *a)
{
    const struct cli_option rows[] = {
        CLI_ROWS_INPUT(&a->input),
        CLI_ROW_REPLICAS(&a->input),
        CLI_ROWS_DRILL(&a->drill),
        {0, "scenario", CLI_OPT_TEXT, &a->scenario, "FILE", NULL,
         "play the steps of a file (kind: Scenario), and check what it expects"},
        {0, "only", CLI_OPT_UINT, &a->only, "N", NULL, "only scenario N of the file"},
        {0, "repeat", CLI_OPT_UINT, &a->repeat, "N", NULL,
         "play the drill N times with random delays, and show the spread"},
        {0, "at", CLI_OPT_DURATION, &a->at_s, "TIME", NULL,
         "show the state after TIME: pods, nodes, leaders, quorum, volumes"},
        {0, NULL, CLI_OPT_HEADING, NULL, NULL, NULL, "History"},
        {0, "year", CLI_OPT_UINT, &a->year, "N", NULL,
         "which simulated year to show (default 1)"},
        {0, "around", CLI_OPT_UINT, &a->around, "OUTAGE", NULL,
         "only this outage of the year, by its number"},
        {0, "worst", CLI_OPT_FLAG, &a->is_worst, NULL, NULL,
         "find the longest outage and show it"},
        {0, "years", CLI_OPT_UINT, &a->years, "N", NULL,
         "number of years that --worst searches (default 100)"},
        {0, "service", CLI_OPT_TEXT, &a->service, "NAME", NULL,
         "whose outages to show: api-read (default), control-loop, dns, data, ..."},
        {0, "seed", CLI_OPT_UINT, &a->seed, "N", NULL,
         "random seed (default 1; a single drill: typical delays instead)"},
        {0, NULL, CLI_OPT_HEADING, NULL, NULL, NULL, "Output"},
        {'o', "output", CLI_OPT_CHOICE, &a->format, "FORMAT", cli_trace_choices,
         "format on standard output (default text)"},
        CLI_ROWS_TALK(&a->talk),
        CLI_ROWS_END};

    return cli_parse_design(&usage, rows, argc, argv, &a->input);
}

static int find_service(const struct asked *a, const struct sim_model *model,
                        uint32_t *service, struct sim_err *err)
{
    struct ha_suggest near;

    *service = 0;
    if (a->service == NULL) {
        return 0;
    }
    ha_suggest_init(&near, a->service);
    for (uint32_t s = 0; s < model->n_services; s++) {
        if (strcmp(model->service[s], a->service) == 0) {
            *service = s;
            return 0;
        }
        ha_suggest_offer(&near, model->service[s]);
    }
    sim_err_set(err, SIM_ERR_USAGE, "--service: there is no service \"%s\"",
                a->service);
    ha_suggest_hint(err, &near, NULL);
    return -(int)SIM_ERR_USAGE;
}

static int refuse_around(const struct asked *a, const struct ha_trace *trace,
                         uint32_t service, struct sim_err *err)
{
    sim_err_set(err, SIM_ERR_USAGE, "--around %llu: year %llu has %u outages",
                (unsigned long long)a->around, (unsigned long long)trace->year,
                ha_trace_count(trace, service));
    sim_err_hint(err, "leave --around out to list them");
    return cli_fail(err);
}

/* ---- drills ---- */

struct drill {
    struct ha_drill ready;
    struct ha_drill_plan plan;
    uint32_t n_measures;
    struct ha_measure measure[HA_MOST_MEASURES];
    const char *name, *title, *about; /* NULL without a scenario */
    uint32_t number;  /* of the scenario in its file; 0: the file has one */
    uint32_t service; /* shaded in charts */
};

static uint64_t seed_of(const struct asked *a)
{
    return a->seed == NO_SEED ? 1 : a->seed;
}

/* Plays the drill once: with typical delays, or those that a repetition with this seed
 * has. */
static int play_once(const struct asked *a, const struct drill *d, struct sim_err *err)
{
    struct ha_measuring measuring = {
        .drill = &d->ready, .n = d->n_measures, .measure = d->measure, .began_s = -1};
    const struct ha_drill_run how = {.seed = a->seed == NO_SEED ? 0 : a->seed,
                                     .until_s = a->at_s,
                                     .measuring = &measuring};
    struct ha_trace played;
    const struct cli_trace_view view = {.trace = &played,
                                        .service = d->service,
                                        .plan = &d->plan,
                                        .scenario = d->name,
                                        .measured = &measuring,
                                        .is_quiet = a->talk.is_quiet,
                                        .is_verbose = a->talk.is_verbose};
    bool is_met = true;
    int rc;

    if (a->format == CLI_TRACE_TEXT && a->at_s < 0) {
        cli_trace_head(stdout, &d->ready.target, d->title, d->about);
    }
    ha_drill_play(&d->ready, &d->plan, &how, &played);
    if (a->at_s >= 0) {
        cli_trace_state(stdout, &played, a->at_s);
    } else {
        cli_trace_write(stdout, a->format, &view);
    }
    rc = ha_flush_stdout(err);
    ha_trace_release(&played);
    for (uint32_t i = 0; i < d->n_measures && a->at_s < 0; i++) {
        is_met = is_met && ha_measure_is_met(&d->measure[i], measuring.value_s[i]);
    }
    return rc != 0 ? cli_fail(err) : is_met ? CLI_EXIT_DONE : CLI_EXIT_NO;
}

/* The command that plays the longest repetition step by step. */
static void put_longest(FILE *out, const struct asked *a, const struct drill *d,
                        const struct ha_repeats *r)
{
    const struct ha_design_request request = cli_input_request(&a->input);
    const uint32_t measure = ha_repeats_varying(r);

    if (a->talk.is_quiet || measure == r->n_measures) {
        return;
    }
    fputs("\n  ", out);
    cli_put_commands(out, "nines trace");
    cli_put_design(out, &request);
    if (a->scenario != NULL) {
        fputs(" --scenario ", out);
        cli_put_word(out, a->scenario);
    }
    if (d->number > 0) {
        fprintf(out, " --only %u", d->number);
    }
    cli_drill_put(out, &a->drill);
    fprintf(out, " --seed %" PRIu64 "   %s# the longest, step by step%s\n",
            ha_repeats_longest(r, measure), cli_color_on(out, CLI_QUIET),
            cli_color_off(out, CLI_QUIET));
}

/* Plays it --repeat times, with fresh delays. */
static int play_often(const struct asked *a, const struct drill *d, struct sim_err *err)
{
    struct ha_repeats repeats;
    bool is_met = true;
    int rc;

    if (a->format == CLI_TRACE_TEXT) {
        cli_trace_head(stdout, &d->ready.target, d->title, d->about);
    }
    ha_repeats_play(&d->ready, &d->plan, d->n_measures, d->measure, seed_of(a),
                    (uint32_t)a->repeat, &cli_stop, &repeats);
    if (a->format == CLI_TRACE_CSV) {
        cli_repeats_csv(stdout, &repeats);
    } else if (a->format == CLI_TRACE_JSON) {
        cli_repeats_json(stdout, &repeats, d->name);
    } else if (repeats.n > 0) {
        cli_repeats_text(stdout, &repeats);
        put_longest(stdout, a, d, &repeats);
    }
    rc = ha_flush_stdout(err);
    for (uint32_t m = 0; m < d->n_measures; m++) {
        is_met = is_met && ha_repeats_met(&repeats, m) >= HA_REPEATS_ENOUGH;
    }
    ha_repeats_release(&repeats);
    return rc != 0            ? cli_fail(err)
           : cli_is_stopped() ? CLI_EXIT_INTERRUPTED
           : is_met           ? CLI_EXIT_DONE
                              : CLI_EXIT_NO;
}

/* `--lose zone` without a name: each zone in turn. */
static int play_each_zone(const struct asked *a, const struct drill *d,
                          struct sim_err *err)
{
    const struct cli_zone_losses losses = {.drill = &d->ready,
                                           .flags = &a->drill,
                                           .seed = seed_of(a),
                                           .n = a->repeat > 0 ? (uint32_t)a->repeat
                                                              : ZONE_REPEATS,
                                           .stop = &cli_stop,
                                           .is_quiet = a->talk.is_quiet};

    cli_trace_head(stdout, &d->ready.target, NULL, NULL);
    cli_trace_each_zone(stdout, &losses);
    return ha_flush_stdout(err) != 0 ? cli_fail(err)
           : cli_is_stopped()        ? CLI_EXIT_INTERRUPTED
                                     : CLI_EXIT_DONE;
}

/* Takes steps and measures from the scenario file, or else from the flags. */
static int settle(const struct asked *a, struct ha_scenario *scenario, struct drill *d,
                  struct sim_err *err)
{
    int rc;

    if (scenario == NULL) {
        d->name = d->title = NULL;
        d->n_measures = ha_measures_default(d->ready.target.model, d->measure);
        return cli_drill_plan(&a->drill, &d->ready, &d->plan, err);
    }
    rc = ha_scenario_settle(scenario, &d->ready, err);
    d->name = d->title = scenario->name;
    d->number = scenario->number;
    if (d->number > 0) {
        d->title = sim_arena_printf(&scenario->arena, "Scenario %u of %u: %s",
                                    d->number, scenario->n_docs, scenario->name);
    }
    d->about = scenario->about;
    d->plan = scenario->plan;
    d->n_measures = scenario->n_measures;
    memcpy(d->measure, scenario->measure, sizeof(d->measure));
    if (rc == 0 && d->n_measures == 0) {
        d->n_measures = ha_measures_default(d->ready.target.model, d->measure);
    }
    return rc;
}

static int drill(const struct asked *a, struct ha_scenario *scenario,
                 const struct ha_target *target)
{
    static struct drill d; /* large; a process drills once */
    struct sim_err err;
    int rc = ha_drill_open(&d.ready, target, &err);
    int code;

    if (rc != 0) {
        return cli_fail(&err);
    }
    rc = find_service(a, target->model, &d.service, &err);
    if (rc == 0 && cli_drill_is_any_zone(&a->drill) && a->at_s < 0 &&
        a->format == CLI_TRACE_TEXT) {
        code = play_each_zone(a, &d, &err);
        ha_drill_close(&d.ready);
        return code;
    }
    rc = rc == 0 ? settle(a, scenario, &d, &err) : rc;
    code = rc != 0         ? cli_fail(&err)
           : a->repeat > 0 ? play_often(a, &d, &err)
                           : play_once(a, &d, &err);
    ha_drill_close(&d.ready);
    return code;
}

/* The scenario's own design, unless the flags name another. */
static int name_design(const struct asked *a, const struct ha_scenario *scenario,
                       struct ha_design_request *request, struct sim_err *err)
{
    if (scenario->n_docs > 1 && a->only == 0 && a->format > CLI_TRACE_JSON) {
        sim_err_set(err, SIM_ERR_USAGE, "this format shows one scenario; %s has %u",
                    a->scenario, scenario->n_docs);
        sim_err_hint(err, "name one: --only 1");
        return -(int)SIM_ERR_USAGE;
    }
    if (request->n_files > 0) {
        return 0;
    }
    request->n_files = scenario->n_files;
    request->file = scenario->file;
    return ha_scenario_check_design(scenario, err);
}

/* Mistakes in `set` are reported at their place in this scenario. */
static const struct ha_scenario *loading;
static ha_fault_listener *report;

static void report_placed(const struct sim_err *err)
{
    struct sim_err placed = *err;

    ha_scenario_place(loading, &placed);
    report(&placed);
}

static int load(const struct ha_scenario *scenario,
                const struct ha_design_request *request, struct ha_target *target,
                struct sim_err *err)
{
    int rc;

    loading = scenario;
    report = ha_fault_listen(report_placed);
    rc = ha_target_load(request, target, err);
    ha_fault_listen(report);
    if (rc != 0) {
        ha_scenario_place(scenario, err);
    }
    return rc;
}

/* Plays one scenario of the file, on the design that the flags name, or else on its
 * own. *n_docs becomes the number of scenarios in the file. */
static int play_scenario(const struct asked *a, uint32_t which, uint32_t *n_docs)
{
    struct ha_design_request request = cli_input_request(&a->input);
    static struct ha_scenario scenario; /* large */
    struct cli_list sets = {0, NULL};
    struct ha_target target;
    struct sim_err err;
    int code;

    if (ha_scenario_read(a->scenario, which, &scenario, &err) != 0) {
        return cli_fail(&err);
    }
    *n_docs = scenario.n_docs;
    if (name_design(a, &scenario, &request, &err) != 0) {
        ha_scenario_release(&scenario);
        return cli_fail(&err);
    }
    for (uint32_t i = 0; i < scenario.n_sets; i++) {
        cli_list_add(&sets, scenario.set[i]);
    }
    for (uint32_t i = 0; i < a->input.sets.n; i++) {
        cli_list_add(&sets, a->input.sets.item[i]);
    }
    request.n_sets = sets.n;
    request.set = sets.item;
    if (load(&scenario, &request, &target, &err) != 0) {
        code = cli_fail(&err);
    } else {
        code = drill(a, &scenario, &target);
        ha_target_release(&target);
    }
    cli_list_release(&sets);
    ha_scenario_release(&scenario);
    return code;
}

/* Plays the scenarios of the file. An expectation that is missed does not end it. */
static int play_scenarios(const struct asked *a)
{
    uint32_t n_docs = 1;
    int worst = CLI_EXIT_DONE;

    if (a->only > 0) {
        return play_scenario(a, (uint32_t)(a->only - 1), &n_docs);
    }
    for (uint32_t i = 0; i < n_docs; i++) {
        if (i > 0 && a->format == CLI_TRACE_TEXT) {
            putchar('\n');
        }
        const int code = play_scenario(a, i, &n_docs);

        if (code != CLI_EXIT_DONE && code != CLI_EXIT_NO) {
            return code;
        }
        worst = code > worst ? code : worst;
    }
    return worst;
}

/* ---- histories ---- */

/* Plays the year again, up to --at after the first failure of the outage. */
static void put_state_around(const struct asked *a, const struct ha_trace *t,
                             uint32_t service)
{
    const struct ha_trace_outage *o = ha_trace_outage(t, service, a->around);
    const struct ha_episode e = ha_trace_episode(t, o);
    struct ha_trace now;

    ha_trace_until(&now, t->target, t->seed, t->year,
                   t->line.event[e.first].time_s + a->at_s);
    cli_trace_title(stdout, t, o);
    cli_trace_chain(stdout, &o->chain);
    putchar('\n');
    cli_trace_state(stdout, &now, a->at_s);
    ha_trace_release(&now);
}

static struct ha_longest find_worst(const struct asked *a,
                                    const struct ha_target *target, uint32_t service)
{
    struct cli_progress progress;
    struct cli_progress_of of = {&progress, target->name, target->model->year_s};
    struct sim_study study = sim_study_default();

    study.seed = seed_of(a);
    study.years = (double)a->years;
    study.focus = service;
    study.stop = &cli_stop;
    study.progress = cli_progress_show;
    study.progress_context = &of;
    cli_progress_start(&progress, &a->talk);

    const struct ha_longest longest = ha_trace_longest(target, &study, HA_ALL_OUTAGES);

    cli_progress_end(&progress);
    return longest;
}

static int trace(struct asked *a, const struct ha_target *target)
{
    struct cli_trace_view view = {.is_quiet = a->talk.is_quiet,
                                  .is_verbose = a->talk.is_verbose};
    struct ha_trace history;
    struct sim_err err;
    int code = CLI_EXIT_DONE;

    if (find_service(a, target->model, &view.service, &err) != 0) {
        return cli_fail(&err);
    }
    if (a->at_s >= 0 && !(target->has_design && (a->is_worst || a->around > 0))) {
        sim_err_set(&err, SIM_ERR_USAGE, "--at needs a design and a beginning");
        sim_err_hint(&err, "add --around OUTAGE, --worst, or a drill such as --lose "
                           "zone=a");
        return cli_fail(&err);
    }
    if (a->format == CLI_TRACE_TEXT && a->at_s < 0) {
        cli_trace_head(stdout, target, NULL, NULL);
    }
    if (a->is_worst) {
        const struct ha_longest longest = find_worst(a, target, view.service);

        if (!longest.is_found) {
            printf("No outage in %.0f simulated years.\n", longest.searched_years);
            return CLI_EXIT_DONE;
        }
        a->year = longest.year;
        a->around = longest.number;
        view.searched_years = longest.searched_years;
    }
    ha_trace_year(&history, target, seed_of(a), a->year);
    view.trace = &history;
    view.around = a->around;
    if (a->around > ha_trace_count(&history, view.service)) {
        code = refuse_around(a, &history, view.service, &err);
    } else {
        if (a->at_s >= 0) {
            put_state_around(a, &history, view.service);
        } else {
            cli_trace_write(stdout, a->format, &view);
        }
        code = ha_flush_stdout(&err) != 0 ? cli_fail(&err)
               : cli_is_stopped()         ? CLI_EXIT_INTERRUPTED
                                          : CLI_EXIT_DONE;
    }
    ha_trace_release(&history);
    return code;
}

static int check(const struct asked *a, struct sim_err *err)
{
    if (a->input.files.n == 0 && a->scenario == NULL) {
        sim_err_set(err, SIM_ERR_USAGE, "no design: name its file");
        sim_err_hint(err, "nines trace vcluster.yaml");
        return -(int)SIM_ERR_USAGE;
    }
    if (a->repeat > MOST_REPEATS) {
        return sim_err_set(err, SIM_ERR_USAGE, "--repeat: at most %d", MOST_REPEATS);
    }
    if (a->scenario != NULL && cli_drill_is_asked(&a->drill)) {
        sim_err_set(err, SIM_ERR_USAGE, "--scenario has steps of its own");
        sim_err_hint(err,
                     "leave --lose, --drain and --do out, or add them to the file");
        return -(int)SIM_ERR_USAGE;
    }
    if (a->only > 0 && a->scenario == NULL) {
        return sim_err_set(err, SIM_ERR_USAGE, "--only needs --scenario FILE");
    }
    if (a->only > MOST_SCENARIOS) {
        return sim_err_set(err, SIM_ERR_USAGE, "--only: at most %d", MOST_SCENARIOS);
    }
    if (a->repeat > 0 && !cli_drill_is_asked(&a->drill) && a->scenario == NULL) {
        sim_err_set(err, SIM_ERR_USAGE, "--repeat needs a drill");
        sim_err_hint(err, "add --lose zone=a, --drain NODE, --do ORDER or --scenario");
        return -(int)SIM_ERR_USAGE;
    }
    if (a->at_s >= 0 && (a->repeat > 0 || a->format != CLI_TRACE_TEXT)) {
        return sim_err_set(err, SIM_ERR_USAGE, "--at prints text, of one drill: %s",
                           a->repeat > 0 ? "leave --repeat out; --seed N shows one of "
                                           "its repetitions"
                                         : "leave -o out");
    }
    if (a->repeat > 0 && a->format > CLI_TRACE_CSV) {
        return sim_err_set(err, SIM_ERR_USAGE,
                           "--repeat has no picture: use -o text, json or csv");
    }
    if (a->year == 0 || a->years == 0) {
        return sim_err_set(err, SIM_ERR_USAGE, "%s: years count from 1",
                           a->year == 0 ? "--year" : "--years");
    }
    return 0;
}

static int load_and_trace(struct asked *a)
{
    const struct ha_design_request request = cli_input_request(&a->input);
    struct ha_target target;
    struct sim_err err;
    int code;

    if (check(a, &err) != 0) {
        return cli_fail(&err);
    }
    if (a->scenario != NULL) {
        return play_scenarios(a);
    }
    if (ha_target_load(&request, &target, &err) != 0) {
        return cli_fail(&err);
    }
    code = cli_drill_is_asked(&a->drill) ? drill(a, NULL, &target) : trace(a, &target);
    ha_target_release(&target);
    return code;
}

int cmd_trace(int argc, char **argv)
{
    struct asked a = {.seed = NO_SEED,
                      .year = 1,
                      .years = SEARCHED_YEARS,
                      .at_s = -1,
                      .drill = cli_drill_default()};
    int code = parse(argc, argv, &a);

    if (code == CLI_PARSED) {
        code = load_and_trace(&a);
    }
    cli_drill_release(&a.drill);
    cli_input_release(&a.input);
    return code;
}
