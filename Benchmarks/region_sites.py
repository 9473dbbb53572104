"""Times single writes from each of three sites, for Benchmarks/regions."""

import functools
import statistics
import sys
import time
from collections.abc import Callable, Iterator, Sequence

from etcd_client import EtcdClient
from region_client import Client, timed
from relay import Relay

SITES = ["US East", "US West", "Europe"]
ROUND_TRIP_MS = {(0, 1): 60, (0, 2): 80, (1, 2): 140}
WRITES = 9


def spread(relay: Relay) -> None:
    for pair, milliseconds in ROUND_TRIP_MS.items():
        relay.set_round_trip(milliseconds / 1000, pair)
    time.sleep(1)


def medians(write: Callable[[str, int], None], block: int = 0) -> list[float]:
    """Returns each site's median in ms. Each site writes new numbers of its own block, one after the other."""

    def median(site: int) -> float:
        numbers = (f"+120922{site}{block}{line:03d}" for line in range(WRITES))
        return 1000 * statistics.median(timed(functools.partial(write, number, site)) for number in numbers)

    return [median(site) for site in range(len(SITES))]


def e164(administrator: Client, relay: Relay) -> list[float]:
    carrier = administrator.add_carrier("1000")
    spread(relay)
    return medians(carrier.allocate)


def move_leader(client: Client, site: int) -> None:
    statuses = [client.send("/v3/maintenance/status", {}, node) for node in range(len(SITES))]
    members = [status["header"]["member_id"] for status in statuses]
    leader = members.index(statuses[0]["leader"])
    client.send("/v3/maintenance/transfer-leadership", {"targetID": members[site]}, leader)
    time.sleep(0.5)


def etcd(client: Client, relay: Relay) -> Iterator[list[float]]:
    """Yields the medians with the leader at each site in turn."""
    connections = [EtcdClient(url) for url in client.urls]

    def create(number: str, site: int) -> None:
        if not connections[site].create(number.encode(), b'{"ocn":"1000"}'):
            sys.exit(f"WRONG: etcd did not create {number}")

    spread(relay)
    for leader in range(len(SITES)):
        move_leader(client, leader)
        yield medians(create, block=leader)


def table(columns: Sequence[Sequence[float]]) -> Iterator[str]:
    leaders = " | ".join(f"etcd, leader in {site} (ms)" for site in SITES)
    yield f"| Client's site | Round trip to the nearest peer (ms) | e164 (ms) | {leaders} |"
    yield "|---" * (2 + len(columns)) + "|"
    for site, name in enumerate(SITES):
        nearest = min(milliseconds for pair, milliseconds in ROUND_TRIP_MS.items() if site in pair)
        yield f"| {name} | {nearest} | {' | '.join(f'{column[site]:.0f}' for column in columns)} |"
