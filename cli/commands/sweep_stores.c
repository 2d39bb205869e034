/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A merge reads its sources into a store in memory, or into --store. From there on it
 * is a sweep that goes on after an interruption, so no code has to join results.
 */
#include "cli/commands/sweep_stores.h"

#include <glob.h>
#include <libgen.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "cli/console/signals.h"
#include "cli/formats/document.h"
#include "models/text/file.h"
#include "models/text/platform.h"
#include "models/text/printable.h"
#include "models/variants/store_file.h"

#define PLACEHOLDER   "{shard}"
#define MOST_WARNINGS 5 /* about single sources */

/* ---- names of files ---- */

static const char *fill_placeholder(struct sim_arena *arena, const char *name,
                                    const char *with)
{
    const char *done = "";

    for (const char *at; (at = strstr(name, PLACEHOLDER)) != NULL;
         name = at + strlen(PLACEHOLDER)) {
        done = sim_arena_printf(arena, "%s%.*s%s", done, (int)(at - name), name, with);
    }
    return sim_arena_printf(arena, "%s%s", done, name);
}

/* A task that was killed at its start leaves an empty file. */
bool cli_stores_take_word(struct cli_stores *s, const char *word)
{
    const char *extension = strrchr(word, '.');
    struct stat status;
    const bool is_store = s->merges.n > 0 && stat(word, &status) == 0 &&
                          S_ISREG(status.st_mode) &&
                          (status.st_size == 0 || ha_store_file_is_database(word) ||
                           ha_store_file_is_journal(word) ||
                           (extension != NULL && strcmp(extension, ".db") == 0));

    if (is_store) {
        cli_list_add(&s->merges, word);
    }
    return is_store;
}

static void add_source(struct cli_stores *s, const char *path)
{
    if (!ha_store_file_is_journal(path) &&
        (s->path == NULL || !ha_file_is_same(path, s->path))) {
        cli_list_add(&s->sources, sim_arena_strdup(&s->arena, path));
    }
}

/* The command of a container has no shell, so patterns are expanded here as well. */
static int add_sources(struct cli_stores *s, const char *name, struct sim_err *err)
{
    struct stat status;
    glob_t found;

    if (stat(name, &status) == 0 && S_ISDIR(status.st_mode)) {
        sim_err_set(err, SIM_ERR_USAGE, "--merge: %.200s is a folder", name);
        sim_err_hint(err, "name the stores in it: --merge FOLDER/*.db");
        return -(int)SIM_ERR_USAGE;
    }
    if (stat(name, &status) == 0) {
        add_source(s, name);
        return 0;
    }
    if (glob(fill_placeholder(&s->arena, name, "[0-9]*"), 0, NULL, &found) != 0) {
        sim_err_set(err, SIM_ERR_USAGE, "--merge: there is no file %.200s", name);
        sim_err_hint(err, "if its task never ran, leave it out: missing designs are "
                          "computed");
        return -(int)SIM_ERR_USAGE;
    }
    for (size_t i = 0; i < found.gl_pathc; i++) {
        add_source(s, found.gl_pathv[i]);
    }
    globfree(&found);
    return 0;
}

static int name_store(struct cli_stores *s, struct sim_err *err)
{
    if (s->store == NULL && s->shard != NULL) {
        sim_err_set(err, SIM_ERR_USAGE, "--shard needs a store for its answers");
        sim_err_hint(err, "add --store 'shard-" PLACEHOLDER ".db'");
        return -(int)SIM_ERR_USAGE;
    }
    if (s->store == NULL) {
        return 0;
    }
    if (s->store[0] == '\0') {
        return sim_err_set(err, SIM_ERR_USAGE, "--store: the name is empty");
    }
    if (s->shard == NULL && strstr(s->store, PLACEHOLDER) != NULL) {
        sim_err_set(err, SIM_ERR_USAGE, "--store: " PLACEHOLDER " needs --shard");
        sim_err_hint(err, "add --shard auto; to read the stores of all shards, write "
                          "--merge for --store");
        return -(int)SIM_ERR_USAGE;
    }
    s->path = fill_placeholder(&s->arena, s->store,
                               sim_arena_printf(&s->arena, "%u", s->task.shard.index));
    return 0;
}

int cli_stores_settle(struct cli_stores *s, const struct cli_list *inputs,
                      struct sim_err *err)
{
    int rc = s->shard != NULL ? cli_task_read(s->shard, &s->task, err) : 0;

    sim_arena_init(&s->arena);
    rc = rc == 0 ? name_store(s, err) : rc;
    for (uint32_t i = 0; rc == 0 && i < s->merges.n; i++) {
        rc = add_sources(s, s->merges.item[i], err);
    }
    for (uint32_t i = 0; rc == 0 && i < inputs->n; i++) {
        if (ha_store_file_is_database(inputs->item[i])) {
            rc = sim_err_set(err, SIM_ERR_USAGE, "%.200s is a database, not a design",
                             inputs->item[i]);
            sim_err_hint(err, "to read a store, write --merge before it");
        }
    }
    return rc;
}

/* ---- opening ---- */

/* All tasks of a job have one command line, so they may share the file. */
static void warn_of_shared_file(struct cli_stores *s)
{
    if (!s->task.is_auto || s->task.shard.count < 2 ||
        strstr(s->store, PLACEHOLDER) != NULL) {
        return;
    }
    const char *system =
        ha_shared_file_system(dirname(sim_arena_strdup(&s->arena, s->path)));

    if (system != NULL) {
        fprintf(stderr,
                "warning: %s is on %s. If its locks do not reach all machines, tasks "
                "that share the file damage it. Give each task its own: --store "
                "'shard-" PLACEHOLDER ".db'\n",
                ha_printable(&s->arena, s->path), system);
    }
}

static void warn_of_damage(const char *path)
{
    fputs("warning: ", stderr);
    ha_put_line(stderr, path, strlen(path));
    fputs(" is damaged: answers that fail their checksum are computed again\n", stderr);
}

int cli_stores_open(struct cli_stores *s, struct ha_cells *cells, struct sim_err *err)
{
    struct ha_cell_store *merged = NULL;

    (void)cli_stop_flag(); /* a signal must not leave the copy of a store behind */

    int rc = s->sources.n > 0 ? ha_cell_store_open(NULL, &merged, err) : 0;

    s->source = sim_arena_calloc(&s->arena, s->sources.n + 1, sizeof(*s->source));
    for (uint32_t i = 0; rc == 0 && i < s->sources.n; i++) {
        s->source[i].path = s->sources.item[i];
        rc = ha_cell_store_merge(merged, &s->source[i], err);
        if (rc == 0 && s->source[i].is_damaged) {
            warn_of_damage(s->source[i].path);
        }
    }
    if (s->path == NULL) {
        cells->store = merged;
        return rc;
    }
    if (rc == 0) {
        warn_of_shared_file(s);
        rc = ha_cell_store_open(s->path, &cells->store, err);
    }
    if (rc == 0 && merged != NULL) {
        rc = ha_cell_store_copy(cells->store, merged, err);
    }
    ha_cell_store_close(merged);
    return rc;
}

/* ---- reports ---- */

/* Says which answers of a source are not used. */
static void warn_of_source(struct cli_stores *s, const struct ha_store_source *source)
{
    const char *path = ha_printable(&s->arena, source->path);
    const size_t n[] = {source->n_other_builds, source->n_rows - source->n_used};
    const char *const why[] = {"of another build of nines",
                               "for other files, parameters or flags"};

    for (size_t i = 0; i < 2; i++) {
        if (n[i] > 0) {
            fprintf(stderr, "warning: %s has %zu answer%s %s, not used\n", path, n[i],
                    cli_plural(n[i]), why[i]);
        }
    }
}

/* A store may hold many sweeps. So unused answers beside used ones are worth a word
 * only when designs are missing. */
static void warn_of_sources(struct cli_stores *s, const struct ha_cells *cells,
                            bool is_complete)
{
    uint32_t n = 0;

    ha_cell_store_count_used(cells->store, cells->cell, cells->n, s->source,
                             s->sources.n);
    for (uint32_t i = 0; i < s->sources.n; i++) {
        struct ha_store_source source = s->source[i];

        if (s->shard != NULL) { /* it has not loaded the designs of other shards */
            source.n_used = source.n_rows;
        }
        if (source.n_used < source.n_rows + source.n_other_builds &&
            (source.n_used == 0 || !is_complete) && n++ < MOST_WARNINGS) {
            warn_of_source(s, &source);
        }
    }
    if (n > MOST_WARNINGS) {
        fprintf(stderr, "warning: %u stores in all have answers that are not used\n",
                n);
    }
}

void cli_stores_report_merge(struct cli_stores *s, const struct ha_cells *cells,
                             const struct cli_talk *talk)
{
    const struct ha_cell_count count = ha_cells_count(cells);
    const uint32_t n_valid = count.n_all - count.n_refused;
    const uint32_t n_stores = s->sources.n + (s->path != NULL);

    if (s->sources.n > 0) {
        warn_of_sources(s, cells, count.n_open == 0);
    }
    if (talk->is_quiet) {
        return;
    }
    fprintf(stderr, "merge: %u of %u design%s found in the store%s", count.n_recalled,
            n_valid, cli_plural(n_valid), cli_plural(n_stores));
    if (count.n_refused > 0) {
        fprintf(stderr, " (%u more %s refused)", count.n_refused,
                count.n_refused == 1 ? "is" : "are");
    }
    if (count.n_open > 0) {
        fprintf(stderr, "; %u missing, computed now", count.n_open);
    }
    fputc('\n', stderr);
}

/* One write, because the tasks of mpirun share stderr. */
static void report_shard(const struct cli_stores *s, const struct ha_cells *cells)
{
    const struct ha_cell_count count = ha_cells_count(cells);
    struct sim_arena arena;

    sim_arena_init(&arena);
    fprintf(
        stderr, "shard %u/%u, %u of %u designs: %u computed, %u already in %s%s%s\n",
        s->task.shard.index, s->task.shard.count, count.n_all, cells->n,
        count.n_simulated, count.n_recalled, ha_printable(&arena, s->path),
        count.n_refused > 0 ? sim_arena_printf(&arena, ", %u refused", count.n_refused)
                            : "",
        count.n_open > 0
            ? sim_arena_printf(&arena, ", %u left: the same command goes on",
                               count.n_open)
            : "");
    if (s->task.shard.index == 0) {
        fputs("note: for the result, repeat the command with --merge and the stores of "
              "all shards in place of --shard and --store\n",
              stderr);
    }
    sim_arena_clear(&arena);
}

void cli_stores_report_run(const struct cli_stores *s, const struct ha_cells *cells)
{
    const int64_t n = s->path != NULL ? ha_cell_store_others(cells->store) : 0;
    const uint32_t n_anew = ha_cells_count(cells).n_simulated;

    if (n > 0 && n_anew > 0) {
        fprintf(stderr,
                "note: the store has %lld answer%s of another build of nines, kept but "
                "not used: %u design%s computed anew\n",
                (long long)n, cli_plural((uint64_t)n), n_anew,
                n_anew == 1 ? " was" : "s were");
    }
    if (s->shard != NULL) {
        report_shard(s, cells);
    }
}

void cli_stores_close(const struct cli_stores *s, struct ha_cells *cells)
{
    if (ha_cell_store_is_damaged(cells->store) && s->path != NULL) {
        warn_of_damage(s->path);
    }
    ha_cell_store_close(cells->store);
    cells->store = NULL;
}

void cli_stores_release(struct cli_stores *s)
{
    for (uint32_t i = 0; s->source != NULL && i < s->sources.n; i++) {
        ha_store_source_release(&s->source[i]);
    }
    cli_list_release(&s->merges);
    cli_list_release(&s->sources);
    sim_arena_clear(&s->arena);
}
