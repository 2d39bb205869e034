/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The entries of nodes and those of zones do not depend on each other. So one
 * calibration serves a case for both. */
#include "models/inputs/design_cases.h"

#include <math.h>

#include "models/design/rates/failure_terms.h"

/* More frequent outages are joined into fewer and longer ones. */
constexpr double LEAST_MTBF_S = 3600;

enum ha_failure_kind ha_case_kind(enum ha_fm cause)
{
    if (ha_fm_row[cause].kind == HA_KIND_NODE) {
        return HA_FAILURE_NODE;
    }
    return ha_fm_row[cause].kind == HA_KIND_ZONE ? HA_FAILURE_ZONE : HA_N_FAILURE_KINDS;
}

static void find_open(struct ha_design_cases *cases)
{
    const struct ha_calibration *c = &cases->of[0];

    for (uint32_t i = 0; i < c->n_causes; i++) {
        if (c->cause[i].use == HA_UNUSED_MAY_BE_MOVES) {
            cases->open[ha_case_kind(c->cause[i].cause)] |= HA_CASE_PODS_WAIT;
        }
    }
    for (uint32_t i = 0; i < c->n_own; i++) {
        if (c->own[i].name == nullptr) {
            cases->open[c->own[i].kind] |= HA_CASE_HAS_NAMES;
        }
    }
}

static struct ha_recorded_outages outages_of(const struct ha_watch *watch, uint32_t n,
                                             double down_s)
{
    if (n == 0) {
        return (struct ha_recorded_outages){};
    }
    const double observed_s = (watch->to_day - watch->from_day + 1) * HA_DAY_S *
                              fmax(ha_watch_counted(watch, "cluster"), 1);
    const double mtbf_s = fmax(observed_s / n, LEAST_MTBF_S);

    return (struct ha_recorded_outages){n, mtbf_s,
                                        fmax(mtbf_s * down_s / observed_s, 1)};
}

static void find_outages(const struct ha_incidents *incidents,
                         struct ha_design_cases *out)
{
    const struct ha_calibration *c = &out->of[0];
    const struct ha_watch *watch = &incidents->watch;
    double usual_s[HA_N_FMS] = {};
    double unsimulated_s = 0;
    uint32_t n_unsimulated = 0;

    for (const struct ha_observed_cause *o = c->cause; o < c->cause + c->n_causes;
         o++) {
        usual_s[o->cause] = o->listed_mean_s > 0 ? o->listed_mean_s : o->mean_s;
        if (o->use == HA_UNUSED_NO_ENTRY) {
            n_unsimulated += o->n;
            unsimulated_s += o->n * o->listed_mean_s;
        }
    }
    out->unsimulated = outages_of(watch, n_unsimulated, unsimulated_s);
    for (enum ha_failure_kind kind = 0; kind < HA_N_REPAIRED_KINDS; kind++) {
        if (ha_watch_counted(watch, ha_failure_kind_word[kind]) > 1) {
            const struct ha_joint_failures joint =
                ha_joint_failures_find(incidents, kind, usual_s);

            out->joint[kind] = outages_of(watch, joint.n, joint.down_s);
        }
    }
}

int ha_calibrate_cases(const struct ha_incidents *incidents,
                       const struct ha_list_context *context,
                       const struct ha_catalog *prior, struct ha_design_cases *out,
                       struct sim_err *err)
{
    *out = (struct ha_design_cases){};

    int code = ha_calibrate(incidents, context, prior, &out->of[0], err);

    if (code != 0) {
        return code;
    }
    find_open(out);
    find_outages(incidents, out);

    const unsigned open = out->open[HA_FAILURE_NODE] | out->open[HA_FAILURE_ZONE];

    for (unsigned facts = 1; facts < HA_N_CASES && code == 0; facts++) {
        struct ha_list_context other = *context;

        if ((facts & ~open) != 0) {
            continue;
        }
        for (int kind = 0; kind < HA_N_REPAIRED_KINDS; kind++) {
            other.parts[kind].holds_pods |= (facts & HA_CASE_PODS_WAIT) != 0;
            other.parts[kind].has_every_name = (facts & HA_CASE_HAS_NAMES) != 0;
        }
        code = ha_calibrate(incidents, &other, prior, &out->of[facts], err);
    }
    return code;
}
