/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A state has its resources under `values`, in a tree of modules. A plan has them under
 * `planned_values`, and omits each value that is unknown until apply. Such a value is
 * true in `after_unknown` of the resource's change.
 *
 * That mask does not tell a value that the user has set from a default that the cloud
 * will fill in. The plan's `configuration` does: only the first has an expression. A
 * value that is set but unknown, or that is marked as sensitive, is "open". The readers
 * never see it, and the account names its key.
 *
 * Source: Terraform documentation, "JSON Output Format". OpenTofu writes the same.
 */
#include "models/readers/installers/terraform_file.h"

#include <stdio.h>
#include <string.h>

#include "models/text/shown_values.h"
#include "models/text/short_list.h"

#define TEXT(...) sim_arena_printf(f->d.in.arena, __VA_ARGS__)

/* Terraform writes every block as a list. These may have several items. */
#define REPEATED_BLOCKS                                                                \
    "taint|effective_taints|node_pool|block_device_mappings|tag|route"

/* ---- masks ---- */

/* The recursions in this file are bounded by the depth limit of the YAML reader. */
/* NOLINTBEGIN(misc-no-recursion) */

static const struct ha_yaml *item_of(const struct ha_yaml *list, uint32_t index)
{
    return index < ha_yaml_count(list) ? list->item[index] : nullptr;
}

/* Follows a path through blocks. It ends early at a single value, such as the `true`
 * that masks a whole block. */
static const struct ha_yaml *follow(const struct ha_yaml *node, const char *path)
{
    while (*path != '\0' && node != nullptr && node->kind != HA_YAML_SCALAR) {
        const size_t length = strcspn(path, ".");
        char key[64];

        snprintf(key, sizeof(key), "%.*s", (int)length, path);
        node = ha_yaml_get(node->kind == HA_YAML_LIST ? item_of(node, 0) : node, key);
        path += length + (path[length] == '.');
    }
    return node;
}

static bool is_true(const struct ha_yaml *mask)
{
    return mask != nullptr && strcmp(ha_yaml_text(mask, ""), "true") == 0;
}

static bool has_true(const struct ha_yaml *mask)
{
    bool has = is_true(mask);

    for (uint32_t i = 0; mask != nullptr && !has && i < mask->n; i++) {
        has =
            has_true(mask->kind == HA_YAML_MAP ? mask->entry[i].value : mask->item[i]);
    }
    return has;
}

bool ha_tf_is_open(const struct ha_tf_resource *r, const char *path)
{
    const struct ha_yaml *unknown = follow(r->unknown, path);
    const bool is_default = is_true(unknown) && follow(r->expressions, path) == nullptr;

    return has_true(follow(r->sensitive, path)) || (has_true(unknown) && !is_default);
}

/* Terraform writes false for each switch that is not set. */
static bool is_kept(const struct ha_yaml *value, const struct ha_yaml *sensitive)
{
    bool is_on = true;

    (void)ha_yaml_bool(value, &is_on);
    return is_on && !ha_yaml_is_null(value) && !is_true(sensitive);
}

static struct ha_yaml *tidy(struct sim_arena *arena, const struct ha_yaml *node,
                            const struct ha_yaml *sensitive)
{
    if (node->kind == HA_YAML_SCALAR) {
        return ha_yaml_merge(arena, nullptr, node);
    }
    struct ha_yaml *out =
        node->kind == HA_YAML_MAP ? ha_yaml_new_map(arena) : ha_yaml_new_list(arena);

    out->place = node->place;
    for (uint32_t i = 0; i < ha_yaml_count(node); i++) {
        if (is_kept(node->item[i], item_of(sensitive, i))) {
            ha_yaml_append(arena, out,
                           tidy(arena, node->item[i], item_of(sensitive, i)));
        }
    }
    for (uint32_t i = 0; node->kind == HA_YAML_MAP && i < node->n; i++) {
        const struct ha_entry *e = &node->entry[i];
        const struct ha_yaml *mask = ha_yaml_get(sensitive, e->key);
        struct ha_yaml *value =
            is_kept(e->value, mask) ? tidy(arena, e->value, mask) : nullptr;

        if (value == nullptr || (value->kind == HA_YAML_LIST && value->n == 0)) {
            continue;
        }
        if (ha_yaml_count(value) == 1 && value->item[0]->kind == HA_YAML_MAP &&
            !ha_is_among(e->key, REPEATED_BLOCKS)) {
            value = value->item[0];
        }
        ha_yaml_push_entry(arena, out, e->key, e->place, value);
    }
    return out;
}

/* ---- modules ---- */

static const struct ha_yaml *root_of(const struct ha_yaml *doc)
{
    const struct ha_yaml *planned = ha_yaml_at(doc, "planned_values.root_module");

    return planned != nullptr ? planned : ha_yaml_at(doc, "values.root_module");
}

static bool is_managed(const struct ha_yaml *resource)
{
    return strcmp(ha_yaml_text_at(resource, "mode"), "data") != 0 &&
           ha_yaml_get(resource, "deposed_key") == nullptr;
}

static bool has_type(const struct ha_yaml *module, const char *types)
{
    const struct ha_yaml *resources = ha_yaml_get(module, "resources");
    const struct ha_yaml *children = ha_yaml_get(module, "child_modules");
    bool has = false;

    for (uint32_t i = 0; !has && i < ha_yaml_count(resources); i++) {
        has = is_managed(resources->item[i]) &&
              ha_is_among(ha_yaml_text_at(resources->item[i], "type"), types);
    }
    for (uint32_t i = 0; !has && i < ha_yaml_count(children); i++) {
        has = has_type(children->item[i], types);
    }
    return has;
}

bool ha_tf_has_type(const struct ha_yaml *doc, const char *types)
{
    return has_type(root_of(doc), types);
}

/* One module in each part of the file. */
struct module {
    const struct ha_yaml *values, *configuration;
    bool is_prior; /* It belongs to the state before the plan. */
};

static const struct ha_yaml *find_item(const struct ha_yaml *list, const char *address)
{
    for (uint32_t i = 0; i < ha_yaml_count(list); i++) {
        if (strcmp(ha_yaml_text_at(list->item[i], "address"), address) == 0 &&
            ha_yaml_get(list->item[i], "deposed") == nullptr) {
            return list->item[i];
        }
    }
    return nullptr;
}

static void add_resource(struct ha_tf_file *f, struct module m,
                         const struct ha_yaml *resource)
{
    struct sim_arena *arena = f->d.in.arena;
    const struct ha_yaml *values = ha_read_map(&f->d.in, resource, "values");
    struct ha_tf_resource r = {.type = ha_yaml_text_at(resource, "type"),
                               .address = ha_yaml_text_at(resource, "address"),
                               .module = ha_yaml_text_at(m.values, "address"),
                               .name = ha_yaml_text_at(resource, "name"),
                               .is_managed = is_managed(resource) && !m.is_prior,
                               .sensitive = ha_yaml_get(resource, "sensitive_values")};
    struct ha_yaml *own =
        values != nullptr ? tidy(arena, values, r.sensitive) : ha_yaml_new_map(arena);

    own->place = resource->place;
    r.values = own;
    r.expressions = ha_yaml_get(find_item(ha_yaml_get(m.configuration, "resources"),
                                          TEXT("%s.%s", r.type, r.name)),
                                "expressions");
    f->resource = ha_with_room(arena, f->resource, f->n, sizeof(*f->resource));
    f->resource[f->n++] = r;
}

/* The address of a child is PARENT.module.NAME, perhaps with a key in brackets. */
static const struct ha_yaml *configuration_of(struct ha_tf_file *f,
                                              struct module parent,
                                              const struct ha_yaml *child)
{
    const char *address = ha_yaml_text_at(child, "address");
    const size_t above = strlen(ha_yaml_text_at(parent.values, "address"));
    const size_t skipped = above + (above > 0) + strlen("module.");
    const char *name = address + strnlen(address, skipped);
    const struct ha_yaml *call =
        ha_yaml_get(ha_yaml_get(parent.configuration, "module_calls"),
                    TEXT("%.*s", (int)strcspn(name, "["), name));

    return ha_yaml_get(call, "module");
}

static void add_module(struct ha_tf_file *f, struct module m)
{
    const struct ha_yaml *resources = ha_read_list(&f->d.in, m.values, "resources");
    const struct ha_yaml *children = ha_read_list(&f->d.in, m.values, "child_modules");

    for (uint32_t i = 0; i < ha_yaml_count(resources); i++) {
        add_resource(f, m, resources->item[i]);
    }
    for (uint32_t i = 0; i < ha_yaml_count(children); i++) {
        const struct ha_yaml *child = children->item[i];

        add_module(f,
                   (struct module){child, configuration_of(f, m, child), m.is_prior});
    }
}

/* NOLINTEND(misc-no-recursion) */

void ha_tf_collect(struct ha_tf_file *f, const struct ha_yaml *doc)
{
    const struct ha_yaml *changes = ha_read_list(&f->d.in, doc, "resource_changes");
    struct ha_index addresses;

    add_module(f, (struct module){.values = root_of(doc),
                                  .configuration =
                                      ha_yaml_at(doc, "configuration.root_module")});
    ha_index_init(&addresses, f->d.in.arena);
    for (uint32_t i = 0; i < f->n; i++) {
        ha_index_add(&addresses, i, "", "%s", f->resource[i].address);
    }
    for (uint32_t i = 0; i < ha_yaml_count(changes); i++) {
        const struct ha_yaml *change = changes->item[i];
        struct ha_hits hits =
            ha_index_find(&addresses, "", "%s", ha_yaml_text_at(change, "address"));

        if (ha_yaml_get(change, "deposed") == nullptr && ha_hits_next(&hits)) {
            f->resource[hits.at].unknown = ha_yaml_at(change, "change.after_unknown");
        }
    }
    /* Only this part of a plan has the data sources. */
    add_module(
        f, (struct module){.values = ha_yaml_at(doc, "prior_state.values.root_module"),
                           .is_prior = true});
}

struct ha_tf_resource *ha_tf_next(const struct ha_tf_file *f, const char *types,
                                  const struct ha_tf_resource *last)
{
    for (uint32_t i = last != nullptr ? (uint32_t)(last - f->resource) + 1 : 0;
         i < f->n; i++) {
        if (f->resource[i].is_managed && ha_is_among(f->resource[i].type, types)) {
            return &f->resource[i];
        }
    }
    return nullptr;
}

struct ha_tf_resource ha_tf_block(const struct ha_tf_file *f,
                                  const struct ha_tf_resource *r, const char *key,
                                  uint32_t index)
{
    const struct ha_yaml *values = ha_yaml_get(r->values, key);
    struct ha_tf_resource block = *r;

    block.values = ha_yaml_count(values) > 0 ? values->item[index] : values;
    block.values = values != nullptr ? block.values : ha_yaml_new_map(f->d.in.arena);
    block.unknown = item_of(ha_yaml_get(r->unknown, key), index);
    block.sensitive = item_of(ha_yaml_get(r->sensitive, key), index);
    block.expressions = item_of(ha_yaml_get(r->expressions, key), index);
    return block;
}

/* ---- the account ---- */

static const char *path_of(struct ha_tf_file *f, const struct ha_tf_resource *r)
{
    return TEXT("%s.%.63s", r->type, r->name);
}

void ha_tf_leave_out(struct ha_tf_file *f, const struct ha_tf_resource *r,
                     const char *path, enum ha_bearing bearing)
{
    const char *name = *path != '\0' ? path : path_of(f, r);

    if (*path != '\0' && ha_tf_is_open(r, path)) {
        name = TEXT(has_true(follow(r->sensitive, path)) ? "the sensitive %s"
                                                         : "the unknown %s",
                    path);
    }
    ha_draft_add_field(&f->d, nullptr, bearing,
                       TEXT("%s%s%s", path_of(f, r), *path != '\0' ? "." : "", path),
                       name, r->values->place);
}

void ha_tf_account(struct ha_tf_file *f, const struct ha_tf_resource *r,
                   const char *table, const char *needed)
{
    char *rest = TEXT("%s", needed);

    ha_draft_search(&f->d, nullptr, table, r->values, path_of(f, r));
    for (const char *path; (path = strtok_r(rest, " ", &rest)) != nullptr;) {
        if (ha_tf_is_open(r, path)) {
            ha_tf_leave_out(f, r, path, HA_BEARS_unknown);
        }
    }
}

/* ---- a node group ---- */

/* The key of an instance, as in NAME["apps"], says more than a name such as "this". */
static const char *name_in_address(struct ha_tf_file *f, const struct ha_tf_resource *r)
{
    const char *key = nullptr;

    for (const char *at = r->address; (at = strstr(at, "[\"")) != nullptr;) {
        key = at += strlen("[\"");
    }
    return key != nullptr ? TEXT("%.*s", (int)strcspn(key, "\""), key) : r->name;
}

static bool is_taken(const struct ha_tf_file *f, const char *name)
{
    const struct ha_yaml *lists[] = {ha_yaml_get(f->d.tree, "nodePools"),
                                     f->groups.empty_pools};
    bool is = false;

    for (size_t k = 0; k < sizeof(lists) / sizeof(*lists); k++) {
        for (uint32_t i = 0; i < ha_yaml_count(lists[k]); i++) {
            is |= strcmp(ha_yaml_text_at(lists[k]->item[i], "name"), name) == 0;
        }
    }
    return is;
}

struct ha_yaml *ha_tf_new_pool(struct ha_tf_file *f, struct ha_tf_resource *r,
                               const char *key)
{
    const char *prefix = ha_yaml_text_at(r->values, TEXT("%s_prefix", key));
    const char *name = ha_read_text(&f->d.in, r->values, key, "");
    const size_t length = strlen(prefix);

    if (*name == '\0' && length > 1) {
        name = TEXT("%.*s", (int)length - (prefix[length - 1] == '-'), prefix);
    } else if (*name == '\0') {
        name = name_in_address(f, r);
    }
    r->name = name;
    for (int i = 2; is_taken(f, r->name); i++) {
        r->name = TEXT("%s-%d", name, i);
    }
    return ha_group_new_pool(&f->d, r->name, r->values);
}

int64_t ha_tf_read_count(struct ha_tf_file *f, const struct ha_tf_resource *r,
                         const char *path, int64_t fallback)
{
    if (ha_tf_is_open(r, path) &&
        ha_read_fail(&f->d.in, r->values,
                     "%s of %s is sensitive or unknown until apply; nines needs the "
                     "number",
                     path, path_of(f, r))) {
        sim_err_hint(f->d.in.err,
                     "give the state after the apply, or wrap the value in "
                     "nonsensitive()");
    }
    return ha_read_int(&f->d.in, r->values, path, fallback, 0, HA_DRAFT_MOST_NODES);
}

void ha_tf_set_type(struct ha_tf_file *f, const struct ha_tf_resource *r,
                    struct ha_yaml *pool, const char *type, const char *path)
{
    const bool is_open = ha_tf_is_open(r, path);

    if (is_open || ha_draft_set_machine_type(&f->d, pool, type) == 0) {
        ha_draft_assume(&f->d, "4 vCPU and 16 GiB for the %.40s pool", r->name);
    }
    if (is_open) {
        ha_tf_leave_out(f, r, path, HA_BEARS_size);
    }
}

void ha_tf_add_taints(struct ha_tf_file *f, struct ha_yaml *pool,
                      const struct ha_yaml *taints)
{
    static const char *const spelt[] = {"NO_SCHEDULE", "PREFER_NO_SCHEDULE",
                                        "NO_EXECUTE", nullptr};
    static const char *const effects[] = {"NoSchedule", "PreferNoSchedule",
                                          "NoExecute"};

    for (uint32_t i = 0; i < ha_yaml_count(taints); i++) {
        const struct ha_yaml *taint = taints->item[i];
        const int effect = ha_read_word(&f->d.in, taint, "effect", spelt, 0);

        if (ha_yaml_get(taint, "key") != nullptr) {
            ha_draft_add_taint(&f->d, pool,
                               TEXT("%s=%s:%s", ha_yaml_text_at(taint, "key"),
                                    ha_yaml_text_at(taint, "value"), effects[effect]));
        }
    }
}
