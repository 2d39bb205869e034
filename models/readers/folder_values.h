/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The values of vClusters that lie in the folders of a request, and are not read. */
#ifndef HA_FOLDER_VALUES_H
#define HA_FOLDER_VALUES_H

#include "models/readers/load.h"
#include "models/text/yaml.h"

/* Returns a list of their documents. A file that the request also names is read, so it
 * is left out. */
const struct ha_yaml *ha_folder_values(struct sim_arena *arena,
                                       const struct ha_design_request *request);

#endif
