/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Prints the Kubernetes objects that nines renders for the design in some files. */
#include <stdio.h>

#include "models/objects/render.h"
#include "models/readers/load.h"
#include "models/text/yaml_write.h"

int main(int argc, const char **argv)
{
    const struct ha_design_request request = {.n_files = (uint32_t)argc - 1,
                                              .file = argv + 1};
    struct ha_rendered rendered;
    struct ha_design design;
    struct sim_err err;

    if (ha_design_load(&request, &design, &err) != 0) {
        fprintf(stderr, "%s\n", err.message);
        return 1;
    }
    ha_render(&design.arena, &design, NULL, &rendered);
    for (uint32_t i = 0; i < rendered.n_objects; i++) {
        puts("---");
        ha_yaml_write(stdout, rendered.object[i], false);
    }
    ha_design_release(&design);
    return 0;
}
