"""Follows docs/operating/COMPANIES.md with real nodes."""

import json
import os
import re
import shutil
import tarfile
import tempfile
import threading
import unittest
import urllib.request
from pathlib import Path

from company import PROGRAM, Company, open_network, wait_for

RELEASED_CLUSTER = Path(__file__).parent.parent / "Fixtures/released-cluster.tar.gz"


def setUpModule():
    open_network()


class CompanyTest(unittest.TestCase):
    def setUp(self):
        self.root = self.enterContext(tempfile.TemporaryDirectory())


class Competitors(CompanyTest):
    def test_found_admit_and_replace(self):
        names = ["alpha", "beta", "gamma", "delta"]
        alpha, beta, gamma, delta = companies = [Company(self, self.root, name, n + 1) for n, name in enumerate(names)]
        self.found(alpha, beta, gamma)
        self.reset_stays_with_its_company(alpha, beta, gamma)
        self.ca_key_cannot_pose_as_a_member(alpha, beta, gamma)

        self.assertIn("belongs to no member", beta.run("ocn add 555K --company Fourth").stderr)
        alone = alpha.attempt("cluster remove 2")
        self.assertEqual(alone.returncode, 1)
        removal = re.search(r"proposal (\w+)", alone.stderr)[1]
        self.assertIn("Remove node 2", beta.run(f"proposal show {removal}").stdout)
        beta.run(f"proposal reject {removal}")
        self.assertEqual(gamma.json(f"proposal reject {removal}")["state"], "rejected")

        # The founder vanishes with its CA key. The others admit a fourth company, and replace a node.
        alpha.stop("node-1")
        fingerprint = delta.ask_to_join(beta, delta.host, "--administrator ops@delta.example")
        first_key = delta.key
        delta.stop("join")
        self.assertEqual(delta.ask_to_join(beta, delta.host, "--administrator ops@delta.example"), fingerprint)
        self.assertEqual(delta.key, first_key)
        admission = beta.json(f"cluster admit request.txt --fingerprint {fingerprint}")
        self.assertEqual(admission["state"], "open")
        trial = gamma.run(f"proposal approve --dry-run {admission['id']}")
        self.assertIn("the proposal would read", trial.stderr)
        self.assertNotIn(fingerprint, trial.stderr)
        self.assertIn(fingerprint, gamma.run(f"proposal approve --yes {admission['id']}").stdout)
        self.start(delta, 4)
        delta.wait_for_voters({1: "alpha", 2: "beta", 3: "gamma", 4: "delta"})

        fingerprint = gamma.ask_to_join(gamma, f"{gamma.host}:7442:8442", "")
        admission = gamma.json(f"cluster admit request.txt --fingerprint {fingerprint} --replace 3")
        for company in (beta, delta):
            company.run(f"proposal approve --yes {admission['id']}")
        self.start(gamma, 5, port=8442)
        voters = {1: "alpha", 2: "beta", 4: "delta", 5: "gamma"}
        gamma.wait_for_voters(voters)
        gamma.stop("node-3")

        # The founder's node catches up, and logs what it missed.
        alpha.start(1)
        alpha.wait_for_voters(voters)
        for company, node in [(alpha, 1), (beta, 2), (delta, 4), (gamma, 5)]:
            pattern = r"author=key:\w+ .*made node 5 \(gamma\) a voter and removed node 3 \(gamma\).* company=gamma"
            wait_for(
                f"node {node} to log the change", lambda c=company, n=node, p=pattern: re.search(p, c.log(f"node-{n}"))
            )
        self.lost_credentials_are_recovered(delta, beta, gamma)
        self.no_secret_was_handed_over(companies)
        self.restore(alpha, beta, gamma, delta)
        self.restore_without_a_ca(alpha, beta, gamma)
        self.restore_again(alpha, beta)

    def restore(self, alpha, beta, gamma, delta):
        """Beta restores the founder's backup. Alpha and gamma return, and delta never does."""
        before = {entry["name"]: entry for entry in beta.json("company list")}
        self.assertIn("proposal", alpha.attempt("cluster remove 2").stderr)
        shutil.copy(alpha.folder / alpha.json("cluster backup")["file"], beta.folder / "alpha.e164")
        for company in (alpha, beta, gamma, delta):
            shutil.copy(company.folder / "cluster/ca.pem", company.folder / "clients-ca.pem")
            for label in list(company.processes):
                company.stop(label)
        gamma.run("cluster backup --from cluster/node-5 --to own.e164")
        trial = gamma.run(f"cluster restore own.e164 trial --keep-ca cluster --node {gamma.host}")
        self.assertIn("belong to gamma", trial.stderr)
        beta.run(f"cluster create unrelated --node {beta.host}")
        refused = beta.attempt(f"cluster restore alpha.e164 trial --keep-ca unrelated --node {beta.host}")
        self.assertIn("doesn't know the CA", refused.stderr)
        refused = beta.attempt(f"cluster restore alpha.e164 trial --node {beta.host}")
        self.assertEqual(refused.returncode, 1)
        self.assertRegex(refused.stderr, "pass --keep-ca .* pass --one-operator")
        self.assertFalse((beta.folder / "trial").exists())

        (beta.folder / "cluster").rename(beta.folder / "old")
        restored = beta.run(f"cluster restore alpha.e164 cluster --keep-ca old --node {beta.host}")
        self.assertIn("belong to beta", restored.stderr)
        self.keep_messages(beta, 1)
        beta.start(1)
        beta.log_in(beta.url)
        beta.wait_for_voters({1: "beta"})
        before["beta"]["administrators"].append("key:" + restored.stdout.split("_")[1])
        after = {entry["name"]: entry for entry in beta.json("company list")}
        for name, entry in before.items():
            self.assertEqual(after[name]["carriers"], entry["carriers"])
            self.assertCountEqual(after[name]["administrators"], entry["administrators"])
        self.assertEqual(beta.json("proposal list"), [])
        beta.run("account password ops@alpha.example --forgotten")
        self.assertEqual(self.codes(beta), [])

        # Beta's CA doesn't speak for alpha.
        posed = beta.run(f"cluster join old {beta.host}:7442:8442 --company alpha --no-wait")
        fingerprint = re.search(r"(\w{4}-){5}\w{4}", posed.stderr)[0]
        admission = beta.json(f"cluster admit old/request.txt --fingerprint {fingerprint}")
        self.assertEqual((admission["state"], admission["approvals"]), ("open", ["beta"]))

        # Alpha's ca.key is offline at first.
        (alpha.folder / "cluster/ca.key").rename(alpha.folder / "offline.key")
        fingerprint = alpha.ask_to_join(beta, alpha.host, "")
        self.assertEqual(beta.json(f"cluster admit request.txt --fingerprint {fingerprint}")["state"], "open")
        alpha.stop("join")
        (alpha.folder / "offline.key").rename(alpha.folder / "cluster/ca.key")

        # Gamma's directory still has a node 3, of the old cluster.
        voters = {1: "beta"}
        for node, company in [(2, alpha), (3, gamma)]:
            fingerprint = company.ask_to_join(beta, company.host, "")
            self.assertEqual(beta.json(f"cluster admit request.txt --fingerprint {fingerprint}")["state"], "approved")
            self.start(company, node)
            voters[node] = company.name
            company.wait_for_voters(voters)
            company.run(f"login --node {company.url} --ca clients-ca.pem", company.key)
            company.run("cluster certificate renew cluster")
        removal = re.search(r"proposal (\w+)", beta.attempt("company remove delta --yes").stderr)[1]
        for company in (alpha, gamma):
            company.run(f"proposal approve --yes {removal}")
        self.assertEqual(alpha.json(f"proposal show {removal}")["approvals"], ["beta", "alpha", "gamma"])
        wait_for("delta's removal", lambda: len(beta.json("company list")) == 3)

        # Gamma loses its only node. Its request counts as its vote once beta's node has noticed.
        gamma.stop("node-3")
        fingerprint = gamma.ask_to_join(beta, f"{gamma.host}:7442:8442", "--replace 3")
        admit = f"cluster admit request.txt --fingerprint {fingerprint}"
        self.assertIn("asked to replace node 3", beta.run(admit + " --dry-run").stderr)
        wait_for("gamma's vote", lambda: beta.json(admit + " --replace 3")["approvals"] == ["beta", "gamma"])
        self.start(gamma, 4, port=8442)
        gamma.wait_for_voters({1: "beta", 2: "alpha", 4: "gamma"})

    def restore_without_a_ca(self, alpha, beta, gamma):
        """Beta becomes the only operator, and shares the cluster again."""
        before = {entry["name"]: entry["administrators"] for entry in beta.json("company list")}
        shutil.copy(alpha.folder / alpha.json("cluster backup")["file"], beta.folder / "second.e164")
        for company in (alpha, beta, gamma):
            for label in list(company.processes):
                company.stop(label)
        shutil.rmtree(beta.folder / "cluster")
        restored = beta.run(f"cluster restore second.e164 cluster --one-operator --node {beta.host}")
        self.assertIn("has one operator", restored.stderr)
        before["beta"].append("key:" + restored.stdout.split("_")[1])
        beta.start(1)
        beta.log_in(beta.url)
        beta.wait_for_voters({1: None})
        self.assertEqual(beta.json("company list"), [])
        # Like a backup from 0.5.0, this one has companies' credentials and no charter.
        checked = beta.run(f"cluster restore {beta.json('cluster backup')['file']} --check")
        self.assertIn("doesn't list them", checked.stderr)

        wait_for("node 1's key", lambda: beta.attempt("company add beta --ocn 073H --yes").returncode == 0)
        fingerprint = alpha.ask_to_join(beta, alpha.host, "--ocn 9104")
        beta.run(f"cluster admit request.txt --fingerprint {fingerprint}")
        self.start(alpha, 2)
        alpha.wait_for_voters({1: "beta", 2: "alpha"})
        for entry in beta.json("company list"):
            self.assertCountEqual(entry["administrators"], before[entry["name"]])

        # Gamma passes the directory of an unrelated cluster, which must stay as it is.
        (gamma.folder / "cluster").rename(gamma.folder / "old")
        gamma.run(f"cluster create cluster --node {gamma.host}")
        ca = (gamma.folder / "cluster/ca.pem").read_text()
        admission = beta.json(f"cluster admit request.txt --fingerprint {gamma.ask_to_join(beta, gamma.host, '')}")
        self.assertEqual(admission["state"], "open")
        alpha.run(f"proposal approve --yes {admission['id']}")
        self.assertNotEqual(gamma.processes.pop("join").wait(60), 0)
        self.assertIn("belongs to another cluster", gamma.log("join"))
        self.assertEqual((gamma.folder / "cluster/ca.pem").read_text(), ca)
        self.assertTrue((gamma.folder / "cluster/node-1/node.yaml").exists())

        # Gamma's CA from before the restore no longer speaks for it.
        shutil.rmtree(gamma.folder / "cluster")
        (gamma.folder / "old").rename(gamma.folder / "cluster")
        fingerprint = gamma.ask_to_join(beta, f"{gamma.host}:7442:8442", "")
        self.assertEqual(beta.json(f"cluster admit request.txt --fingerprint {fingerprint}")["approvals"], ["beta"])

    def restore_again(self, alpha, beta):
        """The first backup knows nothing of the cluster that alpha's directory now belongs to."""
        alpha.stop("node-2")
        beta.stop("node-1")
        shutil.rmtree(beta.folder / "cluster")
        beta.run(f"cluster restore alpha.e164 cluster --keep-ca old --node {beta.host}")
        beta.start(1)
        beta.log_in(beta.url)
        beta.wait_for_voters({1: "beta"})
        beta.run(f"cluster admit request.txt --fingerprint {alpha.ask_to_join(beta, alpha.host, '')}")
        self.start(alpha, 2)
        alpha.run(f"login --node {alpha.url} --ca clients-ca.pem", alpha.key)

    def found(self, alpha, beta, gamma):
        created = alpha.run(f"cluster create cluster --node {alpha.host} --administrator ops@alpha.example")
        alpha.note_secrets(created.stdout + created.stderr)
        self.keep_messages(alpha, 1)
        alpha.start(1)
        alpha.log_in(f"https://{alpha.host}:8441")
        for ocn in ("9104", "073H", "6529"):
            alpha.run(f"ocn add {ocn} --company Carrier{ocn}")
        wait_for(
            "node 1 to publish its key", lambda: alpha.attempt("company add alpha --ocn 9104 --yes").returncode == 0
        )
        voters = {1: "alpha"}
        for node, member, company, ocn in [(2, alpha, beta, "073H"), (3, beta, gamma, "6529")]:
            fingerprint = company.ask_to_join(
                member, company.host, f"--ocn {ocn} --administrator ops@{company.name}.example"
            )
            mistyped = member.attempt(f"cluster admit request.txt --fingerprint {fingerprint[::-1]}")
            self.assertIn("doesn't match", mistyped.stderr)
            admission = member.json(f"cluster admit request.txt --fingerprint {fingerprint}")
            if member is not alpha:
                alpha.run(f"proposal approve --yes {admission['id']}")
            self.start(company, node)
            voters[node] = company.name
            company.wait_for_voters(voters)
        alpha.wait_for_voters(voters)
        (view,) = alpha.json("cluster status")
        self.assertEqual(view["status"]["members"][0]["api"], alpha.url)
        # The command line takes its API key to no other company's node.
        self.assertEqual([view["address"] for view in beta.json("cluster status")], [beta.url])

    def start(self, company, node, port=8441):
        company.finish_joining()
        self.keep_messages(company, node)
        file = company.folder / f"cluster/node-{node}/node.yaml"
        if company.name == "beta":
            # The membership that beta stores when it admits gamma must not send alpha's clients to beta.
            moved = f'moved: [{{node: 1, peer: "10.164.1.2:7441", api: "https://{company.host}:8441"}}]\n'
            file.write_text(file.read_text() + moved)
        if company.name == "gamma":
            # This must have no effect, on a new store or after a restart.
            edited = file.read_text().replace('company: "gamma"', 'company: "alpha"').replace("learner: true", "")
            file.write_text(re.sub(r"epoch: \d+", "epoch: 99", edited))
        company.start(node)
        company.log_in(f"https://{company.host}:{port}")

    def keep_messages(self, company, node):
        """The outbox stands for a mail server that the node's operator has chosen."""
        with open(company.folder / f"cluster/node-{node}/node.yaml", "a") as file:
            file.write("development: {outbox: true}\n")

    def codes(self, company):
        request = ["curl", "--silent", "--cacert", "cluster/ca.pem", "--header", "@-", company.url + "/v1/outbox"]
        outbox = json.loads(company.execute(*request, stdin=f"Authorization: Bearer {company.key}").stdout)
        return re.findall(r"\b[0-9A-Z]{4}-[0-9A-Z]{4}\b", json.dumps(outbox["items"]))

    def reset_stays_with_its_company(self, alpha, beta, gamma):
        gamma.stop("node-3")
        gamma.start(3)
        gamma.wait_for_voters({1: "alpha", 2: "beta", 3: "gamma"})
        self.assertIn("other than gamma", gamma.run("account password ops@alpha.example --forgotten").stderr)
        self.assertEqual(self.codes(gamma), [])
        alpha.run("account password ops@alpha.example --forgotten")
        alpha.run(f"account password ops@alpha.example --code {self.codes(alpha)[0]}", "a new long password\n")
        for node, company in enumerate([alpha, beta, gamma], 1):
            wait_for("the reset's log line", lambda c=company, n=node: "password was reset" in c.log(f"node-{n}"))

    def ca_key_cannot_pose_as_a_member(self, alpha, beta, gamma):
        cluster = alpha.json("cluster status")[0]["status"]["cluster"]
        forgery = (
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout fake.key -out fake.pem"
            f" -subj /CN=node -addext subjectAltName=URI:e164://{cluster}/node/2"
        )
        alpha.execute(*forgery.split()).check_returncode()
        alpha.run("cluster certificate renew cluster fake.pem")

        def connect(company, files):
            peer = f"https://{gamma.host}:7441/"
            return company.execute(
                "curl", "--silent", "--insecure", "--cert", files + ".pem", "--key", files + ".key", peer
            )

        self.assertIn("not-found", connect(beta, "cluster/node-2/node").stdout)
        self.assertEqual(connect(alpha, "fake").stdout, "")
        wait_for("node 3 to say why", lambda: "doesn't name the key" in gamma.log("node-3"))

    def lost_credentials_are_recovered(self, company, *others):
        recovery = company.run("cluster recover-access cluster")
        self.assertEqual(company.attempt(f"whoami --api-key {recovery.stdout}").returncode, 77)
        for other in others:
            other.run("proposal approve --yes " + re.search(r"proposal (\w+)", recovery.stderr)[1])
        company.key = recovery.stdout.strip()
        company.log_in(company.url)
        (own,) = [entry for entry in company.json("company list") if entry["name"] == company.name]
        self.assertIn("key:" + company.key.split("_")[1], own["administrators"])

    def no_secret_was_handed_over(self, companies):
        secrets = ["PRIVATE KEY"]
        for company in companies:
            keys = [key.read_text().splitlines()[1] for key in company.folder.glob("cluster/**/*.key")]
            self.assertGreaterEqual(len(keys), 2)
            secrets += company.secrets + keys
        files = [text for company in companies for text in company.received]
        self.assertEqual(len(files), 10)
        self.assertEqual([secret for secret in secrets for text in files if secret in text], [])


class Pair(CompanyTest):
    def test_one_of_two_replaces_its_node_and_leaves(self):
        alpha, beta = (Company(self, self.root, name) for name in ["alpha", "beta"])
        created = alpha.run("cluster create cluster --node 127.0.0.1:7461:8461 --plain-http")
        alpha.note_secrets(created.stdout + created.stderr)
        alpha.start(1)
        alpha.log_in("http://127.0.0.1:8461")
        alpha.run("ocn add 073H --company Beta")
        planted = re.search(r"e164_\w+", alpha.run("key add --name planted --ocn 073H").stdout)[0]
        wait_for("node 1's key", lambda: alpha.attempt("company add alpha --yes").returncode == 0)
        self.assertIn("member company", alpha.attempt("key add --name late --ocn 073H").stderr)

        joins = [(2, alpha, "--ocn 073H --administrator ops@beta.example", ""), (3, beta, "", "--replace 2")]
        for node, member, options, replace in joins:
            fingerprint = beta.ask_to_join(member, f"127.0.0.1:746{node}:846{node}", f"--plain-http {options}")
            admission = member.json(f"cluster admit request.txt --fingerprint {fingerprint} {replace}")
            self.assertEqual(admission["state"], "approved")
            beta.finish_joining()
            beta.start(node)
            alpha.wait_for_voters({1: "alpha", node: "beta"})
            beta.log_in(f"http://127.0.0.1:846{node}")
            beta.wait_for_voters({1: "alpha", node: "beta"})
        self.assertEqual(alpha.attempt(f"whoami --api-key {planted}").returncode, 77)

        self.assertIn("The nodes that are removed: 3.", beta.run("company remove beta --dry-run").stderr)
        beta.run("company remove beta --yes")
        alpha.wait_for_voters({1: "alpha"})
        self.assertEqual([company["name"] for company in alpha.json("company list")], ["alpha"])
        wait_for("the proposals", lambda: {entry["state"] for entry in alpha.json("proposal list")} == {"done"})


class Adoption(CompanyTest):
    def test_a_released_cluster_is_shared_while_a_client_writes(self):
        alpha, beta, gamma = (Company(self, self.root, name) for name in ["alpha", "beta", "gamma"])
        with tarfile.open(RELEASED_CLUSTER) as archive:
            archive.extractall(alpha.folder / "cluster")
        alpha.key = (alpha.folder / "cluster/api-key").read_text().strip()
        urls = re.findall(r'api: "(.*)"', (alpha.folder / "cluster/node-1/node.yaml").read_text())
        released = os.environ.get("E164_RELEASED_PROGRAM")
        alpha.run("company key cluster")
        for node in (1, 2, 3):
            alpha.start(node, released or PROGRAM)
        alpha.log_in(urls[0])
        for node in (1, 2, 3):
            self.wait_until_ready(urls[node - 1])
        for node in (1, 2, 3) if released else ():
            alpha.stop(f"node-{node}")
            alpha.start(node)
            self.wait_until_ready(urls[node - 1])

        statuses, stop = [], threading.Event()
        writer = threading.Thread(target=self.write, args=(alpha, statuses, stop))
        writer.start()
        try:
            wait_for("every node's key", lambda: alpha.attempt("company add alpha --ocn 9104 --yes").returncode == 0)
            voters = {1: "alpha", 2: "alpha", 3: "alpha"}
            for old, new, company in [(2, 4, beta), (3, 5, gamma)]:
                options = f"--plain-http --administrator ops@{company.name}.example"
                fingerprint = company.ask_to_join(alpha, f"127.0.0.1:744{new}:844{new}", options)
                admission = alpha.json(f"cluster admit request.txt --fingerprint {fingerprint} --replace {old}")
                if company is gamma:
                    beta.run(f"proposal approve --yes {admission['id']}")
                company.finish_joining()
                company.start(new)
                company.log_in(f"http://127.0.0.1:844{new}")
                del voters[old]
                voters[new] = company.name
                company.wait_for_voters(voters)
                wait_for("the admission", lambda c=company: c.json("proposal list")[0]["state"] == "done")
        finally:
            stop.set()
            writer.join()
        self.assertEqual(set(statuses), {200})
        self.assertEqual(gamma.json("number show +12127361000")["cnam"], f"WRITE {len(statuses)}")
        self.assertIn("proposal", alpha.attempt("cluster remove 4").stderr)

    def test_a_store_from_before_sharing_takes_no_owners_from_its_configuration(self):
        founder = Company(self, self.root, "founder")
        with tarfile.open(RELEASED_CLUSTER) as archive:
            archive.extractall(founder.folder / "cluster")
        file = founder.folder / "cluster/node-1/node.yaml"
        owned = re.sub(r"- node: (\d)", r"\g<0>\n    company: founder\n    key: key\1", file.read_text())
        file.write_text(owned.replace("epoch: 1", "epoch: 99"))
        refusal = founder.attempt("node --config cluster/node-1/node.yaml")
        self.assertEqual(refusal.returncode, 69)
        self.assertIn("didn't join a shared cluster", refusal.stderr)

    def wait_until_ready(self, url):
        wait_for(url, lambda: self.status(urllib.request.Request(url + "/readyz")) == 200)

    def status(self, request):
        try:
            with urllib.request.urlopen(request, timeout=30) as response:
                return response.status
        except OSError as error:
            return getattr(error, "code", None)

    def write(self, company, statuses, stop):
        """Writes at one node and never retries, so that any refusal shows."""
        url, version = company.url + "/v1/numbers/+12127361000", None
        headers = {"Authorization": "Bearer " + company.key, "Content-Type": "application/json"}
        while not stop.wait(0.02):
            statuses.append(None)
            version = version or urllib.request.urlopen(urllib.request.Request(url, headers=headers)).headers["ETag"]
            body = json.dumps({"cnam": f"WRITE {len(statuses)}"}).encode()
            change = urllib.request.Request(url, body, headers | {"If-Match": version}, method="PATCH")
            with urllib.request.urlopen(change, timeout=30) as response:
                statuses[-1], version = response.status, response.headers["ETag"]
