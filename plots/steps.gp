# SPDX-License-Identifier: GPL-3.0-or-later
# The steps of the advice as a waterfall. A step that gains little is a line.

load "style.gp"
eval x_axis

do for [form in forms] {
    eval open(form)
    plot dat index "bars" using 2:1:2:3:($1 - half):($1 + half):4 \
             with boxxyerror linecolor rgb variable, \
         "" index "bars" using ($2 > 0 && $2 == $3 ? $2 : NaN):($1 - half):(0):(2 * half) \
             with vectors nohead linewidth 2 linecolor rgb c_good
    eval close
}
