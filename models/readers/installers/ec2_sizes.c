/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The size of an EC2 instance from the name of its type, such as m6i.2xlarge.
 *
 * large has 2 vCPU and Nxlarge 4 N. The family decides the memory of each vCPU. The
 * burstable families (t) differ below large. Source: Amazon EC2 Instance Types guide,
 * "Specifications". Older generations and c5n differ by up to a third; families without
 * a row and bare metal are unknown.
 */
#include <stdlib.h>
#include <string.h>

#include "models/readers/installers/draft.h"

static const struct {
    char family;
    int64_t mib_per_vcpu;
} families[] = {{'a', 2048}, {'c', 2048}, {'g', 4096}, {'i', 8192},
                {'m', 4096}, {'r', 8192}, {'t', 4096}, {'z', 8192}};

static const struct {
    const char *size;
    int64_t t2_vcpu, mib; /* later generations have 2 vCPU */
} burstable[] = {
    {"nano", 1, 512}, {"micro", 1, 1024}, {"small", 1, 2048}, {"medium", 2, 4096}};

static int64_t vcpu_of(const char *size)
{
    char *rest;
    const long factor = strtol(size, &rest, 10);

    if (strcmp(rest, "xlarge") == 0 && factor >= 0 && factor <= 112) {
        return 4 * (rest == size ? 1 : factor);
    }
    return strcmp(size, "large") == 0 ? 2 : strcmp(size, "medium") == 0;
}

int64_t ha_draft_set_ec2_size(struct ha_draft *d, struct ha_yaml *item,
                              const char *type)
{
    const char *dot = strchr(type, '.');
    int64_t vcpu;
    int64_t mib = 0;

    if (dot == NULL || strspn(type + 1, "0123456789") == 0) {
        return 0;
    }
    vcpu = vcpu_of(dot + 1);
    for (size_t i = 0; i < sizeof(families) / sizeof(families[0]); i++) {
        mib = families[i].family == type[0] ? vcpu * families[i].mib_per_vcpu : mib;
    }
    for (size_t i = 0; i < sizeof(burstable) / sizeof(burstable[0]); i++) {
        if (type[0] == 't' && strcmp(dot + 1, burstable[i].size) == 0) {
            vcpu = type[1] == '2' ? burstable[i].t2_vcpu : 2;
            mib = burstable[i].mib;
        }
    }
    if (mib > 0 && item != NULL) {
        struct ha_yaml *capacity = ha_tree_set_map(d->in.arena, item, "capacity");
        const bool is_whole = mib % 1024 == 0;

        ha_draft_set_count(d, capacity, "cpu", vcpu, item);
        ha_draft_set(d, capacity, "memory",
                     sim_arena_printf(d->in.arena, is_whole ? "%lldGi" : "%lldMi",
                                      (long long)(is_whole ? mib / 1024 : mib)),
                     item);
    }
    return mib;
}
