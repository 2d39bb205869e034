/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The view of `nines fleet`. */
#ifndef CLI_FLEET_VIEW_H
#define CLI_FLEET_VIEW_H

#include "cli/views/capacity_view.h"
#include "models/capacity/fleet_study.h"
#include "models/variants/comparison.h"
#include "models/variants/space.h"

struct cli_fleet_answer {
    struct ha_capacity_question question;
    const struct ha_space *space; /* NULL: nothing is varied */
    const char *other_store;      /* the note of struct ha_shared_store; or NULL */
    /* NULL if the user stopped the command before it had placed any load. */
    const struct ha_capacity_decision *decision;
};

extern const struct cli_view cli_fleet_view;

/* Says that drills take a virtual cluster down, if the fleet's own placement hides it;
 * else NULL. */
const char *cli_drills_words(struct cli_document *doc, const struct ha_fleet_case *c);

/* "Cause: web needs 18 of its 24 pods, ...". The cause must have `too_small`. */
const char *cli_replicas_words(struct cli_document *doc, const struct ha_fleet_case *c,
                               const struct ha_capacity_cause *cause);

/* What pods request: "75% of the CPU and 12% of the memory of your 6 nodes." */
const char *cli_requested_words(struct cli_document *doc,
                                const struct ha_fleet_case *c);

/* Adds the table of the worst node's failure and of each zone's outage. */
void cli_add_losses(struct cli_document *doc, const struct ha_fleet *fleet,
                    const struct ha_reserves *reserves);

/* Adds the first screen (fleet_screen.c). */
void cli_fleet_screen(struct cli_document *doc, const struct ha_capacity_decision *d,
                      struct ha_notes notes);

/* Returns `nines.fleet/v1` of a cli_fleet_answer. */
json_t *cli_fleet_json(const void *answer);
/* Returns a row for each size and design of a cli_fleet_answer. */
json_t *cli_fleet_rows(const void *answer);

/* The moments after the loss of a zone that are shown; the last one is 0. */
extern const double cli_fleet_moment_s[];

/* What the answer for one fleet assumes, and leaves out. */
struct ha_notes cli_fleet_notes(struct sim_arena *arena, const struct ha_fleet_case *c);

/* The same for the largest fleet of each variant, for the screen and the slide. */
struct ha_notes cli_fleet_all_notes(struct sim_arena *arena,
                                    const struct cli_fleet_answer *a);

#endif
