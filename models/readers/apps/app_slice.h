/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A cluster is read once, and then cut into one slice for each service: the few objects
 * that its design needs. A request with a slice reads those in place of its files, so
 * the cost of a design does not grow with the cluster.
 */
#ifndef HA_APP_SLICE_H
#define HA_APP_SLICE_H

#include "models/design/app_reading.h"
#include "models/design/host.h"
#include "models/text/name_index.h"

/* The requests of all workloads outside a slice that may use the same nodes. */
struct ha_slice_load {
    const struct ha_yaml *spec; /* of one of their pods */
    double amount[HA_HOST_RESOURCES];
    bool stays; /* of DaemonSets */
};

struct ha_survey;
struct ha_priorities; /* models/readers/priorities.h */

struct ha_slice {
    struct ha_docs docs;
    bool is_application;            /* even if a workload runs an API server */
    const struct ha_survey *survey; /* gives the names; or NULL */
    uint32_t n_workloads; /* that were chosen; a custom resource may bring more */
    bool pods_are_load;   /* the usage of the nodes includes the pods of these */
    uint32_t n_loads;
    const struct ha_slice_load *load;
    /* Not NULL: the documents are the whole cluster. This is filled, and the design
     * gets only its host. */
    struct ha_survey *to_fill;
};

enum ha_reach { HA_REACH_NONE, HA_REACH_SERVICES, HA_REACH_USERS };

/* A service of the cluster. The Services of one workload are one, unless the overlay
 * gives them other needs. That which is used most stands for them. */
struct ha_surveyed {
    const char *name;               /* for --service: unique in the cluster */
    const struct ha_yaml *object;   /* its Service, or else its workload */
    const struct ha_yaml *workload; /* the first one that serves it */
    const struct ha_yaml *unread;   /* a custom resource that it needs; or NULL */
    const char *title; /* the name of its workload; with several, that of its Service */
    enum ha_reach reach;
    uint32_t n_aliases, n_parts;
    const char **alias; /* the names of its Services */
    const char **part;  /* those of its workloads, as a design has them */
    uint32_t n_needs;
    uint32_t *need; /* indexes of the services that it needs directly */
    uint32_t at;    /* private */
};

struct ha_survey {
    uint32_t n_workloads, n_services;
    struct ha_surveyed *service;
    uint32_t n_unread;
    const struct ha_yaml **unread; /* custom resources whose pods the input lacks */
    const struct ha_priorities *priorities; /* of the whole cluster */
    const struct ha_yaml *tenants;          /* as ha_host_tenants lists them */
    uint32_t n_empty;
    const struct ha_yaml **empty; /* Services that users reach, and that have no pods */
    struct ha_app_links links;
    const struct ha_app_objects *input; /* set by whoever has read the files */
    struct ha_slicer *slicer;           /* private */
};

struct ha_app_request;

/* Lists the services of the objects, in the arena of the design. Errors: as
 * ha_application_read, but only those that stop the listing. */
int ha_survey_read(struct ha_survey *survey, struct ha_design *design,
                   const struct ha_app_request *request, struct sim_err *err);

struct ha_app;

/* The last step of ha_survey_read: fills the lists. Returns for each service of the
 * application its index in the survey. */
const uint32_t *ha_survey_list(struct ha_survey *survey, struct ha_app *app);

/* The service of the only row with this NAME or NAMESPACE/NAME; or NULL. The services
 * must be ranked. */
struct ha_app_service *ha_survey_find(const struct ha_app *app, const char *title);

/* Returns the slice of a service, in the arena of the design. Its documents begin with
 * the items of `host`. Without neighbours, it has only the workloads that it needs. */
struct ha_slice *ha_survey_slice(struct ha_survey *survey, uint32_t service,
                                 const struct ha_yaml *host, bool has_neighbours);

/* As ha_survey_slice, under the cautious reading of the service's doubts. */
struct ha_slice *ha_survey_cautious_slice(struct ha_survey *survey, uint32_t service,
                                          const struct ha_yaml *host);

/* As ha_survey_slice, but the neighbours that only a soft placement rule ties to the
 * service count as load. */
struct ha_slice *ha_survey_firm_slice(struct ha_survey *survey, uint32_t service,
                                      const struct ha_yaml *host);

/* As ha_survey_slice, with all workloads of the cluster. Returns NULL if they are too
 * many for a design. */
struct ha_slice *ha_survey_whole_slice(struct ha_survey *survey, uint32_t service,
                                       const struct ha_yaml *host);

/* What a service may need beyond its slice (app_accounts.h). */
struct ha_surveyed_doubts {
    uint32_t n, n_suspects;
    struct ha_guess *doubt;
    uint32_t *suspect;  /* indexes of services */
    const char *unseen; /* a warning that is no doubt; or NULL */
};

struct ha_surveyed_doubts ha_survey_doubts(struct ha_survey *survey, uint32_t service);

/* The name of the way in that a service has in the whole cluster, or "". Returns NULL
 * if `slice` is no part of a survey. */
const char *ha_slice_way_in(const struct ha_slice *slice, const char *service);

/* The name that a workload, or with `is_service` the service of an object, has in the
 * whole cluster. Returns `name` if `slice` is NULL. */
const char *ha_slice_name(const struct ha_slice *slice, const struct ha_yaml *object,
                          bool is_service, const char *name);

#endif
