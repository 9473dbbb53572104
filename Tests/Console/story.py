"""The demo's checklist, followed as a newcomer would, and the absence of its logins on a normal node."""

import datetime
import subprocess
import sys
from collections.abc import Callable
from contextlib import closing
from http.client import HTTPConnection
from typing import NamedTuple
from urllib.parse import urlsplit

from browser import PATIENCE, Demo, Page, browser
from harness import WORDS, check_page, test
from moving_in import MOVING_IN, move_in
from two_desks import TWO_DESKS, work_ports_out

# The most clicks that a port may take from the first page. Focusing a field counts as one.
CLICKS = 5
STORY = "The demo's checklist leads to a port in at most five clicks, and on to its end"
NORMAL = "A normal node has no one-click login, even with the configuration of the demo's checklist"
COUNT_CLICKS = "addEventListener('click', () => localStorage.clicks = Number(localStorage.clicks ?? 0) + 1, true)"


class Cast(NamedTuple):
    """What differs between the demo's countries."""

    country: str
    pin: str
    losing: str
    gaining: str
    routes: tuple[str, str]


CASTS = [
    Cast("US", "PIN", "Verizon", "Telnyx", ("+17162401000", "+17163304000")),
    Cast("GB", "PAC", "Example Mobile", "Sample Telecom", ("7611", "7612")),
]


def port_a_number(page: Page, look: Callable[[str], None], cast: Cast) -> None:
    """Goes from the first page to the completed port."""
    page.open("/")
    look("start")
    page.press("Pick a number")
    look("pick")
    page.click(page.find(".demo-numbers button")).shows("Step 2 of 6")
    look("number")
    page.press(f"Generate {cast.pin}").shows("Step 3 of 6")
    look("pin")
    follow(page, f"Continue as {cast.gaining}").shows("1 number can be ported").shows(f"You now work for {cast.gaining}")
    look("request")
    page.click(page.find("#port-results .btn-accent")).shows("Step 4 of 6")
    look("ported")


def follow(page: Page, label: str) -> Page:
    """Clicks a button of the bar that shows the next step."""
    page.click(next(button for button in page.all("#demo-guide button") if button.text == label))
    return page


def follow_checklist(page: Page, look: Callable[[str], None], cast: Cast = CASTS[0]) -> None:
    """Follows all steps. `look` is called with a name for each page on the way."""
    page.driver.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", {"source": COUNT_CLICKS})
    port_a_number(page, look, cast)
    clicks = int(page.driver.execute_script("return localStorage.clicks"))
    print(f"      the port took {clicks} clicks", flush=True)
    assert clicks <= CLICKS
    follow(page, "Show the route")
    look("route")
    before, now = page.find("#route-before").text, page.find("#route-now").text
    assert cast.losing in before and cast.routes[0] in before, page.text
    assert cast.gaining in now and cast.routes[1] in now, page.text
    assert page.find("#dig").text.startswith("dig @127.0.0.1"), page.text
    follow(page, "Open the experiment").shows("Disconnect node n3")
    look("experiment")
    page.click(page.all("button[name=cut]")[-1]).shows("Step 6 of 6")
    page.click(page.find("#race-form .btn-accent")).shows("Checklist complete")
    look("race")
    assert "available" in page.all(".node-card")[-1].text and "ballot" not in page.find("#verdict strong").text, page.text
    page.click(page.find("button[name=cut][value='0']")).shows("has learned who won").shows("Every node knows who got")
    assert "assigned" in page.all(".node-card")[-1].text and "Reconnect node" not in page.text, page.text
    look("recovery")
    page.click(page.find("#recovery button")).shows("made-up billing file").press("Preview changes")
    page.shows("7 new, 1 already disconnected, 3 customers").press("Import numbers").shows("Customers added: 3")
    page.open("/")
    look("end")
    assert len(page.all("#checklist .demo-done")) == 6, page.text


def status(address: str, host: str | None = None, body: bytes | None = None) -> int:
    # urllib asks to close the connection, for which the demo would take it for a proxy.
    url = urlsplit(address)
    with closing(HTTPConnection(url.netloc, timeout=PATIENCE)) as connection:
        headers = {"Host": host or url.netloc, "Content-Type": "application/x-www-form-urlencoded"}
        connection.request("POST" if body else "GET", url.path, body, headers)
        return connection.getresponse().status


def tell_story(demo: Demo, page: Page, cast: Cast) -> None:
    assert "sample data is missing" not in demo.output(), demo.output()
    follow_checklist(page, lambda _: None, cast)
    for path in ["/", "/login", "/demo/number", "/demo/route", f"/countries/{cast.country}", "/ocns", "/ports"]:
        check_page(page, path)
    for persona in [button.get_attribute("value") for button in page.all(".demo-personas button")]:
        page.find(".demo-personas summary").click()
        page.click(page.find(f".demo-personas [value='{persona}']"))
        assert page.find(".demo-personas [aria-current]").get_attribute("value") == persona, page.text
    for persona in [name.split()[0].lower() for name in (cast.losing, cast.gaining)]:
        page.click(page.find(f".demo-personas [value='{persona}']")).open("/home")
        assert len(page.all("#attention tbody tr")) == 2 and page.find("#total-blocks .figure").text != "0", page.text
    page.open("/").press("Start over").shows("Step 1 of 6")
    port_a_number(page, lambda _: None, cast)
    assert status(demo.address() + "/demo/number", host="elsewhere.example") == 403


def visit_normal_node(demo: Demo, page: Page) -> None:
    page.base = demo.address(3)
    demo.kill(3)
    page.wait(lambda: "Node 3 exited" in demo.output(), "the node does not end")
    words = [demo.program, "node", "--config", demo.data + "/cluster/node-3/node.yaml"]
    with subprocess.Popen(words, stderr=subprocess.DEVNULL) as node:
        try:
            page.wait(lambda: status(page.base + "/readyz") == 200, "the node does not start")
            for path in ["/", "/login"]:
                assert "demo-" not in page.open(path).driver.page_source and not page.all("[name=persona]")
            assert status(page.base + "/demo/login", body=b"persona=administrator") == 404
        finally:
            node.terminate()
    demo.revive(3)
    assert page.open("/login").all("main [name=persona]"), "start-node loses the one-click logins"


def story_tests() -> None:
    """Runs these tests in a demo of their own, because the other tests' demo has no sample data."""
    if WORDS and not any(word in STORY + NORMAL + MOVING_IN + TWO_DESKS for word in WORDS):
        return
    for cast in CASTS:
        run_story(cast)


def run_story(cast: Cast) -> None:
    demo = Demo(sys.argv[1], now=datetime.datetime.now(datetime.UTC), is_plain=False, country=cast.country)
    try:
        with browser() as driver:
            test(f"{STORY} ({cast.country})")(lambda: tell_story(demo, Page(driver, demo.address()), cast))
            test(f"{MOVING_IN} ({cast.country})")(lambda: move_in(demo, Page(driver, demo.address()), cast.country))
            if cast is CASTS[0]:
                test(NORMAL)(lambda: visit_normal_node(demo, Page(driver, demo.address())))
            # This one comes last, because it moves the clocks forward.
            test(f"{TWO_DESKS} ({cast.country})")(lambda: work_ports_out(demo, cast.country))
    finally:
        demo.stop()
