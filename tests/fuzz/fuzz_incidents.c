/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Fuzzes the reader of incident lists: encodings, CSV, columns, dates and durations.
 * Each input is read without flags, and with flags that settle all that they can. An
 * accepted list must account for each of its rows.
 */
#include <math.h>
#include <stddef.h>
#include <stdint.h>

#include "models/inputs/incidents.h"
#include "sim/check.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_list(const struct ha_incidents *list,
                       const struct ha_reading *reading)
{
    SIM_CHECK(reading->n_rows == list->n + reading->omitted[HA_OMIT_SKIPPED].n +
                                     reading->omitted[HA_OMIT_OUTSIDE].n);
    for (uint32_t i = 0; i < list->n; i++) {
        const struct ha_incident *incident = &list->incident[i];

        SIM_CHECK(incident->cause < HA_N_FMS);
        SIM_CHECK(incident->day >= list->watch.from_day);
        SIM_CHECK(incident->day <= list->watch.to_day);
        SIM_CHECK(isfinite(incident->duration_s));
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char *words[] = {"2000-01-01", "2030-12-31", "node crash"};
    static const struct ha_incident_flags flags[] = {{.date_order = HA_DATE_ANY},
                                                     {.from = {1, &words[0]},
                                                      .to = {1, &words[1]},
                                                      .causes = {1, &words[2]},
                                                      .date_order = HA_DATE_DMY,
                                                      .decimal = HA_DECIMAL_COMMA,
                                                      .duration_unit = "min"}};

    for (size_t i = 0; i < sizeof(flags) / sizeof(flags[0]); i++) {
        struct ha_incidents list;
        struct ha_reading reading;
        struct sim_arena arena;
        struct sim_err err = {0};

        sim_arena_init(&arena);
        if (ha_incidents_read(&arena, "fuzz.csv", (const char *)data, size, &flags[i],
                              &list, &reading, &err) == 0) {
            check_list(&list, &reading);
        } else {
            SIM_CHECK(err.message[0] != '\0');
        }
        sim_arena_clear(&arena);
    }
    return 0;
}
