import HTTPTypes
import Hummingbird
import HummingbirdTesting
import NIOCore
import RegistryWeb
import Testing

extension WebFixture {
    /// Uploads a file as the console's script does.
    func upload(_ bytes: [UInt8], as visitor: Visitor = .carrier, query: String = "", token: String? = nil) async throws
        -> (status: Int, text: String)
    {
        let (session, field) = (try #require(sessions[visitor]), try #require(HTTPField.Name("E164-Form-Token")))
        let headers: HTTPFields = [.cookie: "e164_session=" + session, field: token ?? FormToken.make(session)]
        return try await app.test(.router) { client in
            let (uri, body) = ("/import/file" + query, ByteBuffer(bytes: bytes))
            let response = try await client.executeRequest(uri: uri, method: .post, headers: headers, body: body)
            return (response.status.code, String(buffer: response.body))
        }
    }
}

/// Files that the console's script uploads.
struct ChosenFileTests {
    private static let japanese: [UInt8] = Array("number,notes\n2122200900,".utf8) + [0x8E, 0x52, 0x93, 0x63]

    @Test(
        "A file that is not UTF-8 is read only in the chosen encoding",
        arguments: [WebFixture.Visitor.carrier, .customer]
    )
    func encoding(visitor: WebFixture.Visitor) async throws {
        let web = try await WebFixture()
        let refusal = try await web.upload(Self.japanese, as: visitor)
        #expect(refusal.status == 415 && refusal.text.contains("line 2 is not valid UTF-8"))
        #expect(refusal.text.contains("CSV UTF-8") && refusal.text.contains("choose its encoding"))
        #expect(refusal.text.contains("workbook") == (visitor == .carrier))
        let chosen = try await web.upload(Self.japanese, as: visitor, query: "?encoding=shift_jis")
        #expect(chosen == (200, "number,notes\n2122200900,山田"))
        #expect(try await web.upload([0xFF, 0xFE, 0x61, 0x00, 0xAC, 0x20], as: visitor) == (200, "a€"))
        #expect(try await web.upload([0x32, 0x00, 0x31, 0x00], as: visitor).status == 415)
    }

    @Test("Pasted text may start with a byte order mark")
    func pastedMark() async throws {
        let form = ["csv": "\u{FEFF}sep=:\nnumber:cnam\n2122200900:ACME"]
        let preview = try await WebFixture().post("/import", as: .carrier, form)
        #expect(preview.status == 200 && preview.text.contains("Preview of changes"))
    }

    @Test("An upload needs the form token, and has a limit")
    func guards() async throws {
        let web = try await WebFixture()
        #expect(try await web.upload([0x61], token: "wrong").status == 403)
        #expect(try await web.upload(Array(repeating: 0x61, count: 8 << 20 + 1)).status == 413)
    }
}
