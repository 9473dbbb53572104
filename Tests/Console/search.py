"""Number search in a browser: selecting across searches, the map, and dragging over a block's grid."""

from harness import check_page, test
from selenium.webdriver.common.action_chains import ActionChains

# The pairs of pins and town names on the map that cover each other.
OVERLAPS = """
const parts = [...document.querySelectorAll('.map-pin, .map-town')];
const boxes = parts.map(part => part.getBoundingClientRect());
const meet = (a, b) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1;
return parts.flatMap((part, i) => parts.filter((other, j) => i !== j && meet(boxes[i], boxes[j]))
  .filter(() => part.matches('.map-town')).map(other => [part.textContent, other.textContent]));
"""


def search_tests(pages):
    @test("Search: numbers selected in two searches are allocated together, and the map names the towns")
    def _():
        page = pages["carrier"]
        check_page(page, "/find?zip=90210")
        assert page.find(".chip").text.startswith("(310)") and "Beverly Hills, CA" in page.find(".chip").text
        page.wait(lambda: "Los Angeles" in [town.text for town in page.all(".map-town")], "the map names no town")
        assert page.driver.execute_script(OVERLAPS) == []
        page.tick(page.find(".result input").get_attribute("value"))
        page.find("#areaCode").send_keys("424")
        page.wait(lambda: page.find(".chip").text.startswith("(424)"), "the filters do not combine")
        page.tick(page.find(".result input").get_attribute("value"))
        page.press("Allocate 2 numbers").shows("2 numbers are yours").shows("(310)").shows("(424)")
        assert not page.press("Back to the list").all("#selection button")

    @test("Search: a fast drag over a block's grid selects the whole range, and dragging back shortens it")
    def _():
        page = pages["carrier"].open("/blocks/1646201-0")
        cells = page.all("label.cell")
        ActionChains(page.driver, duration=0).click_and_hold(cells[100]).move_to_element(cells[140]) \
            .move_to_element(cells[129]).release().perform()
        page.wait(lambda: page.find("#selected-count").text == "30", "thirty are not selected")
