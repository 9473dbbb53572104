import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

/// Short forms for making keys, subscribers and customers' users.
extension APIFixture {
    static let password = "correct horse battery"

    /// Makes an API key. `members` are further JSON members, each followed by a comma.
    func makeKey(_ members: String = "", as maker: String) async throws -> (id: String, token: String) {
        let made = try await ask(.post, "/v1/api-keys", as: maker, #"{\#(members) "name": "Test"}"#)
        try #require(made.status == 201, "\(made.text)")
        return (try #require(made["id"]?.string), try #require(made["token"]?.string))
    }

    /// The code in the newest message that has one.
    var lastCode: String? { core.outbox.entries.lazy.compactMap { $0.event?.code }.first }

    /// Sets the password of the number or account at `path` with the newest code.
    func redeemLastCode(at path: String) async throws -> Reply {
        let code = try #require(lastCode)
        return try await ask(.post, path + "/reset", #"{"code": "\#(code)", "password": "\#(Self.password)"}"#)
    }

    /// Has the first carrier invite the number's subscriber or the account at `path`, who accepts.
    func inviteAndAccept(_ path: String) async throws {
        let invited = try await ask(.post, path + "/invite", as: core.verizonToken)
        try #require(invited.status == 201, "\(invited.text)")
        try #require(try await redeemLastCode(at: path).status == 200)
    }

    /// `kind` is `mail` or `number`.
    func logIn(_ kind: String, _ name: String) async throws -> String {
        let reply = try await ask(.post, "/v1/session", #"{"\#(kind)": "\#(name)", "password": "\#(Self.password)"}"#)
        return try #require(reply["token"]?.string, "\(reply.text)")
    }

    /// Adds a customer to a carrier and returns its id.
    func makeCustomer(as carrier: String) async throws -> String {
        try #require(try await ask(.post, "/v1/customers", as: carrier, #"{"name": "Acme"}"#)["id"]?.string)
    }

    func addUser(_ mail: String, to customer: String, as carrier: String, key: String? = nil) async throws -> Reply {
        let body = #"{"mail": "\#(mail)", "name": "Ann", "role": "customer", "customer": "\#(customer)"}"#
        return try await ask(.post, "/v1/accounts", as: carrier, body, key: key)
    }
}
