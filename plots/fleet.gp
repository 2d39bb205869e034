# SPDX-License-Identifier: GPL-3.0-or-later
# How many virtual clusters are down after the loss of a zone? One curve for each zone, or
# for each size of the fleet, over the time since the loss.

load "style.gp"
set logscale x
set xrange [x_min:x_max]
set yrange [0:y_max]
set xtics ("0.1 s" 0.1, "1 s" 1, "10 s" 10, "1 min" 60, "10 min" 600, "1 h" 3600)
set ytics y_step
set grid ytics noxtics back linestyle 1

do for [form in forms] {
    eval open(form)
    plot for [i = 0:curves - 1] dat index i using 1:2 with steps linewidth 2.2 \
        linecolor rgb word(colors, i + 1)
    unset output
}
