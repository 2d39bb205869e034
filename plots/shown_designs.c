/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plots/shown_designs.h"

#include "models/claims/basis_claims.h"
#include "models/claims/doubt_claims.h"
#include "models/wording/evidence_phrases.h"

/* The recommended row and what the user has are always shown. */
struct plot_designs plot_designs_choose(struct sim_arena *arena,
                                        const struct ha_closed_answer *a, uint32_t most)
{
    struct plot_designs own = {.answer = a, .arena = arena};
    uint32_t room = most - 1 - (a->current != a->recommended);

    for (uint32_t i = 0; i < a->n_rows && !a->row[i].design.is_best_case; i++) {
        const struct ha_answer_row *r = &a->row[i];
        const bool is_needed = r == a->recommended || r == a->current;

        own.n_all++;
        own.n_unreliable += r->design.downtime.is_unreliable;
        if (is_needed || (room > 0 && !r->design.downtime.is_unreliable)) {
            room -= !is_needed;
            own.row[own.n++] = r;
        }
    }
    return own;
}

void plot_designs_subline(const struct plot_designs *d, struct plot_chart *chart,
                          const char *text)
{
    char line[800];

    snprintf(line, sizeof(line), "%s Showing %u of %u options%s.", text, d->n, d->n_all,
             d->n_unreliable > 0 ? "; unreliable estimates are excluded" : "");
    plot_subline(chart, d->n < d->n_all ? line : text);
}

void plot_claims_title(struct plot_chart *chart, const struct ha_slide_parts *slide,
                       const char *legend)
{
    chart->remark = ha_say_all(&slide->remark, HA_PLAIN);
    plot_title(
        chart, ha_say_all(&slide->title, HA_BRIEF),
        ha_join(slide->title.arena, ha_say_all(&slide->subtitle, HA_PLAIN), legend));
}

const char *plot_omission_words(const struct plot_designs *d)
{
    return d->n < d->n_all ? "Some designs are not shown." : NULL;
}

const char *plot_advised_words(const struct plot_designs *d)
{
    const struct ha_closed_answer *a = d->answer;

    return ha_alias_phrase(a->recommended, ha_alias_of_recommended(a));
}

bool plot_is_in_doubt(const struct ha_closed_answer *a)
{
    for (enum ha_table_failure k = HA_NODE_FAILS; k < HA_N_TABLE_FAILURES; k++) {
        if (a->recommended->design.verdict_on[k].is_doubted) {
            return true;
        }
    }
    return ha_has_open_input(a) || a->question.is_experiment;
}

/* A slide with many words does without it, because the slide `basis` says the same. */
void plot_designs_foot(const struct plot_designs *d, struct plot_chart *chart)
{
    const char *foot =
        ha_say_chosen(d->arena, d->answer, ha_choose_downtime_foot, HA_PLAIN);

    if (chart->n_words + plot_count_words(foot) <= PLOT_MOST_WORDS) {
        plot_foot(chart, foot);
    }
}

bool plot_is_marked(const struct ha_closed_answer *a, const struct ha_answer_row *r)
{
    return r == a->marked && a->n_rows > 1;
}

/* "For now" marks the design to run until a step by hand is done. */
const char *plot_tag_words(const struct plot_designs *d, const struct ha_answer_row *r)
{
    const struct ha_closed_answer *a = d->answer;

    if (plot_is_marked(a, r)) {
        return r->is_current ? "current, recommended" : "recommended";
    }
    if (r->is_recommended && a->n_rows > 1) {
        return r->is_current ? "current, for now" : "for now";
    }
    return r->is_current ? "current" : NULL;
}

static const char *role_words(const struct plot_designs *d,
                              const struct ha_answer_row *r)
{
    const struct ha_closed_answer *a = d->answer;

    if (plot_is_marked(a, r)) {
        return "recommended design";
    }
    return r->is_current ? "current design" : NULL;
}

struct plot_row plot_answer_row(const struct plot_designs *d,
                                const struct ha_answer_row *r)
{
    const struct ha_closed_answer *a = d->answer;

    return (struct plot_row){.name = ha_short(r->name, 120),
                             .is_bold = r == a->recommended && d->n_all > 1 &&
                                        a->question.recommends,
                             .tag = plot_tag_words(d, r),
                             .role = role_words(d, r)};
}

unsigned plot_verdict_color(const struct ha_answer_row *r)
{
    return r->design.judgement.slo == HA_SLO_MISSED ? CHART_BAD_INK : CHART_INK;
}

void plot_row_fields(const struct plot_designs *d, const struct ha_answer_row *r,
                     FILE *dat)
{
    plot_field(dat, r->design.keys.row);
    plot_field(dat, d->answer->question.slo.is_asked
                        ? ha_verdict_word(r->design.judgement.slo)
                        : "");
}
