/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Spot eviction: the provider reclaims a spot machine after a short notice.
 *
 * The strike is the notice (120 s on AWS, 30 s on Google and Azure). A termination
 * handler then cordons and drains the node and respects disruption budgets. The
 * healing timer is the end of the notice: the machine is destroyed with whatever
 * still runs on it. A new machine replaces it, as after any loss of a machine.
 *
 * A share of the evictions comes in waves (spot_wave.c); the others come one by one.
 *
 * Not modelled: rebalance recommendations, and capacity that is unavailable for hours.
 *
 * Sources: configs/catalog, row node.spot_evict.rate; notices: AWS, Google Cloud and
 * Azure documentation of spot machines.
 */
#include "models/infra/failures/spot_eviction.h"

#include <math.h>
#include <string.h>

#define NOTICE_AWS_S   120.0
#define NOTICE_OTHER_S 30.0

#define MOST_IN_WAVES 0.999 /* waves need the timers of single evictions */

double ha_spot_wave_share(const struct ha_infra_spec *spec)
{
    const struct ha_catalog *c = spec->catalog;
    const bool has_waves =
        ha_catalog_probability(c, HA_PARAM_NODE_SPOT_WAVE_NODE_FRAC) > 0;
    return has_waves ? fmin(ha_catalog_probability(c, HA_PARAM_NODE_SPOT_WAVE_SHARE),
                            MOST_IN_WAVES)
                     : 0;
}

static double rate(const struct ha_infra_spec *spec)
{
    return (1 - ha_spot_wave_share(spec)) *
           ha_catalog_rate_per_year(spec->catalog, HA_PARAM_NODE_SPOT_EVICT_RATE);
}

static bool applies(const struct ha_infra_spec *spec)
{
    return spec->node_is_spot != NULL && spec->replaces_nodes;
}

static void plan(struct ha_fm_plan *fm, struct ha_builder *b,
                 const struct ha_infra_spec *spec)
{
    const char *name = spec->catalog->name;
    bool is_aws = name == NULL || strcmp(name, "aws") == 0;
    fm->has_heal = true;
    fm->heal_dist = ha_build_dist(
        b, sim_dist_deterministic(is_aws ? NOTICE_AWS_S : NOTICE_OTHER_S));
}

bool ha_spot_can_get_notice(const struct ha_infra *w, uint32_t node)
{
    const struct ha_infra_machine *m = &w->machine[node];
    return w->plan->node_is_spot[node] && m->is_destroyed == 0 &&
           (m->faults & HA_FM_BIT(SPOT_EVICTION)) == 0;
}

static void strike(struct ha_infra *w, uint32_t node)
{
    ha_infra_break_machine(w, node, HA_FM_SPOT_EVICTION);
}

static void heal(struct ha_infra *w, uint32_t node)
{
    ha_infra_destroy_machine(w, node);
}

const struct ha_fm_code ha_fm_spot_eviction = {
    .applies = applies,
    .rate = rate,
    .plan = plan,
    .can_strike = ha_spot_can_get_notice,
    .strike = strike,
    .heal = heal,
};
