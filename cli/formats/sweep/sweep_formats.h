/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The cells of `nines sweep` in its formats. */
#ifndef CLI_SWEEP_FORMATS_H
#define CLI_SWEEP_FORMATS_H

#include "cli/formats/formats.h"
#include "models/variants/sweep.h"

struct cli_sweep_view {
    const struct ha_sweep *sweep;
    const struct cli_effort *effort;
    const char *service; /* the judged one */
    bool is_stopped;     /* by Ctrl-C or a signal */
    bool is_kept;        /* finished designs are in a store */
};

/* A cli_format_fn. There is no JUnit. */
void cli_sweep_format(FILE *out, enum cli_format format, const void *sweep_view);

/* "open", "refused", "done" or "rough". */
const char *cli_cell_state(const struct ha_cell *cell);
/* "met", "missed" or "open"; "" without an SLO or an answer. */
const char *cli_cell_verdict(const struct cli_sweep_view *view,
                             const struct ha_cell *cell);

void cli_sweep_table(FILE *out, enum cli_format format,
                     const struct cli_sweep_view *view);
void cli_sweep_json(FILE *out, enum cli_format format,
                    const struct cli_sweep_view *view);
void cli_sweep_csv(FILE *out, const struct cli_sweep_view *view);

#endif
