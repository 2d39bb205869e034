/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A cell has a short and a long form, of which a table takes the one that fits. */
#include "models/wording/design_cells.h"

#include <math.h>
#include <string.h>
#include <stdio.h>

#include "models/text/estimate_text.h"
#include "models/text/labels.h"
#include "models/text/phrases.h"
#include "models/text/printable.h"
#include "sim/model.h"

#define MOST_SETTING 28 /* columns of a varied value */

#define TEXT(...) sim_arena_printf(arena, __VA_ARGS__)

/* ---- figures ---- */

struct ha_text ha_downtime_estimate(const struct ha_downtime *downtime)
{
    return ha_about(fmax(downtime->printed_s.value, 0),
                    downtime->has_third_digit ? 3 : 2);
}

const char *ha_downtime_cell(struct sim_arena *arena,
                             const struct ha_downtime *downtime)
{
    const struct ha_text time =
        ha_about(ha_downtime_level_s(downtime), ha_downtime_digits(downtime));

    switch (downtime->form) {
    case HA_DOWNTIME_UNSEEN:
        return TEXT("none in %.0f yr", downtime->simulated_years);
    case HA_DOWNTIME_BOUND:
        return TEXT("under %s", time.s);
    case HA_DOWNTIME_RANGE:
        return TEXT("%s", ha_duration_interval(downtime->printed_s).s);
    case HA_DOWNTIME_VAGUE:
        return TEXT("%s ±%.0f%%", time.s, ha_downtime_margin_percent(downtime));
    case HA_DOWNTIME_SHARP:
        return TEXT("%s", time.s);
    default:
        return "unknown";
    }
}

static const char *availability_text(struct sim_arena *arena,
                                     const struct ha_closed_answer *a,
                                     const struct ha_downtime *downtime)
{
    const int n = a->table.n_decimals;

    if (downtime->form < HA_DOWNTIME_BOUND) {
        return downtime->form == HA_DOWNTIME_UNSEEN ? "no outage" : "unknown";
    }
    return TEXT("%s%.*f%%", ha_downtime_is_upper_end(downtime) ? ">" : "", n,
                ha_availability_percent(downtime, a->question.year_s, n));
}

static const char *interval_text(struct sim_arena *arena, struct sim_estimate time_s)
{
    return time_s.is_known && time_s.low < time_s.high
               ? TEXT("%s", ha_duration_interval(time_s).s)
               : "-";
}

static const char *cautious_text(struct sim_arena *arena,
                                 const struct ha_downtime *downtime)
{
    if (downtime->cautious_s.is_known) {
        return TEXT("%s", ha_about(downtime->cautious_s.value, 2).s);
    }
    return downtime->has_doubts ? "unknown" : "same";
}

const char *ha_within_cell(struct sim_arena *arena,
                           const struct ha_share_within *within)
{
    if (!within->printed.is_known) {
        return "-";
    }
    return within->is_range ? TEXT("%s%%", ha_of_100_interval(within->printed).s)
                            : TEXT("%.*f%%", within->n_decimals, within->percent);
}

struct ha_text ha_quorum_cell(const struct ha_quorum_figures *quorum)
{
    const double years = quorum->years > 0 ? ha_quorum_years(quorum->years, round) : 0;
    struct ha_text text = {"-"};

    if (years > 0) {
        snprintf(text.s, sizeof(text.s), "%g%s %s",
                 years < 1 ? years * (SIM_YEAR_S / 86400) : years,
                 quorum->is_bound ? "+" : "", years < 1 ? "d" : "yr");
    }
    return text;
}

const char *ha_met_words(enum ha_verdict verdict)
{
    return verdict == HA_SLO_MISSED ? "not met" : ha_verdict_word(verdict);
}

const char *ha_met_words_with_reason(struct sim_arena *arena,
                                     const struct ha_design_figures *f,
                                     double sure_frac)
{
    static const char *const reasons[HA_N_REASONS] = {
        [HA_REASON_UNREACHABLE] = "unreachable",
        [HA_REASON_UNREAD] = "unread input",
        [HA_REASON_DOUBT] = "an assumption",
        [HA_REASON_OMISSION] = "excluded losses"};
    const enum ha_reason reason = f->judgement.slo_reason;
    const char *verdict = ha_met_words(f->judgement.slo);

    if (reason == HA_REASON_DOWNTIME && f->within.printed.low >= sure_frac) {
        return TEXT("%s on average", verdict);
    }
    return reasons[reason] != NULL ? TEXT("%s (%s)", verdict, reasons[reason])
                                   : verdict;
}

const char *ha_slo_title(struct sim_arena *arena, const struct ha_asked_slo *slo)
{
    return slo->window_s > 0
               ? TEXT("%s%% per %s", slo->target, ha_length_of_time(slo->window_s).s)
               : TEXT("%s%%", slo->target);
}

/* ---- cells ---- */

static struct ha_table_cell two_forms(const char *brief, const char *whole)
{
    return (struct ha_table_cell){.text = {NULL, brief, whole}};
}

static struct ha_table_cell plain(const char *text)
{
    return two_forms(text, text);
}

/* The long form has the figure, if there is one, before the verdict: "96%, met". */
static struct ha_table_cell judged(struct sim_arena *arena, const char *figure,
                                   enum ha_verdict verdict)
{
    static const enum ha_tone tone[] = {[HA_SLO_MET] = HA_TONE_FINE,
                                        [HA_SLO_MISSED] = HA_TONE_FAULT,
                                        [HA_SLO_OPEN] = HA_TONE_PLAIN};
    const char *word = ha_met_words(verdict);
    struct ha_table_cell cell =
        two_forms(word, figure != NULL ? TEXT("%s, %s", figure, word) : word);

    cell.tone = tone[verdict];
    return cell;
}

static struct ha_table_cell slo_cell(struct sim_arena *arena,
                                     const struct ha_closed_answer *a,
                                     const struct ha_design_figures *f)
{
    const char *share = ha_within_cell(arena, &f->within);

    if (!a->question.slo.is_asked || f->is_best_case) {
        return plain(share);
    }
    return judged(arena, f->within.printed.is_known ? share : NULL, f->judgement.slo);
}

static struct ha_table_cell recovery_cell(struct sim_arena *arena,
                                          struct ha_objective objective,
                                          struct ha_recovery_time own)
{
    const char *time = NULL;

    if (own.is_known) {
        time = isinf(own.time_s) ? "unbounded" : TEXT("%s", ha_about(own.time_s, 2).s);
    }
    if (objective.is_asked) {
        return judged(arena, time, own.is_met ? HA_SLO_MET : HA_SLO_MISSED);
    }
    return plain(time != NULL ? time : "-");
}

static struct ha_table_cell effect_cell(struct sim_arena *arena,
                                        const struct ha_closed_answer *a,
                                        const struct ha_design_figures *f,
                                        enum ha_table_failure failure)
{
    static const char *const words[] = {[HA_EFFECT_UNTESTED] = "-",
                                        [HA_EFFECT_STAYS_UP] = "stays up",
                                        [HA_EFFECT_FAILS_OVER] = "fails over",
                                        [HA_EFFECT_UNDECIDED] = "undecided",
                                        [HA_EFFECT_NOT_GUARANTEED] = "not guaranteed",
                                        [HA_EFFECT_CAN_GO_DOWN] = "can go down",
                                        [HA_EFFECT_GOES_DOWN] = "goes down",
                                        [HA_EFFECT_MEASURED] = NULL};
    const struct ha_effect *effect = &f->effect[failure];
    const struct ha_stops *stops = &effect->stops;
    const struct ha_cell_parts parts = ha_cell_parts_of(&stops->ways);
    struct ha_table_cell cell = plain(words[effect->kind]);

    if (effect->kind == HA_EFFECT_MEASURED) {
        cell = plain(TEXT("%s", ha_stops_effect(stops).s));
    }
    if (effect->kind == HA_EFFECT_MEASURED && parts.n > 1) {
        cell.first = TEXT("%s", ha_stops_state(stops).s);
        cell.note = TEXT("%s", ha_stops_risk(stops).s);
        cell.is_tall = true;
    } else if (ha_has_partial_risk(effect)) {
        cell.first = TEXT("%s", ha_stops_state(stops).s);
        cell.note = TEXT("%.0f%% risk", ha_risk_percent(parts.part[0].share));
    }
    if (ha_is_tolerated(effect) || a->table.marks_faults[ha_failure_column(failure)]) {
        cell.tone = ha_effect_tone(effect);
    }
    return cell;
}

/* Without a volume, the frequency depends on how often the pods move. */
static struct ha_table_cell data_cell(struct sim_arena *arena,
                                      const struct ha_data_figures *data)
{
    const bool is_in_pods = data->storage == HA_STORED_IN_PODS;
    const double years = ha_data_years(data);
    const struct ha_quorum_figures time = {.years = years,
                                           .is_bound = years >= HA_MOST_QUORUM_YEARS};
    struct ha_table_cell cell = plain(is_in_pods ? "no volume" : "-");

    if (data->is_known) {
        cell = plain(TEXT("%s", ha_quorum_cell(&time).s));
    }
    if (is_in_pods || data->storage == HA_STORED_ON_ONE_MACHINE) {
        cell.tone = HA_TONE_FAULT;
    }
    return cell;
}

static struct ha_table_cell by_hand_cell(struct sim_arena *arena,
                                         const struct ha_rescue_figures *rescue)
{
    const struct ha_quorum_figures time = {.years = rescue->years};

    /* Beside another row's estimate, a loose bound would read as a higher rate. */
    if (rescue->is_bound) {
        return plain("none seen");
    }
    return plain(TEXT("%s", ha_quorum_cell(&time).s));
}

static struct ha_table_cell writes_cell(const struct ha_rescue_figures *rescue)
{
    struct ha_table_cell cell = plain(rescue->risks_writes ? "yes" : "no");

    cell.tone = rescue->risks_writes ? HA_TONE_FAULT : HA_TONE_FINE;
    return rescue->is_asked || rescue->risks_writes ? cell : plain("-");
}

/* What has no price follows the price, and gets a second line on a slide. Further sites
 * belong to the cluster's cost, if that has a column. */
static struct ha_table_cell cost_cell(struct sim_arena *arena,
                                      const struct ha_design_table *table,
                                      struct ha_price price, bool is_cluster)
{
    const double usd = is_cluster ? price.cluster_usd_month : price.usd_month;
    const char *cost = price.is_known ? TEXT("%s", ha_money(usd).s) : "unknown";
    const char *more = NULL;

    if (!table->has_prices || (is_cluster && !table->clusters_differ)) {
        return plain("-");
    }
    if (price.n_more_sites > 0 && is_cluster == table->clusters_differ) {
        more = ha_agreeing(price.n_more_sites, "+ 1 site",
                           TEXT("+ %u more sites", price.n_more_sites));
    } else if (ha_members_lack_price(&price.members) &&
               is_cluster == table->clusters_differ) {
        more = "+ hardware";
    }
    if (price.needs_licence && !table->all_need_licence && !is_cluster) {
        more = ha_join(arena, more, "+ licence");
    }
    struct ha_table_cell cell = plain(ha_join(arena, cost, more));

    cell.first = more != NULL ? cost : NULL;
    cell.note = more;
    return cell;
}

static struct ha_table_cell setting_cell(struct sim_arena *arena, const char *text)
{
    return plain(text != NULL ? TEXT("%s", ha_short(text, MOST_SETTING).s) : "-");
}

static bool is_domain(enum ha_column_kind k)
{
    return k >= HA_COLUMN_DOMAIN && k < HA_COLUMN_DOMAIN + HA_MOST_NAMED_DOMAINS;
}

struct ha_table_cell ha_design_cell(struct sim_arena *arena,
                                    const struct ha_closed_answer *a,
                                    const struct ha_answer_row *r,
                                    enum ha_column_kind k)
{
    const struct ha_design_figures *f = &r->design;

    if (k < HA_COLUMN_REPLICAS) {
        return setting_cell(arena, r->value.of[1 + k - HA_COLUMN_SETTING]);
    }
    if (is_domain(k)) {
        return effect_cell(arena, a, f,
                           HA_MEMBER_FAILS + (unsigned)(k - HA_COLUMN_DOMAIN));
    }
    switch (k) {
    case HA_COLUMN_REPLICAS:
        return plain(TEXT("%u", f->n_replicas));
    case HA_COLUMN_MEMBERS:
        return plain(f->n_members > 0 ? TEXT("%u", f->n_members) : "-");
    case HA_COLUMN_NODES:
        return plain(TEXT("%u", f->n_nodes));
    case HA_COLUMN_AVAILABILITY:
        return plain(availability_text(arena, a, &f->downtime));
    case HA_COLUMN_DOWNTIME:
        return plain(ha_downtime_cell(arena, &f->downtime));
    case HA_COLUMN_INTERVAL:
        return plain(interval_text(arena, f->downtime.own_s));
    case HA_COLUMN_OTHER_READING:
        return plain(cautious_text(arena, &f->downtime));
    case HA_COLUMN_SLO:
        return slo_cell(arena, a, f);
    case HA_COLUMN_RTO:
        return recovery_cell(arena, a->question.rto, f->rto);
    case HA_COLUMN_RPO:
        return recovery_cell(arena, a->question.rpo, f->rpo);
    case HA_COLUMN_NODE:
        return effect_cell(arena, a, f, HA_NODE_FAILS);
    case HA_COLUMN_ZONE:
        return effect_cell(arena, a, f, HA_ZONE_FAILS);
    case HA_COLUMN_QUORUM:
        return plain(TEXT("%s", ha_quorum_cell(&f->quorum).s));
    case HA_COLUMN_BY_HAND:
        return by_hand_cell(arena, &f->rescue);
    case HA_COLUMN_WRITES:
        return writes_cell(&f->rescue);
    case HA_COLUMN_DATA:
        return data_cell(arena, &f->data);
    case HA_COLUMN_DRAIN:
        return effect_cell(arena, a, f, HA_NODE_FAILS_IN_DRAIN);
    case HA_COLUMN_REGION:
        return effect_cell(arena, a, f, HA_REGION_FAILS);
    case HA_COLUMN_COST:
    case HA_COLUMN_CLUSTER_COST:
        return cost_cell(arena, &a->table, f->price, k == HA_COLUMN_CLUSTER_COST);
    default:
        return plain(
            TEXT("%s", ha_outcome_text(&f->outcomes,
                                       (enum ha_outcome_kind)(k - HA_COLUMN_OUTCOME))
                           .s));
    }
}

/* ---- headings ---- */

static struct ha_table_cell slo_heading(struct sim_arena *arena,
                                        const struct ha_asked_slo *slo)
{
    if (!slo->is_asked) {
        return plain(TEXT("%s at %s%%", slo->periods_title, slo->target));
    }
    return two_forms(
        TEXT("SLO %s", ha_slo_title(arena, slo)),
        TEXT("%s within error budget", slo->window_s > 0 ? "Periods" : "Years"));
}

static struct ha_table_cell objective_heading(struct sim_arena *arena, const char *name,
                                              struct ha_objective objective)
{
    return plain(objective.is_asked
                     ? TEXT("%s %s", name, ha_length_of_time(objective.most_s).s)
                     : name);
}

static struct ha_table_cell heading_of(struct sim_arena *arena,
                                       const struct ha_closed_answer *a,
                                       enum ha_column_kind k)
{
    static const char *const fixed[HA_N_COLUMNS] = {
        [HA_COLUMN_MEMBERS] = "etcd members",
        [HA_COLUMN_NODES] = "Nodes",
        [HA_COLUMN_AVAILABILITY] = "Availability",
        [HA_COLUMN_OTHER_READING] = "Other reading",
        [HA_COLUMN_NODE] = "If a node fails",
        [HA_COLUMN_ZONE] = "If a zone fails",
        [HA_COLUMN_QUORUM] = "Quorum lost every",
        [HA_COLUMN_BY_HAND] = "Manual recovery every",
        [HA_COLUMN_WRITES] = "One failure can lose writes",
        [HA_COLUMN_DATA] = "Data lost every",
        [HA_COLUMN_DRAIN] = "If a node fails during a drain",
        [HA_COLUMN_REGION] = "If a region fails",
        [HA_COLUMN_CLUSTER_COST] = "Cluster cost/mo"};
    const struct ha_design_question *q = &a->question;
    const struct ha_text counted = ha_outages_from(a->basis.min_outage_s);

    if (k < HA_COLUMN_REPLICAS) {
        const char *setting = a->table.setting.of[1 + k - HA_COLUMN_SETTING];

        return plain(setting != NULL ? ha_capital(arena, setting) : "");
    }
    if (is_domain(k)) {
        const uint32_t i = k - HA_COLUMN_DOMAIN;
        const char *name = i < q->domains.n ? q->domains.name[i] : "";

        return plain(TEXT("If %s %s fails", ha_article(name), name));
    }
    switch (k) {
    case HA_COLUMN_REPLICAS:
        return plain(a->table.has_machines ? "Nodes" : "Replicas");
    case HA_COLUMN_DOWNTIME:
        return two_forms(TEXT("%s per year%s", q->loss_title, counted.s),
                         TEXT("%s/yr%s", q->loss_title, counted.s));
    case HA_COLUMN_INTERVAL:
        return plain(TEXT("%.4g%% confidence interval", 100 * q->confidence));
    case HA_COLUMN_SLO:
        return slo_heading(arena, &q->slo);
    case HA_COLUMN_RTO:
        return objective_heading(arena, "RTO", q->rto);
    case HA_COLUMN_RPO:
        return objective_heading(arena, "RPO", q->rpo);
    case HA_COLUMN_COST:
        return plain(a->table.clusters_differ ? "Design cost/mo" : "Cost/mo");
    default:
        return plain(
            fixed[k] != NULL
                ? fixed[k]
                : a->current->design.outcome_name[k - HA_COLUMN_OUTCOME].heading.s);
    }
}

struct ha_table_column ha_design_column(struct sim_arena *arena,
                                        const struct ha_closed_answer *a,
                                        enum ha_column_kind k)
{
    static const char *const sample[HA_N_COLUMNS] = {[HA_COLUMN_AVAILABILITY] =
                                                         "99.9999%",
                                                     [HA_COLUMN_DOWNTIME] = "49.5 min",
                                                     [HA_COLUMN_SLO] = "undecided",
                                                     [HA_COLUMN_QUORUM] = "1000+ yr"};

    return (struct ha_table_column){heading_of(arena, a, k), sample[k]};
}

/* ---- names and headings ---- */

#define LEAST_HEAD 9 /* A heading of this width needs no second line. */

const char *ha_table_name(struct sim_arena *arena, const struct ha_answer_row *r,
                          bool is_short)
{
    const char *name = is_short ? r->short_name : r->name;

    if (!r->is_current) {
        return name;
    }
    const bool is_value = is_short && r->value.of[0] != NULL;

    return TEXT(r->has_rival_name && !is_value ? "Current (%s)" : "%s (current)", name);
}

const char *ha_name_heading(const struct ha_design_table *table, bool is_short)
{
    return is_short && table->shared_name != NULL ? table->shared_name : "design";
}

/* The lines are filled from the bottom, so that an article stays with its noun. */
struct ha_wrapped_heading ha_wrap_heading(struct sim_arena *arena, const char *text)
{
    for (int width = LEAST_HEAD;; width++) {
        char *rest = sim_arena_strdup(arena, text);
        struct ha_wrapped_heading h = {.width = 0};

        for (int i = HA_HEAD_LINES; i-- > 0;) {
            char *from = rest;

            while (ha_text_width(from) > width && strchr(from, ' ') != NULL) {
                from = strchr(from, ' ') + 1;
            }
            h.line[i] = sim_arena_strdup(arena, from);
            h.width = (int)fmax(h.width, ha_text_width(from));
            from[from > rest ? -1 : 0] = '\0';
        }
        if (*rest == '\0') {
            return h;
        }
    }
}
