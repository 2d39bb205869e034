# SPDX-License-Identifier: GPL-3.0-or-later
# Cost against downtime: what does less downtime cost? A step line connects the designs worth
# their price. The colour of a dot is its verdict on the SLO.

load "style.gp"
eval x_axis
eval y_axis
set border 3 back linestyle 1
set tics out scale 0.5

do for [form in forms] {
    eval open(form)
    plot dat index "front" using 1:2 with steps linewidth 1.5 linecolor rgb c_quiet, \
         "" index "dots" using 1:2:3:4:5 with yerrorbars pointtype 7 pointsize 1.1 \
             linewidth 2 linecolor rgb variable
    eval close
}
