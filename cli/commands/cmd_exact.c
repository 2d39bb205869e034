/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * nines exact: the answer without sampling.
 *
 * A reliability system or a reference problem gets every answer that its kind has,
 * under the names of the problem format. In JSON, numbers are strings of 17 digits, as
 * in the problem files. A design is handed to `nines run --method exact`.
 */
#include <jansson.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "cli/commands/commands.h"
#include "cli/console/error.h"
#include "cli/console/options.h"
#include "cli/console/signals.h"
#include "cli/formats/formats.h"
#include "cli/formats/json_tree.h"
#include "models/blocks/blocks.h"
#include "models/text/number_text.h"
#include "models/text/units.h"
#include "models/text/version.h"
#include "models/problems/exact_answers.h"

#define MOST_ORDER  100
#define MOST_STATES 100000000

static const struct cli_usage usage = {
    .name = "exact",
    .synopsis = "nines exact FILE [-f FILE]... [flags]",
    .about = "The answer without sampling: closed forms, or the Markov chain of the "
             "model.\nFor a design, it is nines run --method exact.",
    .examples = "  nines exact system.yaml\n"
                "  nines exact system.yaml --exceeds 5m --exceeds 1h -o json\n"
                "  nines exact small.yaml --order 8 --max-states 1000000",
    .after = "Exit codes: 0 done; 1 too large or could not finish; 2 wrong usage or "
             "input.",
};

struct asked {
    struct cli_input input;
    struct cli_output output;
    struct cli_talk talk;
    struct cli_list exceeds;
    uint64_t order;
    uint64_t max_states;
    bool wants_chain;
};

struct view {
    const struct exact_problem *problem;
    const struct exact_answers *answers;
};

static int parse(int argc, char **argv, struct asked *a)
{
    const struct cli_option rows[] = {
        CLI_ROWS_INPUT(&a->input),
        {0, NULL, CLI_OPT_HEADING, NULL, NULL, NULL, "Method"},
        {0, "order", CLI_OPT_UINT, &a->order, "N", NULL,
         "phases for each approximated distribution (default 4)"},
        {0, "max-states", CLI_OPT_UINT, &a->max_states, "N", NULL,
         "largest number of states (default 4000000)"},
        {0, "chain", CLI_OPT_FLAG, &a->wants_chain, NULL, NULL,
         "solve the Markov chain even if there is a closed form"},
        {0, "exceeds", CLI_OPT_LIST, &a->exceeds, "TIME", NULL,
         "of a system: add P(downtime in the first year > TIME); may be repeated"},
        CLI_ROWS_OUTPUT(&a->output),
        CLI_ROWS_TALK(&a->talk),
        CLI_ROWS_END};

    return cli_parse_design(&usage, rows, argc, argv, &a->input);
}

/* ---- JSON ---- */

static json_t *must(json_t *value)
{
    if (value == NULL) {
        fputs("nines: out of memory while writing JSON\n", stderr);
        exit(CLI_EXIT_FAILED);
    }
    return value;
}

static void set(json_t *object, const char *key, json_t *value)
{
    if (json_object_set_new(object, key, must(value)) != 0) {
        must(NULL);
    }
}

/* A number as a string of 17 digits; null when infinite. */
static json_t *digits(double value)
{
    char text[40];

    if (!isfinite(value)) {
        return json_null();
    }
    snprintf(text, sizeof(text), "%.17g", value);
    return json_string(text);
}

/* A text from a file may be invalid UTF-8, which jansson refuses. */
static json_t *words(const char *value)
{
    json_t *text = json_string(value);

    return text != NULL ? text : json_string("?");
}

static json_t *exceed_list(const struct exact_answers *a)
{
    json_t *list = must(json_array());

    for (uint32_t i = 0; i < a->n_thresholds; i++) {
        json_t *item = must(json_object());

        set(item, "seconds", json_real(a->threshold_s[i]));
        set(item, "probability", digits(a->prob_exceeds[i]));
        json_array_append_new(list, item);
    }
    return list;
}

static json_t *importance_map(const struct exact_answers *a)
{
    json_t *map = must(json_object());

    for (uint32_t i = 0; i < a->n_importances; i++) {
        const struct exact_importance *c = &a->importance[i];
        json_t *item = must(json_object());

        set(item, "birnbaum", digits(c->birnbaum));
        set(item, "criticality", digits(c->criticality));
        set(item, "raw", digits(c->raw));
        set(item, "rrw", digits(c->rrw));
        set(item, "trigger_share", digits(c->trigger_share));
        set(item, "down_given_outage", digits(c->down_given_outage));
        if (!isnan(c->fussell_vesely)) {
            set(item, "fussell_vesely_cutset", digits(c->fussell_vesely));
        }
        set(map, c->name, item);
    }
    return map;
}

static json_t *cut_list(const struct exact_answers *a)
{
    json_t *list = must(json_array());

    for (uint32_t i = 0; i < a->n_cuts; i++) {
        json_t *cut = must(json_array());

        for (uint32_t k = 0; k < a->cut[i].n; k++) {
            json_array_append_new(cut, must(words(a->cut[i].component[k])));
        }
        json_array_append_new(list, cut);
    }
    return list;
}

static json_t *answers_json(const struct exact_answers *a)
{
    json_t *object = must(json_object());

    for (int i = 0; i < EXACT_N_ANSWERS; i++) {
        if (!isnan(a->value[i])) {
            set(object, exact_answer_key((enum exact_answer)i), digits(a->value[i]));
        }
    }
    if (a->n_thresholds > 0 && a->prob_exceeds != NULL) {
        set(object, "year1_prob_downtime_exceeds", exceed_list(a));
    }
    if (a->n_elasticities > 0) {
        json_t *map = must(json_object());

        for (uint32_t i = 0; i < a->n_elasticities; i++) {
            set(map, a->elasticity[i].parameter, digits(a->elasticity[i].value));
        }
        set(object, "elasticity_of_steady_unavailability", map);
    }
    if (a->n_importances > 0) {
        set(object, "importance", importance_map(a));
    }
    if (a->n_cuts > 0) {
        set(object, "minimal_cut_sets", cut_list(a));
    }
    return object;
}

static void print_json(FILE *out, enum cli_format format, const struct view *v)
{
    const struct exact_problem *p = v->problem;
    const struct exact_answers *a = v->answers;
    json_t *object = must(json_object());

    set(object, "schema", json_string("nines.exact/v1"));
    set(object, "version", json_string(HA_VERSION));
    set(object, "id", words(p->model.name));
    set(object, "title", words(p->title));
    set(object, "kind", json_string(p->kind));
    set(object, "year_s", json_real(p->model.year_s));
    set(object, "method", json_string(a->method));
    set(object, "is_exact", json_boolean(a->is_exact));
    set(object, "order", json_integer(a->order));
    set(object, "states", json_integer(a->n_states));
    set(object, "lumped_states", json_integer(a->n_lumped));
    set(object, "answers", answers_json(a));
    cli_tree_write(out, object, format);
    json_decref(object);
}

/* ---- Table, Markdown, CSV ---- */

static void print_row(FILE *out, enum cli_format format, const char *name, double value)
{
    const size_t n = strlen(name);
    char number[40] = "never";

    if (!isinf(value)) {
        snprintf(number, sizeof(number), "%.10g", value);
    }
    if (format == CLI_FORMAT_CSV) {
        cli_csv_text(out, name);
        fprintf(out, ",%.17g\r\n", value);
    } else if (format == CLI_FORMAT_MARKDOWN) {
        fputs("| ", out);
        cli_markdown_text(out, name);
        fprintf(out, " | %s |\n", number);
    } else if (n > 2 && strcmp(name + n - 2, "_s") == 0 && isfinite(value)) {
        fprintf(out, "  %-36s %-18s %s\n", name, number, ha_length_of_time(value).s);
    } else {
        fprintf(out, "  %-36s %s\n", name, number);
    }
}

static void print_head(FILE *out, enum cli_format format, const struct view *v)
{
    const struct exact_answers *a = v->answers;

    if (format == CLI_FORMAT_CSV) {
        fputs("answer,value\r\n", out);
    } else if (format == CLI_FORMAT_MARKDOWN) {
        fputs("| ", out);
        cli_markdown_text(out, v->problem->model.name);
        fputs(" | value |\n|---|---|\n", out);
    } else {
        fprintf(out, "%s%s%s\n%s", v->problem->model.name,
                *v->problem->title != '\0' ? ": " : "", v->problem->title, a->method);
        if (a->n_states > 0) {
            fprintf(out, ", %u states", a->n_states);
        }
        if (!a->is_exact) {
            fprintf(out, "\napproximate: delays have up to %u phases", a->order);
        }
        fputs("\n\n", out);
    }
}

static void print(FILE *out, enum cli_format format, const void *view)
{
    const struct exact_answers *a = ((const struct view *)view)->answers;
    char name[200];

    if (format == CLI_FORMAT_JSON || format == CLI_FORMAT_YAML) {
        print_json(out, format, view);
        return;
    }
    print_head(out, format, view);
    for (int i = 0; i < EXACT_N_ANSWERS; i++) {
        if (!isnan(a->value[i])) {
            print_row(out, format, exact_answer_key((enum exact_answer)i), a->value[i]);
        }
    }
    for (uint32_t i = 0; i < a->n_thresholds && a->prob_exceeds != NULL; i++) {
        snprintf(name, sizeof(name), "P(year 1 downtime > %g s)", a->threshold_s[i]);
        print_row(out, format, name, a->prob_exceeds[i]);
    }
    for (uint32_t i = 0; i < a->n_elasticities; i++) {
        snprintf(name, sizeof(name), "elasticity of U to %s",
                 a->elasticity[i].parameter);
        print_row(out, format, name, a->elasticity[i].value);
    }
    for (uint32_t i = 0; i < a->n_importances; i++) {
        snprintf(name, sizeof(name), "outages begun by %s", a->importance[i].name);
        print_row(out, format, name, a->importance[i].trigger_share);
    }
}

/* ---- The command ---- */

/* --exceeds replaces the thresholds of the file. */
static int read_exceeds(const struct asked *a, struct sim_arena *arena,
                        struct exact_problem *problem, struct sim_err *err)
{
    if (a->exceeds.n == 0) {
        return 0;
    }
    double *threshold_s = sim_arena_calloc(arena, a->exceeds.n, sizeof(*threshold_s));

    for (uint32_t i = 0; i < a->exceeds.n; i++) {
        const char *wrong = ha_units_read_duration(a->exceeds.item[i], &threshold_s[i]);

        if (wrong != NULL) {
            return sim_err_set(err, SIM_ERR_USAGE, "--exceeds %s: %s",
                               a->exceeds.item[i], wrong);
        }
    }
    problem->n_thresholds = a->exceeds.n;
    problem->threshold_s = threshold_s;
    return 0;
}

static int answer_system(const struct asked *a, const struct ha_yaml *doc,
                         struct sim_arena *arena, struct sim_err *err)
{
    struct sim_study study = {.stop = &cli_stop};
    struct exact_answer_options options = {.limits = sim_statespace_default(),
                                           .wants_chain = a->wants_chain};
    struct exact_problem problem;
    struct exact_answers answers;
    const struct view view = {&problem, &answers};
    int rc = exact_problem_load(arena, doc, &problem, err);

    options.limits.order = (uint32_t)a->order;
    options.limits.max_states = (uint32_t)a->max_states;
    options.limits.study = &study;
    rc = rc != 0 ? rc : read_exceeds(a, arena, &problem, err);
    rc = rc != 0 ? rc : exact_answers_find(arena, &problem, &options, &answers, err);
    return rc != 0 ? rc : cli_output_write(&a->output, print, &view, err);
}

/* Runs `nines run --method exact` with these arguments, but for those that it lacks. */
static int answer_design(int argc, char **argv, struct sim_arena *arena)
{
    char **word = (char **)sim_arena_calloc(arena, (size_t)argc + 3, sizeof(*word));
    int n = 0;

    word[n++] = argv[0];
    word[n++] = sim_arena_strdup(arena, "--method=exact");
    word[n++] = sim_arena_strdup(arena, "--verbose");
    for (int i = 1; i < argc; i++) {
        if (strncmp(argv[i], "--exceeds", strlen("--exceeds")) == 0) {
            fputs("nines: note: --exceeds acts only on a reliability system\n", stderr);
            i += strchr(argv[i], '=') == NULL;
        } else if (strcmp(argv[i], "--chain") != 0 &&
                   strcmp(argv[i], "--no-chain") != 0) {
            word[n++] = argv[i];
        }
    }
    return cmd_run(n, word);
}

static int check(const struct asked *a, struct sim_err *err)
{
    const struct cli_touched touched = {.read = {&a->input.files, NULL}};

    if (a->input.files.n == 0) {
        sim_err_set(err, SIM_ERR_USAGE, "no system or design: name its file");
        sim_err_hint(err, "nines exact system.yaml");
        return -(int)SIM_ERR_USAGE;
    }
    if (a->order < 2 || a->order > MOST_ORDER || a->max_states < 1 ||
        a->max_states > MOST_STATES) {
        return sim_err_set(
            err, SIM_ERR_USAGE,
            "--order must be from 2 to %d, and --max-states from 1 to %d", MOST_ORDER,
            MOST_STATES);
    }
    if (cli_output_uses(&a->output, CLI_FORMAT_JUNIT)) {
        sim_err_set(err, SIM_ERR_USAGE, "junit reports whether an SLO is met");
        sim_err_hint(err, "nines run --method exact --slo 99.99 -o junit");
        return -(int)SIM_ERR_USAGE;
    }
    return cli_output_check(&a->output, &touched, false, err);
}

/* A system with another file or --set goes to `nines run`, which refuses it. */
static bool is_system_alone(const struct cli_input *input, const struct ha_docs *docs)
{
    return input->files.n == 1 && input->sets.n == 0 && input->catalog == NULL &&
           docs->n == 1 &&
           (ha_blocks_is_system(docs->doc[0]) || exact_problem_matches(docs->doc[0]));
}

static int answer(const struct asked *a, int argc, char **argv, struct sim_arena *arena)
{
    struct ha_docs docs;
    struct sim_err err;

    if (check(a, &err) != 0) {
        return cli_fail(&err);
    }
    if (ha_docs_read(arena, a->input.files.item[0], &docs, &err) != 0) {
        return cli_fail(&err);
    }
    if (!is_system_alone(&a->input, &docs)) {
        return answer_design(argc, argv, arena);
    }
    return answer_system(a, docs.doc[0], arena, &err) == 0 ? CLI_EXIT_DONE
                                                           : cli_fail(&err);
}

int cmd_exact(int argc, char **argv)
{
    struct asked a = {.order = SIM_EXACT_ORDER, .max_states = SIM_EXACT_STATES};
    struct sim_arena arena;
    int code = parse(argc, argv, &a);

    if (code == CLI_PARSED) {
        sim_arena_init(&arena);
        code = answer(&a, argc, argv, &arena);
        sim_arena_clear(&arena);
    }
    cli_input_release(&a.input);
    cli_list_release(&a.exceeds);
    cli_output_release(&a.output);
    return code;
}
