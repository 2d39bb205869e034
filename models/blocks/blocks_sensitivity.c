/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The components and parameters of a reliability system, for measures of importance and
 * sensitivity (docs/failure-data.md).
 *
 * Each class is a component. "Broken" is the share of its units that do not run, so
 * each measure is that of one unit picked at random. The exception is the share of
 * outages that a component triggers: it covers all units of the class. The parameters
 * are the mean time to failure and the mean time to repair of each class.
 *
 * The engine takes 512 components and 96 parameters. The first ones of a larger system
 * are declared.
 */
#include "models/blocks/blocks_internal.h"

static void find_broken(const void *plan, const struct sim_run *run, double *broken)
{
    const struct ha_blocks_at *at = plan;
    const struct ha_shop *shop = at->blocks->shop;
    const uint16_t *cell = ha_blocks_state_const(at, run);
    for (uint32_t i = 0; i < shop->n_classes && i < SIM_MAX_COMPONENTS; i++) {
        const double n = shop->class[i].n_units;
        broken[i] = (n - cell[i]) / n;
    }
}

static const struct sim_components *new_components(struct sim_arena *arena,
                                                   const struct ha_blocks *blocks)
{
    const struct ha_shop *shop = blocks->shop;
    const uint32_t n =
        shop->n_classes < SIM_MAX_COMPONENTS ? shop->n_classes : SIM_MAX_COMPONENTS;
    struct sim_components *c = sim_arena_calloc(arena, 1, sizeof *c);
    const char **name = sim_arena_calloc(arena, n, sizeof *name);
    uint16_t *of_slot = sim_arena_calloc(arena, blocks->n_slots, sizeof *of_slot);
    for (uint32_t i = 0; i < n; i++) {
        name[i] = shop->class[i].name;
    }
    for (uint32_t s = 0; s < blocks->n_slots; s++) {
        const struct ha_shop_slot *slot = &shop->slot[s];
        bool begins = slot->kind == HA_SHOP_FAILS && slot->class < n;
        of_slot[s] = begins ? slot->class : SIM_NO_PART;
    }
    *c = (struct sim_components){
        .n = n, .name = name, .of_slot = of_slot, .broken = find_broken};
    return c;
}

/* The rate of a pooled timer is units / mean time: its elasticity is -1. */
static void find_rate_slope(const void *plan, const struct sim_run *run, uint32_t slot,
                            double *slope)
{
    const struct ha_blocks_at *at = plan;
    const struct ha_shop_slot *s = &at->blocks->shop->slot[slot - at->slot];
    const uint32_t p = 2u * s->class + (s->kind == HA_SHOP_REPAIRED);
    (void)run;
    if (p < SIM_MAX_PARAMETERS) {
        slope[p] = -1;
    }
}

static const struct sim_parameters *new_parameters(struct sim_arena *arena,
                                                   const struct ha_blocks *blocks)
{
    const struct ha_shop *shop = blocks->shop;
    struct sim_parameters *p = sim_arena_calloc(arena, 1, sizeof *p);
    uint32_t n = 2 * shop->n_classes;
    n = n < SIM_MAX_PARAMETERS ? n : SIM_MAX_PARAMETERS;
    const char **name = sim_arena_calloc(arena, n, sizeof *name);
    uint16_t *of_law = sim_arena_calloc(arena, blocks->n_dists, sizeof *of_law);
    double *exponent = sim_arena_calloc(arena, blocks->n_dists, sizeof *exponent);
    for (uint32_t d = 0; d < blocks->n_dists; d++) { /* two for each class */
        of_law[d] = d < n ? (uint16_t)d : SIM_NO_PART;
        exponent[d] = 1;
        if (d < n) {
            name[d] = sim_arena_printf(arena, d % 2 == 0 ? "%s.failure" : "%s.repair",
                                       shop->class[d / 2].name);
        }
    }
    *p = (struct sim_parameters){.n = n,
                                 .name = name,
                                 .of_law = of_law,
                                 .exponent = exponent,
                                 .rate_slope = find_rate_slope};
    return p;
}

void ha_blocks_declare(struct sim_arena *arena, const struct ha_blocks *blocks,
                       struct sim_model *out)
{
    out->components = new_components(arena, blocks);
    out->parameters = new_parameters(arena, blocks);
}
