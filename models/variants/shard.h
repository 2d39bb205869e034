/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Divides a list of variants among tasks that do not talk to each other. Each variant
 * belongs to exactly one shard, and the sizes of the shards differ by at most one.
 */
#ifndef HA_SHARD_H
#define HA_SHARD_H

#include <stdint.h>

/* Shard `index` of `count`, from 0. A count of 0 stands for all variants. */
struct ha_shard {
    uint32_t index, count;
};

/* Does variant i of n belong to the shard? */
bool ha_shard_has(struct ha_shard shard, uint32_t i, uint32_t n);

/* Returns how many of n variants belong to the shard. */
uint32_t ha_shard_size(struct ha_shard shard, uint32_t n);

#endif
