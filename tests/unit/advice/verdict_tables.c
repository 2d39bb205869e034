/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The verdicts on requirements and on changes, from given evidence. */
#include <criterion/criterion.h>
#include <string.h>

#include "models/advice/changes/verdict.h"

#define MET    HA_SLO_MET
#define MISSED HA_SLO_MISSED
#define OPEN   HA_SLO_OPEN
#define NONE   HA_SURVIVES_NONE
#define NODE   HA_SURVIVES_NODE
#define ZONE   HA_SURVIVES_ZONE

Test(verdict_tables, a_requirement_is_met_only_under_both_readings)
{
    static const struct {
        const char *what;
        bool has_slo;
        enum ha_survives survive;
        struct ha_evidence evidence;
        enum ha_verdict all;
    } rows[] = {
        {"no demand", false, NONE, {.input.is_unreachable = true}, MET},
        {"SLO, both", true, NONE, {.own.slo = MET, .cautious.slo = MET}, MET},
        {"SLO, first", true, NONE, {.own.slo = MET, .cautious.slo = MISSED}, OPEN},
        {"SLO, second", true, NONE, {.own.slo = MISSED, .cautious.slo = MET}, OPEN},
        {"SLO, none", true, NONE, {.own.slo = MISSED, .cautious.slo = MISSED}, MISSED},
        {"SLO, unknown", true, NONE, {.own.slo = MET, .cautious.slo = OPEN}, OPEN},
        {"SLO, at most", true, NONE, {.own.slo = MISSED, .cautious.slo = OPEN}, MISSED},
        {"zone has node",
         false,
         NODE,
         {.own = {MET, true, ZONE, false}, .cautious = {MET, true, ZONE, false}},
         MET},
        {"node lacks zone",
         false,
         ZONE,
         {.own = {MET, true, NODE, false}, .cautious = {MET, true, NODE, false}},
         MISSED},
        {"weak suspect",
         false,
         NODE,
         {.own = {MET, true, ZONE, false}, .cautious = {MET, true, NONE, false}},
         OPEN},
        {"no second reading", false, NODE, {.own = {MET, true, ZONE, false}}, OPEN},
        {"no figures", false, NODE, {.own.slo = OPEN}, OPEN},
        {"a miss beats a doubt",
         true,
         ZONE,
         {.own = {OPEN, true, NODE, false}, .cautious = {OPEN, true, NODE, false}},
         MISSED},
        {"unreachable", true, NONE, {.input.is_unreachable = true}, MISSED},
        {"recovery", false, NONE, {.lacks_recovery = true}, MISSED}};

    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        const struct ha_requirements demand = {.slo.is_asked = rows[i].has_slo,
                                               .survive.loss = rows[i].survive};

        cr_expect_eq(ha_judge(&demand, &rows[i].evidence).all, rows[i].all, "%s",
                     rows[i].what);
    }
}

Test(verdict_tables, a_failure_during_a_drain_is_required_beside_the_others)
{
    static const struct {
        const char *choice;
        struct ha_outcome own, cautious;
        enum ha_verdict all;
    } rows[] = {
        {"drain", {MET, true, ZONE, false}, {MET, true, ZONE, false}, MISSED},
        {"drain", {MET, true, NODE, true}, {MET, true, NODE, true}, MET},
        {"drain", {MET, true, ZONE, true}, {MET, true, ZONE, false}, OPEN},
        {"zone,drain", {MET, true, NODE, true}, {MET, true, NODE, true}, MISSED},
        {"zone,drain", {MET, true, ZONE, true}, {MET, true, ZONE, true}, MET},
        {"zone", {MET, true, ZONE, false}, {MET, true, ZONE, false}, MET}};

    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        struct ha_requirements demand = {.slo.is_asked = false};
        const struct ha_evidence evidence = {.own = rows[i].own,
                                             .cautious = rows[i].cautious};

        char words[32];
        char *rest = words;

        snprintf(words, sizeof(words), "%s", rows[i].choice);
        while (rest != NULL) {
            cr_assert(ha_tolerance_add(&demand.survive, strsep(&rest, ",")));
        }
        cr_expect_eq(ha_judge(&demand, &evidence).all, rows[i].all, "row %zu", i);
    }
}

Test(verdict_tables, the_reason_tells_whether_another_design_would_help)
{
    static const struct {
        enum ha_survives needed, drilled;
        struct ha_input_evidence input;
        enum ha_reason reason;
        bool suffices;
    } rows[] = {
        {NODE,
         ZONE,
         {.today.failure = ZONE, .luck.failure = ZONE},
         HA_REASON_NONE,
         true},
        {ZONE, ZONE, {.luck.failure = NODE}, HA_REASON_LUCK, false},
        {ZONE,
         ZONE,
         {.today.failure = NODE, .unread = HA_ON_ALL},
         HA_REASON_TODAY,
         true},
        {ZONE,
         NODE,
         {.today.failure = ZONE, .unread = HA_ON_ALL},
         HA_REASON_DRILL,
         false},
        {ZONE, NODE, {.outside_losses = HA_LOSE_ZONES}, HA_REASON_OUTSIDE, false},
        {NODE, NONE, {.outside_losses = HA_LOSE_ZONES}, HA_REASON_DRILL, false},
        {ZONE, ZONE, {.is_unbounded = true}, HA_REASON_DOUBT, true},
        {ZONE, ZONE, {.unread = HA_ON_ALL}, HA_REASON_UNREAD, true},
        {ZONE,
         ZONE,
         {.unread = HA_ON_ALL, .luck.failure = ZONE},
         HA_REASON_UNREAD,
         false}};

    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        const struct ha_requirements demand = {.survive.loss = rows[i].needed};
        const struct ha_outcome found = {MET, true, rows[i].drilled, false};
        const struct ha_evidence evidence = {
            .own = found, .cautious = found, .input = rows[i].input};
        const struct ha_judgement j = ha_judge(&demand, &evidence);

        cr_expect_eq(j.reason, rows[i].reason, "row %zu", i);
        cr_expect_eq(j.suffices, rows[i].suffices, "row %zu", i);
    }
}

Test(verdict_tables, an_unread_entry_costs_only_the_passes_that_it_could_defeat)
{
    const struct ha_requirements slo = {.slo.is_asked = true};
    const struct ha_requirements zone = {.survive.loss = ZONE};
    const struct ha_requirements drain = {.survive = {NODE, .has_drain = true}};
    const struct ha_requirements rto = {.recovery.has_rto = true};
    const struct ha_requirements rpo = {.recovery.has_rpo = true};
    const struct {
        struct ha_requirements demand;
        unsigned unread;
        enum ha_verdict all;
    } rows[] = {{{}, HA_ON_ALL, MET},
                {slo, HA_ON_DOWNTIME, OPEN},
                {slo, HA_ON_ALL & ~HA_ON_DOWNTIME, MET},
                {zone, HA_ON_FAILURE, OPEN},
                {zone, HA_ON_ALL & ~HA_ON_FAILURE, MET},
                {drain, HA_ON_FAILURE, OPEN},
                {drain, HA_ON_DRAIN, OPEN},
                {drain, HA_ON_DOWNTIME | HA_ON_CAPACITY, MET},
                {rto, HA_ON_FAILURE, OPEN},
                {rpo, HA_ON_FAILURE, OPEN},
                {rto, HA_ON_CAPACITY, MET}};

    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        const struct ha_outcome sound = {MET, true, ZONE, true};
        const struct ha_evidence evidence = {
            .own = sound, .cautious = sound, .input.unread = rows[i].unread};

        cr_expect_eq(ha_judge(&rows[i].demand, &evidence).all, rows[i].all, "row %zu",
                     i);
    }
}

#define TOLERATES(first, second)                                                       \
    .own = {MET, true, first, false}, .cautious = {MET, true, second, false},          \
    .downtime_s = 1000
#define SOUND TOLERATES(ZONE, ZONE)

static const struct ha_change_harm link = {.kind = HA_CHANGE_LACKS};
static const struct ha_change_harm data = {.kind = HA_CHANGE_LOSES_DATA};
static const struct ha_change_harm error = {.kind = HA_CHANGE_NEW_ERROR};
static const struct ha_change_harm migration = {.kind = HA_CHANGE_MIGRATION};
static const struct ha_change_harm unread = {.kind = HA_CHANGE_UNREAD_INPUT};

static const struct {
    struct ha_revised before, after;
    double low_s, high_s; /* more downtime; unknown if low_s > high_s */
    enum ha_change_kind kind;
    enum ha_verdict verdict;
} changes[] = {
    {{SOUND}, {SOUND}, 0, 0, HA_CHANGE_HARMLESS, MET},
    {{SOUND}, {SOUND}, -50, 99, HA_CHANGE_HARMLESS, MET},
    {{SOUND}, {SOUND}, -50, 101, HA_CHANGE_VAGUE, OPEN},
    {{SOUND}, {SOUND}, 1, 0, HA_CHANGE_VAGUE, OPEN},
    {{SOUND}, {SOUND}, 1, 2, HA_CHANGE_ADDS_DOWNTIME, MISSED},
    /* Under 1% of the downtime, an addition must be twice its margin of error. */
    {{SOUND}, {SOUND}, 1, 3, HA_CHANGE_ADDS_DOWNTIME, MISSED},
    {{SOUND}, {SOUND}, 1, 4, HA_CHANGE_HARMLESS, MET},
    {{SOUND}, {SOUND}, 1, 18, HA_CHANGE_HARMLESS, MET},
    {{SOUND}, {SOUND}, 1, 20, HA_CHANGE_ADDS_DOWNTIME, MISSED},
    {{SOUND}, {TOLERATES(NODE, NODE)}, -90, -80, HA_CHANGE_SURVIVES_LESS, MISSED},
    {{SOUND}, {SOUND, .loses_drain = true}, -90, -80, HA_CHANGE_SURVIVES_LESS, MISSED},
    {{SOUND}, {TOLERATES(ZONE, NONE)}, 0, 0, HA_CHANGE_IN_DOUBT, OPEN},
    {{SOUND},
     {TOLERATES(ZONE, NONE), .has_old_doubts = true},
     0,
     0,
     HA_CHANGE_HARMLESS,
     MET},
    {{SOUND},
     {TOLERATES(NONE, NONE), .is_repair = true},
     1,
     2,
     HA_CHANGE_HARMLESS,
     MET},
    {{SOUND}, {SOUND, .is_repair = true, .harm = &link}, 0, 0, HA_CHANGE_LACKS, MISSED},
    {{SOUND}, {SOUND, .harm = &data}, -90, -80, HA_CHANGE_LOSES_DATA, MISSED},
    {{SOUND}, {SOUND, .harm = &error}, 0, 0, HA_CHANGE_NEW_ERROR, MISSED},
    {{SOUND}, {SOUND, .harm = &migration}, -90, -80, HA_CHANGE_MIGRATION, OPEN},
    {{SOUND}, {SOUND, .harm = &migration}, 1, 2, HA_CHANGE_ADDS_DOWNTIME, MISSED},
    {{SOUND}, {SOUND, .harm = &unread}, -90, -80, HA_CHANGE_UNREAD_INPUT, OPEN},
    {{SOUND}, {SOUND, .harm = &unread}, 1, 2, HA_CHANGE_ADDS_DOWNTIME, MISSED},
    {{SOUND}, {SOUND, .is_unsure = true}, 0, 0, HA_CHANGE_UNSURE, OPEN},
    {{SOUND}, {.is_unplaced = true}, 1, 0, HA_CHANGE_UNPLACED, MISSED},
    {{SOUND}, {.is_unread = true}, 1, 0, HA_CHANGE_UNREAD, MISSED},
    {{SOUND},
     {SOUND, .lost_domain = "rack", .domain_verdict = MISSED},
     0,
     0,
     HA_CHANGE_SURVIVES_LESS,
     MISSED},
    {{SOUND},
     {SOUND, .lost_domain = "rack", .domain_verdict = OPEN},
     0,
     0,
     HA_CHANGE_IN_DOUBT,
     OPEN},
    {{SOUND}, {.is_unreachable = true}, 0, 0, HA_CHANGE_UNREACHABLE, MISSED},
    {{.is_unread = true}, {SOUND, .is_changed = true}, 1, 0, HA_CHANGE_HARMLESS, MET},
    {{.is_unplaced = true}, {.is_unplaced = true}, 1, 0, HA_CHANGE_HARMLESS, MET},
    {{.is_unplaced = true},
     {.is_unplaced = true, .is_changed = true},
     1,
     0,
     HA_CHANGE_UNJUDGED,
     OPEN},
    {{.is_unplaced = true},
     {.is_unplaced = true, .harm = &link},
     1,
     0,
     HA_CHANGE_LACKS,
     MISSED}};

Test(verdict_tables, a_change_fails_for_its_worst_new_reason)
{
    for (size_t i = 0; i < sizeof(changes) / sizeof(*changes); i++) {
        const double low = changes[i].low_s;
        const double high = changes[i].high_s;
        const struct ha_change_verdict found = ha_judge_change(
            &changes[i].before, &changes[i].after,
            (struct sim_estimate){(low + high) / 2, low, high, low <= high},
            (struct sim_estimate){.is_known = false});

        cr_expect_eq(found.kind, changes[i].kind, "row %zu: %s", i,
                     ha_change_id(found.kind));
        cr_expect_eq(found.verdict, changes[i].verdict, "row %zu", i);
    }
}
