/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a workload is for, guessed from its name and its image. */
#ifndef HA_APP_PURPOSE_H
#define HA_APP_PURPOSE_H

#include "models/readers/apps/app_parts.h"

/* Does its name or the name of its image contain one of the words (ha_has_any)? */
bool ha_app_is_called(const struct ha_app_part *part, const char *words);

/* The label app.kubernetes.io/component of its pods, or "". */
const char *ha_app_component(const struct ha_app_part *part);

/* Does it only send test requests? */
bool ha_app_makes_load(const struct ha_app_part *part);

/* Is it the image of a program that collects logs, metrics or traces? */
bool ha_app_is_collector(const char *image);

/* Is `other` a server for logs, metrics or events, and `part` no part of that
 * product? */
bool ha_app_reports_to(const struct ha_app_part *part, const struct ha_app_part *other);

#endif
