/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A restore begins when there is a disk to write to. So the data is away for that wait
 * plus the restore, whose median is 2.5 h on own servers and 1.5 h on AWS.
 */
#include <criterion/criterion.h>

#include "tests/support/scene.h"

static constexpr double HOUR_S = 3600;
static constexpr double WATCHED_S = 48 * HOUR_S;

struct loss {
    const char *what;
    bool is_local;
    enum ha_fm of_machine;
    double machine_h, volume_h; /* until each is back; 0 if it is not struck */
    double away_h;
};

static const struct loss losses[] = {
    {"a machine", true, HA_FM_HARDWARE_LOSS, 10, 0, 10 + 2.5},
    {"a local disk", true, HA_FM_HOST_FAIL, 0, 2, 2 + 2.5},
    {"a local disk in a crashed machine", true, HA_FM_HOST_FAIL, 10, 2, 10 + 2.5},
    {"a cloud's disk on a crashed machine", false, HA_FM_HOST_FAIL, 10, 2, 2 + 1.5},
};

static double hours_away(const struct loss *loss)
{
    struct scene s;

    if (loss->is_local) {
        scene_open_alone(&s, "configs/designs/kubeadm-3-nodes-1-zone.yaml",
                         (const char *const[]){"nodes=1", nullptr}, false);
    } else {
        scene_open(&s, SCENE_SINGLE, nullptr, false);
    }
    if (loss->volume_h > 0) {
        scene_strike(&s, HA_FM_VOLUME_LOSS, 0, loss->volume_h * HOUR_S);
    }
    if (loss->machine_h > 0) {
        scene_strike(&s, loss->of_machine, scene_node_of(&s, s.t.store->first),
                     loss->machine_h * HOUR_S);
    }
    scene_wait(&s, WATCHED_S);
    const double away_s = scene_downtime(&s, HA_SERVICE_DATA, WATCHED_S);

    scene_close(&s);
    return away_s / HOUR_S;
}

Test(restore_start, a_restore_waits_for_a_disk)
{
    for (size_t i = 0; i < sizeof(losses) / sizeof(*losses); i++) {
        const double away_h = hours_away(&losses[i]);

        cr_expect_float_eq(away_h, losses[i].away_h, 0.01, "%s: %g h", losses[i].what,
                           away_h);
    }
}
