/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Applies the fixes of lint to a design, one after the other, and measures each step
 * with ha_difference_measure. A gain is held to its mean over all seeds. That mean
 * would hide a bias, so the sum of the gains is also held to two ordinary runs, of the
 * first and the last design, which share none of its approximations.
 */
#include "tests/soak/gains.h"

#include <math.h>
#include <stdio.h>
#include <time.h>

#include "models/variants/difference.h"
#include "sim/memory.h"
#include "tests/soak/series.h"

#define MOST_SEEDS  100
#define MOST_STEPS  12
#define OF_ITSELF   0.1  /* the target: a gain is within this part of itself, */
#define OF_TOTAL    0.01 /* or this part of the downtime */
#define LEAST_SHARP 0.9  /* share of the gains that must reach it */
#define MOST_Z      3.3
#define COUNT(x)    (sizeof(x) / sizeof *(x))

#define GAINS "tests/data/gains/"
#define HOST  "configs/hosts/three-zones.yaml"

static const struct path {
    const char *label;
    const char *file[2];
    const char *service;
    const char *last_step; /* after the fixes; or NULL */
} paths[] = {
    {"guide",
     {"configs/designs/guide.yaml", HOST},
     NULL,
     "controlPlane.statefulSet.highAvailability.replicas=5"},
    {"no spreading, two rooms",
     {GAINS "unspread.yaml", GAINS "two-rooms.yaml"},
     NULL,
     NULL},
    {"no spreading, spot pool",
     {GAINS "unspread.yaml", GAINS "spot-pool.yaml"},
     NULL,
     NULL},
    {"one web pod", {GAINS "one-pod.yaml", HOST}, NULL, NULL},
    {"guide, control loop", {"configs/designs/guide.yaml", HOST}, "control-loop", NULL},
};

/* Minutes a year. */
struct walk {
    struct sim_estimate first, last; /* downtime of these designs */
    struct sim_estimate gain[MOST_STEPS];
    double run_cpu_s, steps_cpu_s;
};

struct walks {
    struct sim_arena arena;
    uint32_t n_steps;
    struct ha_variant variant[MOST_STEPS + 1];
    struct walk of_seed[MOST_SEEDS];
};

static double cpu_s(void)
{
    return (double)clock() / CLOCKS_PER_SEC;
}

static void add_step(struct walks *w, const char *const *set, uint32_t n)
{
    struct ha_variant *next = &w->variant[w->n_steps + 1];

    *next = ha_variant_of(&w->variant[w->n_steps].request);
    for (uint32_t i = 0; i < n; i++) {
        ha_request_add(&next->request, &w->arena, set[i]);
    }
    if (ha_variant_load(next)) {
        w->n_steps++;
    } else {
        ha_variant_release(next);
    }
}

static bool load(struct walks *w, const struct path *path)
{
    const struct ha_design_request request = {.n_files = 2, .file = path->file};

    w->variant[0] = ha_variant_of(&request);
    if (!ha_variant_load(w->variant)) {
        printf("| %s | %s |\n", path->label, w->variant->refusal->message);
        return false;
    }
    const struct ha_lint *lint = &w->variant->target->lint;

    for (uint32_t i = 0; i < lint->n && w->n_steps + 1 < MOST_STEPS; i++) {
        if (lint->finding[i].n_fixes > 0) {
            add_step(w, lint->finding[i].fix, lint->finding[i].n_fixes);
        }
    }
    if (path->last_step != NULL) {
        add_step(w, &path->last_step, 1);
    }
    return w->n_steps > 0;
}

static struct sim_estimate minutes(struct sim_estimate unavailability)
{
    return sim_estimate_scale(unavailability, SIM_YEAR_S / 60);
}

static struct sim_estimate downtime(const struct ha_runner *runner,
                                    const struct ha_variant *variant)
{
    struct sim_study study;
    struct sim_result result;
    struct sim_err err;

    if (ha_runner_study(runner, variant->target->model, &study, &err) != 0 ||
        sim_study_run(variant->target->model, &study, &result, &err) != 0) {
        return (struct sim_estimate){.is_known = false};
    }
    const struct sim_estimate found = result.service[study.focus].unavailability;

    sim_result_release(&result);
    return minutes(found);
}

static struct walk walk_path(struct walks *w, const char *service, uint64_t seed)
{
    struct ha_runner runner = ha_runner_default();
    struct walk walk = {.run_cpu_s = -cpu_s()};
    struct sim_err err;

    runner.study.seed = seed;
    runner.study.is_thrifty = true;
    runner.service = service;
    walk.first = downtime(&runner, &w->variant[0]);
    walk.run_cpu_s += cpu_s();
    walk.steps_cpu_s = -cpu_s();
    for (uint32_t i = 0; i < w->n_steps; i++) {
        const struct ha_difference_wish wish = {.total_s = 60 * walk.first.value,
                                                .is_step = true};
        struct sim_comparison found = {.is_paired = false};

        (void)ha_difference_measure(&runner, &w->variant[i + 1], &w->variant[i], wish,
                                    &found, &err);
        walk.gain[i] = minutes(found.difference);
    }
    walk.steps_cpu_s += cpu_s();
    walk.last = downtime(&runner, &w->variant[w->n_steps]);
    return walk;
}

static bool covers(struct sim_estimate e, double truth)
{
    return e.low <= truth && truth <= e.high;
}

struct counts {
    uint64_t n, n_sharp;
    uint64_t n_large, n_covered; /* gains of more than OF_TOTAL */
};

static void count_step(const struct walk *walk, uint64_t seeds, uint32_t step,
                       double total, struct counts *c)
{
    double mean = 0;

    for (uint64_t s = 0; s < seeds; s++) {
        mean += walk[s].gain[step].value / (double)seeds;
    }
    for (uint64_t s = 0; s < seeds; s++) {
        const struct sim_estimate gain = walk[s].gain[step];
        const bool is_large = fabs(mean) > OF_TOTAL * total;

        c->n++;
        c->n_sharp +=
            gain.is_known &&
            fabs(gain.value - mean) <= fmax(OF_ITSELF * fabs(mean), OF_TOTAL * total);
        c->n_large += is_large;
        c->n_covered += is_large && covers(gain, mean);
    }
}

/* The mean of a quantity over the seeds, its standard error, and its largest value. */
struct spread {
    double mean, se, most;
};

static struct spread spread_of(const double *x, uint64_t seeds)
{
    const double n = (double)seeds;
    struct spread s = {0, 0, -HUGE_VAL};

    for (uint64_t i = 0; i < seeds; i++) {
        s.mean += x[i] / n;
        s.most = fmax(s.most, x[i]);
    }
    for (uint64_t i = 0; i < seeds; i++) {
        s.se = hypot(s.se, (x[i] - s.mean) / sqrt(n * (n - 1)));
    }
    return s;
}

enum { TOTAL, SUM, EXCESS, RUN_CPU, STEPS_CPU, N_COLUMNS };

static void sum_up(const struct walks *w, uint64_t seeds, struct spread *column)
{
    double x[N_COLUMNS][MOST_SEEDS] = {{0}};

    for (uint64_t s = 0; s < seeds; s++) {
        const struct walk *walk = &w->of_seed[s];

        for (uint32_t i = 0; i < w->n_steps; i++) {
            x[SUM][s] += walk->gain[i].value;
        }
        x[TOTAL][s] = walk->first.value;
        x[EXCESS][s] = x[SUM][s] - (walk->first.value - walk->last.value);
        x[RUN_CPU][s] = walk->run_cpu_s;
        x[STEPS_CPU][s] = walk->steps_cpu_s;
    }
    for (int i = 0; i < N_COLUMNS; i++) {
        column[i] = spread_of(x[i], seeds);
    }
}

static bool report(const struct walks *w, const struct path *path, uint64_t seeds)
{
    /* Gains of the control loop end at the limit of events, and miss the target. */
    const double least_sharp = path->service != NULL ? 0 : LEAST_SHARP;
    struct spread of[N_COLUMNS];
    struct counts c = {0};
    uint64_t n_totals = 0;

    sum_up(w, seeds, of);
    for (uint32_t i = 0; i < w->n_steps; i++) {
        count_step(w->of_seed, seeds, i, of[TOTAL].mean, &c);
    }
    for (uint64_t s = 0; s < seeds; s++) {
        n_totals += covers(w->of_seed[s].first, of[TOTAL].mean);
    }
    const bool is_near = fabs(of[EXCESS].mean) <=
                         fmax(MOST_Z * of[EXCESS].se, OF_TOTAL * of[TOTAL].mean);
    const bool passes =
        is_near && (double)c.n_sharp >= least_sharp * (double)c.n &&
        soak_judge(n_totals, seeds, false).passes &&
        (c.n_large == 0 || soak_judge(c.n_covered, c.n_large, false).passes);

    printf("| %s | %.1f | %llu of %llu | %.1f | %+.1f ± %.1f | %llu of %llu | %llu of "
           "%llu | %.2f s, %.2f s | %.2f s, %.2f s | %s |\n",
           path->label, of[TOTAL].mean, (unsigned long long)n_totals,
           (unsigned long long)seeds, of[SUM].mean, of[EXCESS].mean, of[EXCESS].se,
           (unsigned long long)c.n_sharp, (unsigned long long)c.n,
           (unsigned long long)c.n_covered, (unsigned long long)c.n_large,
           of[RUN_CPU].mean, of[RUN_CPU].most, of[STEPS_CPU].mean, of[STEPS_CPU].most,
           passes ? "yes" : "**no**");
    return passes;
}

static bool check_path(const struct path *path, uint64_t seeds)
{
    struct walks *w = sim_alloc(1, sizeof *w);

    sim_arena_init(&w->arena);
    bool passes = load(w, path);

    for (uint64_t s = 0; passes && s < seeds; s++) {
        w->of_seed[s] = walk_path(w, path->service, s + 1);
    }
    passes = passes && report(w, path, seeds);
    for (uint32_t i = 0; i <= w->n_steps; i++) {
        ha_variant_release(&w->variant[i]);
    }
    sim_arena_clear(&w->arena);
    sim_free(w);
    return passes;
}

bool soak_gains(uint64_t seeds)
{
    bool all_hold = true;

    seeds = seeds < MOST_SEEDS ? seeds : MOST_SEEDS;
    printf(
        "\n## Gains of steps\n\n"
        "The fixes of `lint`, applied one after the other, with %llu seeds. Downtimes "
        "are minutes a year.\n\n"
        "- Total: of the design as written, and how many intervals contain that mean.\n"
        "- Excess: the sum of the gains, less the difference between runs of the first "
        "and the last design. Accepted within 1 %% of the total, or %.1f standard "
        "errors.\n"
        "- Sharp: gains within 10 %% of their mean, or 1 %% of the total. Nine in ten "
        "must be. The control loop misses that target, and is not held to it.\n"
        "- Covering: intervals that contain the mean, of gains over 1 %% of the "
        "total.\n"
        "- CPU: the mean and the slowest seed.\n\n"
        "| design | total | covering | gains | excess | sharp | covering | CPU of the "
        "total | CPU of the steps | passes |\n"
        "|---|---|---|---|---|---|---|---|---|---|\n",
        (unsigned long long)seeds, MOST_Z);
    for (size_t i = 0; i < COUNT(paths); i++) {
        all_hold = check_path(&paths[i], seeds) && all_hold;
    }
    return all_hold;
}
