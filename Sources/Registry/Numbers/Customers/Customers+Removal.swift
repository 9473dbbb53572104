import Algorithms
import Numbering
import Paxos
import Replication
import Wire

/// Removes customers.
///
/// A number and its customer are separate records, so another node can give the customer a number during the removal. The
/// number wins: the removal is stored, checked again once the other nodes have heard of it, and taken back if need be.
extension Customers {
    /// How long after a removal the nodes keep looking for a number that crossed it, in milliseconds. That must outlast
    /// an order or import that checked the customer and then waited at a busy node.
    private static let watchPeriod: Int64 = 3_600_000

    /// Removes a customer that has no numbers or pending port-ins, and disables its users' accounts. If a merger has
    /// split the customer, its users move to the other carrier instead.
    package func remove(_ id: CustomerID, _ request: RegistryRequest) async throws(RequestFailure) -> Versioned<
        CustomerRecord
    > {
        try refuse(denial(of: request.caller, id))
        try refuse(await obstacle(toRemoving: id))
        let remove = RemoveCustomer(context: records.context(request), id: id)
        let removed = try await records.run(RegisterKeys.key(id), remove.decide).visible(to: request.caller)
        let refusal: Refusal?
        do {
            if !records.isDryRun {
                await records.inFlight.drained()
                if records.voters.count > 1 { try await Task.sleep(for: records.limits.gossipDelay) }
                // The index lacks a number until this node knows that it was chosen, even if it has voted for it.
                guard await records.registers.catchUpWithMajority(timeout: records.limits.commandTimeout) else {
                    throw RequestFailure.unknown
                }
            }
            refusal = try await confirm(removed.record, by: request.caller)
        } catch {
            // The removal is stored, so the failure must not say that nothing was written.
            throw .unknown
        }
        try refuse(refusal)
        return removed
    }

    /// Confirms the removals whose node died, and those that a slow node's request has crossed since.
    var removals: BackgroundTask {
        BackgroundTask(
            "customer-removals",
            on: records,
            .init(every: .seconds(10), needsClock: false),
            list: .keys { [self] in await doubtfulRemovals() },
            due: {
                $0.record(as: CustomerRecord.self).map {
                    Due(since: $0.updatedAt.adding(milliseconds: 5_000), by: .everyNode)
                }
            },
            step: { [self] item in
                await Setback.of {
                    try await records.catchUp()
                    guard let customer = try await records.read(item.key, as: CustomerRecord.self),
                        customer.isRestorable
                    else { return }
                    _ = try await confirm(customer, by: records.ownRequest.caller)
                }
            }
        )
    }

    private func doubtfulRemovals() async -> [RegisterKey] {
        let start = RegistryIndex.removedCustomers(since: records.now.adding(days: -7))
        let recent = RegistryIndex.removedCustomers(since: records.now.adding(milliseconds: -Self.watchPeriod))
        var keys: [RegisterKey] = []
        for await rows in records.registers.scan(index: IndexPrefix.removedCustomer.bytes, after: start).whole {
            for row in rows {
                guard let id = CustomerID(String(decoding: row.dropFirst(start.count), as: UTF8.self)) else { continue }
                // An account that has changed since the removal may have been enabled on purpose.
                var isDoubtful = records.tables.accounts.ownUsers(of: id).contains {
                    !$0.isDisabled && $0.updatedAt < local(id)?.record.updatedAt ?? .epoch
                }
                if !isDoubtful, recent.lexicographicallyPrecedes(row) {
                    isDoubtful = (try? await obstacle(toRemoving: id)) != nil
                }
                if isDoubtful { keys.append(RegisterKeys.key(id)) }
            }
        }
        return keys
    }

    /// Completes a stored removal, or takes it back and returns why.
    private func confirm(_ removed: CustomerRecord, by caller: Caller) async throws(RequestFailure) -> Refusal? {
        let refusal = try await obstacle(toRemoving: removed.id)
        // This ID marks the accounts that the removal has disabled.
        let mark = RequestID("removal-\(removed.updatedAt.millisecondsSinceEpoch)") ?? removed.provenance.requestID
        let users = records.tables.accounts.ownUsers(of: removed.id)
        if refusal == nil {
            try await change(
                users.filter { !$0.isDisabled },
                isDisabled: true,
                RegistryRequest(id: mark, caller: caller)
            )
        } else {
            try await change(
                users.filter { $0.isDisabled && $0.provenance.requestID == mark },
                isDisabled: false,
                records.ownRequest
            )
        }
        guard let refusal else { return nil }
        let restore = RestoreCustomer(context: records.context(records.ownRequest))
        try await records.run(RegisterKeys.key(removed.id), restore.decide)
        return refusal
    }

    private func obstacle(toRemoving id: CustomerID) async throws(RequestFailure) -> Refusal? {
        for await rows in records.registers.scan(index: RegistryIndex.numbers(of: id, digits: "")).whole {
            // Another node may just have taken a number away from the customer.
            let keys = rows.compactMap(RegistryIndex.read).map { RegisterKeys.key($0.number) }
            // The first number nearly always decides.
            for part in [keys.prefix(1), keys.dropFirst()] {
                if try await records.read(Array(part), as: NumberRecord.self).contains(where: { $0?.customer == id }) {
                    return .hasNumbers
                }
            }
        }
        guard await hasPortIn(id) else { return nil }
        return .notYet("customer", "gets numbers from a pending port; change the port's routing first")
    }

    /// Disables or enables a customer's users. The user of a split customer moves to the other carrier instead.
    private func change(_ users: [AccountRecord], isDisabled: Bool, _ request: RegistryRequest)
        async throws(RequestFailure)
    {
        let linked = isDisabled ? users.flatMap(\.linkedCustomers).uniqued(on: \.self) : []
        let heirs = try await records.read(linked.map { RegisterKeys.key($0) }, as: CustomerRecord.self)
            .compactMap { $0?.isRemoved == false ? $0?.id : nil }
        let commands = users.compactMap {
            command(for: $0, heir: $0.linkedCustomers.first(where: heirs.contains), isDisabled: isDisabled, request)
        }
        for answer in await records.run(oneOrMore: commands) where answer.refusal != .notFound { _ = try answer.get() }
    }

    private func command(for user: AccountRecord, heir: CustomerID?, isDisabled: Bool, _ request: RegistryRequest)
        -> Command<AccountRecord>?
    {
        guard let id = user.customer else { return nil }
        let context = records.context(request)
        let carrier = records.tables.ocn(id.ocn)?.record
        let move = heir.map {
            MergerStep(splitCustomer: id, movingTo: $0.ocn, context: records.context(records.ownRequest))
        }
        return Command<AccountRecord>(key: RegisterKeys.key(user.mail)) { current, version in
            // The account may have been erased or moved to another customer in the meantime.
            guard let current, current.customer == id else { return .refuse(.notFound) }
            if let move { return move.move(current, of: id) }
            return PutAccount(
                context: context,
                mail: current.mail,
                name: current.name,
                role: current.role,
                ocn: current.ocn,
                ocnRecord: carrier,
                customer: id,
                isDisabled: isDisabled
            ).decide(current: current, version: version)
        }
    }

    /// Returns what to tell a carrier that removes a customer, if a port could still give that customer a number.
    package func warning(aboutRemoving id: CustomerID) async -> String? {
        await RevivablePorts(records: records).number(returningTo: id).map {
            "The port of \($0) can still be resubmitted or reversed, and the number would then have no customer."
        }
    }
}
