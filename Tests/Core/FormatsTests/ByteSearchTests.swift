import Formats
import Testing

struct ByteSearchTests {
    @Test("A run of bytes is found wherever the standard library finds it")
    func everyShortRun() {
        let texts = (0...5).flatMap { length in
            (0..<1 << length).map { bits in (0..<length).map { UInt8(bits >> $0 & 1) } }
        }
        for text in texts {
            #expect(texts.filter(text.contains(run:)) == texts.filter { $0.isEmpty || text.firstRange(of: $0) != nil })
        }
    }
}
