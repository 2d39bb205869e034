/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Virtual addresses, witnesses, spot waves, consolidation and what a running cluster
 * has: plain simulation and importance sampling agree within 4 standard errors.
 * Each design has only the failure modes that its behaviour needs. Seeds are fixed.
 */
#include <criterion/criterion.h>
#include <math.h>

#include "sim/study.h"
#include "tests/support/sample_designs.h"

#define KUBEADM  "configs/designs/kubeadm-3-nodes-1-zone.yaml"
#define EMBEDDED "configs/designs/embedded-etcd.yaml"
#define SINGLE   "configs/designs/single-replica.yaml"
#define HOST     "configs/hosts/three-zones.yaml"
#define RUNNING  "tests/data/running/"
#define Z_95     1.96

struct setting {
    const char *file, *host;
    const char *set[4];
    uint64_t on; /* failure modes */
    uint32_t service;
    double years;
};

/* Downtime in seconds a year, and its standard error. */
struct downtime {
    double value_s, error_s;
};

static struct downtime estimate(const struct setting *s, enum sim_method method)
{
    const struct ha_model_options options = {.causes_off = ~s->on};
    struct sim_study study = sim_study_default();
    struct sim_result result;
    struct test_design t;
    struct sim_err err;

    test_design_load(&t, s->file, s->host, s->set, &options);
    study.method = method;
    study.jobs = 1;
    study.years = method == SIM_METHOD_CRUDE ? s->years : 0;
    study.precision = 0.15;
    study.focus = s->service;
    cr_assert_eq(sim_study_run(&t.model, &study, &result, &err), 0, "%s", err.message);
    const struct sim_estimate u = result.service[s->service].unavailability;

    sim_result_release(&result);
    test_design_release(&t);
    return (struct downtime){u.value * SIM_YEAR_S,
                             (u.high - u.low) / (2 * Z_95) * SIM_YEAR_S};
}

/* Returns the downtime by plain simulation. */
static double expect_agreement(const struct setting *s)
{
    const struct downtime plain = estimate(s, SIM_METHOD_CRUDE);
    const struct downtime biased = estimate(s, SIM_METHOD_BIASED);

    cr_expect_lt(plain.error_s, 0.15 * plain.value_s,
                 "an interval that says something: %.1f s +- %.1f s", plain.value_s,
                 plain.error_s);
    cr_expect_float_eq(plain.value_s, biased.value_s,
                       4 * hypot(plain.error_s, biased.error_s),
                       "plain %.1f s, biased %.1f s", plain.value_s, biased.value_s);
    return plain.value_s;
}

/* The holder crashes twice a year, and each move takes 50 s on average. A third of the
 * other crashes cost an election. */
Test(machine_methods, a_virtual_address)
{
    const struct setting s = {
        .file = KUBEADM,
        .set = {"distribution=talos,catalog.node.host_fail.rate=2/y",
                "catalog.node.host_fail.recover=10m"},
        .on = HA_FM_BIT(HOST_FAIL),
        .years = 300};

    cr_expect_float_eq(expect_agreement(&s), 2 * 50.0, 20.0);
}

/* Elections of 6 s can cost the controller-manager its lease. */
Test(machine_methods, a_witness_and_slow_elections)
{
    (void)expect_agreement(&(struct setting){
        .file = KUBEADM,
        .set = {"distribution=rke2,nodes=2,zones={a,b},witness=c",
                "catalog.node.host_fail.rate=3/y,catalog.node.host_fail.recover=2m"},
        .on = HA_FM_BIT(HOST_FAIL),
        .years = 800});
}

Test(machine_methods, a_lease_in_short_outages)
{
    (void)expect_agreement(&(struct setting){
        .file = EMBEDDED,
        .host = HOST,
        .set = {"catalog.hostcp.outage.rate=2/y,catalog.hostcp.outage.duration=40s"},
        .on = HA_FM_BIT(HOSTCP_OUTAGE),
        .service = HA_SERVICE_CONTROL_LOOP,
        .years = 500});
}

Test(machine_methods, spot_waves)
{
    struct setting s = {
        .file = EMBEDDED,
        .host = HOST,
        .set = {"host.nodePools[0].spot=true,catalog.node.spot_evict.rate=3/y"},
        .on = HA_FM_BIT(SPOT_EVICTION) | HA_FM_BIT(SPOT_WAVE),
        .years = 500};
    const double with_waves_s = expect_agreement(&s);

    s.set[1] = "catalog.node.spot_wave.share=0";
    cr_expect_lt(estimate(&s, SIM_METHOD_CRUDE).value_s, with_waves_s / 10);
}

/* Each drain of its node stops a single replica, and 240 a year come on top of 8. */
Test(machine_methods, consolidation)
{
    struct setting s = {.file = SINGLE,
                        .host = HOST,
                        .set = {"host.nodePools[0].consolidation=true"},
                        .on = HA_FM_BIT(NODE_DRAIN) | HA_FM_BIT(POD_CRASH),
                        .years = 10};
    const double consolidated_s = expect_agreement(&s);

    s.set[1] = "host.nodePools[0].consolidation=false";
    cr_expect_gt(consolidated_s, 10 * estimate(&s, SIM_METHOD_CRUDE).value_s);
}

/* ---- a cluster that already runs ---- */

#define CRASHES(RATE, TIME)                                                            \
    "catalog.node.host_fail.rate=" RATE ",catalog.node.host_fail.recover=" TIME

/* Pods that did not preempt would wait for the node, 2 h each time. */
Test(machine_methods, two_pods_preempt)
{
    const struct setting s = {
        .file = RUNNING "second-preemption.yaml",
        .set = {CRASHES("2/y", "2h"),
                "workloads.web.needs=2,services.web.dependsOn=null"},
        .on = HA_FM_BIT(HOST_FAIL),
        .years = 150};

    cr_expect_lt(expect_agreement(&s), 2 * 2 * 400.0);
}

/* Two of three members have their disks on one node: its crash is an outage. */
Test(machine_methods, bound_volumes)
{
    const struct setting s = {.file = RUNNING "kv.yaml",
                              .host = RUNNING "kv-volumes.yaml",
                              .set = {CRASHES("1/y", "10m")},
                              .on = HA_FM_BIT(HOST_FAIL),
                              .years = 400};

    cr_expect_gt(expect_agreement(&s), 500.0);
}

/* The next node often dies before the last one is back. Each loss costs 6 minutes. */
Test(machine_methods, replacements_after_several_losses)
{
    const struct setting s = {
        .file = RUNNING "one-pod.yaml",
        .set =
            {"host.zones={a},host.nodePools[0].count=4,catalog.oncall.ack=off",
             "catalog.node.host_fail.rate=8/y,catalog.node.host_fail.recover.value=12h",
             "catalog.node.host_fail.recover.distribution=fixed"},
        .on = HA_FM_BIT(HOST_FAIL),
        .years = 300};

    cr_expect_float_eq(expect_agreement(&s), 8 * 360.0, 400.0);
}

#define TOLERATION "Deployment/web.spec.template.spec.tolerations[0]."

Test(machine_methods, an_eviction_after_the_node_is_deleted)
{
    (void)expect_agreement(&(struct setting){
        .file = RUNNING "one-pod.yaml",
        .set = {"host.cloudController=true,catalog.node.provision=10m,catalog.node.hw_"
                "perm.rate=6/y",
                TOLERATION "key=node.kubernetes.io/unreachable," TOLERATION
                           "operator=Exists",
                "catalog.node.hw_perm.repair=10m," TOLERATION
                "effect=NoExecute," TOLERATION "tolerationSeconds=20"},
        .on = HA_FM_BIT(HARDWARE_LOSS),
        .years = 200});
}

Test(machine_methods, a_budget_beside_a_vcluster)
{
    (void)expect_agreement(
        &(struct setting){.file = RUNNING "deployed.yaml",
                          .host = RUNNING "etcd-budget.yaml",
                          .set = {CRASHES("20/y", "1d")},
                          .on = HA_FM_BIT(HOST_FAIL) | HA_FM_BIT(NODE_DRAIN),
                          .years = 40});
}

/* Zone a has the quorum, and the address never leaves its node. */
Test(machine_methods, uneven_zones_and_a_fixed_address)
{
    (void)expect_agreement(&(struct setting){
        .file = KUBEADM,
        .set =
            {"zones=null,nodes=5,zones.a=3,zones.b=1,zones.c=1",
             "loadBalancer.failover=none,loadBalancer.node=b1",
             CRASHES(
                 "1/y",
                 "10m") ",catalog.zone.major.rate=1/y,catalog.zone.major.duration=10m"},
        .on = HA_FM_BIT(HOST_FAIL) | HA_FM_BIT(ZONE_MAJOR),
        .years = 600});
}
