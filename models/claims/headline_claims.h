/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The headline of an answer on designs. Each rule adds at most one claim. */
#ifndef HA_HEADLINE_CLAIMS_H
#define HA_HEADLINE_CLAIMS_H

#include "models/answer/kinds/claim.h"

void ha_choose_headline(struct ha_claims *list);

/* The same for the first slide. No steps follow its title, so that names one fix. */
void ha_choose_design_title(struct ha_claims *list);

/* The same for a crowded slide. Beside a new design, it only counts the fixes. */
void ha_choose_brief_title(struct ha_claims *list);

/* The same with the recommended row's figures, for output that has no table. */
void ha_choose_decision_line(struct ha_claims *list);

/* Says what to run until the cluster has changed. */
void ha_choose_interim(struct ha_claims *list);

/* Says by which clause of the rule the winner was chosen. */
void ha_choose_choice_reason(struct ha_claims *list);

/* Does the headline say to leave everything as it is? */
bool ha_needs_no_change(const struct ha_closed_answer *a);

/* Does a design tolerate each single failure, and yet hardly work? Then failures come
 * faster than their repairs, and what it tolerates says little. */
bool ha_is_overwhelmed(const struct ha_closed_answer *a, const struct ha_answer_row *r);

#endif
