"""A Saturday night: a firm's 300 numbers go to another carrier at 22:00, while a node dies a minute before."""

import datetime
import zoneinfo

from browser import Demo, Page, browser

# A winter's evening where the numbers are.
EVENING = datetime.datetime(2027, 1, 16, 21, 20, tzinfo=zoneinfo.ZoneInfo("America/New_York"))
NUMBERS = [f"+1212556{line:04}" for line in range(300)]
WRONG = NUMBERS[7]


def saturday(program, look=lambda page, name: None):
    """The whole story, each step by whoever does it, in a browser of their own. `look`: is shown the pages on the way."""
    demo = Demo(program, now=EVENING)
    drivers = []

    def person(account=None):
        drivers.append(browser(width=1440))
        page = Page(drivers[-1], demo.address())
        return page.log_in(account) if account else page

    def invited(page, name, mail):
        """Somebody who was just invited on a page, logged in with a new password."""
        page.shows("shown only once")
        guest = person().open("/register")
        guest.fill(name=mail, code=page.find("#secret").text, password=f"words of {name}", again=f"words of {name}")
        guest.press("Set password").fill(name=mail, password=f"words of {name}").press("Log in")
        return guest

    try:
        administrator = person(demo.account("systemAdministrator")).open("/people")
        administrator.fill(mail="tom@telnyx.example", name="Tom", ocn="073H").press("Invite user")
        gaining = invited(administrator, "Tom", "tom@telnyx.example")
        losing = person(demo.account("carrier"))
        firm = take_over(losing, invited, look)
        path = order(gaining, look)
        answer(losing, gaining, firm, path, look)
        move(demo, administrator, gaining, losing, firm, path, look)
    finally:
        for driver in drivers:
            driver.quit()
        demo.stop()


def take_over(losing, invited, look):
    """A carrier gets the firm's numbers, and the firm's own people look after them."""
    losing.open("/customers").fill(name="Acme Corp", reference="K-100").press("Add customer").shows("Added.")
    losing.open("/import").paste("csv", ["number,cnam,customer"] + [f"{number},ACME CORP,K-100" for number in NUMBERS])
    losing.press("Preview changes").shows("Preview of changes").shows("300")
    look(losing, "import")
    losing.press("Import numbers").shows("Results")
    losing.open("/customers").find("#results tbody a").click()
    losing.shows("(212) 556-0000")
    look(losing, "customer")
    losing.fill(mail="ann@acme.example", name="Ann").press("Invite user")
    firm = invited(losing, "Ann", "ann@acme.example").shows("My numbers").shows("(212) 556-0000")
    look(firm, "my-numbers")
    return firm


def order(gaining, look):
    """Another carrier orders them, after a check that finds one that nobody has; the address of the order."""
    gaining.open("/ports").press("Port in").unfold().paste("csv", NUMBERS + ["+12125569999"])
    gaining.fill(due="2027-01-16T22:00", reference="PO-7", name="Acme Corp", accountNumber="4711")
    gaining.press("Preview port").shows("The number is not assigned").shows("Sat, Jan 16, 10:00 PM ET")
    look(gaining, "order-checked")
    gaining.press("Port 300 numbers").shows("The port of 300 numbers is awaiting a response").shows("Verizon New York")
    look(gaining, "ordered")
    return gaining.path


def answer(losing, gaining, firm, path, look):
    """The losing desk rejects one number, which is ordered again with the right account, and agrees to all others."""
    firm.open("/my-numbers").shows("Telnyx LLC has asked to port 300 of your numbers on Sat, Jan 16, 10:00 PM ET")
    look(firm, "my-numbers-asked-for")
    losing.open("/ports").shows("Approve or reject")
    look(losing, "losing-desk")
    losing.click(losing.find(".port-table tbody a")).find("#pick-numbers summary").click()
    losing.fill(cause="account-number-mismatch", csv=WRONG)
    losing.press("Reject numbers").shows("1 number rejected").shows("The account number does not match")
    look(losing, "rejected")
    gaining.open(path).fill(accountNumber="4712")
    look(gaining, "corrected")
    gaining.press("Resubmit port").shows("is awaiting a response").shows("corrects an earlier one")
    for address in [link.get_attribute("href") for link in losing.open("/ports").all(".port-table tbody a")]:
        losing.driver.get(address)
        (losing.approve_anyway() if losing.all("#pick-numbers") else losing.press("Approve port")).shows("The port is approved")
    look(losing, "agreed")
    gaining.open("/ports").shows("Order for 299 of 300 numbers")
    look(gaining, "gaining-desk")


def move(demo, administrator, gaining, losing, firm, path, look):
    """A node dies at 21:59. At 22:00 all numbers have moved, at the others and at that one, once it is back."""
    key = demo.carrier("073H")

    def held(node):
        return {row["number"] for row in demo.call("GET", "/v1/numbers?limit=500", key, node=node)["items"]}

    gaining.base = administrator.base = demo.address(2)
    losing.base = firm.base = demo.address(3)
    demo.set_clocks(EVENING.replace(minute=59))
    demo.kill(1)
    # Clocks follow within a tenth of a second.
    gaining.wait(lambda: "can no longer be stopped" in gaining.open(path).text, "the order is not closed")
    look(gaining, "about-to-move")
    administrator.open("/cluster").shows("2 of 3 nodes are online")
    look(administrator, "cluster")
    assert not held(2) and not held(3), "numbers moved before their time"
    demo.set_clocks(EVENING.replace(minute=59, second=58))
    # The page follows by itself.
    gaining.shows("Completed")
    look(gaining, "moved")
    demo.revive(1)
    for node in [1, 2, 3]:
        gaining.wait(lambda: held(node) == set(NUMBERS), f"not all numbers have moved at node {node}")
    gaining.open("/numbers").shows("(212) 556-0007")
    look(gaining, "gaining-numbers")
    losing.open("/numbers?q=acme").shows("No numbers match")
    firm.open("/my-numbers").shows("No numbers yet")
    look(firm, "my-numbers-after")
