import Numbering
import Paxos
import Replication
import Wire

/// What an administrator did. The same change to many records within an hour is one act.
package struct AdministrativeAct: Sendable {
    package enum Subject: Sendable {
        case members(String)
        case companies([TableChange])
        case policy([TableChange])
        case merger(Identifier)
        case portOrder(Identifier)
        case reversal(Identifier)
        case carriers([OCN])
        case blocks([BlockPrefix])
        case numbers([TelephoneNumber])
    }

    /// Lists only the first few records.
    package internal(set) var subject: Subject
    /// The latest change. `nil` for a membership change by a node of an earlier release.
    package internal(set) var provenance: Provenance?
    /// The author's company.
    package internal(set) var company: String?
    /// The carrier that had the records, followed by the one that got them.
    package internal(set) var carriers: [OCN] = []
    /// How many changes the act stands for.
    package internal(set) var count = 1
}

/// Finds administrators' acts in the records' own histories, so that nothing can be changed without appearing.
package struct AdministrationLog: Sendable {
    /// The most acts that a search keeps.
    package static let limit = 5_000
    private static let examples = 3
    private static let versionPage: UInt64 = 16

    let records: Records
    let cluster: Cluster

    /// Returns the changes to members, companies and the policy, which are few and quick to find.
    package func clusterActs(since start: Timestamp) async -> [AdministrativeAct] {
        var acts: [AdministrativeAct] = []
        for epoch in (1...records.status.latest.epoch).reversed() {
            guard let event = await cluster.event(of: epoch), event.author?.time ?? .latest >= start else { continue }
            acts.append(
                AdministrativeAct(subject: .members(event.summary), provenance: event.author, company: event.company)
            )
        }
        await forEachAct(under: RegisterKeys.charter.text, since: start) { (old: Charter?, new) in
            acts.append(act(.companies(Records.changes(from: old, to: new)), new.provenance))
        }
        await forEachAct(under: RegisterKeys.policy.text, since: start) { (old: PolicyRecord?, new) in
            // The first version sets every value, so show only those that differ from the defaults.
            let before = old ?? PolicyRecord(settings: ClusterPolicy().settings, provenance: new.provenance)
            acts.append(act(.policy(Records.changes(from: before, to: new)), new.provenance))
        }
        return acts
    }

    /// Returns the latest changes to carriers, blocks and other companies' numbers. This reads every number.
    package func recordActs(since start: Timestamp) async -> [AdministrativeAct] {
        var folded = FoldedActs()
        await forEachAct(under: RegisterKeys.mergerPrefix, since: start) { (old: MergerRecord?, new) in
            if old == nil { folded.add(act(.merger(new.id), new.provenance, [new.scope.source, new.scope.target])) }
        }
        // As in a merger, nodes change the numbers of these, so the numbers' histories don't name the administrator.
        await forEachAct(under: RegisterKeys.portOrderPrefix, since: start) { (_: PortOrderRecord?, new) in
            folded.add(act(.portOrder(new.id), new.provenance, [new.losing, new.gaining]))
        }
        await forEachAct(under: RegisterKeys.portReversalPrefix, since: start) { (_: PortReversalRecord?, new) in
            folded.add(act(.reversal(new.id), new.provenance, [new.port.gaining, new.port.losing]))
        }
        await forEachAct(under: RegisterKeys.prefix(.ocn), since: start) { (_: OCNRecord?, new) in
            folded.add(act(.carriers([new.ocn]), new.provenance))
        }
        await forEachAct(under: RegisterKeys.prefix(.block), since: start) { (old: BlockRecord?, new) in
            // An import gives blocks to thousands of carriers, and takes nothing from any.
            folded.add(act(.blocks([new.prefix]), new.provenance, old?.holder == nil ? [] : [old?.holder, new.holder]))
        }
        let charter = records.knownCharter
        await forEachAct(under: RegisterKeys.prefix(.number), since: start) { (old: NumberRecord?, new) in
            let act = act(.numbers([new.number]), new.provenance, [old?.ocn, new.ocn])
            let isOwn = act.company != nil && act.carriers.allSatisfy { charter?.company(of: $0) == act.company }
            if !isOwn { folded.add(act) }
        }
        return folded.latest
    }

    /// Returns the acts that a caller may see, newest first. A carrier sees only its own numbers, ports and mergers.
    package func visible(_ acts: [AdministrativeAct], to caller: Caller) -> Answer<[AdministrativeAct]> {
        if let denial = cluster.denial(to: caller) { return .rejected(denial) }
        let shown = acts.compactMap { act -> AdministrativeAct? in
            switch act.subject {
            case .numbers, .merger, .portOrder, .reversal:
                let resources = [AuthorizationTable.Resource.common] + act.carriers.map { .init(ocn: $0) }
                guard resources.contains(where: { records.mayReadHistory(of: $0, caller) }) else { return nil }
            case .members, .companies, .policy, .carriers, .blocks: break
            }
            var act = act
            act.provenance = act.provenance.map { records.visible($0, to: caller) }
            return act
        }
        return .done(shown.sorted { $0.time > $1.time }, isReplay: false)
    }

    private func act(_ subject: AdministrativeAct.Subject, _ provenance: Provenance, _ carriers: [OCN?] = [])
        -> AdministrativeAct
    {
        let named = carriers.compactMap(\.self)
        return AdministrativeAct(
            subject: subject,
            provenance: provenance,
            company: records.company(ofAuthor: provenance),
            carriers: named.first == named.last ? Array(named.prefix(1)) : named
        )
    }

    /// Visits each version that an administrator has written since `start`, together with the one before it.
    private func forEachAct<Record: StoredRecord>(
        under prefix: String,
        since start: Timestamp,
        _ body: (_ old: Record?, _ new: Record) -> Void
    ) async {
        for await page in records.registers.pages(prefix: prefix) {
            for entry in page {
                var number = entry.accepted.version.number
                var later = Record(content: entry.accepted.version.content)
                var earlier: [Version] = []
                // A version is never older than the one before it, so the walk can stop at the first old one.
                while let new = later, new.updatedAt >= start {
                    if earlier.isEmpty, number > 1 {
                        let first = number - min(number - 1, Self.versionPage)
                        earlier = await records.registers.history(entry.key, first...(number - 1))
                    }
                    let version = earlier.popLast()
                    (number, later) = (version?.number ?? 0, version.flatMap { Record(content: $0.content) })
                    if new.provenance.role == .systemAdministrator, !new.provenance.isByNode { body(later, new) }
                }
            }
        }
    }

    private struct FoldedActs {
        private var acts: [String: AdministrativeAct] = [:]

        var latest: [AdministrativeAct] { Array(acts.values.sorted { $0.time > $1.time }.prefix(limit)) }

        mutating func add(_ act: AdministrativeAct) {
            guard let provenance = act.provenance else { return }
            let kind =
                switch act.subject {
                case .merger(let id), .portOrder(let id), .reversal(let id): id.uuid
                case .carriers: "carriers"
                case .blocks: "blocks"
                default: "numbers"
                }
            let hour = provenance.time.millisecondsSinceEpoch / 3_600_000
            let key = "\(kind) \(hour) \(provenance.actor) \(provenance.operation.rawValue) \(act.carriers.listed)"
            acts[key] = acts[key].map { Self.joined($0, act) } ?? act
            guard acts.count >= 2 * limit else { return }
            acts = Dictionary(
                uniqueKeysWithValues: acts.sorted { $0.value.time > $1.value.time }.prefix(limit).map { ($0, $1) }
            )
        }

        private static func joined(_ known: AdministrativeAct, _ act: AdministrativeAct) -> AdministrativeAct {
            func both<Name: Equatable>(_ first: [Name], _ second: [Name]) -> [Name] {
                first.count < examples ? first + second.filter { !first.contains($0) } : first
            }
            var joined = known
            joined.count += 1
            if act.time > known.time { joined.provenance = act.provenance }
            switch (known.subject, act.subject) {
            case (.carriers(let first), .carriers(let second)): joined.subject = .carriers(both(first, second))
            case (.blocks(let first), .blocks(let second)): joined.subject = .blocks(both(first, second))
            case (.numbers(let first), .numbers(let second)): joined.subject = .numbers(both(first, second))
            default: break
            }
            return joined
        }
    }
}

extension AdministrativeAct {
    fileprivate var time: Timestamp { provenance?.time ?? .epoch }
}
