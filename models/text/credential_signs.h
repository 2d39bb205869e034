/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Whether a text that the model does not read looks like a credential. A diff for
 * `git apply` must print the lines that it changes, and holds back only such lines. */
#ifndef HA_CREDENTIAL_SIGNS_H
#define HA_CREDENTIAL_SIGNS_H

#include "models/text/shown_values.h"

/* True if the text has a word such as "password" or "token", the login of a URL, or a
 * long random string. */
bool ha_looks_like_credential(struct ha_piece text);

/* True if a value below these keys may be a credential, however it looks: a key has
 * such a word, or is a usual place for credentials, such as env. */
bool ha_path_may_hold_credential(const struct ha_key_path *path);

#endif
