# SPDX-License-Identifier: GPL-3.0-or-later
# What survives what: a cell for each design and loss. Blue: the service goes on. Yellow: it
# pauses for a minute at most. Orange: it stops.

load "style.gp"
set xrange [0.5:columns + 0.5]
unset xtics
unset grid

do for [form in forms] {
    eval open(form)
    plot dat index "cells" \
        using 2:1:($2 - 0.5 + gap):($2 + 0.5 - gap):($1 + lower - half):($1 + lower + half):3 \
        with boxxyerror linecolor rgb variable
    eval close
}
