# SPDX-License-Identifier: GPL-3.0-or-later
"""What the generated stores need to form a cluster, so that no doubt hides their verdicts."""


def container_of(image):
    """A script makes the list of members, so it fits any number of pods."""
    container = {"image": image}
    if "zookeeper" in image:
        container["env"] = [{"name": "ZOO_SERVERS", "value": "$(SERVERS)"}]
    elif "elasticsearch" in image:
        container["env"] = [{"name": "discovery.seed_hosts", "value": "$(SEEDS)"}]
    elif "consul" in image:
        container["args"] = ["agent", "-server", "-bootstrap-expect=3", "-retry-join=$(SERVERS)"]
    return container
