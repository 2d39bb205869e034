/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `nines plan` found, in its formats. */
#ifndef CLI_PLAN_FORMATS_H
#define CLI_PLAN_FORMATS_H

#include "cli/formats/formats.h"
#include "models/variants/overlay.h"
#include "models/variants/plan/plan.h"

#define CLI_PLAN_CHOICES "table|json|yaml|csv|markdown"

struct cli_plan_view {
    const struct ha_plan *plan;
    const struct ha_overlay *overlay; /* of the best design */
    const char *slo_text;             /* as typed */
    const char *patch;                /* the file that has it; or NULL */
    const struct cli_input *input;    /* for the commands that are proposed */
    bool is_quiet;
    bool is_verbose;
    bool is_stopped;
};

void cli_plan_table(FILE *out, const struct cli_plan_view *view);
void cli_plan_json(FILE *out, const struct cli_plan_view *view);
void cli_plan_yaml(FILE *out, const struct cli_plan_view *view);
void cli_plan_csv(FILE *out, const struct cli_plan_view *view);
void cli_plan_markdown(FILE *out, const struct cli_plan_view *view);

/* The order in which all formats list the designs: those that were found, then the
 * design as it is, then the others that were simulated, by cost. Returns their number.
 * */
uint32_t cli_plan_order(const struct ha_plan *plan, uint32_t *order);

/* "meets", "misses", "undecided", "refused" or "not simulated". */
const char *cli_plan_state(enum ha_plan_state state);

/* What a design changes; "none, the design as it is". */
const char *cli_plan_change(const struct ha_plan_design *design);

#endif
