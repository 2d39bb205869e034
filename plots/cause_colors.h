/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Gives a root cause the same colour in every chart of every report. */
#ifndef PLOT_CAUSE_COLORS_H
#define PLOT_CAUSE_COLORS_H

#include <stdint.h>

#define PLOT_OTHER_CAUSES 0x7D8793U /* for the sum of the small avoidable causes */

/* Returns the colour of a cause; those common to all designs are grey. A cause that the
 * user has named gets a colour by that name, or the next one that is not among the n
 * colours in `used`. */
unsigned plot_cause_color(const char *name, const unsigned *used, uint32_t n);

#endif
