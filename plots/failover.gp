# SPDX-License-Identifier: GPL-3.0-or-later
# A failover over time. A thin gap separates the parts of a bar. The first part is at least
# four pixels wide, so that a pause of under a second stays visible.

load "style.gp"
eval x_axis
unset grid
set border 1 linecolor rgb c_grey
set xtics out scale 0.6
px = most / (right - left)
start(from) = from > 0 ? (from > 4 * px ? from : 4 * px) + 1.5 * px : 0
end(from, time) = from + time > start(from) + (from > 0 ? 0 : 4 * px) ? from + time : \
    start(from) + (from > 0 ? 0 : 4 * px)

do for [form in forms] {
    eval open(form)
    plot dat index "parts" using 2:1:(start($2)):(end($2, $3)):($1 - half):($1 + half):4 \
        with boxxyerror linecolor rgb variable
    eval close
}
