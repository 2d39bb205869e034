/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the data of a ConfigMap or Secret. */
#include <string.h>

#include "models/readers/wrappers/wrapper.h"

static int digit_of(char c)
{
    static const char digits[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    const char *at = c != '\0' ? strchr(digits, c) : NULL;

    return at != NULL ? (int)(at - digits) : -1;
}

/* Decodes base64; other characters (line breaks, padding) are skipped. */
static char *decode(struct sim_arena *arena, const char *text)
{
    char *out = sim_arena_alloc(arena, strlen(text) + 1);
    uint32_t bits = 0;
    size_t length = 0;
    int n_bits = 0;

    for (; *text != '\0'; text++) {
        if (digit_of(*text) < 0) {
            continue;
        }
        bits = bits << 6 | (uint32_t)digit_of(*text);
        n_bits += 6;
        if (n_bits >= 8) {
            n_bits -= 8;
            out[length++] = (char)(bits >> n_bits & 0xff);
        }
    }
    out[length] = '\0';
    return out;
}

const struct ha_yaml *ha_config_data(struct sim_arena *arena,
                                     const struct ha_yaml *object, const char *key)
{
    const struct ha_yaml *plain = ha_yaml_get(ha_yaml_get(object, "stringData"), key);
    const struct ha_yaml *data = ha_yaml_get(ha_yaml_get(object, "data"), key);
    struct ha_yaml *decoded;

    if (ha_yaml_get(object, "sops") != NULL) { /* encrypted */
        return NULL;
    }
    if (ha_yaml_text(plain, NULL) != NULL) {
        return plain;
    }
    if (ha_yaml_text(data, NULL) == NULL) {
        return NULL;
    }
    if (strcmp(ha_yaml_text(ha_yaml_get(object, "kind"), ""), "Secret") != 0) {
        return data;
    }
    decoded = ha_yaml_new_scalar(arena, decode(arena, data->written), false);
    decoded->place = data->place;
    return decoded;
}
