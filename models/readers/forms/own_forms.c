/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The kinds of nines that correct how manifests are read. */
#include "models/readers/apps/app_objects.h"
#include "models/readers/apps/products.h"
#include "models/readers/forms/forms.h"
#include "models/text/yaml_queries.h"

bool ha_form_workloads_matches(const struct ha_yaml *doc)
{
    return ha_app_is(doc, "Workloads") && ha_has_own_version(doc);
}

int ha_form_workloads_read(const struct ha_form_call *call, const struct ha_yaml *doc,
                           struct ha_form_result *out, struct sim_err *err)
{
    static const char *const keys[] = {"apiVersion", "kind",   "metadata", "workloads",
                                       "services",   "runsIn", NULL};
    static const char *const places[] = {"host", "vcluster", NULL};
    static const char *const versions[] = {"nines/v1", NULL};
    struct ha_reader in = {call->arena, err, 0};

    (void)ha_read_word(&in, doc, "runsIn", places, 0);
    ha_read_keys(&in, doc, "a kind: Workloads", keys);
    (void)ha_read_word(&in, doc, "apiVersion", versions, 0);
    out->overlay = doc;
    return in.code;
}

bool ha_form_product_matches(const struct ha_yaml *doc)
{
    return ha_is_product_file(doc);
}

/* It stays among the manifests, where --set can change it. */
int ha_form_product_read(const struct ha_form_call *call, const struct ha_yaml *doc,
                         struct ha_form_result *out, struct sim_err *err)
{
    struct ha_reader in = {call->arena, err, 0};
    struct ha_yaml *file = ha_yaml_merge(call->arena, NULL, doc);
    struct ha_yaml *metadata = ha_tree_set_map(call->arena, file, "metadata");
    const struct ha_yaml *name = ha_yaml_get(doc, "name") != NULL
                                     ? ha_yaml_get(doc, "name")
                                     : ha_yaml_at(doc, "metadata.name");

    ha_tree_set_tree(call->arena, file, "name", name);
    ha_tree_set_tree(call->arena, metadata, "name", name);
    (void)ha_read_need(&in, file, "name");
    out->manifest = file;
    return in.code;
}
