/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Finds the YAML documents that differ between two revisions. Image tags, labels,
 * annotations and the status do not count, except in a claim template. A field is
 * "judged" if the verdict on the change takes it into account. That is so if the
 * simulation model reads the field, or if the field is part of a "link", which is a
 * reference to another object.
 */
#ifndef HA_CHANGED_OBJECTS_H
#define HA_CHANGED_OBJECTS_H

#include "models/readers/load.h"
#include "models/text/intern.h"

struct ha_changed_field {
    /* The field's path, such as "readinessProbe.initialDelaySeconds". It is the user's
     * text, and must be escaped before it is printed. */
    const char *path;
    struct ha_origin place;
};

struct ha_changed_object {
    /* One of these is NULL if the object was added or removed. */
    const struct ha_yaml *before, *after;
    /* The object's kind and name, such as "Deployment/web", or a file name. */
    const char *title;
    bool is_judged; /* True if every changed field is judged. */
    /* The first changed field that is not judged. It is NULL if there is none, or if
     * the model does not read this kind of object. */
    const char *field;
    /* The path to print for the first changed field that is not judged, or NULL. Unlike
     * `field`, it is set for every kind of object. */
    const char *unjudged_path;
    /* The first changed field that the model reads, or else any changed field. It may
     * be empty. */
    struct ha_changed_field first;
    /* The last two fields point to invalid values that only the new revision has, or
     * are NULL. */
    const struct ha_yaml *unquoted; /* A value that must be a string, but is not. */
    const struct ha_yaml *excess;   /* A resource request that exceeds its limit. */
};

struct ha_changed_objects {
    uint32_t n;
    struct ha_changed_object *item;
    /* A hash of all differences, except for image tags and the values of Secrets. It
     * stays the same if both revisions get the same further change. Empty values count
     * only if nothing else differs, because users have stored the ids made from it. */
    uint64_t hash;
    /* True if the change affects more than links, namely the pods, their numbers or
     * rules, or the host cluster. */
    bool alters_model;
    struct ha_intern keys; /* This member is private. */
};

/* Compares the files of two revisions, and returns the objects that differ. It skips
 * files that cannot be read. The arena owns the result. */
struct ha_changed_objects
ha_changed_objects_find(struct sim_arena *arena, const struct ha_design_request *before,
                        const struct ha_design_request *after);

/* Returns the entry for a document of either revision, or NULL if the document has not
 * changed. For an object that an operator creates, it looks up the operator's
 * resource. */
struct ha_changed_object *ha_change_of(const struct ha_changed_objects *all,
                                       const struct ha_yaml *object);

/* Returns the length of an image's name without its tag and digest. */
size_t ha_image_name_length(const char *image);

/* Returns true if two YAML trees differ in more than the order of keys, quotes and
 * empty values. */
bool ha_trees_differ(const struct ha_yaml *a, const struct ha_yaml *b);

#endif
