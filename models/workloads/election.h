/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * How long an etcd cluster has no leader.
 *
 * A sampler simulates one election message by message, by the rules of the raft
 * library. While a plan is compiled, many samples are tabulated as a distribution, so
 * that during the simulation one timer stands for a whole election.
 */
#ifndef HA_ELECTION_H
#define HA_ELECTION_H

#include <stdbool.h>
#include <stdint.h>

#include "models/infra/uniforms.h"
#include "sim/arena.h"
#include "sim/dist.h"

#define HA_ELECTION_MAX_MEMBERS 63
/* Beyond this many members, tables are coarser, so that they take tenths of a
 * second. */
#define HA_ELECTION_MANY 9

/* A lognormal delay: median in seconds and standard deviation of the logarithm. */
struct ha_delay {
    double median_s;
    double sigma;
};

struct ha_etcd_timing {
    double heartbeat_s;      /* --heartbeat-interval, one tick; default 0.1 */
    double election_s;       /* --election-timeout; default 1.0 */
    bool prevote;            /* --pre-vote; default on since etcd 3.5 */
    struct ha_delay fsync;   /* one WAL save */
    struct ha_delay network; /* one message, one way */
    double boot_min_s;       /* process start until it takes part in votes, */
    double boot_max_s;       /* uniform; WAL replay comes on top (store) */
};

/* etcd's defaults on a local disk and network: 100 ms, 1000 ms, pre-vote on, fsync
 * 0.7 ms, one-way 0.1 ms, boot 15-30 ms (measured with etcd 3.4.23, see
 * tests/data/timing/README.md). */
struct ha_etcd_timing ha_etcd_timing_default(void);

/* The members that take part. Survivors followed a leader until it died at time 0.
 * Waiting members have had no leader for a long time. Newcomers start at time 0. The
 * other members stay down.
 *
 * With a deposed leader, the waiting members come back to a healthy cluster at time 0,
 * without the latest entries. Their higher term makes the leader step down. */
struct ha_election_case {
    uint32_t members;   /* voting members of the cluster, 1..HA_ELECTION_MAX_MEMBERS */
    uint32_t survivors; /* followers that lost their leader at time 0 */
    uint32_t waiting;   /* members whose campaigns have failed so far */
    uint32_t newcomers; /* processes started at time 0 */
    uint32_t deposed;   /* 1: the leader steps down at time 0, and takes part */
};

struct ha_election_outcome {
    double first_campaign_s; /* first timeout of a member at or after time 0 */
    double leader_s;         /* a member has a majority of the votes */
    double write_s;          /* its first entry is committed: reads and writes work */
    uint32_t campaigns;      /* timeouts until then, from time 0 */
    uint32_t ignored;        /* vote requests dropped by voters still in their lease */
};

/* Simulates one election. The participants must be a majority of the members. */
void ha_election_sample(const struct ha_etcd_timing *timing,
                        const struct ha_election_case *who,
                        const struct ha_uniforms *uniforms,
                        struct ha_election_outcome *out);

/* The distribution of write_s in seconds. It is tabulated from a fixed random stream,
 * so it is equal on every machine. Only for use while a plan is compiled. */
struct sim_dist ha_election_dist(struct sim_arena *arena,
                                 const struct ha_etcd_timing *timing,
                                 const struct ha_election_case *who);

/* Time until a leader without a majority steps down: U(E, 2E) ticks. */
struct sim_dist ha_election_step_down_dist(const struct ha_etcd_timing *timing);

/* Ticks of an election timeout: E = election / heartbeat, rounded down. */
uint32_t ha_etcd_election_ticks(const struct ha_etcd_timing *timing);

/* Members needed to elect and to commit: N/2 + 1. */
uint32_t ha_etcd_quorum(uint32_t members);

#endif
