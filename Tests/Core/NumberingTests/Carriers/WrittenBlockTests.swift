import Numbering
import Testing

struct WrittenBlockTests {
    @Test(
        "A block is read as NPA-NXX or NPA-NXX-X, however it is written",
        arguments: [
            ("206-200-1", "1206200-1"), ("1206200-1", "1206200-1"), ("+1 206 200 1", "1206200-1"),
            ("(206) 200-1xxx", "1206200-1"), ("(206) 200-xxxx", "1206200"), ("206200", "1206200"),
            ("1206200", "1206200"),
            ("206-200-12", nil), ("206-200-1234", nil), ("206-20x-xxxx", nil), ("206-200-A", nil), ("", nil),
            ("120620-1", nil), ("206-200-", nil), ("20-6200-1", nil),
        ] as [(String, String?)]
    )
    func written(text: String, block: String?) {
        #expect(BlockPrefix(written: text)?.description == block)
    }

    @Test("A block is written as NPA-NXX or NPA-NXX-X, and read back", arguments: ["212-557", "212-557-0"])
    func roundTrip(text: String) {
        #expect(BlockPrefix(written: text)?.written == text)
    }
}
