"""Forms that keep their work: through a confirmation, an ended session and a node that dies."""

import os
import urllib.parse
import urllib.request

from browser import PATIENCE, Page
from harness import test

NUMBERS = [f"+1212560{n:04}" for n in range(10)]


def look(page: Page, name: str) -> None:
    """Saves the page at desktop and phone width, if E164_SCREENSHOTS names a folder."""
    if folder := os.environ.get("E164_SCREENSHOTS"):
        page.driver.save_screenshot(f"{folder}/{name}.png")
        phone = {"width": 390, "height": 844, "deviceScaleFactor": 1, "mobile": True}
        page.driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", phone)
        page.driver.save_screenshot(f"{folder}/{name}-phone.png")
        page.driver.execute_cdp_cmd("Emulation.clearDeviceMetricsOverride", {})


def end_session(page: Page) -> None:
    """Ends the session behind the browser's back, so that the browser keeps its cookie, as it does after an hour."""
    body = urllib.parse.urlencode({"token": page.find("input[name=token]").get_attribute("value")}).encode()
    cookie = "e164_session=" + page.driver.get_cookie("e164_session")["value"]
    request = urllib.request.Request(page.base + "/logout", body, {"Cookie": cookie})
    urllib.request.urlopen(request, timeout=PATIENCE).close()


def form_tests(demo, person):
    @test("Forms: a bulk change picks its customer by name, and shows old and new values before it asks")
    def _():
        key = demo.carrier("9104")
        demo.call("POST", "/v1/customers", key, {"name": "Zephyr Foods"})
        demo.call("POST", "/v1/orders", key, {"operation": "allocate", "numbers": NUMBERS, "fields": {"cnam": "OLD"}})
        page = person("carrier").open("/numbers?q=212560&sort=-number").shows("10 numbers")
        look(page, "numbers")
        page.tick(NUMBERS[0]).tick(NUMBERS[1]).fill(field="customer", value="zeph")
        page.wait(lambda: "Zephyr Foods" in page.find("#picker-choices option").get_attribute("value"), "no suggestion")
        page.fill(value="zephyr").press("Preview changes").shows("Set Customer to “Zephyr Foods”")
        page.press("Update 2 numbers").shows("Results")
        page.open("/numbers?q=212560").find("[data-tick]").click()
        page.press("Preview changes").shows("Erase the Caller name field").shows("existing value on 10 numbers")
        look(page, "preview")
        page.press("Cancel").shows("OLD")
        look(page.open("/customers").shows("2 numbers"), "customers")
        look(page.open("/jobs").shows("Update Customer").shows("10 of 10 changed"), "jobs")

    @test("Forms: after its session has ended, a form comes back filled in")
    def _():
        account = demo.account("carrier")
        page = person("carrier").open("/find?areaCode=212").fill(count="7", tags="kept")
        end_session(page)
        page.press("Preview changes").shows("Your session has ended")
        page.fill(name=account["mail"], password=account["password"]).press("Log in").shows("back in the form")
        look(page, "restored")
        page.press("Preview changes").shows("Set Tags to “kept”").shows("Allocate 7 numbers")
        look(page.open("/numbers/" + NUMBERS[0]), "number")

    @test("Forms: a page says that its node has died, and a preview is gone when the node is back")
    def _():
        page = person("carrier", node=3).open("/import")
        page.paste("csv", ["number", "+12125610000"]).press("Preview changes").shows("1 new")
        demo.kill(3)
        try:
            page.shows("Node n3 is not responding")
            assert page.all(".node .dot-bad")
            look(page, "node-down")
        finally:
            demo.revive(3)
        page.wait(lambda: page.all(".node .dot-ok"), "the page does not notice that its node is back")
        page.press("Import numbers").shows("Upload the file again")
