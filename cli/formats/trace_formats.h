/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `nines trace` prints, in each of its formats. */
#ifndef CLI_TRACE_FORMATS_H
#define CLI_TRACE_FORMATS_H

#include <stdio.h>

#include "cli/console/drill_flags.h"
#include "models/drills/repeats.h"
#include "models/text/number_text.h"

struct cli_trace_view {
    const struct ha_trace *trace;
    uint32_t service;                 /* whose outages are listed */
    uint64_t around;                  /* only this outage of the year; 0: all of it */
    const struct ha_drill_plan *plan; /* of a drill; NULL: a year of a history */
    const char *scenario;             /* its name; NULL: none */
    const struct ha_measuring *measured; /* in the drill */
    double searched_years; /* the outage is the longest in these; 0: not searched */
    bool is_quiet;
    bool is_verbose; /* also the events that are details */
};

enum cli_trace_format {
#define CLI_TRACE_FORMAT(identifier, name) CLI_TRACE_##identifier,
#include "cli/formats/trace_formats.def"
#undef CLI_TRACE_FORMAT
    CLI_N_TRACE_FORMATS
};

/* "text|json|...", in the order of the numbers above. */
extern const char *const cli_trace_choices;

/* Writes a trace in a format (enum cli_trace_format). */
void cli_trace_write(FILE *out, int format, const struct cli_trace_view *view);

#define CLI_TRACE_FORMAT(identifier, name)                                             \
    void cli_trace_##name(FILE *out, const struct cli_trace_view *view);
#include "cli/formats/trace_formats.def"
#undef CLI_TRACE_FORMAT

/* The head of the text: what is shown, of which design. Call it before simulating,
 * since a large host takes a second. title is that of a scenario, or NULL. */
void cli_trace_head(FILE *out, const struct ha_target *target, const char *title,
                    const char *about);

/* "Year 7, day 107, 03:12:17: API unreachable for 1.2 s" */
void cli_trace_title(FILE *out, const struct ha_trace *trace,
                     const struct ha_trace_outage *outage);

/* ---- trace_steps.c: parts of the text ---- */

/* A time since the beginning: "+0:03:10". */
struct ha_text cli_trace_offset(double seconds);
/* How long an outage lasted: "1.2 s". */
struct ha_text cli_trace_length(const struct ha_trace_outage *outage);
/* Its causes: "pod crash: etcd-0 → etcd has lost its leader". */
void cli_trace_chain(FILE *out, const struct ha_chain *chain);
/* The events, with times since origin_s. */
void cli_trace_steps(FILE *out, const struct cli_trace_view *view,
                     struct ha_episode episode, double origin_s);

/* The state at the end of what was played, at_s after the beginning. */
void cli_trace_state(FILE *out, const struct ha_trace *trace, double at_s);

/* A measured time, "1.2 s" or "never ends"; and its expected range, "at most 3 s". */
struct ha_text cli_measured(double value_s);
struct ha_text cli_expected(const struct ha_measure *measure);

/* The drill `--lose zone`: each zone in turn, n times with random delays. */
struct cli_zone_losses {
    const struct ha_drill *drill;
    const struct cli_drill *flags;
    uint64_t seed; /* of the first repetition */
    uint32_t n;
    const volatile sig_atomic_t *stop;
    bool is_quiet;
};
/* Plays them and prints a row for each zone. */
void cli_trace_each_zone(FILE *out, const struct cli_zone_losses *losses);

/* Says in how many random placements the drill stops the service for long. */
void cli_trace_odds(FILE *out, const struct cli_trace_view *view);

/* A drill that was repeated. */
void cli_repeats_text(FILE *out, const struct ha_repeats *repeats);
void cli_repeats_json(FILE *out, const struct ha_repeats *repeats,
                      const char *scenario);
void cli_repeats_csv(FILE *out, const struct ha_repeats *repeats);

#endif
