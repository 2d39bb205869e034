/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Verdicts on an SLO that must hold together with others. */
#include <criterion/criterion.h>

#include "models/analysis/slo_study.h"

static enum ha_verdict judge(double low, double value, double high)
{
    struct sim_service_result service = {
        .unavailability = sim_estimate_exact(1e-9), /* far within the budget */
        .slo_met_share = {.is_known = true, .low = low, .value = value, .high = high}};
    const struct ha_answer answer = {
        .result = {.confidence = 0.95, .service = &service}};
    const struct ha_slo slo = ha_slo_default();

    return ha_answer_judge(&answer, 0, &slo, &(struct ha_policy){.n_joint = 15});
}

Test(joint_verdicts, are_stricter_than_a_single_one)
{
    cr_expect_eq(judge(0.951, 0.96, 0.967), HA_SLO_OPEN);
    cr_expect_eq(judge(0.93, 0.94, 0.949), HA_SLO_OPEN);
    cr_expect_eq(judge(0.97, 1, 1), HA_SLO_OPEN);
}

Test(joint_verdicts, decide_shares_close_to_all_or_none)
{
    cr_expect_eq(judge(0.9999, 1 - 1e-14, 1), HA_SLO_MET);
    cr_expect_eq(judge(0.9999, 1, 1), HA_SLO_MET);
    cr_expect_eq(judge(0, 1e-14, 1e-4), HA_SLO_MISSED);
}
