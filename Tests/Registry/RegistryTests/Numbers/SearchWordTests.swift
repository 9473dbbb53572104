import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

/// A node deletes rows by deriving them again, so other rows need another `RegistryIndex.version`.
@Suite("Index rows for search words keep their stored form")
struct SearchWordTests {
    private func allocated() async throws -> NumberRecord {
        let fixture = try await RegistryFixture()
        return try await fixture.registry.numbers.allocate(
            RegistryFixture.number("+12122200123"),
            to: nil,
            changes: NumberChanges(["cnam": "Jane New", "type": "mobile", "location_zip": "10025", "tags": "vip"]),
            RegistryFixture.request("take", fixture.verizonCaller)
        ).record
    }

    private func version(of record: NumberRecord) -> Version {
        Version(number: 1, base: .none, content: RecordCodec.encode(record), hash: .none)
    }

    private func rows(of record: NumberRecord) -> [String] {
        Keyring.empty.indexRows(of: RegisterKeys.key(record.number), version(of: record))
            .map { String(decoding: $0, as: UTF8.self) }.filter { !["u", "L"].contains($0.first) }.sorted()
    }

    @Test("A number has one row for its carrier and one for each distinct word, except the country")
    func typical() async throws {
        let words = ["10025", "JANE", "NEW", "NY", "VIP", "YORK"]
        let record = try await allocated()
        #expect(rows(of: record) == ["h910412122200123.am"] + words.map { "w9104\($0).12122200123" })
    }

    @Test("ASCII text has the same words as text that also contains another character")
    func ascii() async throws {
        var record = try await allocated()
        var random = SplitMix64(seed: 33)
        for round in 0..<300 {
            // Odd rounds have few separators, and therefore words that are too long for the index.
            let alphabet = round % 2 == 0 ? Array(UInt8(0x20)...0x7E) : Array("abcxyzABCXYZ0189 ".utf8)
            let text = String(
                decoding: (0..<round / 2).compactMap { _ in alphabet.randomElement(using: &random) },
                as: UTF8.self
            )
            record.location = text
            let plain = rows(of: record)
            record.location = text + "…"
            #expect(plain == rows(of: record), "\(text)")
        }
    }

    @Test("A tag for which the word index has no room is found")
    func manyWords() async throws {
        let (fixture, number) = (try await RegistryFixture(), RegistryFixture.number("+12122200001"))
        let tags = (0..<13).map { "a\($0)-b\($0)" } + ["last"]
        let changes = try NumberChanges(["tags": tags.joined(separator: ",")])
        let numbers = fixture.registry.numbers
        _ = try await numbers.allocate(
            number,
            to: nil,
            changes: changes,
            RegistryFixture.request("a", fixture.verizonCaller)
        )
        var query = HoldingsQuery(limit: 9)
        query.tag = "last"
        for caller in [fixture.verizonCaller, fixture.administrator] {
            #expect(try await numbers.list(query, caller: caller).items.map(\.record.number) == [number])
        }
    }
}
