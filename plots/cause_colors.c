/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Chooses the colour of a root cause. The colour depends on the cause and not on its
 * rank, so a reader who has learned it on one chart finds it again on the next.
 *
 * - A cause that is common to all designs is grey, because no decision changes it.
 * - A failure mode has a fixed colour, and related modes have related colours: zones
 *   are warm, nodes blue, spot instances purple, planned work and pods green, and disks
 *   brown. The most frequent modes have the colours of Okabe and Ito, which readers
 *   with colour blindness can tell apart.
 * - Any other cause, such as one that the user has named, gets a spare colour by a hash
 *   of its name. If the chart already uses that colour, it gets the next free one.
 *
 * plots/svg.c replaces some colours on dark pages. These are not among them, so a cause
 * looks the same on light and dark pages.
 */
#include "plots/cause_colors.h"

#include "models/analysis/cause_ranking.h"
#include "plots/layout.h"

static const unsigned of_mode[HA_N_FMS] = {
    [HA_FM_ZONE_MAJOR] = 0xD95F02,     [HA_FM_ZONE_MINOR] = 0xE69F00,
    [HA_FM_ZONE_PARTITION] = 0xF0E442, [HA_FM_REGION_ALONE] = 0xA03A5B,
    [HA_FM_REGION_CUT] = 0xE7969C,     [HA_FM_HOST_FAIL] = 0x0173B2,
    [HA_FM_GUEST_CRASH] = 0x56B4E9,    [HA_FM_HARDWARE_LOSS] = 0x4050B0,
    [HA_FM_NODE_HANG] = 0x17BECF,      [HA_FM_NODE_PAUSE] = 0xA6D8E7,
    [HA_FM_SPOT_EVICTION] = 0x8759A3,  [HA_FM_SPOT_WAVE] = 0xC2A5DB,
    [HA_FM_NODE_DRAIN] = 0x029E73,     [HA_FM_ROLLOUT] = 0x7FD1AE,
    [HA_FM_CERT_RENEWAL] = 0x2E7D6B,   [HA_FM_RELEASE] = 0x4DB6AC,
    [HA_FM_POD_CRASH] = 0x66A61E,      [HA_FM_NODE_PRESSURE] = 0xB5CF6B,
    [HA_FM_POD_PREEMPTION] = 0x637939, [HA_FM_VOLUME_LOSS] = 0x8C6D31,
    [HA_FM_VOLUME_STALL] = 0xC9A66B,   [HA_FM_STORAGE_OUTAGE] = 0x7A4A2B,
    [HA_FM_STORE_FULL] = 0xCC79A7,     [HA_FM_HOSTCP_OUTAGE] = 0x7B4173,
    [HA_FM_HOSTCP_UPGRADE] = 0xDE9ED6, [HA_FM_HOST_DNS] = 0x9C9EDE,
    [HA_FM_CLOUD_API] = 0x6B6ECF,      [HA_FM_BAD_ROLLOUT] = 0xB2182B,
    [HA_FM_BAD_RELEASE] = 0xD6616B,    [HA_FM_LINK_FAILURE] = 0xBCBD22};

/* The spare colours. No failure mode has one of these. */
static const unsigned of_name[] = {0x3A8FB7, 0xF28E2B, 0x59A14F, 0xE15759,
                                   0xB07AA1, 0xEDC948, 0x76B7B2, 0x9C755F};
#define N_NAMED (sizeof(of_name) / sizeof(*of_name))

static bool is_used(unsigned color, const unsigned *used, uint32_t n_used)
{
    for (uint32_t i = 0; i < n_used; i++) {
        if (used[i] == color) {
            return true;
        }
    }
    return false;
}

static size_t hash_of(const char *name)
{
    size_t hash = 0;

    for (; *name != '\0'; name++) {
        hash = (31 * hash + (unsigned char)*name) % 65521;
    }
    return hash;
}

unsigned plot_cause_color(const char *name, const unsigned *used, uint32_t n)
{
    const enum ha_fm mode = ha_cause_mode(name);
    size_t at = hash_of(name);

    if (ha_cause_is_shared(name)) {
        return CHART_GREY;
    }
    if (mode != HA_N_FMS && of_mode[mode] != 0) {
        return of_mode[mode];
    }
    /* With more causes than spare colours, a colour is used twice. */
    for (uint32_t i = 0; i < n && is_used(of_name[at % N_NAMED], used, n); i++) {
        at++;
    }
    return of_name[at % N_NAMED];
}
