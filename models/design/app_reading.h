/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What was found in the manifests of an application, beyond the lists of the design. */
#ifndef HA_APP_READING_H
#define HA_APP_READING_H

#include "models/design/links.h"
#include "models/design/workload.h"

/* Ends the name of the gate over the workloads of a Service that has dependencies. */
#define HA_INNER_GATE " (pods)"

/* A service that another one names, or that the overlay gives it. */
struct ha_dependency {
    const char *service, *need;
    const char *evidence; /* "variable DB_HOST", never a value; NULL: the overlay */
    struct ha_origin place;
    const char *why_not; /* NULL if it counts */
    const struct ha_dependency *next;
};

struct ha_app_reading {
    const struct ha_app_objects *input; /* all of it, by ha_app_index_input; or NULL */
    struct ha_app_links links;          /* of all services */
    const struct ha_dependency *dependency; /* the first of all services; or NULL */
    /* "web seems to need the Cluster db, which is not simulated"; or NULL */
    const char *unread;
    /* A sentence for the first lines, if the judged service is a guess or a store is
     * left out; or NULL */
    const char *choice;
    uint32_t n_workloads; /* of the input; the design may hold fewer */
    /* True if all manifests were asked for, but one design cannot hold them. A copy of
     * the design is then no copy of the application. */
    bool is_partial;
    /* A left-out workload whose pods cannot count as a sum; or NULL. */
    const struct ha_workload *uncounted;
    /* Those that are only load, and count in the cost. None of a larger input than a
     * design can hold. */
    uint32_t n_others;
    const struct ha_workload *other[HA_MOST_WORKLOADS];
    /* The services that formats for programs list, the judged one first. The design
     * lacks those whose workloads are only load. */
    uint32_t n_listed;
    const char *listed[HA_MOST_SERVICES];
};

#endif
