/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the form of a document among the rows of forms.def. */
#include "models/readers/forms.h"

#include <string.h>

static const struct ha_form forms[] = {
#define HA_FORM(name) {ha_form_##name##_matches, ha_form_##name##_read},
#include "models/readers/forms.def"
#undef HA_FORM
};

const struct ha_form *ha_form_of(const struct ha_yaml *doc)
{
    for (size_t i = 0; i < sizeof(forms) / sizeof(forms[0]); i++) {
        if (doc->kind == HA_YAML_MAP && forms[i].matches(doc)) {
            return &forms[i];
        }
    }
    return NULL;
}

bool ha_is_object_of(const struct ha_yaml *doc, const char *group, const char *kind)
{
    const char *version = ha_yaml_text(ha_yaml_get(doc, "apiVersion"), "");
    const size_t length = strlen(group);

    return strncmp(version, group, length) == 0 && version[length] == '/' &&
           strcmp(ha_yaml_text(ha_yaml_get(doc, "kind"), ""), kind) == 0;
}
