"""Importing a workbook in a browser: choosing a sheet, mapping a column, and confirming the preview."""

import pathlib
import zipfile

from forms import look
from harness import WIDTHS, complaints, test
from selenium.webdriver.support.ui import Select


def workbook(folder, sheets):
    """Writes an .ods file with the given rows for each sheet, and returns its path."""
    def row(cells):
        return "".join(f"<table:table-cell><text:p>{cell}</text:p></table:table-cell>" for cell in cells)

    tables = "".join(
        f'<table:table table:name="{name}">'
        + "".join(f"<table:table-row>{row(cells)}</table:table-row>" for cells in rows) + "</table:table>"
        for name, rows in sheets.items())
    path = pathlib.Path(folder, "numbers.ods")
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("content.xml", f"<office:spreadsheet>{tables}</office:spreadsheet>")
    return str(path)


def import_tests(demo, pages):
    @test("A workbook with ranges: a sheet is chosen, a column is mapped, and the preview is confirmed")
    def _():
        page = pages["carrier"].open("/import")
        complaints(page.driver)  # Discards the refusals that earlier tests provoked in this browser.
        page.fill(csv="number,cnam\n2125568003,OLD NAME").press("Preview changes").press("Import numbers")
        header = ["From", "To", "Shown as"]
        path = workbook(demo.folder.name, {
            "Boston": [header, ["2125568100", "8101", "BOSTON"]],
            "New York": [["Our numbers"], header, ["212-556-8000", "212-556-8009", "ACME CORP"]],
        })
        page.open("/import").find("input[type=file]").send_keys(path)
        page.press("Preview changes").shows("it has lists on 2 sheets")
        Select(page.find("#sheet")).select_by_visible_text("New York")
        page.press("Update preview").shows("Check the columns below")
        Select(page.all("#columns select")[2]).select_by_value("shown as=ignore")
        page.press("Update preview").shows("will not be imported: shown as")
        Select(page.all("#columns select")[2]).select_by_value("shown as=cnam")
        assert not page.all("#import-confirm"), "an outdated preview can be confirmed"
        page.press("Update preview").shows("9 new, 1 changed").shows("OLD NAME").shows("numbers.ods")
        wide, screen = page.driver.execute_script(WIDTHS)
        assert wide <= screen
        page.press("Import numbers").shows("Results")
        page.open("/numbers/+12125568009").shows("ACME CORP")
        assert not (found := complaints(page.driver)), found

    @test("A billing file: columns and values are mapped once, rejections are grouped, and the job outlives its page")
    def _():
        path = pathlib.Path(demo.folder.name, "billing.csv")
        kinds = ["Wireless"] * 20 + ["POTS"] * 1_975 + ["Centrex"] * 10
        rows = [f"212-562-{n:04},{kind},10025,Gold" for n, kind in enumerate(kinds)] + ["212-562-12,POTS,,Gold"]
        path.write_text("\n".join(["TN,Product,Svc Zip,Plan", *rows]))
        page = pages["carrier"].open("/import")
        page.find("input[type=file]").send_keys(str(path))
        page.press("Preview changes").shows("look useful: product, svc zip")
        for place, choice in [(1, "product=type"), (2, "svc zip=location_zip")]:
            Select(page.all("#columns select")[place]).select_by_value(choice)
        page.press("Update preview").shows("11 rejected")
        assert [cell.text for cell in page.all("#reasons td.right")] == ["10", "1"]
        look(page, "import-mapping")
        Select(page.find("#line-types [data-key*=Centrex] select")).select_by_visible_text("Landline")
        page.press("Update preview").shows("2,005 new").press("Import numbers")
        page.wait(lambda: "2,005 of 2,006 changed" in page.open("/jobs").text, "the job does not end")
        page.shows("billing.csv").open("/numbers/+12125622004").shows("10025")
        page.open("/import").find("input[type=file]").send_keys(str(path))
        page.press("Preview changes").shows("2,005 unchanged").shows("An earlier file with these headings was mapped")

    @test("The page of an import that was still running shows the results once it ends")
    def _():
        page = pages["carrier"].open("/import")
        page.fill(csv="number\n2125568298").press("Preview changes").shows("Preview of changes")
        # No file is slow on every machine, so the page is put back into the state in which a slow one leaves it.
        page.driver.execute_script("""document.querySelector("main").innerHTML =
            '<section id="progress" data-reload><div class="card-head">Preview: running</div></section>'; followReload()""")
        page.shows("Preview of changes")
        assert not (found := complaints(page.driver)), found

    @test("A file in another encoding is not guessed: its line is named, and it is read in the chosen encoding")
    def _():
        page = pages["carrier"].open("/import")
        path = pathlib.Path(demo.folder.name, "mac.csv")
        path.write_bytes("number,notes\r2125568200,Lobby\r2125568201,José Muñoz\r".encode("mac_roman"))
        page.fill(csv="number\n2125568299").find("input[type=file]").send_keys(str(path))
        page.press("Preview changes").shows("line 3 is not valid UTF-8").shows("choose its encoding below")
        look(page, "import-encoding")
        for encoding, name in [("windows-1252", "JosŽ Mu–oz"), ("macintosh", "José Muñoz")]:
            Select(page.find("#encoding")).select_by_value(encoding)
            page.press("Update preview").shows(name)
        page.press("Import numbers").shows("Results")
        page.open("/numbers/+12125568201").shows("José Muñoz")
        assert not (found := complaints(page.driver)), found

    @test("The node knows every encoding in the menu, and reads a large list, but not one over the limit")
    def _():
        page = pages["carrier"].open("/lookup")
        read = """const [size, choice, done] = arguments, file = new Blob([new Uint8Array(size).fill(97)]);
            readTable(file, document.querySelector("[data-drop]").closest("form"), choice, () => {}).then(text => done(text.length), error => done(error.message));"""
        for encoding in page.driver.execute_script("return Object.keys(encodings)"):
            assert page.driver.execute_async_script(read, 2, {"encoding": encoding}) in (1, 2), encoding
        assert page.driver.execute_async_script(read, 7 << 20, {}) == 7 << 20
        assert "too large for the console" in page.driver.execute_async_script(read, 9 << 20, {})
