"""What the benchmarks share: clusters of three nodes on loopback, load generators, and the place of their figures in the docs.

Each system gets TLS with certificates on both sides between its nodes, and no encryption towards the load generator.
"""
import argparse
import concurrent.futures
import datetime
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import statistics
import subprocess
import sys
import threading
import time
import urllib.error
import urllib.request

import runs

ROOT = pathlib.Path(__file__).resolve().parent.parent
LUA = ROOT / "Benchmarks" / "wrk"
SQL = ROOT / "Benchmarks" / "sysbench"
DOCUMENT = ROOT / "docs" / "operating" / "PERFORMANCE.md"
# What a script writes into the document stands between its own mark and the next end.
MARK, END = "<!-- Benchmarks/{} --write -->\n", "<!-- end -->\n"
# Records in one request.
BULK = {"e164": 1000, "etcd": 1000, "Galera": 1000, "indexed Galera": 1000}
# Which records the load generators send (wrk/records.lua). The first kind is what carriers send, and the default.
RECORDS = {
    "typical": "numbers scattered over ten area codes, with a caller name, line type and ZIP code",
    "scattered": "numbers scattered over ten area codes, without fields",
    "consecutive": "consecutive numbers without fields",
}
# What grpc_load.c is compiled against.
GRPC_PACKAGES = ["libnghttp2-dev", "libluajit-5.1-dev"]
# The load generators' scripts load the modules that they share from here.
LUA_ENVIRONMENT = {**os.environ, "LUA_PATH": f"{LUA}/?.lua;;"}
# Rows of the tables: name, connections, how many records per request, how many of 100 requests read.
# The first one leaves what the last one reads.
WORKLOADS = [
    ("one client after another", 1, 1, 0),
    ("single, 16 connections", 16, 1, 0),
    ("single, 64 connections", 64, 1, 0),
    ("single, 256 connections", 256, 1, 0),
    ("bulk, 4 connections", 4, None, 0),
    ("9 of 10 read, 64 connections", 64, 1, 90),
]
# For a closer look. Name, connections, numbers in one request, how many of 100 requests read.
LOADS = [
    ("1 client", 1, 1, 0),
    ("64 connections", 64, 1, 0),
    ("bulk, 4 connections", 4, BULK["e164"], 0),
    ("reads, 64 connections", 64, 1, 100),
]
# How the tables label the workloads. The names above are keys in the --json output.
LABELS = {
    "one client after another": "Allocate, 1 connection",
    "1 client": "Allocate, 1 connection",
    "single, 16 connections": "Allocate, 16 connections",
    "single, 64 connections": "Allocate, 64 connections",
    "64 connections": "Allocate, 64 connections",
    "single, 256 connections": "Allocate, 256 connections",
    "bulk, 4 connections": "Bulk allocate, 4 connections",
    "9 of 10 read, 64 connections": "90% reads, 64 connections",
    "reads, 64 connections": "Read, 64 connections",
}
# None that sample records lie in.
AREA_CODES = """209 210 212 213 214 215 216 217 218 219 224 225 228 229 231 234 239 240 248
251 252 253 254 256 260 262 267 269 270 272 274 276 279 281""".split()

# A script that is told to stop stops what it started, as after Ctrl-C.
signal.signal(signal.SIGTERM, lambda *_: sys.exit(128 + signal.SIGTERM))


def say(text):
    print(text, file=sys.stderr, flush=True)


def install(*packages):
    """Installs Debian's packages if they are missing."""
    subprocess.run([ROOT / "scripts" / "install-dependencies", *packages], check=True)


def install_etcd(is_published: bool) -> None:
    """Installs Debian's etcd unless the PATH has one. Figures against 3.4 would flatter e164, so they aren't published."""
    if not shutil.which("etcd"):
        install("etcd-server")
    version = subprocess.run(["etcd", "--version"], stdout=subprocess.PIPE, text=True, check=True).stdout.split()[2]
    if tuple(map(int, version.split(".")[:2])) < (3, 5):
        advice = f"etcd {version} is much slower than 3.5. Put a newer one first on the PATH, such as Debian 13's."
        if is_published:
            sys.exit(advice)
        say(advice)


def build():
    """Builds in release; the program's path."""
    subprocess.run([ROOT / "scripts" / "build"], check=True, stdout=sys.stderr)
    return subprocess.run([ROOT / "scripts" / "build", "--show-bin-path"], check=True, capture_output=True,
                          text=True).stdout.strip() + "/e164"


def add_records_option(parser: argparse.ArgumentParser) -> None:
    kinds = "; ".join(f"{name}: {text}" for name, text in RECORDS.items())
    parser.add_argument("--records", choices=list(RECORDS), default="typical", help=f"what to send (default: typical). {kinds}")


def put_into_document(script: str, lines: list[str], binary: str | None, page: pathlib.Path = DOCUMENT) -> None:
    """Replaces what the script wrote before, and names the build of `binary` below it.

    Earlier runs of that build with the same options count too.
    """
    if binary:
        version = subprocess.run([binary, "--version"], stdout=subprocess.PIPE, text=True, check=True).stdout.strip()
        options = re.sub(r" --(write|(binary|json|blocks)[ =]\S+)", "", " ".join(["", *sys.argv[1:]]))
        found = runs.remember(ROOT / ".build" / "benchmarks" / version / f"{script}{options}.json".replace("/", "-"), "\n".join(lines))
        count = f"Medians of {len(found)} runs" if len(found) > 1 else "One run"
        lines = [runs.combine(found), "", f"{count} of build {version}, on {datetime.date.today()}."]
    mark = MARK.format(script)
    text = page.read_text()
    begin = text.index(mark)
    end = text.index(END, begin)
    page.write_text(text[:begin] + mark + "\n" + "\n".join(lines) + "\n\n" + text[end:])


def free_ports(count):
    sockets = [socket.socket() for _ in range(count)]
    try:
        for one in sockets:
            one.bind(("127.0.0.1", 0))
        return [one.getsockname()[1] for one in sockets]
    finally:
        for one in sockets:
            one.close()


def wait_for(url, seconds=30):
    end = time.time() + seconds
    while True:
        try:
            with urllib.request.urlopen(url, timeout=1) as answer:
                if answer.status == 200:
                    return
        except (OSError, urllib.error.URLError):
            pass
        if time.time() > end:
            sys.exit(f"{url} is not responding")
        time.sleep(0.05)


def post(url, key, body):
    request = urllib.request.Request(
        url, json.dumps(body).encode(), {"Authorization": f"Bearer {key}", "Content-Type": "application/json"})
    try:
        return json.load(urllib.request.urlopen(request, timeout=30))
    except urllib.error.HTTPError as error:
        sys.exit(f"{url}: {error.code} {error.read().decode()}")


def get(url, key):
    request = urllib.request.Request(url, headers={"Authorization": f"Bearer {key}"})
    with urllib.request.urlopen(request, timeout=30) as answer:
        return json.load(answer)


def verify(binary, *cluster):
    """Has the nodes compare everything that they hold, and ends if they differ. `cluster` names them, as options of e164."""
    say("comparing the nodes ...")
    if subprocess.run([binary, "cluster", "verify", *cluster], stdout=subprocess.DEVNULL).returncode:
        sys.exit("WRONG: the nodes differ or could not be compared")


def resident(pid):
    """Resident memory of a process, in MB; 0 if it is gone."""
    try:
        for line in open(f"/proc/{pid}/status"):
            if line.startswith("VmRSS"):
                return round(int(line.split()[1]) / 1024)
    except OSError:
        pass
    return 0


def is_compacting(pid: int) -> bool:
    """Whether RocksDB's compaction thread is running or waiting for the disk. Unlike a metric, this works for every release."""
    for path in pathlib.Path(f"/proc/{pid}/task").glob("*/stat"):
        try:
            if re.search(r"\(rocksdb:low\) [RD]", path.read_text()):
                return True
        except OSError:
            pass  # The thread has ended.
    return False


def disk(folder):
    """The files' sizes, in MB."""
    return round(sum(entry.stat().st_size for entry in pathlib.Path(folder).rglob("*") if entry.is_file()) / 1e6)


def wrk_threads(connections: int) -> int:
    # wrk drops the connections that don't divide evenly among its threads.
    return 1 if connections % 2 else 2


def wrk(script, url, connections, seconds, *arguments):
    command = ["wrk", f"-t{wrk_threads(connections)}", f"-c{connections}", f"-d{seconds}s", "--latency", "--timeout", "10s", "-s",
               str(LUA / script), url, "--", *map(str, arguments)]
    return run_generator(command, seconds)


def run_generator(command: list[str], seconds: int) -> dict:
    """Returns the report that a load generator's script prints."""
    # Otherwise the kernel writes back what a build or an installation left in memory, and the nodes' syncs wait for that.
    os.sync()
    output = subprocess.run(command, capture_output=True, text=True, timeout=seconds + 60, env=LUA_ENVIRONMENT)
    if output.stderr:
        say(output.stderr.strip())
    lines = [line for line in output.stdout.splitlines() if line.startswith("{")]
    if not lines:
        sys.exit(f"{command[0]} failed: {output.stdout} {output.stderr}")
    return json.loads(lines[-1])


def load_table(rows, column):
    """Rows of `E164.workloads`, each load's together; `column` names what they differ in."""
    lines = [f"| Workload | {column.capitalize()} | Operations/s | p50 (ms) | p99 (ms) | CPU on the serving node (µs/op) "
             "| CPU on each other node (µs/op) |",
             "|---|---|---|---|---|---|---|"]
    for name, *_ in WORKLOADS:
        lines += [f"| {LABELS[name]} | {row[column]:g} | {row['perSecond']:,} | {row['p50']:.2f} | {row['p99']:.2f} | {row['work'][0]:.0f} "
                  f"| {format(statistics.mean(row['work'][1:]), '.0f') if row['work'][1:] else '-'} |"
                  for row in rows if row["load"] == name]
    return lines


class Cluster:
    """Processes in a directory of their own."""

    def __init__(self, directory):
        self.directory = pathlib.Path(directory)
        self.processes = []
        # One of RECORDS, to be chosen before the first run, and where in its sequence of numbers the next run begins.
        self.records = "consecutive"
        self.position = 0

    def threads(self, connections: int) -> int:
        """How many of the load generator's threads take numbers."""
        return wrk_threads(connections)

    def generate(self, script: str, url: str, connections: int, seconds: int, *arguments: object) -> dict:
        return wrk(script, url, connections, seconds, *arguments)

    def send(self, script: str, url: str, connections: int, batch: int, seconds: int, reads: int, known: int, *more: str) -> dict:
        """Runs a script that is built on wrk/writes.lua, with numbers that no earlier run has used."""
        threads = self.threads(connections)
        result = self.generate(script, url, connections, seconds, self.records, self.position, threads, batch, reads, known, *more)
        self.position = result.pop("position")
        return result

    def send_everywhere(self, script: str, connections: int, seconds: int, *more: str) -> dict:
        """Divides the connections among all nodes. Returns the total rate, and the p99 of the slowest node."""
        each = max(1, connections // len(self.api))
        threads = self.threads(each)

        def load(place: int) -> dict:
            first, stride = self.position + place * threads, len(self.api) * threads
            return self.generate(script, self.api[place], each, seconds, self.records, first, stride, 1, 0, 0, *more)

        with concurrent.futures.ThreadPoolExecutor(len(self.api)) as pool:
            results = list(pool.map(load, range(len(self.api))))
        if any(result["refused"] or result["errors"] for result in results):
            sys.exit(f"WRONG: {self.name} failed some requests: {results}")
        self.position = max(result["position"] for result in results)
        return {"perSecond": round(sum(result["accepted"] for result in results) / seconds),
                "p99": max(result["p99"] for result in results)}

    def run_to_end(self, connections: int, batch: int, seconds: int, reads: int = 0, known: int = 0) -> dict:
        """Like `run`, but the rate also counts the time that the nodes then need for the work that they deferred."""
        result = self.run(connections, batch, seconds, reads, known)
        ended = last_busy = time.monotonic()
        # A node may pause for a second before it starts to compact.
        while time.monotonic() < last_busy + 1.2:
            if self.has_backlog():
                last_busy = time.monotonic()
            if last_busy > ended + 600:
                sys.exit("WRONG: the nodes did not catch up")
            time.sleep(0.05)
        tail = last_busy - ended
        operations = result["perSecond"] * seconds
        return {**result, "perSecond": round(operations / (seconds + tail)), "operations": operations, "tailSeconds": tail}

    def has_backlog(self) -> bool:
        return False

    def spawn(self, command, name):
        log = open(self.directory / f"{name}.log", "ab")
        self.processes.append(subprocess.Popen(command, stdout=log, stderr=log, start_new_session=True))

    def freeze(self) -> None:
        """Keeps the nodes' background work out of another cluster's measurement."""
        for process in self.processes:
            process.send_signal(signal.SIGSTOP)

    def thaw(self) -> None:
        for process in self.processes:
            process.send_signal(signal.SIGCONT)
        # The nodes find that their connections have timed out, and open new ones. No system is timed meanwhile.
        time.sleep(2)
        for url in self.api:
            wait_for(url + self.readiness)

    def stop(self):
        for process in self.processes:
            process.send_signal(signal.SIGTERM)
            process.send_signal(signal.SIGCONT)
        for process in self.processes:
            try:
                process.wait(20)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()

    def memory(self):
        """Resident memory of each process, in MB."""
        return [resident(process.pid) for process in self.processes]

    def processor_seconds(self):
        """What each process has had of the processors so far, with its threads that have ended."""
        fields = [pathlib.Path(f"/proc/{process.pid}/stat").read_text().rpartition(")")[2].split() for process in self.processes]
        return [(int(one[11]) + int(one[12])) / os.sysconf("SC_CLK_TCK") for one in fields]


class E164(Cluster):
    name = "e164"
    readiness = "/readyz"

    def __init__(self, directory, binary, nodes=3, existing=None):
        """`existing`: addresses and key of a cluster that lies in `directory`/cluster already."""
        super().__init__(directory)
        self.binary = binary
        # By node number, the command that runs the node's command.
        self.wrappers: dict[int, list[str]] = {}
        if existing:
            self.api, self.key = existing
            return
        self.ports = ports = free_ports(2 * nodes)
        self.api = [f"http://127.0.0.1:{port}" for port in ports[nodes:]]
        nodes = [f"--node=127.0.0.1:{peer}:{api}" for peer, api in zip(ports, ports[nodes:])]
        made = subprocess.run([binary, "cluster", "create", str(self.directory / "cluster"), "--plain-http", *nodes],
                              capture_output=True, text=True, check=True)
        self.key = made.stdout.strip()

    def spawn_node(self, number):
        self.spawn([*self.wrappers.get(number, []), self.binary, "node", "--config", f"{self.directory}/cluster/node-{number}/node.yaml"], f"e164-{number}")

    def start(self):
        for number in range(1, len(self.api) + 1):
            self.spawn_node(number)
        for url in self.api:
            wait_for(url + self.readiness, 120)
        for code in AREA_CODES:
            post(self.api[0] + "/v1/area-codes", self.key,
                 {"areaCode": code, "kind": "geographic", "status": "open"})
        post(self.api[0] + "/v1/ocns", self.key, {"ocn": "9104", "company": "Verizon New York, Inc.", "status": "active"})
        time.sleep(1)

    def run(self, connections, batch, seconds, reads=0, known=0):
        return self.send("allocate.lua", self.api[0], connections, batch, seconds, reads, known, self.key)

    def metrics(self):
        """Yields each node's metrics."""
        for url in self.api:
            request = urllib.request.Request(url + "/metrics", headers={"Authorization": f"Bearer {self.key}"})
            with urllib.request.urlopen(request, timeout=30) as answer:
                yield answer.read().decode()

    def has_backlog(self) -> bool:
        """Whether any node has yet to read part of a peer's log or to write part of its index, or is compacting."""
        if any(re.search(r"(?m)^e164_(index_backlog_changes|peer_lag_entries)\S* [1-9]", text) for text in self.metrics()):
            return True
        return any(is_compacting(process.pid) for process in self.processes)

    def workloads(self, seconds):
        """The rows that goals are set for, each with the nodes' work for one number or read, in us. For a cluster's first runs."""
        rows = []
        for name, connections, batch, reads in WORKLOADS:
            if connections == 16:
                continue
            say(f"{name} ...")
            before = self.processor_seconds()
            done = self.run(connections, batch or BULK["e164"], seconds, reads, rows[0]["accepted"] if rows else 0)
            if done["refused"]:
                sys.exit(f"WRONG: {done['refused']} requests were rejected")
            work = [1e6 * (now - then) / seconds / done["perSecond"] for now, then in zip(self.processor_seconds(), before)]
            rows.append({**done, "load": name, "work": work})
        return rows

    def check(self, accepted, nodes=None):
        """How many allocations are there, at every node or at these: in the end as many as were acknowledged."""
        counts = []
        for url in nodes or self.api:
            end = time.time() + 60
            while True:
                count = self.count(url)
                if count >= accepted or time.time() > end:
                    break
                time.sleep(0.5)
            counts.append(count)
        return counts

    def count(self, url):
        request = urllib.request.Request(url + "/v1/numbers/export?ocn=9104",
                                         headers={"Authorization": f"Bearer {self.key}"})
        with urllib.request.urlopen(request, timeout=600) as answer:
            return len({re.search(rb"\+1\d{10}", line).group() for line in answer if b",+1" in line})


class Etcd(Cluster):
    """The first etcd on the PATH. Its load arrives by gRPC, and only questions about its status use the slower JSON gateway."""
    name = "etcd"
    readiness = "/health"

    def __init__(self, directory, certificates, nodes=3):
        super().__init__(directory)
        self.certificates = certificates
        self.ports = free_ports(2 * nodes)
        # Behind a relay, these differ from the ports that peers connect to.
        self.listen_ports = self.ports[:nodes]
        self.compiling = threading.Lock()
        self.api = [f"http://127.0.0.1:{port}" for port in self.ports[nodes:]]

    def start(self):
        cluster = ",".join(f"e{i}=https://127.0.0.1:{self.ports[i]}" for i in range(len(self.api)))
        for i in range(len(self.api)):
            own = f"{self.certificates}/node-{i + 1}"
            # Fewer garbage collections and fewer commits of its database make etcd faster. It still syncs its log for each change.
            self.spawn([
                "env", "GOGC=400", "GOMEMLIMIT=3GiB", "etcd", "--backend-batch-interval=1s", "--backend-batch-limit=100000",
                "--name", f"e{i}", "--data-dir", f"{self.directory}/etcd-{i}", "--initial-cluster", cluster,
                "--listen-peer-urls", f"https://127.0.0.1:{self.listen_ports[i]}",
                "--initial-advertise-peer-urls", f"https://127.0.0.1:{self.ports[i]}",
                "--listen-client-urls", self.api[i], "--advertise-client-urls", self.api[i],
                "--peer-client-cert-auth", "--peer-trusted-ca-file", f"{own}/ca.pem",
                "--peer-cert-file", f"{own}/node.pem", "--peer-key-file", f"{own}/node.key",
                "--quota-backend-bytes", str(6 << 30), "--max-txn-ops", str(BULK["etcd"]), "--log-level", "error",
            ], f"etcd-{i}")
        for url in self.api:
            wait_for(url + self.readiness)

    def status(self, url: str) -> dict:
        with urllib.request.urlopen(url + "/v3/maintenance/status", b"{}", timeout=30) as answer:
            return json.load(answer)

    def leader(self):
        """The leader's address: the best case for etcd."""
        for url in self.api:
            status = self.status(url)
            if status["leader"] == status["header"]["member_id"]:
                return url
        return self.api[0]

    def has_backlog(self) -> bool:
        """Whether any node has yet to apply a committed change."""
        statuses = [self.status(url) for url in self.api]
        return len({status[index] for status in statuses for index in ("raftIndex", "raftAppliedIndex")}) > 1

    def generator(self) -> pathlib.Path:
        """Compiles grpc_load.c on first use."""
        program = self.directory / "grpc_load"
        with self.compiling:
            if not program.exists():
                subprocess.run(["cc", "-O2", "-I/usr/include/luajit-2.1", "-o", program, ROOT / "Benchmarks" / "grpc_load.c",
                                "-lnghttp2", "-lluajit-5.1"], check=True)
        return program

    def threads(self, connections: int) -> int:
        return 1

    def generate(self, script: str, url: str, connections: int, seconds: int, *arguments: object) -> dict:
        """Keeps `connections` calls in flight, in the way that is fastest for etcd."""
        # Many small calls are 20 to 50% faster as streams of one connection. The four bulk calls do better with one each.
        sockets = connections if connections <= 4 else 1
        words = [self.generator(), LUA / script, url.rpartition(":")[2], sockets, connections, seconds, *arguments]
        return run_generator([str(word) for word in words], seconds)

    def run(self, connections, batch, seconds, reads=0, known=0):
        return self.send("etcd.lua", self.leader(), connections, batch, seconds, reads, known)


class Galera(Cluster):
    """MariaDB with synchronous replication; loaded by sysbench, for it speaks no HTTP.

    A commit is flushed at the node that took it; the others have received it by then and flush it later, so it promises less
    than the other two.
    """
    name = "Galera"
    # The table to fill (sysbench/create.lua).
    table = "plain"

    def __init__(self, directory, certificates):
        super().__init__(directory)
        self.certificates = certificates
        self.ports = [free_ports(3) for _ in range(3)]

    def start(self):
        subprocess.run(["mariadb-install-db", "--no-defaults", "--user=root", f"--datadir={self.directory}/galera-0",
                        "--skip-test-db", "--auth-root-authentication-method=normal"], check=True, capture_output=True)
        # Copies of a node that was stopped join without a transfer of everything.
        self.spawn_node(0)
        self.stop()
        self.processes = []
        for i in (1, 2):
            shutil.copytree(self.directory / "galera-0", self.directory / f"galera-{i}")
            (self.directory / f"galera-{i}" / "gvwstate.dat").unlink(missing_ok=True)
        # What tells a node that it is in step is an rsync of theirs, which runs as nobody.
        self.directory.chmod(0o711)
        for i in range(3):
            (self.directory / f"galera-{i}").chmod(0o777)
            self.spawn_node(i)
        self.query(0, "create database benchmark")
        self.sysbench("prepare", 1, 1, 0)

    def spawn_node(self, i):
        port, group, transfer = self.ports[i]
        data, own = self.directory / f"galera-{i}", f"{self.certificates}/node-{i + 1}"
        members = ",".join(f"127.0.0.1:{ports[1]}" for ports in self.ports) if i else ""
        provider = (f"gmcast.listen_addr=ssl://127.0.0.1:{group};base_port={group};ist.recv_addr=127.0.0.1:{transfer};"
                    f"socket.ssl_ca={own}/ca.pem;socket.ssl_cert={own}/node.pem;socket.ssl_key={own}/node.key")
        self.spawn([
            "mariadbd", "--no-defaults", "--user=root", f"--datadir={data}", f"--port={port}", "--bind-address=127.0.0.1",
            f"--socket={data}/socket", f"--pid-file={data}/pid", "--skip-name-resolve", "--binlog-format=ROW",
            "--innodb-autoinc-lock-mode=2", "--innodb-flush-log-at-trx-commit=1", "--innodb-buffer-pool-size=1G",
            "--innodb-log-file-size=1G", "--max-allowed-packet=64M", "--max-connections=1000", "--wsrep-on=ON",
            "--wsrep-provider=/usr/lib/galera/libgalera_smm.so", "--wsrep-cluster-name=benchmark",
            f"--wsrep-cluster-address=gcomm://{members}", f"--wsrep-node-name=g{i}", f"--wsrep-node-address=127.0.0.1:{group}",
            f"--wsrep-provider-options={provider}", "--wsrep-slave-threads=2",
        ], f"galera-{i}")
        self.wait_until_synced(i)

    def wait_until_synced(self, i, seconds=120):
        end = time.time() + seconds
        while True:
            if "Synced" in self.query(i, "show status like 'wsrep_local_state_comment'", check=False):
                return
            if time.time() > end or self.processes[-1].poll() is not None:
                sys.exit(f"Galera node {i} did not start: " + (self.directory / f"galera-{i}.log").read_text()[-2000:])
            time.sleep(0.1)

    def query(self, i, text, check=True):
        """What a node answers to a statement."""
        return subprocess.run(
            ["mariadb", "--no-defaults", "-uroot", f"--socket={self.directory}/galera-{i}/socket", "-Ne", text],
            capture_output=True, text=True, check=check).stdout

    def sysbench(self, command, connections, batch, seconds):
        output = subprocess.run(
            ["sysbench", str(SQL / "create.lua"), "--db-driver=mysql", "--mysql-host=127.0.0.1", f"--mysql-port={self.ports[0][0]}",
             "--mysql-user=root", "--mysql-db=benchmark", f"--threads={connections}", f"--time={seconds}", "--histogram=on",
             f"--rows={batch}", f"--records={self.records}", f"--position={self.position}", f"--table={self.table}", command],
            capture_output=True, text=True, timeout=seconds + 60, env=LUA_ENVIRONMENT)
        if output.returncode:
            sys.exit(f"sysbench failed: {output.stdout} {output.stderr}")
        return output.stdout

    def run(self, connections, batch, seconds, reads=0, known=0):
        output = self.sysbench("run", connections, batch, seconds)
        self.position = max(map(int, re.findall(r"next position: (\d+)", output)))
        # "       0.123 |*****   456": a time in ms and how many took as long.
        times = [(float(row[1]), int(row[2])) for row in re.finditer(r"^\s*([\d.]+) \|\**\s+(\d+)$", output, re.MULTILINE)]
        events = int(re.search(r"total number of events:\s+(\d+)", output)[1])
        total = float(re.search(r"total time:\s+([\d.]+)s", output)[1])

        def quantile(part):
            left = part * sum(count for _, count in times)
            for milliseconds, count in times:
                left -= count
                if left <= 0:
                    return milliseconds
            return 0.0

        return {"perSecond": round(events * batch / total), "p50": quantile(0.5), "p99": quantile(0.99),
                "accepted": events * batch, "refused": 0, "errors": 0}

    def freeze(self) -> None:
        """Does nothing, because Galera's nodes would expel each other."""

    def thaw(self) -> None:
        pass

    def has_backlog(self) -> bool:
        """Whether any node has yet to apply a change that another has committed."""
        return len({self.query(i, "show status like 'wsrep_last_committed'") for i in range(3)}) > 1

    def check(self, accepted):
        """How many rows each node has, when it has all that was acknowledged before."""
        text = "set wsrep_sync_wait = 1; select count(*) from benchmark.numbers"
        return [int(self.query(i, text)) for i in range(3)]


class IndexedGalera(Galera):
    """Galera with the indexes that e164 keeps: by carrier, and by the words of the caller name and location."""
    name = "indexed Galera"
    table = "indexed"
