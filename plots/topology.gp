# SPDX-License-Identifier: GPL-3.0-or-later
# Where the pods are: zones as columns, nodes as boxes, pods by role. The data are boxes in
# pixels; later ones lie on top of earlier ones.

load "style.gp"
set xrange [left:right]
set yrange [bottom:top]
unset tics

do for [form in forms] {
    eval open(form)
    plot dat index "boxes" using 1:2:1:($1 + $3):2:($2 + $4):5 with boxxyerror \
             linecolor rgb variable, \
         "" index "boxes" using (strstrt(strcol(6), "node") ? $1 : NaN):2:1:($1 + $3):2:($2 + $4) \
             with boxxyerror fillstyle empty linewidth 1 linecolor rgb c_grey
    eval close
}
