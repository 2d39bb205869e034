/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * nines compare: two or more designs side by side. All flags and files are checked
 * before models/variants/comparison.c simulates the designs. The table is printed
 * first, then exports and charts are written.
 */
#include "cli/commands/commands.h"
#include "cli/commands/designs_answer.h"
#include "cli/commands/write_report.h"
#include "cli/commands/write_slides.h"
#include "cli/console/control_plane_flag.h"
#include "cli/console/gate.h"
#include "cli/console/signals.h"
#include "cli/views/review_view.h"
#include "models/fleet/fleet_load.h"

static const struct cli_usage usage = {
    .name = "compare",
    .synopsis = "nines compare FILE FILE... [flags]",
    .brief = "control-plane|nodes|zones|file|set|catalog|replicas|vary|slo|fix|"
             "charts|verbose",
    .about = "Compares two or more designs side by side.",
    .examples = "  " CLI_COMPARE_IN_ONE_LINE "\n"
                "  nines compare three.yaml five.yaml -f host.yaml --slo 99.99\n"
                "  nines compare -f vcluster.yaml --replicas 3,5,7 --charts charts/\n"
                "  nines compare -f prod.yaml --set-for "
                "nodns:controlPlane.coredns.enabled=false\n"
                "  nines compare old.yaml new.yaml -f host.yaml --fail-on worse\n"
                "  nines compare a.yaml b.yaml c.yaml --baseline a -o json",
    .after =
        "-f and --set apply to every design.\nExit codes: 0 done, or a design meets "
        "the SLO; 1 could not finish; 2 invalid usage\nor design; 3 every design "
        "misses the SLO, or with --fail-on worse a design has more "
        "downtime,\ntolerates fewer failures, lacks a dependency, or misses a "
        "requirement; 4 undecided;\n130 interrupted.",
};

/* Judges each difference, and returns the verdict on all. A design that is no worse
 * than the one before it must still meet the requirements. */
static enum ha_verdict judge_changes(const struct ha_decision *decision,
                                     struct ha_comparison *c, struct ha_review *review,
                                     struct ha_change_verdict *change)
{
    enum ha_verdict verdict = HA_SLO_MET;

    for (uint32_t i = 0; i < c->n_differences; i++) {
        struct ha_review *own = review != NULL ? &review[c->difference[i].b] : NULL;

        change[i] = ha_judge_difference(decision, c, &c->difference[i], own);
        verdict = ha_verdict_of_all(verdict, ha_review_verdict(own, change[i].verdict));
        verdict = ha_verdict_of_all(
            verdict, decision->answer->named[c->difference[i].b].judgement.all);
    }
    return verdict;
}

static int exit_code(const struct cli_asked_designs *a,
                     const struct ha_decision *decision, enum ha_verdict of_changes)
{
    if (cli_is_stopped()) {
        return CLI_EXIT_INTERRUPTED;
    }
    if (a->effort.fail_on == CLI_FAIL_ON_WORSE) {
        return cli_verdict_exit(of_changes);
    }
    return cli_effort_exit(&a->effort, decision->answer);
}

/* Two designs that no flag varies are an old and a new revision. */
static bool are_revisions(const struct cli_asked_designs *a,
                          const struct ha_comparison *c)
{
    return c->n_targets == 2 && a->designs.replicas == NULL && a->designs.vary.n == 0;
}

static bool wants_comment(const struct cli_asked_designs *a,
                          const struct ha_comparison *c)
{
    return are_revisions(a, c) && a->designs.regions == NULL &&
           cli_outputs_need(&a->outputs, CLI_FROM_PAGE);
}

static unsigned shown_losses(const struct cli_asked_designs *a,
                             const struct ha_comparison *c)
{
    if (a->page != NULL || a->charts != NULL) {
        return HA_LOSE_ALL;
    }
    return wants_comment(a, c) ? HA_LOSE_NODE | HA_LOSE_ZONES : 0;
}

/* Returns a review for each design but the first or the baseline; NULL for variants of
 * one design, and without a gate or a comment. */
static struct ha_review *review_all(const struct cli_asked_designs *a,
                                    struct ha_comparison *c, int *rc,
                                    struct sim_err *err)
{
    if (a->designs.replicas != NULL || a->designs.regions != NULL ||
        a->designs.vary.n > 0 ||
        !(a->effort.fail_on == CLI_FAIL_ON_WORSE || wants_comment(a, c))) {
        return NULL;
    }
    struct ha_review *review =
        sim_arena_calloc(&c->arena, c->n_targets, sizeof(*review));

    for (uint32_t i = 0; i < c->n_targets && *rc == 0; i++) {
        const uint32_t old = c->baseline < c->n_targets ? c->baseline : i - (i > 0);

        *rc = old != i ? ha_review_targets(&review[i], &c->arena, &c->target[old],
                                           &c->target[i], err)
                       : 0;
    }
    return review;
}

static bool asks_for_figures(const struct cli_asked_designs *a)
{
    const struct cli_effort *q = &a->effort;
    const bool writes_more = a->charts != NULL || a->page != NULL || a->fix.wants_fix;
    const bool has_requirement = q->slo.is_asked ||
                                 ha_names_failure(q->survive.tolerance) ||
                                 q->rto_text != NULL || q->rpo_text != NULL;

    return !cli_outputs_are_short(&a->outputs) || writes_more || has_requirement;
}

/* Returns CLI_PARSED unless the models are equal, and no figure is asked for. */
static int answer_equal(struct cli_asked_designs *a, const struct ha_comparison *c,
                        const struct ha_review *review)
{
    const struct cli_effort *q = &a->effort;
    const uint32_t now = c->baseline == 1 ? 0 : 1;
    struct cli_equal_answer answer = {.is_gate = q->fail_on == CLI_FAIL_ON_WORSE};
    struct sim_err err;

    if (review == NULL || c->n_targets != 2 || asks_for_figures(a) ||
        !ha_judge_equal(&review[now], &c->target[1 - now], &c->target[now],
                        &answer.change)) {
        return CLI_PARSED;
    }
    answer.review = &review[now];
    answer.lint = &c->target[now].lint;
    answer.is_repair = ha_lint_unreachable(&c->target[1 - now].lint) != NULL &&
                       ha_lint_unreachable(answer.lint) == NULL;
    if (cli_outputs_add(&a->outputs, &cli_equal_view, &answer, &err) != 0 ||
        cli_outputs_commit(&a->outputs, &err) != 0) {
        return cli_fail(&err);
    }
    return cli_verdict_exit(
        answer.is_gate ? ha_review_verdict(answer.review, answer.change.verdict)
                       : HA_SLO_MET);
}

static int simulate(struct cli_asked_designs *a, struct ha_comparison *c,
                    struct ha_advice *advice, struct ha_review *review)
{
    struct cli_report_answer report = {.compared = {.comparison = c,
                                                    .effort = &a->effort,
                                                    .n_causes = (uint32_t)a->n_causes,
                                                    .decision = &advice->decision},
                                       .argc = a->argc,
                                       .argv = a->argv};
    struct ha_revision revision;
    struct ha_change_verdict change[HA_MOST_DESIGNS];
    enum ha_verdict of_changes = HA_SLO_MET;
    struct sim_err err;

    if (cli_compare_designs(&a->effort, &a->talk, c, advice, shown_losses(a, c),
                            a->page != NULL, &err) != 0 ||
        cli_add_side_runs(&a->effort, &a->outputs, advice, &a->sides, &err) != 0) {
        return cli_fail(&err);
    }
    cli_progress_start(&a->talk);
    if (wants_comment(a, c) && c->n_differences == 1) {
        revision = ha_revision_study(&advice->decision, c);
        report.compared.revision = &revision;
    }
    if (c->n_differences > 0 &&
        (report.compared.revision != NULL || a->effort.fail_on == CLI_FAIL_ON_WORSE)) {
        of_changes = judge_changes(&advice->decision, c, review, change);
        report.compared.review = review;
        report.compared.change = change;
    }
    /* The first screen of a gate names the change that causes the difference. */
    if (advice->decision.weakness != NULL && report.compared.change != NULL &&
        (cli_outputs_need(&a->outputs, CLI_FROM_DOCUMENT) ||
         cli_outputs_need(&a->outputs, CLI_FROM_DETAILS)) &&
        report.compared.revision == NULL && are_revisions(a, c)) {
        revision = ha_revision_study(&advice->decision, c);
        report.compared.revision = &revision;
    }
    cli_progress_end();
    ha_advice_note_signal(advice);
    for (uint32_t i = 0; i < c->n_targets; i++) {
        cli_outputs_warn(&a->outputs, ha_fleet_warning(&c->target[i].design));
    }
    if (cli_outputs_write(&a->outputs, &report.compared, &err) != 0) {
        return cli_fail(&err);
    }
    cli_add_higher_rates(a, advice);
    if ((a->charts != NULL &&
         cli_draw_charts(&advice->decision, NULL, &(struct plot_deck){.dir = a->charts},
                         &a->talk, &err) != 0) ||
        (a->page != NULL && cli_write_report(a->page, &report, &a->talk, &err) != 0) ||
        cli_fix_advice(&a->fix, &a->outputs, &advice->decision, &err) != 0) {
        return cli_fail(&err);
    }
    return exit_code(a, &advice->decision, of_changes);
}

static int compare(struct cli_asked_designs *a, struct ha_comparison *c,
                   struct ha_advice *advice)
{
    struct sim_err err;
    int rc = cli_prepare_charts(a->charts, &err);

    if (rc != 0) {
        return cli_fail(&err);
    }
    struct ha_review *review = review_all(a, c, &rc, &err);
    const int code = rc != 0 ? cli_fail(&err) : answer_equal(a, c, review);

    return code != CLI_PARSED ? code : simulate(a, c, advice, review);
}

int cmd_compare(int argc, char **argv)
{
    struct cli_asked_designs a = {.effort = cli_effort_default(),
                                  .n_causes = CLI_USUAL_CAUSES,
                                  .argc = argc,
                                  .argv = argv,
                                  .answer = compare};
    const struct cli_option rows[] = {
        CLI_ROWS_INPUT(&a.designs.input),
        CLI_ROW_TRAFFIC(&a.designs.input),
        CLI_ROW_MEASURE(&a.designs.input),
        CLI_ROWS_DESIGNS(&a.designs),
        CLI_ROWS_JUDGING(&a.effort, CLI_FAIL_ON_CHOICES "|worse"),
        CLI_ROW_SURVIVE(&a.effort),
        CLI_ROWS_RECOVERY(&a.effort),
        CLI_ROW_FIXES(&a.effort),
        CLI_ROWS_SIMULATION(&a.effort),
        CLI_ROWS_OUTPUTS(&a.outputs, &cli_compare_view, &a.talk),
        CLI_ROWS_FIX_ADVICE(&a.fix),
        CLI_ROW_CHARTS(&a.charts),
        {0, "report", CLI_OPT_TEXT, &a.page, "FILE.html", NULL,
         "also write the HTML page that `nines report` generates"},
        {0, "causes", CLI_OPT_UINT, &a.n_causes, "N", NULL,
         "number of causes to print (default 8 with -v); the rest are combined"},
        CLI_ROW_REPRODUCIBLE(&a.effort),
        CLI_ROWS_TALK(&a.talk),
        CLI_ROWS_END};

    return cli_designs_command(&a, &usage, rows, 2);
}
