/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Part of the soak: how often a quorum is lost, against long plain simulations. */
#ifndef TESTS_SOAK_QUORUMS_H
#define TESTS_SOAK_QUORUMS_H

#include <stdint.h>

/* Prints a section of the validation, and returns true if it passes. */
bool soak_quorums(uint64_t seeds);

/* Prints the plain counts that soak_quorums compares with. */
bool soak_quorum_references(uint64_t seeds);

#endif
