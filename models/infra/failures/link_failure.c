/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Link failure: two members of etcd cannot reach each other. Both reach the others, and
 * clients reach both. What etcd makes of it: models/workloads/links.c.
 *
 * Packets that are lost in one direction only have the same effect. etcd talks over
 * TCP, which stops sending when no acknowledgement comes back. Measured with etcd
 * 3.4.23: tests/data/timing/README.md.
 *
 * Not modelled: links that lose a part of their packets; links between other pods.
 *
 * Sources: configs/catalog, rows link.failure.*.
 */
#include "models/infra/failure.h"

static bool can_strike(const struct ha_infra *w, uint32_t link)
{
    return ha_infra_failed_links(w)[link] == 0;
}

static void flip(struct ha_infra *w, uint32_t link)
{
    uint8_t *has_failed = &ha_infra_failed_links(w)[link];

    w->common->n_failed_links -= *has_failed;
    *has_failed ^= 1;
    w->common->n_failed_links += *has_failed;
    /* Who leads, and who hears the leader, concerns all members and their clients. */
    w->common->dirty |= HA_DIRTY_PROCESS;
    w->common->changed.pods = HA_ALL_ROWS;
}

const struct ha_fm_code ha_fm_link_failure = {
    .can_strike = can_strike,
    .strike = flip,
    .heal = flip,
};
