"""The rows of the goals in a cluster of one size: so many nodes with so many records."""
import json
import subprocess
import sys
import tempfile
from collections.abc import Callable

import harness
import long_work


def fill(binary: str, nodes: int, millions: float, seconds: float, directory: str) -> tuple[dict, harness.E164]:
    """The figures of `e164 bench scale`, and the stopped cluster that it leaves in `directory`."""
    made = subprocess.run(
        [binary, "bench", "scale", "--records", str(round(millions * 1e6)), "--seconds", str(seconds), "--directory",
         f"{directory}/cluster", "--nodes", str(nodes), "--keep", "--format", "json"], stdout=subprocess.PIPE, text=True)
    if made.returncode:
        sys.exit(f"e164 bench scale failed with status {made.returncode}")
    row = json.loads(made.stdout)[0]
    return row, harness.E164(directory, binary, existing=(row.pop("address").split(), row.pop("api_key")))


def measure(binary, nodes, millions, seconds, blocks):
    """The figures of `e164 bench scale`, with `loads` and `long` work in its cluster, which is then removed."""
    harness.say(f"== {nodes} nodes, {millions:g} million records")
    size = {"nodes": nodes, "million records": millions}
    with tempfile.TemporaryDirectory(prefix="e164-growth-") as directory:
        row, cluster = fill(binary, nodes, millions, seconds, directory)
        try:
            cluster.start()
            loads = [load | size for load in cluster.workloads(max(1, round(seconds / 2)))]
            long = long_work.both(cluster, 500_000, blocks) | size
        finally:
            cluster.stop()
    return {**row, **size, "records": int(row["records"]), "loads": loads, "long": long}


def tables(rows: list[dict], column: str) -> dict[str, list[str]]:
    """Tables of what `measure` found, by their part of the document; `column` names what the rows differ in."""
    def table(headings: list[str], cells: Callable[[dict], str]) -> list[str]:
        return [f"| {column.capitalize()} | {' | '.join(headings)} |", "|---" * (len(headings) + 1) + "|",
                *(f"| {row[column]:g} | {cells(row)} |" for row in rows)]

    return {
        "size": table(
            ["Disk (MB)", "Bytes per record", "Memory (MB)", "Startup (s)"],
            lambda row: f"{row['disk_MB']:,} | {row['disk_MB'] * 1e6 / row['records']:.0f} | {row['memory_MB']:,} "
                        f"| {row['ready_s']:.1f}"),
        "search": table(
            ["Median query, p50 (ms)", "Slowest query, p50 (ms)", "Slowest query, p99 (ms)"],
            lambda row: f"{row['search_p50_ms']:.2f} | {row['slowest_search_p50_ms']:.1f} | {row['slowest_search_p99_ms']:.1f}"),
        "scattered": table(
            ["p50 (ms)", "p99 (ms)", "CPU on the serving node (µs/op)"],
            lambda row: f"{row['allocation_p50_ms']:.2f} | {row['allocation_p99_ms']:.2f} | {row['allocation_us']:.0f}"),
        "load": harness.load_table([load for row in rows for load in row["loads"]], column),
        "catch-up": long_work.table([row["long"] for row in rows], column),
    }
