/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Values stay texts, because each is handed to the reader of the design as --set would
 * hand it. So a parameter takes whatever its key takes, and errors are those of --set.
 *
 * A range needs numbers: equal steps between its ends, or equal factors with --log.
 * Both ends have one unit, which each value gets. Fractions are rounded to three
 * digits.
 */
#include "models/analysis/sweep/parameter.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "models/text/printable.h"
#include "models/text/shown_values.h"
#include "models/text/suggest.h"

#define EACH_WHOLE  10 /* a range of so many whole numbers takes each */
#define MOST_DIGITS 3  /* of a value between the ends of a range */
#define MOST_WHOLE  5000

struct setter {
    struct sim_arena *arena;
    const struct ha_design *design;
    const char *name, *value;
    struct ha_design_request *request;
    const char **set;
    struct sim_err *err;
};

struct ha_sweep_word {
    const char *name, *meaning;
    int (*set)(struct setter *s);
};

/* ---- short words ---- */

static void add_set(struct setter *s, const char *argument)
{
    s->set[s->request->n_sets++] = argument;
}

static int read_whole(const struct setter *s, long *number)
{
    const size_t digits = strspn(s->value, "0123456789");

    *number = digits > 0 && digits < 6 ? strtol(s->value, NULL, 10) : 0;
    if (s->value[digits] == '\0' && *number >= 1 && *number <= MOST_WHOLE) {
        return 0;
    }
    return sim_err_set(s->err, SIM_ERR_USAGE,
                       "%s=%.80s: expected a whole number from 1 to %d", s->name,
                       s->value, MOST_WHOLE);
}

static int set_replicas(struct setter *s)
{
    long number;
    const int rc = read_whole(s, &number);

    s->request->replicas = (int32_t)number;
    return rc;
}

/* The first zones of the host, then further ones. */
static int set_zones(struct setter *s)
{
    const struct ha_host *host = &s->design->host;
    const char *path = s->design->vcluster.is_standalone ? "zones" : "host.zones";
    const char *list = "";
    long number;
    const int rc = read_whole(s, &number);

    for (uint32_t i = 0; rc == 0 && i < (uint32_t)number; i++) {
        const char *comma = i > 0 ? "," : "";

        list =
            i < host->n_zones
                ? sim_arena_printf(s->arena, "%s%s%s", list, comma, host->zone[i].name)
                : sim_arena_printf(s->arena, "%s%szone-%u", list, comma, i + 1);
    }
    add_set(s, sim_arena_printf(s->arena, "%s={%s}", path, list));
    return rc;
}

static int set_nodes(struct setter *s)
{
    add_set(s,
            s->design->vcluster.is_standalone
                ? sim_arena_printf(s->arena, "nodes=%s", s->value)
                : sim_arena_printf(s->arena, "host.nodePools[0].count=%s", s->value));
    return 0;
}

/* The three times must keep their order, or the control plane does not start. */
static int set_lease(struct setter *s)
{
    static const char path[] = "controlPlane.statefulSet.highAvailability";
    const struct ha_lease_times *lease = &s->design->vcluster.lease;
    long number;
    const int rc = read_whole(s, &number);
    const double factor = (double)number / lease->duration_s;

    add_set(s, sim_arena_printf(s->arena,
                                "%s.leaseDuration=%ld,%s.renewDeadline=%.0f,"
                                "%s.retryPeriod=%.0f",
                                path, number, path,
                                fmax(floor(factor * lease->renew_deadline_s), 1), path,
                                fmax(floor(factor * lease->retry_period_s), 1)));
    return rc;
}

static int set_storageClass(struct setter *s)
{
    static const char path[] = "statefulSet.persistence.volumeClaim.storageClass";

    add_set(s, sim_arena_printf(s->arena,
                                "controlPlane.%s=%s,"
                                "controlPlane.backingStore.etcd.deploy.%s=%s",
                                path, s->value, path, s->value));
    return 0;
}

static const struct ha_sweep_word words[] = {
#define HA_SWEEP_WORD(name, meaning) {#name, meaning, set_##name},
#include "models/analysis/sweep/sweep_words.def"
#undef HA_SWEEP_WORD
};
#define N_WORDS (sizeof(words) / sizeof(words[0]))

const char *ha_sweep_word(uint32_t i, const char **meaning)
{
    *meaning = i < N_WORDS ? words[i].meaning : NULL;
    return i < N_WORDS ? words[i].name : NULL;
}

/* Keys of a vcluster.yaml that stand alone hold maps, so a name without a dot is meant
 * to be a short word. The file of a standalone control plane has such keys. */
static int find_word(const char *name, const struct ha_design *design,
                     const struct ha_sweep_word **word, struct sim_err *err)
{
    struct ha_suggest near;

    *word = NULL;
    ha_suggest_init(&near, name);
    for (size_t i = 0; i < N_WORDS; i++) {
        ha_suggest_offer(&near, words[i].name);
        if (strcmp(name, words[i].name) == 0) {
            *word = &words[i];
            return 0;
        }
    }
    if (strpbrk(name, ".[") != NULL || design->vcluster.is_standalone) {
        return 0;
    }
    sim_err_set(err, SIM_ERR_USAGE, "unknown parameter \"%.80s\"", name);
    ha_suggest_hint(err, &near,
                    "write a path as for --set, or a short word: nines help sweep");
    return -(int)SIM_ERR_USAGE;
}

/* ---- values ---- */

/* The length up to the next stop that no backslash or brace protects. */
static size_t span(const char *text, char stop)
{
    size_t n = 0;
    int depth = 0;

    while (text[n] != '\0' && (text[n] != stop || depth > 0)) {
        depth += text[n] == '{' ? 1 : text[n] == '}' ? -1 : 0;
        n += text[n] == '\\' && text[n + 1] != '\0' ? 2 : 1;
    }
    return n;
}

bool ha_parameter_is(const char *text)
{
    return text[span(text, '=')] == '=';
}

static int refuse_range(struct sim_err *err, const char *text)
{
    sim_err_set(err, SIM_ERR_USAGE, "\"%.80s\" is not a range of numbers in one unit",
                text);
    sim_err_hint(err, "for example 1..5, 15s..60s or 0.1/y..10/y; with --log both ends "
                      "are above 0");
    return -(int)SIM_ERR_USAGE;
}

/* A number as people write it: without an exponent and without zeros at the end. */
static const char *write_number(struct sim_arena *arena, double x, const char *unit)
{
    const double place = x > 0 ? floor(log10(x)) : 0;
    const int decimals = (int)fmin(fmax(MOST_DIGITS - 1 - place, 0), 30);
    char *text = sim_arena_printf(arena, "%.*f", decimals, x);
    size_t n = strlen(text);

    while (decimals > 0 && text[n - 1] == '0') {
        n--;
    }
    n -= text[n - 1] == '.';
    return sim_arena_printf(arena, "%.*s%s", (int)n, text, unit);
}

struct range {
    double from, to;
    const char *unit;
    bool is_whole; /* counts, such as replicas: all values are whole */
};

/* Reads "15s..60s". */
static bool read_range(const char *text, const char *dots, struct range *out)
{
    char *from_unit;
    char *to_unit;

    out->from = strtod(text, &from_unit);
    out->to = strtod(dots + 2, &to_unit);
    if (from_unit > dots) { /* "1..5": strtod takes "1." */
        from_unit--;
    }
    const size_t unit_length = (size_t)(dots - from_unit);

    out->unit = to_unit;
    out->is_whole =
        *to_unit == '\0' && out->from == floor(out->from) && out->to == floor(out->to);
    return from_unit > text && to_unit > dots + 2 && isfinite(out->from) &&
           isfinite(out->to) && out->from >= 0 && out->from < out->to &&
           (unit_length == 0 || (strlen(to_unit) == unit_length &&
                                 strncmp(from_unit, to_unit, unit_length) == 0));
}

static int add_value(struct ha_parameter *p, const char *value, struct sim_err *err)
{
    if (p->n > 0 && strcmp(p->given[p->n - 1], value) == 0) {
        return 0; /* steps of a range that round to one number */
    }
    if (p->n == HA_MOST_VALUES) {
        return sim_err_set(err, SIM_ERR_USAGE, "%s has more than %d values", p->name,
                           HA_MOST_VALUES);
    }
    p->given[p->n] = value;
    p->value[p->n++] = ha_shown_value(p->name, value);
    return 0;
}

static int add_range(struct sim_arena *arena, struct ha_parameter *p, const char *text,
                     const char *dots, const struct ha_steps *steps,
                     struct sim_err *err)
{
    struct range r;
    uint32_t n = steps->n;
    int rc = 0;

    if (!read_range(text, dots, &r) || (steps->is_log && !(r.from > 0))) {
        return refuse_range(err, text);
    }
    if (!steps->is_asked && r.is_whole && r.to - r.from < EACH_WHOLE) {
        n = (uint32_t)(r.to - r.from) + 1;
    }
    for (uint32_t i = 0; rc == 0 && i < n; i++) {
        const double part = (double)i / (n - 1);
        const double x = steps->is_log ? r.from * pow(r.to / r.from, part)
                                       : r.from + part * (r.to - r.from);

        rc = add_value(p, write_number(arena, r.is_whole ? round(x) : x, r.unit), err);
    }
    return rc;
}

int ha_parameter_read(struct sim_arena *arena, const char *text,
                      const struct ha_steps *steps, const struct ha_design *design,
                      struct ha_parameter *out, struct sim_err *err)
{
    const size_t name_length = span(text, '=');
    const char *at = text + name_length;
    int rc;

    if (ha_printable(arena, text) != text) { /* it is printed in tables */
        return sim_err_set(err, SIM_ERR_USAGE,
                           "a parameter has characters that cannot be printed");
    }
    *out = (struct ha_parameter){
        .name = sim_arena_strndup(arena, text, name_length),
        .value = sim_arena_calloc(arena, HA_MOST_VALUES, sizeof(*out->value)),
        .given = sim_arena_calloc(arena, HA_MOST_VALUES, sizeof(*out->given))};
    rc = find_word(out->name, design, &out->word, err);
    while (rc == 0 && *at != '\0') {
        const size_t length = span(++at, ',');
        const char *value = sim_arena_strndup(arena, at, length);
        const char *dots =
            value[0] >= '0' && value[0] <= '9' ? strstr(value, "..") : NULL;

        if (length == 0) {
            sim_err_set(err, SIM_ERR_USAGE, "%.80s: a value is missing",
                        ha_shown_setting(arena, text));
            sim_err_hint(err, "for example %s=3,5,7 or %s=1..5", out->name, out->name);
            return -(int)SIM_ERR_USAGE;
        }
        rc = dots != NULL ? add_range(arena, out, value, dots, steps, err)
                          : add_value(out, value, err);
        at += length;
    }
    return rc;
}

int ha_parameter_set(struct sim_arena *arena, const struct ha_parameter *parameter,
                     uint32_t i, const struct ha_design *design,
                     struct ha_design_request *request, const char **set,
                     struct sim_err *err)
{
    struct setter s = {.arena = arena,
                       .design = design,
                       .name = parameter->name,
                       .value = parameter->given[i],
                       .request = request,
                       .set = set,
                       .err = err};

    if (parameter->word != NULL) {
        return parameter->word->set(&s);
    }
    add_set(&s, sim_arena_printf(arena, "%s=%s", parameter->name, s.value));
    return 0;
}
