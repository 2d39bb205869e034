#!/usr/bin/env -S python3 -B
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that a deck stands without its author. It reads only the PDF and the first screen.

    deck_alone.py PROGRAM FIRST_SEED LAST_SEED

The seeds go through six kinds of question, whose files have spaces, quotes and backticks in
their names. Beside the limits of deck_laws.py on type size and words, these laws hold:

- The first slide names the subject.
- A shell that runs the command of the last slide prints the same screen.
- Each sentence of the screen's head is on the first slide, unless it is known to be no caveat.
  A weakness that the recommended design shares with the current one has a column there instead.
- The screen's Option is in the deck, and each of its assumptions is on `basis`.
"""
import itertools
import os
import random
import re
import subprocess
import sys

from deck_laws import check_deck, draw, words, write
from followed_advice import main, random_application, random_host, random_vcluster
from slide_titles import pdf_pages

NAMES = ["my design", "it's", '"1" b', "`echo x`", "$HOME; é", "a\\n{b}_c^d&e"]
PLANES = {"kubeadm": "kubeadm", "k3s": "K3s", "rke2": "RKE2", "talos": "Talos", "k0s": "k0s"}
# These give a verdict or its reason, which the slides put in their own words, or say what to type.
NO_CAVEAT = (r"SLO |Requirement |Expected downtime|The error budget|This run has|"
             r"With the recommended design|An SLO of .* is met|.*% is met|"
             r"Single point|.* take .* down|.* tolerates a |Too few nodes|Not \w+-tolerant|"
             r"To simulate longer|"
             r"Specify |Replicas cannot share|.*--[a-z]")


def question_of(rng, kind):
    """Returns the arguments, and the subject that the first slide must name."""
    design, host = (" ".join(rng.sample(NAMES, 3)) + end for end in (".yaml", ".yml"))
    zones = rng.randint(1, 3)
    nodes = {**random_host(rng)[0], "zones": ["a", "b", "c"][:zones], "usage": "0%"}
    nodes["nodePools"] = [{**nodes["nodePools"][0], "count": 6 // zones}]
    write(host, [nodes])
    write(design, random_application(rng) if kind == 1 else random_vcluster(rng))
    compare = ["compare", "--replicas", rng.choice(["1,3", "3,5"]),
               *(["--precision=30%"] if kind == 2 else ["--years=2", "--method=biased"]),
               *rng.choice([[], ["--slo", "99.5"], ["--slo=99.99"], ["--survive", "node"]])]
    plane = rng.choice(list(PLANES))
    n = rng.randint(4, 20)
    fleet = ["fleet", "--years=0.1", "--method=crude"]
    return [
        ([*compare, design, "-f", host], "vCluster with "),
        ([*compare, f"--file={host}", design], r"The \S+ application"),
        ([*compare, "--control-plane", plane, f"--zones={zones}"], f"{PLANES[plane]} control"),
        ([*fleet, design, "--tenants", str(n), "--workload", "cpu=0.5,memory=1Gi"],
         f"9 assumed nodes in 3 zones, with {n} virtual clusters"),
        ([*fleet, f"--requests=cpu={n}.5,memory={3 * n}Gi", "--growth=3%/month", "--node-sizes",
          rng.choice(["m6i.xlarge=0.2/h,c5.xlarge", "8x32Gi,m5.large"])],
         f"A new cluster, with {n}.5 CPUs and {3 * n} GiB requested, growing 3%/month"),
        ([*fleet, host, "--requests", f"cpu={n},memory={n}Gi",
          *rng.choice([[], ["--vary", "zones=2,3"]])],
         f"6 nodes in {zones} zones?, with {n} CPUs and {n} GiB requested")][kind]


def plain(text):
    """Returns a text on one line, without its hints on flags and lines of files."""
    hint = (r" \([^()]*(--|=|ml:\d|line \d)[^()]*\)"
            r"|; (?:try|specify the actual size, for example)(?: --\S+ \S+)+(?=\.)")
    return re.sub(hint, "", " ".join(text.split()))


def labelled(screen, label):
    return plain("".join(re.findall(rf"^{label} (.*\n(?: .*\n)*)", screen, re.MULTILINE)))


def check_caveats(screen, slides):
    head = re.split(r"(?<!est)(?<!vs)\. ", plain(screen.split("\n\n")[0]))
    for before, sentence in itertools.pairwise(head):
        said = re.sub("^Cause: ", "", sentence.rstrip("."))
        if said.endswith(" has the same weakness"):
            said = "If a " + re.search(r"a (node|zone) (failure|outage)", before)[1]
        said = "unreliable" if said.startswith("Unreliable") else said
        assert said in slides[0] or re.match(NO_CAVEAT, said), f"slide 1 lacks: {sentence}"
    option = labelled(screen, "Option")
    if ". nines adds " in option:  # Only the screen says what to type.
        option = option.split(". ")[0]
    assert option in " ".join(slides), "the deck lacks the Option"
    basis = " ".join(slides).partition(" Subject ")[2].lower()
    for assumed in re.split(r"[.;](?: |$)|Not simulated: ", labelled(screen, "Assumptions")):
        assert assumed.lower() in basis, f"basis lacks: {assumed}"


def check_command(program, seed, screen, slide):
    found = re.search(rf"To reproduce\s(nines .*)\n\(nines \S+, seed {seed}\)", slide, re.DOTALL)
    assert found and not re.search("-j|--charts|--export", found[1]), slide
    again = subprocess.run(["sh", "-c", 'nines() { "$NINES" "$@"; }\n' + found[1]], check=False,
                           env={**os.environ, "NINES": program}, capture_output=True, text=True)
    assert again.stdout == screen, f"{found[1]} prints {again.stdout}{again.stderr}, not {screen}"


def check(program, seed):
    question, subject = question_of(random.Random(seed), seed % 6)
    names, _, screen = draw(program, *question, "--seed", str(seed))
    slides = pdf_pages("slides")
    check_caveats(screen, [plain(slide) for slide in slides])
    check_command(program, seed, screen, slides[-1])
    named = words(check_deck(names)[0].subject)
    assert re.match(subject, named), f"the subject is {named}, and not {subject}"


if __name__ == "__main__":
    sys.exit(main(check))
