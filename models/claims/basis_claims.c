/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A deck must stand without its author, so it says what was simulated, and what not. */
#include "models/claims/basis_claims.h"

#include "models/claims/assumption_claims.h"
#include "models/claims/rate_claims.h"
#include "models/claims/rescue_claims.h"
#include "models/text/short_list.h"

static enum ha_figure_source source_of(const struct ha_closed_answer *a)
{
    if (a->nodes != NULL) {
        return HA_BY_SCHEDULING;
    }
    return a->basis.is_simulated ? HA_BY_SIMULATION : HA_BY_GIVEN_RATES;
}

void ha_choose_basis_title(struct ha_claims *list)
{
    ha_claim_figures_rest_on(list, NULL, source_of(list->answer));
}

/* The host is named as far as all rows share it. Regions have a host each. */
void ha_choose_designs_subject(struct ha_claims *list)
{
    const struct ha_closed_answer *a = list->answer;
    const struct ha_answer_row *then = a->recommended;
    const char **product = NULL;
    const char **store = NULL;
    struct ha_designs_terms terms = {.n_products = 0};
    bool shares_zones = a->basis.is_simulated && !then->design.has_regions;
    bool shares_nodes = then->basis.n_nodes >= then->design.n_zones;

    HA_FOR_ROWS(r, a) {
        ha_add_name(list->arena, &product, &terms.n_products, r->basis.product);
        if (r->basis.store != NULL) {
            ha_add_name(list->arena, &store, &terms.n_stores, r->basis.store);
        }
        shares_zones &= r->design.n_zones == then->design.n_zones;
        shares_nodes &= r->basis.n_nodes == then->basis.n_nodes;
    }
    terms.product = product;
    terms.store = store;
    terms.n_zones = shares_zones ? then->design.n_zones : 0;
    terms.n_nodes = shares_nodes ? then->basis.n_nodes : 0;
    ha_claim_designs_are(list, NULL, terms);
}

void ha_choose_downtime_meaning(struct ha_claims *list)
{
    ha_claim_downtime_means(list, NULL, list->answer->basis);
}

void ha_choose_basis_assumptions(struct ha_claims *list)
{
    const struct ha_closed_answer *a = list->answer;

    ha_choose_notes(list, a->basis.notes.assumed);
    if (a->nodes == NULL) {
        ha_choose_notes(list, a->head.unread.other_store);
        ha_choose_missing_rescue(list);
        ha_choose_range(list);
        ha_choose_cost_scope(list);
    }
}

/* Whoever compares sizes expects the slide `rates`. */
static enum ha_rates_gap rates_gap(const struct ha_claims *list)
{
    const struct ha_closed_answer *a = list->answer;

    if (!a->question.sizes_differ || a->question.n_compared < 2) {
        return HA_NO_RATES_GAP;
    }
    if (a->rates == NULL) {
        return HA_RATES_NOT_SIMULATED;
    }
    return ha_rates_slide(list->arena, a).title.n > 0 ? HA_NO_RATES_GAP
                                                      : HA_RATES_TOO_VAGUE;
}

void ha_choose_basis_exclusions(struct ha_claims *list)
{
    const struct ha_closed_answer *a = list->answer;
    const struct ha_omission_terms terms = {.source = source_of(a),
                                            .uncounted = a->basis.uncounted,
                                            .rates = rates_gap(list)};

    ha_choose_notes(list, a->basis.notes.excluded);
    if (terms.source != HA_BY_GIVEN_RATES) {
        ha_claim_simulation_excludes(list, NULL, terms);
    }
    if (terms.source == HA_BY_SIMULATION) {
        ha_choose_licence(list);
    }
}

void ha_choose_downtime_foot(struct ha_claims *list)
{
    ha_claim_figures_are_of(list, NULL, list->answer->basis);
}

void ha_choose_rates_foot(struct ha_claims *list)
{
    ha_choose_notes(list, list->answer->basis.own_rates);
}

/* Otherwise nobody would see why data is lost more often than a quorum. The foot of a
 * question on data says it already. */
void ha_choose_data_foot(struct ha_claims *list)
{
    const struct ha_closed_answer *a = list->answer;

    if (a->table.rank[HA_COLUMN_DATA] == HA_RANK_ALWAYS &&
        a->basis.measure == HA_MEASURES_API) {
        ha_claim_figures_are_of(list, NULL,
                                (struct ha_basis_facts){.measure = HA_MEASURES_DATA});
    }
}
