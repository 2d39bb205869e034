/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes the page of `nines report` and `compare --report`. */
#ifndef CLI_WRITE_REPORT_H
#define CLI_WRITE_REPORT_H

#include "cli/views/report_view.h"

/* Draws the charts of a report, finds its outage, and writes the page as a whole or not
 * at all. The caller has filled `compared`, `author` and the command line. Errors:
 * SIM_ERR_IO, SIM_ERR_TOOL. */
int cli_write_report(const char *path, struct cli_report_answer *report,
                     struct sim_err *err);

#endif
