/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Makes one request for each combination of values, and hands them to
 * models/analysis/cells.c. Overrides of the sweep come after those of the user, so they
 * win.
 */
#include "models/analysis/sweep/sweep.h"

#include <string.h>

#include "models/text/input_faults.h"

#define MOST_SETS 1 /* overrides that one parameter adds */

uint32_t ha_sweep_columns(const struct ha_sweep *sweep)
{
    return sweep->n_parameters > 1 ? sweep->parameter[1].n : 1;
}

const struct ha_cell *ha_sweep_cell(const struct ha_sweep *sweep, uint32_t row,
                                    uint32_t column)
{
    return &sweep->cells.cell[row * ha_sweep_columns(sweep) + column];
}

/* The index of that value. */
static uint32_t index_of(const struct ha_sweep *sweep, uint32_t cell,
                         uint32_t parameter)
{
    const uint32_t n_columns = ha_sweep_columns(sweep);

    return parameter == 0 ? cell / n_columns : cell % n_columns;
}

const char *ha_sweep_value(const struct ha_sweep *sweep, uint32_t cell,
                           uint32_t parameter)
{
    return sweep->parameter[parameter].value[index_of(sweep, cell, parameter)];
}

/* ---- loading ---- */

/* Some pods of the design as it is may find no node, which a parameter is to mend. Then
 * the design only has to be readable. */
static int load_base(struct ha_sweep *sweep, struct sim_err *err)
{
    ha_fault_listener *listener = ha_fault_listen(NULL);
    int rc = ha_target_load(&sweep->request, &sweep->base, err);

    ha_fault_listen(listener);
    sweep->has_base = rc == 0;
    if (!sweep->has_base) {
        rc = ha_design_load(&sweep->request, &sweep->read, err);
        sweep->design = &sweep->read;
        return rc;
    }
    if (!sweep->base.has_design) {
        ha_target_release(&sweep->base);
        return sim_err_set(err, SIM_ERR_USAGE,
                           "%s is a reliability system: it has no parameters to vary",
                           sweep->request.file[0]);
    }
    sweep->design = &sweep->base.design;
    sweep->about = sweep->base.about;
    sweep->note = sweep->base.note;
    return 0;
}

static int read_parameters(struct ha_sweep *sweep, uint32_t n, const char *const *text,
                           const struct ha_steps *steps, struct sim_err *err)
{
    int rc = 0;

    for (uint32_t i = 0; rc == 0 && i < n; i++) {
        rc = ha_parameter_read(&sweep->arena, text[i], steps, sweep->design,
                               &sweep->parameter[i], err);
    }
    if (rc == 0 && n > 1 &&
        strcmp(sweep->parameter[0].name, sweep->parameter[1].name) == 0) {
        rc = sim_err_set(err, SIM_ERR_USAGE, "%s is named twice",
                         sweep->parameter[0].name);
    }
    sweep->n_parameters = n;
    return rc;
}

static int make_request(struct ha_sweep *sweep, uint32_t cell,
                        struct ha_design_request *request, struct sim_err *err)
{
    const struct ha_design_request *base = &sweep->request;
    const char **set = sim_arena_calloc(
        &sweep->arena, base->n_sets + HA_MOST_PARAMETERS * MOST_SETS, sizeof(*set));
    int rc = 0;

    for (uint32_t i = 0; i < base->n_sets; i++) {
        set[i] = base->set[i];
    }
    *request = *base;
    request->set = set;
    request->is_variant = true;
    for (uint32_t i = 0; rc == 0 && i < sweep->n_parameters; i++) {
        rc = ha_parameter_set(&sweep->arena, &sweep->parameter[i],
                              index_of(sweep, cell, i), sweep->design, request, set,
                              err);
    }
    return rc;
}

static int make_cells(struct ha_sweep *sweep, struct sim_err *err)
{
    const uint32_t n = sweep->parameter[0].n * ha_sweep_columns(sweep);
    struct ha_design_request *request =
        sim_arena_calloc(&sweep->arena, n, sizeof(*request));
    int rc = 0;

    for (uint32_t i = 0; rc == 0 && i < n; i++) {
        rc = make_request(sweep, i, &request[i], err);
    }
    sweep->key = sim_arena_calloc(&sweep->arena, n, sizeof(*sweep->key));
    sweep->cells = (struct ha_cells){
        .n = n,
        .request = request,
        .teacher = &sweep->request,
        .cell = sim_arena_calloc(&sweep->arena, n, sizeof(*sweep->cells.cell)),
    };
    return rc;
}

int ha_sweep_load(struct ha_sweep *sweep, const struct ha_design_request *request,
                  uint32_t n, const char *const *parameter,
                  const struct ha_steps *steps, struct sim_err *err)
{
    int rc;

    memset(sweep, 0, sizeof(*sweep));
    sim_arena_init(&sweep->arena);
    sweep->request = *request;
    rc = load_base(sweep, err);
    if (rc != 0) {
        return rc;
    }
    rc = read_parameters(sweep, n, parameter, steps, err);
    rc = rc == 0 ? make_cells(sweep, err) : rc;
    if (rc != 0) {
        ha_sweep_release(sweep);
    }
    return rc;
}

void ha_sweep_release(struct ha_sweep *sweep)
{
    if (sweep->has_base) {
        ha_target_release(&sweep->base);
    } else {
        ha_design_release(&sweep->read);
    }
    sim_arena_clear(&sweep->arena);
}

/* ---- running ---- */

static int make_study(void *context, const struct sim_model *model,
                      struct sim_study *study, struct sim_err *err)
{
    const struct ha_sweep *sweep = context;

    return sweep->make_study(sweep->context, model, study, err);
}

static bool recall(void *context, uint64_t key, struct ha_cell *cell)
{
    struct ha_sweep *sweep = context;

    return sweep->store != NULL && ha_cell_store_find(sweep->store, key, cell);
}

static int finish(void *context, uint32_t i, uint64_t key, struct sim_err *err)
{
    struct ha_sweep *sweep = context;
    const struct ha_cell *cell = &sweep->cells.cell[i];
    int rc = 0;

    sweep->key[i] = key;
    sweep->n_finished++;
    sweep->n_recalled += cell->is_recalled;
    if (sweep->store != NULL && !cell->is_recalled && cell->state != HA_CELL_REFUSED) {
        rc = ha_cell_store_keep(sweep->store, key, cell, err);
    }
    if (sweep->progress != NULL) {
        sweep->progress(sweep->context, sweep);
    }
    return rc;
}

static bool is_refused(const struct ha_sweep *sweep)
{
    uint32_t n = 0;

    while (n < sweep->cells.n && sweep->cells.cell[n].state == HA_CELL_REFUSED) {
        n++;
    }
    return n == sweep->cells.n;
}

int ha_sweep_run(struct ha_sweep *sweep, struct sim_err *err)
{
    int rc;

    sweep->cells.context = sweep;
    sweep->cells.make_study = make_study;
    sweep->cells.recall = recall;
    sweep->cells.finished = finish;
    rc = ha_cells_run(&sweep->cells, err);
    if (rc == 0 && is_refused(sweep)) {
        *err = sweep->cells.refusal;
        rc = -err->code;
    }
    return rc;
}

/* ---- reading ---- */

bool ha_sweep_is_idle(const struct ha_sweep *sweep, uint32_t parameter)
{
    const uint32_t n_columns = ha_sweep_columns(sweep);

    for (uint32_t i = 0; i < sweep->cells.n; i++) {
        const uint32_t first = parameter == 0 ? i % n_columns : i - i % n_columns;

        if (sweep->key[i] == 0 || sweep->key[i] != sweep->key[first]) {
            return false;
        }
    }
    return sweep->parameter[parameter].n > 1;
}
