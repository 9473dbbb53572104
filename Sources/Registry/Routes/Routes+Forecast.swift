import Numbering
import Replication
import Wire

/// Where the calls of a number in service go, or will go once it is resumed.
struct CallTarget {
    let lrn: TelephoneNumber?
    let addresses: [UInt8]
    let isReachable: Bool
    /// Whether the dialed digits lead to another carrier.
    let needsRouting: Bool

    init?(_ route: NumberRoute, _ record: NumberRecord) {
        guard route.ocn != nil else { return nil }
        (lrn, addresses) = (route.lrn, SIPAddresses.pack(record.reachability, of: record.number))
        isReachable = route.leadsToCarrier || !addresses.isEmpty
        needsRouting = route.isPorted || route.isPooled
    }
}

/// Tells whether calls reach a number, now and after a port. Like every route, the answers come from the local replica.
extension Routes {
    /// Whether a number is in service, but its calls don't reach its carrier.
    package func lacksRoute(_ record: NumberRecord) -> Bool {
        let record = settled(record)
        return record.routingNumber == nil && CallTarget(route(of: record), record)?.isReachable == false
    }

    /// Whether a number's pending port would leave it without a route.
    func lacksRoute(afterPortOf record: NumberRecord) -> Bool { ported(record).map { lacksRoute($0) } ?? false }

    /// Returns the numbers that a port would leave without a route.
    package func unrouted(_ numbers: [TelephoneNumber], portedTo gaining: OCN, with routing: PortOrderRouting)
        -> [TelephoneNumber]
    {
        lackingDefault(numbers, at: records.tables.ocn(gaining)?.record).filter { number in
            guard let ported = record(of: number, portedTo: gaining, with: routing) else { return false }
            return lacksRoute(ported) || isStrandedByMerger(ported, target: CallTarget(route(of: ported), ported))
        }
    }

    /// Returns the numbers for which a port to a carrier would record no default LRN.
    func lackingDefault(_ numbers: [TelephoneNumber], at carrier: OCNRecord?) -> [TelephoneNumber] {
        numbers.filter { !records.tables.policy.suits(default: carrier?.routing.routingNumber(for: $0), for: $0) }
    }

    /// Returns the different LRNs that numbers would have after a port.
    func routingNumbers(of numbers: [TelephoneNumber], portedTo gaining: OCN, with routing: PortOrderRouting)
        -> [TelephoneNumber]
    {
        .sortedOnce(
            numbers.compactMap { record(of: $0, portedTo: gaining, with: routing).flatMap { route(of: $0).lrn } }
        )
    }

    private func record(of number: TelephoneNumber, portedTo gaining: OCN, with routing: PortOrderRouting)
        -> NumberRecord?
    {
        let stored = records.local(RegisterKeys.key(number), as: NumberRecord.self)?.record
        let record =
            stored.flatMap { $0.isAvailable(at: records.now) ? nil : $0 }
            ?? records.unregistered(number, wantedBy: gaining)
        return record?.ported(to: gaining, with: routing.routing(of: number))
    }

    /// Returns the numbers that an open order will leave without a route.
    package func unrouted(in shown: PortRecord) -> [TelephoneNumber] {
        guard shown.state.isOpen else { return [] }
        // The losing carrier is shown no SIP addresses.
        let stored = order(shown.id).flatMap {
            $0.updatedAt < shown.updatedAt && shown.provenance.operation == .setRouting ? nil : $0
        }
        return unrouted(shown.numbers, portedTo: shown.gaining, with: (stored ?? shown).routing).filter { number in
            let bound = records.local(RegisterKeys.key(number), as: NumberRecord.self)?.record
            let recorded = bound?.boundOrder == shown.id ? bound?.gainingRoutingNumber : nil
            return !records.tables.policy.suits(default: recorded, for: number)
        }
    }

    /// Returns an open order's released and unregistered numbers.
    package func idle(in order: PortRecord) -> [TelephoneNumber] {
        order.hasIdleNumbers && order.state.isOpen ? order.numbers.filter { route(of: $0).ocn == nil } : []
    }

    /// The records from which a carrier's numbers can inherit a route.
    func sources(of numbers: [TelephoneNumber], at carrier: OCN) -> [RegisterKey] {
        [RegisterKeys.key(carrier)]
            + Set(numbers.flatMap { records.tables.blocks.enclosing($0) }).map { RegisterKeys.key($0) }
            + Set(numbers.flatMap(\.planKeys))
    }

    /// Reads `sources` from a quorum, and returns whether that worked.
    func refresh(_ sources: [RegisterKey]) async -> Bool {
        if await records.ask(for: Set(sources), isUrgent: true) != nil { return false }
        // Under a plan of its own, a number doesn't reveal the key of a block that this node has not heard of.
        guard sources.contains(where: { RegisterKeys.country($0) != nil }) else { return true }
        return await records.catchUp(forWithdrawal: true)
    }

    /// Applies a port that is due.
    func settled(_ record: NumberRecord) -> NumberRecord {
        let now = records.now
        guard record.port?.dueAt ?? .latest <= now, let order = record.boundOrder.flatMap(portOrderBook.localPortOrder)
        else { return record.settled(at: now) }
        return record.settled(at: now, under: order)
    }

    /// The order book's copy can be older than a routing that the caller has just set.
    private func order(_ id: Identifier) -> PortRecord? { records.local(RegisterKeys.key(portOrder: id))?.record }

    /// Returns what routing depends on once a pending port has completed, or `nil` if there is none.
    func ported(_ record: NumberRecord) -> NumberRecord? { ported(record, in: record.boundOrder.flatMap(order)) }

    /// For a survey of many numbers, which must not decode their order once for each.
    func ported(_ record: NumberRecord, in order: PortRecord?) -> NumberRecord? {
        (order.map(record.showing) ?? record).afterPort
    }
}

extension NumberRecord {
    /// Whether it is in service with neither an LRN nor a SIP address of its own.
    var inheritsRoute: Bool {
        OwnRoute(self) != nil && routingNumber == nil && SIPAddresses.pack(reachability, of: number).isEmpty
    }

    /// What routing depends on once the pending port that this record shows has completed.
    var afterPort: NumberRecord? {
        guard let port, port.isOpen else { return nil }
        var record = ported(to: port.gaining, with: port.routing)
        record.arrivalLRN = gainingRoutingNumber
        return record
    }

    func ported(to gaining: OCN, with routing: PortRouting) -> NumberRecord {
        var record = self
        (record.ocn, record.port, record.arrivalLRN) = (gaining, nil, nil)
        record.enterService()
        (record.routingNumber, record.reachability) = (routing.routingNumber, routing.reachability)
        return record
    }
}

extension PortOrderRouting {
    /// Whether it gives a number an LRN or a SIP address of its own.
    func routes(_ number: TelephoneNumber) -> Bool {
        let own: PortRouting = routing(of: number)
        return own.routingNumber != nil || !SIPAddresses.inOrder(own.reachability).isEmpty
    }
}
