/* SPDX-License-Identifier: GPL-3.0-or-later */
/* nines audit: all services of a cluster, worst first, and what to fix first. */
#include "cli/commands/cmd_audit.h"

#include <string.h>

#include "cli/commands/commands.h"
#include "cli/commands/fix_files.h"
#include "cli/commands/sweep_stores.h"
#include "cli/commands/write_slides.h"
#include "cli/console/cluster_flags.h"
#include "cli/console/gate.h"
#include "cli/console/given_files.h"
#include "cli/console/signals.h"
#include "cli/formats/outputs.h"
#include "cli/views/audit_view.h"
#include "models/lint/ignore.h"
#include "models/readers/input/folder.h"
#include "models/readers/input/folder_faults.h"
#include "models/text/input_faults.h"
#include "models/text/shown_values.h"
#include "plots/audit_charts.h"
#include "models/text/file.h"

#define ROUGH         0.15 /* precision of the screening, without --precision */
#define FAIL_ON       "slo|worse"
#define FAIL_ON_WORSE 1
#define NOT_GIVEN     UINT64_MAX /* --jobs */

static const struct cli_usage usage = {
    .name = "audit",
    .synopsis = "nines audit [OLD] FILE|FOLDER [-f FILE]... [flags]",
    .brief = "file|namespace|catalog|top|fix|slo|survive|fail-on|output|charts|verbose",
    .about = "Shows which services a node failure or zone outage takes down, and what "
             "to fix first.",
    .examples =
        "  " HA_AUDIT_KUBECTL " | nines audit -f -\n"
        "  nines audit rendered/ -f nodes.yaml --namespace shop --survive zone\n"
        "  nines audit manifests/ -f nodes.yaml --write\n"
        "  nines audit cluster.yaml --store audit.db --export html=audit.html\n"
        "  nines audit main/ branch/ -f nodes.yaml --fail-on worse -o markdown",
    .after =
        "Two arguments are two revisions, as in compare; -f adds to both.\n"
        "An audit takes at most 10,000 workloads.\n"
        "Exit codes: 0 done, or all requirements are met; 1 could not finish; 2 "
        "invalid usage\nor input; 3 a service misses its requirement; 4 a requirement "
        "is undecided, or its\nservice cannot be evaluated; 130 interrupted.",
};

struct asked {
    struct cli_input input;
    struct cli_list words, files_for;
    struct cli_list files[2]; /* of the revision that is judged, and of the old one */
    struct cli_effort effort;
    struct cli_outputs outputs;
    struct cli_talk talk;
    struct cli_stores stores;
    struct cli_fix_flags fix;
    const char *space, *config, *charts;
    uint64_t n_top;
    double rough_frac;
    struct ha_revisions revisions;
    int fail_on;         /* an index in FAIL_ON */
    bool is_for_compare; /* which reports a fault of the input itself */
};

static int parse(int argc, char **argv, struct asked *a)
{
    struct cli_effort *q = &a->effort;
    const struct cli_option rows[] = {
        {0, NULL, CLI_OPT_HEADING, NULL, NULL, NULL, "Cluster"},
        {'f', "file", CLI_OPT_LIST, &a->input.files, "FILE", NULL,
         "cluster dump, manifests, host, overlay, or a folder of these; repeatable; - "
         "is stdin"},
        {0, "file-for", CLI_OPT_LIST, &a->files_for, "old|new:FILE", NULL,
         "like -f, for only one of two revisions, e.g. its host"},
        {'n', "namespace", CLI_OPT_TEXT, &a->space, "NAME", NULL,
         "list only the services in this namespace"},
        {0, "set", CLI_OPT_LIST, &a->input.sets, "PATH=VALUE", NULL,
         "override a value from the files; repeatable"},
        {0, "catalog", CLI_OPT_TEXT, &a->input.catalog, "NAME", NULL,
         "failure rates to use (default: based on the nodes' provider)"},
        CLI_ROW_DOMAIN(&a->input),
        CLI_ROWS_FAILURES(&a->input),
        {0, "top", CLI_OPT_UINT, &a->n_top, "N", NULL,
         "show the top N services, refine their estimates and test their fixes "
         "(default 10)"},
        CLI_ROWS_FIX(&a->fix, "print a diff of your files with the top fixes"),
        CLI_ROWS_CLUSTER(&a->input.cluster),
        {0, NULL, CLI_OPT_HEADING, NULL, NULL, NULL, "Requirements"},
        {0, "slo", CLI_OPT_TEXT, &q->slo_text, "PERCENT[/PERIOD]", NULL,
         "availability target for each service; determines the exit code"},
        {0, "sure", CLI_OPT_SHARE, &q->sure, "SHARE", NULL,
         "share of periods that must meet the SLO (default: 95%, and the mean)"},
        CLI_ROW_MEASURE(&a->input),
        CLI_ROW_SURVIVE(q),
        {0, "fail-on", CLI_OPT_CHOICE, &a->fail_on, "WHAT", FAIL_ON,
         "with worse, also exit with code 3 on a regression from OLD (default slo)"},
        {0, "config", CLI_OPT_TEXT, &a->config, "FILE", NULL,
         "per-service requirements, and accepted findings and changes "
         "(default: " HA_LINT_CONFIG ")"},
        CLI_ROWS_STORES(&a->stores),
        CLI_ROWS_SIMULATION(q),
        CLI_ROWS_OUTPUTS(&a->outputs, &cli_audit_view, &a->talk),
        {0, "charts", CLI_OPT_TEXT, &a->charts, "DIR", NULL,
         "write the ranking and the dependency map to DIR"},
        CLI_ROWS_TALK(&a->talk),
        CLI_ROWS_END};
    struct cli_list words = {0, NULL};
    const int code = cli_parse(&usage, rows, argc, argv, &words);

    for (uint32_t i = 0; i < words.n; i++) {
        if (!cli_stores_take_word(&a->stores, words.item[i])) {
            cli_list_add(&a->words, words.item[i]);
        }
    }
    cli_list_release(&words);
    if (code != CLI_PARSED) {
        return code;
    }
    cli_cluster_join(&a->input, &a->words, true);
    return cli_cluster_settle(&a->input, &a->words, argv);
}

/* As in `compare`, a revision also has the name of its file. */
static bool is_for(const struct asked *a, const char *flag, uint32_t revision)
{
    const char *path = a->words.item[1 - revision];
    const char *name = ha_base_name(path);
    const struct ha_piece given = {flag, strcspn(flag, ":")};

    return !a->is_for_compare && ha_piece_is(given, "new|old")
               ? ha_piece_is(given, revision == 0 ? "new" : "old")
               : given.length == strcspn(name, ".") &&
                     strncmp(flag, name, given.length) == 0;
}

static int list_files(struct asked *a, struct sim_err *err)
{
    for (uint32_t k = 0; k < 2; k++) {
        if (k < a->words.n) {
            cli_list_add(&a->files[k], a->words.item[a->words.n - 1 - k]);
        }
        for (uint32_t i = 0; i < a->input.files.n; i++) {
            cli_list_add(&a->files[k], a->input.files.item[i]);
        }
    }
    for (uint32_t i = 0; i < a->files_for.n; i++) {
        const char *flag = a->files_for.item[i];
        const char *colon = strchr(flag, ':');

        if (a->words.n != 2 || colon == NULL || colon[1] == '\0' ||
            !(is_for(a, flag, 0) || is_for(a, flag, 1))) {
            sim_err_set(err, SIM_ERR_USAGE,
                        "--file-for: \"%.200s\" is not a file for one of two revisions",
                        flag);
            sim_err_hint(err,
                         "nines audit OLD NEW --file-for old:FILE --file-for new:FILE");
            return -(int)SIM_ERR_USAGE;
        }
        for (uint32_t k = 0; k < 2; k++) {
            if (is_for(a, flag, k)) {
                cli_list_add(&a->files[k], colon + 1);
            }
        }
    }
    return 0;
}

static int check(struct asked *a, struct sim_err *err)
{
    struct cli_effort *q = &a->effort;
    int rc = list_files(a, err);

    rc = rc == 0 ? cli_stores_settle(&a->stores, &a->files[0], err) : rc;

    const struct cli_files files = {.read = {&a->files[0], &a->files[1]},
                                    .written = a->stores.path};

    if (q->jobs == NOT_GIVEN) {
        q->jobs = a->stores.task.n_threads > 0 ? a->stores.task.n_threads
                                               : cli_effort_default().jobs;
    }
    a->rough_frac = q->given_precision > 0 ? q->given_precision : ROUGH;
    rc = rc == 0 ? cli_effort_settle(q, err) : rc;
    if (rc == 0 && a->files[0].n == 0) {
        rc = sim_err_set(err, SIM_ERR_USAGE, "no cluster file or folder specified");
        sim_err_hint(err, HA_AUDIT_KUBECTL " | nines audit -f -");
    } else if (rc == 0 && a->words.n > (a->stores.shard != NULL ? 1U : 2U)) {
        rc = sim_err_set(err, SIM_ERR_USAGE,
                         "%u arguments: give one cluster, or two revisions without "
                         "--shard",
                         a->words.n);
        sim_err_hint(err, "name the folder of the files, or write -f before each");
    } else if (rc == 0 && a->fail_on == FAIL_ON_WORSE && a->words.n != 2) {
        rc = sim_err_set(err, SIM_ERR_USAGE, "--fail-on worse needs two revisions");
        sim_err_hint(err, "nines audit OLD NEW --fail-on worse");
    }
    if (rc == 0 && a->fail_on == FAIL_ON_WORSE) {
        rc = ha_folder_check_new(a->words.item[0], a->words.item[1], err);
    }
    rc = rc == 0 ? cli_fix_settle(&a->fix, &a->input, &a->outputs, err) : rc;
    if (rc == 0 && a->fix.wants_fix && a->stores.shard != NULL) {
        rc = sim_err_set(err, SIM_ERR_USAGE, "a shard has no fixes");
        sim_err_hint(err, "give --fix to the command with --merge");
    }
    rc = rc == 0 ? cli_prepare_charts(a->charts, err) : rc;
    return rc == 0 ? cli_outputs_check(&a->outputs, &files, err) : rc;
}

static struct ha_design_request request_of(const struct asked *a, uint32_t revision)
{
    struct ha_design_request request = cli_input_request(&a->input);

    request.n_files = a->files[revision].n;
    request.file = a->files[revision].item;
    request.config = a->config;
    return request;
}

/* Do the outputs show only what differs between two revisions? */
static bool shows_only_changes(const struct asked *a)
{
    return a->words.n == 2 && cli_outputs_are_short(&a->outputs) && a->charts == NULL &&
           !a->fix.wants_fix && a->stores.path == NULL;
}

static int read_revision(const struct asked *a, uint32_t revision,
                         struct ha_audit *audit, struct sim_err *err)
{
    const struct ha_design_request request = request_of(a, revision);
    const struct ha_audit_wishes wishes = {
        .space = a->space,
        .config = a->config,
        .demand = cli_effort_demand(&a->effort),
        .rough_frac = a->rough_frac,
        .is_revision = a->words.n == 2,
        .may_be_broken = revision == 1 && a->fail_on == FAIL_ON_WORSE,
        .is_gate = true,
        .n_top = shows_only_changes(a)        ? 0
                 : a->n_top < HA_MOST_AUDITED ? (uint32_t)a->n_top
                                              : HA_MOST_AUDITED,
        .tries_steps = revision == 0 && a->effort.years <= 0 &&
                       a->effort.method == SIM_METHOD_AUTO};
    const int rc = ha_audit_read(audit, &request, wishes, err);

    /* A file with only a host is a second file of one cluster, not a revision. */
    if (rc == 0 && a->words.n == 2 && audit->n_rows == 0 &&
        audit->cluster.host->n > 0 &&
        strcmp(audit->cluster.host->item[0]->place.file, request.file[0]) == 0) {
        sim_err_set(err, SIM_ERR_USAGE, "%.200s has only a host cluster",
                    request.file[0]);
        sim_err_hint(err, "two arguments are two revisions; for more files of one "
                          "cluster, write -f before each");
        return -(int)SIM_ERR_USAGE;
    }
    return rc;
}

/* Two revisions share a store, so that equal shapes have equal figures. */
static int simulate(struct asked *a, struct ha_audit *audit, uint32_t n,
                    struct sim_err *err)
{
    const struct ha_runner runner = cli_effort_start(&a->effort, &a->talk);
    int rc = cli_stores_open(&a->stores, &audit->cells, err);

    if (rc == 0 && n > 1 && audit->cells.store == NULL) {
        rc = ha_cell_store_open(NULL, &audit->cells.store, err);
    }
    audit->cells.shard = a->stores.task.shard;
    for (uint32_t i = 0; rc == 0 && i < n; i++) {
        audit[i].cells.store = audit->cells.store;
        rc = ha_audit_screen(&audit[i], runner, err);
        if (rc == 0 && a->stores.shard == NULL) {
            rc = ha_audit_finish(&audit[i], runner, err);
        }
    }
    if (rc == 0 && n > 1) {
        ha_revisions_judge(&a->revisions, runner);
    }
    cli_progress_end();
    if (rc == 0 && !a->talk.is_quiet) {
        const struct ha_cell_count count = ha_cells_count(&audit->cells);

        cli_stores_report_run(&a->stores, &audit->cells);
        if (a->stores.shard == NULL &&
            (a->stores.path != NULL || a->stores.merges.n > 0)) {
            fprintf(stderr, "store: %u of %u shapes found, %u computed\n",
                    count.n_recalled, count.n_all, count.n_simulated);
        }
    }
    cli_stores_close(&a->stores, &audit->cells);
    return rc;
}

static int exit_code(const struct asked *a, const struct ha_audit *audit)
{
    enum ha_verdict verdict =
        a->fail_on == FAIL_ON_WORSE
            ? ha_review_verdict(&a->revisions.review, a->revisions.verdict)
            : HA_SLO_MET;

    for (uint32_t i = 0; i < audit->n_rows; i++) {
        verdict = ha_verdict_of_all(verdict, ha_row_judge(audit->row[i]).all);
    }
    return cli_verdict_exit(verdict);
}

/* `run` stops at what an audit puts aside, and prefers a control plane. */
static bool can_run(const struct asked *a, const struct ha_audit *audit)
{
    struct ha_design_request request = request_of(a, 0);
    ha_fault_listener *listener = ha_fault_listen(NULL);
    struct ha_design design;
    struct sim_err ignored;

    if (audit->n_rows == 0 || shows_only_changes(a)) {
        ha_fault_listen(listener);
        return false;
    }
    request.service = audit->ranked[0]->service;

    const bool is_loaded = !a->talk.is_quiet && !a->fix.wants_fix &&
                           ha_row_has_figures(audit->ranked[0]) &&
                           ha_design_load(&request, &design, &ignored) == 0;
    const bool can = is_loaded && design.reading != NULL;

    if (is_loaded) {
        ha_design_release(&design);
    }
    ha_fault_listen(listener);
    return can;
}

/* Without gnuplot, the page has only its tables. */
static int show(struct asked *a, struct ha_audit *audit, uint32_t n,
                struct sim_err *err)
{
    struct cli_audit_answer view = {.audit = audit,
                                    .before = n > 1 ? &audit[1] : NULL,
                                    .revisions = n > 1 ? &a->revisions : NULL,
                                    .fails_on_worse = a->fail_on == FAIL_ON_WORSE,
                                    .shows_only_changes = shows_only_changes(a),
                                    .request = request_of(a, 0),
                                    .can_run = can_run(a, audit),
                                    .confidence = sim_study_default().confidence};

    if (cli_outputs_use(&a->outputs, "html")) {
        cli_signals_hold();
        const int failed =
            plot_audit_pictures(audit, &audit->arena, &view.ranking, &view.map, err);

        cli_signals_release();
        if (failed != 0) {
            fprintf(stderr, "warning: the page has no charts: %s\n", err->message);
        }
    }
    int rc = cli_outputs_write(&a->outputs, &view, err);

    if (rc == 0 && a->charts != NULL) {
        struct plot_deck deck = {.dir = a->charts};

        cli_signals_hold(); /* no half-written chart remains after a second one */
        plot_audit_draw(audit, &deck);
        cli_signals_release();
        rc = cli_write_deck(&deck, &a->talk, err);
    }
    return rc;
}

static int fix(const struct asked *a, struct ha_audit *audit, struct sim_err *err)
{
    const struct ha_design_request request = request_of(a, 0);
    const struct ha_folder_fault *fault =
        ha_folders_fault(request.n_files, request.file, true);

    if (fault != NULL) {
        *err = fault->err;
        return -err->code;
    }
    struct ha_audit_patch patch = ha_audit_patch_of(audit);
    const struct ha_fixes fixes = {patch.n, patch.lint, request.n_files, request.file,
                                   true};
    struct cli_fix_flags flags = a->fix;

    for (uint32_t i = 0; i < ha_audit_n_first_fixes(audit); i++) {
        const struct ha_audit_step *step = audit->fix[i]->step;

        if (!ha_change_is_patched(audit, audit->fix[i])) {
            fprintf(stderr, "nines: note: left to you: %s%s%s\n",
                    ha_printable(&audit->arena, step->name),
                    step->migration != NULL ? ". " : "",
                    ha_printable(&audit->arena,
                                 step->migration != NULL ? step->migration : ""));
        }
    }
    if (patch.n == 0 || patch.is_untried) {
        fputs(patch.n == 0
                  ? "nines: note: none of the top fixes changes a file\n"
                  : "nines: note: the fixes were not simulated, and one may add "
                    "downtime\n",
              stderr);
    }
    flags.is_of_dump = patch.is_of_dump;
    return patch.n > 0 ? cli_fix_files(&flags, &a->outputs, &fixes, &request, err) : 0;
}

static int read_and_show(struct asked *a)
{
    static struct ha_audit audit[2]; /* large */
    const uint32_t n = a->words.n == 2 ? 2 : 1;
    uint32_t n_read = 0;
    struct sim_err err;
    int rc = check(a, &err);
    int code = CLI_EXIT_DONE; /* of a shard: a batch system would take 3 for a crash */

    for (; rc == 0 && n_read < n; n_read++) {
        rc = read_revision(a, n_read, &audit[n_read], &err);
    }
    if (rc == 0 && n == 2) {
        rc = ha_revisions_pair(&a->revisions, &audit[1], audit, shows_only_changes(a),
                               &err);
    }
    const bool is_read = rc == 0;

    rc = rc == 0 ? simulate(a, audit, n, &err) : rc;
    if (rc == 0 && a->stores.shard == NULL) {
        rc = a->fix.wants_fix && !cli_is_stopped() ? fix(a, audit, &err) : 0;
        rc = rc == 0 ? show(a, audit, n, &err) : rc;
        code = exit_code(a, audit);
    }
    while (n_read > 0) {
        ha_audit_release(&audit[--n_read]);
    }
    if (rc != 0) {
        return is_read || !a->is_for_compare ? cli_fail(&err) : CLI_PARSED;
    }
    return cli_is_stopped() ? CLI_EXIT_INTERRUPTED : code;
}

/* Releases what read_and_show has added. */
static void release_files(struct asked *a)
{
    cli_list_release(&a->files[0]);
    cli_list_release(&a->files[1]);
    cli_stores_release(&a->stores);
}

int cli_audit_for_compare(const struct cli_designs *designs,
                          const struct cli_effort *effort, struct cli_outputs *outputs)
{
    struct asked a = {.input = designs->input,
                      .words = designs->words,
                      .files_for = designs->files_for,
                      .effort = *effort,
                      .outputs = *outputs,
                      .talk = *outputs->talk,
                      .n_top = CLI_AUDIT_ROWS,
                      .fail_on = FAIL_ON_WORSE,
                      .is_for_compare = true};

    a.input.service = a.effort.service = NULL;
    (void)cli_outputs_offer(&a.outputs, &cli_audit_view, outputs->talk);

    const int code = read_and_show(&a);

    outputs->file = a.outputs.file;
    release_files(&a);
    return code;
}

int cmd_audit(int argc, char **argv)
{
    struct asked a = {.effort = cli_effort_default(), .n_top = CLI_AUDIT_ROWS};

    a.effort.jobs = NOT_GIVEN;

    int code = parse(argc, argv, &a);

    if (code == CLI_PARSED) {
        code = read_and_show(&a);
    }
    cli_input_release(&a.input);
    cli_list_release(&a.words);
    cli_list_release(&a.files_for);
    release_files(&a);
    cli_outputs_release(&a.outputs);
    return code;
}
