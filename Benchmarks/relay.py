"""A TCP relay between nodes on loopback that adds delay and limits each node's incoming bandwidth.

It loses no packets, and does not model TCP's slow start. It runs in its own process, so that busy clients add no delay.
"""

import asyncio
import contextlib
import functools
import multiprocessing
import os
import socket
import time
from collections.abc import Callable, Sequence
from pathlib import Path

HOST = "127.0.0.1"
# With loopback's own segment size and buffers, the kernel would take megabytes before a sender had to wait.
SEGMENT_BYTES = 1460
# The sender's kernel sizes its own buffer to match, at about 0.2 and 1 MB. The smaller one would limit a fast link.
SLOW_BUFFER_BYTES, FAST_BUFFER_BYTES = 4096, 16384
# Connections take turns on a limited link, for this long each.
TURN_SECONDS = 0.01
# Data with its time of arrival. Empty data ends the stream.
InFlight = asyncio.Queue[tuple[float, bytes]]


def narrow_socket(buffer_bytes: int) -> socket.socket:
    result = socket.socket(proto=socket.IPPROTO_TCP)
    result.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, buffer_bytes)
    result.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, SEGMENT_BYTES)
    result.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    result.setblocking(False)
    return result


def open_files(pid: int) -> set[str]:
    names = set()
    for descriptor in Path(f"/proc/{pid}/fd").glob("*"):
        with contextlib.suppress(FileNotFoundError):
            names.add(os.readlink(descriptor))
    return names


class Relay:
    """Forwards the port that each node advertises to the port that it listens on. Nodes are counted from 0."""

    def __init__(self, advertised: Sequence[int], listening: Sequence[int], has_slow_links: bool) -> None:
        self._buffer_bytes = SLOW_BUFFER_BYTES if has_slow_links else FAST_BUFFER_BYTES
        self._ports = list(zip(advertised, listening))
        count = len(self._ports)
        self._pids = multiprocessing.RawArray("q", count)
        self._delays = [multiprocessing.RawArray("d", count) for _ in range(count)]
        self._bytes_per_second = multiprocessing.RawArray("d", count)
        self._received = multiprocessing.RawArray("q", count)
        self._busy_until = [0.0] * count
        self._process = multiprocessing.get_context("fork").Process(target=lambda: asyncio.run(self._serve()))
        self._process.start()

    def stop(self) -> None:
        self._process.kill()
        self._process.join()

    def identify(self, pids: Sequence[int]) -> None:
        """Names the nodes' processes. Traffic is neither slowed nor counted until then."""
        self._pids[:] = pids

    def set_round_trip(self, seconds: float, between: Sequence[int] | None = None) -> None:
        nodes = between or range(len(self._ports))
        for sender in nodes:
            for receiver in nodes:
                self._delays[sender][receiver] = seconds / 2

    def set_bandwidth(self, megabits: Sequence[float]) -> None:
        """Sets each node's incoming Mbit/s. Zero means no limit."""
        self._bytes_per_second[:] = [limit * 1e6 / 8 for limit in megabits]

    def total_bytes(self) -> int:
        return sum(self._received)

    async def _serve(self) -> None:
        async with asyncio.TaskGroup() as tasks:
            for node in range(len(self._ports)):
                tasks.create_task(self._listen(node, tasks))

    async def _listen(self, node: int, tasks: asyncio.TaskGroup) -> None:
        with narrow_socket(self._buffer_bytes) as listener:
            listener.bind((HOST, self._ports[node][0]))
            listener.listen()
            while True:
                incoming, _ = await asyncio.get_running_loop().sock_accept(listener)
                tasks.create_task(self._connect(incoming, node))

    def _caller(self, incoming: socket.socket) -> int:
        """Finds the node that opened a connection. All have the same address, so only the socket's owner tells."""
        ports = [f"{address[1]:04X}" for address in (incoming.getpeername(), incoming.getsockname())]
        rows = map(str.split, Path("/proc/net/tcp").read_text().splitlines())
        names = {f"socket:[{row[9]}]" for row in rows if [row[1][-4:], row[2][-4:]] == ports}
        for node, pid in enumerate(self._pids):
            if names & open_files(pid):
                return node
        raise ConnectionResetError

    async def _connect(self, incoming: socket.socket, node: int) -> None:
        caller = functools.cache(lambda: self._caller(incoming))
        with incoming, narrow_socket(self._buffer_bytes) as outgoing:
            try:
                await asyncio.get_running_loop().sock_connect(outgoing, (HOST, self._ports[node][1]))
                async with asyncio.TaskGroup() as tasks:
                    for source, target, ends in (
                        (incoming, outgoing, lambda: (caller(), node)),
                        (outgoing, incoming, lambda: (node, caller())),
                    ):
                        in_flight: InFlight = asyncio.Queue(1024)
                        tasks.create_task(self._transmit(source, in_flight, ends))
                        tasks.create_task(deliver(in_flight, target))
            except* OSError:
                pass  # A node closed the connection or isn't listening yet. Closing both sides tells the other one.

    async def _transmit(self, source: socket.socket, in_flight: InFlight, ends: Callable[[], tuple[int, int]]) -> None:
        """Reads no faster than the receiver's link allows, so that any backlog stays with the sender."""
        size = SEGMENT_BYTES
        while data := await asyncio.get_running_loop().sock_recv(source, size):
            if not all(self._pids):
                await in_flight.put((0, data))
                continue
            sender, receiver = ends()
            rate = self._bytes_per_second[receiver]
            size = int(rate * TURN_SECONDS) or 65536
            sent = max(time.monotonic(), self._busy_until[receiver]) + (len(data) / rate if rate else 0)
            self._busy_until[receiver] = sent
            self._received[receiver] += len(data)
            await in_flight.put((sent + self._delays[sender][receiver], data))
            # Reading a little ahead keeps the link full when this process wakes late.
            await asyncio.sleep(sent - 2 * TURN_SECONDS - time.monotonic())
        await in_flight.put((0, b""))


async def deliver(in_flight: InFlight, target: socket.socket) -> None:
    while True:
        arrival, data = await in_flight.get()
        if not data:
            target.shutdown(socket.SHUT_WR)
            return
        await asyncio.sleep(arrival - time.monotonic())
        await asyncio.get_running_loop().sock_sendall(target, data)
