/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The table of `nines plan`: the designs that meet the SLO by cost, a few that do not,
 * for comparison, and the change that the best design needs. If there is none, it says
 * which limit prevents it.
 */
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "cli/console/color.h"
#include "cli/console/command_line.h"
#include "cli/console/error.h"
#include "cli/formats/grid.h"
#include "cli/formats/plan/plan_formats.h"
#include "models/analysis/cause_ranking.h"
#include "models/text/estimate_text.h"

#define MOST_OTHERS 4 /* designs without a rank that are printed */

const char *cli_plan_state(enum ha_plan_state state)
{
    static const char *const name[] = {[HA_PLAN_NOT_SIMULATED] = "not simulated",
                                       [HA_PLAN_MEETS] = "meets",
                                       [HA_PLAN_MISSES] = "misses",
                                       [HA_PLAN_OPEN] = "undecided",
                                       [HA_PLAN_NO_BETTER] = "no better",
                                       [HA_PLAN_REFUSED] = "refused"};

    return name[state];
}

const char *cli_plan_change(const struct ha_plan_design *design)
{
    return design->variant.name[0] != '\0' ? design->variant.name
                                           : "none, the design as it is";
}

static void add_once(const struct ha_plan *plan, uint32_t *order, uint32_t *n,
                     uint32_t design)
{
    bool is_new = plan->design[design].variant.answer.n_looks > 0;

    for (uint32_t i = 0; i < *n; i++) {
        is_new = is_new && order[i] != design;
    }
    if (is_new) {
        order[(*n)++] = design;
    }
}

uint32_t cli_plan_order(const struct ha_plan *plan, uint32_t *order)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < plan->n_found; i++) {
        add_once(plan, order, &n, plan->found[i]);
    }
    add_once(plan, order, &n, plan->best);
    if (plan->open_source < plan->n) {
        add_once(plan, order, &n, plan->open_source);
    }
    add_once(plan, order, &n, plan->base);
    for (uint32_t i = 0; i < plan->n; i++) {
        add_once(plan, order, &n, i);
    }
    return n;
}

/* ---- the list of designs ---- */

static void add_row(struct cli_grid *grid, const struct ha_plan *plan, uint32_t i,
                    uint32_t rank)
{
    const struct ha_plan_design *d = &plan->design[i];
    const struct ha_finding f = ha_plan_finding(plan, i);
    const struct sim_service_result *s = ha_focus(&f);
    const struct sim_estimate down = ha_downtime_s(f.result, s->unavailability);
    char text[256];

    snprintf(text, sizeof(text), "%u", rank);
    cli_grid_row(grid, rank > 0 ? text : "-");
    cli_grid_set(grid, 0, ha_money(d->usd_month).s);
    snprintf(text, sizeof(text), "%s (%s)", ha_duration(down).s,
             ha_duration_range(down).s);
    cli_grid_set(grid, 1, text);
    cli_grid_set(grid, 2, ha_of_100_sure(s->slo_met_share).s);
    cli_grid_set(grid, 3, cli_plan_state(d->state));
    cli_grid_set(grid, 4, cli_plan_change(d));
}

static void make_grid(struct cli_grid *grid, const struct ha_plan *plan, uint32_t most)
{
    static const char *const head[] = {"COST/MONTH", "DOWNTIME A YEAR", "SLO MET IN",
                                       "VERDICT", "CHANGE"};
    uint32_t *order = sim_arena_calloc(&grid->arena, plan->n + 1, sizeof(*order));
    const uint32_t n = cli_plan_order(plan, order);

    cli_grid_row(grid, "RANK");
    for (uint32_t i = 0; i < 5; i++) {
        cli_grid_set(grid, i, head[i]);
    }
    for (uint32_t i = 0; i < n && i < plan->n_found + most; i++) {
        add_row(grid, plan, order[i], i < plan->n_found ? i + 1 : 0);
    }
}

/* ---- sentences ---- */

static uint32_t count(const struct ha_plan *plan, enum ha_plan_state state)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < plan->n; i++) {
        n += plan->design[i].state == state;
    }
    return n;
}

static void put_head(FILE *out, const struct ha_plan *plan)
{
    const uint32_t n_skipped = count(plan, HA_PLAN_NOT_SIMULATED);

    fprintf(out, "%s: %u designs with other %s", plan->name, plan->n, plan->varied);
    if (n_skipped > 0) {
        fprintf(out, "; %u not simulated%s", n_skipped,
                plan->is_partial ? "" : ", because they are dearer");
    }
    if (plan->n_refused + count(plan, HA_PLAN_REFUSED) > 0) {
        fprintf(out, "; %u more cannot run",
                plan->n_refused + count(plan, HA_PLAN_REFUSED));
    }
    fputs("\n\n", out);
}

/* The first design that the host has no room for. */
static void put_refused(FILE *out, const struct ha_plan *plan)
{
    for (uint32_t i = 0; i < plan->n; i++) {
        if (plan->design[i].state == HA_PLAN_REFUSED) {
            fprintf(out, "Cannot run (%s): %s\n", cli_plan_change(&plan->design[i]),
                    plan->design[i].variant.refusal->message);
            return;
        }
    }
}

static void put_limits(FILE *out, const struct ha_plan *plan)
{
    const struct ha_window_words words = ha_slo_words(
        &plan->runner.slo, plan->design[plan->best].variant.answer.result.year_s);
    bool is_any = false;

    for (uint32_t i = 0; i < plan->n_limits; i++) {
        const struct ha_plan_limit *limit = &plan->limit[i];

        is_any = is_any || limit->is_binding;
        fprintf(out,
                "  %-10s  %s:\n              without this limit, %s of %s meet the "
                "SLO\n",
                limit->is_binding ? "binding" : "not enough", limit->words,
                ha_of_100_sure(limit->share).s, words.plural);
    }
    if (!is_any && plan->n_limits > 0) {
        fputs("Lifting one of these limits is not enough.\n", out);
    }
}

static void put_none(FILE *out, const struct ha_plan *plan)
{
    const struct ha_plan_design *best = &plan->design[plan->best];

    if (plan->above_budget < plan->n) {
        const struct ha_plan_design *dear = &plan->design[plan->above_budget];

        fprintf(
            out,
            "No design within %s a month %s the SLO. The budget is the limit:\n%s a "
            "month buy one that meets it: %s.\n",
            ha_money(plan->budget_usd_month).s,
            plan->is_open ? "is known to meet" : "meets", ha_money(dear->usd_month).s,
            cli_plan_change(dear));
        return;
    }
    fprintf(out, "No design %s the SLO.", plan->is_open ? "is known to meet" : "meets");
    if (plan->is_partial) {
        fputs(" Search longer to find the best one.\n", out);
        return;
    }
    fprintf(out, " The best one for %s a month: %s.\n", ha_money(best->usd_month).s,
            cli_plan_change(best));
    if (plan->is_open) {
        fputs("Some designs are too close to the SLO to decide.\n", out);
    }
    put_limits(out, plan);
    put_refused(out, plan);
}

static void put_certainty(FILE *out, const struct ha_plan *plan)
{
    const uint32_t n_open = count(plan, HA_PLAN_OPEN);

    fprintf(
        out,
        "\nEach design with a rank meets the SLO, and has less downtime than the "
        "cheaper ones.\nDowntimes that differ by less than %.1f %% are not told apart. "
        "The verdicts on the SLO\nhold together with %.0f %% confidence.\n",
        100 * plan->told_apart, 100 * plan->runner.study.confidence);
    if (n_open > 0) {
        fprintf(out, "%u design%s too close to the SLO to decide.\n", n_open,
                n_open == 1 ? " is" : "s are");
    }
}

/* "47 min a year of it stop any design alike." Most designs differ only in the rest. */
static void put_changeable(FILE *out, const struct ha_plan *plan)
{
    const struct ha_finding best = ha_plan_finding(plan, plan->best);
    const struct sim_service_result *s = ha_focus(&best);
    const struct sim_estimate part = ha_changeable_s(best.result, s);

    if (part.is_known) {
        fprintf(
            out,
            "Of its downtime, a design can change %s a year (%s). The rest stops any "
            "design alike.\n",
            ha_duration(part).s, ha_duration_range(part).s);
        cli_put_advice(out, "", &best, 1);
    }
}

static void put_fixes(FILE *out, const struct ha_plan_design *best)
{
    if (best->fixes.n == 0) {
        return;
    }
    fputs("Free fixes of `nines lint` in it:", out);
    for (uint32_t i = 0; i < best->fixes.n; i++) {
        fprintf(out, "%s %s", i > 0 ? "," : "", best->fixes.rule[i]);
    }
    fputs("\n", out);
}

/* Prints the overlay, indented. */
static void put_yaml(FILE *out, const char *yaml)
{
    while (*yaml != '\0') {
        const size_t n = strcspn(yaml, "\n");

        fprintf(out, "  %.*s\n", (int)n, yaml);
        yaml += n + (yaml[n] == '\n');
    }
}

static void put_next(FILE *out, const struct cli_plan_view *v)
{
    const struct ha_plan_design *best = &v->plan->design[v->plan->best];
    struct cli_input input = *v->input;

    fputs("\n  Next: ", out);
    input.sets = (struct cli_list){v->overlay->n_rest, v->overlay->rest};
    if (v->overlay->yaml[0] != '\0') {
        struct cli_list files = {0, NULL};

        for (uint32_t i = 0; i < input.files.n; i++) {
            cli_list_add(&files, input.files.item[i]);
        }
        cli_list_add(&files, v->patch != NULL ? v->patch : "plan.yaml");
        input.files = files;
        cli_put_design_command(out, "nines run", &input);
        cli_list_release(&files);
    } else {
        cli_put_design_command(out, "nines run", &input);
    }
    fprintf(out, " --slo %s", v->slo_text);
    if (v->plan->runner.study.years <= 0) {
        fprintf(out, " --precision %.2g%%", 100 * best->variant.answer.precision);
    }
    fputs("\n", out);
}

static const struct ha_store *store_of(const struct ha_plan *plan, uint32_t i)
{
    return plan->design[i].variant.target->design.vcluster.store;
}

/* What the cheapest design needs beyond its price, and the best one without that. */
static void put_catch(FILE *out, const struct ha_plan *plan)
{
    const struct ha_store *store = store_of(plan, plan->best);

    if (plan->design[plan->best].is_commercial) {
        fprintf(out,
                "It needs the commercial vCluster (%s), whose price is not included.\n",
                store->title);
        if (plan->open_source < plan->n) {
            const struct ha_plan_design *open = &plan->design[plan->open_source];

            fprintf(out, "The cheapest without it: %s, %s a month.\n",
                    cli_plan_change(open), ha_money(open->usd_month).s);
        } else {
            fputs("No design without it is known to meet the SLO.\n", out);
        }
    }
    if (plan->design[plan->base].variant.target == NULL ||
        store == store_of(plan, plan->base)) {
        return;
    }
    fputs(store == &ha_stores[HA_STORE_ETCD_EMBEDDED] &&
                  store_of(plan, plan->base) == &ha_stores[HA_STORE_ETCD_DEPLOYED]
              ? "migrateFromDeployedEtcd copies the data of an existing cluster.\n"
              : "The change does not move the data of an existing cluster.\n",
          out);
}

static void put_change(FILE *out, const struct cli_plan_view *v)
{
    const struct ha_plan_design *best = &v->plan->design[v->plan->found[0]];
    const double saved = v->plan->design[v->plan->base].usd_month - best->usd_month;

    fprintf(out, "\nThe cheapest: %s", cli_plan_change(best));
    if (fabs(saved) >= 0.005) {
        fprintf(out, " (%s a month %s than now)", ha_money(fabs(saved)).s,
                saved > 0 ? "less" : "more");
    }
    fputs(".\n", out);
    put_changeable(out, v->plan);
    put_catch(out, v->plan);
    put_fixes(out, best);
    if (v->overlay->yaml[0] != '\0') {
        if (v->patch != NULL) {
            fprintf(out, "Its changes are in %s.\n", v->patch);
        } else {
            fputs("Its changes, for a file plan.yaml (--patch writes it):\n\n", out);
            put_yaml(out, v->overlay->yaml);
        }
    }
}

void cli_plan_table(FILE *out, const struct cli_plan_view *v)
{
    struct cli_grid grid;

    put_head(out, v->plan);
    cli_grid_init(&grid, 5);
    make_grid(&grid, v->plan, v->is_verbose ? v->plan->n : MOST_OTHERS);
    cli_grid_print(out, &grid, 0, CLI_GRID_WHOLE);
    cli_grid_release(&grid);
    if (v->plan->is_partial) {
        fprintf(out, "\nPARTIAL: %s. Cheaper designs may exist.\n",
                v->is_stopped ? "interrupted" : "stopped by the time limit");
    }
    if (v->plan->design[v->plan->best].variant.answer.n_looks == 0 &&
        !v->plan->is_partial) {
        return;
    }
    if (v->plan->n_found == 0) {
        fputs("\n", out);
        put_none(out, v->plan);
        return;
    }
    put_certainty(out, v->plan);
    put_change(out, v);
    if (!v->is_quiet) {
        put_next(out, v);
    }
}

void cli_plan_markdown(FILE *out, const struct cli_plan_view *v)
{
    struct cli_grid grid;

    cli_grid_init(&grid, 5);
    make_grid(&grid, v->plan, v->plan->n);
    cli_grid_markdown(out, &grid);
    cli_grid_release(&grid);
    if (v->plan->n_found == 0) {
        fputs("\n", out);
        put_none(out, v->plan);
    } else if (v->overlay->yaml[0] != '\0') {
        fprintf(out, "\n```yaml\n%s```\n", v->overlay->yaml);
    }
}
