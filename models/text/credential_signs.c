/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/text/credential_signs.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

/* Short words count only alone, or as a part of a name: "apiKey", but not "monkey". */
#define WORDS "key|keys|apikey|pass|pw|pwd|auth|creds"
#define PLACES                                                                         \
    "env|extraEnv|annotations|podAnnotations|data|stringData|dataSource|value|"        \
    "manifests|manifestsTemplate"

#define LEAST_RANDOM   16 /* characters */
#define LEAST_UNBROKEN 20 /* letters or digits that are no word */
#define MOST_PER_SWITCH                                                                \
    6 /* base64 and hex have 2 to 3; names in camel case 8 and more */

static bool is_lower(char c)
{
    return islower((unsigned char)c) != 0;
}

static bool is_upper(char c)
{
    return isupper((unsigned char)c) != 0;
}

static bool is_letter(char c)
{
    return is_lower(c) || is_upper(c);
}

static bool is_alnum(char c)
{
    return isalnum((unsigned char)c) != 0;
}

static bool starts_with(struct ha_piece text, size_t at, const char *word)
{
    return text.length - at >= strlen(word) &&
           strncasecmp(text.text + at, word, strlen(word)) == 0;
}

static bool has_stem(struct ha_piece text)
{
    static const char *const stems[] = {"passw",      "passphrase",   "login",
                                        "token",      "secret",       "bearer",
                                        "credential", "authorization"};

    for (size_t at = 0; at < text.length; at++) {
        for (size_t i = 0; i < sizeof(stems) / sizeof(*stems); i++) {
            if (starts_with(text, at, stems[i])) {
                return true;
            }
        }
    }
    return false;
}

static bool has_word(struct ha_piece text)
{
    for (size_t at = 0, n = 0; at<text.length; at += n> 0 ? n : 1) {
        const char *word = text.text + at;
        char lower[8];

        if (starts_with(text, at, "topologyKey")) {
            n = strlen("topologyKey");
            continue;
        }
        for (n = 0; at + n < text.length && is_letter(word[n]) &&
                    !(n > 0 && is_lower(word[n - 1]) && is_upper(word[n]));
             n++) {
            lower[n % sizeof(lower)] = (char)tolower((unsigned char)word[n]);
        }
        if (n <= sizeof(lower) && ha_piece_is((struct ha_piece){lower, n}, WORDS)) {
            return true;
        }
    }
    return has_stem(text);
}

/* A random string often switches between letters and digits, or to a capital. */
static bool is_random(const char *word, size_t length)
{
    size_t n_switches = 0;
    size_t n_unbroken = 1;

    for (size_t i = 1; i < length; i++) {
        const bool is_joined = is_alnum(word[i - 1]) && is_alnum(word[i]);
        const bool is_hump = is_lower(word[i - 1]) && is_upper(word[i]);

        n_switches +=
            is_hump || (is_joined && is_letter(word[i - 1]) != is_letter(word[i]));
        n_unbroken = is_joined && !is_hump ? n_unbroken + 1 : 1;
        if (n_unbroken >= LEAST_UNBROKEN) {
            return true;
        }
    }
    return length >= LEAST_RANDOM && n_switches * MOST_PER_SWITCH >= length;
}

static bool has_random_string(struct ha_piece text)
{
    for (size_t at = 0, n = 0; at < text.length; at += n + 1) {
        const char *word = text.text + at;

        n = 0;
        while (at + n < text.length &&
               (is_alnum(word[n]) || strchr("+/_-", word[n]) != NULL)) {
            n++;
        }
        if (is_random(word, n)) {
            return true;
        }
    }
    return false;
}

bool ha_looks_like_credential(struct ha_piece text)
{
    const struct ha_piece login = ha_find_login(text);
    const bool is_fragment = login.length > 0 && login.text[-1] == '#' &&
                             memchr(login.text, '=', login.length) == NULL;

    return has_word(text) || has_random_string(text) ||
           (login.length > 0 && !is_fragment);
}

bool ha_path_may_hold_credential(const struct ha_key_path *path)
{
    for (uint32_t i = 0; i < path->n; i++) {
        if (i == HA_MOST_PATH_KEYS || ha_piece_is(path->key[i], PLACES) ||
            has_word(path->key[i])) {
            return true;
        }
    }
    return false;
}
