/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Simulates many designs in parallel, one thread a design, and keeps a short answer for
 * each: a cell. A thread loads, simulates and releases its design, so memory holds only
 * as many designs as there are threads. Cells do not depend on each other, on their
 * order or on the number of threads.
 *
 *     struct ha_cells cells = {.n = n, .request = request, .cell = cell, .slo = slo,
 *                              .jobs = jobs, .make_study = make_study};
 *     rc = ha_cells_run(&cells, &err);
 */
#ifndef HA_CELLS_H
#define HA_CELLS_H

#include "models/analysis/slo.h"
#include "models/analysis/target.h"
#include "sim/study.h"

enum ha_cell_state {
    HA_CELL_OPEN,    /* not simulated: stop requested, or out of time */
    HA_CELL_REFUSED, /* the design is wrong or cannot be simulated; `why` says why */
    HA_CELL_DONE,    /* simulated to the requested precision */
    HA_CELL_HOPELESS /* misses the SLO by far: simulated only roughly */
};

/* The answer for one design. It holds no pointers. */
struct ha_cell {
    enum ha_cell_state state;
    bool is_flagged;  /* the interval is not reliable; `why` says why */
    bool is_partial;  /* the precision would take too many events */
    bool is_recalled; /* not simulated now, but found by `recall` */
    bool has_cost;
    double cost_usd_month; /* what the design adds to its host */
    double year_s;
    double simulated_years;
    struct sim_estimate unavailability; /* of the judged service, as all below */
    struct sim_estimate outages_per_year;
    struct sim_estimate slo_met_share;
    struct sim_estimate changeable_s; /* ha_changeable_s */
    char cause[96]; /* the largest cause that the design can change; "" without one */
    double cause_s; /* its downtime in seconds a year */
    char method[16];
    char why[400];
    char note[512]; /* what was changed so that the design can run; or "" */
};

struct ha_cells {
    uint32_t n;
    const struct ha_design_request *request; /* n designs */
    struct ha_cell *cell;                    /* n answers, filled by ha_cells_run */
    /* What importance sampling learns about this design starts all cells; may be NULL.
     */
    const struct ha_design_request *teacher;
    struct ha_slo slo;
    unsigned jobs;               /* threads, >= 1 */
    double max_time_s;           /* no cell begins later; 0: no limit */
    bool may_end_early;          /* answers that miss the SLO by far may be rough */
    volatile sig_atomic_t *stop; /* as in struct sim_study; may be NULL */
    struct sim_err refusal;      /* filled: the error of the first refused cell */

    void *context; /* of the functions below */
    /* Makes the study of a design: precision, seed, service. Its threads, stop flag and
     * progress are set by ha_cells_run. It must have no time limit, or answers would
     * depend on the machine. An error refuses the cell. Several threads call it at
     * once. */
    int (*make_study)(void *context, const struct sim_model *model,
                      struct sim_study *study, struct sim_err *err);
    /* Finds the answer of an earlier run. The key is a hash of everything that decides
     * the answer, except the program. May be NULL. One thread at a time calls it. */
    bool (*recall)(void *context, uint64_t key, struct ha_cell *cell);
    /* Called after each cell, by one thread at a time; also after recalled and refused
     * ones. An error ends the run. May be NULL. */
    int (*finished)(void *context, uint32_t i, uint64_t key, struct sim_err *err);
};

/*
 * Fills the cells. After a stop request or at the time limit, unfinished cells are
 * HA_CELL_OPEN; that is no error. Wrong designs are refused, and the others go on.
 * Errors: SIM_ERR_MEMORY, and those of `finished`.
 */
int ha_cells_run(struct ha_cells *cells, struct sim_err *err);

/* The verdict on a finished cell. */
enum ha_verdict ha_cell_judge(const struct ha_slo *slo, const struct ha_cell *cell);

#endif
