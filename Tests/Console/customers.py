"""A customer stops a port order and locks all its numbers; an OCN manager says who gets port notices."""

import datetime

from harness import check_page, test

OWN = [f"+1212557{line:04}" for line in range(53)]
OTHER = "+12125570099"


def confirm(page, label, question):
    """Clicks a button, checks the question that it asks, and confirms."""
    next(button for button in page.all("main button") if button.text.strip() == label).click()
    page.wait(lambda: page.all("dialog[open]"), f"{label} asks nothing")
    assert page.find("dialog[open] h2").text == question, page.find("dialog[open]").text
    old = page.find("html")
    page.find("dialog[open] .btn-accent").click()
    page.wait(lambda: page.find("html") != old, f"{label} leads nowhere")
    return page


def customer_tests(demo, person, look=lambda page, name: None):
    losing, gaining = demo.carrier("9104"), demo.carrier("073H")

    def order(numbers):
        due = datetime.datetime.now(datetime.UTC) + datetime.timedelta(days=14)
        body = {"numbers": numbers, "dueAt": due.strftime("%Y-%m-%dT03:00:00Z"), "reference": "PO-SECRET"}
        path = "/v1/port-orders/" + demo.call("POST", "/v1/port-ins", gaining, body)["groups"][0]["order"]
        demo.call("POST", path + "/approve", losing, {})
        return path

    @test("A customer stops a port order, and locks and unlocks all its numbers")
    def _():
        customer = demo.call("POST", "/v1/customers", losing, {"name": "Bolt Inc"})["id"]
        demo.call("POST", "/v1/orders", losing, {"operation": "allocate", "numbers": OWN, "fields": {"customer": customer}})
        demo.call("POST", "/v1/orders", losing, {"operation": "allocate", "numbers": [OTHER]})
        carrier = person("carrier").open("/customers/" + customer)
        carrier.fill(mail="bea@bolt.example", name="Bea").press("Invite user").shows("shown only once")
        account = {"role": "customer", "mail": "bea@bolt.example", "password": "words of Bea"}
        page = person().open("/register")
        page.fill(name=account["mail"], code=carrier.find("#secret").text, password=account["password"], again=account["password"])
        page.press("Set password").log_in(account)

        first = order(OWN + [OTHER])
        check_page(page, "/my-numbers")
        page.open("/my-numbers").shows("53 of your numbers will be ported to Telnyx LLC on")
        look(page, "banner")
        phone = person(account=account, width=390)
        check_page(phone, "/my-numbers")
        look(phone.open("/my-numbers"), "banner-phone")
        page.press("Review").shows("The list shows the numbers in this port")
        page.driver.get(page.find("a[rel=next]").get_attribute("href"))
        page.shows("(212) 557-0052")
        assert "557-0099" not in page.text and "PO-SECRET" not in page.text
        look(page, "review")
        confirm(page, "Stop this port", "Stop the port of 53 numbers?").shows("Stopped the port of 53 numbers.")
        assert "port pending" not in page.text and "Stop this port" not in page.text
        assert demo.call("GET", first, gaining)["counts"]["numbers"] == 1

        second = order(OWN)
        confirm(phone.open("/my-numbers"), "Lock all numbers", "Lock 53 numbers?").shows("53 numbers, 53 locked by you.")
        look(phone, "locked-phone")
        assert demo.call("GET", second, gaining)["state"] == "cancelled"
        confirm(page.open("/my-numbers"), "Unlock all", "Unlock 53 numbers?").shows("53 numbers, 0 locked by you.")

        carrier.open("/numbers?q=5570052").tick(OWN[52]).fill(operation="release")
        carrier.press("Preview changes").press("Release 1 number").shows("Results")

    @test("An OCN manager sets the contacts that get port notices")
    def _():
        page = person("ocnManager")
        path = "/ocns/" + demo.account("ocnManager")["ocn"]
        page.open(path).shows("port notices go to the carrier's OCN managers")
        page.fill(contactName0="Port Desk", contactMail0="ports@carrier.example", contactPhone0="212 555 0100")
        page.press("Save contacts").shows("Port notices go to ports@carrier.example.")
        check_page(page, path)
        look(page.open(path), "contacts")
        phone = person("ocnManager", width=390)
        check_page(phone, path)
        look(phone.open(path), "contacts-phone")
        page.find("[name=contactRemove0]").click()
        page.press("Save contacts").shows("port notices go to the carrier's OCN managers")
