# SPDX-License-Identifier: GPL-3.0-or-later
# The deck: each chart of `pages` draws one page of slides.pdf. To reorder the pages, or to
# add another chart of this folder, edit that list and run `gnuplot slides.gp`.

do for [deck_page = 1:words(pages)] {
    reset
    undefine rows
    load word(pages, deck_page) . ".gp"
}
unset output
