import Testing
import Workbooks

struct CellTextTests {
    @Test(arguments: ["plain", "a_b", "_x0041_", "bell\u{7}", "\u{FFFF}", "é 😀 _x_"])
    func textSurvivesEscaping(_ text: String) {
        var xml: [UInt8] = []
        CellText.append(text, to: &xml)
        #expect(!xml.contains { $0 < 0x20 })
        #expect(CellText.unescaped(xml) == text)
    }
}
