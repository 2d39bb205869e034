/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Runs once, while the program is built:
 *
 *     make_tables configs/designs/A.yaml configs/designs/B.yaml ... > tables.bin
 *
 * It makes the models of these designs with each catalogue and 1, 3, 5 and 7 replicas,
 * and writes the tables of delays that they needed (models/infra/delay_tables.h). The
 * Makefile builds them into `nines`, so that common designs load quickly.
 */
#include <gsl/gsl_errno.h>
#include <stdio.h>

#include "models/design/catalog.h"
#include "models/readers/load.h"
#include "models/infra/delay_tables.h"
#include "models/vcluster/vcluster_model.h"

#define AS_WRITTEN 0

static int report(const char *path, const struct sim_err *err)
{
    fprintf(stderr, "make_tables: %s: %s\n", path, err->message);
    return 1;
}

/* Designs that refuse this number of replicas are skipped: SQLite allows only one. */
static int make_one(const char *path, const char *catalog, int32_t replicas)
{
    const struct ha_design_request request = {
        .n_files = 1, .file = &path, .catalog = catalog, .replicas = replicas};
    const struct ha_model_options options = {0};
    struct ha_design design;
    struct sim_arena arena;
    struct sim_model model;
    struct sim_err err = {0};

    if (ha_design_load(&request, &design, &err) != 0) {
        return replicas == AS_WRITTEN ? report(path, &err) : 0;
    }
    sim_arena_init(&arena);
    const int failed = ha_vcluster_model(&design, &options, &arena, &model, &err);
    sim_arena_clear(&arena);
    ha_design_release(&design);
    return failed != 0 ? report(path, &err) : 0;
}

int main(int argc, char **argv)
{
    static const int32_t replicas[] = {AS_WRITTEN, 1, 3, 5, 7};
    int failed = 0;

    gsl_set_error_handler_off();
    for (int i = 1; i < argc; i++) {
        for (const char *const *name = ha_catalog_names(); *name != NULL; name++) {
            for (size_t r = 0; r < sizeof(replicas) / sizeof(*replicas); r++) {
                failed |= make_one(argv[i], *name, replicas[r]);
            }
        }
    }
    ha_delay_tables_write(stdout);
    return failed || fflush(stdout) != 0 || ferror(stdout) != 0;
}
