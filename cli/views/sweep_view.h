/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The view of `nines sweep`. */
#ifndef CLI_SWEEP_VIEW_H
#define CLI_SWEEP_VIEW_H

#include "cli/views/view_parts.h"
#include "models/variants/sweep.h"

struct cli_sweep_answer {
    const struct ha_sweep *sweep;
    const struct cli_effort *effort;
    const char *service; /* the judged one */
    bool is_stopped;     /* by Ctrl-C or a signal */
    bool is_kept;        /* finished designs are in a store */
};

extern const struct cli_view cli_sweep_view;

/* Returns `nines.sweep/v1` of a cli_sweep_answer. */
json_t *cli_sweep_json(const void *answer);
/* Returns a row for each cell, with a column for each parameter and each measure. */
json_t *cli_sweep_rows(const void *answer);
/* Returns "met", "missed" or "open"; "" without an SLO or a result. */
const char *cli_cell_verdict(const struct cli_sweep_answer *answer,
                             const struct ha_cell *cell);

#endif
