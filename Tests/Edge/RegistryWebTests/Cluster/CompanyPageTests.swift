import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("Member companies and the administration log in the console", .inEachCountry)
struct CompanyPageTests {
    private let web: WebFixture
    private let cluster: SharedCluster

    init() async throws {
        web = try await WebFixture()
        cluster = try await SharedCluster(web.core)
    }

    @Test("Home and the list of companies say that private data is not sealed")
    func unsealed() async throws {
        for path in ["/home", "/companies"] {
            #expect(try await web.ask(.get, path, as: .systemAdministrator).text.contains("Not sealed."))
        }
        #expect(try await !web.ask(.get, "/home", as: .carrier).text.contains("Not sealed."))
    }

    @Test("An administrator sees a proposal's preview and approves it, and a carrier sees only the companies")
    func approval() async throws {
        let draft = APIKeyDraft(name: "<b>ours", role: .carrier, ocn: RegistryFixture.verizon)
        let id = try #require(try await cluster.beta.registry.apiKeys.make(draft, cluster.beta.request).proposal)
        let page = try await web.ask(.get, "/companies", as: .systemAdministrator).text
        #expect(page.contains("Create an API key for carrier 9104") && page.contains("&lt;b&gt;ours"))
        #expect(page.contains("beta gets this key, and may be able to read the private data of alpha"))
        let carriers = try await web.ask(.get, "/companies", as: .carrier).text
        #expect(carriers.contains("gamma") && !carriers.contains(id) && !carriers.contains("ops@beta.example"))
        #expect(try await web.post("/proposals/\(id)/approve", as: .carrier, [:]).status == 403)
        #expect(try await web.post("/proposals/\(id)/approve", as: .systemAdministrator, [:]).status == 303)
        #expect(try await web.ask(.get, "/keys", as: .systemAdministrator).text.contains("&lt;b&gt;ours"))
    }

    @Test("Home asks an administrator to answer its own company's port-outs")
    func portOuts() async throws {
        let request = RegistryFixture.request("port", web.core.telnyxCaller)
        _ = try await cluster.beta.registry.ports.request(of: WebFixture.number, to: nil, pin: nil, request)
        #expect(try await web.ask(.get, "/home", as: .systemAdministrator).text.contains("Approve or reject"))
        let gaining = try await cluster.beta.registry.portQueue.counts(for: cluster.beta.caller)
        #expect(gaining?.attention == 0 && gaining?.waiting == 1)
    }

    @Test("A form that needs approval says so, and changes nothing")
    func proposing() async throws {
        let refused = try await web.post("/people/ops@beta.example/disable", as: .systemAdministrator, [:])
        #expect(refused.status == 409 && refused.text.contains("It was saved as proposal"))
        #expect(web.core.registry.records.tables.account(cluster.beta.mail)?.record.isDisabled == false)
        let key = try await web.post(
            "/keys",
            as: .systemAdministrator,
            ["name": "second", "role": "systemAdministrator"]
        )
        #expect(key.text.contains("t work yet") && key.text.contains("e164_"))
    }

    @Test("The log shows what administrators did, even after later changes, and keeps other carriers' numbers private")
    func log() async throws {
        let (registry, beta) = (web.core.registry, cluster.beta)
        let numbers = ["2122200771", "2122200772", "2122200773"].map { RegistryFixture.number("\(home)" + $0) }
        // The log leaves out a number's first allocation.
        for (number, carrier) in zip(numbers, [web.core.verizonCaller, web.core.telnyxCaller, web.core.telnyxCaller]) {
            _ = try await registry.numbers.reserve(number, for: nil, RegistryFixture.request("first", carrier))
        }
        // Beta's administrator acts for alpha's carrier, for its own, and again for alpha's.
        for (number, ocn) in zip(numbers, [RegistryFixture.verizon, RegistryFixture.telnyx]) {
            _ = try await registry.numbers.allocate(number, to: ocn, changes: .none, beta.approved)
        }
        _ = try await registry.numbers.allocate(
            numbers[2],
            to: RegistryFixture.telnyx,
            changes: .none,
            cluster.gamma.approved
        )
        #expect(try await web.post("/numbers/\(numbers[0])/update", as: .carrier, ["cnam": "LATER"]).status == 303)
        let all = try await web.ask(.get, "/administration", as: .systemAdministrator).text
        for text in [
            "Made node 3 (gamma) a voter", "Companies updated", "073H",
        ] {
            #expect(all.contains(text), "\(text)")
        }
        #expect(numbers.map { all.contains($0.description.suffix(10)) } == [true, false, false])
        let own = try await web.ask(.get, "/administration", as: .carrier).text
        #expect(numbers.map { own.contains($0.description.suffix(10)) } == [true, false, false])
        #expect(own.contains("Made node 3 (gamma) a voter"))
    }
}
