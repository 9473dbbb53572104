import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryAPI
import RegistryHTTP
import RegistryTestSupport
import Testing

@Suite("What an API key can grant and reach")
struct KeyLimitTests {
    let api: APIFixture
    let expiry = #""expiresAt": "2026-03-01T00:00:00.000Z","#

    init() async throws {
        api = try await APIFixture()
    }

    private var root: String { api.core.administratorToken }
    private var verizon: String { api.core.verizonToken }

    @Test("A key gives neither itself nor another key more time than it has")
    func lifetime() async throws {
        let key = try await api.makeKey(expiry, as: verizon)
        let later = #"{"name": "Later", "expiresAt": "2026-04-01T00:00:00.000Z"}"#
        for body in [#"{"expiresAt": null}"#, later] {
            #expect(try await api.ask(.patch, "/v1/api-keys/\(key.id)", as: key.token, body)["field"] == "expiresAt")
        }
        #expect(try await api.ask(.post, "/v1/api-keys", as: key.token, later)["field"] == "expiresAt")
        let child = try await api.ask(.post, "/v1/api-keys", as: key.token, #"{"name": "Child"}"#)
        #expect(child["expiresAt"] == "2026-03-01T00:00:00.000Z")
        let other = try await api.makeKey(as: verizon)
        #expect(try await api.ask(.patch, "/v1/api-keys/\(other.id)", as: key.token, later).status == 200, "less time")
    }

    @Test("An order enters the list of jobs only if the key may place it", arguments: ["findNumbers", "updateNumber"])
    func jobList(scope: String) async throws {
        let key = try await api.makeKey(#""scopes": ["\#(scope)"],"#, as: verizon)
        let order = #"{"operation": "update", "numbers": ["+12122200001", "+12122200002"], "fields": {"cnam": "A"}}"#
        #expect(try await api.ask(.post, "/v1/orders", as: key.token, order).status == 200)
        try await poll { api.core.registry.jobs.isIdle }
        let jobs = try await api.ask(.get, "/v1/orders", as: verizon)["items"]?.elements
        #expect(jobs?.count == (scope == "updateNumber" ? 1 : 0))
    }

    @Test("Keys end with the key that they descend from", arguments: [true, false])
    func descendants(isRevoked: Bool) async throws {
        let maker = try await api.makeKey(as: verizon)
        let child = try await api.makeKey(as: maker.token)
        let grandchild = try await api.makeKey(as: child.token)
        if isRevoked {
            #expect(try await api.ask(.delete, "/v1/api-keys/\(maker.id)", as: verizon).status == 200)
            #expect(try await api.ask(.get, "/v1/api-keys/\(grandchild.id)", as: verizon)["revokedAt"]?.string != nil)
        } else {
            #expect(
                try await api.ask(.patch, "/v1/api-keys/\(maker.id)", as: verizon, #"{\#(expiry) "name": "x"}"#).status
                    == 200
            )
            api.core.clock.advance(days: 60)
        }
        for key in [child, grandchild] { #expect(try await api.ask(.get, "/v1/session", as: key.token).status == 401) }
        #expect(try await api.ask(.get, "/v1/session", as: verizon).status == 200)
    }

    @Test("A limited key can't get more by way of an account, an invitation or an identity provider")
    func people() async throws {
        let manager = #""role": "ocnManager", "ocn": "9104","#
        let scopes = #""scopes": ["manageAccounts", "inviteSubscriber", "manageIdentityProvider"],"#
        let allButOne = Numbering.Operation.allCases.filter { $0.isScope(of: .ocnManager) && $0 != .manageHooks }
        let almost = #""scopes": \#(allButOne.map(\.rawValue)),"#
        let account = #"{"mail": "eve@verizon.example", "name": "Eve", "role": "carrier"}"#
        let provider = #"{"issuer": "https://login.eve.example", "clientID": "x"}"#
        var limited: [String] = []
        for limit in [scopes, expiry, almost] {
            let token = try await api.makeKey(manager + limit, as: root).token
            #expect(try await api.ask(.post, "/v1/accounts", as: token, account).status == 403)
            let set = try await api.ask(.patch, "/v1/ocns/9104/identity-provider", as: token, provider)
            #expect(set.status == 403, "\(set.text)")
            limited.append(token)
        }
        let full = try await api.makeKey(manager, as: root).token
        #expect(try await api.ask(.post, "/v1/accounts", as: full, account).status == 201)
        let eve = "/v1/accounts/eve@verizon.example"
        let number = "/v1/numbers/+12127360001"
        _ = try await api.ask(.post, number + "/allocate", as: verizon)
        for path in [eve, number] {
            let invited = try await api.ask(.post, path + "/invite", as: limited[0])
            #expect(invited.status == 201 && invited["code"] == .null, "\(invited.text)")
        }
        #expect(try await api.ask(.patch, eve, as: limited[0], #"{"disabled": true}"#).status == 200)
        #expect(try await api.ask(.patch, eve, as: limited[0], #"{"disabled": false}"#).status == 403)
    }

    @Test("A key that is older than a scope can still make accounts")
    func olderKey() async throws {
        var caller = api.core.administrator
        caller.scopes?.removeAll { $0 == .manageHooks }
        var draft = AccountDraft()
        draft.name = "Root"
        draft.role = .systemAdministrator
        let mail = try #require(MailAddress("root@registry.example"))
        _ = try await api.core.registry.accounts.make(mail, draft, RegistryFixture.request("1", caller))
    }

    @Test(
        "A key that may only find numbers reads nothing but public data, and changes nothing",
        arguments: [true, false]
    )
    func everyRoute(isAdministrator: Bool) async throws {
        let owner = isAdministrator ? root : verizon
        let role = isAdministrator ? #""role": "systemAdministrator","# : ""
        let key = try await api.makeKey(role + #""scopes": ["findNumbers"],"#, as: owner)
        _ = try await api.ask(.post, "/v1/numbers/+12122200123/allocate", as: verizon)
        let contacts = #"{"contacts": [{"name": "Night desk", "mail": "noc@verizon.example"}]}"#
        #expect(try await api.ask(.patch, "/v1/ocns/9104", as: root, contacts).text.contains("Night desk"))
        let job = #"{"operation": "allocate", "ocn": "9104", "block": "1212221-0", "job": true, "dryRun": true}"#
        #expect(try await api.ask(.post, "/v1/orders", as: verizon, job, key: "abcd").status == 202)
        if !isAdministrator {
            for method in [HTTPRequest.Method.get, .delete] {
                #expect(try await api.ask(method, "/v1/orders/abcd", as: key.token).status == 403)
            }
            #expect(try await api.ask(.get, "/v1/orders/abcd", as: verizon)["isCancelled"] == .bool(false))
        }
        let configuration = APIConfiguration()
        for name in RegistryAPI.names(registry: api.core.registry, configuration: configuration)
        where name != "GET /v1/session" {
            let words = name.split(separator: " ").map(String.init)
            let method = try #require(HTTPRequest.Method(words[0]))
            let path = words[1].replacing("{number}", with: "+12122200123").replacing("{ocn}", with: "9104")
                .replacing("{areaCode}", with: "212").replacing("{block}", with: "1212220-0").replacing(
                    "{country}",
                    with: "US"
                )
                .replacing("{mail}", with: "jane@a.example").replacing("{kind}", with: "mail")
                .replacing("{id}", with: "abcd").replacing("{delivery}", with: "abcd")
            let body = method == .get ? nil : "{}"
            let reply = try await api.ask(method, path, as: key.token, body)
            guard reply.status < 400 else { continue }
            #expect(!reply.text.contains("Night desk"), "\(name)")
            #expect(try await api.ask(method, path, body).status == reply.status, "\(name) is not public")
        }
    }
}
