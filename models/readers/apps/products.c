/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Recognises the products of products.def, and applies their settings. */
#include "models/readers/apps/products.h"

#include <math.h>
#include <string.h>

#include "models/readers/apps/app_settings.h"

#define N_PRODUCTS (sizeof(products) / sizeof(products[0]))

static const struct ha_product products[] = {
#define HA_PRODUCT(...) {__VA_ARGS__},
#include "models/readers/apps/products.def"
#undef HA_PRODUCT
};

static bool fits(const struct ha_product *row, const char *settings)
{
    return (row->images == NULL || ha_settings_have_image(settings, row->images)) &&
           (row->marks == NULL || ha_settings_have(settings, row->marks)) &&
           (row->more_marks == NULL || ha_settings_have(settings, row->more_marks)) &&
           !ha_settings_have(settings, row->unless);
}

const struct ha_product *ha_product_of(const char *settings, bool is_statefulset)
{
    for (size_t i = 0; i < N_PRODUCTS; i++) {
        if ((is_statefulset || (products[i].flags & HA_PRODUCT_DEPLOYED) != 0) &&
            fits(&products[i], settings)) {
            return &products[i];
        }
    }
    return NULL;
}

const char *ha_product_of_image(const char *settings)
{
    for (size_t i = 0; i < N_PRODUCTS; i++) {
        if (products[i].images != NULL && fits(&products[i], settings)) {
            return products[i].title;
        }
    }
    return NULL;
}

const struct ha_product *ha_product_find(const char *key, struct ha_suggest *near)
{
    ha_suggest_init(near, key);
    for (size_t i = 0; i < N_PRODUCTS; i++) {
        if (strcmp(products[i].key, key) == 0) {
            return &products[i];
        }
        ha_suggest_offer(near, products[i].key);
    }
    return NULL;
}

/* A default time of the row, under the time-out of these settings. */
static double adjusted(const struct ha_product *row, const char *settings,
                       double time_s)
{
    double factor = 1;

    for (size_t i = 0; i < 2 && row->timeout[i].names != NULL; i++) {
        factor *=
            ha_settings_number(settings, row->timeout[i].names, row->timeout[i].usual) /
            row->timeout[i].usual;
    }
    return row->timeout_s > 0 ? fmax(time_s + (factor - 1) * row->timeout_s,
                                     time_s * factor / 4) /* stays positive */
                              : time_s * factor;
}

static struct ha_lease_times lease_of(const char *settings)
{
    /* kubernetes-sigs/controller-runtime pkg/manager/internal.go */
    const struct ha_lease_times usual = {15, 10, 2};
    const struct ha_lease_times given = {
        ha_settings_seconds(settings, "leaseduration=", usual.duration_s),
        ha_settings_seconds(settings, "renewdeadline=", usual.renew_deadline_s),
        ha_settings_seconds(settings, "retryperiod=", usual.retry_period_s)};

    /* client-go refuses other times, so they were not meant for it */
    return given.duration_s > given.renew_deadline_s &&
                   given.renew_deadline_s > 1.2 * given.retry_period_s &&
                   given.duration_s < 1000 * given.retry_period_s
               ? given
               : usual;
}

static struct ha_delay_range range_of(struct ha_seconds s)
{
    return (struct ha_delay_range){s.max > 0, s.min, s.max};
}

void ha_product_describe(const struct ha_product *row, const char *settings,
                         uint32_t replicas, struct ha_program *out)
{
    const double mean_s = row->mean_s[replicas > 3];
    const bool is_timed = row->failover.max > 0;

    out->product = row->title;
    out->source = row->source;
    out->is_guess = (row->flags & HA_PRODUCT_GUESS) != 0;
    out->behaviour = row->behaviour;
    out->probe = row->probe;
    out->start = range_of(row->start);
    out->resume = row->resume.max > 0 ? range_of(row->resume)
                                      : (struct ha_delay_range){true, 0, HA_MOMENT_S};
    out->sees_exit = (row->flags & HA_PRODUCT_SEES_EXIT) != 0;
    out->rejoins_alone = (row->flags & HA_PRODUCT_NO_REJOIN) == 0;
    out->has_own_lock = (row->flags & HA_PRODUCT_NEEDS_API) == 0;
    out->releases = (row->flags & HA_PRODUCT_RELEASES) != 0 ||
                    ((row->flags & HA_PRODUCT_RELEASES_IN_HOOK) != 0 &&
                     ha_settings_have(settings, "prestop="));
    out->voters = (row->flags & HA_PRODUCT_VOTES) != 0 ? replicas / 2 + 1 : 0;
    if (is_timed) {
        out->failover =
            (struct ha_delay_range){true, adjusted(row, settings, row->failover.min),
                                    adjusted(row, settings, row->failover.max)};
        out->failover_mean_s = mean_s > 0 ? adjusted(row, settings, mean_s) : 0;
    } else {
        out->heartbeat_s = ha_settings_number(settings, "heartbeatinterval=", 0) / 1000;
        out->election_s = ha_settings_number(settings, "electiontimeout=", 0) / 1000;
        out->lacks_prevote = ha_settings_have(settings, "prevote=false");
        out->lease = lease_of(settings);
    }
}
