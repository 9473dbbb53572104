import Numbering
import Paxos
import Replication
import Wire

/// A carrier's ports, or those of all carriers, as read from the local replica at one time.
struct PortSnapshot: Sendable {
    /// The ports to read.
    struct Scope: Hashable, Sendable {
        /// The carrier, or `nil` for all carriers.
        let ocn: OCN?
        /// Whether to read the ports that have ended. If false, open ports and recent failures are read.
        let isEnded: Bool
        /// See `PortQueueQuery.isFirstLook`.
        var isFirstLook: Bool = false
        /// The carriers of other member companies, whose ports among themselves are left out.
        let hidden: Set<OCN>
        /// In a shared cluster, the carriers of an administrator's company. No other company can answer their port-outs.
        private let own: [OCN]

        init(ocn: OCN?, isEnded: Bool, for caller: Caller) {
            self.ocn = ocn
            self.isEnded = isEnded
            hidden = caller.hiddenCarriers(inListOf: ocn)
            own = ocn == nil && caller.role == .systemAdministrator ? caller.enforcedBoundary?.ownCarriers ?? [] : []
        }

        /// Returns the included entries, each with what the reader has to do about it.
        func seen(_ entries: [PortEntry], at now: Timestamp) -> [PortEntry] {
            entries.filter(includes).map { entry in entry.seen(by: ocn ?? own.first { $0 == entry.losing }, at: now) }
        }

        private func includes(_ entry: PortEntry) -> Bool {
            func covers(_ carrier: OCN) -> Bool { carrier == ocn ?? carrier && !hidden.contains(carrier) }
            return covers(entry.gaining) || entry.losing.map(covers) == true
        }
    }

    private(set) var entries: [PortEntry] = []
    /// Whether every port was read. If not, the snapshot has the most urgent or the most recent ports.
    private(set) var isComplete = true
    /// The work that reading took, counted in small records.
    private(set) var cost = 0
    let asOf: Timestamp

    /// `listLimit` is the most that reading one of the index's lists may cost.
    init(_ scope: Scope, _ view: any LocalView, _ policy: PortingPolicy, at now: Timestamp, listLimit: Int) {
        asOf = now
        var subjects: Set<PortEntry.Subject> = []
        for list in scope.lists(policy, at: now) {
            let limit: Int = cost + listLimit
            let unread: [UInt8]? = list.forEach(hiding: scope.hidden, in: view) { subject in
                guard cost < limit else { return false }
                let entry =
                    subjects.insert(subject).inserted
                    ? Self.entry(of: subject, for: scope.ocn, view, policy, at: now) : nil
                if let entry { entries.append(entry) }
                cost += entry?.cost ?? 1
                return true
            }
            isComplete = isComplete && unread == nil
        }
        entries = scope.seen(entries, at: now)
    }

    /// Reads one port for the queue of a carrier.
    static func entry(
        of subject: PortEntry.Subject,
        for ocn: OCN?,
        _ view: any LocalView,
        _ policy: PortingPolicy,
        at now: Timestamp
    ) -> PortEntry? {
        guard var entry = stored(subject, view, policy, at: now) else { return nil }
        if let ocn, ocn == entry.losing, entry.state == .completed, let first = entry.portedNumber {
            entry.customers += [view.customer(of: first, at: ocn, until: entry.dueAt)].compactMap(\.self)
        }
        return entry
    }

    private static func stored(
        _ subject: PortEntry.Subject,
        _ view: any LocalView,
        _ policy: PortingPolicy,
        at now: Timestamp
    ) -> PortEntry? {
        switch subject {
        case .number(let number):
            return view.record(RegisterKeys.key(number)).flatMap { PortEntry($0, policy, at: now) }
        case .reversal(let id):
            return view.record(RegisterKeys.key(portReversal: id)).flatMap { PortEntry($0, at: now) }
        case .order(let id):
            guard let stored: PortRecord = view.record(RegisterKeys.key(portOrder: id)) else { return nil }
            let order = stored.settled(at: now)
            let first = order.asked.first ?? order.agreed.first ?? order.removals.first?.numbers.first
            let holder: NumberRecord? = first.flatMap { view.record(RegisterKeys.key($0)) }
            let uncorrected = order.needsCorrection ? PortOrderCorrections(of: order, in: view).uncorrected.count : 0
            return PortEntry(order, uncorrected: uncorrected, customer: holder?.customer, policy, at: now)
        }
    }
}

extension LocalView {
    /// Returns the customer that a number had at a carrier, which the number forgets when it is ported away.
    func customer(of number: TelephoneNumber, at ocn: OCN, until port: Timestamp) -> CustomerID? {
        let key: RegisterKey = RegisterKeys.key(number)
        guard let last = registers([key])[0]?.version.number else { return nil }
        return (1...last).reversed().prefix(100).lazy
            .compactMap { history(key, $0...$0).first.flatMap { NumberRecord(content: $0.content) } }
            .first { $0.ocn == ocn && $0.updatedAt <= port }?.customer
    }

    /// Reads and decodes one record.
    func record<Record: StoredRecord>(_ key: RegisterKey) -> Record? {
        registers([key])[0].flatMap { Record(content: $0.version.content) }
    }
}

extension Caller {
    /// The carriers that a list of all carriers' ports leaves out.
    func hiddenCarriers(inListOf ocn: OCN?) -> Set<OCN> { ocn == nil ? enforcedBoundary?.otherCarriers ?? [] : [] }
}
