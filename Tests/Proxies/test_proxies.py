"""Uses the API and the console through the example configurations in packaging/. Run scripts/test-proxies."""

import contextlib
import gzip
import itertools
import json
import unittest
from http.client import HTTPConnection

from proxied_cluster import PROGRAM, Client, Cluster, reserve_ports, wait

cleanup = contextlib.ExitStack()
numbers = (f"+1212737{line:04}" for line in itertools.count())
IMPORTED = 1500


def setUpModule():
    global cluster
    unittest.addModuleCleanup(cleanup.close)
    cluster = Cluster(cleanup)
    cluster.run(cluster.nodes[1], "area", "add", "212", "--place", "NY")
    cluster.run(cluster.nodes[1], "ocn", "add", "9104", "--company", "Example Telephone")


def allocate(port):
    number = next(numbers)
    cluster.run(port, "number", "allocate", number, "--ocn", "9104")
    return number


def first(events, **fields):
    """Returns the first event whose fields contain these texts."""
    return next(e for e in events if all(name in e and text in e[name] for name, text in fields.items()))


class Streams:
    def setUp(self):
        self.port = getattr(cluster, self.proxy)
        self.api = Client(cluster, self.port, cluster.key)
        self.browser = Client(cluster, self.port)

    def test_change_stream(self):
        events = self.api.events("/v1/changes?after=latest")
        first(events, id="-")
        first(events, data=allocate(self.port))

    def test_live_page(self):
        first(self.browser.events("/pulse"), data='"isCurrent":true')


class Everything(Streams):
    def test_login(self):
        response = self.browser.log_in({"X-Forwarded-For": "198.51.100.7", "User-Agent": self.proxy})
        self.assertEqual((response.status, response.headers["Location"]), (303, "/cluster"))
        self.assertRegex(response.headers["Set-Cookie"], "^__Host-e164_session=.*; Secure")
        self.assertEqual(self.browser.open("/cluster").status, 200)
        first(self.browser.events("/cluster/events"), data="members")
        # Rate limits use the same address.
        session = Client(cluster, self.port, self.browser.cookies["__Host-e164_session"]).json("/v1/session")
        self.assertEqual(session["session"]["network"], "127.0.1.*")

    def test_forms(self):
        self.browser.log_in()
        form = self.browser.form({"theme": "dark"})
        self.assertEqual(self.browser.post("/theme", form).status, 303)
        self.assertEqual(self.browser.post("/theme", form, {"Sec-Fetch-Site": "cross-site"}).status, 403)
        mail = f"{self.proxy}@example.net"
        account = json.dumps({"mail": mail, "name": "Operations", "ocn": "9104"})
        self.assertEqual(self.api.open("/v1/accounts", account, {"Content-Type": "application/json"}).status, 201)
        page = self.browser.post(f"/people/{mail}/invite", form, {"X-Forwarded-Host": "wrong.example"})
        self.assertTrue(f"https://127.0.0.1:{self.port}/register" in page.read().decode(), page.status)

    def test_form_that_outlasts_its_session(self):
        self.browser.log_in()
        form = self.browser.form({"csv": "x" * 2500})
        session = dict(self.browser.cookies)
        self.browser.post("/logout", self.browser.form({}))
        self.browser.cookies = session
        self.assertEqual(self.browser.post("/import", form).status, 303)
        self.assertGreater(len(self.browser.cookies["__Host-e164_form"]), 3400)
        self.assertEqual(self.browser.log_in().status, 303)

    def test_large_upload(self):
        table = f"number,ocn\n{next(numbers)},9104\n".encode().ljust(20 << 20, b"\n")
        response = self.api.open("/v1/numbers/import", table, {"Content-Type": "text/csv"})
        self.assertIn(b'"changed":1', response.read())

    def test_import_and_downloads(self):
        imported = list(itertools.islice(numbers, IMPORTED))
        table = cluster.folder / f"{self.proxy}.csv"
        table.write_text("number,ocn\n" + "".join(f"{number},9104\n" for number in imported))
        cluster.run(self.port, "number", "import", table)
        self.browser.log_in()
        for client, path, decode in [
            (self.api, "/v1/numbers/export?ocn=9104", bytes),
            (self.browser, "/numbers.csv?ocn=9104", bytes),
            (self.api, "/v1/snapshots/latest", gzip.decompress),
        ]:

            def is_complete(client=client, path=path, decode=decode):
                text = decode(client.open(path).read()).decode()
                return all(number[2:] in text for number in imported)

            wait(path, is_complete)
        self.assertIn("digest", json.loads(cluster.run(self.port, "cluster", "backup", "--format", "json")))

    def test_route_server(self):
        number = allocate(self.port)
        dns, http = (f"127.0.0.1:{port}" for port in reserve_ports(2))
        options = ["--data", cluster.folder / f"{self.proxy}-routes", "--dns", dns, "--http", http]
        server = cluster.start("route-server", PROGRAM, "route-server", *options, *cluster.options(self.port))
        self.addCleanup(server.terminate)

        def has_route():
            with contextlib.closing(HTTPConnection(http, timeout=20)) as connection:
                connection.request("GET", f"/v1/numbers/{number}/route")
                return connection.getresponse().status == 200

        wait("the route", has_route)

    def test_metrics_are_private(self):
        for path in ["/metrics", "/metrics/", "//metrics"]:
            self.assertEqual(self.browser.open(path).status, 403)

    def test_nodes_are_cut_off(self):
        node = self.api.json("/v1/cluster")["node"]
        other, last = (other for other in cluster.nodes if other != node)
        events = self.api.events("/v1/changes?after=latest&staleEvent=true")
        self.addCleanup(cluster.wait_until_caught_up)
        self.addCleanup(wait, "a ready node", lambda: self.api.open("/readyz").status == 200)
        for cut in [node, other]:
            self.addCleanup(cluster.cut, cut, False)
        cluster.cut(node, True)
        number = allocate(cluster.nodes[last])

        # As a browser does, reconnect with the last ID whenever the stream ends.
        events = list(events)
        self.assertEqual(events[-1]["event"], "stale")
        resume = {"Last-Event-ID": events[-2]["id"]}
        wait("the change", lambda: any(number in e.get("data", "") for e in self.api.events("/v1/changes", resume)))
        allocate(self.port)

        cluster.cut(other, True)
        wait("the majority to be lost", lambda: cluster.operators[last].open("/readyz").status == 503)
        # Give HAProxy's checks the time to take the last node out.
        for _ in itertools.islice(self.browser.events("/pulse"), 5):
            pass
        self.assertEqual(self.api.open("/readyz").headers["Content-Type"], "application/problem+json")
        self.assertFalse(self.api.json("/v1/changes?after=latest")["isCurrent"])


class StockNginx(Streams, unittest.TestCase):
    proxy = "stock_nginx"


class Nginx(Everything, unittest.TestCase):
    proxy = "nginx"


class HAProxy(Everything, unittest.TestCase):
    proxy = "haproxy"
