import Numbering
import Wire

/// Knows which ended ports can still be resubmitted or reversed, and so still need their routing, their
/// customers and a carrier to answer for them. Erasures, mergers and the removal of customers all ask here.
///
/// The answers come from the local replica. A lagging node can miss a reversal that was requested just before its deadline.
struct RevivablePorts {
    let records: Records

    private var policy: PortingPolicy { records.tables.policy.porting }

    /// A port that its gaining carrier canceled before this time can be resubmitted, but may have lost its routing.
    var recentSince: Timestamp { records.now.adding(days: -1) }

    /// Whether a single port that did not take place can be tried again.
    func isRevivable(_ port: NumberPort) -> Bool {
        guard port.order == nil, !port.isReversed else { return false }
        return port.needsCorrection && isRecent(port.changedAt)
            || port.state == .cancelled && port.cancelledIn != nil && port.changedAt > recentSince
    }

    func isRevivable(_ order: PortRecord) -> Bool { order.needsCorrection && isRecent(order.changedAt) }

    private func isRecent(_ time: Timestamp) -> Bool { records.now < time.adding(days: policy.resubmissionDays) }

    /// Whether an erasure must leave a port's routing alone. The gaining carrier can give up its own.
    func needsRouting(_ port: NumberPort, despite eraser: OCN?) -> Bool {
        eraser != port.gaining && isRevivable(port)
            && port.routing != PortRouting(routingNumber: port.routing.routingNumber)
    }

    func needsRouting(_ order: PortRecord, despite eraser: OCN?) async -> Bool {
        guard eraser != order.gaining, isRevivable(order), order.needsRouting else { return false }
        return await records.registers.reading { !PortOrderCorrections(of: order, in: $0).uncorrected.isEmpty }
    }

    /// Whether a reversal of a number's port can still be requested, or is under way.
    func isReversible(_ port: CompletedPort, of number: TelephoneNumber) async -> Bool {
        if records.now < port.reversibleUntil(policy) { return true }
        for case let subject? in [.number(number), port.order.map(PortAddress.order)] {
            if await PortReversals.reversals(about: subject, in: records).contains(where: {
                $0.record.port == port && $0.record.isOpen(at: records.now)
            }) {
                return true
            }
        }
        return false
    }

    /// Whether a merger has brought a number to the carrier that a reversal would, which leaves nothing to reverse.
    func isBack(_ record: NumberRecord, after port: CompletedPort) async -> Bool {
        guard record.ocn != port.gaining,
            let chain = try? await CarrierMergers(records: records).successions(
                at: port,
                of: [(record.number, port.losing)]
            ).first, chain.last?.state != .running
        else { return false }
        return record.ocn == chain.last?.scope.target ?? port.losing
    }

    /// Returns a number that such a port would give to a customer, among its carrier's latest ports.
    func number(returningTo customer: CustomerID) async -> TelephoneNumber? {
        for side in PortSide.allCases {
            let rows = await records.registers.scan(index: RegistryIndex.ports(side, isEnded: true, of: customer.ocn))
                .first(200)
            for number in rows.compactMap({ RegistryIndex.portNumber(of: $0) })
            where await owner(afterReviving: number) == customer { return number }
        }
        let prefix = RegistryIndex.routedPorts(for: customer)
        let rows = await records.registers.scan(index: prefix).first(200)
        for case let id? in rows.map({ Identifier(base32: String(decoding: $0.dropFirst(prefix.count), as: UTF8.self)) }
        ) {
            guard let order = records.local(RegisterKeys.key(portOrder: id), as: PortRecord.self)?.record,
                isRevivable(order)
            else { continue }
            if let number = order.failedNumbers.first(where: { order.routing.routing(of: $0).customer == customer }) {
                return number
            }
        }
        return nil
    }

    private func owner(afterReviving number: TelephoneNumber) async -> CustomerID? {
        let key = RegisterKeys.key(number)
        guard let port = records.local(key, as: NumberRecord.self)?.record.port else { return nil }
        guard let completed = CompletedPort(port) else { return isRevivable(port) ? port.routing.customer : nil }
        return await isReversible(completed, of: number) ? Tenures.read(key, in: records).restorable?.customer : nil
    }
}
