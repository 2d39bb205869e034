/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Reads files of kind: Product into struct ha_product. Their schema is
 * configs/schema/nines-product-v1.schema.json. operators.c reads the key `operator`.
 *
 * A file of the user replaces the built-in one of its name, and is tried before all
 * built-in ones.
 */
#include <stdlib.h>
#include <string.h>

#include "models/readers/apps/app_settings.h"
#include "models/readers/apps/products.h"
#include "models/text/assets.h"
#include "models/text/yaml_queries.h"
#include "sim/check.h"

#define FOLDER        "configs/products/"
#define MOST_TIME_S   86400.0
#define MOST_AMOUNT   1000
#define MOST_LIKE     8   /* files in a chain of `like` */
#define MOST_PRODUCTS 256 /* of the user */
#define WORDS(...)    ((const char *const[]){__VA_ARGS__, NULL})

bool ha_is_product_file(const struct ha_yaml *doc)
{
    return strcmp(ha_yaml_text_at(doc, "kind"), "Product") == 0 &&
           ha_has_own_version(doc);
}

/* ---- values ---- */

void ha_read_range(struct ha_reader *in, const struct ha_yaml *map, const char *key,
                   struct ha_delay_range *out)
{
    const struct ha_yaml *node = ha_yaml_get(map, key);
    const bool is_pair = ha_yaml_count(node) == 2;

    if (ha_yaml_is_null(node)) {
        return;
    }
    if (is_pair || node->kind == HA_YAML_SCALAR) {
        *out = (struct ha_delay_range){
            true, ha_read_duration(in, is_pair ? node->item[0] : node, "", 0),
            ha_read_duration(in, is_pair ? node->item[1] : node, "", 0)};
        if (out->min_s <= out->max_s && out->max_s > 0 && out->max_s <= MOST_TIME_S) {
            return;
        }
    }
    if (ha_read_fail(
            in, node,
            "%s must be a time above 0 and up to 1d, or the least and the most", key)) {
        sim_err_hint(in->err, "for example %s: [20s, 40s]", key);
    }
}

/* The list of texts at `key` as marks, each between `before` and `after`; or NULL. */
static const char *read_framed(struct ha_reader *in, const struct ha_yaml *map,
                               const char *key, const char *before, const char *after)
{
    const struct ha_yaml *list = ha_read_list(in, map, key);
    const char *marks = NULL;

    if (ha_yaml_count(list) > MOST_AMOUNT) {
        ha_read_fail(in, list, "%s can have at most %d items", key, MOST_AMOUNT);
    }
    for (uint32_t i = 0; i < ha_yaml_count(list) && in->code == 0; i++) {
        const char *mark =
            ha_settings_mark(in->arena, ha_read_text(in, list->item[i], "", ""));

        if (mark == NULL &&
            ha_read_fail(in, list->item[i],
                         "a mark needs a letter or digit, and can have no |, and at "
                         "most %d characters and %d stars",
                         HA_MOST_MARK, HA_MOST_STARS)) {
            sim_err_hint(in->err, "for example %s: [--join, cluster.enabled=true]",
                         key);
        }
        marks =
            sim_arena_printf(in->arena, "%s%s%s%s%s", i > 0 ? marks : "",
                             i > 0 ? "|" : "", before, mark != NULL ? mark : "", after);
    }
    return marks;
}

static const char *read_marks(struct ha_reader *in, const struct ha_yaml *map,
                              const char *key)
{
    return read_framed(in, map, key, "", "");
}

static struct ha_product_test *read_one_test(struct ha_reader *in,
                                             const struct ha_yaml *node)
{
    const struct ha_yaml *map = ha_read_map(in, node, "");
    struct ha_product_test *test = sim_arena_alloc(in->arena, sizeof(*test));
    const char *any = read_framed(in, map, "images", " image=", " ");
    const char *main = read_framed(in, map, "mainImages", " mainimage=", " ");

    ha_read_keys(in, map, "a test",
                 WORDS("images", "mainImages", "marks", "moreMarks", "unless"));
    *test = (struct ha_product_test){
        .images = any != NULL && main != NULL
                      ? sim_arena_printf(in->arena, "%s|%s", any, main)
                  : any != NULL ? any
                                : main,
        .marks = read_marks(in, map, "marks"),
        .more_marks = read_marks(in, map, "moreMarks"),
        .unless = read_marks(in, map, "unless")};
    if (test->images == NULL && test->marks == NULL && test->unless == NULL &&
        ha_read_fail(in, node, "this test asks for nothing")) {
        sim_err_hint(in->err, "for example {images: [zookeeper]}");
    }
    return test;
}

/* true, false, a test, or a list of tests. */
static const struct ha_product_test *
read_test(struct ha_reader *in, const struct ha_yaml *map, const char *key)
{
    static const struct ha_product_test always = {0};
    const struct ha_yaml *node = ha_yaml_get(map, key);
    const struct ha_product_test *first = NULL;
    bool is_true = false;

    if (ha_yaml_is_null(node) || ha_yaml_bool(node, &is_true)) {
        return is_true ? &always : NULL;
    }
    if (node->kind != HA_YAML_LIST) {
        return read_one_test(in, node);
    }
    for (uint32_t i = 0; i < node->n; i++) {
        struct ha_product_test *test = read_one_test(in, node->item[i]);

        test->next = first;
        first = test;
    }
    return first;
}

/* A number, the word of a rule, or a map with a setting. */
static struct ha_product_amount read_amount(struct ha_reader *in,
                                            const struct ha_yaml *map, const char *key,
                                            const char *const *rules)
{
    const char *const *all = WORDS("", "all", "majority", "standbys", "erasure");
    const struct ha_yaml *node = ha_yaml_get(map, key);
    struct ha_product_amount amount = {0};
    int64_t number = 0;

    if (node != NULL && node->kind == HA_YAML_MAP) {
        ha_read_keys(in, node, "an amount",
                     WORDS("setting", "default", "atMost", "plus", "if"));
        amount.names = read_marks(in, node, "setting");
        amount.limits = read_marks(in, node, "atMost");
        amount.plus = (uint32_t)ha_read_int(in, node, "plus", 0, 0, MOST_AMOUNT);
        amount.when = read_test(in, node, "if");
        node = ha_yaml_get(node, "default");
    }
    if (ha_yaml_is_null(node) || ha_yaml_int(node, &number)) {
        amount.usual = (uint32_t)ha_read_int(in, node, "", 0, 0, MOST_AMOUNT);
        return amount;
    }
    const char *rule = rules[ha_read_word(in, node, "", rules, 0)];

    while (strcmp(all[amount.rule], rule) != 0) {
        amount.rule++;
    }
    return amount;
}

/* ---- sections ---- */

static uint32_t read_traits(struct ha_reader *in, const struct ha_yaml *file)
{
    const char *const *words =
        WORDS("holdsState", "singleton", "optional", "readinessNeedsPeers", "seesExit",
              "noRejoin", "needsApi", "anyPodServes", "mayBeDeployment", "standsAlone",
              "ownQuorum", "apiServer", "ownStore", "syncer", "etcdStore", "sqlStore",
              "clusterDns", "opensAlone", "ownData", "disposableData", "mayStayClosed",
              "failsafe");
    const struct ha_yaml *list = ha_read_list(in, file, "traits");
    uint32_t flags = 0;

    for (uint32_t i = 0; i < ha_yaml_count(list); i++) {
        flags |= UINT32_C(1) << ha_read_word(in, list->item[i], "", words, 0);
    }
    return flags;
}

static void read_timeout(struct ha_reader *in, const struct ha_yaml *map,
                         struct ha_product_failover *f)
{
    const struct ha_yaml *list = ha_read_list(in, map, "timeoutSettings");

    f->timeout_s = ha_read_duration(in, map, "timeout", 0);
    if (ha_yaml_count(list) > 2) {
        ha_read_fail(in, list, "a time-out is the product of at most two settings");
    }
    for (uint32_t i = 0; i < ha_yaml_count(list) && in->code == 0; i++) {
        const struct ha_yaml *item = ha_read_map(in, list->item[i], "");

        ha_read_keys(in, item, "a setting", WORDS("setting", "default"));
        f->timeout[i].names = read_marks(in, item, "setting");
        f->timeout[i].usual = ha_read_number(in, item, "default", 0);
        if ((f->timeout[i].names == NULL || !(f->timeout[i].usual >= 1)) &&
            ha_read_fail(in, list->item[i],
                         "this needs a setting, and a default of 1 or more")) {
            sim_err_hint(in->err, "for example {setting: [tickTime=], default: 2000}");
        }
    }
}

static void read_failover(struct ha_reader *in, const struct ha_yaml *file,
                          struct ha_product_failover *f)
{
    const struct ha_yaml *map = ha_read_map(in, file, "failover");

    ha_read_keys(in, map, "failover",
                 WORDS("range", "mean", "meanOfFive", "crash", "resume", "timeout",
                       "timeoutSettings", "delaySetting", "guess"));
    ha_read_range(in, map, "range", &f->range);
    ha_read_range(in, map, "crash", &f->crash);
    ha_read_range(in, map, "resume", &f->resume);
    f->mean_s[0] = ha_read_duration(in, map, "mean", 0);
    f->mean_s[1] = ha_read_duration(in, map, "meanOfFive", f->mean_s[0]);
    f->is_guess = ha_read_bool(in, map, "guess", false);
    f->delay = read_marks(in, map, "delaySetting");
    read_timeout(in, map, f);
    for (size_t i = 0; i < 2; i++) {
        if (f->mean_s[i] > 0 &&
            (f->mean_s[i] < f->range.min_s || f->mean_s[i] > f->range.max_s) &&
            ha_read_fail(in, map, "the mean of the failover is outside its range")) {
            sim_err_hint(in->err, "for example {range: [4s, 15s], mean: 10s}");
        }
    }
}

static void read_copies(struct ha_reader *in, const struct ha_yaml *file,
                        struct ha_product_copies *c)
{
    const struct ha_yaml *map = ha_read_map(in, file, "copies");

    ha_read_keys(in, map, "copies",
                 WORDS("count", "needs", "membership", "keepsMembers", "masters",
                       "votes", "knowsZones", "zoneIsWorkload", "zoneSetting", "shard",
                       "guess"));
    c->count = read_amount(in, map, "count", WORDS("all"));
    c->needs = read_amount(in, map, "needs", WORDS("majority", "all", "erasure"));
    c->membership = (enum ha_membership)ha_read_word(
        in, map, "membership", WORDS("fixed", "leaves", "shrinks"), HA_MEMBERS_FIXED);
    if (c->membership == HA_MEMBERS_SHRINK && c->count.rule != HA_AMOUNT_ALL &&
        ha_read_fail(in, map, "a membership shrinks only if each pod has a copy")) {
        sim_err_hint(in->err, "write count: all");
    }
    c->keeps_members = read_test(in, map, "keepsMembers");
    c->has_masters = ha_read_bool(in, map, "masters", false);
    c->votes = read_test(in, map, "votes");
    c->knows_zones = read_test(in, map, "knowsZones");
    c->zone_is_workload = ha_read_bool(in, map, "zoneIsWorkload", false);
    c->zone_setting = ha_read_text(in, map, "zoneSetting", NULL);
    c->shard = read_marks(in, map, "shard");
    map = ha_read_map(in, map, "guess");
    ha_read_keys(in, map, "a guess", WORDS("if", "count", "needs"));
    c->is_guessed = read_test(in, map, "if");
    c->other_count = (uint32_t)ha_read_int(in, map, "count", 0, 1, MOST_AMOUNT);
    c->other_needs = (uint32_t)ha_read_int(in, map, "needs", 0, 1, MOST_AMOUNT);
    if (map != NULL &&
        (c->is_guessed == NULL || (c->other_count > 0) == (c->other_needs > 0)) &&
        ha_read_fail(in, map, "a guess has the key if, and either count or needs")) {
        sim_err_hint(in->err, "for example guess: {if: true, count: 3}");
    }
}

/* A key that the behaviour does not read would be accepted and do nothing. */
static void refuse_idle(struct ha_reader *in, const struct ha_product *p)
{
    static const struct {
        const char *key, *behaviours;
    } uses[] = {{"copies", "copies"},
                {"voters", "quorum leader copies"},
                {"joining", "quorum leader copies"},
                {"joining.later", "quorum copies"},
                {"members", "quorum copies"},
                {"restarts", "leader"},
                {"apiFailover", "leader"},
                {"releases", "leader copies"},
                {"needs", "replicas quorum leader"},
                {"failover", "quorum leader copies"},
                {"failover.crash", "quorum"},
                {"failover.resume", "quorum leader"},
                {"start", "replicas quorum leader copies"}};

    for (size_t i = 0; i < sizeof(uses) / sizeof(uses[0]); i++) {
        const struct ha_yaml *node = ha_yaml_at(p->file, uses[i].key);

        if (!ha_yaml_is_null(node) &&
            (p->behaviour == NULL ||
             strstr(uses[i].behaviours, p->behaviour) == NULL) &&
            ha_read_fail(in, node, "%s has no effect with this behaviour",
                         uses[i].key)) {
            sim_err_hint(in->err, "remove it, or set behaviour to one of: %s",
                         uses[i].behaviours);
        }
    }
}

/* ---- files ---- */

static const struct ha_yaml *find_file(const struct ha_yaml *files, const char *name,
                                       const struct ha_yaml *but)
{
    for (uint32_t i = 0; i < files->n; i++) {
        if (files->item[i] != but &&
            strcmp(ha_yaml_text_at(files->item[i], "name"), name) == 0) {
            return files->item[i];
        }
    }
    return NULL;
}

/* The file over those that it is like. How to recognise it is never inherited. */
static const struct ha_yaml *inherit(struct ha_reader *in, const struct ha_yaml *files,
                                     const struct ha_yaml *file)
{
    const struct ha_yaml *whole = file;

    for (uint32_t depth = 0; ha_read_text(in, file, "like", NULL) != NULL; depth++) {
        const struct ha_yaml *like = ha_yaml_get(file, "like");

        file = find_file(files, like->text, file);
        if (file == NULL || depth == MOST_LIKE) {
            if (ha_read_fail(in, like,
                             file == NULL ? "there is no product \"%.60s\""
                                          : "\"%.60s\" leads into a circle of products",
                             like->text)) {
                sim_err_hint(in->err, "docs/reference/products.md lists the products");
            }
            break;
        }
        struct ha_yaml *base = ha_yaml_share_map(in->arena, file);

        ha_tree_set_plain(in->arena, base, "recognise", "null");
        ha_tree_set_plain(in->arena, base, "operator", "null");
        whole = ha_yaml_merge(in->arena, base, whole);
    }
    return whole;
}

/* A patch rests on these claims, so they need a source. */
static void read_scaling(struct ha_reader *in, const struct ha_yaml *file,
                         struct ha_product_scaling *out)
{
    const struct ha_yaml *map = ha_read_map(in, file, "scaling");

    ha_read_keys(in, map, "scaling", WORDS("safe", "fixed", "because", "source"));
    out->safe = read_test(in, map, "safe");
    out->fixed = read_test(in, map, "fixed");
    if (map != NULL) {
        const char *source = ha_read_need(in, map, "source");

        out->why_fixed = sim_arena_printf(
            in->arena, "%s (%s)",
            ha_read_text(in, map, "because", "its product file says so"), source);
    }
}

static void read_joining(struct ha_reader *in, const struct ha_yaml *file,
                         struct ha_product_joining *out)
{
    const struct ha_yaml *map = ha_read_map(in, file, "joining");

    ha_read_keys(in, map, "joining", WORDS("missing", "later"));
    out->missing = read_test(in, map, "missing");
    out->later = read_test(in, map, "later");
}

/* A text, or a list of {if, way}. */
static const struct ha_product_remedy *read_remedies(struct ha_reader *in,
                                                     const struct ha_yaml *file)
{
    const struct ha_yaml *node = ha_yaml_get(file, "remedy");
    const struct ha_product_remedy *first = NULL;

    if (ha_yaml_is_null(node)) {
        return NULL;
    }
    for (uint32_t i = node->kind == HA_YAML_LIST ? node->n : 1; i-- > 0;) {
        struct ha_product_remedy *remedy = sim_arena_alloc(in->arena, sizeof(*remedy));

        if (node->kind == HA_YAML_LIST) {
            const struct ha_yaml *item = ha_read_map(in, node->item[i], "");

            ha_read_keys(in, item, "a remedy", WORDS("if", "way"));
            remedy->when = read_test(in, item, "if");
            remedy->way = ha_read_need(in, node->item[i], "way");
        } else {
            remedy->way = ha_read_text(in, file, "remedy", NULL);
        }
        remedy->next = first;
        first = remedy;
    }
    return first;
}

static const struct ha_product *read_product(struct ha_reader *in,
                                             const struct ha_yaml *files,
                                             const struct ha_yaml *own, bool is_given)
{
    static const char *const behaviours[] = {"replicas", "quorum", "leader", "copies",
                                             NULL};
    const struct ha_yaml *file = inherit(in, files, own);
    const int behaviour = ha_read_word(in, file, "behaviour", behaviours, -1);
    struct ha_product *p = sim_arena_alloc(in->arena, sizeof(*p));

    ha_read_keys(in, own, "a kind: Product",
                 WORDS("apiVersion", "kind", "metadata", "name", "title", "like",
                       "priority", "recognise", "onlyVotes", "refuse", "because",
                       "behaviour", "traits", "store", "cluster", "releases", "needs",
                       "voters", "failover", "copies", "start", "source", "note",
                       "operator", "restarts", "remedy", "members", "scaling",
                       "apiFailover", "joining"));
    (void)ha_read_word(in, own, "apiVersion", WORDS("nines/v1"), 0);
    *p = (struct ha_product){.file = file, .is_given = is_given};
    p->key = ha_read_need(in, own, "name");
    p->title = ha_read_text(in, file, "title", p->key);
    p->priority = (int)ha_read_int(in, file, "priority", 0, -MOST_AMOUNT, MOST_AMOUNT);
    p->recognised = read_test(in, file, "recognise");
    p->only_votes = read_test(in, file, "onlyVotes");
    p->obstacle = read_test(in, file, "refuse");
    p->why_not = ha_read_text(in, file, "because", "its product file says so");
    p->behaviour = behaviour >= 0 ? behaviours[behaviour] : NULL;
    p->flags = read_traits(in, file);
    p->store = ha_read_text(in, file, "store", NULL);
    p->cluster = read_marks(in, file, "cluster");
    p->members = read_marks(in, file, "members");
    p->releases = read_test(in, file, "releases");
    p->api_failover = read_test(in, file, "apiFailover");
    p->restarts = read_test(in, file, "restarts");
    p->needs = read_amount(in, file, "needs", WORDS("all", "majority"));
    p->voters = read_amount(in, file, "voters", WORDS("all", "majority", "standbys"));
    p->remedy = read_remedies(in, file);
    p->source = ha_read_text(in, file, "source", "its product file");
    p->note = ha_read_text(in, file, "note", NULL);
    ha_read_range(in, file, "start", &p->start);
    read_failover(in, file, &p->failover);
    read_copies(in, file, &p->copies);
    read_scaling(in, file, &p->scaling);
    read_joining(in, file, &p->joining);
    refuse_idle(in, p);
    if ((p->copies.membership == HA_MEMBERS_SHRINK || p->copies.has_masters) &&
        !p->failover.range.is_set &&
        ha_read_fail(in, ha_yaml_get(file, "copies"),
                     "these copies need the time in which a loss is noticed")) {
        sim_err_hint(in->err, "for example failover: {range: [5s, 6s]}");
    }
    return p;
}

static int by_priority(const void *a, const void *b)
{
    const struct ha_product *first = *(const struct ha_product *const *)a;
    const struct ha_product *second = *(const struct ha_product *const *)b;

    return first->priority != second->priority ? second->priority - first->priority
                                               : strcmp(first->key, second->key);
}

/* Reads the first n files, with room for all of them. */
static struct ha_products read_files(struct ha_reader *in, const struct ha_yaml *files,
                                     uint32_t n, bool is_given)
{
    struct ha_products all = {
        0, sim_arena_calloc(in->arena, files->n + 1, sizeof(struct ha_product *))};

    for (uint32_t i = 0; i < n && in->code == 0; i++) {
        const struct ha_product *p = read_product(in, files, files->item[i], is_given);

        if (in->code == 0 && find_file(files, p->key, NULL) == files->item[i]) {
            all.item[all.n++] = p;
        }
    }
    qsort((void *)all.item, all.n, sizeof(struct ha_product *), by_priority);
    return all;
}

static const struct ha_products *built_in(const struct ha_yaml **files_out)
{
    static struct sim_arena arena; /* of no guard: it lives as long as the process */
    static struct ha_products all;
    static struct ha_yaml *files;

    if (files == NULL) {
        struct ha_reader in = {&arena, NULL, 0};

        files = ha_yaml_new_list(&arena);
        for (const struct ha_asset *a = ha_asset_list(); a->name != NULL; a++) {
            struct ha_docs docs;

            if (strncmp(a->name, FOLDER, strlen(FOLDER)) == 0) {
                SIM_CHECK(ha_docs_parse(&arena, a->name, a->data, a->length, &docs,
                                        NULL) == 0);
                ha_yaml_append(&arena, files, docs.doc[0]);
            }
        }
        all = read_files(&in, files, files->n, false);
        SIM_CHECK(in.code == 0); /* to see the fault, give the file with -f */
    }
    *files_out = files;
    return &all;
}

struct ha_products ha_products_read(struct ha_reader *in, const struct ha_yaml *objects)
{
    const struct ha_yaml *own_files = NULL;
    const struct ha_products *own = built_in(&own_files);
    struct ha_yaml *files = ha_yaml_new_list(in->arena);

    for (uint32_t i = objects->n; i-- > 0;) { /* the last one of a name counts */
        if (ha_is_product_file(objects->item[i])) {
            ha_yaml_append(in->arena, files, objects->item[i]);
        }
    }
    const uint32_t n_given = files->n;

    if (n_given > MOST_PRODUCTS) {
        ha_read_fail(in, files->item[0], "more than %d products", MOST_PRODUCTS);
    }
    for (uint32_t i = 0; i < own_files->n; i++) {
        ha_yaml_append(in->arena, files, own_files->item[i]);
    }
    struct ha_products all = read_files(in, files, n_given, true);

    for (uint32_t i = 0; i < own->n; i++) {
        const struct ha_yaml given = {.n = n_given, .item = files->item};

        if (find_file(&given, own->item[i]->key, NULL) == NULL) {
            all.item[all.n++] = own->item[i];
        }
    }
    return all;
}
