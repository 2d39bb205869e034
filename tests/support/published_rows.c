/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Ranges are those of the source: the spread between its years or studies, or for
 * counts the 90 % interval of the rate. Figures that the authors computed get 2 %. The
 * range of a service level agreement begins at the availability that it promises.
 */
#include "tests/support/published_rows.h"

#include <math.h>
#include <string.h>

#include "models/analysis/target.h"

#define ONE_NODE "configs/designs/kubeadm-3-nodes-1-zone.yaml"
#define ZONES    "configs/designs/kubeadm-3-nodes-3-zones.yaml"
#define CELL     "tests/data/published/lock-service.yaml"
#define COPIES   "tests/data/published/storage-"

#define MACHINE "node crash", "guest crash", "hardware loss"
#define ZONE    "zone outage", "partial zone outage"

static bool counts(const struct published_row *row, const char *cause)
{
    for (int i = 0; i < PUBLISHED_MOST_CAUSES && row->cause[i] != NULL; i++) {
        if (strcmp(row->cause[i], cause) == 0) {
            return true;
        }
    }
    return row->cause[0] == NULL;
}

static double unavailability(const struct sim_service_result *service,
                             const struct published_row *row)
{
    double sum = 0;

    for (uint32_t i = 0; i < service->n_causes; i++) {
        sum += counts(row, service->cause[i].name)
                   ? service->cause[i].unavailability.value
                   : 0;
    }
    return sum;
}

static double availability(const struct sim_service_result *service,
                           const struct published_row *row)
{
    return 100 * (1 - unavailability(service, row));
}

static double hours_down(const struct sim_service_result *service,
                         const struct published_row *row)
{
    return unavailability(service, row) * SIM_YEAR_S / 3600;
}

static double days_between(const struct sim_service_result *service,
                           const struct published_row *row)
{
    (void)row;
    return 365.25 / service->outages_per_year.value;
}

static double outages(const struct sim_service_result *service,
                      const struct published_row *row)
{
    (void)row;
    return service->outages_per_year.value;
}

/* Share of outages of at most 30 s. */
static double short_share(const struct sim_service_result *service,
                          const struct published_row *row)
{
    double all = 0;
    double brief = 0;

    (void)row;
    for (uint32_t i = 0; i < SIM_DURATION_BINS; i++) {
        all += service->duration_bin[i];
        brief += i < sim_duration_bin(30) ? service->duration_bin[i] : 0;
    }
    return 100 * brief / all;
}

static double long_outages(const struct sim_service_result *service,
                           const struct published_row *row)
{
    return outages(service, row) * (1 - short_share(service, row) / 100);
}

/* Share of the named causes in the outages that are no mere elections: those of causes
 * whose outages last longer than 30 s on average. */
static double share_of_outages(const struct sim_service_result *service,
                               const struct published_row *row)
{
    double all = 0;
    double named = 0;

    for (uint32_t i = 0; i < service->n_causes; i++) {
        const struct sim_cause_result *c = &service->cause[i];
        const double n = c->outages_per_year.value;

        if (n > 0 && c->unavailability.value * SIM_YEAR_S > 30 * n) {
            all += n;
            named += counts(row, c->name) ? n : 0;
        }
    }
    return 100 * named / all;
}

#define STORAGE(copies, text, days, why)                                               \
    {                                                                                  \
        .system = "Google storage, " #copies " copies, independent failures",          \
        .figure = "all lost every " text " days",                                      \
        .source =                                                                      \
            "D. Ford et al., OSDI 2010, table 3; the time to restore a copy was "      \
            "chosen by the figure for 2 copies",                                       \
        .file = COPIES #copies "-copies.yaml", .measure = days_between,                \
        .unit = "days", .low = 0.98 * (days), .high = 1.02 * (days),                   \
        .method = SIM_METHOD_EXACT, .miss = (why)                                      \
    }

const struct published_row published_row[] = {
    STORAGE(2, "4.99e5", 4.99e5, NULL),
    STORAGE(3, "1.35e9", 1.35e9, NULL),
    STORAGE(4, "2.75e12", 2.75e12, NULL),
    STORAGE(5, "8.98e15", 8.98e15,
            "the closed form of the chain that fits 2, 3 and 4 copies is 4.4e15, too"),
    {.system = "Azure, a virtual machine, 2018-07 to 2019-06",
     .figure = "99.995 %",
     .source = "M. Russinovich, Azure blog, July 2019; node.host_fail.rate was chosen "
               "by it",
     .file = ONE_NODE,
     .catalog = "azure",
     .set = {"nodes=1"},
     .cause = {MACHINE, ZONE},
     .measure = availability,
     .unit = "%",
     .low = 99.99,
     .high = 99.998,
     .is_slow = true},
    {.system = "EC2, a single instance",
     .figure = "at least 99.5 %",
     .source = "AWS Compute SLA",
     .file = ONE_NODE,
     .catalog = "aws",
     .set = {"nodes=1"},
     .cause = {MACHINE, ZONE, "network incident", "region outage"},
     .measure = availability,
     .unit = "%",
     .low = 99.5,
     .high = 100},
    {.system = "Compute Engine, a single instance",
     .figure = "at least 99.9 %",
     .source = "Compute Engine SLA",
     .file = ONE_NODE,
     .catalog = "gcp",
     .set = {"nodes=1"},
     .cause = {MACHINE, ZONE, "network incident", "region outage"},
     .measure = availability,
     .unit = "%",
     .low = 99.9,
     .high = 100},
    {.system = "Google, a server with its planned restarts",
     .figure = "99.93 %",
     .source = "L. Barroso, U. Hölzle, The Datacenter as a Computer, chapter 7; range: "
               "fits of the published durations, with and without outages of days",
     .file = ONE_NODE,
     .set = {"nodes=1"},
     .cause = {MACHINE, "planned drain"},
     .measure = availability,
     .unit = "%",
     .low = 99.92,
     .high = 99.96,
     .is_slow = true},
    {.system = "EKS, control plane in several zones",
     .figure = "at least 99.95 %",
     .source = "Amazon EKS SLA",
     .file = ZONES,
     .catalog = "aws",
     .measure = availability,
     .unit = "%",
     .low = 99.95,
     .high = 100,
     .is_long = true},
    {.system = "GKE, regional control plane",
     .figure = "at least 99.95 %",
     .source = "GKE SLA",
     .file = ZONES,
     .catalog = "gcp",
     .measure = availability,
     .unit = "%",
     .low = 99.95,
     .high = 100,
     .is_long = true},
    {.system = "AKS, control plane with availability zones",
     .figure = "at least 99.95 %",
     .source = "AKS SLA",
     .file = ZONES,
     .catalog = "azure",
     .measure = availability,
     .unit = "%",
     .low = 99.95,
     .high = 100,
     .is_long = true},
    {.system = "Power grid of the USA, a customer",
     .figure = "5.5 h without power in 2022 (4.7 h in 2019, 7.8 h in 2017)",
     .source = "EIA, form 861; zone.major of homelab was chosen by it",
     .file = ONE_NODE,
     .catalog = "homelab",
     .set = {"nodes=1"},
     .cause = {"zone outage"},
     .measure = hours_down,
     .unit = "h a year",
     .low = 4.7,
     .high = 7.8,
     .is_long = true},
    {.system = "Chubby, its fail-over time and rates given",
     .figure = "61 outages in 700 cell-days",
     .source = "M. Burrows, OSDI 2006, section 4.1",
     .file = CELL,
     .measure = outages,
     .unit = "a year",
     .low = 25.6,
     .high = 39.1},
    {.system = "Chubby, its fail-over time and rates given",
     .figure = "52 of 61 outages below 30 s",
     .source = "M. Burrows, OSDI 2006, section 4.1",
     .file = CELL,
     .measure = short_share,
     .unit = "%",
     .low = 76,
     .high = 92,
     .is_long = true},
    {.system = "Chubby, with the rates of the catalogue on-prem",
     .figure = "9 outages above 30 s in 700 cell-days",
     .source = "M. Burrows, OSDI 2006, section 4.1",
     .file = "configs/designs/kubeadm-5-nodes-1-zone.yaml",
     .measure = long_outages,
     .unit = "a year",
     .low = 2.6,
     .high = 7.9,
     .is_long = true,
     .miss = "the network of 2006 failed 3.1 times a year, that of the catalogue 0.3 "
             "times"},
    {.system = "Chubby, with the catalogue on-prem and the network of 2006",
     .figure = "9 outages above 30 s in 700 cell-days",
     .source = "M. Burrows, OSDI 2006, section 4.1",
     .file = "configs/designs/kubeadm-5-nodes-1-zone.yaml",
     .set = {"catalog.region.net_incident.rate=3.1/y"},
     .measure = long_outages,
     .unit = "a year",
     .low = 2.6,
     .high = 7.9,
     .is_long = true},
    {.system = "Outages that follow a change",
     .figure = "68 % (Google), 79 % (users of Kubernetes)",
     .source = "SRE Workbook, appendix C; Komodor, 2025",
     .file = "configs/designs/embedded-etcd.yaml",
     .cause = {"change-induced outage", "bad roll-out"},
     .measure = share_of_outages,
     .unit = "%",
     .low = 68,
     .high = 79,
     .method = SIM_METHOD_CRUDE,
     .years = 10000,
     .is_long = true},
};
const uint32_t published_n_rows = sizeof(published_row) / sizeof(published_row[0]);

double published_measure(const struct published_row *row)
{
    return published_measure_to(row, sim_study_default().precision);
}

double published_measure_to(const struct published_row *row, double precision)
{
    struct ha_design_request request = {
        .n_files = 1, .file = &row->file, .set = row->set, .catalog = row->catalog};
    struct sim_study study = sim_study_default();
    struct sim_result result;
    struct ha_target target;
    struct sim_err err;
    double value = NAN;

    while (request.n_sets < 4 && row->set[request.n_sets] != NULL) {
        request.n_sets++;
    }
    if (ha_target_load(&request, &target, &err) != 0) {
        return NAN;
    }
    study.method = row->method;
    study.precision = precision;
    study.years = row->years;
    if (sim_study_run(target.model, &study, &result, &err) == 0) {
        value = row->measure(&result.service[0], row);
        sim_result_release(&result);
    }
    ha_target_release(&target);
    return value;
}

bool published_holds(const struct published_row *row, double value)
{
    return isfinite(value) &&
           (value >= row->low && value <= row->high) == (row->miss == NULL);
}
