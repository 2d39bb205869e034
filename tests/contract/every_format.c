/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What every row of cli/formats/formats.def must keep, and what each one writes. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/formats/outputs.h"

static const struct {
    const char *name;
    enum cli_source source;
} formats[] = {
#define CLI_FORMAT(name, writer, source) {#name, CLI_FROM_##source},
#include "cli/formats/formats.def"
#undef CLI_FORMAT
};

/* The answer is a name, which stands in every kind of block. */
static void document(struct cli_document *doc, const void *answer)
{
    const char *name = answer;

    cli_title(doc, "title %s", name);
    cli_heading(doc, "heading %s", name);
    cli_paragraph(doc, "%s", name)->role = CLI_BAD;
    cli_add(doc, " paragraph");
    cli_block(doc, CLI_VALUES);
    cli_row(doc, "label", name, "remark");
    cli_table(doc, "NAME", "COUNT")->column[1].is_right = true;
    cli_row(doc, name, "7");
    cli_row(doc, "日本語", "12");
    cli_table(doc, "EMPTY");
    cli_block(doc, CLI_LIST);
    cli_item(doc, "%s", name);
    cli_line(doc, "item");
    cli_begin_commands(doc, "Next:");
    cli_add_command(doc, "tool");
    cli_add(doc, " %s", name);
    cli_cell(doc, "purpose");
    cli_code(doc, "diff", cli_text(doc, "-old\n+%s\n", name));
    cli_figure(doc, "caption", "<svg>wide</svg>", "<svg>narrow</svg>");
    cli_appendix(doc, "appendix");
    cli_paragraph(doc, "fine print");
}

static json_t *tree(const void *answer)
{
    return json_pack("{s:o}", "name", cli_json_text(answer));
}

static json_t *rows(const void *answer)
{
    const struct sim_estimate unknown = {.is_known = false};
    json_t *list = cli_rows("name,value,low,high,count");

    cli_json_push(list, json_pack("[o, o, i]", cli_json_text(answer),
                                  cli_rows_estimate(unknown, 1), -3));
    return list;
}

static json_t *tests(const void *answer)
{
    json_t *suites = json_array();
    json_t *suite = cli_test_suite(suites, answer, NULL);

    cli_test_case(suite, "passes");
    cli_test_outcome(cli_test_case(suite, "fails"), CLI_FAILED, answer, answer);
    return suites;
}

/* Returns what a format writes. The text lives until the next call. */
static const char *written(const char *format, const char *name)
{
    static const struct cli_view view = {
        .document = document, .tree = tree, .rows = rows, .tests = tests};
    static char *text;
    char path[] = "/tmp/nines-format-XXXXXX";
    struct sim_err err;

    free(text);
    close(mkstemp(path));
    cr_assert_eq(cli_write_file(path, format, &view, name, &err), 0);
    cr_assert_eq(ha_file_read(path, &text, &err), 0);
    unlink(path);
    return text;
}

static void expect_has(const char *text, const char *part)
{
    cr_expect_not_null(strstr(text, part), "no \"%s\" in:\n%s", part, text);
}

Test(formats, each_one_keeps_the_content)
{
    static const char *const words[] = {
        "title", "heading", "paragraph", "label", "remark", "COUNT",
        "item",  "Next:",   "purpose",   "-old",  "caption"};

    for (size_t i = 0; i < sizeof(formats) / sizeof(formats[0]); i++) {
        const char *text = written(formats[i].name, "prod");

        expect_has(text, "prod");
        if (formats[i].source >= CLI_FROM_TREE) {
            continue;
        }
        for (size_t k = 0; k < sizeof(words) / sizeof(words[0]); k++) {
            expect_has(text, words[k]);
        }
        cr_expect_null(strstr(text, "EMPTY"));
        cr_expect_eq(strstr(text, "fine print") == NULL,
                     formats[i].source == CLI_FROM_DOCUMENT, "%s", formats[i].name);
    }
}

Test(formats, no_document_controls_a_terminal)
{
    for (size_t i = 0; i < sizeof(formats) / sizeof(formats[0]); i++) {
        if (formats[i].source < CLI_FROM_TREE) {
            cr_expect_null(
                strpbrk(written(formats[i].name, "a\033[2J\r\xff"), "\033\r\xff"), "%s",
                formats[i].name);
        }
    }
}

Test(formats, columns_count_the_width_of_characters)
{
    expect_has(written("table", "e\u0301"),
               "NAME    COUNT\ne\u0301           7\n日本語     12\n");
    expect_has(written("table", "⚡"), "\n⚡          7\n");
}

Test(formats, names_are_no_markup)
{
    expect_has(written("markdown", "[a](b)|_c_"), "| \\[a\\](b)\\|\\_c_ | 7 |");
    expect_has(written("markdown", "> a"), "\n- \\> a");
    expect_has(written("markdown", "1. a"), "\n- 1\\. a");
    expect_has(written("markdown", "```"), "`````sh\ntool ```\n  # purpose\n`````\n");
    cr_expect_null(strstr(written("html", "<i>"), "<i>"));
    expect_has(written("html", "<i>"), "<del>-old\n</del><ins>+&lt;i&gt;\n</ins>");
    expect_has(written("csv", "=a,\"b\""), "\r\n\"'=a,\"\"b\"\"\",,,,-3\r\n");
    expect_has(written("junit", "<i>"),
               "name=\"&lt;i&gt;\" tests=\"2\" failures=\"1\"");
}
