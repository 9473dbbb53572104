import Formats
import Foundation
import GuardedHTTP
import HTTPTestSupport
import HTTPTypes
import Numbering
import OpenIDConnect
import Synchronization
import Testing

@Suite("OpenID Connect client")
struct OpenIDClientTests {
    @Test("The authorization URL has a PKCE challenge, and the token request has its verifier")
    func exchange() async throws {
        let provider = TestProvider()
        try await provider.run { client in
            var logIn = provider.logIn
            logIn.mail = MailAddress("jane@carrier-a.example")
            let address = try await client.address(for: logIn).get()
            let items = URLComponents(string: address)?.queryItems ?? []
            let query = Dictionary(items.map { ($0.name, $0.value ?? "") }) { first, _ in first }
            #expect(query["a"] == "b" && query["response_type"] == "code" && query["scope"] == "openid email")
            #expect(query["state"] == "state" && query["nonce"] == "nonce" && query["login_hint"] == logIn.mail?.text)
            // The SHA-256 of "verifier".
            #expect(query["code_challenge"] == "iMnq5o6zALKXGivsnlom_0F5_WYda32GHkxlV7mq7hQ")
            _ = try await client.identity(for: "a+b", logIn).get()
        }
        let asked = try #require(provider.asked.first { $0.path == "/token" })
        #expect(asked.body.contains("code=a%2Bb&") && asked.body.contains("code_verifier=verifier"))
        #expect(!asked.body.contains("client_secret"))
        #expect(asked.headers[.authorization] == "Basic " + Data("registry:secret".utf8).base64EncodedString())
    }

    @Test("A rotated key is fetched, but an unknown key does not trigger a fetch every time")
    func rotation() async throws {
        let provider = TestProvider()
        try await provider.run { client in
            _ = try await client.identity(for: "code", provider.logIn).get()
            provider.state.withLock { state in
                state.keys.append(.init(id: "two"))
                state.header["kid"] = "two"
            }
            provider.clock.withLock { $0 = $0.adding(milliseconds: 60_000) }
            _ = try await client.identity(for: "code", provider.logIn).get()
            #expect(provider.asked.count { $0.path == "/keys" } == 2)
            provider.state.withLock { $0.header["kid"] = "three" }
            for _ in 0..<5 {
                guard case .failure = await client.identity(for: "code", provider.logIn) else {
                    Issue.record("the login was accepted")
                    return
                }
            }
            #expect(provider.asked.count { $0.path == "/keys" } == 2)
        }
    }

    @Test("If the token has no email address, it is fetched from UserInfo for the same subject")
    func person() async throws {
        let provider = TestProvider()
        provider.state.withLock { $0.claims["email"] = .null }
        try await provider.run { client in
            provider.state.withLock { $0.person = ["sub": "42", "email": "joe@carrier-a.example"] }
            let identity = try await client.identity(for: "code", provider.logIn).get()
            #expect(identity.mail.text == "joe@carrier-a.example")
            for person: JSONValue in [["sub": "43", "email": "joe@carrier-a.example"], ["sub": "42"], []] {
                provider.state.withLock { $0.person = person }
                guard case .failure(let problem) = await client.identity(for: "code", provider.logIn) else {
                    Issue.record("the login was accepted")
                    return
                }
                #expect(problem.sentence.contains("'email'"))
            }
        }
    }

    @Test("The configuration test reports problems that would block all logins")
    func check() async throws {
        let changes: [(String?, [String: JSONValue], String?)] = [
            ("invalid_grant", [:], nil), ("invalid_client", [:], "client ID"),
            (nil, ["issuer": "https://login.example/"], "issuer is https://login.example/"),
            (nil, ["token_endpoint": .null], "token_endpoint"),
            (nil, ["issuer": .null], "did not return an OpenID Connect discovery document"),
        ]
        for (error, metadata, reason) in changes {
            let provider = TestProvider()
            provider.state.withLock { state in
                state.tokenError = error
                state.metadata = metadata
            }
            try await provider.run { client in
                let problem = await client.check(provider.logIn)
                #expect(problem == nil ? reason == nil : reason.map { problem?.sentence.contains($0) == true } == true)
            }
        }
    }

    @Test("A non-public address is rejected unless the operator allows it")
    func privateNetworks() async throws {
        let provider = TestProvider()
        try await provider.run { _ in
            let client = OpenIDClient(addresses: .init()) { TestProvider.now }
            let problem = try #require(await client.check(provider.logIn))
            #expect(problem.sentence.contains("logIn.privateNetworks"))
        }
        #expect(provider.asked.isEmpty)
    }
}
