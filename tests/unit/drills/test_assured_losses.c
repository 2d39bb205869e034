/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the rules assure, and that no history contradicts them. */
#include "models/drills/assured_losses.h"

#include <criterion/criterion.h>

#include "models/drills/loss_trial.h"

#define GUIDE     "configs/designs/guide.yaml"
#define CORRECTED "configs/designs/guide-corrected.yaml"
#define API       "controlPlane.statefulSet.scheduling."
#define SEEDS     20

/* Returns how many of the first placements are assured against this kind of loss. */
static uint32_t count_assured(const char *file, int32_t replicas, const char *set,
                              enum ha_loss_kind kind)
{
    static struct ha_target target; /* large */
    static struct ha_drill drill;
    const struct ha_design_request design = {.n_files = 1,
                                             .file = &file,
                                             .n_sets = set != NULL,
                                             .set = &set,
                                             .replicas = replicas};
    const struct ha_survival_request request = ha_survival_default(kind);
    struct sim_err err;
    uint32_t n = 0;

    cr_assert_eq(ha_target_load(&design, &target, &err), 0, "%s", err.message);
    cr_assert_eq(ha_drill_open(&drill, &target, &err), 0, "%s", err.message);
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct ha_trial t = ha_trial_begin(&drill, &request, seed, 0);
        struct ha_kube k = ha_trial_view(&t);
        const bool is_assured = ha_losses_are_assured(&k, 0, kind);

        while (is_assured && t.age < HA_HISTORY_STEPS) {
            ha_trial_advance(&t);
            k = ha_trial_view(&t);
            cr_expect_eq(ha_worst_losses_of(&k, kind).down & 1, 0);
        }
        n += is_assured;
        sim_script_free(t.script);
    }
    ha_drill_close(&drill);
    ha_target_release(&target);
    return n;
}

Test(assured_losses, hard_rules_assure_a_zone_and_a_node)
{
    cr_expect_eq(count_assured(CORRECTED, 3, NULL, HA_LOSE_ZONES), SEEDS);
    cr_expect_eq(count_assured(CORRECTED, 3, NULL, HA_LOSE_NODE), SEEDS);
}

Test(assured_losses, a_failure_in_a_drain_takes_one_member_for_each_node)
{
    const char *parallel = "host.drain.concurrency=2";

    cr_expect_eq(count_assured(CORRECTED, 3, NULL, HA_LOSE_NODE_IN_DRAIN), 0);
    cr_expect_eq(count_assured(CORRECTED, 5, NULL, HA_LOSE_NODE_IN_DRAIN), SEEDS);
    cr_expect_eq(count_assured(CORRECTED, 5, parallel, HA_LOSE_NODE_IN_DRAIN), 0);
}

/* The guide's etcd has no spread, so its first placement decides for good. */
Test(assured_losses, volumes_keep_a_good_placement_and_a_bad_one)
{
    const uint32_t n = count_assured(GUIDE, 3, NULL, HA_LOSE_ZONES);

    cr_expect(n > 0 && n < SEEDS);
}

/* Without a volume, only a rule keeps the control plane's pods apart. */
Test(assured_losses, a_preference_assures_nothing)
{
    const char *soft =
        API "topologySpreadConstraints[0].whenUnsatisfiable=ScheduleAnyway";

    cr_expect_eq(count_assured(CORRECTED, 3, soft, HA_LOSE_ZONES), 0);
    cr_expect_eq(count_assured(CORRECTED, 3, API "affinity=null", HA_LOSE_NODE), 0);
}

Test(assured_losses, a_wide_skew_assures_nothing)
{
    const char *wide = API "topologySpreadConstraints[0].maxSkew=3";

    cr_expect_eq(count_assured(CORRECTED, 3, wide, HA_LOSE_ZONES), 0);
}

Test(assured_losses, nothing_is_assured_where_a_pod_may_find_no_room)
{
    cr_expect_eq(count_assured(CORRECTED, 3, "host.usage=20%", HA_LOSE_ZONES), SEEDS);
    cr_expect_eq(count_assured(CORRECTED, 3, "host.usage=85%", HA_LOSE_ZONES), 0);
}
