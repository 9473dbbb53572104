import Registry
import Testing

struct JobLinesTests {
    @Test("Values keep their stored form, and are read back unchanged")
    func storedForm() {
        let values = ["+1", "a b%\n", "\u{FEFF}é", "\u{301}", ""]
        var lines = JobLines()
        lines.add("row", values)
        #expect(lines.text == "row +1 a%20b%25%0a %ef%bb%bf%c3%a9 %cc%81 \n")
        #expect(JobLines(lines.text)?["row"] == values)
        #expect(JobLines("row %ff\n") == nil)
    }
}
