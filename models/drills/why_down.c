/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The chain of causes of an outage, read from the state at the moment it begins:
 *
 *     zone outage: etcd-1; planned drain: etcd-0
 *       -> etcd has 1 of 3 members and needs 2
 *       -> API unreachable
 *
 * The first link names the root causes with the pods that they took. The second says
 * which rule of etcd, of a lease or of a Service turned that into an outage. A
 * reliability system has only root causes.
 */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "models/analysis/quantities.h"
#include "models/drills/trace.h"
#include "models/vcluster/blame.h"

static void add(struct ha_chain *chain, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));

static void add(struct ha_chain *chain, const char *fmt, ...)
{
    va_list ap;

    if (chain->n == HA_TRACE_LINKS) {
        return;
    }
    va_start(ap, fmt);
    vsnprintf(chain->link[chain->n].text, sizeof(chain->link[0].text), fmt, ap);
    va_end(ap);
    chain->n++;
}

/* Appends to the newest link. */
static void extend(struct ha_chain *chain, const char *separator, const char *text)
{
    char *link = chain->link[chain->n - 1].text;
    const size_t used = strlen(link);

    snprintf(link + used, sizeof(chain->link[0].text) - used, "%s%s", separator, text);
}

/* ---- root causes ---- */

/* Pods also end without a failure: an operator deletes one, or a probe kills it. */
static const char *cause_word(const struct ha_vc *v, uint8_t cause)
{
    return cause == HA_CAUSE_OTHER ? "restart" : v->plan->cause[cause];
}

#define MOST_NAMES 3 /* of pods with one cause */

/* Pods by the root cause that keeps each of them down. */
struct missing {
    uint32_t n;
    uint32_t pod[64];
    uint8_t cause[64];
};

static void miss(struct missing *m, const struct ha_vc *v, uint32_t pod)
{
    if (m->n < sizeof(m->pod) / sizeof(m->pod[0])) {
        m->pod[m->n] = pod;
        m->cause[m->n++] = ha_blame_pod(v, pod);
    }
}

/* Appends ": etcd-1, etcd-2", the pods with the cause of pod i. */
static void add_names(struct ha_chain *chain, const struct ha_vc *v,
                      const struct missing *m, uint32_t i)
{
    uint32_t n = 0;

    for (uint32_t k = i; k < m->n; k++) {
        if (m->cause[k] == m->cause[i] && n++ < MOST_NAMES) {
            extend(chain, k == i ? ": " : ", ",
                   v->plan->kube.infra.pod_name[m->pod[k]]);
        }
    }
    if (n > MOST_NAMES) {
        extend(chain, ", ", "...");
    }
}

/* "zone outage: etcd-1, etcd-2; planned drain: etcd-0" */
static void add_missing(struct ha_chain *chain, const struct ha_vc *v,
                        const struct missing *m)
{
    uint64_t done = 0;

    for (uint32_t i = 0; i < m->n; i++) {
        if ((done >> m->cause[i] & 1) != 0) {
            continue;
        }
        if (done == 0) {
            add(chain, "%s", cause_word(v, m->cause[i]));
        } else {
            extend(chain, "; ", cause_word(v, m->cause[i]));
        }
        done |= UINT64_C(1) << m->cause[i];
        add_names(chain, v, m, i);
    }
}

/* A failure of the whole region or tenant that takes the service down by itself. */
static bool add_common(struct ha_chain *chain, const struct ha_vc *v, uint32_t effects)
{
    const uint8_t cause = ha_infra_common_cause_among(&v->k->infra, effects);

    if (cause == SIM_NO_CAUSE) {
        return false;
    }
    add(chain, "%s", v->plan->cause[cause]);
    return true;
}

/* ---- what turned them into an outage ---- */

static void explain_store(struct ha_chain *chain, const struct ha_vc *v)
{
    const struct ha_vc_plan *plan = v->plan;
    struct missing missing = {0};

    for (uint32_t i = 0; i < plan->n_members; i++) {
        if (!v->pod[plan->member_first + i].is_member) {
            miss(&missing, v, plan->member_first + i);
        }
    }
    if (missing.n == 0) {
        add(chain, "%s", cause_word(v, ha_blame_store_cause(v)));
    }
    add_missing(chain, v, &missing);
    if (v->common->data_is_lost) {
        add(chain, "the data of the store is lost");
    } else if (v->common->members_up < plan->quorum) {
        add(chain, "etcd has %u of %u members and needs %u", v->common->members_up,
            plan->n_members, plan->quorum);
    } else {
        add(chain, "etcd has lost its leader and elects another");
    }
}

static void explain_api(struct ha_chain *chain, const struct ha_vc *v)
{
    const struct ha_vc_plan *plan = v->plan;
    struct missing missing = {0};
    struct missing unlisted = {0}; /* they work, but are not in the endpoints */

    if (plan->store->is_raft && v->common->store_works == 0) {
        explain_store(chain, v);
        return;
    }
    for (uint32_t i = 0; i < plan->n_cp; i++) {
        const uint32_t pod = plan->cp_first + i;

        const bool exists = v->k->pod[pod].stage != HA_POD_ABSENT;
        const bool serves = exists && ha_replica_serves(v, pod);

        if (serves) {
            miss(&unlisted, v, pod);
        } else if (exists || plan->n_cp == plan->replicas) {
            miss(&missing, v, pod);
        }
    }
    add_missing(chain, v, missing.n > 0 ? &missing : &unlisted);
    if (unlisted.n > 0) {
        add(chain, "no replica that works is in the Service's endpoints");
    } else {
        add(chain, "no control-plane pod answers");
    }
}

static void explain_loop(struct ha_chain *chain, const struct ha_vc *v)
{
    const uint8_t host = ha_infra_host_api_cause(&v->k->infra);

    if (!ha_infra_host_api_is_up(&v->k->infra) && host != SIM_NO_CAUSE) {
        add(chain, "%s", v->plan->cause[host]);
        add(chain, "the syncer cannot reach the host API");
    } else if ((v->common->down & (1u << HA_SERVICE_API_READ)) != 0 ||
               !v->plan->has_lease) {
        explain_api(chain, v);
    } else {
        add(chain, "%s", cause_word(v, ha_blame_noted(v->note->holder_cause)));
        add(chain, "the syncer that held the lease has ended; the lease must expire");
    }
}

static void explain_dns(struct ha_chain *chain, const struct ha_vc *v)
{
    struct missing missing = {0};

    for (uint32_t i = 0; i < v->plan->n_dns; i++) {
        if (v->k->pod[v->plan->dns_first + i].stage != HA_POD_ABSENT) {
            miss(&missing, v, v->plan->dns_first + i);
        }
    }
    add_missing(chain, v, &missing);
    add(chain, "no DNS pod answers");
}

static void explain_tenant(struct ha_chain *chain, const struct ha_vc *v,
                           uint32_t service)
{
    uint32_t effects = ha_fm_mask(HA_EFFECT_POWER) | ha_fm_mask(HA_EFFECT_LINK) |
                       ha_fm_mask(HA_EFFECT_TENANT);

    if (service != HA_SERVICE_DNS && service != HA_SERVICE_DATA) {
        effects |= ha_fm_mask(HA_EFFECT_CONTROL_PLANE);
    }
    if (add_common(chain, v, effects)) {
        return;
    }
    switch ((enum ha_vc_service)service) {
    case HA_SERVICE_CONTROL_LOOP:
        explain_loop(chain, v);
        break;
    case HA_SERVICE_DNS:
        explain_dns(chain, v);
        break;
    case HA_SERVICE_DATA:
        explain_store(chain, v);
        break;
    default:
        explain_api(chain, v);
    }
}

/* The causes that the model blames, for models without pods. */
static void explain_blame(struct ha_chain *chain, const struct sim_model *model,
                          const struct sim_run *run, uint32_t service)
{
    double share[SIM_MAX_CAUSES] = {0};

    if (model->blame != NULL) {
        model->blame(model->plan, run, service, share);
    }
    for (uint32_t c = 0; c < model->n_causes; c++) {
        if (share[c] > 0 && chain->n == 0) {
            add(chain, "%s", model->cause[c]);
        } else if (share[c] > 0) {
            extend(chain, "; ", model->cause[c]);
        }
    }
}

void ha_why_down(const struct sim_model *model, const struct sim_run *run,
                 bool has_design, uint32_t service, struct ha_chain *chain)
{
    chain->n = 0;
    if (has_design) {
        const struct ha_vc_plan *plan = model->plan;
        const struct ha_kube k = ha_kube_view_const(&plan->kube, run);
        const struct ha_vc v = ha_vc_view(&k);

        explain_tenant(chain, &v, service);
    } else {
        explain_blame(chain, model, run, service);
    }
    add(chain, "%s", ha_service_words(model->service[service]));
}
