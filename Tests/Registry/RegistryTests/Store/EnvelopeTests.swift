import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

/// The two envelopes come from Python's `cryptography`, with private keys of all ones and all twos. They must always open.
@Suite("The stored form of a sealed value")
struct EnvelopeTests {
    private static let own: String = "AKTgkpIAAQIDBAUGBwgJCgst8kTPQAi9jEvSJSMluz2LknXASknfWbJJMw9Md0Q-RQ"
    private static let pair: String =
        "AaTgkpK2UcJ4uXcsVp9fqbsT2Qa0araMnfncK0QJ-KIJzo060cy2M-x7cMF4FKXHbs0CloUFDTRHRboFhw5YfVkA"
        + "AQIDBAUGBwgJCgtLVwYCM3QYQIjOmafPsynw3U8K6VHPxHlojVHI4pivaA"
    /// A customer's name and reference.
    private static let plain: [UInt8] = Array("\u{22}\u{4}Acme\u{2A}\u{3}A-1".utf8)

    private let keyrings: [Keyring] = (1...3).map { (byte: UInt8) in
        Keyring([CompanyKey(bytes: Array(repeating: byte, count: 32))].compactMap(\.self))
    }

    private func content(_ text: some Sequence<UInt8>, field: UInt8 = 4) -> [UInt8] {
        let value = Array("\u{1}sl1".utf8) + text
        return [field << 3 | 2, UInt8(value.count)] + (value.count < 128 ? [] : [1]) + value
    }

    /// Returns `nil` if the content stays as it is.
    private func opened(_ content: [UInt8], by company: Int = 0, in register: String = "f9104-7K4M2XQD") -> [UInt8]? {
        let (key, version) = (RegisterKey(register), Version(number: 1, base: .none, content: content, hash: .none))
        _ = keyrings[company].indexRows(of: key, version)
        let result = keyrings[company].opened(key, version).content
        return result == content ? nil : result
    }

    @Test("An envelope opens with the keys that it names")
    func pinned() {
        #expect((0..<3).map { opened(content(Self.own.utf8), by: $0) } == [Self.plain, nil, nil])
        #expect((0..<3).map { opened(content(Self.pair.utf8), by: $0) } == [Self.plain, Self.plain, nil])
    }

    @Test("A value doesn't open in another field")
    func misplaced() {
        #expect(opened(content(Self.own.utf8, field: 5), in: "wab12cdef") == nil)
    }

    @Test("A damaged envelope stays sealed", arguments: [false, true])
    func damaged(isPair: Bool) {
        let text = Array((isPair ? Self.pair : Self.own).utf8)
        for index in text.indices {
            #expect(opened(content(text[..<index])) == nil)
            #expect(opened(content(text).dropLast(index + 1)) == nil)
            for byte in [0, 0xFF, UInt8(ascii: "w")] where byte != text[index] {
                var changed = text
                changed[index] = byte
                #expect(opened(content(changed)) == nil)
            }
        }
    }

    @Test("The index has an intact envelope's plain rows, and nothing of a damaged one")
    func indexed() throws {
        let (id, request) = (try #require(CustomerID("9104-7K4M2XQD")), try #require(RequestID("request-1")))
        let author = Provenance(
            time: .epoch,
            actor: "",
            role: .carrier,
            node: 1,
            operation: .manageCustomers,
            requestID: request
        )
        func rows(name: String, reference: String? = nil) -> [[UInt8]] {
            let content = RecordCodec.encode(
                CustomerRecord(id: id, name: name, reference: reference, provenance: author)
            )
            return keyrings[0].indexRows(
                of: RegisterKeys.key(id),
                Version(number: 1, base: .none, content: content, hash: .none)
            ).filter { IndexPrefix(of: $0) != .logEntry }
        }
        let plain = rows(name: "Acme", reference: "A-1")
        #expect(plain.count == 2)
        #expect(rows(name: SealedText.mark + Self.own) == plain)
        // Only the nonce differs.
        #expect(rows(name: SealedText.mark + Self.own.replacing("BAUG", with: "BAUH")).isEmpty)
    }

    @Test("A public key of low order opens nothing", arguments: ["AA", "AQ"])
    func lowOrder(start: String) {
        // The second key becomes the point 0 or 1.
        let text = String(Self.pair.prefix(44)) + start + String(repeating: "A", count: 42) + Self.pair.dropFirst(88)
        #expect(opened(content(text.utf8)) == nil)
    }
}
