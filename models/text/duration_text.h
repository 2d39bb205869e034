/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads durations as trackers and spreadsheets write them. The stricter form of design
 * files is in models/text/units.h. */
#ifndef HA_DURATION_TEXT_H
#define HA_DURATION_TEXT_H

#include <stddef.h>

/* The sign before the decimals of a number. */
enum ha_decimal {
    HA_DECIMAL_ANY, /* unknown: 1.234 has decimals, 1,234 is ambiguous */
    HA_DECIMAL_POINT,
    HA_DECIMAL_COMMA,
    HA_DECIMAL_DOUBTED /* probably a comma: 1.234 without a unit is ambiguous too */
};
#define HA_DECIMALS "auto|point|comma" /* as --decimal takes them */

enum ha_duration_fault {
    HA_DURATION_GOOD,
    HA_DURATION_UNREADABLE,
    HA_DURATION_NO_UNIT,     /* 45 */
    HA_DURATION_SHORT_CLOCK, /* 1:30 is hours and minutes, or minutes and seconds */
    HA_DURATION_GROUPED      /* 1,234 is about one, or about a thousand */
};

/* Returns the seconds of a unit such as "min" or "Hours", which has `length` letters.
 * Returns 0 for any other word. */
double ha_duration_unit(const char *word, size_t length);

/* Reads "45m", "1 hour, 30 mins", "01:30:00", "2 days 01:30:00" or "PT1H30M". `unit_s`
 * is the unit of a plain number and of the first part of "1:30"; 0 if unknown. */
enum ha_duration_fault ha_duration_read(const char *text, double unit_s,
                                        enum ha_decimal decimal, double *seconds);

#endif
