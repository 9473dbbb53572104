"""Long work that is measured in clusters of several sizes: an import of block holders, and a node that catches up."""
import csv
import gzip
import re
import signal
import subprocess
import sys
import time

import harness


def lag(url, key):
    """How many changes of the others a node has not looked at; `None` while it does not answer or has not heard from them."""
    try:
        members = [peer for peer in harness.get(url + "/v1/cluster", key)["members"] if not peer.get("isSelf")]
    except OSError:
        return None
    known = [peer for peer in members if peer.get("store") and peer.get("isReachable")]
    return max(peer.get("lag") or 0 for peer in known) if known else None


def check_import(status, summary):
    """Ends the benchmark unless an import got through its file. A real list has rows that are rejected."""
    if status != (1 if re.search(r"^rejected +[1-9]", summary, re.MULTILINE) else 0):
        sys.exit(f"the import exited with status {status}")


def import_blocks(binary, file, urls, key):
    """Loads block holders beside the records, whose own blocks keep theirs; how many were written, and in what time."""
    url, nodes = urls[0], [f"--node={url}" for url in urls]
    with gzip.open(file, "rt") as rows:
        codes = {row["npa"] for row in csv.DictReader(rows)}
    for code in sorted(codes - {each["areaCode"] for each in harness.get(url + "/v1/area-codes?limit=1000", key)["items"]}):
        harness.post(url + "/v1/area-codes", key, {"areaCode": code, "kind": "geographic", "status": "open"})
    began = time.monotonic()
    done = subprocess.run([binary, "block", "import", file, "--create-ocns", *nodes, "--api-key", key], stdout=subprocess.PIPE, text=True)
    check_import(done.returncode, done.stdout)
    return {"blocks": int(re.search(r"written +([\d,]+)", done.stdout)[1].replace(",", "")),
            "blockSeconds": time.monotonic() - began}


def wait_until_level(urls, key, seconds=600):
    """Waits until these nodes have looked at all changes of the others."""
    end = time.monotonic() + seconds
    while any(lag(url, key) != 0 for url in urls):
        if time.monotonic() > end:
            sys.exit(f"WRONG: after {seconds} s the nodes are behind by {[lag(url, key) for url in urls]}")
        time.sleep(0.05)


def miss_changes(cluster, changes):
    """Stops the last node, has the others take so many numbers, and starts it again.

    The time ends when it has them all; the work when the others have read its feed too.
    """
    wait_until_level(cluster.api, cluster.key)
    known = cluster.count(cluster.api[0])
    away = cluster.processes.pop()
    away.send_signal(signal.SIGTERM)
    away.wait(60)
    accepted = 0
    while accepted < changes:
        harness.say(f"changes accepted while the last node is down: {accepted:,} ...")
        accepted += cluster.run(4, harness.BULK["e164"], 8)["accepted"]
    # Meanwhile the others end what the load has left to do.
    expected = cluster.count(cluster.api[0])
    before = sum(cluster.processor_seconds())
    began = time.monotonic()
    cluster.spawn_node(len(cluster.api))
    harness.wait_for(cluster.api[-1] + "/readyz", 60)
    ready = time.monotonic()
    wait_until_level(cluster.api[-1:], cluster.key)
    done = time.monotonic()
    wait_until_level(cluster.api, cluster.key)
    work = sum(cluster.processor_seconds()) - before
    found = cluster.check(known + accepted)
    if len(set(found)) > 1 or found[0] < max(expected, known + accepted):
        sys.exit(f"WRONG: acknowledged {known + accepted}, the first node had {expected}, found {found}")
    return {"changes": accepted, "readySeconds": ready - began, "seconds": done - began, "workSeconds": work}


def both(cluster, changes, blocks):
    """Figures of a catch-up, and of an import if there is a list of `blocks`."""
    figures = miss_changes(cluster, changes)
    return figures | (import_blocks(cluster.binary, blocks, cluster.api, cluster.key) if blocks else {})


def table(rows, column):
    """Rows of `both`; `column` names what they differ in."""
    lines = [f"| {column.capitalize()} | Missed changes | Catch-up (changes/s) | CPU on all nodes (µs/change) | Block import (s) |",
             "|---|---|---|---|---|"]
    return lines + [f"| {row[column]:g} | {row['changes']:,} | {row['changes'] / row['seconds']:,.0f} "
                    f"| {1e6 * row['workSeconds'] / row['changes']:.1f} | {round(row['blockSeconds']) if 'blocks' in row else '-'} |"
                    for row in rows]
