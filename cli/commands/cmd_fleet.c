/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * nines fleet: many virtual clusters on one host.
 *
 * --tenants gives one or more sizes of the fleet; with several designs a size has a
 * number for each: 150+50. Each size is studied on its own (drills/fleet_study.c).
 */
#include <stdlib.h>
#include <string.h>

#include "cli/commands/commands.h"
#include "cli/console/designs.h"
#include "cli/console/effort.h"
#include "cli/console/error.h"
#include "cli/console/progress.h"
#include "cli/console/signals.h"
#include "cli/formats/outputs.h"
#include "cli/views/fleet_view.h"
#include "models/text/file.h"
#include "plots/fleet_chart.h"

#define MOST_SIZES   16
#define MOST_TENANTS 10000
#define PRECISION    0.1 /* of one virtual cluster: several may be simulated */

static const struct cli_usage usage = {
    .name = "fleet",
    .synopsis = "nines fleet FILE [FILE]... [-f FILE]... [flags]",
    .about =
        "Many virtual clusters on one host: do they fit, what does one of them get, "
        "and what\ndoes the loss of a node or zone do to all of them.",
    .examples = "  nines fleet vcluster.yaml -f host.yaml --tenants 12\n"
                "  nines fleet vcluster.yaml -f host.yaml --tenants 2,5,10\n"
                "  nines fleet a.yaml c.yaml -f host.yaml --tenants 5+20",
    .after =
        "Exit codes: 0 all virtual clusters fit; 1 could not finish; 2 wrong usage or "
        "design;\n3 some do not fit, or after the loss of a node or zone a pod finds "
        "no room;\n130 interrupted.",
};

struct asked {
    struct cli_designs designs;
    struct cli_effort effort;
    struct cli_talk talk;
    const char *tenants;
    const char *charts;
    struct cli_outputs outputs;
    uint32_t n_sizes;
    uint32_t n_wanted[MOST_SIZES][HA_MOST_FLEET_DESIGNS];
};

static int parse(int argc, char **argv, struct asked *a)
{
    const struct cli_option rows[] = {
        CLI_ROWS_INPUT(&a->designs.input),
        {0, NULL, CLI_OPT_HEADING, NULL, NULL, NULL, "Fleet"},
        {0, "tenants", CLI_OPT_TEXT, &a->tenants, "N[,N...]", NULL,
         "virtual clusters on the host; a list gives a table (default: that of the "
         "host)"},
        CLI_ROWS_SIMULATION(&a->effort),
        CLI_ROWS_OUTPUTS(&a->outputs, &cli_fleet_view, &a->talk),
        {0, "charts", CLI_OPT_TEXT, &a->charts, "DIR", NULL,
         "draw how many are down after the loss of a zone: SVG, PNG, PDF, gnuplot "
         "files, "
         "data"},
        CLI_ROWS_TALK(&a->talk),
        CLI_ROWS_END};

    return cli_parse(&usage, rows, argc, argv, &a->designs.words);
}

static int refuse_tenants(const struct asked *a, uint32_t n_designs,
                          struct sim_err *err)
{
    sim_err_set(err, SIM_ERR_USAGE,
                "--tenants: \"%.80s\" is not a list of whole numbers from 1 to %d%s",
                a->tenants, MOST_TENANTS, n_designs > 1 ? ", one for each design" : "");
    sim_err_hint(err, n_designs > 1 ? "for example --tenants 150+50"
                                    : "for example --tenants 5,20,50");
    return -(int)SIM_ERR_USAGE;
}

/* "5,50" for one design, "10+5,100+50" for two. */
static int read_tenants(struct asked *a, const struct ha_comparison *c,
                        struct sim_err *err)
{
    const char *at = a->tenants;

    if (at == NULL && c->n_targets == 1 && c->target[0].design.host.n_tenants > 1) {
        a->n_wanted[a->n_sizes++][0] = c->target[0].design.host.n_tenants;
        return 0;
    }
    if (at == NULL) {
        sim_err_set(err, SIM_ERR_USAGE, "how many virtual clusters?");
        sim_err_hint(err, "--tenants 50, or `tenants: 50` in the host file");
        return -(int)SIM_ERR_USAGE;
    }
    for (uint32_t k = 0;; k++) {
        const size_t digits = strspn(at, "0123456789");
        const long n = digits > 0 && digits < 6 ? strtol(at, NULL, 10) : 0;
        const char end = at[digits];

        if (n < 1 || n > MOST_TENANTS || k >= c->n_targets ||
            a->n_sizes == MOST_SIZES || (end != '\0' && strchr(",+", end) == NULL) ||
            (end != '+' && k + 1 != c->n_targets)) {
            return refuse_tenants(a, c->n_targets, err);
        }
        a->n_wanted[a->n_sizes][k] = (uint32_t)n;
        if (end != '+') {
            a->n_sizes++;
            k = UINT32_MAX;
        }
        if (end == '\0') {
            return 0;
        }
        at += digits + 1;
    }
}

static int check(const struct ha_comparison *c, struct sim_err *err)
{
    if (c->n_targets > HA_MOST_FLEET_DESIGNS) {
        return sim_err_set(err, SIM_ERR_USAGE, "at most %d designs in a fleet",
                           HA_MOST_FLEET_DESIGNS);
    }
    for (uint32_t i = 0; i < c->n_targets; i++) {
        if (!c->target[i].has_design || c->target[i].design.owns_host) {
            return sim_err_set(err, SIM_ERR_USAGE,
                               "%s is no virtual cluster: it does not share a host",
                               c->target[i].file);
        }
    }
    return 0;
}

static int draw(const struct asked *a, const struct cli_fleet_answer *view,
                struct sim_err *err)
{
    const struct plot_fleet fleet = {view->n, view->c, a->effort.seed};
    int rc;

    if (a->charts == NULL || view->n == 0) {
        return 0;
    }
    cli_signals_hold(); /* no half-written chart */
    rc = plot_fleet_draw(&fleet, a->charts, err);
    cli_signals_release();
    return rc;
}

/* Does everything fit, also after the loss of a node or zone? */
static int exit_code(const struct ha_fleet_case *c, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        uint32_t n_no_room = c[i].node.n_no_room;

        for (uint32_t z = 0; z < c[i].n_zones; z++) {
            n_no_room += c[i].zone[z].loss.n_no_room;
        }
        if (c[i].n_placed < c[i].n_wanted || n_no_room > 0) {
            return CLI_EXIT_NO;
        }
    }
    return CLI_EXIT_DONE;
}

static int study(const struct asked *a, struct ha_comparison *c,
                 struct ha_fleet_case *found, uint32_t *n, struct sim_err *err)
{
    struct cli_progress progress;
    struct sim_study how;
    int rc = cli_effort_study(&a->effort, c->target[0].model, &how, err);

    if (rc != 0) {
        return rc;
    }
    cli_progress_start(&progress, &a->talk);
    for (*n = 0; rc == 0 && *n < a->n_sizes && !cli_is_stopped();) {
        struct cli_progress_of of = {&progress, c->target[0].name,
                                     c->target[0].model->year_s};

        how.progress = cli_progress_show;
        how.progress_context = &of;
        rc = ha_fleet_study(&found[*n], c->n_targets, c->target, a->n_wanted[*n], &how,
                            err);
        *n += rc == 0;
    }
    cli_progress_end(&progress);
    return rc;
}

static int load_and_study(struct asked *a)
{
    static struct ha_comparison c; /* large; a process needs one */
    static struct ha_fleet_case found[MOST_SIZES];
    struct cli_fleet_answer view = {.c = found};
    const struct cli_files files = {
        .read = {&a->designs.input.files, &a->designs.words}};
    struct sim_err err;
    int code;

    if (cli_effort_settle(&a->effort, &err) != 0 ||
        cli_outputs_check(&a->outputs, &files, &err) != 0 ||
        cli_designs_load(&a->designs, 1, &c, &err) != 0) {
        return cli_fail(&err);
    }
    if (check(&c, &err) != 0 || read_tenants(a, &c, &err) != 0 ||
        (a->charts != NULL && plot_charts_prepare(a->charts, &err) != 0) ||
        study(a, &c, found, &view.n, &err) != 0 ||
        cli_outputs_write(&a->outputs, &view, &err) != 0 || draw(a, &view, &err) != 0) {
        code = cli_fail(&err);
    } else {
        code = cli_is_stopped() ? CLI_EXIT_INTERRUPTED : exit_code(found, view.n);
    }
    for (uint32_t i = 0; i < view.n; i++) {
        ha_fleet_case_release(&found[i]);
    }
    ha_comparison_release(&c);
    return code;
}

int cmd_fleet(int argc, char **argv)
{
    struct asked a = {.effort = cli_effort_default()};
    a.effort.precision = a.effort.usual_precision = PRECISION;
    int code = parse(argc, argv, &a);

    if (code == CLI_PARSED) {
        code = load_and_study(&a);
    }
    cli_designs_release(&a.designs);
    cli_outputs_release(&a.outputs);
    return code;
}
