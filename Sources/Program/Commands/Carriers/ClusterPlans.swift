import ArgumentParser
import Foundation
import Numbering
import NumberingLists
import RegistryClient
import RegistryContract
import Synchronization

/// The numbering plans and the home country of a cluster.
struct ClusterPlans {
    private(set) var plans: [NumberingPlan] = []
    private(set) var home = NumberingPlan.builtIn[0]

    init(_ client: RegistryClient, fromAnyCopy: Bool = false) async throws {
        let countries = client.v1.countries.list.items()
        for try await country in fromAnyCopy ? countries.fromAnyCopy : countries {
            guard let plan = try? NumberingPlan(country.plan) else {
                throw UsageProblem("The plan of \(country.country) needs a newer release of e164.")
            }
            plans.append(plan)
            if country.isHome { home = plan }
        }
        home = client.configuration.country.flatMap(plans.named) ?? home
    }

    /// Reads a file as one from the home country. Without a node, a fault in the file is still reported first.
    static func reading<List>(
        for use: TableUse,
        with given: ColumnMapping,
        _ client: RegistryClient,
        _ read: (ColumnMapping) throws -> List
    ) async throws -> List {
        var mapping: ColumnMapping = given
        (mapping.listUse, mapping.now) = (
            use, Timestamp(millisecondsSinceEpoch: .init(Date().timeIntervalSince1970 * 1_000))
        )
        let known: ClusterPlans
        // A list that leads to a write must not be read under an old plan.
        do { known = try await ClusterPlans(client, fromAnyCopy: use == .lookUp) } catch {
            _ = try read(mapping)
            throw error
        }
        (mapping.plan, mapping.otherPlans) = (known.home, known.plans)
        return try read(mapping)
    }

    /// Names the other countries that a regulator's list covers, if they have no plan yet.
    func adviceOnTerritories(of plan: NumberingPlan) -> String? {
        let codes = Set(plan.blockLists.flatMap(\.codes.values)).subtracting(plans.map(\.code) + [plan.code]).sorted()
        guard !codes.isEmpty else { return nil }
        let shipped = (try? KnownPlans.shipped()) ?? []
        let names = codes.map { shipped.named("\($0)")?.country ?? "+\($0)" }.joined(separator: ", ")
        return "The regulator's list also covers \(names). To load those rows, run `e164 country add` for each."
    }

    private static let hasNamedHome = Atomic(false)

    /// Says once in which country the nodes read numbers without a country code.
    @Sendable static func nameHomeCountry(_ client: RegistryClient) async {
        guard !hasNamedHome.exchange(true, ordering: .relaxed),
            let plans = try? await ClusterPlans(client, fromAnyCopy: true)
        else {
            return
        }
        Terminal.say("Numbers without a country code are read as \(plans.home.title).")
    }
}

/// The `--country` option of imports.
struct ImportCountryOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The country that the file is from, such as GB. [default: the home country]",
            valueName: "code"
        )
    )
    var country: String?
}
