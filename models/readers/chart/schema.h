/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks vCluster values against the JSON schema of the chart. */
#ifndef HA_SCHEMA_H
#define HA_SCHEMA_H

#include "models/design/design.h"

/* The schema and the default values of the chart. */
struct ha_chart {
    const struct ha_yaml *schema;
    const struct ha_yaml *defaults;
};

/* Reads schema and default values from the built-in files, once for the process. Like
 * all loading, for one thread at a time. */
int ha_chart_read(struct ha_chart *out, struct sim_err *err);

/* The map of the keys below a schema; NULL if it has none. */
const struct ha_yaml *ha_schema_keys(const struct ha_chart *chart,
                                     const struct ha_yaml *schema);

/* Calls `visit` for every key of the values, with its path ("controlPlane.coredns") and
 * its schema, a map above before the keys below it. */
typedef void ha_schema_visitor(void *context, const char *path,
                               const struct ha_yaml *schema);
void ha_schema_walk(const struct ha_chart *chart, ha_schema_visitor *visit,
                    void *context);

/*
 * Checks values as Helm does before it renders the chart. All faults are noted
 * (models/text/input_faults.h), each at its place: an unknown key with the nearest
 * known key, a key of an older release with its replacement, or a wrong type with the
 * expected one. Nulls are skipped, because Helm removes them.
 */
int ha_schema_check(const struct ha_chart *chart, const struct ha_yaml *values,
                    struct sim_err *err);

#endif
