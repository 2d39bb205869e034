/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The flags that all simulating commands share: how long, how precisely and by which
 * method to simulate, and the SLO.
 */
#ifndef CLI_EFFORT_H
#define CLI_EFFORT_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/console/options.h"
#include "cli/console/progress.h"
#include "models/advice/advice.h"
#include "models/answer/closed_answer.h"
#include "sim/study.h"

#define CLI_MOST_JOBS 256

/* In the order of the choices of --fail-on. Only `compare` has the last one. */
enum cli_fail_on {
    CLI_FAIL_ON_SLO,
    CLI_FAIL_ON_WARNING,
    CLI_FAIL_ON_NEVER,
    CLI_FAIL_ON_WORSE
};
#define CLI_FAIL_ON_CHOICES "slo|warning|never"

struct cli_effort {
    const char *slo_text;
    double sure; /* 0: not given */
    double years;
    double precision;
    double given_precision; /* --precision, or 0; cli_effort_settle takes it */
    double usual_precision; /* who asks for less than this accepts the cost */
    uint64_t most_events;   /* of a design, at the usual precision */
    double max_time_s;
    uint64_t seed;
    uint64_t jobs;
    int method;     /* enum sim_method */
    uint64_t order; /* of the exact method, as is max_states */
    uint64_t max_states;
    const char *service; /* NULL: the first one of the model */
    bool is_first_year;
    bool has_details; /* The command sets this if it writes more than a first screen. */
    bool is_sensitivity;  /* also importance and elasticities */
    bool is_each_cause;   /* the precision also holds for causes of 1 % share or more */
    bool is_reproducible; /* cpu_s and wall_s are written as 0 */
    bool has_fixes;       /* false with --no-fixes */
    int fail_on;          /* enum cli_fail_on */
    struct cli_failures survive;
    const char *rto_text, *rpo_text;
    struct ha_slo slo; /* by cli_effort_settle, as are the objectives */
    struct ha_objectives objectives;
};

struct cli_effort cli_effort_default(void);

/* clang-format off */
#define CLI_ROWS_SLO(q)                                                                \
    {0, "slo", CLI_OPT_TEXT, &(q)->slo_text, "PERCENT[/PERIOD]", NULL,                 \
     "availability target: 99.99 or 99.9/30d"},                                        \
    {0, "sure", CLI_OPT_SHARE, &(q)->sure, "SHARE", NULL,                              \
     "share of periods that must meet the SLO (default: 95%, and the mean)"},          \
    {0, "service", CLI_OPT_TEXT, &(q)->service, "NAME", NULL,                          \
     "service to evaluate: api-read (default), api-write, control-loop, dns, data; "   \
     "or a Service"}

#define CLI_ROW_SURVIVE(q)                                                             \
    {0, "survive", CLI_OPT_FAILURES, &(q)->survive, "LOSS", HA_SURVIVES_CHOICES,       \
     "failure that the service must tolerate, or a failure domain such as rack; "      \
     "repeatable"}

#define CLI_ROW_FIXES(q)                                                               \
    {0, "fixes", CLI_OPT_FLAG, &(q)->has_fixes, NULL, NULL,                            \
     "try fixes and further designs (default); --no-fixes shows only yours"}

#define CLI_ROWS_RECOVERY(q)                                                           \
    {0, "rto", CLI_OPT_TEXT, &(q)->rto_text, "TIME", NULL,                             \
     "recovery time objective for 95% of recoveries"},                                 \
    {0, "rpo", CLI_OPT_TEXT, &(q)->rpo_text, "TIME", NULL,                             \
     "recovery point objective: the maximum data loss, as time"}

#define CLI_ROWS_JUDGING(q, fail_choices)                                              \
    {0, NULL, CLI_OPT_HEADING, NULL, NULL, NULL, "SLO and service"},                   \
    CLI_ROWS_SLO(q),                                                                   \
    {0, "first-year", CLI_OPT_FLAG, &(q)->is_first_year, NULL, NULL,                   \
     "also show the first year of a new system, and its chance of a quorum loss"},     \
    {0, "fail-on", CLI_OPT_CHOICE, &(q)->fail_on, "WHAT", fail_choices,                \
     "what triggers exit code 3 (default slo)"}

#define CLI_ROW_REPRODUCIBLE(q)                                                        \
    {0, "reproducible", CLI_OPT_FLAG, &(q)->is_reproducible, NULL, NULL,               \
     "write cpu_s and wall_s as 0, so that identical runs give identical output"}

#define CLI_ROWS_SIMULATION(q)                                                         \
    {0, NULL, CLI_OPT_HEADING, NULL, NULL, NULL, "Simulation"},                        \
    {0, "years", CLI_OPT_NUMBER, &(q)->years, "N", NULL,                               \
     "simulate exactly N years"},                                                      \
    {0, "precision", CLI_OPT_SHARE, &(q)->given_precision, "SHARE", NULL,              \
     "half-width of the confidence interval (default 5%; sweep, fleet 10%)"},     \
    {0, "each-cause", CLI_OPT_FLAG, &(q)->is_each_cause, NULL, NULL,                   \
     "apply --precision to every cause with at least 1% of the downtime too"},         \
    {0, "max-time", CLI_OPT_DURATION, &(q)->max_time_s, "TIME", NULL,                  \
     "stop after this time, but finish the drills; the run is not reproducible"},      \
    {0, "method", CLI_OPT_CHOICE, &(q)->method, "NAME",                                \
     "auto|crude|biased|exact",                                                        \
     "crude: plain simulation; biased: importance sampling (default auto)"},           \
    {0, "order", CLI_OPT_UINT, &(q)->order, "N", NULL,                                 \
     "exact: phases that approximate a non-exponential delay (default 4)"},            \
    {0, "max-states", CLI_OPT_UINT, &(q)->max_states, "N", NULL,                       \
     "exact: maximum number of states (default 4000000; designs 150000)"},             \
    {0, "seed", CLI_OPT_UINT, &(q)->seed, "N", NULL, "random seed (default 1)"},       \
    {'j', "jobs", CLI_OPT_UINT, &(q)->jobs, "N", NULL,                                 \
     "number of threads (default: all cores); never changes results"}
/* clang-format on */

/* Do the flags say how long, or by which method, to simulate? */
bool cli_effort_is_fixed(const struct cli_effort *effort);

/* The wishes that follow from the flags, for a command that offers these steps (bits of
 * HA_OFFER). */
struct ha_advice_wishes cli_effort_wishes(const struct cli_effort *effort,
                                          unsigned offers);

/* Reads the SLO and checks ranges, after parsing. It also grants the threads of --jobs
 * to drills and charts (sim/threads.h). Errors: SIM_ERR_USAGE. */
int cli_effort_settle(struct cli_effort *effort, struct sim_err *err);

/* The runner that the flags ask for. Signals stop it. The progress line is started
 * here, and the caller must end it. */
struct ha_runner cli_effort_start(const struct cli_effort *effort,
                                  const struct cli_talk *talk);

/* Makes the study of a model from the flags. Signals stop the study. Errors:
 * SIM_ERR_USAGE when the model does not have the service of --service. */
int cli_effort_study(const struct cli_effort *effort, const struct sim_model *model,
                     struct sim_study *study, struct sim_err *err);

/* Simulates a comparison whose targets are loaded, advises, and shows progress. Errors:
 * as ha_advise. */
int cli_effort_advise(const struct cli_effort *effort, const struct cli_talk *talk,
                      struct ha_comparison *comparison, struct ha_advice_wishes wishes,
                      struct ha_advice *advice, struct sim_err *err);

/* Why a result is partial, in words. is_stopped: by a signal. */
const char *cli_why_partial(const struct cli_effort *effort, bool is_stopped);

/* The exit code for an answer, by its verdict and --fail-on: 0, 3 or 4. */
int cli_effort_exit(const struct cli_effort *effort,
                    const struct ha_closed_answer *answer);

#endif
