"""The DNS servers that Benchmarks/enum compares. Each runs on a loopback port, with one thread or process per CPU."""

import contextlib
import os
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Self

BENCHMARKS = Path(__file__).resolve().parent
THREADS = len(os.sched_getaffinity(0))


def enum_name(number: str) -> str:
    """Returns the DNS name of a number such as +12125550123."""
    return ".".join(reversed(number.lstrip("+"))) + ".e164.arpa"


def ask(port: int, number: str) -> bytes:
    """Returns the response to a NAPTR query, or no bytes if none arrives within 50 ms."""
    labels = b"".join(bytes([len(label)]) + label.encode() for label in enum_name(number).split("."))
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as client:
        client.settimeout(0.05)
        try:
            client.connect(("127.0.0.1", port))
            client.send(bytes.fromhex("0001 0000 0001 0000 0000 0000") + labels + bytes.fromhex("00 0023 0001"))
            return client.recv(4096)
        except OSError:
            return b""


class Server:
    """A server and all processes that it forks. Leaving a `with` block stops them."""

    def __init__(self, title: str, folder: Path, port: int, command: Sequence[str | Path]) -> None:
        self.title, self.folder, self.port, self.command = title, folder, port, command
        # The ID of another process that does part of this server's work, and so counts toward its CPU time and memory.
        self.backend: int | None = None
        self.process: subprocess.Popen[bytes] | None = None
        folder.mkdir(exist_ok=True)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    def launch(self) -> subprocess.Popen[bytes]:
        # The route server must not follow a cluster that the caller's environment names.
        environment = {name: value for name, value in os.environ.items() if not name.startswith("E164_")}
        with (self.folder / "log").open("ab") as file:
            self.process = subprocess.Popen(
                self.command, stdout=file, stderr=file, env=environment, start_new_session=True
            )
        return self.process

    def start(self, number: str) -> float:
        """Starts the server, and returns the seconds until it first answers a query for this number with a route."""
        log = self.folder / "log"
        begin = time.monotonic()
        process = self.launch()
        while b"npdi" not in ask(self.port, number):
            if process.poll() is not None or time.monotonic() - begin > 900:
                sys.exit(f"{self.title} did not start. Its log ends with:\n{log.read_text()[-2000:]}")
            time.sleep(0.005)
        return time.monotonic() - begin

    def stop(self) -> None:
        if self.process:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(self.process.pid, signal.SIGKILL)
            self.process.wait()
            self.process = None

    def cpu_seconds(self) -> float:
        """Returns the user and system CPU time that the server has used so far."""
        return sum(cpu_seconds(pid) for group in self._groups() for pid in group)

    def memory_bytes(self) -> int:
        """Returns the resident memory. Pages that a server's forked processes share are counted once."""
        return sum(_memory(pid, "Rss:" if len(group) == 1 else "Pss:") for group in self._groups() for pid in group)

    def _groups(self) -> Iterable[list[int]]:
        if self.process:
            pids = [int(name) for name in os.listdir("/proc") if name.isdigit()]
            yield [pid for pid in pids if _stat(pid)[3:4] == [str(self.process.pid)]]
        if self.backend:
            yield [self.backend]


def cpu_seconds(pid: int) -> float:
    fields = _stat(pid)
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def _stat(pid: int) -> list[str]:
    """Returns the fields of /proc/PID/stat that follow the command's name. The fourth is the session ID."""
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    except OSError:
        return []


def _memory(pid: int, label: str) -> int:
    words = Path(f"/proc/{pid}/smaps_rollup").read_text().split()
    return int(words[words.index(label) + 1]) * 1024


def route_server(folder: Path, port: int, binary: str, *options: str) -> Server:
    command = [binary, "route-server", f"--data={folder}/data", f"--dns=127.0.0.1:{port}", f"--threads={THREADS}"]
    return Server("Route server", folder, port, [*command, *options])


def knot(folder: Path, port: int, zone: Path) -> Server:
    server = Server("Knot DNS", folder, port, ["knotd", "--config", folder / "knot.conf"])
    (folder / "knot.conf").write_text(f"""\
server:
  listen: 127.0.0.1@{port}
  rundir: {folder}
  udp-workers: {THREADS}
database:
  storage: {folder}
zone:
  - domain: e164.arpa
    file: {zone}
    zonefile-sync: -1
    journal-content: none
""")
    return server


def nsd(folder: Path, port: int, zone: Path) -> Server:
    server = Server("NSD", folder, port, ["nsd", "-d", "-c", folder / "nsd.conf"])
    # Response rate limiting is on by default, and would drop most queries from a single client.
    (folder / "nsd.conf").write_text(f"""\
server:
  ip-address: 127.0.0.1@{port}
  server-count: {THREADS}
  reuseport: yes
  rrl-ratelimit: 0
  rrl-whitelist-ratelimit: 0
  username: ""
  database: ""
  pidfile: ""
  zonelistfile: "{folder}/zone.list"
  xfrdfile: "{folder}/xfrd.state"
  xfrdir: "{folder}"
remote-control:
  control-enable: no
zone:
  name: e164.arpa
  zonefile: "{zone}"
""")
    return server


def powerdns(folder: Path, port: int, node_socket: str, node_pid: int) -> Server:
    """PowerDNS with the supplied configuration, in front of a running node."""
    command = [
        "pdns_server",
        f"--config-dir={BENCHMARKS.parent}/packaging/powerdns",
        f"--local-port={port}",
        f"--socket-dir={folder}",
        f"--remote-connection-string=unix:path={node_socket},timeout=2000",
    ]
    server = Server("PowerDNS with a node", folder, port, command)
    server.backend = node_pid
    return server


def bare_loop(folder: Path, port: int) -> Server:
    server = Server("Bare `recvmmsg` loop", folder, port, [folder / "bare_dns", str(port), str(THREADS)])
    subprocess.run(["cc", "-O2", "-pthread", "-o", folder / "bare_dns", BENCHMARKS / "bare_dns.c"], check=True)
    return server
