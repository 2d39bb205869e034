/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * In a cloud, a further zone or region costs only what runs there. Elsewhere it is a
 * room or a data centre, whose price nines knows only if the user has given it. The
 * same holds for a further rack, hypervisor or other member of a failure domain.
 */
#include "models/advice/steps/added_sites.h"

#include <math.h>

#include "models/design/design_host.h"
#include "models/design/outside/sites.h"
#include "models/host/domains.h"
#include "models/host/host.h"

static_assert(HA_MOST_DOMAINS <= HA_MOST_NAMED_DOMAINS);

bool ha_adds_site(const struct ha_design *from, const struct ha_design *to)
{
    return to->host.n_zones > from->host.n_zones &&
           !ha_host_provider(to)->has_cloud_controller;
}

static uint32_t count_regions(const struct ha_target *target)
{
    return target->regions != NULL ? target->regions->n : 1;
}

/* The user has the site of a worker already, so it costs nothing more. */
static bool has_all_sites(const struct ha_design *from, const struct ha_design *to)
{
    for (uint32_t z = 0; z < to->host.n_zones; z++) {
        const char *zone = to->host.zone[z].name;

        if (ha_nodes_in_zone(&from->host, zone) == 0 &&
            !ha_has_machine_in(from, zone)) {
            return false;
        }
    }
    return true;
}

bool ha_adds_unpriced_site(const struct ha_target *from, const struct ha_target *to)
{
    if (to->has_design && count_regions(to) > count_regions(from)) {
        return !ha_host_provider(&to->design)->has_cloud_controller &&
               to->cost.sites == 0;
    }
    return ha_adds_site(&from->design, &to->design) &&
           !has_all_sites(&from->design, &to->design) &&
           to->cost.sites <= from->cost.sites;
}

struct ha_more_members ha_added_members(const struct ha_design *from,
                                        const struct ha_design *to)
{
    struct ha_more_members more = {.n = 0};

    for (uint32_t d = 0; d < to->host.n_domains; d++) {
        const struct ha_domain *after = &to->host.domain[d];
        const int known = ha_host_find_domain(&from->host, after->name);

        if (known < 0 || after->is_implied) {
            continue;
        }
        const uint32_t n_before = from->host.domain[known].n_members;

        if (after->n_members > n_before) {
            more.domain[more.n++] = (struct ha_grown_domain){
                .name = after->name,
                .n_more = after->n_members - n_before,
                .has_price = !isnan(after->member[0].price_usd_month)};
        }
    }
    return more;
}

bool ha_adds_unpriced_hardware(const struct ha_target *from, const struct ha_target *to)
{
    const struct ha_more_members more = ha_added_members(&from->design, &to->design);

    return ha_members_lack_price(&more) || ha_adds_unpriced_site(from, to);
}
