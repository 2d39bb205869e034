/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/drills/outage_summary.h"

#include <math.h>
#include <stdio.h>

#include "models/analysis/quantities.h"
#include "models/text/estimate_text.h"

#define SIZE sizeof(((struct ha_outage_summary *)0)->sentence[0])

/* The last event up to time_s that is worth reading. */
static const char *step_before(const struct ha_trace *t, struct ha_episode e,
                               double time_s)
{
    const char *text = "";

    for (size_t i = e.first; i < e.end && t->line.event[i].time_s <= time_s; i++) {
        if (t->mark[i].weight != HA_TRACE_DETAIL && t->line.event[i].text[0] != '\0') {
            text = t->line.event[i].text;
        }
    }
    return text;
}

void ha_outage_summarise(const struct ha_trace *t, const struct ha_trace_outage *o,
                         struct ha_outage_summary *out)
{
    const struct ha_episode e = ha_trace_episode(t, o);
    const double healthy_s = t->line.event[e.end - 1].time_s;
    const struct ha_chain *chain = &o->chain;

    snprintf(out->sentence[0], SIZE, "%s for %s.",
             ha_service_words(t->target->model->service[o->service]),
             isinf(o->ended_s) ? "over a year"
                               : ha_about(o->ended_s - o->began_s, 2).s);
    snprintf(out->sentence[1], SIZE, "The root cause was: %s.",
             chain->n > 1 ? chain->link[0].text : "not known");
    if (chain->n > 2) {
        snprintf(out->sentence[2], SIZE, "That became an outage because %s.",
                 chain->link[1].text);
    } else {
        snprintf(out->sentence[2], SIZE,
                 "That alone takes the service down, whatever "
                 "the number of replicas.");
    }
    snprintf(out->sentence[3], SIZE, "It was over after this step: %s.",
             step_before(t, e, o->ended_s));
    if (healthy_s > o->ended_s + 1) {
        snprintf(out->sentence[4], SIZE, "All pods were healthy again %s later.",
                 ha_about(healthy_s - o->ended_s, 2).s);
    } else {
        snprintf(out->sentence[4], SIZE, "Nothing else had to be repaired.");
    }
}
