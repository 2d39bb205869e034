/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a planned design asks of a running system, and whether a plan can spare that. */
#ifndef HA_ADVICE_UPHEAVAL_H
#define HA_ADVICE_UPHEAVAL_H

#include "models/advice/advice.h"

enum ha_upheaval {
    HA_NO_MIGRATION,
    HA_MIGRATES_IN_STORE, /* such as further members of its etcd */
    HA_MOVES_STORE
};

enum ha_upheaval ha_advice_upheaval(const struct ha_advice *a, uint32_t design);

/* Could the present design tolerate what it must by one step that is not among the
 * designs of a plan? */
bool ha_advice_has_cure(struct ha_advice *a);

#endif
