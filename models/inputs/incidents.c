/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Reads CSV as in RFC 4180: fields may be quoted, and a quoted field may contain
 * separators, line breaks and doubled quotes. Spreadsheets write semicolons in some
 * countries, and a byte order mark; both are accepted. Lines that begin with # are
 * comments. A comment "# KEY: VALUE" with a known key says what was observed.
 */
#include "models/inputs/incidents.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "models/text/input_faults.h"
#include "models/text/source_line.h"
#include "models/text/suggest.h"
#include "models/text/units.h"

#define MOST_FIELD 256 /* longer fields are cut; no field that is used is as long */

enum column { DATE, CAUSE, DURATION, N_COLUMNS };
static const char *const column_name[N_COLUMNS] = {"date", "cause", "duration"};

struct field {
    struct ha_origin place;
    char text[MOST_FIELD];
};

struct csv {
    const char *at, *end;
    char separator;
    struct ha_origin here;
};

/* ---- CSV ------------------------------------------------------------------- */

static void step(struct csv *csv)
{
    if (*csv->at++ == '\n') {
        csv->here.line++;
        csv->here.column = 1;
    } else {
        csv->here.column++;
    }
}

static bool is_row_end(const struct csv *csv)
{
    return csv->at == csv->end || *csv->at == '\n' || *csv->at == '\r';
}

static void keep(struct field *field, size_t *n, char c)
{
    if (*n + 1 < sizeof(field->text)) {
        field->text[(*n)++] = (unsigned char)c < 0x20 ? ' ' : c;
    }
}

/* Reads one field without the blanks around it. False when its row ends with it. */
static bool read_field(struct csv *csv, struct field *field)
{
    bool is_quoted = false;
    size_t n = 0;

    while (csv->at < csv->end && *csv->at == ' ') {
        step(csv);
    }
    field->place = csv->here;
    while (csv->at < csv->end && (is_quoted || !is_row_end(csv)) &&
           (is_quoted || *csv->at != csv->separator)) {
        const bool is_double = is_quoted && csv->at + 1 < csv->end &&
                               csv->at[0] == '"' && csv->at[1] == '"';

        if (is_double) {
            step(csv);
            keep(field, &n, '"');
        } else if (*csv->at == '"') {
            is_quoted = !is_quoted;
        } else {
            keep(field, &n, *csv->at);
        }
        step(csv);
    }
    while (n > 0 && field->text[n - 1] == ' ') {
        n--;
    }
    field->text[n] = '\0';
    if (!is_row_end(csv)) {
        step(csv);
        return true;
    }
    return false;
}

static void skip_row_end(struct csv *csv)
{
    while (csv->at < csv->end && (*csv->at == '\n' || *csv->at == '\r')) {
        step(csv);
    }
}

/* ---- Values ---------------------------------------------------------------- */

/* Days from 1970-01-01 to a date of the Gregorian calendar (H. Hinnant,
 * days_from_civil). */
static double day_number(int year, int month, int day)
{
    const int y = year - (month <= 2);
    const int day_of_year = (153 * (month + (month > 2 ? -3 : 9)) + 2) / 5 + day - 1;

    return 365.0 * y + y / 4 - y / 100 + y / 400 + day_of_year - 719468;
}

static int days_in_month(int year, int month)
{
    static const int days[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    const bool is_leap = (year % 4 == 0 && year % 100 != 0) || year % 400 == 0;

    return days[month - 1] + (month == 2 && is_leap);
}

/* "2024-03-11", also with a time of day after it. */
static int read_date(const char *text, const struct ha_origin *place, double *day,
                     struct sim_err *err)
{
    int y;
    int m;
    int d;
    int n = 0;

    if (sscanf(text, "%4d-%2d-%2d%n", &y, &m, &d, &n) != 3 || n != 10 ||
        (text[n] != '\0' && text[n] != 'T' && text[n] != ' ') || y < 1970 || m < 1 ||
        m > 12 || d < 1 || d > days_in_month(y, m)) {
        ha_origin_error(err, place, "expected a date, not \"%.40s\"", text);
        sim_err_hint(err, "for example 2024-03-11");
        return -(int)SIM_ERR_INPUT;
    }
    *day = day_number(y, m, d);
    return 0;
}

/* The name of a root cause as `nines run` prints it, or its key. */
static int read_cause(const char *text, const struct ha_origin *place, enum ha_fm *fm,
                      struct sim_err *err)
{
    struct ha_suggest nearest;

    ha_suggest_init(&nearest, text);
    for (int i = 0; i < HA_N_FMS; i++) {
        if (strcasecmp(text, ha_fm_row[i].title) == 0 ||
            strcasecmp(text, ha_fm_row[i].key) == 0) {
            *fm = (enum ha_fm)i;
            return 0;
        }
        ha_suggest_offer(&nearest, ha_fm_row[i].title);
    }
    ha_origin_error(err, place, "unknown cause \"%.60s\"", text);
    ha_suggest_hint(err, &nearest, "nines explain causes lists them all");
    return -(int)SIM_ERR_INPUT;
}

/* "node=12" */
static int read_count(struct ha_watch *watch, const char *text,
                      const struct ha_origin *place, struct sim_err *err)
{
    char unit[16];
    double n;
    int length = 0;
    uint32_t i = 0;

    if (sscanf(text, "%15[a-z]=%lf%n", unit, &n, &length) != 2 ||
        text[length] != '\0' || !(n > 0 && n <= 1e9)) {
        ha_origin_error(err, place, "expected UNIT=NUMBER, not \"%.40s\"", text);
        sim_err_hint(err, "for example node=12");
        return -(int)SIM_ERR_INPUT;
    }
    while (i < watch->n_counts && strcmp(watch->count[i].unit, unit) != 0) {
        i++;
    }
    if (i == HA_MOST_COUNTS) {
        return ha_origin_error(err, place, "at most %d counts", HA_MOST_COUNTS);
    }
    snprintf(watch->count[i].unit, sizeof(watch->count[i].unit), "%s", unit);
    watch->count[i].n = n;
    watch->n_counts += i == watch->n_counts;
    return 0;
}

int ha_watch_set(struct ha_watch *watch, const char *key, const char *text,
                 const struct ha_origin *place, struct sim_err *err)
{
    enum ha_fm fm = HA_N_FMS;
    int code;

    if (strcmp(key, "from") == 0) {
        return read_date(text, place, &watch->from_day, err);
    }
    if (strcmp(key, "to") == 0) {
        return read_date(text, place, &watch->to_day, err);
    }
    if (strcmp(key, "count") == 0) {
        return read_count(watch, text, place, err);
    }
    code = read_cause(text, place, &fm, err);
    watch->none |= code == 0 ? UINT32_C(1) << fm : 0;
    return code;
}

/* ---- Rows ------------------------------------------------------------------ */

/* A comment. "# from: 2024-01-01" is an observation, any other text is ignored. */
static int read_comment(struct csv *csv, struct ha_watch *watch, struct sim_err *err)
{
    static const char *const keys[] = {"from", "to", "count", "none"};
    const char *begin = csv->at;
    struct field value;
    char key[16] = "";
    int length = 0;

    while (!is_row_end(csv)) {
        step(csv);
    }
    value.place = csv->here;
    value.place.column = 1;
    snprintf(value.text, sizeof(value.text), "%.*s", (int)(csv->at - begin), begin);
    if (sscanf(value.text, "# %15[a-z]: %n", key, &length) != 1 || length == 0) {
        return 0;
    }
    value.place.column += length;
    for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
        if (strcmp(key, keys[i]) == 0) {
            return ha_watch_set(watch, key, value.text + length, &value.place, err);
        }
    }
    return 0;
}

/* Finds the columns that are used; at[c] is the number of column c, or -1. */
static int read_header(struct csv *csv, int *at, struct sim_err *err)
{
    const struct ha_origin place = csv->here;
    struct field field;
    bool goes_on = true;

    for (int c = 0; c < N_COLUMNS; c++) {
        at[c] = -1;
    }
    for (int i = 0; goes_on; i++) {
        goes_on = read_field(csv, &field);
        for (int c = 0; c < N_COLUMNS; c++) {
            at[c] = strcasecmp(field.text, column_name[c]) == 0 ? i : at[c];
        }
    }
    if (at[DATE] < 0 || at[CAUSE] < 0) {
        ha_origin_error(err, &place, "the first row has no column \"%s\"",
                        column_name[at[DATE] < 0 ? DATE : CAUSE]);
        sim_err_hint(err, "the first row names the columns: date,cause,duration");
        return -(int)SIM_ERR_INPUT;
    }
    return 0;
}

static int read_incident(struct csv *csv, const int *at, struct ha_incident *out,
                         struct sim_err *err)
{
    struct field used[N_COLUMNS] = {{.text = ""}, {.text = ""}, {.text = ""}};
    bool goes_on = true;
    int code;

    for (int c = 0; c < N_COLUMNS; c++) {
        used[c].place = csv->here;
    }
    for (int i = 0; goes_on; i++) {
        struct field field;

        goes_on = read_field(csv, &field);
        for (int c = 0; c < N_COLUMNS; c++) {
            if (at[c] == i) {
                used[c] = field;
            }
        }
    }
    out->place = used[DATE].place;
    out->duration_s = -1;
    code = read_date(used[DATE].text, &used[DATE].place, &out->day, err);
    if (code == 0) {
        code = read_cause(used[CAUSE].text, &used[CAUSE].place, &out->cause, err);
    }
    if (code != 0 || used[DURATION].text[0] == '\0') {
        return code;
    }
    const char *problem = ha_units_read_duration(used[DURATION].text, &out->duration_s);

    return problem != NULL
               ? ha_origin_error(err, &used[DURATION].place, "duration: %s", problem)
               : 0;
}

/* At most one incident a line. */
static uint32_t count_lines(const struct csv *csv)
{
    uint32_t n = 1;

    for (const char *c = csv->at; c < csv->end; c++) {
        n += *c == '\n' || *c == '\r';
    }
    return n;
}

static int read_rows(struct csv *csv, struct ha_incidents *out, struct sim_err *err)
{
    int at[N_COLUMNS];
    bool has_header = false;
    int code = 0;

    for (skip_row_end(csv); csv->at < csv->end; skip_row_end(csv)) {
        if (*csv->at == '#') {
            ha_fault_note(&code, read_comment(csv, &out->watch, err), err);
        } else if (!has_header) {
            const size_t length = (size_t)(csv->end - csv->at);
            const char *semicolon = memchr(csv->at, ';', length);
            const char *comma = memchr(csv->at, ',', length);
            const bool is_first =
                semicolon != NULL && (comma == NULL || semicolon < comma);

            csv->separator = is_first ? ';' : ',';
            has_header = true;
            if (read_header(csv, at, err) != 0) {
                return -(int)SIM_ERR_INPUT;
            }
        } else {
            const int found = read_incident(csv, at, &out->incident[out->n], err);

            ha_fault_note(&code, found, err);
            out->n += found == 0;
        }
    }
    return code;
}

int ha_incidents_read(struct sim_arena *arena, const char *path,
                      struct ha_incidents *out, struct sim_err *err)
{
    static const char mark[] = "\xEF\xBB\xBF"; /* byte order mark */
    const char *text;
    size_t length;
    int code = ha_source_read(path, &text, &length, err);

    ha_source_mark_table(path);
    *out = (struct ha_incidents){.watch = {.from_day = NAN, .to_day = NAN}};
    if (code != 0) {
        return code;
    }
    const bool is_marked = length >= 3 && memcmp(text, mark, 3) == 0;
    const char *name = strcmp(path, "-") == 0 ? HA_STDIN_NAME : path;
    struct csv csv = {.at = text + (is_marked ? 3 : 0),
                      .end = text + length,
                      .separator = ',',
                      .here = {name, 1, 1}};

    out->incident = sim_arena_calloc(arena, count_lines(&csv), sizeof(*out->incident));
    return read_rows(&csv, out, err);
}

int ha_incidents_check(const struct ha_incidents *incidents, struct sim_err *err)
{
    const struct ha_watch *watch = &incidents->watch;
    int code = 0;

    if (isnan(watch->from_day) || isnan(watch->to_day)) {
        sim_err_set(err, SIM_ERR_USAGE,
                    "unknown when the list begins and ends: a time "
                    "without incidents counts too");
        sim_err_hint(err, "--from 2024-01-01 --to 2025-12-31, or comments in the file: "
                          "# from: 2024-01-01");
        return -(int)SIM_ERR_USAGE;
    }
    if (watch->to_day < watch->from_day) {
        return sim_err_set(err, SIM_ERR_USAGE, "the list ends before it begins");
    }
    for (uint32_t i = 0; i < incidents->n; i++) {
        const struct ha_incident *incident = &incidents->incident[i];

        if (incident->day < watch->from_day || incident->day > watch->to_day) {
            ha_fault_note(&code,
                          ha_origin_error(err, &incident->place,
                                          "this date is not between the first and the "
                                          "last day of the list"),
                          err);
        }
    }
    return code;
}
