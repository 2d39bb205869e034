/* SPDX-License-Identifier: GPL-3.0-or-later */
/* nines import: a file of nines from a real cluster, or from its installer's file. */
#include <stdio.h>

#include "cli/commands/commands.h"
#include "cli/console/cluster_flags.h"
#include "cli/console/design_input.h"
#include "cli/console/domain_flags.h"
#include "cli/console/error.h"
#include "cli/console/failure_flags.h"
#include "cli/console/new_cluster_flags.h"
#include "cli/views/show_domains.h"
#include "models/host/domain_items.h"
#include "models/readers/import/import.h"
#include "models/readers/input/folder.h"
#include "models/text/shown_values.h"
#include "models/text/source_line.h"
#include "models/text/yaml_write.h"

static const struct cli_usage usage = {
    .name = "import",
    .synopsis = "nines import [FILE]... [flags]",
    .brief = "host|design|control-plane|nodes|node-type|zones|usage|requests|catalog",
    .about =
        "Writes a file that describes a cluster, from its objects or from the file of "
        "eksctl,\n"
        "talhelper, k0sctl, kubespray, kOps, Cluster API or Terraform.\n"
        "Comments mark each assumption.\n"
        "Without FILE, --nodes or --control-plane it reads standard input.",
    .examples =
        "  kubectl get nodes,pods,sc,pdb -A -o yaml | nines import > host.yaml\n"
        "  nines import nodes.yaml pods.yaml > host.yaml\n"
        "  nines import " HA_CLUSTER_FLAGS " > host.yaml\n"
        "  nines import --control-plane k3s --nodes 3 > control-plane.yaml\n"
        "  nines import talconfig.yaml > control-plane.yaml\n"
        "  nines import talconfig.yaml --host > workers.yaml",
    .after = "Exit codes: 0 written; 1 could not finish; 2 invalid usage or input.",
};

/* Loads what other commands would read, so that --domain is checked against the nodes.
 * Sets *domains to the items to write; without that flag, to NULL. They live as long as
 * the design, which the caller releases. */
static int read_domains(const struct cli_input *input, struct ha_design_request request,
                        struct ha_design *design, const struct ha_yaml **domains,
                        struct sim_err *err)
{
    *domains = NULL;
    if (input->domains.n == 0) {
        return 0;
    }
    request.n_sets = input->sets.n;
    request.set = input->sets.item;
    request.may_not_fit = request.is_about_capacity = true;

    const int code = ha_design_load(&request, design, err);

    if (code == 0 && design->host.is_dedicated) {
        *domains = ha_domain_items(&design->arena, &design->host,
                                   ha_yaml_get(design->host_values, "domains"));
    } else if (code == 0) {
        *domains = ha_yaml_get(design->host_values, "domains");
    }
    return code;
}

static int import(struct cli_input *input, bool is_host, struct sim_arena *arena,
                  struct sim_err *err)
{
    const uint32_t n = input->files.n > 0 ? input->files.n : 1;
    const char *const standard_input = "-";
    const char *const *path = input->files.n > 0 ? input->files.item : &standard_input;
    struct ha_docs *docs = sim_arena_calloc(arena, n, sizeof(*docs));
    int code = cli_failure_flags_settle(input, err);

    code = code != 0 ? code : cli_domain_flags_settle(input, err);
    for (uint32_t i = 0; i < n && code == 0; i++) {
        code = ha_input_read(arena, path[i], n, &docs[i], err);
    }
    if (code != 0) {
        return code;
    }
    const struct ha_design_request request = {
        .n_files = n, .file = path, .design = input->design, .release = input->release};
    const struct ha_input files = ha_input_of(arena, &request, docs);
    struct ha_design_request whole = request;
    const struct ha_yaml *domains = NULL;
    struct ha_design design;

    whole.prefers_host = is_host;
    code = read_domains(input, whole, &design, &domains, err);
    code = code != 0 ? code : ha_import(arena, &files, is_host, domains, stdout, err);
    if (domains != NULL) {
        ha_design_release(&design);
    }
    return code;
}

/* Prints what the flags describe. A file has its own nodes and catalogue. */
static int import_flags(struct cli_designs *designs, char **argv)
{
    struct cli_input *input = &designs->input;
    const int code =
        input->files.n > 0 ? CLI_PARSED : cli_cluster_settle(input, NULL, argv);
    struct sim_err err;

    if (code != CLI_PARSED) {
        return code;
    }
    cli_size_new_cluster(designs, (struct cli_fleet_flags){0}, 1);
    const char *text = ha_source_line(HA_FLAGS_NAME, 1);

    if (text == NULL) {
        sim_err_set(&err, SIM_ERR_USAGE,
                    "import reads either files, or flags that describe the nodes");
        sim_err_hint(&err, "nines import %s",
                     input->cluster.plane != NULL ? "--control-plane k3s --nodes 3"
                                                  : HA_CLUSTER_FLAGS);
        return cli_fail(&err);
    }
    const struct ha_yaml *domains = NULL;
    struct ha_design design;

    if (read_domains(input, cli_input_request(input), &design, &domains, &err) != 0) {
        return cli_fail(&err);
    }
    printf("# Made by nines import.\n%s", text);
    if (domains == NULL) {
        return CLI_EXIT_DONE;
    }
    if (input->cluster.plane != NULL && !design.host.is_dedicated) {
        cli_write_host_domains(stdout, &design);
    } else {
        ha_import_domains(stdout, domains);
    }
    ha_design_release(&design);
    return CLI_EXIT_DONE;
}

int cmd_import(int argc, char **argv)
{
    struct cli_talk talk = {0};
    struct cli_designs designs = {.input.cluster.counts_nodes = true};
    struct cli_input *input = &designs.input;
    bool is_host = false;
    const struct cli_option rows[] = {
        {0, NULL, CLI_OPT_HEADING, NULL, NULL, NULL, "Cluster"},
        {0, "host", CLI_OPT_FLAG, &is_host, NULL, NULL,
         "for an installer config, write the workers instead of the control plane"},
        {0, "design", CLI_OPT_TEXT, &input->design, "NAME", NULL,
         "cluster to use if the files contain several"},
        {0, "release", CLI_OPT_TEXT, &input->release, "NAME", NULL,
         "the vCluster whose pods are excluded from the usage (default: the only one)"},
        CLI_ROWS_CLUSTER(&input->cluster),
        CLI_ROW_PLANE(&input->cluster),
        {0, "catalog", CLI_OPT_TEXT, &input->catalog, "NAME", NULL,
         "failure rates to use: aws, gcp, azure, on-prem, homelab"},
        CLI_ROW_DOMAIN(input),
        CLI_ROWS_FAILURES(input),
        CLI_ROWS_TALK(&talk),
        CLI_ROWS_END};
    int code = cli_parse(&usage, rows, argc, argv, &input->files);
    const struct cli_cluster *c = &input->cluster;
    struct ha_yaml *terms = NULL;
    struct sim_err err;

    if (code == CLI_PARSED && cli_failure_entries(input, &terms, &err) != 0) {
        code = cli_fail(&err);
    }
    if (code == CLI_PARSED && (c->plane || c->nodes || c->type || c->zones ||
                               c->usages.n || c->totals.n || input->catalog)) {
        code = import_flags(&designs, argv);
    } else if (code == CLI_PARSED) {
        struct sim_arena arena;

        sim_arena_init(&arena);
        code =
            import(input, is_host, &arena, &err) == 0 ? CLI_EXIT_DONE : cli_fail(&err);
        sim_arena_clear(&arena);
    }
    if (code == CLI_EXIT_DONE && terms != NULL && terms->n > 0) {
        struct ha_yaml *host = ha_yaml_new_map(&input->texts);

        ha_yaml_set(&input->texts, host, "overrides", terms);
        fputs("---\napiVersion: nines/v1\nkind: Design\n", stdout);
        ha_yaml_write(stdout, host, false);
    }
    cli_input_release(input);
    return code;
}
