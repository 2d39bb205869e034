/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What the files say apart from their trees. The facts are gathered while the trees are
 * merged, and the steps that build a design only read them.
 */
#ifndef HA_FACTS_H
#define HA_FACTS_H

#include "models/design/design.h"

/* The Helm release of a vCluster, as the objects of the input describe it. */
struct ha_release_facts {
    const char *name;        /* or NULL */
    const char *space;       /* the namespace of the release, or NULL */
    const char *object_name; /* of the object that holds the values, or NULL */
    /* The chart's version as an object writes it ("0.24.1", "^0.22", "HEAD",
     * "vcluster-0.24.1"), or NULL. */
    const struct ha_yaml *chart_version;
    bool has_wrapper;    /* an object of Argo CD, Flux or the like installs the chart */
    bool is_rendered;    /* the values come from the Secret that the chart renders */
    bool has_old_layout; /* a file has values from before 0.20 */
    const struct ha_yaml *skipped; /* the first object that installs another chart */
    const char *why_skipped;       /* "the Application db installs the chart redis" */
};

/* What an installer's file says, and no kind: Host or ControlPlane has a key for. */
struct ha_installer_facts {
    bool is_present;
    struct ha_yaml *machines; /* list: `known` of struct ha_machine_wish; or NULL */
    struct ha_yaml *etcd_machines; /* map: the zone of each that is no API server */
    struct ha_yaml *labels;        /* map: the labels of each machine; or NULL */
    struct ha_yaml *owners;        /* map: the machine of each address (addresses.h) */
    bool doubts_address;          /* the files do not show if the API's address moves */
    bool uses_dns;                /* DNS lists the addresses of all API servers */
    const char *unread_variables; /* an inventory's file that may show it; or NULL */
    const char *why_one_server;   /* no server can join the running one; or NULL */
    bool controllers_run_pods;    /* each controller of a k0sctl.yaml has a kubelet */
    /* Does etcd share machines with the API servers? Then the smaller of the two groups
     * has `n_unshared` machines to itself. */
    bool shares_machines;
    uint32_t n_unshared;
    /* If the API servers were made from a resource, the paths that change it. */
    const char *api_root, *api_scheduling;
    const struct ha_yaml *store_endpoints; /* list, of Kamaji's DataStore; or NULL */
};

/* What the manifests are. Each object may be NULL. */
struct ha_subject_facts {
    bool has_application;                   /* they are read as an application */
    const struct ha_yaml *api, *etcd, *dns; /* the workloads of a control plane */
    uint32_t api_traits;         /* enum ha_product_flag, of the programs in `api` */
    const struct ha_yaml *store; /* the Service of its external store */
};

struct ha_facts {
    const char *name;        /* that a design gives itself, or NULL */
    const char *values_file; /* the first file with values, or NULL */
    const char *host_file;   /* the first file about the host, or NULL */
    bool has_host; /* a kind: Host was read, and not only a cluster's objects */
    const struct ha_live_pods *live; /* all running Pods, indexed; or NULL */
    struct ha_release_facts release;
    struct ha_installer_facts installer;
    struct ha_subject_facts subject;
    struct ha_notes notes;     /* on how the files were read */
    struct ha_account account; /* of wrappers and installers */
};

#endif
