import Registry
import Testing

struct IndexPrefixTests {
    @Test("No index prefix is the start of another, so a row belongs to exactly one kind")
    func prefixesDoNotCollide() {
        for prefix in IndexPrefix.allCases {
            #expect(IndexPrefix.allCases.filter { $0.bytes.starts(with: prefix.bytes) } == [prefix])
            #expect(IndexPrefix(of: prefix.bytes + "9104".utf8) == prefix)
        }
    }
}
