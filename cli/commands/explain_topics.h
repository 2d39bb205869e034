/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Parts of `nines explain`. Each prints what it knows about a topic, and returns false
 * if it does not know it. */
#ifndef CLI_EXPLAIN_TOPICS_H
#define CLI_EXPLAIN_TOPICS_H

#include <stdbool.h>

/* A key of vcluster.yaml, by its path or the end of it. */
bool cli_explain_values(const char *topic);

/* Prints an explanation below its topic, in short lines. The text may be NULL. */
void cli_explain_text(const char *text);

#endif
