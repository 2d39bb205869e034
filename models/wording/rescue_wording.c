/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sentences on the recovery of a lost quorum. */
#include "models/text/number_text.h"
#include "models/wording/voice.h"

const char *ha_say_second_quorum_may_form(struct ha_voice *v, const bool *names_row)
{
    return SAY("%s lost majority can form a second quorum when it returns%s.",
               *names_row ? SAY("With %s, the", v->row->name) : "The",
               v->form == HA_FULL ? ", so keep it stopped after a forced recovery"
                                  : "");
}

const char *ha_say_survivor_waits(struct ha_voice *v, const bool *has_people)
{
    return SAY("If the survivor then reboots, etcd is down until its peer returns%s.",
               *has_people ? " or people step in" : "");
}

const char *ha_say_people_force_quorum(struct ha_voice *v, const double *after_s)
{
    return SAY("People force a new quorum after %s.", ha_length_of_time(*after_s).s);
}

const char *ha_say_fencing_takes(struct ha_voice *v, const double *fencing_s)
{
    return SAY("Fencing takes %s.", ha_length_of_time(*fencing_s).s);
}

const char *ha_say_nobody_forces_quorum(struct ha_voice *v,
                                        const struct ha_no_terms *terms)
{
    return SAY("Nobody forces a new quorum if one of two zones fails%s.",
               v->form == HA_FULL ? "; try --recover-after 1h" : "");
}
