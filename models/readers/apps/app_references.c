/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the workloads refer to, and whether the input has it. */
#include <ctype.h>
#include <string.h>

#include "models/readers/apps/app_accounts.h"
#include "models/readers/apps/app_idle.h"

#define MOST_GAPS 64 /* addresses of one workload; a large file has many odd words */

/* Pieces of the names of variables, keys and holders, in lower case. */
#define ADDRESS_MARKS "url|uri|host|dsn|addr|endpoint|connection|server|broker"
#define LOGIN_MARKS                                                                    \
    "pass|pwd|token|key|secret|cert|user|salt|licen|auth|cookie|login|email|name$|id$" \
    "|"                                                                                \
    "port$|level|format"
#define TRUST_MARKS                                                                    \
    "tls|ssl|cert|-ca$|ca-|ca.crt|token|keytab|ssh|-keys|webhook|admission"
#define HOST_ENDS                                                                      \
    "host$|hosts$|hostname$|addr$|address$|server$|servers$|service$|url$|uri$|"       \
    "endpoint$|upstream$|brokers$|-h$"
#define SCHEMES                                                                        \
    "http|https|ws|grpc|tcp|postgres|postgresql|mysql|mariadb|redis|rediss|amqp|"      \
    "amqps|mongodb|nats|ldap"
#define NO_HOSTS "localhost|true|false|none|null|kubernetes|http|https|tcp"

#define ROUTE_KINDS                                                                    \
    "Ingress|HTTPRoute|GRPCRoute|TLSRoute|TCPRoute|UDPRoute|Route|IngressRoute|"       \
    "IngressRouteTCP|HTTPProxy|VirtualService"

static bool is_among(const char *word, const char *words)
{
    return ha_piece_is((struct ha_piece){word, strlen(word)}, words);
}

static const char *name_of(const struct ha_yaml *object)
{
    return ha_yaml_text_at(object, "metadata.name");
}

static const char *lowered(struct sim_arena *arena, const char *text)
{
    char *copy = sim_arena_strdup(arena, text);

    for (char *c = copy; *c != '\0'; c++) {
        *c = *c == '_' ? '-' : (char)tolower((unsigned char)*c);
    }
    return copy;
}

bool ha_app_has_words(const char *text, const char *name)
{
    for (const char *at = strstr(text, name); at != NULL && *name != '\0';
         at = strstr(at + 1, name)) {
        if ((at == text || strchr("- ", at[-1]) != NULL) &&
            strchr("- ", at[strlen(name)]) != NULL) {
            return true;
        }
    }
    return false;
}

static void add_gap(struct ha_app *app, struct ha_app_part *part, struct ha_app_gap gap)
{
    struct ha_app_gap **at = &part->gap;
    uint32_t n = 0;

    for (; *at != NULL; at = &(*at)->next, n++) {
        if ((*at)->kind == gap.kind && strcmp((*at)->name, gap.name) == 0 &&
            (*at)->is_explicit >= gap.is_explicit &&
            ((*at)->inner != NULL || gap.inner == NULL)) {
            return;
        }
    }
    if (gap.kind != HA_GAP_ADDRESS || gap.is_explicit || n < MOST_GAPS) {
        *at = sim_arena_alloc(app->in.arena, sizeof(**at));
        **at = gap;
    }
}

/* ---- addresses ---- */

/* The recursion is bounded, because the reader allows at most 200 levels. */
static void index_backends(struct ha_app *app, uint32_t at, const char *space,
                           const struct ha_yaml *node)
{
    for (uint32_t i = 0; i < ha_yaml_count(node); i++) {
        index_backends(app, at, space, node->item[i]);
    }
    for (uint32_t i = 0; node != NULL && node->kind == HA_YAML_MAP && i < node->n;
         i++) {
        const char *name = ha_yaml_text(node->entry[i].value, "");

        if (is_among(node->entry[i].key, "name|serviceName|host")) {
            ha_index_add(&app->names, at, space, "routed %.*s", (int)strcspn(name, "."),
                         name);
        }
        index_backends(app, at, space, node->entry[i].value);
    }
}

/* The pods of an arbiter are simulated as those of another workload. */
void ha_app_index_empty_services(struct ha_app *app)
{
    const struct ha_yaml *objects = app->objects.list;

    for (uint32_t i = 0; i < objects->n; i++) {
        const struct ha_yaml *object = objects->item[i];
        const struct ha_yaml *selector = ha_yaml_at(object, "spec.selector");
        const char *space = ha_app_space(object);

        if (is_among(ha_yaml_text_at(object, "kind"), ROUTE_KINDS)) {
            index_backends(app, i, space, ha_yaml_get(object, "spec"));
        }
        if (ha_app_is(object, "Service") && selector != NULL &&
            selector->kind == HA_YAML_MAP && selector->n > 0 &&
            strcmp(ha_yaml_text_at(object, "spec.type"), "ExternalName") != 0 &&
            ha_index_find(&app->names, space, "address %s", name_of(object)).n == 0 &&
            !ha_has_any(name_of(object), "-arbiter|-hidden")) {
            ha_index_add(&app->names, i, space, "empty %s", name_of(object));
            ha_index_add(&app->names, i, space, "empty");
        }
    }
}

bool ha_app_is_exposed(const struct ha_app *app, const struct ha_yaml *service)
{
    return strcmp(ha_yaml_text_at(service, "spec.type"), "LoadBalancer") == 0 ||
           ha_index_find(&app->names, ha_app_space(service), "routed %s",
                         name_of(service))
                   .n > 0;
}

/* Is the host followed by ".NAMESPACE.svc"? */
static bool has_domain(struct ha_piece host)
{
    const char *end = host.text + host.length;

    return *end == '.' &&
           strncmp(end + 1 + strcspn(end + 1, ". \n"), ".svc", strlen(".svc")) == 0;
}

static bool has_port(const char *end)
{
    return *end == ':' && isdigit((unsigned char)end[1]);
}

/* Is the host part of a URL, or followed by a port or by the domain? */
static bool is_full(const struct ha_app_text *text, struct ha_piece host)
{
    return (host.text > text->text && strchr("/@", host.text[-1]) != NULL) ||
           has_port(host.text + host.length) || has_domain(host);
}

/* Is the host in the URL of a server? That of s3://bucket is none. */
static bool has_scheme(const struct ha_app_text *text, struct ha_piece host)
{
    const char *from = host.text;

    while (from > text->text && strchr(" \t\n,;", from[-1]) == NULL) {
        from--;
    }
    const char *end = strstr(from, "://");

    for (from = end;
         end != NULL && from > text->text && isalnum((unsigned char)from[-1]);) {
        from--;
    }
    return end != NULL && end < host.text &&
           ha_piece_is((struct ha_piece){from, (size_t)(end - from)}, SCHEMES);
}

/* Can only a Service have this address? "db.lan" may be a machine. In a file, a name
 * without a port may be one that the file defines, as an upstream of nginx is. */
static bool is_inner(const struct ha_app *app, const struct ha_app_part *part,
                     const struct ha_app_text *text, const struct ha_app_gap *gap,
                     struct ha_piece host)
{
    const char *end = host.text + host.length;
    const char *own = ha_yaml_text_at(part->object, "spec.serviceName");

    if (strpbrk(gap->name, "${") != NULL || strcmp(gap->name, own) == 0 ||
        strcmp(gap->name, name_of(part->object)) == 0) {
        return false;
    }
    if (has_domain(host)) {
        return true;
    }
    if (*end == '.') {
        struct ha_hits hits = ha_index_find(&app->objects.index, gap->space, "Service");

        if (hits.in_space == NULL) {
            return false;
        }
        end += 1 + strcspn(end + 1, ":/ \n");
    }
    if (ha_yaml_at(part->object, "spec.template.spec.hostAliases") != NULL) {
        return false;
    }
    const size_t n_digits = has_port(end) ? strspn(end + 1, "0123456789") : 0;

    if (n_digits > 0) { /* or the tag or digest of an image */
        return n_digits <= strlen("65535") &&
               !isalnum((unsigned char)end[1 + n_digits]) &&
               (n_digits > 2 || strncmp(end, ":80", strlen(":80")) == 0);
    }
    return text->form != HA_TEXT_FILE &&
           (has_scheme(text, host) ||
            (host.text == text->text && *end == '\0' &&
             ha_has_any(lowered(app->in.arena, text->name), "host$|addr$|address$")));
}

void ha_app_note_address(struct ha_app *app, struct ha_app_part *part,
                         const struct ha_app_text *text, const char *space,
                         struct ha_piece host)
{
    struct sim_arena *arena = app->in.arena;

    if (host.length == 0 || host.length >= HA_MOST_HOST_KEY ||
        !islower((unsigned char)host.text[0]) || ha_piece_is(host, NO_HOSTS)) {
        return;
    }
    struct ha_app_gap gap = {.kind = HA_GAP_ADDRESS,
                             .space = sim_arena_strdup(arena, space),
                             .name = sim_arena_strndup(arena, host.text, host.length),
                             .is_explicit =
                                 is_full(text, host) ||
                                 (text->form != HA_TEXT_FILE &&
                                  ha_has_any(lowered(arena, text->name), HOST_ENDS))};

    if (ha_has_any(gap.name, HA_OPTIONAL_NAMES)) {
        return;
    }
    if (ha_index_find(&app->names, space, "empty %s", gap.name).n > 0) {
        gap.kind = HA_GAP_PODS;
    } else if (ha_index_find(&app->objects.index, space, "Service/%s", gap.name).n >
               0) {
        return; /* it leads out of the cluster */
    } else if (is_inner(app, part, text, &gap, host)) {
        gap.inner = ha_app_text_words(arena, text);
    }
    gap.words = sim_arena_printf(arena, "its %s names a Service that the input lacks",
                                 ha_app_text_words(arena, text));
    add_gap(app, part, gap);
}

/* ---- Secrets and ConfigMaps ---- */

struct use {
    const char *kind, *name;
    const char *setting; /* the variable and its key; NULL for all keys */
    bool is_optional, is_volume;
};

struct uses {
    struct ha_app *app;
    uint32_t n, room;
    struct use *item;
};

static void add_use(struct uses *all, const char *kind, const struct ha_yaml *ref,
                    const struct ha_yaml *variable, bool is_volume)
{
    struct sim_arena *arena = all->app->in.arena;
    const char *name =
        ha_yaml_text(ha_yaml_get(ref, "secretName"), ha_yaml_text_at(ref, "name"));

    if (name[0] == '\0') {
        return;
    }
    if (all->n == all->room) {
        all->room = 2 * all->room + 4;

        struct use *more = sim_arena_calloc(arena, all->room, sizeof(*more));

        for (uint32_t i = 0; i < all->n; i++) {
            more[i] = all->item[i];
        }
        all->item = more;
    }
    all->item[all->n++] = (struct use){
        kind, name,
        variable != NULL ? sim_arena_printf(arena, "%s %s", ha_yaml_text_at(ref, "key"),
                                            ha_yaml_text_at(variable, "name"))
                         : NULL,
        strcmp(ha_yaml_text_at(ref, "optional"), "true") == 0, is_volume};
}

/* The recursion is bounded, because the reader allows at most 200 levels. */
static void find_uses(struct uses *all, const struct ha_yaml *node)
{
    for (uint32_t i = 0; i < ha_yaml_count(node); i++) {
        find_uses(all, node->item[i]);
    }
    for (uint32_t i = 0; node != NULL && node->kind == HA_YAML_MAP && i < node->n;
         i++) {
        const struct ha_entry *e = &node->entry[i];

        if (strcmp(e->key, "valueFrom") == 0) {
            add_use(all, "Secret", ha_yaml_get(e->value, "secretKeyRef"), node, false);
            add_use(all, "ConfigMap", ha_yaml_get(e->value, "configMapKeyRef"), node,
                    false);
        } else if (is_among(e->key, "secret|secretRef|configMap|configMapRef")) {
            add_use(all, e->key[0] == 's' ? "Secret" : "ConfigMap", e->value, NULL,
                    strstr(e->key, "Ref") == NULL);
        } else if (is_among(e->key, "containers|initContainers|volumes|env|envFrom|"
                                    "projected|sources")) {
            find_uses(all, e->value);
        }
    }
}

static struct uses uses_of(struct ha_app *app, const struct ha_app_part *part)
{
    struct uses all = {.app = app};

    find_uses(&all, ha_yaml_at(part->object, "spec.template.spec"));
    return all;
}

/* SOPS leaves the keys, and writes each value as ENC[...]. */
static bool is_encrypted(const struct ha_yaml *holder)
{
    const struct ha_yaml *data = ha_yaml_get(holder, "stringData");

    data = data != NULL ? data : ha_yaml_get(holder, "data");
    return data != NULL && data->kind == HA_YAML_MAP && data->n > 0 &&
           strncmp(ha_yaml_text(data->entry[0].value, ""), "ENC[", strlen("ENC[")) == 0;
}

/* Charts mount optional files for extras, which most installations lack. */
void ha_app_note_holders(struct ha_app *app, struct ha_app_part *part)
{
    struct sim_arena *arena = app->in.arena;
    const struct uses all = uses_of(app, part);

    for (uint32_t at = 0; at < all.n; at++) {
        const struct use *u = &all.item[at];
        const struct ha_yaml *holder =
            ha_app_find(&app->objects, part->object, u->kind, u->name);

        if (holder != NULL ? !is_encrypted(holder) : u->is_optional && u->is_volume) {
            continue;
        }
        const char *setting = u->setting != NULL ? lowered(arena, u->setting) : "";
        const bool is_explicit = ha_has_any(setting, ADDRESS_MARKS);

        if (is_explicit || (u->setting != NULL ? !ha_has_any(setting, LOGIN_MARKS)
                                               : !ha_has_any(u->name, TRUST_MARKS))) {
            add_gap(app, part,
                    (struct ha_app_gap){
                        .kind = HA_GAP_HOLDER,
                        .space = ha_app_space(part->object),
                        .name = sim_arena_printf(arena, "%s %s", u->name, setting),
                        .words = sim_arena_printf(
                            arena, "its %s %.60s is %s", u->kind, u->name,
                            holder != NULL ? "encrypted" : "not in the input"),
                        .is_explicit = is_explicit});
        }
    }
}

const char **ha_app_holders_of(struct ha_app *app, const struct ha_app_part *part)
{
    const struct uses all = uses_of(app, part);
    const char **names = sim_arena_calloc(app->in.arena, all.n + 1, sizeof(*names));
    uint32_t n = 0;

    for (uint32_t at = 0; at < all.n; at++) {
        const struct use *u = &all.item[at];

        if (!ha_has_any(u->name, TRUST_MARKS) &&
            (u == all.item || strcmp(u->name, u[-1].name) != 0)) {
            names[n++] = u->name;
        }
    }
    return names;
}

/* ---- the list ---- */

/* `what` and `name` make the title. `idle` is the workload, if it is scaled to 0. */
static void refer(struct ha_app *app, struct ha_app_references *list,
                  const struct ha_app_service *from, const char *what, const char *name,
                  enum ha_reference_state state, const struct ha_yaml *idle)
{
    struct sim_arena *arena = app->in.arena;
    const char *title = sim_arena_printf(arena, "%s%.60s", what, name);
    const char *key = sim_arena_printf(arena, "%s needs %s", from->name, title);

    if (ha_intern_text(&list->keys, key) < list->n) {
        return;
    }
    if ((list->n & (list->n - 1)) == 0) {
        struct ha_reference *more =
            sim_arena_calloc(arena, 2 * (size_t)list->n + 1, sizeof(*more));

        for (uint32_t i = 0; i < list->n; i++) {
            more[i] = list->item[i];
        }
        list->item = more;
    }
    if (idle != NULL) {
        state = HA_WITHOUT_PODS;
        title = strcmp(name, name_of(idle)) == 0
                    ? sim_arena_printf(arena, "%s, which " HA_IDLE_WORDS, title)
                    : sim_arena_printf(arena, "%s: %.60s " HA_IDLE_WORDS, title,
                                       name_of(idle));
    }
    list->item[list->n++] =
        (struct ha_reference){key, state != HA_ABSENT ? title : NULL, state};
}

/* An operator makes the Secret from another object of its name. */
static bool has_holder(const struct ha_app *app, const struct ha_app_part *part,
                       const struct use *u)
{
    const char *const kind[] = {u->kind,      "ExternalSecret",    "SealedSecret",
                                "SopsSecret", "VaultStaticSecret", "Certificate"};
    bool has = false;

    for (size_t i = 0; i < sizeof(kind) / sizeof(*kind); i++) {
        has = has || ha_app_find(&app->objects, part->object, kind[i], u->name) != NULL;
    }
    return has;
}

static void list_of_part(struct ha_app *app, const struct ha_app_service *s,
                         const struct ha_app_part *part, struct ha_app_references *list)
{
    const struct uses all = uses_of(app, part);

    for (uint32_t at = 0; at < all.n; at++) {
        const struct use *u = &all.item[at];

        if (!u->is_optional) {
            refer(app, list, s, u->kind[0] == 'S' ? "the Secret " : "the ConfigMap ",
                  u->name, has_holder(app, part, u) ? HA_FOUND : HA_ABSENT, NULL);
        }
    }
    for (const struct ha_app_gap *g = part->gap; g != NULL && !s->is_corrected;
         g = g->next) {
        if (g->kind != HA_GAP_HOLDER) {
            refer(app, list, s, "the pods of ", g->name,
                  g->kind == HA_GAP_PODS ? HA_WITHOUT_PODS : HA_ABSENT,
                  g->kind == HA_GAP_PODS
                      ? ha_app_idle_named(&app->objects, g->space, g->name)
                      : NULL);
        }
    }
}

void ha_app_list_references(struct ha_app *app, const struct ha_app_service *s,
                            struct ha_app_references *list)
{
    for (uint32_t i = 0; i < s->n_needs; i++) {
        const struct ha_yaml *object = s->need[i]->object;

        refer(app, list, s, "the pods of ", name_of(object), HA_FOUND, NULL);
        refer(app, list, s, "the Service ", name_of(object),
              ha_app_is(object, "Service") ? HA_FOUND : HA_ABSENT, NULL);
    }
    for (uint32_t i = 0; i < s->n_parts; i++) {
        list_of_part(app, s, s->part[i], list);
    }
    if (ha_app_uses_names(s)) {
        refer(app, list, s, "the cluster's DNS", "",
              app->dns != NULL ? HA_FOUND : HA_ABSENT,
              ha_app_idle_behind(&app->objects, ha_app_empty_dns(app)));
    }
    if (s == app->judged && ha_app_may_have_way_in(app, s)) {
        refer(app, list, s, "its ingress controller or gateway", "",
              s->way_in != NULL ? HA_FOUND : HA_ABSENT,
              ha_app_idle_behind(&app->objects, ha_app_empty_way_in(app, s)));
    }
}
