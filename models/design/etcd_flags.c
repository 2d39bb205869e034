/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/design/etcd_flags.h"

#include <string.h>

const char *ha_etcd_flag(const struct ha_design *design, const char *flag)
{
    const struct ha_yaml *args = design->vcluster.etcd_args;
    const size_t length = strlen(flag);
    const char *found = NULL;

    for (uint32_t i = 0; args != NULL && args->kind == HA_YAML_LIST && i < args->n;
         i++) {
        const char *text = ha_yaml_text(args->item[i], "");

        text += strspn(text, "-");
        if (strncmp(text, flag, length) == 0 && text[length] == '=') {
            found = text + length + 1;
        }
    }
    return found;
}
