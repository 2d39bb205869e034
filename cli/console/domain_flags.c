/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * --domain is shorthand for a setting: --domain hypervisor=2 is --set
 * host.domains[hypervisor].count=2, and any other value than a number is the label. So
 * the flag adds a domain, or changes one of the files, and the loader knows nothing of
 * it. Likewise, --traffic is --set host.traffic.
 */
#include "cli/console/domain_flags.h"

#include <string.h>

#include "models/design/outside/zone_traffic.h"
#include "models/host/domain_labels.h"
#include "models/host/domains.h"

#define EXAMPLES "--domain hypervisor=2 or --domain rack=topology.rook.io/rack"

static int refuse(struct sim_err *err, const char *item, const char *fault)
{
    sim_err_set(err, SIM_ERR_USAGE, "--domain %.100s: %s", item, fault);
    sim_err_hint(err, "for example " EXAMPLES);
    return -(int)SIM_ERR_USAGE;
}

static int add_setting(struct sim_arena *arena, char *item, struct cli_list *sets,
                       struct sim_err *err)
{
    const size_t length = strcspn(item, "=");
    const char *name = sim_arena_strndup(arena, item, length);
    const char *value = item[length] == '=' ? item + length + 1 : "";
    uint64_t count = 0;
    const bool is_count = cli_read_uint(value, &count);

    if (ha_domain_name_fault(name) != nullptr) {
        return refuse(err, item, ha_domain_name_fault(name));
    }
    if (is_count ? count < 1 || count > HA_MOST_MEMBERS : !ha_is_label_key(value)) {
        return refuse(
            err, item,
            sim_arena_printf(arena,
                             "expected a count from 1 to %u for each zone, or "
                             "the key of a node label",
                             HA_MOST_MEMBERS));
    }
    const char *path = sim_arena_printf(
        arena, "%s=", ha_domain_path(arena, name, is_count ? "count" : "label"));

    for (uint32_t i = 0; i < sets->n; i++) {
        if (strncmp(sets->item[i], path, strlen(path)) == 0 &&
            strcmp(sets->item[i] + strlen(path), value) != 0) {
            return refuse(err, item, "this domain was already given another value");
        }
    }
    cli_list_add(sets, sim_arena_printf(arena, "%s%s", path, value));
    return 0;
}

static int add_traffic(struct cli_input *input, struct cli_list *sets,
                       struct sim_err *err)
{
    const char *fault = ha_traffic_read(input->traffic, &(double){});

    if (fault != nullptr) {
        return sim_err_set(err, SIM_ERR_USAGE, "--traffic %.60s: %s", input->traffic,
                           fault);
    }
    cli_list_add(sets,
                 sim_arena_printf(&input->texts, "host.traffic=%s", input->traffic));
    return 0;
}

int cli_domain_flags_settle(struct cli_input *input, struct sim_err *err)
{
    struct cli_list sets = {};
    int code = input->traffic != nullptr ? add_traffic(input, &sets, err) : 0;

    for (uint32_t i = 0; i < input->domains.n && code == 0; i++) {
        char *rest = sim_arena_printf(&input->texts, "%s", input->domains.item[i]);

        while (rest != nullptr && code == 0) {
            code = add_setting(&input->texts, strsep(&rest, ","), &sets, err);
        }
    }
    cli_list_prepend(&input->sets, &sets);
    cli_list_release(&sets);
    return code;
}
