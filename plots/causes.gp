# SPDX-License-Identifier: GPL-3.0-or-later
# Downtime a year by root cause. Each bar has its figure, so there is no axis.

load "style.gp"
set xrange [0:most]
unset xtics
unset grid
least = 2.0 * most / (right - left)

do for [form in forms] {
    eval open(form)
    plot dat index "parts" using 2:1:2:($3 > least ? $3 : least):($1 - half):($1 + half):4 \
        with boxxyerror linecolor rgb variable
    eval close
}
