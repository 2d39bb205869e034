# SPDX-License-Identifier: GPL-3.0-or-later
# Which failure rates and durations are worth finding out: one bar per input, from the
# downtime with the input at one end of its range to that at the other end. The colours meet
# at the downtime with all inputs at their best estimate.

load "style.gp"
eval x_axis

do for [form in forms] {
    eval open(form)
    plot dat index "inputs" using 2:1:2:(base):($1 - half):($1 + half) with boxxyerror \
             linecolor rgb c_good, \
         "" index "inputs" using 3:1:(base):3:($1 - half):($1 + half) with boxxyerror \
             linecolor rgb c_bad
    eval close
}
