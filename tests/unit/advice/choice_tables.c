/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rule that chooses a design, on given figures. The first design is the present
 * one. */
#include <criterion/criterion.h>

#include "models/advice/choice/choice_rule.h"
#include "models/advice/choice/short_runs.h"

#define N 3

/* Minutes of downtime a year and dollars a month, then the verdict on the SLO. */
#define IS(minutes, usd, slo)                                                          \
    .downtime_s = 60.0 * (minutes), .price = (usd), .verdict = HA_SLO_##slo
#define HAS(minutes, usd) IS(minutes, usd, OPEN)

#define TAKES(kind, s) .outcomes.of[HA_OUTCOME_##kind] = {true, s, s, s, .high_s = (s)}

#define BUT(objection) .has[HA_##objection] = true

#define SYNCS(s) TAKES(CONTROL_PAUSE, s)

struct row {
    const char *what;
    uint32_t winner;
    struct ha_contender offer[N];
};

static struct ha_contest contest_of(struct row *row, double margin_s, double *noise_s)
{
    static const uint32_t order[N] = {0, 1, 2};

    for (struct ha_contender *o = row->offer; o < row->offer + N; o++) {
        o->factor = 1;
        o->met_share = (struct sim_estimate){0.95, 0.94, 0.96, true};
        o->estimate_s = (struct sim_estimate){o->downtime_s, o->downtime_s - margin_s,
                                              o->downtime_s + margin_s, true};
    }
    return (struct ha_contest){
        .n = N, .offer = row->offer, .noise_s = noise_s, .order = order};
}

static void check(struct row *rows, size_t n, bool has_slo)
{
    static double unmeasured[N * N];

    for (struct row *row = rows; row < rows + n; row++) {
        struct ha_contest c = contest_of(row, 1, unmeasured);

        c.has_slo = has_slo;
        cr_expect_eq(ha_contest_choose(&c, false).design, row->winner, "%s", row->what);
        cr_expect_eq(c.wanted, 0, "%s", row->what);

        c.offer = (struct ha_contender[]){row->offer[2], row->offer[1], row->offer[0]};
        c.order = (const uint32_t[]){2, 1, 0};
        c.present = 2;
        cr_expect_eq(ha_contest_choose(&c, false).design, 2 - row->winner,
                     "%s, in reverse", row->what);
    }
}

Test(choice_tables, money_must_buy_a_twentieth_of_the_downtime)
{
    struct row rows[] = {
        {"4% is too little", 0, {{HAS(50, 30)}, {HAS(49, 50)}, {HAS(48, 70)}}},
        {"10% is enough", 1, {{HAS(50, 30)}, {HAS(45, 50)}, {HAS(44, 70)}}},
        {"a small saving", 0, {{HAS(50, 30)}, {HAS(50, 25)}, {HAS(50, 70)}}},
        {"a large saving", 1, {{HAS(50, 30)}, {HAS(51, 20)}, {HAS(50, 70)}}},
        {"a licence",
         0,
         {{HAS(50, 30)}, {HAS(50, 9), .is_licensed = true}, {HAS(50, 70)}}},
        {"free tolerance",
         2,
         {{HAS(50, 30)}, {HAS(50, 30)}, {HAS(51, 30), .tolerance = 4}}},
        {"only spot", 0, {{HAS(50, 30)}, {HAS(40, 9), BUT(ONLY_SPOT)}, {HAS(50, 70)}}},
        {"unreliable",
         0,
         {{HAS(50, 30)}, {HAS(9, 30), .is_unreliable = true}, {HAS(50, 70)}}},
        {"a failure is given up",
         2,
         {{HAS(50, 70)}, {HAS(50, 30), BUT(GIVES_UP_FAILURE)}, {HAS(50, 50)}}}};

    check(rows, sizeof(rows) / sizeof(*rows), false);
}

/* The present design has far more downtime, and the others are in the order of their
 * names, as "125 racks" and "2 racks" are. */
Test(choice_tables, a_tie_buys_no_racks)
{
    struct row rows[] = {
        {"equal rows",
         2,
         {{HAS(90, 30)}, {HAS(50, 30), .n_places = 125}, {HAS(50, 30), .n_places = 2}}},
        {"4% is too little",
         2,
         {{HAS(90, 30)}, {HAS(48, 30), .n_places = 125}, {HAS(50, 30), .n_places = 2}}},
        {"10% is enough",
         1,
         {{HAS(90, 30)}, {HAS(45, 30), .n_places = 125}, {HAS(50, 30), .n_places = 2}}},
        {"they tolerate more",
         1,
         {{HAS(90, 30)},
          {HAS(50, 30), .n_places = 3, .tolerance = 2},
          {HAS(50, 30), .n_places = 2}}},
        {"they cost less",
         1,
         {{HAS(90, 30)}, {HAS(50, 29), .n_places = 3}, {HAS(50, 30), .n_places = 2}}},
        {"they need fewer pods",
         1,
         {{HAS(90, 30)},
          {HAS(50, 30), .n_places = 3, .n_pods = 3},
          {HAS(50, 30), .n_places = 2, .n_pods = 5}}},
        {"they are there today",
         0,
         {{HAS(50, 30), .n_places = 125},
          {HAS(50, 30), .n_places = 2},
          {HAS(90, 30)}}}};

    check(rows, sizeof(rows) / sizeof(*rows), false);
}

/* An estimate with its margin of error. */
#define ABOUT(x, margin)                                                               \
    {                                                                                  \
        (x), (x) - (margin), (x) + (margin), true                                      \
    }

/* The present design is down for 1,000 to 1,100 s. The others are unreliable, and the
 * third costs more. */
Test(choice_tables, an_unreliable_design_wins_only_if_it_is_far_ahead)
{
    static const struct {
        const char *what;
        struct sim_estimate second_s, third_s;
        int tolerance;
        uint32_t winner;
    } rows[] = {
        {"a far lower bound", {1, 0, 90, true}, {1, 0, 5000, true}, 0, 1},
        {"a slightly lower bound", {1, 0, 200, true}, {1, 0, 5000, true}, 0, 0},
        {"no bound, but the drills agree",
         {9, 0, 5000, true},
         {50, 0, 5000, true},
         2,
         1},
        {"the drills and a small lead", {20, 0, 5000, true}, {50, 0, 5000, true}, 2, 0},
        {"noise buys nothing", {9, 0, 90, true}, {0.1, 0, 1, true}, 2, 1},
        {"only the third is far ahead", {500, 0, 5000, true}, {1, 0, 9, true}, 0, 2},
        {"no estimate", {0, 0, 0, false}, {0, 0, 0, false}, 2, 0}};

    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        double unmeasured[N * N] = {0};
        struct row row = {.offer = {{HAS(17.5, 30)}, {HAS(0, 30)}, {HAS(0, 50)}}};
        struct ha_contest c = contest_of(&row, 50, unmeasured);

        for (uint32_t k = 1; k < N; k++) {
            c.offer[k].estimate_s = k == 1 ? rows[i].second_s : rows[i].third_s;
            c.offer[k].downtime_s = c.offer[k].estimate_s.high;
            c.offer[k].tolerance = rows[i].tolerance;
            c.offer[k].is_unreliable = true;
        }
        cr_expect_eq(ha_contest_choose(&c, false).design, rows[i].winner, "%s",
                     rows[i].what);
        cr_expect_eq(ha_contest_choose(&c, false).design, rows[i].winner, "%s, again",
                     rows[i].what);
    }
}

#define WRITTEN_SYNCS(s)                                                               \
    .written.outcomes.of[HA_OUTCOME_CONTROL_PAUSE] = {true, s, s, s, .high_s = (s)}

/* The third design is too expensive to tie. */
Test(choice_tables, files_that_tie_with_their_fixes_are_compared_as_written)
{
    struct row rows[] = {
        {"it tolerates more",
         1,
         {{HAS(50, 30)},
          {HAS(50, 30), .written.sturdiness.tolerance = 4, .written.n_fixes = 1},
          {HAS(50, 70), .written.sturdiness.tolerance = 8}}},
        {"a lower risk",
         1,
         {{HAS(50, 30), .written.sturdiness.risk = ABOUT(0.37, 0.04)},
          {HAS(50, 30), .written.sturdiness.risk = ABOUT(0.24, 0.04)},
          {HAS(50, 70)}}},
        {"a lower risk by chance",
         0,
         {{HAS(50, 30), .written.sturdiness.risk = ABOUT(0.37, 0.1)},
          {HAS(50, 30), .written.sturdiness.risk = ABOUT(0.3, 0.1)},
          {HAS(50, 70)}}},
        {"less downtime",
         1,
         {{HAS(50, 30), .written.downtime_s = ABOUT(60, 1)},
          {HAS(50, 30), .written.downtime_s = ABOUT(50, 1)},
          {HAS(50, 70)}}},
        {"4% less downtime",
         0,
         {{HAS(50, 30), .written.downtime_s = ABOUT(52, 0.1)},
          {HAS(50, 30), .written.downtime_s = ABOUT(50, 0.1)},
          {HAS(50, 70)}}},
        {"less downtime by chance",
         0,
         {{HAS(50, 30), .written.downtime_s = ABOUT(60, 20)},
          {HAS(50, 30), .written.downtime_s = ABOUT(50, 1)},
          {HAS(50, 70)}}},
        {"a better outcome",
         1,
         {{HAS(50, 30), WRITTEN_SYNCS(77)},
          {HAS(50, 30), WRITTEN_SYNCS(22)},
          {HAS(50, 70)}}},
        {"fewer fixes",
         1,
         {{HAS(50, 30), .written.n_fixes = 1}, {HAS(50, 30)}, {HAS(50, 70)}}},
        {"fewer fixes in another topology",
         0,
         {{HAS(50, 30), .written.n_fixes = 1},
          {HAS(50, 30), .topology = 1},
          {HAS(50, 70)}}},
        {"the designs with their fixes come first",
         0,
         {{HAS(50, 30), SYNCS(22)},
          {HAS(50, 30), SYNCS(77), .written.sturdiness.tolerance = 4},
          {HAS(50, 70)}}},
        {"a varied placement rule",
         1,
         {{HAS(50, 30), .placement.risk = ABOUT(0.37, 0.04)},
          {HAS(50, 30), .placement.risk = ABOUT(0.24, 0.04)},
          {HAS(50, 70)}}}};

    check(rows, sizeof(rows) / sizeof(*rows), false);
}

Test(choice_tables, only_a_requirement_buys_a_site_or_members_beyond_three)
{
    struct row rows[] = {
        {"a site",
         0,
         {{HAS(200, 150)}, {HAS(100, 150), BUT(FURTHER_SITE)}, {HAS(200, 250)}}},
        {"a required site",
         1,
         {{HAS(200, 150), .shortfall = 2},
          {HAS(100, 900), BUT(FURTHER_SITE)},
          {HAS(200, 250), .shortfall = 2}}},
        {"three in place of one",
         1,
         {{HAS(200, 10)},
          {HAS(20, 30), .n_members = 3},
          {HAS(10, 50), .n_members = 5}}},
        {"five API servers on three members",
         1,
         {{HAS(200, 30), .n_members = 3, .n_api_servers = 1},
          {HAS(20, 50), .n_members = 3, .n_api_servers = 3},
          {HAS(18, 70), .n_members = 3, .n_api_servers = 5}}}};

    check(rows, sizeof(rows) / sizeof(*rows), false);
}

Test(choice_tables, a_required_failure_comes_before_downtime_and_price)
{
    struct row rows[] = {{"the only one",
                          2,
                          {{HAS(50, 30), .shortfall = 2},
                           {HAS(40, 50), .shortfall = 1},
                           {HAS(60, 900)}}},
                         {"the nearest",
                          1,
                          {{HAS(50, 30), .shortfall = 3},
                           {HAS(50, 50), .shortfall = 2},
                           {HAS(50, 70), .shortfall = 2}}},
                         {"the fewest members",
                          1,
                          {{HAS(50, 30), .shortfall = 2, .n_members = 3},
                           {HAS(50, 50), .n_members = 5},
                           {HAS(40, 70), .n_members = 7}}},
                         {"the budget",
                          0,
                          {{HAS(50, 30), .shortfall = 2},
                           {HAS(50, 50), .shortfall = 2},
                           {HAS(50, 70), BUT(OVER_BUDGET)}}},
                         {"the present store in a tie, with its licence",
                          2,
                          {{HAS(90, 30), .shortfall = 2, .is_licensed = true},
                           {HAS(50, 50)},
                           {HAS(50, 53), .is_licensed = true, .keeps_store = true}}},
                         {"the present store",
                          2,
                          {{HAS(50, 30), .shortfall = 2},
                           {HAS(50, 20), .upheaval = HA_MOVES_STORE},
                           {HAS(50, 70), .upheaval = HA_MIGRATES_IN_STORE}}}};

    check(rows, sizeof(rows) / sizeof(*rows), false);
}

Test(choice_tables, the_cheapest_design_that_may_meet_the_slo_wins)
{
    struct row rows[] = {
        {"met today", 0, {{IS(50, 30, MET)}, {IS(20, 50, MET)}, {IS(9, 70, MET)}}},
        {"missed today",
         1,
         {{IS(50, 30, MISSED)}, {IS(20, 50, MET)}, {IS(9, 70, MET)}}},
        {"undecided today",
         0,
         {{IS(50, 30, OPEN)}, {IS(20, 50, MET)}, {IS(9, 70, MET)}}},
        {"an undecided single point of failure",
         1,
         {{IS(50, 30, OPEN)},
          {IS(20, 50, MET), .tolerance = 2},
          {IS(9, 70, MET), .tolerance = 2}}},
        {"an unsound quorum is no saving",
         0,
         {{IS(20, 50, MET), .topology = 3},
          {IS(50, 30, MET), .topology = 2, BUT(UNSOUND_QUORUM)},
          {IS(19, 70, MET)}}},
        {"as undecided, and faster",
         1,
         {{IS(50, 30, OPEN), SYNCS(76)},
          {IS(50, 30, OPEN), SYNCS(21)},
          {IS(9, 70, MET)}}},
        {"certainty is free",
         1,
         {{IS(50, 30, OPEN)}, {IS(20, 30, MET)}, {IS(9, 70, MET)}}},
        {"missed by all",
         2,
         {{IS(50, 30, MISSED)}, {IS(49, 50, MISSED)}, {IS(30, 70, MISSED)}}},
        {"free members that no failure requires",
         0,
         {{IS(9, 0, MET), .n_members = 3, .tolerance = 4},
          {IS(9, 0, MET), .n_members = 5, .tolerance = 5},
          {IS(9, 0, MET), .n_members = 7, .tolerance = 5}}},
        {"more members for less money",
         2,
         {{IS(50, 30, MISSED), .n_members = 3},
          {IS(20, 90, MET), .n_members = 3},
          {IS(20, 50, MET), .n_members = 5}}},
        {"an assumption",
         2,
         {{IS(50, 30, MISSED)},
          {IS(20, 50, OPEN), .rests_on_guess = true},
          {IS(9, 70, MET)}}}};

    check(rows, sizeof(rows) / sizeof(*rows), true);
}

Test(choice_tables, a_lead_within_the_margins_counts_only_if_its_pair_shows_it)
{
    struct row row = {.offer = {{HAS(50, 30)}, {HAS(45, 50)}, {HAS(46, 70)}}};
    double noise_s[N * N] = {0};
    struct ha_contest c = contest_of(&row, 600, noise_s);

    cr_expect_eq(ha_contest_choose(&c, false).design, 0);
    cr_assert_eq(c.wanted, N); /* design 1 against design 0 */
    noise_s[N] = 301;
    cr_expect_eq(ha_contest_choose(&c, false).design, 0);
    noise_s[N] = 299;
    cr_expect_eq(ha_contest_choose(&c, false).design, 1);
}

Test(choice_tables, a_tie_goes_to_tolerance_then_to_outcomes_then_to_the_present)
{
    struct row rows[] = {
        {"a shorter pause",
         2,
         {{HAS(50, 30), SYNCS(76)},
          {HAS(50, 30), SYNCS(40)},
          {HAS(51, 32), SYNCS(21)}}},
        {"no tie",
         0,
         {{HAS(50, 30), SYNCS(76)},
          {HAS(50, 34), SYNCS(21)},
          {HAS(54, 30), SYNCS(21)}}},
        {"tolerance first",
         1,
         {{HAS(50, 30), SYNCS(76)},
          {HAS(50, 32), SYNCS(76), .tolerance = 4},
          {HAS(50, 30), SYNCS(21)}}},
        {"the API before syncing",
         1,
         {{HAS(50, 30), TAKES(SERVICE_PAUSE, 9), SYNCS(21)},
          {HAS(50, 30), TAKES(SERVICE_PAUSE, 1), SYNCS(76)},
          {HAS(50, 70)}}},
        {"too little to change",
         0,
         {{HAS(50, 30), SYNCS(76)},
          {HAS(49, 30), SYNCS(70)},
          {HAS(50, 28), SYNCS(76)}}},
        {"free pods for 3%",
         1,
         {{HAS(90, 0)}, {HAS(50, 0), .n_pods = 3}, {HAS(48.5, 0), .n_pods = 7}}},
        {"unknown prices",
         1,
         {{HAS(90, 30)},
          {HAS(50, 30), BUT(UNPRICED_PROPOSAL)},
          {HAS(50, 50), BUT(UNPRICED_PROPOSAL), .tolerance = 5}}}};

    check(rows, sizeof(rows) / sizeof(*rows), false);
}

/* The second design tolerates more, and costs up to 4% more. */
Test(choice_tables, no_tie_replaces_a_qualifying_design_with_a_more_expensive_size)
{
#define SIZE(n, usd) IS(50, usd, MET), .n_replicas = (n), .tolerance = (n)
    struct row rows[] = {
        {"a larger size", 0, {{SIZE(2, 100)}, {SIZE(3, 104)}, {SIZE(5, 200)}}},
        {"a free size", 1, {{SIZE(2, 100)}, {SIZE(3, 100)}, {SIZE(5, 200)}}},
        {"another setting",
         1,
         {{SIZE(2, 100)},
          {IS(50, 104, MET), .n_replicas = 2, .tolerance = 3},
          {SIZE(5, 200)}}},
        {"all miss a requirement",
         1,
         {{SIZE(2, 100), .shortfall = 1},
          {SIZE(3, 104), .shortfall = 1},
          {SIZE(5, 200), .shortfall = 1}}},
        {"the present size misses the SLO",
         2,
         {{IS(90, 50, MISSED), .n_replicas = 1}, {SIZE(2, 100)}, {SIZE(3, 104)}}}};

    check(rows, sizeof(rows) / sizeof(*rows), true);
}

Test(choice_tables, a_lower_price_does_not_win_with_a_warning)
{
    struct row rows[] = {
        {"a hard disk",
         0,
         {{IS(50, 30, MET)}, {IS(51, 9, MET), .n_warnings = 1}, {IS(50, 70, MET)}}},
        {"a hard disk today",
         1,
         {{IS(51, 9, MET), .n_warnings = 1}, {IS(50, 30, MET)}, {IS(50, 70, MET)}}},
        {"fewer replicas",
         1,
         {{IS(50, 30, MET)},
          {IS(90, 9, MET), .n_warnings = 1, .topology = 1},
          {IS(50, 70, MET)}}}};

    check(rows, sizeof(rows) / sizeof(*rows), true);
}

Test(choice_tables, without_a_present_design_the_first_has_no_advantage)
{
    static double unmeasured[N * N];
    struct row row = {.offer = {{HAS(50, 32)}, {HAS(50, 30)}, {HAS(50, 30)}}};
    struct ha_contest c = contest_of(&row, 1, unmeasured);

    c.lacks_present = true;
    c.order = (const uint32_t[]){0, 2, 1};
    cr_expect_eq(ha_contest_choose(&c, false).design, 2);
    cr_expect(row.offer[1].is_tied && !row.offer[0].is_tied);
}

Test(choice_tables, a_value_outside_the_setup_neither_wins_nor_stands_for_the_present)
{
    static double unmeasured[N * N];
    struct row row = {.offer = {{HAS(50, 20), .has[HA_NO_RIVAL] = true},
                                {HAS(50, 32)},
                                {HAS(50, 30)}}};
    struct ha_contest c = contest_of(&row, 0, unmeasured);

    c.lacks_present = true;
    cr_expect_eq(ha_contest_choose(&c, false).design, 2);
    cr_expect_eq(c.present, 2);
}

Test(choice_tables, an_slo_buys_a_site_only_if_it_has_a_price)
{
    struct row rows[] = {{"no price",
                          0,
                          {{IS(50, 30, MISSED)},
                           {IS(20, 30, MET), BUT(FURTHER_SITE), BUT(UNPRICED_SITE)},
                           {IS(50, 70, MISSED)}}},
                         {"a price",
                          1,
                          {{IS(50, 30, MISSED)},
                           {IS(20, 900, MET), BUT(FURTHER_SITE)},
                           {IS(50, 70, MISSED)}}},
                         {"a required failure",
                          1,
                          {{IS(50, 30, MET), .shortfall = 2},
                           {IS(20, 30, MET), BUT(FURTHER_SITE), BUT(UNPRICED_SITE)},
                           {IS(50, 70, MET), .shortfall = 2}}},
                         {"the only rival gives up a failure",
                          1,
                          {{IS(50, 30, MET), .shortfall = 2},
                           {IS(20, 30, MET), BUT(FURTHER_SITE), BUT(UNPRICED_SITE)},
                           {IS(20, 30, MET), BUT(GIVES_UP_FAILURE)}}}};

    check(rows, sizeof(rows) / sizeof(*rows), true);
}

Test(choice_tables, no_design_with_an_objection_wins_by_its_price)
{
    for (int k = 0; k < HA_N_OBJECTIONS; k++) {
        struct row row = {
            "half the price", 0, {{HAS(50, 60)}, {HAS(50, 30)}, {HAS(50, 70)}}};

        row.offer[1].has[k] = true;
        check(&row, 1, false);
    }
}

Test(choice_tables, only_some_objections_give_way_to_far_less_downtime)
{
    static const bool wins[HA_N_OBJECTIONS] = {[HA_UNPRICED_PROPOSAL] = true,
                                               [HA_UNSURE_SAVING] = true,
                                               [HA_ESTIMATED_PRICE] = true,
                                               [HA_UNSOUND_QUORUM] = true};

    for (int k = 0; k < HA_N_OBJECTIONS; k++) {
        struct row row = {"half the downtime",
                          wins[k] ? 1 : 0,
                          {{HAS(50, 60)}, {HAS(25, 60)}, {HAS(50, 70)}}};

        row.offer[1].has[k] = true;
        check(&row, 1, false);
    }
}

Test(choice_tables, a_known_price_does_not_replace_an_estimated_one)
{
    struct row row = {"another type",
                      0,
                      {{HAS(50, 60), BUT(ESTIMATED_PRICE)},
                       {HAS(50, 30), BUT(UNSURE_SAVING)},
                       {HAS(50, 20), BUT(UNSURE_SAVING), BUT(ESTIMATED_PRICE)}}};

    check(&row, 1, false);
}

#define STURDY(minutes, usd) HAS(minutes, usd), .tolerance = 2

/* Each estimate is uncertain by 100 minutes, either way. */
Test(choice_tables, a_short_run_is_no_reason_for_a_single_point_of_failure)
{
    struct row rows[] = {
        {"vague figures", 1, {{HAS(100, 30)}, {STURDY(110, 90)}, {STURDY(100, 150)}}},
        {"an unreliable rival",
         1,
         {{HAS(100, 30)}, {STURDY(110, 90), .is_unreliable = true}, {HAS(100, 50)}}},
        {"equal figures", 0, {{HAS(900, 30)}, {STURDY(900, 90)}, {STURDY(900, 150)}}},
        {"no sturdy rival", 0, {{HAS(100, 30)}, {HAS(100, 90)}, {HAS(100, 150)}}},
        {"a sturdy design",
         0,
         {{STURDY(100, 30)}, {HAS(100, 90), .tolerance = 4}, {STURDY(100, 150)}}},
        {"rivals that a long run rejects too",
         0,
         {{HAS(100, 30)},
          {STURDY(100, 90), BUT(OVER_BUDGET)},
          {STURDY(100, 150), .upheaval = HA_MOVES_STORE}}}};

    for (struct row *row = rows; row < rows + sizeof(rows) / sizeof(*rows); row++) {
        double unmeasured[N * N] = {};
        struct ha_contest c = contest_of(row, 6000, unmeasured);

        ha_doubt_single_points(&c);
        cr_expect_eq(ha_contest_choose(&c, false).design, row->winner, "%s", row->what);
    }
}
