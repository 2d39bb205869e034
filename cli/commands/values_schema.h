/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The JSON schema of vcluster.yaml, made from the table of the chart. */
#ifndef CLI_VALUES_SCHEMA_H
#define CLI_VALUES_SCHEMA_H

#include <jansson.h>

#include "models/readers/chart/table.h"

/* The schema for one release; with `is_document` it names its dialect. The caller
 * releases it. */
json_t *cli_values_schema(const struct ha_chart *chart, bool is_document);

#endif
