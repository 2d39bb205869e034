/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Finds the zones of a node group of eksctl. The first of these that exists decides:
 *
 *   - the group's availabilityZones;
 *   - the group's subnets, each of which is in one zone;
 *   - the cluster's availabilityZones;
 *   - the cluster's subnets;
 *   - eksctl's default: three zones (two in us-east-1, and us-west-1 offers no more).
 *
 * A subnet whose zone the file does not state is assumed to have a zone of its own.
 *
 * Sources: eksctl documentation, "Config file schema"; pkg/az/az.go.
 */
#include "models/readers/installers/eksctl_zones.h"

#include <string.h>

#include "models/readers/installers/draft.h"
#include "models/text/shown_values.h"

#define N_LETTERS 6 /* The largest region of AWS has the zones a to f. */

/* A subnet has its zone as its key, or in `az`. */
static const char *zone_of_subnet(struct ha_draft *d, const struct ha_entry *subnet)
{
    const char *zone = ha_yaml_text(ha_yaml_get(subnet->value, "az"), subnet->key);
    const size_t n = strlen(zone);

    if (n < 2 || strchr("0123456789", zone[n - 2]) == NULL || zone[n - 1] < 'a') {
        ha_draft_assume_as(d, ha_assumed(HA_MAJOR, "one zone per subnet"),
                           "each subnet is in a different zone");
    }
    return zone;
}

/* The subnets for a group. With only one sort in the file, they are taken. */
static const struct ha_yaml *subnets_of(struct ha_draft *d, const struct ha_yaml *doc,
                                        bool is_private)
{
    const struct ha_yaml *private = ha_read_map(&d->in, doc, "vpc.subnets.private");
    const struct ha_yaml *public = ha_read_map(&d->in, doc, "vpc.subnets.public");

    return (is_private && private != NULL) || public == NULL ? private : public;
}

static bool is_zone_of_group(const struct ha_yaml *doc, const char *zone)
{
    for (int is_managed = 0; is_managed < 2; is_managed++) {
        const struct ha_yaml *groups =
            ha_yaml_get(doc, is_managed ? "managedNodeGroups" : "nodeGroups");

        for (uint32_t i = 0; i < ha_yaml_count(groups); i++) {
            const struct ha_yaml *own =
                ha_yaml_get(groups->item[i], "availabilityZones");

            for (uint32_t z = 0; z < ha_yaml_count(own); z++) {
                if (strcmp(ha_yaml_text(own->item[z], ""), zone) == 0) {
                    return true;
                }
            }
        }
    }
    return false;
}

/* The cluster has each zone that a group names. The first letters fill it up to n. */
static void add_chosen_zones(struct ha_draft *d, const struct ha_yaml *doc,
                             struct ha_yaml *list, const char *region, int n)
{
    const char *zone[N_LETTERS];

    for (int i = 0; i < N_LETTERS; i++) {
        zone[i] = sim_arena_printf(d->in.arena, "%s%c", region, 'a' + i);
        n -= is_zone_of_group(doc, zone[i]);
    }
    for (int i = 0; i < N_LETTERS; i++) {
        if (is_zone_of_group(doc, zone[i]) || n-- > 0) {
            ha_draft_add_name(d, list, zone[i]);
        }
    }
}

static void add_usual_zones(struct ha_draft *d, const struct ha_yaml *doc,
                            struct ha_yaml *list, bool is_private)
{
    const struct ha_yaml *subnets = subnets_of(d, doc, is_private);
    const char *region = ha_yaml_text(ha_yaml_at(doc, "metadata.region"), "");

    ha_draft_add_names(d, list, doc, "availabilityZones");
    if (list->n > 0) {
        return;
    }
    for (uint32_t i = 0; subnets != NULL && i < subnets->n; i++) {
        ha_draft_add_name(d, list, zone_of_subnet(d, &subnets->entry[i]));
    }
    if (list->n > 0) {
        return;
    }
    const bool has_two =
        strcmp(region, "us-east-1") == 0 || strcmp(region, "us-west-1") == 0;

    add_chosen_zones(d, doc, list, ha_is_variable(region) ? "" : region,
                     has_two ? 2 : 3);
    if (list->n == (has_two ? 2U : 3U)) {
        ha_draft_assume_as(d, ha_assumed(HA_MAJOR, "eksctl's %u zones", list->n),
                           has_two ? "two zones, as eksctl chooses in this region"
                                   : "three zones, as eksctl chooses");
    }
}

/* The zone of a subnet that a group names by its key or ID, or NULL. */
static const char *find_subnet(struct ha_draft *d, const struct ha_yaml *doc,
                               const char *name)
{
    for (int is_private = 0; is_private < 2; is_private++) {
        const struct ha_yaml *subnets = subnets_of(d, doc, is_private);

        for (uint32_t i = 0; subnets != NULL && i < subnets->n; i++) {
            const struct ha_entry *subnet = &subnets->entry[i];

            if (strcmp(subnet->key, name) == 0 ||
                strcmp(ha_yaml_text(ha_yaml_get(subnet->value, "id"), ""), name) == 0) {
                return zone_of_subnet(d, subnet);
            }
        }
    }
    return NULL;
}

const struct ha_yaml *ha_eksctl_zones(struct ha_draft *d, const struct ha_yaml *doc,
                                      const struct ha_yaml *group)
{
    struct ha_yaml *zones = ha_yaml_new_list(d->in.arena);
    struct ha_yaml *subnets = ha_yaml_new_list(d->in.arena);
    struct ha_yaml *usual = ha_yaml_new_list(d->in.arena);

    ha_draft_add_names(d, zones, group, "availabilityZones");
    if (zones->n > 0) {
        return zones;
    }
    ha_draft_add_names(d, subnets, group, "subnets");
    add_usual_zones(d, doc, usual, ha_is_true_at(group, "privateNetworking"));
    for (uint32_t i = 0; i < subnets->n && usual->n > 0; i++) {
        const char *zone = find_subnet(d, doc, subnets->item[i]->text);

        if (zone == NULL) {
            ha_draft_assume_as(d, ha_assumed(HA_MAJOR, "one zone per subnet"),
                               "each subnet is in a different zone");
        }
        ha_draft_add_name(d, zones,
                          zone != NULL ? zone : usual->item[i % usual->n]->text);
    }
    return zones->n > 0 ? zones : usual;
}
