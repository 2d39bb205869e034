/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A Node without its kind, as client libraries and the items of a NodeList have it. */
#include "models/readers/forms.h"

bool ha_form_bare_node_matches(const struct ha_yaml *doc)
{
    return ha_yaml_text_at(doc, "kind")[0] == '\0' &&
           ha_yaml_at(doc, "metadata.name") != NULL &&
           (ha_yaml_at(doc, "status.allocatable") != NULL ||
            ha_yaml_at(doc, "status.nodeInfo") != NULL);
}

int ha_form_bare_node_read(struct ha_layers *layers, const struct ha_yaml *doc,
                           const char *path, struct sim_err *err)
{
    struct ha_yaml *node = ha_yaml_share_map(layers->arena, doc);

    (void)err;
    ha_tree_set_text(layers->arena, node, "kind",
                     "Node"); /* it may be there, and empty */
    ha_yaml_append(layers->arena, layers->nodes, node);
    if (layers->host_file == NULL) {
        layers->host_file = path;
    }
    return 0;
}
