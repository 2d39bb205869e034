/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Values as Helm reads them. Expected results are those of Helm 4.2. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "models/text/yaml_embedded.h"
#include "models/text/yaml_helm.h"
#include "sim/check.h"

static struct sim_arena arena;

static void teardown(void)
{
    sim_arena_clear(&arena);
}

TestSuite(yaml_helm, .fini = teardown);

static const struct ha_yaml *parse(const char *text)
{
    struct ha_docs docs;
    struct sim_err err;

    return ha_docs_parse(&arena, "t.yaml", text, strlen(text), &docs, &err) == 0
               ? docs.doc[0]
               : NULL;
}

static const char *text_at(const char *yaml, const char *path)
{
    const struct ha_yaml *tree = parse(yaml);

    return tree != NULL ? ha_yaml_text(ha_yaml_at(tree, path), "none") : "refused";
}

static const struct ha_yaml *read_file(const char *text)
{
    char path[] = "/tmp/nines-test-XXXXXX";
    const int fd = mkstemp(path);
    struct ha_docs docs;

    SIM_CHECK(fd >= 0);
    cr_assert_geq(dprintf(fd, "%s", text), 0);
    close(fd);
    cr_assert_eq(ha_docs_read(&arena, path, &docs, NULL), 0);
    unlink(path);
    return docs.doc[0];
}

Test(yaml_helm, scalars_have_the_types_of_yaml_1_1)
{
    static const struct {
        const char *written, *usual;
        enum ha_yaml_type type;
    } rows[] = {{"y", "true", HA_TYPE_BOOL},        {"On", "true", HA_TYPE_BOOL},
                {"NO", "false", HA_TYPE_BOOL},      {"yEs", "yEs", HA_TYPE_STRING},
                {"'yes'", "yes", HA_TYPE_STRING},   {"010", "8", HA_TYPE_INT},
                {"08", "8", HA_TYPE_INT},           {"0o10", "8", HA_TYPE_INT},
                {"0X1f", "31", HA_TYPE_INT},        {"-0b11", "-3", HA_TYPE_INT},
                {"1_0", "10", HA_TYPE_INT},         {"_1", "_1", HA_TYPE_STRING},
                {"+5", "5", HA_TYPE_INT},           {"1e3", "1000", HA_TYPE_INT},
                {"5.", "5", HA_TYPE_INT},           {"1.30", "1.30", HA_TYPE_FLOAT},
                {"1_0.5", "10.5", HA_TYPE_FLOAT},   {"1:30", "1:30", HA_TYPE_STRING},
                {"0x", "0x", HA_TYPE_STRING},       {"0x1p2", "0x1p2", HA_TYPE_STRING},
                {"1e400", "1e400", HA_TYPE_STRING}, {"!!str 5", "5", HA_TYPE_STRING},
                {"!!int '5'", "5", HA_TYPE_INT},    {"~", "~", HA_TYPE_NULL}};

    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        const struct ha_yaml *node = parse(rows[i].written);
        const struct ha_yaml *usual = ha_yaml_as_helm(&arena, node);

        cr_expect_eq(ha_yaml_type_of(node), rows[i].type, "%s", rows[i].written);
        cr_expect_eq(ha_yaml_type_of(usual), rows[i].type, "%s", rows[i].written);
        cr_expect_str_eq(usual->text, rows[i].usual);
    }
}

Test(yaml_helm, a_null_deletes_the_default_unless_a_later_file_sets_the_key)
{
    const struct ha_yaml *first = parse("{a: null, b: null, c: {x: 5, y: 5}}");
    const struct ha_yaml *user =
        ha_yaml_overlay(&arena, first, parse("{b: {w: 2}, c: {x: null}}"));
    const struct ha_yaml *all =
        ha_yaml_merge(&arena, parse("{a: 1, b: {x: 1}, c: {x: 1}}"), user);

    cr_assert_null(ha_yaml_get(all, "a"));
    cr_assert_eq(ha_yaml_get(all, "b")->n, 2);
    cr_assert_null(ha_yaml_at(all, "c.x"));
    cr_assert_str_eq(ha_yaml_at(all, "c.y")->text, "5");
    cr_assert_str_eq(ha_yaml_at(first, "c.x")->text, "5");
}

Test(yaml_helm, a_merge_key_replaces_keys_above_it_but_not_in_a_host)
{
#define MERGES "a: &a {cpu: 1}\nb: &b {cpu: 2}\nlate: {cpu: 5, <<: *a}\n"
    cr_assert_str_eq(text_at(MERGES, "late.cpu"), "1");
    cr_assert_str_eq(text_at(MERGES "kind: Host", "late.cpu"), "5");
    cr_assert_str_eq(text_at(MERGES "c: {<<: *a, <<: *b}", "c.cpu"), "2");
    cr_assert_str_eq(text_at(MERGES "c: {<<: [*a, *b]}", "c.cpu"), "1");
}

Test(yaml_helm, repeated_keys_must_be_equal_except_in_built_in_objects)
{
#define TWICE "spec: {a: 1, a: 2}\nkind: X\napiVersion: "
    cr_assert_str_eq(text_at("{a: x, a: 'x'}", "a"), "x");
    cr_assert_eq(parse("{a: {b: [1]}, a: {b: [1]}}")->n, 1);
    cr_assert_str_eq(text_at("{a: 1, a: '1'}", "a"), "refused");
    cr_assert_str_eq(text_at("{a: {b: [1]}, a: {b: [2]}}", "a"), "refused");
    cr_assert_str_eq(text_at(TWICE "apps/v1", "spec.a"), "2");
    cr_assert_str_eq(text_at(TWICE "networking.k8s.io/v1", "spec.a"), "2");
    cr_assert_str_eq(text_at(TWICE "argoproj.io/v1alpha1", "spec.a"), "refused");
    cr_assert_str_eq(text_at(TWICE "v1\nkind: Y", "spec.a"), "refused");
    cr_assert_str_eq(text_at(TWICE "nines/v1", "spec.a"), "refused");
}

Test(yaml_helm, embedded_values_get_their_place_in_the_file)
{
    const struct ha_yaml *root = read_file("helm:\r\n"
                                           "  values: |- # text\r\n"
                                           "\r\n"
                                           "     a: &x\r\n"
                                           "       b: 3\r\n"
                                           "     c: *x\r\n"
                                           "quoted: \"a:\\n  b: 3\"\r\n"
                                           "broken: |\r\n"
                                           "  a: 1\r\n"
                                           "  a: 2\r\n"
                                           "blank: '# nothing'\r\n");
    const struct ha_yaml *tree;
    struct sim_err err;

    cr_assert_eq(
        ha_yaml_parse_embedded(&arena, ha_yaml_at(root, "helm.values"), &tree, &err),
        0);
    cr_assert_eq(ha_yaml_at(tree, "c.b")->place.line, 5);
    cr_assert_eq(ha_yaml_at(tree, "c.b")->place.column, 11);
    cr_assert_eq(tree->entry[1].place.line, 6);
    cr_assert_eq(
        ha_yaml_parse_embedded(&arena, ha_yaml_at(root, "quoted"), &tree, &err), 0);
    cr_assert_eq(ha_yaml_at(tree, "a.b")->place.line, 7);
    cr_assert_eq(ha_yaml_at(tree, "a.b")->place.column, 9);
    cr_assert_eq(ha_yaml_parse_embedded(&arena, ha_yaml_at(root, "blank"), &tree, &err),
                 0);
    cr_assert(tree->kind == HA_YAML_MAP && tree->n == 0);
    cr_assert_lt(
        ha_yaml_parse_embedded(&arena, ha_yaml_at(root, "broken"), &tree, &err), 0);
    cr_assert(err.line == 10 && err.column == 3);
    cr_assert_str_eq(err.hint, "keep one of the two");
}
