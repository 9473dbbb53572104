"""A losing carrier's queue: it fits the screen, and it catches another customer's numbers in an order."""

import datetime

from harness import check_page, test
from selenium.webdriver.common.keys import Keys

NUMBERS = [f"+1212587{line:04}" for line in range(18)]
VISIBLE_ROWS = "return [...document.querySelectorAll('main tbody tr')].filter(r => r.getBoundingClientRect().bottom <= 800).length"

BOTTOM = "return document.querySelector(arguments[0]).getBoundingClientRect().bottom"


def verdict_tests(demo, pages):
    @test("The losing carrier approves only the numbers of the customer that an order names")
    def _():
        losing, gaining = demo.carrier("9104"), demo.carrier("073H")
        for name, account, numbers in [("Example Dental", "6101", NUMBERS[:6]), ("Town Library", "6102", NUMBERS[6:])]:
            demo.call("POST", "/v1/customers", losing, {"name": name, "reference": account})
            demo.call("POST", "/v1/orders", losing, {"operation": "allocate", "numbers": numbers, "fields": {"customer": account}})
        due = f"{datetime.date.today() + datetime.timedelta(days=14)}T22:00:00Z"
        order = demo.call("POST", "/v1/port-ins", gaining, {"numbers": NUMBERS[:8], "dueAt": due, "accountNumber": "6101"})
        for number in NUMBERS[8:]:
            demo.call("POST", f"/v1/numbers/{number}/port", gaining, {"accountNumber": "6102"})

        page = pages["carrier"]
        screen = {"width": 1366, "height": 800, "deviceScaleFactor": 1, "mobile": False}
        page.driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", screen)
        try:
            page.wait(lambda: "11 ports" in page.open("/ports?q=212587").text, "the queue lacks the ports")
            assert page.shows("6 matching, 2 not").driver.execute_script(VISIBLE_ROWS) >= 10
            assert page.open("/port-orders/" + order["groups"][0]["order"]).driver.execute_script(BOTTOM, "#port-actions") <= 800
            assert page.open("/numbers/" + NUMBERS[0]).driver.execute_script(BOTTOM, ".number-facts") <= 800
            assert page.open("/numbers?q=2125870000-0015").shows("16 numbers").driver.execute_script(VISIBLE_ROWS) >= 12
        finally:
            page.driver.execute_cdp_cmd("Emulation.clearDeviceMetricsOverride", {})

        check_page(page, "/port-orders/" + order["groups"][0]["order"])
        page.shows("6 numbers belong to Example Dental and match. 2 numbers belong to another customer.")
        page.find("#port-actions .btn-accent").send_keys(Keys.TAB)
        assert page.driver.switch_to.active_element.value_of_css_property("outline-style") == "solid"
        page.press("Approve 6, reject 2").shows("The port of 2 numbers that didn't match was rejected")
        states = [row["state"] for row in demo.call("GET", "/v1/port-orders/" + order["groups"][0]["order"], gaining)["numbers"]]
        assert states == ["approved"] * 6 + ["rejected"] * 2, states
        for number in NUMBERS[8:]:
            demo.call("POST", f"/v1/numbers/{number}/port/cancel", gaining, {})

    @test("A clerk stops an approved port-out for a customer who calls")
    def _():
        losing, gaining, number = demo.carrier("9104"), demo.carrier("073H"), "+12125870100"
        demo.call("POST", "/v1/customers", losing, {"name": "Corner Bakery", "reference": "6103"})
        demo.call("POST", f"/v1/numbers/{number}/allocate", losing, {"customer": "6103"})
        demo.call("POST", f"/v1/numbers/{number}/port", gaining, {"name": "Corner Bakery"})
        page, path = pages["carrier"], f"/numbers/{number}/port"
        page.open(path).shows("Without an answer, 1 number is not ported")
        demo.call("POST", f"/v1{path}/approve", losing, {})
        page.open(path).press("Stop port for the customer").shows("Canceled by the losing carrier")
        assert demo.account("carrier")["mail"] in page.find("#timeline").text, page.find("#timeline").text
        assert demo.call("GET", f"/v1/numbers/{number}", losing)["ocn"] == "9104"
