"""A new carrier imports its billing file, and then loses a customer whose list runs into the next customer's numbers."""

import datetime
import pathlib
import tempfile

from harness import check_page

MOVING_IN = "A billing file fills an empty carrier, one form ports from two carriers, and the wrong numbers are caught"
# The start of the numbers as people and programs write it, the second losing carrier, and the gaining one with its route.
COUNTRIES = {
    "US": ("(716) 587-00", "+171658700", "9104", "telnyx", "LRN"),
    "GB": ("07700 9005", "+4477009005", "EXMP", "sample", "routing prefix 7612"),
}


def act_as(page, persona):
    return page.open("/help").click(page.find(f".demo-personas [value='{persona}']"))


def move_in(demo, page, country):
    local, e164, other, gaining, route = COUNTRIES[country]
    clerk = {"role": "staff", "mail": "clerk@newco.example", "password": "words of the desk"}
    demo.call("POST", "/v1/ocns", demo.file["apiKeys"]["systemAdministrator"], {"ocn": "NEWC", "company": "Newco"})
    demo.call("POST", "/v1/orders", demo.carrier(other), {"operation": "allocate", "numbers": [e164 + "50", e164 + "51"]})
    act_as(page, "administrator").open("/people").fill(mail=clerk["mail"], name="Clerk", ocn="NEWC").press("Invite user")
    code = page.find("#secret").text
    page.driver.delete_all_cookies()
    page.open("/register").fill(name=clerk["mail"], code=code, password=clerk["password"], again=clerk["password"])
    page.press("Set password").log_in(clerk).open("/numbers").press("Import a billing file")

    rows = [f"{local}{line:02};" + ("Café Dental;0471" if line < 11 else "Town Library;0512") for line in range(20)]
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, "billing.csv")
        path.write_bytes("\r\n".join(["December", "Phone Number;Account Name;Account No", *rows]).encode("utf-8-sig"))
        page.find("input[type=file]").send_keys(str(path))
        page.press("Preview changes").shows("Customers to add: 2").press("Import numbers").shows("Customers added: 2")
        page.open("/import").find("input[type=file]").send_keys(str(path))
        page.press("Preview changes").shows("No changes")
    assert "Customers to add" not in page.text

    check_page(act_as(page, gaining), "/ports/new")
    page.find("#port-routing summary").click()
    page.fill(csv=f"{local}00 to {local}13\n{e164}50 {e164}51", name="Café Dental", accountNumber="471", customer="Café Dental")
    page.find("[name=addCustomer]").send_keys(" ")
    page.press("Preview port").shows("14 numbers from Newco").shows("through " + route).shows("will be added")
    page.fill(**{"account." + other: "B-20"}).press("Port 16 numbers").shows("16 numbers submitted")
    first, second = [link.get_attribute("pathname") for link in page.all(".port-group a")]
    assert demo.call("GET", "/v1" + second, demo.carrier(other))["accountNumber"] == "B-20"
    assert "another customer" not in page.open(first).shows("New customer").text

    page.driver.delete_all_cookies()
    page.log_in(clerk).open(first).shows("11 numbers belong to Café Dental and match. 3 numbers belong to another customer.")
    page.press("Approve 11, reject 3").shows("Port of 11 of 14 numbers")
    page.driver.delete_all_cookies()

    day = datetime.date.today() + datetime.timedelta(days=2)
    act_as(page, gaining).open(first).find("#reschedule summary").click()
    page.driver.execute_script("arguments[0].value = arguments[1]", page.find("#new-due"), f"{day}T22:00")
    page.press("Reschedule port").shows("Newco was asked to accept the earlier date").shows("Withdraw request")
    later = day + datetime.timedelta(days=20)
    rows = ["Number,Account Number,Name,Port Date", f"{local}14,512,Town Library,{later}", f"{local}15,9,Corner Shop,ASAP"]
    page.open("/ports/new").fill(csv="\n".join(rows)).press("Preview port").shows("Town Library").shows("Corner Shop")
    page.press("Port 2 numbers").shows("2 numbers submitted")
    dated = page.find(".port-group a").get_attribute("pathname")
    assert demo.call("GET", "/v1" + dated, demo.file["apiKeys"]["systemAdministrator"])["dueAtLocal"].startswith(f"{later} 22:00")

    page.driver.delete_all_cookies()
    page.log_in(clerk).open(dated).shows("1 number belongs to Town Library and matches.")
    check_page(page, first)
    page.press("Accept earlier date").shows("The port is due on")
    page.open(f"/numbers/{e164}15").press("Turn on port lock").shows("Canceled by the losing carrier")
    page.driver.delete_all_cookies()
