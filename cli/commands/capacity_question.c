/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * `fleet` and `report` must give one answer on nodes, so both ask through this file. It
 * turns --vary and --replicas into variants, which capacity_studies.c sizes.
 */
#include "cli/commands/capacity_question.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/console/error.h"
#include "models/capacity/decision/row_names.h"
#include "models/host/changed_loads.h"
#include "models/design/design_host.h"
#include "models/host/pod_changes.h"
#include "models/readers/build/entrance.h"
#include "models/readers/build/pool_type.h"
#include "models/text/phrases.h"
#include "models/text/shown_values.h"
#include "models/text/units.h"
#include "models/variants/same_design.h"
#include "models/variants/shared_store.h"
#include "cli/console/design_input.h"

#define TYPE_PARAMETERS "nodeType|host.whatIf.nodeType"

/* ---- variants ---- */

bool cli_varies_design(const struct cli_list *vary)
{
    for (uint32_t i = 0; i < vary->n; i++) {
        const struct ha_piece name = {vary->item[i], strcspn(vary->item[i], ".=")};
        char word[64];

        snprintf(word, sizeof(word), "%.*s", (int)strcspn(vary->item[i], "="),
                 vary->item[i]);
        if (!ha_may_be_domain(word) &&
            !ha_piece_is(name,
                         "host|catalog|zones|nodes|maxNodes|nodeType|spot|maxPods")) {
            return true;
        }
    }
    return false;
}

bool cli_varies_type(const struct cli_list *vary)
{
    for (uint32_t i = 0; i < vary->n; i++) {
        const struct ha_piece name = {vary->item[i], strcspn(vary->item[i], "=")};

        if (ha_piece_is(name, TYPE_PARAMETERS)) {
            return true;
        }
    }
    return false;
}

static struct ha_fleet_variant *
add_variant(struct cli_capacity *q, struct ha_target *target, uint32_t n_targets)
{
    struct ha_capacity_question *all = &q->answer.question;
    struct ha_fleet_variant *v = &all->variant[all->n_variants++];

    *v = (struct ha_fleet_variant){
        .target = target,
        .request = {n_targets,
                    target,
                    {0},
                    &q->study,
                    .is_plain = q->is_plain,
                    .survive = q->flags->survive,
                    .domain = q->flags->domain,
                    .needs_no_spare = q->flags->needs_no_spare}};
    return v;
}

/* Some settings change only a count of nodes, so ha_is_same_design ignores them. */
static bool counts_alike(const struct ha_design *a, const struct ha_design *b)
{
    const struct ha_node_usage load[] = {ha_host_tenant_workload(a),
                                         ha_host_tenant_workload(b)};

    return a->host.margin_frac == b->host.margin_frac &&
           ha_changes_are_equal(&a->host, &b->host) &&
           a->host.n_spare_nodes == b->host.n_spare_nodes &&
           ha_host_tenants_in_usage(a) == ha_host_tenants_in_usage(b) &&
           memcmp(&load[0], &load[1], sizeof(*load)) == 0;
}

/* Loads design k of a variant. */
static int load_design(struct cli_capacity *q, struct ha_fleet_variant *v, uint32_t k,
                       struct ha_variant *variant, struct sim_err *err)
{
    const struct ha_target *files = &q->target[k];
    const struct ha_design *design = &v->target[k].design;
    const struct ha_shared_store shared =
        ha_shared_store_find(q->arena, &variant->request, &files->design);
    const char *const *set;

    if (ha_shared_store_give(&shared, variant)) {
        q->answer.question.other_store = shared.note;
    }
    const int rc = ha_target_load(&variant->request, &v->target[k], err);

    if (rc != 0) {
        return rc;
    }
    v->request.n_targets++;
    v->target[k].name = files->name;
    v->is_current &=
        ha_is_same_design(files, &v->target[k]) && counts_alike(&files->design, design);
    v->title = variant->title != NULL ? variant->title : v->title;
    ha_variant_spell(variant, q->arena, design);
    v->settings.n = ha_variant_settings(variant, &set);
    v->settings.item = sim_arena_calloc(q->arena, v->settings.n + 1, sizeof(*set));
    for (uint32_t i = 0; i < v->settings.n; i++) {
        v->settings.item[i] = set[i];
    }
    if (design->host.n_tenants != files->design.host.n_tenants) {
        return cli_refuse(err, "--vary: the number of tenants has its own flag",
                          "for example --tenants 5,20,50");
    }
    if (q->is_plain && !ha_design_is_cluster(design)) {
        sim_err_set(err, SIM_ERR_USAGE,
                    "%s changes a design, but only a host was specified",
                    q->replicas != NULL ? "--replicas" : "--vary");
        sim_err_hint(
            err, "%s",
            ha_load_has_pods(&design->host) && design->host.load.listed != NULL
                ? "name a workload, as in --vary web:replicas=3,5"
                : "add the design: nines fleet vcluster.yaml -f HOST --tenants "
                  "10");
        return -(int)SIM_ERR_USAGE;
    }
    return cli_fleet_check(1, &v->target[k], err);
}

bool cli_varies_pods(const struct ha_parameter *p)
{
    return strncmp(p->name, HA_POD_PATH, strlen(HA_POD_PATH)) == 0;
}

/* Adds the variant with the values of a combination, unless these have no effect. */
static int load_variant(struct cli_capacity *q, struct ha_space *space,
                        uint32_t combination, struct sim_err *err)
{
    struct ha_variant variant[HA_MOST_FLEET_DESIGNS];
    const uint32_t n = q->n_targets;
    bool has_effect = false;
    int rc = 0;

    for (uint32_t k = 0; k < n; k++) {
        space->base = &q->target[k].design;
        variant[k] = ha_variant_of(&q->target[k].request);
        has_effect |= ha_space_apply(space, combination, &variant[k]) == NULL;
        /* The original lends its parsed files. It also lends its nodes, although a
         * varied selector could make other nodes the workers. */
        variant[k].request.original =
            q->is_plain || q->answer.question.ask != HA_ASK_COUNTS || q->vary.n == 0
                ? space->base
                : NULL;
    }
    if (!has_effect) {
        return 0;
    }
    struct ha_fleet_variant *v =
        add_variant(q, sim_arena_calloc(q->arena, n, sizeof(*v->target)), 0);

    const struct ha_parameter *first = space->parameter;
    int64_t milli = 0;

    /* The values of any other path may have different units. */
    if (first->kind != NULL || ha_is_among(first->name, "replicas|host.whatIf.spot")) {
        v->number =
            strtod(first->values.item[ha_space_index(space, combination, 0)], NULL);
    }
    /* Read as CPU, every quantity comes out in thousandths, and so in its order. */
    if (cli_varies_pods(first) &&
        ha_units_read_cpu(first->values.item[ha_space_index(space, combination, 0)],
                          &milli) == NULL) {
        v->number = (double)milli / 1000;
    }
    v->combination = combination;
    v->request.running = q->target;
    v->is_current = true;
    for (uint32_t k = 0; rc == 0 && k < n; k++) {
        rc = load_design(q, v, k, &variant[k], err);
    }
    /* Among the values of a workload, only today's is the current one. */
    for (uint32_t i = 0; rc == 0 && i < space->n; i++) {
        v->is_current &= !cli_varies_pods(&space->parameter[i]) ||
                         !ha_load_is_changed(&v->target->design.host);
    }
    return rc;
}

/* Finds what the varied parameters ask. One with a single value is only a setting. */
static void find_ask(struct ha_capacity_question *all, const struct ha_space *space)
{
    bool changes_others = false;

    all->ask = HA_ASK_CHEAPEST;
    for (const struct ha_parameter *p = space->parameter;
         p < space->parameter + space->n; p++) {
        const bool is_type = ha_is_among(p->name, TYPE_PARAMETERS);
        const bool is_number = ha_is_among(
            p->name, "nodes|maxNodes|host.whatIf.nodes|host.whatIf.maxNodes");

        all->varies_type |= is_type;
        changes_others |= !is_number && !ha_is_among(p->name, "spot|host.whatIf.spot");
        all->varies_workers = all->varies_type || !changes_others;
        if (p->values.n > 1 && is_number) {
            all->ask = HA_ASK_ENOUGH;
        } else if (all->ask == HA_ASK_CHEAPEST && !is_type &&
                   !ha_is_among(p->name, "zones|host.whatIf.zones")) {
            all->ask = HA_ASK_COUNTS;
        }
    }
}

static bool has_spot_workers(const struct ha_host *host)
{
    for (uint32_t n = 0; n < host->n_nodes; n++) {
        if (host->node[n].is_varied && ha_kube_is_spot(host->node[n].object)) {
            return true;
        }
    }
    return false;
}

/* Names today's cluster as the rows beside it are named, and finds its place there. */
static void name_current(struct cli_capacity *q, struct ha_fleet_variant *v)
{
    const struct ha_capacity_question *all = &q->answer.question;
    const struct ha_host *host = &q->target->design.host;

    if (all->ask == HA_ASK_ENOUGH) {
        v->title = "today's nodes";
        v->number = host->workers.n / fmax(host->workers.n_zones, 1);
    } else if (all->varies_type) {
        v->title = ha_workers_type(q->arena, host, false);
    } else if (all->varies_workers) {
        v->title = has_spot_workers(host) ? "today's spot share" : "on-demand nodes";
    } else {
        v->title = ha_counted(q->arena, host->n_zones, "zone");
        v->number = host->n_zones;
    }
}

/* A what-if on the nodes is set against today's cluster, so that gets a row in any
 * case. So it does if the load is unknown, since the answer is then about today alone.
 * A new cluster has no nodes or zones to beat, but the type that the user has named. */
static void add_current(struct cli_capacity *q)
{
    const struct ha_capacity_question *all = &q->answer.question;
    const bool is_unknown =
        q->is_plain && !ha_load_has_pods(&all->variant->target->design.host);
    const bool changes_nodes = all->ask == HA_ASK_ENOUGH || all->varies_workers;
    const bool has_nodes = all->new_type == NULL && !q->target->design.host.is_default;
    bool is_listed = all->new_type != NULL && !all->varies_type;

    for (uint32_t i = 0; i < all->n_variants; i++) {
        is_listed |= all->variant[i].is_current;
    }
    if (!is_listed &&
        (all->ask == HA_ASK_CHEAPEST || is_unknown || (changes_nodes && has_nodes))) {
        struct ha_fleet_variant *v = add_variant(q, q->target, q->n_targets);

        v->is_current = v->is_implied = true;
        name_current(q, v);
    }
}

static int load_space(struct cli_capacity *q, struct sim_err *err)
{
    struct ha_space *space = sim_arena_alloc(q->arena, sizeof(*space));
    int rc = 0;

    *space = (struct ha_space){
        .arena = q->arena, .base = &q->target->design, .is_for_capacity = true};
    q->answer.space = space;
    if (q->replicas != NULL) {
        rc = ha_space_add(space, sim_arena_printf(q->arena, "replicas=%s", q->replicas),
                          err);
    }
    for (uint32_t i = 0; rc == 0 && i < q->vary.n; i++) {
        rc = ha_space_add(space, q->vary.item[i], err);
    }
    if (rc == 0 && ha_space_size(space) > HA_MOST_DESIGNS) {
        rc = cli_refuse(err,
                        sim_arena_printf(q->arena, "--vary: at most %d combinations",
                                         HA_MOST_DESIGNS),
                        "specify fewer values");
    }
    find_ask(&q->answer.question, space);
    for (uint32_t i = 0; rc == 0 && i < ha_space_size(space); i++) {
        rc = load_variant(q, space, i, err);
    }
    if (rc == 0 && q->answer.question.n_variants < fmin(2, ha_space_size(space))) {
        rc = cli_refuse(err, "--vary has no effect with this backing store",
                        "nines help sweep lists the parameters");
    }
    if (rc == 0) {
        add_current(q);
    }
    return rc;
}

int cli_capacity_load(struct cli_capacity *q, struct sim_err *err)
{
    const bool has_types = q->flags->sizes.n > 0;
    const bool is_new = q->cluster != NULL && q->cluster->is_new;

    q->answer.question = (struct ha_capacity_question){
        .ask = has_types ? HA_ASK_CHEAPEST : HA_ASK_COUNTS,
        .varies_type = has_types,
        .varies_workers = has_types,
        .is_growing = q->flags->is_range,
        .sizes = &q->flags->sizes,
        .variant = sim_arena_calloc(q->arena, HA_MOST_DESIGNS + 1,
                                    sizeof(struct ha_fleet_variant)),
        .new_type = is_new ? q->cluster->type : NULL,
        .assumes_zones = is_new && q->cluster->zones == NULL};
    if (q->vary.n > 0 || q->replicas != NULL) {
        return has_types
                   ? cli_refuse(
                         err,
                         "--vary and --replicas cannot be combined with --node-sizes",
                         "add the types as --vary nodeType=m6i.2xlarge,m6i.4xlarge")
                   : load_space(q, err);
    }
    for (uint32_t i = 0; i < q->flags->sizes.n; i++) {
        const int rc = ha_check_pool_type(q->arena, &q->target->design,
                                          q->flags->sizes.size[i].text, err);

        if (rc != 0) {
            return rc;
        }
    }
    for (struct ha_target *t = q->target; q->are_rivals && t < q->target + q->n_targets;
         t++) {
        add_variant(q, t, 1)->title = t->title != NULL ? t->title : t->name;
    }
    if (!q->are_rivals) {
        add_variant(q, q->target, q->n_targets)->is_current = true;
    }
    return 0;
}
