/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The write times of models/workloads/write_time.h, for people and for programs. */
#include "cli/views/write_time_view.h"

#include <string.h>

#include "cli/formats/tree.h"
#include "models/workloads/write_time.h"

#define LEADER_MATTERS 1.5 /* the slowest leader against the fastest */

static struct ha_write_time time_of(const struct ha_target *target)
{
    return target->has_design ? ha_write_time_of(&target->design, NULL)
                              : (struct ha_write_time){.is_known = false};
}

/* Fills time[c->n]. False if none is known. */
static bool times_of(const struct ha_comparison *c, struct ha_write_time *time)
{
    bool is_known = false;

    for (uint32_t i = 0; i < c->n; i++) {
        time[i] = time_of(c->finding[i].target);
        is_known = is_known || time[i].is_known;
    }
    return is_known;
}

static const char *words(struct cli_document *doc, double time_s)
{
    const double ms = 1e3 * time_s;

    return cli_text(doc, "%.*f ms", ms < 9.995 ? 2 : ms < 99.95, ms);
}

static bool leader_matters(const struct ha_write_time *t)
{
    return t->is_known && t->slowest_s > LEADER_MATTERS * t->fastest_s;
}

static const char *by_leader(struct cli_document *doc, const struct ha_write_time *t)
{
    return cli_text(doc, "%s to %s", words(doc, t->fastest_s),
                    words(doc, t->slowest_s));
}

void cli_add_write_rows(struct cli_document *doc, const struct ha_comparison *c)
{
    const char *median[HA_MOST_DESIGNS + 2] = {"A write takes"};
    const char *tail[HA_MOST_DESIGNS + 2] = {"  1 in 100 over"};
    const char *range[HA_MOST_DESIGNS + 2] = {"  by the leader's zone"};
    struct ha_write_time time[HA_MOST_DESIGNS];
    bool has_range = false;

    if (!times_of(c, time)) {
        return;
    }
    for (uint32_t i = 0; i < c->n; i++) {
        const struct ha_write_time *t = &time[i];

        median[i + 1] = t->is_known ? words(doc, t->typical_s) : "-";
        tail[i + 1] = t->is_known ? words(doc, t->p99_s) : "-";
        range[i + 1] = leader_matters(t) ? by_leader(doc, t) : "-";
        has_range = has_range || leader_matters(t);
    }
    cli_row_of(doc, median);
    cli_row_of(doc, tail);
    if (has_range) {
        cli_row_of(doc, range);
    }
}

static void add_throughput(struct cli_document *doc, uint32_t n,
                           const struct ha_write_time *time)
{
    uint32_t least = UINT32_MAX;
    uint32_t most = 0;

    for (const struct ha_write_time *t = time; t < time + n; t++) {
        least = t->is_known && t->n_members < least ? t->n_members : least;
        most = t->is_known && t->n_members > most ? t->n_members : most;
    }
    cli_add(doc, "Throughput is not simulated");
    if (most > least && most > 2) {
        cli_add(doc,
                ": with %u members it is lower, as the leader sends each write to %u "
                "followers instead of %u",
                most, most - 1, least - 1);
    }
    cli_add(doc, ".");
}

void cli_add_write_note(struct cli_document *doc, const struct ha_comparison *c)
{
    struct ha_write_time time[HA_MOST_DESIGNS];

    if (times_of(c, time)) {
        cli_paragraph(doc, "Write times are those of an idle store. ");
        add_throughput(doc, c->n, time);
    }
}

json_t *cli_write_time_json(const struct ha_target *target)
{
    const struct ha_write_time t = time_of(target);

    return t.is_known ? json_pack("{s:o, s:o, s:o, s:o}", "median",
                                  cli_json_number(t.typical_s), "p99",
                                  cli_json_number(t.p99_s), "fastest_leader",
                                  cli_json_number(t.fastest_s), "slowest_leader",
                                  cli_json_number(t.slowest_s))
                      : json_null();
}
