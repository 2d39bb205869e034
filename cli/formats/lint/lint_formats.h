/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The findings of `nines lint` in its formats. */
#ifndef CLI_LINT_FORMATS_H
#define CLI_LINT_FORMATS_H

#include <stdio.h>

#include "cli/console/options.h"
#include "cli/formats/formats.h"
#include "models/variants/lint_prices.h"

struct cli_lint_view {
    const char *name; /* of the design */
    const struct ha_lint *lint;
    const struct ha_lint_prices *prices;
    const struct cli_input *input; /* for the commands that are proposed */
    bool is_quiet;
};

void cli_lint_table(FILE *out, const struct cli_lint_view *view);
void cli_lint_json(FILE *out, const struct cli_lint_view *view);
void cli_lint_sarif(FILE *out, const struct cli_lint_view *view);
void cli_lint_junit(FILE *out, const struct cli_lint_view *view);
void cli_lint_markdown(FILE *out, const struct cli_lint_view *view);

/* The fixes in few words: "highAvailability.replicas: 3". The place of the finding says
 * the rest. */
const char *cli_lint_fix(const struct ha_lint_finding *f, char *text, size_t size);

#endif
