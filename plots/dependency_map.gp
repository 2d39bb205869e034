# SPDX-License-Identifier: GPL-3.0-or-later
# Services as boxes, and arrows to what they need. All places are pixels.
load "style.gp"

unset tics
set xrange [left:right]
set yrange [bottom:top]

do for [form in forms] {
    eval open(form)
    # An arrow that ran behind a box would seem to start there.
    plot dat index "boxes" using 1:2:3:4:5 with boxxyerror linecolor rgb variable, \
         dat index "arrows" using 1:2:3:4 with vectors head size 7,20 fixed filled \
             linewidth 1 linecolor rgb c_quiet
    unset output
}
