"""Logging in with a company's account: OpenID Connect, against a provider of PyPI's."""

import json
import os
import re
import subprocess
import time
import urllib.request

from browser import PATIENCE, reserve_ports
from harness import test

PROVIDER = ".build/axe/bin/oidc-provider-mock"
REACHED = re.compile("http[^ ]+/login/program[^ ]+")


class Provider:
    """A provider on loopback that logs in one person."""

    def __init__(self, mail):
        self.port = reserve_ports()
        self.issuer = f"http://127.0.0.1:{self.port}"
        claims = json.dumps({"sub": "42", "email": mail, "email_verified": True})
        self.process = subprocess.Popen([PROVIDER, "--port", str(self.port), "--require-nonce", "--user-claims", claims],
                                        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        deadline = time.monotonic() + PATIENCE
        while True:
            try:
                with urllib.request.urlopen(self.issuer + "/jwks", timeout=PATIENCE):
                    return
            except OSError:
                assert self.process.poll() is None and time.monotonic() < deadline, "the provider does not start"
                time.sleep(0.1)

    def stop(self):
        self.process.terminate()
        self.process.wait(PATIENCE)


def company_tests(demo, person, pages):
    @test("A company's people log in with its account, at every node and from the command line, until it is removed")
    def _():
        manager = demo.account("ocnManager")
        provider = Provider(manager["mail"])
        try:
            log_in(demo, person, pages["systemAdministrator"], manager, provider)
        finally:
            provider.stop()


def log_in(demo, person, administrator, manager, provider):
    carrier = "/ocns/" + manager["ocn"]
    administrator.open(carrier).fill(issuer=provider.issuer, clientID="registry", clientSecret="secret",
                                     mailDomains=manager["mail"].partition("@")[2])
    administrator.click(administrator.find("[action$='/identity-provider'] button")).shows("Saved")
    administrator.press("Test connection").shows("Connection successful")

    page = person(node=2)
    # The provider's pages want a style sheet from the internet.
    page.driver.execute_cdp_cmd("Network.enable", {})
    page.driver.execute_cdp_cmd("Network.setBlockedURLs", {"urls": ["*jsdelivr*"]})

    def authorize():
        page.wait(lambda: page.driver.current_url.startswith(provider.issuer), "the console does not lead to the provider")
        page.click(next(button for button in page.all("button") if button.text == "42"))

    # Somebody with a program that waits, who has not logged in yet.
    program = subprocess.Popen(
        [demo.program, "login", "--browser", "--node", demo.address(2)], stderr=subprocess.PIPE, text=True,
        env={"XDG_CONFIG_HOME": demo.folder.name, "PATH": os.environ["PATH"]})
    while not (address := REACHED.search(program.stderr.readline())):
        pass
    page.driver.get(address.group().strip())
    page.press("Log in with your company").fill(mail=manager["mail"]).press("Continue")
    authorize()
    page.shows("is requesting access as").press("Allow access")
    page.wait(lambda: "You are logged in" in page.driver.page_source, "the browser does not go back to the program")
    assert manager["mail"] in program.stderr.read() and program.wait() == 0
    page.open("/me").shows("Command line").shows("company")

    administrator.open(carrier)
    administrator.click(administrator.find("[action$='/identity-provider/remove'] button")).shows("Removed")
    page.open("/me")
    page.wait(lambda: "/login" in page.path, "the session goes on without the provider")
