"""Two port desks work out an order and a single port: remarks, a correction, an earlier date, and Port now."""

import datetime
import zoneinfo
from typing import NamedTuple

from browser import Page, browser
from harness import check_page, complaints
from moving_in import act_as

TWO_DESKS = "Two desks talk, correct an account, agree on an earlier date, and port now"
SCREEN = {"width": 1366, "height": 800, "deviceScaleFactor": 1, "mobile": False}
BOTTOM = "return arguments[0].getBoundingClientRect().bottom + scrollY"
QUESTION, ANSWER = "Is the account number from a recent bill?", "No, we will correct it."


class Carrier(NamedTuple):
    ocn: str
    persona: str
    route: str

    @property
    def mail(self):
        return f"ports@{self.persona}.example"


# The start of the numbers, their time zone, the losing carrier and the gaining one.
COUNTRIES = {
    "US": ("+17162402", "America/New_York",
           Carrier("9104", "verizon", "(716) 240-1000"), Carrier("073H", "telnyx", "(716) 330-4000")),
    "GB": ("+447700900", "Europe/London", Carrier("EXMP", "example", "7611"), Carrier("SMPL", "sample", "7612")),
}


class Desks:
    """Both carriers' clerks, each in a browser of their own. `look` is shown the pages on the way."""

    def __init__(self, demo, drivers, country, look):
        start, zone, self.old, self.new = COUNTRIES[country]
        self.demo, self.look = demo, look
        self.losing, self.gaining = (Page(driver, demo.address()) for driver in drivers)
        # The order has all but the last number. Its last three numbers are another customer's.
        self.numbers = [f"{start}{line}" for line in range(700, 814)]
        day = datetime.datetime.now(zoneinfo.ZoneInfo(zone)).date() + datetime.timedelta(days=2)
        self.earlier = datetime.datetime.combine(day, datetime.time(22), zoneinfo.ZoneInfo(zone))
        self.later = self.earlier + datetime.timedelta(days=14)

    def log_in(self):
        act_as(self.losing, self.old.persona)
        act_as(self.gaining, self.new.persona)

    def set_up(self):
        call, key = self.demo.call, self.demo.carrier(self.old.ocn)
        for carrier in [self.old, self.new]:
            contacts = {"contacts": [{"name": "Port Desk", "mail": carrier.mail}]}
            call("PATCH", "/v1/ocns/" + carrier.ocn, self.demo.file["apiKeys"]["systemAdministrator"], contacts)
        for name, account, numbers in [("Harbor Hotel", "7101", self.numbers[:110]),
                                       ("Pier Books", "7201", self.numbers[110:113]),
                                       ("Quay Bakery", "7301", self.numbers[113:])]:
            call("POST", "/v1/customers", key, {"name": name, "reference": account})
            allocation = {"operation": "allocate", "numbers": numbers, "fields": {"customer": account}}
            call("POST", "/v1/orders", key, allocation)
        self.log_in()

    def request(self):
        """Pastes a list in which both account numbers are wrong. Returns the pages of the order and the single port."""
        rows = [f"{number},7110,Harbor Hotel,{self.later:%Y-%m-%d}" for number in self.numbers[:113]]
        rows.append(f"{self.numbers[113]},7310,Quay Bakery,ASAP")
        page = self.gaining.open("/ports/new").paste("csv", ["Number,Account Number,Name,Port Date", *rows])
        page.press("Preview port").shows("Harbor Hotel").shows("Quay Bakery")
        self.look(page, "list")
        page.press("Port 114 numbers").shows("114 numbers submitted")
        self.look(page, "submitted")
        order, single = [link.get_attribute("pathname") for link in page.all(".port-group a")]
        assert order.startswith("/port-orders/") and single == f"/numbers/{self.numbers[113]}/port", (order, single)
        return order, single

    def talk(self, path, kind):
        self.look(self.gaining.open(path), kind + "-requested-gaining")
        self.look(self.losing.open(path), kind + "-requested-losing")
        self.losing.fill(text=QUESTION).press("Add remark").shows("Your remark was added")
        self.look(self.gaining.open("/ports").shows("Has a remark for you"), kind + "-remark-queue")
        assert remarks(self.gaining.open(path)) == [QUESTION]
        self.gaining.fill(text=ANSWER).press("Add remark").shows("Your remark was added")
        assert remarks(self.losing.open(path)) == [QUESTION, ANSWER]
        for page, other in [(self.losing, self.new), (self.gaining, self.old)]:
            assert page.find("#other-desk div").text == "Port Desk · " + other.mail
        self.look(self.losing, kind + "-remarks-losing")

    def correct(self, path, kind, account):
        assert "Matches" not in verdicts(self.losing), verdicts(self.losing)
        assert not self.losing.all("#correct-details")
        self.gaining.find("#correct-details summary").click()
        self.look(self.gaining, kind + "-correcting-gaining")
        self.gaining.fill(accountNumber=account).press("Save details").shows("The details were saved")
        self.losing.open(path).shows("details corrected")
        assert self.losing.find("#verdict [data-label=account]").text == account
        assert verdicts(self.losing)[0] == "Matches", verdicts(self.losing)
        self.look(self.losing, kind + "-corrected-losing")

    def reschedule(self, due):
        page = self.gaining
        page.find("#reschedule summary").send_keys(" ")
        # The form that resubmits rejected numbers has a field of the same name.
        page.driver.execute_script("arguments[0].value = arguments[1]", page.find("#new-due"), f"{due:%Y-%m-%dT%H:%M}")
        return page.press("Reschedule port")

    def agree_on_earlier_date(self, path, kind):
        agreed = self.due(path)
        self.look(self.losing, kind + "-approved-losing")
        self.look(self.gaining.open(path), kind + "-approved-gaining")
        assert not self.gaining.all("#correct-details")
        self.reschedule(self.earlier).shows("was asked to accept the earlier date").shows("Withdraw request")
        assert self.due(path) == agreed > self.earlier
        self.look(self.gaining, kind + "-proposal-gaining")
        self.look(self.losing.open(path).shows("asks to port earlier"), kind + "-proposal-losing")
        self.losing.press("Accept earlier date")
        assert self.due(path) == self.earlier and not self.losing.all("#earlier-date")
        self.look(self.losing, kind + "-accepted-losing")
        self.gaining.open(path).shows("You can choose Port now from")
        assert not self.gaining.all("form[action$='/now']")

    def due(self, path):
        answer = self.demo.call("GET", "/v1" + path, self.demo.carrier(self.new.ocn))
        port = answer if path.startswith("/port-orders/") else answer["number"]["port"]
        return datetime.datetime.fromisoformat(port["dueAt"])

    def port_now(self, path, kind):
        self.losing.open(path).shows("can choose Port now at any moment")
        assert not self.losing.all("form[action$='/now']")
        self.look(self.losing, kind + "-ready-losing")
        self.look(self.gaining.open("/ports").shows("You can port now"), kind + "-ready-queue")
        check_page(self.gaining, path, in_dark=False)
        assert_first_screen(self.gaining, "Port now")
        self.look(self.gaining, kind + "-ready-gaining")
        return self.gaining.press("Port now")

    def assert_route(self, number, carrier):
        page = self.gaining
        page.wait(lambda: carrier.route in page.open("/numbers/" + number).find("#route").text,
                  f"calls don't go to {carrier.route}")


def remarks(page):
    return [quote.text for quote in page.all(".timeline q")]


def verdicts(page):
    return [tag.text for tag in page.all("#verdict .tag")]


def assert_first_screen(page, label):
    """Asserts that the port's facts and its main action, which has this label, need no scrolling."""
    card = "main section[aria-live] "
    action = page.find(card + ".btn-accent")
    assert action.text == label, action.text
    for part in [page.find(card + ".facts"), *page.all("#verdict"), action]:
        bottom = page.driver.execute_script(BOTTOM, part)
        assert bottom <= SCREEN["height"], f"{part.text!r} ends at {bottom} pixels on {page.path}"


def work(desks):
    losing, gaining, numbers, look = desks.losing, desks.gaining, desks.numbers, desks.look
    desks.set_up()
    order, single = desks.request()

    desks.talk(order, "order")
    desks.correct(order, "order", "7101")
    losing.shows("110 numbers belong to Harbor Hotel and match. 3 numbers belong to another customer.")
    assert_first_screen(losing, "Approve 110, reject 3")
    losing.press("Approve 110, reject 3").shows("Port of 110 of 113 numbers")
    desks.agree_on_earlier_date(order, "order")

    desks.talk(single, "port")
    assert not losing.all("#port-actions .btn-accent"), "the page recommends approving a wrong account number"
    desks.correct(single, "port", "7301")
    # A single port is due so soon that an earlier date would leave no time for Port now.
    desks.reschedule(desks.later).shows("The port is due on")
    assert desks.due(single) == desks.later
    look(gaining, "port-postponed-gaining")
    check_page(losing, single, in_dark=False)
    assert_first_screen(losing, "Approve port")
    losing.press("Approve port").shows("The port is approved").open(single)
    assert [button.text for button in losing.all("#port button")] == ["Stop port for the customer", "Dispute port"]
    desks.agree_on_earlier_date(single, "port")

    noon = desks.earlier.replace(hour=12)
    desks.demo.set_clocks(noon)
    # The end of the session shows that the clocks have followed.
    gaining.wait(lambda: "/login" in gaining.open(single).path, "the session outlasts two days")
    desks.log_in()
    desks.assert_route(numbers[113], desks.old)
    desks.port_now(single, "port").shows("is now with")
    look(gaining, "port-completed-gaining")
    desks.assert_route(numbers[113], desks.new)
    look(gaining, "number-ported")

    desks.port_now(order, "order").shows("The numbers port in one minute")
    look(gaining, "order-started-gaining")
    desks.assert_route(numbers[0], desks.old)
    due = desks.due(order)
    assert due < noon + datetime.timedelta(hours=1), due
    desks.demo.set_clocks(due)
    for number, carrier in [(numbers[0], desks.new), (numbers[109], desks.new), (numbers[110], desks.old)]:
        desks.assert_route(number, carrier)
    gaining.open(order).wait(lambda: gaining.find("#port .card-head .tag").text == "Completed", "it is not done")
    look(gaining, "order-completed-gaining")
    assert not complaints(losing.driver) and not complaints(gaining.driver)


def work_ports_out(demo, country, look=lambda page, name: None):
    """Needs a demo with sample data and clocks of its own, which it leaves two days ahead."""
    with browser() as losing, browser() as gaining:
        for driver in [losing, gaining]:
            driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", SCREEN)
        work(Desks(demo, [losing, gaining], country, look))
