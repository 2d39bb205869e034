/* SPDX-License-Identifier: GPL-3.0-or-later */
/* SHA-256, for names that other programs derive from it. */
#ifndef HA_SHA256_H
#define HA_SHA256_H

struct ha_digest {
    char hex[65];
};

/* Returns the hash of a text, in lower-case hexadecimal digits. */
struct ha_digest ha_sha256(const char *text);

#endif
