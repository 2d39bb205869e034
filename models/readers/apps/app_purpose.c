/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The words are those of the makers' images and charts. Each result is a guess, which
 * the overlay corrects. */
#include "models/readers/apps/app_purpose.h"

#include <stdio.h>
#include <string.h>

#include "models/readers/apps/app_hosts.h"

#define LOAD_NAMES                                                                     \
    "load-gen|loadgen|load-test|loadtest|traffic-gen|trafficgen|locust|k6$|fortio|"    \
    "vegeta|jmeter|gatling|-load$|benchmark"
#define COLLECTORS                                                                     \
    "alloy$|promtail|fluent-bit|fluentbit|fluentd|vector$|filebeat|metricbeat|"        \
    "telegraf|grafana-agent|vmagent|opentelemetry-collector|otelcol|otel-collector|"   \
    "prometheus$|jaeger-agent"
#define MOST_NAME 128

/* Without the registry and the tag. */
static const char *image_name(const char *image, char name[MOST_NAME])
{
    const char *base = strrchr(image, '/') != NULL ? strrchr(image, '/') + 1 : image;

    snprintf(name, MOST_NAME, "%.*s", (int)strcspn(base, ":@"), base);
    return name;
}

bool ha_app_is_called(const struct ha_app_part *part, const char *words)
{
    char name[MOST_NAME];

    return ha_has_any(ha_yaml_text_at(part->object, "metadata.name"), words) ||
           ha_has_any(image_name(ha_app_image(part), name), words);
}

const char *ha_app_component(const struct ha_app_part *part)
{
    return ha_yaml_text(
        ha_yaml_get(ha_yaml_at(part->object, "spec.template.metadata.labels"),
                    "app.kubernetes.io/component"),
        "");
}

bool ha_app_makes_load(const struct ha_app_part *part)
{
    return ha_app_is_called(part, LOAD_NAMES);
}

bool ha_app_is_collector(const char *image)
{
    char name[MOST_NAME];

    return ha_has_any(image_name(image, name), COLLECTORS) &&
           !ha_has_any(name, "pgvector");
}

bool ha_app_reports_to(const struct ha_app_part *part, const struct ha_app_part *other)
{
    static const char *const servers[] = {"loki",           "tempo$|tempo-",
                                          "mimir",          "thanos",
                                          "logstash",       "graylog",
                                          "victoria|vlogs", "grafana$",
                                          "pushgateway",    "notification-controller"};

    for (size_t i = 0; i < sizeof(servers) / sizeof(servers[0]); i++) {
        char name[MOST_NAME];

        if (ha_has_any(image_name(ha_app_image(other), name), servers[i]) &&
            strcmp(ha_app_image(part), ha_app_image(other)) != 0) {
            return !ha_app_is_called(part, servers[i]) &&
                   strstr(ha_app_image(part), "victoriametrics/") == NULL;
        }
    }
    return ha_app_is_collector(ha_app_image(other));
}
