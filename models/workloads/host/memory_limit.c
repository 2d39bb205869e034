/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A memory limit that is too low kills the process again and again. The whole
 * container ends (OOMKilled) and restarts in place, like after any crash.
 *
 * An idle virtual cluster uses 300 to 500 MiB (EOEPCA, vCluster operational
 * considerations); K3s plans with 512 to 896 MB for a server (K3s documentation,
 * resource profiling of 1.19). The peak of an hour is taken as lognormal with a median
 * of 400 MiB, 100 MiB more with an embedded etcd member, and sigma 0.4. The container
 * is killed once in each hour whose peak is above the limit: 4Gi never, 2Gi once in 5
 * years, 1Gi 80 times a year, 512Mi every 4 hours. This is a judgement: medians from
 * 250 to 800 MiB are plausible, and large tenants need several GiB.
 *
 * Fewer than MOST_INCLUDED kills a year are part of pod.crash.rate.
 *
 * A CoreDNS pod uses 54 MB and 1 MB more for each 1,000 pods and Services (CoreDNS,
 * "Scaling CoreDNS in Kubernetes Clusters"), so its peaks differ less: sigma 0.2.
 *
 * Leaves out: kills of all replicas by one expensive request (part of
 * change.outage.rate).
 */
#include "models/workloads/host/memory_limit.h"

#include <math.h>

#include "models/design/pod_resources.h"

#define MEBI          1048576.0
#define HOURS_A_YEAR  8766.0
#define MOST_INCLUDED 0.5

double ha_memory_above(const struct ha_workload *load, int64_t bytes)
{
    if (bytes <= 0 || !(load->memory_mib > 0)) {
        return bytes <= 0; /* a pod whose use is unknown stays below what it states */
    }
    const double ratio = (double)bytes / MEBI / load->memory_mib;

    return erfc(log(ratio) / load->memory_sigma / sqrt(2)) / 2;
}

double ha_oom_kills_per_year(const struct ha_workload *load)
{
    const struct ha_yaml *spec = ha_yaml_get(load->pod_template, "spec");
    const int64_t limit = ha_pod_limit(spec, "memory");
    const double kills = limit > 0 ? HOURS_A_YEAR * ha_memory_above(load, limit) : 0;

    return kills > MOST_INCLUDED ? kills : 0;
}
