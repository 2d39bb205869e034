/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A container's command outweighs its image: a server's image also runs clients, and a
 * server runs in images of any name. A shell is looked through to its script. */
#include "models/readers/apps/container_program.h"

#include <string.h>

#include "models/readers/apps/app_settings.h"
#include "models/text/shown_values.h"

#define TOOL_PROGRAMS                                                                  \
    "sleep|tail|cat|etcdctl|etcdutl|zkCli.sh|rabbitmqctl|rabbitmqadmin|redis-cli|"     \
    "valkey-cli|mongosh|mongodump|patronictl|psql|pg_dump|mysql|mariadb|mc|"           \
    "cqlsh|clickhouse-client"
#define ENDLESS_SLEEP "while true; do sleep"
#define EXEC          "exec "

/* An image may have any name, or hold several servers, as Patroni's holds etcd and
 * HAProxy. So a container that runs one of these counts as that of the usual image. */
static const struct {
    const char *programs, *image;
} servers[] = {{"cockroach", "cockroach"},
               {"consul", "consul"},
               {"etcd", "etcd"},
               {"haproxy", "haproxy"},
               {"kafka-server-start.sh", "kafka"},
               {"minio", "minio"},
               {"mongod|mongos", "mongo"},
               {"nats-server", "nats"},
               {"patroni", "patroni"},
               {"pgbouncer", "pgbouncer"},
               {"rabbitmq-server", "rabbitmq"},
               {"redis-server", "redis"},
               {"valkey-server", "valkey"},
               {"vault", "vault"},
               {"zkServer.sh|zookeeper-server-start.sh", "zookeeper"}};

/* Does the first word of the text name one of the programs, with or without a path? */
static bool runs(const char *text, const char *programs)
{
    const char *end = text + strcspn(text, " \n");
    const char *name = end;

    while (name > text && name[-1] != '/') {
        name--;
    }
    return ha_piece_is((struct ha_piece){name, (size_t)(end - name)}, programs);
}

/* Returns the script that the container gives to a shell, or NULL. */
static const char *script_of(const struct ha_yaml *container)
{
    if (!runs(ha_command_word(container, 0), "sh|bash|ash") ||
        ha_command_word(container, 1)[0] != '-') {
        return NULL;
    }
    const char *script = ha_command_word(container, 2);

    return strcmp(script, "--") == 0 ? ha_command_word(container, 3) : script;
}

/* A script with further commands may still start a server, so only an endless loop or a
 * single command counts. */
bool ha_runs_tool(const struct ha_yaml *container)
{
    const char *script = script_of(container);

    if (script == NULL) {
        return runs(ha_command_word(container, 0), TOOL_PROGRAMS);
    }
    script += strncmp(script, EXEC, strlen(EXEC)) == 0 ? strlen(EXEC) : 0;

    const char *rest = script + strcspn(script, ";&\n");

    return strncmp(script, ENDLESS_SLEEP, strlen(ENDLESS_SLEEP)) == 0 ||
           (runs(script, TOOL_PROGRAMS) && rest[strspn(rest, "; \n")] == '\0');
}

static const char *usual_image(const char *command)
{
    for (size_t i = 0; i < sizeof(servers) / sizeof(*servers); i++) {
        if (runs(command, servers[i].programs)) {
            return servers[i].image;
        }
    }
    return NULL;
}

/* Returns the length of the first command of a script. */
static size_t command_length(const char *script)
{
    size_t n = strcspn(script, ";&\n");

    while (n > 0 && script[n] != '\0' && strchr("\\>", script[n - 1]) != NULL) {
        n += 1 + strcspn(script + n + 1, ";&\n"); /* a continued line, or 2>&1 */
    }
    return n;
}

/* Of a script's commands, only the last one and those after exec keep running. */
const char *ha_image_of_program(const struct ha_yaml *container)
{
    const char *at = script_of(container);

    if (at == NULL) {
        return usual_image(ha_command_word(container, 0));
    }
    while (*at != '\0') {
        const bool is_exec = strncmp(at, EXEC, strlen(EXEC)) == 0;
        const char *image = usual_image(is_exec ? at + strlen(EXEC) : at);

        at += command_length(at);
        at += strspn(at, ";&\n\t ");
        if (image != NULL && (is_exec || *at == '\0')) {
            return image;
        }
    }
    return NULL;
}
