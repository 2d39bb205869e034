/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The verdict on a design's requirements, with its reason. All commands, formats and
 * exit codes take it from here.
 *
 *     const struct ha_requirements demand = {.survive.loss = HA_SURVIVES_ZONE};
 *     const struct ha_case design = {.own.target = target};
 *
 *     puts(ha_reason_id(ha_judge_design(arena, &demand, &design).reason));    "luck"
 *
 * Only the simulation of an SLO is left to the caller, because each command has its own
 * precision and confidence.
 */
#ifndef HA_JUDGEMENT_H
#define HA_JUDGEMENT_H

#include "models/analysis/slo.h"
#include "models/drills/today.h"
#include "models/drills/tolerance.h"

/* What a service must meet. */
struct ha_requirements {
    struct ha_slo slo;
    struct ha_tolerance survive;
    struct ha_objectives recovery;
};

/* Why a requirement is not met. If several reasons hold, the first one is given. */
enum ha_reason {
    HA_REASON_NONE,
    HA_REASON_UNREACHABLE, /* no request reaches the service */
    HA_REASON_DOWNTIME,    /* the simulation misses the SLO */
    HA_REASON_OUTSIDE,     /* the failure takes down a system outside the cluster */
    HA_REASON_DRILL,       /* it takes down too many pods, as the rules place them */
    HA_REASON_TODAY,       /* it takes down too many pods, where they run today */
    HA_REASON_RECOVERY,    /* the design misses --rto or --rpo */
    /* From here on, the requirement is undecided. */
    HA_REASON_UNREAD, /* a part of the input could not be read */
    HA_REASON_DOUBT,  /* it holds under only one reading of the input */
    HA_REASON_LUCK,   /* the drills pass, but the rules allow a fatal placement */
    HA_REASON_NOISE,  /* a longer simulation may decide it */
    HA_N_REASONS
};

/* A requirement that was not asked for is met. */
struct ha_judgement {
    enum ha_verdict slo, loss;
    enum ha_verdict all; /* decides the exit code */
    enum ha_reason slo_reason, loss_reason;
    enum ha_reason reason; /* for `all` */
    const char *why;       /* `loss_reason` as a clause; NULL if there is none */
    /* The failures call for no other design. Either they are tolerated, or what remains
     * is to move a running Pod or to complete the input. Advice goes by this, so that
     * it buys nothing against an unreadable file. */
    bool suffices;
};

/* A design under one reading of its doubts (guess_words.h). */
struct ha_case_reading {
    const struct ha_target *target;
    struct ha_drilled *drilled; /* keeps the drills for later calls; or NULL */
    enum ha_verdict slo;        /* of its simulation, if an SLO is required */
};

/* Only own.target must be given. A missing `lint` or cautious target is made when it is
 * needed. Without doubts, `cautious` is ignored. */
struct ha_case {
    struct ha_case_reading own, cautious;
    const struct ha_lint *lint; /* its `judged` is the service */
    const char *service;        /* NULL: the first one */
    const char *space;          /* as for ha_today_of */
    const volatile sig_atomic_t *stop;
};

/* Gathers all evidence, and judges it. Only the drills that the requirements need are
 * played. Texts are in the arena. */
struct ha_judgement ha_judge_design(struct sim_arena *arena,
                                    const struct ha_requirements *demand,
                                    const struct ha_case *c);

/* "met", "missed" or "undecided". */
const char *ha_verdict_word(enum ha_verdict verdict);

/* A name for programs: "unread-file". NULL for HA_REASON_NONE. */
const char *ha_reason_id(enum ha_reason reason);

/* The reason as a clause; NULL if it needs a figure or a name. */
const char *ha_reason_words(enum ha_reason reason);

/* Adds the settings for the cautious reading of a design's doubts. They are copied. */
void ha_request_read_otherwise(struct ha_design_request *request,
                               struct sim_arena *arena, const struct ha_design *design);

/* ---- the two halves of ha_judge_design ---- */

/* A sweep or an audit has too many designs to keep, and may take their figures from a
 * store. It reads each design's evidence first, and judges when the figures are in. */

/* The least failure against which something speaks; or HA_SURVIVES_NONE. */
struct ha_objection {
    enum ha_survives failure;
    const char *why;
};

/* What the input shows without a simulation or a drill. */
struct ha_input_evidence {
    bool is_unreachable;
    bool is_unread;
    bool is_unbounded;       /* a doubt has no cautious reading */
    unsigned outside_losses; /* the ha_loss_kinds that take down an outside system */
    struct ha_today pods;
    struct ha_objection today, luck;
    const char *drain_luck; /* as luck.why, for a node failure during a drain */
};

/* What the simulation and the drills found under one reading. */
struct ha_outcome {
    enum ha_verdict slo;
    bool knows_losses;
    enum ha_survives survives;
    bool survives_drain; /* played only if a requirement asks for it */
};

/* Of a reading that was not simulated. */
#define HA_OUTCOME_UNKNOWN ((struct ha_outcome){.slo = HA_SLO_OPEN})

struct ha_evidence {
    struct ha_outcome own, cautious; /* equal without doubts */
    struct ha_input_evidence input;
    bool lacks_recovery;
};

/* The result points only into the arena, so it may outlive the design. */
struct ha_input_evidence ha_input_evidence_of(struct sim_arena *arena,
                                              const struct ha_case *c);

struct ha_judgement ha_judge(const struct ha_requirements *demand,
                             const struct ha_evidence *evidence);

/* What an objection leaves of a drilled tolerance. */
enum ha_survives ha_assured(enum ha_survives drilled, struct ha_objection objection);

/* The workload by whose lucky placement this failure is tolerated; or NULL. */
const struct ha_workload *ha_lucky_workload(const struct ha_lint *lint,
                                            enum ha_survives failure);

#endif
