/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds where a fix belongs whose path begins at a whole document: one of the
 * manifests, or a kind: ControlPlane. */
#ifndef HA_DOCUMENT_TARGET_H
#define HA_DOCUMENT_TARGET_H

#include "models/lint/fix_target.h"

/* The target of a setting that begins with an object's key (object_keys.h), or else of
 * one for a kind: ControlPlane. `docs[i]` are the documents of `file[i]`. */
struct ha_fix_target ha_document_target_of(struct sim_arena *arena, uint32_t n_files,
                                           const char *const *file,
                                           const struct ha_docs *docs,
                                           const char *setting);

/* If the setting adds an object (KIND/NAME.apiVersion=...): the text of a file with
 * that object as its last document. Else NULL. */
const char *ha_document_append(struct sim_arena *arena, const char *text,
                               const char *setting);

#endif
