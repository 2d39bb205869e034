/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reading the YAML files of a design. ha_docs_read is declared in yaml.h. */
#ifndef HA_YAML_FILE_H
#define HA_YAML_FILE_H

#include "models/text/yaml.h"

/* Reads one of the `n_files` files of a design, like ha_docs_read. Beside other files,
 * one with only comments is an overlay that changes nothing, as in Helm. A blank file
 * is always refused, because that is what a failed command leaves behind. */
int ha_docs_read_one_of(struct sim_arena *arena, const char *path, uint32_t n_files,
                        struct ha_docs *out, struct sim_err *err);

#endif
