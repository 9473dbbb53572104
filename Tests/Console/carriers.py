"""A carrier's clerk and manager in a browser: many numbers from a file, rejects, somebody faster, subscribers, people."""

import pathlib
import re
import time

from browser import PATIENCE
from harness import complaints, test

FIRST = 2125560000
ROWS = 3_000


def saved(folder, name):
    """The text of a file that the browser saves."""
    path, end = pathlib.Path(folder, name), time.monotonic() + PATIENCE
    while not path.exists() or not path.stat().st_size:
        assert time.monotonic() < end, f"{name} is not saved"
        time.sleep(0.05)
    text = path.read_text()
    path.unlink()
    return text


def carrier_tests(demo, person, pages):
    @test("A file of numbers: tried first, imported, rejects saved, corrected, imported again")
    def _():
        page = person("carrier")
        folder = demo.folder.name
        page.driver.execute_cdp_cmd("Browser.setDownloadBehavior", {"behavior": "allow", "downloadPath": folder})
        rows = ["number,cnam,notes"] + [f"+1{FIRST + n},ROW {n}," for n in range(ROWS)]
        rows[6] = f'+1{FIRST + 5},FIVE,"a note, with commas"'
        rows[2_500] = "nonsense,WRONG,"
        rows[2_600] = f"+1{FIRST + 2_599},A NAME FAR TOO LONG FOR THIS,"
        page.open("/import")
        set_text = "const area = document.getElementById('csv'); area.value = arguments[0];"
        page.driver.execute_script(set_text, "\n".join(rows) + "\n")
        page.press("Preview changes").shows("Preview of changes").shows("2,998")
        page.press("Import numbers").shows("Results").shows("2,998").shows("Line 2501: nonsense,WRONG").shows("Line 2601")
        page.find("a[href$='/rejected']").click()
        rejects = saved(folder, "rejected.csv")
        lines = rejects.splitlines()
        assert lines[0] == "number,cnam,notes,reason" and lines[1].startswith("nonsense,WRONG,,"), rejects
        corrected = rejects.replace("nonsense", f"+1{FIRST + 2_499}").replace("A NAME FAR TOO LONG FOR THIS", "SHORT")
        page.open("/import").driver.execute_script(set_text, corrected)
        page.press("Preview changes").press("Import numbers").shows("Results")
        assert not page.all("#reasons"), page.text
        page.open(f"/numbers/+1{FIRST + 2_599}").shows("SHORT")
        page.open(f"/numbers/+1{FIRST + 5}").shows("a note, with commas")
        assert not complaints(page.driver)

    @test("Numbers that are ticked, and all that match, are tried first and then changed; a pasted list is looked up")
    def _():
        page = pages["carrier"].open("/import")
        rows = ["number,cnam"] + [f"+1{FIRST + ROWS + n},TICKED {n}" for n in range(4)]
        page.driver.execute_script("document.getElementById('csv').value = arguments[0];", "\n".join(rows))
        page.press("Preview changes").press("Import numbers").shows("Results")
        page.open("/numbers?q=ticked").find("[data-tick]").click()
        assert len(page.all("input[name=number]:checked")) == 4
        page.all("input[name=number]")[0].click()
        assert not page.find("[data-tick]").is_selected()
        page.driver.execute_script("document.querySelector('#actions [name=operation]').value = 'suspend'")
        page.press("Preview changes").shows("Preview of changes").press("Suspend 3 numbers").shows("Results")
        page.open("/numbers?q=ticked&state=suspended").shows("3 numbers")
        page.find("input[name=all]").click()
        page.driver.execute_script("document.querySelector('#actions [name=operation]').value = 'resume'")
        page.press("Preview changes").shows("3 of 3").shows("Resume 3 numbers").press("Resume 3 numbers").shows("done")
        page.open("/numbers?q=ticked&state=assigned").shows("4 numbers")
        page.open("/lookup").driver.execute_script(
            "document.getElementById('csv').value = arguments[0];", f"+1{FIRST + ROWS}\n+1{FIRST + ROWS + 9}\nnumber 7")
        page.press("Look up").shows("Lookup results").shows("assigned").shows("available")
        assert not complaints(page.driver)

    @test("Who is a moment too late is told who was faster, and finds near equals")
    def _():
        number = "+12125550170"
        late = person(node=2, script=False, role="systemAdministrator").open("/numbers/" + number).fill(ocn="073H")
        pages["carrier"].open("/numbers/" + number).press("Allocate number").shows("The number is yours")
        late.press("Allocate number").shows("Taken by Verizon New York, Inc.").shows("Nothing was changed")
        late.find("a[href^='/find?like=']").click()
        late.shows("(212) 555-01")
        assert number not in [chip.get_attribute("href")[-12:] for chip in late.all(".chip")]

    @test("Values are checked by the registry's own rules while they are typed, and telephone numbers take their form")
    def _():
        page = pages["carrier"].open("/numbers/+12125550172").press("Allocate number").shows("The number is yours")
        page.find("details.edit summary").click()
        page.fill(cnam="A NAME FAR TOO LONG FOR THIS")
        page.shows("at most 15 characters, not 28").shows('try "A NAME FAR TOO"')
        page = person().open("/login?as=subscriber").fill(name="2125550163")
        assert page.find("#name").get_attribute("value") == "(212) 555-0163"
        page.fill(name="+44 20 7946 0958")
        assert page.find("#name").get_attribute("value") == "+44 20 7946 0958"

    @test("A carrier invites its subscriber, who sets a password with the access code and logs in")
    def _():
        number = "+12125550171"
        page = pages["carrier"].open("/numbers/" + number).fill(cnam="ANN").press("Allocate number").shows("The number is yours")
        page.press("Invite subscriber").shows("shown only once")
        code = page.find("#secret").text
        guest = person(script=False)
        guest.open("/register?as=subscriber")
        guest.fill(name=number, code="0000-0000", password="words of mine", again="words of mine")
        guest.press("Set password").shows("not valid")
        guest.fill(name=number, code=code, password="words of mine", again="words of mine").press("Set password")
        guest.fill(name=number, password="words of mine").press("Log in").shows("(212) 555-0171").shows("Generate PIN")
        # A code is good once.
        other = person(script=False).open("/register?as=subscriber")
        other.fill(name=number, code=code, password="words of others", again="words of others").press("Set password")
        other.shows("not valid")

    @test("A manager invites a clerk, who forgets the password and gets a new one; disabled, the clerk is out")
    def _():
        mail = "joe@verizon.example"
        manager = person("ocnManager").open("/people").fill(mail=mail, name="Joe Roe").press("Invite user").shows("shown only once")
        code = manager.find("#secret").text
        clerk = person()
        clerk.open("/register").fill(name=mail, code=code, password="the first words", again="the first words")
        clerk.press("Set password")
        clerk.open("/forgot").fill(name=mail).press("Send code").shows("a code is on its way")
        rows = pages["systemAdministrator"].open("/outbox").all("tbody tr")
        sent = next(row.text for row in rows if mail in row.text)
        code = re.search("[0-9A-Z]{4}-[0-9A-Z]{4}", sent).group()
        clerk.fill(code=code, password="the second words", again="the second words").press("Set password")
        clerk.fill(name=mail, password="the second words").press("Log in").shows("Numbers")
        row = next(r for r in manager.open("/people").all("tbody tr") if mail in r.text)
        manager.click(row.find_element("css selector", "[href$='/disable']")).press("Disable user").shows("disabled")
        clerk.wait(lambda: "/login" in clerk.open("/numbers").path, "a disabled account goes on")
