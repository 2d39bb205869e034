/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Lists the designs of a search: each combination of the varied values, completed with
 * the free fixes of lint. Only the design is loaded here, which is enough for its cost.
 * Designs that vCluster refuses are counted and dropped; of equal designs the first one
 * stays.
 *
 * Free fixes. Lint finds the mistakes of each design anew, because another store has
 * others. A fix is left out when it changes a varied value or a number of replicas, or
 * when the design costs more with it. The design as it is stays in the list without
 * fixes.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "models/design/fingerprint.h"
#include "models/lint/ignore.h"
#include "models/lint/lint.h"
#include "models/plan/plan_internal.h"
#include "models/readers/chart/raised_quota.h"
#include "models/text/file.h"
#include "models/text/input_faults.h"
#include "models/text/shown_values.h"

#define LEAST_USD 0.005 /* smaller differences count as equal */

struct ha_design_request ha_plan_request(const struct ha_plan *plan, uint32_t n_sets,
                                         const char *const *set,
                                         struct sim_arena *arena)
{
    struct ha_design_request request = plan->request;
    const char **all =
        sim_arena_calloc(arena, request.n_sets + n_sets + 1, sizeof(*all));

    for (uint32_t i = 0; i < request.n_sets; i++) {
        all[i] = request.set[i];
    }
    for (uint32_t i = 0; i < n_sets; i++) {
        all[request.n_sets + i] = set[i];
    }
    request.n_sets += n_sets;
    request.set = all;
    request.is_variant = true;
    return request;
}

/* Loads a design that the user has not written: its faults are not reported. */
static int load_quietly(const struct ha_plan *plan, const struct ha_settings *settings,
                        struct ha_design *design, struct sim_err *err)
{
    struct sim_arena arena;
    ha_fault_listener *listener = ha_fault_listen(NULL);
    int rc;

    sim_arena_init(&arena);

    const struct ha_design_request request =
        ha_plan_request(plan, settings->n, settings->item, &arena);

    rc = ha_design_load(&request, design, err);
    sim_arena_clear(&arena);
    ha_fault_listen(listener);
    return rc;
}

/* ---- free fixes ---- */

static bool is_path_of(const char *fix, const char *setting)
{
    const size_t n = strcspn(fix, "=");

    return strncmp(fix, setting, n) == 0 && setting[n] == '=';
}

static bool may_fix(const struct ha_lint_finding *f, const struct ha_settings *settings)
{
    for (uint32_t i = 0; i < f->n_fixes; i++) {
        if (strstr(f->fix[i], "eplicas=") != NULL) {
            return false;
        }
        for (uint32_t k = 0; k < settings->n; k++) {
            if (is_path_of(f->fix[i], settings->item[k])) {
                return false;
            }
        }
    }
    return f->ignored == NULL && f->n_fixes > 0;
}

/* Adds a fix when the design can run with it and costs no more. */
static void try_fix(const struct ha_plan *plan, struct sim_arena *arena,
                    const struct ha_lint_finding *f, struct ha_settings *settings,
                    struct ha_plan_design *out, struct ha_design *design)
{
    const struct ha_settings before = *settings;
    const double usd = ha_cost_own(&out->cost);
    struct ha_design fixed;
    struct sim_err err;

    for (uint32_t i = 0; i < f->n_fixes; i++) {
        ha_settings_add(settings, sim_arena_strdup(arena, f->fix[i]));
    }
    if (load_quietly(plan, settings, &fixed, &err) != 0) {
        *settings = before;
        return;
    }

    const struct ha_cost cost = ha_cost_of(&fixed);

    if (ha_cost_own(&cost) > usd + LEAST_USD) {
        *settings = before;
        ha_design_release(&fixed);
        return;
    }
    ha_design_release(design);
    *design = fixed;
    out->cost = cost;
    out->fix[out->n_fixes++] = f->rule->id;
}

static void add_fixes(const struct ha_plan *plan, struct sim_arena *arena,
                      struct ha_settings *settings, struct ha_plan_design *out,
                      struct ha_design *design)
{
    struct sim_arena texts;
    struct ha_lint lint;
    struct sim_err err;

    sim_arena_init(&texts);
    ha_lint_run(&lint, design, &texts, NULL);
    if (ha_file_exists(HA_LINT_CONFIG)) {
        (void)ha_lint_ignore(&lint, HA_LINT_CONFIG, &err); /* checked with the base */
    }
    out->fix = sim_arena_calloc(arena, lint.n + 1, sizeof(*out->fix));
    for (uint32_t i = 0; i < lint.n; i++) {
        if (may_fix(&lint.finding[i], settings)) {
            try_fix(plan, arena, &lint.finding[i], settings, out, design);
        }
    }
    sim_arena_clear(&texts);
}

/* ---- one design ---- */

static void keep_settings(struct sim_arena *arena, const struct ha_settings *settings,
                          const struct ha_design *design, struct ha_plan_design *out)
{
    out->n_sets = settings->n;
    out->set = sim_arena_calloc(arena, settings->n + HA_QUOTA_USES, sizeof(*out->set));
    for (uint32_t i = 0; i < settings->n; i++) {
        out->set[i] = settings->item[i];
    }
    out->n_sets += ha_quota_raised(design, arena, out->set + settings->n);
}

static bool is_new(const struct ha_plan *plan, uint64_t fingerprint)
{
    for (uint32_t i = 0; i < plan->n; i++) {
        if (plan->design[i].fingerprint == fingerprint) {
            return false;
        }
    }
    return true;
}

/* The values of the chart mark these stores as features of the commercial build. */
static bool needs_license(const struct ha_store *store)
{
    return store == &ha_stores[HA_STORE_ETCD_EMBEDDED] ||
           store == &ha_stores[HA_STORE_DATABASE_EXTERNAL];
}

int ha_plan_make(const struct ha_plan *plan, struct sim_arena *arena,
                 struct ha_settings *settings, const char *change, bool with_fixes,
                 struct ha_plan_design *out, struct sim_err *err)
{
    struct ha_design design;
    const int rc = load_quietly(plan, settings, &design, err);

    if (rc != 0) {
        return rc;
    }
    *out = (struct ha_plan_design){.change = change, .cost = ha_cost_of(&design)};
    if (with_fixes) {
        add_fixes(plan, arena, settings, out, &design);
    }
    out->change = *change == '\0' && out->n_fixes > 0 ? "free fixes" : change;
    out->fingerprint = ha_fingerprint_design(&design);
    out->is_commercial = needs_license(design.vcluster.store);
    keep_settings(arena, settings, &design, out);
    ha_design_release(&design);
    return 0;
}

/* Adds a design to the list, unless an equal one is there. */
static int add_design(struct ha_plan *plan, struct ha_settings *settings,
                      const char *change, bool with_fixes, struct sim_err *err)
{
    struct ha_plan_design *out = &plan->design[plan->n];
    const int rc =
        ha_plan_make(plan, &plan->arena, settings, change, with_fixes, out, err);

    plan->n += rc == 0 && is_new(plan, out->fingerprint);
    return rc;
}

/* ---- all combinations ---- */

struct walk {
    const struct ha_design *base;
    struct ha_parameters all;
    uint32_t at[HA_MOST_PARAMETERS]; /* the value of each parameter */
};

static const struct ha_store *chosen_store(const struct walk *w)
{
    for (uint32_t i = 0; i < w->all.n; i++) {
        const struct ha_parameter *p = &w->all.item[i];

        if (p->row == &ha_parameter_row[0]) {
            return ha_parameter_store(p->value[w->at[i]]);
        }
    }
    return w->base->vcluster.store;
}

/* Adds the settings of a value. Returns false when the parameter has no effect in this
 * combination. */
static bool add_value(struct ha_plan *plan, const struct walk *w, uint32_t i,
                      struct ha_settings *settings, const char **change)
{
    const struct ha_parameter *p = &w->all.item[i];
    const char *value = p->value[w->at[i]];
    struct ha_settings own = {.n = 0};

    if (p->row != NULL &&
        !p->row->set(&plan->arena, w->base, chosen_store(w), value, &own)) {
        return false;
    }
    if (p->now != NULL && strcmp(p->now, value) == 0) {
        return true;
    }
    if (p->row == NULL) {
        ha_settings_add(&own, sim_arena_printf(&plan->arena, "%s=%s", p->name, value));
    }
    for (uint32_t k = 0; k < own.n; k++) {
        ha_settings_add(settings, own.item[k]);
    }
    *change = sim_arena_printf(
        &plan->arena, "%s%s%s: %s", *change, **change != '\0' ? ", " : "", p->name,
        p->row != NULL ? ha_parameter_words(p, value) : ha_shown_value(p->name, value));
    return true;
}

/* Adds the present combination. The first reason why a design cannot run is kept. */
static void add_combination(struct ha_plan *plan, const struct walk *w,
                            struct sim_err *first)
{
    struct ha_settings settings = {.n = 0};
    const char *change = "";
    struct sim_err err;

    for (uint32_t i = 0; i < w->all.n; i++) {
        if (!add_value(plan, w, i, &settings, &change) && w->at[i] > 0) {
            return; /* equal to the combination with its first value */
        }
    }
    if (add_design(plan, &settings, change, plan->has_fixes, &err) != 0) {
        *first = plan->n_refused++ == 0 ? err : *first;
    }
}

static bool next(struct walk *w)
{
    for (uint32_t i = w->all.n; i-- > 0;) {
        if (++w->at[i] < w->all.item[i].n) {
            return true;
        }
        w->at[i] = 0;
    }
    return false;
}

static int read_parameters(struct ha_plan *plan, struct walk *w, struct sim_err *err)
{
    double n = 1;

    if (plan->n_vary == 0) {
        ha_parameters_default(&w->all, &plan->arena, w->base);
    }
    for (uint32_t i = 0; i < plan->n_vary; i++) {
        const int rc =
            ha_parameters_add(&w->all, &plan->arena, w->base, plan->vary[i], err);

        if (rc != 0) {
            return rc;
        }
    }
    plan->varied = "";
    for (uint32_t i = 0; i < w->all.n; i++) {
        n *= w->all.item[i].n;
        plan->varied = sim_arena_printf(&plan->arena, "%s%s%s", plan->varied,
                                        i > 0 ? ", " : "", w->all.item[i].name);
    }
    if (n >= HA_PLAN_MOST_DESIGNS) {
        sim_err_set(err, SIM_ERR_USAGE,
                    "--vary: %.0f designs are too many (at most %d)", n,
                    HA_PLAN_MOST_DESIGNS - 1);
        sim_err_hint(err, "vary fewer parameters, or fewer values of each");
        return -(int)SIM_ERR_USAGE;
    }
    plan->design = sim_arena_calloc(&plan->arena, (size_t)n + 1, sizeof(*plan->design));
    return 0;
}

static int by_cost(const void *a, const void *b)
{
    const struct ha_plan_design *x = a;
    const struct ha_plan_design *y = b;

    if (fabs(x->usd_month - y->usd_month) >= LEAST_USD) {
        return x->usd_month < y->usd_month ? -1 : 1;
    }
    return x->n_sets != y->n_sets ? (x->n_sets < y->n_sets ? -1 : 1)
                                  : strcmp(x->change, y->change);
}

/* Designs on different hosts also differ in the price of their nodes. */
static void sort_by_cost(struct ha_plan *plan)
{
    const uint64_t base = plan->design[0].fingerprint;
    double least = plan->design[0].cost.host;

    for (uint32_t i = 0; i < plan->n; i++) {
        least = fmin(least, plan->design[i].cost.host);
    }
    for (uint32_t i = 0; i < plan->n; i++) {
        plan->design[i]
            .usd_month = /* rounded, so that sums in another order are equal */
            round(100 * ha_cost_among(&plan->design[i].cost, least)) / 100;
    }
    qsort(plan->design, plan->n, sizeof(*plan->design), by_cost);
    for (uint32_t i = 0; i < plan->n; i++) {
        plan->base = plan->design[i].fingerprint == base ? i : plan->base;
    }
}

static int list_designs(struct ha_plan *plan, const struct ha_design *base,
                        struct sim_err *err)
{
    struct walk *w = sim_arena_alloc(&plan->arena, sizeof(*w));
    struct ha_settings none = {.n = 0};
    struct sim_err first;
    int rc;

    w->base = base;
    rc = read_parameters(plan, w, err);
    rc = rc == 0 ? add_design(plan, &none, "", false, err) : rc;
    if (rc != 0) {
        return rc;
    }
    do {
        add_combination(plan, w, &first);
    } while (next(w));
    if (plan->n == 1 && plan->n_refused > 0) {
        *err = first;
        return -(int)SIM_ERR_USAGE;
    }
    for (uint32_t i = 0; i < plan->n; i++) {
        plan->design[i].is_commercial =
            plan->design[i].is_commercial && !needs_license(base->vcluster.store);
    }
    sort_by_cost(plan);
    return 0;
}

int ha_plan_load(struct ha_plan *plan, struct sim_err *err)
{
    struct ha_design base;
    int rc = ha_design_load(&plan->request, &base, err);

    if (rc != 0) {
        return rc;
    }
    sim_arena_init(&plan->arena);
    plan->name = sim_arena_strdup(&plan->arena, base.name);
    if (!ha_cost_of(&base).is_known) {
        sim_err_set(err, SIM_ERR_USAGE,
                    "the cheapest design needs prices, but the nodes "
                    "of this host have none");
        sim_err_hint(err, "add --set 'host.nodePools[0].price=140/month'");
        rc = -(int)SIM_ERR_USAGE;
    }
    rc = rc == 0 ? list_designs(plan, &base, err) : rc;
    ha_design_release(&base);
    if (rc != 0) {
        sim_arena_clear(&plan->arena);
    }
    return rc;
}
