import HTTPTypes
import Testing

@Suite("Adding a passkey in the console")
struct PasskeyPageTests {
    @Test("The user handle is random, so it can't be matched to an email address")
    func userHandle() async throws {
        let web = try await WebFixture()
        var handles: Set<String> = []
        for _ in 0..<2 {
            let page = try await web.ask(.get, "/me", as: .carrier)
            handles.insert(String(try #require(page.text.firstMatch(of: /data-user-id="([0-9a-f]{64})"/)).1))
        }
        #expect(handles.count == 2)
    }
}
