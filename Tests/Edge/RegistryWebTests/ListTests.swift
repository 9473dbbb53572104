import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Lists with totals, sorting and downloads")
struct ListTests {
    private let web: WebFixture

    init() async throws { web = try await WebFixture() }

    /// Allocates numbers from +1 212 221 0000 on, which follow the fixture's one number.
    private func allocate(_ count: Int) async throws {
        let first = RegistryFixture.number("+12122210000")
        let order = JobSpec(operation: .allocate, selection: .range(first: first, count: count))
        _ = try await web.core.registry.jobs.place(order, RegistryFixture.request("many", web.core.verizonCaller))
    }

    private func page(_ path: String, as visitor: WebFixture.Visitor = .carrier) async throws -> String {
        try await web.ask(.get, path, as: visitor).text
    }

    /// What a page has above its table.
    private func top(_ path: String, as visitor: WebFixture.Visitor) async throws -> Substring {
        let page = try await page(path, as: visitor)
        let table = try #require(page.firstRange(of: "<table"))
        return page[..<table.lowerBound]
    }

    private func numbers(_ page: String) -> [String] {
        page.split(separator: #"name="number" value="+1"#).dropFirst().map { String($0.prefix(10)) }
    }

    private func link(_ relation: String, _ page: String) throws -> String {
        let end = try #require(page.firstRange(of: "\" rel=\"\(relation)\"")).lowerBound
        return PageForm.unescaped(String(page[..<end].reversed().prefix { $0 != "\"" }.reversed()))
    }

    @Test("A short list has an exact total, and every column sorts all of its pages")
    func short() async throws {
        try await allocate(114)
        let last = try await page("/numbers?sort=-number")
        #expect(last.contains("115 numbers") && numbers(last).first == "2122210113")
        #expect(numbers(try await page(try link("next", last))).first == "2122210063")
        let name = ["cnam": "AARON"]
        #expect(try await web.post("/numbers/+12122210100/update", as: .carrier, name).status == 303)
        #expect(numbers(try await page("/numbers?sort=cnam")).prefix(2) == ["2122210100", "2122200123"])
    }

    @Test(
        "A long list offers only the orders of its index",
        arguments: [WebFixture.Visitor.carrier, .systemAdministrator]
    )
    func long(visitor: WebFixture.Visitor) async throws {
        try await allocate(1_100)
        let last = try await page("/numbers?sort=-number", as: visitor)
        #expect(last.contains("1,101 numbers") && !last.contains("sort=cnam"))
        #expect(numbers(last).first == "2122211099" && numbers(last).last == "2122211050")
        let second = try await page(try link("next", last), as: visitor)
        #expect(numbers(second).first == "2122211049")
        #expect(numbers(try await page(try link("prev", second), as: visitor)) == numbers(last))
        let refused = try await page("/numbers?sort=cnam", as: visitor)
        #expect(refused.contains("too long for that sort order") && numbers(refused).first == "2122200123")
    }

    @Test("The actions come before the rows")
    func actions() async throws {
        let (staff, own) = (try await top("/numbers", as: .carrier), try await top("/my-numbers", as: .customer))
        #expect(staff.contains("Preview changes") && staff.contains("Show columns"))
        #expect(own.contains("list-total") && own.contains("Generate PIN for all") && own.contains("Preview changes"))
    }

    @Test("A carrier's long list has an exact total, which is always current")
    func veryLong() async throws {
        for start in 0..<13 {
            let first = RegistryFixture.number("+1212\(320 + start)0000")
            let order = JobSpec(operation: .allocate, selection: .range(first: first, count: 1_000))
            let request = RegistryFixture.request("part-\(start)", web.core.verizonCaller)
            _ = try await web.core.registry.jobs.place(order, request)
        }
        let total = /list-total">([^<]*)</
        let before = try #require(try await page("/numbers").firstMatch(of: total)?.1)
        #expect(before == "13,001 numbers")
        try await allocate(2)
        #expect(try await page("/numbers").firstMatch(of: total)?.1 == "13,003 numbers")
    }

    @Test("The total leaves out numbers whose aging period has ended")
    func aged() async throws {
        try await allocate(60)
        let caller = web.core.verizonCaller
        let order = JobSpec(
            operation: .release,
            selection: .range(first: RegistryFixture.number("+12122210000"), count: 5)
        )
        _ = try await web.core.registry.jobs.place(order, RegistryFixture.request("release", caller))
        func total(_ caller: Caller) async throws -> ListTotal {
            try await web.core.registry.numbers.count(HoldingsQuery(limit: 1), caller: caller)
        }
        #expect(try await total(caller) == ListTotal(count: 61))
        web.core.clock.advance(days: 400)
        #expect(try await total(caller) == ListTotal(count: 56))
        #expect(try await total(web.core.administrator) == ListTotal(count: 56))
    }

    @Test("Customers are listed with their counts of numbers")
    func customers() async throws {
        #expect(try await page("/customers").contains(">1 number</a>"))
        #expect(try await page("/customers?format=csv").contains("Acme Inc.,A-1077"))
    }

    @Test(
        "Every list has a total and downloads as CSV and as a workbook",
        arguments: ["/numbers", "/customers", "/ocns", "/area-codes", "/people"]
    )
    func downloads(path: String) async throws {
        let top = try await top(path, as: .ocnManager)
        #expect(top.contains("list-total") && top.contains("format=csv"))
        #expect(try await page(path + "?format=csv", as: .ocnManager).split(whereSeparator: \.isNewline).count > 1)
        let workbook = try await web.ask(.get, path + "?format=xlsx", as: .ocnManager)
        #expect(workbook.text.hasPrefix("PK") && workbook.headers[.contentDisposition]?.contains(".xlsx") == true)
    }

    @Test("Blocks are counted, sorted and downloaded")
    func blocks() async throws {
        for block in ["1212300-1", "1212300-2"] {
            #expect(
                try await web.post("/blocks", as: .systemAdministrator, ["block": block, "ocn": "9104"]).status == 303
            )
        }
        #expect(try await page("/blocks?areaCode=212&sort=-block").contains(">2 blocks<"))
        #expect(try await page("/blocks?format=csv").contains("1212300-2,"))
    }

    @Test("Carriers are sorted by name in both directions")
    func carriers() async throws {
        let names = try await page("/ocns?sort=company&format=csv").split(whereSeparator: \.isNewline).dropFirst()
        let reversed = try await page("/ocns?sort=-company&format=csv").split(whereSeparator: \.isNewline).dropFirst()
        #expect(names.count > 1 && Array(names) == reversed.reversed())
    }
}
