import Compression
import Formats
import HTTPTypes
import RegistryTestSupport
import Testing

/// Imports of text that is not UTF-8.
struct CharsetTests {
    private static let rows =
        "number,notes\n" + (0..<300).map { "+\(12_122_200_100 + $0),\(String(repeating: "x", count: 900))\n" }.joined()
    /// The last line has a name in Windows-1251.
    private static let file: [UInt8] = Array((rows + "+12122200999,").utf8) + [0xC8, 0xE2, 0xE0, 0xED, 0x0A]

    private func send(_ bytes: [UInt8], as type: String, to api: APIFixture) async throws -> Reply {
        let headers: HTTPFields = [.authorization: "Bearer " + api.core.verizonToken, .contentType: type]
        return try await api.ask(.post, "/v1/numbers/import", bytes: bytes, headers: headers)
    }

    @Test("An invalid byte is refused with its line and both cures, and no row is written")
    func invalid() async throws {
        let api = try await APIFixture()
        let reply = try await send(Self.file, as: "text/csv", to: api)
        #expect(reply.code == "malformed-csv" && reply["line"]?.integer == 302)
        for words in ["line 302 is not valid UTF-8", "CSV UTF-8", "workbook", "charset="] {
            #expect(reply.text.contains(words), "\(reply.text)")
        }
        let unknown = try await send(Self.file, as: "text/csv; charset=klingon", to: api)
        #expect(unknown.status == 415 && unknown.text.contains("'klingon' is not a known encoding"))
        let first = Array("number,notes\n+12122200100,\(String(repeating: "x", count: 900))\n".utf8)
        #expect(try await send(first, as: "text/csv", to: api)["changed"]?.integer == 1)
    }

    @Test("The charset names the encoding, also of compressed text", arguments: [false, true])
    func named(isCompressed: Bool) async throws {
        let api = try await APIFixture()
        let bytes = isCompressed ? try #require(Gzip.compress(Self.file)) : Self.file
        let type =
            isCompressed ? "application/gzip;charset=cp1251" : "text/csv; header=present; Charset=\"Windows-1251\""
        #expect(try await send(bytes, as: type, to: api)["changed"]?.integer == 301)
        #expect(try await api.ask(.get, "/v1/numbers/+12122200999", as: api.core.verizonToken)["notes"] == "Иван")
    }
}
