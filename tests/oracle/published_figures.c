/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The quick rows of the published figures of real systems; `make soak` checks all. The
 * seed is fixed, and each figure is far from the ends of its range. */
#include <criterion/criterion.h>

#include "tests/support/marks.h"
#include "tests/support/published_rows.h"

/* A service level agreement allows several times the downtime that is expected. */
static double measure(const struct published_row *row)
{
    const bool is_agreement = row->high == 100;

    return is_agreement ? published_measure_to(row, 0.4) : published_measure(row);
}

static void check_rows(bool is_slow)
{
    for (uint32_t i = 0; i < published_n_rows; i++) {
        const struct published_row *row = &published_row[i];

        if (!row->is_long && row->is_slow == is_slow) {
            const double value = measure(row);

            cr_expect(published_holds(row, value),
                      "%s: %.7g %s, published %.7g to %.7g", row->system, value,
                      row->unit, row->low, row->high);
        }
    }
}

Test(published_figures, are_reproduced)
{
    test_mark_statistics();
    check_rows(false);
}

Test(published_figures, of_single_machines_are_reproduced)
{
    check_rows(true);
}
