/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rows of products.def: how a product is recognised, and how it fails over. */
#ifndef HA_PRODUCTS_H
#define HA_PRODUCTS_H

#include "models/design/workload.h"
#include "models/text/suggest.h"

enum ha_product_flag {
    HA_PRODUCT_GUESS = 1,     /* no source gives the range of its failover */
    HA_PRODUCT_DEPLOYED = 2,  /* may be a Deployment; all others are StatefulSets */
    HA_PRODUCT_SEES_EXIT = 4, /* see struct ha_program, also for the next three */
    HA_PRODUCT_NO_REJOIN = 8,
    HA_PRODUCT_NEEDS_API = 16,
    HA_PRODUCT_RELEASES = 32,
    HA_PRODUCT_RELEASES_IN_HOOK = 64, /* releases if it has a preStop hook */
    HA_PRODUCT_VOTES = 128,           /* a takeover needs a majority of the pods */
    HA_PRODUCT_ANY_POD = 256 /* a Service that asks for no role is served by any pod */
};

struct ha_seconds {
    double min, max; /* 0, 0: none */
};

struct ha_product {
    const char *key, *title;
    const char *images;             /* one container has such an image; NULL: any */
    const char *marks, *more_marks; /* its settings have one of each; NULL: any */
    const char *unless;             /* and none of these */
    const char *voter_only; /* marks of pods that vote in another workload's quorum */
    const char *obstacle, *why_not; /* marks of what cannot be simulated, and words */
    const char *behaviour;
    enum ha_member_probe probe;
    uint32_t flags;
    struct ha_seconds failover; /* none: elections of etcd, or a Lease */
    double mean_s[2];           /* with up to 3 members, and with more; 0: the middle */
    struct ha_seconds resume;   /* from the election until the new leader serves */
    struct ha_seconds start;    /* of a process, if people must act; always a guess */
    /* Settings whose product is its time-out, with their defaults. Another time-out
     * shifts the failover. If timeout_s, the default, is 0, it scales it. */
    struct {
        const char *names;
        double usual;
    } timeout[2];
    double timeout_s;
    const char *source;
};

/* The first row that fits these settings (app_settings.h), or NULL. */
const struct ha_product *ha_product_of(const char *settings, bool is_statefulset);

/* The title of a product with a quorum whose image is in these settings, or NULL. */
const char *ha_product_of_image(const char *settings);

/* The row with this key, or NULL. Then `near` has the nearest key. */
const struct ha_product *ha_product_find(const char *key, struct ha_suggest *near);

/* Describes a program of `replicas` pods by its row and its settings. */
void ha_product_describe(const struct ha_product *row, const char *settings,
                         uint32_t replicas, struct ha_program *out);

#endif
