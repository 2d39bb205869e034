/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The keys of ConfigMaps and Secrets, also of the Secrets that an operator makes. */
#ifndef HA_APP_KEYS_H
#define HA_APP_KEYS_H

#include "models/readers/apps/app_links.h"

/* Returns the name of the Secret that an operator makes from a resource; or NULL. */
const char *ha_app_secret_made_by(const struct ha_yaml *object);

/* Adds a link to a "ConfigMap" or "Secret", and one to each key that it names. link.at
 * is the map that names the holder, and link.to the object of that kind or NULL. `keys`
 * is one key, a list of items with keys, or NULL. */
void ha_app_link_holder(struct ha_app *app, struct ha_app_link link, const char *kind,
                        const struct ha_yaml *keys);

#endif
