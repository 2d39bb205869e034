/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Closing the account has four parts. The objects and files get their entries. Each
 * unread entry that cannot reach the evaluated service becomes harmless, because a gate
 * that is always undecided gets switched off. The user's declarations are applied.
 * Last, a note names what remains.
 *
 * An audit decides about the objects once, in its survey. Each slice takes the unread
 * ones from there, and keeps those that reach its service.
 */
#include "models/readers/build/account_closing.h"

#include <string.h>

#include "models/account/account_words.h"
#include "models/account/risky_words.h"
#include "models/design/services/service_needs.h"
#include "models/readers/apps/app_objects.h"
#include "models/readers/apps/app_slice.h"
#include "models/readers/build/network_policies.h"
#include "models/readers/merge/config_file.h"
#include "models/readers/input/folder.h"
#include "models/readers/input/folder_faults.h"
#include "models/readers/forms/known_kinds.h"
#include "models/text/set_path.h"

constexpr uint32_t MOST_IN_BRIEF = 2;
constexpr uint32_t MOST_IN_NOTE = 6;

/* ---- files ---- */

static void add_fault(struct ha_design *design, const struct sim_err *fault)
{
    struct sim_arena *arena = &design->arena;

    ha_account_add(
        &design->account, arena,
        (struct ha_account_entry){.sort = HA_OF_FILE,
                                  .bearing = HA_BEARS_unparsed,
                                  .name = sim_arena_strdup(arena, fault->message),
                                  .place = {sim_arena_strdup(arena, fault->file),
                                            fault->line, fault->column}});
}

static bool has_flux_variables(const struct ha_account *account)
{
    bool has = false;

    for (uint32_t i = 0; i < account->n; i++) {
        const struct ha_account_entry *e = &account->entry[i];

        has |= e->sort == HA_OF_OBJECT && ha_app_is(e->object, "Kustomization") &&
               ha_yaml_at(e->object, "spec.postBuild") != nullptr;
    }
    return has;
}

static void add_files(struct ha_design *design, const struct ha_design_request *request)
{
    for (uint32_t i = 0; i < request->n_files; i++) {
        const struct ha_folder *folder = ha_folder_at(request->file[i]);

        for (const struct ha_folder_fault *f = folder != nullptr ? folder->fault
                                                                 : nullptr;
             f != nullptr; f = f->next) {
            add_fault(design, &f->err);
        }
    }
    const struct ha_folder_fault *unapplied =
        has_flux_variables(&design->account)
            ? ha_flux_unapplied(request->n_files, request->file)
            : nullptr;

    if (unapplied != nullptr) {
        add_fault(design, &unapplied->err);
    }
}

/* ---- what reaches the service ---- */

/* An autoscaler may name the resource of which an operator makes the workload. */
static bool is_target(const struct ha_workload *w, const char *name)
{
    return strcmp(ha_app_name(w->object), name) == 0 ||
           strcmp(ha_app_name(ha_yaml_at(w->object, "nines.resource.object")), name) ==
               0;
}

/* Returns "" for an object of all namespaces. Istio applies the policies of its own
 * namespace to the whole mesh. */
static const char *space_reached_by(const struct ha_yaml *object)
{
    if (ha_app_is(object, "AuthorizationPolicy") &&
        strcmp(ha_app_space(object), "istio-system") == 0) {
        return "";
    }
    return ha_app_is(object, "Namespace") ? ha_app_name(object) : ha_app_space(object);
}

/* Values seldom say what the release and its namespace are called. An object that the
 * user has written for them may then have any name, but one of a dump is another's. */
static bool reaches_workload(const struct ha_design *design,
                             const struct ha_workload *w, const struct ha_yaml *object)
{
    const bool is_of_dump = ha_yaml_at(object, "metadata.uid") != nullptr;
    const char *space = space_reached_by(object);
    const char *own = ha_app_space(w->object);
    const char *target =
        ha_yaml_text(ha_yaml_at(object, "spec.targetRef.name"),
                     ha_yaml_text_at(object, "spec.scaleTargetRef.name"));

    if (own[0] == '\0' && design->namespace_name != nullptr &&
        (design->has_target_namespace || is_of_dump)) {
        own = design->namespace_name;
    }
    if (space[0] != '\0' && own[0] != '\0' && strcmp(space, own) != 0) {
        return false;
    }
    if (target[0] == '\0') {
        return true;
    }
    return w->object != nullptr ? is_target(w, target)
                                : !is_of_dump || strcmp(w->name, target) == 0;
}

/* Returns a bit for each workload that the service needs and the object can reach. */
static uint32_t reached_workloads(const struct ha_design *design,
                                  const struct ha_design_request *request,
                                  const struct ha_yaml *object)
{
    const bool needs_all = design->has_control_plane || request->is_about_capacity;
    uint32_t reached = 0;

    for (uint32_t i = 0; i < design->n_workloads; i++) {
        const struct ha_workload *w = design->workload[i];

        if (reaches_workload(design, w, object) &&
            (needs_all || ha_service_needs(design, 0, w))) {
            reached |= UINT32_C(1) << i;
        }
    }
    return reached;
}

static bool reaches_service(const struct ha_design *design,
                            const struct ha_design_request *request,
                            const struct ha_yaml *object)
{
    return ha_object_risk(object, false).is_far_reaching ||
           reached_workloads(design, request, object) != 0;
}

static const struct ha_account_entry *
find_runtime_class(const struct ha_account *account, const char *name)
{
    for (uint32_t i = 0; i < account->n; i++) {
        const struct ha_account_entry *e = &account->entry[i];

        if (e->sort == HA_OF_OBJECT && ha_app_is(e->object, "RuntimeClass") &&
            strcmp(ha_app_name(e->object), name) == 0) {
            return e;
        }
    }
    return nullptr;
}

/* A pod's RuntimeClass is as harmless as that object is, if the input has it. The
 * design's entries may move. */
static void follow_runtime_class(struct ha_design *design,
                                 struct ha_account_entry *field,
                                 const struct ha_account *objects)
{
    const struct ha_account_entry *class =
        find_runtime_class(objects, ha_yaml_text(field->value, ""));

    if (class != nullptr && !ha_object_risk(class->object, false).is_risky) {
        field->bearing = HA_BEARS_setup;
    } else if (class != nullptr) {
        ha_account_add_object(&design->account, &design->arena, class->object,
                              HA_BEARS_placement);
    }
}

static void narrow(struct ha_design *design, const struct ha_design_request *request)
{
    struct ha_account *account = &design->account;
    const bool is_slice = request->slice != nullptr && request->original != nullptr;

    for (uint32_t i = 0; i < account->n; i++) {
        struct ha_account_entry *e = &account->entry[i];

        if (design->host.is_dedicated &&
            (ha_bearing_bits(e->bearing) & HA_OF_PODS) != 0) {
            e->bearing = HA_BEARS_workers;
        } else if (design->host.is_dedicated && e->sort == HA_OF_FIELD &&
                   e->bearing == HA_BEARS_unparsed) {
            e->bearing = HA_BEARS_timers; /* A patch cannot move a machine. */
        } else if (e->sort == HA_OF_FIELD && strcmp(e->name, "runtimeClassName") == 0) {
            follow_runtime_class(design, e,
                                 is_slice ? &request->original->account : account);
        } else if (e->sort == HA_OF_OBJECT && e->bearing == HA_BEARS_policy &&
                   !reaches_service(design, request, e->object)) {
            e->bearing = HA_BEARS_elsewhere;
        } else if (e->bearing == HA_BEARS_traffic) {
            e->bearing = ha_bearing_of_network_policy(
                design, e->object, reached_workloads(design, request, e->object));
        }
    }
}

/* ---- what the user has declared ---- */

static void add_names(struct sim_arena *arena, struct ha_yaml *names,
                      const char *setting)
{
    for (const char *at = setting; *at != '\0'; at += *at == ',') {
        const struct ha_set_path path = ha_set_path_of(arena, at);

        if (path.problem != nullptr || *path.rest != '=') {
            return; /* The reader of settings has reported it. */
        }
        const bool is_ours = ha_is_harmless_setting(at);

        at = path.rest + 1;

        struct ha_yaml *value = ha_set_path_is_entry(&path) && ha_set_is_map(at)
                                    ? ha_set_map(arena, &at)
                                    : ha_set_value(arena, &at, false);

        if (value == nullptr) {
            return;
        }
        for (uint32_t i = 0; is_ours && i < ha_yaml_count(value); i++) {
            ha_yaml_append(arena, names, value->item[i]);
        }
        if (is_ours && value->kind == HA_YAML_SCALAR) {
            ha_yaml_append(arena, names, value);
        }
    }
}

/* Returns true if the name covers an unread entry. */
static bool declare(struct ha_design *design, const char *name)
{
    bool covers = false;

    for (uint32_t i = 0; i < design->account.n; i++) {
        struct ha_account_entry *e = &design->account.entry[i];

        if ((ha_bearing_bits(e->bearing) & HA_ON_ALL) != 0 &&
            ha_name_covers(name, ha_entry_key(&design->arena, e))) {
            covers = e->is_declared = true;
        }
    }
    if (covers) {
        ha_design_note_as(design, ha_assumed(HA_MAJOR, "%s is harmless", name),
                          "%.200s is declared harmless", name);
    }
    return covers;
}

/* A configuration file serves many commands, so a name there need not be in this input.
 * Nor does one part of an audit know the entries of the others. */
static int apply_declarations(struct ha_design *design,
                              const struct ha_account_input *input, struct sim_err *err)
{
    const struct ha_design_request *request = input->request;
    const bool is_whole_input = request->slice == nullptr && !input->is_survey;
    struct sim_arena *arena = &design->arena;
    struct ha_yaml *names = ha_yaml_new_list(arena);
    const struct ha_yaml *accepted = nullptr;
    int code = 0;

    for (uint32_t i = 0; i < request->n_sets; i++) {
        if (strstr(request->set[i], HA_HARMLESS_KEY "=") != nullptr) {
            add_names(arena, names, request->set[i]);
        }
    }
    const uint32_t n_typed = names->n;

    if (ha_account_threats(&design->account) != 0) {
        code = ha_config_read_accepted(arena, request->config, &accepted, err);
    }
    for (uint32_t i = 0; code == 0 && accepted != nullptr && i < accepted->n; i++) {
        add_names(arena, names, ha_yaml_text_at(accepted->item[i], "doubt"));
    }
    for (uint32_t i = 0; i < names->n; i++) {
        const char *name = ha_yaml_text(names->item[i], "");

        if (!declare(design, name) && i < n_typed && is_whole_input) {
            ha_design_note_as(design, ha_idle(HA_MAJOR, HA_HARMLESS_KEY "=%s", name),
                              "no unread entry is called %.200s (see nines show)",
                              name);
        }
    }
    return code;
}

bool ha_account_excuses_file(const struct ha_account *account, const char *file)
{
    bool has_fault = false;

    for (uint32_t i = 0; i < account->n; i++) {
        const struct ha_account_entry *e = &account->entry[i];

        if (e->sort == HA_OF_FILE &&
            (file == nullptr || strcmp(e->place.file, file) == 0)) {
            if (!e->is_declared) {
                return false;
            }
            has_fault = true;
        }
    }
    return has_fault;
}

/* ---- closing ---- */

void ha_account_add_note(struct ha_notes *notes, struct sim_arena *arena,
                         const struct ha_account *account)
{
    const char *unread = ha_left_out_names(arena, account, HA_ON_ALL, MOST_IN_BRIEF);
    const char *all =
        ha_left_out_names(arena, account, HA_ON_ALL | HA_ON_FIGURES, MOST_IN_NOTE);

    if (all != nullptr) {
        ha_notes_put(notes, arena,
                     (struct ha_note){
                         .tag = unread != nullptr
                                    ? ha_left_out(HA_DECISIVE, "%s", unread)
                                    : HA_LEFT_OUT,
                         .text = sim_arena_printf(arena, "not simulated: %s", all)});
    }
}

/* A file that cannot be read has a row of its own in an audit. */
static void take_from_survey(struct ha_design *design, const struct ha_design *survey)
{
    for (uint32_t i = 0; survey != nullptr && i < survey->account.n; i++) {
        const struct ha_account_entry *e = &survey->account.entry[i];

        if (e->sort != HA_OF_FILE && (ha_entry_threats(e) & HA_ON_AVAILABILITY) != 0) {
            ha_account_add(&design->account, &design->arena, *e);
        }
    }
}

int ha_account_close(struct ha_design *design, const struct ha_account_input *input,
                     struct sim_err *err)
{
    const struct ha_design_request *request = input->request;

    if (request->slice != nullptr) {
        take_from_survey(design, request->original);
    } else {
        ha_account_add_objects(design, input);
        add_files(design, request);
    }
    if (!input->is_survey) {
        narrow(design, request);
    }
    const int code = apply_declarations(design, input, err);

    ha_account_add_note(&design->notes, &design->arena, &design->account);
    return code;
}

/* ---- files that contribute nothing ---- */

static int refuse_file(struct ha_design *design, uint32_t source,
                       const struct ha_design_request *request, unsigned questions,
                       struct sim_err *err)
{
    struct sim_arena *arena = &design->arena;
    struct ha_yaml *unread = ha_yaml_new_list(arena);
    const struct ha_account_entry *first = nullptr;

    for (uint32_t i = 0; i < design->account.n; i++) {
        const struct ha_account_entry *e = &design->account.entry[i];

        if (e->sort != HA_OF_OBJECT || ha_source_of(request, e->place) != source) {
            continue;
        }
        if (ha_entry_state(e) == HA_ACTS) {
            return 0;
        }
        if ((ha_entry_threats(e) & questions) != 0) {
            first = first != nullptr ? first : e;
            ha_yaml_append(arena, unread, ha_yaml_share_map(arena, e->object));
        }
    }
    int code = ha_refuse_known_kind(unread, err);

    if (code == 0 && first != nullptr) {
        code = ha_origin_error(err, &first->place,
                               "this file contributes nothing: nines does not read %s, "
                               "which %s",
                               ha_entry_words(arena, first), ha_entry_reason(first));
        sim_err_hint(err, "if it is harmless, leave the file out, or add %s%s%s",
                     ha_unread_flag(arena, &design->account, questions),
                     first->advice != nullptr ? ". " : "",
                     first->advice != nullptr ? first->advice : "");
    }
    return code;
}

int ha_account_check_files(struct ha_design *design,
                           const struct ha_design_request *request, struct sim_err *err)
{
    const unsigned questions =
        request->is_about_capacity ? HA_ON_CAPACITY : HA_ON_AVAILABILITY;
    const bool has_unread = (ha_account_threats(&design->account) & questions) != 0;
    int code = 0;

    for (uint32_t i = 0;
         has_unread && request->slice == nullptr && code == 0 && i < request->n_files;
         i++) {
        if (!ha_is_folder(request->file[i])) {
            code = refuse_file(design, i, request, questions, err);
        }
    }
    return code;
}
