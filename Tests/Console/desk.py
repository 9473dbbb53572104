"""A porting desk's whole jobs: order from a workbook, reject, correct, approve, order with a PIN, and each home page."""

import datetime
import pathlib
import tempfile
import zipfile

from harness import check_page, complaints, test

NUMBERS = [f"+1212558{line:04}" for line in range(14)]
NAMESPACE = "http://schemas.openxmlformats.org"


def write_workbook(path, rows):
    """Writes the smallest .xlsx file that has these rows of text."""
    cells = "".join(
        "<row>" + "".join(f'<c t="inlineStr"><is><t>{text}</t></is></c>' for text in row) + "</row>" for row in rows)
    relations = f"{NAMESPACE}/officeDocument/2006/relationships"

    def related(kind, target):
        return (f'<Relationships xmlns="{NAMESPACE}/package/2006/relationships">'
                f'<Relationship Id="r1" Type="{relations}/{kind}" Target="{target}"/></Relationships>')

    main = f'xmlns="{NAMESPACE}/spreadsheetml/2006/main"'
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as workbook:
        workbook.writestr("[Content_Types].xml", f'<Types xmlns="{NAMESPACE}/package/2006/content-types"/>')
        workbook.writestr("_rels/.rels", related("officeDocument", "xl/workbook.xml"))
        workbook.writestr("xl/_rels/workbook.xml.rels", related("worksheet", "worksheets/sheet1.xml"))
        workbook.writestr("xl/workbook.xml", f'<workbook {main} xmlns:r="{relations}"><sheets>'
                                             '<sheet name="Numbers" sheetId="1" r:id="r1"/></sheets></workbook>')
        workbook.writestr("xl/worksheets/sheet1.xml", f"<worksheet {main}><sheetData>{cells}</sheetData></worksheet>")


def desk_tests(demo, person, pages, look=lambda page, name: None):
    """`look` is shown the pages on the way."""
    key = demo.carrier("9104")
    due = (datetime.date.today() + datetime.timedelta(days=14)).isoformat() + "T22:00"

    def invited(inviter, mail, **fields):
        """A new user, logged in."""
        inviter.fill(mail=mail, name="Dana", **fields).press("Invite user").shows("shown only once")
        password = "words of the desk"
        page = person().open("/register")
        page.fill(name=mail, code=inviter.find("#secret").text, password=password, again=password)
        return page.press("Set password").log_in({"role": "staff", "mail": mail, "password": password})

    def inspect(page, name, path=None):
        """Checks a page at desktop and at phone width."""
        path = path or page.path
        check_page(page, path)
        look(page, name)
        phone = {"width": 390, "height": 844, "deviceScaleFactor": 1, "mobile": True}
        page.driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", phone)
        check_page(page, path, in_dark=False)
        assert page.driver.execute_script("return document.documentElement.scrollWidth") <= 390, f"{path} is too wide"
        look(page, name + "-phone")
        page.driver.execute_cdp_cmd("Emulation.clearDeviceMetricsOverride", {})

    def follow(page, text):
        return page.click(next(row for row in page.all(".port-table tbody tr") if text in row.text)
                          .find_element("css selector", "a"))

    def order_from_workbook(gaining):
        gaining.open("/home").press("Port in").unfold()
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, "numbers.xlsx")
            write_workbook(path, [["From", "To"], ["212-558-0000", "212-558-0005"], ["212-558-0006", "212-558-0009"]])
            gaining.find("input[type=file]").send_keys(str(path))
            gaining.wait(lambda: gaining.find("#list").get_attribute("value"), "the workbook is not read")
        gaining.fill(due=due, reference="PO-58", name="Cobalt Clinic", accountNumber="4711",
                     documentsURL="https://files.example/loa")
        gaining.open("/ports").open("/ports/new").shows("Restored your draft")
        gaining.press("Preview port").shows("10 numbers can be ported").shows("The losing carrier reviews it")
        look(gaining, "checked")
        path = gaining.press("Port 10 numbers").shows("The port of 10 numbers is awaiting a response").path
        assert not gaining.open("/ports/new").find("#list").get_attribute("value"), "the draft outlives its order"
        return path

    def reject_and_correct(gaining, losing, path):
        inspect(losing, "losing-home", "/home")
        assert losing.find("#tile-attention .figure").text == losing.find("[href='/ports'] .badge-count").text.split()[0]
        losing.open("/ports").fill(q="cobalt").wait(lambda: "q=cobalt" in losing.path, "the search does not run")
        follow(losing, "PO-58").shows("Your customer").shows("Open at files.example")
        losing.find("#pick-numbers summary").click()
        losing.fill(cause="account-number-mismatch", remarks="The account ends in 2").tick(NUMBERS[3])
        losing.press("Reject numbers").shows("The port of 1 number was rejected")
        inspect(losing, "losing-order")
        losing.approve_anyway()
        follow(gaining.open("/home").shows("1 number to correct"), "PO-58").shows("The account ends in 2")
        inspect(gaining, "correction")
        correction = gaining.fill(accountNumber="4712").press("Resubmit port").shows("corrects an earlier one").path
        gaining.open(path).shows("Resubmitted in a port of 1 number")
        assert "1 number to correct" not in gaining.open("/home").text
        losing.open(correction).shows("4712").press("Approve port").shows("The port is approved")

    def order_with_pin(gaining, customer):
        pin = demo.call("POST", f"/v1/customers/{customer}/pin", key, {"numbers": NUMBERS[10:13]})["pin"]
        gaining.open("/ports/new").fill(due=due, pin=pin).press("Preview port").shows("PIN verified")
        assert pin not in gaining.driver.page_source + gaining.driver.current_url
        assert pin not in gaining.driver.execute_script("return JSON.stringify([localStorage, sessionStorage])")
        look(gaining, "checked-pin")
        gaining.press("Port 3 numbers").shows("3 numbers will be ported").shows("PIN verified")

    @test("The desk orders from a workbook and with a PIN, corrects a rejection, and each role has a home page")
    def _():
        customer = demo.call("POST", "/v1/customers", key, {"name": "Cobalt Clinic", "reference": "4712"})["id"]
        allocation = {"operation": "allocate", "numbers": NUMBERS, "fields": {"customer": customer}}
        demo.call("POST", "/v1/orders", key, allocation)
        administrator, losing = pages["systemAdministrator"], pages["carrier"]
        gaining = invited(administrator.open("/people"), "dana@telnyx.example", ocn="073H")
        assert gaining.path == "/home"
        gaining.open("/ports/new").fill(csv=NUMBERS[13]).press("Preview port").press("Port 1 number").shows("awaiting response")
        reject_and_correct(gaining, losing, order_from_workbook(gaining))
        order_with_pin(gaining, customer)
        follow(losing.open("/home"), "558-0013").fill(cause="not-authorised").press("Reject port")
        inspect(gaining, "ports", "/ports")
        inspect(follow(gaining.open("/home"), "558-0013"), "single-port")
        assert "558-0013" not in gaining.press("Dismiss").open("/ports").text
        assert not complaints(gaining.driver) and not complaints(losing.driver)

        losing.open("/block-requests").fill(areaCode="212", purpose="A new clinic")
        losing.click(losing.find("form[action='/block-requests'][method=post] button"))
        inspect(administrator.open("/home").shows("A new clinic"), "administrator-home")
        pages["ocnManager"].open("/home").shows("Ports that need attention")
        auditor = invited(administrator.open("/people"), "dana@audit.example", role="auditor")
        auditor.shows("Scheduled ports").open("/ports?q=5580003").shows("2 ports")
        assert not any(text in auditor.text for text in ["PO-58", "Cobalt", "Port in"])
        user = invited(losing.open("/customers/" + customer), "dana@cobalt.example")
        user.shows("9 of your numbers will be ported to Telnyx LLC")
        number = demo.account("subscriber")["number"]
        demo.call("POST", f"/v1/numbers/{number}/port", demo.carrier("073H"), {})
        inspect(pages["subscriber"].open("/home").shows("requested this number"), "subscriber-home")
        pages["subscriber"].press("Stop port").shows("was canceled")
