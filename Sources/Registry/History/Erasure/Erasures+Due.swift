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
            guard let current = item.version, let order = PortRecord(content: current.content),
                !order.state.isOpen, order.changedAt <= cutoff,
                await isNeeded(
                    [ErasureRule(.portOrder, through: current.number)],
                    item.key,
                    current,
                    as: PortRecord.self
                )
            else { continue }
            due.append((item.key, order.allNumbers))
        }
        return await unlessHeld(due) { await erase(orders: $0, unlessHeld: $1, records.ownRequest) }
    }

    private func eraseSessions(_ items: [WorkItem], _ cutoff: Timestamp) async -> Answers {
        let due = items.compactMap { item -> (key: RegisterKey, numbers: [TelephoneNumber])? in
            guard let session = item.record(as: SessionRecord.self), case .number(let number, _) = session.holder,
                session.expiresAt <= cutoff, !(session.client + session.network).isEmpty
            else { return nil }
            return (item.key, [number])
        }
        return await unlessHeld(due) { keys, check in
            await eraseRecords(keys, records.ownRequest, unlessHeld: check) { (session: SessionRecord, current) in
                // This node may not have heard yet that the session was renewed.
                guard session.expiresAt <= cutoff else { return ErasureScope(rules: []) }
                return ErasureScope(rules: [ErasureRule(.formerSubscribers, through: current.number)])
            }
        }
    }

    /// Erases those of the records whose numbers are under no legal hold.
    private func unlessHeld(
        _ due: [(key: RegisterKey, numbers: [TelephoneNumber])],
        _ erase: ([RegisterKey], HoldCheck?) async -> [Answer<ErasureReport>]
    ) async -> Answers {
        let (keys, numbers) = (due.map(\.key), Dictionary(due.map { ($0.key, $0.numbers) }) { $1 })
        return Array(zip(keys, await erase(keys, holdCheck(on: numbers))))
    }

    private func isNeeded<Record: StoredRecord>(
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
        let closed = records.tables.accounts.all(in: .disabled(nil)).map(\.record).filter(isDue)
        guard !closed.isEmpty else { return true }
        guard let held = try? await HeldPeople(holds) else { return false }
        let due = closed.filter { !held.include(any: [$0.mail.text]) }
        // This node may not have heard yet that an account was enabled again.
        guard let latest = try? await records.read(due.map { RegisterKeys.key($0.mail) }, as: AccountRecord.self) else {
            return false
        }
        let addresses = latest.compactMap(\.self).filter(isDue).map(\.mail)
        let names = addresses.map(\.text)
        let answer = await Answer.of {
            try await erase(accounts: addresses, unlessHeld: held.check { _ in names }, records.ownRequest.caller)
        }
        // A new hold stops all of the accounts, and the next attempt leaves out only those that it covers.
        return answer.setback?.isTemporary != true && answer.refusal != .locked(.holds)
    }
}
