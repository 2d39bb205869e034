/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The checks of `nines doctor`, and what the model covers. */
#include "cli/views/doctor_view.h"

#include "models/text/version.h"
#include "models/vcluster/coverage.h"

static void add_coverage(struct cli_document *doc)
{
    uint32_t n;
    const struct ha_coverage *row = ha_coverage_rows(&n);

    cli_heading(doc, "What the model covers");
    cli_table(doc, "state", "title")->is_head_hidden = true;
    doc->last->indent = 2;
    for (uint32_t i = 0; i < n; i++) {
        cli_row(doc, ha_coverage_word(row[i].state), row[i].title);
    }
    cli_heading(doc, "What the model excludes");
    cli_block(doc, CLI_VALUES)->indent = 2;
    for (uint32_t i = 0; i < n; i++) {
        if (row[i].gap != NULL) {
            cli_row(doc, row[i].title, row[i].gap);
        }
    }
}

static void document(struct cli_document *doc, const void *answer)
{
    static const char *const word[] = {"ok", "warning", "FAILED"};
    static const enum cli_role role[] = {CLI_GOOD, CLI_QUIET, CLI_BAD};
    const struct cli_doctor_answer *a = answer;

    cli_heading(doc, "nines %s", HA_VERSION);
    cli_table(doc, "state", "check", "result")->is_head_hidden = true;
    doc->last->indent = 2;
    doc->last->column[0].least = 7;
    for (const struct cli_check *c = a->check; c < a->check + a->n; c++) {
        cli_row(doc, word[c->state])->role = role[c->state];
        cli_cell(doc, "%s", c->name);
        cli_cell(doc, "%s", c->text);
    }
    if (a->has_coverage) {
        add_coverage(doc);
    }
}

static json_t *tree(const void *answer)
{
    static const char *const word[] = {"ok", "warning", "failed"};
    const struct cli_doctor_answer *a = answer;
    json_t *root = cli_json_root("nines.doctor/v1");
    json_t *checks = json_array();
    json_t *coverage = a->has_coverage ? json_array() : json_null();
    uint32_t n;
    const struct ha_coverage *row = ha_coverage_rows(&n);

    for (const struct cli_check *c = a->check; c < a->check + a->n; c++) {
        cli_json_push(checks,
                      json_pack("{s:s, s:s, s:o}", "name", c->name, "state",
                                word[c->state], "text", cli_json_text(c->text)));
    }
    for (uint32_t i = 0; a->has_coverage && i < n; i++) {
        cli_json_push(coverage,
                      json_pack("{s:s, s:s, s:s, s:o}", "rule", row[i].rule, "state",
                                ha_coverage_word(row[i].state), "title", row[i].title,
                                "note", cli_json_text_or_null(row[i].note)));
    }
    cli_json_set(root, "checks", checks);
    cli_json_set(root, "coverage", coverage);
    return root;
}

const struct cli_view cli_doctor_view = {.document = document, .tree = tree};
