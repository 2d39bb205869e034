/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Only a command knows what it takes: `--set controlPlane.coredns.enabled=false` means
 * nothing to a cluster without a design, and `trace --worst` has no slide. So a review
 * keeps no table of that, and asks the command. Each question first reads its input
 * with all shared flags, and with --charts. If it refuses, it is tried with less.
 */
#include "cli/commands/review_checks.h"

#include <stdlib.h>
#include <string.h>

#include "cli/commands/review_processes.h"
#include "cli/console/command_line.h"
#include "cli/console/signals.h"
#include "models/text/short_list.h"
#include "plots/deck_files.h"

/* ---- the shared flags ---- */

static void share(struct sim_arena *arena, struct cli_review_wishes *w,
                  const char *name, const char *value)
{
    const struct cli_shared_flag flag = {name, value};

    if (value != nullptr) {
        w->shared = ha_appended(arena, w->shared, w->n_shared++, &flag, sizeof(flag));
    }
}

/* Each item of "rack=5y,node=90d" is a flag of its own, so that a design without racks
 * still takes the other one. */
static void share_items(struct sim_arena *arena, struct cli_review_wishes *w,
                        const char *name, const struct cli_list *lists)
{
    for (uint32_t i = 0; i < lists->n; i++) {
        char *rest = sim_arena_strdup(arena, lists->item[i]);

        while (rest != nullptr) {
            rest += strspn(rest, " ");
            share(arena, w, name, strsep(&rest, ","));
        }
    }
}

void cli_review_share_flags(struct sim_arena *arena, const struct cli_input *input,
                            struct cli_review_wishes *wishes)
{
    const struct cli_failure_flags *failures = &input->failures;

    share(arena, wishes, "--catalog", input->catalog);
    for (uint32_t i = 0; i < input->sets.n; i++) {
        share(arena, wishes, "--set", input->sets.item[i]);
    }
    share_items(arena, wishes, "--mtbf", &failures->mtbf);
    share_items(arena, wishes, "--mttr", &failures->mttr);
    share(arena, wishes, "--failure-rate", failures->factor);
    for (uint32_t i = 0; i < failures->inject.n; i++) {
        share(arena, wishes, "--inject", failures->inject.item[i]);
    }
}

/* ---- the slides ---- */

static bool is_own_slide(const char *command, const char *name)
{
    return strncmp(name, "basis", strlen("basis")) != 0 &&
           strcmp(name, "slides") != 0 && strcmp(name, "style") != 0 &&
           plot_command_draws(command, name);
}

int cli_review_check_slides(const struct ha_review_question *asked, struct sim_err *err)
{
    const char *command = asked->word[0];

    for (uint32_t i = 0; i < asked->n_slides; i++) {
        const struct ha_yaml *name = asked->slide[i];

        if (strcmp(name->text, "basis") == 0) {
            const int rc = ha_yaml_error(err, name,
                                         "a review has one basis for all its "
                                         "questions");

            sim_err_hint(err, "omit it here; it always closes the deck");
            return rc;
        }
        if (!is_own_slide(command, name->text)) {
            const int rc = ha_yaml_error(err, name, "nines %s has no slide \"%.40s\"",
                                         command, name->text);

            sim_err_hint(err, "write all, or a list of these: %s",
                         plot_slide_names(command).s);
            return rc;
        }
    }
    return 0;
}

/* ---- reading ---- */

struct reading {
    struct sim_arena *arena;
    struct cli_review_wishes wishes;
    int rc;
    struct sim_err *err;
};

/* The shared flags follow the question's own, so they win. After "--" they would be
 * taken for files. */
static void set_command(const struct reading *r, struct cli_question *q)
{
    const struct ha_review_question *asked = q->answered->asked;
    const uint32_t n_before = ha_find_name(asked->word, asked->n_words, "--");
    struct ha_words words = {};

    for (uint32_t i = 0; i < n_before; i++) {
        ha_words_add(&words, r->arena, asked->word[i]);
    }
    for (uint32_t k = 0; k < r->wishes.n_shared; k++) {
        if (q->takes[k]) {
            ha_words_add(&words, r->arena, r->wishes.shared[k].name);
            ha_words_add(&words, r->arena, r->wishes.shared[k].value);
        }
    }
    for (uint32_t i = n_before; i < asked->n_words; i++) {
        ha_words_add(&words, r->arena, asked->word[i]);
    }
    q->answered->command = words;
}

static bool reads(struct reading *r, struct cli_question *q)
{
    set_command(r, q);
    if (r->rc == 0 && !cli_is_stopped()) {
        r->rc = cli_questions_ask(r->arena, r->wishes, q, 1, 1, r->err);
    }
    return !cli_question_has_failed(q);
}

/* Takes one shared flag after the other, unless the question refuses it. */
static void take_what_fits(struct reading *r, struct cli_question *q)
{
    memset(q->takes, 0, r->wishes.n_shared * sizeof(*q->takes));
    if (r->wishes.n_shared == 0 || !reads(r, q)) {
        return;
    }
    for (uint32_t k = 0; k < r->wishes.n_shared; k++) {
        q->takes[k] = true;
        q->takes[k] = reads(r, q);
    }
    (void)reads(r, q);
}

static void try_with_less(struct reading *r, struct cli_question *q)
{
    const bool would_draw = q->draws;

    q->draws = false;
    if (would_draw && reads(r, q)) {
        return;
    }
    take_what_fits(r, q);
    q->draws = would_draw && !cli_question_has_failed(q);
    if (q->draws && !reads(r, q)) {
        q->draws = false;
        (void)reads(r, q);
    }
}

/* Such a flag is a mistake, and the first question says which. */
static void refuse_untaken(struct reading *r, struct cli_question *question, uint32_t n)
{
    for (uint32_t k = 0; k < r->wishes.n_shared; k++) {
        bool is_taken = false;

        for (uint32_t i = 0; i < n; i++) {
            is_taken |= question[i].takes[k] || cli_question_has_failed(&question[i]);
        }
        if (!is_taken) {
            question->takes[k] = true;
            (void)reads(r, question);
        }
    }
}

static void list_unapplied(const struct reading *r, struct cli_question *q)
{
    struct cli_answered_question *a = q->answered;

    for (uint32_t k = 0; k < r->wishes.n_shared; k++) {
        const struct cli_shared_flag *flag = &r->wishes.shared[k];
        const char *index = sim_arena_printf(r->arena, "%u", k);

        if (!q->takes[k] || ha_words_have(a->part[CLI_PART_OVERRIDDEN], index)) {
            ha_words_add(&a->unapplied, r->arena,
                         sim_arena_printf(
                             r->arena, "%s %s", flag->name,
                             cli_typed_argument(r->arena, flag->name, flag->value)));
        }
    }
}

int cli_review_read_all(struct sim_arena *arena, struct cli_review_wishes wishes,
                        struct cli_question *question, uint32_t n, uint32_t jobs,
                        struct sim_err *err)
{
    struct reading r = {arena, wishes, .err = err};

    r.wishes.only_reads = true;
    for (struct cli_question *q = question; q < question + n; q++) {
        q->takes = sim_arena_calloc(arena, wishes.n_shared, sizeof(*q->takes));
        for (uint32_t k = 0; k < wishes.n_shared; k++) {
            q->takes[k] = true;
        }
        set_command(&r, q);
    }
    r.rc = cli_questions_ask(arena, r.wishes, question, n, jobs, err);
    for (struct cli_question *q = question; q < question + n; q++) {
        if (cli_question_has_failed(q)) {
            try_with_less(&r, q);
        }
        list_unapplied(&r, q);
    }
    refuse_untaken(&r, question, n);
    return r.rc;
}
