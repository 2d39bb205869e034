/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The links between the objects of an application: a route names a Service, a Service a
 * port, a variable a key of a Secret. models/readers/apps/app_links.c follows them.
 *
 * A broken link can take a service down although all its pods are healthy, so no
 * simulation finds it. `lint` reports the links that are broken, and the check on two
 * revisions those that no longer resolve.
 */
#ifndef HA_LINKS_H
#define HA_LINKS_H

#include "models/text/yaml.h"

enum ha_link_kind {
    HA_LINK_ROUTE,    /* route to Service and port */
    HA_LINK_CALL,     /* webhook or APIService to Service and port */
    HA_LINK_MESH,     /* route without a gateway to Service and port */
    HA_LINK_GATEWAY,  /* route to its class, Gateway or listener, and to their pods */
    HA_LINK_PODS,     /* Service to the pods that it selects */
    HA_LINK_PORT,     /* Service to container port */
    HA_LINK_PROBE,    /* probe to container port */
    HA_LINK_ALIAS,    /* Service of type ExternalName to Service */
    HA_LINK_ADDRESS,  /* variable, argument or file to Service and port */
    HA_LINK_HOLDER,   /* variable or volume to ConfigMap or Secret, and key */
    HA_LINK_CLAIM,    /* volume to PersistentVolumeClaim */
    HA_LINK_MOUNT,    /* mount to volume or claim template */
    HA_LINK_SELECTOR, /* selector of a workload to its template */
    HA_LINK_DNS,      /* workload that uses names to the DNS of the cluster */
    HA_LINK_USERS     /* workload to the route or load balancer that leads to it */
};

/* A broken link is always reported. One that is unsure or absent is reported only if
 * the old revision has it resolved. */
enum ha_link_end {
    HA_LINK_FOLLOWED,
    HA_LINK_OUTSIDE, /* it leaves the cluster, or its source can do without it */
    HA_LINK_UNSURE,  /* the input cannot tell, as for a container without `ports` */
    HA_LINK_ABSENT,  /* the input lacks the target; the cluster may still have it */
    HA_LINK_BROKEN   /* the input proves that it fails */
};

struct ha_app_link {
    enum ha_link_kind kind;
    enum ha_link_end end;
    const struct ha_yaml *from, *at; /* the object, and the node that has the link */
    const struct ha_yaml *to;        /* the object that it names; or NULL */
    const struct ha_yaml *workload;  /* whose service it concerns; or NULL */
    int32_t service;     /* index among the reader's services of its target; or -1 */
    const char *space;   /* of the target */
    const char *name;    /* of the target; that of an address may be a secret */
    const char *setting; /* the variable or file that has the link; or "" */
    const char *holder_kind; /* of the link to a ConfigMap or Secret itself; or NULL */
    const char *words; /* what is wrong, as a clause; NULL unless it is reported */
    uint64_t source, target; /* hashes that are equal in all revisions */
    bool is_vague;           /* a word that may be no address of the cluster */
    bool is_fatal;           /* broken, so that the workload serves no request */
};

struct ha_app_links {
    uint32_t n;
    struct ha_app_link *item;
};

#endif
