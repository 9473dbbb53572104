import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("The list of jobs", .inEachCountry)
struct JobListTests {
    private let web: WebFixture

    init() async throws { web = try await WebFixture() }

    private func jobs(_ caller: Caller) async throws -> [JobSummary] {
        try await web.core.registry.jobs.list(after: nil, limit: 50, caller: caller).items
    }

    private func order(_ count: Int, first: String, run: String = "real") async throws -> WebFixture.Reply {
        web.core.clock.advance(seconds: 1)
        let fields = ["request": "order-" + first].merging(
            run == "dry" ? ["count": "\(count)"] : ["runStart": "\(home)" + first, "consecutive": "\(count)"]
        ) { $1 }
        return try await web.post("/find", as: .carrier, fields)
    }

    @Test("Small and large orders can be found again, newest first, and only by their carrier")
    func orders() async throws {
        _ = try await order(25, first: "2122210000")
        _ = try await order(25, first: "2122210000")
        _ = try await order(5, first: "2122220000", run: "dry")
        let large = try #require(try await order(1_001, first: "2122230000", run: "dry").location)
        _ = try await web.endedJob(at: large)
        let page = try await web.ask(.get, "/jobs", as: .ocnManager).text
        #expect(page.contains(">1 job<") && page.contains("25 of 25 changed") && !page.contains("href=\"\(large)\""))
        #expect(try await jobs(web.core.verizonCaller).map(\.total) == [1_001, 25])
        #expect(try await jobs(web.core.telnyxCaller).isEmpty)
        let key: HTTPFields = [.authorization: "Bearer " + web.core.verizonToken]
        let first = try await web.ask(.get, "/v1/orders?limit=1", headers: key).text
        let cursor = try #require(first.firstMatch(of: /"next":"(\w+)"/)).1
        let second = try await web.ask(.get, "/v1/orders?limit=1&cursor=\(cursor)", headers: key).text
        #expect(first.contains(#""isBackground":true"#) && second.contains(#""done":25"#))
    }

    @Test("An import is one job, and its preview is none")
    func imports() async throws {
        for run in ["dry", "real"] {
            _ = try await web.post("/import", as: .carrier, ["csv": "number\n2122210000-02\nnonsense", "run": run])
        }
        let found = try await jobs(web.core.verizonCaller)
        #expect(found.map { [$0.total, $0.done, $0.rejected] } == [[4, 3, 1]])
        #expect(found.map(\.reasons) == [["Line 3: The number must be a telephone number."]])
    }

    @Test("A job leaves the list when it is erased after 30 days")
    func erased() async throws {
        _ = try await order(2, first: "2122210000")
        #expect(try await jobs(web.core.verizonCaller).count == 1)
        web.core.clock.advance(days: 31)
        await web.core.registry.erasures.eraseOldJobs()
        #expect(try await jobs(web.core.verizonCaller).isEmpty)
    }
}
