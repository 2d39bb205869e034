/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A row's cell shows its own estimate, to one digit. Beyond 1,000 years it says only
 * that. If the interval is too wide for a digit, it shows the interval's lower end.
 *
 * The estimates are known to about a factor of two, so chance could make seven members
 * read worse than five. Seven then get the cell of five. That needs a size that may
 * lose more members: four members do lose their quorum more often than three.
 */
#include "models/advice/words/quorum_words.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "models/analysis/quorum_losses.h"

#define MOST_SPAN 10.0 /* of an interval whose estimate is printed */
#define YEAR_DAYS (SIM_YEAR_S / 86400)

#define TEXT(...) sim_arena_printf(arena, __VA_ARGS__)

/* ---- cells ---- */

/* Rounds to one significant digit. Less than a year is counted in days. */
static double one_digit(double years, double (*rounded)(double))
{
    const double per_year = years < 1 ? YEAR_DAYS : 1;
    const double amount = per_year * fmin(years, HA_MOST_QUORUM_YEARS);
    const double unit = pow(10, floor(log10(amount)));

    return unit * rounded(amount / unit) / per_year;
}

struct ha_text ha_quorum_time(double years, double (*rounded)(double))
{
    const double shown = one_digit(years, rounded);
    struct ha_text text = {"1,000 yr"};

    if (shown < 1) {
        snprintf(text.s, sizeof(text.s), "%g d", shown * YEAR_DAYS);
    } else if (shown < HA_MOST_QUORUM_YEARS) {
        snprintf(text.s, sizeof(text.s), "%.0f yr", shown);
    }
    return text;
}

bool ha_quorum_losses_differ(const struct ha_advice_row *a,
                             const struct ha_advice_row *b)
{
    const struct sim_estimate x = a->losses.per_year;
    const struct sim_estimate y = b->losses.per_year;

    return x.is_known && y.is_known && (x.high < y.low || y.high < x.low);
}

/* An estimate is rounded to the nearest figure, and a bound so that it stays true. A
 * study that has seen no loss has only a bound. */
static void choose_figure(struct ha_table_row *r)
{
    const struct sim_estimate e = r->row->losses.per_year;

    if (e.value > 0 && e.value * HA_MOST_QUORUM_YEARS < 1) {
        r->quorum_years = HA_MOST_QUORUM_YEARS;
        r->has_quorum_bound = true;
    } else if (e.is_known) {
        r->has_quorum_bound = e.high > MOST_SPAN * e.low;
        r->quorum_years = r->has_quorum_bound ? one_digit(1 / e.high, floor)
                                              : one_digit(1 / e.value, round);
    }
}

/* Does only noise make a row read worse than one that may lose fewer members? */
static bool reads_worse(const struct ha_table_row *r, const struct ha_table_row *than)
{
    const bool is_less = r->quorum_years == than->quorum_years
                             ? than->has_quorum_bound && !r->has_quorum_bound
                             : r->quorum_years < than->quorum_years;

    return is_less && r->quorum_years > 0 &&
           !ha_quorum_losses_differ(r->row, than->row) &&
           ha_quorum_of(&r->row->finding).n_may_lose >
               ha_quorum_of(&than->row->finding).n_may_lose;
}

void ha_summary_add_quorum_figures(struct ha_summary *s)
{
    for (struct ha_table_row *r = s->row; r < s->row + s->n; r++) {
        choose_figure(r);
    }
    /* A cell may pass along a chain of sizes, so all pairs are visited n times. */
    for (uint32_t turn = 0; turn < s->n * s->n * s->n; turn++) {
        struct ha_table_row *larger = &s->row[turn % s->n];
        const struct ha_table_row *smaller = &s->row[turn / s->n % s->n];

        if (reads_worse(larger, smaller)) {
            larger->quorum_years = smaller->quorum_years;
            larger->has_quorum_bound = smaller->has_quorum_bound;
        }
    }
}

struct ha_text ha_quorum_cell(const struct ha_table_row *r)
{
    struct ha_text text = {"-"};

    if (r->quorum_years > 0) {
        snprintf(text.s, sizeof(text.s), "%s%.20s", r->has_quorum_bound ? "over " : "",
                 ha_quorum_time(r->quorum_years, round).s);
    }
    return text;
}

/* ---- the slide ---- */

static uint32_t size_of(const struct ha_table_row *r)
{
    return ha_quorum_of(&r->row->finding).n_members;
}

static uint32_t zones_of(const struct ha_table_row *r)
{
    return r->row->finding.target->design.host.n_zones;
}

/* The zones are named if some row has another number of them. */
static const char *zone_words(struct sim_arena *arena, const struct ha_summary *s,
                              const struct ha_table_row *own)
{
    for (const struct ha_table_row *r = s->row; r < s->row + s->n; r++) {
        if (zones_of(r) != zones_of(own)) {
            return TEXT(" in %u zone%s", zones_of(own), zones_of(own) == 1 ? "" : "s");
        }
    }
    return "";
}

const char *ha_quorum_title(struct sim_arena *arena, const struct ha_summary *s)
{
    const struct ha_table_row *r = s->recommended;

    for (uint32_t i = 0; i < s->n && r->quorum_years == 0; i++) {
        r = &s->row[i];
    }
    if (r->quorum_years == 0) {
        return NULL;
    }
    struct ha_text figure = ha_quorum_cell(r);

    *strrchr(figure.s, ' ') = '\0';
    return TEXT("%s%u member%s%s %s quorum once in %s %s%s",
                r->row->is_fixed ? "With the fixes, " : "", size_of(r),
                size_of(r) == 1 ? "" : "s", zone_words(arena, s, r),
                size_of(r) == 1 ? "loses its" : "lose their", figure.s,
                r->quorum_years < 1 ? "day" : "year",
                strcmp(figure.s, "1") == 0 || strcmp(figure.s, "over 1") == 0 ? ""
                                                                              : "s");
}

/* Compares the recommended size with the largest one in as many zones. If it is the
 * largest, it is compared with the smallest. Of equal sizes, the last has its fixes. */
const char *ha_quorum_subtitle(struct sim_arena *arena, const struct ha_summary *s)
{
    const struct ha_table_row *few = s->recommended;
    const struct ha_table_row *many = s->recommended;
    const uint32_t own = size_of(s->recommended);

    for (const struct ha_table_row *r = s->row; r < s->row + s->n; r++) {
        if (size_of(r) > 0 && size_of(r) != own && zones_of(r) == zones_of(few)) {
            few = size_of(r) <= size_of(few) ? r : few;
            many = size_of(r) >= size_of(many) ? r : many;
        }
    }
    few = many != s->recommended ? s->recommended : few;
    if (few == many || size_of(few) == 0) {
        return NULL;
    }
    const struct sim_estimate before = few->row->downtime_s;
    const struct sim_estimate after = many->row->downtime_s;
    const char *step = TEXT("Going from %u to %u members", size_of(few), size_of(many));

    if (few->is_bound || many->is_bound ||
        after.value < (1 - HA_WORTH_FRAC) * before.value) {
        return after.high < before.low
                   ? TEXT("%s cuts the downtime from %s to %s a year.", step,
                          few->downtime, many->downtime)
                   : TEXT("%s is not shown to cut the downtime.", step);
    }
    const bool is_rarer =
        many->row->losses.per_year.high < few->row->losses.per_year.low;

    return TEXT("%s %s%s the downtime.", step,
                is_rarer ? "makes a loss rarer, but " : "",
                after.value > (1 + HA_WORTH_FRAC) * before.value ? "does not cut"
                                                                 : "hardly cuts");
}
