/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The table of formats, standard output and exports. Standard output is written first,
 * so that a failing export (full disk) does not lose the result.
 */
#include "cli/formats/formats.h"

#include <string.h>

#include "models/text/file.h"

static const struct {
    const char *name;
    void (*write_run)(FILE *out, enum cli_format format,
                      const struct cli_run_view *view);
    void (*write_compare)(FILE *out, enum cli_format format,
                          const struct cli_compare_view *view);
} formats[] = {
#define CLI_FORMAT_ROW(identifier, name, writer)                                       \
    {#name, cli_run_##writer, cli_compare_##writer},
#include "cli/formats/formats.def"
#undef CLI_FORMAT_ROW
};

static const char joined_names[] =
#define CLI_FORMAT_ROW(identifier, name, writer) "|" #name
#include "cli/formats/formats.def"
#undef CLI_FORMAT_ROW
    ;

const char *const cli_format_choices = joined_names + 1;

/* Splits "json=out.json". Returns false when it is not FORMAT=FILE. */
static bool split_export(const char *text, enum cli_format *format, const char **path)
{
    const char *equals = strchr(text, '=');

    if (equals == NULL || equals[1] == '\0') {
        return false;
    }
    for (int i = 0; i < CLI_N_FORMATS; i++) {
        if (strlen(formats[i].name) == (size_t)(equals - text) &&
            strncmp(formats[i].name, text, strlen(formats[i].name)) == 0) {
            *format = (enum cli_format)i;
            *path = equals + 1;
            return true;
        }
    }
    return false;
}

bool cli_output_uses(const struct cli_output *output, enum cli_format format)
{
    enum cli_format exported;
    const char *path;

    if (output->format == (int)format) {
        return true;
    }
    for (uint32_t i = 0; i < output->exports.n; i++) {
        if (split_export(output->exports.item[i], &exported, &path) &&
            exported == format) {
            return true;
        }
    }
    return false;
}

uint32_t cli_output_n_mistakes(const struct cli_output *output, bool is_quiet)
{
    const bool has_table = cli_output_uses(output, CLI_FORMAT_TABLE) ||
                           cli_output_uses(output, CLI_FORMAT_WIDE);

    if (cli_output_uses(output, CLI_FORMAT_MARKDOWN)) {
        return HA_MOST_FINDINGS;
    }
    return has_table && !is_quiet ? CLI_TABLE_MISTAKES : 0;
}

/* An output file must be writable, and must not be an input file. */
static int check_target(const char *path, const struct cli_touched *touched,
                        struct sim_err *err)
{
    for (size_t k = 0; k < 2 && touched->read[k] != NULL; k++) {
        for (uint32_t i = 0; i < touched->read[k]->n; i++) {
            if (ha_file_is_same(path, touched->read[k]->item[i])) {
                sim_err_set(err, SIM_ERR_USAGE,
                            "%s is an input file; the output would replace it", path);
                sim_err_hint(err, "choose another file for the output");
                return -(int)SIM_ERR_USAGE;
            }
        }
    }
    return ha_file_check(path, err);
}

static int refuse_twice(const char *path, struct sim_err *err)
{
    return sim_err_set(err, SIM_ERR_USAGE, "%s would be written twice", path);
}

int cli_output_check(const struct cli_output *output, const struct cli_touched *touched,
                     bool has_slo, struct sim_err *err)
{
    enum cli_format format;
    const char *path = "";
    const char *earlier = "";
    int rc;

    if (!has_slo && cli_output_uses(output, CLI_FORMAT_JUNIT)) {
        sim_err_set(err, SIM_ERR_USAGE, "the format junit needs an SLO");
        sim_err_hint(err, "add one, for example --slo 99.99");
        return -(int)SIM_ERR_USAGE;
    }
    rc = touched->written != NULL ? check_target(touched->written, touched, err) : 0;
    for (uint32_t i = 0; rc == 0 && i < output->exports.n; i++) {
        if (!split_export(output->exports.item[i], &format, &path)) {
            return sim_err_set(err, SIM_ERR_USAGE,
                               "--export: \"%s\" is not FORMAT=FILE; FORMAT is one of "
                               "%s",
                               output->exports.item[i], cli_format_choices);
        }
        if (touched->written != NULL && ha_file_is_same(path, touched->written)) {
            return refuse_twice(path, err);
        }
        for (uint32_t k = 0; k < i; k++) {
            split_export(output->exports.item[k], &format, &earlier);
            if (ha_file_is_same(path, earlier)) {
                return refuse_twice(path, err);
            }
        }
        rc = check_target(path, touched, err);
    }
    return rc;
}

static int write_export(const char *text, cli_format_fn write, const void *view,
                        struct sim_err *err)
{
    enum cli_format format = CLI_FORMAT_JSON;
    struct ha_file file;
    const char *path = "";
    int rc;

    if (!split_export(text, &format, &path)) {
        return sim_err_set(err, SIM_ERR_USAGE, "--export: \"%s\"", text);
    }
    rc = ha_file_open(&file, path, err);
    if (rc != 0) {
        return rc;
    }
    write(file.stream, format, view);
    return ha_file_commit(&file, err);
}

int cli_output_write(const struct cli_output *output, cli_format_fn write,
                     const void *view, struct sim_err *err)
{
    int rc;

    write(stdout, (enum cli_format)output->format, view);
    rc = ha_flush_stdout(err);
    for (uint32_t i = 0; rc == 0 && i < output->exports.n; i++) {
        rc = write_export(output->exports.item[i], write, view, err);
    }
    return rc;
}

void cli_output_release(struct cli_output *output)
{
    cli_list_release(&output->exports);
}

void cli_run_format(FILE *out, enum cli_format format, const void *view)
{
    formats[format].write_run(out, format, view);
}

void cli_compare_format(FILE *out, enum cli_format format, const void *view)
{
    formats[format].write_compare(out, format, view);
}
