/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Reads how regions fail over and what happens to their data. All defaults but that of
 * `detect` are guesses, and the note names those that are used.
 */
#include <string.h>

#include "models/blocks/blocks.h"
#include "models/regions/regions.h"
#include "models/text/units.h"

#define DETECT_MIN_S    60.0 /* Route 53: 3 checks, 30 s apart, and a TTL of 60 s */
#define DETECT_MAX_S    150.0
#define PEOPLE_MEDIAN_S 2400.0
#define PEOPLE_SIGMA    1.0
#define PROMOTE_S       120.0
#define PILOT_MIN_S     600.0
#define PILOT_MAX_S     2400.0
#define COLD_S          14400.0
#define LAG_S           1.0
#define AUTOMATIC_FAILS 0.1
#define PEOPLE_FAIL     0.2
#define RESTORE_FAILS   0.3

#define TEXT(...) sim_arena_printf(s->in.arena, __VA_ARGS__)

struct settler {
    struct ha_reader in;
    struct ha_regions *all;
    const char *guesses; /* "decide 40 min, failProb 0.2" */
    const char *idle;    /* keys that are given and change nothing */
};

#define LEFT_OUT "capacity after a failover, partitions between regions, split brain"

static const struct sim_dist NO_TIME = {.kind = SIM_DIST_DETERMINISTIC};

static void append(struct settler *s, const char **list, const char *item)
{
    *list = *list != NULL ? TEXT("%s, %s", *list, item) : item;
}

static bool is_given(const struct settler *s, const char *path)
{
    return !ha_yaml_is_null(ha_yaml_at(s->all->tree, path));
}

static bool is_word(const struct settler *s, const char *path, const char *word)
{
    return strcmp(ha_yaml_text_at(s->all->tree, path), word) == 0;
}

/* Names a key that does not act, or the default of one that does. */
static void account(struct settler *s, const char *path, bool acts, const char *usual)
{
    if (is_given(s, path) && !acts) {
        append(s, &s->idle, path);
    } else if (!is_given(s, path) && acts && usual != NULL) {
        append(s, &s->guesses, TEXT("%s %s", path, usual));
    }
}

static double read_seconds(struct ha_reader *in, const struct ha_yaml *value,
                           const char *key)
{
    const char *text = ha_yaml_text(value, "");
    double time_s = 0;

    if (strcmp(text, "0") != 0 &&
        (ha_units_read_duration(text, &time_s) != NULL || !(time_s <= SIM_YEAR_S)) &&
        ha_read_fail(in, value, "%s: a time of at most a year is needed", key)) {
        sim_err_hint(in->err, "write 5m, [60s, 150s] or {dist: exponential, mean: 5m}");
    }
    return in->code == 0 ? time_s : 0;
}

/* A fixed time, a range, or a distribution. */
static struct sim_dist read_time(struct ha_reader *in, const struct ha_yaml *map,
                                 const char *key, struct sim_dist usual)
{
    const struct ha_yaml *value = ha_yaml_get(map, key);

    if (ha_yaml_is_null(value) || in->code != 0) {
        return usual;
    }
    if (value->kind == HA_YAML_MAP) {
        return ha_blocks_read_dist(in, map, key);
    }
    const bool is_range = ha_yaml_count(value) == 2;
    const double min_s = read_seconds(in, is_range ? value->item[0] : value, key);
    const double max_s = is_range ? read_seconds(in, value->item[1], key) : min_s;

    if (min_s > max_s) {
        ha_read_fail(in, value, "%s: the shorter time comes first", key);
    }
    if (in->code != 0 || max_s <= 0) {
        return NO_TIME;
    }
    return min_s < max_s ? sim_dist_uniform(min_s, max_s)
                         : sim_dist_deterministic(max_s);
}

/* A standby whose store cannot be replicated must restore it before it serves. */
static void read_roles(struct settler *s)
{
    static const char *const words[] = {"active", "standby", "pilot light", "cold"};
    struct ha_regions *all = s->all;
    const struct ha_design *design = all->region[0].design;

    for (uint32_t r = 0; r < all->n; r++) {
        struct ha_region *region = &all->region[r];
        const struct ha_yaml *start = ha_yaml_get(region->item, "start");
        const bool is_cold = region->role == HA_ROLE_COLD;

        append(s, &all->about, TEXT("%s %s", region->name, words[region->role]));
        all->actives |= (uint8_t)((region->role == HA_ROLE_ACTIVE ? 1U : 0U) << r);
        region->start = NO_TIME;
        if (region->role == HA_ROLE_STANDBY && design != NULL &&
            ha_design_lone_store(design) != NULL) {
            (void)ha_catalog_duration(&design->catalog, HA_PARAM_RESTORE_EVENT_DURATION,
                                      &region->start);
        } else if (region->role >= HA_ROLE_PILOT) {
            region->start =
                read_time(&s->in, region->item, "start",
                          is_cold ? sim_dist_deterministic(COLD_S)
                                  : sim_dist_uniform(PILOT_MIN_S, PILOT_MAX_S));
        }
        if (region->role >= HA_ROLE_PILOT && ha_yaml_is_null(start)) {
            append(s, &s->guesses, is_cold ? "start 4h" : "start 10-40m");
        } else if (region->role < HA_ROLE_PILOT && !ha_yaml_is_null(start)) {
            append(s, &s->idle, TEXT("start of %s", region->name));
        }
    }
}

/* The pattern `active` gives data one writer: few stores accept writes everywhere. */
static void read_writer(struct settler *s)
{
    struct ha_regions *all = s->all;
    const char *name = ha_read_text(&s->in, all->tree, "data.writer", NULL);
    uint32_t writer = 0;

    while (name != NULL && writer < all->n &&
           strcmp(all->region[writer].name, name) != 0) {
        writer++;
    }
    if (writer == all->n || all->region[writer].role != HA_ROLE_ACTIVE) {
        if (ha_read_fail(&s->in, ha_yaml_at(all->tree, "data.writer"),
                         "writer: there is no active region \"%.60s\"", name)) {
            sim_err_hint(s->in.err, "write writer: %.60s", all->region[0].name);
        }
        return;
    }
    all->has_writer =
        all->actives != 1 && (name != NULL || (all->has_data && all->pattern != NULL));
    all->home = (uint8_t)(all->has_writer ? 1U << writer : all->actives);
    all->spare = all->n;
    for (uint32_t r = 0; r < all->n; r++) {
        if ((all->home >> r & 1) == 0 &&
            (all->spare == all->n ||
             all->region[r].role < all->region[all->spare].role)) {
            all->spare = r;
        }
    }
}

static bool has_role(const struct ha_regions *all, enum ha_region_role least,
                     enum ha_region_role most)
{
    for (uint32_t r = 1; r < all->n; r++) {
        if (all->region[r].role >= least && all->region[r].role <= most) {
            return true;
        }
    }
    return false;
}

static void read_transfer(struct settler *s)
{
    const char *text = ha_read_text(&s->in, s->all->tree, "data.transfer", "0/month");
    const size_t n = strcspn(text, "/");
    int64_t bytes = 0;

    if (strcmp(text + n, "/month") != 0 ||
        ha_units_read_bytes(sim_arena_strndup(s->in.arena, text, n), &bytes) != NULL) {
        ha_read_fail(&s->in, ha_yaml_at(s->all->tree, "data.transfer"),
                     "transfer: an amount a month is needed, such as 100Gi/month");
    }
    s->all->transfer_bytes_month = (double)bytes;
}

static void read_data(struct settler *s)
{
    static const char *const keys[] = {"lag", "backup", "transfer", "writer", NULL};
    struct ha_regions *all = s->all;
    const struct ha_design *design = all->region[0].design;
    const struct ha_yaml *data = ha_read_map(&s->in, all->tree, "data");

    ha_read_keys(&s->in, data, "data", keys);
    all->has_data = data != NULL || (design != NULL && ha_design_has_data(design));
    all->lag = read_time(&s->in, data, "lag", sim_dist_deterministic(LAG_S));
    if (is_given(s, "data.backup")) {
        all->backup_s = read_seconds(&s->in, ha_yaml_get(data, "backup"), "backup");
        if (all->backup_s <= 0) {
            ha_read_fail(&s->in, data, "backup: a time above 0 is needed, such as 1d");
        }
    }
    read_transfer(s);
    read_writer(s);

    const bool is_lone = design != NULL && ha_design_lone_store(design) != NULL;

    account(s, "data.lag",
            all->has_data && !is_lone && has_role(all, HA_ROLE_ACTIVE, HA_ROLE_PILOT),
            "1s");
    account(s, "data.backup",
            (is_lone && all->n > 1) ||
                (all->spare < all->n && all->region[all->spare].role == HA_ROLE_COLD),
            NULL);
}

static void read_odds(struct settler *s, double usual)
{
    const char *text = ha_read_text(&s->in, s->all->tree, "failover.failProb", NULL);

    s->all->fail_p = usual;
    if (text != NULL && ha_units_read_probability(text, &s->all->fail_p) != NULL) {
        ha_read_fail(&s->in, ha_yaml_at(s->all->tree, "failover.failProb"),
                     "failProb: a probability is needed, such as 0.2 or 20%%");
    }
    account(s, "failover.failProb", s->all->spare < s->all->n, TEXT("%g", usual));
}

static void read_failover(struct settler *s)
{
    static const char *const keys[] = {"detect",   "decide", "promote",
                                       "failProb", "back",   NULL};
    struct ha_reader *in = &s->in;
    struct ha_regions *all = s->all;
    const struct ha_yaml *map = ha_read_map(in, all->tree, "failover");
    const struct sim_dist people =
        sim_dist_lognormal_median(PEOPLE_MEDIAN_S, PEOPLE_SIGMA);
    const bool moves = all->spare < all->n;
    const enum ha_region_role to = all->region[moves ? all->spare : 0].role;
    const bool promotes = all->has_data && to != HA_ROLE_COLD;

    ha_read_keys(in, map, "failover", keys);
    all->detect =
        read_time(in, map, "detect", sim_dist_uniform(DETECT_MIN_S, DETECT_MAX_S));
    all->decide =
        is_word(s, "failover.decide", "people")
            ? people
            : read_time(in, map, "decide", to == HA_ROLE_ACTIVE ? NO_TIME : people);
    all->promote = read_time(in, map, "promote",
                             promotes ? sim_dist_deterministic(PROMOTE_S) : NO_TIME);
    all->goes_back = is_given(s, "failover.back")
                         ? !is_word(s, "failover.back", "never")
                         : !all->has_data;
    all->back = all->goes_back ? read_time(in, map, "back", NO_TIME) : NO_TIME;
    account(s, "failover.detect", all->n > 1, "60-150s");
    account(s, "failover.decide", moves, to == HA_ROLE_ACTIVE ? "0s" : "people");
    account(s, "failover.promote", moves, promotes ? "2m" : NULL);
    account(s, "failover.back", moves, NULL);
    if (to == HA_ROLE_COLD) {
        read_odds(s, RESTORE_FAILS);
    } else {
        read_odds(s, all->decide.mean_s > 0 ? PEOPLE_FAIL : AUTOMATIC_FAILS);
    }
}

static void write_note(struct settler *s)
{
    const struct ha_regions *all = s->all;
    const struct ha_design *design = all->region[0].design;
    const char *store = design != NULL ? ha_design_lone_store(design) : NULL;
    struct ha_notes *notes = &s->all->notes;
    struct sim_arena *arena = s->in.arena;

    if (store != NULL && has_role(all, HA_ROLE_STANDBY, HA_ROLE_STANDBY)) {
        ha_notes_add(
            notes, arena,
            ha_assumed(HA_DECISIVE, "the standby restores %s from a backup", store),
            "%s cannot be replicated to another cluster, so the standby restores it "
            "from a backup",
            store);
    }
    if (store != NULL && (has_role(all, HA_ROLE_ACTIVE, HA_ROLE_ACTIVE) ||
                          has_role(all, HA_ROLE_PILOT, HA_ROLE_PILOT))) {
        ha_notes_add(
            notes, arena,
            ha_assumed(HA_DECISIVE, "the downtime excludes the restore of %s", store),
            "the downtime assumes replicated data, but %s cannot be replicated "
            "to another cluster: use role: cold or role: standby",
            store);
    }
    if (all->has_data && all->actives != 1 && !all->has_writer) {
        ha_notes_add(
            notes, arena, ha_assumed(HA_MAJOR, "each active region takes writes"),
            "each active region is taken to accept writes: else set data.writer");
    }
    if (s->guesses != NULL) {
        ha_notes_add(notes, arena, ha_assumed(HA_MAJOR, "default failover settings"),
                     "assumed for the regions: %s", s->guesses);
    }
    if (s->idle != NULL) {
        ha_notes_add(notes, arena, ha_idle(HA_DECISIVE, "%s", s->idle),
                     "no effect with these regions: %s", s->idle);
    }
    if (all->n > 1) {
        ha_notes_put(notes, arena,
                     (struct ha_note){.tag = ha_left_out(HA_MINOR, "split brain"),
                                      .text = "not simulated: " LEFT_OUT,
                                      .bare = LEFT_OUT});
    }
}

int ha_regions_settle(struct sim_arena *arena, struct ha_regions *regions,
                      struct sim_err *err)
{
    static const char *const rollouts[] = {"together", "waves", NULL};
    const struct ha_design *design = regions->region[0].design;
    struct settler s = {{arena, err, 0}, regions, NULL, NULL};

    read_roles(&s);
    read_data(&s);
    read_failover(&s);
    regions->has_waves =
        ha_read_word(&s.in, regions->tree, "rollout", rollouts, 0) == 1;
    account(
        &s, "rollout",
        regions->n > 1 && design != NULL &&
            ha_catalog_rate_per_year(&design->catalog, HA_PARAM_CHANGE_OUTAGE_RATE) > 0,
        "together");
    write_note(&s);
    return s.in.code;
}

const struct sim_dist *ha_failover_time(const struct ha_regions *regions,
                                        enum ha_failover_stage stage, uint32_t to)
{
    const struct sim_dist *time[] = {&regions->detect, &regions->decide,
                                     &regions->region[to].start, &regions->promote};

    return time[stage];
}
