/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A history of several regions. After each event of a region, the rules are applied
 * level-triggered:
 *
 *   - A failover runs while the service is down in all regions that serve, and up in
 *     another one. Otherwise it is cancelled.
 *   - It passes its stages, and then fails or moves the service. After a failure, the
 *     service waits for a region that served.
 *   - The start of a region, or a standby's restore, waits for its cloud API. A region
 *     that was left takes the role of the one that took over.
 *   - A failback waits until a home region is up. It costs no downtime and no data.
 *   - Among several active regions, a dead one gets requests until that is detected.
 *
 * Until it is detected, an outage within a region keeps its root cause, so that an
 * election of a second does not count as a slow failover.
 */
#include <stdio.h>

#include "models/regions/regions_plan.h"

static const struct ha_failover_row *row_of(const struct sim_run *run)
{
    return sim_state_const(run);
}

static bool has(unsigned set, uint32_t member)
{
    return (set >> member & 1) != 0;
}

static uint32_t first_of(unsigned set)
{
    return (uint32_t)__builtin_ctz(set);
}

/* The services that are down in a region, for any reason. */
static unsigned down_in(const struct ha_regions_plan *p,
                        const struct ha_failover_row *row, uint32_t r)
{
    unsigned down = row->own_down[r];

    for (uint32_t i = 0; row->shared != 0 && i < p->n_shared; i++) {
        if (has(row->shared, i) && has(p->shared[i].regions, r)) {
            down |= p->shared[i].services;
        }
    }
    return row->dependencies != 0 || has(row->lost, r) ? down | p->reachable : down;
}

static unsigned regions_with(const struct ha_regions_plan *p,
                             const struct ha_failover_row *row, unsigned service)
{
    unsigned up = 0;

    for (uint32_t r = 0; r < p->spec->n; r++) {
        up |= (down_in(p, row, r) & service) == 0 ? 1U << r : 0;
    }
    return up;
}

/* The regions that get the requests for a service. */
static unsigned servers(const struct ha_regions_plan *p,
                        const struct ha_failover_row *row, uint32_t service)
{
    return has(p->reads, service) ? row->serving | p->spec->actives : row->serving;
}

/* ---- the rules ---- */

static void set_phase(struct sim_run *run, unsigned phase)
{
    struct ha_failover_row *row = sim_state(run);

    if (row->phase != HA_PHASE_IDLE && row->phase != HA_PHASE_FAILED) {
        sim_disarm(run, HA_SLOT_STAGE + row->phase - 1U);
    }
    row->phase = (uint8_t)phase;
    row->target = phase == HA_PHASE_IDLE || phase == HA_PHASE_FAILED ? 0 : row->target;
}

static void end_stage(const struct ha_regions_plan *p, struct sim_run *run)
{
    struct ha_failover_row *row = sim_state(run);
    const double odds[] = {1 - p->spec->fail_p, p->spec->fail_p};

    if (row->phase < HA_N_FAILOVER_STAGES) {
        set_phase(run, row->phase + 1U);
    } else if (sim_choose(run, HA_FAILOVER_CHOICE, 2, odds) == 1) {
        set_phase(run, HA_PHASE_FAILED);
    } else {
        row->left = row->serving;
        row->serving = (uint8_t)(1U << row->target);
        set_phase(run, HA_PHASE_IDLE);
    }
}

static bool has_cloud_api(const struct ha_region_part *region, struct sim_run *run)
{
    if (region->infra == NULL) {
        return true;
    }
    const struct ha_infra infra =
        ha_infra_view(region->infra, NULL, (char *)sim_state(run) + region->part.state,
                      (char *)sim_notes(run) + region->part.notes);

    return ha_infra_cloud_api_is_up(&infra);
}

/* Passes the stages that take no time, and runs the timer of the next one. */
static void run_stages(const struct ha_regions_plan *p, struct sim_run *run)
{
    const struct ha_failover_row *row = row_of(run);

    while (row->phase != HA_PHASE_IDLE && row->phase != HA_PHASE_FAILED) {
        const uint32_t stage = row->phase - 1U;
        const bool was_left = has(p->spec->home, row->target);
        const uint32_t dist =
            p->stage_dist[stage][was_left ? first_of(row->serving) : row->target];

        if (dist != HA_AT_ONCE) {
            ha_arm_while(run, HA_SLOT_STAGE + stage,
                         stage != HA_FAILOVER_START ||
                             has_cloud_api(&p->part[row->target], run),
                         dist);
            return;
        }
        end_stage(p, run);
    }
}

static uint8_t warmest(const struct ha_regions *spec, unsigned among)
{
    uint32_t best = first_of(among);

    for (uint32_t r = best + 1; r < spec->n; r++) {
        if (has(among, r) && spec->region[r].role < spec->region[best].role) {
            best = r;
        }
    }
    return (uint8_t)best;
}

static void fail_over(const struct ha_regions_plan *p, struct sim_run *run, unsigned up)
{
    struct ha_failover_row *row = sim_state(run);
    const bool is_served = (up & row->serving) != 0;

    if (is_served || (row->phase != HA_PHASE_FAILED && !has(up, row->target))) {
        set_phase(run, HA_PHASE_IDLE);
    }
    if (!is_served && up != 0 && row->phase == HA_PHASE_IDLE) {
        row->target = warmest(p->spec, up);
        row->left = 0;
        set_phase(run, 1 + HA_FAILOVER_DETECT);
    }
    run_stages(p, run);
}

static void fail_back(const struct ha_regions_plan *p, struct sim_run *run, unsigned up)
{
    struct ha_failover_row *row = sim_state(run);
    const unsigned home = p->spec->home;
    const bool is_due = p->spec->goes_back && row->serving != home && (up & home) != 0;

    if (p->back_dist != HA_AT_ONCE) {
        ha_arm_while(run, HA_SLOT_BACK, is_due, p->back_dist);
    } else if (is_due) {
        row->serving = (uint8_t)home;
    }
}

/* The active regions among which a router divides requests. */
static unsigned balanced(const struct ha_regions_plan *p)
{
    const struct ha_regions *spec = p->spec;

    return spec->actives != 1 && (!spec->has_writer || p->reads != 0) ? spec->actives
                                                                      : 0;
}

static void route(const struct ha_regions_plan *p, struct sim_run *run)
{
    struct ha_failover_row *row = sim_state(run);
    const unsigned dead = balanced(p) & ~regions_with(p, row, p->judged);
    const uint32_t dist = p->stage_dist[HA_FAILOVER_DETECT][0];

    row->unrouted = (uint8_t)(dist == HA_AT_ONCE ? dead : row->unrouted & dead);
    for (uint32_t r = 0; dist != HA_AT_ONCE && r < p->spec->n; r++) {
        ha_arm_while(run, HA_SLOT_UNROUTE + r, has(dead & ~(unsigned)row->unrouted, r),
                     dist);
    }
}

static void judge(const struct ha_regions_plan *p, struct ha_failover_row *row)
{
    unsigned down = (1U << p->n_services) - 1;

    for (uint32_t r = 0; r < p->spec->n; r++) {
        if (has(row->serving, r)) {
            down &= down_in(p, row, r);
        } else if (has(p->spec->actives, r)) {
            down &= down_in(p, row, r) | ~(unsigned)p->reads;
        }
    }
    /* Taking one of several active regions out of the routing is a failover, too. */
    const bool has_moved = row->left != 0 || ((row->unrouted & row->serving) != 0 &&
                                              (down & p->judged) == 0);

    row->down = (uint16_t)(has_moved ? down | p->counter : down);
}

static void reconcile(const struct ha_regions_plan *p, struct sim_run *run)
{
    struct ha_failover_row *row = sim_state(run);
    const unsigned up = regions_with(p, row, p->trigger);

    fail_back(p, run, up);
    fail_over(p, run, up);
    fail_back(p, run, up); /* the failover may have gone home */
    row->left = (up & row->left) != 0 ? 0 : row->left;
    route(p, run);
    judge(p, row);
}

/* ---- events ---- */

/* Notes which services of a part are down. Returns true if that has changed. */
static bool look_at(const struct ha_regions_plan *p, struct sim_run *run, uint32_t i)
{
    struct ha_failover_row *row = sim_state(run);
    const uint64_t own = sim_part_down(&p->part[i].part, run);
    unsigned down = 0;

    if (i >= p->spec->n) {
        const unsigned bit = 1U << (i - p->spec->n);

        row->dependencies =
            (uint8_t)((row->dependencies & ~bit) | (own != 0 ? bit : 0));
        return true;
    }
    for (uint32_t s = 0; own != 0 && s < p->n_services; s++) {
        down |= (unsigned)(own >> p->part[i].service[s] & 1) << s;
    }
    const bool has_changed = down != row->own_down[i];

    row->own_down[i] = (uint16_t)down;
    return has_changed;
}

static void start(const void *plan, struct sim_run *run)
{
    const struct ha_regions_plan *p = plan;
    struct ha_failover_row *row = sim_state(run);

    row->serving = p->spec->home;
    for (uint32_t i = 0; i < p->n_parts; i++) {
        sim_part_start(&p->part[i].part, run);
        (void)look_at(p, run, i);
    }
    for (uint32_t i = 0; i < p->n_shared; i++) {
        sim_arm(run, HA_SLOT_SHARED + (2 * i), p->shared[i].strike_dist);
    }
    reconcile(p, run);
}

static uint32_t part_of(const struct ha_regions_plan *p, uint32_t slot)
{
    uint32_t i = 0;

    while (i + 1 < p->n_parts && slot >= p->part[i + 1].part.slot) {
        i++;
    }
    return i;
}

static void fire_own(const struct ha_regions_plan *p, struct sim_run *run,
                     uint32_t slot)
{
    struct ha_failover_row *row = sim_state(run);

    if (slot >= HA_SLOT_SHARED) {
        const uint32_t i = (slot - HA_SLOT_SHARED) / 2;

        row->shared ^= (uint8_t)(1U << i);
        if (has(row->shared, i)) {
            sim_arm(run, slot + 1, p->shared[i].heal_dist);
        } else {
            sim_arm(run, slot - 1, p->shared[i].strike_dist);
        }
    } else if (slot >= HA_SLOT_LOSS) {
        const unsigned bit = 1U << (slot - HA_SLOT_LOSS) / 2;

        row->lost = (uint8_t)((slot - HA_SLOT_LOSS) % 2 == 0 ? row->lost | bit
                                                             : row->lost & ~bit);
    } else if (slot >= HA_SLOT_UNROUTE) {
        row->unrouted |= (uint8_t)(1U << (slot - HA_SLOT_UNROUTE));
    } else if (slot == HA_SLOT_BACK) {
        row->serving = p->spec->home;
    } else {
        end_stage(p, run);
    }
}

static void fire(const void *plan, struct sim_run *run, uint32_t slot)
{
    const struct ha_regions_plan *p = plan;

    if (slot < HA_N_REGION_SLOTS) {
        fire_own(p, run, slot);
        reconcile(p, run);
        return;
    }
    const uint32_t i = part_of(p, slot);

    sim_part_fire(&p->part[i].part, run, slot - p->part[i].part.slot);
    if (look_at(p, run, i) || row_of(run)->phase != HA_PHASE_IDLE) {
        reconcile(p, run);
    }
}

/* ---- questions ---- */

static uint64_t down(const void *plan, const struct sim_run *run)
{
    (void)plan;
    return row_of(run)->down;
}

static bool is_at_rest(const struct sim_run *run)
{
    const struct ha_failover_row *row = row_of(run);

    return (row->shared | row->lost | row->phase | row->left) == 0 &&
           !sim_is_armed(run, HA_SLOT_BACK);
}

static bool is_calm(const void *plan, const struct sim_run *run)
{
    const struct ha_regions_plan *p = plan;
    bool is_so = is_at_rest(run);

    for (uint32_t i = 0; is_so && i < p->n_parts; i++) {
        is_so = sim_part_is_calm(&p->part[i].part, run);
    }
    return is_so;
}

static bool is_waiting(const struct ha_regions_plan *p, const struct sim_run *run,
                       uint32_t part)
{
    return p->has_slow_failover && part < p->spec->n &&
           !has(row_of(run)->serving | balanced(p), part);
}

static bool is_calm_in_use(const void *plan, const struct sim_run *run)
{
    const struct ha_regions_plan *p = plan;
    bool is_so = is_at_rest(run);

    for (uint32_t i = 0; is_so && i < p->n_parts; i++) {
        is_so = is_waiting(p, run, i) || sim_part_is_calm_in_use(&p->part[i].part, run);
    }
    return is_so;
}

static bool is_unused(const void *plan, const struct sim_run *run, uint32_t slot)
{
    const struct ha_regions_plan *p = plan;
    const uint32_t i = part_of(p, slot);
    const struct sim_part *part = &p->part[i].part;

    return slot >= HA_N_REGION_SLOTS &&
           (is_waiting(p, run, i) || sim_part_is_unused(part, run, slot - part->slot));
}

static bool is_failing_over(const void *plan, const struct sim_run *run)
{
    const struct ha_regions_plan *p = plan;

    return sim_part_is_failing_over(&p->part[first_of(row_of(run)->serving)].part, run);
}

static void degraded(const void *plan, const struct sim_run *run, double *bad)
{
    const struct ha_regions_plan *p = plan;
    const struct ha_failover_row *row = row_of(run);
    double own[HA_MOST_REGIONS][SIM_MAX_SERVICES];

    for (uint32_t r = 0; r < p->spec->n; r++) {
        if (has(row->serving | p->spec->actives, r)) {
            sim_part_degraded(&p->part[r].part, run, own[r]);
        }
    }
    for (uint32_t s = 0; s < p->n_services; s++) {
        const unsigned all = servers(p, row, s);
        const unsigned routed = all & ~(unsigned)row->unrouted;
        double sum = 0;
        double n = 0;

        for (unsigned left = routed != 0 ? routed : all; left != 0; left &= left - 1) {
            const uint32_t r = first_of(left);

            sum += has(down_in(p, row, r), s) ? 1 : own[r][p->part[r].service[s]];
            n++;
        }
        bad[s] = n > 1 ? sum / n : sum;
    }
    if (p->counter != 0) {
        bad[p->n_services] = (row->down & p->counter) != 0;
    }
}

/* The cause that lies between the regions; SIM_NO_CAUSE if it lies in region r. */
static uint8_t common_cause(const struct ha_regions_plan *p,
                            const struct ha_failover_row *row, uint32_t service,
                            uint32_t r)
{
    if (has(p->reachable, service) && row->dependencies != 0) {
        return p->part[p->spec->n + first_of(row->dependencies)].cause[0];
    }
    if (has(p->reachable, service) && row->phase > 1 + HA_FAILOVER_DETECT) {
        return row->phase == HA_PHASE_FAILED ? p->failed_cause : p->delay_cause;
    }
    for (uint32_t i = 0; i < p->n_shared; i++) {
        if (has(row->shared, i) && has(p->shared[i].services, service) &&
            has(p->shared[i].regions, r)) {
            return p->shared[i].cause;
        }
    }
    return has(row->lost, r) ? p->loss_cause : SIM_NO_CAUSE;
}

static void blame(const void *plan, const struct sim_run *run, uint32_t service,
                  double *share)
{
    const struct ha_regions_plan *p = plan;
    const uint32_t r = first_of(row_of(run)->serving);
    const struct ha_region_part *region = &p->part[r];
    const uint8_t cause = common_cause(p, row_of(run), service, r);
    double own[SIM_MAX_CAUSES + 1] = {0};

    for (uint32_t c = 0; c < p->n_causes; c++) {
        share[c] = c == cause;
    }
    if (cause == SIM_NO_CAUSE && service < p->n_services) {
        sim_part_blame(&region->part, run, region->service[service], own);
        for (uint32_t c = 0; c < region->part.model->n_causes; c++) {
            const bool is_delay =
                row_of(run)->phase != HA_PHASE_IDLE && region->infra != NULL &&
                (c == HA_FM_REGION_DATAPLANE || c == HA_FM_REGION_NET);

            share[is_delay ? p->delay_cause : region->cause[c]] += own[c];
        }
    }
}

static int explain_stage(const struct ha_regions_plan *p,
                         const struct ha_failover_row *row, uint32_t stage, char *text,
                         size_t size)
{
    static const char *const done[] = {
        "the outage is detected", "a failover is ordered",
        "the other region has started", "the other region is promoted"};

    if (row->phase == HA_PHASE_IDLE) {
        return snprintf(text, size, "%s: %s serves now", done[stage],
                        p->part[first_of(row->serving)].name);
    }
    return snprintf(text, size, "%s%s", done[stage],
                    row->phase == HA_PHASE_FAILED ? ", but the failover fails" : "");
}

static int explain(const void *plan, const struct sim_run *run, uint32_t slot,
                   char *text, size_t size)
{
    const struct ha_regions_plan *p = plan;
    const struct ha_region_part *part = &p->part[part_of(p, slot)];
    char own[200];

    if (slot >= HA_N_REGION_SLOTS) {
        (void)sim_part_explain(&part->part, run, slot - part->part.slot, own,
                               sizeof(own));
        return snprintf(text, size, "%s: %s", part->name, own);
    }
    if (slot >= HA_SLOT_SHARED) {
        const uint32_t i = (slot - HA_SLOT_SHARED) / 2;
        const struct ha_fm_row *mode = &ha_fm_row[p->shared[i].mode];

        return snprintf(text, size, "all regions: %s",
                        has(row_of(run)->shared, i) ? mode->struck : mode->healed);
    }
    if (slot >= HA_SLOT_LOSS) {
        const uint32_t r = (slot - HA_SLOT_LOSS) / 2;

        return snprintf(text, size, "region %s %s", p->part[r].name,
                        has(row_of(run)->lost, r) ? "went down" : "is back");
    }
    if (slot >= HA_SLOT_UNROUTE) {
        return snprintf(text, size, "the router sends no more requests to %s",
                        p->part[slot - HA_SLOT_UNROUTE].name);
    }
    return slot == HA_SLOT_BACK ? snprintf(text, size, "failback: %s serves again",
                                           p->part[first_of(p->spec->home)].name)
                                : explain_stage(p, row_of(run), slot, text, size);
}

const struct ha_regions *ha_regions_of(const struct sim_model *model)
{
    return model != NULL && model->fire == fire
               ? ((const struct ha_regions_plan *)model->plan)->spec
               : NULL;
}

void ha_failover_set_callbacks(struct sim_model *model)
{
    const struct ha_regions_plan *p = model->plan;

    model->start = start;
    model->fire = fire;
    model->down = down;
    model->is_calm = is_calm;
    model->is_failing_over = is_failing_over;
    model->degraded = degraded;
    model->blame = blame;
    model->explain = explain;
    for (uint32_t i = 0; i < p->n_parts; i++) {
        if (p->has_slow_failover || p->part[i].part.model->is_calm_in_use != NULL) {
            model->is_calm_in_use = is_calm_in_use;
            model->is_unused = is_unused;
        }
    }
}
