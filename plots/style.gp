# SPDX-License-Identifier: GPL-3.0-or-later
# The common style of all charts. A chart file sets name, dat, forms, width, height and the
# edges left, right, top, bottom (in pixels, from the upper left corner), and then loads
# this file.
#
# Names come from input files that others may have written, and gnuplot executes backticks
# in its scripts. So scripts contain no names. Texts are read from the data, and are never
# passed to `eval` or `system`.
#
# Palette: Okabe and Ito, safe for colour-blind readers. plots/svg.c adds the colours for
# dark pages. No box, one axis, a thin grid behind the data, labels at the data where they
# fit, no text smaller than 11 px.
#
# The layout is made for Arial. Where a wider font replaces it, font_scale is below 1.

c_ink   = "#24292F"
c_quiet = "#5B6470"
c_good  = "#0072B2"
c_bad   = "#D55E00"
c_grid  = "#D0D7DE"
c_grey  = "#C3CAD2"
c_paper = "#FFFFFE"

# In the deck (slides.gp), the first page opens the file, and no page closes it. All pages
# have one size, so a taller chart is squeezed, and its texts shrink with it.
in_deck = exists("deck_page")
if (in_deck) { name = "slides"; forms = "pdf" }
paper_height = in_deck ? 540 : height
close = in_deck ? "" : "unset output"

# A PNG is this many times as wide as the SVG.
if (!exists("png_zoom")) { png_zoom = 2 }

# `eval open(form)` before each plot, and `eval close` after it. A font size means pixels of
# the SVG in all forms.
# A file that stands alone has a background; a chart in the report has that of the page.
font = "noenhanced font 'Arial,13'" . (forms eq "svg" ? "" : " background '" . c_paper . "'")
open(form) = (form eq "svg" ? \
        sprintf("set terminal svg size %d,%d dynamic %s name '%s'", width, height, font, name) : \
    form eq "png" ? \
        sprintf("set terminal pngcairo size %d,%d %s fontscale %g linewidth 2 pointscale 2", \
                int(png_zoom * width), int(png_zoom * height), font, \
                0.75 * png_zoom * font_scale) : \
        sprintf("set terminal pdfcairo size %gin,%gin %s fontscale %g linewidth 2", \
                (width + 0.1) / 72, (paper_height + 0.1) / 72, font, 0.75 * font_scale)) \
    . sprintf("; set output '%s.%s'", name, form)
if (in_deck && deck_page > 1) { open(form) = "" }

at_x(px) = real(px) / width
at_y(px) = 1 - real(px) / height

set encoding utf8
unset key
unset border
set lmargin at screen at_x(left)
set rmargin at screen at_x(right)
set tmargin at screen at_y(top)
set bmargin at screen at_y(bottom)
tic_font = sprintf("Arial,%d", tic_size)
set tics nomirror scale 0 textcolor rgb c_quiet font tic_font
set errorbars 0
set style fill solid 1.0 noborder
set style line 1 linewidth 1 linecolor rgb c_grid

# All texts but the tics are in the last block of the data.
array place[6 * labels]
array caption[labels]
keep(i) = (caption[i + 1] = strcol(7), sum [k = 1:6] (place[6 * i + k] = column(k)))
stats dat index "labels" using (keep(int($0))) nooutput
do for [i = 1:labels] {
    k = 6 * (i - 1)
    set label i caption[i] at screen at_x(place[k + 1]), at_y(place[k + 2]) front \
        font sprintf("%s,%d", place[k + 5] > 0 ? "Arial:Bold" : "Arial", \
                     int(place[k + 4] * paper_height / height)) \
        textcolor rgb int(place[k + 6])
    if (place[k + 3] == 1) { set label i center }
    if (place[k + 3] == 2) { set label i right }
}

# For charts with a row for each design. On a phone, a grid would cross the names.
if (exists("rows")) {
    set yrange [rows + 0.5:0.5]
    unset ytics
    if (!narrow) { set grid xtics noytics back linestyle 1 }
}
