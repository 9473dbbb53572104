"""A company with a directory and a network namespace of its own, which shares files only through `hand_over`."""

import functools
import json
import os
import re
import shutil
import subprocess
import time
from pathlib import Path

PROGRAM = os.environ["E164_BINARY"]


def shell(command):
    subprocess.run(command, shell=True, check=True)


def wait_for(what, condition, seconds=90):
    """Polls, because the nodes are other processes."""
    end = time.monotonic() + seconds
    while not (result := condition()):
        assert time.monotonic() < end, f"waited in vain for {what}"
        time.sleep(0.1)
    return result


@functools.cache
def open_network():
    """Joins the companies with a bridge. Routing needs a setting in /proc/sys, which Docker mounts read-only."""
    shell("ip link set lo up && mount -t tmpfs tmpfs /run && ip link add companies up type bridge")


class Company:
    def __init__(self, test, root, name, subnet=None):
        """Without a subnet, the company stays on the test's loopback."""
        self.test, self.name, self.folder = test, name, Path(root, name)
        self.folder.mkdir()
        self.host = f"10.164.{subnet}.2" if subnet else "127.0.0.1"
        # `ip netns exec` would mount a new /sys, which Linux refuses where Docker hides parts of the old one.
        self.prefix = ["nsenter", f"--net=/run/netns/{name}"] if subnet else []
        self.processes, self.received, self.secrets = {}, [], []
        self.key = self.url = None
        self.program = PROGRAM
        if subnet:
            inside = " ".join(self.prefix)
            shell(
                f"ip netns add {name} && ip link add {name} type veth peer name eth0 netns {name}"
                f" && ip link set {name} master companies up"
                f" && {inside} ip address add {self.host}/16 dev eth0 && {inside} ip link set eth0 up"
                f" && {inside} ip link set lo up"
            )
        test.addCleanup(lambda: [self.stop(label) for label in list(self.processes)])

    def environment(self):
        return {"PATH": os.environ["PATH"], "HOME": str(self.folder)}

    def execute(self, *command, stdin=""):
        return subprocess.run(
            [*self.prefix, *command],
            cwd=self.folder,
            env=self.environment(),
            input=stdin,
            capture_output=True,
            text=True,
            timeout=120,
            check=False,
        )

    def attempt(self, line, stdin=""):
        return self.execute(self.program, *line.split(), stdin=stdin)

    def run(self, line, stdin=""):
        result = self.attempt(line, stdin)
        assert result.returncode == 0, f"{self.name}: e164 {line}\n{result.stdout}{result.stderr}"
        return result

    def json(self, line):
        return json.loads(self.run(line + " --format json").stdout)

    def launch(self, label, line, program=None):
        program = program or self.program
        with open(self.folder / f"{label}.out", "a") as out, open(self.folder / f"{label}.log", "a") as log:
            self.processes[label] = subprocess.Popen(
                [*self.prefix, program, *line.split()], cwd=self.folder, env=self.environment(), stdout=out, stderr=log
            )

    def log(self, label):
        return (self.folder / f"{label}.log").read_text()

    def stop(self, label):
        process = self.processes.pop(label)
        process.terminate()
        process.wait()

    def kill(self, label):
        self.processes[label].kill()
        self.stop(label)

    def start(self, node, program=None):
        self.launch(f"node-{node}", f"node --config cluster/node-{node}/node.yaml", program)

    def log_in(self, url):
        self.url = url
        ca = " --ca cluster/ca.pem" if url.startswith("https") else ""
        wait_for(f"{self.name} to log in", lambda: self.attempt(f"login --node {url}{ca}", self.key).returncode == 0)

    def hand_over(self, path, other, name):
        shutil.copy(self.folder / path, other.folder / name)
        other.received.append((self.folder / path).read_text())

    def note_secrets(self, output):
        """Keeps the API key and the password that a command has printed."""
        self.key = re.search(r"e164_\w+", output)[0]
        self.secrets += [self.key.split("_")[2], re.search(r"password (\S+)", output)[1]]

    def ask_to_join(self, member, place, options):
        """Starts the first of the three commands, and returns the fingerprint."""
        for suffix in ("out", "log"):
            (self.folder / f"join.{suffix}").unlink(missing_ok=True)
        if member.url.startswith("https"):
            member.hand_over("cluster/ca.pem", self, "member-ca.pem")
            options += " --ca member-ca.pem"
        self.launch("join", f"cluster join cluster {place} --company {self.name} --node {member.url} {options}")
        fingerprint = wait_for("the request", lambda: re.search(r"(\w{4}-){5}\w{4}", self.log("join")))[0]
        if "--administrator" in options:
            self.note_secrets((self.folder / "join.out").read_text() + self.log("join"))
        self.hand_over("cluster/request.txt", member, "request.txt")
        return fingerprint

    def finish_joining(self):
        assert self.processes.pop("join").wait(60) == 0, self.log("join")

    def voters(self):
        result = self.attempt("cluster status --format json")
        views = (
            [view["status"] for view in json.loads(result.stdout) if "status" in view] if result.returncode == 0 else []
        )
        return {
            member["id"]: member.get("company") for view in views[:1] for member in view["members"] if member["isVoter"]
        }

    def wait_for_voters(self, voters):
        wait_for(f"{self.name} to see the voters {voters}", lambda: self.voters() == voters)
