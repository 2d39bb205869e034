/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Confidence intervals that also hold for rare events. The textbook interval, mean +-
 * 1.96 s / sqrt(n), fails for few outages, for skewed durations, and when nothing was
 * seen at all. So other intervals are used:
 *
 *   counts       exact (Clopper-Pearson, chi-square), never Wald
 *   rare sums    Fay and Feuer's gamma interval: few contributions of unequal size are
 *                nearly a weighted Poisson sum; downtime is one when outages are rare
 *   other means  Student's t on the logarithm, which is right-skewed like the quantity
 *                and cannot reach below zero
 *   ratios       delta method with the jackknife's bias correction
 *   nothing seen value 0 and an upper bound, never "0 +- 0"
 *
 * Quantiles of t, chi-square and beta come from GSL.
 */
#include "sim/measure/interval.h"

#include <gsl/gsl_cdf.h>
#include <math.h>

/* ---- Sums ----------------------------------------------------------------- */

void sim_series_add(struct sim_series *s, double x)
{
    double delta = x - s->mean;

    s->n++;
    s->n_nonzero += x > 0.0;
    s->mean += delta / (double)s->n;
    s->m2 += delta * (x - s->mean);
    s->largest = fmax(s->largest, x);
    sim_sum_add(&s->sum, x);
    sim_sum_add(&s->sum_sq, x * x);
}

double sim_series_se2(const struct sim_series *s)
{
    double n = (double)s->n;

    return s->n < 2 ? HUGE_VAL : s->m2 / (n - 1.0) / n;
}

void sim_pair_add(struct sim_pair *p, double x, double y)
{
    double before_x = p->x.mean;

    sim_series_add(&p->x, x);
    sim_series_add(&p->y, y);
    p->co += (x - before_x) * (y - p->y.mean);
}

/* ---- Small makers --------------------------------------------------------- */

static struct sim_estimate known(double value, double low, double high)
{
    return (struct sim_estimate){
        .value = value, .low = low, .high = high, .is_known = true};
}

double sim_precision_goal(double precision)
{
    return precision / (1.0 + precision);
}

#define MANY_TRIALS 100000
#define RARE_SHARE  1e-3

static double upper_tail(double confidence)
{
    return 0.5 * (1.0 - confidence);
}

/* The x that a chi-square variable with df degrees of freedom exceeds with probability
 * p. GSL's inverse sometimes fails without a word above df = 2000. There, Wilson and
 * Hilferty's cube (PNAS 17, 1931) is right to 1e-6. */
static double chi_square(double p, double df)
{
    if (df < 1000.0) {
        return p < 0.5 ? gsl_cdf_chisq_Qinv(p, df) : gsl_cdf_chisq_Pinv(1.0 - p, df);
    }
    const double h = 2.0 / (9.0 * df);

    return df * pow(1.0 - h + gsl_cdf_ugaussian_Qinv(p) * sqrt(h), 3.0);
}

double sim_interval_t(double confidence, double df)
{
    return gsl_cdf_tdist_Qinv(upper_tail(confidence), df);
}

/* ---- Counts --------------------------------------------------------------- */

/* Rare hits among very many trials, where GSL cannot invert the incomplete beta
 * function. Uses the Poisson distribution; its ends differ by a factor of less than 1 +
 * hits / n. */
static struct sim_estimate rare_share(uint64_t hits, uint64_t n, double confidence)
{
    double tail = upper_tail(confidence);
    double s = (double)hits;
    double low = hits > 0 ? 0.5 * chi_square(1.0 - tail, 2.0 * s) : 0.0;
    double high = 0.5 * chi_square(tail, 2.0 * s + 2.0);

    return known(s / (double)n, low / (double)n, high / (double)n);
}

struct sim_estimate sim_interval_share(uint64_t hits, uint64_t n, double confidence)
{
    double tail = upper_tail(confidence);
    double s = (double)hits;
    double m = (double)n;
    double low = 0.0;
    double high = 1.0;

    if (n == 0) {
        return sim_estimate_unknown();
    }
    if (n > MANY_TRIALS && s < RARE_SHARE * m) {
        return rare_share(hits, n, confidence);
    }
    if (hits > 0) {
        low = gsl_cdf_beta_Pinv(tail, s, m - s + 1.0);
    }
    if (hits < n) {
        high = gsl_cdf_beta_Qinv(tail, s + 1.0, m - s);
    }
    if (!isfinite(low) || !isfinite(high)) { /* too many trials for GSL */
        return sim_interval_wilson(s / m, m, confidence);
    }
    return known(s / m, low, high);
}

struct sim_estimate sim_interval_wilson(double p, double n, double confidence)
{
    double z = gsl_cdf_ugaussian_Qinv(upper_tail(confidence));
    double centre = (p + z * z / (2.0 * n)) / (1.0 + z * z / n);
    double half =
        z * sqrt(p * (1.0 - p) / n + z * z / (4.0 * n * n)) / (1.0 + z * z / n);

    return known(p, fmax(centre - half, 0.0), fmin(centre + half, 1.0));
}

struct sim_estimate sim_interval_rate(uint64_t n, double exposure, double confidence)
{
    double tail = upper_tail(confidence);
    double count = (double)n;

    if (!(exposure > 0.0)) {
        return sim_estimate_unknown();
    }
    if (n == 0) {
        return known(0.0, 0.0, -log1p(-confidence) / exposure);
    }
    return known(count / exposure,
                 chi_square(1.0 - tail, 2.0 * count) / (2.0 * exposure),
                 chi_square(tail, 2.0 * count + 2.0) / (2.0 * exposure));
}

/* ---- Means ---------------------------------------------------------------- */

struct sim_estimate sim_interval_log_t(double value, double se2, double df,
                                       double confidence)
{
    double spread = sim_interval_t(confidence, df) * sqrt(se2) / value;

    return known(value, value * exp(-spread), value * exp(spread));
}

struct sim_estimate sim_interval_gamma(double sum, double sum_sq, double largest,
                                       double confidence)
{
    double tail = upper_tail(confidence);
    double more = sum + largest;
    double more_sq = sum_sq + largest * largest;

    return known(
        sum, sum_sq / (2.0 * sum) * chi_square(1.0 - tail, 2.0 * sum * sum / sum_sq),
        more_sq / (2.0 * more) * chi_square(tail, 2.0 * more * more / more_sq));
}

struct sim_estimate sim_interval_hull(struct sim_estimate a, struct sim_estimate b)
{
    return known(a.value, fmin(a.low, b.low), fmax(a.high, b.high));
}

struct sim_estimate sim_interval_few(double value, double n, double confidence)
{
    struct sim_estimate rate = sim_interval_rate((uint64_t)llround(n), n, confidence);
    double tail = upper_tail(confidence);
    double size_low = 2.0 * n / chi_square(tail, 2.0 * n);
    double size_high = 2.0 * n / chi_square(1.0 - tail, 2.0 * n);

    return known(value, value * exp(-hypot(log(rate.low), log(size_low))),
                 value * exp(hypot(log(rate.high), log(size_high))));
}

struct sim_estimate sim_interval_mean(const struct sim_series *s, double none_high,
                                      double confidence)
{
    enum { FEW_REPLICATIONS = 10, FEW_CONTRIBUTIONS = 100 };
    double n = (double)s->n;
    double sum = sim_sum_value(&s->sum);
    double sum_sq = sim_sum_value(&s->sum_sq);

    if (s->n == 0) {
        return sim_estimate_unknown();
    }
    if (!(sum > 0.0)) {
        return known(0.0, 0.0, none_high);
    }
    bool is_rare =
        2 * s->n_nonzero < s->n && sum * sum / sum_sq < (double)FEW_CONTRIBUTIONS;

    if (is_rare || s->n < FEW_REPLICATIONS) {
        struct sim_estimate e = sim_interval_gamma(sum, sum_sq, s->largest, confidence);

        return sim_estimate_scale(e, 1.0 / n);
    }
    double se2 = fmax(sim_series_se2(s), 1e-32 * s->mean * s->mean);

    return sim_interval_log_t(sum / n, se2, n - 1.0, confidence);
}

/* ---- Ratios --------------------------------------------------------------- */

/* Squared standard error of mean x / mean y by the delta method. */
static double ratio_se2(const struct sim_pair *p, double ratio)
{
    double n = (double)p->x.n;
    double m2 = p->x.m2 - 2.0 * ratio * p->co + ratio * ratio * p->y.m2;

    return fmax(m2, 0.0) / (n - 1.0) / n / (p->y.mean * p->y.mean);
}

/* The jackknife's estimate of the ratio, in closed form to order 1/n:
 * r (1 + cov / (n x y) - var y / (n y^2)). */
static double jackknifed(const struct sim_pair *p, double ratio)
{
    double n = (double)p->x.n;
    double scale = 1.0 / (n * (n - 1.0));
    double bias = p->y.m2 * scale / (p->y.mean * p->y.mean) -
                  p->co * scale / (p->x.mean * p->y.mean);

    return ratio * fmax(1.0 - bias, 0.0);
}

struct sim_estimate sim_interval_ratio(const struct sim_pair *p, double confidence)
{
    if (p->x.n < 2 || !(p->x.mean > 0.0) || !(p->y.mean > 0.0)) {
        return sim_estimate_unknown();
    }
    double ratio = sim_sum_value(&p->x.sum) / sim_sum_value(&p->y.sum);
    double corrected = jackknifed(p, ratio);
    double value = corrected > 0.0 ? corrected : ratio;

    return sim_interval_log_t(value, ratio_se2(p, ratio), (double)p->x.n - 1.0,
                              confidence);
}

struct sim_estimate sim_interval_share_of(const struct sim_pair *p, double confidence)
{
    double whole = sim_sum_value(&p->y.sum);

    if (p->y.n == 0 || !(whole > 0.0)) {
        return sim_estimate_unknown();
    }
    double share = fmin(sim_sum_value(&p->x.sum) / whole, 1.0);
    double effective = whole * whole / sim_sum_value(&p->y.sum_sq);
    struct sim_estimate wilson = sim_interval_wilson(share, effective, confidence);
    double se2 = p->x.n < 2 ? 0.0 : ratio_se2(p, share);

    if (!(se2 > 0.0) || share <= 0.0 || share >= 1.0 || p->x.n < 10) {
        return wilson;
    }
    double logit = log(share / (1.0 - share));
    double spread = sim_interval_t(confidence, (double)p->x.n - 1.0) * sqrt(se2) /
                    (share * (1.0 - share));
    struct sim_estimate delta = known(share, 1.0 / (1.0 + exp(spread - logit)),
                                      1.0 / (1.0 + exp(-spread - logit)));

    return effective < 30.0 ? sim_interval_hull(delta, wilson) : delta;
}
