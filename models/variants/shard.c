/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The cost of a variant depends on its values: seven replicas take longer than one. So
 * each shard should get each value of each parameter equally often. Consecutive blocks
 * fail at that for the first parameter, and taking turns fails for the last one.
 *
 * Variant i therefore goes to position i * stride modulo n, and each shard takes a
 * block of positions. The stride has no factor in common with n, so all positions
 * differ. It is near n divided by the golden ratio, so variants that are neighbours, or
 * a fixed distance apart, spread evenly (Fibonacci hashing: Knuth, The Art of Computer
 * Programming, volume 3, section 6.4).
 */
#include "models/variants/shard.h"

#define GOLDEN_SECTION 0.6180339887498949

static uint32_t common_factor(uint32_t a, uint32_t b)
{
    while (b != 0) {
        const uint32_t rest = a % b;

        a = b;
        b = rest;
    }
    return a;
}

static uint64_t stride_for(uint32_t n)
{
    uint32_t stride = (uint32_t)(GOLDEN_SECTION * n);

    while (common_factor(n, stride) != 1) {
        stride++;
    }
    return stride;
}

/* The first position of a shard; for index == count, it is n. */
static uint32_t first_position(uint64_t index, uint32_t count, uint32_t n)
{
    return (uint32_t)((index * n + count - 1) / count);
}

bool ha_shard_has(struct ha_shard shard, uint32_t i, uint32_t n)
{
    if (shard.count == 0) {
        return true;
    }
    const uint64_t position = i * stride_for(n) % n;

    return position * shard.count / n == shard.index;
}

uint32_t ha_shard_size(struct ha_shard shard, uint32_t n)
{
    return shard.count == 0 ? n
                            : first_position(shard.index + 1, shard.count, n) -
                                  first_position(shard.index, shard.count, n);
}
