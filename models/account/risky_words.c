/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Readers can never know all software, but whatever moves, rejects or resizes a pod
 * must say so in the terms of Kubernetes. One walk collects the classes of words that
 * an object has, and one rule decides from them.
 *
 * Keys count, and free text does not: dashboards and alerts talk about replicas and
 * taints all the time. A value counts only as the path of a field, as in a JSON patch.
 */
#include "models/account/risky_words.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "models/text/shown_values.h"
#include "models/text/yaml_queries.h"

enum word_class {
#define HA_WORDS(name, words) name,
#include "models/account/risky_words.def"
#undef HA_WORDS
    N_CLASSES
};

static const char *const words[N_CLASSES] = {
#define HA_WORDS(name, words) words,
#include "models/account/risky_words.def"
#undef HA_WORDS
};

struct found {
    bool has[N_CLASSES];
};

static bool has_part(const char *text, enum word_class class)
{
    for (const char *word = words[class]; *word != '\0';) {
        const size_t length = strcspn(word, "|");

        for (const char *at = strchr(text, *word); at != nullptr;
             at = strchr(at + 1, *word)) {
            if (strncmp(at, word, length) == 0) {
                return true;
            }
        }
        word += length + (word[length] == '|');
    }
    return false;
}

/* Kyverno writes +(nodeSelector) for a key that it adds. */
static struct ha_piece bare_key(const char *key)
{
    const char *open = strchr(key, '(');
    const char *start = open != nullptr ? open + 1 : key;

    return (struct ha_piece){start, strcspn(start, ")")};
}

static void look_at_key(struct found *found, struct ha_piece key, const char *value)
{
    char pair[128];

    (void)snprintf(pair, sizeof(pair), "%.*s=%s", (int)key.length, key.text, value);
    for (enum word_class class = PLACES; class < KINDS; class ++) {
        if (class != SUBJECTS &&
            (ha_piece_is(key, words[class]) || ha_is_among(pair, words[class]))) {
            found->has[class] = true;
        }
    }
}

/* In "/spec/template/spec/nodeSelector" and "spec.tolerations", each word is a key. */
static void look_at_value(struct found *found, const char *text)
{
    const bool is_path = strchr(text, ' ') == nullptr &&
                         (strstr(text, "spec.") != nullptr || strstr(text, "/spec/"));

    found->has[SUBJECTS] |= ha_is_among(text, words[SUBJECTS]);
    for (const char *at = text; is_path && *at != '\0';) {
        size_t length = 0;

        while (isalpha((unsigned char)at[length])) {
            length++;
        }
        look_at_key(found, (struct ha_piece){at, length}, "");
        at += length + (at[length] != '\0');
    }
}

/* The recursion is bounded by the depth limit of the YAML reader. */
/* NOLINTNEXTLINE(misc-no-recursion) */
static void look_at(struct found *found, const struct ha_yaml *node,
                    const char *skipped_keys)
{
    if (node->kind == HA_YAML_SCALAR) {
        look_at_value(found, node->text);
    }
    for (uint32_t i = 0; i < ha_yaml_count(node); i++) {
        look_at(found, node->item[i], "");
    }
    for (uint32_t i = 0; node->kind == HA_YAML_MAP && i < node->n; i++) {
        const struct ha_entry *entry = &node->entry[i];

        if (!ha_yaml_is_empty(entry->value) && !ha_is_among(entry->key, skipped_keys)) {
            look_at_key(found, bare_key(entry->key), ha_yaml_text(entry->value, ""));
            look_at(found, entry->value, "");
        }
    }
}

struct ha_object_risk ha_object_risk(const struct ha_yaml *object, bool has_own_pods)
{
    const char *kind = ha_yaml_text_at(object, "kind");
    struct found f = {};

    look_at(&f, object,
            strcmp(kind, "Namespace") == 0 ? "kind|status" : "kind|status|metadata");

    const bool is_named =
        has_part(kind, KINDS) || has_part(ha_yaml_text_at(object, "apiVersion"), KINDS);
    const bool is_about_itself = (has_own_pods || f.has[RUNS]) && !f.has[POINTS];
    const bool places = (f.has[PLACES] || f.has[REACHES]) && !is_about_itself;
    const bool resizes = f.has[RESIZES] && f.has[POINTS];
    const bool rejects = f.has[REJECTS] && f.has[SUBJECTS];
    const bool only_reports = f.has[MUTES] && !f.has[MUTATES];

    return (struct ha_object_risk){
        .is_risky = places || ((is_named || resizes || rejects) && !only_reports),
        .is_far_reaching = f.has[REACHES] || f.has[WIDENS]};
}

/* NOLINTNEXTLINE(misc-no-recursion) */
bool ha_text_is_risky(const struct ha_yaml *tree)
{
    bool is = tree->kind == HA_YAML_SCALAR && has_part(tree->text, TEXTS);

    for (uint32_t i = 0; !is && tree->kind != HA_YAML_SCALAR && i < tree->n; i++) {
        is = tree->kind == HA_YAML_LIST ? ha_text_is_risky(tree->item[i])
                                        : has_part(tree->entry[i].key, TEXTS) ||
                                              ha_text_is_risky(tree->entry[i].value);
    }
    return is;
}
