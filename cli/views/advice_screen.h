/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The first screens of `run`, `compare` and `plan`. The long views have the rest. */
#ifndef CLI_ADVICE_SCREEN_H
#define CLI_ADVICE_SCREEN_H

#include "cli/console/effort.h"
#include "cli/views/screen.h"
#include "models/advice/verdict.h"
#include "models/advice/weakness.h"

struct cli_advice_screen {
    struct cli_screen screen;
    const struct ha_advice *advice;
    const struct ha_weakness *weakness;
    const struct cli_effort *effort;
    bool is_stopped; /* by Ctrl-C or a signal */
    bool is_gate;    /* a change is judged, so no steps are shown */
};

/* The whole screen of `run` (run_screen.c). */
void cli_run_screen(struct cli_advice_screen *s);

/* ---- several designs (designs_screen.c) ---- */

/* Line 1: the design to take. `verdict` gave the exit code. */
void cli_say_choice(struct cli_advice_screen *s, enum ha_verdict verdict);

/* Adds the table, and the steps below it. A plan shows only its first designs. */
void cli_add_designs(struct cli_advice_screen *s, bool is_comparison);

/* The same without the sentences above the table. */
void cli_add_design_table(struct cli_advice_screen *s, bool is_comparison);

/* ---- parts of all (advice_screen.c) ---- */

/* "the API", "web". */
const char *cli_service_words(struct sim_arena *arena, const struct ha_finding *f);
const char *cli_subject(struct cli_advice_screen *s);

/* The downtime of a row; with its interval if that is wide. */
const char *cli_row_time(struct cli_document *doc, const struct ha_advice_row *row);

/* The downtime that the SLO allows in a period. */
const char *cli_allowed_words(struct cli_advice_screen *s,
                              const struct ha_advice_row *row);

/* "only 73 % of years stay within 53 min; 95 % must", of a row whose share is known. */
const char *cli_share_words(struct cli_advice_screen *s,
                            const struct ha_advice_row *row);

/* "a zone", "not even a node". */
const char *cli_survived_words(enum ha_survives survives);

/* "saves" and "a month" of a step. */
const char *cli_gain_words(struct cli_document *doc, const struct ha_step *step);
const char *cli_price_of_step(struct cli_document *doc, const struct ha_step *step);

/* The step with the largest gain that is left to the user; or NULL. */
const struct ha_step *cli_optional_step(const struct ha_advice *advice);

/* Does --survive need this step, which the advice leaves to the user? */
bool cli_is_required(const struct ha_advice *advice, const struct ha_step *step);

/* " (shop.yaml:110)"; "" without a line. */
const char *cli_line_words(struct cli_document *doc, struct ha_origin place);

/* Says the first warnings of a design that the screen does not have yet. */
void cli_say_warnings(struct cli_screen *s, const struct ha_design *design);

/* Says the worst loss of the design that the user has, and its cause. `losing` is the
 * first words. */
void cli_say_weakness(struct cli_advice_screen *s, const char *losing,
                      const char *subject);

/* Says why the figures may not hold: guesses, and what was not read or not finished. */
void cli_say_doubts(struct cli_advice_screen *s);

/* Says what follows the steps, and writes the screen. */
void cli_advice_screen_end(struct cli_advice_screen *s);

#endif
