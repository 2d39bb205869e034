/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/readers/chart/name_list.h"

void ha_name_list_add(struct sim_arena *arena, struct ha_name_list *list,
                      const char *name)
{
    if (list->n < list->most) {
        list->text =
            sim_arena_printf(arena, "%s%s%.100s", list->n > 0 ? list->text : "",
                             list->n > 0 ? ", " : "", name);
    }
    list->n++;
}

const char *ha_name_list_text(struct sim_arena *arena, const struct ha_name_list *list)
{
    if (list->n > list->most) {
        return sim_arena_printf(arena, "%s and %u more", list->text,
                                list->n - list->most);
    }
    return list->n > 0 ? list->text : "nothing";
}
