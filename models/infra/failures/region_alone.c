/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A host whose zones lie in several regions. Each region has its own outages and
 * network incidents, which strike all its zones. The timer is that of its first zone.
 *
 * The share region.shared_prob of these failures hits all regions, and stays with the
 * modes for the whole host. So each region fails as often as a region alone.
 *
 * Not modelled: a managed control plane or a cloud API that fails with one region.
 *
 * Sources: configs/catalog, rows region.*.
 */
#include "models/infra/failures/zone_outage.h"

static double split_rate(const struct ha_infra_spec *spec, enum ha_fm fm)
{
    const double shared_p =
        spec->zone_region != NULL
            ? ha_catalog_probability(spec->catalog, HA_PARAM_REGION_SHARED_PROB)
            : 1;

    return ha_catalog_rate_per_year(spec->catalog, ha_fm_row[fm].rate) *
           (ha_fm_row[fm].kind == HA_KIND_REGION ? shared_p : 1 - shared_p);
}

static bool can_strike(const struct ha_infra *w, uint32_t zone, enum ha_fm fm)
{
    return w->plan->zone_region[zone] == zone && (w->zone[zone].faults >> fm & 1) == 0;
}

static void for_each_zone(struct ha_infra *w, uint32_t region, enum ha_fm fm,
                          void (*change)(struct ha_infra *, uint32_t, enum ha_fm))
{
    for (uint32_t z = region; z < w->plan->n_of[HA_KIND_ZONE]; z++) {
        if (w->plan->zone_region[z] == region) {
            change(w, z, fm);
        }
    }
}

/* ---- outages ---- */

static double all_dark_rate(const struct ha_infra_spec *spec)
{
    return split_rate(spec, HA_FM_REGION_DATAPLANE);
}

static double dark_rate(const struct ha_infra_spec *spec)
{
    return split_rate(spec, HA_FM_REGION_ALONE);
}

static void plan_dark(struct ha_fm_plan *fm, struct ha_builder *b,
                      const struct ha_infra_spec *spec)
{
    fm->whole_p = 1;
    ha_zone_outage_plan(fm, b, spec, HA_FM_REGION_ALONE);
}

static bool can_go_dark(const struct ha_infra *w, uint32_t zone)
{
    return can_strike(w, zone, HA_FM_REGION_ALONE);
}

static void go_dark(struct ha_infra *w, uint32_t zone)
{
    for_each_zone(w, zone, HA_FM_REGION_ALONE, ha_zone_outage_strike);
}

static void end_dark(struct ha_infra *w, uint32_t zone)
{
    for_each_zone(w, zone, HA_FM_REGION_ALONE, ha_zone_outage_heal);
}

const struct ha_fm_code ha_fm_region_dataplane = {.rate = all_dark_rate};

const struct ha_fm_code ha_fm_region_alone = {.rate = dark_rate,
                                              .plan = plan_dark,
                                              .can_strike = can_go_dark,
                                              .strike = go_dark,
                                              .heal = end_dark};

/* ---- network incidents ---- */

static double all_cut_rate(const struct ha_infra_spec *spec)
{
    return split_rate(spec, HA_FM_REGION_NET);
}

static double cut_rate(const struct ha_infra_spec *spec)
{
    return split_rate(spec, HA_FM_REGION_CUT);
}

static bool can_be_cut(const struct ha_infra *w, uint32_t zone)
{
    return can_strike(w, zone, HA_FM_REGION_CUT);
}

static void cut(struct ha_infra *w, uint32_t zone)
{
    for_each_zone(w, zone, HA_FM_REGION_CUT, ha_zone_cut);
}

static void connect(struct ha_infra *w, uint32_t zone)
{
    for_each_zone(w, zone, HA_FM_REGION_CUT, ha_zone_connect);
}

const struct ha_fm_code ha_fm_region_net = {.rate = all_cut_rate};

const struct ha_fm_code ha_fm_region_cut = {
    .rate = cut_rate, .can_strike = can_be_cut, .strike = cut, .heal = connect};
