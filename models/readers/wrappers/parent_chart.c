/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The values of a Helm chart that has vCluster as a dependency. */
#include "models/readers/forms.h"

bool ha_form_parent_chart_matches(const struct ha_yaml *doc)
{
    return ha_yaml_get(doc, "kind") == NULL &&
           ha_yaml_at(doc, "vcluster.controlPlane") != NULL;
}

int ha_form_parent_chart_read(struct ha_layers *layers, const struct ha_yaml *doc,
                              const char *path, struct sim_err *err)
{
    return ha_layers_add_values(layers, ha_yaml_get(doc, "vcluster"), path, err);
}
