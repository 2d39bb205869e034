/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Finished cells in an SQLite file, so that a sweep can go on where it was interrupted.
 * Each cell is written in its own transaction: a process may be killed at any moment.
 * Answers of another build of the program are kept, but not found.
 */
#ifndef HA_CELL_STORE_H
#define HA_CELL_STORE_H

#include "models/variants/cells.h"

struct ha_cell_store;

/* Opens the file, or makes it. A file that holds anything else is not changed. Errors:
 * SIM_ERR_USAGE for such a file, SIM_ERR_IO. */
int ha_cell_store_open(const char *path, struct ha_cell_store **store,
                       struct sim_err *err);

/* Finds the answer with this key (struct ha_cell). */
bool ha_cell_store_find(struct ha_cell_store *store, uint64_t key,
                        struct ha_cell *cell);

/* The number of answers that other builds of the program have written. */
int64_t ha_cell_store_others(const struct ha_cell_store *store);

/* Keeps an answer. Errors: SIM_ERR_IO. */
int ha_cell_store_keep(struct ha_cell_store *store, uint64_t key,
                       const struct ha_cell *cell, struct sim_err *err);

/* NULL is allowed. */
void ha_cell_store_close(struct ha_cell_store *store);

#endif
