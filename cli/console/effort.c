/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Turns flags into a study. The limits catch typing errors such as --jobs 10000 or
 * --years 1e30, which would overload the machine. The seed must be below 2^53, because
 * readers of JSON store numbers as doubles.
 */
#include "cli/console/effort.h"

#include <math.h>
#include <string.h>
#include <unistd.h>

#include "cli/console/error.h"
#include "cli/console/progress.h"
#include "cli/console/signals.h"
#include "models/analysis/lint_fixes.h"
#include "models/analysis/mistakes.h"
#include "models/text/suggest.h"

#define MOST_JOBS   256
#define MOST_YEARS  1e12
#define MOST_EVENTS 3e8 /* by precision: some 15 minutes on two cores */
#define MOST_ORDER  100
#define MOST_STATES 100000000
/* Of the prices that `run` and `compare` print: they put mistakes in order. */
#define ROUGH_PRECISION 0.05
#define ROUGH_EVENTS    50000
#define MOST_SEED       ((UINT64_C(1) << 53) - 1)

struct cli_effort cli_effort_default(void)
{
    const long cores = sysconf(_SC_NPROCESSORS_ONLN);

    return (struct cli_effort){
        .sure = 0.95,
        .precision = 0.05,
        .usual_precision = 0.05,
        .most_events = sim_study_default().max_events,
        .seed = 1,
        .jobs = cores > 0 ? (uint64_t)cores : 1,
        .method = SIM_METHOD_AUTO,
        .order = SIM_EXACT_ORDER,
        .max_states = SIM_EXACT_STATES,
        .slo = ha_slo_default(),
    };
}

/* Good designs reach this precision before this number of events. Designs with more
 * outages end there: their prices are large, and are precise enough. */
void cli_effort_for_prices(struct cli_effort *q)
{
    q->precision = 0.015;
    q->usual_precision = 0.015;
    q->most_events = 200000;
}

int cli_effort_settle(struct cli_effort *q, struct sim_err *err)
{
    if (q->slo_text != NULL) {
        const int rc = ha_slo_read(q->slo_text, &q->slo, err);

        if (rc != 0) {
            return rc;
        }
    }
    q->slo.sure = q->sure;
    if (q->jobs < 1 || q->jobs > MOST_JOBS) {
        return sim_err_set(err, SIM_ERR_USAGE, "--jobs must be from 1 to %d",
                           MOST_JOBS);
    }
    if (q->years > MOST_YEARS) {
        return sim_err_set(err, SIM_ERR_USAGE, "--years must be at most %.0e",
                           MOST_YEARS);
    }
    if (q->order < 2 || q->order > MOST_ORDER) {
        return sim_err_set(err, SIM_ERR_USAGE, "--order must be from 2 to %d",
                           MOST_ORDER);
    }
    if (q->max_states < 1 || q->max_states > MOST_STATES) {
        return sim_err_set(err, SIM_ERR_USAGE, "--max-states must be from 1 to %d",
                           MOST_STATES);
    }
    if (q->seed > MOST_SEED) {
        return sim_err_set(err, SIM_ERR_USAGE, "--seed must be below 2^53");
    }
    return 0;
}

static int find_service(const char *name, const struct sim_model *model,
                        uint32_t *service, struct sim_err *err)
{
    struct ha_suggest near;

    ha_suggest_init(&near, name);
    for (uint32_t i = 0; i < model->n_services; i++) {
        if (strcmp(model->service[i], name) == 0) {
            *service = i;
            return 0;
        }
        ha_suggest_offer(&near, model->service[i]);
    }
    sim_err_set(err, SIM_ERR_USAGE, "--service: %s has no service \"%s\"", model->name,
                name);
    sim_err_hint(err, "did you mean \"%s\"?",
                 near.best != NULL ? near.best : model->service[0]);
    return -(int)SIM_ERR_USAGE;
}

int cli_effort_study(const struct cli_effort *q, const struct sim_model *model,
                     struct sim_study *study, struct sim_err *err)
{
    *study = sim_study_default();
    study->method = (enum sim_method)q->method;
    study->seed = q->seed;
    study->jobs = (unsigned)q->jobs;
    study->years = q->years;
    study->order = (uint32_t)q->order;
    study->max_states = (uint32_t)q->max_states;
    study->max_events = q->most_events;
    if (q->precision < q->usual_precision) {
        const double factor = pow(q->usual_precision / q->precision, 2.0);

        study->max_events =
            (uint64_t)fmin((double)study->max_events * factor, MOST_EVENTS);
    }
    study->precision = q->precision;
    study->max_time_s = q->max_time_s;
    study->window_s = ha_slo_window(&q->slo, model->year_s);
    study->budget_s = ha_slo_budget(&q->slo, model->year_s);
    study->first_year = q->is_first_year;
    study->sensitivity = q->is_sensitivity;
    study->all_causes = q->is_each_cause;
    study->is_rough = q->is_rough;
    study->stop = &cli_stop;
    if (q->service != NULL) {
        return find_service(q->service, model, &study->focus, err);
    }
    return 0;
}

static void aim(const struct cli_effort *q, const struct ha_aim *aim,
                const struct sim_model *model, struct sim_study *study)
{
    if (aim->service != NULL) {
        study->focus = ha_service_index(model, aim->service);
    }
    if (aim->years > 0 && !(q->years > 0) && q->method == SIM_METHOD_AUTO) {
        study->method = SIM_METHOD_CRUDE;
        study->years = aim->years;
    }
}

int cli_effort_compare(const struct cli_effort *q, const struct cli_talk *talk,
                       struct ha_comparison *c, struct sim_err *err)
{
    const uint32_t n = c->n_targets;
    struct cli_progress progress;
    struct cli_progress_of of[HA_MOST_DESIGNS];
    int rc = 0;

    for (uint32_t i = 0; rc == 0 && i < n; i++) {
        const struct ha_target *target = &c->target[i];

        of[i] =
            (struct cli_progress_of){&progress, target->name, target->model->year_s};
        rc = cli_effort_study(q, target->model, &c->study[i], err);
        aim(q, &c->aim[i], target->model, &c->study[i]);
        c->study[i].progress = cli_progress_show;
        c->study[i].progress_context = &of[i];
    }
    c->slo = q->slo;
    c->max_time_s = q->max_time_s;
    if (rc == 0) {
        cli_progress_start(&progress, talk);
        rc = ha_comparison_play(c, err);
        cli_progress_end(&progress);
    }
    for (uint32_t i = 0; i < n; i++) {
        c->study[i].progress = NULL; /* its context ends here */
        c->study[i].progress_context = NULL;
    }
    return rc;
}

int cli_effort_prices(const struct cli_effort *q, const struct cli_talk *talk,
                      struct ha_lint_prices *prices, struct sim_err *err)
{
    struct cli_effort effort = *q;
    int rc;

    if (prices->comparison.n_targets < 2) { /* no fix could be applied */
        return 0;
    }
    effort.slo.is_asked = false; /* no verdict on the SLO is needed */
    effort.is_first_year = effort.is_sensitivity = effort.is_each_cause = false;
    rc = cli_effort_compare(&effort, talk, &prices->comparison, err);
    prices->comparison.slo = q->slo;
    return rc;
}

static int price_mistakes_of(const struct cli_effort *q, const struct cli_talk *talk,
                             struct ha_target *target,
                             struct sim_experience *experience, uint32_t n_listed,
                             struct sim_err *err)
{
    static struct ha_lint_prices prices; /* large */
    int rc;

    prices.least = HA_SEVERITY_WARNING;
    prices.n_listed = n_listed;
    prices.has_no_sum = true;
    ha_lint_fit_quota(&target->lint, &target->request);
    rc = ha_lint_prices_load(&prices, &target->lint, &target->request, err);
    prices.comparison.experience = experience;
    rc = rc == 0 ? cli_effort_prices(q, talk, &prices, err) : rc;
    if (rc == 0 && !cli_is_stopped()) {
        ha_lint_prices_read(&prices, &target->lint);
        ha_lint_prices_keep(&prices, &target->lint);
    }
    ha_comparison_release(&prices.comparison);
    return rc;
}

int cli_effort_price_mistakes(const struct cli_effort *q, const struct cli_talk *talk,
                              struct ha_target *target, uint32_t n, uint32_t n_listed,
                              struct sim_err *err)
{
    struct cli_effort effort = *q;
    struct ha_mistakes list;
    int rc = 0;

    if (n_listed == 0 || q->years > 0 || q->max_time_s > 0 ||
        q->method != SIM_METHOD_AUTO) {
        return 0;
    }
    effort.precision = effort.usual_precision = ROUGH_PRECISION;
    effort.is_rough = true;
    effort.most_events = ROUGH_EVENTS;
    ha_mistakes_list(&list, target, n);
    for (uint32_t i = 0; rc == 0 && i < list.n && !cli_is_stopped(); i++) {
        if (list.of[i]->price == NULL) {
            rc = price_mistakes_of(&effort, talk, &target[list.target[i]],
                                   &target[0].experience, n_listed, err);
        }
    }
    return rc;
}

const char *cli_why_partial(const struct cli_effort *q, bool is_stopped)
{
    if (is_stopped) {
        return "interrupted";
    }
    return q->max_time_s > 0 ? "stopped by the time limit"
                             : "the requested precision takes too many events";
}

int cli_effort_exit(const struct cli_effort *q, const struct ha_finding *finding)
{
    static const int code[] = {[HA_SLO_MET] = CLI_EXIT_DONE,
                               [HA_SLO_MISSED] = CLI_EXIT_NO,
                               [HA_SLO_OPEN] = CLI_EXIT_UNKNOWN};
    const struct sim_service_result *s = ha_focus(finding);

    if (q->fail_on == CLI_FAIL_ON_NEVER) {
        return CLI_EXIT_DONE;
    }
    if (q->fail_on == CLI_FAIL_ON_WARNING && s->is_flagged) {
        return CLI_EXIT_NO;
    }
    return q->slo.is_asked ? code[ha_slo_judge(&q->slo, s->slo_met_share)]
                           : CLI_EXIT_DONE;
}
