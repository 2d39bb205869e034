/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The two orders of the rows. Programs get the worst first. People get first what users
 * would feel: by enum ha_tier, and the worst first within each tier. An input without
 * any way in has one tier, because nothing says what its users reach.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "models/audit/audit.h"

#define USUAL 0.9 /* of the placements */

static int worst_first(const void *first, const void *second)
{
    const struct ha_audit_row *a = *(const struct ha_audit_row *const *)first;
    const struct ha_audit_row *b = *(const struct ha_audit_row *const *)second;
    const double x = ha_row_has_figures(a) ? ha_row_downtime_s(a).value : -1;
    const double y = ha_row_has_figures(b) ? ha_row_downtime_s(b).value : -1;

    if (x != y) {
        return x > y ? -1 : 1;
    }
    if (a->n_dependents != b->n_dependents) {
        return a->n_dependents > b->n_dependents ? -1 : 1;
    }
    const int order = strcmp(a->title, b->title);

    return order != 0 ? order
                      : (a->surveyed > b->surveyed) - (a->surveyed < b->surveyed);
}

/* A service is down at least as long as what it needs, whatever the noise says. The
 * recursion is bounded, because services have no circles. */
static double felt_s(struct ha_audit_row *row, uint32_t search)
{
    if (row->last_search != search) {
        row->last_search = search;
        row->felt_s = ha_row_has_figures(row) ? ha_row_downtime_s(row).value : 0;
        for (uint32_t i = 0; i < row->n_needs; i++) {
            row->felt_s = fmax(row->felt_s, felt_s(row->need[i], search));
        }
    }
    return row->felt_s;
}

static int felt_first(const void *first, const void *second)
{
    const struct ha_audit_row *a = *(const struct ha_audit_row *const *)first;
    const struct ha_audit_row *b = *(const struct ha_audit_row *const *)second;

    if (a->tier != b->tier) {
        return a->tier < b->tier ? -1 : 1;
    }
    if (a->felt_s != b->felt_s) {
        return a->felt_s > b->felt_s ? -1 : 1;
    }
    return a->n_dependents == b->n_dependents  ? worst_first(first, second)
           : a->n_dependents < b->n_dependents ? -1
                                               : 1;
}

void ha_audit_rank(struct ha_audit *a)
{
    const uint32_t search = a->cluster.survey.n_services + ++a->n_rankings;

    a->n_leading = 0;
    if (a->n_rows > 0) { /* else there is no array */
        qsort(a->row, a->n_rows, sizeof(void *), worst_first);
    }
    a->ranked = sim_arena_calloc(&a->arena, a->n_rows, sizeof(void *));
    for (uint32_t i = 0; i < a->n_rows; i++) {
        a->has_entry |=
            a->row[i]->reach == HA_REACH_USERS && ha_row_has_figures(a->row[i]);
    }
    for (uint32_t i = 0; i < a->n_rows; i++) {
        struct ha_audit_row *row = a->row[i];

        row->tier = !ha_row_has_figures(row)                        ? HA_TIER_UNJUDGED
                    : !a->has_entry || row->reach == HA_REACH_USERS ? HA_TIER_USERS
                    : row->serves_users                             ? HA_TIER_NEEDED
                    : row->reach == HA_REACH_SERVICES               ? HA_TIER_USED
                                                                    : HA_TIER_OTHER;
        a->ranked[i] = row;
        a->n_leading += row->tier < HA_TIER_OTHER;
        (void)felt_s(row, search);
    }
    qsort(a->ranked, a->n_rows, sizeof(void *), felt_first);
    for (uint32_t i = 0; i < a->n_rows; i++) {
        a->ranked[i]->rank = i + 1;
    }
}

/* Outages of single pods overlap, so the rest is never taken for nothing. */
double ha_row_own_s(const struct ha_audit_row *row)
{
    const double all_s = row->shape->cell.changeable_s.value;
    double needs_s = 0;

    for (uint32_t i = 0; i < row->n_needs; i++) {
        if (ha_row_has_figures(row->need[i])) {
            needs_s = fmax(needs_s, row->need[i]->shape->cell.changeable_s.value);
        }
    }
    return fmax(all_s - needs_s, all_s / row->n_workloads);
}

/* A workload that is tied to one zone stops with that zone on every placement. */
bool ha_row_is_skewed(const struct ha_audit_row *row, uint32_t n_zones)
{
    const struct ha_today *t = &row->input.pods;

    if (t->is_down || !ha_row_has_figures(row) || row->shape->node_frac.value > USUAL) {
        return t->is_down;
    }
    return t->nodes.n > 0 ||
           (t->zones.n > 0 && n_zones * row->shape->zone_frac.value < USUAL);
}
