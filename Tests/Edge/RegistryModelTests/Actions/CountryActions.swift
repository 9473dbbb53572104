import Formats
import Numbering
import RegistryTestSupport

extension World {
    /// The British plan and its list of blocks. All other actions use British numbers too.
    static var countryActions: [Action] {
        [
            Action(1) { try await $0.send(World.britishPlan(agingDays: $0.pick([10, 30])), as: $0.administrator) },
            Action(1) { try await $0.importBritishBlock() },
            Action(2) { try await $0.readCountry() },
        ]
    }

    func isBritish(_ number: String) -> Bool { number.hasPrefix("+44") }

    static func britishPlan(agingDays: Int) throws -> Request {
        var request = Request("POST /v1/countries")
        request.body = try JSONValue(parsing: Array(TestPlans.britain(agingDays: agingDays).utf8))
        return request
    }

    /// Runs before the oracle sees the new versions.
    func noteForeignMilestones(_ effects: Effects) {
        for facts in effects.numbers where isBritish(facts.number) && facts.isInService {
            guard let old = oracle.numbers[facts.number]?.facts else { continue }
            if old.isAvailable(at: node.now), facts.operation == .allocateNumber {
                coverage.milestones.insert(.allocatedAbroad)
            }
            if facts.isPorted, facts.carrier != old.carrier, facts.operation != .mergeCarriers {
                coverage.milestones.insert(.portedAbroad)
            }
        }
    }

    private func importBritishBlock() async throws {
        let csv = "block,ocn,availability\n\(britishBlock),\(pick(carriers)),\(chance(85) ? "open" : "closed")\n"
        try await send(Request("POST /v1/blocks/import", query: ["country=GB", consent], csv: csv), as: administrator)
    }

    private func readCountry() async throws {
        let requests = [
            Request("GET /v1/countries"),
            Request("GET /v1/countries/{country}", pick(["GB", "44", "US"])),
            Request("GET /v1/countries/{country}/history", "GB"),
            Request("GET /v1/available", query: ["areaCode=44-20"]),
        ]
        try await send(pick(requests), as: chance(50) ? administrator : anybody)
    }
}
