/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/text/activity.h"

#include <stdarg.h>
#include <stdio.h>

static ha_activity_listener *listener;

ha_activity_listener *ha_activity_listen(ha_activity_listener *next)
{
    ha_activity_listener *before = listener;

    listener = next;
    return before;
}

void ha_activity(uint32_t item, uint32_t n_items, const char *format, ...)
{
    char phase[256];
    va_list arguments;

    if (listener == NULL) {
        return;
    }
    va_start(arguments, format);
    vsnprintf(phase, sizeof(phase), format, arguments);
    va_end(arguments);
    listener(phase, item < n_items ? item : n_items, n_items);
}
