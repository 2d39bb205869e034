/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The labels of the curves with more frequent failures. The arena owns all texts. */
#ifndef HA_RATE_WORDING_H
#define HA_RATE_WORDING_H

#include "models/answer/closed_answer.h"
#include "sim/arena.h"

/* Names the n rows that one curve stands for, as in "5 or 7 replicas + fixes". It is
 * the curve of `leader`, which is one of them. */
const char *ha_rate_curve_name(struct sim_arena *arena,
                               const struct ha_closed_answer *a,
                               const struct ha_answer_row *leader,
                               const struct ha_answer_row *const *row, uint32_t n);

/* Returns "nodes and zones": the parts whose failure rates the factors raise. */
const char *ha_rate_parts_words(struct sim_arena *arena,
                                const struct ha_rate_curves *c);

/* Returns "as estimated" or "3 times as often" for factor k. */
const char *ha_rate_factor_words(struct sim_arena *arena,
                                 const struct ha_rate_curves *c, int k);

/* Returns the downtime of point k, as a bound if it is vague. */
const char *ha_rate_point_words(struct sim_arena *arena,
                                const struct ha_rate_curve *curve, int k);

#endif
