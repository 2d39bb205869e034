/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Fills app->links (models/design/links.h). The links with a fixed field come from
 * links.def. Other readers add those that they find, such as addresses in variables.
 */
#ifndef HA_APP_LINKS_H
#define HA_APP_LINKS_H

#include "models/readers/apps/app_hosts.h"
#include "models/readers/apps/app_parts.h"
#include "models/readers/apps/app_texts.h"

/* Follows the links of the table, once the index has "address NAME" for each service.
 * Adds that name for each alias, and "routed NAME" for what a route names. */
void ha_app_follow_links(struct ha_app *app);

/* Adds the link of an address that a part needs. `service` has it, or is NULL. The
 * result is valid until the next link is added. */
struct ha_app_link *ha_app_link_address(struct ha_app *app,
                                        const struct ha_app_part *part,
                                        const struct ha_app_text *text,
                                        const char *space, struct ha_piece host,
                                        const struct ha_app_service *service);

/* Adds a link. `source` and `target` tell it from other links of its kind and object.
 * With `fault`, which continues "the Ingress shop", it is reported. */
void ha_app_add_link(struct ha_app *app, struct ha_app_link link, const char *source,
                     const char *target, const char *fault);

/* Ends a link at the Service of its name. Returns what continues "a Service" if the
 * link is not followed. */
const char *ha_app_find_service(const struct ha_app *app, struct ha_app_link *link);

/* Does the Service of a link list ports, but not this number or name? */
bool ha_app_lacks_port(const struct ha_app *app, const struct ha_app_link *link,
                       const char *port);

/* The positions in app->links of the links that begin at an object. */
struct ha_hits ha_app_links_from(const struct ha_app *app,
                                 const struct ha_yaml *object);

#endif
