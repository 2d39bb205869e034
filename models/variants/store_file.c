/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A file is ours if its header has APPLICATION_ID, which SQLite reserves for this
 * purpose. Writers take turns by SQLite's file locks. The journal is the classic one,
 * because the write-ahead log needs shared memory, which two machines do not have.
 *
 * A writer that is killed in a transaction leaves FILE-journal behind, and the next
 * writer restores the file from it. A reader that must not write restores a private
 * copy of both files instead.
 */
#include "models/variants/store_file.h"

#include <errno.h>
#include <sqlite3.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define APPLICATION_ID 0x6e696e65 /* "nine" */
#define FORMAT         1          /* of the table; raise it with each change */
#define WAIT_MS        120000     /* for other sweeps that write to the file */
#define LEAST_BYTES    512        /* of an SQLite file that is not empty: one page */
#define JOURNAL        "-journal"
#define NAME_BYTES     (PATH_MAX + 32)

struct header {
    int64_t n_bytes, application_id, format;
};

/* ---- errors ---- */

static int refuse(const struct ha_store_file *file, const char *why,
                  struct sim_err *err)
{
    sim_err_set(err, SIM_ERR_USAGE, "%.200s %s; it was not changed", file->path, why);
    sim_err_hint(err, "%s",
                 file->is_read_only
                     ? "leave it out of --merge: missing designs are computed"
                     : "choose another name: the file is made when it does not exist");
    return -(int)SIM_ERR_USAGE;
}

static int refuse_foreign(const struct ha_store_file *file, struct sim_err *err)
{
    return refuse(file, "is not a store of nines sweep", err);
}

static int refuse_damaged(const struct ha_store_file *file, struct sim_err *err)
{
    return refuse(file, "is damaged, or was not copied completely", err);
}

int ha_store_file_fail(const struct ha_store_file *file, struct sim_err *err)
{
    const int code = sqlite3_errcode(file->db);

    if (code == SQLITE_NOTADB) {
        return refuse_foreign(file, err);
    }
    if (code == SQLITE_CORRUPT || code == SQLITE_ERROR) { /* ERROR: no such table */
        return refuse_damaged(file, err);
    }
    sim_err_set(err, SIM_ERR_IO, "%.200s: %.300s", file->path,
                sqlite3_errmsg(file->db));
    if (code == SQLITE_BUSY && !file->is_read_only) {
        sim_err_hint(err, "give each task its own file: --store 'shard-{shard}.db'");
    }
    return -(int)SIM_ERR_IO;
}

/* ---- connecting ---- */

/* SQLite takes a file of one byte for an empty one, and would overwrite it. It would
 * wait for ever at a pipe. */
static int check_kind(const struct ha_store_file *file, struct sim_err *err)
{
    struct stat status;

    if (stat(file->path, &status) != 0) {
        return file->is_read_only
                   ? sim_err_set(err, SIM_ERR_USAGE, "cannot read %.200s: %s",
                                 file->path, strerror(errno))
                   : 0;
    }
    return !S_ISREG(status.st_mode) ||
                   (status.st_size > 0 && status.st_size < LEAST_BYTES)
               ? refuse_foreign(file, err)
               : 0;
}

/* With path NULL, the database is in memory. Returns a result code of SQLite. */
static int connect_to(struct ha_store_file *file, const char *path, int flags)
{
    char name[NAME_BYTES] = ":memory:";

    if (path != NULL) { /* "./" keeps SQLite from reading "file:x" as an address */
        snprintf(name, sizeof(name), "%s%s", path[0] == '/' ? "" : "./", path);
    }
    sqlite3_close(file->db);

    const int code = sqlite3_open_v2(name, &file->db, flags, NULL);

    return code == SQLITE_OK ? sqlite3_busy_timeout(file->db, WAIT_MS) : code;
}

/* One query reads all of it, so another writer cannot come in between. */
static bool read_header(const struct ha_store_file *file, struct header *header)
{
    sqlite3_stmt *query = NULL;
    const bool is_read =
        sqlite3_prepare_v2(
            file->db,
            "SELECT page_count * page_size, application_id, user_version "
            "FROM pragma_page_count, pragma_page_size, "
            "pragma_application_id, pragma_user_version",
            -1, &query, NULL) == SQLITE_OK &&
        sqlite3_step(query) == SQLITE_ROW;

    if (is_read) {
        *header = (struct header){sqlite3_column_int64(query, 0),
                                  sqlite3_column_int64(query, 1),
                                  sqlite3_column_int64(query, 2)};
    }
    sqlite3_finalize(query);
    return is_read;
}

static int check_header(const struct ha_store_file *file, struct header header,
                        struct sim_err *err)
{
    struct stat status;

    if (header.application_id != APPLICATION_ID) {
        return refuse_foreign(file, err);
    }
    if (header.format != FORMAT) {
        char why[160];

        snprintf(why, sizeof(why),
                 "is a store of another version of nines: it has format %lld, and this "
                 "version reads format %d",
                 (long long)header.format, FORMAT);
        return refuse(file, why, err);
    }
    /* SQLite would read the missing end of the last page as zeros. */
    return stat(sqlite3_db_filename(file->db, "main"), &status) == 0 &&
                   status.st_size < header.n_bytes
               ? refuse_damaged(file, err)
               : 0;
}

/* Another process may do this at the same time; the later one changes nothing. */
static int make_table(const struct ha_store_file *file, const char *table,
                      struct sim_err *err)
{
    char *sql = sqlite3_mprintf("BEGIN IMMEDIATE; PRAGMA application_id = %d; "
                                "PRAGMA user_version = %d; %s; COMMIT",
                                APPLICATION_ID, FORMAT, table);
    const int code = sqlite3_exec(file->db, sql, NULL, NULL, NULL);

    sqlite3_free(sql);
    return code == SQLITE_OK ? 0 : ha_store_file_fail(file, err);
}

int ha_store_file_open(struct ha_store_file *file, const char *path, const char *table,
                       struct sim_err *err)
{
    const int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE;
    struct header header;

    *file = (struct ha_store_file){.path = path != NULL ? path : "memory"};

    const int rc = path != NULL ? check_kind(file, err) : 0;

    if (rc != 0) {
        return rc;
    }
    if (connect_to(file, path, flags) != SQLITE_OK || !read_header(file, &header)) {
        return ha_store_file_fail(file, err);
    }
    sqlite3_exec(file->db, "PRAGMA synchronous = NORMAL", NULL, NULL, NULL);
    return header.n_bytes == 0 ? make_table(file, table, err)
                               : check_header(file, header, err);
}

/* ---- reading without writing ---- */

static void name_copy(const struct ha_store_file *file, const char *suffix, char *name)
{
    snprintf(name, NAME_BYTES, "%s/copy%s", file->scratch, suffix);
}

/* Copies the store or its journal into the scratch folder. Sets errno. */
static bool copy_part(const struct ha_store_file *file, const char *suffix)
{
    char name[NAME_BYTES];
    char block[BUFSIZ];

    /* SQLite has followed symbolic links; the journal lies beside their target. */
    snprintf(name, sizeof(name), "%s%s", sqlite3_db_filename(file->db, "main"), suffix);
    FILE *in = fopen(name, "rb");

    if (in == NULL) {
        return false;
    }
    name_copy(file, suffix, name);
    FILE *out = fopen(name, "wb");
    bool is_copied = out != NULL;

    while (is_copied && !feof(in)) {
        const size_t n = fread(block, 1, sizeof(block), in);

        is_copied = !ferror(in) && fwrite(block, 1, n, out) == n;
    }
    fclose(in);
    return out != NULL && fclose(out) == 0 && is_copied;
}

static int connect_to_copy(struct ha_store_file *file, struct sim_err *err)
{
    const char *folder = getenv("TMPDIR");
    char name[NAME_BYTES];

    folder = folder != NULL && folder[0] != '\0' ? folder : "/tmp";
    snprintf(file->scratch, sizeof(file->scratch), "%s/nines-XXXXXX", folder);
    if (mkdtemp(file->scratch) == NULL || !copy_part(file, JOURNAL) ||
        !copy_part(file, "")) {
        sim_err_set(err, SIM_ERR_IO,
                    "%.200s was left by a killed task, and cannot be copied to %.200s "
                    "to be restored: %s",
                    file->path, folder, strerror(errno));
        sim_err_hint(err, "run that task again, or set TMPDIR to a folder with room");
        return -(int)SIM_ERR_IO;
    }
    name_copy(file, "", name);
    return connect_to(file, name, SQLITE_OPEN_READWRITE) == SQLITE_OK
               ? 0
               : ha_store_file_fail(file, err);
}

int ha_store_file_open_to_read(struct ha_store_file *file, const char *path,
                               const char *table, struct sim_err *err)
{
    struct header header;

    *file = (struct ha_store_file){.path = path, .is_read_only = true};

    int rc = check_kind(file, err);

    if (rc != 0) {
        return rc;
    }
    bool is_read = connect_to(file, path, SQLITE_OPEN_READONLY) == SQLITE_OK &&
                   read_header(file, &header);

    if (!is_read && sqlite3_extended_errcode(file->db) == SQLITE_READONLY_ROLLBACK) {
        rc = connect_to_copy(file, err);
        is_read = rc == 0 && read_header(file, &header);
    }
    if (!is_read) {
        return rc != 0 ? rc : ha_store_file_fail(file, err);
    }
    if (header.n_bytes > 0) {
        return check_header(file, header, err);
    }
    (void)connect_to(file, NULL, SQLITE_OPEN_READWRITE);
    return make_table(file, table, err);
}

void ha_store_file_close(struct ha_store_file *file)
{
    char name[NAME_BYTES];

    sqlite3_close(file->db);
    file->db = NULL;
    if (file->scratch[0] != '\0') {
        name_copy(file, JOURNAL, name);
        unlink(name);
        name_copy(file, "", name);
        unlink(name);
        rmdir(file->scratch);
    }
}

/* ---- recognising ---- */

bool ha_store_file_is_database(const char *path)
{
    static const char magic[] = "SQLite format 3";
    char start[sizeof(magic)] = "";
    struct stat status;
    FILE *in =
        stat(path, &status) == 0 && S_ISREG(status.st_mode) ? fopen(path, "rb") : NULL;

    if (in == NULL) {
        return false;
    }
    const bool is_read = fread(start, sizeof(start), 1, in) == 1;

    fclose(in);
    return is_read && memcmp(start, magic, sizeof(magic)) == 0;
}

bool ha_store_file_is_journal(const char *path)
{
    const char *suffix = strrchr(path, '-');

    return suffix != NULL && strcmp(suffix, JOURNAL) == 0;
}
