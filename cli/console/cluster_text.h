/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The text of the file that a cluster's flags stand for. */
#ifndef CLI_CLUSTER_TEXT_H
#define CLI_CLUSTER_TEXT_H

#include "cli/console/design_input.h"

#define CLI_MOST_ZONES 26 /* They are called a to z. */

/* Returns the number, or 0 unless the text is a whole number from 1 to `most`. */
uint32_t cli_count_of(const char *text, uint32_t most);

/* Joins the values of a repeated flag, such as cpu=2,pods=9 and cpu=4. The later value
 * of a key wins, with a note, and a bare share has both cpu and memory. GB and GiB
 * become Gi. Returns NULL if the flag was not given. */
const char *cli_merged_load(struct sim_arena *arena, const char *flag,
                            const struct cli_list *given);

/* Rewrites a list such as cpu=2,pods=9 with `before` each key, and `joint` for each
 * "=". Returns NULL if an entry is wrong or repeated. */
const char *cli_load_text(struct sim_arena *arena, const char *list, bool is_share,
                          const char *before, const char *joint);

/* Returns the names of `n` zones, from zone `first` on: "b, c". */
const char *cli_zone_names(struct sim_arena *arena, uint32_t first, uint32_t n,
                           const char *comma);

/* Returns an example for --node-type. An instance type suits only its own cloud. */
const char *cli_example_type(const char *catalog);

/* Returns the text of a kind: Host. The first zones get the nodes that are left over
 * by an even spread. A new cluster without `nodes` has one in each zone. */
const char *cli_host_text(struct sim_arena *arena, const struct cli_cluster *c,
                          const char *catalog);

/* Returns the text of the design that --control-plane names, with its host cluster. */
const char *cli_design_text(struct sim_arena *arena, const struct cli_cluster *c,
                            const char *catalog);

#endif
