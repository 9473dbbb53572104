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
        let (port, zone) = (reversal.port, TimeZones.zone(of: first, in: records))
        var owners: Owners?
        if notice.kind == .completed { owners = { await self.owners(of: $0, around: port) } }
        var subject = PortSubject(first: first, gaining: company(port.gaining), losing: company(port.losing))
        let cause: String = "port reversal \(reversal.id.uuid)"
        return await listeners(notice.carriers, numbers, owners, reversal.isWholeOrder ? .ifUnreached : .always).map {
            (subject.first, subject.count) = ($0.first, $0.count)
            var own = AddressedNotice(.portReversal(notice, subject), cause: cause, to: $0.addressee, of: port.losing)
            own.advice = advice(to: $0.addressee.reader, on: reversal, zone)
            own.notBefore = morning(for: own.address, at: reversal.provenance.time)
            return own
        }
    }
}
