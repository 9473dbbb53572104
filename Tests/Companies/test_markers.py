"""One company tries the product alone, as the README says, and then admits a competitor."""

import datetime
import itertools
import json
import re
import tempfile
import unittest
import urllib.error
import urllib.request
from pathlib import Path

from company import Company, open_network, wait_for

CONTRACT = json.loads((Path(__file__).parents[2] / "docs/reference/openapi.json").read_text())
NUMBER, PORTED, CLERK = "+12127360001", "+12127360002", "marker0000@clerk.example"
PRIVACIES = ("personal", "audited", "private")
# What the API hides from another carrier, and the table in SECURITY.md lists as readable.
READABLE = [
    r"/port\S*(/routing | (numberR|r)outing\S*\.)(cnam|reachability)",
    r"/v1/(numbers/\{number\}(/allocate)? |orders fields\.)(cnam|bsp|reachability)",
    r"/v1/ocns/\{ocn\} contacts",
    r"/v1/block-requests\S* (purpose|place|reason)",
    r"/v1/ocns/\{ocn\}/identity-provider (issuer|clientID)",
    r"/v1/fields\S* (name|description)",
]
# These would share the cluster, or store nothing.
LEFT_OUT = ("/v1/companies", "/v1/admissions", "/v1/cluster", "/v1/session", "/v1/messages", "/v1/numbers/lookup")


def setUpModule():
    open_network()


def call(company, key, method, path, body=None):
    headers = {"Authorization": f"Bearer {key}", "Content-Type": "application/json"}
    data = None if body is None else json.dumps(body).encode()
    try:
        with urllib.request.urlopen(urllib.request.Request(company.url + path, data, headers, method=method)) as reply:
            return reply.read().decode(errors="replace")
    except urllib.error.HTTPError as refusal:
        refusal.close()
        return None


def text_fields(schema):
    """Yields the place of each text in a request, however deeply it is nested."""
    if "$ref" in schema:
        schema = CONTRACT["components"]["schemas"][schema["$ref"].split("/")[-1]]
    if "string" in schema.get("type", "") and "enum" not in schema:
        yield ()
    for option in schema.get("oneOf", []) + schema.get("anyOf", []):
        yield from text_fields(option)
    if "items" in schema:
        yield from ((0, *place) for place in text_fields(schema["items"]))
    for name, member in schema.get("properties", {}).items():
        yield from ((name, *place) for place in text_fields(member))


def setting(body, place, text):
    if not place:
        return text
    if place[0] == 0:
        return [setting((body or [None])[0], place[1:], text)]
    return {**(body or {}), place[0]: setting((body or {}).get(place[0]), place[1:], text)}


class Markers(unittest.TestCase):
    def test_a_newcomer_gets_nothing_that_the_api_hides(self):
        root = self.enterContext(tempfile.TemporaryDirectory())
        alpha, beta = Company(self, root, "alpha"), Company(self, root, "beta")
        self.alpha = alpha
        self.counter = itertools.count(1000)
        self.set_up_alone()
        markers = self.store_markers()
        self.assertGreater(len(markers), 100, sorted(markers.values()))
        before = self.markers_in(alpha.folder / alpha.json("cluster backup")["file"])
        self.assertLessEqual({"marker0000", "marker0001"}, before)

        options = "--ocn 073H --administrator ops@beta.example"
        fingerprint = beta.ask_to_join(alpha, "127.0.0.1:7452:8452 --plain-http", options)
        admission = alpha.run(f"cluster admit request.txt --fingerprint {fingerprint} --yes")
        self.assertIn("Private data is being sealed first", admission.stderr)
        self.assertRegex(admission.stdout, r"its carriers +6529, 9104")
        beta.finish_joining()
        beta.start(2)
        beta.log_in("http://127.0.0.1:8452")
        beta.wait_for_voters({1: "founder", 2: "beta"})
        for company in (alpha, beta):
            wait_for("the sealing", lambda c=company: {row["privateData"] for row in c.json("company list")} == {"Sealed."})
            company.run("cluster verify")

        beta.json("cluster backup")
        found = self.markers_in(*beta.folder.rglob("*")) - self.markers_shown_to(beta)
        leaks = sorted(markers[marker] for marker in found)
        self.assertEqual([leak for leak in leaks if not re.search("|".join(READABLE), leak)], [])
        self.assertEqual([row for row in READABLE if not any(re.search(row, leak) for leak in leaks)], [])
        history = alpha.run(f"number history {NUMBER} --verify --api-key {self.keys[0]}").stdout
        self.assertIn(CLERK, history)
        self.assertLessEqual({m for m in before if "PATCH /v1/numbers/{number} " in markers[m]}, self.found(history))

    def set_up_alone(self):
        alpha = self.alpha
        created = alpha.run("cluster create cluster --node 127.0.0.1:7451:8451 --plain-http")
        alpha.note_secrets(created.stdout + created.stderr)
        alpha.start(1)
        alpha.log_in("http://127.0.0.1:8451")
        alpha.run("area add 212 --place NY")
        for place, ocn in enumerate(["9104", "6529", "073H"]):
            alpha.run(f"ocn add {ocn} --company Carrier{ocn} --lrn +1212555000{place} --subscriber-ports")
        account = {"mail": CLERK, "name": "marker0001", "role": "carrier", "ocn": "9104"}
        self.must("POST", "/v1/accounts", account)
        code = self.must("POST", f"/v1/accounts/{CLERK}/invite", {})["code"]
        login = {"mail": CLERK, "password": "a long enough password"}
        self.must("POST", f"/v1/accounts/{CLERK}/reset", {"code": code, "password": login["password"]})
        other = alpha.json("key add --name other --ocn 6529")["token"]
        manager = alpha.json("key add --name manager --ocn 9104 --role ocnManager")["token"]
        self.keys = [self.must("POST", "/v1/session", login)["token"], manager, other, alpha.key]
        for number in (NUMBER, PORTED):
            self.must("POST", f"/v1/numbers/{number}/allocate", {}, self.keys[0])
        for privacy in PRIVACIES:
            self.must("POST", "/v1/fields", {"name": f"is_{privacy}", "privacy": privacy, "survivesPort": privacy == "personal"})

    def must(self, method, path, body, key=None):
        answer = call(self.alpha, key or self.alpha.key, method, path, body)
        self.assertIsNotNone(answer, path)
        return json.loads(answer or "{}")

    def free_number(self):
        return f"+1212737{next(self.counter)}"

    def own_number(self):
        self.must("POST", f"/v1/numbers/{(number := self.free_number())}/allocate", {}, self.keys[0])
        return number

    def request_for(self, route):
        """Returns a new target of a route, and the least that a request to it needs."""
        clerk, manager, other, _ = self.keys
        due = datetime.datetime.now(datetime.UTC) + datetime.timedelta(days=14)
        order = {"numbers": [self.own_number()], "dueAt": f"{due:%FT%TZ}"} if "port-" in route else {}
        wish = {"areaCode": "212", "purpose": "Growth"}
        bodies = {
            "/v1/port-ins": order,
            "/v1/orders": {"operation": "update", "where": {"state": "assigned"}, "job": True},
            "/v1/customers": {"name": "Customer"},
            "/v1/accounts": {"mail": f"user{next(self.counter)}@clerk.example", "name": "User", "role": "carrier"},
            "/v1/api-keys": {"name": "Key", "role": "carrier"},
            "/v1/hooks": {"url": "https://hooks.invalid/", "ocn": "9104"},
            "/v1/block-requests": wish,
            "/v1/fields": {"name": f"field{next(self.counter)}", "privacy": "private"},
            "/v1/ocns/{ocn}/identity-provider": {"issuer": "https://login.invalid", "clientID": "client"},
        }
        body = bodies.get(route, {"cause": "not-authorised"} if route.endswith(("reject", "dispute")) else {})
        target = re.match(r"(/v1/[\w-]+)/\{", route)
        if not target:
            return route, body
        name = {"/v1/ocns": "9104", "/v1/numbers": NUMBER, "/v1/accounts": CLERK, "/v1/fields": "is_private"}.get(target[1])
        if route.endswith("allocate"):
            name = self.free_number()
        elif route.startswith("/v1/numbers/{number}/port"):
            name = self.own_number()
            if not route.endswith("port"):
                self.must("POST", f"/v1/numbers/{name}/port", {}, other)
        elif target[1] == "/v1/port-orders":
            name = json.loads(call(self.alpha, other, "POST", "/v1/port-ins", order))["groups"][0]["order"]
        elif not name and target[1] in bodies:
            key = clerk if target[1] == "/v1/block-requests" else manager
            name = json.loads(call(self.alpha, key, "POST", target[1], bodies[target[1]]) or "{}").get("id")
        return re.sub(r"\{\w+\}", name or "none", route), body

    def store_markers(self):
        """Puts a marker into every text of every request in the contract that takes one, and says where each went."""
        markers = {"marker0000": "an author's address", "marker0001": "an account's name"}
        for route, methods in CONTRACT["paths"].items():
            for method in {"post", "patch"} & set(methods) if not route.startswith(LEFT_OUT) else []:
                schema = methods[method].get("requestBody", {}).get("content", {}).get("application/json", {})
                places = set(text_fields(schema.get("schema", {})))
                if route == "/v1/numbers/{number}":
                    places |= {("custom", f"is_{privacy}") for privacy in PRIVACIES}
                for place in sorted(places, key=str):
                    marker = f"marker{next(self.counter)}"
                    path, body = self.request_for(route)
                    texts = [marker, f"{marker}@marker.example", f"https://{marker}.invalid"]
                    if any(
                        call(self.alpha, key, method.upper(), path, setting(body, place, text)) is not None
                        for text in texts
                        for key in (self.keys[2:] + self.keys if "/port-" in route else self.keys)
                    ):
                        markers[marker] = f"{method.upper()} {route} {'.'.join(map(str, place))}"
        return markers

    def markers_shown_to(self, company):
        key = company.json("key add --name reader --ocn 073H")["token"]
        numbers = self.alpha.run("number list --quiet --ocn 9104").stdout.split()
        paths = ["/v1/ocns", "/v1/area-codes"] + [f"/v1/ocns/{ocn}/history" for ocn in ("9104", "6529")]
        paths += [f"/v1/numbers/{number}{part}" for number in numbers for part in ("", "/history")]
        return self.found(" ".join(call(company, key, "GET", path) or "" for path in paths))

    def markers_in(self, *files):
        """A running node has its latest rows in its write-ahead log, which is not compressed."""
        return self.found(" ".join(file.read_bytes().decode("latin-1") for file in files if file.is_file()))

    @staticmethod
    def found(text):
        return set(re.findall(r"marker\d{4}", text.lower()))
