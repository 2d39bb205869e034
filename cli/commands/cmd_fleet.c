/* SPDX-License-Identifier: GPL-3.0-or-later */
/* nines fleet: many virtual clusters on one host. Each size of the fleet is studied on
 * its own (drills/fleet_study.c). */
#include <string.h>

#include "cli/commands/commands.h"
#include "cli/console/designs.h"
#include "cli/console/effort.h"
#include "cli/console/error.h"
#include "cli/console/fleet_flags.h"
#include "cli/console/progress.h"
#include "cli/console/signals.h"
#include "cli/formats/outputs.h"
#include "cli/views/fleet_view.h"
#include "models/text/file.h"
#include "plots/capacity.h"
#include "plots/fleet_chart.h"

#define PRECISION 0.1 /* of one virtual cluster: several may be simulated */

static const struct cli_usage usage = {
    .name = "fleet",
    .synopsis = "nines fleet FILE [FILE]... [-f FILE]... [flags]",
    .about = "Many virtual clusters on one host: has it room to lose a zone, and how "
             "many\nnodes does that take.",
    .examples =
        "  nines fleet vcluster.yaml -f host.yaml --tenants 12\n"
        "  nines fleet vcluster.yaml -f host.yaml --tenants 40..100 --running 40\n"
        "  nines fleet vcluster.yaml --tenants 20 --workload cpu=2,memory=4Gi\n"
        "  nines fleet vcluster.yaml --tenants 20 --node-sizes 8x32Gi,16x64Gi\n"
        "  nines fleet a.yaml c.yaml -f host.yaml --tenants 5+20",
    .after =
        "Exit codes: 0 all have room; 1 could not finish; 2 wrong usage or "
        "design;\n3 some do not fit, or after the loss of a node or zone a pod finds "
        "no room or a\nvirtual cluster stays down; 130 interrupted.",
};

struct asked {
    struct cli_designs designs;
    struct cli_effort effort;
    struct cli_talk talk;
    struct cli_fleet_flags fleet;
    struct sim_arena arena; /* settings made from flags, and the growth */
    const char *charts;
    struct cli_outputs outputs;
};

static int parse(int argc, char **argv, struct asked *a)
{
    const struct cli_option rows[] = {
        CLI_ROWS_INPUT(&a->designs.input),
        CLI_ROWS_FLEET(&a->fleet),
        CLI_ROWS_SIMULATION(&a->effort),
        CLI_ROWS_OUTPUTS(&a->outputs, &cli_fleet_view, &a->talk),
        {0, "charts", CLI_OPT_TEXT, &a->charts, "DIR", NULL,
         "draw the nodes needed, and who is down after the loss of a zone: SVG, PNG, "
         "PDF, "
         "gnuplot files, data"},
        CLI_ROWS_TALK(&a->talk),
        CLI_ROWS_END};

    return cli_parse(&usage, rows, argc, argv, &a->designs.words);
}

static int read_tenants(struct asked *a, const struct ha_comparison *c,
                        struct sim_err *err)
{
    if (a->fleet.tenants != NULL) {
        return cli_fleet_read_tenants(&a->fleet, c->n_targets, err);
    }
    if (c->n_targets == 1 && c->target[0].design.host.n_tenants > 1) {
        a->fleet.n_wanted[a->fleet.n_sizes++][0] = c->target[0].design.host.n_tenants;
        return 0;
    }
    sim_err_set(err, SIM_ERR_USAGE, "how many %ss?", c->target[0].design.nouns.tenant);
    sim_err_hint(err, "--tenants 50, or `tenants: 50` in the host file");
    return -(int)SIM_ERR_USAGE;
}

static int check(const struct ha_comparison *c, struct sim_err *err)
{
    if (c->n_targets > HA_MOST_FLEET_DESIGNS) {
        return sim_err_set(err, SIM_ERR_USAGE, "at most %d designs in a fleet",
                           HA_MOST_FLEET_DESIGNS);
    }
    return cli_fleet_check(c->n_targets, c->target, err);
}

static int draw(const struct asked *a, const struct cli_fleet_answer *view,
                struct sim_err *err)
{
    const struct plot_fleet fleet = {view->n, view->c, a->effort.seed};
    int rc;

    if (a->charts == NULL || view->growth == NULL) {
        return 0;
    }
    cli_signals_hold(); /* no half-written chart */
    rc = plot_fleet_draw(&fleet, a->charts, err);
    rc = rc == 0 ? plot_capacity_draw(view->growth, a->charts, err) : rc;
    cli_signals_release();
    return rc;
}

static int exit_code(const struct ha_fleet_case *c, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        if (!ha_reserves_pass(&c[i].reserves)) {
            return CLI_EXIT_NO;
        }
    }
    return CLI_EXIT_DONE;
}

/* From the smallest to the largest size; around a single one, from half to twice. */
static int study_growth(struct asked *a, const struct ha_comparison *c,
                        const struct sim_study *how, struct cli_fleet_answer *view,
                        struct sim_err *err)
{
    struct ha_growth *growth = sim_arena_alloc(&a->arena, sizeof(*growth));
    struct ha_capacity_request request = {c->n_targets, c->target, {0}, how};
    uint32_t from = 0;
    uint32_t to = 0;

    memcpy(request.n_wanted, a->fleet.n_wanted[0], sizeof(request.n_wanted));
    cli_fleet_range(&a->fleet, &from, &to);
    view->growth = growth;
    const int rc = from < to
                       ? ha_growth_study(growth, &a->arena, &request, from, to, err)
                       : ha_growth_study_around(growth, &a->arena, &request, err);

    return rc == 0 && a->charts != NULL
               ? ha_growth_find_steps(growth, &a->arena, &request, err)
               : rc;
}

static int study(struct asked *a, struct ha_comparison *c, struct ha_fleet_case *found,
                 struct cli_fleet_answer *view, struct sim_err *err)
{
    const double year_s = c->target[0].model->year_s;
    struct cli_progress progress;
    struct sim_study how;
    int rc = cli_effort_study(&a->effort, c->target[0].model, &how, err);

    if (rc != 0) {
        return rc;
    }
    cli_progress_start(&progress, &a->talk);
    while (rc == 0 && view->n < a->fleet.n_sizes && !cli_is_stopped()) {
        struct cli_progress_of of = {&progress, c->target[0].name, year_s};

        how.progress = cli_progress_show;
        how.progress_context = &of;
        rc = ha_fleet_study(&found[view->n], c->n_targets, c->target,
                            a->fleet.n_wanted[view->n], &a->fleet.sizes, &how, err);
        view->n += rc == 0;
    }
    cli_progress_end(&progress);
    if (rc == 0 && (a->fleet.is_range || a->charts != NULL) && !cli_is_stopped()) {
        rc = study_growth(a, c, &how, view, err);
    }
    view->growth = cli_is_stopped() ? NULL : view->growth;
    return rc;
}

static int load_and_study(struct asked *a)
{
    static struct ha_comparison c; /* large; a process needs one */
    static struct ha_fleet_case found[CLI_MOST_FLEET_SIZES];
    struct cli_fleet_answer view = {.c = found, .sizes = &a->fleet.sizes};
    const struct cli_files files = {
        .read = {&a->designs.input.files, &a->designs.words}};
    struct sim_err err;
    int code;

    if (cli_effort_settle(&a->effort, &err) != 0 ||
        cli_fleet_settle(&a->fleet, &a->arena, &a->designs.input.sets, &err) != 0 ||
        cli_outputs_check(&a->outputs, &files, &err) != 0 ||
        cli_designs_load(&a->designs, 1, &c, &err) != 0) {
        return cli_fail(&err);
    }
    if (check(&c, &err) != 0 || read_tenants(a, &c, &err) != 0 ||
        (a->charts != NULL && plot_charts_prepare(a->charts, &err) != 0) ||
        study(a, &c, found, &view, &err) != 0 ||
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
    struct asked a = {.designs.input.is_whole = true,
                      .designs.may_not_fit = true,
                      .effort = cli_effort_default()};
    a.effort.precision = a.effort.usual_precision = PRECISION;
    int code = parse(argc, argv, &a);

    sim_arena_init(&a.arena);
    if (code == CLI_PARSED) {
        code = load_and_study(&a);
    }
    sim_arena_clear(&a.arena);
    cli_designs_release(&a.designs);
    cli_outputs_release(&a.outputs);
    return code;
}
