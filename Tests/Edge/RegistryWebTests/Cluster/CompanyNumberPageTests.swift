import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("The numbers of a shared cluster in the console", .inEachCountry)
struct CompanyNumberPageTests {
    private let web: WebFixture
    private let cluster: SharedCluster

    init() async throws {
        web = try await WebFixture()
        cluster = try await SharedCluster(web.core)
        let changes = try NumberChanges(anywhere: ["tags": "test"])
        for (digits, ocn) in [("2122200771", RegistryFixture.verizon), ("2122200772", RegistryFixture.telnyx)] {
            let number = RegistryFixture.number("\(home)" + digits)
            _ = try await web.core.registry.numbers.allocate(number, to: ocn, changes: changes, cluster.alpha.approved)
        }
    }

    private func page(_ path: String) async throws -> String {
        try await web.ask(.get, path, as: .systemAdministrator).text
    }

    @Test("“All matching” counts what it covers, and a preview names the carriers")
    func selection() async throws {
        #expect(try await page("/numbers?tag=test").contains("of your company (1 number)"))
        let form = ["all": "1", "tag": "test", "operation": "release"]
        let job = try #require(try await web.post("/numbers/actions", as: .systemAdministrator, form).location)
        await web.core.registry.jobs.waitForJobs()
        let preview = try await page(job)
        #expect(preview.contains("Release 1 number<") && preview.contains("(9104), which belongs to your company"))
        let ticked = ["number": "\(home)2122200772", "operation": "release"]
        let listed = try await web.post("/numbers/actions", as: .systemAdministrator, ticked).text
        #expect(!listed.contains("Release 1 number<"))
    }

    @Test("A carrier that goes to another member leaves exports and a cached report")
    func hidden() async throws {
        try await cluster.list([RegistryFixture.telnyx], with: "alpha")
        for path in ["/reports", "/numbers.csv"] { #expect(try await page(path).contains("073H")) }
        try await cluster.list([RegistryFixture.telnyx], with: "beta")
        for path in ["/reports", "/numbers.csv"] {
            let text = try await page(path)
            #expect(text.contains("9104") && !text.contains("073H"), "\(path)")
        }
    }
}
