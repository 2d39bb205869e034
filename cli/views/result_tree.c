/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Results as a tree, as rows and as tests. A measure that a method does not give is
 * null in the tree, and has no row. */
#include "cli/views/result_tree.h"
#include "cli/views/recovery_view.h"
#include "cli/views/account_view.h"
#include "cli/views/write_time_view.h"

#include <math.h>

#include "models/analysis/omissions.h"
#include "models/design/rates/releases.h"
#include "models/inputs/input_range.h"
#include "models/text/version.h"
#include "cli/console/gate.h"
#include "cli/views/guess_view.h"
#include "models/design/services/guess_words.h"

#define MOST_CAUSES 5 /* in the text of a failed test */

static void set_estimate(json_t *object, const char *key, struct sim_estimate e,
                         const struct sim_result *r)
{
    cli_json_set(object, key, cli_json_estimate(e, 1, r->confidence));
}

static json_t *causes(const struct sim_result *r, const struct sim_service_result *s)
{
    json_t *array = json_array();
    const double min_per_year = r->year_s / 60;

    for (uint32_t i = 0; i < s->n_causes; i++) {
        const struct sim_cause_result *c = &s->cause[i];
        json_t *object = json_object();

        cli_json_set(object, "name", cli_json_text(c->name));
        cli_json_set(object, "downtime_min_per_year",
                     cli_json_number(c->unavailability.value * min_per_year));
        cli_json_set(
            object, "share",
            cli_json_number(s->unavailability.value > 0
                                ? c->unavailability.value / s->unavailability.value
                                : 0));
        cli_json_set(object, "downtime_min_per_year_interval",
                     cli_json_estimate(c->unavailability, min_per_year, r->confidence));
        set_estimate(object, "share_interval", c->share, r);
        set_estimate(object, "outages_per_year", c->outages_per_year, r);
        cli_json_push(array, object);
    }
    return array;
}

static json_t *quantiles(const struct sim_service_result *s,
                         double (*at)(const struct sim_service_result *, double))
{
    static const struct {
        const char *key;
        double p;
    } points[] = {{"p50", 0.5}, {"p90", 0.9}, {"p95", 0.95}, {"p99", 0.99}};
    json_t *object;

    if (at(s, 0.5) < 0) {
        return json_null();
    }
    object = json_object();
    for (size_t i = 0; i < sizeof(points) / sizeof(points[0]); i++) {
        cli_json_set(object, points[i].key, cli_json_number(at(s, points[i].p)));
    }
    return object;
}

static json_t *diagnostics(const struct sim_service_result *s)
{
    json_t *object = json_object();

    cli_json_set(object, "flagged", json_boolean(s->is_flagged));
    cli_json_set(object, "why", cli_json_text(s->why));
    cli_json_set(object, "relative_half_width",
                 cli_json_number(sim_estimate_relative_half_width(s->unavailability)));
    cli_json_set(object, "effective_sample_size",
                 cli_json_number(s->effective_sample_size));
    cli_json_set(object, "largest_score_share",
                 cli_json_number(s->largest_score_share));
    return object;
}

/* Field names of components as in the format of exact problems. */
static json_t *importance(const struct sim_result *r,
                          const struct sim_service_result *s)
{
    json_t *map = json_object();

    for (uint32_t i = 0; i < s->n_components; i++) {
        const struct sim_component_result *c = &s->component[i];
        json_t *object = json_object();

        set_estimate(object, "birnbaum", c->birnbaum, r);
        set_estimate(object, "criticality", c->criticality, r);
        set_estimate(object, "raw", c->raw, r);
        cli_json_set(object, "rrw",
                     isfinite(c->rrw.value)
                         ? cli_json_estimate(c->rrw, 1, r->confidence)
                         : json_null());
        set_estimate(object, "trigger_share", c->trigger_share, r);
        set_estimate(object, "down_given_outage", c->down_given_outage, r);
        set_estimate(object, "broken_share", c->broken_share, r);
        cli_json_set(map, c->name, object);
    }
    return map;
}

static json_t *elasticities(const struct sim_result *r,
                            const struct sim_service_result *s, bool is_outages)
{
    json_t *map = json_object();

    for (uint32_t i = 0; i < s->n_elasticities; i++) {
        const struct sim_elasticity_result *e = &s->elasticity[i];

        cli_json_set(map, e->name,
                     cli_json_estimate(is_outages ? e->outages : e->unavailability, 1,
                                       r->confidence));
    }
    return map;
}

/* Measures of a loss: of data, or of a system that ends with its first outage. */
static void set_loss(json_t *object, const struct sim_result *r,
                     const struct sim_service_result *s)
{
    set_estimate(object, "mean_time_to_loss_s", s->mttff_s, r);
    set_estimate(object, "prob_loss_1y", s->prob_outage_first_year, r);
    set_estimate(object, "prob_loss_5y", s->prob_outage_5y, r);
    set_estimate(object, "prob_loss_10y", s->prob_outage_10y, r);
}

static json_t *inputs(const struct ha_finding *f, const struct ha_input_range *range)
{
    json_t *list = json_array();

    for (uint32_t i = 0; i < range->n; i++) {
        const struct ha_input *input = &range->input[i];
        const struct ha_param_value *value =
            &f->target->design.catalog.value[input->param];
        json_t *object = json_object();

        cli_json_set(object, "name", cli_json_text(ha_param_key(input->param)));
        cli_json_set(object, "unit", cli_json_text(ha_param_unit(input->param)));
        cli_json_set(object, "value", cli_json_number(value->mid));
        cli_json_set(object, "low", cli_json_number(value->lo));
        cli_json_set(object, "high", cli_json_number(value->hi));
        cli_json_set(object, "downtime_min_per_year_at_low",
                     cli_json_number(input->at_low_s / 60));
        cli_json_set(object, "downtime_min_per_year_at_high",
                     cli_json_number(input->at_high_s / 60));
        cli_json_push(list, object);
    }
    return list;
}

/* How far the downtime may be off because failure rates are not known exactly. */
static void set_inputs(json_t *object, const struct ha_finding *f, bool is_loss)
{
    struct ha_input_range range = {.n = 0};

    if (!is_loss) {
        ha_input_range(f, &range);
    }
    cli_json_set(object, "downtime_min_per_year_by_inputs",
                 cli_json_estimate(range.downtime_s, 1.0 / 60, HA_INPUT_CONFIDENCE));
    cli_json_set(object, "inputs", inputs(f, &range));
    if (range.left_out != NULL) {
        cli_json_set(object, "inputs_note", cli_json_text(range.left_out));
    }
}

static json_t *service(const struct ha_finding *f, bool is_loss)
{
    const struct sim_result *r = f->result;
    const struct sim_service_result *s = ha_focus(f);
    json_t *object = json_object();
    const double min_per_year = r->year_s / 60;
    const double sure = r->confidence;

    cli_json_set(object, "name", cli_json_text(s->name));
    set_estimate(object, "unavailability", s->unavailability, r);
    cli_json_set(object, "downtime_min_per_year",
                 cli_json_estimate(s->unavailability, min_per_year, sure));
    cli_json_set(object, "changeable_min_per_year",
                 cli_json_estimate(ha_changeable_s(r, s), 1.0 / 60, sure));
    set_inputs(object, f, is_loss);
    set_estimate(object, "outages_per_year", s->outages_per_year, r);
    set_estimate(object, "mean_outage_s", s->mean_outage_s, r);
    set_estimate(object, "slo_met_share", s->slo_met_share, r);
    set_estimate(object, "failed_request_share", s->failed_share, r);
    set_estimate(object, "mttff_s", s->mttff_s, r);
    set_estimate(object, "first_year_unavailability", s->first_year_unavailability, r);
    set_estimate(object, "first_year_outages", s->first_year_outages, r);
    set_estimate(object, "prob_outage_first_year", s->prob_outage_first_year, r);
    set_estimate(object, "prob_outage_5y", s->prob_outage_5y, r);
    set_estimate(object, "prob_outage_10y", s->prob_outage_10y, r);
    if (is_loss) {
        set_loss(object, r, s);
    }
    cli_json_set(object, "window_downtime_s", quantiles(s, ha_window_quantile));
    cli_json_set(object, "outage_duration_s", quantiles(s, ha_duration_quantile));
    cli_json_set(object, "outages_seen", json_integer((json_int_t)s->n_outages));
    cli_json_set(object, "causes", causes(r, s));
    cli_json_set(object, "importance",
                 s->n_components > 0 ? importance(r, s) : json_null());
    cli_json_set(object, "elasticity_of_steady_unavailability",
                 s->n_elasticities > 0 ? elasticities(r, s, false) : json_null());
    cli_json_set(object, "elasticity_of_outages_per_year",
                 s->n_elasticities > 0 ? elasticities(r, s, true) : json_null());
    cli_json_set(object, "diagnostics", diagnostics(s));
    return object;
}

static json_t *cost(const struct ha_cost *c)
{
    if (!c->is_known) {
        return json_null();
    }
    json_t *parts = json_pack("{s:f, s:f, s:f, s:f, s:f, s:f}", "pods", c->pods,
                              "volumes", c->volumes, "outside", c->outside, "sites",
                              c->sites, "regions", c->regions, "host", c->host);

    if (c->domains > 0) {
        cli_json_set(parts, "domains", json_real(c->domains));
    }
    if (c->traffic > 0) {
        cli_json_set(parts, "traffic", json_real(c->traffic));
    }
    return parts;
}

/* Null for systems, and for designs without a backup, where a loss takes all writes. */
static json_t *lost_writes(const struct ha_target *target)
{
    return target->has_design && target->backup.is_made
               ? json_pack("{s:o, s:o}", "mean",
                           cli_json_number(target->backup.mean_lost_s), "most",
                           cli_json_number(target->backup.most_lost_s))
               : json_null();
}

static json_t *warnings(const struct ha_target *target)
{
    json_t *list = cli_json_texts(target->design.n_warnings, target->design.warning);

    for (uint32_t i = 0; i < target->lint.n; i++) {
        const struct ha_lint_finding *f = &target->lint.finding[i];
        char place[640];
        char text[1200];

        if (ha_severity_of(f) > HA_SEVERITY_NOTE && f->ignored == NULL) {
            snprintf(text, sizeof(text), "%s: %s",
                     ha_lint_place(f, place, sizeof(place)), f->why);
            cli_json_push(list, cli_json_text(text));
        }
    }
    return list;
}

static json_t *bad_releases(const struct ha_design *design)
{
    const struct ha_bad_releases bad = ha_bad_releases(design);
    const struct sim_estimate loss = {bad.loss_s, bad.low_s, bad.high_s, true};

    if (!bad.is_known) {
        return json_null();
    }
    return json_pack("{s:o, s:o, s:b, s:b}", "min_per_year",
                     cli_json_estimate(loss, 1.0 / 60, 0.9), "with_canary_min_per_year",
                     cli_json_number(bad.canary_s / 60), "has_canary",
                     (int)bad.has_canary, "is_included", (int)bad.is_counted);
}

static json_t *cluster_changes(const struct ha_design *design)
{
    const struct ha_cluster_changes changes = ha_cluster_changes(design);
    const struct sim_estimate loss = {changes.loss_s, changes.low_s, changes.high_s,
                                      true};

    return !changes.is_known ? json_null()
                             : json_pack("{s:o, s:b}", "min_per_year",
                                         cli_json_estimate(loss, 1.0 / 60, 0.9),
                                         "is_included", (int)changes.is_counted);
}

static json_t *design(const struct ha_target *target)
{
    json_t *object = json_object();
    char hash[24];

    snprintf(hash, sizeof(hash), "%016llx", (unsigned long long)target->fingerprint);
    cli_json_set(object, "name", cli_json_text(target->name));
    cli_json_set(object, "about", cli_json_text(target->about));
    cli_json_set(object, "note", cli_json_notes(target->notes));
    cli_json_set(object, "warnings", warnings(target));
    cli_json_set(object, "not_simulated", cli_left_out_json(&target->design));
    cli_json_set(
        object, "measure",
        json_string(target->design.measures_requests ? "requests" : "downtime"));
    cli_json_set(object, "min_outage_s", cli_json_number(target->design.min_outage_s));
    cli_json_set(object, "bad_releases", bad_releases(&target->design));
    cli_json_set(object, "cluster_changes", cluster_changes(&target->design));
    cli_json_set(
        object, "kind",
        cli_json_text(target->has_design ? target->design.nouns.kind : "system"));
    cli_json_set(object, "hash", cli_json_text(hash));
    cli_json_set(object, "cost_usd_per_month", cost(&target->cost));
    cli_json_set(object, "write_time_s", cli_write_time_json(target));
    cli_json_set(object, "lost_writes_per_loss_s", lost_writes(target));
    return object;
}

static enum ha_verdict slo_verdict(const struct ha_finding *f, const struct ha_slo *slo)
{
    const struct ha_finding *other = f->target->other_reading;
    const struct ha_requirements demand = {.slo.is_asked = true};
    const struct ha_case c = {.own.target = f->target, .service = ha_focus(f)->name};
    struct ha_evidence e = {.own.slo = ha_slo_judge_service(slo, ha_focus(f)),
                            .omissions = f->target->omissions};
    struct sim_arena arena;

    sim_arena_init(&arena);
    e.input = ha_input_evidence_of(&arena, &c);
    /* Nobody waits for a simulation about an SLO that nobody has asked for. */
    if (!slo->is_asked && ha_omissions_screen(slo, ha_focus(f)->unavailability.value,
                                              ha_omitted_of(f)) != HA_SLO_MET) {
        e.omissions = ha_omissions_that_matter(slo, ha_omitted_of(f));
    }
    e.cautious.slo = f->target->design.n_guesses > 0 ? HA_SLO_OPEN : e.own.slo;
    if (other != NULL) {
        e.cautious.slo = ha_slo_judge_service(slo, ha_focus(other));
    }
    const enum ha_verdict verdict = ha_judge(&demand, &e).slo;

    sim_arena_clear(&arena);
    return verdict;
}

static json_t *slo_json(const struct ha_finding *finding, const struct cli_effort *q)
{
    static const char *const verdict[] = {"met", "missed", "open"};
    const struct sim_result *r = finding->result;
    json_t *object = json_object();

    cli_json_set(object, "service", cli_json_text(ha_focus(finding)->name));
    cli_json_set(object, "asked", json_boolean(q->slo.is_asked));
    cli_json_set(object, "target", cli_json_number(q->slo.target));
    cli_json_set(object, "window_s", cli_json_number(r->window_s));
    cli_json_set(object, "budget_s", cli_json_number(r->budget_s));
    cli_json_set(object, "sure", cli_json_number(q->slo.sure));
    cli_json_set(object, "verdict",
                 q->slo.is_asked ? json_string(verdict[slo_verdict(finding, &q->slo)])
                                 : json_null());
    return object;
}

json_t *cli_result_tree(const struct ha_finding *finding, const struct cli_effort *q)
{
    const struct sim_result *r = finding->result;
    json_t *object = cli_json_root("nines.result/v1");
    json_t *services = json_array();
    struct ha_finding listed[HA_MOST_LISTED];
    const uint32_t n_listed = ha_listed_services(finding, listed);

    cli_json_set(object, "seed", json_integer((json_int_t)r->seed));
    cli_json_set(object, "design", design(finding->target));
    cli_json_set(object, "method", cli_json_text(r->method));
    cli_json_set(object, "reason", cli_json_text(r->reason));
    cli_json_set(object, "confidence", cli_json_number(r->confidence));
    cli_json_set(object, "simulated_years", cli_json_number(r->simulated_years));
    cli_json_set(object, "year_s", cli_json_number(r->year_s));
    cli_json_set(object, "replications", json_integer((json_int_t)r->n_replications));
    cli_json_set(object, "events", json_integer((json_int_t)r->n_events));
    cli_json_set(object, "cpu_s", cli_json_number(q->is_reproducible ? 0 : r->cpu_s));
    cli_json_set(object, "wall_s", cli_json_number(q->is_reproducible ? 0 : r->wall_s));
    cli_json_set(object, "partial", json_boolean(r->is_partial));
    cli_json_set(object, "repeatable", json_boolean(r->is_repeatable));
    cli_json_set(object, "years_to_repeat", cli_json_number(r->years_to_repeat));
    cli_json_set(object, "slo", slo_json(finding, q));
    cli_json_set(object, "recovery", cli_recovery_json(finding, &q->objectives));
    for (uint32_t i = 0; i < n_listed; i++) {
        const bool is_loss = finding->target->model->is_absorbing ||
                             ha_service_is_event(ha_focus(&listed[i])->name);

        cli_json_push(services, service(&listed[i], is_loss));
    }
    cli_json_set(object, "services", services);
    cli_set_other_reading(object, finding);
    return object;
}

/* ---- rows ---- */

void cli_result_row(json_t *rows, const struct ha_finding *f, const char *service,
                    const char *cause, const char *measure, const char *unit,
                    struct sim_estimate e)
{
    const char *const text[] = {f->target->name, service, cause, measure, unit};

    if (e.is_known) {
        cli_json_push(rows, json_pack("[o, o, o]", cli_json_texts(5, text),
                                      cli_rows_estimate(e, 1),
                                      json_sprintf("%g", f->result->confidence)));
    }
}

static void add_service_rows(json_t *rows, const struct ha_finding *f,
                             const struct sim_service_result *s)
{
    const double minutes = f->result->year_s / 60;
    const struct {
        const char *name, *unit;
        struct sim_estimate e;
    } measure[] = {
        {"unavailability", "fraction", s->unavailability},
        {"downtime", "min/year", ha_scaled(s->unavailability, minutes)},
        {"outages", "1/year", s->outages_per_year},
        {"mean_outage", "s", s->mean_outage_s},
        {"slo_met_share", "fraction", s->slo_met_share},
        {"failed_request_share", "fraction", s->failed_share},
        {"mttff", "s", s->mttff_s},
        {"first_year_unavailability", "fraction", s->first_year_unavailability},
        {"first_year_outages", "1/year", s->first_year_outages},
        {"prob_outage_first_year", "fraction", s->prob_outage_first_year},
    };

    for (size_t i = 0; i < sizeof(measure) / sizeof(measure[0]); i++) {
        cli_result_row(rows, f, s->name, "", measure[i].name, measure[i].unit,
                       measure[i].e);
    }
    for (uint32_t i = 0; i < s->n_causes; i++) {
        cli_result_row(rows, f, s->name, s->cause[i].name, "downtime", "min/year",
                       ha_scaled(s->cause[i].unavailability, minutes));
    }
}

json_t *cli_result_rows(const struct ha_finding *finding, uint32_t n)
{
    json_t *rows =
        cli_rows("design,service,cause,measure,unit,estimate,low,high,confidence");

    for (const struct ha_finding *f = finding; f < finding + n; f++) {
        const struct ha_cost *c = &f->target->cost;
        const struct sim_estimate one = {1, 1, 1, c->is_known};
        struct ha_finding listed[HA_MOST_LISTED];
        const uint32_t n_listed = ha_listed_services(f, listed);

        for (uint32_t i = 0; i < n_listed; i++) {
            add_service_rows(rows, f, ha_focus(&listed[i]));
        }
        if (f->target->other_reading != NULL) {
            const struct sim_service_result *s = ha_focus(f->target->other_reading);

            cli_result_row(rows, f, s->name, "", "downtime_other_reading", "min/year",
                           ha_scaled(s->unavailability, f->result->year_s / 60));
        }
        cli_result_row(rows, f, "", "", "cost", "USD/month",
                       ha_scaled(one, ha_cost_own(c)));
        cli_result_row(rows, f, "", "", "cost_of_host", "USD/month",
                       ha_scaled(one, c->host));
    }
    return rows;
}

/* ---- tests ---- */

static const char *numbers_of(struct sim_arena *arena, const struct ha_finding *f)
{
    const struct sim_estimate share = ha_focus(f)->unavailability;
    const struct sim_estimate down = ha_downtime_s(f->result, share);
    const char *text =
        sim_arena_printf(arena, "availability %s, downtime %s a year (%s)\n",
                         ha_availability(share.value).s, ha_duration(down).s,
                         ha_duration_interval(down).s);
    struct ha_cause_rows rows;

    ha_causes_rank(f, 1, &rows);
    for (uint32_t i = 0; i < rows.n && i < MOST_CAUSES; i++) {
        text = sim_arena_printf(arena, "%s%s: %s a year\n", text,
                                ha_cause_words(rows.row[i].name),
                                ha_duration(rows.row[i].of_most_s).s);
    }
    return text;
}

struct gate {
    bool is_asked;
    enum ha_verdict verdict;
    const char *name, *message;
};

static struct gate slo_gate(struct sim_arena *arena, const struct ha_finding *f,
                            const struct ha_slo *slo, struct ha_judgement j)
{
    const struct sim_estimate met = ha_focus(f)->slo_met_share;
    const struct sim_estimate mean = ha_focus(f)->unavailability;
    const struct ha_window_words words = ha_slo_words(slo, f->result->year_s);
    struct gate gate = {
        slo->is_asked, j.slo,
        sim_arena_printf(arena, "%s meets %s %% in %.4g %% of %s", ha_focus(f)->name,
                         slo->text, 100 * slo->sure, words.plural),
        met.is_known ? sim_arena_printf(arena, "%s%% of %s meet the SLO (%s%%)",
                                        ha_of_100(met).s, words.plural,
                                        ha_of_100_interval(met).s)
                     : sim_arena_printf(arena, "method %s does not give single %s",
                                        f->result->method, words.plural)};

    if (j.slo_reason == HA_REASON_DOUBT) {
        gate.message = ha_guess_words(arena, &f->target->design, NULL);
    } else if (j.omissions != 0) {
        gate.message = sim_arena_printf(arena, "The SLO %s.",
                                        ha_omissions_words(arena, j.omissions));
    } else if (ha_reason_words(j.slo_reason) != NULL) {
        gate.message = ha_reason_words(j.slo_reason);
    } else if (ha_slo_mean_decides(slo, met, mean)) {
        gate.message = sim_arena_strdup(arena, ha_slo_mean_words(slo, mean).s);
    }
    return gate;
}

static void add_gates(json_t *suite, struct sim_arena *arena,
                      const struct ha_named_design *row, const struct ha_finding *f,
                      const struct cli_effort *q)
{
    const struct ha_requirements demand = cli_effort_demand(q);
    const struct ha_judgement j = row->judgement;
    const char *doubt = j.loss_reason == HA_REASON_DOUBT
                            ? ha_guess_words(arena, &f->target->design, NULL)
                            : j.why;
    const char *miss =
        j.domain != NULL
            ? sim_arena_printf(arena, "%s is not tolerated: %s",
                               ha_domain_failure_words(arena, j.domain), j.why)
            : "missed";
    const struct gate gate[] = {
        slo_gate(arena, f, &q->slo, j),
        {row->is_unreachable, HA_SLO_MISSED, "its Service selects its pods", "missed"},
        {demand.survive.loss > HA_SURVIVES_NONE, j.loss,
         "it survives the loss of --survive", j.loss == HA_SLO_OPEN ? doubt : miss},
        {q->rto_text != NULL || q->rpo_text != NULL,
         row->lacks_recovery ? HA_SLO_MISSED : HA_SLO_MET,
         "it recovers within --rto and --rpo", "missed"}};

    for (const struct gate *g = gate; g < gate + sizeof(gate) / sizeof(*gate); g++) {
        if (g->is_asked) {
            cli_test_outcome(cli_test_case(suite, g->name),
                             g->verdict != HA_SLO_MET && q->fail_on == CLI_FAIL_ON_NEVER
                                 ? CLI_SKIPPED
                                 : cli_outcome_of(g->verdict),
                             g->message, numbers_of(arena, f));
        }
    }
}

json_t *cli_result_tests(const struct ha_finding *finding, uint32_t n,
                         const struct cli_effort *q,
                         const struct ha_closed_answer *answer)
{
    const enum cli_outcome if_flagged =
        q->fail_on == CLI_FAIL_ON_WARNING ? CLI_FAILED : CLI_SKIPPED;
    json_t *suites = json_array();
    struct sim_arena arena;

    sim_arena_init(&arena);
    for (const struct ha_finding *f = finding; f < finding + n; f++) {
        const struct sim_result *r = f->result;
        json_t *suite = cli_test_suite(
            suites, f->target->name,
            json_pack("{s:s, s:s, s:o, s:o}", "version", HA_VERSION, "method",
                      r->method, "seed",
                      json_sprintf("%llu", (unsigned long long)r->seed),
                      "simulated_years", json_sprintf("%.17g", r->simulated_years)));

        add_gates(suite, &arena, &answer->named[f - finding], f, q);
        cli_test_outcome(cli_test_case(suite, "the estimate is reliable"),
                         ha_focus(f)->is_flagged ? if_flagged : CLI_PASSED,
                         ha_focus(f)->why, numbers_of(&arena, f));
    }
    sim_arena_clear(&arena);
    return suites;
}
