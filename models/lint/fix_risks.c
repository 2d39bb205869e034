/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Helm and Flux read no comments, so a warning above a line protects nobody. A fix is
 * therefore written unasked only if a running system can take it as it stands. It
 * cannot take
 *
 *   - a migration that puts data or the service at risk (migration.h);
 *   - a second pod, or a further member of a store, that nothing vouches for. The
 *     reader withholds that fix where it sees a sign against it (app_state.c), but no
 *     list of signs is complete;
 *   - a hard spread over nodes that are only assumed. No pod starts on a node without a
 *     zone label, and one small or full node limits the pods on all others. A
 *     preference is no substitute: it replaces the scheduler's default spread, and on
 *     nodes without zone labels nothing spreads the pods then;
 *   - a required anti-affinity, if only the zones are known, and are fewer than the
 *     nodes that it needs;
 *   - a rule that makes a pod wait for its own node, if it only helps against a node
 *     failure during a drain, and --survive does not name that failure;
 *   - a required nodeAffinity on such nodes, whose labels are assumed too;
 *   - another selector of a Service. The old one may match labels that pods get while
 *     they run, such as a database's role, or pods that are not in the input;
 *   - a looser PodDisruptionBudget for pods that are all needed. Such a budget may be
 *     meant to hold each drain until somebody has chosen a time for the outage;
 *   - a looser one for the members of a store that have no readiness probe, or for pods
 *     that keep their data on no volume;
 *   - a key that only recent versions of an operator have;
 *   - fewer pods of a store, unless an operator moves their data first;
 *   - a first readiness probe for pods that start, or get a DNS name, only
 *     if they are Ready. Kafka opens its port only with a quorum, etcd is healthy only
 *     with one, and any script may wait for those names, so such pods would never
 *     start;
 *   - such a probe for a product that may keep its port closed while it is unused;
 *   - a rollout of pods that keep their data on no volume;
 *   - new members of a store, while their placement rule is withheld. They may share a
 *     node or zone, and most volumes stay where their pods first run, so the rule would
 *     then need a migration; or
 *   - a rollout that stops the next pod before the new one serves, for lack of a
 *     readiness probe. This depends on the rest of the patch, which may add the probe.
 *
 * Any other rollout is written, even one that stops a single pod or uses Recreate. Such
 * a design is down in each release, and no probe could prevent that, but the patch says
 * so. Most fixes are judged by their settings, so a new rule and a compared design are
 * covered too.
 */
#include "models/lint/fix_risks.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "models/design/fields/object_keys.h"
#include "models/design/services/reading_words.h"
#include "models/host/fields.h"
#include "models/lint/lint_budgets.h"
#include "models/lint/migration.h"
#include "models/lint/misplaced_volumes.h"
#include "models/readers/apps/operators.h"
#include "models/text/phrases.h"
#include "sim/check.h"

#define TEXT(...) sim_arena_printf(arena, __VA_ARGS__)

#define QUICK_START_S 5   /* about the time that a rollout takes to start a pod */
#define LONG_START_S  120 /* twice the top of the catalogue's range for pod.restart */

static const char spread_risk[] =
    "a hard spread (DoNotSchedule) can leave pods Pending if nodes are small, full or "
    "without zone labels, and the input does not show your nodes' zones";
static const char affinity_risk[] =
    "a required anti-affinity leaves pods Pending if there are too few nodes, and the "
    "input does not show how many you have";

bool ha_is_pending_risk(const char *why)
{
    return why == spread_risk || why == affinity_risk;
}

long ha_pods_after(const struct ha_workload *w, const char *setting)
{
    const char *rest = ha_setting_below(setting, w->keys.replicas);

    return rest != NULL && *rest == '=' ? strtol(rest + 1, NULL, 10) + w->n_arbiters
                                        : w->replicas;
}

/* Do its pods vote, elect a leader or share out data? */
static bool has_members(const struct ha_design *design, const struct ha_workload *w)
{
    return strcmp(ha_main_program(design, w)->behaviour, "replicas") != 0;
}

/* Pods without state that already run side by side have nothing to catch up on. */
const struct ha_workload *ha_blindly_scaled(const struct ha_design *running,
                                            const char *setting)
{
    for (uint32_t i = 0; i < running->n_workloads; i++) {
        const struct ha_workload *w = running->workload[i];

        if (w->is_scaling_assumed && ha_pods_after(w, setting) > w->replicas &&
            (w->replicas == 1 || w->is_statefulset || w->has_data_in_pod ||
             has_members(running, w))) {
            return w;
        }
    }
    return NULL;
}

static bool forgets_data(const struct ha_design *design, const struct ha_workload *w)
{
    if (w == design->vcluster.cp && design->vcluster.store->is_in_replica) {
        return !w->has_volume;
    }
    return w->has_data_in_pod ||
           (ha_program_is_quorum(ha_main_program(design, w)) && !w->has_volume);
}

/* The pods of a vCluster's control plane carry a hash of all its values. An operator
 * may restart the members of a store to tell them of a new one. */
bool ha_rolls_out(const struct ha_design *design, const struct ha_workload *w,
                  const char *setting)
{
    if (ha_is_made_by_operator(w->object) && ha_pods_after(w, setting) != w->replicas) {
        return has_members(design, w);
    }
    return ha_setting_below(setting, w->keys.scheduling) != NULL ||
           ha_setting_below(setting, w->keys.resources) != NULL ||
           (w == design->vcluster.cp && !ha_is_object_key(setting));
}

static bool adds_first_probe(const struct ha_workload *w, const char *setting)
{
    const char *rest = ha_setting_below(setting, w->keys.scheduling);
    const char *of_container = rest != NULL ? strchr(rest, ']') : NULL;

    return w->probes.is_blind && of_container != NULL &&
           ha_setting_below(of_container, "].readinessProbe") != NULL;
}

/* Returns what keeps the probe that a setting adds from locking the pods out. Returns
 * NULL if the setting has no such risk. */
static const char *against_lock_out(struct sim_arena *arena,
                                    const struct ha_workload *w, const char *setting)
{
    const bool passes_alone = w->probes.opens_alone && !w->probes.opens_at_once;
    const char *first = NULL;

    if (!adds_first_probe(w, setting) || passes_alone) {
        return NULL;
    }
    const bool starts_in_turn =
        w->is_ordered_ready && w->is_statefulset && w->replicas > 1;
    const bool patch_has_both = w->probes.opens_at_once && w->probes.health_port > 0;

    /* The patch shows where they go, and its migration says what is replaced. */
    if (starts_in_turn && w->hides_unready && patch_has_both) {
        return "set podManagementPolicy: Parallel and publishNotReadyAddresses";
    }
    if (starts_in_turn) {
        first = TEXT("recreate %s's StatefulSet with podManagementPolicy: Parallel",
                     w->title);
    }
    if (w->hides_unready) {
        ha_list_append(arena, &first, " and ",
                       TEXT("set publishNotReadyAddresses in %s headless Service",
                            first != NULL ? "its" : TEXT("%s's", w->title)));
    }
    return first;
}

static const char *of_workload(struct sim_arena *arena, const struct ha_design *design,
                               const struct ha_workload *w, const char *setting,
                               struct ha_hinted *hints)
{
    if (ha_pods_after(w, setting) < w->replicas && w->has_volume && w->object != NULL &&
        !ha_is_made_by_operator(w->object)) {
        return TEXT("the removed pods of %s may hold data that the others lack",
                    w->title);
    }
    if (!design->host.is_dedicated && ha_rolls_out(design, w, setting) &&
        forgets_data(design, w)) {
        return TEXT("it replaces the pods of %s, which have no persistent volumes for "
                    "their data",
                    w->title);
    }
    if (design->host.is_default && strstr(setting, ".nodeSelectorTerms[") != NULL) {
        return "a required nodeAffinity can leave pods Pending, and the input does not "
               "show your nodes";
    }
    const struct ha_yaml *recent = ha_yaml_at(w->object, "nines.recent");

    if (ha_setting_below(setting, ha_yaml_text(ha_yaml_get(recent, "key"), NULL)) !=
        NULL) {
        return TEXT("the operator of %s refuses or drops this key before version %s",
                    w->title, ha_yaml_text_at(recent, "since"));
    }
    if (adds_first_probe(w, setting) && w->probes.may_stay_closed) {
        return TEXT("%s may open its port only once it is configured, and until then "
                    "no pod would become Ready",
                    w->title);
    }
    hints->first = against_lock_out(arena, w, setting);
    if (hints->first != NULL) {
        hints->text = TEXT("First %s", hints->first);
        return TEXT(w->probes.opens_at_once
                        ? "%s is healthy only with its peers, so if all its pods "
                          "stopped, none would become Ready"
                        : "if %s waits for its peers or their DNS names before it "
                          "opens its port, no new pod would become Ready",
                    w->title);
    }
    return NULL;
}

/* Does a setting make a spread constraint hard on assumed nodes? */
static bool spreads_blindly(struct sim_arena *arena, const struct ha_design *running,
                            const char *setting)
{
    return strstr(setting, ".whenUnsatisfiable=DoNotSchedule") != NULL &&
           ha_lint_assumes_nodes(&(struct ha_lint){.design = running, .arena = arena});
}

/* Does the input say how many nodes there are? The count of an assumed pool has the
 * origin of the defaults, or none. */
static bool knows_node_count(const struct ha_lint *lint)
{
    const struct ha_yaml *host = lint->design->host_values;
    const struct ha_yaml *pools = ha_yaml_get(host, "nodePools");
    const char *defaults = ha_host_default(lint->arena, "nodePools")->place.file;
    bool does = ha_lint_has_node_objects(lint) || ha_yaml_get(host, "nodes") != NULL ||
                ha_yaml_at(host, "whatIf.nodes") != NULL;

    for (uint32_t i = 0; i < ha_yaml_count(pools) && !does; i++) {
        const struct ha_yaml *count = ha_yaml_get(pools->item[i], "count");

        does = count != NULL && count->place.file != NULL &&
               strcmp(count->place.file, defaults) != 0;
    }
    return does;
}

/* Does the fix add an anti-affinity that needs more nodes than are known to exist? Each
 * zone has one. The rollout of a Deployment needs a node for one more pod. */
static bool separates_blindly(struct sim_arena *arena, const struct ha_design *running,
                              const struct ha_lint_finding *f)
{
    const bool separates = f->rule == &ha_lint_rules[HA_LINT_shared_node] &&
                           f->n_fixes > 0 && strstr(f->fix[0], HA_LINT_APART) != NULL;

    if (!separates || f->workload >= running->n_workloads) {
        return false;
    }
    const struct ha_workload *w = running->workload[f->workload];

    return running->host.n_zones < w->replicas + !w->is_statefulset &&
           !knows_node_count(&(struct ha_lint){.design = running, .arena = arena});
}

bool ha_fix_exposes_needed_pods(struct sim_arena *arena,
                                const struct ha_design *running,
                                const struct ha_lint_finding *f)
{
    if (f->rule != &ha_lint_rules[HA_LINT_blocked_drains]) {
        return false;
    }
    SIM_CHECK(f->workload < running->n_workloads);
    struct ha_lint lint = {.design = running, .arena = arena};
    const struct ha_lint_pods pods =
        ha_lint_look_at(&lint, running->workload[f->workload]);

    return ha_lint_spare_pods(&pods) == 0 &&
           ha_lint_budget_of(&lint, &pods).n_pods == pods.workload->replicas;
}

static bool has_cure(const struct ha_lint_finding *f, const char *cure)
{
    return f->cure != NULL && strcmp(f->cure, cure) == 0;
}

bool ha_fix_is_for_drains(const struct ha_lint_finding *f)
{
    return has_cure(f, HA_CURE_FOR_DRAINS) || has_cure(f, HA_CURE_FOR_SHARED_NODES);
}

void ha_fixes_demand_drains(struct ha_lint *lint, bool is_demanded)
{
    for (uint32_t i = 0; is_demanded && i < lint->n; i++) {
        if (has_cure(&lint->finding[i], HA_CURE_FOR_DRAINS)) {
            lint->finding[i].is_note = false;
        }
    }
}

/* Sets hints->text to a sentence on what to type or do, and hints->first, if any. */
static const char *of_fix(struct sim_arena *arena, const struct ha_design *running,
                          const struct ha_lint_finding *f, struct ha_hinted *hints)
{
    const char *why = NULL;

    if (ha_migration_can_harm(arena, running, f)) {
        return "it needs a migration, and without one can lose data or stop the "
               "service";
    }
    if (f->rule == &ha_lint_rules[HA_LINT_empty_service]) {
        return "it redirects the Service, whose pods may get their labels while they "
               "run. First check that it has no endpoints";
    }
    if (ha_fix_exposes_needed_pods(arena, running, f)) {
        return TEXT("%s cannot spare a pod, so drains would then take it down",
                    f->title);
    }
    if (f->rule == &ha_lint_rules[HA_LINT_blocked_drains] &&
        forgets_data(running, running->workload[f->workload])) {
        return TEXT("drains would then replace the pods of %s, which have no "
                    "persistent volumes for their data",
                    f->title);
    }
    for (uint32_t k = 0; why == NULL && k < f->n_fixes; k++) {
        const struct ha_workload *w = ha_blindly_scaled(running, f->fix[k]);

        if (w != NULL) {
            hints->text = TEXT("If they can run side by side, add --set %s",
                               ha_all_members_setting(arena, w->name));
            return TEXT("%s pods of %s may split its data or duplicate work",
                        w->replicas == 1 ? "two" : "more", w->title);
        }
        for (uint32_t i = 0; why == NULL && i < running->n_workloads; i++) {
            why = of_workload(arena, running, running->workload[i], f->fix[k], hints);
        }
    }
    if (why == NULL && has_cure(f, HA_CURE_FOR_SHARED_NODES)) {
        return "a drain then hangs unless a new node joins first";
    }
    if (why == NULL && ha_fix_is_for_drains(f) && f->is_note) {
        return HA_WAITING_RISK;
    }
    for (uint32_t k = 0; why == NULL && k < f->n_fixes; k++) {
        why = spreads_blindly(arena, running, f->fix[k]) ? spread_risk : NULL;
    }
    if (why == NULL && separates_blindly(arena, running, f)) {
        return affinity_risk;
    }
    return why;
}

struct ha_hinted ha_fix_risk(struct sim_arena *arena, const struct ha_design *running,
                             const struct ha_lint_finding *f)
{
    struct ha_hinted hints = {.text = NULL};
    const char *why = of_fix(arena, running, f, &hints);

    return (struct ha_hinted){
        .text = hints.text != NULL ? TEXT("%s. %s", why, hints.text) : why,
        .plain = why,
        .first = hints.first};
}

/* A Deployment starts a new pod first, which covers a quick start. A StatefulSet does
 * not, and any StatefulSet may be a store. */
bool ha_rolls_too_fast(const struct ha_design *design, const struct ha_workload *w)
{
    const bool rolls_pod_by_pod =
        !w->is_on_delete && !w->is_recreated && w->replicas + w->max_surge > 1;

    if (!w->probes.is_blind || !rolls_pod_by_pod) {
        return false;
    }
    return w->is_statefulset || ha_main_program(design, w)->start.max_s > QUICK_START_S;
}

/* A rollout asks only the new pods, so a probe in the same patch is enough. */
static bool rolls_too_fast(const struct ha_lint *patch, const struct ha_workload *w)
{
    for (uint32_t i = 0; i < patch->n; i++) {
        const struct ha_lint_finding *f = &patch->finding[i];

        if (ha_lint_is_applied(f) && f->left_out == NULL &&
            adds_first_probe(w, f->fix[0])) {
            return false;
        }
    }
    return ha_rolls_too_fast(patch->design, w);
}

static const char *lacking_probe(const struct ha_workload *w)
{
    return w->probes.opens_at_once ? "readiness probe on /health" : "readiness probe";
}

/* With the policy Parallel, many versions of Kubernetes ignore minReadySeconds in a
 * rollout (kubernetes issue 119234). */
struct ha_hinted ha_rollout_risk(const struct ha_lint *patch,
                                 const struct ha_lint_finding *f)
{
    struct sim_arena *arena = patch->arena;

    for (uint32_t i = 0; i < patch->design->n_workloads; i++) {
        const struct ha_workload *w = patch->design->workload[i];
        const bool can_wait = w->is_ordered_ready || !w->is_statefulset;
        const double wait_s =
            ceil(fmax(LONG_START_S, ha_main_program(patch->design, w)->start.max_s));
        const bool waits_enough = can_wait && w->min_ready_s >= wait_s;

        for (uint32_t k = 0; k < f->n_fixes; k++) {
            if (ha_rolls_out(patch->design, w, f->fix[k]) && rolls_too_fast(patch, w) &&
                !waits_enough) {
                const char *why = TEXT("without a %s, the rollout of %s stops the next "
                                       "pod before the new one serves",
                                       lacking_probe(w), w->title);
                const char *or_wait =
                    can_wait ? TEXT(", or set minReadySeconds: %.0f", wait_s) : "";

                return (struct ha_hinted){
                    .text = TEXT("%s. First add the probe%s", why, or_wait),
                    .plain = why,
                    .first =
                        TEXT("add a %s to %s%s", lacking_probe(w), w->title, or_wait)};
            }
        }
        /* A PDB counts Ready pods, so minReadySeconds does not slow drains down. */
        if (f->rule == &ha_lint_rules[HA_LINT_blocked_drains] && f->workload == i &&
            has_members(patch->design, w) && rolls_too_fast(patch, w)) {
            const char *why =
                TEXT("%s has no %s, so a new pod is Ready before it "
                     "serves, and rollouts and drains stop the next pod too early",
                     w->title, lacking_probe(w));

            return (struct ha_hinted){
                .text = why,
                .plain = why,
                .first = TEXT("add a %s to %s", lacking_probe(w), w->title)};
        }
    }
    return (struct ha_hinted){.text = NULL};
}

const char *ha_against_lock_out(struct sim_arena *arena,
                                const struct ha_design *running,
                                const struct ha_lint_finding *f)
{
    for (uint32_t i = 0; i < running->n_workloads && f->n_fixes > 0; i++) {
        const char *first = against_lock_out(arena, running->workload[i], f->fix[0]);

        if (first != NULL) {
            return first;
        }
    }
    return NULL;
}

/* A graver risk of the fix may hide this one, and an earlier step may end that. */
const char *ha_fix_precondition(const struct ha_lint *patch,
                                const struct ha_lint_finding *f)
{
    const char *first = ha_against_lock_out(patch->arena, patch->design, f);

    return first != NULL ? first : ha_rollout_risk(patch, f).first;
}

/* ---- new members and their placement ---- */

/* The kind of volume does not matter, because it is often only assumed. */
static bool is_store(const struct ha_design *design, const struct ha_workload *w)
{
    return (w->is_statefulset && w->has_volume) ||
           ha_program_is_quorum(ha_main_program(design, w));
}

const struct ha_workload *ha_gets_members(const struct ha_design *running,
                                          const struct ha_lint_finding *f)
{
    for (uint32_t i = 0; i < running->n_workloads; i++) {
        const struct ha_workload *w = running->workload[i];

        for (uint32_t k = 0; k < f->n_fixes; k++) {
            if (ha_pods_after(w, f->fix[k]) > w->replicas && is_store(running, w)) {
                return w;
            }
        }
    }
    return NULL;
}

bool ha_fix_places_pods(const struct ha_lint_finding *f, const struct ha_workload *w)
{
    const bool is_placement =
        f->rule->is_of_pods || f->rule == &ha_lint_rules[HA_LINT_spot_members];

    return is_placement && f->ignored == NULL && !ha_fix_is_for_drains(f) &&
           f->n_fixes > 0 &&
           ha_setting_below(f->fix[f->n_fixes - 1], w->keys.scheduling) != NULL;
}
