# SPDX-License-Identifier: GPL-3.0-or-later
# Two parameters varied. One cell per combination, darker with more downtime a year.

load "style.gp"
set xrange [0.5:columns + 0.5]
unset xtics
unset grid

do for [form in forms] {
    eval open(form)
    plot dat index "cells" using 2:1:(half_x):(half_y):3 with boxxyerror linecolor rgb variable
    eval close
}
