# SPDX-License-Identifier: GPL-3.0-or-later
# A failover over time. The boxes are in pixels, on the hidden axis x2; the axis x shows the
# same range as times. Each box is drawn at least one pixel wide, so that none vanishes.

load "style.gp"
eval x_axis
set x2range [left:right]
set yrange [bottom:top]
unset ytics
unset x2tics
set border 1 linecolor rgb c_quiet
set xtics out scale 0.6

do for [form in forms] {
    eval open(form)
    plot dat index "boxes" using 1:2:1:($1 + ($3 < 1 ? 1 : $3)):2:($2 + $4):5 axes x2y1 \
        with boxxyerror linecolor rgb variable
    eval close
}
