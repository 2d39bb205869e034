/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Shards divide the variants completely, and evenly also by their values. */
#include "models/variants/shard.h"

#include <criterion/criterion.h>

Test(shard, each_variant_has_one_and_their_sizes_differ_by_one_at_most)
{
    for (uint32_t n = 1; n <= 60; n++) {
        for (uint32_t count = 1; count <= n + 3; count++) {
            uint32_t n_owners[60] = {0};
            bool is_right = true;

            for (struct ha_shard s = {0, count}; s.index < count; s.index++) {
                uint32_t size = 0;

                for (uint32_t i = 0; i < n; i++) {
                    size += ha_shard_has(s, i, n);
                    n_owners[i] += ha_shard_has(s, i, n);
                }
                is_right &= size == ha_shard_size(s, n) && size >= n / count &&
                            size <= (n + count - 1) / count;
            }
            for (uint32_t i = 0; i < n; i++) {
                is_right &= n_owners[i] == 1;
            }
            cr_assert(is_right, "%u variants in %u shards", n, count);
        }
    }
}

Test(shard, the_largest_sweep_can_have_a_shard_for_each_variant)
{
    const struct ha_shard last = {99999, 100000};
    uint32_t size = 0;

    for (uint32_t i = 0; i < 100000; i++) {
        size += ha_shard_has(last, i, 100000);
    }
    cr_assert_eq(size, 1);
    cr_assert_eq(ha_shard_size(last, 100000), 1);
}

/* The cost of the dearest shard over the mean. One parameter with `n_values`, of which
 * each stays for `stride` variants, makes the cost: its last value is ten times as dear
 * as the others. */
static double imbalance(uint32_t n, uint32_t stride, uint32_t n_values, uint32_t count)
{
    double most = 0;
    double sum = 0;

    for (struct ha_shard s = {0, count}; s.index < count; s.index++) {
        double cost = 0;

        for (uint32_t i = 0; i < n; i++) {
            const double own = i / stride % n_values == n_values - 1 ? 10 : 1;

            cost += ha_shard_has(s, i, n) ? own : 0;
        }
        most = cost > most ? cost : most;
        sum += cost;
    }
    return most * count / sum;
}

/* Blocks and taking turns both reach 3.1 for four values in four shards. */
Test(shard, no_parameter_makes_one_much_dearer_than_the_others)
{
    static const uint32_t shapes[][3] = {{10, 10, 10}, {4, 64, 4},  {50, 4, 5},
                                         {8, 8, 16},   {3, 100, 3}, {5, 13, 21}};

    for (size_t k = 0; k < sizeof(shapes) / sizeof(shapes[0]); k++) {
        const uint32_t n = shapes[k][0] * shapes[k][1] * shapes[k][2];

        for (uint32_t count = 2; count <= 8; count++) {
            uint32_t stride = n;

            for (int p = 0; p < 3; p++) {
                stride /= shapes[k][p];
                cr_expect_lt(imbalance(n, stride, shapes[k][p], count), 1.15,
                             "shape %zu, parameter %d, %u shards", k, p, count);
            }
        }
    }
}
