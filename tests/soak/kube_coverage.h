/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Part of the soak: sample designs on several hosts, against long plain runs. */
#ifndef TESTS_SOAK_KUBE_COVERAGE_H
#define TESTS_SOAK_KUBE_COVERAGE_H

#include <stdbool.h>
#include <stdint.h>

/* Prints a section with one row for each design: `seeds` runs beside a recorded plain
 * run. True when every row passes. */
bool soak_designs(uint64_t seeds);

/* Works like soak_designs(), but leaves out the row on uneven zones. The release check
 * runs that row separately, with more seeds. */
bool soak_other_designs(uint64_t seeds);

/* Makes the plain runs anew, and prints them as tests/data/plain/designs.tsv. Fewer
 * seeds than SOAK_MAX_RUNS give fewer histories. */
bool soak_references(uint64_t seeds);

/* Prints the one row of soak_designs() that has this label, for other seeds. */
bool soak_design(const char *label, uint64_t seeds, uint64_t first_seed);

#endif
