/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Large inputs are read object by object, and only the fields in use are kept. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "models/text/yaml_file.h"

static struct sim_arena arena;

static void teardown(void)
{
    sim_arena_clear(&arena);
}

TestSuite(yaml_large, .fini = teardown);

static struct ha_yaml *const *items_of(const char *text)
{
    struct ha_docs docs;
    struct sim_err err;

    cr_assert_eq(
        ha_docs_parse_large(&arena, "t", text, strlen(text), NULL, &docs, &err), 0,
        "%s", err.message);
    return ha_yaml_get(docs.doc[0], "items")->item;
}

Test(yaml_large, only_fields_in_use_are_kept)
{
    struct ha_yaml *const *item = items_of(
        "items:\n"
        "- {spec: {containers: [{name: a, tty: [1]}], nodeName: n1}, kind: Pod}\n"
        "- {spec: {containers: [{name: a, tty: [2]}], nodeName: n2}}\n"
        "- {kind: Event, message: gone, metadata: {name: e}}\n"
        "- {kind: Secret, data: {config.yaml: e30=, password: x}}\n"
        "- {kind: Application, spec: {a: 1}, metadata: {managedFields: [1]}}\n"
        "kind: List\n");
    const struct ha_yaml *containers = ha_yaml_at(item[0], "spec.containers");

    cr_assert_eq(containers->item[0]->n, 1);
    cr_assert_eq(ha_yaml_at(item[1], "spec.containers"), containers, "stored once");
    cr_assert_str_eq(ha_yaml_at(item[1], "spec.nodeName")->text, "n2");
    cr_assert_eq(ha_yaml_at(item[1], "spec.nodeName")->place.line, 3);
    cr_assert_null(ha_yaml_get(item[2], "message"));
    cr_assert_str_eq(ha_yaml_at(item[2], "metadata.name")->text, "e");
    cr_assert_eq(ha_yaml_get(item[3], "data")->n, 2, "any key may hold an address");
    cr_assert_str_eq(ha_yaml_at(item[4], "spec.a")->text, "1");
    cr_assert_eq(ha_yaml_get(item[4], "metadata")->n, 0);
}

Test(yaml_large, an_alias_may_name_an_anchor_of_an_earlier_item)
{
    struct ha_yaml *const *item = items_of("items:\n"
                                           "- {kind: Event, x: &a {cpu: '4'}}\n"
                                           "- &b {kind: Node, status: {capacity: *a}}\n"
                                           "- {<<: *b, spec: {}}\n"
                                           "- *b\n");

    for (int i = 1; i < 4; i++) {
        cr_assert_str_eq(ha_yaml_at(item[i], "status.capacity.cpu")->text, "4");
    }
}

/* The sanitizer sees it if the merged map lives in the memory of an item. */
Test(yaml_large, a_merge_before_the_items_outlives_them)
{
    static const char text[] = "base: &a {x: '1'}\n"
                               "own: {<<: *a, y: '2'}\n"
                               "items: [{kind: Event}, {kind: Node, spec: {z: '3'}}]\n";
    struct ha_docs docs;
    struct sim_err err;

    cr_assert_eq(
        ha_docs_parse_large(&arena, "t", text, strlen(text), NULL, &docs, &err), 0);
    cr_assert_str_eq(ha_yaml_text_at(docs.doc[0], "own.x"), "1");
    cr_assert_str_eq(ha_yaml_text_at(docs.doc[0], "own.y"), "2");
}

Test(yaml_large, a_surrogate_pair_is_joined_wherever_a_buffer_ends)
{
    static const char end[] = "\"\\\\\\ud83d\\uDE80\\ud83d!\"]";
    enum { BUFFER = 16384, AROUND = 24 };
    char *text = calloc(BUFFER + 2 * AROUND + sizeof(end), 1);

    for (size_t at = BUFFER - AROUND; at < BUFFER + AROUND; at++) {
        struct ha_docs docs;

        memset(text, ' ', at);
        text[0] = '[';
        memcpy(text + at, end, sizeof(end));
        cr_assert_eq(ha_docs_parse(&arena, "t", text, strlen(text), &docs, NULL), 0);
        cr_assert_str_eq(docs.doc[0]->item[0]->written, "\\\U0001F680\uFFFD!");
    }
    free(text);
}
