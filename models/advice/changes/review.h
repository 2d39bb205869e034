/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A review compares two revisions without simulating them. It finds "harms": broken
 * links (references between objects), lost data, new lint errors, migrations and new
 * unread input. It also notes the other changes that the model does not read. It is
 * used like this:
 *
 *     ha_review_begin(&review, arena, &before, &after, err);
 *     ha_review_links(&review, old_links, new_links);
 *     ha_review_designs(&review, old_lint, new_lint, own);      for each service
 *     ha_review_unread(&review, old_account, new_account, is_new);      likewise
 *
 * The "judged service" is the service whose availability is reported. A "doubt" is
 * something that the input leaves open, such as whether web needs db.
 */
#ifndef HA_REVIEW_H
#define HA_REVIEW_H

#include "models/advice/changes/changed_objects.h"
#include "models/advice/changes/verdict.h"

struct ha_review {
    struct sim_arena *arena;
    struct ha_changed_objects changed;
    struct ha_change_harm *harm; /* The list of harms, with the worst first. */
    /* True if the change repairs a link, and alters nothing else in the model. The old
     * figures leave out the link's target, so they cannot be compared with the new
     * ones. Between two single designs, a change also counts as a repair if it starts a
     * needed workload, or only lets rollouts finish. */
    bool is_repair;
    /* True if an existing workload has a new setting that names a Service. */
    bool adds_address;
    const char *id; /* The id by which .nines.yaml can accept this change. */
    /* The reason that .nines.yaml gives for accepting the change, or NULL. */
    const char *accepted;
    const struct ha_yaml *accept_list; /* The list `accept` of that file, or NULL. */
    struct ha_intern unread; /* The hashes of the unread entries that the id covers. */
    /* If doubts keep the change from passing, the user can resolve them with these
     * settings. */
    struct ha_words doubts;
};

/* Begins a review by comparing the files of the two revisions. It also checks whether
 * the .nines.yaml of `after` accepts the change. Errors: as ha_config_read_accepted. */
[[nodiscard]] int ha_review_begin(struct ha_review *review, struct sim_arena *arena,
                                  const struct ha_design_request *before,
                                  const struct ha_design_request *after,
                                  struct sim_err *err);

/* Makes the id cover the hash of a new unread entry, and checks again whether the
 * change is accepted. A hash counts once, however many services have that entry. */
void ha_review_extend_id(struct ha_review *review, uint64_t hash);

/* These two record that the model has read an object, so that the verdict takes the
 * object's changes into account. The first takes one object, which may be NULL. The
 * second takes manifests, and records the custom resources that they were generated
 * from. */
void ha_review_read(struct ha_review *review, const struct ha_yaml *object);
void ha_review_read_resources(struct ha_review *review,
                              const struct ha_yaml *manifests);

/* Returns the verdict that decides the exit code. That is `found`, except that an
 * accepted change always passes. `review` may be NULL. */
enum ha_verdict ha_review_verdict(const struct ha_review *review,
                                  enum ha_verdict found);

/* Adds a harm for each link that no longer resolves, and for each link that only the
 * new revision proves to be broken. */
void ha_review_links(struct ha_review *review, struct ha_app_links before,
                     struct ha_app_links after);

/* Checks the workloads that the judged service needs, and records each harm that the
 * change does to them. Returns the worst of these harms, or NULL. `before` is NULL for
 * a new service. A new lint error in workload i counts only if bit i of `own` is
 * set. */
const struct ha_change_harm *ha_review_designs(struct ha_review *review,
                                               const struct ha_lint *before,
                                               const struct ha_lint *after,
                                               uint32_t own);

/* ha_review_designs calls these two to check whether data are kept in a change from `a`
 * to `b`. The first checks a workload's volumes, and the second a vCluster's backing
 * store. Each adds and returns a harm, or returns NULL. */
const struct ha_change_harm *ha_review_claims(struct ha_review *review,
                                              const struct ha_workload *a,
                                              const struct ha_workload *b);
const struct ha_change_harm *ha_review_store(struct ha_review *review,
                                             const struct ha_design *a,
                                             const struct ha_design *b);

/* Adds a harm for each unread entry of a service's account that the change adds or
 * alters. Returns the first of these harms, or NULL. For a new service, `before` is the
 * account of the whole old revision, and only the objects that have changed count. */
const struct ha_change_harm *ha_review_unread(struct ha_review *review,
                                              const struct ha_account *before,
                                              const struct ha_account *after,
                                              bool is_new_service);

/* Adds a harm with a copy of these words, and returns it. If the review has that harm
 * already, it returns the earlier one. */
struct ha_change_harm *ha_review_add(struct ha_review *review, enum ha_change_kind kind,
                                     struct ha_origin place, const char *words);

/* Returns true if the change scales a needed workload up from 0 replicas, and weakens
 * no other workload. The judged service was down before, so its old figures cannot be
 * compared with the new ones. `before` may be NULL. */
bool ha_review_starts_need(const struct ha_review *review, const struct ha_lint *before,
                           const struct ha_lint *after);

/* Returns true if the old revision also has the finding `f` of the new revision. */
bool ha_review_is_old_finding(const struct ha_lint *before, const struct ha_lint *after,
                              const struct ha_lint_finding *f);

/* Returns the worst harm to a workload's links, or NULL. `before` and `after` are the
 * workload's objects in the two revisions, and either may be NULL. */
const struct ha_change_harm *ha_review_link_of(const struct ha_review *review,
                                               const struct ha_yaml *before,
                                               const struct ha_yaml *after);

/* Returns the worse of two harms. Either may be NULL. */
const struct ha_change_harm *ha_review_worse(const struct ha_change_harm *a,
                                             const struct ha_change_harm *b);

#endif
