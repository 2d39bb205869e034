/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The table of `nines run`: result, causes, SLO verdict, next commands. The verdict
 * comes near the end, because the last lines stay visible on a terminal. The text does
 * not depend on how long the run took, so that equal seeds give equal text.
 */
#include <math.h>
#include <string.h>

#include "cli/console/color.h"
#include "cli/console/error.h"
#include "cli/formats/formats.h"
#include "cli/formats/grid.h"
#include "models/analysis/cause_ranking.h"
#include "models/text/estimate_text.h"
#include "models/text/printable.h"

#define LABEL_WIDTH   22
#define VALUE_WIDTH   18
#define BAR_CELLS     12
#define BAR           "████████████" /* BAR_CELLS of them */
#define LEAST_CHANCE  0.001          /* smaller ones are printed as "one in N" */
#define CAUSE_WIDTH   42
#define MINUTES_WIDTH 8
#define SHARE_WIDTH   5

/* On narrower terminals there are no bars, and intervals get a separate line. */
#define WIDE_ENOUGH        80
#define NARROW_CAUSE_WIDTH 36

static void line(FILE *out, const char *label, const char *value, const char *more)
{
    const int value_width = ha_text_width(value);
    const int used = 2 + LABEL_WIDTH +
                     (value_width > VALUE_WIDTH ? value_width + 1 : VALUE_WIDTH) + 1;

    fputs("  ", out);
    cli_pad(out, label, LABEL_WIDTH);
    if (more[0] == '\0') {
        fprintf(out, "%s\n", value);
        return;
    }
    if (used + ha_text_width(more) > cli_width(out)) {
        fprintf(out, "%s\n%*s", value, 2 + LABEL_WIDTH, "");
    } else {
        cli_pad(out, value, used - 3 - LABEL_WIDTH);
        fputc(' ', out);
    }
    fprintf(out, "%s%s%s\n", cli_color_on(out, CLI_QUIET), more,
            cli_color_off(out, CLI_QUIET));
}

static bool is_exact(const struct sim_result *r)
{
    return strcmp(r->method, "exact") == 0;
}

static const char *sure_words(const struct sim_result *r, char *text, size_t size,
                              const char *interval)
{
    if (is_exact(r)) {
        snprintf(text, size, "exact");
    } else {
        snprintf(text, size, "%.0f %% sure: %s", 100 * r->confidence, interval);
    }
    return text;
}

/* Variants of one design have the same warnings. */
static bool is_new_warning(const struct ha_finding *finding, uint32_t i)
{
    const struct ha_design *own = &finding[i].target->design;

    for (uint32_t k = 0; k < i; k++) {
        const struct ha_design *other = &finding[k].target->design;
        uint32_t w = 0;

        while (w < own->n_warnings && other->n_warnings == own->n_warnings &&
               strcmp(own->warning[w], other->warning[w]) == 0) {
            w++;
        }
        if (w == own->n_warnings && w == other->n_warnings) {
            return false;
        }
    }
    return true;
}

void cli_warnings(FILE *out, const struct ha_finding *finding, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        const struct ha_design *design = &finding[i].target->design;

        for (uint32_t k = 0; k < design->n_warnings && is_new_warning(finding, i);
             k++) {
            fprintf(out, "%swarning:%s ", cli_color_on(out, CLI_BAD),
                    cli_color_off(out, CLI_BAD));
            cli_put_commands(out, design->warning[k]);
            fputc('\n', out);
        }
    }
}

/* Few simulated years say little about importance sampling; its margin does. */
void cli_put_method(FILE *out, const struct ha_finding *finding)
{
    const struct sim_result *r = finding->result;
    const struct sim_estimate e = ha_focus(finding)->unavailability;
    const double margin = 100 * ha_half_width(e) / e.value;

    if (is_exact(r)) {
        fputs("solved exactly", out);
    } else if (strcmp(r->method, "biased") == 0 && e.is_known && e.value > 0) {
        fprintf(out, "importance sampling (method biased), within %.*g %%",
                margin < 99 ? 2 : 4, margin < 99 ? margin : ceil(margin));
    } else {
        fprintf(out, "%s years simulated (method %s)", ha_count(r->simulated_years).s,
                r->method);
    }
}

static void print_head(FILE *out, const struct cli_run_view *v)
{
    const struct ha_target *target = v->finding.target;
    const struct sim_result *r = v->finding.result;

    fprintf(out, "%s%s%s%s%s\n", cli_color_on(out, CLI_STRONG), target->name,
            cli_color_off(out, CLI_STRONG), target->about[0] != '\0' ? ": " : "",
            target->about);
    if (target->note != NULL) {
        fprintf(out, "%s\n", target->note);
    }
    cli_warnings(out, &v->finding, 1);
    fputs(cli_color_on(out, CLI_QUIET), out);
    cli_put_method(out, &v->finding);
    if (!is_exact(r)) {
        fprintf(out, ", seed %llu", (unsigned long long)r->seed);
    }
    fprintf(out, "%s\n", cli_color_off(out, CLI_QUIET));
    if (r->is_partial) {
        fprintf(out, "%spartial:%s %s; the intervals are those reached so far\n",
                cli_color_on(out, CLI_BAD), cli_color_off(out, CLI_BAD),
                cli_why_partial(v->effort, v->is_stopped));
    }
}

static void print_none_seen(FILE *out, const struct sim_result *r,
                            const struct sim_service_result *s, double years)
{
    char text[256];

    snprintf(text, sizeof(text), "at least %s, %.0f %% sure (%s nines)",
             ha_availability(s->unavailability.high).s, 100 * r->confidence,
             ha_nines(s->unavailability.high).s);
    line(out, "Availability", text, "");
    snprintf(text, sizeof(text),
             "none seen in %s years; %.0f %% sure: fewer than one in %s years",
             ha_count(r->simulated_years).s, 100 * r->confidence,
             ha_rounded(years, ha_step(years, years / 10)).s);
    line(out, "Outages", text, "");
}

static void print_outages(FILE *out, const struct sim_result *r,
                          const struct sim_service_result *s)
{
    const double half = ha_duration_quantile(s, 0.5);
    const double worst = ha_duration_quantile(s, 0.99);
    char text[256] = "";

    line(out, "Outages per year", ha_frequency(s->outages_per_year).s,
         sure_words(r, text, sizeof(text),
                    ha_frequency_interval(s->outages_per_year).s));
    if (half > 0) {
        char value[128];

        snprintf(value, sizeof(value), "half under %s", ha_about(half, 2).s);
        snprintf(text, sizeof(text), "1 in 100 over %s", ha_about(worst, 2).s);
        line(out, "  duration", value, text);
    } else if (s->mean_outage_s.is_known) {
        snprintf(text, sizeof(text), "%s on average", ha_duration(s->mean_outage_s).s);
        line(out, "  duration", text, "");
    }
}

/* Some requests also fail while others succeed. Said when it adds 2 % or more. */
static void print_failed(FILE *out, const struct sim_result *r,
                         const struct sim_service_result *s)
{
    char value[128];

    if (s->failed_share.is_known &&
        s->failed_share.value > 1.02 * s->unavailability.value) {
        snprintf(value, sizeof(value), "%s/yr",
                 ha_duration(ha_downtime_s(r, s->failed_share)).s);
        line(out, "Failed requests", value, "partial failures included");
    }
}

static void print_windows(FILE *out, const struct cli_run_view *v,
                          const struct sim_service_result *s)
{
    const struct sim_result *r = v->finding.result;
    const struct ha_slo *slo = &v->effort->slo;
    const struct ha_window_words words = ha_slo_words(slo, r->year_s);
    const double worst = ha_window_quantile(s, 0.95);
    char label[64];
    char value[128];
    char text[256];

    if (s->slo_met_share.is_known) {
        snprintf(label, sizeof(label), "%s%s met in", slo->is_asked ? "SLO" : slo->text,
                 slo->is_asked ? "" : " %");
        snprintf(value, sizeof(value), "%s %% of %s", ha_of_100(s->slo_met_share).s,
                 words.plural);
        snprintf(text, sizeof(text), "%s %% allows %s %s", slo->text,
                 ha_about(r->budget_s, 3).s, words.per);
        line(out, label, value, text);
    }
    if (worst >= 0 && slo->window_s == 0) {
        line(out, "Worst year in 20", worst > 0 ? ha_about(worst, 3).s : "no downtime",
             "");
    }
}

static void print_cost(FILE *out, const struct ha_target *target)
{
    const struct ha_cost *cost = &target->cost;
    char text[256] = "machines and their disks";

    if (cost->is_known) {
        if (!target->design.vcluster.is_standalone) {
            snprintf(text, sizeof(text), "pod requests and volumes%s; whole host %s",
                     cost->outside > 0 ? ", external systems" : "",
                     ha_money(cost->host).s);
        }
        line(out, "Cost per month", ha_money(ha_cost_own(cost)).s, text);
    }
}

/* "2.3 %", or "one in 35 000" for small chances. */
static const char *chance_words(double p, char *text, size_t size)
{
    if (p > 0 && p < LEAST_CHANCE) {
        snprintf(text, size, "one in %s",
                 ha_rounded(1 / p, ha_step(1 / p, 0.05 / p)).s);
    } else {
        const struct sim_estimate share = {p, p, p, true};

        snprintf(text, size, "%s %%", ha_of_100(share).s);
    }
    return text;
}

/* The probability of an event within some years of the start. */
static void print_chance(FILE *out, const struct sim_result *r, const char *label,
                         struct sim_estimate p)
{
    char text[256];
    char value[96];
    char low[96];
    char high[96];
    char interval[200];

    if (!p.is_known) {
        return;
    }
    if (p.value > 0 && p.value < LEAST_CHANCE) {
        snprintf(interval, sizeof(interval), "%s to %s",
                 chance_words(p.low, low, sizeof(low)),
                 chance_words(p.high, high, sizeof(high)));
    } else {
        snprintf(interval, sizeof(interval), "%s %%", ha_of_100_interval(p).s);
    }
    line(out, label, chance_words(p.value, value, sizeof(value)),
         sure_words(r, text, sizeof(text), interval));
}

/* A system that ends with its first loss has no downtime, but a time to that loss. */
static void print_loss(FILE *out, const struct sim_result *r,
                       const struct sim_service_result *s)
{
    char text[256];

    if (s->mttff_s.is_known) {
        line(out, "Mean time to loss", ha_duration(s->mttff_s).s,
             sure_words(r, text, sizeof(text), ha_duration_interval(s->mttff_s).s));
    } else {
        line(out, "Mean time to loss", "unknown", "");
    }
    print_chance(out, r, "Lost within 1 year", s->prob_outage_first_year);
    print_chance(out, r, "  within 5 years", s->prob_outage_5y);
    print_chance(out, r, "  within 10 years", s->prob_outage_10y);
}

/* A new system differs from the long run: none of its parts has aged. */
static void print_first_year(FILE *out, const struct sim_result *r,
                             const struct sim_service_result *s)
{
    const struct sim_estimate down = ha_downtime_s(r, s->first_year_unavailability);
    char text[256];

    if (s->mttff_s.is_known) {
        line(out, "Time to first outage", ha_duration(s->mttff_s).s,
             sure_words(r, text, sizeof(text), ha_duration_interval(s->mttff_s).s));
    }
    if (s->first_year_unavailability.is_known) {
        line(out, "Downtime in year 1", ha_duration(down).s,
             sure_words(r, text, sizeof(text), ha_duration_interval(down).s));
    }
    print_chance(out, r, "Outage within 1 year", s->prob_outage_first_year);
    print_chance(out, r, "  within 5 years", s->prob_outage_5y);
    print_chance(out, r, "  within 10 years", s->prob_outage_10y);
}

static void print_answer(FILE *out, const struct cli_run_view *v)
{
    const struct sim_result *r = v->finding.result;
    const struct sim_service_result *s = ha_focus(&v->finding);
    const struct sim_estimate down = ha_downtime_s(r, s->unavailability);
    const struct sim_estimate part = ha_changeable_s(r, s);
    char text[256];
    double years;

    fputc('\n', out);
    if (v->finding.target->model->is_absorbing) {
        print_loss(out, r, s);
        return;
    }
    if (!s->unavailability.is_known) {
        line(out, "Availability", "unknown: stopped too early", "");
        return;
    }
    if (ha_none_seen(r, s, &years)) {
        print_none_seen(out, r, s, years);
        print_windows(out, v, s);
        print_cost(out, v->finding.target);
        return;
    }
    snprintf(text, sizeof(text), "%s nines", ha_nines(s->unavailability.value).s);
    line(out, "Availability", ha_availability(s->unavailability.value).s, text);
    line(out, "Downtime per year", ha_duration(down).s,
         sure_words(r, text, sizeof(text), ha_duration_interval(down).s));
    if (part.is_known && part.high > 0) {
        line(out, "  design can change", ha_duration(part).s,
             sure_words(r, text, sizeof(text), ha_duration_interval(part).s));
    } else if (part.is_known) {
        line(out, "  design can change", "nothing", "");
    }
    print_windows(out, v, s);
    print_outages(out, r, s);
    print_failed(out, r, s);
    if (v->effort->is_first_year) {
        print_first_year(out, r, s);
    }
    print_cost(out, v->finding.target);
}

/* One line for a service other than the judged one. */
static void print_service(FILE *out, const struct sim_result *r,
                          const struct sim_service_result *s)
{
    const bool is_event = ha_service_is_event(s->name);
    const struct sim_estimate down = ha_downtime_s(r, s->unavailability);
    char value[128];
    char text[256];
    double years;

    if (ha_none_seen(r, s, &years)) {
        snprintf(text, sizeof(text),
                 "none seen; %.0f %% sure: fewer than one in %s years",
                 100 * r->confidence, ha_rounded(years, ha_step(years, years / 10)).s);
        line(out, ha_service_words(s->name), text, "");
        return;
    }
    if (is_event) {
        snprintf(value, sizeof(value), "%s%s", ha_frequency(s->outages_per_year).s,
                 s->outages_per_year.value >= 0.2 ? " a year" : "");
    } else {
        snprintf(value, sizeof(value), "%s%s", ha_duration(down).s,
                 strcmp(ha_duration(down).s, "not known") == 0 ? "" : "/yr");
    }
    line(out, ha_service_words(s->name), value,
         sure_words(r, text, sizeof(text),
                    is_event ? ha_frequency_interval(s->outages_per_year).s
                             : ha_duration_interval(down).s));
}

/* Writes lost by each loss of data. They follow from the backup schedule. */
static void print_lost_writes(FILE *out, const struct ha_target *target)
{
    const struct ha_backup *backup = &target->backup;
    char value[128];
    char text[256];

    if (!backup->is_made) {
        snprintf(text, sizeof(text), "no backup: %s is off", backup->by);
        line(out, "  each loses", "all writes", text);
        return;
    }
    snprintf(value, sizeof(value), "%s of writes",
             ha_length_of_time(backup->mean_lost_s).s);
    if (backup->is_assumed) {
        snprintf(text, sizeof(text), "on average; a backup every %s is assumed",
                 ha_length_of_time(backup->most_lost_s).s);
    } else {
        snprintf(text, sizeof(text), "on average; at most %s (%s)",
                 ha_length_of_time(backup->most_lost_s).s, backup->by);
    }
    line(out, "  each loses", value, text);
}

static void print_services(FILE *out, const struct cli_run_view *v)
{
    const struct sim_result *r = v->finding.result;
    int n_shown = 0;

    for (uint32_t i = 0; i < r->n_services; i++) {
        if (i == v->finding.focus || !r->service[i].unavailability.is_known) {
            continue;
        }
        if (n_shown++ == 0) {
            fprintf(out, "\n  Downtime above means: %s. Other services:\n",
                    ha_service_words(ha_focus(&v->finding)->name));
        }
        print_service(out, r, &r->service[i]);
        if (ha_service_is_event(r->service[i].name) && v->finding.target->has_design) {
            print_lost_writes(out, v->finding.target);
        }
    }
    cli_propose_service(out, &v->finding, 1, v->effort);
}

static void add_cause(struct cli_grid *grid, const char *name, struct ha_text minutes,
                      double share, double largest)
{
    const long cells = lround(BAR_CELLS * fmin(share / largest, 1));
    char label[sizeof(struct ha_name) + 2];
    char bar[sizeof(BAR)];

    snprintf(label, sizeof(label), "  %s", ha_short(name, 60).s);
    cli_grid_row(grid, label);
    cli_grid_set(grid, 0, minutes.s);
    snprintf(label, sizeof(label), share < 0.005 ? "<1 %%" : "%.0f %%", 100 * share);
    cli_grid_set(grid, 1, label);
    snprintf(bar, sizeof(bar), "%.*s", (int)(cells * (long)strlen("█")), BAR);
    if (grid->n_columns > 2) {
        cli_grid_set(grid, 2, cells > 0 ? bar : "▏");
    }
}

static void add_causes(struct cli_grid *grid, const struct ha_cause_rows *rows,
                       uint32_t n_shown, double total_s, struct ha_scale scale)
{
    const struct ha_column column = ha_column_for(rows->row[0].of_most_s, scale);
    const double largest = rows->row[0].most_s / total_s;
    const uint32_t n_rest = rows->n > n_shown ? rows->n - n_shown : 0;
    double rest_s = 0;
    char title[40];

    for (uint32_t i = 0; i < rows->n; i++) {
        const double down_s = rows->row[i].most_s;

        if (i < n_shown) {
            add_cause(grid, rows->row[i].name, ha_in_column(down_s, column),
                      down_s / total_s, largest);
        } else {
            rest_s += down_s;
        }
    }
    if (n_rest > 0) {
        snprintf(title, sizeof(title), "%u other cause%s", n_rest,
                 n_rest > 1 ? "s" : "");
        add_cause(grid, title, ha_in_column(rest_s, column), rest_s / total_s, largest);
    }
}

static void print_causes(FILE *out, const struct cli_run_view *v)
{
    const struct sim_result *r = v->finding.result;
    const double total_s = ha_focus(&v->finding)->unavailability.value * r->year_s;
    const struct ha_scale scale = ha_scale_column(total_s);
    const bool is_wide = cli_width(out) >= WIDE_ENOUGH;
    struct ha_cause_rows rows;
    struct cli_grid grid;

    ha_causes_rank(&v->finding, 1, &rows);
    if (rows.n == 0 || !(total_s > 0)) {
        return;
    }
    cli_grid_init(&grid, is_wide ? 3 : 2);
    grid.title_role = CLI_STRONG;
    grid.label.least = is_wide ? CAUSE_WIDTH : NARROW_CAUSE_WIDTH;
    grid.column[0] = (struct cli_column){.least = MINUTES_WIDTH, .is_right = true};
    grid.column[1] = (struct cli_column){.least = SHARE_WIDTH, .is_right = true};
    cli_grid_row(&grid, "Downtime by cause");
    cli_grid_set(&grid, 0, scale.per_year);
    add_causes(&grid, &rows, v->n_causes, total_s, scale);
    fputc('\n', out);
    cli_grid_print(out, &grid, 2, cli_width(out));
    cli_grid_release(&grid);
    cli_put_advice(out, "  ", &v->finding, 1);
}

void cli_run_verdict(FILE *out, const struct cli_run_view *v)
{
    const struct sim_result *r = v->finding.result;
    const struct sim_service_result *s = ha_focus(&v->finding);
    const struct ha_slo *slo = &v->effort->slo;
    const struct ha_window_words words = ha_slo_words(slo, r->year_s);
    const enum ha_verdict verdict = ha_slo_judge(slo, s->slo_met_share);
    const bool is_average_met = s->unavailability.value <= slo->target_miss;
    const struct ha_text share = ha_of_100(s->slo_met_share);
    const double sure = 100 * slo->sure;

    if (!slo->is_asked) {
        return;
    }
    fputs("\n  ", out);
    if (verdict == HA_SLO_MET) {
        fprintf(out, "%sSLO met:%s %s %% of %s meet %s %% (target %.4g %%).\n",
                cli_color_on(out, CLI_GOOD), cli_color_off(out, CLI_GOOD), share.s,
                words.plural, slo->text, sure);
    } else if (verdict == HA_SLO_MISSED) {
        fprintf(out, "%sSLO missed:%s %s %% of %s meet %s %% (target %.4g %%)%s.\n",
                cli_color_on(out, CLI_BAD), cli_color_off(out, CLI_BAD), share.s,
                words.plural, slo->text, sure,
                is_average_met ? ", although the average availability does" : "");
    } else if (s->slo_met_share.is_known) {
        fprintf(out,
                "SLO undecided: %s %% of %s meet %s %% (target %.4g %%). "
                "Simulate longer: %s\n",
                ha_of_100_interval(s->slo_met_share).s, words.plural, slo->text, sure,
                ha_slo_advice(slo, r, s, v->effort->years).s);
    } else if (!s->unavailability.is_known) {
        fputs("SLO undecided: stopped too early. Give it more time.\n", out);
    } else {
        fprintf(out,
                "SLO undecided: method %s does not give single %s. "
                "Simulate them: --method crude\n",
                r->method, words.plural);
    }
}

static void print_health(FILE *out, const struct cli_run_view *v)
{
    const struct sim_result *r = v->finding.result;

    for (uint32_t i = 0; i < r->n_services; i++) {
        if (r->service[i].is_flagged && (i == v->finding.focus || v->is_verbose)) {
            fprintf(out, "\n  %sunreliable estimate%s (%s): %s\n",
                    cli_color_on(out, CLI_BAD), cli_color_off(out, CLI_BAD),
                    r->service[i].name, r->service[i].why);
        }
    }
    if (!r->is_repeatable && r->years_to_repeat > 0) {
        fprintf(out, "\n  Stopped by %s. To repeat this result: --years %.17g\n",
                v->is_stopped ? "an interruption" : "the time limit",
                r->years_to_repeat);
    }
    if (v->is_verbose) {
        cli_run_verbose(out, &v->finding);
    }
}

void cli_run_table(FILE *out, enum cli_format format, const struct cli_run_view *v)
{
    print_head(out, v);
    print_answer(out, v);
    cli_run_inputs(out, v);
    print_services(out, v);
    print_causes(out, v);
    cli_run_sensitivity(out, v);
    if (format == CLI_FORMAT_WIDE) {
        cli_run_wide(out, &v->finding);
    }
    cli_run_verdict(out, v);
    print_health(out, v);
    cli_run_next(out, v);
}
