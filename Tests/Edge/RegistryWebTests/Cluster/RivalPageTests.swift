import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing

/// The administrator is alpha's, and Telnyx is beta's.
@Suite("Another member company's pages in the console", .inEachCountry)
struct RivalPageTests {
    private let web: WebFixture
    private let cluster: SharedCluster
    private let number = RegistryFixture.number("\(home)2122200771")

    init() async throws {
        web = try await WebFixture()
        cluster = try await SharedCluster(web.core)
        _ = try await web.core.registry.numbers.allocate(
            number,
            to: RegistryFixture.telnyx,
            changes: .none,
            cluster.beta.request
        )
    }

    @Test("A number offers only what can be proposed, and doesn't reveal that it has a PIN")
    func buttons() async throws {
        _ = try await web.core.registry.ports.setPIN(of: number, chosen: nil, cluster.beta.request)
        let page = try await web.ask(.get, "/numbers/\(number)", as: .systemAdministrator).text
        let verbs = [
            "lock", "quarantine", "port/hand-over", "update", "release", "suspend", "invite", "pin", "intermediate",
        ]
        #expect(verbs.filter { page.contains("\(number)/\($0)\"") } == ["lock", "quarantine", "port/hand-over"])
        #expect(!page.contains("will stop working"))
    }

    @Test("A reversal that the other company doesn't answer can be put to a vote")
    func reversal() async throws {
        let registry = web.core.registry
        _ = try await registry.ports.handOver(number, to: RegistryFixture.verizon, cluster.beta.request)
        let asked = try await registry.portReversals.request(.number(number), cause: .other, cluster.alpha.request)
        let path = "/port-reversals/\(asked.record.id.uuid)"
        let page = try await web.ask(.get, path, as: .systemAdministrator).text
        #expect(page.contains("Ask member companies to decide") && !page.contains(path + "/decline"))
        #expect(try await web.post(path + "/approve", as: .systemAdministrator, [:]).text.contains("View proposal"))
    }

    @Test("A carrier can only be deactivated")
    func carrier() async throws {
        let page = try await web.ask(.get, "/ocns/073H", as: .systemAdministrator).text
        #expect(page.contains("Deactivate carrier") && !page.contains("Save changes"))
    }

    @Test("A form that becomes a proposal links to it, and shows no error")
    func proposals() async throws {
        let forms: [(String, [String: String])] = [
            ("/numbers/\(number)/lock", [:]), ("/numbers/\(number)/quarantine", [:]),
            ("/numbers/\(number)/port/hand-over", ["ocn": "9104"]), ("/ocns/073H", ["standing": "deactivate"]),
            ("/area-codes/\(home.code)-212", ["standing": "close"]), ("/mergers", ["from": "073H", "to": "9104"]),
            ("/people/ops@beta.example/disable", [:]),
        ]
        for (path, form) in forms {
            let page = try await web.post(path, as: .systemAdministrator, form).text
            #expect(page.contains("View proposal") && !page.contains("error-code"), "\(path)")
        }
    }
}
