/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The worst loss that stops a service, and the line of the files that causes it. */
#ifndef HA_WEAKNESS_H
#define HA_WEAKNESS_H

#include "models/advice/advice.h"

struct ha_weakness {
    /* By row of the advice, for the first row of each design: the largest loss that it
     * survives with its pods where they are, and under the cautious reading. */
    enum ha_survives *survives, *surely_survives;
    uint32_t row; /* of the design that the user has, or asks about */
    /* Of that design: "redis has one replica", and its finding; or NULL. Drills have
     * shown that its fix removes the outage, unless `why` says that there are more
     * causes. */
    const char *why;
    const struct ha_lint_finding *finding;
    /* Why an outside system fails if a node does during a drain; or NULL. */
    const char *drain_why;
};

/* Plays the losses. The result lies in the arena of the advice. */
const struct ha_weakness *ha_advice_weakness(struct ha_advice *advice);

/* A mistake in a few words: "redis has one replica". */
const char *ha_weakness_words(struct sim_arena *arena, const struct ha_design *design,
                              const struct ha_lint_finding *f);

#endif
