/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "models/text/text_diff.h"
#include "models/text/yaml_edit.h"

static void expect(const char *before, const char *setting, const char *after)
{
    struct sim_arena arena;
    const char *edited;

    sim_arena_init(&arena);
    edited = ha_yaml_edit_below(&arena, before, &(struct ha_edit_root){.prefix = ""},
                                setting);
    if (after == NULL) {
        cr_assert_null(edited, "%s", setting);
    } else {
        cr_assert_not_null(edited, "%s", setting);
        cr_assert_str_eq(edited, after);
    }
    sim_arena_clear(&arena);
}

Test(yaml_edit, an_item_is_removed)
{
    expect("a:\n  - b: 1\n    c: 2\n  - d\ne: 3\n", "a[0]=null", "a:\n  - d\ne: 3\n");
    expect("a: [b, {c: 1}]\n", "a[1]=null", "a: [b]\n");
    expect("a: [b, c]\n", "a[0]=null", "a: [c]\n");
    expect("a:\n  -\n    b: 1\n  - c\n", "a[0]=null", NULL);
}

Test(yaml_edit, a_value_is_replaced_and_nothing_else)
{
    expect("# ä\na:\n  b: \"3\"   # ü\n  c: 4\n", "a.b=5",
           "# ä\na:\n  b: 5   # ü\n  c: 4\n");
    expect("\xef\xbb\xbf"
           "a: 1\r\nb: 2\r\n",
           "b=3",
           "\xef\xbb\xbf"
           "a: 1\r\nb: 3\r\n");
    expect("a: {b: 1, c: 2}\n", "a.c=x", "a: {b: 1, c: x}\n");
    expect("a:\nb: 1\n", "a=2", "a: 2\nb: 1\n");
    expect("a: [1, {n: 2}]\n", "a[1].n=0", "a: [1, {n: 0}]\n");
}

Test(yaml_edit, a_text_keeps_its_form_or_gets_safe_quotes)
{
    expect("a: \"sleep 5; echo 'a, b'\"\n", "a=sleep 68; echo 'a\\, b'",
           "a: \"sleep 68; echo 'a, b'\"\n");
    expect("a: | # why\n  echo 5\n  sleep 0.1m\nb: 1\n", "a=echo 5\nsleep 68\n",
           "a: | # why\n  echo 5\n  sleep 68\nb: 1\n");
    expect("a: |\n  sleep 5\n  sleep 5\nb: 1\n", "a=sleep 5\nsleep 63\n",
           "a: \"sleep 5\\nsleep 63\\n\"\nb: 1\n");
    expect("a: 1\n", "a=it's \"b\"", "a: \"it's \\\"b\\\"\"\n");
}

Test(yaml_edit, a_new_key_stands_after_its_neighbours)
{
    expect("a:\n    b: 1 # one\n\n# next\nc: 2\n", "a.d.e=3",
           "a:\n    b: 1 # one\n    d:\n      e: 3\n\n# next\nc: 2\n");
    expect("a: {b: 1}", "a.c=2", "a: {b: 1, c: 2}");
    expect("a: {}\n", "a.b.c=2", "a: {b: {c: 2}}\n");
    expect("a:  # soon\nb: 1\n", "a.c=2", "a:  # soon\n  c: 2\nb: 1\n");
    expect("a: 1", "b=2", "a: 1\nb: 2\n");
    expect("a: |\n  text\n\nb: 1\n", "a.b=2", NULL);
    expect("a:\n  t: |\n    text\n\nb: 1\n", "a.c=2",
           "a:\n  t: |\n    text\n  c: 2\n\nb: 1\n");
}

Test(yaml_edit, lists_get_new_items_and_items_new_keys)
{
    expect("a:\n- b: 1\n- b: 2\nc: 3\n", "a[2].b=3",
           "a:\n- b: 1\n- b: 2\n- b: 3\nc: 3\n");
    expect("a:\n  - b: 1\n", "a[0].x\\.y/z=3", "a:\n  - b: 1\n    x.y/z: 3\n");
    expect("a: 1\n", "l[0].b=3", "a: 1\nl:\n  - b: 3\n");
    expect("a: 1\n", "l[0]=3", "a: 1\nl:\n  - 3\n");
    expect("a: [1]\n", "a[1].b=3", "a: [1, {b: 3}]\n");
}

Test(yaml_edit, null_removes_a_key)
{
    expect("a:\n  b: 1 # gone\n  c:\n    - 2\n    - 3\n  d: 4\n", "a.c=null",
           "a:\n  b: 1 # gone\n  d: 4\n");
    expect("a: {b: 1, c: 2}\n", "a.b=null", "a: {c: 2}\n");
    expect("a: {b: 1, c: 2}\n", "a.c=null", "a: {b: 1}\n");
    expect("a: 1\n", "b=null", "a: 1\n");
}

Test(yaml_edit, a_map_does_not_become_null)
{
    expect("a:\n  b: 1\nc: 2\n", "a.b=null", "a:\n  {}\nc: 2\n");
}

Test(yaml_edit, new_lines_end_like_the_old_ones)
{
    expect("a:\r\n  b: 1\r\n", "a.c.d=2", "a:\r\n  b: 1\r\n  c:\r\n    d: 2\r\n");
}

Test(yaml_edit, values_may_stand_below_a_prefix_or_in_a_block)
{
    static const char text[] =
        "a: 1\n---\nv:\n  a: 1\nl:\n- x.y: |\n    a: 1\n\n  z: 0\n";
    const struct ha_edit_root below = {1, NULL, "v"};
    const struct ha_edit_root block = {1, "l[0].x\\.y", ""};
    const struct ha_edit_root absent = {2, NULL, ""};
    struct sim_arena arena;

    sim_arena_init(&arena);
    cr_assert_str_eq(ha_yaml_edit_below(&arena, text, &below, "a=2"),
                     "a: 1\n---\nv:\n  a: 2\nl:\n- x.y: |\n    a: 1\n\n  z: 0\n");
    cr_assert_str_eq(
        ha_yaml_edit_below(&arena, text, &block, "b=2"),
        "a: 1\n---\nv:\n  a: 1\nl:\n- x.y: |\n    a: 1\n    b: 2\n\n  z: 0\n");
    cr_assert_null(ha_yaml_edit_below(&arena, text, &absent, "a=2"));
    sim_arena_clear(&arena);
}

/* ---- differences ---- */

static void expect_diff(const char *before, const char *after, const char *diff)
{
    char *text = NULL;
    size_t length;
    FILE *out = open_memstream(&text, &length);

    ha_diff_write(out, "f", before, after, NULL);
    fclose(out);
    cr_assert_str_eq(text, diff);
    free(text);
}

Test(text_diff, changes_have_three_lines_of_context)
{
    expect_diff("1\n2\n3\n4\n5\n6\n", "1\n2\n3\n4\n5\nsix\n",
                "--- a/f\n+++ b/f\n@@ -3,4 +3,4 @@\n 3\n 4\n 5\n-6\n+six\n");
    expect_diff("1\n2\n", "1\nnew\n2\n",
                "--- a/f\n+++ b/f\n@@ -1,2 +1,3 @@\n 1\n+new\n 2\n");
    expect_diff("1\n2\n", "1\n2\n", "");
}

Test(text_diff, near_changes_share_a_hunk_and_far_ones_do_not)
{
    expect_diff("a\n1\n2\n3\n4\n5\n6\nb\n", "A\n1\n2\n3\n4\n5\n6\nB\n",
                "--- a/f\n+++ b/f\n@@ -1,8 +1,8 @@\n-a\n+A\n 1\n 2\n 3\n 4\n 5\n 6\n"
                "-b\n+B\n");
    expect_diff("a\n1\n2\n3\n4\n5\n6\n7\nb\n", "1\n2\n3\n4\n5\n6\n7\nB\n",
                "--- a/f\n+++ b/f\n@@ -1,4 +1,3 @@\n-a\n 1\n 2\n 3\n"
                "@@ -6,4 +5,4 @@\n 5\n 6\n 7\n-b\n+B\n");
}

Test(text_diff, a_missing_last_newline_is_kept)
{
    expect_diff("1", "1\n2\n",
                "--- a/f\n+++ b/f\n@@ -1,1 +1,2 @@\n-1\n\\ No newline at end of file\n"
                "+1\n+2\n");
}
