/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Says what the program is working on, for the progress line. An answer has many
 * phases, which lie in many folders, so the process has one listener for all of them:
 *
 *     ha_activity(3, 4, "quorum of %s", row->title);    "quorum of 5 replicas, 3 of 4"
 *
 * No result may depend on it.
 */
#ifndef HA_ACTIVITY_H
#define HA_ACTIVITY_H

#include <stdint.h>

/* The listener must copy `phase` if it needs it later. Any thread may call it. */
typedef void ha_activity_listener(const char *phase, uint32_t item, uint32_t n_items);

/* Sets the listener, or none with NULL, and returns the one before. No other thread may
 * report meanwhile. */
ha_activity_listener *ha_activity_listen(ha_activity_listener *listener);

/* Reports that the phase is at this item, counted from 1. n_items is 0 if their number
 * is not known. An item past the last one counts as the last. */
void ha_activity(uint32_t item, uint32_t n_items, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#endif
