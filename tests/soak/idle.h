/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Part of the soak: hosts with counted idle nodes against all nodes simulated. */
#ifndef TESTS_SOAK_IDLE_H
#define TESTS_SOAK_IDLE_H

#include <stdbool.h>

/* Prints a section with one row for each case; true when every row passes. */
bool soak_idle_nodes(void);

#endif
