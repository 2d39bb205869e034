# SPDX-License-Identifier: GPL-3.0-or-later
# True for the part of SARIF 2.1.0 that nines writes, with the properties that GitHub's
# code scanning requires. Numbers are sections of the standard.

def has_only($names): keys - $names == [];
def is_text: keys == ["text"] and (.text | type == "string" and length > 0);
def is_level: IN("error", "warning", "note");
def is_position: type == "number" and . >= 1 and . == floor;

def is_rule:
    has_only(["id", "shortDescription", "fullDescription", "help", "defaultConfiguration"])
    and (.id | type == "string")
    and all(.shortDescription, .fullDescription, .help; . != null and is_text)
    and (.defaultConfiguration.level | is_level);

def is_location:
    .physicalLocation
    | (.artifactLocation.uri | test("^[A-Za-z0-9._~/%-]+$")) # 3.10.1
      and all(.region.startLine, .region.startColumn; is_position);

def is_result($rules):
    has_only(["ruleId", "ruleIndex", "level", "message", "locations", "partialFingerprints"])
    and $rules[.ruleIndex].id == .ruleId # 3.27.6
    and (.level | is_level)
    and (.message | is_text)
    and (.locations | length == 1 and all(.[]; is_location))
    and (.partialFingerprints | length > 0 and all(.[]; type == "string"));

.version == "2.1.0"
and (."$schema" | type == "string")
and (.runs | length == 1)
and (.runs[0]
     | .tool.driver.rules as $rules
     | .tool.driver.name == "nines"
       and ($rules | map(.id) | length > 0 and length == (unique | length)) # 3.49.3
       and all($rules[]; is_rule)
       and all(.results[]; is_result($rules)))
