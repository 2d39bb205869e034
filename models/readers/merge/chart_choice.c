/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The release is the first of:
 *
 *   1. --chart-version
 *   2. the version that an object names
 *   3. the last release that has all keys of the values; a note calls this a guess
 *
 * A verdict (nines show) does not guess, except for rendered values: it asks whether
 * the newest chart accepts the values. Other commands answer wherever they can. They
 * skip keys that the release has lost. They simulate keys that it does not have yet, so
 * that the gain of a newer chart can be found, but give no pass with them.
 */
#include "models/readers/merge/chart_choice.h"

#include <string.h>

#include "models/design/services/guess_words.h"
#include "models/readers/chart/schema.h"
#include "models/readers/chart/table.h"
#include "models/readers/merge/merge_state.h"
#include "models/text/set_path.h"
#include "models/text/shown_values.h"
#include "models/readers/chart/old_layout.h"
#include "models/readers/chart/chart_version.h"
#include "models/text/yaml_helm.h"

#define LAST_OLD_VERSION HA_CHART_VERSION(HA_CHART_OLDEST - 1, HA_CHART_LAST_PATCH)

static const char *version_text(const struct ha_input *input,
                                const struct ha_release_facts *release)
{
    const char *flag = input->request->chart_version;

    return flag != NULL ? flag : ha_yaml_text(release->chart_version, NULL);
}

static const char *named_text(const struct ha_merge *m)
{
    return version_text(m->input, &m->facts.release);
}

/* The minor number of a release; 0 if the text names none. */
static int minor_of(const char *text)
{
    const int version = ha_chart_version_read(text);

    return version > 0 ? HA_CHART_MINOR(version) : 0;
}

static int named_minor(const struct ha_merge *m)
{
    return minor_of(named_text(m));
}

/* True if the named version came out after the table was made. */
static bool is_newer_than_table(const struct ha_merge *m)
{
    const int version = ha_chart_version_read(named_text(m));
    const int minor = named_minor(m);

    return minor > ha_chart_newest() ||
           (minor >= HA_CHART_OLDEST && ha_chart_names_patch(version) &&
            version > ha_chart_last_version(minor));
}

/* True if the values may have keys that the table lacks. */
static bool allows_unknown(const struct ha_merge *m)
{
    return m->facts.release.is_rendered || is_newer_than_table(m);
}

/* Are these values in the layout from before 0.20? A new key rules that out. */
static bool are_old_values(const struct ha_merge *m, const struct ha_yaml *values)
{
    const int minor = named_minor(m);

    if (minor >= HA_CHART_OLDEST || ha_has_new_keys(values)) {
        return false;
    }
    if (m->facts.release.has_old_layout) {
        return true;
    }
    return !ha_has_new_keys(m->layers.values) &&
           (minor > 0 || ha_is_old_layout(values));
}

int ha_layers_check_values(struct ha_merge *m, const struct ha_yaml *values,
                           struct sim_err *err)
{
    const bool is_map = values != NULL && values->kind == HA_YAML_MAP;

    if (is_map && are_old_values(m, values)) {
        m->facts.release.has_old_layout = true;
        return 0;
    }
    return is_map && allows_unknown(m)
               ? 0
               : ha_schema_check_any(&m->layers.chart, values, err);
}

int ha_layers_choose_chart(struct ha_merge *m, struct sim_err *err)
{
    const int minor = named_minor(m);

    if (m->input->request->chart_version != NULL &&
        ha_chart_version_read(m->input->request->chart_version) < 0) {
        const int code = sim_err_set(err, SIM_ERR_USAGE,
                                     "--chart-version \"%.40s\" is not a version "
                                     "of the vCluster chart",
                                     m->input->request->chart_version);

        sim_err_hint(err, "write it as helm list shows it: --chart-version 0.%d.0",
                     ha_chart_newest() - 1);
        return code;
    }
    if (minor > 0) {
        m->layers.chart = ha_chart_of_version(ha_chart_version_read(named_text(m)));
    }
    if (minor > 0 && minor < HA_CHART_OLDEST && !ha_has_new_keys(m->layers.values)) {
        m->facts.release.has_old_layout = true;
    }
    return 0;
}

static int translate(struct ha_merge *m, struct ha_design *design, struct sim_err *err)
{
    const struct ha_old_values old =
        ha_old_layout_translate(m->arena, m->layers.values, named_text(m));

    m->layers.chart = ha_chart_of(HA_CHART_OLDEST);
    m->layers.values = ha_yaml_overlay(m->arena, old.translated, old.modern);
    design->has_old_layout = true;
    design->chart_version = LAST_OLD_VERSION;
    ha_merge_note_as(m, HA_ASSUMED,
                     "values from before chart 0.20, read as for its %s chart",
                     old.distro);
    ha_design_warn_as(
        design, HA_REMARK,
        "Any suggested change needs a current chart%s. In the vCluster CLI "
        "0.31, \"vcluster convert config\" converts most keys of a plain values file",
        ha_is_among(old.distro, "k3s|k0s") ? " and the K8s distro" : "");
    if (old.used != NULL) {
        ha_design_note(design, "these old keys are translated: %s", old.used);
    }
    if (old.ignored != NULL) {
        ha_design_note_as(design, ha_left_out(HA_MAJOR, "some old keys"),
                          "these old keys are ignored: %s", old.ignored);
    }
    return ha_schema_check_any(&m->layers.chart, m->layers.values, err);
}

/* Takes the last release that has all keys of the values. */
static int guess_release(struct ha_merge *m, struct sim_err *err)
{
    struct ha_misfits misfits = {.arena = m->arena,
                                 .allows_unknown = allows_unknown(m)};
    const int code =
        ha_schema_misfits(&m->layers.chart, m->layers.values, &misfits, err);

    if (code == 0 && misfits.gone.n > 0) {
        m->layers.chart = ha_chart_of(misfits.last);
        ha_merge_note_as(m, ha_assumed(HA_MINOR, "chart 0.%d", misfits.last),
                         "chart 0.%d assumed, the last with %s (--chart-version)",
                         misfits.last, ha_name_list_text(m->arena, &misfits.gone));
    }
    return code;
}

static int skip_misfits(struct ha_merge *m, struct ha_design *design,
                        struct sim_err *err)
{
    struct ha_misfits misfits = {
        .arena = m->arena, .drops = true, .allows_unknown = allows_unknown(m)};
    const int code =
        ha_schema_misfits(&m->layers.chart, m->layers.values, &misfits, err);

    if (misfits.unknown.n > 0) {
        ha_design_warn(
            design, "skipped keys that no chart up to %s has: %s",
            ha_chart_version_text(ha_chart_last_version(ha_chart_newest())).s,
            ha_name_list_text(m->arena, &misfits.unknown));
    }
    if (misfits.gone.n > 0) {
        ha_design_warn(design,
                       "skipped keys that chart 0.%d refuses: %s (valid up to 0.%d)",
                       m->layers.chart.minor,
                       ha_name_list_text(m->arena, &misfits.gone), misfits.last);
    }
    if (misfits.early.n > 0) {
        ha_design_warn(design,
                       "chart %s refuses %s; the answer holds after an upgrade to %s",
                       ha_chart_version_text(m->layers.chart.version).s,
                       ha_name_list_text(m->arena, &misfits.early),
                       ha_chart_version_text(misfits.first).s);
    }
    return code;
}

/* A Secret that the chart has rendered holds all defaults that the user did not delete.
 * One written by hand, with a few keys, still needs them. */
static bool is_complete(const struct ha_merge *m)
{
    return m->facts.release.is_rendered &&
           2 * m->layers.values->n > m->layers.chart.defaults->n;
}

static void note_named_version(struct ha_merge *m)
{
    const int minor = named_minor(m);

    if (ha_chart_version_read(named_text(m)) == HA_CHART_UNREADABLE) {
        ha_merge_note_as(m, HA_ASSUMED,
                         "\"%.40s\" names no version of the chart (--chart-version)",
                         named_text(m));
    } else if (minor > 0 && minor != m->layers.chart.minor) {
        ha_merge_note_as(m, ha_assumed(HA_MINOR, "chart 0.%d", m->layers.chart.minor),
                         "chart 0.%d is read as 0.%d, the nearest that %s", minor,
                         m->layers.chart.minor,
                         minor > m->layers.chart.minor ? "nines knows"
                                                       : "has these keys");
    } else if (is_newer_than_table(m)) {
        const struct ha_version_text known =
            ha_chart_version_text(m->layers.chart.version);

        ha_merge_note_as(m, ha_assumed(HA_MINOR, "chart %s", known.s),
                         "chart %s is read as %s, the nearest that nines knows",
                         ha_chart_version_text(ha_chart_version_read(named_text(m))).s,
                         known.s);
    }
}

/* A headless release is the half of an isolated control plane that holds only the
 * workloads. Old and new layout have their own key for it. */
static int refuse_headless(const struct ha_merge *m, struct sim_err *err)
{
    const struct ha_yaml *headless = ha_yaml_at(
        m->layers.values, m->facts.release.has_old_layout
                              ? "headless"
                              : "experimental.isolatedControlPlane.headless");
    int code;

    if (strcmp(ha_yaml_text(headless, ""), "true") != 0) {
        return 0;
    }
    code = ha_yaml_error(err, headless, "a headless release runs no control plane");
    sim_err_hint(err,
                 "give the values of the release that runs it, in the other cluster");
    return code;
}

int ha_layers_settle_chart(struct ha_merge *m, bool is_verdict,
                           struct ha_design *design, struct sim_err *err)
{
    const int minor = named_minor(m);
    const bool is_exact = is_verdict && !allows_unknown(m);
    int code = is_verdict ? 0 : refuse_headless(m, err);

    if (code != 0) {
        return code;
    }
    if (m->facts.release.has_old_layout && (minor > 0 || !is_verdict)) {
        return translate(m, design, err);
    }
    if (minor == 0 && !is_exact) {
        code = guess_release(m, err);
    }
    if (code == 0) {
        code = is_exact ? ha_schema_check(&m->layers.chart, m->layers.values, err)
                        : skip_misfits(m, design, err);
    }
    note_named_version(m);
    design->chart_version =
        minor == m->layers.chart.minor
            ? ha_chart_version_read(named_text(m))
            : HA_CHART_VERSION(m->layers.chart.minor, HA_CHART_LAST_PATCH);
    if (is_complete(m)) {
        m->layers.chart.defaults = ha_yaml_new_map(m->arena);
    }
    return code;
}

/* A version without its patch number is an assumed one, or the upper end of a range. */
const char *ha_chart_new_key_words(struct sim_arena *arena,
                                   const struct ha_design *design, const char *setting)
{
    if (ha_chart_names_patch(design->chart_version) || design->has_old_layout) {
        return NULL;
    }
    const struct ha_set_path path = ha_set_path_of(arena, setting);
    const struct ha_chart_key *key = ha_chart_of(HA_CHART_OLDEST).root;
    const struct ha_yaml *written = design->user_values;
    int known = HA_CHART_OLDEST; /* the user's own keys need this release */

    for (uint32_t i = 0; i < path.n && key != NULL; i++) {
        key = ha_chart_below(key, path.step[i].text);
        written = ha_yaml_get(written, path.step[i].text);
        if (key != NULL && key->first > known && written == NULL) {
            return sim_arena_printf(arena,
                                    "%s needs vCluster chart %s or later; older "
                                    "charts refuse this key.",
                                    key->name, ha_chart_first_text(key).s);
        }
        known = key != NULL ? key->first : known;
    }
    return NULL;
}

/* Helm refuses such values, so the pods that they describe are never created. */
void ha_layers_doubt_chart(const struct ha_input *input, const struct ha_layers *layers,
                           const struct ha_release_facts *release,
                           struct ha_design *design)
{
    struct sim_arena *arena = &design->arena;
    struct ha_misfits misfits = {.arena = layers->arena, .allows_unknown = true};
    struct sim_err ignored;

    if (minor_of(version_text(input, release)) <= 0 || release->has_old_layout ||
        design->main == NULL ||
        ha_schema_misfits(&layers->chart, layers->values, &misfits, &ignored) != 0 ||
        misfits.early.n == 0) {
        return;
    }
    const struct ha_guess doubt = {
        .workload = design->main,
        .flag = sim_arena_printf(arena, "--chart-version %s",
                                 ha_chart_version_text(misfits.first).s),
        .taken =
            sim_arena_printf(arena, "%.*s=null", (int)strcspn(misfits.early.text, ","),
                             misfits.early.text),
        .taken_words = "runs with a chart that accepts all its values",
        .other_words = "is not installed",
        .limit = sim_arena_printf(arena, "Chart %s refuses these values.",
                                  ha_chart_version_text(layers->chart.version).s),
        .blocks_pods = true};

    ha_design_add_guess(design, doubt);
}
