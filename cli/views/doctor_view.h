/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The view of `nines doctor`. */
#ifndef CLI_DOCTOR_VIEW_H
#define CLI_DOCTOR_VIEW_H

#include "cli/formats/format.h"

#define CLI_MOST_CHECKS 10

enum cli_check_state { CLI_CHECK_OK, CLI_CHECK_WARNING, CLI_CHECK_FAILED };

struct cli_check {
    enum cli_check_state state;
    const char *name;
    char text[640];
};

struct cli_doctor_answer {
    uint32_t n;
    struct cli_check check[CLI_MOST_CHECKS];
    bool has_coverage;
};

extern const struct cli_view cli_doctor_view;

#endif
