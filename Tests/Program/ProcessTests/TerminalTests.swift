import ProcessTestSupport
import TestTiers
import Testing

@Suite(.system)
struct TerminalTests {
    @Test("A message that quotes a file's name can't control the terminal")
    func controlCharacters() throws {
        let (status, text) = try ProgramHelp.run(
            ["number", "import", "missing\u{1B}[2J\r.csv"],
            with: ["E164_NODES": "http://127.0.0.1:\(try TestPorts.reserve())"]
        )
        #expect(status != 0 && text.contains(#"missing\u{1b}[2J\u{d}.csv"#), "\(text.debugDescription)")
    }
}
