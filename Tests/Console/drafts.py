"""A form's draft follows its user from a node that died to another one."""

from collections.abc import Callable

from browser import Demo, Page
from forms import look
from harness import test

PIN = "4711-0815-2718-3"


def ready(page: Page) -> Page:
    """Waits until the page has its key and has dealt with any draft."""
    page.wait(lambda: page.all("body[data-drafts=on]"), "the page gets no key for drafts")
    return page


def value(page: Page, name: str) -> str:
    return str(page.find(f"main form[method=post] [name='{name}']").get_attribute("value"))


def follow(page: Page, address: str) -> None:
    """Follows the banner's link to a node."""
    page.click(page.find(f"#node-down a[href^='{address}']"))
    page.base = address


def draft_tests(demo: Demo, person: Callable[..., Page]) -> None:
    @test("Drafts: a form comes along to another node without its PIN, across a login, and only for its user")
    def _() -> None:
        order = ready(person("carrier", node=3).open("/ports/new"))
        order.unfold().fill(csv="646-555-0123", reference="PON-7", pin=PIN)
        port = ready(person("carrier", node=3).open("/ports/new")).fill(csv="+16465550124", pin=PIN)
        long = ready(person("carrier", node=3).open("/ports/new")).fill(name="LONG")
        long.paste("csv", [f"+1212562{n:04}" for n in range(5_000)])
        bulk = person("carrier", node=3).open("/numbers?areaCode=212")
        bulk.driver.execute_script("document.querySelector('#actions [name=all]').click()")
        demo.kill(3)
        try:
            for page in order, port, long, bulk:
                page.shows("Node n3 is not responding")
            follow(order, demo.address(1))
            # Nodes on different hosts don't share the session's cookie.
            port.driver.delete_all_cookies()
            follow(port, demo.address(2))
            follow(long, demo.address(1))
            follow(bulk, demo.address(1))
        finally:
            demo.revive(3)

        ready(order).shows("fill in “Porting PIN (optional)” again")
        look(order, "draft")
        assert [value(order, name) for name in ("csv", "reference", "pin")] == ["646-555-0123", "PON-7", "••••"]
        assert order.path == "/ports/new"

        ready(long).shows("fill in “Numbers or ranges” again")
        assert [value(long, name) for name in ("name", "csv")] == ["LONG", ""]

        # The filter stays behind, so "All matching" would now mean every number.
        assert bulk.driver.execute_script("return sessionStorage.getItem('draft')") is None
        assert not bulk.find("#actions [name=all]").is_selected()

        draft = port.driver.execute_script("return sessionStorage.getItem('draft')")
        account = demo.account("carrier")
        ready(port.fill(name=account["mail"], password=account["password"]).press("Log in")).shows("back in this form")
        assert value(port, "csv") == "+16465550124"
        port.press("Preview port").shows("must be entered again")

        other = ready(person("ocnManager").open("/ports/new#draft=" + draft))
        assert not value(other, "csv") and not other.all("#draft-note")
