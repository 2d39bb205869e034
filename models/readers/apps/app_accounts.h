/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The accounts of an application: what its workloads refer to, and which of them
 * nothing is seen to use. A doubt arises where the two meet.
 *
 *   app_references.c   addresses, Secrets and ConfigMaps that the input lacks
 *   app_way_in.c       the ingress controller or gateway, and the cluster's DNS
 *   app_site.c         the other services that the users of a route need
 *   app_suspects.c     the workloads that another one may need
 *   app_doubts.c       the doubts of the judged service
 */
#ifndef HA_APP_ACCOUNTS_H
#define HA_APP_ACCOUNTS_H

#include "models/readers/apps/app_hosts.h"
#include "models/readers/apps/app_links.h"
#include "models/readers/apps/app_parts.h"
#include "models/readers/apps/app_texts.h"

#define HA_RELEASE_LABEL "app.kubernetes.io/instance"

enum ha_gap_kind {
    HA_GAP_PODS,    /* the address of a Service without a workload */
    HA_GAP_ADDRESS, /* an address that no Service has */
    HA_GAP_HOLDER   /* a Secret or ConfigMap that is absent or encrypted */
};

/* A reference of a workload that leads to nothing. */
struct ha_app_gap {
    enum ha_gap_kind kind;
    const char *space;
    const char
        *name; /* the host, which may be a secret; or the holder, key and variable */
    const char *words; /* "its Secret db is not in the input" */
    /* It is written like an address, or its variable is named like one. */
    bool is_explicit;
    bool is_local;    /* an address without a domain */
    const char *port; /* of an address, or "" */
    /* Of an address that only a Service can have, the setting that holds it; or NULL */
    const char *inner;
    struct ha_app_gap *next;
};

/* Indexes the Services without a workload under "empty NAME" and "empty". */
void ha_app_index_empty_services(struct ha_app *app);
/* Notes an address that the part would need, if a service had it. */
void ha_app_note_address(struct ha_app *app, struct ha_app_part *part,
                         const struct ha_app_text *text, const char *space,
                         struct ha_piece host);
/* Is `name` a whole run of the words of `text`, which dashes and blanks separate? */
bool ha_app_has_words(const char *text, const char *name);
/* The Helm release of the pods of a workload, or of those that a Service selects. */
const char *ha_app_release_of(const struct ha_yaml *object);
/* Notes the Secrets and ConfigMaps that the part cannot read, and may have
 * addresses. */
void ha_app_note_holders(struct ha_app *app, struct ha_app_part *part);

/* The names of the ConfigMaps and Secrets that have its settings, ended by NULL. */
const char **ha_app_holders_of(struct ha_app *app, const struct ha_app_part *part);

/* Returns the workload among the design's manifests that serves the Ingress of these
 * vCluster values, if it is the only one and has one pod; else NULL. */
const struct ha_yaml *ha_app_single_proxy(struct ha_design *design,
                                          const struct ha_yaml *ingress);

/* Sets way_in of all services, and adds DNS to the needs of those that use names. */
void ha_app_find_ways_in(struct ha_app *app);
/* A Service without a workload that seems to be the way in of a routed service, or else
 * the cluster's DNS; NULL if there is none. */
const struct ha_yaml *ha_app_empty_way_in(const struct ha_app *app,
                                          const struct ha_app_service *service);
const struct ha_yaml *ha_app_empty_dns(const struct ha_app *app);
/* A Service without pods that a service may need, or that the user may have meant if
 * the judged one `is_by_choice` of the program; NULL if there is none. */
const struct ha_yaml *ha_app_empty_need(const struct ha_app *app,
                                        const struct ha_app_service *service,
                                        bool is_by_choice);
/* The way in, if the gate of the service has it; else NULL. */
struct ha_app_service *ha_app_way_in(const struct ha_app *app,
                                     const struct ha_app_service *service);
/* Does a route lead to the service? */
bool ha_app_is_routed(const struct ha_app_service *service);
/* Does that route lead through pods, and not through a cloud's load balancer alone? */
bool ha_app_may_have_way_in(const struct ha_app *app,
                            const struct ha_app_service *service);
/* Could `way` carry the requests of a routed service for which no way in was found? */
bool ha_app_may_carry(const struct ha_app *app, const struct ha_app_service *service,
                      const struct ha_app_service *way);
/* Is it a tool, a console or optional, and so not what users reach? */
bool ha_app_is_side(const struct ha_app_service *service);
typedef void ha_site_visitor(void *context, struct ha_app_service *needed,
                             const char *why);
/* Visits what the route of a service asks about each request, and with `has_siblings`
 * all backends of its host. A service may be visited twice, also the given one. */
void ha_app_each_on_site(struct ha_app *app, const struct ha_app_service *service,
                         bool has_siblings, ha_site_visitor *visit, void *context);
/* Does the service find another one by its name? */
bool ha_app_uses_names(const struct ha_app_service *service);
/* Gives the service a longer copy of its needs, unless that would close a circle. */
void ha_app_add_need(struct ha_app *app, struct ha_app_service *service,
                     struct ha_app_service *need);
/* Is the Service a LoadBalancer, or does a route name it? */
bool ha_app_is_exposed(const struct ha_app *app, const struct ha_yaml *service);
/* Does `from` need `to`, directly or not? */
bool ha_app_reaches(struct ha_app *app, struct ha_app_service *from,
                    const struct ha_app_service *to);

/* A service whose list of needs is in doubt. */
struct ha_app_doubt {
    struct ha_guess guess;
    struct ha_app_service *service;
    struct ha_app_service **need; /* under the first reading */
    uint32_t n_needs;
};

struct ha_app_doubts {
    bool is_by_choice; /* given: the user has not named the judged service */
    uint32_t n, n_suspects;
    struct ha_app_doubt doubt[HA_MOST_WORKLOADS];
    struct ha_app_service *suspect[HA_MOST_WORKLOADS + 1];
    uint32_t n_cut; /* suspects that name their client, with the needs that they had */
    struct ha_app_doubt cut[HA_MOST_WORKLOADS + 1];
    const char *unused; /* a sentence on a store that is no suspect; or NULL */
    const char *unseen; /* one on a Secret or ConfigMap that was not read; or NULL */
};

/* The guess about an unknown StatefulSet; it has no workload if there is none. */
struct ha_guess ha_app_guess_store(struct ha_app *app, const struct ha_app_part *part);
/* Fills the doubts of app->judged, at most 2 * HA_MOST_WORKLOADS + 1, and returns their
 * number. */
uint32_t ha_app_list_doubts(struct ha_app *app, struct ha_guess *guess);
/* Prepares the search for suspects, after the needs and ways in are known. */
void ha_app_list_candidates(struct ha_app *app);
/* Finds the doubts of app->judged. Until ha_app_end_doubts, the services have the needs
 * of the cautious reading. */
void ha_app_begin_doubts(struct ha_app *app, struct ha_app_doubts *found);
void ha_app_end_doubts(const struct ha_app_doubts *found);

#endif
