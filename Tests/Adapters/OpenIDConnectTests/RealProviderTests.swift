import Formats
import Foundation
import HTTPTestSupport
import HTTPTypes
import Numbering
import OpenIDConnect
import Synchronization
import Testing

@Suite("The documented behavior of real identity providers")
struct RealProviderTests {
    private static func error(_ status: Int, _ code: String, _ description: String) -> LocalServer.Reply {
        .init(status, #"{"error": "\#(code)", "error_description": "\#(description)"}"#)
    }

    private static let badCode = error(400, "invalid_grant", "Code not valid")

    /// Runs the configuration test, and expects a problem that contains `text`, or none.
    private func expectCheck(
        isEntra: Bool = false,
        toSay text: String?,
        _ reply: @escaping @Sendable (LocalServer.Asked) -> LocalServer.Reply?
    ) async throws {
        let provider = TestProvider()
        provider.state.withLock { state in
            state.reply = reply
            if isEntra { state.metadata["cloud_instance_name"] = "microsoftonline.com" }
        }
        try await provider.run { client in
            let sentence = await client.check(provider.logIn)?.sentence
            #expect(text.map { sentence?.contains($0) == true } ?? (sentence == nil), "\(sentence ?? "no problem")")
        }
    }

    @Test("The test fails on every answer but a rejected code, and quotes the provider")
    func tokenEndpoint() async throws {
        let cases: [(LocalServer.Reply, String?)] = [
            (Self.badCode, nil),
            // Google, without a secret.
            (
                Self.error(400, "invalid_request", "client_secret is missing."),
                "invalid_request: client_secret is missing."
            ),
            // Keycloak, with a wrong secret.
            (Self.error(401, "unauthorized_client", "Invalid client or Invalid client credentials"), "client secret"),
            // Okta, with an unknown client.
            (
                .init(400, #"{"errorCode": "invalid_client", "errorSummary": "No such client_id."}"#),
                "invalid_client: No such client_id."
            ),
            // Glewlwyd, with the right secret.
            (.init(403, #"{"error": "invalid_code"}"#), nil),
            (.init(500, "{}"), "status 500"), (.init(404, #"{"message": "no"}"#), "status 404"),
        ]
        for (reply, text) in cases { try await expectCheck(toSay: text) { $0.path == "/token" ? reply : nil } }
    }

    @Test("Entra ID rejects a malformed code first, so the secret is checked separately", arguments: [true, false])
    func entraSecret(isRight: Bool) async throws {
        try await expectCheck(isEntra: true, toSay: isRight ? nil : "AADSTS7000215: Invalid client secret provided.”") {
            guard $0.path == "/token" else { return nil }
            guard $0.body.contains("client_credentials") else {
                return Self.error(400, "invalid_grant", "AADSTS9002313: Invalid request.")
            }
            return isRight
                ? .init(200, #"{"access_token": "a"}"#)
                : Self.error(401, "invalid_client", #"AADSTS7000215: Invalid client secret provided.\r\nTrace ID: 1"#)
        }
    }

    @Test("Entra ID fails the test without a secret, which other providers may not need", arguments: [true, false])
    func withoutSecret(isEntra: Bool) async throws {
        let provider = TestProvider()
        provider.state.withLock { state in
            state.tokenError = "invalid_grant"
            if isEntra { state.metadata["cloud_instance_name"] = "microsoftonline.com" }
        }
        try await provider.run { client in
            var logIn = provider.logIn
            logIn.clientSecret = nil
            let sentence = await client.check(logIn)?.sentence
            #expect(isEntra ? sentence?.contains("requires a client secret") == true : sentence == nil)
        }
    }

    @Test("authentik rejects the client for an unknown redirect URI, which is not blamed on the secret")
    func authentik() async throws {
        let rejection = Self.error(400, "invalid_client", "Client authentication failed")
        let advice =
            "https://a.example.net/login/company/return is registered as a redirect URI. It said: “invalid_client"
        // With status 403, the login page proves nothing, so the secret remains a possible cause.
        for (status, start) in [(400, "Check the client ID, and that "), (403, "client secret, and that ")] {
            try await expectCheck(toSay: start + advice) {
                $0.path == "/authorize" ? .init(status, "<p>Error</p>") : $0.path == "/token" ? rejection : nil
            }
        }
    }

    @Test("The test fails if the provider refuses to start a login")
    func authorizationEndpoint() async throws {
        let cases: [(LocalServer.Reply, String?)] = [
            // Keycloak and Okta, with an unregistered redirect URI.
            (.init(400, "<p>Invalid parameter: redirect_uri</p>"), "https://a.example.net/login/company/return is"),
            (.init(302, "", headers: [.location: "/signin/oauth/error?authError=abc"]), "redirect URI"),
            (
                .init(302, "", headers: [.location: "/return?error=invalid_scope&error_description=No+email"]),
                "No email"
            ),
            (.init(302, "", headers: [.location: "/login"]), nil), (.init(403, "Browsers only"), nil),
        ]
        for (reply, text) in cases {
            try await expectCheck(toSay: text) {
                $0.path == "/authorize" ? reply : $0.path == "/token" ? Self.badCode : nil
            }
        }
    }

    @Test("The identity has Google's hd and Entra ID's oid")
    func claims() async throws {
        let provider = TestProvider()
        provider.state.withLock {
            $0.metadata["cloud_instance_name"] = "microsoftonline.com"
            $0.claims = ["hd": "carrier-a.example", "oid": "7"]
        }
        try await provider.run { client in
            #expect(try await client.address(for: provider.logIn).get().contains("profile"))
            let identity = try await client.identity(for: "code", provider.logIn).get()
            #expect(identity.hostedDomain == "carrier-a.example" && identity.objectID == "7")
        }
    }

    @Test("Only Google may omit the scheme from its issuer")
    func issuer() {
        var logIn = TestProvider().logIn
        for (host, isAccepted) in [("accounts.google.com", true), ("login.example", false)] {
            logIn.issuer = "https://" + host
            #expect(logIn.isIssuer(host) == isAccepted && logIn.isIssuer(logIn.issuer))
        }
    }
}
