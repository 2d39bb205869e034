/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The state of Kubernetes: one flat row for each Node object, zone, pod and volume.
 * Rows contain no pointers, and equal situations have equal bytes.
 *
 * Power, links and disks are in the rows of models/infra. The rows here hold what the
 * API server believes and what kubelets and controllers are doing. The two differ on
 * purpose: a node is dead for 48 s before its Node object is NotReady, and a pod can be
 * Running for Kubernetes and useless for its clients.
 *
 * The engine knows which timers are armed, so rows do not repeat it. One exception: a
 * volume's single timer has several possible delays, and ha_volume_row.wait says which
 * one is running.
 */
#ifndef HA_KUBE_ROWS_H
#define HA_KUBE_ROWS_H

#include <assert.h>
#include <stdint.h>

#include "models/infra/infra.h"

enum ha_node_phase {
    HA_NODE_IS_READY,     /* condition Ready True, also while dead and undetected */
    HA_NODE_IS_NOT_READY, /* condition False or Unknown; NoSchedule taint */
    HA_NODE_IS_GONE       /* no Node object (a new machine may be on its way) */
};

enum ha_node_mark {
    HA_MARK_NO_EXECUTE = 1,     /* not-ready / unreachable NoExecute taint */
    HA_MARK_OUT_OF_SERVICE = 2, /* node.kubernetes.io/out-of-service:NoExecute */
    HA_MARK_CORDONED = 4,       /* spec.unschedulable */
    HA_MARK_SILENT = 16,        /* NotReady with status Unknown: no lease renewals */
    HA_MARK_QUEUED = 8          /* to be tainted when the zone's eviction rate allows */
};

enum ha_upkeep {
    HA_UPKEEP_NONE,
    HA_UPKEEP_EVICTING, /* cordoned, pods being evicted */
    HA_UPKEEP_DOWN,     /* empty: rebooting or being replaced */
    HA_UPKEEP_BACK,     /* up again; uncordoned when Ready */
    HA_UPKEEP_REBUILD,  /* auto-repair makes a new machine */
    HA_UPKEEP_WAITING,  /* due for maintenance; its surge machine is on its way */
    HA_UPKEEP_SURGE,    /* spare row: a drain has ordered a machine */
    HA_UPKEEP_SCALE_UP  /* spare row: the autoscaler has ordered a machine */
};

struct ha_node_row {
    uint8_t phase;  /* enum ha_node_phase */
    uint8_t marks;  /* enum ha_node_mark */
    uint8_t upkeep; /* enum ha_upkeep */
    uint8_t pad;
};
static_assert(sizeof(struct ha_node_row) == 4, "no hidden padding");

enum ha_zone_mode { HA_ZONE_NORMAL, HA_ZONE_PARTIAL, HA_ZONE_FULL };

struct ha_zone_row {
    uint8_t has_token; /* the eviction bucket (burst 1) holds its token */
    uint8_t pad[3];
    /* Counts of its nodes that have a row. ha_node_update keeps them. */
    uint32_t n_in_phase[HA_NODE_IS_GONE + 1];
    uint32_t n_queued; /* with HA_MARK_QUEUED */
};

enum ha_pod_stage {
    HA_POD_ABSENT,   /* no pod object */
    HA_POD_PENDING,  /* not on a node */
    HA_POD_BOUND,    /* on a node, waits for its volume */
    HA_POD_STARTING, /* image, init containers, process start */
    HA_POD_RUNNING,  /* the process runs (is_serving says whether it serves) */
    HA_POD_CRASHED,  /* process ended, kubelet waits its back-off */
    HA_POD_DEAD,     /* process lost with the node; waits for the node */
    HA_POD_STOPPED   /* process ended after a deletion; the object remains */
};

enum ha_pod_flag {
    HA_POD_READY = 1,        /* condition Ready in the API */
    HA_POD_ENDPOINT = 2,     /* in the Service's endpoints */
    HA_POD_TERMINATING = 4,  /* has a deletionTimestamp */
    HA_POD_ORPHAN = 8,       /* its Node object is gone */
    HA_POD_OLD = 16,         /* of an outdated revision */
    HA_POD_UNPLACEABLE = 32, /* last scheduling attempt found no node */
    HA_POD_REFUSED = 64,     /* the eviction API answered 429 to the running drain */
    HA_POD_STUCK = 128,      /* terminating, and its kubelet cannot be reached */
    HA_POD_PROBED = 256,     /* the kubelet's probes succeed */
    HA_POD_ASLEEP = 512,     /* CRASHED, and a restart would fail again (kubelet.c) */
    HA_POD_HUNG = 2048,      /* runs, and does not do its task: only people notice */
    HA_POD_NOMINATED = 1024, /* PENDING: lower-priority pods are evicted for it */
    HA_POD_FRESH = 4096,     /* Ready, but not yet for minReadySeconds */
    HA_POD_EARLY = 8192,     /* RUNNING, and its initialDelaySeconds are not over */
    HA_POD_LOOPING = 16384,  /* a probe has killed it while it was starting */
    HA_POD_SPARED = 32768    /* people have relaxed that probe for the next start */
};

struct ha_pod_row {
    uint16_t node;    /* HA_NOWHERE while pending; 0 while absent */
    uint16_t flags;   /* enum ha_pod_flag */
    uint8_t stage;    /* enum ha_pod_stage */
    uint8_t restarts; /* crashes since the last 600 s of running, at most 7 */
    union {
        uint8_t gate;       /* BOUND: volume checks so far, then HA_GATE_MOUNTING */
        uint16_t nominated; /* PENDING and NOMINATED: the node of its victims */
    };
};
static_assert(sizeof(struct ha_pod_row) == 8, "no hidden padding");

#define HA_RESTARTS_MAX  7  /* 10 x 2^(7-2) = 320 s: above the back-off limit, 300 s */
#define HA_GATE_CHECKS   12 /* checks simulated one by one; 9 reach the 122 s limit */
#define HA_GATE_MOUNTING 15

enum ha_volume_stage {
    HA_VOLUME_DETACHED,
    HA_VOLUME_ATTACHING, /* to disk.node */
    HA_VOLUME_ATTACHED,
    HA_VOLUME_DETACHING
};

/* What the volume's timer is waiting for. */
enum ha_volume_wait {
    HA_WAIT_NONE,
    HA_WAIT_REPORT,  /* unmounted; kubelet's next status report */
    HA_WAIT_UNMOUNT, /* node is back: unmount, then the report */
    HA_WAIT_FORCE,   /* node silent: maxWaitForUnmountDuration, 360 s */
    HA_WAIT_EVICTED, /* node out of service: at once */
    HA_WAIT_DETACH,
    HA_WAIT_DETACH_SLOW, /* the machine was deleted while its disk was detaching */
    HA_WAIT_ATTACH
};

struct ha_volume_row {
    uint8_t stage;      /* enum ha_volume_stage */
    uint8_t wait;       /* enum ha_volume_wait */
    uint8_t is_mounted; /* a kubelet holds it mounted on disk.node */
    uint8_t is_left;    /* attached to a node whose Node object was deleted */
    uint8_t pad[4];
};
static_assert(sizeof(struct ha_volume_row) == 8, "no hidden padding");

struct ha_head_row {
    uint32_t revisions; /* bit w: new pods of workload w take its second half of rows */
    uint16_t n_drains;  /* nodes in the batch that is being maintained */
    uint16_t n_extra;   /* machines beyond the counts of their pools */
    uint16_t n_pending; /* pods in stage PENDING */
    uint8_t all_full;   /* every zone fully disrupted: evictions stopped */
    uint8_t rolling;    /* roll-outs under way, bits: see rollouts.c */
    uint8_t lacks_own_api; /* written by the owner: see ha_kube_api_is_up */
    uint8_t pad[3];
};
static_assert(sizeof(struct ha_head_row) == 16, "no hidden padding");

#endif
