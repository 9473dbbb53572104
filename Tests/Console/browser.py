"""A demo cluster and browsers for the console's tests and screenshots. scripts/test-console installs the tools."""

import json
import os
import pathlib
import re
import signal
import subprocess
import tempfile
import time
import urllib.parse
import urllib.request
import uuid

from selenium import webdriver
from selenium.webdriver.chrome.options import Options
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.common.by import By
from selenium.webdriver.support.ui import WebDriverWait

ROOT = pathlib.Path(__file__).resolve().parents[2]
# Seconds that anything may take: a busy machine with two cores is slow.
PATIENCE = 60
# Selenium's `is_displayed` takes a round trip for each element, and sends a large script each time.
IS_SHOWN = """
const isShown = element => element.checkVisibility({opacityProperty: true, visibilityProperty: true})
  && element.offsetWidth > 0 && element.offsetHeight > 0;
"""
IS_NEW = "!document.isOld && document.readyState === 'complete'"


def reserve_ports() -> int:
    return int(subprocess.check_output([ROOT / "scripts/reserve-ports", str(os.getpid())]))


class Demo:
    """`e164 demo` with three nodes on loopback, in a folder of its own.

    `now`: what the clocks of all nodes show at the start, as a datetime with its zone; the right time if left out.
    `is_plain`: whether to leave out the sample data, the one-click logins and the checklist.
    """

    def __init__(self, program, now=None, is_plain=True, country="US"):
        self.options = ["--plain"] if is_plain else ["--country", country]
        self.program = str(pathlib.Path(program).resolve())
        self.folder = tempfile.TemporaryDirectory(prefix="e164-console-")
        self.data = self.folder.name + "/demo"
        self.environment = dict(os.environ)
        if now:
            disk, control = (pathlib.Path(self.folder.name, name) for name in ["disk", "faults"])
            disk.mkdir()
            control.mkdir()
            library = subprocess.run([ROOT / "scripts/build-faults"], check=True, stdout=subprocess.PIPE, text=True).stdout
            # LD_PRELOAD splits a path at spaces.
            folder, name = os.path.split(library.strip())
            search = f"{folder}:{os.environ.get('LD_LIBRARY_PATH', '')}".rstrip(":")
            self.environment.update(LD_PRELOAD=name, LD_LIBRARY_PATH=search,
                                    E164_FAULTS_DISK=str(disk), E164_FAULTS_CONTROL=str(control))
            self.set_clocks(now)
        self.port = reserve_ports()
        self.log = open(self.folder.name + "/demo.log", "w")
        self.process = self.start()
        deadline = time.monotonic() + 240
        # The demo's page is printed when all is loaded.
        while "Ctrl-C stops" not in self.output():
            if time.monotonic() > deadline or self.process.poll() is not None:
                self.process.terminate()
                raise RuntimeError("the demo did not start:\n" + self.output())
            time.sleep(0.1)
        self.file = json.loads(pathlib.Path(self.data, "demo.json").read_text())

    def start(self):
        return subprocess.Popen(
            [self.program, "demo", "run", "--data", self.data, "--base-port", str(self.port), *self.options],
            stdout=self.log, stderr=subprocess.STDOUT, env=self.environment,
        )

    def output(self):
        return pathlib.Path(self.log.name).read_text()

    def address(self, node=1):
        return f"http://127.0.0.1:{self.port + node - 1}"

    def account(self, role):
        return next(a for a in self.file["accounts"] if a["role"] == role)

    def carrier(self, ocn):
        """A carrier's API key."""
        return next(c["apiKey"] for c in self.file["carriers"] if c["ocn"] == ocn)

    def call(self, method, path, key, body=None, node=1):
        """One request of the API, with a key; its answer."""
        request = urllib.request.Request(
            self.address(node) + urllib.parse.quote(path, safe="/?=&"), None if body is None else json.dumps(body).encode(),
            method=method, headers={"Authorization": "Bearer " + key, "Content-Type": "application/json",
                     "Idempotency-Key": uuid.uuid4().hex})
        with urllib.request.urlopen(request, timeout=PATIENCE) as response:
            return json.load(response)

    def set_clocks(self, now):
        """Has all clocks of a demo that began with clocks of its own show a time."""
        control = pathlib.Path(self.environment["E164_FAULTS_CONTROL"])
        control.joinpath("new").write_text(str(now.timestamp() - time.time()))
        control.joinpath("new").replace(control / "clock")

    def kill(self, node):
        os.kill(next(n["pid"] for n in self.file["nodes"] if n["id"] == node), signal.SIGKILL)

    def revive(self, node):
        subprocess.run([self.program, "demo", "start-node", str(node), "--data", self.data], check=True,
                       stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, env=self.environment)
        self.file = json.loads(pathlib.Path(self.data, "demo.json").read_text())
        cluster = {"E164_NODES": ",".join(n["api"] for n in self.file["nodes"]),
                   "E164_API_KEY": self.file["apiKeys"]["systemAdministrator"]}
        subprocess.run([ROOT / "scripts/await-cluster", self.program], check=True, env=self.environment | cluster)

    def stop(self):
        self.process.terminate()
        try:
            self.process.wait(30)
        except subprocess.TimeoutExpired:
            self.process.kill()
        self.log.close()
        self.folder.cleanup()


def browser(width=1280, height=900, dark=False, script=True):
    options = Options()
    # Chromium without its window starts in a fifth of the time. Debian's wrapper in /usr/bin would leave it running.
    options.binary_location = "/usr/lib/chromium/chromium-headless-shell"
    for argument in ["--no-sandbox", "--disable-gpu", "--hide-scrollbars", "--disable-dev-shm-usage",
                     "--force-prefers-reduced-motion", f"--window-size={width},{height}",
                     # These keep one renderer from page to page.
                     "--disable-site-isolation-trials", "--disable-features=RenderDocument"]:
        options.add_argument(argument)
    options.set_capability("goog:loggingPrefs", {"browser": "ALL"})
    driver = webdriver.Chrome(service=Service("/usr/bin/chromedriver"), options=options)
    driver.set_page_load_timeout(PATIENCE)
    driver.set_script_timeout(PATIENCE)
    # A browser with a window lets a Copy button do this without asking.
    driver.execute_cdp_cmd("Browser.grantPermissions", {"permissions": ["clipboardSanitizedWrite"]})
    if not script:
        driver.execute_cdp_cmd("Emulation.setScriptExecutionDisabled", {"value": True})
    if dark:
        driver.execute_cdp_cmd("Emulation.setEmulatedMedia",
                               {"features": [{"name": "prefers-color-scheme", "value": "dark"}]})
    if width < 600:
        driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride",
                               {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": True})
    return driver


class Page:
    """Short forms for what a person does."""

    def __init__(self, driver, base):
        self.driver, self.base = driver, base

    def open(self, path):
        self.driver.get(self.base + path)
        return self

    @property
    def path(self):
        return self.driver.current_url[len(self.base):]

    @property
    def text(self):
        # Selenium's own `text` works out the visibility of each element in JavaScript, which takes seconds on a long page.
        shown = self.driver.execute_script("return document.body.innerText")
        return "\n".join(filter(None, (re.sub("[ \t\xa0]+", " ", line).strip() for line in shown.split("\n"))))

    def find(self, css):
        return self.driver.find_element(By.CSS_SELECTOR, css)

    def all(self, css):
        return self.driver.find_elements(By.CSS_SELECTOR, css)

    def wait(self, what, why):
        try:
            return WebDriverWait(self.driver, PATIENCE, poll_frequency=0.05,
                                 ignored_exceptions=[Exception]).until(lambda _: what())
        except Exception:
            raise AssertionError(f"{why}, at {self.driver.current_url}:\n{self.text[:1500]}") from None

    def shows(self, text):
        self.wait(lambda: text.lower() in self.text.lower(), f"the page does not show {text!r}")
        return self

    def fill(self, **values):
        for name, value in values.items():
            # What is sent comes before what only filters.
            found = self.driver.execute_script(
                IS_SHOWN + "const field = arguments[0].flatMap(css => [...document.querySelectorAll(css)]).find(isShown);"
                "return field && [field, field.localName, field.type, field.value]",
                [f"main form[method='post'] [name='{name}']", f"main [name='{name}']"])
            assert found, f"no field {name} at {self.path}"
            field, tag, kind, present = found
            if tag == "select":
                field.find_element(By.CSS_SELECTOR, f"option[value='{value}']").click()
            elif kind == "datetime-local":
                # What is typed into it depends on the browser's language.
                self.driver.execute_script("arguments[0].value = arguments[1]", field, value)
            else:
                if present:
                    field.clear()
                field.send_keys(value)
        return self

    def paste(self, name, lines):
        """Puts many lines into a text area at once."""
        self.driver.execute_script(
            "document.querySelector(`main [name=${arguments[0]}]`).value = arguments[1]", name, "\n".join(lines))
        return self

    def unfold(self):
        """Opens the folded parts of the page's forms."""
        self.driver.execute_script("for (const part of document.querySelectorAll('main form details')) part.open = true")
        return self

    def tick(self, value):
        """Ticks the box of a row, wherever it is on the page."""
        box = self.find(f"main input[value='{value}']")
        self.driver.execute_script("arguments[0].scrollIntoView({block: 'center'})", box)
        box.click()
        return self

    def press(self, label):
        """Clicks a button of this name, and answers the question that comes before what can't be taken back."""
        found = self.driver.execute_script(
            IS_SHOWN + "return [...document.querySelectorAll('main button, main a.btn, dialog button')]"
            ".find(b => isShown(b) && b.innerText.replace(/\\s+/g, ' ').trim() === arguments[0])", label)
        assert found, f"no button {label!r} at {self.path}: {[b.text for b in self.all('main button')]}"
        return self.click(found)

    def click(self, button):
        """Clicks a button that leads to another page."""
        # The mark tells the old page from the new one, which may have the same address.
        label = self.driver.execute_script(
            "document.isOld = true; arguments[0].scrollIntoView({block: 'center', behavior: 'instant'});"
            "return arguments[0].innerText.trim()", button)
        button.click()
        # The question appears once the node has said what would be lost.
        outcome = self.wait(lambda: self.driver.execute_script(
            f"return document.querySelector('dialog[open] .btn-accent') ?? ({IS_NEW})"), f"{label} leads nowhere")
        if outcome is not True:
            outcome.click()
            self.wait(lambda: self.driver.execute_script(f"return {IS_NEW}"), f"{label} leads nowhere")
        return self

    def approve_anyway(self):
        """Approves all numbers of an order whose verdict suggests rejecting them."""
        assert self.find("#port-actions .btn-accent").text.startswith("Reject")
        for part in ["summary", "[name=all]"]:
            self.find("#pick-numbers " + part).send_keys(" ")
        return self.press("Approve numbers")

    def log_in(self, account):
        is_subscriber = account["role"] == "subscriber"
        self.open("/login?as=subscriber" if is_subscriber else "/login")
        self.fill(name=account.get("number") or account["mail"], password=account["password"]).press("Log in")
        assert "/login" not in self.path, self.text
        return self
