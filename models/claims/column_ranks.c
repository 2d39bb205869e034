/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The question and the design choose the columns, and no estimate does. Each column
 * gets a rank, and a table that is too wide drops the lowest ranks.
 *
 * An outage is marked as a fault if it misses a requirement, or if a single failure
 * causes it and another row avoids it. A node failure during a drain is two failures at
 * once, so it is a fault only if --survive asks for it.
 *
 * Each failure domain has a column. Only one that is neither required nor varied gives
 * way in a table that is too wide.
 */
#include "models/claims/column_ranks.h"

#include <math.h>

#include "sim/check.h"

#define MOST_DECIMALS 7

static bool compares(const struct ha_design_question *q)
{
    return q->n_compared > 1 || q->is_search;
}

/* ---- ranks ---- */

/* Returns the decimals of an availability that show two digits of any downtime. */
static int availability_decimals(const struct ha_closed_answer *a)
{
    double n = 1;

    HA_FOR_ROWS(r, a) {
        const double lost_frac =
            ha_downtime_level_s(&r->design.downtime) / a->question.year_s;

        if (r->design.downtime.form >= HA_DOWNTIME_BOUND && lost_frac > 0) {
            n = fmax(n, 1 - floor(log10(100 * lost_frac)));
        }
    }
    return (int)fmin(n, MOST_DECIMALS);
}

static void rank_sizes(struct ha_design_table *t)
{
    for (uint32_t i = 1; i < t->n_settings; i++) {
        t->rank[HA_COLUMN_SETTING + i - 1] = HA_RANK_ALWAYS;
    }
    t->rank[HA_COLUMN_REPLICAS] = t->shows_replicas ? HA_RANK_ALWAYS : HA_RANK_ABSENT;
    t->rank[HA_COLUMN_MEMBERS] = t->shows_members ? HA_RANK_ALWAYS : HA_RANK_ABSENT;
    t->rank[HA_COLUMN_NODES] = t->shows_nodes ? HA_RANK_ALWAYS : HA_RANK_ABSENT;
}

static void rank_figures(const struct ha_closed_answer *a, struct ha_design_table *t)
{
    bool spots_differ = false;

    t->rank[HA_COLUMN_AVAILABILITY] = t->rank[HA_COLUMN_DOWNTIME] = HA_RANK_ALWAYS;
    t->rank[HA_COLUMN_INTERVAL] = HA_RANK_DETAIL;
    if (t->has_other_reading) {
        t->rank[HA_COLUMN_OTHER_READING] = HA_RANK_DETAIL;
    }
    HA_FOR_ROWS(r, a) {
        spots_differ |= r->design.n_spot_nodes != a->current->design.n_spot_nodes;
        if (r->design.quorum.losses_per_year.is_known) {
            t->rank[HA_COLUMN_QUORUM] = HA_RANK_ALWAYS;
        }
    }
    if (t->has_prices && t->clusters_differ) {
        t->rank[HA_COLUMN_CLUSTER_COST] = HA_RANK_ALWAYS;
    }
    /* A design pays a share of all nodes, so spot nodes would lower its cost even if
     * its pods avoid them. Only the cluster's cost shows what they save. */
    if (t->has_prices && !(t->clusters_differ && spots_differ)) {
        t->rank[HA_COLUMN_COST] = HA_RANK_ALWAYS;
    }
}

/* The cells would mean nothing without the failures that destroy data. */
static void rank_data(const struct ha_closed_answer *a, struct ha_design_table *t)
{
    unsigned storages = 0; /* a bit for each */
    bool lacks_failures = false;

    HA_FOR_ROWS(r, a) {
        if (r->design.data.storage != HA_STORED_ELSEWHERE) {
            storages |= 1U << r->design.data.storage;
            lacks_failures |= r->design.data.lacks_failures;
        }
    }
    if ((storages & (storages - 1)) != 0 && !lacks_failures &&
        a->question.occasion != HA_FOR_GATE) {
        t->rank[HA_COLUMN_DATA] = HA_RANK_ALWAYS;
    }
}

/* A question on data asks how often it is lost, and how much of it. */
static void rank_for_data(struct ha_design_table *t)
{
    t->rank[HA_COLUMN_AVAILABILITY] = t->rank[HA_COLUMN_DOWNTIME] = HA_RANK_DETAIL;
    for (unsigned k = 0; k < HA_N_OUTCOMES; k++) {
        t->rank[HA_COLUMN_OUTCOME + k] =
            k == HA_OUTCOME_RESTORE_LOSS ? HA_RANK_ALWAYS : HA_RANK_ABSENT;
    }
    t->rank[HA_COLUMN_DATA] = HA_RANK_ALWAYS;
}

static void rank_objectives(const struct ha_closed_answer *a, struct ha_design_table *t)
{
    const struct ha_design_question *q = &a->question;

    t->rank[HA_COLUMN_SLO] = q->slo.is_asked ? HA_RANK_ALWAYS : HA_RANK_DETAIL;
    HA_FOR_ROWS(r, a) {
        if (r->design.has_regions) {
            t->rank[HA_COLUMN_RTO] = t->rank[HA_COLUMN_RPO] = HA_RANK_VARIED;
        }
    }
    if (q->rto.is_asked) {
        t->rank[HA_COLUMN_RTO] = HA_RANK_ALWAYS;
    }
    if (q->rpo.is_asked) {
        t->rank[HA_COLUMN_RPO] = HA_RANK_ALWAYS;
    }
}

/* An outcome gets a column if the rows clearly differ in it. For a single design, the
 * Failover line gives the outcomes. */
static void rank_outcomes(const struct ha_closed_answer *a, struct ha_design_table *t)
{
    struct ha_outcome_span all = {0};

    HA_FOR_ROWS(r, a) {
        ha_outcome_span_add(&all, &r->design.outcomes);
    }
    for (enum ha_outcome_kind k = 0; k < HA_N_OUTCOMES; k++) {
        enum ha_column_rank *rank = &t->rank[HA_COLUMN_OUTCOME + (unsigned)k];

        if (!ha_outcome_varies(&all, k)) {
            *rank = HA_RANK_ABSENT;
        } else if (!compares(&a->question) || a->question.occasion == HA_FOR_GATE) {
            *rank = HA_RANK_DETAIL;
        } else {
            *rank = t->varies_outcome[k] ? HA_RANK_VARIED : HA_RANK_OUTCOME;
        }
    }
}

static bool is_required(struct ha_tolerance needed, enum ha_table_failure failure)
{
    if (failure == HA_NODE_FAILS_IN_DRAIN) {
        return needed.has_drain;
    }
    if (failure == HA_NODE_FAILS && (needed.has_drain || needed.domains.n > 0)) {
        return false;
    }
    return needed.loss == ha_tolerance_of_failure(failure).loss;
}

/* A single point of failure also shows in the downtime. So its column may give way
 * sooner, unless the design that is asked about or recommended has it. */
static bool only_some_tolerate(const struct ha_closed_answer *a,
                               enum ha_table_failure k)
{
    const enum ha_tone tone = ha_effect_tone(&a->current->design.effect[k]);

    if (k == HA_NODE_FAILS &&
        ha_effect_tone(&a->recommended->design.effect[k]) == HA_TONE_FAULT) {
        return true;
    }
    if (k == HA_NODE_FAILS && ha_is_tolerated(&a->asked->design.effect[k])) {
        return false;
    }
    HA_FOR_ROWS(r, a) {
        if (ha_effect_tone(&r->design.effect[k]) != tone) {
            return true;
        }
    }
    return false;
}

/* A column that nobody has asked for is left out if it only shows the obvious: that
 * every row tolerates a node failure, or that none tolerates a region outage. */
static void rank_failure(const struct ha_closed_answer *a, struct ha_design_table *t,
                         enum ha_table_failure k)
{
    const enum ha_column_kind column = ha_failure_column(k);
    bool differs = false;
    bool is_tolerated = false;
    /* The head names this outage, and the recommendation must not read as its cure. */
    const bool remains = k == HA_ZONE_FAILS && a->recommended != a->asked &&
                         a->recommended->design.tolerates == HA_SURVIVES_NODE &&
                         a->asked->design.tolerates == HA_SURVIVES_NODE;

    HA_FOR_ROWS(r, a) {
        differs |= !ha_same_effect(&r->design.effect[k], &a->current->design.effect[k]);
        is_tolerated |= ha_is_tolerated(&r->design.effect[k]);
    }
    t->marks_faults[column] = is_tolerated && k != HA_NODE_FAILS_IN_DRAIN;
    if (is_required(a->question.survive, k)) {
        t->rank[column] = HA_RANK_ALWAYS;
        t->marks_faults[column] = true;
    } else if (only_some_tolerate(a, k)) {
        t->rank[column] = HA_RANK_VARIED;
    } else if (differs || remains) {
        t->rank[column] = HA_RANK_FAILURE;
    } else if (k != (is_tolerated ? HA_NODE_FAILS : HA_REGION_FAILS)) {
        t->rank[column] = HA_RANK_SAME;
    }
}

static bool is_varied_domain(const struct ha_closed_answer *a, uint32_t i)
{
    HA_FOR_ROWS(r, a) {
        if (r->design.domain[i].n_members != a->current->design.domain[i].n_members) {
            return true;
        }
    }
    return false;
}

static bool is_asked_domain(const struct ha_closed_answer *a, uint32_t i)
{
    return i < a->question.survive.domains.n || is_varied_domain(a, i);
}

static bool domain_decides(const struct ha_closed_answer *a, uint32_t i)
{
    bool does = is_asked_domain(a, i);

    HA_FOR_ROWS(r, a) {
        does |= ha_effect_tone(&r->design.effect[HA_MEMBER_FAILS + i]) == HA_TONE_FAULT;
    }
    return does;
}

uint32_t ha_deciding_domain(const struct ha_closed_answer *a)
{
    uint32_t i = 0;

    while (i < a->question.domains.n && !domain_decides(a, i)) {
        i++;
    }
    return i;
}

static void rank_domain(const struct ha_closed_answer *a, struct ha_design_table *t,
                        uint32_t i)
{
    const enum ha_column_kind column = ha_failure_column(HA_MEMBER_FAILS + i);

    t->marks_faults[column] = i < a->question.survive.domains.n;
    HA_FOR_ROWS(r, a) {
        const struct ha_effect *effect = &r->design.effect[HA_MEMBER_FAILS + i];

        t->marks_faults[column] |= ha_is_tolerated(effect);
        if (effect->kind != HA_EFFECT_UNTESTED) {
            t->rank[column] = is_asked_domain(a, i) ? HA_RANK_ALWAYS : HA_RANK_VARIED;
        }
    }
}

static void rank_failures(const struct ha_closed_answer *a, struct ha_design_table *t)
{
    const struct ha_design_question *q = &a->question;
    bool has_zones = false;
    bool zones_differ = false;

    for (enum ha_table_failure k = 0; k < HA_MEMBER_FAILS; k++) {
        rank_failure(a, t, k);
    }
    for (uint32_t i = 0; i < q->domains.n; i++) {
        rank_domain(a, t, i);
    }
    /* What a varied setting changes comes before two failures at once. */
    if (t->rank[HA_COLUMN_DRAIN] == HA_RANK_VARIED && q->n_compared > 1 &&
        !q->sizes_differ) {
        t->rank[HA_COLUMN_DRAIN] = HA_RANK_FAILURE;
    }
    HA_FOR_ROWS(r, a) {
        has_zones |= r->design.n_zones > 1;
        zones_differ |= r->design.n_zones != a->current->design.n_zones;
    }
    if (!has_zones) {
        return;
    }
    if (q->n_compared > 1 && !q->is_search && (zones_differ || q->sizes_differ)) {
        t->rank[HA_COLUMN_ZONE] = HA_RANK_ALWAYS;
    } else if (a->asked->design.tolerates == HA_SURVIVES_NODE && q->n_compared == 1 &&
               q->survive.loss != HA_SURVIVES_ZONE) {
        t->rank[HA_COLUMN_ZONE] = HA_RANK_VARIED; /* The head names it. */
    }
}

/* Whoever states a recovery asks what it costs. It also changes how long a failure
 * lasts, so that failure keeps its column. */
static void rank_rescue(const struct ha_closed_answer *a, struct ha_design_table *t)
{
    bool is_asked = false;
    bool has_fencing = false;
    bool has_zones = false;

    HA_FOR_ROWS(r, a) {
        is_asked |= r->design.rescue.is_asked;
        has_fencing |= r->design.rescue.fencing_s > 0;
        has_zones |= r->design.n_zones > 1;
    }
    if (!is_asked || a->question.occasion == HA_FOR_GATE) {
        return;
    }
    t->rank[HA_COLUMN_BY_HAND] = HA_RANK_ALWAYS;
    t->rank[HA_COLUMN_WRITES] =
        a->question.rpo.is_asked ? HA_RANK_VARIED : HA_RANK_ALWAYS;
    if (t->rank[HA_COLUMN_DRAIN] == HA_RANK_FAILURE) {
        t->rank[HA_COLUMN_DRAIN] = HA_RANK_SAME; /* It stays only if it fits. */
    }
    if (a->question.has_drills && has_fencing) {
        t->rank[HA_COLUMN_NODE] = HA_RANK_ALWAYS;
    }
    if (a->question.has_drills && has_zones) {
        t->rank[HA_COLUMN_ZONE] = HA_RANK_ALWAYS;
    }
}

struct ha_design_table ha_rank_columns(const struct ha_closed_answer *a)
{
    struct ha_design_table t = a->table;

    SIM_CHECK(a->n_rows > 0 && t.rank[HA_COLUMN_DOWNTIME] == HA_RANK_ABSENT);
    t.n_decimals = availability_decimals(a);
    rank_sizes(&t);
    rank_figures(a, &t);
    rank_objectives(a, &t);
    rank_outcomes(a, &t);
    rank_data(a, &t);
    if (a->question.is_on_data) {
        rank_for_data(&t);
    }
    if (a->question.has_drills) {
        rank_failures(a, &t);
    }
    rank_rescue(a, &t);
    return t;
}

/* ---- fitting ---- */

/* The columns are taken by rank in their short forms, until one does not fit. The space
 * that is left goes to the long forms. */
struct ha_table_layout ha_fit_table(const struct ha_design_table *table,
                                    const struct ha_table_space *space)
{
    static const enum ha_column_kind has_long_form[] = {HA_COLUMN_RTO, HA_COLUMN_RPO,
                                                        HA_COLUMN_DOWNTIME};
    struct ha_table_layout layout = {.form = {HA_FORM_NONE}};
    double used = 0;
    double wanted = 0;

    SIM_CHECK(space->usual <= space->most);
    for (enum ha_column_rank rank = HA_RANK_ALWAYS; rank > HA_RANK_DETAIL; rank--) {
        for (enum ha_column_kind k = 0; k < HA_N_COLUMNS; k++) {
            if (table->rank[k] != rank) {
                continue;
            }
            wanted += space->width[k][HA_FORM_SHORT];
            if (rank == HA_RANK_ALWAYS ||
                wanted <= (rank > HA_RANK_SAME ? space->most : space->usual)) {
                layout.form[k] = HA_FORM_SHORT;
                used = wanted;
            }
        }
    }
    for (size_t i = 0; i < sizeof(has_long_form) / sizeof(*has_long_form); i++) {
        const enum ha_column_kind k = has_long_form[i];
        const double more =
            space->width[k][HA_FORM_LONG] - space->width[k][HA_FORM_SHORT];

        if (layout.form[k] == HA_FORM_SHORT && used + more <= space->usual) {
            layout.form[k] = HA_FORM_LONG;
            used += more;
        }
    }
    return layout;
}

static bool wraps(const struct ha_table_layout *layout,
                  const struct ha_table_space *space)
{
    double used = 0;

    for (enum ha_column_kind k = 0; k < HA_N_COLUMNS; k++) {
        used += space->width[k][layout->form[k]];
    }
    return used > space->usual;
}

/* The availability is only the downtime in another unit. So it gives way to the columns
 * that a table must have, but to no other. */
struct ha_table_layout ha_fit_unwrapped(const struct ha_design_table *table,
                                        const struct ha_table_space *whole,
                                        const struct ha_table_space *brief)
{
    struct ha_table_layout layout = ha_fit_table(table, whole);
    struct ha_table_layout least = {.has_short_names = true};

    if (!wraps(&layout, whole)) {
        return layout;
    }
    for (enum ha_column_kind k = 0; k < HA_N_COLUMNS; k++) {
        least.form[k] = table->rank[k] == HA_RANK_ALWAYS ? HA_FORM_SHORT : HA_FORM_NONE;
    }
    layout = ha_fit_table(table, brief);
    if (wraps(&least, brief)) {
        layout.form[HA_COLUMN_AVAILABILITY] = HA_FORM_NONE;
    }
    layout.has_short_names = wraps(&layout, whole) && brief->usual > whole->usual;
    return layout;
}
