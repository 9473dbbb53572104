import HTTPTypes
import Numbering
import RegistryHTTP
import RegistryTestSupport
import RegistryWeb
import Testing

@Suite("Who sees which page")
struct RoleTests {
    /// Paths with something in the place of their braces.
    static func path(_ handler: PageHandler, _ web: WebFixture) -> String {
        handler.path.replacing("{number}", with: WebFixture.number.description)
            .replacing("{block}", with: "1212220-0").replacing("{ocn}", with: "9104")
            .replacing("{code}", with: "1-212").replacing("{mail}", with: "carrier@test.example")
            .replacing("{id}", with: "nothing").replacing("{node}", with: "1")
            .replacing("{version}", with: "0").replacing("{name}", with: "console.css")
    }

    @Test("That a certificate ends, system administrators are told and nobody else")
    func certificates() async throws {
        let term = CertificateTerm(use: .node, file: "node.pem", start: .epoch, end: Timestamp.epoch.adding(days: 730))
        let web = try await WebFixture(certificates: [term])
        for visitor in WebFixture.Visitor.allCases {
            let isTold = try await web.ask(.get, "/", as: visitor).text.contains("operator to renew it")
            #expect(isTold == (visitor == .systemAdministrator), "\(visitor)")
        }
    }

    /// Pages that stream, or that need another node.
    static let streams: Set<String> = ["/pulse", "/cluster/events"]

    @Test("Every page answers each role as the table of rights says", arguments: WebFixture.Visitor.allCases)
    func pages(visitor: WebFixture.Visitor) async throws {
        let web = try await WebFixture()
        for handler in RegistryWeb.handlers(web.site, web.core.registry)
        where handler.method == .get && !Self.streams.contains(handler.path) {
            let path = Self.path(handler, web)
            let reply = try await web.ask(.get, path, as: visitor)
            let isAdmitted: Bool =
                switch handler.access {
                case .anybody: true
                case .person: visitor != .nobody
                case .operation(let operation):
                    visitor.role.map { AuthorizationTable.permission(for: operation, role: $0) != .denied } ?? false
                }
            if isAdmitted {
                // Whose it is, and whether it is there, is the registry's to say.
                #expect([200, 303, 403, 404].contains(reply.status), "\(path) as \(visitor): \(reply.status)")
                #expect(reply.location?.hasPrefix("/login") != true, "\(path) as \(visitor)")
            } else if visitor == .nobody {
                #expect(reply.status == 303, "\(path): \(reply.status)")
                #expect(reply.location?.hasPrefix("/login?next=%2F") == true, "\(path): \(reply.location ?? "")")
            } else {
                #expect(reply.status == 403, "\(path) as \(visitor): \(reply.status)")
            }
            #expect(!reply.text.contains("{{"), "\(path) shows a piece of its template")
            #expect(
                !reply.text.contains(" style=") && !reply.text.contains("<script>"),
                "\(path) breaks its own policy"
            )
        }
    }

    @Test("Every form refuses those whom its page refuses, whatever they send", arguments: WebFixture.Visitor.allCases)
    func forms(visitor: WebFixture.Visitor) async throws {
        let web = try await WebFixture()
        for handler in RegistryWeb.handlers(web.site, web.core.registry) where handler.method == .post {
            guard !PageHandler.admits(visitor.role.map { Caller(role: $0, actor: "") }, handler.access) else {
                continue
            }
            let reply = try await web.post(Self.path(handler, web), as: visitor)
            #expect(reply.status == (visitor == .nobody ? 401 : 403), "\(handler.path) as \(visitor): \(reply.status)")
        }
    }

    @Test("The left side offers a role what it may do, and nothing else")
    func navigation() async throws {
        let web = try await WebFixture()
        let offers: [(WebFixture.Visitor, shown: [String], hidden: [String])] = [
            (.subscriber, ["/my-number"], ["/numbers\"", "/keys", "/people", "/cluster"]),
            (
                .customer, ["/my-numbers"],
                ["/my-number\"", "/numbers\"", "/customers", "/jobs", "/blocks", "/cluster"]
            ),
            (.carrier, ["/numbers\"", "/customers", "/jobs"], ["/people", "/outbox", "/my-number"]),
            (.ocnManager, ["/numbers\"", "/people"], ["/outbox", "/area-codes"]),
            (.systemAdministrator, ["/people", "/area-codes", "/outbox", "/cluster"], ["/my-number"]),
        ]
        for (visitor, shown, hidden) in offers {
            let text = try await web.ask(.get, "/help", as: visitor).text
            for path in shown { #expect(text.contains("href=\"" + path), "\(visitor) is not offered \(path)") }
            for path in hidden { #expect(!text.contains("href=\"" + path), "\(visitor) is offered \(path)") }
        }
    }
}
