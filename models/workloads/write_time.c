/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The leader saves a write while it sends it to its followers. The write is committed
 * when a majority has saved it:
 *
 *     max(fsync of the leader, (q - 1)-th smallest of round trip + fsync of a follower)
 *
 * Round trips and fsyncs are lognormal, as in elections. The quantiles come from a
 * fixed random stream, so they are equal on every machine.
 *
 * Static pods are where the design puts them. Other members count as spread evenly over
 * the zones that have nodes.
 *
 * Leaves out: the way from the client to the leader, the API server, and all queues.
 * Throughput is not simulated: the leader sends each write to every follower, so more
 * members allow fewer writes a second.
 *
 * Sources: etcd v3.4.23 etcdserver/raft.go; Documentation/op-guide/performance.md.
 */
#include "models/workloads/write_time.h"

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_statistics_double.h>
#include <math.h>
#include <string.h>

#include "models/design/round_trips.h"
#include "models/design/sites.h"
#include "models/workloads/quorum.h"

#define N_WRITES 4001
#define SEED     0x7772697465U

struct members {
    struct ha_etcd_timing timing;
    uint32_t n;
    uint32_t zone[HA_ELECTION_MAX_MEMBERS];
    double rtt_s[HA_ELECTION_MAX_MEMBERS][HA_ELECTION_MAX_MEMBERS];
};

/* The next zone with a node, going round. */
static uint32_t next_zone(const struct ha_host *host, uint32_t zone)
{
    for (uint32_t step = 1; step < host->n_zones; step++) {
        const uint32_t next = (zone + step) % host->n_zones;

        if (ha_nodes_in_zone(host, host->zone[next].name) > 0) {
            return next;
        }
    }
    return zone;
}

static void place_members(const struct ha_design *design, const struct ha_workload *w,
                          struct members *m)
{
    const struct ha_host *host = &design->host;

    m->n = w->replicas;
    for (uint32_t i = 0; i < m->n; i++) {
        const struct ha_host_node *own =
            w->node != NULL ? ha_node_named(host, w->node[i]) : NULL;

        m->zone[i] = own != NULL ? own->zone
                     : i > 0     ? next_zone(host, m->zone[i - 1])
                                 : host->node[0].zone;
        for (uint32_t k = 0; k < i; k++) {
            m->rtt_s[i][k] = ha_round_trip_s(design, m->zone[i], m->zone[k]);
            m->rtt_s[k][i] = m->rtt_s[i][k];
        }
    }
}

static double draw(double median_s, double sigma, const struct ha_uniforms *u)
{
    return median_s * exp(sigma * gsl_cdf_ugaussian_Pinv(ha_uniform(u)));
}

static double sample_write(const struct members *m, uint32_t leader,
                           const struct ha_uniforms *u)
{
    const struct ha_delay *fsync = &m->timing.fsync;
    const double own_s = draw(fsync->median_s, fsync->sigma, u);
    double answer_s[HA_ELECTION_MAX_MEMBERS];
    uint32_t n = 0;

    for (uint32_t i = 0; i < m->n; i++) {
        if (i != leader) {
            answer_s[n] = draw(m->rtt_s[leader][i], m->timing.network.sigma, u);
            answer_s[n++] += draw(fsync->median_s, fsync->sigma, u);
        }
    }
    return n == 0 ? own_s
                  : fmax(own_s,
                         gsl_stats_select(answer_s, 1, n, ha_etcd_quorum(m->n) - 2));
}

/* Fills time_s[N_WRITES]. The n_leaders members from `first` on lead in turn. Returns
 * the median. */
static double sample_writes(const struct members *m, uint32_t first, uint32_t n_leaders,
                            double *time_s)
{
    uint64_t state = SEED;
    const struct ha_uniforms u = ha_uniforms_splitmix(&state);

    for (uint32_t i = 0; i < N_WRITES; i++) {
        time_s[i] = sample_write(m, first + i % n_leaders, &u);
    }
    return gsl_stats_select(time_s, 1, N_WRITES, N_WRITES / 2);
}

static bool is_first_in_zone(const struct members *m, uint32_t member)
{
    uint32_t i = 0;

    while (m->zone[i] != m->zone[member]) {
        i++;
    }
    return i == member;
}

static const struct ha_program *store_of(const struct ha_design *design)
{
    for (uint32_t i = 0; i < design->n_programs; i++) {
        if (strcmp(design->program[i].behaviour, "quorum") == 0 &&
            strcmp(design->program[i].name, HA_PROGRAM_STORE) == 0) {
            return &design->program[i];
        }
    }
    return NULL;
}

struct ha_write_time ha_write_time_of(const struct ha_design *design,
                                      const struct ha_program *program)
{
    struct ha_write_time out = {.fastest_s = HUGE_VAL};
    struct members m = {0};
    double time_s[N_WRITES];

    program = program != NULL ? program : store_of(design);
    if (program == NULL || program->workload->replicas == 0 ||
        program->workload->replicas > HA_ELECTION_MAX_MEMBERS) {
        return (struct ha_write_time){.is_known = false};
    }
    m.timing = ha_raft_timing(design, program);
    place_members(design, program->workload, &m);
    out.is_known = true;
    out.n_members = m.n;
    out.heartbeat_s = m.timing.heartbeat_s;
    out.typical_s = sample_writes(&m, 0, m.n, time_s);
    out.p99_s = gsl_stats_select(time_s, 1, N_WRITES, N_WRITES * 99 / 100);
    for (uint32_t i = 0; i < m.n; i++) {
        if (is_first_in_zone(&m, i)) {
            const double median_s = sample_writes(&m, i, 1, time_s);

            out.fastest_s = fmin(out.fastest_s, median_s);
            out.slowest_s = fmax(out.slowest_s, median_s);
        }
        for (uint32_t k = 0; k < i; k++) {
            out.longest_rtt_s = fmax(out.longest_rtt_s, m.rtt_s[i][k]);
        }
    }
    return out;
}
