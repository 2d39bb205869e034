# SPDX-License-Identifier: GPL-3.0-or-later
# A table. The data are boxes in pixels. Those with round corners lie on top of the plain
# ones, and otherwise later boxes lie on top of earlier ones.

load "style.gp"
set xrange [0:width]
set yrange [height:0]
set margins 0, 0, 0, 0
unset tics

# Each round box keeps its eight columns in an array, of which the sixth and seventh are unused.
stats [*:*] [*:*] dat index "boxes" using 8 nooutput
array box[8 * STATS_records + 8]
n_round = 0
keep(i) = (n_round = i + 1, box[8 * i + 8] = column(8), sum [k = 1:5] (box[8 * i + k] = column(k)))
stats [*:*] [*:*] dat index "boxes" using ($8 > 0 ? keep(n_round) : 0) nooutput

# gnuplot cannot iterate over nothing, so an empty box follows the last one.
do for [k = 1:8] { box[8 * n_round + k] = 0 }

# The outline of a round box has five points on each of its four corners.
set samples 20
angle(p) = (int(p) / 5 + int(p) % 5 / 4.0) * pi / 2
edge(from, size, radius, is_far, part) = (is_far ? from + size - radius : from + radius) + radius * part
round_x(k, p) = edge(box[k + 1], box[k + 3], box[k + 8], p < 5 || p >= 15, cos(angle(p)))
round_y(k, p) = edge(box[k + 2], box[k + 4], box[k + 8], p < 10, sin(angle(p)))

do for [form in forms] {
    eval open(form)
    plot dat index "boxes" using ($8 > 0 ? NaN : $1):2:1:($1 + $3):2:($2 + $4):5 \
            with boxxyerror linecolor rgb variable, \
        for [k = 0:8 * n_round:8] "+" using (round_x(k, $0)):(round_y(k, $0)) \
            with filledcurves closed fillcolor rgb int(box[k + 5])
    eval close
}
