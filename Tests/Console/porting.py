"""Porting in a browser: a subscriber, the carrier that has the number, and the one that gets it."""

import re

from harness import complaints, test


def porting_tests(demo, person, pages):
    clerk = {}

    def gaining(**options):
        """A clerk of the carrier that numbers are ported to."""
        if not clerk:
            admin = pages["systemAdministrator"].open("/people")
            admin.fill(mail="clerk@telnyx.example", name="Clerk", ocn="073H").press("Invite user").shows("shown only once")
            code = admin.find("#secret").text
            clerk.update(role="carrier", mail="clerk@telnyx.example", password="words of the clerk")
            guest = person()
            guest.open("/register").fill(name=clerk["mail"], code=code, password=clerk["password"], again=clerk["password"])
            guest.press("Set password")
        return person(account=clerk, **options)

    def subscribe(number, **options):
        """Somebody gets a number from the carrier of the first node, and stays logged in."""
        page = person(**options)
        page.open("/numbers/" + number).fill(mail=f"ann{number[-4:]}@home.example").press("Get this number")
        page.fill(code=page.find("#trial-code").text, password="plain words here", again="plain words here")
        return page.press("Claim number").shows("The number is yours")

    def get_pin(page):
        """A PIN, which is shown once and is in no address."""
        page.press("Generate PIN").shows("shown only once").shows("expires in 6 d 23 h")
        pin = page.find("#secret").text
        assert pin.replace("-", "") not in page.driver.current_url.replace("-", "")
        page.press("Back to the number").shows("expires in 6 d 23 h")
        assert pin not in page.driver.page_source
        return pin

    def ask(page, number, pin=None):
        page.open("/ports/new?number=" + number)
        if pin:
            page.wait(lambda: page.driver.switch_to.active_element.get_attribute("name") == "pin", "the PIN has no focus")
            page.fill(pin=pin)
        page.press("Preview port")
        assert not pin or pin not in page.driver.page_source
        if page.all("#port-results"):
            page.press("Port 1 number")
        assert not pin or pin not in page.driver.page_source
        return page

    @test("Subscribe, get a PIN, and take the number to another carrier with it")
    def _():
        number = "+12125550160"
        page = subscribe(number)
        page.driver.execute_cdp_cmd("Emulation.setTimezoneOverride", {"timezoneId": "America/New_York"})
        pin = get_pin(page)
        assert re.fullmatch(r"\w{3}, \w{3} \d+, \d+:\d\d\s[AP]M ET", page.find("time[data-exact]").text)
        other = ask(gaining(), number, pin).shows("(212) 555-0160 is now with Telnyx LLC.")
        assert "Telnyx" in other.find("#route").text and "GUSI" not in other.text
        page.open("/my-number").shows("Telnyx").shows("ported from").shows("Completed")
        page.open(f"/numbers/{number}/history").shows("Ported\nby Telnyx")
        other.open("/numbers").shows("(212) 555-0160")
        assert not complaints(page.driver) and not complaints(other.driver)

    @test("A PIN of one's own comes with a warning, and the port waits for its subscriber to stop it")
    def _():
        number = "+12125550161"
        page = subscribe(number)
        page.find("details.setting-more summary").click()
        page.shows("could guess a short PIN").fill(pin="111111").press("Set PIN").shows("one repeated digit")
        page.fill(pin="480215").press("Set PIN").shows("Your PIN is set")
        ask(gaining(), number, "480215").shows("in hold period")
        page.open("/my-number").shows("port pending").shows("Requested with a valid PIN")
        page.press("Stop port").shows("was canceled").shows("Canceled by the subscriber")
        page.press("Turn on port lock")
        page.shows("Port lock set by the subscriber").shows("Canceled")

    @test("The losing carrier finds a request in its inbox and rejects it; the gaining one asks again")
    def _():
        number = "+12125550162"
        page = pages["carrier"].open("/numbers/" + number)
        page.fill(cnam="INBOX").press("Allocate number").shows("The number is yours")
        other = ask(gaining(), number).shows("awaiting response")
        page.open("/ports").shows("(212) 555-0162").shows("Response due")
        link = f".port-table a[href='/numbers/{number}/port']"
        page.click(page.find(link)).fill(cause="not-authorised", remarks="Ann called us")
        page.press("Reject port").shows("was rejected")
        other.open("/ports").shows("The subscriber did not authorize the port").shows("Resubmit by")
        other.click(other.find(link)).shows("Ann called us").press("Resubmit port")
        page.open("/numbers/" + number).shows("Awaiting response").press("Open the port's page")
        choices = [b.text for b in page.all("#port button")]
        assert choices == ["Approve port", "Stop port for the customer", "Reject port", "Dispute port"]
        page.press("Approve port").shows("The port is approved")
        assert not page.all("#port form[action$='/approve'], #port form[action$='/reject']")
        assert other.open(f"/numbers/{number}/port").find("main .card-head .tag").text == "Approved"

    @test("Several numbers are asked for at once, each with its own answer")
    def _():
        for number in ["+12125550163", "+12125550164"]:
            pages["carrier"].open("/numbers/" + number).press("Allocate number").shows("The number is yours")
        other = gaining().open("/ports/new")
        other.fill(csv="(212) 555-0163\n2125550164, 0000-0000-0000-0\nnonsense 1\n").press("Preview port")
        other.press("Port 2 numbers").shows("awaiting a response").shows("Incorrect PIN").shows("nonsense 1")

    @test("Without JavaScript: get a PIN, port, stop a port, reject one, lock")
    def _():
        number = "+12125550165"
        page = subscribe(number, script=False)
        page.press("Generate PIN").shows("shown only once")
        other = gaining(script=False)
        pin = page.find("#secret").text
        ask(other, number, pin).shows("ported")
        page.open("/my-number").shows("Telnyx").press("Turn on port lock").press("Turn off port lock")
        page.shows("Turn off port lock?").press("Turn off port lock")
        back = pages["carrier"]
        ask(back, number).shows("awaiting response")
        page.open("/my-number").press("Stop port").shows("Stop port?").press("Stop port").shows("Canceled by the subscriber")
        back.open(f"/numbers/{number}/port").press("Resubmit port")
        page.open("/my-number").shows("Awaiting response")
        other.open("/ports").fill(q="555-0165").press("Search").click(other.find(".port-table tbody a"))
        other.fill(cause="not-authorised").press("Reject port").shows("Reject port?").press("Reject port").shows("rejected")
        page.open("/my-number").shows("The subscriber did not authorize the port")
