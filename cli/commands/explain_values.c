/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The part of `nines explain` that knows the keys of vcluster.yaml: their meaning and
 * type from the schema of the chart, their defaults from its values.
 *
 * A key may be named by its last parts alone: "leaseDuration", "coredns.embedded".
 * Below a map that takes any key, the map is explained: "...resources.limits.memory".
 */
#include <stdio.h>
#include <string.h>

#include "cli/commands/explain_topics.h"
#include "cli/formats/grid.h"
#include "models/readers/chart/schema.h"

#define MOST_MATCHES 12

enum match { WHOLE_PATH, LAST_PARTS, MAP_ABOVE, N_MATCHES };

struct search {
    const struct ha_chart *chart;
    const char *topic;
    enum match match;
    int n;
};

static void print_default(const struct ha_chart *chart, const char *path)
{
    const struct ha_yaml *node = ha_yaml_at(chart->defaults, path);
    const char *text = ha_yaml_text(node, NULL);

    if (text != NULL) {
        printf("    default: %s\n", text[0] != '\0' ? text : "\"\"");
    }
}

static void print_children(const struct ha_chart *chart, const struct ha_yaml *schema)
{
    const struct ha_yaml *keys = ha_schema_keys(chart, schema);

    for (uint32_t i = 0; keys != NULL && i < keys->n; i++) {
        printf("%s%s", i == 0 ? "    keys: " : ", ", keys->entry[i].key);
    }
    fputs(keys != NULL && keys->n > 0 ? "\n" : "", stdout);
}

static bool ends_with(const char *path, const char *topic)
{
    const size_t n = strlen(path);
    const size_t length = strlen(topic);

    return n > length && path[n - length - 1] == '.' &&
           strcmp(path + n - length, topic) == 0;
}

/* Is the topic below this path, and does the schema not know the keys there? */
static bool is_open_map_above(const struct search *s, const char *path,
                              const struct ha_yaml *schema)
{
    const size_t n = strlen(path);
    const char *type = ha_yaml_text(ha_yaml_get(schema, "type"), "");

    return strncmp(path, s->topic, n) == 0 && s->topic[n] == '.' &&
           strcmp(type, "object") == 0 && ha_schema_keys(s->chart, schema) == NULL;
}

static bool matches(const struct search *s, const char *path,
                    const struct ha_yaml *schema)
{
    switch (s->match) {
    case WHOLE_PATH:
        return strcmp(path, s->topic) == 0;
    case LAST_PARTS:
        return ends_with(path, s->topic);
    case MAP_ABOVE:
        return is_open_map_above(s, path, schema);
    case N_MATCHES:
        break;
    }
    return false;
}

static void print_match(void *context, const char *path, const struct ha_yaml *schema)
{
    struct search *s = context;
    const char *meaning = ha_yaml_text(ha_yaml_get(schema, "description"), "");

    if (!matches(s, path, schema) || s->n++ >= MOST_MATCHES) {
        return;
    }
    printf("%s: a key of vcluster.yaml\n", path);
    if (meaning[0] != '\0') {
        cli_put_folded(stdout, 6, meaning);
    }
    print_default(s->chart, path);
    print_children(s->chart, schema);
}

bool cli_explain_values(const char *topic)
{
    struct search s = {.topic = topic};
    struct ha_chart chart;

    if (ha_chart_read(&chart, NULL) == 0) {
        s.chart = &chart;
        for (int match = 0; match < N_MATCHES && s.n == 0; match++) {
            s.match = (enum match)match;
            ha_schema_walk(&chart, print_match, &s);
        }
    }
    if (s.n > MOST_MATCHES) {
        printf("and %d more keys of this name\n", s.n - MOST_MATCHES);
    }
    return s.n > 0;
}
