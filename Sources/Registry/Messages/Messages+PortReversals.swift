import Numbering
import Wire

extension Messages {
    /// Returns the notices caused by port reversals since the given time, skipping the rows in `seen`.
    func reversalNotices(since time: Timestamp, seen: Set<[UInt8]>, isPatient: Bool) async -> [NoticeBatch] {
        var batches: [NoticeBatch] = []
        let start = RegistryIndex.reversalNotices(since: time)
        for await rows in records.registers.scan(index: RegistryIndex.reversalNotices, after: start).whole {
            for row in rows where !seen.contains(row) {
                guard let (id, number) = RegistryIndex.reversalNoticeCause(row),
                    let reversal: PortReversalRecord =
                        await version(number, RegisterKeys.key(portReversal: id), isPatient: isPatient)
                else { continue }
                batches.append(NoticeBatch(row: row, provenance: reversal.provenance, notices: await notices(reversal)))
            }
        }
        return batches
    }

    /// Returns the versions that name the owner who lost a number in a reversal, and the owner who got it back.
    private func owners(of entry: Versioned<NumberRecord>, around port: CompletedPort) async -> [NumberRecord] {
        let number = entry.record.number
        guard let reversal = await recentTenures(of: number).reversal(of: port) else {
            return [entry.record]
        }
        var owners: [NumberRecord] = []
        for wanted in [reversal - 1, reversal] {
            if let record = await version(wanted, of: number, isPatient: false) { owners.append(record) }
        }
        return owners
    }

    private func advice(to reader: Addressee.Reader, on reversal: PortReversalRecord, _ zone: CivilZone) -> PortAdvice?
    {
        guard case .desk(let ocn) = reader else { return nil }
        let step: PortAdvice.Step =
            switch reversal.state {
            case .requested: .answerReversal(by: zone.words(deadline: reversal.respondBy))
            case .completed: ocn == reversal.port.losing ? .testCalls : .disconnect
            default: .nothing
            }
        return PortAdvice(step, link: link(to: "/port-reversals/" + reversal.id.uuid, for: ocn))
    }

    private func notices(_ reversal: PortReversalRecord) async -> [AddressedNotice] {
        let numbers = reversal.numbers.isEmpty ? .sortedOnce(reversal.skipped.values.joined()) : reversal.numbers
        guard let notice = reversal.notice, let first = numbers.first else { return [] }
        let all = OrderedNumbers(first: first, count: numbers.count, order: reversal.id)
        var listeners = notice.carriers.flatMap(desk).map { OrderListener(addressee: $0, numbers: all) }
        if notice.kind == .completed {
            listeners += await self.listeners(to: numbers, id: reversal.id, includingLines: true) {
                await owners(of: $0, around: reversal.port)
            }
            // As with a single port, the number itself is always told, but only once.
            if !reversal.isWholeOrder, let entry = records.local(RegisterKeys.key(first), as: NumberRecord.self) {
                listeners.removeAll { $0.address == entry.record.lineAddress }
                listeners.append(OrderListener(addressee: Addressee(address: entry.record.portAddress), numbers: all))
            }
        }
        let (gaining, losing) = (company(reversal.port.gaining), company(reversal.port.losing))
        return listeners.oncePerAddress(\.addressee).map { listener in
            portNotice(
                .portReversal(notice, listener.numbers, gaining: gaining, losing: losing),
                cause: "port reversal \(reversal.id.uuid)",
                to: listener.addressee,
                of: reversal.port.losing,
                advice: advice(to: listener.addressee.reader, on: reversal, TimeZones.zone(of: first, in: records)),
                at: reversal.provenance.time
            )
        }
    }
}
