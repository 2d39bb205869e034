/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Backups of the tenant's data: what a restore cannot bring back. */
#ifndef HA_BACKUP_H
#define HA_BACKUP_H

#include <stdbool.h>

#include "models/design/design.h"

struct ha_backup {
    bool is_made;    /* false: a loss of data is a loss of all writes */
    bool is_assumed; /* the design has no schedule: the catalogue's interval counts */
    double mean_lost_s; /* writes lost by a restore, as time: mean, maximum */
    double most_lost_s;
    const char *by; /* the key that says so: "snapshots.auto.schedule", ... */
};

/* The backups of the design, see backup.c. */
struct ha_backup ha_backup_of(const struct ha_design *design);

#endif
