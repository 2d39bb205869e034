/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The state at one moment of a trace, as `kubectl get` and etcdctl would show it. */
#include "cli/console/color.h"
#include "cli/formats/grid.h"
#include "cli/formats/trace_formats.h"
#include "models/analysis/quantities.h"
#include "models/drills/snapshot.h"
#include "models/text/number_text.h"

static void put_services(FILE *out, const struct sim_model *model, uint64_t down)
{
    fputs("  services      ", out);
    if (down == 0) {
        fprintf(out, "%sall work%s\n", cli_color_on(out, CLI_GOOD),
                cli_color_off(out, CLI_GOOD));
        return;
    }
    fputs(cli_color_on(out, CLI_BAD), out);
    for (uint32_t s = 0, n = 0; s < model->n_services; s++) {
        if ((down >> s & 1) != 0) {
            fprintf(out, "%s%s", n++ > 0 ? ", " : "",
                    ha_service_words(model->service[s]));
        }
    }
    fprintf(out, "%s\n", cli_color_off(out, CLI_BAD));
}

static void put_pods(FILE *out, const struct ha_snapshot *s)
{
    struct cli_grid grid;

    cli_grid_init(&grid, 3);
    grid.title_role = CLI_PLAIN;
    cli_grid_row(&grid, "POD");
    cli_grid_set(&grid, 0, "NODE");
    cli_grid_set(&grid, 1, "STATE");
    cli_grid_set(&grid, 2, "VOLUME");
    for (uint32_t i = 0; i < s->n_pods; i++) {
        cli_grid_row(&grid, s->pod[i].name);
        cli_grid_set(&grid, 0, s->pod[i].node);
        cli_grid_set(&grid, 1, s->pod[i].state);
        cli_grid_set(&grid, 2, s->pod[i].volume);
    }
    cli_grid_print(out, &grid, 2, CLI_GRID_WHOLE);
    cli_grid_release(&grid);
}

void cli_trace_state(FILE *out, const struct ha_trace *t, double at_s)
{
    const struct sim_model *model = t->target->model;
    struct sim_arena arena;
    struct ha_snapshot s;

    sim_arena_init(&arena);
    ha_snapshot_take(model->plan, sim_script_run(t->script), &arena, &s);
    fprintf(out, "%sState after %s%s%s\n\n", cli_color_on(out, CLI_STRONG),
            ha_length_of_time(at_s).s,
            t->year > 0 ? ", counted from the first failure" : "",
            cli_color_off(out, CLI_STRONG));
    put_services(out, model, s.down);
    if (s.has_etcd) {
        fprintf(out, "  etcd          leader %s; %u of %u members, %u needed\n",
                s.etcd_leader, s.members_up, s.n_members, s.quorum);
    }
    if (s.lease[0] != '\0') {
        fprintf(out, "  syncer lease  %s\n", s.lease);
    }
    if (s.controllers[0] != '\0') {
        fprintf(out, "  controllers   %s\n", s.controllers);
    }
    fprintf(out, "  nodes         %u of %u Ready%s%s%s\n", s.n_ready, s.n_nodes,
            s.has_others ? ", idle ones left out" : "",
            s.not_ready[0] != '\0' ? "; not Ready: " : "", s.not_ready);
    if (s.n_unnoticed > 0) {
        fprintf(out,
                "                but %u of the Ready ones %s down: Kubernetes has "
                "not noticed it\n",
                s.n_unnoticed, s.n_unnoticed == 1 ? "is" : "are");
    }
    fputc('\n', out);
    put_pods(out, &s);
    sim_arena_clear(&arena);
}
