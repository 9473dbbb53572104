import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

/// Existing stores hold rows that earlier releases derived, and a node deletes them by deriving them again.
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
        var rows: [String] = []
        WordIndex.forEachRow(of: RegisterKeys.key(record.number), version(of: record)) {
            rows.append(String(decoding: $0, as: UTF8.self))
        }
        return rows
    }

    @Test("A number has one row for its carrier and one for each distinct word, except the country")
    func typical() async throws {
        let words = ["10025", "JANE", "NEW", "NY", "VIP", "YORK"]
        let record = try await allocated()
        let others = RegistryIndex.rows(of: RegisterKeys.key(record.number), version(of: record))
        #expect(others == [Array("h910412122200123.am".utf8)])
        #expect(rows(of: record) == words.map { "w9104\($0).12122200123" })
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
}
