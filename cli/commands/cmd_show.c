/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * nines show: the values of the virtual cluster after all files and --set. The output
 * of --reveal is a valid vcluster.yaml; without it, values that the model does not read
 * are hidden. --origins adds to each value where it comes from, --defaults adds the
 * defaults of the chart.
 *
 * With -o json: would vCluster accept these values, and what do they become? The object
 * always has all its fields; those of the design are null when it is refused.
 */
#include <jansson.h>
#include <stdio.h>
#include <unistd.h>

#include "cli/commands/commands.h"
#include "cli/console/error.h"
#include "cli/console/options.h"
#include "cli/formats/format.h"
#include "models/design/design.h"
#include "models/readers/chart/chart_version.h"
#include "models/text/input_faults.h"
#include "models/text/shown_values.h"
#include "models/text/yaml_write.h"
#include "sim/check.h"

static const struct cli_usage usage = {
    .name = "show",
    .synopsis = "nines show FILE [-f FILE]... [flags]",
    .about =
        "The values of a design after all files and --set, and where each one comes "
        "from.\nWith -o json: whether vCluster accepts them, and what they become.",
    .examples = "  nines show base.yaml -f prod.yaml --origins\n"
                "  nines show vcluster.yaml --defaults\n"
                "  nines show vcluster.yaml -o json\n"
                "  nines show a.yaml -f b.yaml --reveal > merged.yaml",
    .after = "Exit codes: 0 shown; 1 could not finish; 2 wrong usage or design.",
};

struct asked {
    struct cli_input input;
    struct cli_talk talk;
    int format; /* 0: yaml, 1: json */
    bool has_origins;
    bool has_defaults;
    bool reveals;
};

/* ---- -o json ---- */

/* The faults of the design, as "file:line:column: message". */
static json_t *messages;

static void add_message(const struct sim_err *err)
{
    static struct sim_err last;
    char text[sizeof(err->file) + sizeof(err->message) + 32];
    int used = 0;

    if (ha_fault_is_same(err, &last)) {
        return;
    }
    last = *err;
    if (err->line > 0) {
        used = snprintf(text, sizeof(text), "%s:%d:%d: ", err->file, err->line,
                        err->column);
    }
    snprintf(text + used, sizeof(text) - (size_t)used, "%s", err->message);
    json_array_append_new(messages, cli_json_text(text));
}

/* External stores have members that the values do not name. */
static json_t *members_of(const struct ha_vcluster *vc)
{
    if (vc->store->has_pods) {
        return json_integer(vc->etcd->replicas);
    }
    if (vc->store->is_in_replica) {
        return json_integer(vc->store->is_etcd ? vc->cp->replicas : 1);
    }
    return json_null();
}

/* Like Kubernetes: a number of pods is a number, "50%" a string. */
static json_t *pods_or_share(const char *text)
{
    uint64_t pods;

    if (text == NULL) {
        return json_null();
    }
    return cli_read_uint(text, &pods) ? json_integer((json_int_t)pods)
                                      : json_string(text);
}

static json_t *design_of(const struct ha_vcluster *vc)
{
    const struct ha_lease_times *lease = &vc->lease;

    return json_pack(
        "{s:{s:i, s:s, s:b}, s:{s:s, s:o}, s:{s:i, s:b}, s:{s:I, s:I, s:I},"
        " s:{s:b, s:o, s:o}}",
        "control_plane", "replicas", (int)vc->cp->replicas, "kind",
        vc->cp->is_statefulset ? "StatefulSet" : "Deployment", "volume",
        (int)vc->cp->has_volume, "store", "type", vc->store->key, "members",
        members_of(vc), "dns", "replicas", (int)vc->coredns->replicas, "embedded",
        (int)vc->coredns_is_embedded, "lease", "duration_s",
        (json_int_t)lease->duration_s, "renew_deadline_s",
        (json_int_t)lease->renew_deadline_s, "retry_period_s",
        (json_int_t)lease->retry_period_s, "pdb", "enabled", (int)vc->pdb->is_enabled,
        "min_available", pods_or_share(vc->pdb->min_available), "max_unavailable",
        pods_or_share(vc->pdb->max_unavailable));
}

/* What the readers have assumed, skipped or translated. */
static json_t *notes_of(const struct ha_design *design)
{
    json_t *notes = json_array();

    if (design->note != NULL) {
        json_array_append_new(notes, cli_json_text(design->note));
    }
    for (uint32_t i = 0; i < design->n_warnings; i++) {
        json_array_append_new(notes, cli_json_text(design->warning[i]));
    }
    return notes;
}

static int show_verdict(const struct ha_design_request *request)
{
    static const char *const stages[] = {[HA_STAGE_SCHEMA] = "schema",
                                         [HA_STAGE_CHART] = "chart",
                                         [HA_STAGE_CLI] = "cli",
                                         [HA_STAGE_START] = "start"};
    struct ha_design design;
    enum ha_stage refused;
    struct sim_err err;
    json_t *all;
    int code;

    messages = json_array();
    ha_fault_listen(add_message);
    code = ha_design_load_values(request, &design, &refused, &err);
    if (code != 0 && sim_err_exit_code(code) != CLI_EXIT_USAGE) {
        json_decref(messages);
        return cli_fail(&err);
    }
    if (code != 0) {
        add_message(&err);
    }
    all = json_pack("{s:s, s:s?, s:o}", "verdict", code == 0 ? "accept" : "reject",
                    "stage", stages[refused], "messages", messages);
    SIM_CHECK(all != NULL);
    if (code == 0) {
        json_object_update_new(all, design_of(&design.vcluster));
        json_object_set_new(all, "chart",
                            json_sprintf("0.%d", HA_CHART_MINOR(design.chart_version)));
        json_object_set_new(all, "notes", notes_of(&design));
        ha_design_release(&design);
    } else {
        json_object_update_new(all, json_pack("{s:n, s:n, s:n, s:n, s:n, s:n, s:[]}",
                                              "control_plane", "store", "dns", "lease",
                                              "pdb", "chart", "notes"));
    }
    cli_json_write(stdout, all);
    json_decref(all);
    return code == 0 ? CLI_EXIT_DONE : CLI_EXIT_USAGE;
}

/* ---- the values ---- */

/* The warning is in both streams: the output may be on its way to Helm. */
static void print_values(const struct asked *a, struct ha_design *design)
{
    static const char warning[] =
        "values that nines does not read are hidden; to deploy them, add --reveal\n";
    const struct ha_yaml *values =
        a->has_defaults ? design->values : design->user_values;
    uint32_t n_hidden = 0;
    const struct ha_yaml *shown =
        ha_shown_tree(&design->arena, design->user_values, &n_hidden);

    if (n_hidden > 0 && !a->reveals) {
        values = a->has_defaults ? ha_yaml_merge(&design->arena, values, shown) : shown;
        printf("# %s", warning);
        if (!isatty(STDOUT_FILENO)) {
            fprintf(stderr, "nines: warning: %s", warning);
        }
    }
    ha_yaml_write(stdout, values, a->has_origins);
}

static int show(const struct asked *a)
{
    const struct ha_design_request request = cli_input_request(&a->input);
    struct ha_design design;
    enum ha_stage refused;
    struct sim_err err;

    if (a->input.files.n == 0) {
        sim_err_set(&err, SIM_ERR_USAGE, "no design: name its file");
        sim_err_hint(&err, "nines show vcluster.yaml");
        return cli_fail(&err);
    }
    if (a->format == 1) {
        return show_verdict(&request);
    }
    if (ha_design_load_values(&request, &design, &refused, &err) != 0) {
        return cli_fail(&err);
    }
    if (design.note != NULL && !a->talk.is_quiet) {
        fprintf(stderr, "nines: note: %s\n", design.note);
    }
    for (uint32_t i = 0; i < design.n_warnings; i++) {
        fprintf(stderr, "nines: warning: %s\n", design.warning[i]);
    }
    print_values(a, &design);
    ha_design_release(&design);
    return CLI_EXIT_DONE;
}

int cmd_show(int argc, char **argv)
{
    struct asked a = {.format = 0};
    const struct cli_option rows[] = {
        CLI_ROWS_INPUT(&a.input),
        {0, NULL, CLI_OPT_HEADING, NULL, NULL, NULL, "Output"},
        {0, "origins", CLI_OPT_FLAG, &a.has_origins, NULL, NULL,
         "add a comment to each value: the file and line it comes from"},
        {0, "defaults", CLI_OPT_FLAG, &a.has_defaults, NULL, NULL,
         "also print the defaults of the vCluster chart"},
        {0, "reveal", CLI_OPT_FLAG, &a.reveals, NULL, NULL,
         "also print the values that nines does not read; they may be passwords"},
        {'o', "output", CLI_OPT_CHOICE, &a.format, "FORMAT", "yaml|json",
         "the values as YAML (default), or the verdict of vCluster on them as JSON"},
        CLI_ROWS_TALK(&a.talk),
        CLI_ROWS_END};
    int code = cli_parse_design(&usage, rows, argc, argv, &a.input);

    if (code == CLI_PARSED) {
        code = show(&a);
    }
    cli_input_release(&a.input);
    return code;
}
