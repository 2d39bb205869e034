/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Part of the soak: is the default answer good for every seed? */
#ifndef TESTS_SOAK_STEADY_H
#define TESTS_SOAK_STEADY_H

#include <stdint.h>

/* Prints the section on unlucky seeds. True when it passes. */
bool soak_steady(uint64_t seeds);

/* Prints the section on wrong verdicts near an SLO. True when it passes. */
bool soak_verdicts(uint64_t seeds);

#endif
