/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The view of `nines exact` for a system or a reference problem. */
#ifndef CLI_EXACT_VIEW_H
#define CLI_EXACT_VIEW_H

#include "cli/views/view_parts.h"
#include "models/problems/exact_answers.h"

struct cli_exact_answer {
    const struct exact_problem *problem;
    const struct exact_answers *answers;
};

extern const struct cli_view cli_exact_view;

#endif
