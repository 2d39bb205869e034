/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An outage in five sentences, for readers who are not engineers. */
#ifndef HA_OUTAGE_SUMMARY_H
#define HA_OUTAGE_SUMMARY_H

#include "models/drills/trace.h"

#define HA_SUMMARY_SENTENCES 5

struct ha_outage_summary {
    char sentence[HA_SUMMARY_SENTENCES][400];
};

/* What was down and for how long; what failed; why that was an outage; what ended it;
 * and when everything was healthy again. */
void ha_outage_summarise(const struct ha_trace *trace,
                         const struct ha_trace_outage *outage,
                         struct ha_outage_summary *out);

#endif
