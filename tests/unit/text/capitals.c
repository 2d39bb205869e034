/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which words get a capital at the start of a sentence. */
#include <criterion/criterion.h>

#include "models/text/labels.h"

Test(capitals, a_name_keeps_its_case)
{
    static const char *const cases[][2] = {{"the API", "The API"},
                                           {"on-demand nodes", "On-demand nodes"},
                                           {"none.", "None."},
                                           {"stop. Then go", "Stop. Then go"},
                                           {"", ""},
                                           {"etcd's leader", "etcd's leader"},
                                           {"kube-proxy fails", "kube-proxy fails"},
                                           {"vCluster", "vCluster"},
                                           {"k0s", "k0s"},
                                           {"web-0 fails", "web-0 fails"},
                                           {"host.zones is", "host.zones is"},
                                           {"components[0]", "components[0]"},
                                           {"zone/b", "zone/b"},
                                           {"node/monitor", "node/monitor"},
                                           {"cost/mo", "Cost/mo"}};
    struct sim_arena arena;

    sim_arena_init(&arena);
    for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
        cr_expect_str_eq(ha_capital(&arena, cases[i][0]), cases[i][1]);
    }
    sim_arena_clear(&arena);
}
