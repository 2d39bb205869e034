/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Unread input never gives a pass, so a change that adds or alters an unread entry of a
 * service's account is undecided. An entry that was unread before, and is the same, is
 * no fault of the change.
 *
 * Two entries are the same if they have one hash. It covers the entry's key, its
 * bearing, and what it stands for: the field's value, or else the object, or else the
 * file. Unlike in changed_objects.c, an empty value counts, because `ingress: [{}]`
 * admits all traffic, and `ingress: []` admits none. The hash of a new entry goes
 * into the id of the change, so that accepting one entry accepts no other.
 *
 * Network policies add up. One that is still unread may cut off more traffic once
 * another has gone, so it then counts as changed.
 */
#include "models/advice/changes/review.h"

#include <stdlib.h>
#include <string.h>

#include "models/account/account_words.h"
#include "models/readers/apps/app_objects.h"
#include "models/text/printable.h"
#include "models/text/shown_values.h"
#include "models/text/source_line.h"
#include "models/text/tree_hash.h"

/* ---- what an entry stands for ---- */

/* Quotes, the order of keys and the tags of images do not count. The recursion is
 * bounded by the depth limit of the YAML reader. */
/* NOLINTNEXTLINE(misc-no-recursion) */
static uint64_t hash_of_tree(const struct ha_yaml *node, const char *key,
                             const char *skipped_keys)
{
    uint64_t hash = ha_hash_number(ha_fingerprint_text(key), node->kind);

    if (node->kind == HA_YAML_SCALAR) {
        return ha_hash_bytes(hash, node->text,
                             strcmp(key, "image") == 0
                                 ? ha_image_name_length(node->text)
                                 : strlen(node->text));
    }
    for (uint32_t i = 0; i < ha_yaml_count(node); i++) {
        hash = hash_of_tree(node->item[i], "", "") + ha_hash_number(hash, i);
    }
    for (uint32_t i = 0; node->kind == HA_YAML_MAP && i < node->n; i++) {
        const struct ha_entry *e = &node->entry[i];

        if (!ha_is_among(e->key, skipped_keys)) {
            hash += hash_of_tree(e->value, e->key, "");
        }
    }
    return ha_hash_number(hash, node->kind);
}

/* Follows a path such as "spec.volumes[1].nfs". Returns NULL if a step is missing. */
static const struct ha_yaml *node_at(struct sim_arena *arena,
                                     const struct ha_yaml *node, const char *path)
{
    while (node != nullptr && *path != '\0') {
        const size_t length = 1 + strcspn(path + 1, ".[");
        const char *step = sim_arena_printf(arena, "%.*s", (int)length, path);

        if (*step == '[') {
            const unsigned long i = strtoul(step + 1, nullptr, 10);

            node = i < ha_yaml_count(node) ? node->item[i] : nullptr;
        } else {
            node = ha_yaml_get(node, step + (*step == '.'));
        }
        path += length;
    }
    return node;
}

/* Only of a Namespace, the labels and annotations can move or reject pods. */
static uint64_t hash_of_content(struct sim_arena *arena,
                                const struct ha_account_entry *e)
{
    const struct ha_yaml *value = e->value;
    const char *text = "";
    size_t length = 0;

    if (value == nullptr && e->sort == HA_OF_FIELD) {
        value = node_at(arena, e->object, e->path);
    }
    if (value == nullptr && ha_app_is(e->object, "Namespace")) {
        value = ha_yaml_get(e->object, "metadata");
    }
    if (value != nullptr) {
        return hash_of_tree(value, "", "");
    }
    if (e->object != nullptr) {
        return hash_of_tree(e->object, "", "metadata|status");
    }
    if (e->place.file != nullptr) {
        (void)ha_source_read(e->place.file, &text, &length, nullptr);
    }
    return ha_fingerprint_bytes(text, length);
}

/* The key of a file, or of a document without a kind, has the revision's path in it. */
static uint64_t hash_of_entry(struct sim_arena *arena, const struct ha_account_entry *e)
{
    const bool has_key =
        e->sort == HA_OF_FIELD || ha_yaml_get(e->object, "kind") != nullptr;

    return ha_hash_text(ha_hash_number(hash_of_content(arena, e), e->bearing),
                        has_key ? ha_entry_key(arena, e) : "");
}

/* ---- which entries are new ---- */

static bool is_unread(const struct ha_account_entry *e)
{
    return (ha_entry_threats(e) & HA_ON_AVAILABILITY) != 0;
}

/* The hashes of the old revision's unread entries. Each can match only once, because
 * the items of a list share a key. */
struct old_entries {
    uint32_t n;
    uint64_t *hash;
};

static struct old_entries old_entries_of(struct sim_arena *arena,
                                         const struct ha_account *account)
{
    struct old_entries old = {
        .hash = sim_arena_calloc(arena, account->n + 1, sizeof(*old.hash))};

    for (uint32_t i = 0; i < account->n; i++) {
        if (is_unread(&account->entry[i])) {
            old.hash[old.n++] = hash_of_entry(arena, &account->entry[i]);
        }
    }
    return old;
}

static bool take_match(struct old_entries *old, uint64_t hash)
{
    for (uint32_t i = 0; i < old->n; i++) {
        if (old->hash[i] == hash) {
            old->hash[i] = old->hash[--old->n];
            return true;
        }
    }
    return false;
}

static bool is_policy_of_service(const struct ha_account_entry *e)
{
    return e->bearing == HA_BEARS_traffic || e->bearing == HA_BEARS_admitted;
}

static bool loses_policy(struct sim_arena *arena, const struct ha_account *before,
                         const struct ha_account *after)
{
    struct ha_intern kept;
    bool loses = false;

    ha_intern_init(&kept, arena);
    for (uint32_t i = 0; i < after->n; i++) {
        if (is_policy_of_service(&after->entry[i])) {
            (void)ha_intern_text(&kept, ha_entry_key(arena, &after->entry[i]));
        }
    }
    for (uint32_t i = 0; i < before->n; i++) {
        const struct ha_account_entry *e = &before->entry[i];

        loses |= is_policy_of_service(e) &&
                 ha_intern_find_text(&kept, ha_entry_key(arena, e)) < 0;
    }
    return loses;
}

static bool is_of_unchanged_object(const struct ha_review *r,
                                   const struct ha_account_entry *e)
{
    return ha_yaml_at(e->object, "metadata.name") != nullptr &&
           ha_change_of(&r->changed, e->object) == nullptr;
}

static const struct ha_change_harm *
add_harm(struct ha_review *r, struct sim_arena *scratch, struct ha_account_entry e)
{
    const struct ha_account alone = {.n = 1, .entry = &e};
    const char *words = sim_arena_printf(
        scratch, "%s %s. %s%sIf it is harmless, add %s to the command",
        ha_entry_words(scratch, &e), ha_entry_reason(&e),
        e.advice != nullptr ? e.advice : "", e.advice != nullptr ? ". " : "",
        ha_unread_flag(scratch, &alone, HA_ON_AVAILABILITY));

    return ha_review_add(r, HA_CHANGE_UNREAD_INPUT, e.place,
                         ha_printable(scratch, words));
}

const struct ha_change_harm *ha_review_unread(struct ha_review *r,
                                              const struct ha_account *before,
                                              const struct ha_account *after,
                                              bool is_new_service)
{
    const struct ha_change_harm *first = nullptr;
    struct sim_arena scratch;

    sim_arena_init(&scratch);

    struct old_entries old = old_entries_of(&scratch, before);
    const bool has_fewer_policies =
        !is_new_service && loses_policy(&scratch, before, after);

    for (uint32_t i = 0; i < after->n; i++) {
        const struct ha_account_entry *e = &after->entry[i];

        if (!is_unread(e) || (is_new_service && is_of_unchanged_object(r, e))) {
            continue;
        }
        const uint64_t hash = hash_of_entry(&scratch, e);

        if (!take_match(&old, hash) ||
            (has_fewer_policies && e->bearing == HA_BEARS_traffic)) {
            first = ha_review_worse(first, add_harm(r, &scratch, *e));
            ha_review_extend_id(r, hash);
        }
    }
    sim_arena_clear(&scratch);
    return first;
}
