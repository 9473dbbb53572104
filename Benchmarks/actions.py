"""What each page, list, search and single write costs a node with sample records, for Benchmarks/scale."""

import http.client
import json
import re
import statistics
import subprocess
import sys
import threading
import time
import urllib.parse
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any

# The sample's largest carrier, and another.
LARGE, OTHER = "9010", "9011"
TURNS = 15

SEARCH_PAGES = [
    "/numbers?q=pizza", "/numbers?q=4711", "/numbers?tag=site-7", "/numbers?state=aging", "/numbers?areaCode=305",
    "/numbers?sort=-number", "/reports?by=block", "/reports?by=areaCode", "/reports?by=ocn", "/reports/disconnected",
    "/find?areaCode=305", "/lookup?q=taxi+cafe", "/people?q=user77", "/ports?view=all",
]
CARRIER_PAGES = ["/customers?q=taxi+cafe", "/pick/customers?q=studio"]
LISTS = [
    "/v1/numbers", "/v1/numbers?q=pizza", "/v1/numbers?tag=site-7", "/v1/reports/utilisation", "/v1/reports/exhaust",
    "/v1/available?areaCode=305&limit=100", "/v1/accounts", "/v1/blocks", "/v1/port-queue", "/metrics",
]


@dataclass
class Cost:
    """The node's processor time for one request, in milliseconds: the median, and that of the first time."""

    median: float
    first: float
    is_in_navigation: bool = False


class Visitor:
    """One user's connection to a node."""

    def __init__(self, url: str, pid: int, token: str) -> None:
        self.url, self.pid, self.token = url, pid, token
        self.connection = http.client.HTTPConnection(urllib.parse.urlsplit(url).netloc, timeout=600)

    def send(self, method: str, path: str, body: object = None) -> str:
        is_page = not path.startswith(("/v1/", "/metrics"))
        headers = {"Cookie": f"e164_session={self.token}"} if is_page else {"Authorization": f"Bearer {self.token}"}
        if body is not None:
            headers["Content-Type"] = "application/json"
        self.connection.request(method, path, None if body is None else json.dumps(body), headers)
        answer = self.connection.getresponse()
        text = answer.read().decode()
        if answer.status >= 400:
            sys.exit(f"WRONG: {method} {path} answered {answer.status}: {text[:300]}")
        return text

    def call(self, method: str, path: str, body: object = None) -> Any:
        return json.loads(self.send(method, path, body))

    def log_in(self, role: str, ocn: str | None) -> "Visitor":
        """Creates an account, and returns its session."""
        mail, password = f"{role}{ocn or ''}@bench.example".lower(), "words for a benchmark"
        self.send("POST", "/v1/accounts", {"mail": mail, "name": "Bench", "role": role} | ({"ocn": ocn} if ocn else {}))
        code = self.call("POST", f"/v1/accounts/{mail}/invite")["code"]
        self.send("POST", f"/v1/accounts/{mail}/reset", {"code": code, "password": password})
        token = self.call("POST", "/v1/session", {"mail": mail, "password": password})["token"]
        return Visitor(self.url, self.pid, token)

    def cost(self, action: Callable[[int], object]) -> Cost:
        times = []
        for turn in range(TURNS):
            before = processor_seconds(self.pid)
            action(turn)
            times.append(1000 * (processor_seconds(self.pid) - before))
        return Cost(statistics.median(times), times[0])

    def cost_of_reading(self, path: str) -> Cost:
        return self.cost(lambda _: self.send("GET", path))


def processor_seconds(pid: int) -> float:
    """Unlike /proc, a process's own clock counts nanoseconds. Its ID is what clock_getcpuclockid(3) returns."""
    return time.clock_gettime(~pid << 3 | 2)


def wait_for_rest(pid: int, longest: int = 7200) -> None:
    """Waits until the node has counted its new numbers, which it starts within ten seconds."""
    for _ in range(longest // 12):
        before = processor_seconds(pid)
        time.sleep(12)
        if processor_seconds(pid) - before < 0.6:
            return
    raise TimeoutError(f"The node is still busy after {longest} seconds, so its times would mean nothing.")


def reads(visitor: Visitor, more: list[str]) -> Iterator[tuple[str, Cost]]:
    """Every page that the visitor's navigation offers, and then the searches and lists."""
    sidebar = visitor.send("GET", "/help").partition('<li class="entry')[2].partition("</nav>")[0]
    for path in dict.fromkeys(re.findall(r'<a href="(/[^"]*)"', sidebar)):
        cost = visitor.cost_of_reading(path)
        cost.is_in_navigation = True
        yield path, cost
    for path in SEARCH_PAGES + LISTS + more:
        yield path, visitor.cost_of_reading(path)


def writes(carrier: Visitor, rival: Visitor) -> Iterator[tuple[str, Cost]]:
    """The life of a number and of a customer."""
    found = carrier.call("GET", f"/v1/available?areaCode=403&limit={3 * TURNS}")["items"]
    numbers = [f"/v1/numbers/{item['number']}" for item in found]
    customers: list[str] = []
    pins: list[str] = []

    def add(turn: int) -> None:
        customers.append("/v1/customers/" + carrier.call("POST", "/v1/customers", {"name": f"Bench {turn}"})["id"])

    for number in numbers[TURNS:]:
        carrier.send("POST", number + "/allocate", {})
    steps: dict[str, Callable[[int], object]] = {
        "allocate": lambda turn: carrier.send("POST", numbers[turn] + "/allocate", {"cnam": "JANE DOE"}),
        "update": lambda turn: carrier.send("PATCH", numbers[turn], {"cnam": "JOHN DOE"}),
        "release": lambda turn: carrier.send("POST", numbers[turn] + "/release", {}),
        "hand over": lambda turn: carrier.send("POST", numbers[TURNS + turn] + "/port/hand-over", {"ocn": OTHER}),
        "issue a PIN": lambda turn: pins.append(carrier.call("POST", numbers[2 * TURNS + turn] + "/pin", {})["pin"]),
        "port with a PIN": lambda turn: rival.send("POST", numbers[2 * TURNS + turn] + "/port", {"ocn": OTHER, "pin": pins[turn]}),
        "add a customer": add,
        "remove a customer": lambda turn: carrier.send("DELETE", customers[turn]),
        # These come last, because a small node then purges its files.
        "erase a number": lambda turn: carrier.send("POST", numbers[turn] + "/erase"),
        "erase a customer": lambda turn: carrier.send("POST", customers[turn] + "/erase"),
    }
    for name, step in steps.items():
        yield name, carrier.cost(step)


def measure(url: str, pid: int, key: str) -> dict[str, Cost]:
    program = Visitor(url, pid, key)
    carrier, administrator = program.log_in("ocnManager", LARGE), program.log_in("systemAdministrator", None)
    costs = {f"{path} (carrier)": cost for path, cost in reads(carrier, CARRIER_PAGES)}
    costs |= {f"{path} (administrator)": cost for path, cost in reads(administrator, ["/v1/legal-holds"])}
    return costs | dict(writes(carrier, program.log_in("ocnManager", OTHER)))


def lookup_p99(url: str, key: str, seconds: float, beside: str | None = None) -> float:
    """The p99 of 500 route lookups a second in milliseconds, while another client keeps downloading `beside`."""
    is_over = threading.Event()

    def download() -> None:
        # A URL that is given many times is fetched over one connection, one after the other.
        command = ["curl", "-sf", "-H", f"Authorization: Bearer {key}", *[f"{url}{beside}"] * 5000]
        with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
            is_over.wait()
            process.terminate()

    other = threading.Thread(target=download if beside else None)
    other.start()
    switch, times, end = Visitor(url, 0, key), list[float](), time.monotonic() + seconds
    try:
        while time.monotonic() < end:
            began = time.monotonic()
            switch.send("GET", f"/v1/numbers/+1305220{len(times) * 37 % 10_000:04}/route")
            times.append(1000 * (time.monotonic() - began))
            time.sleep(0.002)
    finally:
        is_over.set()
        other.join()
    return statistics.quantiles(times, n=100)[98]
