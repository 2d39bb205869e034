/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Known mistakes in highly available designs. Each row of rules.def looks at a loaded
 * design. A finding says where the mistake is, why it matters, and which settings
 * correct it.
 */
#ifndef HA_LINT_H
#define HA_LINT_H

#include "models/design/design.h"

enum ha_severity { HA_SEVERITY_NOTE, HA_SEVERITY_WARNING, HA_SEVERITY_ERROR };

/* "note", "warning" or "error". */
const char *ha_severity_name(enum ha_severity severity);

struct ha_lint;
struct ha_lint_price; /* models/variants/lint_prices.h */

struct ha_lint_rule {
    const char *id;
    enum ha_severity severity;
    const char *service; /* whose downtime is the price */
    const char *title;
    void (*find)(struct ha_lint *lint);
};

enum {
#define HA_LINT(file, ...) HA_LINT_##file,
#include "models/lint/rules.def"
#undef HA_LINT
    HA_N_LINT_RULES
};
extern const struct ha_lint_rule ha_lint_rules[HA_N_LINT_RULES];

#define HA_MOST_FIXES    12
#define HA_MOST_FINDINGS 20

struct ha_lint_finding {
    const struct ha_lint_rule *rule;
    struct ha_origin place; /* in a file of the user, or "--set ..." */
    const char *why;        /* one sentence */
    uint32_t n_fixes;
    const char *fix[HA_MOST_FIXES];    /* PATH=VALUE, as --set takes them */
    const char *ignored;               /* the reason in .nines.yaml; else NULL */
    const char *risk, *risk_words;     /* by ha_lint_risk; else NULL */
    const struct ha_lint_price *price; /* by ha_lint_prices_add; else NULL */
};

struct ha_lint {
    const struct ha_design *design;
    struct sim_arena *arena;         /* has the texts of the findings */
    const struct ha_lint_rule *rule; /* the one that looks for mistakes now */
    uint32_t n;
    struct ha_lint_finding finding[HA_MOST_FINDINGS];
};

/* Finds the mistakes of a design, which must live as long as the findings. `rules` is a
 * list of ids with commas; NULL: all. */
void ha_lint_run(struct ha_lint *lint, const struct ha_design *design,
                 struct sim_arena *arena, const char *rules);

/* "vcluster.yaml:14:9", or the flag that has the value. */
const char *ha_lint_place(const struct ha_lint_finding *f, char *text, size_t size);

/* Refuses a list with an unknown id. Errors: SIM_ERR_USAGE. */
int ha_lint_check_ids(const char *rules, struct sim_err *err);

/* ---- for the rules ---- */

/* Adds a finding at the value of a path, or at the nearest key above that the user
 * wrote. */
void ha_lint_add(struct ha_lint *lint, const char *path, const char *why, ...)
    __attribute__((format(printf, 3, 4)));

/* Adds a setting to the fixes of the last finding. */
void ha_lint_fix(struct ha_lint *lint, const char *setting, ...)
    __attribute__((format(printf, 2, 3)));

/* For an effect that depends on the load, which nines does not simulate: the last
 * finding costs at most what `setting` does, a value for the worst case. The words
 * continue "costs 0 to 50 s a year": "if ...". */
void ha_lint_risk(struct ha_lint *lint, const char *setting, const char *words);

/* Pods of a design, and where their settings are. */
struct ha_lint_pods {
    const struct ha_workload *workload;
    const char *path;       /* "controlPlane.statefulSet" */
    const char *scheduling; /* path of their scheduling rules */
    const char *title;      /* "the control plane" */
    const char *label;      /* a label that all of them have: "app" */
    const char *value;      /* its value */
};
/* The API needs those before HA_LINT_DNS. */
enum { HA_LINT_CP, HA_LINT_ETCD, HA_LINT_DNS, HA_N_LINT_PODS };
struct ha_lint_pods ha_lint_pods_of(const struct ha_design *design, int which);

/* The first quorum of a design, or NULL. Sets *spare: the members that it can lose. */
const struct ha_program *ha_lint_quorum(const struct ha_design *design,
                                        uint32_t *spare);

/* The pods that run the members of etcd; false when the design has none. */
bool ha_lint_members(const struct ha_design *design, struct ha_lint_pods *pods);

/* Calls `visit` for each written spread constraint and each written term of pod
 * anti-affinity. `path` leads to it; `what` names it. */
typedef void ha_lint_visitor(struct ha_lint *lint, const struct ha_lint_pods *pods,
                             const struct ha_yaml *item, const char *path,
                             const char *what);
void ha_lint_each_rule(struct ha_lint *lint, ha_lint_visitor *visit);

#define HA_LINT(file, ...) void ha_lint_##file(struct ha_lint *lint);
#include "models/lint/rules.def"
#undef HA_LINT

#endif
