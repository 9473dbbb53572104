import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

/// A number of Verizon's customer Acme, with the people around it.
struct OwnedNumber {
    static var number: String { "\(home)2127360001" }
    static var path: String { "/v1/numbers/" + number }

    let api: APIFixture
    /// The session of cat@acme.example.
    let acme: String

    var verizon: String { api.core.verizonToken }
    var telnyx: String { api.core.telnyxToken }
    var root: String { api.core.administratorToken }

    init() async throws {
        let api = try await APIFixture()
        let verizon = api.core.verizonToken
        let made = try await api.ask(.post, "/v1/customers", as: verizon, #"{"name": "Acme", "reference": "acme"}"#)
        _ = try await api.ask(.post, "/v1/customers", as: verizon, #"{"name": "Bolt", "reference": "bolt"}"#)
        let id = try #require(made["id"]?.string)
        let account = #"{"mail": "cat@acme.example", "name": "Cat", "role": "customer", "customer": "\#(id)"}"#
        _ = try await api.ask(.post, "/v1/accounts", as: verizon, account)
        try await Self.accept(api, "/v1/accounts/cat@acme.example")
        let fields = #"{"customer": "acme", "cnam": "ACME SALES", "location": "1 Acme Way"}"#
        try #require(try await api.ask(.post, Self.path + "/allocate", as: verizon, fields).status == 201)
        self.api = api
        acme = try await AccountTests.logIn(api, "cat@acme.example")
    }

    /// Has Verizon invite an account's user or a number's subscriber, who sets a password.
    static func accept(_ api: APIFixture, _ path: String) async throws {
        let invited = try await api.ask(.post, path + "/invite", as: api.core.verizonToken)
        let code = try #require(
            invited["code"]?.string ?? api.core.outbox.entries.first?.event?.code,
            "\(invited.text)"
        )
        let body = #"{"code": "\#(code)", "password": "\#(AccountTests.password)"}"#
        let set = try await api.ask(.post, path + "/reset", body)
        try #require(set.status == 200, "\(set.text)")
    }

    /// Invites the number's subscriber, and returns the session.
    func subscriber() async throws -> String {
        try await Self.accept(api, Self.path)
        return try #require(try await logIn()["token"]?.string)
    }

    func logIn() async throws -> Reply {
        try await api.ask(
            .post,
            "/v1/session",
            #"{"number": "\#(Self.number)", "password": "\#(AccountTests.password)"}"#
        )
    }

    func auditor() async throws -> String {
        let made = try await api.ask(.post, "/v1/api-keys", as: root, #"{"name": "regulator", "role": "auditor"}"#)
        return try #require(made["token"]?.string)
    }

    func pin(as token: String) async throws -> String {
        let issued = try await api.ask(.post, Self.path + "/pin", as: token)
        return try #require(issued["pin"]?.string, "\(issued.text)")
    }

    func port(with pin: String) async throws -> Reply {
        try await api.ask(.post, Self.path + "/port", as: telnyx, #"{"pin": "\#(pin)"}"#)
    }

    /// Everyone who was sent a notice of this kind.
    func notified(of event: String) async -> Set<ContactAddress> {
        let batches = await api.core.registry.messages.notices(since: .epoch, seen: [])
        return Set(batches.flatMap(\.notices).filter { $0.event.name == event }.map(\.address))
    }
}
