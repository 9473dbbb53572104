"""The rows of the goals in a cluster of one size: so many nodes with so many records."""
import json
import subprocess
import sys
import tempfile

import harness
import long_work


def measure(binary, nodes, millions, seconds, blocks, parent=None):
    """The figures of `e164 bench scale`, with `loads` and `long` work in its cluster, which is made in `parent` and removed."""
    harness.say(f"== {nodes} nodes, {millions:g} million records")
    size = {"nodes": nodes, "million records": millions}
    with tempfile.TemporaryDirectory(prefix="e164-growth-", dir=parent) as directory:
        made = subprocess.run(
            [binary, "bench", "scale", "--records", str(round(millions * 1e6)), "--seconds", str(seconds), "--directory",
             f"{directory}/cluster", "--nodes", str(nodes), "--keep", "--format", "json"], stdout=subprocess.PIPE, text=True)
        if made.returncode:
            sys.exit(f"e164 bench scale failed with status {made.returncode}")
        row = json.loads(made.stdout)[0]
        cluster = harness.E164(directory, binary, existing=(row.pop("address").split(), row.pop("api_key")))
        try:
            cluster.start()
            loads = [load | size for load in cluster.workloads(max(1, round(seconds / 2)))]
            long = long_work.both(cluster, 500_000, blocks) | size
        finally:
            cluster.stop()
    return {**row, **size, "records": int(row["records"]), "loads": loads, "long": long}


def table(rows, column):
    lines = [
        f"| {column} | filled in s | records/s | disk, MB | bytes a record | memory, MB | ready after s | search p50 ms "
        "| slowest question p50 ms | p99 ms | allocation, CPU us | p50 ms | p99 ms |",
        "|---" * 13 + "|",
    ]
    for row in rows:
        count = row["records"]
        lines.append(
            f"| {row[column]:g} | {row['fill_s']:.0f} | {count / max(row['fill_s'], 0.1):,.0f} | {row['disk_MB']:,} "
            f"| {row['disk_MB'] * 1e6 / count:.0f} | {row['memory_MB']:,} | {row['ready_s']:.1f} | {row['search_p50_ms']:.2f} "
            f"| {row['slowest_search_p50_ms']:.1f} | {row['slowest_search_p99_ms']:.1f} "
            f"| {row['allocation_us']:.0f} | {row['allocation_p50_ms']:.2f} "
            f"| {row['allocation_p99_ms']:.2f} |")
    return lines


def document(rows, column, seconds):
    """Tables of what `measure` found; `column` names what the rows differ in."""
    return [
        *table(rows, column), "",
        f"{seconds:g} seconds of questions and as many of allocations; then half as long each load of the goals:", "",
        *harness.load_table([load for row in rows for load in row["loads"]], column), "",
        *long_work.table([row["long"] for row in rows], column),
    ]
