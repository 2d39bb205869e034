#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follows the advice of `nines compare` for random designs on random hosts.

    followed_advice.py PROGRAM FIRST_SEED LAST_SEED

The advised fixes are applied to the file, which is then run with another seed. It must
have the promised downtime and price. No row may be both cheaper and clearly better.
"""
import json
import os
import random
import subprocess
import sys
import tempfile

# Two 95 % intervals, each this much wider, miss each other once in 20,000 comparisons.
WIDEN = 1.5
EFFORT = ["--precision", "10%", "-j", "1", "-o", "json"]


def scheduling(rng, label):
    rule = {"maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone",
            "whenUnsatisfiable": rng.choice(["DoNotSchedule", "ScheduleAnyway"])}
    selector = rng.choice([label, "misspelt", None, "no rule"])
    if selector == "no rule":
        return {}
    if selector is not None:
        rule["labelSelector"] = {"matchLabels": {"app": selector}}
    return {"topologySpreadConstraints": [rule]}


def random_design(rng):
    etcd = rng.choice([
        {"embedded": {"enabled": True}},
        {"deploy": {"enabled": True, "statefulSet": {
            "highAvailability": {"replicas": 3},
            "scheduling": scheduling(rng, "vcluster-etcd")}}}])
    budget = rng.choice([{"enabled": False}, {"enabled": True},
                         {"enabled": True, "maxUnavailable": 1},
                         {"enabled": True, "minAvailable": 1}])
    return {"controlPlane": {
        "backingStore": {"etcd": etcd},
        "advanced": {"podDisruptionBudget": budget},
        "statefulSet": {
            "highAvailability": {"replicas": 3},
            "persistence": {"volumeClaim": {"enabled": rng.choice([True, "auto"])}},
            "scheduling": scheduling(rng, "vcluster")}}}


def random_host(rng):
    return {"apiVersion": "nines/v1", "kind": "Host",
            "catalog": rng.choice(["aws", "gcp", "azure"]),
            "opsMaturity": rng.choice(["high", "mid", "mid", "low"]),
            "zones": ["a", "b", "c", "d"][:rng.choice([2, 3, 3, 3, 4])],
            "nodePools": [{"count": rng.randint(2, 4), "price": "0.2/h",
                           "capacity": {"cpu": 8, "memory": "32Gi"}}]}


def block_yaml(value, indent=""):
    """The lines of a map or list, as people write them."""
    for key, item in value.items() if isinstance(value, dict) else enumerate(value):
        head = indent + (f"{key}:" if isinstance(value, dict) else "-")
        if isinstance(item, (dict, list)) and item:
            yield head + "\n"
            yield from block_yaml(item, indent + "  ")
        else:
            yield f"{head} {json.dumps(item)}\n"


def nines(program, *words):
    done = subprocess.run([program, *words, "-f", "design.yaml", "-f", "host.yaml"],
                          capture_output=True, text=True, check=False)
    assert done.returncode in (0, 3, 4), f"{words}: {done.stderr}"
    return done.stdout


def widened(estimate):
    middle = estimate["estimate"]
    return [middle + WIDEN * (estimate[end] - middle) for end in ("low", "high")]


def price_of(result):
    cost = result["design"]["cost_usd_per_month"]
    return cost["pods"] + cost["volumes"] + cost["outside"]


def check_choice(answer):
    advice = answer["advice"]
    rows = [(price_of(d), d["services"][0]["downtime_min_per_year"]) for d in answer["designs"]]
    rows += [(f["cost_usd_per_month"], f["downtime_min_per_year"]) for f in answer["fixed"]]
    for price, downtime in rows:
        assert not (price < advice["cost_usd_per_month"] - 0.01
                    and downtime["high"] < advice["downtime_min_per_year"]["low"]), \
            f"a row for ${price:.2f} has only {downtime}"


def follow(program, advice):
    replicas = ["--replicas", advice["design"].split()[0]]
    if advice["fixes"]:
        diff = nines(program, "lint", "--fix", "--rules", ",".join(advice["fixes"]), *replicas)
        subprocess.run(["git", "apply", "--unidiff-zero"], input=diff, text=True, check=True)
    result = json.loads(nines(program, "run", "--seed", "1000", *replicas, *EFFORT))
    promised = widened(advice["downtime_min_per_year"])
    found = widened(result["services"][0]["downtime_min_per_year"])
    assert found[0] <= promised[1] and promised[0] <= found[1], f"{found}, not {promised}"
    assert abs(price_of(result) - advice["cost_usd_per_month"]) < 0.01, "another price"


def check(program, seed):
    rng = random.Random(seed)
    for name, tree in (("design.yaml", random_design(rng)), ("host.yaml", random_host(rng))):
        with open(name, "w", encoding="utf-8") as file:
            file.writelines(block_yaml(tree))
    flags = ["--replicas", rng.choice(["3,5", "3,5", "1,3", "3,4"])]
    flags += rng.choice([[], ["--slo", "99.9"], ["--slo", "99.95"], ["--slo", "99.99"]])
    answer = json.loads(nines(program, "compare", "--seed", str(seed), *flags, *EFFORT))
    print(seed, *flags, answer["advice"]["decision"], flush=True)
    check_choice(answer)
    follow(program, answer["advice"])


def main():
    program = os.path.abspath(sys.argv[1])
    n_failed = 0
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        for seed in range(int(sys.argv[2]), int(sys.argv[3]) + 1):
            try:
                check(program, seed)
            except (AssertionError, subprocess.CalledProcessError) as fault:
                print(f"seed {seed} FAILED: {fault}", flush=True)
                n_failed += 1
    return 1 if n_failed else 0


if __name__ == "__main__":
    sys.exit(main())
