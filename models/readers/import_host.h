/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Makes a host file from the objects of a real cluster. */
#ifndef HA_IMPORT_HOST_H
#define HA_IMPORT_HOST_H

#include <stdio.h>

#include "models/text/yaml.h"

/*
 * Writes a kind: Host that describes the cluster of these objects: the output of
 * `kubectl get nodes,pods,sc,pdb -A -o yaml`. Comments name each guess. Errors:
 * SIM_ERR_INPUT without any Node, or with a Node that lacks its status.
 */
int ha_import_host(struct sim_arena *arena, const struct ha_docs *docs, uint32_t n_docs,
                   FILE *out, struct sim_err *err);

#endif
