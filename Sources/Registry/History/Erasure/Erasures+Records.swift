import Numbering
import Paxos
import Replication
import Wire

/// The erasure rules to apply to a record.
struct ErasureScope: Sendable {
    /// The erasure rules that are applied for this caller.
    var rules: [ErasureRule]
    /// The plan that the rules for a number came from, which tells what they leave behind.
    var plan: NumberErasurePlan?
}

/// The erasure of one version of a record.
private struct PlannedErasure: Sendable {
    let report: ErasureReport
    let base: Version
    /// The next version, or `nil` if nothing is to be written.
    var content: [UInt8]?

    var change: Change { Change(remembered: nil) { $0 == base ? content : nil } }

    /// Returns `nil` if the record has changed, so that the erasure has to start over.
    func answer(_ result: Answer<Version?>) -> Answer<ErasureReport>? {
        if case .success(let version) = result, version?.content != content { return nil }
        return result.map { _ in report }
    }
}

/// Erases data from records of any kind.
extension Erasures {
    /// The maximum number of attempts at an erasure. An erasure starts over if the record changed or this node's
    /// replica is behind.
    private static let erasureAttempts = 8

    /// Erases data from each record with a single write, which removes the data from the current version and also stores
    /// the erasure rules.
    ///
    /// The write succeeds only if the record is still at the version that the rules were chosen for, so several nodes
    /// can safely attempt the erasure at once.
    ///
    /// - Parameters:
    ///   - keys: The records' storage keys.
    ///   - request: The erasure request. `scope` must check the caller's permissions.
    ///   - check: Finds legal holds on other records, just before the write.
    ///   - scope: Chooses the erasure rules based on the current record and version, or throws a refusal.
    /// - Returns: What was erased from each record, in the same order. If there was nothing to erase, nothing is written.
    func eraseRecords<Record: StoredRecord>(
        _ keys: [RegisterKey],
        _ request: RegistryRequest,
        unlessHeld check: HoldCheck?,
        scope: (Record, Version) async throws -> ErasureScope
    ) async -> [Answer<ErasureReport>] {
        var answers = [Answer<ErasureReport>?](repeating: nil, count: keys.count)
        var isPrepared = [Bool](repeating: false, count: keys.count)
        for attempt in 0..<Self.erasureAttempts {
            let open = keys.indices.filter { answers[$0] == nil }
            guard !open.isEmpty else { break }
            if attempt > 0 { try? await Task.sleep(for: .milliseconds(50 * attempt)) }
            var writes: [(index: Int, erasure: PlannedErasure)] = []
            for (index, outcome) in zip(open, await records.outcomes(ofReading: open.map { keys[$0] })) {
                do throws(RequestFailure) {
                    guard let current = try outcome.agreedVersion() else {
                        throw .rejected(Record.self == NumberRecord.self ? .notAssigned : .notFound)
                    }
                    // This node can read the history only up to its local version, so that version must be current.
                    guard records.has(keys[index], version: current.number) else { continue }
                    let erasure = try await erasure(
                        of: keys[index],
                        current,
                        isPrepared: &isPrepared[index],
                        request,
                        scope
                    )
                    if erasure.content == nil {
                        answers[index] = .success(erasure.report)
                    } else {
                        writes.append((index, erasure))
                    }
                } catch {
                    answers[index] = .failure(error)
                }
            }
            let outcomes = await write(writes.map { (keys[$0], $1.change) }, unlessHeld: check)
            for (write, outcome) in zip(writes, outcomes) { answers[write.index] = write.erasure.answer(outcome) }
        }
        return answers.map { $0 ?? .failure(.unavailable(.overloaded)) }
    }

    private func erasure<Record: StoredRecord>(
        of key: RegisterKey,
        _ current: Version,
        isPrepared: inout Bool,
        _ request: RegistryRequest,
        _ scope: (Record, Version) async throws -> ErasureScope
    ) async throws(RequestFailure) -> PlannedErasure {
        guard let record = Record(content: current.content) else { throw .unreadable }
        let chosen = try await requesting { try await scope(record, current) }
        if let expected = request.expectedVersion, expected != current.number {
            throw .rejected(.versionMismatch(current: current.number))
        }
        let (report, rules) = await survey(key, current, chosen, as: Record.self)
        guard !rules.isEmpty, !records.isDryRun else { return PlannedErasure(report: report, base: current) }
        // Preparing can take a second, so doing it in every attempt would never let a busy record be erased.
        if !isPrepared, record is NumberRecord || record is PortRecord {
            isPrepared = await noticeSources.prepareErasure(
                of: key,
                current,
                writtenAt: lastEvent(of: record, chosen.plan),
                records
            )
        }
        var next = record.successor(ordering: rules, version: current.number, records.context(request))
        if let former = record as? HookRecord, var hook = next as? HookRecord {
            // The erased address may be all that says whose webhook this is.
            hook.company = records.tables.creatingCompany(of: former)
            next = hook as? Record ?? next
        }
        if report.isOnHold { next.provenance.source = Provenance.holdOverrideMark }
        next.follow(record, version: current.number)
        let earlier = ErasureCodec.rules(in: current.content)
        let content = ErasureCodec.content(
            next.content(over: current.content),
            rules: ErasureRule.merging(rules, into: earlier, orderedIn: current.number + 1)
        )
        guard content.count <= RecordCodec.byteLimit else { throw .unreadable }
        // Accounts too, which a fork doesn't freeze: the displaced value would keep the data.
        guard records.forks.entries(of: key).isEmpty else { throw .rejected(.forked) }
        return PlannedErasure(report: report, base: current, content: content)
    }

    /// The latest time at which a notice can have been addressed from a record. Orders and reversals tell their numbers'
    /// owners when they end, which can be long after the numbers have changed.
    private func lastEvent(of record: some RegistryRecord, _ plan: NumberErasurePlan?) async -> Timestamp {
        guard let number = record as? NumberRecord else { return record.updatedAt }
        let orders = Set([number.port?.order] + (plan?.tenures.ports.suffix(2).map(\.id.order) ?? [])).compactMap(
            \.self
        )
        var times = orders.compactMap {
            records.local(RegisterKeys.key(portOrder: $0), as: PortRecord.self)?.record
        }
        .map { $0.state == .moving ? records.now : $0.updatedAt }
        for subject in [.number(number.number)] + orders.map(PortAddress.order) {
            times += await PortReversals.reversals(about: subject, in: records).map {
                $0.record.state == .approved ? records.now : $0.record.updatedAt
            }
        }
        return times.reduce(record.updatedAt, max)
    }

    /// Determines what data the erasure rules would remove, and which of the rules have any effect.
    func survey<Record: StoredRecord>(
        _ key: RegisterKey,
        _ current: Version,
        _ scope: ErasureScope,
        as type: Record.Type
    ) async -> (report: ErasureReport, rules: [ErasureRule]) {
        var report = ErasureReport(baseVersion: current.number, isOnHold: scope.plan?.tenures.isOnHold == true)
        let end = scope.plan == nil ? scope.rules.map(\.through).max() : current.number
        guard let last = end else { return (report, []) }
        var needed: Set<ErasureRule> = []
        var missing = Set(1...last)
        await records.forEachVersion(of: key, current, through: last) { (record: Record, version) in
            missing.remove(version)
            var record = record
            let effective = scope.rules.filter { !record.erase(by: [$0], version: version).isEmpty }
            needed.formUnion(effective)
            if !effective.isEmpty { report.versions += 1 }
            if let number = record as? NumberRecord, scope.plan?.hasPastData(number, version: version) == true {
                report.remainingVersions += 1
            }
        }
        // An offline node may have the versions that are missing on this node, so add an erasure rule for those
        // versions without reading them.
        if let first = missing.min() {
            let earlier = ErasureCodec.rules(in: current.content)
            for var rule in scope.rules where rule.through >= first {
                let whole = rule
                rule.through = missing.filter { $0 <= whole.through }.max() ?? 0
                if !earlier.contains(where: { $0.covers(rule) }) { needed.insert(whole) }
            }
        }
        let rules = scope.rules.filter(needed.contains)
        report.subjects = Set(rules.map(\.subject))
        return (report, rules)
    }
}
