# SPDX-License-Identifier: GPL-3.0-or-later
# Downtime a year by root cause: one stacked bar per design. The axis is linear, because a
# logarithmic axis distorts stacked bars. Grey causes stop any design.

load "style.gp"
eval x_axis
end(from, length) = from + length - (length > 3 * gap ? gap : 0)

do for [form in forms] {
    eval open(form)
    plot dat index "parts" using 2:1:2:(end($2, $3)):($1 - half):($1 + half):4 \
        with boxxyerror linecolor rgb variable
    eval close
}
