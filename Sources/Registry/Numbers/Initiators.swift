import Numbering
import Paxos
import Replication
import Wire

/// Finds out who is behind the versions that nodes write to carry out a port order or a reversal. Nothing is stored
/// for this: the order or the reversal has its own history.
struct Initiators {
    let records: Records

    /// How many versions of an order or a reversal are searched.
    private static let depth: UInt64 = 300

    /// Returns, for each version of a number, the user's action that led to it, as far as the reader may know it. The
    /// entry is `nil` if a user wrote the version directly, or if a deadline caused it.
    func find(for versions: [NumberRecord], reader: Caller) async -> [Provenance?] {
        var found = [Provenance?](repeating: nil, count: versions.count)
        var byOrder: [Identifier: [Int]] = [:]
        var reversals: [PortAddress: [Approved]] = [:]
        for (index, version) in versions.enumerated() where version.provenance.isByNode {
            switch version.provenance.operation {
            case .reversePort: found[index] = await approval(ofReversing: version, &reversals)
            case .requestPort, .approvePort, .rejectPort, .cancelPort:
                if let order = version.port?.order { byOrder[order, default: []].append(index) }
            default: break
            }
        }
        for (id, indices) in byOrder {
            var former: PortRecord?
            await forEachEarlyVersion(of: RegisterKeys.key(portOrder: id)) { (order: PortRecord) in
                for index in indices where order.takesStep(of: versions[index], after: former) {
                    // A user's action can also record an earlier deadline, such as an auto-approval.
                    let isCause = order.provenance.operation == versions[index].provenance.operation
                    found[index] = isCause ? order.provenance : nil
                }
                former = order
            }
        }
        return found.map { $0.flatMap { $0.isByNode ? nil : records.visible($0, to: reader) } }
    }

    private typealias Approved = (reversal: PortReversalRecord, approval: Provenance)

    /// `known` keeps what has been looked up, because all numbers of a reversed order share one reversal.
    private func approval(ofReversing version: NumberRecord, _ known: inout [PortAddress: [Approved]]) async
        -> Provenance?
    {
        guard let port = CompletedPort(version.port) else { return nil }
        for case let subject? in [.number(version.number), port.order.map(PortAddress.order)] {
            if known[subject] == nil { known[subject] = await approvedReversals(about: subject) }
            let found = known[subject]?.first {
                $0.reversal.port == port && $0.reversal.numbers.contains(version.number)
            }
            if let found { return found.approval }
        }
        return nil
    }

    private func approvedReversals(about subject: PortAddress) async -> [Approved] {
        var approved: [Approved] = []
        for reversal in await PortReversals.reversals(about: subject, in: records).map(\.record) {
            var approval: Provenance?
            await forEachEarlyVersion(of: RegisterKeys.key(portReversal: reversal.id)) { (step: PortReversalRecord) in
                if approval == nil, step.state == .approved { approval = step.provenance }
            }
            if let approval { approved.append((reversal: reversal, approval: approval)) }
        }
        return approved
    }

    private func forEachEarlyVersion<Record: StoredRecord>(of key: RegisterKey, _ body: (Record) -> Void) async {
        guard let current = records.registers.local(key)?.version else { return }
        await records.forEachVersion(of: key, current, through: Self.depth) { (record: Record, _) in body(record) }
    }
}

extension PortRecord {
    /// Whether this version of the order takes the step that a version of one of its numbers copies.
    fileprivate func takesStep(of version: NumberRecord, after former: PortRecord?) -> Bool {
        guard let port = version.port else { return false }
        func isTaken(in order: PortRecord) -> Bool {
            switch version.provenance.operation {
            case .requestPort, .disputePort, .resubmitPort: return order.reschedulings >= port.orderReschedulings
            case .approvePort: return order.agreed.isSortedAndContains(version.number)
            default: return order.removals.contains { $0.numbers.isSortedAndContains(version.number) }
            }
        }
        // Up to 0.5.0, an earlier due date withdraws an approval, and the next approval is another version of the number.
        if version.provenance.operation == .approvePort, reschedulings > port.orderReschedulings { return false }
        return isTaken(in: self) && !(former.map(isTaken) ?? false)
    }
}
