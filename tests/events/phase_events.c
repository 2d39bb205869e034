/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Counts the simulated events of a command by phase. Unlike a time, that count is equal
 * on every machine, so CI can bound it (phase_events.sh).
 *
 * This file is linked with the whole program. The linker's --wrap sends each call of
 * the engine's four entries through a function here, and the counts go to stderr when
 * the program ends.
 */
#include <stdatomic.h>
#include <stdio.h>

#include "sim/paired.h"
#include "sim/script.h"
#include "sim/shortage.h"

enum phase { STUDIES, PAIRS, DRILLS, QUORUMS, N_PHASES };

static atomic_ullong n_events[N_PHASES];

/* The linker prescribes the names of the symbols. */
#define WRAP(name)                                                                     \
    extern typeof(name) real_##name __asm__("__real_" #name);                          \
    extern typeof(name) counted_##name __asm__("__wrap_" #name)

WRAP(sim_study_run);
WRAP(sim_paired_compare);
WRAP(sim_script_play);
WRAP(sim_shortages_of);

int counted_sim_study_run(const struct sim_model *model, const struct sim_study *study,
                          struct sim_result *result, struct sim_err *err)
{
    const int rc = real_sim_study_run(model, study, result, err);

    if (rc == 0) {
        n_events[STUDIES] += result->n_events + result->n_pilot_events;
    }
    return rc;
}

double counted_sim_paired_compare(const struct sim_study *study,
                                  struct sim_paired_side base,
                                  struct sim_paired_side other,
                                  struct sim_paired_goal goal,
                                  struct sim_comparison *comparison)
{
    const double n = real_sim_paired_compare(study, base, other, goal, comparison);

    n_events[PAIRS] += (unsigned long long)n;
    return n;
}

void counted_sim_script_play(struct sim_script *script, double until_s)
{
    const size_t n_before = sim_script_timeline(script).n_events;

    real_sim_script_play(script, until_s);
    n_events[DRILLS] += sim_script_timeline(script).n_events - n_before;
}

struct sim_shortages counted_sim_shortages_of(const struct sim_model *model,
                                              const struct sim_margin *margin,
                                              const struct sim_study *study)
{
    const struct sim_shortages found = real_sim_shortages_of(model, margin, study);

    n_events[QUORUMS] += found.n_events;
    return found;
}

__attribute__((destructor)) static void print_events(void)
{
    static const char *const name[N_PHASES] = {"studies", "pairs", "drills", "quorums"};

    for (int i = 0; i < N_PHASES; i++) {
        fprintf(stderr, "events %s %llu\n", name[i], n_events[i]);
    }
}
