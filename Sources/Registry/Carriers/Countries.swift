import Numbering
import Paxos
import Wire

/// Manages the numbering plans.
public struct Countries: Sendable {
    /// A plan in force. The built-in plan has version 0 and no time.
    package typealias Entry = Versioned<(plan: NumberingPlan, updatedAt: Timestamp?)>

    let records: Records
    package var policy: NumberingPolicy { records.tables.policy.numbering }

    /// Adds a country's plan, or replaces it.
    package func put(_ document: PlanValue, _ request: RegistryRequest) async throws(RequestFailure) -> Entry {
        try records.authorize(.managePolicy, caller: request.caller, resource: .common)
        let plan: NumberingPlan
        do throws(PlanError) { plan = try NumberingPlan(document) { ZoneDatabase.system.names.contains($0) } } catch {
            throw .rejected(.field(error.cause))
        }
        func command(_ request: RegistryRequest) -> Command<CountryRecord> {
            // On a lagging node, two country codes can get the same letters. Each can still be named by its digits.
            let put = PutCountry(context: records.context(request), plan: plan, plans: policy.plans)
            return Command(key: RegisterKeys.key(country: plan.code), decide: put.decide)
        }
        return try await records.refereed(request) {
            Self.entry(try await records.run(command($0)))
        } orPropose: { request in
            guard let (old, new) = try await records.votable(command(request)) else { return nil }
            let impact = try await records.routeImpact(of: command(request))
            return Motion(
                act: .plan(CountryRecord(plan: plan, provenance: new.provenance)),
                preview: Records.preview(from: old, to: new) + impact.preview
            )
        }
    }

    /// The plans that this node knows, in order of their country codes.
    package var all: [Entry] {
        policy.plans.map { plan in
            records.tables.policy.country(plan.code).map(Self.entry) ?? Versioned((plan, nil), version: 0)
        }
    }

    /// Returns the plan that is called `GB` or `44`. Only the digits find a plan that this node has not heard of yet.
    package func named(_ name: String) async -> Entry? {
        if let code = UInt16(name), code <= 999 { _ = await records.plan(code: code) }
        let all = all
        return all.map(\.record.plan).named(name).flatMap { plan in all.first { $0.record.plan === plan } }
    }

    /// Returns the history of a plan. Only system administrators and auditors can read it.
    package func history(of code: UInt16, _ window: HistoryWindow = .first, caller: Caller) async throws(RequestFailure)
        -> RecordHistory
    {
        try await records.history(at: RegisterKeys.key(country: code), window, caller) { (_: CountryRecord?) in
            .common
        }
    }

    private static func entry(_ stored: Versioned<CountryRecord>) -> Entry {
        stored.map { (plan: $0.plan, updatedAt: $0.updatedAt) }
    }
}

extension Records {
    package func hasRecord(of number: TelephoneNumber) -> Bool { registers.local(RegisterKeys.key(number)) != nil }
}
