/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The downtime as a function of the catalogue's entries.
 *
 * The downtime of a cause is proportional to how often its failure happens. It is also
 * proportional to how long the failure lasts, because the service waits for the repair.
 * Planned work is the exception: pods move away before it begins. So
 *
 *     downtime = sum over the causes of  part x rate / rate_0 x duration / duration_0
 *
 * where `part` is the simulated downtime of the cause, and rate_0 and duration_0 are
 * the values it was simulated with. tests/soak/uncertainty.c compares this with
 * simulations.
 *
 * Each entry is independent of the others. Its logarithm is normal on either side of
 * the best estimate, so that 5 % and 95 % are the ends of the stated range. The
 * quantiles of the sum come from a quasi-random sequence of the GSL, which needs no
 * seed: equal results have equal ranges.
 */
#include "models/inputs/input_range.h"

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_qrng.h>
#include <gsl/gsl_sort_double.h>
#include <math.h>
#include <string.h>

#include "models/design/outside/outside.h"
#include "models/design/outside/sites.h"
#include "models/design/rates/domain_rates.h"
#include "models/design/rates/named_parts.h"
#include "models/design/rates/releases.h"
#include "models/infra/cause_words.h"
#include "models/infra/infra.h"
#include "models/text/shown_values.h"
#include "models/workloads/workload_world.h"
#include "sim/check.h"

#define N_POINTS   2048
#define MOST_TERMS (SIM_MAX_CAUSES + 6 + HA_MOST_DOMAINS)
#define END_Z      1.6448536269514722 /* normal quantile of 95 % */
/* Entries that move the downtime by a smaller share are not varied together with the
 * others. They would not change two digits of the range. */
#define LEAST_EFFECT 0.01

/* A part of the downtime that is proportional to some entries. */
struct term {
    double part_s; /* a year */
    uint32_t n;
    enum ha_param of[3];
};

struct law {
    struct ha_param_value entry[HA_N_PARAMS]; /* see ha_counted_entry */
    double total_s;
    double year_s;
    uint32_t n;
    struct term term[MOST_TERMS];
};

/* ---- The terms ------------------------------------------------------------- */

static void add_term(struct law *law, double part_s, enum ha_param a, enum ha_param b,
                     enum ha_param c)
{
    const enum ha_param of[3] = {a, b, c};
    struct term *term = &law->term[law->n];

    if (!(part_s > 0)) {
        return;
    }
    SIM_CHECK(law->n < MOST_TERMS);
    *term = (struct term){.part_s = part_s};
    for (int i = 0; i < 3; i++) {
        if (of[i] != HA_N_PARAMS) {
            term->of[term->n++] = of[i];
        }
    }
    law->n++;
}

/* The share of the region outages that began as a zone outage and spread. */
static double spread_share(const struct ha_design *design)
{
    const struct ha_catalog *c = &design->catalog;
    const double own = ha_catalog_rate_per_year(c, HA_PARAM_REGION_DATAPLANE_RATE);
    const double spread = ha_sites_spread_per_year(design);

    return spread > 0 && design->host.regions == NULL ? spread / (own + spread) : 0;
}

/* Returns the downtime from zones or nodes with a typed MTBF, which has no range. The
 * simulation does not say which of them caused an outage. But the others can hardly
 * cause more downtime than they have themselves, so the rest is from the typed ones. */
static double typed_part_s(const struct law *law, const struct ha_design *design,
                           enum ha_fm fm, double part_s)
{
    const enum ha_failure_kind kind =
        fm == HA_FM_ZONE_MAJOR ? HA_FAILURE_ZONE : HA_FAILURE_NODE;
    const bool takes_mtbf = fm == HA_FM_ZONE_MAJOR || fm == HA_FM_HOST_FAIL;

    if (!takes_mtbf || ha_count_own_mtbfs(design, kind) == 0) {
        return 0;
    }
    return fdim(part_s,
                law->year_s * ha_down_frac_without_mtbf(design, ha_fm_row[fm].rate));
}

static void add_mode(struct law *law, const struct ha_design *design, enum ha_fm fm,
                     double part_s)
{
    const struct ha_fm_row *row = &ha_fm_row[fm];
    const enum ha_param duration =
        row->cls == SIM_FAILURE ? row->duration : HA_N_PARAMS;
    const double spread = fm == HA_FM_REGION_DATAPLANE ? spread_share(design) : 0;
    const double typed_s = typed_part_s(law, design, fm, part_s);

    add_term(law, typed_s, duration, HA_N_PARAMS, HA_N_PARAMS);
    add_term(law, part_s * (1 - spread) - typed_s, row->rate, duration, HA_N_PARAMS);
    add_term(law, part_s * spread, HA_PARAM_ZONE_MAJOR_RATE,
             HA_PARAM_ZONE_ESCALATE_PROB, duration);
}

static double down_s(const struct ha_member_way *way)
{
    return way->per_year * way->repair.mean_s;
}

/* A domain's two ways of failing share its downtime as they share the time that its
 * members are lost. A typed time has no entry, and so no range. */
static void add_domain(struct law *law, const struct ha_design *design,
                       const char *cause, double part_s)
{
    const struct ha_piece name = {cause, strcspn(cause, " ")};

    for (uint32_t d = 0; d < design->host.n_domains; d++) {
        const struct ha_domain *domain = &design->host.domain[d];
        struct ha_member_rates rates = {};

        /* The first member without an MTBF stands for all. */
        for (uint32_t m = 0; ha_piece_is(name, domain->name) && m < domain->n_members;
             m++) {
            rates = ha_member_rates(&design->catalog, domain, m);
            if (rates.outage.rate != HA_N_PARAMS) {
                break;
            }
        }
        const double all_s = down_s(&rates.outage) + down_s(&rates.breakage);

        if (all_s > 0) {
            add_term(law, part_s * down_s(&rates.outage) / all_s, rates.outage.rate,
                     rates.outage.duration, HA_N_PARAMS);
            add_term(law, part_s * down_s(&rates.breakage) / all_s, rates.breakage.rate,
                     rates.breakage.duration, HA_N_PARAMS);
        }
    }
}

/* The assumed load balancer has one rate and one duration. The other systems outside
 * the host are taken as they are. */
static bool is_assumed_balancer(const struct ha_design *design, const char *cause)
{
    const struct ha_extra *system = ha_outside_named(design, cause);

    return system != NULL && system->is_assumed && strcmp(cause, "load balancer") == 0;
}

static void make_law(const struct ha_finding *f, struct law *law)
{
    const struct sim_service_result *s = ha_focus(f);
    const struct ha_design *design = &f->target->design;

    for (int p = 0; p < HA_N_PARAMS; p++) {
        law->entry[p] = ha_counted_entry(design, (enum ha_param)p);
    }
    law->total_s = s->unavailability.value * f->result->year_s;
    law->year_s = f->result->year_s;
    law->n = 0;
    for (uint32_t i = 0; i < s->n_causes; i++) {
        const struct sim_cause_result *cause = &s->cause[i];
        const double part_s = cause->unavailability.value * f->result->year_s;

        if (cause->cause < HA_N_FMS && cause->cause != HA_CAUSE_OTHER) {
            add_mode(law, design, (enum ha_fm)cause->cause, part_s);
        } else if (ha_cause_mode(cause->name) == HA_FM_DOMAIN_OUTAGE) {
            add_domain(law, design, cause->name, part_s);
        } else if (is_assumed_balancer(design, cause->name)) {
            add_term(law, part_s, HA_PARAM_BALANCER_OUTAGE_RATE,
                     HA_PARAM_BALANCER_OUTAGE_DURATION, HA_N_PARAMS);
        }
    }
}

/* ---- Evaluation ------------------------------------------------------------ */

/* The value of an entry at a normal quantile, divided by its best estimate. */
static double factor_at(const struct ha_param_value *value, double z)
{
    const double end = (z < 0 ? value->lo : value->hi) / value->mid;

    if (!value->is_set || !(value->mid > 0)) {
        return 1;
    }
    /* A range that begins at 0 has no logarithm there. */
    return end > 0 ? pow(end, fabs(z) / END_Z) : fmax(0, 1 - fabs(z) / END_Z);
}

static double downtime_s(const struct law *law, const double *factor)
{
    double sum_s = law->total_s;

    for (uint32_t t = 0; t < law->n; t++) {
        const struct term *term = &law->term[t];
        double product = 1;

        for (uint32_t i = 0; i < term->n; i++) {
            product *= factor[term->of[i]];
        }
        sum_s += term->part_s * (product - 1);
    }
    return fmin(sum_s, law->year_s);
}

static double effect_s(const struct ha_input *input)
{
    return fabs(input->at_high_s - input->at_low_s);
}

static int by_effect(const void *left, const void *right)
{
    const struct ha_input *a = left;
    const struct ha_input *b = right;

    if (effect_s(a) != effect_s(b)) {
        return effect_s(a) < effect_s(b) ? 1 : -1;
    }
    return (a->param > b->param) - (a->param < b->param);
}

/* Moves one entry at a time to the ends of its range. */
static void fill_inputs(const struct law *law, struct ha_input_range *out)
{
    double factor[HA_N_PARAMS];

    for (int p = 0; p < HA_N_PARAMS; p++) {
        factor[p] = 1;
    }
    for (int p = 0; p < HA_N_PARAMS; p++) {
        const struct ha_param_value *value = &law->entry[p];
        struct ha_input input = {.param = (enum ha_param)p};

        factor[p] = factor_at(value, -END_Z);
        input.at_low_s = downtime_s(law, factor);
        factor[p] = factor_at(value, END_Z);
        input.at_high_s = downtime_s(law, factor);
        factor[p] = 1;
        if (effect_s(&input) > 0) {
            out->input[out->n++] = input;
        }
    }
    qsort(out->input, out->n, sizeof(*out->input), by_effect);
}

/* Moves all entries that matter together. */
static void fill_quantiles(const struct law *law, struct ha_input_range *out)
{
    uint32_t n = 0;
    double factor[HA_N_PARAMS];
    double point[HA_N_PARAMS];
    double sum_s[N_POINTS];

    while (n < out->n && effect_s(&out->input[n]) >= LEAST_EFFECT * law->total_s) {
        n++;
    }
    n = n == 0 ? 1 : n;
    gsl_qrng *sequence = gsl_qrng_alloc(gsl_qrng_reversehalton, n);

    SIM_CHECK(sequence != NULL);
    for (int p = 0; p < HA_N_PARAMS; p++) {
        factor[p] = 1;
    }
    for (uint32_t k = 0; k < N_POINTS; k++) {
        gsl_qrng_get(sequence, point);
        for (uint32_t i = 0; i < n; i++) {
            const enum ha_param p = out->input[i].param;

            factor[p] =
                factor_at(&law->entry[p], gsl_cdf_ugaussian_Pinv(point[i]));
        }
        sum_s[k] = downtime_s(law, factor);
    }
    gsl_qrng_free(sequence);
    gsl_sort(sum_s, 1, N_POINTS);
    out->downtime_s.low = sum_s[(int)(0.05 * N_POINTS)];
    out->downtime_s.high = sum_s[(int)(0.95 * N_POINTS)];
}

static bool is_covered(const struct law *law, int param)
{
    for (uint32_t t = 0; t < law->n; t++) {
        for (uint32_t i = 0; i < law->term[t].n; i++) {
            if ((int)law->term[t].of[i] == param) {
                return true;
            }
        }
    }
    return false;
}

/* Adds entries that belong to no cause (start-up times), by their measured elasticity.
 * Only sensitivity studies have it. They do not change the range. */
static void add_measured(const struct law *law, const struct sim_service_result *s,
                         struct ha_input_range *out)
{
    for (uint32_t i = 0; i < s->n_elasticities; i++) {
        const struct sim_estimate e = s->elasticity[i].unavailability;
        const int p = ha_param_find(s->elasticity[i].name);
        const bool is_sure = e.is_known && (e.low > 0 || e.high < 0);

        if (p < 0 || !is_sure || is_covered(law, p)) {
            continue;
        }
        const struct ha_param_value *value = &law->entry[p];
        const double low = 1 + e.value * (factor_at(value, -END_Z) - 1);
        const double high = 1 + e.value * (factor_at(value, END_Z) - 1);

        out->input[out->n++] =
            (struct ha_input){(enum ha_param)p, law->total_s * fmax(low, 0),
                              law->total_s * fmax(high, 0)};
    }
    qsort(out->input, out->n, sizeof(*out->input), by_effect);
}

/* Raises the upper end by the losses that are too uncertain for the total. */
static void add_uncounted(struct law law, const struct ha_design *design,
                          struct ha_input_range *out)
{
    static const char *const words[] = {NULL, "failed releases",
                                        "failed cluster changes",
                                        "failed releases and cluster changes"};
    const struct ha_bad_releases bad = ha_bad_releases(design);
    const struct ha_cluster_changes changes = ha_cluster_changes(design);
    const double bad_s = bad.is_counted || design->has_control_plane ? 0 : bad.loss_s;
    const double changes_s = changes.is_counted ? 0 : changes.loss_s;
    struct ha_input_range all = {.n = 0};

    out->beside = words[(bad_s > 0) + (2 * (changes_s > 0))];
    if (out->beside == NULL) {
        return;
    }
    add_term(&law, bad_s, HA_PARAM_RELEASE_BAD_RATE, HA_PARAM_RELEASE_BAD_SHARE,
             HA_PARAM_RELEASE_BAD_DURATION);
    add_term(&law, changes_s, HA_PARAM_CLUSTER_CHANGE_RATE,
             HA_PARAM_CLUSTER_CHANGE_DURATION, HA_N_PARAMS);
    law.total_s += bad_s + changes_s;
    fill_inputs(&law, &all);
    fill_quantiles(&law, &all);
    out->downtime_s.high = fmax(out->downtime_s.high, all.downtime_s.high);
}

void ha_input_range(const struct ha_finding *f, struct ha_input_range *out)
{
    struct law law;

    *out = (struct ha_input_range){.n = 0};
    /* A failover ends outages early, so downtime is not proportional to durations. */
    if (f->target->has_design && ha_regions_of(f->target->model) != NULL) {
        out->left_out = "Failure rates are estimates, and with regions their range is "
                        "left out: nines sweep varies them.";
    }
    if (!f->target->has_design || out->left_out != NULL ||
        !(ha_focus(f)->unavailability.value > 0)) {
        return;
    }
    make_law(f, &law);
    fill_inputs(&law, out);
    if (out->n == 0) {
        return;
    }
    out->downtime_s.value = law.total_s;
    out->downtime_s.is_known = true;
    fill_quantiles(&law, out);
    add_uncounted(law, &f->target->design, out);
    add_measured(&law, ha_focus(f), out);
}

struct ha_name ha_input_words(enum ha_param param)
{
    const bool is_rate = strncmp(ha_param_unit(param), "1/", 2) == 0;
    struct ha_name words;

    snprintf(words.s, sizeof(words.s), "%s%s", is_rate ? "how often " : "",
             ha_param_title(param));
    return words;
}
