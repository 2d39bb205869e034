# SPDX-License-Identifier: GPL-3.0-or-later
# Stacked bars: what becomes of the pods of a lost zone or node.

load "style.gp"
set xrange [0:x_max]
set xtics x_step

do for [form in forms] {
    eval open(form)
    plot dat index "parts" using 2:1:2:($2 + $3):($1 - half):($1 + half):4 \
        with boxxyerror linecolor rgb variable
    eval close
}
