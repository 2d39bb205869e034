/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Traces and repeated drills as JSON and CSV, for other programs. Times are in seconds
 * since the beginning of the year or of the drill. What never ended is null in JSON and
 * empty in CSV.
 */
#include <inttypes.h>

#include "cli/views/trace_view.h"
#include "models/text/version.h"

static const char *const weight_word[] = {[HA_TRACE_DETAIL] = "detail",
                                          [HA_TRACE_STEP] = "step",
                                          [HA_TRACE_ROOT] = "failure"};

static json_t *services_of(const struct sim_model *model, uint64_t down)
{
    json_t *list = json_array();

    for (uint32_t s = 0; s < model->n_services; s++) {
        if ((down >> s & 1) != 0) {
            json_array_append_new(list, json_string(model->service[s]));
        }
    }
    return list;
}

static json_t *outage_of(const struct ha_trace *t, const struct ha_trace_outage *o)
{
    json_t *chain = json_array();

    for (uint32_t i = 0; i < o->chain.n; i++) {
        json_array_append_new(chain, json_string(o->chain.link[i].text));
    }
    return json_pack("{s:s, s:s, s:f, s:o, s:o}", "service",
                     t->target->model->service[o->service], "cause", o->cause,
                     "began_s", o->began_s - t->from_s, "duration_s",
                     cli_json_number(o->ended_s - o->began_s), "chain", chain);
}

static json_t *events_of(const struct ha_trace *t)
{
    json_t *list = json_array();

    for (size_t i = 0; i < t->line.n_events; i++) {
        const struct sim_event *e = &t->line.event[i];

        if (e->text[0] != '\0' && e->time_s >= t->from_s) {
            json_array_append_new(
                list, json_pack("{s:f, s:s, s:o, s:o}", "time_s", e->time_s - t->from_s,
                                "kind", weight_word[t->mark[i].weight], "text",
                                cli_json_text(e->text), "down",
                                services_of(t->target->model, e->down_after)));
        }
    }
    return list;
}

static json_t *range_of(const struct ha_measure *m)
{
    return m->has_range
               ? json_pack("{s:o, s:o}", "at_least_s", cli_json_number(m->at_least_s),
                           "at_most_s", cli_json_number(m->at_most_s))
               : json_null();
}

static json_t *measures_of(const struct ha_measuring *m)
{
    json_t *list = json_array();

    for (uint32_t i = 0; i < m->n; i++) {
        json_array_append_new(
            list, json_pack("{s:s, s:o, s:o, s:b}", "name", m->measure[i].name,
                            "value_s", cli_json_number(m->value_s[i]), "expected",
                            range_of(&m->measure[i]), "met",
                            ha_measure_is_met(&m->measure[i], m->value_s[i])));
        if (m->measure[i].kind == HA_MEASURE_FAILING) {
            cli_json_set(json_array_get(list, i), "largest_share",
                         cli_json_number(m->largest_share[i]));
        }
    }
    return list;
}

static void put_scenario(json_t *root, const char *name)
{
    if (name != NULL) {
        json_object_set_new(root, "scenario", json_string(name));
    }
}

json_t *cli_trace_json(const void *trace_answer)
{
    const struct cli_trace_answer *v = trace_answer;
    const struct ha_trace *t = v->trace;
    json_t *outages = json_array();
    json_t *root;

    for (size_t i = 0; i < t->n_outages; i++) {
        json_array_append_new(outages, outage_of(t, &t->outage[i]));
    }
    root =
        json_pack("{s:s, s:s, s:s, s:I, s:I, s:f, s:o, s:o}", "schema",
                  "nines.trace/v1", "version", HA_VERSION, "name", t->target->name,
                  "seed", (json_int_t)t->seed, "year", (json_int_t)t->year, "length_s",
                  t->to_s - t->from_s, "outages", outages, "events", events_of(t));
    put_scenario(root, v->subject->name);
    json_object_set(root, "other_reading", v->subject->other_tree);
    if (v->measured != NULL) {
        json_object_set_new(root, "measures", measures_of(v->measured));
    }
    return root;
}

/* One row an event. */
json_t *cli_trace_rows(const void *trace_answer)
{
    const struct ha_trace *t = ((const struct cli_trace_answer *)trace_answer)->trace;
    json_t *rows = cli_rows("time_s,kind,text,services_down");
    json_t *events = events_of(t);

    for (size_t i = 0; i < json_array_size(events); i++) {
        const json_t *e = json_array_get(events, i);
        const json_t *down = json_object_get(e, "down");
        json_t *names = json_string("");

        for (size_t k = 0; k < json_array_size(down); k++) {
            json_t *longer =
                json_sprintf("%s%s%s", json_string_value(names), k > 0 ? " " : "",
                             json_string_value(json_array_get(down, k)));

            json_decref(names);
            names = longer;
        }
        cli_json_push(rows, json_pack("[O, O, O, o]", json_object_get(e, "time_s"),
                                      json_object_get(e, "kind"),
                                      json_object_get(e, "text"), names));
    }
    json_decref(events);
    return rows;
}

json_t *cli_state_json(const void *state_answer)
{
    const struct cli_state_answer *a = state_answer;
    const struct ha_snapshot *s = &a->snapshot;
    json_t *pods = json_array();

    for (const struct ha_snapshot_pod *pod = s->pod; pod < s->pod + s->n_pods; pod++) {
        cli_json_push(pods, json_pack("{s:o, s:o, s:o, s:o, s:b}", "name",
                                      cli_json_text(pod->name), "node",
                                      cli_json_text_or_null(pod->node), "state",
                                      cli_json_text(pod->state), "volume",
                                      cli_json_text_or_null(pod->volume), "works",
                                      pod->works));
    }
    return json_pack(
        "{s:s, s:s, s:f, s:o, s:o, s:o, s:o, s:{s:i, s:i, s:i}, s:o}", "schema",
        "nines.state/v1", "version", HA_VERSION, "at_s", a->at_s, "down",
        services_of(a->trace->target->model, s->down), "etcd",
        s->has_etcd
            ? json_pack("{s:o, s:i, s:i, s:i}", "leader", cli_json_text(s->etcd_leader),
                        "members", (int)s->n_members, "up", (int)s->members_up,
                        "needed", (int)s->quorum)
            : json_null(),
        "lease", cli_json_text_or_null(s->lease), "controllers",
        cli_json_text_or_null(s->controllers), "nodes", "count", (int)s->n_nodes,
        "ready", (int)s->n_ready, "down_but_ready", (int)s->n_unnoticed, "pods", pods);
}

/* ---- repeated drills ---- */

json_t *cli_repeats_json(const void *repeats_answer)
{
    const struct cli_repeats_answer *a = repeats_answer;
    const struct ha_repeats *r = a->repeats;
    json_t *measures = json_array();
    json_t *root;

    for (uint32_t m = 0; m < r->n_measures; m++) {
        json_t *values = json_array();

        for (uint32_t i = 0; i < r->n; i++) {
            json_array_append_new(
                values, cli_json_number(r->value_s[(size_t)i * r->n_measures + m]));
        }
        json_array_append_new(
            measures,
            json_pack("{s:s, s:o, s:o, s:o, s:o, s:f, s:o}", "name", r->measure[m].name,
                      "p5_s", cli_json_number(ha_repeats_quantile(r, m, 0.05)),
                      "median_s", cli_json_number(ha_repeats_quantile(r, m, 0.5)),
                      "p95_s", cli_json_number(ha_repeats_quantile(r, m, 0.95)),
                      "expected", range_of(&r->measure[m]), "met_share",
                      ha_repeats_met(r, m), "values_s", values));
    }
    root = json_pack("{s:s, s:s, s:I, s:i, s:o}", "schema", "nines.drill/v1", "version",
                     HA_VERSION, "first_seed", (json_int_t)r->seed, "repetitions",
                     (int)r->n, "measures", measures);
    put_scenario(root, a->subject->name);
    return root;
}

/* One row a repetition, one column a measure. */
json_t *cli_repeats_rows(const void *repeats_answer)
{
    const struct ha_repeats *r =
        ((const struct cli_repeats_answer *)repeats_answer)->repeats;
    json_t *rows = cli_rows("seed");

    for (uint32_t m = 0; m < r->n_measures; m++) {
        cli_json_push(json_array_get(rows, 0), cli_json_text(r->measure[m].name));
    }
    for (uint32_t i = 0; i < r->n; i++) {
        json_t *row = json_pack("[o]", json_sprintf("%" PRIu64, r->seed + i));

        for (uint32_t m = 0; m < r->n_measures; m++) {
            cli_json_push(row,
                          cli_json_number(r->value_s[(size_t)i * r->n_measures + m]));
        }
        cli_json_push(rows, row);
    }
    return rows;
}
