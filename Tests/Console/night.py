"""Nodes hold a call about a port order until the morning."""

import datetime
import sys

from browser import Demo, Page, browser
from harness import test

# Ten minutes before 8 AM in New York.
DAWN = datetime.datetime(2027, 1, 5, 12, 50, tzinfo=datetime.UTC)
DESKS, MOBILE = ["+12125880001", "+12125880002"], "+12125880003"


def night_tests():
    @test("An order at night texts a mobile at once, and rings one desk phone in the morning")
    def _():
        demo, driver = Demo(sys.argv[1], now=DAWN), browser()
        try:
            key = demo.carrier("9104")
            demo.call("POST", "/v1/customers", key, {"name": "Example Dental", "reference": "88"})
            for number in DESKS:
                demo.call("POST", f"/v1/numbers/{number}/allocate", key, {"customer": "88", "type": "landline"})
            demo.call("POST", f"/v1/numbers/{MOBILE}/allocate", key, {"type": "mobile"})
            demo.call("POST", "/v1/port-ins", demo.carrier("073H"), {"numbers": [*DESKS, MOBILE], "dueAt": "2027-01-20T22:00:00Z"})
            page = Page(driver, demo.address()).log_in(demo.account("systemAdministrator"))
            token = driver.get_cookie("e164_session")["value"]

            def told():
                phones = [item.get("telephone") for item in demo.call("GET", "/v1/outbox", token)["items"]]
                return sorted(phone for phone in phones if phone in [*DESKS, MOBILE])

            page.wait(told, "nobody is told")
            assert told() == [MOBILE], told()
            demo.set_clocks(DAWN + datetime.timedelta(minutes=10))
            page.wait(lambda: told() == [DESKS[0], MOBILE], "the call is not made in the morning")
        finally:
            driver.quit()
            demo.stop()
