# SPDX-License-Identifier: GPL-3.0-or-later
# How many nodes does the fleet need as it grows? The line has the first and the last
# count of each step. Without steps it joins the counts that were searched.

load "style.gp"
set xrange [x_min:x_max]
set yrange [0:y_max]
set xtics x_step
set ytics y_step
set grid ytics noxtics back linestyle 1
set arrow from graph 0, first today_y to graph 1, first today_y nohead dashtype 2 \
    linewidth 1.2 linecolor rgb c_quiet
line = has_steps ? "fsteps linewidth 3" : "linespoints pointtype 6 linewidth 1.5"

do for [form in forms] {
    eval open(form)
    plot dat index "line" using 1:2 with @line linecolor rgb c_good, \
        "" index "marks" using 1:2 with points pointtype 7 pointsize 1 linecolor rgb c_ink
    unset output
}
