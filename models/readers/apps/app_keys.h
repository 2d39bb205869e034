/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The keys of ConfigMaps and Secrets, also of the Secrets that an operator makes. */
#ifndef HA_APP_KEYS_H
#define HA_APP_KEYS_H

#include "models/design/links.h"

/* Returns the name of the Secret that an operator makes from a resource; or NULL. */
const char *ha_app_secret_made_by(const struct ha_yaml *object);

/* Returns where a link to this key ends. `holder` is a ConfigMap, a Secret, or a
 * resource from which a Secret is made. */
enum ha_link_end ha_app_key_end(const struct ha_yaml *holder, const char *key);

#endif
