/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The range of the downtime, where it is known in closed form. */
#include <criterion/criterion.h>
#include <math.h>
#include <string.h>

#include "models/infra/infra.h"
#include "models/inputs/input_range.h"
#include "tests/support/two_causes.h"

#define YEAR_S 1000.0
#define END_Z  1.6448536269514722

struct made {
    struct ha_target target;
    struct two_causes of;
};

/* A year has 1000 s, of which changes take 60 s and restores 40 s. All inputs are
 * exact. */
static void make(struct made *m)
{
    static const enum ha_param set[] = {
        HA_PARAM_CHANGE_OUTAGE_RATE, HA_PARAM_CHANGE_OUTAGE_DURATION,
        HA_PARAM_RESTORE_EVENT_RATE, HA_PARAM_RESTORE_EVENT_DURATION};

    memset(m, 0, sizeof(*m));
    m->target.has_design = true;
    for (size_t i = 0; i < sizeof(set) / sizeof(set[0]); i++) {
        m->target.design.catalog.value[set[i]] =
            (struct ha_param_value){.is_set = true, .lo = 2, .mid = 2, .hi = 2};
    }
    two_causes_make(&m->of, YEAR_S, "change-induced outage", 0.06,
                    "restore from backup", 0.04, 0.1);
    m->of.cause[0].cause = HA_FM_CHANGE_OUTAGE;
    m->of.cause[1].cause = HA_FM_RESTORE_EVENT;
    m->of.finding.target = &m->target;
}

static void set_range(struct made *m, enum ha_param param, double lo, double hi)
{
    m->target.design.catalog.value[param].lo = lo;
    m->target.design.catalog.value[param].hi = hi;
}

Test(input_range, exact_inputs_give_no_range)
{
    struct made m;
    struct ha_input_range range;

    make(&m);
    ha_input_range(&m.of.finding, &range);
    cr_assert(!range.downtime_s.is_known);
    cr_assert_eq(range.n, 0);
}

Test(input_range, a_system_without_a_catalogue_has_none)
{
    struct made m;
    struct ha_input_range range;

    make(&m);
    set_range(&m, HA_PARAM_CHANGE_OUTAGE_RATE, 1, 4);
    m.target.has_design = false;
    ha_input_range(&m.of.finding, &range);
    cr_assert(!range.downtime_s.is_known);
}

/* Half to three times as many changes go wrong: 40 + 30 to 40 + 180. */
Test(input_range, of_one_rate_it_is_that_of_its_cause)
{
    struct made m;
    struct ha_input_range range;

    make(&m);
    set_range(&m, HA_PARAM_CHANGE_OUTAGE_RATE, 1, 6);
    ha_input_range(&m.of.finding, &range);
    cr_assert_eq(range.n, 1);
    cr_assert_eq(range.input[0].param, HA_PARAM_CHANGE_OUTAGE_RATE);
    cr_assert_float_eq(range.input[0].at_low_s, 70, 1e-9);
    cr_assert_float_eq(range.input[0].at_high_s, 220, 1e-9);
    cr_assert_float_eq(range.downtime_s.value, 100, 1e-9);
    cr_assert_float_eq(range.downtime_s.low, 70, 0.5);
    cr_assert_float_eq(range.downtime_s.high, 220, 2);
}

/* Zone outages take 60 s. Each zone without an MTBF is down for 2 x 5 s, and only that
 * time can become half as long, or three times as long. */
Test(input_range, a_typed_mtbf_keeps_its_downtime_out_of_the_range)
{
    static const struct {
        uint32_t n_typed;
        double down_s, uncertain_s;
    } cases[] = {{0, 5, 60}, {1, 5, 20}, {2, 5, 10}, {3, 5, 0}, {1, 50, 60}};
    struct made m;
    struct ha_design *design = &m.target.design;
    struct ha_zone zone[] = {{.name = "a"}, {.name = "b"}, {.name = "c"}};
    struct ha_named_part part[3];
    struct ha_input_range range;

    for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
        const double down_h = cases[i].down_s / YEAR_S * SIM_YEAR_S / 3600;

        make(&m);
        m.of.cause[0].cause = HA_FM_ZONE_MAJOR;
        design->catalog.value[HA_PARAM_ZONE_MAJOR_RATE] =
            (struct ha_param_value){.is_set = true, .lo = 1, .mid = 2, .hi = 6};
        design->catalog.value[HA_PARAM_ZONE_MAJOR_DURATION] = (struct ha_param_value){
            .is_set = true, .lo = down_h, .mid = down_h, .hi = down_h};
        for (uint32_t z = 0; z < 3; z++) {
            part[z] = (struct ha_named_part){
                .kind = HA_FAILURE_ZONE, .name = zone[z].name, .mtbf_s = 1};
        }
        design->host.zone = zone;
        design->host.n_zones = 3;
        design->catalog.terms.part = part;
        design->catalog.terms.n_parts = cases[i].n_typed;
        ha_input_range(&m.of.finding, &range);
        cr_expect_float_eq(range.input[0].at_high_s - range.input[0].at_low_s,
                           2.5 * cases[i].uncertain_s, 1e-6, "case %zu", i);
    }
}

/* The product of two lognormal numbers is lognormal, and its variance is the sum. */
Test(input_range, rate_and_duration_multiply)
{
    struct made m;
    struct ha_input_range range;
    const double s = hypot(log(3), log(2)) / END_Z;

    make(&m);
    m.of.service.n_causes = 1;
    m.of.service.unavailability = two_causes_known(0.06);
    set_range(&m, HA_PARAM_CHANGE_OUTAGE_RATE, 2.0 / 3, 6);
    set_range(&m, HA_PARAM_CHANGE_OUTAGE_DURATION, 1, 4);
    ha_input_range(&m.of.finding, &range);
    cr_assert_eq(range.input[0].param, HA_PARAM_CHANGE_OUTAGE_RATE);
    cr_assert_float_eq(range.downtime_s.low, 60 * exp(-END_Z * s), 0.3);
    cr_assert_float_eq(range.downtime_s.high, 60 * exp(END_Z * s), 6);
}

/* Independent causes rarely have their worst values together. */
Test(input_range, two_causes_add_up_to_less_than_both_extremes)
{
    struct made m;
    struct ha_input_range range;

    make(&m);
    set_range(&m, HA_PARAM_CHANGE_OUTAGE_RATE, 1, 4);
    set_range(&m, HA_PARAM_RESTORE_EVENT_RATE, 1, 4);
    ha_input_range(&m.of.finding, &range);
    cr_assert_eq(range.n, 2);
    cr_assert_gt(range.downtime_s.low, 51);
    cr_assert_lt(range.downtime_s.high, 190);
    cr_assert_gt(range.downtime_s.high, 160); /* with one of them at its end */
}

Test(input_range, downtime_is_no_longer_than_a_year)
{
    struct made m;
    struct ha_input_range range;

    make(&m);
    set_range(&m, HA_PARAM_CHANGE_OUTAGE_RATE, 1, 200);
    ha_input_range(&m.of.finding, &range);
    cr_assert_float_eq(range.downtime_s.high, YEAR_S, 1e-9);
}

/* A range from 0 on has no logarithm at its end. */
Test(input_range, a_rate_may_be_zero)
{
    struct made m;
    struct ha_input_range range;

    make(&m);
    set_range(&m, HA_PARAM_CHANGE_OUTAGE_RATE, 0, 4);
    ha_input_range(&m.of.finding, &range);
    cr_assert_float_eq(range.input[0].at_low_s, 40, 1e-9);
    cr_assert_float_eq(range.downtime_s.low, 40, 1);
}

/* With a median m and a sigma of 1, the outages from t on have the share
 * Phi(1 - ln(t / m)) of the downtime. Here t is the median's best estimate. */
Test(input_range, longer_outages_also_count_more_often)
{
    struct made m;
    struct ha_input_range range;
    struct sim_dist length;

    make(&m);
    set_range(&m, HA_PARAM_CHANGE_OUTAGE_DURATION, 2 / exp(1), 2 * exp(1));
    m.target.design.catalog.value[HA_PARAM_CHANGE_OUTAGE_DURATION].sigma = 1;
    cr_assert(ha_catalog_duration(&m.target.design.catalog,
                                  HA_PARAM_CHANGE_OUTAGE_DURATION, &length));
    m.target.design.min_outage_s = sim_dist_quantile(&length, 0.5);
    ha_input_range(&m.of.finding, &range);
    cr_assert_float_eq(range.input[0].at_low_s, 40 + 60 / exp(1) * 0.5 / 0.84134, 0.1);
    cr_assert_float_eq(range.input[0].at_high_s, 40 + 60 * exp(1) * 0.97725 / 0.84134,
                       0.5);
}
