/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * How long may a store stall before kube-controller-manager exits? The recordings have
 * the length of each election of etcd, and the real managers that exited in it. This
 * test stalls a simulated store for the same times, once for each of those managers.
 */
#include <criterion/criterion.h>
#include <math.h>

#include "models/workloads/lease_phases.h"
#include "tests/support/samples.h"
#include "tests/support/scene.h"

static struct samples recorded(const char *column)
{
    return samples_read("tests/data/timing/manager_exits.csv", column,
                        (const char *const[]){NULL});
}

static bool exits_in_stall(struct scene *s, double stall_s, uint64_t seed)
{
    scene_draw(s, seed);
    scene_strike(s, HA_FM_VOLUME_STALL, 0, stall_s);
    scene_wait(s, 12.5); /* The deadline has passed, but no lease has expired. */
    return scene_common(s).kcm_phase != HA_LEASE_HELD;
}

/* Outside of 10 to 12 s, every count must be the recorded one. Within, the age of the
 * last renewal decides, so the totals of n managers may differ by 3.9 standard
 * deviations of at most sqrt(n / 2) (false alarm 1e-4). */
static void expect_recorded_exits(struct scene *s)
{
    struct samples elected = recorded("elected_s");
    struct samples managers = recorded("managers");
    struct samples exits = recorded("exits");
    double n_by_chance = 0;
    double excess = 0;
    uint64_t seed = 0;

    cr_assert_eq(elected.n, 128);
    for (size_t i = 0; i < elected.n; i++) {
        const double stall_s = elected.value[i];
        int n = 0;

        for (int k = 0; k < (int)managers.value[i]; k++) {
            n += exits_in_stall(s, stall_s, ++seed);
        }
        if (stall_s > 10 && stall_s < 12) {
            n_by_chance += managers.value[i];
            excess += n - exits.value[i];
        } else {
            cr_expect_eq(n, (int)exits.value[i], "%d exits in %g s", n, stall_s);
        }
    }
    cr_expect_lt(fabs(excess), 3.9 * sqrt(n_by_chance / 2), "%g too many", excess);
    samples_release(&elected);
    samples_release(&managers);
    samples_release(&exits);
}

Test(manager_exits, in_a_vcluster)
{
    struct scene s;

    scene_open(&s, SCENE_SINGLE, NULL, false);
    expect_recorded_exits(&s);
    scene_close(&s);
}

Test(manager_exits, on_a_machine)
{
    struct scene s;

    scene_open_alone(&s, "configs/designs/kubeadm-3-nodes-1-zone.yaml",
                     (const char *const[]){"nodes=1", NULL}, false);
    expect_recorded_exits(&s);
    scene_close(&s);
}
