/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Storage counts as redundant only if its driver is known to be (storage_drivers.c), or
 * if the host file vouches for its class. Otherwise a requirement must hold under two
 * readings: the storage tolerates the failure, or it fails as a whole.
 *
 * Even a known driver is doubted if the input speaks against it: the class ties all
 * volumes to one zone, or its Ceph pool has too few copies.
 *
 * A class that the input only names gets the doubt of the driver that its name reveals
 * (class_names.def). Any other name is an assumption, and no doubt. Manifests seldom
 * come with their classes, so their gates would otherwise always be red.
 */
#include "models/readers/storage_doubts.h"

#include <string.h>

#include "models/design/claim_class.h"
#include "models/design/disks.h"
#include "models/design/guess_words.h"
#include "models/design/service_needs.h"
#include "models/design/storage_drivers.h"
#include "models/readers/apps/app_objects.h"

#define READING(words) sim_arena_printf(&design->arena, "has its volumes on %s", words)

static void raise_doubt(struct ha_workload *w, enum ha_storage_doubt doubt)
{
    if (doubt < HA_DOUBT_UNKNOWN && w->storage_doubt < HA_DOUBT_UNKNOWN) {
        w->storage_doubt |= doubt; /* Neither of the mild doubts includes the other. */
    } else if (doubt > w->storage_doubt) {
        w->storage_doubt = doubt;
    }
}

static void doubt_name(struct ha_workload *w, const char *name, bool is_shared)
{
    const char *driver = "";

    (void)ha_disk_of_name(name, &driver);
    if (driver[0] != '\0') {
        raise_doubt(w, ha_driver_doubt(driver, NULL, is_shared));
    }
}

/* With the failure domain "osd", all copies may lie on the disks of one node. */
static void doubt_pool(struct ha_workload *w, const struct ha_yaml *pool)
{
    const char *size = ha_yaml_text_at(pool, "replicated.size");

    if (strcmp(size, "1") == 0 ||
        strcmp(ha_yaml_text_at(pool, "failureDomain"), "osd") == 0) {
        raise_doubt(w, HA_DOUBT_UNKNOWN);
    } else if (strcmp(size, "2") == 0) {
        raise_doubt(w, HA_DOUBT_TWO_COPIES);
    }
}

/* Judges the pools of Rook that the parameters of a class name. */
static void doubt_pools(const struct ha_design *design, struct ha_workload *w,
                        const struct ha_yaml *parameters)
{
    const char *name = ha_yaml_text(ha_yaml_get(parameters, "fsName"),
                                    ha_yaml_text_at(parameters, "pool"));

    for (uint32_t i = 0; name[0] != '\0' && i < ha_yaml_count(design->manifests); i++) {
        const struct ha_yaml *object = design->manifests->item[i];
        const struct ha_yaml *data = ha_yaml_at(object, "spec.dataPools");

        if (strcmp(ha_app_name(object), name) == 0) {
            doubt_pool(w, ha_yaml_count(data) > 0 ? data->item[0]
                                                  : ha_yaml_get(object, "spec"));
            doubt_pool(w, ha_yaml_at(object, "spec.metadataPool"));
        }
    }
}

/* Does the class make all its volumes in one zone, wherever their pods run? Sources:
 * the parameters of the drivers in the Kubernetes documentation, "Storage Classes". If
 * a zonal volume waits for its pod, the scheduler follows allowedTopologies instead. */
static bool is_tied_to_zone(const struct ha_storage_class *class)
{
    const struct ha_yaml *terms = ha_yaml_get(class->object, "allowedTopologies");
    const struct ha_yaml *rules =
        ha_yaml_count(terms) == 1 ? ha_yaml_get(terms->item[0], "matchLabelExpressions")
                                  : NULL;
    const char *zone = ha_driver_parameter(ha_yaml_get(class->object, "parameters"),
                                           "availability|zone|zones|zoneId");

    for (uint32_t i = 0; rules != NULL && i < ha_yaml_count(rules); i++) {
        if (strstr(ha_yaml_text_at(rules->item[i], "key"), "zone") != NULL &&
            ha_yaml_count(ha_yaml_get(rules->item[i], "values")) == 1) {
            return class->is_immediate || !ha_storage_is_zonal(class->provisioner);
        }
    }
    return zone != NULL && zone[0] != '\0' && strchr(zone, ',') == NULL;
}

/* The class networkVolume only stands for volumes that are judged one by one. The
 * provider's default class is only assumed, so its name counts only if a claim has
 * it. */
void ha_doubt_class(const struct ha_design *design, struct ha_workload *w,
                    const struct ha_storage_class *class, bool is_shared)
{
    const bool is_described =
        design->host.class_source == HA_CLASSES_LISTED || class->object->place.line > 0;

    if (ha_class_is_nfs(design, class)) {
        raise_doubt(w, HA_DOUBT_NFS);
    } else if (!is_described && (class->is_named || !class->is_default)) {
        doubt_name(w, class->name, is_shared);
    } else if (is_described && !class->is_vouched &&
               strcmp(class->name, "networkVolume") != 0) {
        raise_doubt(w, is_tied_to_zone(class) ? HA_DOUBT_ONE_ZONE : HA_DOUBT_NONE);
        doubt_pools(design, w, ha_yaml_get(class->object, "parameters"));
        raise_doubt(w, ha_driver_doubt(ha_yaml_text_at(class->object, "provisioner"),
                                       ha_yaml_get(class->object, "parameters"),
                                       is_shared));
    }
}

void ha_doubt_claim(struct ha_design *design, struct ha_workload *w,
                    const struct ha_yaml *claim, bool is_shared)
{
    const struct ha_yaml *named = ha_yaml_at(claim, "spec.storageClassName");
    struct ha_host host = design->host; /* The design must not gain an assumed class. */
    const char *class = NULL;
    struct sim_err ignored;

    if (is_shared && ha_yaml_text(named, "-")[0] == '\0') {
        /* An empty class asks for a volume that was made by hand, on any server. */
        raise_doubt(w, HA_DOUBT_NFS);
    } else if (ha_host_class_of_claim(&design->arena, &host, claim, named, &class,
                                      &ignored) == 0) {
        ha_doubt_class(design, w, ha_host_class(&host, class), is_shared);
    } else {
        doubt_name(w, ha_yaml_text(named, ""), is_shared);
    }
}

/* A volume repeats only some parameters of the class that made it. A pod's own CSI
 * volume has a name; with an unknown driver it usually holds secrets, and no data. */
void ha_doubt_volume(struct ha_design *design, struct ha_workload *w,
                     const struct ha_yaml *spec, bool is_shared)
{
    const struct ha_storage_class *class =
        ha_host_class(&design->host, ha_yaml_text_at(spec, "storageClassName"));
    const struct ha_yaml *parameters = ha_yaml_merge(
        &design->arena, class != NULL ? ha_yaml_get(class->object, "parameters") : NULL,
        ha_yaml_at(spec, "csi.volumeAttributes"));

    for (uint32_t i = 0; spec != NULL && spec->kind == HA_YAML_MAP && i < spec->n;
         i++) {
        const bool is_csi = strcmp(spec->entry[i].key, "csi") == 0;
        const char *driver =
            is_csi ? ha_yaml_text_at(spec, "csi.driver") : spec->entry[i].key;
        const enum ha_storage_doubt doubt =
            ha_driver_doubt(driver, parameters, is_shared);
        const bool is_storage = ha_driver_find(driver, parameters) != NULL ||
                                (is_csi && ha_yaml_get(spec, "name") == NULL);

        if (is_storage &&
            (doubt == HA_DOUBT_NFS || class == NULL || !class->is_vouched)) {
            raise_doubt(w, doubt);
            doubt_pools(design, w, parameters);
        }
    }
}

/* A cluster in one zone loses nothing by having its storage there too. */
void ha_doubt_storage(struct ha_design *design, const char *service)
{
    const unsigned mild =
        design->host.n_zones > 1 ? HA_DOUBT_TWO_IN_ZONE : HA_DOUBT_TWO_COPIES;
    const struct ha_workload *w =
        ha_service_doubted_storage(design, ha_service_judged(design, service), mild);

    if (w != NULL && ha_yaml_is_null(ha_yaml_get(design->host_values, "nfsServer"))) {
        const struct ha_guess guess = {
            .workload = w,
            .taken = "host.nfsServer=redundant",
            .other = "host.nfsServer=single",
            .taken_words = READING(ha_storage_words[w->storage_doubt].hopeful),
            .other_words = READING(ha_storage_words[w->storage_doubt].cautious)};

        ha_design_add_guess(design, guess);
    }
}
