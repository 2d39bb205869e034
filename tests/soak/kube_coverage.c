/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Designs of the Kubernetes model, run with many seeds by the method that `run`
 * chooses, against long plain runs (reference_run.c). These take a CPU hour, so they
 * are recorded. `make references` makes them anew when the model has changed.
 *
 * Nobody knows the exact answer here. So three questions are asked apart:
 *
 *   - Is the answer biased? The mean over all seeds must be within 3.3 standard errors
 *     of the plain run: 1.4 % false alarms over all 14 rows.
 *   - Does the rule to stop bias it by MOST_BIAS? Plain runs are too rough to tell,
 *     but the lengths of the runs do (series.c).
 *   - Do the intervals hold? They must contain the mean over all seeds as often as they
 *     claim. That mean is some thirty times more precise than one run.
 *
 * Events that are rare in life are made frequent here, so that plain simulation is
 * precise too. That changes the numbers, not the paths that lead to an outage.
 */
#include "tests/soak/kube_coverage.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "models/analysis/target.h"
#include "tests/soak/reference_run.h"
#include "tests/soak/series.h"

#define RECORDED  "tests/data/plain/designs.tsv"
#define HISTORIES 12000
#define MOST_Z    3.3
#define MOST_BIAS 0.005
#define CLOSE_Z   2.0 /* standard errors between a close call and MOST_BIAS */
#define CLOSER    4   /* times as many seeds judge a close call */
#define PRECISION 0.05
#define MAX_SETS  8
#define D         "configs/designs/"
#define H         "configs/hosts/"
#define COUNT(x)  (sizeof(x) / sizeof *(x))
#define HEAD                                                                           \
    "| design | plain | mean | stopping | covering | half-width | CPU | slowest | "    \
    "passes |\n|---|---|---|---|---|---|---|---|---|\n"

/* Twenty times as often as in life. */
#define ZONES   "catalog.zone.major.rate=0.5/y"
#define REGION  "catalog.region.dataplane.rate=0.4/y"
#define CHANGES "catalog.change.outage.rate=off"

struct row {
    const char *label;
    const char *file[2];
    const char *set[MAX_SETS];
};

static const struct row rows[] = {
    {"guide", {D "guide-complete.yaml", H "three-zones.yaml"}, {ZONES, REGION}},
    {"guide, no bad changes",
     {D "guide-complete.yaml", H "three-zones.yaml"},
     {ZONES, REGION, CHANGES}},
    {"guide, corrected",
     {D "guide-corrected.yaml", H "three-zones.yaml"},
     {ZONES, REGION, CHANGES}},
    {"guide, corrected, one zone on-prem",
     {D "guide-corrected.yaml", H "one-zone.yaml"},
     {"catalog.zone.major.rate=1/y"}},
    {"guide, uneven zones",
     {D "guide-complete.yaml", H "uneven-zones.yaml"},
     {ZONES, REGION, CHANGES}},
    {"guide, 153 nodes",
     {D "guide-complete.yaml", H "three-zones.yaml"},
     {ZONES, REGION, CHANGES, "host.nodePools[0].count=51"}},
    {"embedded etcd", {D "embedded-etcd.yaml", H "three-zones.yaml"}, {ZONES, REGION}},
    {"embedded etcd, two zones",
     {D "embedded-etcd.yaml", H "three-zones.yaml"},
     {ZONES, CHANGES, "host.zones={a,b}"}},
    {"external etcd", {D "external-etcd.yaml", H "three-zones.yaml"}, {ZONES, REGION}},
    {"single replica",
     {D "single-replica.yaml", H "three-zones.yaml"},
     {ZONES, REGION}},
    {"single replica, only drains",
     {D "single-replica.yaml", H "three-zones.yaml"},
     {CHANGES, "catalog.zone.major.rate=off", "catalog.region.dataplane.rate=off",
      "catalog.region.net_incident.rate=off", "catalog.cert.expiry.rate=off",
      "catalog.restore.event.rate=off", "catalog.node.hw_perm.rate=off"}},
    {"single replica, 153 nodes",
     {D "single-replica.yaml", H "three-zones.yaml"},
     {ZONES, REGION, "host.nodePools[0].count=51"}},
    {"single replica, 33 nodes, real rates",
     {D "single-replica.yaml", H "three-zones.yaml"},
     {"host.nodePools[0].count=11"}},
    {"guide, 15 nodes",
     {D "guide-complete.yaml", H "three-zones.yaml"},
     {ZONES, REGION, "host.nodePools[0].count=5"}},
};

static int load(const struct row *row, struct ha_target *target, struct sim_err *err)
{
    struct ha_design_request request = {
        .n_files = 2, .file = row->file, .set = row->set};

    while (request.n_sets < MAX_SETS && row->set[request.n_sets] != NULL) {
        request.n_sets++;
    }
    return ha_target_load(&request, target, err);
}

bool soak_references(uint64_t seeds)
{
    const uint32_t n_histories =
        (uint32_t)fmax((double)seeds * HISTORIES / SOAK_MAX_RUNS, 400);

    printf(
        "# Plain runs of the designs in tests/soak/kube_coverage.c: make references\n"
        "# design, unavailability of api-read, its standard error\n");
    for (size_t i = 0; i < COUNT(rows); i++) {
        struct ha_target target;
        struct sim_err err = {0};

        if (load(&rows[i], &target, &err) != 0) {
            fprintf(stderr, "%s: %s\n", rows[i].label, err.message);
            return false;
        }
        const struct soak_reference plain =
            soak_reference_run(target.model, n_histories);
        printf("%s\t%.5e\t%.2e\n", rows[i].label, plain.value, plain.se);
        ha_target_release(&target);
    }
    return true;
}

/* The recorded plain run of a design; NaN when there is none. */
static struct soak_reference recorded(const char *label)
{
    struct soak_reference plain = {NAN, NAN};
    const size_t n = strlen(label);
    FILE *file = fopen(RECORDED, "r");
    char line[256];

    if (file == NULL) {
        return plain;
    }
    while (fgets(line, sizeof line, file) != NULL) {
        if (strncmp(line, label, n) == 0 && line[n] == '\t') {
            char *rest;

            plain.value = strtod(line + n, &rest);
            plain.se = strtod(rest, NULL);
        }
    }
    fclose(file);
    return plain;
}

/* Plays the seeds, and returns their number. A hundred seeds measure the bias from
 * stopping to about 0.1 %, so chance decides near MOST_BIAS. Such a close call, on
 * either side of the limit, keeps its seeds and gets further ones. */
static uint64_t play_enough(struct soak_series *series, uint64_t seeds)
{
    soak_play(series, seeds);

    const struct soak_bias stop = soak_stopping_bias(series, seeds);
    const bool is_close = fabs(fabs(stop.value) - MOST_BIAS) < CLOSE_Z * stop.se;

    if (!is_close || CLOSER * seeds > SOAK_MAX_RUNS) {
        return seeds;
    }
    soak_play_more(series, seeds, CLOSER * seeds);
    return CLOSER * seeds;
}

/* Runs the series on the design of the row, and prints a line of the table. */
static bool report(const struct row *row, struct soak_series *series, uint64_t seeds)
{
    const struct soak_reference plain = recorded(row->label);
    struct ha_target target;
    struct sim_err err = {0};

    if (load(row, &target, &err) != 0) {
        printf("| %s | %s |\n", row->label, err.message);
        return false;
    }
    series->model = target.model;
    seeds = play_enough(series, seeds);
    const double mean = soak_measure(series, seeds, 0.0).mean;
    const struct soak_coverage c = soak_measure(series, seeds, mean);
    const double se = hypot(c.se, plain.se);
    const struct soak_bias stop = soak_stopping_bias(series, seeds);
    const bool is_near = fabs(stop.value) < fmax(MOST_BIAS, MOST_Z * stop.se) &&
                         fabs(mean - plain.value) <= MOST_Z * se;
    const struct soak_verdict verdict = soak_judge(c.n_covered, seeds, !is_near);

    printf("| %s | %.4e | %+.2f %% ± %.2f %% | %+.2f %% ± %.2f %% | "
           "%llu of %llu | %.1f %% | %.2f s | %.2f s | %s |\n",
           row->label, plain.value, 100.0 * (mean / plain.value - 1.0),
           100.0 * se / mean, 100.0 * stop.value, 100.0 * stop.se,
           (unsigned long long)c.n_covered, (unsigned long long)seeds,
           100.0 * c.half_width, c.cpu_s, c.most_cpu_s, verdict.text);
    ha_target_release(&target);
    return verdict.passes;
}

static bool report_all_but(const char *label, uint64_t seeds)
{
    struct soak_series series = {.precision = PRECISION};
    bool all_hold = true;

    printf(
        "\n## Kubernetes designs\n\n"
        "Sample designs on several hosts, each run with %llu seeds until the "
        "half-width is 5 %%. Rare events are made frequent, so that plain simulation "
        "is "
        "precise too.\n\n"
        "- Plain: the unavailability in %d plain histories of %d years, with control "
        "variates (`make references`).\n"
        "- Mean: of all seeds, against the plain run, with the standard error of that "
        "difference. Accepted within %.1f standard errors.\n"
        "- Stopping: the bias from stopping as soon as the interval is narrow. It is "
        "the mean of all seeds, against their mean weighted by simulated years. "
        "Accepted within %.1f %%, or %.1f standard errors. A row that is close to "
        "that percentage, on either side, gets further seeds.\n"
        "- Covering: intervals that contain the mean of all seeds. ",
        (unsigned long long)seeds, HISTORIES, SOAK_REFERENCE_YEARS, MOST_Z,
        100.0 * MOST_BIAS, MOST_Z);
    soak_print_rule(seeds);
    printf("- CPU: seconds of one run, and of the slowest.\n\n" HEAD);
    for (size_t i = 0; i < COUNT(rows); i++) {
        if (strcmp(rows[i].label, label) != 0) {
            all_hold = report(&rows[i], &series, seeds) && all_hold;
        }
    }
    return all_hold;
}

bool soak_designs(uint64_t seeds)
{
    return report_all_but("", seeds);
}

bool soak_other_designs(uint64_t seeds)
{
    return report_all_but("guide, uneven zones", seeds);
}

/* Runs that stop early pull the mean of all seeds towards themselves. The mean that is
 * weighted by years has no such bias, so it is the harder test of the intervals. */
bool soak_design(const char *label, uint64_t seeds, uint64_t first_seed)
{
    struct soak_series series = {.precision = PRECISION, .n_skipped = first_seed - 1};
    const struct row *row = rows;

    while (strcmp(row->label, label) != 0) {
        if (++row == rows + COUNT(rows)) {
            fprintf(stderr, "the part \"designs\" has no row \"%s\"\n", label);
            return false;
        }
    }
    printf(HEAD);

    const bool holds = report(row, &series, seeds);
    const double weighted = soak_measure(&series, seeds, 0.0).mean /
                            (1.0 + soak_stopping_bias(&series, seeds).value);

    printf("\nSeeds %llu to %llu. %llu intervals contain the mean weighted by years.\n",
           (unsigned long long)first_seed, (unsigned long long)(first_seed + seeds - 1),
           (unsigned long long)soak_measure(&series, seeds, weighted).n_covered);
    return holds;
}
