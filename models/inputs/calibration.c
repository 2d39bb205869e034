/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Rates. Incidents are a Poisson process, and the prior of its rate is a gamma
 * distribution with shape a and b years. After k incidents in T years the rate has the
 * gamma distribution with shape a + k and b + T years. The prior thus counts like a
 * incidents in b years. Its mean is the value of the catalogue. The ratio of its 95 %
 * and 5 % quantiles is that of the catalogue's range.
 *
 * Durations are lognormal. The catalogue knows sigma, and the median within its range.
 * So the logarithm of the median has a normal prior with mean ln(value) and standard
 * deviation s = ln(high / low) / 3.29. After n durations with mean logarithm m it is
 * normal again, with precision 1/s^2 + n/sigma^2, and its mean is the average of
 * ln(value) and m, weighted by these two parts. Only failures that stop the whole
 * control plane are used: there an incident lasts as long as the failure. Elsewhere it
 * ends when the service has moved away.
 *
 * Source: A. Gelman et al., Bayesian Data Analysis, 3rd edition, 2013, sections 2.5 and
 * 2.6.
 */
#include "models/inputs/calibration.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "models/analysis/cause_ranking.h"
#include "models/design/catalog.h"
#include "models/text/units.h"
#include "sim/model.h"

#define END_Z          1.6448536269514722 /* normal quantile of 95 % */
#define LEAST_SHAPE    0.2                /* ends apart by a factor of 10^7 */
#define MOST_SHAPE     1e9                /* ends apart by 0.01 %: the value is exact */
#define DAYS_IN_A_YEAR 365.25

/* ---- Rates ----------------------------------------------------------------- */

struct ha_gamma ha_gamma_update(struct ha_gamma prior, double events, double years)
{
    return (struct ha_gamma){prior.shape + events, prior.years + years};
}

struct ha_gamma ha_gamma_of(const struct ha_param_value *value)
{
    const double ratio = value->lo > 0 ? value->hi / value->lo : HUGE_VAL;
    double low = LEAST_SHAPE;
    double high = MOST_SHAPE;

    while (high / low > 1 + 1e-9) { /* the ratio falls as the shape grows */
        const struct ha_gamma g = {sqrt(low * high), 1};

        if (ha_gamma_quantile(g.shape, g.years, 0.95) >
            ratio * ha_gamma_quantile(g.shape, g.years, 0.05)) {
            low = g.shape;
        } else {
            high = g.shape;
        }
    }
    return (struct ha_gamma){low, low / value->mid};
}

static void calibrate_rate(struct ha_calibrated *entry)
{
    const struct ha_gamma after =
        ha_gamma_update(ha_gamma_of(&entry->before), entry->n, entry->exposure);

    entry->value = after.shape / after.years;
    entry->low = fmin(ha_gamma_quantile(after.shape, after.years, 0.05), entry->value);
    entry->high = fmax(ha_gamma_quantile(after.shape, after.years, 0.95), entry->value);
}

/* Causes may share their entries: a bad roll-out is a change that goes wrong. Their
 * incidents count for the first of them. */
static enum ha_fm first_with_rate_of(enum ha_fm fm)
{
    int first = 0;

    while (ha_fm_row[first].rate != ha_fm_row[fm].rate) {
        first++;
    }
    return (enum ha_fm)first;
}

/* ---- Durations ------------------------------------------------------------- */

/* `sum` adds up the logarithms of the durations, in the unit of the entry. */
static void calibrate_duration(struct ha_calibrated *entry, double sum)
{
    const struct ha_param_value *before = &entry->before;
    const double s = log(before->hi / before->lo) / (2 * END_Z);
    const double prior = 1 / (s * s);
    const double data = 1 / (before->sigma * before->sigma);
    const double precision = prior + entry->n * data;
    const double mean = (prior * log(before->mid) + data * sum) / precision;

    entry->value = exp(mean);
    entry->low = exp(mean - END_Z / sqrt(precision));
    entry->high = exp(mean + END_Z / sqrt(precision));
}

static bool has_duration(const struct ha_catalog *prior, enum ha_fm fm)
{
    const struct ha_param_value *value;

    if (ha_fm_row[fm].duration == HA_N_PARAMS ||
        !ha_cause_is_shared(ha_fm_row[fm].title)) {
        return false;
    }
    value = &prior->value[ha_fm_row[fm].duration];
    return value->is_set && value->sigma > 0 && value->hi > value->lo;
}

static void add_duration(const struct ha_incidents *incidents,
                         const struct ha_catalog *prior, enum ha_fm fm,
                         struct ha_calibration *out)
{
    struct ha_calibrated *entry = &out->entry[out->n];
    double unit_s = 1;
    double sum = 0;
    char one[16];

    if (!has_duration(prior, fm)) {
        return;
    }
    *entry = (struct ha_calibrated){.param = ha_fm_row[fm].duration,
                                    .before = prior->value[ha_fm_row[fm].duration]};
    snprintf(one, sizeof(one), "1%s", ha_param_unit(entry->param));
    ha_units_read_duration(one, &unit_s);
    for (uint32_t i = 0; i < incidents->n; i++) {
        const struct ha_incident *incident = &incidents->incident[i];

        if (first_with_rate_of(incident->cause) == fm && incident->duration_s > 0) {
            sum += log(incident->duration_s / unit_s);
            entry->n++;
        }
    }
    if (entry->n > 0) {
        calibrate_duration(entry, sum);
        out->n++;
    }
}

/* ---- What was observed ----------------------------------------------------- */

static double counted(const struct ha_watch *watch, const char *unit)
{
    for (uint32_t i = 0; i < watch->n_counts; i++) {
        if (strcmp(watch->count[i].unit, unit) == 0) {
            return watch->count[i].n;
        }
    }
    return 0;
}

static void set_count(struct ha_watch *watch, const char *unit, double n)
{
    if (n > 0 && !(counted(watch, unit) > 0) && watch->n_counts < HA_MOST_COUNTS) {
        snprintf(watch->count[watch->n_counts].unit, 16, "%s", unit);
        watch->count[watch->n_counts++].n = n;
    }
}

void ha_watch_count(struct ha_watch *watch, const struct ha_design *design)
{
    double pods = 0;
    double members = 0;
    double volumes = 0;

    for (uint32_t i = 0; i < design->n_programs; i++) {
        const struct ha_program *p = &design->program[i];
        const struct ha_workload *w = p->workload;

        pods += p->is_guest ? 0 : w->replicas;
        volumes += !p->is_guest && w->has_volume ? w->replicas : 0;
        members += strcmp(p->behaviour, "quorum") == 0 ? w->replicas : 0;
    }
    set_count(watch, "node", design->host.n_nodes);
    set_count(watch, "zone", design->host.n_zones);
    set_count(watch, "pod", pods);
    set_count(watch, "member", members);
    set_count(watch, "volume", volumes);
}

/* A catalogue of clouds has no rate for disks that only homes have. */
static int refuse_unknown(const struct ha_fm_row *row, uint32_t n, const char *catalog,
                          struct sim_err *err)
{
    sim_err_set(err, SIM_ERR_USAGE, "%s: the catalogue %s has no rate to start from",
                row->title, catalog);
    sim_err_hint(err,
                 "leave it out, and write in your host file: overrides: {%s: "
                 "{events: %u, exposure: 2y}}",
                 ha_param_key(row->rate), n);
    return -(int)SIM_ERR_USAGE;
}

static int refuse_uncounted(const char *unit, const struct ha_fm_row *row,
                            struct sim_err *err)
{
    sim_err_set(err, SIM_ERR_USAGE,
                "%s: the number of %ss that were observed is unknown", row->title,
                unit);
    sim_err_hint(err, "--count %s=12, or name the host file: -f host.yaml", unit);
    return -(int)SIM_ERR_USAGE;
}

static int add_rate(const struct ha_incidents *incidents,
                    const struct ha_catalog *prior, enum ha_fm fm, uint32_t n,
                    struct ha_calibration *out, struct sim_err *err)
{
    static const char *const single[] = {"cluster", "region", "server"};
    const struct ha_watch *watch = &incidents->watch;
    const enum ha_param rate = ha_fm_row[fm].rate;
    struct ha_calibrated *entry = &out->entry[out->n];
    char unit[16];

    if (!prior->value[rate].is_set || !(prior->value[rate].mid > 0)) {
        return refuse_unknown(&ha_fm_row[fm], n, prior->name, err);
    }
    ha_watch_unit(rate, unit);
    double count = counted(watch, unit);

    for (size_t i = 0; i < sizeof(single) / sizeof(single[0]); i++) {
        count = !(count > 0) && strcmp(unit, single[i]) == 0 ? 1 : count;
    }
    if (!(count > 0)) {
        return refuse_uncounted(unit, &ha_fm_row[fm], err);
    }
    *entry = (struct ha_calibrated){
        .param = rate,
        .n = n,
        .is_count_assumed = !(counted(watch, unit) > 0),
        .exposure = count * (watch->to_day - watch->from_day + 1) / DAYS_IN_A_YEAR,
        .before = prior->value[rate]};
    calibrate_rate(entry);
    out->n++;
    return 0;
}

int ha_calibrate(const struct ha_incidents *incidents, const struct ha_catalog *prior,
                 struct ha_calibration *out, struct sim_err *err)
{
    uint32_t n_of[HA_N_FMS] = {0};
    bool is_watched[HA_N_FMS] = {false};
    int code = 0;

    out->n = 0;
    for (uint32_t i = 0; i < incidents->n; i++) {
        n_of[first_with_rate_of(incidents->incident[i].cause)]++;
    }
    for (int fm = 0; fm < HA_N_FMS; fm++) {
        is_watched[first_with_rate_of((enum ha_fm)fm)] |=
            (incidents->watch.none >> fm & 1) != 0;
    }
    for (int fm = 0; fm < HA_N_FMS && code == 0; fm++) {
        if (n_of[fm] > 0 || is_watched[fm]) {
            code = add_rate(incidents, prior, (enum ha_fm)fm, n_of[fm], out, err);
            if (code == 0) {
                add_duration(incidents, prior, (enum ha_fm)fm, out);
            }
        }
    }
    return code;
}
