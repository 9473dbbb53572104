import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("What the console says about other companies' administrators", .inEachCountry)
struct AdministrationPageTests {
    private let web: WebFixture
    private let cluster: SharedCluster
    private let registry: Registry
    private let warning: String = "An administrator of gamma changed your records"

    init() async throws {
        var limits = RegistryFixture.limits
        limits.administrationBudget = 60
        web = try await WebFixture(limits: limits)
        cluster = try await SharedCluster(web.core)
        registry = web.core.registry
    }

    private func page(_ path: String) async throws -> String {
        try await web.ask(.get, path, as: .systemAdministrator).text
    }

    /// Gamma reroutes a carrier's number from `old.NAME.example`, and adds a webhook at `hook.NAME.example`.
    private func meddle(with carrier: Caller, _ digits: String, _ name: String) async throws {
        let number = RegistryFixture.number("\(home)" + digits)
        let routes = try ["old", "new"].map { try NumberChanges(["reachability": "sip:a@\($0).\(name).example"]) }
        _ = try await registry.numbers.allocate(
            number,
            to: nil,
            changes: routes[0],
            RegistryFixture.request(name, carrier)
        )
        _ = try await registry.numbers.update(number, changes: routes[1], cluster.gamma.approved)
        let address = try #require(WebAddress("https://hook.\(name).example/private-token"))
        _ = try await registry.hooks.add(HookDraft(address: address, ocn: carrier.ocn), cluster.gamma.approved)
    }

    @Test("Home lists a proposal until the company has answered it")
    func votes() async throws {
        let draft = APIKeyDraft(name: "second", role: .systemAdministrator, ocn: nil)
        let id = try #require(try await cluster.beta.registry.apiKeys.make(draft, cluster.beta.request).proposal)
        #expect(try await page("/home").contains("/companies#\(id)\">Create an API key"))
        #expect(try await !web.ask(.get, "/home", as: .carrier).text.contains(id))
        _ = try await registry.proposals.answer(id, approves: false, cluster.alpha.request)
        #expect(try await !page("/home").contains(id))
    }

    @Test("Home tells a company of changes to its own records only")
    func interventions() async throws {
        try await meddle(with: web.core.telnyxCaller, "2122200771", "beta")
        #expect(try await !page("/home").contains(warning))
        try await meddle(with: web.core.verizonCaller, "2122200772", "alpha")
        web.core.clock.advance(seconds: 61)
        #expect(try await page("/home").contains(warning))
        #expect(try await web.ask(.get, "/home", as: .carrier).text.contains(warning))
    }

    @Test("A carrier's staff learn the company of an administrator whose address they may not see")
    func person() async throws {
        var request = try cluster.gamma.approved
        request.caller.actor = cluster.gamma.mail.text
        let number = RegistryFixture.number("\(home)2122200772")
        _ = try await registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            RegistryFixture.request("own", web.core.verizonCaller)
        )
        _ = try await registry.numbers.suspend(number, request)
        #expect(try await web.ask(.get, "/home", as: .carrier).text.contains(warning))
        let log = try await web.ask(.get, "/administration?record=\(number.digits)", as: .carrier).text
        #expect(log.contains(">gamma</small>") && !log.contains(cluster.gamma.mail.text))
    }

    @Test("The log names each act with its old value, but not another member's private ones")
    func acts() async throws {
        try await meddle(with: web.core.telnyxCaller, "2122200771", "beta")
        try await meddle(with: web.core.verizonCaller, "2122200772", "alpha")
        var (carrier, area) = (OCNDraft(), AreaCodeDraft())
        (carrier.isActive, area.status) = (true, .open)
        let code = try #require(AreaCode("\(home.code)-226"))
        _ = try await registry.ocns.put(RegistryFixture.defunct, carrier, cluster.gamma.approved)
        _ = try await registry.areaCodes.put(code, area, cluster.gamma.approved)
        (carrier.isActive, area.status) = (false, .closed)
        _ = try await registry.ocns.put(RegistryFixture.defunct, carrier, cluster.gamma.approved)
        _ = try await registry.areaCodes.put(code, area, cluster.gamma.approved)

        let common = [
            "Carrier updated", "Area code updated", "closed", "Webhook added", "old.alpha.example",
            "hook.alpha.example",
        ]
        let rivals = ["old.beta.example", "hook.beta.example"]
        #expect(try await page("/administration").contains("Numbering plan added") == (home == .gb))
        for path in ["/administration", "/administration?format=csv"] {
            let bounded = try await page(path)
            #expect((common + rivals + ["private-token"]).filter { bounded.contains($0) } == common)
        }
    }

    @Test("A company's work on its own numbers hides no act, or Home says that it could not check everything")
    func crowdedHour() async throws {
        let numbers = (1_000...1_070).map { RegistryFixture.number("\(home)212220\($0)") }
        #expect(try await !page("/home").contains("too many changes"))
        for number in numbers.dropLast() {
            _ = try await registry.numbers.reserve(number, for: RegistryFixture.telnyx, cluster.beta.request)
        }
        _ = try await registry.numbers.allocate(
            numbers[70],
            to: RegistryFixture.verizon,
            changes: .none,
            cluster.alpha.request
        )
        for number in numbers.reversed() { _ = try await registry.numbers.release(number, cluster.beta.approved) }
        web.core.clock.advance(seconds: 61)
        let news = try await page("/home")
        #expect(news.contains("An administrator of beta changed") && news.contains("too many changes"))
        #expect(try await page("/administration").contains("2122201070"))
    }

    @Test(
        "A long list of new blocks is news only if it takes a part of the company's CO code",
        arguments: [true, false]
    )
    func listOfBlocks(takesPart: Bool) async throws {
        guard home == .us else { return }
        let code = RegistryFixture.block(home.block("212350"))
        _ = try await registry.blocks.change(code, .grant(RegistryFixture.verizon), cluster.alpha.request)
        let rows = (320...360).filter { takesPart || $0 != 350 }.map {
            BlockImportRow(
                line: $0,
                prefix: RegistryFixture.block(home.block("212\($0)-4")),
                ocn: RegistryFixture.telnyx,
                companyType: nil
            )
        }
        #expect(
            try await registry.blocks.importRows(rows, addsOCNs: false, cluster.gamma.approved).problems.isEmpty
        )
        let news = try await page("/home")
        #expect(news.contains(warning) == takesPart && !news.contains("too many changes"))
    }

    @Test("Another LRN for a part of the company's CO code is news, although the holder stays")
    func reroutedPart() async throws {
        guard home == .us else { return }
        let code = RegistryFixture.block(home.block("212350"))
        _ = try await registry.blocks.change(code, .grant(RegistryFixture.verizon), cluster.alpha.request)
        let part = RegistryFixture.block(home.block("212350-4"))
        var row = BlockImportRow(line: 1, prefix: part, ocn: RegistryFixture.verizon, companyType: nil)
        row.routingNumber = RegistryFixture.number("+12123500000")
        #expect(try await registry.blocks.importRows([row], addsOCNs: false, cluster.gamma.approved).problems.isEmpty)
        #expect(try await page("/home").contains(warning))
    }

    @Test("Taking a part of a block names the carrier that had it then")
    func partOfBlock() async throws {
        let blocks = ["212330", "212330-4", "212229"].map { RegistryFixture.block(home.block($0)) }
        _ = try await registry.blocks.change(blocks[0], .grant(RegistryFixture.verizon), cluster.alpha.request)
        // A harmless act comes first in the group.
        _ = try await registry.blocks.change(blocks[2], .grant(RegistryFixture.telnyx), cluster.gamma.approved)
        _ = try await registry.blocks.change(blocks[1], .transfer(RegistryFixture.telnyx), cluster.gamma.approved)
        if home == .us {
            web.core.clock.advance(seconds: 1)
            _ = try await registry.blocks.change(blocks[0], .reclaim, cluster.alpha.request)
        }
        #expect(try await page("/home").contains(warning))
        let lines = try await page("/administration?format=csv").split(whereSeparator: \.isNewline)
        #expect(lines.contains { $0.contains("gamma") && $0.contains("Block") && $0.contains("Verizon") })
    }

    @Test("A company sees the API keys and accounts that another made for its carrier", arguments: [true, false])
    func credentials(isKey: Bool) async throws {
        for (name, ocn) in [("planted-alpha", RegistryFixture.verizon), ("planted-beta", RegistryFixture.telnyx)] {
            if isKey {
                _ = try await registry.apiKeys.make(
                    APIKeyDraft(name: name, role: .carrier, ocn: ocn),
                    cluster.gamma.approved
                )
            } else {
                var draft = AccountDraft()
                (draft.name, draft.role, draft.ocn) = (name, .carrier, ocn)
                _ = try await registry.accounts.make(
                    SharedCluster.mail("\(name)@gamma.example"),
                    draft,
                    cluster.gamma.approved
                )
            }
        }
        #expect(try await page("/home").contains(warning))
        #expect(try await !web.ask(.get, "/administration", as: .carrier).text.contains("planted-beta"))
        let log = try await page("/administration")
        #expect(log.contains("planted-alpha") && !log.contains("planted-beta"))
    }

    @Test("The download has every act once, even if they fill several pages")
    func download() async throws {
        try await meddle(with: web.core.verizonCaller, "2122200772", "alpha")
        let number = RegistryFixture.number("\(home)2122200772")
        for step in 0..<64 {
            if step.isMultiple(of: 16) { web.core.clock.advance(seconds: 3_600) }
            let changes = try NumberChanges(["reachability": "sip:\(step)@alpha.example"])
            _ = try await registry.numbers.update(number, changes: changes, cluster.gamma.approved)
        }
        // The fixture's session has ended by now.
        let login = try await registry.sessions.logIn(
            .account(cluster.alpha.mail),
            password: cluster.alpha.password,
            from: RequestOrigin()
        )
        let headers: HTTPFields = [.cookie: "e164_session=" + login.token.text]
        #expect(try await web.ask(.get, "/administration", headers: headers).text.contains("/administration?cursor="))
        let lines = try await web.ask(.get, "/administration?format=csv", headers: headers).text.split(
            whereSeparator: \.isNewline
        )
        #expect(lines.count { $0.contains(/sip:\d+@alpha/) } == 64)
        #expect(lines.count { $0.contains("Webhook added") } == 1)
    }

    @Test("A carrier's page says if every company administers it")
    func noMember() async throws {
        #expect(try await page("/ocns/\(RegistryFixture.defunct)").contains("belongs to no member"))
        #expect(try await !page("/ocns/\(RegistryFixture.verizon)").contains("belongs to no member"))
    }
}
