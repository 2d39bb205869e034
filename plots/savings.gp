# SPDX-License-Identifier: GPL-3.0-or-later
# What each design saves against the present one, beside what it costs more. Each half has a
# scale of its own, so the data also have the ends of bars and intervals in pixels.

load "style.gp"
set xrange [left:right]
unset xtics
unset grid

do for [form in forms] {
    eval open(form)
    plot dat index "bars" using 2:1:2:3:($1 - half):($1 + half):6 \
             with boxxyerror linecolor rgb variable, \
         "" index "bars" using 2:($1 - half):(0):(2 * half) \
             with vectors nohead linewidth 1 linecolor rgb c_quiet, \
         "" index "bars" using 4:1:($5 - $4):(0) with vectors nohead linewidth 1.5 \
             linecolor rgb c_ink
    eval close
}
