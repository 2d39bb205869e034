/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Extra systems inside the tenant's world. models/blocks simulates them.
 *
 * Each system has its own slots, distributions and bytes of state. This file reserves
 * them, passes events on, and notes in one byte which systems are down, so that the
 * functions about services need not call models/blocks.
 */
#include "models/workloads/dependencies.h"

#include "sim/check.h"

static int plan_one(struct ha_world_plan *plan, struct ha_world_extra *item,
                    struct ha_builder *b, uint32_t entity, const struct ha_extra *extra,
                    struct sim_err *err)
{
    int rc = ha_blocks_load(b->arena, extra->system, &item->blocks, err);

    if (rc != 0) {
        return rc;
    }
    item->name = extra->name;
    item->at = (struct ha_blocks_at){.blocks = &item->blocks,
                                     .slot = b->n_slots,
                                     .dist = b->n_dists,
                                     .state = plan->state_end};
    for (uint32_t i = 0; i < item->blocks.n_slots; i++) {
        (void)ha_build_slot(b, HA_PURPOSE_EXTRA, entity, SIM_OTHER, "extra/%s/%u",
                            extra->name, i);
    }
    for (uint32_t i = 0; i < item->blocks.n_dists; i++) {
        (void)ha_build_dist(b, item->blocks.dist[i]);
    }
    plan->state_end += (item->blocks.state_bytes + 7u) & ~(size_t)7u;
    return 0;
}

int ha_extras_plan(struct ha_world_plan *plan, struct ha_builder *b,
                   const struct ha_design *design, struct sim_err *err)
{
    struct ha_world_extras *extras;

    if (design->n_extras == 0) {
        return 0;
    }
    SIM_CHECK(design->n_extras <=
              HA_EXTRAS_MAX); /* the reader of host files checks it */
    extras = sim_arena_calloc(b->arena, 1, sizeof(*extras));
    extras->n = design->n_extras;
    for (uint32_t i = 0; i < extras->n; i++) {
        int rc = plan_one(plan, &extras->item[i], b, i, &design->extra[i], err);

        if (rc != 0) {
            return rc;
        }
    }
    plan->extras = extras;
    return 0;
}

void ha_extras_place(const struct ha_world_plan *plan, struct ha_builder *b)
{
    for (uint32_t i = 0; plan->extras != NULL && i < plan->extras->n; i++) {
        const struct ha_world_extra *x = &plan->extras->item[i];
        uint16_t base = 0;

        ha_blocks_place(&x->at, sim_arena_printf(b->arena, "extra/%s/", x->name),
                        b->slot, b->dist, (uint8_t)(HA_CAUSE_EXTRA + i));
        /* Failure groups of a system must not mix with those of the host model. */
        for (uint32_t s = 0; s < x->blocks.n_slots; s++) {
            struct sim_slot *slot = &b->slot[x->at.slot + s];

            /* Its groups count from 0, and number n_groups is taken. */
            slot->group = (uint16_t)(slot->group + b->n_groups + 1);
            base = slot->group > base ? slot->group : base;
        }
        b->n_groups = base > b->n_groups ? base : b->n_groups;
        for (uint32_t d = 0; b->exponential_delays && d < x->blocks.n_dists; d++) {
            struct sim_dist *dist = &b->dist[x->at.dist + d];

            *dist = sim_dist_as_exponential(dist);
        }
    }
}

static void look(struct ha_world *v)
{
    uint32_t down = 0;

    for (uint32_t i = 0; i < v->plan->extras->n; i++) {
        if (ha_blocks_is_down(&v->plan->extras->item[i].at, v->run)) {
            down |= UINT32_C(1) << i;
        }
    }
    ha_world_common(v)->extras_down = (uint8_t)down;
}

void ha_extras_start(struct ha_world *v)
{
    if (v->plan->extras == NULL) {
        return;
    }
    for (uint32_t i = 0; i < v->plan->extras->n; i++) {
        ha_blocks_start(&v->plan->extras->item[i].at, v->run);
    }
    look(v);
}

void ha_extras_fire(struct ha_world *v, uint32_t entity, uint32_t slot)
{
    ha_blocks_fire(&v->plan->extras->item[entity].at, v->run, slot);
    look(v);
}

bool ha_extras_are_calm(const struct ha_world_plan *plan, const struct sim_run *run)
{
    for (uint32_t i = 0; plan->extras != NULL && i < plan->extras->n; i++) {
        if (!ha_blocks_is_calm(&plan->extras->item[i].at, run)) {
            return false;
        }
    }
    return true;
}
