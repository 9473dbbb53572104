import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import RegistryWeb
import Testing

@Suite("Pages in a large registry")
struct PageGrowthTests {
    /// The pages that read more in a larger registry, and why.
    private static let reasons: [String: String] = [
        "/numbers.csv as ocnManager": "The file has every number.",
        "/numbers.csv as systemAdministrator": "The file has every number.",
    ]

    private static let searches: [String] = [
        "/numbers?tag=rare", "/numbers?q=rare", "/numbers?state=aging", "/customers?q=rare", "/pick/customers?q=rare",
        "/lookup?q=rare", "/people?q=rare", "/ports?view=all", "/reports?by=block", "/reports?by=ocn",
        "/find?areaCode=415",
    ]

    @Test("No page reads more in a larger registry, unless it has a reason")
    func growth() async throws {
        var growth = RowGrowth()
        for size in RowGrowth.sizes {
            let web = try await WebFixture(limits: RegistryFixture.smallLimits)
            try await web.core.grow(by: size)
            let handlers = RegistryWeb.handlers(web.site, web.core.registry).filter { $0.method == .get }
            let paths = handlers.filter { !RoleTests.streams.contains($0.path) }.map { RoleTests.path($0, web) }
            for visitor in [WebFixture.Visitor.ocnManager, .systemAdministrator, .customer] {
                for path in Set(paths + Self.searches).sorted() {
                    try await growth.measure("\(path) as \(visitor)", at: web.core.registers) {
                        let status = try await web.ask(.get, path, as: visitor).status
                        #expect(status < 500, "\(path)")
                    }
                }
            }
        }
        let faults = growth.faults(excusing: Self.reasons)
        #expect(faults.isEmpty, "\(faults.joined(separator: "\n"))")
    }

    @Test("A busy account's erasure is reviewed without a whole search, shows its progress, and then its outcome")
    func longErasure() async throws {
        let web = try await WebFixture(limits: RegistryFixture.smallLimits)
        try await web.core.grow(by: 2)
        let mail = try #require(MailAddress("user0@customer.example"))
        let (registry, caller) = (web.core.registry, web.core.verizonCaller)
        let user = try #require(
            registry.records.tables.accounts.all(in: .everybody(nil)).first { $0.record.mail == mail }?.record.customer
        )
        let order = JobSpec(
            operation: .allocate,
            selection: .range(first: RegistryFixture.number("+14153090000"), count: 250)
        )
        let author = Caller(role: .carrier, ocn: caller.ocn, actor: mail.text)
        _ = try await registry.jobs.place(order, RegistryFixture.request("busy", author))
        _ = try await registry.customers.remove(user, RegistryFixture.request("remove", caller))
        let review = try await web.post("/erase/review", as: .ocnManager, ["kind": "account", "record": mail.text]).text
        #expect(review.contains("will be removed from any other record"), "\(review)")

        let form = try #require(PageForm.all(in: review, at: "").first { $0.action == "/erase" })
        #expect(try await web.post("/erase", as: .ocnManager, form.values).status == 303)
        var page = ""
        repeat {
            page = try await web.ask(.get, "/erase", as: .ocnManager).text
        } while page.contains("versions searched")
        #expect(page.contains("Your last erasure") && page.contains("Erased data from 2 versions"), "\(page)")
        #expect(!page.contains(mail.text))
        // Another node may have records that this one lacked, so the erasure can be repeated.
        let again = try await web.post("/erase/review", as: .ocnManager, ["kind": "account", "record": mail.text]).text
        #expect(again.contains("Erase this data"), "\(again)")
        #expect(try await !web.ask(.get, "/erase", as: .systemAdministrator).text.contains("Your last erasure"))
    }

    @Test("An administrator's search for two words reads the rows of those words, not of every number")
    func twoWords() async throws {
        var limits = RegistryFixture.limits
        limits.examinedRows = 1_000
        let web = try await WebFixture(limits: limits)
        let (numbers, caller) = (web.core.registry.numbers, web.core.verizonCaller)
        let first = RegistryFixture.number("+14153000000")
        let order = JobSpec(operation: .allocate, selection: .range(first: first, count: 1_200))
        _ = try await web.core.registry.jobs.place(order, RegistryFixture.request("all", caller))
        for step in 0..<400 {
            let changes = try NumberChanges(["cnam": step == 399 ? "RED FOX" : ["RED HEN", "OLD FOX"][step % 2]])
            let number = try #require(first.advanced(by: 3 * step))
            _ = try await numbers.update(number, changes: changes, RegistryFixture.request("name-\(step)", caller))
        }
        #expect(
            try await web.ask(.get, "/numbers?q=red+fox", as: .systemAdministrator).text.contains(
                "/numbers/+14153001197"
            )
        )
    }

    @Test("The search box reads only the ports that ended last, says so, and links to the others")
    func olderPorts() async throws {
        var limits = RegistryFixture.limits
        limits.examinedRows = 20
        let web = try await WebFixture(limits: limits)
        let (registry, losing, gaining) = (web.core.registry, web.core.verizonCaller, web.core.telnyxCaller)
        for step in 0..<3 {
            let number = RegistryFixture.number("+1415300000\(step)")
            _ = try await registry.numbers.allocate(
                number,
                to: nil,
                changes: .none,
                RegistryFixture.request("a\(step)", losing)
            )
            _ = try await registry.ports.request(
                of: number,
                to: nil,
                pin: nil,
                RegistryFixture.request("p\(step)", gaining)
            )
            _ = try await registry.ports.take(
                .approve(dueAt: .epoch),
                onPortOf: number,
                RegistryFixture.request("s\(step)", losing)
            )
            let found = try await web.ask(.get, "/lookup?q=telnyx", as: .carrier).text
            #expect(found.matches(of: #/Port of /#).count == min(step + 1, 2))
            #expect(found.contains("too many to search them all") == (step == 2))
            #expect(found.contains("/ports?q=telnyx&amp;view=all") == (step == 2))
        }
        let digits = try await web.ask(.get, "/lookup?q=30000", as: .carrier).text
        #expect(digits.matches(of: #/Port of /#).count == 3)
        let all = try await web.ask(.get, "/ports?q=telnyx&view=all", as: .carrier).text
        #expect((0..<3).allSatisfy { all.contains("1415300000\($0)") })
    }

    @Test("A search that stops early finds what an index knows, and never says that nothing matches")
    func lateInTheAlphabet() async throws {
        let web = try await WebFixture(limits: RegistryFixture.smallLimits)
        try await web.core.grow(by: 1)
        func page(_ path: String, as visitor: WebFixture.Visitor = .carrier) async throws -> String {
            try await web.ask(.get, path, as: visitor).text
        }
        for text in ["customer+1238", "C-1238"] {
            for path in ["/customers", "/pick/customers", "/lookup"] {
                #expect(try await page("\(path)?q=\(text)").contains("Customer 1238"), "\(path)?q=\(text)")
            }
        }
        let inside = try await page("/customers?q=omer+1238")
        #expect(!inside.contains("No customers match") && inside.contains("Not all customers have been searched"))
        let next = try #require(inside.firstMatch(of: /href="([^"]*)" rel="next"/)?.1)
        #expect(try await page(PageForm.unescaped(String(next))).contains("Customer 1238"))
        // What the index finds comes first, so the list that follows must start over instead of repeating it.
        var (path, found) = (String?.some("/people?q=user9"), [[Substring]]())
        while let current = path {
            let text = try await page(current, as: .ocnManager)
            found.append(Set(text.matches(of: /user9\d*@customer/).map(\.output)).sorted())
            path = text.firstMatch(of: /href="([^"]*)" rel="next"/).map { PageForm.unescaped(String($0.1)) }
        }
        #expect(found.count == 2 && found[0].count == 5 && found[1] == found[0], "\(found)")
        #expect(
            try await !page("/people?q=user9&thorough=1&sort=-name", as: .ocnManager).contains("too long for that sort")
        )
        #expect(try await page("/lookup?q=omer+1238").contains("too many to search them all"))
        #expect(try await !page("/lookup?q=012-555-0123").contains("too many to search them all"))

        let (last, caller) = (RegistryFixture.number("+14153000479"), web.core.verizonCaller)
        let changes = try NumberChanges(["tags": "rare", "cnam": "ZEBRA"])
        _ = try await web.core.registry.numbers.update(last, changes: changes, RegistryFixture.request("tag", caller))
        for visitor in [WebFixture.Visitor.carrier, .systemAdministrator] {
            for query in ["tag=rare", "q=zebra"] {
                #expect(
                    try await page("/numbers?\(query)", as: visitor).contains("/numbers/\(last)"),
                    "\(visitor), \(query)"
                )
            }
        }
    }
}
