import Formats
import HTTPTypes
import Registry
import RegistryContract
import RegistryTestSupport
import Testing

@Suite("The rows that each endpoint reads")
struct EndpointGrowthTests {
    /// The requests that read more in a larger registry, and why.
    private static let reasons: [String: String] = [
        "GET /v1/numbers/export by a carrier": "The answer has every number.",
        "GET /v1/numbers/export by an administrator": "The answer has every number.",
        "GET /v1/snapshots/latest by a carrier": "The answer has every record.",
        "GET /v1/snapshots/latest by an administrator": "The answer has every record.",
        "POST /v1/mergers by an administrator": "It lists the blocks and customers that move.",
        "POST /v1/imports by a carrier": "It lists up to 10,000 numbers that the file lacks.",
        "DELETE /v1/customers/{id} by a carrier": "Its warning reads the latest 200 ports of each side, and no more.",
    ]

    private static let searches: [String] = [
        "numbers?tag=rare", "numbers?q=rare", "numbers?state=aging", "numbers?type=landline",
        "numbers?ocn=9104&areaCode=415",
        "customers?q=rare", "reports/utilisation?by=areaCode", "reports/utilisation?by=block", "available?areaCode=415",
    ]

    @Test("No endpoint reads more in a larger registry, unless it has a reason")
    func growth() async throws {
        var growth = RowGrowth()
        for size in RowGrowth.sizes {
            let samples = try await SampleRequests(limits: RegistryFixture.smallLimits)
            let core = samples.api.core
            try await core.grow(by: size)
            for (role, token) in [("a carrier", core.verizonToken), ("an administrator", core.administratorToken)] {
                for search in Self.searches {
                    try await growth.measure("GET /v1/\(search) by \(role)", at: core.registers) {
                        let reply = try await samples.api.ask(.get, "/v1/" + search, as: token)
                        #expect(reply.status == 200 || search.hasPrefix("customers"), "\(search): \(reply.text)")
                    }
                }
                for endpoint in EndpointDetails.declared {
                    try await growth.measure("\(endpoint.name) by \(role)", at: core.registers) {
                        _ = try await samples.send(endpoint, as: token)
                        await core.registry.jobs.waitForJobs()
                    }
                }
            }
            let user = "/v1/accounts/user0@customer.example"
            try await samples.api.must(.patch, user, as: core.administratorToken, #"{"disabled": true}"#)
            try await growth.measure("an account's erasure", at: core.registers) {
                try await samples.api.must(.post, user + "/erase?dryRun=true", as: core.administratorToken)
            }
        }
        let faults = growth.faults(excusing: Self.reasons)
        #expect(faults.isEmpty, "\(faults.joined(separator: "\n"))")
    }

    @Test("A large carrier's merger checks a sample and says so, but counts and moves everything")
    func largeMerger() async throws {
        let api = try await APIFixture(limits: RegistryFixture.smallLimits)
        let (core, body) = (api.core, #"{"from": "9104", "to": "073H"}"#)
        try await core.grow(by: 3)
        try await api.must(.post, "/v1/numbers/+14153001439/port", as: core.telnyxToken, "{}")
        let plan = try await api.must(.post, "/v1/mergers?dryRun=true", as: core.administratorToken, body)
        let kinds = plan["conflicts"]?.elements?.compactMap { $0["kind"]?.string } ?? []
        #expect(kinds.contains("partly-checked") && kinds.contains("port-between-carriers"), "\(plan.text)")
        #expect(plan["planned"]?["numbers"]?.text == "1440" && plan["planned"]?["customers"]?.text == "360")
        let id = try #require(try await api.must(.post, "/v1/mergers", as: core.administratorToken, body)["id"]?.string)
        await core.registry.runDueWork()
        let merger = try await api.must(.get, "/v1/mergers/\(id)", as: core.administratorToken)
        #expect(merger["state"] == "completed" && merger["moved"] == plan["planned"], "\(merger.text)")
    }
}
