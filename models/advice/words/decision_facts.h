/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A fact is a sentence with a label, such as "Warning". Facts stand below the table of
 * designs. Every medium prints them from this one list, in its order. Where space is
 * short, the facts of the least weight give way.
 */
#ifndef HA_DECISION_FACTS_H
#define HA_DECISION_FACTS_H

#include "models/advice/words/decision_summary.h"

#define HA_MOST_FACTS 48

enum ha_medium {
    HA_ON_SCREEN = 1,
    /* The first screen of a check on a change, which recommends nothing. */
    HA_ON_GATE = 2,
    /* -v and Markdown. They have sections for the verdicts and the input. */
    HA_ON_DETAIL = 4,
    HA_ON_REPORT = 8,
    /* Its audience does not run nines, so it names no flags or lines. */
    HA_ON_SLIDE = 16
};

enum ha_fact_weight {
    HA_FACT_EXTRA, /* It appears only where there is plenty of space. */
    HA_FACT_USEFUL,
    HA_FACT_IMPORTANT,
    HA_FACT_NEEDED, /* A slide grows for it. A full screen says that -v has it. */
    HA_FACT_ANSWER  /* It is a part of the answer, and never gives way. */
};

struct ha_fact {
    const char *label, *text;
    enum ha_fact_weight weight;
    bool is_bad; /* True for a warning, or for a requirement that is not met. */
};

struct ha_facts {
    /* The caller sets these. The texts belong to the arena or to the decision. */
    struct sim_arena *arena;
    enum ha_medium medium;
    struct ha_table_layout layout; /* No fact repeats one of these columns. */
    /* True if the page already says how many nodes are needed. The warning about a full
     * host cluster is then left out. */
    bool has_nodes;

    const char *reason; /* The sentence under a slide's title, or NULL. */
    uint32_t n;
    struct ha_fact fact[HA_MOST_FACTS];
};

/* These three append the parts of the list: the verdicts on the requirements; the
 * steps, reasons and warnings; and the uncertainty and assumptions. A view may put its
 * own facts between them. The decision must have its summary. */
void ha_facts_add_requirements(struct ha_facts *facts,
                               const struct ha_decision *decision);
void ha_facts_add_findings(struct ha_facts *facts, const struct ha_decision *decision);
void ha_facts_add_caveats(struct ha_facts *facts, const struct ha_decision *decision);

/* Returns the label to print for fact i, which is "" if the fact before it has the same
 * one. */
const char *ha_fact_label(const struct ha_facts *facts, uint32_t i);

#endif
