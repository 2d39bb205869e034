/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Chooses the zones and outside systems of the setup, and gives each value its nodes.
 *
 * The setup has one goal. That is the failures that --survive names, unless a value
 * tolerates them on today's host. Without a requirement, sizes are compared in three
 * zones if those are in a cloud, and without a single outside machine. Each value is
 * completed for that goal (completion.h). One that cannot reach it still gets the same
 * zones, and comes as near as it can.
 *
 * A row gets the nodes that it needs in any case, and another store gets today's number
 * of members. So the rows differ only in their value, and in what that forces.
 *
 * `run` and `plan` search for steps, and so they keep their own designs in the choice.
 * Their proposals are for what no single step can do, and are listed only if they win.
 */
#include "models/advice/estimates/setup.h"

#include "models/advice/estimates/completion.h"
#include "models/advice/estimates/proposal_words.h"
#include "models/design/design_host.h"
#include "models/design/services/service_needs.h"
#include "models/drills/outside_losses.h"
#include "models/lint/migration.h"
#include "models/readers/trees/etcd_sample.h"
#include "models/variants/shared_store.h"

#define TEXT(...) sim_arena_printf(e->arena, __VA_ARGS__)

static const struct ha_tolerance no_failure = {.loss = HA_SURVIVES_NONE};
static const struct ha_tolerance node_failure = {.loss = HA_SURVIVES_NODE};
static const struct ha_tolerance zone_outage = {.loss = HA_SURVIVES_ZONE};

bool ha_crowds(const struct ha_estimates *e, const struct ha_candidate *d)
{
    return e->wishes.path.survive.loss > HA_SURVIVES_NONE && d->root != e->path.start &&
           ha_is_crowded(d->root);
}

bool ha_moves_store(const struct ha_estimates *e, const struct ha_candidate *d)
{
    const struct ha_target *own = ha_candidate_run(d)->target;

    return own->design.vcluster.store != e->path.start->lint.design->vcluster.store;
}

/* ---- the seeds ---- */

/* Another store would have its default size, which is one member for a deployed etcd.
 * Its seed gets today's members instead, or one for each API server if today's store
 * has none. */
static void equalize_members(struct ha_estimates *e)
{
    const struct ha_target *start = e->path.start->variant.target;

    if (e->is_search || !start->design.has_control_plane) {
        return;
    }
    uint32_t wanted = ha_etcd_members(&start->design);

    if (wanted == 0) {
        wanted = start->design.vcluster.cp->replicas;
    }
    for (uint32_t i = 0; i < e->n_compared; i++) {
        struct ha_variant *seed = &e->seed[i];
        const struct ha_design *design = e->design[i].root->lint.design;
        const uint32_t n = ha_etcd_members(design);

        if (n == 0 || n >= wanted || !ha_moves_store(e, &e->design[i]) ||
            !ha_has_same_files(&seed->request, &start->request)) {
            continue;
        }
        const char *key = design->vcluster.store->is_in_replica
                              ? design->vcluster.cp->keys.replicas
                              : design->keys.members.path;
        const char *setting = key != nullptr ? TEXT("%s=%u", key, wanted) : nullptr;

        if (setting != nullptr && seed->request.replicas == 0 &&
            !ha_words_set(e->varied, setting)) {
            ha_request_add(&seed->request, e->arena, setting);
        }
    }
}

/* The other sizes of an etcd that needs the sample cluster are such clusters. Its
 * current size gets one too, also if the user has not typed that size. */
static void give_sample(struct ha_estimates *e)
{
    const struct ha_design *design = e->path.start->lint.design;

    if (!e->all->has_sample || !ha_needs_sample(design)) {
        return;
    }
    const struct ha_workload *etcd = ha_design_varied(design);
    struct ha_variant *seed = &e->seed[e->start_design];

    for (uint32_t i = 0; i < e->n_compared; i++) {
        if (e->design[i].written.request.replicas == (int32_t)etcd->replicas) {
            return;
        }
    }
    if (etcd->replicas > 2) {
        seed->request.replicas = (int32_t)etcd->replicas;
        seed->title = nullptr; /* A new cluster has another name. */
        ha_request_add(&seed->request, e->arena, ha_sample_setting(e->arena, etcd));
    }
}

/* Would a value meet its rivals with too few nodes or members? The seeds of the sizes
 * that do not fit at all follow those of the compared designs. */
static bool is_handicapped(const struct ha_estimates *e, uint32_t i, bool avoids_spot)
{
    if (e->is_search || i >= e->n_compared) {
        return !e->is_search;
    }
    const struct ha_candidate *d = &e->design[i];

    return ha_is_crowded(d->root) ||
           e->seed[i].request.n_sets > d->written.request.n_sets ||
           (avoids_spot && ha_lacks_on_demand(d->root));
}

/* ---- the goal ---- */

/* Completes a seed for a goal. Returns false if nothing is enough. */
static bool complete(struct ha_estimates *e, struct ha_completion goal, uint32_t seed,
                     struct ha_completion *done)
{
    *done = goal;
    done->seed = e->seed[seed];
    done->seed_ix = seed;
    return ha_complete(done);
}

/* Does a design tolerate the failures with its fixes, and keep today's? A plan also
 * tries other stores, but those are its last resort. */
static bool is_any_enough(struct ha_estimates *e, struct ha_tolerance needed)
{
    for (const struct ha_candidate *d = e->design; d < e->design + e->n_designs; d++) {
        if (ha_crowds(e, d) || (e->is_search && ha_moves_store(e, d)) ||
            !ha_setup_tolerates(&e->path, d->root, needed)) {
            continue;
        }
        const struct ha_step fixes = e->setup.is_shared
                                         ? ha_path_setup(&e->path, d->root)
                                         : ha_path_key_fixes(&e->path, d->root);

        if (ha_path_given_up(&e->path, fixes.to) == nullptr) {
            return true;
        }
    }
    return false;
}

/* Nobody needs to buy anything for an SLO that a design may meet as it is. */
static bool may_meet_slo(const struct ha_estimates *e)
{
    for (const struct ha_candidate *d = e->design;
         e->slo.is_asked && d < e->design + e->n_designs; d++) {
        const struct ha_finding f = ha_variant_finding(ha_candidate_run(d));

        if (ha_slo_judge_service(&e->slo, ha_focus(&f)) != HA_SLO_MISSED) {
            return true;
        }
    }
    return false;
}

/* May nines add what no requirement calls for? */
static bool may_add_unasked(const struct ha_estimates *e)
{
    const struct ha_path_wishes *wishes = &e->path.wishes;

    return e->recommends && !wishes->has_survive && !wishes->is_one_block &&
           !may_meet_slo(e);
}

static bool compares_sizes(const struct ha_estimates *e)
{
    const uint32_t own = ha_design_varied(e->path.start->lint.design)->replicas;
    bool does = e->n_seeds > e->n_compared;

    for (uint32_t i = 0; i < e->n_compared; i++) {
        does |= ha_design_varied(e->design[i].root->lint.design)->replicas != own;
    }
    return does;
}

/* Makes these failures the goal, together with those that are tolerated today, if some
 * seed can be completed for them. The goal then has the zones that any seed needs.
 * Writes the first such completion to *first. */
static bool aim_at(struct ha_estimates *e, struct ha_completion *goal,
                   struct ha_tolerance needed, struct ha_completion *first)
{
    struct ha_completion next = *goal;
    struct ha_completion done;
    bool is_reached = false;

    if (is_any_enough(e, needed)) {
        return false;
    }
    next.needed = ha_path_floor(&e->path);
    next.needed.has_drain |= needed.has_drain;
    next.needed.domains = needed.domains;
    if (next.needed.loss < needed.loss) {
        next.needed.loss = needed.loss;
    }
    for (uint32_t i = 0; i < e->n_seeds; i++) {
        if (!complete(e, next, i, &done)) {
            continue;
        }
        if (!is_reached) {
            *first = done;
        }
        is_reached = true;
        if (done.changes_zones &&
            done.root->lint.design->host.n_zones > next.least_zones) {
            next.least_zones = HA_QUORUM_ZONES;
        }
    }
    if (is_reached) {
        *goal = next;
    }
    return is_reached;
}

/* Two zones may do for a zone outage, unless there is a quorum. */
static bool aim_at_requirement(struct ha_estimates *e, struct ha_completion *goal)
{
    const struct ha_tolerance needed = e->path.wishes.survive;
    struct ha_completion first;

    if (needed.loss != HA_SURVIVES_ZONE) {
        return aim_at(e, goal, needed, &first);
    }
    for (uint32_t n_zones = 2; n_zones <= HA_QUORUM_ZONES; n_zones++) {
        goal->least_zones = n_zones;
        if (aim_at(e, goal, needed, &first)) {
            return true;
        }
    }
    goal->least_zones = 0;
    return false;
}

/* Only a control plane in a cloud gets its members and its zones at once. Elsewhere the
 * zones would take the credit for the end of a single point of failure. A site is added
 * only for an SLO, and only if it has a price. One without a price is written to
 * *option. */
static bool aim_at_zones(struct ha_estimates *e, struct ha_completion *goal,
                         struct ha_completion *option)
{
    const struct ha_target *now = e->path.start->variant.target;
    const struct ha_host *host = &now->design.host;
    const bool is_cloud = ha_host_provider(&now->design)->has_cloud_controller;
    const bool lacks_zones = host->n_zones < HA_QUORUM_ZONES;
    const bool may_grow =
        !e->setup.is_shared && now->design.has_control_plane && is_cloud && lacks_zones;
    struct ha_completion next = *goal;
    struct ha_completion first;

    if (!(lacks_zones || host->is_dedicated) ||
        (lacks_zones && !is_cloud && !e->slo.is_asked)) {
        return false;
    }
    next.least_zones = HA_QUORUM_ZONES;
    next.keeps_size = !may_grow;
    if (!aim_at(e, &next, zone_outage, &first)) {
        return false;
    }
    if (ha_adds_unpriced_hardware(now, first.root->variant.target)) {
        *option = first;
        return false;
    }
    *goal = next;
    return true;
}

/* Returns true if the setup must add something to today's host for its goal. Otherwise
 * the goal only says how many nodes a value needs. */
static bool find_goal(struct ha_estimates *e, struct ha_completion *goal,
                      struct ha_completion *option)
{
    const struct ha_waypoint *start = e->path.start;
    const bool is_what_if = e->setup.is_shared && !compares_sizes(e);
    struct ha_completion first;

    if (e->path.wishes.survive.loss > HA_SURVIVES_NONE && aim_at_requirement(e, goal)) {
        return true;
    }
    goal->needed = e->path.wishes.survive;
    goal->keeps_size = true;
    if (!may_add_unasked(e) || is_what_if || e->setup.keeps_host) {
        return false;
    }
    if (aim_at_zones(e, goal, option)) {
        return true;
    }
    return ha_outside_limit(start->variant.target, start->lint.judged, HA_LOSE_NODE) !=
               nullptr &&
           aim_at(e, goal, node_failure, &first);
}

/* ---- the proposals ---- */

/* An application has too many workloads to complete them unasked, and a search finds
 * its replicas step by step. */
static bool is_beyond_steps(const struct ha_completion *c)
{
    const struct ha_design *design = c->root->lint.design;
    const struct ha_workload *varied = ha_design_varied(design);
    const bool takes_two_steps =
        varied->replicas > ha_design_varied(c->before)->replicas + 2;
    const bool changes_host = c->changes_zones || c->members.n > 0;
    const bool is_by_hand = c->outside != nullptr || c->manual != nullptr;
    const bool grows_quorum =
        (c->changes_nodes || takes_two_steps) && ha_workload_votes(design, varied);

    return design->has_control_plane || changes_host || is_by_hand || grows_quorum;
}

static bool is_new(const struct ha_estimates *e, const struct ha_completion *c,
                   uint32_t seed)
{
    if (e->setup.is_shared) {
        return seed >= e->n_compared || e->design[seed].root->twin != c->root->twin;
    }
    for (uint32_t i = 0; i < e->n_designs; i++) {
        if (e->design[i].root->twin == c->root->twin) {
            return false;
        }
    }
    return e->n_designs < e->n_compared + HA_MOST_PROPOSALS &&
           (is_beyond_steps(c) || e->all->has_sample);
}

/* Adds a completed seed to the candidates. Returns nullptr if it is no new design, or
 * cannot be simulated. Only a plan weighs migrations, and of a proposal only that to
 * another store. */
static struct ha_candidate *propose(struct ha_estimates *e,
                                    const struct ha_completion *c)
{
    const uint32_t seed = c->seed_ix;
    const struct ha_target *start = e->path.start->variant.target;
    const double budget = e->wishes.path.budget_usd_month;
    struct ha_candidate *d = &e->design[e->n_designs];

    if (!is_new(e, c, seed)) {
        return nullptr;
    }
    *d = (struct ha_candidate){
        .written = c->variant,
        .root = c->root,
        .base = !e->is_search && seed < e->n_compared ? seed : e->start_design,
        .by_hand = c->by_hand,
        .rule = c->rule,
        .origin = HA_ORIGIN_PROPOSED,
        .standing = HA_OPTIONAL,
        .fixed = ha_waypoint_study(e->all, ha_path_setup(&e->path, c->root).to,
                                   HA_STAKE_ROW)};
    if (d->fixed == nullptr) {
        return nullptr;
    }
    d->is_too_dear =
        budget > 0 && ha_cost_among(&d->fixed->target->cost, start->cost.host) >
                          budget + HA_LEAST_USD;
    if (e->is_search && ha_moves_store(e, d)) {
        d->migration =
            ha_migration_between(e->arena, &start->design, c->root->lint.design);
    }
    ha_name_proposal(e, d, c);
    e->n_designs++;
    return d;
}

/* Completes a seed for the goal, or else for as much of it as it can reach. */
static bool come_near(struct ha_estimates *e, struct ha_completion goal, uint32_t seed,
                      struct ha_completion *done)
{
    const struct ha_tolerance lesser[] = {
        {.loss = goal.needed.loss}, node_failure, no_failure};

    if (complete(e, goal, seed, done)) {
        return true;
    }
    for (size_t i = 0; i < sizeof(lesser) / sizeof(*lesser); i++) {
        const bool has_more = goal.needed.has_drain || goal.needed.domains.n > 0;

        if (lesser[i].loss < goal.needed.loss ||
            (lesser[i].loss == goal.needed.loss && has_more)) {
            goal.needed = lesser[i];
            if (complete(e, goal, seed, done)) {
                return true;
            }
        }
    }
    return false;
}

static void place_value(struct ha_estimates *e, struct ha_completion goal,
                        bool changes_host, uint32_t seed)
{
    const bool lacks_more = is_handicapped(e, seed, goal.avoids_spot);
    struct ha_completion done;

    if (e->setup.keeps_host && seed == e->start_design) {
        return;
    }
    if (e->setup.is_shared) {
        if (!(changes_host || lacks_more) || !come_near(e, goal, seed, &done)) {
            return;
        }
    } else if (!changes_host || !complete(e, goal, seed, &done)) {
        goal.needed = no_failure;
        goal.least_zones = 0;
        if (!lacks_more || !complete(e, goal, seed, &done)) {
            return;
        }
    }
    struct ha_candidate *d = propose(e, &done);

    if (d != nullptr && (e->setup.is_shared || lacks_more)) {
        d->standing = e->setup.is_shared ? HA_CONTENDS : HA_OPTIONAL;
        if (seed < e->n_compared) {
            e->design[seed].standing = HA_REPLACED;
            d->stands_for_base = e->setup.is_shared;
        }
    }
}

/* An even quorum is completed with one more member. One fewer may tolerate as much, and
 * only a requirement justifies the further ones. */
static void propose_fewer(struct ha_estimates *e, struct ha_completion goal)
{
    const struct ha_design *design = e->path.start->lint.design;
    const struct ha_workload *varied = ha_design_varied(design);
    struct ha_variant seed = e->design[e->start_design].written;
    struct ha_completion done;

    if (varied->replicas <= 2 || varied->replicas % 2 != 0 ||
        !ha_workload_votes(design, varied)) {
        return;
    }
    seed.request.replicas = (int32_t)varied->replicas - 1;
    ha_estimates_add_seed(e, seed, nullptr);
    goal.keeps_size = true;
    if (complete(e, goal, e->n_seeds - 1, &done)) {
        done.before = design;
        (void)propose(e, &done);
    }
}

/* ---- the whole ---- */

static bool may_change_host(const struct ha_estimates *e)
{
    const struct ha_path_wishes *wishes = &e->path.wishes;

    for (uint32_t i = 0; i < e->n_designs; i++) {
        const struct ha_target *target = e->design[i].root->variant.target;

        if (target != nullptr && (!target->has_design || target->regions != nullptr)) {
            return false;
        }
    }
    return e->proposes && e->recommends && !wishes->is_untried &&
           !e->wishes.judges_change && wishes->survive.loss != HA_SURVIVES_REGION;
}

static void propose_all(struct ha_estimates *e)
{
    const struct ha_path_wishes *wishes = &e->path.wishes;
    struct ha_completion goal = {.path = &e->path,
                                 .varied = e->varied,
                                 .avoids_spot =
                                     e->setup.is_shared &&
                                     !ha_words_set(e->varied, "host.whatIf.spot=")};
    struct ha_completion option = {.root = nullptr};

    equalize_members(e);
    give_sample(e);

    const bool changes_host = find_goal(e, &goal, &option);
    const bool has_demand =
        wishes->has_survive || wishes->is_one_block || e->slo.is_asked;

    for (uint32_t i = 0; i < e->n_seeds; i++) {
        place_value(e, goal, changes_host, i);
    }
    if (option.root != nullptr) {
        (void)propose(e, &option);
    }
    if (e->n_compared == 1 && !e->setup.is_shared &&
        (e->n_designs > 1 || !has_demand)) {
        propose_fewer(e, goal);
    }
}

void ha_choose_setup(struct ha_estimates *e)
{
    struct ha_setup *setup = &e->setup;

    setup->is_shared = e->n_seeds > 1 && !e->is_search && !e->wishes.judges_first &&
                       !e->wishes.judges_change;
    setup->names_values = setup->is_shared && !e->premises.compares_files;
    setup->lacks_current =
        setup->names_values &&
        ha_advice_differs_from_files(&e->design[e->start_design].written);
    e->path.wishes.keeps_setup = setup->is_shared;
    e->path.wishes.doubles_pods = setup->is_shared && may_add_unasked(e);
    if (may_change_host(e)) {
        propose_all(e);
    }
}

/* ---- until then ---- */

/* The chosen size is taken at once if it tolerates more on today's cluster too. Another
 * store is never taken at once, because it may need a new virtual cluster. */
void ha_find_interim(struct ha_estimates *e, const struct ha_candidate *d)
{
    const struct ha_candidate *now = &e->design[e->start_design];

    if (d->by_hand.n == 0) {
        return;
    }
    struct ha_candidate *sooner = sim_arena_calloc(e->arena, 1, sizeof(*sooner));

    sooner->written = ha_variant_without(e->arena, &d->written, d->by_hand);
    sooner->root = ha_waypoint_of(e->all, &sooner->written);
    if (sooner->root->variant.refusal != nullptr || ha_is_crowded(sooner->root) ||
        (!now->root->lint.design->host.is_dedicated &&
         sooner->root->lint.design->vcluster.store !=
             e->path.start->files->lint.design->vcluster.store) ||
        !ha_waypoint_tolerates_more(
            e->all, ha_path_key_fixes(&e->path, sooner->root).to, now->best)) {
        sooner->written.request.n_sets = sooner->written.n_given;
        sooner->written.request.replicas = 0;
        sooner->root = ha_waypoint_of(e->all, &sooner->written);
    }
    sooner->best = ha_path_fixed(&e->path, sooner->root, &sooner->fixes);
    e->interim = sooner;
    if (sooner->root->variant.refusal == nullptr) {
        const struct ha_design *design = sooner->root->lint.design;

        sooner->action =
            TEXT("run %s", ha_replicas_title(e->arena, design,
                                             ha_design_varied(design)->replicas));
    }
}
