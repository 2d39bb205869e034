/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The parameters `allReplicas`, `apiReplicas` and `members`. A search tries at most
 * five: more members make writes slower and hardly prevent outages (etcd FAQ, "What is
 * maximum cluster size?").
 */
#include <stdlib.h>

#include "models/design/reading_words.h"
#include "models/variants/parameters/parameter_kind.h"

/* ---- control plane ---- */

static const char *now_api(struct sim_arena *arena, const struct ha_design *base)
{
    const struct ha_workload *w = ha_design_main(base);

    return sim_arena_printf(arena, "%u", w->replicas - w->n_arbiters);
}

static const char *usual_api(struct sim_arena *arena, const struct ha_design *base)
{
    (void)arena;
    const bool is_quorum = base->judged != NULL &&
                           ha_program_is_quorum(ha_main_program(base, base->judged));

    if (is_quorum && base->judged->n_arbiters % 2 == 1) {
        return "2,4";
    }
    return base->owns_host || is_quorum ? "1,3,5" : "1,2,3,5";
}

static bool set_api(struct ha_change *c, const char *value)
{
    HA_CHANGE_SET(c, "%s=%s", ha_design_main(c->base)->keys.replicas, value);
    return true;
}

const struct ha_parameter_kind ha_vary_apiReplicas = {set_api, ha_check_count, now_api,
                                                      usual_api};

/* ---- etcd ---- */

static const char *now_members(struct sim_arena *arena, const struct ha_design *base)
{
    (void)arena;
    return base->owns_host || base->judged != NULL
               ? NULL
               : ha_yaml_text(
                     ha_yaml_at(base->values, base->vcluster.etcd->keys.replicas), "1");
}

static const char *usual_members(struct sim_arena *arena, const struct ha_design *base)
{
    (void)arena;
    (void)base;
    return "3,5";
}

static bool set_members(struct ha_change *c, const char *value)
{
    if (c->base->judged != NULL || !c->store->has_pods) {
        return false;
    }
    HA_CHANGE_SET(c, "%s=%s", c->base->vcluster.etcd->keys.replicas, value);
    return true;
}

static int check_members(const struct ha_design *base, const char *name,
                         const char *value, struct sim_err *err)
{
    if (base->judged == NULL) {
        return ha_check_count(base, name, value, err);
    }
    sim_err_set(err, SIM_ERR_USAGE, "%s is a parameter of control planes", name);
    sim_err_hint(err, "replicas=3,5 varies %.60s", base->judged->name);
    return -(int)SIM_ERR_USAGE;
}

const struct ha_parameter_kind ha_vary_members = {set_members, check_members,
                                                  now_members, usual_members};

/* ---- both ---- */

/* The reader applies it last, when it knows the store. */
static bool set_all(struct ha_change *c, const char *value)
{
    c->request.replicas = (int32_t)strtol(value, NULL, 10);
    return true;
}

const struct ha_parameter_kind ha_vary_allReplicas = {.set = set_all,
                                                      .check = ha_check_count};

void ha_request_spell_replicas(struct ha_design_request *request,
                               struct sim_arena *arena, const struct ha_design *design)
{
    struct ha_change c = {arena, design, design->vcluster.store, *request};

    if (request->replicas > 0) {
        const char *value = sim_arena_printf(arena, "%d", (int)request->replicas);

        set_api(&c, value);
        if (!design->owns_host) {
            set_members(&c, value);
        }
        *request = c.request;
        request->replicas = 0;
    }
}
