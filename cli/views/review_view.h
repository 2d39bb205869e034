/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `compare` and `audit` both say about two revisions
 * (models/advice/changes/review.h). */
#ifndef CLI_REVIEW_VIEW_H
#define CLI_REVIEW_VIEW_H

#include "cli/views/view_parts.h"
#include "models/advice/changes/review.h"

/* "Worse", "Undecided", "Not worse" or "Accepted". */
const char *cli_review_lead(const struct ha_review *review, enum ha_verdict verdict);

/* "new.yaml:7: the Service web sends to port ..." */
const char *cli_harm_words(struct sim_arena *arena, const struct ha_change_harm *harm);

/* "NetworkPolicy/deny, Deployment/web (env)"; NULL if each change is judged. */
const char *cli_unjudged_words(struct cli_document *doc, const struct ha_review *review,
                               uint32_t most);

/* Adds items to a list: the reason of an accepted change, the harms but `known` (may be
 * NULL), and the changes that are not judged; `most` of each. Returns the number of
 * items. */
uint32_t cli_review_add_items(struct cli_document *doc, const struct ha_review *review,
                              const struct ha_change_harm *known, uint32_t most);

/* Adds an item on the workloads that the judged service does not need, if there are
 * any. */
void cli_review_add_scope(struct cli_document *doc, const struct ha_lint *lint);

/* Adds the lines to paste into .nines.yaml, if the change is no pass. */
void cli_review_add_lines(struct cli_document *doc, const struct ha_review *review,
                          enum ha_verdict verdict);

/* The same in one line, for a change that is no pass. */
const char *cli_review_line(struct cli_document *doc, const struct ha_review *review,
                            enum ha_verdict verdict);

/* Returns the value of the key `gate`. */
json_t *cli_review_json(const struct ha_review *review, enum ha_verdict verdict);

/* The whole answer for two revisions with equal models. */
struct cli_equal_answer {
    const struct ha_review *review;
    struct ha_change_verdict change;
    const struct ha_lint *lint; /* of the new one */
    bool is_gate;               /* the verdict decides the exit code */
    bool is_repair;             /* no request reached the old revision */
};

extern const struct cli_view cli_equal_view;

#endif
