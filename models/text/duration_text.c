/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A duration is a sum of terms. A term is a number with its unit, or a clock. */
#include "models/text/duration_text.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "models/text/units.h"

#define DIGITS "0123456789"

/* Spellings that design files do not have. */
static const struct {
    const char *name;
    double seconds;
} more_units[] = {
    {"millis", 1e-3}, {"milliseconds", 1e-3}, {"secs", 1}, {"ss", 1}, {"mins", 60},
    {"mm", 60},       {"hrs", 3600},          {"hh", 3600}};

double ha_duration_unit(const char *word, size_t length)
{
    char one[16] = "1";
    double seconds = 0;

    if (length + 2 > sizeof(one) || !isalpha((unsigned char)word[0])) {
        return 0;
    }
    for (size_t i = 0; i < length; i++) {
        one[i + 1] = (char)tolower((unsigned char)word[i]);
    }
    for (size_t i = 0; i < sizeof(more_units) / sizeof(more_units[0]); i++) {
        if (strcmp(one + 1, more_units[i].name) == 0) {
            return more_units[i].seconds;
        }
    }
    return ha_units_read_duration(one, &seconds) == NULL ? seconds : 0;
}

/* True if `c` is at a sign that may stand between thousands. */
static bool is_before_group(const char *c)
{
    return *c != '\0' && strchr(".,' ", *c) != NULL && strspn(c + 1, DIGITS) == 3;
}

/* Finds the sign between the thousands of a number, or '\0'. `c` is behind its first
 * digits, of which there are at most three. */
static enum ha_duration_fault find_grouping(const char *c, enum ha_decimal decimal,
                                            char *grouping)
{
    *grouping = '\0';
    if (!is_before_group(c)) {
        return HA_DURATION_GOOD;
    }
    const bool has_more = (c[4] == '.' || c[4] == ',') && isdigit((unsigned char)c[5]);

    if (*c == ' ' || *c == '\'' || has_more ||
        decimal == (*c == ',' ? HA_DECIMAL_POINT : HA_DECIMAL_COMMA)) {
        *grouping = *c;
        return HA_DURATION_GOOD;
    }
    const bool is_unclear = *c == ',' ? decimal != HA_DECIMAL_COMMA
                                      : decimal == HA_DECIMAL_DOUBTED && c[4] == '\0';

    return is_unclear ? HA_DURATION_GROUPED : HA_DURATION_GOOD;
}

/* Reads a number, with thousands and decimals of any country. */
static enum ha_duration_fault read_number(const char **at, enum ha_decimal decimal,
                                          double *number)
{
    const size_t n = strspn(*at, DIGITS);
    const char *c = *at + n;
    char grouping = '\0';
    double scale = 1;

    if (n > 15 || (n == 0 && *c != '.')) {
        return HA_DURATION_UNREADABLE;
    }
    if (n >= 1 && n <= 3 && **at != '0' &&
        find_grouping(c, decimal, &grouping) != HA_DURATION_GOOD) {
        return HA_DURATION_GROUPED;
    }
    *number = n > 0 ? (double)strtoll(*at, NULL, 10) : 0;
    for (; *c == grouping && is_before_group(c); c += 4) {
        *number = *number * 1000 + (double)strtoll(c + 1, NULL, 10);
    }
    if ((*c == '.' || *c == ',') && isdigit((unsigned char)c[1])) {
        for (c++; isdigit((unsigned char)*c); c++) {
            scale /= 10;
            *number += (*c - '0') * scale;
        }
    }
    if (c == *at) {
        return HA_DURATION_UNREADABLE;
    }
    /* A spreadsheet writes 35.5 as 3.55E+01. */
    if ((*c == 'E' || *c == 'e') && (c[1] == '+' || c[1] == '-') &&
        strspn(c + 2, DIGITS) == 2) {
        *number *= pow(10, (double)strtol(c + 1, NULL, 10));
        c += strlen("E+01");
    }
    *at = c;
    return HA_DURATION_GOOD;
}

/* Reads ":30:00" or ":30" behind the first number of a clock. */
static enum ha_duration_fault read_clock(const char **at, double first, double unit_s,
                                         double *seconds)
{
    double sum = first;
    int n = 1;

    for (; n < 3 && **at == ':' && strspn(*at + 1, DIGITS) == 2; n++) {
        double part;

        ++*at;
        if (read_number(at, HA_DECIMAL_ANY, &part) != HA_DURATION_GOOD || part >= 60) {
            return HA_DURATION_UNREADABLE;
        }
        sum = sum * 60 + part;
    }
    if (n == 2 && unit_s != 60 && unit_s != 3600) {
        return HA_DURATION_SHORT_CLOCK;
    }
    *seconds = n == 2 ? sum / 60 * unit_s : sum;
    return n > 1 ? HA_DURATION_GOOD : HA_DURATION_UNREADABLE;
}

static enum ha_duration_fault read_term(const char **at, double unit_s,
                                        enum ha_decimal decimal, double *seconds)
{
    double number = 0;
    size_t n = 0;
    const enum ha_duration_fault fault = read_number(at, decimal, &number);

    if (fault != HA_DURATION_GOOD) {
        return fault;
    }
    if (**at == ':') {
        return read_clock(at, number, unit_s, seconds);
    }
    *at += strspn(*at, " ");
    if (**at == '\0') {
        *seconds = number * unit_s;
        return unit_s > 0 ? HA_DURATION_GOOD : HA_DURATION_NO_UNIT;
    }
    while (isalpha((unsigned char)(*at)[n])) {
        n++;
    }
    unit_s = ha_duration_unit(*at, n == 2 && strncmp(*at, "DT", 2) == 0 ? 1 : n);
    *seconds = number * unit_s;
    *at += n;
    return unit_s > 0 ? HA_DURATION_GOOD : HA_DURATION_UNREADABLE;
}

enum ha_duration_fault ha_duration_read(const char *text, double unit_s,
                                        enum ha_decimal decimal, double *seconds)
{
    if (text[0] == 'P') { /* ISO 8601. Before the T, an M would be a month. */
        if (text[strcspn(text, "MT")] == 'M') {
            return HA_DURATION_UNREADABLE;
        }
        text += text[1] == 'T' ? 2 : 1;
    }
    *seconds = 0;
    do {
        double term = 0;
        const enum ha_duration_fault fault = read_term(&text, unit_s, decimal, &term);

        if (fault != HA_DURATION_GOOD) {
            return fault;
        }
        *seconds += term;
        unit_s = 0; /* "1h 30" is not 1 hour and 30 of the column's unit */
        text += strspn(text, " ,");
        text += strncasecmp(text, "and ", 4) == 0 ? 4 : 0;
    } while (*text != '\0');
    return HA_DURATION_GOOD;
}
