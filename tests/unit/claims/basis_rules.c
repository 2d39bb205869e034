/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the slide `basis` says about rows that are written down here. */
#include <criterion/criterion.h>

#include "models/answer/node_facts.h"
#include "models/claims/basis_claims.h"
#include "models/claims/report_claims.h"
#include "models/wording/wording.h"
#include "tests/support/written_answer.h"

static struct written_answer w;
static struct ha_answer_row *const other = &w.row[1];

static void begin(void)
{
    const struct ha_row_basis basis = {"K3s", "etcd", .n_nodes = 9};

    written_begin(&w);
    written_row(&w, 1, 90)->basis = basis;
    written_row(&w, 3, 50)->basis = basis;
    w.a.assumed.ranged = w.row;
    w.a.basis.is_simulated = w.a.table.has_prices = true;
}

static void end(void)
{
    written_end(&w);
}

#define EXPECT(rule, got, wanted, change)                                              \
    do {                                                                               \
        end(), begin(), (void)(change), rule(&w.list);                                 \
        cr_expect_str_eq(got, wanted, "%s", #change);                                  \
    } while (0)
#define SUBJECT(change, text)                                                          \
    EXPECT(ha_choose_designs_subject, ha_say_all(&w.list, HA_PLAIN), text, change)
#define KINDS(rule, change, kinds) EXPECT(rule, kinds_of(&w.list), kinds, change)

TestSuite(basis_rules, .init = begin, .fini = end);

Test(basis_rules, the_subject_has_each_name_once_and_the_host_that_all_rows_share)
{
    SUBJECT(0, "K3s with etcd, simulated on 9 nodes in 3 zones.");
    SUBJECT(other->basis.n_nodes = 6, "K3s with etcd, in 3 zones.");
    SUBJECT(w.row->basis.n_nodes = other->basis.n_nodes = 2,
            "K3s with etcd, in 3 zones.");
    SUBJECT(other->design.n_zones = 2, "K3s with etcd.");
    SUBJECT(w.row->design.has_regions = true, "K3s with etcd.");
    SUBJECT(w.a.basis.is_simulated = false, "K3s with etcd.");
    SUBJECT(other->basis = (struct ha_row_basis){.product = "web"},
            "K3s or web with etcd, in 3 zones.");
}

Test(basis_rules, only_a_simulation_excludes_anything)
{
    KINDS(ha_choose_basis_exclusions, 0, "simulation_excludes");
    KINDS(ha_choose_basis_exclusions, w.a.table.all_need_licence = true,
          "simulation_excludes costs_lack_licence");
    KINDS(ha_choose_basis_exclusions, w.a.basis.is_simulated = false, "");
}

Test(basis_rules, a_deck_always_says_what_the_costs_cover)
{
    KINDS(ha_choose_basis_assumptions, 0, "costs_cover");
    KINDS(ha_choose_basis_assumptions, w.a.head.unread.other_store = "x",
          "notes_assume costs_cover");
}

Test(basis_rules, a_deck_says_that_nobody_rescues_two_zones)
{
    KINDS(ha_choose_basis_assumptions, w.row[0].design.rescue.waits_for_site = true,
          "nobody_forces_quorum costs_cover");
}

#define EXCLUDES(change, text)                                                         \
    EXPECT(ha_choose_basis_exclusions, ha_say_all(&w.list, HA_PLAIN), text, change)
#define ALWAYS "Performance under load; application bugs"

Test(basis_rules, a_comparison_of_sizes_says_so_if_it_lacks_higher_rates)
{
    static const struct ha_node_facts nodes;
    struct ha_rate_curves c = {.n = 2, .curve[1].is_larger = true};

    EXCLUDES(0, ALWAYS "; higher failure rates.");
    EXCLUDES(w.a.question.sizes_differ = false, ALWAYS ".");
    EXCLUDES(w.a.question.n_compared = 1, ALWAYS ".");
    EXCLUDES(w.a.rates = &c,
             ALWAYS "; higher failure rates, whose results were too imprecise.");
    c.curve[0].is_supported[HA_N_RATE_FACTORS - 1] = true;
    EXCLUDES(w.a.rates = &c, ALWAYS ".");
    EXCLUDES((w.a.nodes = &nodes, w.a.basis.notes.excluded = "GPUs."),
             "GPUs. Resource usage above pod requests; storage and network costs.");
}

Test(basis_rules, a_report_says_what_each_of_its_answers_is_for)
{
    static const struct {
        struct ha_joint_answer joint;
        struct ha_fleet_facts fleet;
        bool leads;
        const char *text;
    } cases[] = {{{.is_asked = false}, {.is_placed = true, .fits = true}, false, ""},
                 {{.is_asked = true}, {.is_placed = true, .fits = true}, true, ""},
                 {{.is_asked = true}, {.fits = true}, false, ""},
                 {{.counts_with_fixes = true},
                  {.is_placed = true, .fits = true},
                  false,
                  "This assumes that the recommended design fixes are applied."},
                 {{.has_grown_host = true},
                  {.is_placed = true},
                  true,
                  "The downtime and failures below are for 9 nodes, which the largest "
                  "compared design needs."},
                 {{.is_asked = false},
                  {.is_placed = true, .has_problem = true},
                  true,
                  "The downtime and cost below are for one tenant that fits."}};

    w.a.basis.tenant = "tenant";
    for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
        const struct ha_node_facts facts = {.fleet = cases[i].fleet};
        const struct ha_closed_answer nodes = {.nodes = &facts};
        struct ha_joint_answer joint = cases[i].joint;
        struct ha_claims list = {.arena = &w.arena, .answer = &w.a};

        joint.nodes = &nodes;
        cr_expect_eq(ha_leads_with_nodes(&joint), cases[i].leads, "case %zu", i);
        ha_choose_count_scope(&list, &joint);
        ha_choose_host_scope(&list, &joint);
        cr_expect_str_eq(list.n > 0 ? ha_say_all(&list, HA_FULL) : "", cases[i].text);
    }
}

#define WITH_DATA (w.a.table.rank[HA_COLUMN_DATA] = HA_RANK_ALWAYS)

Test(basis_rules, only_a_control_plane_counts_corruption_as_lost_data)
{
    KINDS(ha_choose_data_foot, (WITH_DATA, w.a.basis.measure = HA_MEASURES_API),
          "figures_are_of");
    KINDS(ha_choose_data_foot, w.a.basis.measure = HA_MEASURES_API, "");
    KINDS(ha_choose_data_foot, (WITH_DATA, w.a.basis.measure = HA_MEASURES_APPLICATION),
          "");
}
