/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The result of `nines fleet` as text, Markdown, JSON and CSV. */
#ifndef CLI_FLEET_FORMATS_H
#define CLI_FLEET_FORMATS_H

#include <jansson.h>

#include "cli/formats/formats.h"
#include "models/drills/fleet_study.h"

struct cli_fleet_view {
    uint32_t n; /* sizes of the fleet */
    const struct ha_fleet_case *c;
    bool is_quiet;
};

/* Writes every format of formats.def but JUnit. */
void cli_fleet_write(FILE *out, enum cli_format format,
                     const struct cli_fleet_view *view);

void cli_fleet_text(FILE *out, const struct cli_fleet_view *view, bool is_markdown);
json_t *cli_fleet_json(const struct cli_fleet_view *view);
void cli_fleet_csv(FILE *out, const struct cli_fleet_view *view);

/* The moments after the loss of a zone that tables show; the last one is 0. */
extern const double cli_fleet_moment_s[];

#endif
