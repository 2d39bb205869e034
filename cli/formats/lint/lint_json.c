/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Findings for programs. json_pack returns NULL when memory runs out, and
 * cli_tree_write then ends the process. */
#include <math.h>

#include "cli/formats/json_tree.h"
#include "cli/formats/lint/lint_formats.h"
#include "models/text/version.h"

static json_t *number(double value)
{
    return isfinite(value) ? json_real(value) : json_null();
}

static json_t *price_json(const struct ha_lint_price *price, double confidence)
{
    if (!price->is_known) {
        return json_null();
    }
    return json_pack(
        "{s:o, s:{s:o, s:o, s:o, s:f}, s:s, s:o, s:o}", "service",
        cli_tree_text(price->service), "saved_min_per_year", "estimate",
        number(price->saved_s.value / 60), "low", number(price->saved_s.low / 60),
        "high", number(price->saved_s.high / 60), "confidence", confidence, "verdict",
        sim_verdict_text(price->verdict), "cost_usd_per_month",
        price->has_cost ? number(price->cost_usd_month) : json_null(), "assumes",
        price->assumes != NULL ? cli_tree_text(price->assumes) : json_null());
}

static json_t *finding_json(const struct ha_lint_finding *f,
                            const struct ha_lint_price *price, double confidence)
{
    json_t *fixes = json_array();

    for (uint32_t i = 0; i < f->n_fixes; i++) {
        json_array_append_new(fixes, cli_tree_text(f->fix[i]));
    }
    return json_pack(
        "{s:s, s:s, s:o, s:i, s:i, s:o, s:o, s:o, s:o, s:o}", "rule", f->rule->id,
        "severity", ha_severity_name(price->severity), "file",
        cli_tree_text(f->place.file), "line", f->place.line, "column", f->place.column,
        "message", cli_tree_text(f->why), "set", fixes, "price",
        price_json(price, confidence), "price_unknown",
        *price->why_not != '\0' ? cli_tree_text(price->why_not) : json_null(),
        "ignored", f->ignored != NULL ? cli_tree_text(f->ignored) : json_null());
}

void cli_lint_json(FILE *out, const struct cli_lint_view *v)
{
    const double confidence = v->prices->confidence;
    json_t *findings = json_array();
    json_t *object;

    for (uint32_t i = 0; i < v->lint->n; i++) {
        const uint32_t at = v->prices->order[i];

        json_array_append_new(findings, finding_json(&v->lint->finding[at],
                                                     &v->prices->of[at], confidence));
    }
    object =
        json_pack("{s:s, s:s, s:o, s:o, s:o}", "schema", "nines.lint/v1", "version",
                  HA_VERSION, "design", cli_tree_text(v->name), "findings", findings,
                  "all_fixes", price_json(&v->prices->all, confidence));
    cli_tree_write(out, object, CLI_FORMAT_JSON);
    json_decref(object);
}
