"""Puts DNS servers under load with dnsperf, checks their answers, and times how soon they reflect a port."""

import itertools
import random
import re
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from dns_servers import Server, ask, enum_name

PORTS_PER_SECOND = 20


@dataclass
class Subject:
    """A running server and the queries to measure it with."""

    server: Server
    # How many numbers the server holds, or None if it has no data.
    numbers: int | None
    queries: Path
    start_seconds: float


def first_numbers(queries: Path, count: int) -> list[str]:
    """Returns the numbers that the first lines of a dnsperf input file ask for."""
    with queries.open() as file:
        names = [line.partition(".e164.arpa")[0] for line in itertools.islice(file, count)]
    return ["+" + name.replace(".", "")[::-1] for name in names]


def verify(server: Server, lrns: dict[str, str]) -> None:
    """Exits unless dig gets exactly one record for each of these numbers, with the given LRN."""
    # At the server's address, dig can pick the server's port as its own, and then receives its own query.
    command = ["dig", "-b", "127.0.0.2", "@127.0.0.1", "-p", str(server.port), "+short", "-f", "-"]
    queries = "".join(f"{enum_name(number)} NAPTR\n" for number in lrns)
    found = subprocess.run(command, input=queries, capture_output=True, text=True, check=False).stdout.splitlines()
    expected = [f'100 20 "u" "E2U+pstn:tel" "!^.*$!tel:{number};npdi;rn={lrn}!" .' for number, lrn in lrns.items()]
    for answer, record in itertools.zip_longest(found, expected):
        if answer != record:
            sys.exit(f"WRONG: {server.title} answered\n  {answer}\ninstead of\n  {record}")


def _dnsperf(server: Server, queries: Path, seconds: float, *options: str) -> list[str]:
    # Several client sockets are needed to reach all of a server's sockets.
    target = ["-s", "127.0.0.1", "-p", str(server.port), "-c", "16"]
    return ["dnsperf", *target, "-d", str(queries), "-l", str(seconds), "-t", "1", *options]


def _statistic(output: str, label: str) -> float:
    return float(output.rpartition(label + ":")[2].split()[0])


def _checked(server: Server, output: str) -> str:
    """Returns dnsperf's output, or exits if any response was an error."""
    codes = output.rpartition("Response codes:")[2].partition("\n")[0].strip()
    if not re.fullmatch(r"NOERROR \d+ \(100.00%\)", codes):
        sys.exit(f"WRONG: {server.title} returned these response codes: {codes or 'none'}")
    return output


def _run(subject: Subject, seconds: float, *options: str) -> str:
    command = _dnsperf(subject.server, subject.queries, seconds, *options)
    return _checked(subject.server, subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout)


def _quantiles(seconds: Sequence[float]) -> dict[str, float]:
    ordered = sorted(seconds)
    parts = {"p50": 0.5, "p99": 0.99, "max": 1}
    return {name: 1000 * ordered[min(int(part * len(ordered)), len(ordered) - 1)] for name, part in parts.items()}


def measure(subjects: Sequence[Subject], rounds: int, seconds: float, rate: int) -> list[dict[str, float]]:
    """Returns each server's figures. The servers take turns, so that a change in the machine's speed affects all."""
    runs: list[list[tuple[float, float, float]]] = [[] for _ in subjects]
    for number in range(1, rounds + 1):
        print(f"round {number} of {rounds} ...", file=sys.stderr, flush=True)
        for subject, own in zip(subjects, runs):
            before = subject.server.cpu_seconds()
            output = _run(subject, seconds)
            cpu = 1e6 * (subject.server.cpu_seconds() - before) / _statistic(output, "Queries completed")
            own.append((_statistic(output, "Queries per second"), cpu, _statistic(output, "Queries lost")))
    figures = []
    for subject, own in zip(subjects, runs):
        rates, cpus, losses = zip(*own)
        # Each response is a line such as "> NOERROR NAME NAPTR 0.000123".
        lines = _run(subject, min(seconds, 2), "-v", "-Q", str(rate)).splitlines()
        figures.append({
            "perSecond": statistics.median(rates),
            "cpuMicroseconds": statistics.median(cpus),
            "lost": sum(losses),
            "memoryMB": subject.server.memory_bytes() / 1e6,
            "startSeconds": subject.start_seconds,
            **_quantiles([float(line.split()[-1]) for line in lines if line.startswith("> NOERROR")]),
        })
    return figures


def port_delays(
    server: Server, queries: Path, numbers: Sequence[str], port: Callable[[str], object], lrn: str
) -> dict[str, float]:
    """Ports the numbers under full query load, and times each from its acknowledgment to an answer with the new LRN."""
    new_route = f";rn={lrn}!".encode()
    # Random start times keep the ports from falling in step with a timer in the nodes.
    generator = random.Random(42)
    offsets = sorted(1 + generator.uniform(0, len(numbers) / PORTS_PER_SECOND) for _ in numbers)
    if any(new_route in ask(server.port, number) for number in numbers):
        sys.exit("WRONG: a number had the new LRN before it was ported")

    def delay(number: str, due: float) -> float:
        time.sleep(max(0, due - time.monotonic()))
        port(number)
        acknowledged = time.monotonic()
        while new_route not in ask(server.port, number):
            if time.monotonic() - acknowledged > 30:
                sys.exit(f"WRONG: {number} still had its old route 30 seconds after it was ported")
            time.sleep(0.002)
        return time.monotonic() - acknowledged

    with tempfile.TemporaryFile("w+") as log:
        with subprocess.Popen(_dnsperf(server, queries, 3600), stdout=log) as load, ThreadPoolExecutor(32) as pool:
            try:
                begin = time.monotonic()
                delays = list(pool.map(delay, numbers, [begin + offset for offset in offsets]))
            finally:
                load.send_signal(signal.SIGINT)
        log.seek(0)
        output = _checked(server, log.read())
    return {"perSecond": _statistic(output, "Queries per second"), **_quantiles(delays)}
