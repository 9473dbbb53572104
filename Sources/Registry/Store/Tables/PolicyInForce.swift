import Numbering
import Synchronization

/// The policy that this node applies now: the cluster's record, or the node's own configuration until there is one.
///
/// Read a rule each time it is needed, because the policy can change at any time.
public final class PolicyInForce: Sendable {
    private let state: Mutex<(policy: ClusterPolicy, record: Versioned<PolicyRecord>?)>
    private let countries = Mutex<[UInt16: Versioned<CountryRecord>]>([:])
    /// A copy of one rule, so that route lookups take no lock.
    private let isRoutingByBlock: Atomic<Bool>

    init(_ configured: ClusterPolicy) {
        state = Mutex((configured, nil))
        isRoutingByBlock = Atomic(configured.numbering.routesByBlock)
    }

    package var numbering: NumberingPolicy { state.withLock { $0.policy.numbering } }
    package var porting: PortingPolicy { state.withLock { $0.policy.porting } }
    package var sessions: SessionPolicy { state.withLock { $0.policy.sessions } }
    var routesByBlock: Bool { isRoutingByBlock.load(ordering: .relaxed) }

    /// The whole policy, and the record that it comes from, if any.
    var current: (policy: ClusterPolicy, record: Versioned<PolicyRecord>?) { state.withLock { $0 } }

    package func plan(of number: TelephoneNumber) -> NumberingPlan? { plan(code: number.callingCode) }

    package func plan(code: UInt16) -> NumberingPlan? { state.withLock { $0.policy.numbering.plan(code: code) } }

    /// Returns a number's plan if its rules differ by kind. The built-in plan's don't, so its lookups take no lock.
    func planWithKinds(of number: TelephoneNumber) -> NumberingPlan? {
        number.callingCode != NumberingPlan.builtIn[0].code
            ? plan(of: number).flatMap { $0.hasRulesByKind ? $0 : nil } : nil
    }

    /// Whether a carrier's default LRN can route a number.
    func suits(default lrn: TelephoneNumber?, for number: TelephoneNumber) -> Bool {
        guard let lrn = lrn?.asDefault(for: number) else { return false }
        return planWithKinds(of: number)?.allows(lrn: lrn, for: number) ?? true
    }

    func country(_ code: UInt16) -> Versioned<CountryRecord>? { countries.withLock { $0[code] } }

    /// Applies a chosen version of a numbering plan unless a newer one is in force.
    func note(_ record: CountryRecord, _ version: UInt64) {
        countries.withLock { countries in
            guard countries[record.plan.code].keep(record, version) else { return }
            state.withLock { $0.policy.numbering.adopt(record.plan) }
        }
    }

    /// Applies a chosen version unless a newer one is in force.
    func note(_ record: PolicyRecord, _ version: UInt64) {
        var policy = record.policy
        state.withLock { state in
            guard state.record.map({ $0.version < version }) ?? true else { return }
            for plan in state.policy.numbering.plans.dropFirst() { policy.numbering.adopt(plan) }
            state = (policy, Versioned(record, version: version))
            isRoutingByBlock.store(policy.numbering.routesByBlock, ordering: .relaxed)
        }
    }
}
