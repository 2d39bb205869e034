/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Part of the soak: are the gains of steps sharp, and do their intervals hold? */
#ifndef TESTS_SOAK_GAINS_H
#define TESTS_SOAK_GAINS_H

#include <stdint.h>

/* Uses at most 64 seeds. */
bool soak_gains(uint64_t seeds);

#endif
