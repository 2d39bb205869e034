/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Backups: how many writes a restore cannot bring back.
 *
 * When data is lost (a majority of the members' disks fails, or software or people
 * destroy the data) the last backup is restored, and everything written since is
 * gone. Losses are independent of the backup schedule, so the age of the last backup
 * is its age at a random moment. It needs no simulation and no timer in the model.
 * The number of losses is simulated; the lost writes of each are computed here.
 *
 * vCluster's own snapshots back up SQLite and embedded etcd if the values schedule
 * them (snapshots.auto.schedule). vCluster does not snapshot other stores. For them,
 * and without a schedule, the catalogue's row backup.interval says how often the
 * user's own tools make a backup.
 *
 * Not modelled: the seconds a snapshot takes (the store works meanwhile), snapshots
 * missed because the control plane was down, backups that cannot be read.
 *
 * Sources: vCluster documentation, backup-restore/backup; configs/catalog, row
 * backup.interval.
 */
#include "models/workloads/backup.h"

#include "models/design/cron.h"

struct ha_backup ha_backup_of(const struct ha_design *design)
{
    const char *text = design->vcluster.backup_schedule;
    struct ha_cron_gaps gaps;
    struct sim_dist interval;

    if (text != NULL && design->vcluster.store->is_in_replica && *text != '\0' &&
        ha_cron_read(text, &gaps) == NULL) {
        return (struct ha_backup){.is_made = true,
                                  .mean_lost_s = gaps.mean_age_s,
                                  .most_lost_s = gaps.longest_s,
                                  .by = "snapshots.auto.schedule"};
    }
    if (!ha_catalog_duration(&design->catalog, HA_PARAM_BACKUP_INTERVAL, &interval)) {
        return (struct ha_backup){.by = "catalog.backup.interval"};
    }
    return (struct ha_backup){.is_made = true,
                              .is_assumed = true,
                              .mean_lost_s = interval.mean_s / 2.0,
                              .most_lost_s = interval.mean_s,
                              .by = "catalog.backup.interval"};
}
