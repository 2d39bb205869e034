/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The mark of tests that the sanitizers leave out. Call it as the first line of a test.
 * Where it applies, the test ends there and counts as skipped. tests/cli/helpers.bash
 * has the same mark.
 */
#ifndef TESTS_MARKS_H
#define TESTS_MARKS_H

/* The test spends its time on repeating code that other tests run, too, to narrow an
 * interval. `make test-san` leaves it out. */
void test_mark_statistics(void);

#endif
