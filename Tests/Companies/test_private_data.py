"""Follows docs/operating/PRIVATE-DATA.md with real nodes."""

import datetime
import json
import os
import re
import shutil
import tempfile
import unittest

from company import PROGRAM, Company, open_network, wait_for

CARRIERS = {"alpha": "9104", "beta": "073H", "gamma": "6529"}
NUMBER, PORTED, DUE = "+12127361000", "+12127361001", "+12127361002"
BILLING = f"""number,Account Name,Account No,notes,tags,reference
{NUMBER},Quokka Dental,quokka-4711,quokka note,quokkatag,quokka-line
{PORTED},Quokka Dental,quokka-4711,,,
"""
JOB_SIZE = 12_000
PLACEHOLDER = "(sealed under another key)"


def setUpModule():
    open_network()


class SealingTest(unittest.TestCase):
    def setUp(self):
        root = self.enterContext(tempfile.TemporaryDirectory())
        self.alpha, self.beta, self.gamma = self.companies = [Company(self, root, name) for name in CARRIERS]

    def place(self, node):
        return f"127.0.0.1:745{node}:845{node} --plain-http"

    def start(self, company, node):
        company.start(node)
        company.log_in(f"http://127.0.0.1:845{node}")
        wait_for(f"node {node} to vote", lambda: node in company.voters())

    def found(self):
        alpha = self.alpha
        created = alpha.run(f"cluster create cluster --node {self.place(1)}")
        alpha.note_secrets(created.stdout + created.stderr)
        self.start(alpha, 1)
        for place, ocn in enumerate(CARRIERS.values()):
            alpha.run(f"ocn add {ocn} --company Carrier{ocn}")
            alpha.run(f"ocn update {ocn} --lrn +1415999000{place}")
        for code in (212, 312):
            alpha.run(f"area add {code}")
        return wait_for("the founding", lambda: alpha.attempt("company add alpha --ocn 9104 --yes").stdout)

    def admit(self, company, node, options="", replace=""):
        fingerprint = company.ask_to_join(self.alpha, self.place(node), options + replace)
        admission = self.alpha.json(f"cluster admit request.txt --fingerprint {fingerprint} {replace}")
        if admission["state"] == "open":
            voter = self.beta if company is self.gamma else self.gamma
            voter.run(f"proposal approve --yes {admission['id']}")

    def join(self, company, node):
        self.admit(company, node, f"--ocn {CARRIERS[company.name]} --administrator ops@{company.name}.example")
        company.finish_joining()
        self.start(company, node)

    def carrier_key(self, company):
        added = company.run(f"key add --name billing --ocn {CARRIERS[company.name]}")
        return "--api-key " + re.search(r"e164_\w+", added.stdout)[0]

    def import_billing(self):
        self.billing = self.carrier_key(self.beta)
        (self.beta.folder / "billing.csv").write_text(BILLING)
        self.beta.run(f"number import billing.csv --add-customers {self.billing}")

    def beta_reads_everything(self):
        searches = ["--tag quokkatag", "--text quokkatag", "--reference quokka-line", "--customer quokka-4711"]
        for search in searches:
            wait_for(search, lambda s=search: NUMBER in self.beta.attempt(f"number list {s} --quiet {self.billing}").stdout)
        self.assertEqual(self.beta.json(f"number show {NUMBER} {self.billing}")["notes"], "quokka note")
        self.assertIn("Quokka Dental", self.beta.run(f"customer list --text quokka {self.billing}").stdout)

    def backup_without_markers(self, company):
        """Unlike a store, a backup is not compressed."""
        backup = company.folder / company.json("cluster backup")["file"]
        self.assertIn(b"Carrier073H", backup.read_bytes())
        for file in [backup, *company.folder.glob("*.log")]:
            self.assertEqual(re.findall(rb"(?:[Qq]uokka|QUOKKA).{0,12}", file.read_bytes()), [], file)
        return backup

    def wait_for_state(self, company, text):
        def states():
            return json.loads(company.attempt("company list --format json").stdout or "[]")

        wait_for(text, lambda: any(row["name"] == company.name and text in row["privateData"] for row in states()))


class PrivateData(SealingTest):
    def test_a_lost_node_a_restore_and_a_lost_key(self):
        self.assertIn("sealed before another company is admitted", self.found())
        self.join(self.beta, 2)
        self.assertIn("Keep a copy of cluster/company.key", self.beta.log("join"))
        self.import_billing()
        self.join(self.gamma, 3)
        self.assertNotIn("peer's store", self.gamma.log("node-3"))
        self.wrong_key()
        self.lost_node()
        self.backup_without_markers(self.alpha)
        self.restore(self.backup_without_markers(self.gamma))
        self.lost_key()

    def wrong_key(self):
        beta, folder = self.beta, self.beta.folder / "cluster/node-2"
        file, config = folder / "company.key", "--config cluster/node-2/node.yaml"
        right = file.read_text()
        self.assertEqual(file.stat().st_mode & 0o777, 0o600)
        wait_for("the log line", lambda: "private data is sealed" in beta.log("node-2"))
        file.chmod(0o644)
        self.assertRegex(beta.attempt(f"doctor {config}").stdout, r"WRONG.*can read .*company.key")
        file.unlink()
        self.assertRegex(beta.attempt(f"doctor {config}").stdout, r"WRONG.*company.key is missing")
        beta.kill("node-2")
        before = {path: path.stat().st_mtime_ns for path in folder.glob("data/**/*")}
        other = (self.alpha.folder / "cluster/company.key").read_text()
        for text, error in [(right[:-5], "is damaged in line 2"), (other, "has only other keys")]:
            file.write_text(text)
            self.assertIn(error, beta.attempt(f"node {config}").stderr)
        self.assertEqual({path: path.stat().st_mtime_ns for path in folder.glob("data/**/*")}, before)
        (folder / "data/company-key-names").unlink()
        self.assertIn("has only other keys", beta.attempt(f"node {config}").stderr)
        self.assertIn("is one node's directory", beta.attempt("company key cluster/node-2 --new").stderr)
        self.assertEqual(file.read_text(), other)
        file.unlink()
        beta.run("company key cluster")
        self.assertEqual(file.read_text(), right)
        self.start(beta, 2)
        self.beta_reads_everything()

    def lost_node(self):
        alpha, beta = self.alpha, self.beta
        details = "--name Quokka --account quokka-4711"
        alpha.run(f"port in {PORTED} --yes {details} {self.carrier_key(alpha)}")
        beta.run(f"number allocate {DUE} --set notes=quokka {self.billing}")
        alpha.run(f"port in {DUE} --yes {details} --ocn 9104")
        soon = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=10)
        beta.run(f"port approve {DUE} --due {soon:%FT%TZ} --yes {self.billing}")
        order = f"order place allocate --count {JOB_SIZE} --area-code 312 --set tags=quokkajob --yes"
        beta.launch("order", f"{order} {self.billing}")
        client = beta.processes["order"]
        wait_for("the job", lambda: client.poll() is not None or self.job_is_running())
        self.assertIsNone(client.poll(), beta.log("order"))
        beta.kill("node-2")
        beta.stop("order")
        shutil.rmtree(beta.folder / "cluster/node-2")
        self.others_go_on()

        file = beta.folder / "cluster/company.key"
        kept = file.rename(beta.folder / "kept.key")
        self.admit(beta, 4, replace="--replace 2")
        self.assertNotEqual(beta.processes.pop("join").wait(60), 0)
        self.assertRegex(beta.log("join"), r"(?s)company.key is missing.*Send .*sealed under the key.*is missing")
        self.assertFalse(file.exists())
        shutil.copy(kept, file)
        beta.run(f"cluster join cluster {self.place(4)} --company beta --node {alpha.url} --replace 2")
        self.start(beta, 4)
        self.beta_has_its_port_and_job()

    def others_go_on(self):
        gamma = self.gamma
        gamma.run("number allocate +12127363000 --ocn 6529")
        self.assertIn("073H", gamma.run(f"number route {NUMBER}").stdout)
        history = f"number history {DUE} --format json"
        wait_for("the stored port", lambda: "completePort" in self.alpha.attempt(history).stdout)
        wait_for("the new route", lambda: "9104" in gamma.run(f"number route {DUE}").stdout)

    def job_is_running(self):
        return "working" in self.beta.run(f"order list {self.billing}").stdout

    def beta_has_its_port_and_job(self):
        self.beta_reads_everything()
        self.assertIn("quokka-4711", self.beta.run(f"port show {PORTED} {self.billing}").stdout)
        wait_for("the job's end", lambda: not self.job_is_running())
        tagged = f"number list --tag quokkajob --all --quiet {self.billing}"
        wait_for("the job's numbers", lambda: len(self.beta.run(tagged).stdout.split()) == JOB_SIZE)

    def restore(self, backup):
        alpha, beta = self.alpha, self.beta
        for company in self.companies:
            for label in list(company.processes):
                company.stop(label)
        restore = f"cluster restore {backup} --node {self.place(1)}"
        alone = alpha.run(f"{restore} alone --one-operator")
        self.assertIn("can't read the private data of alpha, beta, gamma", alone.stderr)
        with_own_key = alpha.run(f"{restore} own-key --one-operator --keep-ca cluster")
        self.assertIn("can't read the private data of beta, gamma.", with_own_key.stderr)
        self.restored_data_needs_its_key()

        # Beta restores it, so the stores are filled with its key.
        (beta.folder / "cluster").rename(beta.folder / "old")
        (beta.folder / "old/company.key").unlink()
        self.assertIn("company.key is missing", beta.attempt(f"{restore} cluster --keep-ca old").stderr)
        self.assertFalse((beta.folder / "cluster").exists())
        shutil.copy(beta.folder / "kept.key", beta.folder / "old/company.key")
        beta.run(f"{restore} cluster --keep-ca old")
        self.start(beta, 1)
        self.beta_has_its_port_and_job()
        beta.stop("node-1")
        shutil.rmtree(beta.folder / "cluster")
        (beta.folder / "old").rename(beta.folder / "cluster")

        # Alpha restores it, and beta returns with a node whose key was left behind.
        (alpha.folder / "cluster").rename(alpha.folder / "old")
        alpha.run(f"{restore} cluster --keep-ca old")
        self.start(alpha, 1)
        self.admit(beta, 2)
        beta.finish_joining()
        self.assertIn("e164 hook secret", beta.log("join"))
        (beta.folder / "cluster/node-2/company.key").unlink()
        self.start(beta, 2)
        wait_for("the error", lambda: "this node lacks a company key" in beta.log("node-2"))
        self.wait_for_state(beta, "Node 2 lacks the key")
        beta.stop("node-2")
        beta.run("company key cluster")
        self.start(beta, 2)
        self.beta_has_its_port_and_job()

    def restored_data_needs_its_key(self):
        alpha, config = self.alpha, "alone/node-1/node.yaml"
        with open(alpha.folder / "alone/company.key", "a") as file:
            file.write((self.beta.folder / "kept.key").read_text())
        alpha.run("company key alone")
        alpha.launch("alone", f"node --config {config}")
        wait_for("the key's name", lambda: list((alpha.folder / "alone").rglob("company-key-names")))
        alpha.stop("alone")
        (alpha.folder / "alone/node-1/company.key").write_text("damaged")
        refused = alpha.attempt(f"node --check {config}")
        self.assertNotEqual(refused.returncode, 0)
        self.assertIn("is damaged", refused.stderr)

    def lost_key(self):
        beta = self.beta
        beta.stop("node-2")
        (beta.folder / "cluster/node-2/company.key").unlink()
        lost = re.search(r"--lost \w+", beta.attempt("node --config cluster/node-2/node.yaml").stderr)[0]
        self.assertIn("is not lost", beta.attempt(f"company key cluster {lost} --yes").stderr)
        (beta.folder / "cluster/company.key").unlink()
        self.assertIn("pass --yes", beta.attempt(f"company key cluster {lost}").stderr)
        beta.run(f"company key cluster {lost} --yes")
        self.assertIn("Nothing was changed", beta.run(f"company key cluster {lost} --yes").stderr)
        self.start(beta, 2)
        self.assertEqual(beta.json(f"number show {NUMBER} {self.billing}")["notes"], PLACEHOLDER)
        self.assertEqual(beta.json(f"number update {NUMBER} --set notes=quokka {self.billing}")["notes"], "quokka")
        self.backup_without_markers(self.alpha)


class OneOperator(SealingTest):
    def test_a_damaged_key_file_stops_no_node_that_seals_nothing(self):
        alpha, config = self.alpha, "--config cluster/node-1/node.yaml"
        created = alpha.run(f"cluster create cluster --node {self.place(1)}")
        alpha.note_secrets(created.stdout + created.stderr)
        (alpha.folder / "cluster/node-1/company.key").write_text("damaged")
        self.start(alpha, 1)
        self.assertIn("is damaged in line 1", alpha.log("node-1"))
        wait_for("the founding", lambda: alpha.attempt("company add alpha --yes").stdout)
        self.wait_for_state(alpha, "Not sealed")
        wait_for("the finding", lambda: re.search("WRONG.*is damaged", alpha.attempt(f"doctor {config}").stdout))


class Kills(SealingTest):
    def test_a_node_that_is_killed_while_it_seals_resumes(self):
        alpha, beta = self.alpha, self.beta
        self.found()
        key = self.carrier_key(alpha)
        rows = {f"+1212{7_370_000 + row}": f"quokka note {row}" for row in range(20_000)}
        (alpha.folder / "notes.csv").write_text("number,notes\n" + "".join(f"{n},{note}\n" for n, note in rows.items()))
        alpha.run(f"number import notes.csv {key}")
        fingerprint = beta.ask_to_join(alpha, self.place(2), "--ocn 073H --administrator ops@beta.example")
        alpha.launch("admit", f"cluster admit request.txt --fingerprint {fingerprint}")
        states = []

        def is_admitted():
            listing = alpha.attempt("company list --format json")
            companies = [] if listing.returncode else json.loads(listing.stdout)
            news = re.search(r"\d+%|checking", companies[0]["privateData"]) if len(companies) == 1 else None
            if news and news[0] not in states:
                states.append(news[0])
                alpha.kill("node-1")
                alpha.start(1)
            return len(companies) == 2

        wait_for("the admission", is_admitted, seconds=300)
        self.assertGreater(len(states), 2, states)
        beta.finish_joining()
        self.start(beta, 2)
        self.backup_without_markers(beta)
        self.assertEqual({row["number"]: row["notes"] for row in alpha.json(f"number list {key}")}, rows)
        for number in list(rows)[::1000]:
            self.assertIn(rows[number], alpha.run(f"number history {number} --verify {key}").stdout)
        alpha.run("cluster verify")


@unittest.skipUnless("E164_RELEASED_PROGRAM" in os.environ, "Only an earlier release shares a cluster without keys.")
class KeyAdoption(SealingTest):
    def test_a_cluster_that_was_shared_without_keys(self):
        released = os.environ["E164_RELEASED_PROGRAM"]
        for company in self.companies:
            company.program = released
        self.has_keys = False
        self.found()
        self.join(self.beta, 2)
        self.join(self.gamma, 3)
        self.beta.run("number allocate +12127362000 --ocn 073H --set notes=wombat")
        # Only the released program lets one company make a key for another.
        planted = [self.alpha.json("key add --name planted --ocn 073H")]

        self.has_keys = True
        for node, company in [(2, self.beta), (1, self.alpha), (3, self.gamma)]:
            company.program = PROGRAM
            if company is self.beta:
                company.run("company key cluster")
                self.assertIn("Nothing was changed", company.run("company key cluster").stderr)
            company.stop(f"node-{node}")
            other = self.alpha if company is self.gamma else self.gamma
            other.run(f"number allocate +1212736300{node} --ocn {CARRIERS[other.name]}")
            self.start(company, node)
            for key in planted if company is self.beta else []:
                self.assertIn(f"key:{key['id']} ends once", company.attempt("doctor").stdout)
        for key in planted:
            wait_for("the key's end", lambda k=key: self.alpha.attempt(f"whoami --api-key {k['token']}").returncode == 77)
        self.wait_for_state(self.alpha, "no company.key")
        self.wait_for_state(self.beta, "Sealed.")
        self.import_billing()
        self.export_at_a_rival_and_import(released)
        self.assertIn("values of 2 of the numbers", self.export_at_a_rival_and_import(PROGRAM).stderr)
        self.beta.run(f"number export --format json --file export.json {self.billing}")
        self.assertIn("JSON can't be imported", self.beta.attempt(f"number import export.json {self.billing}").stderr)
        self.assertNotIn(b"wombat", self.backup_without_markers(self.alpha).read_bytes())
        for file in self.alpha.folder.glob("cluster/node-1/data/rocksdb/*"):
            self.assertNotIn(b"wombat", file.read_bytes().lower(), file)
        self.assertIn("wombat", self.beta.run(f"number history +12127362000 --verify {self.billing}").stdout)

    def export_at_a_rival_and_import(self, program):
        beta, at_rival = self.beta, f"--node {self.alpha.url} {self.billing}"
        wait_for("the rival's copy", lambda: NUMBER in beta.attempt(f"number list --quiet {at_rival}").stdout)
        beta.program = program
        export = beta.run(f"number export --file export.csv {at_rival}")
        beta.run(f"number import export.csv --node {beta.url} {self.billing}")
        beta.program = PROGRAM
        self.beta_reads_everything()
        self.assertEqual((beta.folder / "export.csv").read_text().count(PLACEHOLDER), 4)
        return export

    def start(self, company, node):
        for file in [] if self.has_keys else list(company.folder.glob("cluster/**/company.key")):
            file.unlink()
        super().start(company, node)
