import Numbering
import Paxos
import Replication
import Wire

/// Decides what the retention period erases.
extension Erasures {
    private typealias Answers = [(RegisterKey, Answer<ErasureReport>)]

    /// Erases the records of one kind whose retention period has ended. The local replica is checked first, so that a
    /// record with nothing to erase needs no quorum read.
    func eraseDue(among items: [WorkItem], _ cutoff: Timestamp) async -> [(RegisterKey, Answer<ErasureReport>)] {
        switch RegisterKeys.kind(of: items[0].key) {
        case .number: return await eraseNumbers(items, cutoff)
        case .session: return await eraseSessions(items, cutoff)
        case .customer:
            let due = items.compactMap { $0.record(as: CustomerRecord.self) }.filter {
                $0.isRemoved && !$0.isErased && $0.updatedAt <= cutoff
            }
            return await erase(customers: due.map(\.id), records.ownRequest).map { ($0, $1) }
        default: return await erasePortOrders(items, cutoff)
        }
    }

    private func eraseNumbers(_ items: [WorkItem], _ cutoff: Timestamp) async -> Answers {
        var due: [TelephoneNumber] = []
        for item in items {
            guard let number = RegisterKeys.number(item.key), let current = item.version else { continue }
            let rules = await plan(item.key, current, before: cutoff).rules(for: nil)
            if await isNeeded(rules, item.key, current, as: NumberRecord.self) { due.append(number) }
        }
        return Array(zip(due.map { RegisterKeys.key($0) }, await erase(due, before: cutoff, records.ownRequest)))
    }

    private func erasePortOrders(_ items: [WorkItem], _ cutoff: Timestamp) async -> Answers {
        var due: [(key: RegisterKey, numbers: [TelephoneNumber])] = []
        for item in items where RegisterKeys.portOrder(item.key) != nil {
            guard let current = item.version, let order = PortOrderRecord(content: current.content),
                !order.state.isOpen, order.changedAt <= cutoff,
                await isNeeded(
                    [ErasureRule(.portOrder, through: current.number)],
                    item.key,
                    current,
                    as: PortOrderRecord.self
                )
            else { continue }
            due.append((item.key, order.numbers + order.removals.flatMap(\.numbers)))
        }
        return await unlessHeld(due) { await erase(unheldOrders: $0, records.ownRequest) }
    }

    private func eraseSessions(_ items: [WorkItem], _ cutoff: Timestamp) async -> Answers {
        let due = items.compactMap { item -> (key: RegisterKey, numbers: [TelephoneNumber])? in
            guard let session = item.record(as: SessionRecord.self), case .number(let number, _) = session.holder,
                session.expiresAt <= cutoff, !(session.client + session.network).isEmpty
            else { return nil }
            return (item.key, [number])
        }
        return await unlessHeld(due) { keys in
            await eraseRecords(keys, records.ownRequest) { (session: SessionRecord, current) in
                // This node may not have heard yet that the session was renewed.
                guard session.expiresAt <= cutoff else { return .success(ErasureScope(rules: [])) }
                return .success(ErasureScope(rules: [ErasureRule(.formerSubscribers, through: current.number)]))
            }
        }
    }

    /// Erases those of the records whose numbers are under no legal hold.
    private func unlessHeld(
        _ due: [(key: RegisterKey, numbers: [TelephoneNumber])],
        _ erase: ([RegisterKey]) async -> [Answer<ErasureReport>]
    ) async -> Answers {
        let checks = zip(due.map(\.key), await checkHolds(onEach: due.map(\.numbers)))
        let free = checks.filter { $1 == nil }.map(\.0)
        let kept: Answers = checks.compactMap { key, failure in failure.map { (key, Answer($0)) } }
        return kept + zip(free, await erase(free))
    }

    private func isNeeded<Record: StoredRecord & ErasableRecord>(
        _ rules: [ErasureRule],
        _ key: RegisterKey,
        _ current: Version,
        as type: Record.Type
    ) async -> Bool {
        await !survey(key, current, ErasureScope(rules: rules), as: type).rules.isEmpty
    }

    func eraseAccounts(closedBy cutoff: Timestamp) async -> Bool {
        func isDue(_ account: AccountRecord) -> Bool {
            account.isDisabled && !account.isErased && account.updatedAt <= cutoff
        }
        guard records.tables.accounts.contains(where: { isDue($0.record) }) else { return true }
        guard let held = try? await holds.people() else { return false }
        let due = records.tables.accounts.map(\.record).filter { isDue($0) && !held.contains($0.mail.text) }
        // This node may not have heard yet that an account was enabled again.
        guard let latest = try? await records.read(due.map { RegisterKeys.key($0.mail) }, as: AccountRecord.self) else {
            return false
        }
        let addresses = latest.compactMap(\.self).filter(isDue).map(\.mail)
        return await erase(accounts: addresses, records.ownRequest.caller).setback?.isTemporary != true
    }
}
