/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * `nines.plan/v1` for programs, and CSV with one design a row. json_pack returns NULL
 * when memory runs out, and cli_tree_write then ends the process.
 */
#include <math.h>

#include "cli/formats/json_tree.h"
#include "cli/formats/plan/plan_formats.h"
#include "models/analysis/cause_ranking.h"
#include "models/text/shown_values.h"
#include "models/text/version.h"

static json_t *number(double value)
{
    return isfinite(value) ? json_real(value) : json_null();
}

static json_t *estimate(struct sim_estimate e, double factor, double confidence)
{
    return !e.is_known
               ? json_null()
               : json_pack("{s:o, s:o, s:o, s:f}", "estimate", number(e.value * factor),
                           "low", number(e.low * factor), "high",
                           number(e.high * factor), "confidence", confidence);
}

static json_t *texts(uint32_t n, const char *const *text)
{
    json_t *list = json_array();

    for (uint32_t i = 0; i < n; i++) {
        json_array_append_new(list, cli_tree_text(text[i]));
    }
    return list;
}

static json_t *settings(const struct ha_plan_design *d)
{
    json_t *list = json_array();
    struct sim_arena arena;
    const char *const *set;
    const uint32_t n = ha_variant_settings(&d->variant, &set);

    sim_arena_init(&arena);
    for (uint32_t i = 0; i < n; i++) {
        json_array_append_new(list, cli_tree_text(ha_shown_setting(&arena, set[i])));
    }
    sim_arena_clear(&arena);
    return list;
}

static json_t *design_json(const struct ha_plan *plan, uint32_t i, uint32_t rank)
{
    const struct ha_plan_design *d = &plan->design[i];
    const struct ha_finding f = ha_plan_finding(plan, i);
    const struct sim_service_result *s = ha_focus(&f);
    const double confidence = f.result->confidence;

    return json_pack("{s:o, s:s, s:b, s:b, s:o, s:o, s:o, s:o, s:o, s:o, s:o}", "rank",
                     rank > 0 ? json_integer(rank) : json_null(), "slo",
                     cli_plan_state(d->state), "is_base", i == plan->base,
                     "needs_commercial_vcluster", d->is_commercial, "change",
                     cli_tree_text(d->variant.name), "set", settings(d), "free_fixes",
                     texts(d->fixes.n, d->fixes.rule), "cost_usd_per_month",
                     number(d->usd_month), "downtime_min_per_year",
                     estimate(s->unavailability, f.result->year_s / 60, confidence),
                     "changeable_min_per_year",
                     estimate(ha_changeable_s(f.result, s), 1.0 / 60, confidence),
                     "slo_met_share", estimate(s->slo_met_share, 1, confidence));
}

static json_t *limits_json(const struct ha_plan *plan)
{
    json_t *list = json_array();

    for (uint32_t i = 0; i < plan->n_limits; i++) {
        const struct ha_plan_limit *limit = &plan->limit[i];

        json_array_append_new(
            list, json_pack("{s:o, s:b, s:o}", "limit", cli_tree_text(limit->words),
                            "is_binding", limit->is_binding, "slo_met_share_without",
                            estimate(limit->share, 1, plan->runner.study.confidence)));
    }
    return list;
}

static json_t *slo_json(const struct ha_plan *plan)
{
    return json_pack(
        "{s:f, s:o, s:f}", "target_percent", 100 * plan->runner.slo.target, "period_s",
        number(ha_slo_window(&plan->runner.slo,
                             plan->design[plan->base].variant.answer.result.year_s)),
        "sure", plan->runner.slo.sure);
}

static void write_tree(FILE *out, const struct cli_plan_view *v, enum cli_format format)
{
    const struct ha_plan *plan = v->plan;
    struct sim_arena arena;
    json_t *designs = json_array();
    json_t *object;
    uint32_t *order;
    uint32_t n;

    sim_arena_init(&arena);
    order = sim_arena_calloc(&arena, plan->n + 1, sizeof(*order));
    n = cli_plan_order(plan, order);
    for (uint32_t i = 0; i < n; i++) {
        json_array_append_new(
            designs, design_json(plan, order[i], i < plan->n_found ? i + 1 : 0));
    }
    object = json_pack(
        "{s:s, s:s, s:o, s:I, s:o, s:o, s:i, s:i, s:b, s:o, s:o, s:o, s:o, s:f, s:o}",
        "schema", "nines.plan/v1", "version", HA_VERSION, "design",
        cli_tree_text(plan->name), "seed", (json_int_t)plan->runner.study.seed, "slo",
        slo_json(plan), "varied", cli_tree_text(plan->varied), "n_designs",
        (int)plan->n, "n_simulated", (int)n, "is_partial", plan->is_partial,
        "budget_usd_per_month",
        plan->budget_usd_month > 0 ? number(plan->budget_usd_month) : json_null(),
        "cheapest_above_budget",
        plan->n_found == 0 && plan->above_budget < plan->n
            ? design_json(plan, plan->above_budget, 0)
            : json_null(),
        "limits", limits_json(plan), "designs", designs, "told_apart_from",
        plan->told_apart, "overlay",
        plan->n_found > 0 ? cli_tree_text(v->overlay->yaml) : json_null());
    cli_tree_write(out, object, format);
    json_decref(object);
    sim_arena_clear(&arena);
}

void cli_plan_json(FILE *out, const struct cli_plan_view *v)
{
    write_tree(out, v, CLI_FORMAT_JSON);
}

void cli_plan_yaml(FILE *out, const struct cli_plan_view *v)
{
    write_tree(out, v, CLI_FORMAT_YAML);
}

static void put_estimate(FILE *out, struct sim_estimate e, double factor)
{
    const double value[] = {e.value, e.low, e.high};

    for (int i = 0; i < 3; i++) {
        fputc(',', out);
        if (e.is_known) {
            cli_csv_number(out, value[i] * factor);
        }
    }
}

void cli_plan_csv(FILE *out, const struct cli_plan_view *v)
{
    const struct ha_plan *plan = v->plan;
    struct sim_arena arena;
    uint32_t *order;
    uint32_t n;

    sim_arena_init(&arena);
    order = sim_arena_calloc(&arena, plan->n + 1, sizeof(*order));
    n = cli_plan_order(plan, order);
    fputs("rank,slo,change,cost_usd_per_month,downtime_min_per_year,downtime_low,"
          "downtime_high,changeable_min_per_year,changeable_low,changeable_high,slo_"
          "met_share,slo_met_low,slo_met_high\r\n",
          out);
    for (uint32_t i = 0; i < n; i++) {
        const struct ha_plan_design *d = &plan->design[order[i]];
        const struct ha_finding f = ha_plan_finding(plan, order[i]);

        if (i < plan->n_found) {
            fprintf(out, "%u", i + 1);
        }
        fprintf(out, ",%s,", cli_plan_state(d->state));
        cli_csv_text(out, d->variant.name);
        fputc(',', out);
        cli_csv_number(out, d->usd_month);
        put_estimate(out, ha_focus(&f)->unavailability, f.result->year_s / 60);
        put_estimate(out, ha_changeable_s(f.result, ha_focus(&f)), 1.0 / 60);
        put_estimate(out, ha_focus(&f)->slo_met_share, 1);
        fputs("\r\n", out);
    }
    sim_arena_clear(&arena);
}
