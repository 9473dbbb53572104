import Numbering
import Paxos
import Replication
import Wire

/// Decides what the retention period erases.
extension Erasures {
    /// Erases a record's data if its retention period has ended. The local replica is checked first, so that a record
    /// with nothing to erase needs no quorum read.
    func eraseIfDue(_ key: RegisterKey, _ current: Version, _ cutoff: Timestamp) async -> Answer<ErasureReport>? {
        if let number = RegisterKeys.number(key) {
            let rules = await plan(key, current, before: cutoff).rules(for: nil)
            guard await isNeeded(rules, key, current, as: NumberRecord.self) else { return nil }
            return await erase(number, before: cutoff, records.ownRequest)
        }
        if let id = RegisterKeys.portOrder(key) {
            let rule = ErasureRule(.portOrder, through: current.number)
            guard let order = PortOrderRecord(content: current.content), !order.state.isOpen, order.changedAt <= cutoff,
                await isNeeded([rule], key, current, as: PortOrderRecord.self)
            else { return nil }
            return await erase(portOrder: id, records.ownRequest)
        }
        if RegisterKeys.kind(of: key) == .session {
            let rule = ErasureRule(.formerSubscribers, through: current.number)
            guard let session = SessionRecord(content: current.content), case .number(let number, _) = session.holder,
                session.expiresAt <= cutoff, !(session.client + session.network).isEmpty
            else { return nil }
            return await .of {
                try await checkHolds(on: [number])
                return await eraseRecord(key, records.ownRequest) { (_: SessionRecord, _) in
                    .success(ErasureScope(rules: [rule]))
                }
            }
        }
        guard let customer = CustomerRecord(content: current.content), customer.isRemoved, !customer.isErased,
            customer.updatedAt <= cutoff
        else { return nil }
        return await erase(.id(customer.id), records.ownRequest)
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
        var addresses: [MailAddress] = []
        for account in records.tables.accounts.map(\.record) where isDue(account) && !held.contains(account.mail.text) {
            // This node may not have heard yet that the account was enabled again.
            let answer = await records.latest(RegisterKeys.key(account.mail), as: AccountRecord.self)
            guard case .done(let latest?, _) = answer else { return false }
            if isDue(latest.record) { addresses.append(account.mail) }
        }
        return await erase(accounts: addresses, records.ownRequest.caller).setback?.isTemporary != true
    }
}
