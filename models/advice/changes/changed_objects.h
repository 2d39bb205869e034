/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The documents in which the files of two revisions differ. Image tags, labels,
 * annotations and the status do not count, except in a claim template.
 */
#ifndef HA_CHANGED_OBJECTS_H
#define HA_CHANGED_OBJECTS_H

#include "models/readers/load.h"
#include "models/text/intern.h"

struct ha_changed_field {
    const char *path; /* "readinessProbe.initialDelaySeconds"; not yet printable */
    struct ha_origin place;
};

struct ha_changed_object {
    const struct ha_yaml *before, *after; /* one may be NULL */
    const char *title;                    /* "Deployment/web", or a file */
    bool is_judged;                       /* each of its changed fields is judged */
    /* The first field that is not judged, if the model reads this kind; or NULL. */
    const char *field;
    const char *unjudged_path; /* the same for people, and for any kind; or NULL */
    /* The first changed field that the model reads, or else any; it may be empty. */
    struct ha_changed_field first;
    /* Faults that only the new revision has; or NULL. */
    const struct ha_yaml *unquoted; /* a value that must be a string, and is not */
    const struct ha_yaml *excess;   /* a request above its limit */
};

struct ha_changed_objects {
    uint32_t n;
    struct ha_changed_object *item;
    /* Of all differences but image tags and the values of Secrets. It stays equal if
     * both revisions get the same further change. */
    uint64_t hash;
    bool alters_model; /* more than links: pods, their numbers and rules, or the host */
    struct ha_intern keys; /* private */
};

/* Files that cannot be read are left out. The result lives in the arena. */
struct ha_changed_objects
ha_changed_objects_find(struct sim_arena *arena, const struct ha_design_request *before,
                        const struct ha_design_request *after);

/* The change of a document of either revision, or of the resource from which an
 * operator makes it; NULL if it has none. */
struct ha_changed_object *ha_change_of(const struct ha_changed_objects *all,
                                       const struct ha_yaml *object);

/* The length of an image without its tag and digest. */
size_t ha_image_name_length(const char *image);

/* Do two trees differ in more than the order of keys, quotes and empty values? */
bool ha_trees_differ(const struct ha_yaml *a, const struct ha_yaml *b);

#endif
