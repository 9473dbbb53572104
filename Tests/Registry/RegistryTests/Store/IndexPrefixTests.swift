import Registry
import Testing

struct IndexPrefixTests {
    @Test("No index prefix is the start of another, so a row belongs to exactly one kind")
    func prefixesDoNotCollide() {
        let all = IndexPrefix.allCases.map(\.rawValue) + NotePrefix.allCases.map(\.rawValue) + ["A", "eB", "eK"]
        for prefix in all { #expect(all.filter { $0.hasPrefix(prefix) } == [prefix]) }
        for prefix in IndexPrefix.allCases {
            #expect(IndexPrefix(of: prefix.bytes + "9104".utf8) == prefix)
        }
    }
}
