/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Sorts the documents of files and folders into the lists of a cluster. */
#include <string.h>

#include "models/audit/whole_cluster.h"
#include "models/readers/forms/forms.h"
#include "models/readers/input/folder.h"
#include "models/readers/input/merge_patch.h"
#include "models/readers/merge/form_table.h"
#include "models/readers/other_host.h"
#include "models/text/shown_values.h"
#include "models/text/yaml_queries.h"

#define HOST_KINDS "Node|StorageClass|Host|Catalog"

static bool is_kind(const struct ha_yaml *doc, const char *kinds)
{
    return ha_is_among(ha_yaml_text_at(doc, "kind"), kinds);
}

void ha_cluster_add_unread(struct ha_cluster *c, const struct ha_yaml *object,
                           const struct sim_err *err)
{
    struct ha_unread *unread = sim_arena_alloc(&c->arena, sizeof(*unread));

    *unread = (struct ha_unread){.object = object, .err = *err, .next = c->unread};
    c->unread = unread;
    if (object != NULL) {
        (void)ha_intern(&c->faulty, &object, sizeof(void *));
        (void)ha_intern(&c->faulty, &unread, sizeof(void *));
    }
}

const struct sim_err *ha_cluster_fault_of(const struct ha_cluster *c,
                                          const struct ha_yaml *object)
{
    const int32_t at = ha_intern_find(&c->faulty, &object, sizeof(void *));
    const struct ha_unread *unread = NULL;

    if (at >= 0) {
        memcpy(&unread, c->faulty.entry[at + 1].bytes, sizeof(void *));
    }
    return unread != NULL ? &unread->err : NULL;
}

static bool is_installer(const struct ha_yaml *doc)
{
    return ha_form_eksctl_matches(doc) || ha_form_bare_node_matches(doc) ||
           ha_form_terraform_matches(doc) || ha_form_kops_matches(doc) ||
           ha_form_karpenter_matches(doc);
}

static struct ha_yaml *list_for(struct ha_cluster *c, const struct ha_yaml *doc)
{
    const bool is_own = ha_has_own_version(doc);

    if (ha_yaml_is_null(doc) || ha_is_unused_object(doc)) {
        return NULL;
    }
    if (is_kind(doc, "Node|StorageClass") || (is_own && is_kind(doc, HOST_KINDS)) ||
        ha_doc_has_only_rates(doc) || is_installer(doc)) {
        return c->host;
    }
    if (is_kind(doc, "Pod")) {
        return c->pods;
    }
    if (ha_form_workloads_matches(doc) || ha_form_product_matches(doc)) {
        return c->objects;
    }
    return ha_form_of(doc) != NULL || ha_yaml_get(doc, "kind") == NULL ||
                   (is_own && is_kind(doc, "Design|ControlPlane"))
               ? c->wrappers
               : c->objects;
}

/* The recursion is bounded, because the reader allows at most 200 levels. */
static void add_document(struct ha_cluster *c, struct ha_yaml *doc)
{
    const struct ha_yaml *items =
        is_kind(doc, "List") ? ha_yaml_get(doc, "items") : doc;

    for (uint32_t i = 0; i < ha_yaml_count(items); i++) {
        add_document(c, items->item[i]);
    }
    ha_yaml_append(&c->arena, c->input, doc);
    if (items == doc && doc->kind != HA_YAML_LIST && list_for(c, doc) != NULL) {
        ha_yaml_append(&c->arena, list_for(c, doc), doc);
    }
}

int ha_cluster_add_path(struct ha_cluster *c, const char *path, uint32_t n_paths,
                        struct sim_err *err)
{
    const struct ha_folder *folder = NULL;
    struct ha_docs docs = {0, NULL};
    int code = ha_is_folder(path) ? ha_folder_read(path, &folder, err)
                                  : ha_input_read(&c->arena, path, n_paths, &docs, err);

    if (folder != NULL) {
        docs = (struct ha_docs){folder->objects->n, folder->objects->item};
        for (uint32_t i = 0; i < folder->rest->n; i++) {
            ha_yaml_append(&c->arena, c->input, folder->rest->item[i]);
        }
        c->n_other_documents += folder->n_others;
        for (const struct ha_folder_fault *f = folder->fault; f != NULL; f = f->next) {
            ha_cluster_add_unread(c, NULL, &f->err);
            c->unread->is_unsure = f->is_unsure;
            c->is_unsure = c->is_unsure || f->is_unsure;
        }
    }
    for (uint32_t i = 0; code == 0 && i < docs.n; i++) {
        const struct ha_docs earlier = {c->input->n, c->input->item};
        struct ha_yaml *doc = docs.doc[i];

        code = ha_merge_patch_expand(&c->arena, earlier, &doc, err);
        add_document(c, doc);
    }
    return code;
}
