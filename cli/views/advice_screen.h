/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The first screens of `run`, `compare` and `plan`: a decision (decision.h) as text.
 * The long views have the rest. */
#ifndef CLI_ADVICE_SCREEN_H
#define CLI_ADVICE_SCREEN_H

#include "cli/console/effort.h"
#include "cli/views/screen.h"
#include "models/advice/words/decision_words.h"

struct cli_advice_screen {
    struct cli_screen screen;
    const struct ha_decision *decision; /* its decision has a weakness */
    const struct cli_effort *effort;
    bool is_stopped; /* by Ctrl-C or a signal */
    bool is_gate;    /* a change is judged, so nothing is recommended */
};

/* The whole screen of `run` (run_screen.c). */
void cli_run_screen(struct cli_advice_screen *s);

/* Adds the table of the decision's rows (designs_screen.c). Returns the columns that
 * fit. */
struct ha_table_layout cli_screen_designs(struct cli_advice_screen *s);

/* Says the recommendation. */
void cli_say_recommendation(struct cli_advice_screen *s);

/* Says line 2, and what was simulated if that is not what the user may expect. */
void cli_say_reason(struct cli_advice_screen *s);

/* Says what keeps a verdict undecided: an assumption, or a file that was not read. */
void cli_say_doubts(struct cli_advice_screen *s);

/* Says how a longer simulation decides the SLO of a row, if it would. */
void cli_note_deciding(struct cli_advice_screen *s, const struct ha_table_row *r);

/* Adds what several designs have above their table, and their requirements. */
void cli_say_choice(struct cli_advice_screen *s);

/* Adds the table and the notes on the recommendation. A view may then add its own. */
void cli_add_findings(struct cli_advice_screen *s);

/* Adds the caveats, and writes the screen. */
void cli_advice_screen_end(struct cli_advice_screen *s);

/* Adds the table with all its columns to a long answer (designs_screen.c). */
void cli_add_summary(struct cli_document *doc, const struct ha_decision *decision,
                     const struct cli_effort *effort);

/* "SLO 99.99%" */
const char *cli_slo_label(struct cli_advice_screen *s);

/* Notes the first warnings of a design that the screen does not have yet. */
void cli_say_warnings(struct cli_screen *s, const struct ha_design *design);

#endif
