/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Private to render.c, chart_objects.c and object_builder.c. */
#ifndef HA_RENDER_INTERNAL_H
#define HA_RENDER_INTERNAL_H

#include "models/objects/render.h"

struct ha_renderer {
    struct sim_arena *arena;
    const struct ha_design *design;
    struct ha_rendered *out;
    uint32_t capacity; /* of out->object */
};

/* Appends an object to the list. */
void ha_render_emit(struct ha_renderer *r, const struct ha_yaml *object);

/* Makes an object with apiVersion, kind and metadata.name, in the namespace of the
 * workload `beside`. Without one, the object is cluster-wide. */
struct ha_yaml *ha_render_new(struct ha_renderer *r, const char *api, const char *kind,
                              const char *name, const struct ha_workload *beside,
                              struct ha_yaml **metadata);

/* Copies a map, so that entries can be changed without changing the original. */
struct ha_yaml *ha_render_copy(struct sim_arena *arena, const struct ha_yaml *map);

/* Copies a list, so that items can be added without changing the original. */
struct ha_yaml *ha_render_copy_list(struct sim_arena *arena,
                                    const struct ha_yaml *list);

/* If the volume exists, or its class binds volumes at once: renders the volume and
 * binds the claim to it. */
void ha_render_early_volume(struct ha_renderer *r, const struct ha_workload *w,
                            uint32_t ordinal, struct ha_yaml *claim);

/* Renders all objects except nodes, storage classes, claims and pods. */
void ha_render_around(struct ha_renderer *r);

#endif
