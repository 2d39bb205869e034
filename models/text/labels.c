/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/text/labels.h"

#include <ctype.h>
#include <string.h>

#include "sim/check.h"

const char *ha_label_text(enum ha_screen_label label)
{
    static const char *const text[HA_N_LABELS] = {
        [HA_LABEL_CHANGES] = "Changes",     [HA_LABEL_STEPS] = "Steps",
        [HA_LABEL_MIGRATION] = "Migration", [HA_LABEL_WHY] = "Why",
        [HA_LABEL_FAILOVER] = "Failover",   [HA_LABEL_OPTION] = "Option",
        [HA_LABEL_ORDER] = "Action",        [HA_LABEL_SAVING] = "Saving",
        [HA_LABEL_WARNING] = "Warning",     [HA_LABEL_ASSUMPTIONS] = "Assumptions"};

    SIM_CHECK(label < HA_N_LABELS);
    return text[label];
}

/* A word is a name if it is spelt as no English word is: vCluster, k0s, host.zones,
 * roundTrips[0], node/a1, but not cost/mo. The other names are those of programs. */
bool ha_begins_with_name(const char *text)
{
    static const char *const programs[] = {"etcd",  "kube",    "nines",     "eksctl",
                                           "nginx", "systemd", "keepalived"};
    const size_t n_letters = strspn(text, "abcdefghijklmnopqrstuvwxyz-");
    const unsigned char next = (unsigned char)text[n_letters];
    const bool is_joint = next != '\0' && strchr("._/[=", next) != NULL &&
                          isalnum((unsigned char)text[n_letters + 1]);
    const bool is_monthly = strcmp(text + n_letters, "/mo") == 0;

    if (isalnum(next) || (is_joint && !is_monthly)) {
        return true;
    }
    for (size_t i = 0; i < sizeof(programs) / sizeof(*programs); i++) {
        if (strncmp(text, programs[i], strlen(programs[i])) == 0) {
            return true;
        }
    }
    return false;
}

const char *ha_capital(struct sim_arena *arena, const char *text)
{
    char *copy = sim_arena_strdup(arena, text);

    if (!ha_begins_with_name(text)) {
        *copy = (char)toupper((unsigned char)*copy);
    }
    return copy;
}
