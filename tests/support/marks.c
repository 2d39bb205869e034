/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The targets of tests/tests.mk and tests/checks.mk set the variables read here. */
#include "tests/support/marks.h"

#include <criterion/criterion.h>
#include <stdbool.h>
#include <stdlib.h>

static bool is_set(const char *variable)
{
    const char *value = getenv(variable);

    return value != NULL && value[0] != '\0';
}

void test_mark_long(void)
{
    if (!is_set("LONG_TESTS")) {
        cr_skip_test("long: make test-all runs it");
    }
}

void test_mark_statistics(void)
{
    if (is_set("SANITIZED")) {
        cr_skip_test("only statistics: make test runs it");
    }
}
