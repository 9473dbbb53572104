"""Three nodes on loopback, with nginx and HAProxy in front of them."""

import contextlib
import http.client
import json
import os
import re
import ssl
import subprocess
import tempfile
import time
import urllib.parse
from pathlib import Path

PACKAGING = Path(__file__).parents[2] / "packaging"
SCRIPTS = Path(__file__).parents[2] / "scripts"
PROGRAM = os.environ["E164_BINARY"]
MAIL = "ops@example.net"
# Clients have a network of their own, so that the nodes can tell them from the proxies.
CLIENT_ADDRESS = "127.0.1.2"

# What Debian's nginx.conf does around the files in conf.d. The second server has nothing but `proxy_pass`.
NGINX = """
pid nginx.pid;
events {{}}
http {{
    gzip on;
    access_log off;
    client_body_temp_path body;
    proxy_temp_path proxy;
    fastcgi_temp_path fastcgi;
    scgi_temp_path scgi;
    uwsgi_temp_path uwsgi;
    include e164.conf;
    server {{
        listen 127.0.0.1:{stock} ssl;
        ssl_certificate registry.pem;
        ssl_certificate_key registry.key;
        location / {{ proxy_pass https://127.0.0.1:{node}; }}
    }}
}}
"""


def wait(what, condition):
    """Returns the condition's first true result."""
    deadline = time.monotonic() + 30
    while time.monotonic() < deadline:
        with contextlib.suppress(ConnectionError):
            if result := condition():
                return result
        time.sleep(0.05)
    raise AssertionError(f"timed out waiting for {what}")


def reserve_ports(count: int) -> range:
    first = int(subprocess.check_output([SCRIPTS / "reserve-ports", str(os.getpid())]))
    return range(first, first + count)


class Client:
    """An API client or, without an API key, a browser."""

    def __init__(self, cluster, port, key=None):
        self.cluster, self.port = cluster, port
        self.headers = {"Authorization": f"Bearer {key}"} if key else {"Sec-Fetch-Site": "same-origin"}
        self.cookies = {}

    def open(self, path, body=None, headers=None):
        connection = http.client.HTTPSConnection(
            "127.0.0.1", self.port, timeout=20, source_address=(CLIENT_ADDRESS, 0), context=self.cluster.tls
        )
        cookies = {"Cookie": "; ".join(f"{name}={value}" for name, value in self.cookies.items())}
        self.cluster.cleanup.callback(connection.close)
        connection.request("GET" if body is None else "POST", path, body, self.headers | cookies | (headers or {}))
        response = connection.getresponse()
        for cookie in response.headers.get_all("Set-Cookie", []):
            name, value = cookie.split(";")[0].split("=", 1)
            self.cookies[name] = value
        return response

    def json(self, path):
        return json.load(self.open(path))

    def events(self, path, headers=None):
        """Opens a stream, and returns its events, each as a dictionary of its fields."""
        response = self.open(path, headers={"Accept": "text/event-stream"} | (headers or {}))
        assert response.status == 200, response.status

        def read():
            event, deadline = {}, time.monotonic() + 30
            for line in response:
                assert time.monotonic() < deadline, f"timed out reading {path}"
                if line.strip():
                    name, _, value = line.decode().partition(":")
                    event[name] = value.strip()
                else:
                    yield event
                    event = {}

        return read()

    def form(self, fields):
        page = self.open("/login" if "password" in fields else "/help").read().decode()
        token = re.search(r'name="token" value="([^"]+)"', page)
        return urllib.parse.urlencode({"token": token[1]} | fields)

    def post(self, path, form, headers=None):
        kind = {"Content-Type": "application/x-www-form-urlencoded", "Accept": "text/html"}
        return self.open(path, form, kind | (headers or {}))

    def log_in(self, headers=None):
        form = self.form({"name": MAIL, "password": self.cluster.password, "next": "/cluster"})
        return self.post("/login", form, headers)


class Cluster:
    def __init__(self, cleanup):
        self.cleanup = cleanup
        self.folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
        # Started as root, nginx runs its workers as another user.
        self.folder.chmod(0o755)
        ports = reserve_ports(9)
        self.nodes = dict(enumerate(ports[:3], 1))
        self.nginx, self.haproxy, self.stock_nginx = ports[6:]
        self.make_certificates()
        self.start_nodes(peer_ports=ports[3:6])
        self.start_proxies()

    def make_certificates(self):
        for name in ["a", "b", "c", "registry"]:
            command = f"""openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout {name}.key
                -out {name}.pem -subj /CN={name} -addext subjectAltName=DNS:{name}.example.net,IP:127.0.0.1"""
            subprocess.run(command.split(), cwd=self.folder, check=True, capture_output=True)
        for whole, parts in [
            ("ca.pem", ["a.pem", "b.pem", "c.pem", "registry.pem"]),
            ("registry-with-key.pem", ["registry.pem", "registry.key"]),
        ]:
            (self.folder / whole).write_text("".join((self.folder / part).read_text() for part in parts))
        self.tls = ssl.create_default_context(cafile=self.folder / "ca.pem")

    def start_nodes(self, peer_ports):
        places = [f"--node=127.0.0.1:{peer}:{api}" for peer, api in zip(peer_ports, self.nodes.values())]
        command = [PROGRAM, "cluster", "create", self.folder / "cluster", "--administrator", MAIL, *places]
        made = subprocess.run(command, check=True, capture_output=True, text=True)
        self.key, self.password = made.stdout.strip(), re.search(r"password (\S+)", made.stderr)[1]
        for node, name in enumerate("abc", 1):
            settings = self.folder / f"cluster/node-{node}/node.yaml"
            api = f'certificate: ../../{name}.pem\n  privateKey: ../../{name}.key\n  proxies: ["127.0.0.1"]'
            text = settings.read_text().replace("certificate: node.pem\n  privateKey: node.key", api, 1)
            settings.write_text(text + "\ndevelopment: {experiment: true}\n")
            self.start(f"node-{node}", PROGRAM, "node", "--config", settings)
        self.operators = {node: Client(self, port) for node, port in self.nodes.items()}
        self.wait_until_caught_up()
        assert self.operators[1].log_in().status == 303
        for operator in self.operators.values():
            operator.cookies = self.operators[1].cookies

    def wait_until_caught_up(self) -> None:
        nodes = ",".join(f"https://127.0.0.1:{port}" for port in self.nodes.values())
        command = [SCRIPTS / "await-cluster", PROGRAM, "--ca", self.folder / "ca.pem"]
        subprocess.run(command, check=True, env=os.environ | {"E164_NODES": nodes, "E164_API_KEY": self.key})

    def start_proxies(self):
        changes = {f"192.0.2.{node}:8441": f"127.0.0.1:{port}" for node, port in self.nodes.items()} | {
            "/etc/ssl/e164": str(self.folder),
            "listen 443": f"listen 127.0.0.1:{self.nginx}",
            "bind :443": f"bind 127.0.0.1:{self.haproxy}",
        }
        for example in [PACKAGING / "nginx/e164.conf", PACKAGING / "haproxy/e164.cfg"]:
            text = example.read_text()
            for old, new in changes.items():
                text = text.replace(old, new)
            (self.folder / example.name).write_text(text)
        (self.folder / "nginx.conf").write_text(NGINX.format(stock=self.stock_nginx, node=self.nodes[1]))
        self.start("nginx", "nginx", "-p", self.folder, "-c", "nginx.conf", "-e", "stderr", "-g", "daemon off;")
        self.start("haproxy", "haproxy", "-db", "-f", self.folder / "e164.cfg")
        for port in [self.nginx, self.haproxy]:
            wait("the proxies", lambda port=port: Client(self, port).open("/readyz").status == 200)

    def start(self, name, *command):
        with open(self.folder / f"{name}.log", "w") as log:
            environment = os.environ | {"E164_API_KEY": self.key}
            process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, env=environment)
        self.cleanup.callback(process.wait)
        self.cleanup.callback(process.terminate)
        return process

    def options(self, port):
        return ["--node", f"https://127.0.0.1:{port}", "--ca", self.folder / "ca.pem"]

    def run(self, port, *words):
        """Runs a command through one port, and returns its standard output."""
        command = [PROGRAM, *words, *self.options(port), "--api-key", self.key, "--timeout", "60"]
        done = subprocess.run(command, check=False, stdin=subprocess.DEVNULL, capture_output=True, text=True)
        assert done.returncode == 0, done.stderr
        return done.stdout

    def cut(self, node, is_cut):
        """Disconnects a node from its peers, or connects it again."""
        operator = self.operators[node]
        assert operator.post("/experiment/cut", operator.form({"node": node, "cut": int(is_cut)})).status == 303
