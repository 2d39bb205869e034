/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * In a cloud, a further zone or region costs only what runs there. Elsewhere it is a
 * room or a data centre, whose price nines knows only if the user has given it.
 */
#include "models/advice/steps/added_sites.h"

#include "models/design/fingerprint.h"
#include "models/design/host.h"

/* Do two control planes on their own machines name the same zones? Then a further zone
 * is that of a worker which has joined them, and the user has that site already. */
static bool name_same_zones(const struct ha_design *a, const struct ha_design *b)
{
    static const char *const keys[] = {"zones", "etcd.zones", "witness"};
    bool are_same = a->host.is_dedicated && b->host.is_dedicated;

    for (size_t i = 0; are_same && i < sizeof(keys) / sizeof(*keys); i++) {
        are_same = ha_fingerprint_tree(ha_yaml_at(a->values, keys[i])) ==
                   ha_fingerprint_tree(ha_yaml_at(b->values, keys[i]));
    }
    return are_same;
}

bool ha_adds_site(const struct ha_design *from, const struct ha_design *to)
{
    return to->host.n_zones > from->host.n_zones && !name_same_zones(from, to) &&
           !ha_host_provider(to)->has_cloud_controller;
}

static uint32_t count_regions(const struct ha_target *target)
{
    return target->regions != NULL ? target->regions->n : 1;
}

bool ha_adds_unpriced_site(const struct ha_target *from, const struct ha_target *to)
{
    if (to->has_design && count_regions(to) > count_regions(from)) {
        return !ha_host_provider(&to->design)->has_cloud_controller &&
               to->cost.sites == 0;
    }
    return ha_adds_site(&from->design, &to->design) &&
           to->cost.sites <= from->cost.sites;
}
