/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Failure rates that nobody knows exactly: two promises.
 *
 * Calibration. A team has a true rate, drawn from the catalogue's distribution, and
 * incidents at that rate. The interval that `nines calibrate` finds must contain the
 * true rate as often as it says. With 500 teams, 465 to 485 of the 95 % intervals may
 * do so (93 to 97 %), and 430 to 470 of the printed 90 % ranges. Correct intervals fail
 * one of the two in about 5 % of the seeds; the seed is fixed.
 *
 * Range of the answer. `nines run` predicts the downtime for other values of an input
 * from one simulation. Here the design is simulated again with these values. The
 * prediction must be within 10 %: both simulations have intervals of 3 %, and the rest
 * is far less than the range of any input.
 */
#include "tests/soak/uncertainty.h"

#include <gsl/gsl_randist.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "models/design/rates/catalog.h"
#include "models/inputs/calibration.h"
#include "models/inputs/input_range.h"
#include "sim/study.h"

#define COUNT(x)       (sizeof(x) / sizeof *(x))
#define N_TEAMS        500
#define MOST_INCIDENTS 10000
#define N_INPUTS       4
#define MOST_ERROR     0.10

/* ---- Calibration ----------------------------------------------------------------- */

struct covered {
    uint32_t n95, n90;
};

/* One team: draws its rate and its incidents, and calibrates. */
static bool watch_team(gsl_rng *rng, const struct ha_catalog *prior, enum ha_fm fm,
                       double years, struct covered *covered)
{
    static struct ha_incident incident[MOST_INCIDENTS];
    static const struct ha_list_context no_design;
    const enum ha_param param = ha_fm_row[fm].rate;
    const struct ha_gamma before = ha_gamma_of(&prior->value[param]);
    const double rate = gsl_ran_gamma(rng, before.shape, 1 / before.years);
    const uint32_t n = gsl_ran_poisson(rng, rate * years);
    struct ha_incidents list = {
        .n = n,
        .incident = incident,
        .watch = {.from_day = 1, .to_day = years * 365.25, .none = UINT64_C(1) << fm}};
    struct ha_calibration c;
    struct sim_err err;

    for (uint32_t i = 0; i < n && i < MOST_INCIDENTS; i++) {
        incident[i] = (struct ha_incident){.cause = fm, .duration_s = -1};
    }
    if (n > MOST_INCIDENTS || ha_calibrate(&list, &no_design, prior, &c, &err) != 0) {
        return false;
    }
    const struct ha_gamma after = ha_gamma_update(before, n, years);

    covered->n95 += rate >= ha_gamma_quantile(after.shape, after.years, 0.025) &&
                    rate <= ha_gamma_quantile(after.shape, after.years, 0.975);
    covered->n90 += rate >= c.entry[0].low && rate <= c.entry[0].high;
    return true;
}

static bool report_teams(gsl_rng *rng, const struct ha_catalog *prior, enum ha_fm fm,
                         double years)
{
    struct covered covered = {0, 0};
    bool holds = true;

    for (int i = 0; i < N_TEAMS; i++) {
        holds = watch_team(rng, prior, fm, years, &covered) && holds;
    }
    holds = holds && covered.n95 >= 465 && covered.n95 <= 485 && covered.n90 >= 430 &&
            covered.n90 <= 470;
    printf("| %s | %g | %u | %u | %s |\n", ha_fm_row[fm].title, years, covered.n95,
           covered.n90, holds ? "yes" : "**no**");
    return holds;
}

static bool soak_calibration(void)
{
    static const struct {
        enum ha_fm fm;
        double years;
    } rows[] = {{HA_FM_CHANGE_OUTAGE, 1},
                {HA_FM_CHANGE_OUTAGE, 10},
                {HA_FM_HOSTCP_OUTAGE, 3},
                {HA_FM_CERT_EXPIRY, 50}};
    gsl_rng *rng = gsl_rng_alloc(gsl_rng_mt19937);
    struct ha_catalog prior;
    struct sim_arena arena;
    struct sim_err err;
    bool all_hold = true;

    printf("\n## Rates calibrated from incidents\n\n"
           "`nines calibrate` for %d teams a row. Each has a true rate, drawn from the "
           "distribution of the catalogue `aws`, and random incidents at that rate.\n\n"
           "| cause | years observed | 95 %% intervals that contain the true rate | "
           "printed 90 %% ranges that do | passes |\n|---|---|---|---|---|\n",
           N_TEAMS);
    sim_arena_init(&arena);
    if (rng == NULL ||
        ha_catalog_read_builtin(&arena, "aws", NULL, &prior, &err) != 0) {
        return false;
    }
    gsl_rng_set(rng, 1);
    for (size_t i = 0; i < COUNT(rows); i++) {
        all_hold = report_teams(rng, &prior, rows[i].fm, rows[i].years) && all_hold;
    }
    gsl_rng_free(rng);
    sim_arena_clear(&arena);
    return all_hold;
}

/* ---- Range of the answer --------------------------------------------------------- */

/* Simulates a design with one more --set, or without (NULL). Fills the range of the
 * answer. Returns the downtime in seconds a year, or NaN. */
static double play(const char *file, const char *set, struct ha_input_range *range,
                   struct ha_param_value *value)
{
    const struct ha_design_request request = {
        .n_files = 1, .file = &file, .n_sets = set != NULL, .set = &set};
    struct sim_study study = sim_study_default();
    struct sim_result result;
    struct ha_target target;
    struct sim_err err;
    double down_s = NAN;

    study.precision = 0.03;
    if (ha_target_load(&request, &target, &err) != 0) {
        return NAN;
    }
    if (sim_study_run(target.model, &study, &result, &err) == 0) {
        const struct ha_finding finding = {&target, &result, 0};

        ha_input_range(&finding, range);
        for (uint32_t i = 0; i < N_INPUTS && i < range->n; i++) {
            value[i] = target.design.catalog.value[range->input[i].param];
        }
        down_s = result.service[0].unavailability.value * result.year_s;
        sim_result_release(&result);
    }
    ha_target_release(&target);
    return down_s;
}

static bool report_end(const char *file, enum ha_param param, double value,
                       double predicted_s)
{
    struct ha_param_value unused[N_INPUTS];
    struct ha_input_range range;
    const char *unit = ha_param_unit(param);
    char set[128];

    snprintf(set, sizeof(set), "catalog.%s=%.6g%s", ha_param_key(param), value,
             unit[0] == '1' ? "/y" : unit);
    const double down_s = play(file, set, &range, unused);
    const bool holds = fabs(predicted_s / down_s - 1) <= MOST_ERROR;

    printf("| %s | %s | %.1f min | %.1f min | %s |\n", file, set + 8, predicted_s / 60,
           down_s / 60, holds ? "yes" : "**no**");
    return holds;
}

static bool soak_range(void)
{
    static const char *const files[] = {"configs/designs/guide.yaml",
                                        "configs/designs/single-replica.yaml"};
    bool all_hold = true;

    printf(
        "\n## Range of the answer\n\n"
        "The downtime a year that `nines run` predicts for both ends of the range of "
        "an input, against a simulation with that value.\n\n"
        "| design | input | predicted | simulated | passes |\n|---|---|---|---|---|\n");
    for (size_t d = 0; d < COUNT(files); d++) {
        struct ha_param_value value[N_INPUTS];
        struct ha_input_range range = {.n = 0};

        all_hold = isfinite(play(files[d], NULL, &range, value)) && all_hold;
        for (uint32_t i = 0; i < N_INPUTS && i < range.n; i++) {
            const struct ha_input *input = &range.input[i];
            const enum ha_param p = input->param;

            all_hold =
                report_end(files[d], p, value[i].lo, input->at_low_s) && all_hold;
            all_hold =
                report_end(files[d], p, value[i].hi, input->at_high_s) && all_hold;
        }
    }
    return all_hold;
}

bool soak_uncertainty(void)
{
    const bool is_calibrated = soak_calibration();

    return soak_range() && is_calibrated;
}
