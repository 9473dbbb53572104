import Formats
import HTTPTestSupport
import Numbering
import OpenIDConnect
import Synchronization
import Testing

@Suite("Whether an identity provider has verified an email address")
struct EmailVerificationTests {
    private typealias Verification = ProvidedIdentity.Verification

    private static let jane: JSONValue = "jane@carrier-a.example"

    /// Logs Jane in once, and returns the verdict on her address.
    private static func verdict(_ client: OpenIDClient, _ provider: TestProvider) async throws -> Verification {
        let identity = try await client.identity(for: "code", provider.logIn).get()
        #expect(identity.mail.text == jane.string)
        return identity.verification
    }

    private static func remedy(_ verification: Verification) -> String {
        if case .unstated(let remedy) = verification { remedy } else { "" }
    }

    @Test("A verdict in the ID token is final, and only a true value verifies")
    func token() async throws {
        let cases: [(JSONValue, Verification)] = [
            (true, .verified), ("true", .verified), ("1", .verified), (1, .verified), (false, .unverified),
            ("false", .unverified), ("0", .unverified), (0, .unverified), ("", .unverified), ([], .unverified),
        ]
        let provider = TestProvider()
        try await provider.run { client in
            for claim in ["email_verified", "xms_edov"] {
                for (value, expected) in cases {
                    provider.state.withLock { $0.claims = [claim: value] }
                    let found = try await Self.verdict(client, provider)
                    #expect(found == expected, "\(claim) \(value)")
                }
            }
            provider.state.withLock { $0.claims = ["email_verified": true, "xms_edov": false] }
            let found = try await Self.verdict(client, provider)
            #expect(found == .unverified)
        }
        #expect(!provider.asked.contains { $0.path == "/person" })
    }

    @Test("UserInfo gives the verdict that the token lacks, as at Okta", arguments: [true, false])
    func userInfo(tokenHasAddress: Bool) async throws {
        let provider = TestProvider()
        if !tokenHasAddress { provider.state.withLock { $0.claims["email"] = JSONValue.null } }
        try await provider.run { client in
            let cases: [(JSONValue, Verification)] = [(true, .verified), (false, .unverified)]
            for (value, expected) in cases {
                provider.state.withLock { $0.person = ["sub": "42", "email": Self.jane, "email_verified": value] }
                let found = try await Self.verdict(client, provider)
                #expect(found == expected)
            }
            provider.state.withLock { $0.person = ["sub": "42", "email": Self.jane] }
            let remedy = Self.remedy(try await Self.verdict(client, provider))
            #expect(remedy.contains("'email_verified'"))
        }
    }

    @Test("UserInfo's verdict on another user or another address is not used")
    func others() async throws {
        let people: [JSONValue] = [
            ["sub": "43", "email": Self.jane, "email_verified": true], ["email": Self.jane, "email_verified": true],
            ["sub": "42", "email": "joe@carrier-a.example", "email_verified": true],
            ["sub": "42", "email_verified": true],
        ]
        let provider = TestProvider()
        try await provider.run { client in
            for person in people {
                provider.state.withLock { $0.person = person }
                let remedy = Self.remedy(try await Self.verdict(client, provider))
                #expect(remedy.contains("'email_verified'"), "\(person)")
            }
        }
    }

    @Test("If UserInfo fails, the user is still identified, without a verdict")
    func failure() async throws {
        let provider = TestProvider()
        try await provider.run { client in
            for reply in [LocalServer.Reply(401, #"{"error": "invalid_token"}"#), LocalServer.Reply(503, "Down")] {
                provider.state.withLock { state in state.reply = { $0.path == "/person" ? reply : nil } }
                let remedy = Self.remedy(try await Self.verdict(client, provider))
                #expect(remedy.contains("UserInfo") && remedy.contains("status \(reply.status)"))
            }
        }
    }

    @Test("Entra ID gives no verdict until its optional claim is added")
    func entra() async throws {
        let provider = TestProvider()
        provider.state.withLock { $0.metadata["cloud_instance_name"] = "microsoftonline.com" }
        try await provider.run { client in
            let remedy = Self.remedy(try await Self.verdict(client, provider))
            #expect(remedy.contains("'xms_edov'"))
        }
        #expect(!provider.asked.contains { $0.path == "/person" })
    }
}
