/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * An external store is taken as a managed one (design/outside.c). That is wrong if its
 * address is a Service of the host cluster: the store then runs in pods, which may be
 * one pod, and fail with the same nodes. The values cannot tell, so this is a doubt
 * without a cautious reading, and no requirement is met. The answer gives the command
 * that judges the store by its own manifests.
 *
 * The signs of a Service are the label "svc", a single label, and NAME.NAMESPACE
 * where the last label is no usual domain. Those two count only in a file, or if the
 * input has the Service: with --set, any text may stand in for a secret address. The
 * address of a database may also be in the Secret of a connector.
 *
 * Nearly every DataStore of Kamaji is a Service. It is in doubt only if the input shows
 * that it needs one pod: it has no other, or its only endpoint names that pod.
 * An Ingress is taken as redundant, unless the input has its controller with one pod.
 *
 * Source of the forms: Kubernetes documentation, "DNS for Services and Pods".
 */
#include "models/readers/store_address.h"

#include <ctype.h>
#include <string.h>

#include "models/design/guess_words.h"
#include "models/readers/application_input.h"
#include "models/readers/apps/app_accounts.h"
#include "models/readers/apps/app_hosts.h"
#include "models/readers/apps/app_objects.h"
#include "models/readers/apps/operators.h"
#include "models/text/printable.h"

#define LABEL_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789-"
#define MOST_LABELS      4 /* POD.SERVICE.NAMESPACE.svc */

#define TEXT(...) sim_arena_printf(&design->arena, __VA_ARGS__)

static const char *after(const char *text, const char *found, const char *mark)
{
    return found != NULL ? found + strlen(mark) : text;
}

struct ha_store_address ha_store_address_of(struct sim_arena *arena, const char *text,
                                            bool is_database)
{
    const char *scheme = strstr(text, "://");
    const char *label[MOST_LABELS];
    uint32_t n = 0;

    text = after(text, scheme, "://");
    text = sim_arena_strndup(arena, text, strcspn(text, " ?"));
    text = after(text, strrchr(text, '@'), "@");
    text = after(text, strstr(text, "tcp("), "tcp(");
    do {
        const size_t length = strspn(text, LABEL_CHARACTERS);

        label[n++] = sim_arena_strndup(arena, text, length);
        text += length;
    } while (n < MOST_LABELS && *text == '.' && *++text != '\0');

    struct ha_store_address address = {.name = label[0]};

    for (uint32_t i = 2; i < n; i++) {
        if (strcmp(label[i], "svc") == 0) {
            address.service = label[i - 2];
            address.space = label[i - 1];
        }
    }
    const char *ordinal = strrchr(label[0], '-');
    const bool is_pod = ordinal != NULL && isdigit((unsigned char)ordinal[1]);
    const char *last = label[n - 1];
    const struct ha_piece ending = {last, strlen(last)};
    /* db-1.example.fr, but not db-1.db.qa or pg-0.postgres.db */
    const bool has_country = n == 3 && ending.length == 2 &&
                             !ha_piece_is(ending, "db|pg|kv|ns") &&
                             strncmp(label[0], label[1], strcspn(label[0], "-")) != 0;

    address.is_pod = is_pod && n > 1 && address.service != label[0];
    /* SERVICE.NAMESPACE, POD.SERVICE or POD.SERVICE.NAMESPACE */
    if ((n == 2 || (n == 3 && is_pod && address.service == NULL)) && *last != '\0' &&
        !has_country &&
        !ha_piece_is(ending, HA_HOST_ENDINGS "|lan|home|corp|info|biz|xyz|edu|gov")) {
        address.name = label[is_pod];
        address.space = is_pod && n == 2 ? NULL : last;
        address.is_short = true;
    }
    address.is_bare = n == 1 && *label[0] != '\0' &&
                      strcmp(label[0], "localhost") != 0 &&
                      strchr(":/,)'\"", *text) != NULL &&
                      (is_database ? scheme != NULL : *text == ':');
    address.is_short = address.is_short || address.is_bare;
    return address;
}

/* Returns the Service of the input that the address names, or NULL. */
static const struct ha_yaml *find_service(const struct ha_yaml *objects,
                                          const struct ha_store_address *address)
{
    const char *name = address->service != NULL ? address->service : address->name;

    for (uint32_t i = 0;
         (address->is_short || address->service != NULL) && i < objects->n; i++) {
        const struct ha_yaml *object = objects->item[i];
        const char *space = ha_app_space(object);

        if (ha_app_is(object, "Service") &&
            strcmp(ha_yaml_text_at(object, "metadata.name"), name) == 0 &&
            (address->space == NULL || *space == '\0' ||
             strcmp(space, address->space) == 0)) {
            return object;
        }
    }
    return NULL;
}

/* The store's own file and the host's, if the input has them; else the running
 * store. */
static const char *command_for(struct ha_design *design, const char *name,
                               const char *space, const struct ha_yaml *service)
{
    const char *host = design->host.file;

    if (service == NULL || ha_is_made_by_operator(service) ||
        strcmp(service->place.file, design->file) == 0) {
        return TEXT("kubectl get nodes,all,pdb,pvc%s%s -o yaml | nines run -f - "
                    "--service %s",
                    space != NULL ? " -n " : "", space != NULL ? space : "", name);
    }
    return TEXT("nines run -f %s%s --service %s", ha_shell_word(service->place.file).s,
                host != NULL ? TEXT(" -f %s", ha_shell_word(host).s) : "", name);
}

/* Returns the scalar with the address of the external store, or NULL. */
static const struct ha_yaml *find_address(const struct ha_layers *layers,
                                          struct ha_design *design)
{
    const struct ha_store *store = design->vcluster.store;
    const struct ha_yaml *keys =
        ha_yaml_at(design->values, TEXT("controlPlane.backingStore.%s", store->key));

    for (uint32_t i = 0; i < layers->manifests->n; i++) {
        const struct ha_yaml *object = layers->manifests->item[i];

        if (ha_app_is(object, "Secret") &&
            strcmp(ha_app_name(object), ha_yaml_text_at(keys, "connector")) == 0) {
            return ha_yaml_at(object, "stringData.endpoint");
        }
    }
    return ha_yaml_get(keys, store->is_etcd ? "endpoint" : "dataSource");
}

/* Counts the pods that a Service selects, in whatever role. */
static int64_t count_pods(const struct ha_yaml *objects, const struct ha_yaml *service)
{
    const struct ha_yaml *selector = ha_yaml_at(service, "spec.selector");
    int64_t n_pods = 0;

    for (uint32_t i = 0;
         selector != NULL && selector->kind == HA_YAML_MAP && i < objects->n; i++) {
        const struct ha_yaml *object = objects->item[i];
        const struct ha_yaml *labels =
            ha_yaml_at(object, "spec.template.metadata.labels");
        bool is_selected =
            ha_app_is_workload(object) && ha_app_are_near(object, service);
        int64_t n = 1;

        for (uint32_t k = 0; is_selected && k < selector->n; k++) {
            const struct ha_entry *e = &selector->entry[k];

            is_selected = ha_app_is_role(e->key) ||
                          strcmp(ha_yaml_text(ha_yaml_get(labels, e->key), ""),
                                 ha_yaml_text(e->value, "")) == 0;
        }
        (void)ha_yaml_int(ha_yaml_at(object, "spec.replicas"), &n);
        n_pods += is_selected ? (int32_t)n : 0;
    }
    return n_pods;
}

/* Returns the outside system of this name, unless the user has described it. */
static struct ha_extra *find_assumed(struct ha_design *design, const char *name)
{
    for (uint32_t i = 0; i < design->n_extras; i++) {
        if (design->extra[i].is_assumed && strcmp(design->extra[i].name, name) == 0) {
            return &design->extra[i];
        }
    }
    return NULL;
}

static void add_doubt(struct ha_design *design, const char *words, const char *command)
{
    const struct ha_guess guess = {.workload = design->vcluster.cp,
                                   .taken = "host.outside=perfect",
                                   .taken_words = words,
                                   .other_words = "needs other pods",
                                   .command = command};

    ha_design_add_guess(design, guess);
}

static void doubt_store(const struct ha_layers *layers, struct ha_design *design,
                        struct ha_extra *assumed)
{
    const bool is_etcd = design->vcluster.store->is_etcd;
    const uint32_t n_endpoints = ha_yaml_count(layers->store_endpoints);
    const struct ha_yaml *written = n_endpoints > 0 ? layers->store_endpoints->item[0]
                                                    : find_address(layers, design);
    const struct ha_store_address address = ha_store_address_of(
        &design->arena, ha_yaml_text(written, ""), !is_etcd && n_endpoints == 0);
    struct ha_yaml *objects = layers->manifests;
    struct sim_err ignored; /* a resource that cannot be read shows no pods */

    if (n_endpoints > 0) {
        objects = ha_yaml_merge(&design->arena, NULL, objects);
        (void)ha_operators_expand(&design->arena, objects, &ignored);
    }
    const struct ha_yaml *service = find_service(objects, &address);
    const char *name = address.service != NULL ? address.service : address.name;
    const int64_t n_pods = count_pods(objects, service);
    const bool needs_one_pod = (n_endpoints == 1 && (address.is_pod || n_pods == 1)) ||
                               (n_endpoints > 0 && is_etcd && n_pods == 2);

    if ((layers->api != NULL && !needs_one_pod) ||
        strcmp(ha_yaml_text_at(service, "spec.type"), "ExternalName") == 0 ||
        (address.service == NULL && service == NULL &&
         !(address.is_short && written->place.line > 0))) {
        return;
    }
    add_doubt(design,
              TEXT("has its %s outside the cluster, although %s the Service %.63s",
                   is_etcd ? "etcd" : "database",
                   needs_one_pod ? "it depends on one pod of" : "its address is", name),
              command_for(design, name, address.space, service));
    /* The assumed machines must not decide a drill either way. */
    assumed->layout = (struct ha_layout){true, .words = "a store that was not drilled"};
}

void ha_store_address_doubt(const struct ha_layers *layers, struct ha_design *design)
{
    struct ha_extra *store = find_assumed(design, design->vcluster.store->title);
    const struct ha_yaml *ingress = ha_yaml_at(design->values, "controlPlane.ingress");
    const struct ha_yaml *proxy = NULL;

    if (ha_application_is_inside(layers)) {
        return; /* the manifests are not those of the host */
    }
    if (store != NULL) {
        doubt_store(layers, design, store);
    }
    if (ha_is_true_at(ingress, "enabled") &&
        find_assumed(design, "load balancer") != NULL) {
        proxy = ha_app_single_proxy(design, ingress);
    }
    if (proxy != NULL) {
        add_doubt(
            design,
            TEXT("has a redundant ingress controller, although %.63s has one pod",
                 ha_app_name(proxy)),
            command_for(design, ha_shell_word(ha_app_name(proxy)).s, NULL, proxy));
    }
}
