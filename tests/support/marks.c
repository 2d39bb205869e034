/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `make test-san` in tests/checks.mk sets the variable read here. */
#include "tests/support/marks.h"

#include <criterion/criterion.h>
#include <stdlib.h>

void test_mark_statistics(void)
{
    const char *value = getenv("SANITIZED");

    if (value != NULL && value[0] != '\0') {
        cr_skip_test("only statistics: make test runs it");
    }
}
