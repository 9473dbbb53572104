import Algorithms
import Numbering
import Paxos
import Replication
import Wire

/// Builds the commands that reclaim numbers, from what their histories say about their releases.
struct Reclaims {
    let numbers: Numbers
    let context: CommandContext
    /// The carrier that reclaims, or `nil` for each number's own.
    let ocn: OCN?
    /// Whether the commands will only be tried.
    let isTrial: Bool

    private var records: Records { numbers.records }
    private var mergers: CarrierMergers { CarrierMergers(records: records) }

    /// Few versions follow a release, so the whole history is read only if these don't reach it.
    private static let recentVersions: UInt64 = 4

    private struct Plan {
        var reclaim: ReclaimNumber
        /// The version that the plan rests on. An erasure is a new version, so erased data never comes back.
        var seen: UInt64?
        var release: LastRelease?
        /// Why the number would come back incomplete.
        var obstacle: String?
    }

    /// - Throws: An error if this node can't tell yet what to restore.
    func commands(for list: [TelephoneNumber]) async throws -> [Command<NumberRecord>] {
        let versions: [Version?] = try await records.outcomes(ofReading: list.map { RegisterKeys.key($0) }).map {
            try $0.agreedVersion()
        }
        let stored: [NumberRecord?] = versions.map { $0.flatMap { NumberRecord(content: $0.content) } }
        // Only the order knows whether its port is still pending. A plan that is refused must move no customer.
        let orders: [Identifier: PortRecord] = try await orders(stored.compactMap { $0?.boundOrder })
        var plans: [Plan] = []
        for index in list.indices {
            var record: NumberRecord? = stored[index]
            if let order = record?.boundOrder.flatMap({ orders[$0] }) {
                record = record?.settled(at: context.now, under: order)
            }
            plans.append(try await plan(list[index], versions[index], record))
        }
        try await findFormers(&plans)
        do { try await followMergers(&plans) } catch { throw RequestFailure.unavailable(.noQuorum) }
        return plans.map(command)
    }

    private func orders(_ all: [Identifier]) async throws -> [Identifier: PortRecord] {
        let ids: [Identifier] = Array(all.uniqued())
        let found = try await records.read(ids.map { RegisterKeys.key(portOrder: $0) }, as: PortRecord.self)
        return Dictionary(uniqueKeysWithValues: zip(ids, found)).compactMapValues(\.self)
    }

    private func plan(_ number: TelephoneNumber, _ current: Version?, _ record: NumberRecord?) async throws -> Plan {
        if let current, record?.isJustFreed == true { return try await self.plan(freed: number, current) }
        var plan = Plan(
            reclaim: ReclaimNumber(context: context, claim: numbers.claim(of: ocn ?? record?.ocn, to: number))
        )
        guard let current, case .write = plan.reclaim.decide(current: record, version: current.number) else {
            return plan
        }

        let release = try await lastRelease(RegisterKeys.key(number), current, for: record?.ocn)
        let isErased = release.isErased(by: ErasureCodec.rules(in: current.content), carrier: record?.ocn)
        (plan.seen, plan.release, plan.reclaim.isErased) = (current.number, release, isErased)
        if !release.isKnown, !isErased {
            plan.obstacle =
                "can't be restored, because no reachable node has its version from before the release; "
                + "try again later, or erase the number to reclaim it without its data"
        }
        return plan
    }

    private func plan(freed number: TelephoneNumber, _ current: Version) async throws -> Plan {
        var former: NumberRecord?
        await records.source(ofValuesFor: ocn).forEachVersion(
            of: RegisterKeys.key(number),
            current,
            from: max(current.number - 1, 1),
            through: current.number
        ) {
            (record: NumberRecord, version: UInt64) in
            if version < current.number { former = record }
        }
        guard former != nil || records.has(RegisterKeys.key(number), version: current.number) else {
            throw RequestFailure.unavailable(.noQuorum)
        }
        var reclaim = ReclaimNumber(context: context, claim: numbers.claim(of: ocn ?? former?.ocn, to: number))
        reclaim.former = former?.ocn == reclaim.claim.ocn ? former : nil
        return Plan(reclaim: reclaim, seen: current.number)
    }

    private func lastRelease(_ key: RegisterKey, _ current: Version, for carrier: OCN?) async throws -> LastRelease {
        var release = LastRelease()
        let isBehind = records.registers.local(key)?.version.number ?? 0 < current.number
        for first in [current.number - min(current.number, Self.recentVersions) + 1, 1] {
            release = LastRelease()
            await records.source(ofValuesFor: carrier).forEachVersion(
                of: key,
                current,
                from: first,
                through: current.number
            ) {
                release.read($0, version: $1)
            }
            if release.isKnown { return release }
        }
        guard !isBehind else { throw RequestFailure.unavailable(.noQuorum) }
        return release
    }

    /// A number's version from before its release can depend on the port order that it was in.
    private func findFormers(_ plans: inout [Plan]) async throws {
        let orders = try await orders(plans.compactMap { $0.release?.former?.record.boundOrder })
        for index in plans.indices {
            guard let release = plans[index].release else { continue }
            let order = release.former?.record.boundOrder.flatMap { orders[$0] }
            plans[index].reclaim.former = release.restorable(order: order, isErased: plans[index].reclaim.isErased)
        }
    }

    private func followMergers(_ plans: inout [Plan]) async throws {
        let restoring = plans.indices.filter { plans[$0].reclaim.former != nil }
        var known: [String?: MergerRecord] = [:]
        var chains: [[MergerRecord]] = []
        for index in restoring {
            let holders = plans[index].release?.holders ?? []
            var chain: [MergerRecord] = []
            for (seller, move) in zip(holders.compactMap(\.ocn), holders.dropFirst().map(\.provenance)) {
                if known[move.source] == nil {
                    known[move.source] = try await mergers.merger(of: seller, thatWrote: move)
                }
                guard let merger = known[move.source], merger.state != .running else {
                    plans[index].obstacle = "can't be restored until its merger has ended"
                    plans[index].reclaim.former?.customer = nil
                    break
                }
                chain.append(merger)
            }
            chains.append(chain)
        }
        let formers = try await mergers.restorable(plans.compactMap(\.reclaim.former), after: chains, isTrial: isTrial)
        for (index, former) in zip(restoring, formers) {
            (plans[index].reclaim.former, plans[index].reclaim.hasCustomer) = (former.record, former.hasCustomer)
        }
    }

    private func command(_ plan: Plan) -> Command<NumberRecord> {
        Command(key: RegisterKeys.key(plan.reclaim.claim.number)) { current, version in
            let decision = plan.reclaim.decide(current: current, version: version)
            guard case .write = decision else { return decision }
            guard version == plan.seen else { return .refuse(.notYet("number", "has just changed; reclaim it again")) }
            return plan.obstacle.map { .refuse(.notYet("number", $0)) } ?? decision
        }
    }
}

extension Jobs {
    /// Counts the numbers that a job has just reclaimed without their erased data or their removed customer.
    package func partlyRestored(by spec: JobSpec, _ results: [JobReport.Result]) -> Int {
        guard spec.operation == .reclaim || spec.operation == .undo else { return 0 }
        return results.count {
            $0.isDone
                && records.local(RegisterKeys.key($0.number), as: NumberRecord.self)?.record.isPartlyRestored == true
        }
    }
}
