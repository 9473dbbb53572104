"""Two carriers reverse a mistaken port, and an administrator merges two carriers."""

from harness import check_page, complaints, test

PORTED = "+12125590001"
MERGED = [f"+1212559100{line}" for line in range(3)]


def merger_tests(demo, person, pages, look=lambda page, name: None):
    """`look` is shown the pages on the way."""
    administrator, losing = pages["systemAdministrator"], pages["carrier"]
    key = demo.carrier("9104")

    def inspect(page, name):
        """Checks the page that is open, at desktop and at phone width."""
        look(page, name)
        phone = {"width": 390, "height": 844, "deviceScaleFactor": 1, "mobile": True}
        page.driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", phone)
        assert page.driver.execute_script("return document.documentElement.scrollWidth") <= 390, f"{name} is too wide"
        look(page, name + "-phone")
        page.driver.execute_cdp_cmd("Emulation.clearDeviceMetricsOverride", {})
        return page

    @test("One carrier asks for the reversal of a port, and the other approves it from its home page")
    def _():
        mail, password = "robin@telnyx.example", "words of the reversal"
        administrator.open("/people").fill(mail=mail, name="Robin", ocn="073H").press("Invite user")
        code = administrator.shows("shown only once").find("#secret").text
        gaining = person().open("/register").fill(name=mail, code=code, password=password, again=password)
        gaining.press("Set password").log_in({"role": "staff", "mail": mail, "password": password})
        demo.call("POST", f"/v1/numbers/{PORTED}/allocate", key, {"cnam": "COBALT CLINIC", "reference": "LINE-59"})
        demo.call("POST", f"/v1/numbers/{PORTED}/port/hand-over", key, {"ocn": "073H"})
        demo.call("PATCH", f"/v1/numbers/{PORTED}", demo.carrier("073H"), {"cnam": "SOMEBODY ELSE"})

        losing.open("/numbers/" + PORTED).shows("Was this port a mistake?")
        losing.click(losing.find("a[href$='/reverse']")).shows("Nothing changes until")
        check_page(losing, losing.path)
        path = inspect(losing, "request").fill(cause="wrong-number").press("Request reversal").path
        losing.shows("Cancel request")

        gaining.open("/home").shows("Reversal of").click(gaining.find(f"a[href='{path}']"))
        check_page(gaining, path)
        inspect(gaining, "answer").press("Approve reversal").shows("returned with the fields from before the port")
        assert "LINE-59" not in gaining.open("/numbers/" + PORTED).driver.page_source
        look(losing.open("/numbers/" + PORTED).shows("COBALT CLINIC").shows("LINE-59"), "number")
        check_page(losing, "/port-reversals")
        inspect(losing, "reversals")
        assert not complaints(gaining.driver) and not complaints(losing.driver)

    @test("An administrator reviews a merger of one block, starts it and follows it")
    def _():
        customer = demo.call("POST", "/v1/customers", key, {"name": "Split Clinic"})["id"]
        numbers = [*MERGED, "+12125592000"]
        allocation = {"operation": "allocate", "numbers": numbers, "fields": {"customer": customer}}
        demo.call("POST", "/v1/orders", key, allocation)

        administrator.open("/mergers").fill(**{"from": "9104", "to": "073H", "blocks": "1212559-1"})
        inspect(administrator.press("Review merger").shows("both inside and outside the chosen blocks"), "review")
        assert demo.call("GET", "/v1/numbers/" + MERGED[0], key)["ocn"] == "9104"
        administrator.press("Start merger").shows("Completed")
        check_page(administrator, administrator.path)
        inspect(administrator, "merger")
        assert [demo.call("GET", "/v1/numbers/" + number, key)["ocn"] for number in numbers] == ["073H"] * 3 + ["9104"]
        check_page(administrator, "/mergers")
        inspect(administrator, "mergers")
        assert not complaints(administrator.driver)
