/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Finds the usage up to which each pool has room for a failure.
 *
 * Each candidate is tried as `--set host.usage=N%` would try it. So the user who sets
 * the printed figure gets a pass, and a miss with one percent more. The search begins
 * at the share of the pool that the failure leaves.
 */
#include "models/capacity/search/most_usage.h"

#include "models/capacity/search/capacity_internal.h"

/* The pools of a part share their trials. */
struct probe {
    struct ha_size_test test;
    bool is_tried[101], is_too_full[101]; /* by percent */
};

static bool is_too_full(void *context, int32_t percent)
{
    struct probe *p = context;
    const struct ha_size_search *s = p->test.search;

    if (!p->is_tried[percent]) {
        const char *usage = sim_arena_printf(s->arena, "host.usage=%d%%", percent);
        struct ha_size_trial *t = ha_trial_new(&p->test, &s->scale.today);

        t->nodes.settings = (struct ha_settings){1, &usage};
        p->is_tried[percent] = true;
        p->is_too_full[percent] =
            !ha_trial_run(t, &(struct sim_err){0}) || !t->has_room[p->test.reserve];
    }
    return p->is_too_full[percent];
}

void ha_find_most_usage(struct ha_size_search *s, const struct ha_size_trial *today)
{
    struct probe probe[HA_MOST_POOLS][HA_N_RESERVES] = {0}; /* by first pool */

    s->load = today->nodes.pool;
    for (uint32_t i = 0; i < s->scale.pools->n && s->type == NULL; i++) {
        for (enum ha_reserve r = HA_RESERVE_NODE; r <= ha_capacity_top(s->out); r++) {
            struct probe *p = &probe[__builtin_ctzll(s->load[i].part)][r];
            const double left_frac = 1 - s->load[i].after[r].lost_frac;
            const double guess = 100 * left_frac * (1 - s->out->today.margin_frac);

            p->test = (struct ha_size_test){s, s->load[i].part, .reserve = r};
            s->out->most_usage[r][i] =
                (uint8_t)(ha_find_first(is_too_full, p, 1, 100, guess) - 1);
        }
    }
}
