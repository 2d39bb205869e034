/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * One table with a row for each cell. `columns` names the fields of struct ha_cell that
 * a row holds; the SQL is made from it. An estimate takes three columns, and NULL
 * stands for an unknown one. Doubles are kept exactly.
 *
 * Costs are not kept: they follow from the design, which is loaded anyway to know its
 * key.
 *
 * The key of a row is a hash of the cell's key and of the program, so each build has
 * rows of its own and never replaces those of another.
 *
 * A file is ours if its header has APPLICATION_ID, which SQLite reserves for this
 * purpose. SQLite itself restores a file whose writer was killed.
 */
#include "models/variants/cell_store.h"

#include <sqlite3.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "models/design/fingerprint.h"
#include "models/text/file.h"
#include "sim/memory.h"

#define APPLICATION_ID 0x6e696e65 /* "nine" */
#define FORMAT         1          /* of the table; raise it with each change */
#define WAIT_MS        30000      /* for another sweep that writes to the file */
#define LEAST_BYTES    512        /* of an SQLite file that is not empty: one page */
#define MOST_PROGRAM   ((size_t)1 << 30)

enum kind { FLAG, REAL, ESTIMATE, TEXT };

static const struct column {
    const char *name;
    enum kind kind;
    size_t offset, size;
} columns[] = {
#define COLUMN(kind, field)                                                            \
    {                                                                                  \
#field, kind, offsetof(struct ha_cell, field),                                 \
            sizeof(((struct ha_cell *)0)->field)                                       \
    }
    COLUMN(FLAG, is_flagged),
    COLUMN(FLAG, is_partial),
    COLUMN(REAL, year_s),
    COLUMN(REAL, simulated_years),
    COLUMN(ESTIMATE, unavailability),
    COLUMN(ESTIMATE, outages_per_year),
    COLUMN(ESTIMATE, slo_met_share),
    COLUMN(ESTIMATE, changeable_s),
    COLUMN(TEXT, cause),
    COLUMN(REAL, cause_s),
    COLUMN(TEXT, method),
    COLUMN(TEXT, why),
#undef COLUMN
};
#define N_COLUMNS (sizeof(columns) / sizeof(columns[0]))

struct ha_cell_store {
    sqlite3 *file;
    sqlite3_stmt *find, *keep;
    int64_t program;
    const char *path;
};

/* ---- opening ---- */

static int fail(const struct ha_cell_store *store, struct sim_err *err)
{
    return sim_err_set(err, SIM_ERR_IO, "%.200s: %.300s", store->path,
                       sqlite3_errmsg(store->file));
}

static int refuse(const char *path, struct sim_err *err)
{
    sim_err_set(err, SIM_ERR_USAGE,
                "%.200s is not a store of nines sweep; it was not changed", path);
    sim_err_hint(err, "choose another name: the file is made when it does not exist");
    return -(int)SIM_ERR_USAGE;
}

/* Two builds may give different answers, also if their version is equal. */
static int64_t hash_program(void)
{
    FILE *in = fopen("/proc/self/exe", "rb");
    size_t length = 0;
    char *bytes = in != NULL ? ha_stream_read(in, MOST_PROGRAM, &length) : NULL;
    const uint64_t hash = ha_fingerprint_bytes(bytes, bytes != NULL ? length : 0);

    free(bytes);
    if (in != NULL) {
        fclose(in);
    }
    return (int64_t)hash;
}

/* The number that a query returns; -1 when the file cannot be read. */
static int64_t read_number(const struct ha_cell_store *store, const char *sql)
{
    sqlite3_stmt *query = NULL;
    int64_t value = -1;

    if (sqlite3_prepare_v2(store->file, sql, -1, &query, NULL) == SQLITE_OK &&
        sqlite3_step(query) == SQLITE_ROW) {
        value = sqlite3_column_int64(query, 0);
    }
    sqlite3_finalize(query);
    return value;
}

/* Writes the names of all columns, each with `after` behind it. */
static void put_columns(FILE *sql, const char *after)
{
    for (size_t i = 0; i < N_COLUMNS; i++) {
        fprintf(sql, ", %s%s", columns[i].name, after);
        if (columns[i].kind == ESTIMATE) {
            fprintf(sql, ", %s_low%s, %s_high%s", columns[i].name, after,
                    columns[i].name, after);
        }
    }
}

static int make_table(const struct ha_cell_store *store, struct sim_err *err)
{
    char text[2048] = "";
    FILE *sql = fmemopen(text, sizeof(text), "w");
    int rc;

    fprintf(sql,
            "BEGIN IMMEDIATE; PRAGMA application_id = %d; PRAGMA user_version = %d; "
            "CREATE TABLE IF NOT EXISTS cell " /* another sweep may have been first */
            "(key INTEGER PRIMARY KEY, program INTEGER, state INTEGER",
            APPLICATION_ID, FORMAT);
    put_columns(sql, "");
    fputs("); COMMIT", sql);
    fclose(sql);
    rc = sqlite3_exec(store->file, text, NULL, NULL, NULL);
    return rc == SQLITE_OK ? 0 : fail(store, err);
}

static int check_file(const struct ha_cell_store *store, struct sim_err *err)
{
    const int64_t pages = read_number(store, "PRAGMA page_count");

    if (pages < 0 && sqlite3_errcode(store->file) != SQLITE_NOTADB) {
        return fail(store, err);
    }
    if (pages == 0) {
        return make_table(store, err);
    }
    if (read_number(store, "PRAGMA application_id") != APPLICATION_ID) {
        return refuse(store->path, err);
    }
    const int64_t format = read_number(store, "PRAGMA user_version");

    if (format != FORMAT) {
        sim_err_set(err, SIM_ERR_USAGE,
                    "%.200s is a store of another version of nines: it has format "
                    "%lld, and this version reads format %d; it was not changed",
                    store->path, (long long)format, FORMAT);
        sim_err_hint(err, "use the version that wrote it, or choose another name");
        return -(int)SIM_ERR_USAGE;
    }
    return 0;
}

/* SQLite takes a file of one byte for an empty one, and would overwrite it. */
static bool is_too_short(const char *path)
{
    struct stat status;

    return stat(path, &status) == 0 && S_ISREG(status.st_mode) && status.st_size > 0 &&
           status.st_size < LEAST_BYTES;
}

static int prepare(struct ha_cell_store *store, struct sim_err *err)
{
    char text[2048] = "";
    FILE *sql = fmemopen(text, sizeof(text), "w");
    int rc;

    fputs("SELECT state", sql);
    put_columns(sql, "");
    fputs(" FROM cell WHERE key = ? AND program = ?", sql);
    fclose(sql);
    rc = sqlite3_prepare_v2(store->file, text, -1, &store->find, NULL);

    memset(text, 0, sizeof(text));
    sql = fmemopen(text, sizeof(text), "w");
    fputs("REPLACE INTO cell (key, program, state", sql);
    put_columns(sql, "");
    fputs(") VALUES (?, ?, ?", sql);
    for (size_t i = 0; i < N_COLUMNS; i++) {
        fputs(columns[i].kind == ESTIMATE ? ", ?, ?, ?" : ", ?", sql);
    }
    fputs(")", sql);
    fclose(sql);
    if (rc == SQLITE_OK) {
        rc = sqlite3_prepare_v2(store->file, text, -1, &store->keep, NULL);
    }
    return rc == SQLITE_OK ? 0 : fail(store, err);
}

int ha_cell_store_open(const char *path, struct ha_cell_store **out,
                       struct sim_err *err)
{
    struct ha_cell_store *store = sim_alloc(1, sizeof(*store));
    int rc;

    store->path = path;
    if (is_too_short(path)) {
        rc = refuse(path, err);
    } else if (sqlite3_open(path, &store->file) != SQLITE_OK) {
        rc = fail(store, err);
    } else {
        sqlite3_busy_timeout(store->file, WAIT_MS);
        sqlite3_exec(store->file, "PRAGMA synchronous = NORMAL", NULL, NULL, NULL);
        rc = check_file(store, err);
    }
    rc = rc == 0 ? prepare(store, err) : rc;
    if (rc != 0) {
        ha_cell_store_close(store);
        return rc;
    }
    store->program = hash_program();
    *out = store;
    return 0;
}

void ha_cell_store_close(struct ha_cell_store *store)
{
    if (store != NULL) {
        sqlite3_finalize(store->find);
        sqlite3_finalize(store->keep);
        sqlite3_close(store->file);
        sim_free(store);
    }
}

/* ---- rows ---- */

int64_t ha_cell_store_others(const struct ha_cell_store *store)
{
    char sql[80];

    snprintf(sql, sizeof(sql), "SELECT count(*) FROM cell WHERE program != %lld",
             (long long)store->program);
    return read_number(store, sql);
}

static int64_t row_key(const struct ha_cell_store *store, uint64_t key)
{
    const uint64_t both[] = {key, (uint64_t)store->program};

    return (int64_t)ha_fingerprint_bytes(both, sizeof(both));
}

/* Reads one field from column *at on, and moves *at behind it. */
static void read_field(sqlite3_stmt *row, int *at, const struct column *column,
                       void *field)
{
    struct sim_estimate *e = field;

    switch (column->kind) {
    case FLAG:
        *(bool *)field = sqlite3_column_int(row, (*at)++) != 0;
        break;
    case REAL:
        *(double *)field = sqlite3_column_double(row, (*at)++);
        break;
    case ESTIMATE:
        e->is_known = sqlite3_column_type(row, *at) != SQLITE_NULL;
        e->value = sqlite3_column_double(row, (*at)++);
        e->low = sqlite3_column_double(row, (*at)++);
        e->high = sqlite3_column_double(row, (*at)++);
        break;
    case TEXT:
        if (sqlite3_column_type(row, *at) == SQLITE_TEXT) {
            snprintf(field, column->size, "%s", sqlite3_column_text(row, *at));
        }
        (*at)++;
        break;
    }
}

bool ha_cell_store_find(struct ha_cell_store *store, uint64_t key, struct ha_cell *cell)
{
    bool is_found;
    int at = 1;

    sqlite3_bind_int64(store->find, 1, row_key(store, key));
    sqlite3_bind_int64(store->find, 2, store->program);
    is_found = sqlite3_step(store->find) == SQLITE_ROW;
    if (is_found) {
        const bool is_hopeless = sqlite3_column_int(store->find, 0) == HA_CELL_HOPELESS;

        *cell =
            (struct ha_cell){.state = is_hopeless ? HA_CELL_HOPELESS : HA_CELL_DONE};
        for (size_t i = 0; i < N_COLUMNS; i++) {
            read_field(store->find, &at, &columns[i], (char *)cell + columns[i].offset);
        }
    }
    sqlite3_reset(store->find);
    return is_found;
}

static void write_field(sqlite3_stmt *row, int *at, const struct column *column,
                        const void *field)
{
    const struct sim_estimate *e = field;

    switch (column->kind) {
    case FLAG:
        sqlite3_bind_int(row, (*at)++, *(const bool *)field);
        break;
    case REAL:
        sqlite3_bind_double(row, (*at)++, *(const double *)field);
        break;
    case ESTIMATE:
        if (e->is_known) {
            sqlite3_bind_double(row, *at, e->value);
            sqlite3_bind_double(row, *at + 1, e->low);
            sqlite3_bind_double(row, *at + 2, e->high);
        }
        *at += 3;
        break;
    case TEXT:
        sqlite3_bind_text(row, (*at)++, field, -1, SQLITE_STATIC);
        break;
    }
}

int ha_cell_store_keep(struct ha_cell_store *store, uint64_t key,
                       const struct ha_cell *cell, struct sim_err *err)
{
    int at = 4;
    int rc;

    sqlite3_clear_bindings(store->keep);
    sqlite3_bind_int64(store->keep, 1, row_key(store, key));
    sqlite3_bind_int64(store->keep, 2, store->program);
    sqlite3_bind_int(store->keep, 3, (int)cell->state);
    for (size_t i = 0; i < N_COLUMNS; i++) {
        write_field(store->keep, &at, &columns[i],
                    (const char *)cell + columns[i].offset);
    }
    rc = sqlite3_step(store->keep);
    if (rc != SQLITE_DONE) {
        fail(store, err);
    }
    sqlite3_reset(store->keep);
    return rc == SQLITE_DONE ? 0 : -(int)SIM_ERR_IO;
}
