"""The HTTP measurements of Benchmarks/enum: route lookups beside nginx, and the download of a mirror's snapshot."""

import gzip
import json
import shutil
import statistics
import subprocess
import sys
import time
import urllib.request
from collections.abc import Mapping
from pathlib import Path

from dns_servers import BENCHMARKS, THREADS, Server, cpu_seconds


def nginx(folder: Path, port: int, body: str) -> Server:
    """Starts an nginx that returns the same body for every request, with the route server's headers and no log."""
    server = Server("nginx with a fixed body", folder, port, ["nginx", "-e", "stderr", "-c", folder / "nginx.conf"])
    (folder / "nginx.conf").write_text(f"""\
daemon off;
pid {folder}/pid;
worker_processes {THREADS};
events {{}}
http {{
  access_log off;
  keepalive_requests 1000000000;
  default_type application/json;
  server {{
    listen 127.0.0.1:{port} reuseport;
    add_header Cache-Control no-store;
    return 200 '{body}';
  }}
}}
""")
    server.launch()
    return server


def lookups(servers: Mapping[str, Server], numbers: Path, rounds: int, seconds: int) -> list[dict[str, str | float]]:
    """Returns the figures of the server at each URL. They take turns, so that a change in speed affects all."""
    runs: dict[str, list[tuple[float, float]]] = {url: [] for url in servers}
    for _ in range(rounds):
        for url, server in servers.items():
            before = server.cpu_seconds()
            command = ["wrk", "-t2", "-c16", f"-d{seconds}s", "-s", f"{BENCHMARKS}/wrk/route.lua", url, "--", str(numbers)]
            row = json.loads(subprocess.run(command, capture_output=True, text=True, check=True).stdout.splitlines()[-1])
            if row["refused"]:
                sys.exit(f"WRONG: {server.title} rejected route lookups over HTTP")
            runs[url].append((row["perSecond"], 1e6 * (server.cpu_seconds() - before) / row["requests"]))
    return [
        {
            "server": server.title,
            "perSecond": statistics.median(rate for rate, _ in runs[url]),
            "cpuMicroseconds": statistics.median(cpu for _, cpu in runs[url]),
        }
        for url, server in servers.items()
    ]


def snapshot(url: str, key: str, node_pid: int, file: Path) -> tuple[list[str], dict[str, float]]:
    """Downloads a snapshot and then parses it, so that each side is timed alone. Also returns the assigned numbers."""
    request = urllib.request.Request(url + "/v1/snapshots/latest", headers={"Authorization": f"Bearer {key}"})
    begin, before = time.monotonic(), cpu_seconds(node_pid)
    with urllib.request.urlopen(request, timeout=600) as answer, file.open("wb") as output:
        shutil.copyfileobj(answer, output)
    downloaded, cpu = time.monotonic(), cpu_seconds(node_pid) - before
    with gzip.open(file, "rt") as lines:
        changes = (change for change in map(json.loads, lines) if change.get("kind") == "number")
        numbers = [change["key"] for change in changes if change["record"]["state"] == "assigned"]
    return numbers, {
        "downloadSeconds": downloaded - begin,
        "nodeCPUSeconds": cpu,
        "parseSeconds": time.monotonic() - downloaded,
        "megabytes": file.stat().st_size / 1e6,
    }
