# SPDX-License-Identifier: GPL-3.0-or-later
# Services as boxes, and arrows to what they need. All places are pixels.
load "style.gp"

unset tics
set xrange [left:right]
set yrange [bottom:top]

do for [form in forms] {
    eval open(form)
    plot dat index "boxes" using 1:2:3:4:5 with boxxyerror linecolor rgb variable, \
         dat index "arrows" using 1:2:3:4 with vectors nohead \
             linewidth 1 linecolor rgb c_quiet, \
         dat index "arrows" using 1:($5 > 0 ? $2 : NaN):3:4 with vectors \
             head size 7,20 fixed filled linewidth 1 linecolor rgb c_quiet
    eval close
}
