/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Sets of rows (nodes, pods, volumes), one 64-bit word each.
 *
 * Row i has bit i % 64. With more than 64 rows of a kind several rows share a bit, so a
 * set may contain more rows than were added, but never fewer. That suits sets of
 * changed rows: looking at an unchanged row costs time and changes nothing.
 */
#ifndef HA_ROW_SET_H
#define HA_ROW_SET_H

#include <stdbool.h>
#include <stdint.h>

#define HA_ALL_ROWS UINT64_MAX

static inline uint64_t ha_row_bit(uint32_t row)
{
    return UINT64_C(1) << (row % 64);
}

/* Without a branch: the processor cannot predict which row has changed. */
static inline uint64_t ha_row_bit_if(uint32_t row, bool is_in)
{
    return (uint64_t)is_in << (row % 64);
}

/* The set of n rows from `first` on. */
static inline uint64_t ha_row_range(uint32_t first, uint32_t n)
{
    uint64_t set = 0;
    for (uint32_t i = 0; i < n; i++) {
        set |= ha_row_bit(first + i);
    }
    return set;
}

/* A set with all of n rows that were not added to `set`. */
static inline uint64_t ha_row_others(uint64_t set, uint32_t n)
{
    return n <= 64 ? ~set : HA_ALL_ROWS;
}

static inline bool ha_row_is_in(uint64_t set, uint32_t row)
{
    return (set >> (row % 64) & 1) != 0;
}

/* The first row >= `from` in the set, or n if there is none below n. To visit all:
 *     for (uint32_t i = ha_row_next(set, 0, n); i < n; i = ha_row_next(set, i + 1, n))
 */
static inline uint32_t ha_row_next(uint64_t set, uint32_t from, uint32_t n)
{
    if (set == 0) {
        return n;
    }
    /* Rotated, so that bit 0 stands for row `from` and bit 63 for row from + 63. */
    const uint64_t ahead = set >> (from % 64) | set << (-from % 64);
    const uint32_t row = from + (uint32_t)__builtin_ctzll(ahead);
    return row < n ? row : n;
}

#endif
