/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A cluster as its installer describes it. Such a file is a control plane if it is
 * given alone, and the host if a vCluster is given too. So its form only registers it,
 * and it is read when all files are known.
 */
#ifndef HA_INSTALLED_H
#define HA_INSTALLED_H

#include "models/readers/forms/forms.h"

struct ha_installed;

/* Reads the cluster into a result. Errors have a place. */
typedef int ha_installed_reader(const struct ha_form_call *call,
                                const struct ha_installed *cluster,
                                struct ha_form_result *out, struct sim_err *err);

struct ha_installed {
    const struct ha_yaml *doc;
    const char *path;
    const char *name; /* of the cluster, or NULL */
    ha_installed_reader *read;
    const struct ha_yaml *others; /* list: the objects that belong to it */
    bool is_hosted;               /* its control plane runs as pods of a host */
    bool is_host;                 /* its workers are wanted, not its control plane */
    bool is_alone;  /* no design runs on that host, so its servers are left out */
    bool has_count; /* the user has set the number of nodes */
    struct ha_installed *next;
};

/* Makes the document the cluster of a result. `name` may be NULL. */
void ha_installed_add(const struct ha_form_call *call, const struct ha_yaml *doc,
                      const char *name, ha_installed_reader *read,
                      struct ha_form_result *out);

/* Does the object's API group make it a part of an installer's cluster, in whichever
 * file it is? */
bool ha_belongs_to_installer(const struct ha_yaml *object);

/* A copy with the default in place of each ${NAME:-default}. A note names them. */
const struct ha_yaml *ha_installed_fill(struct sim_arena *arena,
                                        const struct ha_yaml *tree,
                                        struct ha_notes *notes);

#endif
