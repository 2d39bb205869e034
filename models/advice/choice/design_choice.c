/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Fills the table from which the rule chooses (choice_rule.h), and measures the pairs
 * that the rule asks for.
 */
#include <float.h>
#include <math.h>
#include <string.h>

#include "models/advice/choice/choice_sensitivity.h"
#include "models/advice/choice/choice_rule.h"
#include "models/advice/choice/row_objections.h"
#include "models/advice/choice/short_runs.h"
#include "models/advice/choice/tie_figures.h"
#include "models/advice/estimates/estimates_internal.h"
#include "models/advice/estimates/setup.h"
#include "models/advice/changes/verdict.h"
#include "models/design/design_host.h"
#include "models/design/identity/fingerprint.h"
#include "models/host/domains.h"

const char *ha_choice_reason_key(enum ha_choice_reason reason)
{
    static const char *const key[] = {[HA_ADVICE_ONLY] = "only-design",
                                      [HA_ADVICE_NONE] = "no-recommendation",
                                      [HA_ADVICE_MEETS] = "cheapest-that-meets",
                                      [HA_ADVICE_MATCHES] = "matches-one-that-meets",
                                      [HA_ADVICE_NEAR_BEST] = "cheapest-near-best",
                                      [HA_ADVICE_PRESENT] = "present-is-enough",
                                      [HA_ADVICE_UNDECIDED] = "cheapest-undecided",
                                      [HA_ADVICE_OUTDOES] = "better-than-cheapest",
                                      [HA_ADVICE_IN_PLACE] =
                                          "cheapest-without-migration"};

    return key[reason];
}

/* ---- asking the rule ---- */

/* By how much chance alone may favour design i over design k, in seconds a year. Both
 * designs meet the same failures, so this is far less than the error of a total. */
static double noise_s(const struct ha_estimates *e, struct ha_contest *c, uint32_t i,
                      uint32_t k)
{
    const struct ha_candidate *better = &e->design[i];
    const struct ha_candidate *worse = &e->design[k];
    double *known_s = &c->noise_s[i * e->n_designs + k];

    if (*known_s == 0) {
        ha_sharpen(e->all, worse->best, better->best);

        const struct sim_estimate gain_s =
            ha_row_gain(&e->row[worse->row], &e->row[better->row]);

        *known_s =
            gain_s.is_known ? fmax(gain_s.value - gain_s.low, DBL_MIN) : HUGE_VAL;
    }
    return *known_s;
}

/* Measures the pair that the rule has asked for. Returns false if there is none. */
static bool measure_wanted(const struct ha_estimates *e, struct ha_contest *c)
{
    if (c->wanted == 0) {
        return false;
    }
    (void)noise_s(e, c, c->wanted / c->n, c->wanted % c->n);
    c->wanted = 0;
    return true;
}

static struct ha_winner choose(const struct ha_estimates *e, struct ha_contest *c,
                               bool migrates_freely)
{
    struct ha_winner choice;

    do {
        choice = ha_contest_choose(c, migrates_freely);
    } while (measure_wanted(e, c));
    return choice;
}

static bool is_surely_less(const struct ha_estimates *e, struct ha_contest *c,
                           uint32_t i, uint32_t k, double frac)
{
    return ha_surely_less(c, i, k, frac) ||
           (measure_wanted(e, c) && ha_surely_less(c, i, k, frac));
}

/* ---- the table ---- */

/* A size with too few nodes gives way to the same size on enough nodes. But the user
 * may keep a design that meets a requirement, or that tolerates a node failure. */
static bool lacks_nodes(const struct ha_estimates *e, const struct ha_candidate *d)
{
    if (d != &e->design[e->start_design]) {
        return d->standing == HA_REPLACED || ha_crowds(e, d);
    }
    return d->standing == HA_REPLACED && !e->wishes.path.has_survive &&
           e->row[d->row].verdict != HA_SLO_MET &&
           ha_waypoint_assures(e->all, d->best) == HA_SURVIVES_NONE;
}

/* How far a design is from the requirements. If none meets them all, further steps
 * begin at one that meets most. A pass that only a doubt withholds is nearer than any
 * miss. */
static int shortfall(const struct ha_estimates *e, const struct ha_candidate *d)
{
    const struct ha_tolerance needed = e->wishes.path.survive;
    const struct ha_advice_row *row = &e->row[d->row];

    if (!row->lacks_loss) {
        return row->lacks_recovery || lacks_nodes(e, d) ? 1 : 0;
    }
    if (row->judgement.loss_reason == HA_REASON_DOUBT) {
        return lacks_nodes(e, d) ? 3 : 2;
    }
    const int n_losses =
        (int)needed.loss - (int)ha_waypoint_assures(e->all, row->waypoint);
    const uint32_t n_domains =
        needed.domains.n -
        ha_waypoint_count_domains(e->all, row->waypoint, &needed.domains);

    return 3 + (n_losses > 0 ? n_losses : 0) + (int)n_domains +
           (needed.has_drain && !ha_waypoint_survives_drain(e->all, row->waypoint));
}

/* Counts the warnings that a design keeps after its fixes, of one rule or with NULL of
 * all. A rule that all compared designs break alike says nothing about the values that
 * are compared, even if only some of them need its fix. */
static uint32_t own_warnings(const struct ha_estimates *e, const struct ha_lint *lint,
                             const struct ha_lint_rule *rule)
{
    uint32_t n = 0;

    for (const struct ha_lint_rule *r = ha_lint_rules;
         r < ha_lint_rules + HA_N_LINT_RULES; r++) {
        const uint32_t n_first = ha_count_warnings(&e->design->root->lint, r);
        bool is_shared = n_first > 0;

        for (uint32_t i = 1; i < e->n_compared && is_shared; i++) {
            is_shared = ha_count_warnings(&e->design[i].root->lint, r) == n_first;
        }
        if (!is_shared && (rule == NULL || r == rule)) {
            n += ha_count_warnings(lint, r);
        }
    }
    return n;
}

/* A hash of the numbers of pods, nodes and outside systems, and of the nodes' price,
 * which stands for their types. CoreDNS's pods count as a setting, because no SLO of
 * the API speaks for or against them. */
static uint64_t topology_of(const struct ha_target *target, uint32_t n_pods)
{
    const struct ha_design *design = &target->design;
    const uint32_t count[] = {
        n_pods - (design->has_control_plane ? design->vcluster.coredns->replicas : 0),
        design->n_workloads,
        design->n_extras,
        design->host.n_nodes,
        design->host.n_zones,
        design->host.is_dedicated ? 0 : (uint32_t)fmin(target->cost.host, UINT32_MAX)};

    return ha_fingerprint_bytes(count, sizeof(count));
}

static uint32_t count_places(const struct ha_design *design)
{
    const struct ha_host *host = &design->host;
    uint32_t n = ha_host_provider(design)->has_cloud_controller ? 0 : host->n_zones;

    for (uint32_t i = 0; i < host->n_domains; i++) {
        n += host->domain[i].n_members;
    }
    return n;
}

/* Does any design meet the requirements, also by the verdict of its own study? */
static bool has_own_pass(const struct ha_estimates *e)
{
    for (const struct ha_candidate *d = e->design; d < e->design + e->n_designs; d++) {
        const struct ha_advice_row *row = &e->row[d->row];

        if (row->judgement.all == HA_SLO_MET && row->studied_verdict == HA_SLO_MET) {
            return true;
        }
    }
    return false;
}

/* Drills are expensive, so a design that is no rival gets none. A zone outage or the
 * failure of a domain weighs more than a node failure during a drain. */
static void add_drills(const struct ha_estimates *e, const struct ha_candidate *d,
                       struct ha_contender *offer)
{
    const struct ha_advice_row *row = &e->row[d->row];

    offer->shortfall = shortfall(e, d);
    offer->tolerance = 2 * (int)ha_waypoint_survives(e->all, row->waypoint) +
                       2 * (int)ha_waypoint_count_domains(e->all, row->waypoint, NULL) +
                       ha_waypoint_survives_drain(e->all, row->waypoint);
    offer->outcomes = ha_waypoint_outcomes(row->waypoint, row->finding.focus);
}

/* An estimate that cannot be trusted counts with the upper end of its interval. A model
 * that ends with its first loss counts with the rate of that loss.
 *
 * If no design meets the SLO with its omissions, they cannot tell designs apart. The
 * choice is then made as if the user had excluded them. A pass that a row has borrowed
 * from a similar one does not count, because the winner keeps its own verdict. */
static struct ha_contender offer_of(const struct ha_estimates *e,
                                    const struct ha_path *today,
                                    const struct ha_candidate *d)
{
    const struct ha_advice_row *row = &e->row[d->row];
    const struct sim_service_result *s = ha_focus(&row->finding);
    const struct ha_design *design = &row->finding.target->design;
    const struct ha_lint *lint = &row->waypoint->lint;
    const bool is_favoured = ha_is_less(d->downtime_s.value, d->choice_s);
    const bool is_excused =
        row->judgement.slo_reason == HA_REASON_OMISSION && !has_own_pass(e);
    const enum ha_verdict verdict = is_excused ? row->studied_verdict : row->verdict;
    struct ha_contender offer = {
        .estimate_s = d->downtime_s,
        .downtime_s = s->is_flagged ? d->downtime_s.high : d->choice_s,
        .factor = 1,
        .verdict = is_favoured && verdict == HA_SLO_MET ? HA_SLO_OPEN : verdict,
        .met_share = row->met_share,
        .n_members = ha_quorum_size(design),
        .n_warnings = own_warnings(e, lint, NULL),
        .is_licensed = row->licensed != NULL,
        .is_unreliable = row->is_unreliable,
        .rests_on_guess = is_favoured || (row->is_decided_by_guess && !is_excused)};

    ha_find_objections(e, today, d, offer.has);
    if (!offer.has[HA_NO_RIVAL]) {
        add_drills(e, d, &offer);
    }
    if (!d->downtime_s.is_known) {
        offer.downtime_s = s->mttff_s.is_known ? 1 / s->mttff_s.value : HUGE_VAL;
    }
    if (d->migration != NULL) {
        offer.upheaval = ha_moves_store(e, d) ? HA_MOVES_STORE : HA_MIGRATES_IN_STORE;
    }
    for (uint32_t i = 0; row->finding.target->has_design && i < design->n_workloads;
         i++) {
        offer.n_pods += design->workload[i]->replicas;
    }
    if (row->finding.target->has_design) {
        offer.n_replicas = ha_design_varied(design)->replicas;
        offer.n_places = count_places(design);
        offer.n_api_servers =
            design->has_control_plane ? design->vcluster.cp->replicas : 0;
    }
    offer.price = e->has_prices ? row->usd_month : offer.n_pods;
    offer.topology = topology_of(row->finding.target, offer.n_pods);
    return offer;
}

/* The compared designs in the order of their names, and then the proposals. */
static const uint32_t *order_by_name(const struct ha_estimates *e)
{
    uint32_t *order = sim_arena_calloc(e->arena, e->n_designs, sizeof(*order));

    for (uint32_t i = 0; i < e->n_designs; i++) {
        uint32_t at = i;

        for (; at > 0 && (i < e->n_compared || at > e->n_compared) &&
               strcmp(e->design[order[at - 1]].name, e->design[i].name) > 0;
             at--) {
            order[at] = order[at - 1];
        }
        order[at] = i;
    }
    return order;
}

/* ---- other downtimes ---- */

static struct ha_contender offer_at(const struct ha_estimates *e,
                                    struct ha_contender offer, uint32_t design,
                                    double factor)
{
    const struct ha_advice_row *row = &e->row[e->design[design].row];

    offer.downtime_s *= factor;
    offer.factor = factor;
    if (e->slo.is_asked && fabs(factor - 1) >= HA_SMALL_FRAC) {
        offer.verdict = ha_slo_judge_scaled(&e->slo, ha_focus(&row->finding), factor);
    }
    return offer;
}

static bool are_equal(double a_s, double b_s)
{
    return !ha_is_less(a_s, b_s) && !ha_is_less(b_s, a_s);
}

/* Designs with equal downtimes, here and at the best estimates, differ in their
 * verdicts only by chance. */
static bool are_twins(const struct ha_estimates *e, const struct ha_contender *offer,
                      uint32_t i, uint32_t k)
{
    return are_equal(offer[i].downtime_s, offer[k].downtime_s) &&
           are_equal(e->design[i].choice_s, e->design[k].choice_s);
}

uint32_t ha_winner_at(const struct ha_estimates *e, const struct ha_contest *contest,
                      uint32_t chosen, const double *factor)
{
    struct ha_contender *offer =
        sim_arena_calloc(e->arena, e->n_designs, sizeof(*offer));
    struct ha_contest c = *contest;

    c.offer = offer;
    for (uint32_t i = 0; i < e->n_designs; i++) {
        offer[i] = offer_at(e, contest->offer[i], i, factor[i]);
    }
    const uint32_t other = choose(e, &c, false).design;

    const double more_usd = offer[other].price - offer[chosen].price;
    const bool is_needed =
        offer[other].verdict == HA_SLO_MET && offer[chosen].verdict == HA_SLO_MISSED;
    /* These verdicts are extrapolated, so an undecided one is no reason to pay more. */
    const double least_frac =
        more_usd >= HA_LEAST_USD && !is_needed ? HA_WORTH_FRAC : HA_SMALL_FRAC;

    /* A plan spares a migration that meets no SLO. But failure rates so high that every
     * design misses it are no reason to prefer the one with more downtime. */
    const bool is_spared = e->design[chosen].migration != NULL &&
                           offer[other].verdict == HA_SLO_MISSED &&
                           offer[other].downtime_s > offer[chosen].downtime_s;

    if (is_spared || are_twins(e, offer, other, chosen) ||
        (more_usd > -HA_LEAST_USD &&
         !is_surely_less(e, &c, other, chosen, least_frac))) {
        return chosen;
    }
    return other;
}

/* Does a design differ from the winner by a setting that lint warns of? */
static bool has_worse_setting(const struct ha_contender *o,
                              const struct ha_contender *won)
{
    return o->topology == won->topology && o->n_warnings > won->n_warnings;
}

/* Returns a design of another price that other random numbers could have made the
 * choice: the gain of the dearer one is within its noise of 5%, and it does not win a
 * tie anyway. Else NULL. */
static const char *find_tied(const struct ha_estimates *e, struct ha_contest *c,
                             uint32_t chosen)
{
    const struct ha_contender *offer = c->offer;

    for (uint32_t i = 0; i < e->n_designs; i++) {
        const double more_usd = offer[i].price - offer[chosen].price;
        const uint32_t dear = more_usd > 0 ? i : chosen;
        const uint32_t cheap = more_usd > 0 ? chosen : i;
        const double lead_s = offer[cheap].downtime_s - offer[dear].downtime_s;
        const bool loses_tie =
            i == cheap &&
            (offer[i].is_outdone || (offer[i].tolerance < offer[chosen].tolerance &&
                                     -more_usd < HA_TIED_PRICE_FRAC * offer[i].price));

        if (!offer[i].is_out && !loses_tie && e->design[i].migration == NULL &&
            ha_counted_size(&offer[i]) == ha_counted_size(&offer[chosen]) &&
            !offer[i].has[HA_FURTHER_SITE] &&
            !has_worse_setting(&offer[i], &offer[chosen]) &&
            fabs(more_usd) >= HA_LEAST_USD &&
            lead_s > HA_SMALL_FRAC * offer[cheap].downtime_s &&
            offer[cheap].downtime_s < FAR_APART * offer[dear].downtime_s &&
            fabs(lead_s - HA_WORTH_FRAC * offer[cheap].downtime_s) <
                noise_s(e, c, dear, cheap)) {
            return e->design[i].name;
        }
    }
    return NULL;
}

/* Returns the first rule that warns more of one design than of another, or NULL. */
static const struct ha_lint_rule *first_warning(const struct ha_estimates *e,
                                                uint32_t of, uint32_t than)
{
    for (const struct ha_lint_rule *r = ha_lint_rules;
         r < ha_lint_rules + HA_N_LINT_RULES; r++) {
        if (own_warnings(e, &e->design[of].best->lint, r) >
            own_warnings(e, &e->design[than].best->lint, r)) {
            return r;
        }
    }
    return NULL;
}

/* Notes which designs equal the winner, and which one has lost narrowly: the user's
 * own, if it is one of those. */
static void note_ties(const struct ha_estimates *e, const struct ha_contest *c,
                      struct ha_choice *choice)
{
    const struct ha_contender *won = &c->offer[choice->design];
    const bool is_value = choice->design < e->n_compared || e->setup.is_shared;
    const uint32_t n = is_value && !e->setup.is_shared ? e->n_compared : e->n_designs;
    uint32_t second = choice->design;

    for (const uint32_t *i = c->order; i < c->order + n; i++) {
        const struct ha_contender *o = &c->offer[*i];

        if (e->setup.is_shared && e->design[*i].standing != HA_CONTENDS) {
            continue; /* No row has its figures under its name. */
        }
        if (o != won && o->is_tied && won->is_tied && is_value) {
            ha_words_add(&choice->equals, e->arena, e->row[e->design[*i].row].title);
        }
        if (o->is_outdone ||
            (o->is_warned && (o->topology == won->topology ||
                              (o->has[HA_UNSOUND_QUORUM] && o->price < won->price)))) {
            second = second == choice->design || *i == c->present ? *i : second;
            if (o->price < won->price - HA_LEAST_USD) {
                choice->reason = HA_ADVICE_OUTDOES;
            }
        }
    }
    choice->runner_up = second;
    if (c->offer[second].is_warned) {
        choice->warning = first_warning(e, second, choice->design);
    }
}

/* Notes a file that has lost only as it is written: the user's own, if it is one of
 * those. */
static void note_written(const struct ha_estimates *e, const struct ha_contest *c,
                         struct ha_choice *choice)
{
    const struct ha_advice_row *won = ha_file_row(e, &e->design[choice->design]);

    for (const uint32_t *i = c->order; i < c->order + e->n_designs; i++) {
        const struct ha_advice_row *lost = ha_file_row(e, &e->design[*i]);

        if (!c->offer[*i].is_worse_as_written || lost == won) {
            continue;
        }
        if (choice->worse_as_written == NULL || lost == &e->row[e->start]) {
            choice->worse_as_written = lost->title;
            choice->better_as_written = won->title;
        }
        if (c->offer[*i].price < c->offer[choice->design].price - HA_LEAST_USD) {
            choice->reason = HA_ADVICE_OUTDOES;
        }
    }
}

/* Notes the cheaper design that comes closest to the winner, among those that have lost
 * for a failure. If today's design misses --survive too, the head names that
 * already. */
static void note_frail(const struct ha_estimates *e, const struct ha_contest *c,
                       struct ha_choice *choice)
{
    const struct ha_contender *won = &c->offer[choice->design];
    int most = -1;

    for (const uint32_t *i = c->order; i < c->order + e->n_designs; i++) {
        const struct ha_contender *o = &c->offer[*i];
        const struct ha_advice_row *row = &e->row[e->design[*i].row];
        const bool is_step_back = (o->is_passed_over && o->has[HA_GIVES_UP_FAILURE]) ||
                                  (row->lacks_loss && !e->row[e->start].lacks_loss);
        const bool has_lost =
            is_step_back || o->is_outdone || o->is_warned || ha_is_barred(o);
        const bool is_cheaper =
            !o->has[HA_UNSURE_SAVING] && o->price < won->price - HA_LEAST_USD;
        const bool is_closest = o->tolerance < won->tolerance && o->tolerance > most;
        const bool is_value =
            row->origin != HA_ORIGIN_FILES &&
            (!e->setup.is_shared || e->design[*i].standing == HA_CONTENDS);

        if (has_lost && is_cheaper && is_closest && is_value) {
            most = o->tolerance;
            choice->frail = row->title;
            choice->frail_failure =
                most / 2 < won->tolerance / 2
                    ? ha_failure_words((enum ha_survives)(most / 2 + 1))
                    : HA_DRAIN_WORDS;
        }
    }
}

/* Notes the cheapest compared design that has lost only because a change must save more
 * than it does. */
static void note_small_saving(const struct ha_estimates *e, const struct ha_contest *c,
                              struct ha_choice *choice)
{
    const double price_now = c->offer[choice->design].price;
    double least = price_now - HA_LEAST_USD;

    if (choice->reason != HA_ADVICE_PRESENT || !e->has_prices) {
        return;
    }
    for (const uint32_t *i = c->order; i < c->order + e->n_designs; i++) {
        const struct ha_contender *o = &c->offer[*i];
        const bool saves_little = o->price > (1 - HA_CHEAPER_FRAC) * price_now;

        if (o->is_good && saves_little && o->price < least &&
            e->design[*i].origin != HA_ORIGIN_PROPOSED) {
            least = o->price;
            choice->barely_cheaper = e->row[e->design[*i].row].title;
        }
    }
}

/* If no row is the user's design, the path begins at the value that was typed first.
 * But what a row gives up or adds must be judged against the files. */
static struct ha_path path_of_files(const struct ha_estimates *e)
{
    const struct ha_variant files = ha_variant_of_files(e->comparison);
    struct ha_path path = e->path;

    path.start = ha_waypoint_of(e->all, &files);
    return path.start->variant.refusal == NULL ? path : e->path;
}

static void fill_contest(const struct ha_estimates *e, const struct ha_path *today,
                         struct ha_contest *c)
{
    for (uint32_t i = 0; i < c->n; i++) {
        c->offer[i] = offer_of(e, today, &e->design[i]);
        c->offer[i].keeps_store = !c->lacks_present &&
                                  e->path.start->lint.design != NULL &&
                                  !ha_moves_store(e, &e->design[i]);
    }
    ha_add_tie_figures(e, c->offer);
    if (e->all->is_direct && !c->has_slo && !e->wishes.path.has_survive) {
        ha_doubt_single_points(c);
    }
}

struct ha_choice ha_choose(const struct ha_estimates *e)
{
    const uint32_t n = e->n_designs;
    struct ha_choice choice = {
        .design = e->start_design, .saving = n, .runner_up = e->start_design};

    if (n == 1 || !e->recommends) {
        choice.reason = n == 1 ? HA_ADVICE_ONLY : HA_ADVICE_NONE;
        return choice;
    }
    struct ha_contender *offer = sim_arena_calloc(e->arena, n, sizeof(*offer));
    double *pairs_s = sim_arena_calloc(e->arena, (size_t)n * n, sizeof(*pairs_s));
    struct ha_contest c = {n,       e->start_design,          offer, e->slo.is_asked,
                           pairs_s, .order = order_by_name(e)};

    c.lacks_present = e->comparison != NULL &&
                      e->comparison->baseline == e->comparison->n_targets &&
                      ha_advice_differs_from_files(&e->design[e->start_design].written);

    const struct ha_path today = c.lacks_present ? path_of_files(e) : e->path;

    fill_contest(e, &today, &c);

    const struct ha_winner winner = choose(e, &c, false);
    const struct ha_contender *won = &offer[winner.design];

    choice.design = winner.design;
    choice.reason = winner.reason;
    note_ties(e, &c, &choice);
    note_written(e, &c, &choice);
    note_frail(e, &c, &choice);
    note_small_saving(e, &c, &choice);
    for (const struct ha_contender *o = offer; o < offer + n; o++) {
        if (o->is_passed_over && !o->has[HA_GIVES_UP_FAILURE]) {
            choice.cramped = e->row[e->design[o - offer].row].title;
            choice.lost_headroom = ha_lost_headroom(&today, e->design[o - offer].root);
        }
        choice.warned |= (uint64_t)has_worse_setting(o, won) << (o - offer);
    }
    const uint32_t cheapest = choose(e, &c, true).design;

    if (winner.reason == HA_ADVICE_NEAR_BEST) {
        choice.tied = find_tied(e, &c, winner.design);
    }
    if (offer[cheapest].price < won->price - HA_LEAST_USD ||
        (won->verdict == HA_SLO_MISSED &&
         is_surely_less(e, &c, cheapest, winner.design, HA_SMALL_FRAC))) {
        choice.saving = cheapest;
        if (winner.reason != HA_ADVICE_UNDECIDED) {
            choice.reason = HA_ADVICE_IN_PLACE;
        }
    }
    choice.estimates = e;
    choice.contest = memcpy(sim_arena_alloc(e->arena, sizeof(c)), &c, sizeof(c));
    return choice;
}
