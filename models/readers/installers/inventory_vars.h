/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The files of variables that Ansible loads from the folder of an inventory. */
#ifndef HA_INVENTORY_VARS_H
#define HA_INVENTORY_VARS_H

#include "models/readers/installers/draft.h"

/* Returns the variables of a group or host as one map, which may be empty. `folder` is
 * "group_vars" or "host_vars". A file that cannot be read gets a note, and *unread is
 * set to its path. Files that the user has named are skipped. */
struct ha_yaml *ha_inventory_vars(struct ha_draft *d, const char *folder,
                                  const char *name, const char **unread);

#endif
