/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/views/guess_view.h"

json_t *cli_guesses_json(const struct ha_design *design)
{
    json_t *all = json_array();

    for (uint32_t i = 0; i < design->n_guesses; i++) {
        const struct ha_guess *g = &design->guess[i];

        cli_json_push(all, json_pack("{s:o, s:o, s:o}", "workload",
                                     cli_json_text(g->workload->name), "assumed",
                                     cli_json_text(g->taken), "other",
                                     cli_json_text_or_null(g->other)));
    }
    return all;
}

void cli_set_other_reading(json_t *tree, const struct ha_finding *finding)
{
    const struct ha_target *target = finding->target;
    const struct ha_finding *other = target->other_reading;
    const double confidence = finding->result->confidence;

    if (other != NULL || target->lacks_other_reading) {
        cli_json_set(
            tree, "other_reading",
            json_pack(
                "{s:o, s:o, s:o}", "guesses", cli_guesses_json(&target->design),
                "downtime_min_per_year",
                cli_json_estimate(ha_other_downtime_s(finding), 1.0 / 60, confidence),
                "slo_met_share",
                other != NULL
                    ? cli_json_estimate(ha_focus(other)->slo_met_share, 1, confidence)
                    : json_null()));
    }
}

json_t *cli_change_json(struct ha_change_verdict change)
{
    struct sim_arena arena;

    sim_arena_init(&arena);

    json_t *tree = json_pack("{s:s, s:o}", "verdict", ha_change_word(change), "why",
                             cli_json_text(ha_change_why(&arena, change)));

    sim_arena_clear(&arena);
    return tree;
}

enum cli_outcome cli_outcome_of(enum ha_verdict verdict)
{
    if (verdict == HA_SLO_MET) {
        return CLI_PASSED;
    }
    return verdict == HA_SLO_MISSED ? CLI_FAILED : CLI_UNDECIDED;
}
