"""Takes the manual's pictures in a demo with its sample data. See scripts/screenshots."""

from browser import Demo, Page, browser
from story import CASTS, follow, port_a_number

BILLING = [
    "Phone Number,Account Name,Service",
    "716-240-1801,Example Bakery,POTS",
    "716-240-1802,Example Bakery,SIP",
    "716-240-1803,Town Hall,Wireless",
    "716-240-18,Town Hall,POTS",
    "716-240-1,Town Hall,POTS",
]


def take_pictures(program, folder):
    demo = Demo(program, is_plain=False)
    try:
        with browser() as driver:
            page = Page(driver, demo.address())

            def take(name, height=800):
                size = {"width": 1280, "height": height, "deviceScaleFactor": 1, "mobile": False}
                driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", size)
                # Only the checklist's picture is about the demo.
                if name != "checklist":
                    driver.execute_script("document.querySelector('#demo-bar').remove(); scrollTo(0, 0)")
                driver.execute_async_script("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))")
                driver.save_screenshot(str(folder / f"{name}.png"))

            def act_as(persona):
                return page.open("/").click(page.find(f".demo-personas [value='{persona}']"))

            page.open("/")
            take("checklist")
            port_a_number(page, lambda _: None, CASTS[0])
            number = page.path
            follow(page, "Show the route").open(number)
            take("number")
            act_as("verizon").open("/ports")
            take("ports", 700)
            page.open("/numbers")
            take("numbers")
            page.open("/find?areaCode=212&contains=PIZ").wait(lambda: page.all(".map-land"), "no map")
            take("find")
            page.open("/import").paste("csv", BILLING).press("Preview changes")
            take("import", 860)
            act_as("administrator").open("/experiment").click(page.all("button[name=cut]")[-1]).press("Start race")
            # The README's picture starts with the result, so that the whole diagram fits.
            driver.execute_script("while (outcome.previousElementSibling) outcome.previousElementSibling.remove()")
            take("experiment", 920)
    finally:
        demo.stop()
