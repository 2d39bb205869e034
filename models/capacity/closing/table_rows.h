/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lists what each row of the table of nodes is about. table_cells.c closes them. */
#ifndef HA_TABLE_ROWS_H
#define HA_TABLE_ROWS_H

#include "models/capacity/closing/node_copies.h"
#include "models/capacity/decision/higher_priority.h"

#define HA_MOST_TABLE_ROWS (HA_MOST_NODES_ROWS + 2)

struct ha_nodes_row {
    const char *name;
    enum ha_row_kind kind;
    const struct ha_capacity *c;
    /* The same load without a higher priority, if the table relies on one; or NULL. */
    const struct ha_capacity *unraised;
    /* Of a size: its nodes, or NULL for today's; and the reserve that these have. */
    const struct ha_nodes_needed *size;
    enum ha_reserve reserve;
    /* Of pools: a bit for each, and the only one, or NULL for a sum. */
    uint64_t pools;
    const struct ha_pool *pool;
    const struct ha_alternative *alternative; /* or NULL */
    const struct ha_period *period;           /* or NULL */
    /* Of HA_ROW_TODAY: the nodes of `pools`, and whether `c` is their own load. */
    struct ha_node_total today;
    bool is_measured;
    /* If the headline names the nodes to add, the count to which this row adds its
     * own; otherwise NULL. */
    const uint32_t *n_before;
    bool is_unchanged; /* True if it has today's load, and the others a changed one. */
    bool is_current;   /* True if the row shows the nodes that run today. */
    bool is_chosen;    /* True if the first line of the output is about this row. */
};

struct ha_listed_nodes {
    enum ha_row_kind kind;    /* of all rows but that of HA_ROW_TODAY */
    enum ha_capacity_ask ask; /* if the rows are alternatives */
    uint32_t n_rows;
    struct ha_nodes_row row[HA_MOST_TABLE_ROWS];
    /* The schedule of the focus or the plan, if it has months; or NULL. */
    const struct ha_schedule *months;
    /* In a table of pools, the cluster after the next order; or NULL. */
    const struct ha_nodes_needed *order;
    bool has_priority; /* True if its periods rely on a higher priority. */
    bool has_counts;   /* True if its periods show what is needed beside what runs. */
};

/* Lists the rows of a first screen. */
void ha_list_table_rows(struct ha_listed_nodes *table,
                        const struct ha_capacity_decision *d);

/* Lists a row for each period of the planned schedule. */
void ha_list_period_rows(struct ha_listed_nodes *table,
                         const struct ha_capacity_decision *d);

#endif
