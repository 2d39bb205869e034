/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Tests as JUnit XML, which build servers show as test results. The file has no times,
 * because they differ from run to run.
 */
#include "cli/formats/format.h"
#include "models/text/printable.h"

static const char *text_of(const json_t *object, const char *key)
{
    return json_string_value(json_object_get(object, key));
}

static json_int_t outcome_of(const json_t *test)
{
    return json_integer_value(json_object_get(test, "outcome")); /* none: passed */
}

static void put_attribute(FILE *out, const char *name, const char *text)
{
    fprintf(out, " %s=\"", name);
    ha_xml_text(out, text);
    fputc('"', out);
}

static void put_case(FILE *out, const json_t *suite, const json_t *test)
{
    static const char *const elements[CLI_N_OUTCOMES] = {
        [CLI_FAILED] = "failure", [CLI_UNDECIDED] = "error", [CLI_SKIPPED] = "skipped"};
    const json_t *details = json_object_get(test, "details");
    const char *element = elements[outcome_of(test)];

    fputs("    <testcase", out);
    put_attribute(out, "classname", text_of(suite, "name"));
    put_attribute(out, "name", text_of(test, "name"));
    if (element == NULL) {
        fputs("/>\n", out);
        return;
    }
    fputs(">\n", out);
    for (size_t i = 0; i < json_array_size(details); i++) {
        fprintf(out, "      <%s", element);
        put_attribute(out, "message", text_of(json_array_get(details, i), "message"));
        if (outcome_of(test) == CLI_SKIPPED) {
            fputs("/>\n", out);
            continue;
        }
        fputc('>', out);
        ha_xml_text(out, text_of(json_array_get(details, i), "text"));
        fprintf(out, "</%s>\n", element);
    }
    fputs("    </testcase>\n", out);
}

static void put_properties(FILE *out, json_t *properties)
{
    const char *name;
    const json_t *value;

    fputs("    <properties>\n", out);
    json_object_foreach(properties, name, value)
    {
        fputs("      <property", out);
        put_attribute(out, "name", name);
        put_attribute(out, "value", json_string_value(value));
        fputs("/>\n", out);
    }
    fputs("    </properties>\n", out);
}

static void put_suite(FILE *out, const json_t *suite)
{
    const json_t *cases = json_object_get(suite, "cases");
    size_t n[CLI_N_OUTCOMES] = {0};

    for (size_t i = 0; i < json_array_size(cases); i++) {
        n[outcome_of(json_array_get(cases, i))]++;
    }
    fputs("  <testsuite", out);
    put_attribute(out, "name", text_of(suite, "name"));
    fprintf(out, " tests=\"%zu\" failures=\"%zu\" errors=\"%zu\" skipped=\"%zu\">\n",
            json_array_size(cases), n[CLI_FAILED], n[CLI_UNDECIDED], n[CLI_SKIPPED]);
    if (json_object_get(suite, "properties") != NULL) {
        put_properties(out, json_object_get(suite, "properties"));
    }
    for (size_t i = 0; i < json_array_size(cases); i++) {
        put_case(out, suite, json_array_get(cases, i));
    }
    fputs("  </testsuite>\n", out);
}

void cli_write_junit(FILE *out, const struct cli_content *content)
{
    fputs("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"nines\">\n",
          out);
    for (size_t i = 0; i < json_array_size(content->tree); i++) {
        put_suite(out, json_array_get(content->tree, i));
    }
    fputs("</testsuites>\n", out);
}
