/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What two revisions show without a simulation: links that no longer resolve, data that
 * are lost, new errors, migrations, and changes that the model does not read.
 *
 *     ha_review_begin(&review, arena, &before, &after, err);
 *     ha_review_links(&review, old_links, new_links);
 *     ha_review_designs(&review, old_lint, new_lint, own);      for each service
 */
#ifndef HA_REVIEW_H
#define HA_REVIEW_H

#include "models/advice/changes/changed_objects.h"
#include "models/advice/verdict.h"

struct ha_review {
    struct sim_arena *arena;
    struct ha_changed_objects changed;
    struct ha_change_harm *harm; /* the worst first */
    /* It mends a link, and alters nothing else in the model. The old figures lack what
     * that link leads to, so they are no measure. Between two single designs, it may
     * also start a needed workload, or only let rollouts finish. */
    bool is_repair;
    bool adds_address;      /* an old workload names a Service in a new setting */
    const char *id;         /* names this change in .nines.yaml */
    const char *accepted;   /* the reason that the file gives for it; or NULL */
    struct ha_words doubts; /* settings that confirm the doubts that prevent a pass */
};

/* Compares the files, and looks the change up in the config of `after`. Errors: as
 * ha_config_read_accepted. */
int ha_review_begin(struct ha_review *review, struct sim_arena *arena,
                    const struct ha_design_request *before,
                    const struct ha_design_request *after, struct sim_err *err);

/* Says that the change of this object (may be NULL) is judged; or that of each resource
 * from which these manifests are made. */
void ha_review_read(struct ha_review *review, const struct ha_yaml *object);
void ha_review_read_resources(struct ha_review *review,
                              const struct ha_yaml *manifests);

/* The verdict that decides the exit code: an accepted change passes. `review` may be
 * NULL. */
enum ha_verdict ha_review_verdict(const struct ha_review *review,
                                  enum ha_verdict found);

/* Adds the links that resolved before and do not now, and those that are newly
 * broken. */
void ha_review_links(struct ha_review *review, struct ha_app_links before,
                     struct ha_app_links after);

/* Adds what the change does to the workloads that the judged service needs, and returns
 * the worst harm or NULL. `before` is NULL for a new service. Errors count only for the
 * workloads in `own`, a bit for each. */
const struct ha_change_harm *ha_review_designs(struct ha_review *review,
                                               const struct ha_lint *before,
                                               const struct ha_lint *after,
                                               uint32_t own);

/* Two parts of ha_review_designs. Each adds and returns the harm to the data of a
 * workload that goes from `a` to `b`, or of a vCluster; NULL if there is none. */
const struct ha_change_harm *ha_review_claims(struct ha_review *review,
                                              const struct ha_workload *a,
                                              const struct ha_workload *b);
const struct ha_change_harm *ha_review_store(struct ha_review *review,
                                             const struct ha_design *a,
                                             const struct ha_design *b);

/* Adds a harm with a copy of these words, and returns it. If the review has that harm
 * already, it returns the earlier one. */
struct ha_change_harm *ha_review_add(struct ha_review *review, enum ha_change_kind kind,
                                     struct ha_origin place, const char *words);

/* Does the change start a workload that the judged service needs, and that had no
 * replicas? The service was down then, so its old figures are no measure. That does not
 * hold if the change also weakens another workload. `before` may be NULL. */
bool ha_review_starts_need(const struct ha_review *review, const struct ha_lint *before,
                           const struct ha_lint *after);

/* Does the old revision have this finding of the new one, too? */
bool ha_review_is_old_finding(const struct ha_lint *before, const struct ha_lint *after,
                              const struct ha_lint_finding *f);

/* The worst link of a workload, which is given by its object in each revision (may be
 * NULL); or NULL. */
const struct ha_change_harm *ha_review_link_of(const struct ha_review *review,
                                               const struct ha_yaml *before,
                                               const struct ha_yaml *after);

/* The worse one; either may be NULL. */
const struct ha_change_harm *ha_review_worse(const struct ha_change_harm *a,
                                             const struct ha_change_harm *b);

#endif
