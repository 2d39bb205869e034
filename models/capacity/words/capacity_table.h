/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The table of the nodes needed, as plain texts. The screen, the report and the slide
 * all show this one table.
 *
 * A row is a pool, a load or an alternative. The caller adds the rows, and the columns
 * follow from them: a column is shown if some row has a text for it.
 */
#ifndef HA_CAPACITY_TABLE_H
#define HA_CAPACITY_TABLE_H

#include "models/capacity/words/pool_words.h"
#include "models/capacity/decision/alternatives.h"
#include "models/capacity/words/fullness.h"

#define HA_MOST_NODES_COLUMNS 26

/* A slide explains the "*" of a count with this footnote. */
#define HA_STAR_NOTE "* A failure may still cause downtime."

struct ha_nodes_row {
    const char *name;
    const struct ha_capacity *c;
    /* The row's pool in c->pools, or NULL if the row is about the whole cluster. */
    const struct ha_pool *pool;
    /* The schedule of the row, if its load grows by the month; or NULL. */
    const struct ha_schedule *months;
    const struct ha_alternative *alternative; /* or NULL */
    const struct ha_period *period;           /* or NULL */
    bool has_star;                            /* True if one of its counts has a "*". */
    bool is_chosen; /* True if the first line of the output is about this row. */
};

struct ha_nodes_column {
    const char *heading; /* The heading is in lower case, except for "N+1". */
    /* The end of the heading that a terminal puts on a second line; or NULL. */
    const char *second_line;
    /* The text for each row, or "-" if it has none. */
    const char *cell[HA_MOST_NODES_ROWS];
};

struct ha_capacity_table {
    const char *heading; /* The heading of the column that holds the rows' names. */
    enum ha_capacity_ask ask; /* if the rows are alternatives */
    uint32_t n_rows, n_columns;
    struct ha_nodes_row row[HA_MOST_NODES_ROWS];
    struct ha_nodes_column column[HA_MOST_NODES_COLUMNS];
    /* The heading and cells of what the alternatives achieve, beside their counts and
     * costs. The heading is NULL if they have no such column. */
    struct ha_nodes_column outcome;
    /* The heading of the fullness, for the largest failure that any row has. It is
     * NULL if the table has no such column. */
    const char *fullness_heading;
    bool has_star; /* True if any row has. */
    /* In a table of pools, the cluster after the order; or NULL if
     * today's stays. */
    const struct ha_nodes_needed *kept;
    bool has_counts; /* True if its periods show what is needed beside what runs. */
};

/* Fills the columns, once the table has its rows. The texts live in the arena. */
void ha_nodes_table_fill(struct ha_capacity_table *table, struct sim_arena *arena);

/* Returns a table with a row for each pool of an alternative. If its load grows by the
 * month, the rows show today's load, and when each pool runs out of capacity. */
struct ha_capacity_table ha_pool_rows(struct sim_arena *arena,
                                      const struct ha_alternative *row);

/* Returns a table with one row, for this load. */
struct ha_capacity_table ha_load_row(struct sim_arena *arena,
                                     const struct ha_capacity *capacity);

/* Returns a table with a row for each period of a schedule. With `has_counts`, it is
 * for the first screen. */
struct ha_capacity_table ha_period_rows(struct sim_arena *arena,
                                        const struct ha_schedule *schedule,
                                        bool has_counts);

/* Returns "apps 9, search 9"; or NULL if that would only repeat the total. Of many
 * pools, it names the first ones and, with `names_changes`, all that differ from
 * today. */
const char *ha_by_pool_cell(struct sim_arena *arena, const struct ha_pools *all,
                            const struct ha_nodes_needed *size, bool names_changes);

/* Names the pods that an eviction leaves Pending, as in "20 pods". */
const char *ha_evicted_words(struct sim_arena *arena, struct ha_eviction eviction);

/* Returns the cell for a size without a count: "never", or "over 5,000". */
const char *ha_no_count_cell(const struct ha_nodes_needed *size);

/* Every heading that a table of nodes can have, except the plural of a tenant's noun
 * and N+2 or higher. The list ends with NULL. */
extern const char *const ha_nodes_headings[];

/* The printed names of resources: "CPU", "memory", "pod slots" and so on. */
extern const char *const ha_resource_words[HA_SCHED_N_RESOURCES];

#endif
