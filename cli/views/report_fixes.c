/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The mistakes of the advised design in a report, each with its minutes, its price and
 * its diff. */
#include <ctype.h>
#include <math.h>
#include <string.h>

#include "cli/views/advice_view.h"
#include "cli/views/report_view.h"

#define MOST_LINES 60 /* on a page of A4 */
#define LINE_WIDTH 100
#define TEXT_LINES 4 /* of a fix, above its diff */

/* The place of the finding names the file, so the two lines that begin a diff are left
 * out, unless it changes several files. */
static const char *hunks_of(const struct ha_advice_fix *fix)
{
    const char *hunk = strstr(fix->diff, "\n@@ ");

    return hunk != NULL && strstr(hunk, "\n--- ") == NULL ? hunk + 1 : fix->diff;
}

static uint32_t count_lines(const struct ha_advice_fix *fix)
{
    uint32_t n = TEXT_LINES + (uint32_t)strlen(fix->finding->why) / LINE_WIDTH +
                 (fix->diff == NULL ? fix->finding->n_fixes : 0);

    for (const char *c = fix->diff != NULL ? hunks_of(fix) : ""; *c != '\0'; c++) {
        n += *c == '\n';
    }
    return n;
}

/* Fix number n (from 0): first those of the advice, then the others. */
static const struct ha_advice_fix *fix_at(const struct ha_advice *advice, uint32_t n)
{
    uint32_t i = 0;

    while (advice->fix[i % advice->n_fixes].is_advised != (i < advice->n_fixes) ||
           n-- > 0) {
        i++;
    }
    return &advice->fix[i % advice->n_fixes];
}

/* The number of fixes before the appendix: at least one. */
static uint32_t count_shown(const struct ha_advice *advice)
{
    uint32_t n_lines = 0;

    for (uint32_t i = 0; i < advice->n_fixes; i++) {
        n_lines += count_lines(fix_at(advice, i));
        if (i > 0 && n_lines > MOST_LINES) {
            return i;
        }
    }
    return advice->n_fixes;
}

static void add_minutes(struct cli_document *doc, const struct ha_lint_price *price,
                        const char *judged)
{
    if (price != NULL && !price->is_known && *price->why_not != '\0') {
        cli_line(doc, "Its minutes are not known: %s", price->why_not);
        return;
    }
    if (price == NULL || !price->is_known) {
        cli_line(doc, "Its minutes were not simulated; nines lint has them");
        return;
    }
    if (price->verdict == SIM_VERDICT_BETTER) {
        cli_line(doc, "Saves %s a year", ha_duration(price->saved_s).s)->role =
            CLI_GOOD;
        cli_add(doc, " (%s)", ha_duration_interval(price->saved_s).s);
    } else if (price->verdict == SIM_VERDICT_WORSE) {
        cli_line(doc, "Adds %s a year or more", ha_about(-price->saved_s.high, 2).s)
            ->role = CLI_BAD;
    } else {
        cli_line(doc, "Saves 0 to %s a year", ha_about(price->saved_s.high, 2).s);
    }
    if (strcmp(price->service, judged) != 0) {
        cli_add(doc, " of \"%s\"", ha_service_words(price->service));
    }
    if (price->assumes != NULL) {
        cli_add(doc, ", %s", price->assumes);
    }
}

static void add_money(struct cli_document *doc, const struct ha_advice_fix *fix)
{
    const struct ha_lint_price *price = fix->finding->price;
    const char *needs = fix->finding->needs;

    if (needs != NULL) {
        cli_add(doc, ". Needs %s", needs);
    }
    if (price != NULL && cli_price_has_money(price) &&
        (needs == NULL || price->cost_usd_month > 0)) {
        cli_add(doc, ". Costs %s%s a month %s", needs != NULL ? "at least " : "",
                ha_money(fabs(price->cost_usd_month)).s,
                price->cost_usd_month > 0 ? "more" : "less");
    } else if (needs == NULL &&
               (fix->is_advised || (price != NULL && price->has_cost))) {
        cli_add(doc, ". Free");
    }
    cli_add(doc, ". ");
}

/* Keys and the names of programs keep their spelling. */
static const char *as_sentence(struct cli_document *doc, const char *text)
{
    const size_t n = strspn(text, "abcdefghijklmnopqrstuvwxyz");
    const bool is_word = text[n] == ' ' && strncmp(text, "etcd ", n + 1) != 0;

    return is_word ? cli_text(doc, "%c%s", toupper(*text), text + 1) : text;
}

static void add_fix(struct cli_document *doc, const struct ha_advice *advice,
                    uint32_t i)
{
    const struct ha_advice_fix *fix = fix_at(advice, i);
    const struct ha_lint_finding *f = fix->finding;
    const char *why = as_sentence(doc, f->why);
    const size_t first_clause = strcspn(why, ";");

    cli_paragraph(doc, "%u. %.*s", i + 1, (int)first_clause, why)->role = CLI_STRONG;
    cli_add(doc, "%s.", why + first_clause);
    add_minutes(doc, f->price, ha_focus(&advice->row[advice->today].finding)->name);
    add_money(doc, fix);
    if (!fix->is_advised) {
        cli_add(doc, "The first page does not count on this fix. ");
    }
    cli_add(doc, "%s, %s", cli_place_words(&doc->arena, f), f->rule->id)->role =
        CLI_QUIET;
    if (fix->diff != NULL) {
        cli_code(doc, "diff", hunks_of(fix));
        return;
    }
    cli_begin_commands(doc, NULL);
    for (uint32_t k = 0; k < f->n_fixes; k++) {
        cli_row(doc, "--set ");
        cli_put_argument(doc->more, f->fix[k]);
    }
}

void cli_report_fixes(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_advice *advice = a->compared.advice;
    const uint32_t n_shown = count_shown(advice);

    if (advice->n_fixes == 0) {
        return;
    }
    cli_heading(doc, advice->words.fix_first != NULL ? "Fix first" : "Worth a look");
    for (uint32_t i = 0; i < n_shown; i++) {
        add_fix(doc, advice, i);
    }
    cli_paragraph(doc, "%s",
                  advice->n_fixes > 1
                      ? "Each fix is priced with all the others applied, "
                        "so the minutes do not add up. "
                      : "");
    doc->last->is_quiet = true;
    if (n_shown < advice->n_fixes) {
        cli_add(doc, "The appendix has %u more. ", advice->n_fixes - n_shown);
    }
    cli_add(doc, "Next step:");
    cli_add_fix_command(doc, advice);
}

void cli_report_more_fixes(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_advice *advice = a->compared.advice;
    const uint32_t n_shown = count_shown(advice);

    if (n_shown < advice->n_fixes) {
        cli_appendix(doc, "More fixes");
    }
    for (uint32_t i = n_shown; i < advice->n_fixes; i++) {
        add_fix(doc, advice, i);
    }
}
