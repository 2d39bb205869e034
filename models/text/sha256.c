/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Follows FIPS 180-4, sections 5 and 6.2. The constants are computed as the standard
 * defines them: the first 32 bits of the fractions of the roots of the primes.
 */
#include "models/text/sha256.h"

#include <math.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

static const uint16_t primes[64] = {
    2,   3,   5,   7,   11,  13,  17,  19,  23,  29,  31,  37,  41,  43,  47,  53,
    59,  61,  67,  71,  73,  79,  83,  89,  97,  101, 103, 107, 109, 113, 127, 131,
    137, 139, 149, 151, 157, 163, 167, 173, 179, 181, 191, 193, 197, 199, 211, 223,
    227, 229, 233, 239, 241, 251, 257, 263, 269, 271, 277, 281, 283, 293, 307, 311};

static uint32_t fraction(double root)
{
    return (uint32_t)ldexp(root - floor(root), 32);
}

static uint32_t turn(uint32_t x, int n)
{
    return x >> n | x << (32 - n);
}

/* `w` has the 16 words of a block, and room for 64. */
static void add_block(uint32_t *hash, uint32_t *w)
{
    uint32_t v[8];

    for (int t = 16; t < 64; t++) {
        w[t] = w[t - 16] + w[t - 7] +
               (turn(w[t - 15], 7) ^ turn(w[t - 15], 18) ^ w[t - 15] >> 3) +
               (turn(w[t - 2], 17) ^ turn(w[t - 2], 19) ^ w[t - 2] >> 10);
    }
    memcpy(v, hash, sizeof(v));
    for (int t = 0; t < 64; t++) {
        const uint32_t t1 = v[7] + (turn(v[4], 6) ^ turn(v[4], 11) ^ turn(v[4], 25)) +
                            ((v[4] & v[5]) ^ (~v[4] & v[6])) +
                            fraction(cbrt(primes[t])) + w[t];
        const uint32_t t2 = (turn(v[0], 2) ^ turn(v[0], 13) ^ turn(v[0], 22)) +
                            ((v[0] & v[1]) ^ (v[0] & v[2]) ^ (v[1] & v[2]));

        memmove(v + 1, v, 7 * sizeof(*v));
        v[4] += t1;
        v[0] = t1 + t2;
    }
    for (int i = 0; i < 8; i++) {
        hash[i] += v[i];
    }
}

struct ha_digest ha_sha256(const char *text)
{
    const size_t n = strlen(text);
    struct ha_digest digest;
    uint32_t hash[8];

    for (int i = 0; i < 8; i++) {
        hash[i] = fraction(sqrt(primes[i]));
    }
    /* The text is followed by a set bit, and its last block ends with its length. */
    for (size_t at = 0; at <= n + 8; at += 64) {
        uint32_t w[64] = {0};

        for (size_t i = 0; i < 64 && at + i <= n; i++) {
            w[i / 4] |= (at + i < n ? (uint8_t)text[at + i] : 0x80U)
                        << (24 - 8 * (i % 4));
        }
        if (at + 64 > n + 8) {
            w[14] = (uint32_t)((uint64_t)n >> 29);
            w[15] = (uint32_t)(n << 3);
        }
        add_block(hash, w);
    }
    for (size_t i = 0; i < 8; i++) {
        snprintf(digest.hex + 8 * i, 9, "%08x", (unsigned)hash[i]);
    }
    return digest;
}
