/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What a behaviour provides, and what it may use.
 *
 * Programs are level-triggered: after each change of a pod that a program watches, its
 * `reconcile` runs, in the order of the design's list. A program changes only its own
 * row, its timers, and the rows of its pods. In each function, v->p is the program.
 */
#ifndef HA_BEHAVIOUR_H
#define HA_BEHAVIOUR_H

#include "models/workloads/blame.h"

/* The life of the process in a container. Functions marked * may be NULL. */
struct ha_process {
    /* * Changes start_dist, which is pod.restart, and sets limit_dist. */
    void (*plan)(const struct ha_world_plan *plan, struct ha_program_plan *p,
                 struct ha_builder *b);
    /* The container has started; it has received SIGTERM. */
    void (*started)(struct ha_world *v, uint32_t pod);
    void (*stopping)(struct ha_world *v, uint32_t pod);
    /* * The pod became reachable or unreachable. */
    void (*reach_changed)(struct ha_world *v, uint32_t pod);
    /* * Runs after `reconcile` of the behaviour. */
    void (*reconcile)(struct ha_world *v, struct ha_kube *k);
    /* * Start-up has ended; the phase is UP. */
    void (*came_up)(struct ha_world *v, uint32_t pod);
    /* * The root cause of a kill by the timer APP_LIMIT, and its reason in
     * timelines. */
    uint8_t (*limit_cause)(const struct ha_world *v, uint32_t pod);
    const char *limit_words;
    /* Does the pod answer requests? Pure. */
    bool (*serves)(const struct ha_world *v, uint32_t pod);
    /* * Adds the root causes why the pod does not serve. NULL: those of the pod. */
    void (*blame)(const struct ha_world *v, uint32_t pod, struct ha_shares *s);
    /* is_serving, may_create and is_doomed: the questions of models/kube. */
    struct ha_kube_owner answers;
};

/* What the processes of a program do together. Functions marked * may be NULL. */
struct ha_behaviour {
    const struct ha_process *process; /* of a program that is no guest */
    size_t row_bytes;                 /* of its state, a multiple of 8; zero at first */
    bool
        reads_nodes; /* reconcile also reads nodes on which none of its pods is bound */
    size_t pod_bytes;   /* more state for each pod, after the row */
    uint32_t most_pods; /* 0: no limit */
    bool keeps_data;    /* on the volumes of its pods */

    /* How many pods must run so that it can serve, in placements and in runs. */
    uint32_t (*needed)(const struct ha_program *program);
    /* * Makes its constants, timers and choices. */
    void (*plan)(const struct ha_world_plan *plan, struct ha_program_plan *p,
                 struct ha_builder *b);

    /* * Fills its row when a history begins. All processes are up. */
    void (*start)(struct ha_world *v);
    void (*reconcile)(struct ha_world *v, struct ha_kube *k); /* * */
    /* * One of its timers has fired. A single timer has the first pod as entity. */
    void (*fire)(struct ha_world *v, struct ha_kube *k, uint32_t timer, uint32_t pod);
    /* * A process has received SIGTERM; it has ended; its pod object is gone. */
    void (*stopping)(struct ha_world *v, uint32_t pod);
    void (*stopped)(struct ha_world *v, uint32_t pod, enum ha_stop how);
    void (*removed)(struct ha_world *v, uint32_t pod);

    /* The rest is pure. Does it serve? Then *bad, which is 0 before, may become the
     * share of requests that fail all the same. */
    bool (*is_up)(const struct ha_world *v, double *bad);
    /* Adds the root causes why it does not serve. */
    void (*blame)(const struct ha_world *v, struct ha_shares *s);
    /* * Nothing of its own is under way. */
    bool (*is_calm)(const struct ha_world *v);
    /* * The pod that leads, or HA_NO_POD. Timer 0 is that of the leadership. */
    uint32_t (*leader)(const struct ha_world *v);
    /* * Nobody leads although somebody could. Needed with `leader`. */
    bool (*is_vacant)(const struct ha_world *v);
    /* * One sentence about a timer that has fired, like snprintf. Needed with
     * `fire`. */
    int (*explain)(const struct ha_world *v, uint32_t timer, uint32_t pod, char *text,
                   size_t size);
    /* * Is that sentence only for detailed timelines? */
    bool (*is_detail)(const struct ha_world *v, uint32_t timer);
};

#define HA_BEHAVIOUR(name) extern const struct ha_behaviour ha_behaviour_##name;
#include "models/workloads/behaviours.def"
#undef HA_BEHAVIOUR

/* ---- timers of behaviours (process.c) ---- */

/* Makes timer number `timer` of a program; `name` names its random stream. */
void ha_program_add_timer(struct ha_program_plan *p, struct ha_builder *b,
                          uint32_t timer, enum sim_class cls, const char *name);
/* Makes one for each of its pods. */
void ha_program_add_pod_timers(const struct ha_world_plan *plan,
                               struct ha_program_plan *p, struct ha_builder *b,
                               uint32_t timer, enum sim_class cls, const char *name);

/* The distribution of the failover of a program that has a range for it. */
struct sim_dist ha_program_failover(struct sim_arena *arena,
                                    const struct ha_program *program);

/* The slot of a pod's timer. */
static inline uint32_t ha_pod_timer(const struct ha_world *v, uint32_t timer,
                                    uint32_t pod)
{
    return v->p->slot[timer] + (pod - v->p->first);
}

/* ---- processes (process.c) ---- */

/* A process that needs nothing outside its pod, and the parts that it is made of. */
extern const struct ha_process ha_plain_process;
/* Begins the start-up, which ends after start_dist. */
void ha_process_begin(struct ha_world *v, uint32_t pod);
/* A process that is up answers until it exits; another one gives up. */
void ha_process_leave(struct ha_world *v, uint32_t pod);
/* Up and reachable. */
bool ha_process_answers(const struct ha_world *v, uint32_t pod);
/* The readiness probe of a process that is ready when it is up. */
bool ha_process_is_ready(const struct ha_kube *k, uint32_t pod);

/* A process that starts in this pod now cannot resolve the names that it needs. */
bool ha_process_lacks_names(const struct ha_world *v);
/* Does any pod of the program serve? */
bool ha_process_any_serves(const struct ha_world *v);
/* Adds the root causes why this pod does not serve. */
void ha_process_blame(const struct ha_world *v, uint32_t pod, struct ha_shares *s);
/* The main root cause why the program does not serve; HA_CAUSE_OTHER if unknown. */
uint8_t ha_program_cause(const struct ha_world *v);

/* What models/kube calls for the pods of a workload with this process. */
struct ha_kube_owner ha_process_owner(const struct ha_process *process);
/* The timer APP_UP or APP_LIMIT of a pod has fired. */
void ha_process_fire(struct ha_kube *k, uint32_t purpose, uint32_t pod);

#endif
