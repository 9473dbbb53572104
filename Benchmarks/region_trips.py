"""Counts an operation's round trips for Benchmarks/regions, by timing it with and without delay."""

import itertools
import statistics
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor

from region_client import Client, RequestError, co_codes, timed
from relay import Relay

ROUND_TRIP_SECONDS = 0.3
Action = Callable[[], object]


def expect(found: object, wanted: object) -> None:
    if found != wanted:
        raise RequestError("wrong-result", f"expected {wanted}, but got {found}")


class Operations:
    """Each public method creates its own carriers and records, and returns the action to time."""

    def __init__(self, administrator: Client) -> None:
        self._administrator = administrator
        self._ocns = itertools.count(1000)
        self._codes = iter(co_codes(["209", "210"]))

    def allocation(self) -> Action:
        carrier, code = self._carrier(), next(self._codes)
        carrier.order(f"{code}0000", 10)  # The first numbers in a range take a second trip.
        return lambda: carrier.allocate(f"{code}0010")

    def ports(self, count: int) -> Action:
        gaining, pins = self._carrier(), self._pins(count)

        def port(number: str) -> None:
            expect(gaining.send(f"/v1/numbers/{number}/port", {"pin": pins[number]})["number"]["ocn"], gaining.ocn)

        def port_all() -> None:
            with ThreadPoolExecutor(count) as pool:
                list(pool.map(port, pins))

        return port_all

    def port_list(self, count: int) -> Action:
        gaining, pins = self._carrier(), self._pins(count)
        body = {"numbers": list(pins), "pins": [{"numbers": [number], "pin": pin} for number, pin in pins.items()]}
        wanted = ["completed"] * count
        return lambda: expect([group["state"] for group in gaining.send("/v1/port-ins", body)["groups"]], wanted)

    def preview(self) -> Action:
        carrier = self._carrier()
        file = self._import(carrier, 1000)
        return lambda: expect(carrier.send("/v1/numbers/import?addCustomers=true&dryRun=true", file)["unchanged"], 1000)

    def merger(self) -> Action:
        old, new = self._carrier(), self._carrier()
        self._import(old, 1300)
        codes = itertools.islice(self._codes, 99)
        blocks = "".join(f"{code[2:5]},{code[5:]},{block},{old.ocn}\n" for code in codes for block in range(10))
        expect(self._administrator.send("/v1/blocks/import", "npa,nxx,x,ocn\n" + blocks)["changed"], 990)

        def merge() -> None:
            merger = self._administrator.send("/v1/mergers", {"from": old.ocn, "to": new.ocn})
            while merger["state"] == "running":
                time.sleep(0.05)
                merger = self._administrator.send(f"/v1/mergers/{merger['id']}")
            expect(merger["state"], "completed")
            expect([merger["moved"][kind] for kind in ("numbers", "blocks", "customers")], [1300, 990, 200])

        return merge

    def _carrier(self) -> Client:
        return self._administrator.add_carrier(str(next(self._ocns)))

    def _pins(self, count: int) -> dict[str, str]:
        losing, code = self._carrier(), next(self._codes)
        expect(losing.order(f"{code}0000", count)["done"], count)
        numbers = (f"{code}{line:04d}" for line in range(count))
        return {number: losing.send(f"/v1/numbers/{number}/pin", {"mode": "generate"})["pin"] for number in numbers}

    def _import(self, carrier: Client, count: int) -> str:
        """Imports numbers of 200 customers, and returns the file."""
        code = next(self._codes)
        rows = (f"{code}{line:04d},Customer {line % 200},A{line % 200}\n" for line in range(count))
        file = "number,customer_name,customer_reference\n" + "".join(rows)
        expect(carrier.send("/v1/numbers/import?addCustomers=true", file)["changed"], count)
        return file


# Each case has a label, a number of repetitions and a preparation. The allocation checks the method: it takes one trip.
CASES: dict[str, tuple[str, int, Callable[[Operations], Action]]] = {
    "allocate": ("Allocation", 3, Operations.allocation),
    "port": ("PIN port", 3, lambda operations: operations.ports(1)),
    "ports-5": ("5 PIN ports at once", 1, lambda operations: operations.ports(5)),
    "list-5": ("A list of 5 numbers with PINs", 1, lambda operations: operations.port_list(5)),
    "list-50": ("A list of 50 numbers with PINs", 1, lambda operations: operations.port_list(50)),
    "preview": ("Preview of 1,000 imported rows", 1, Operations.preview),
    "merger": ("Merger of 1,300 numbers, 990 blocks and 200 customers", 1, Operations.merger),
}


def median_seconds(name: str, actions: Sequence[Action]) -> float:
    try:
        return statistics.median(map(timed, actions))
    except RequestError as error:
        sys.exit(f"WRONG: {name}: {error}")


def table(administrator: Client, relay: Relay, names: Sequence[str]) -> Iterator[str]:
    operations = Operations(administrator)

    def prepare(name: str) -> list[Action]:
        _, repetitions, preparation = CASES[name]
        return [preparation(operations) for _ in range(repetitions)]

    yield f"| Operation | Without delay (s) | With {1000 * ROUND_TRIP_SECONDS:.0f} ms per trip (s) | Round trips |"
    yield "|---|---|---|---|"
    near = {name: median_seconds(name, prepare(name)) for name in names}
    time.sleep(5)  # A merger ends with a fence, which would cancel the range promises that the next line obtains.
    prepared = {name: prepare(name) for name in names}
    relay.set_round_trip(ROUND_TRIP_SECONDS)
    time.sleep(3)  # Lets the nodes measure the new delay.
    for name in names:
        far = median_seconds(name, prepared[name])
        yield f"| {CASES[name][0]} | {near[name]:.2f} | {far:.2f} | {(far - near[name]) / ROUND_TRIP_SECONDS:.1f} |"
