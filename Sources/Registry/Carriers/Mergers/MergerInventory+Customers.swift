import Numbering
import Paxos
import Replication
import Wire

/// Finds the old carrier's customers, and gives the receiving carrier a record of them.
extension MergerInventory {
    /// How many of a customer's versions are read to find out which carrier changed a field last.
    static let historyDepth: UInt64 = 1_000

    /// Returns all of the old carrier's customers, including removed ones.
    func customers() async throws -> [CustomerRecord] {
        var customers: [CustomerRecord] = []
        let scan = records.registers.scan(records: RegisterKeys.prefix(.customer) + "\(scope.source)-").reading {
            page,
            _ in
            page.compactMap { CustomerRecord(content: $0.accepted.version.content) }
        }
        for try await page in scan.within(rows: .max) { customers += page }
        return customers
    }

    /// Whether a customer has a number that satisfies `isWanted`.
    func hasNumber(_ customer: CustomerID, where isWanted: (NumberRecord) -> Bool) async throws -> Bool {
        let scan = records.registers.scan(index: RegistryIndex.numbers(of: customer, digits: ""))
        for try await rows in scan.within(rows: .max) {
            let found = await numbers(rows.compactMap { RegistryIndex.read($0)?.number })
            if found.contains(where: { $0.customer == customer && isWanted($0) }) { return true }
        }
        return false
    }

    /// Whether a customer has a number, or gets one from a pending port, that stays with the old carrier.
    func isStillNeeded(_ customer: CustomerID) async throws -> Bool {
        if try await hasNumber(customer, where: { !takes($0) }) { return true }
        return await Customers(records: records).hasPortIn(customer) { portIn in
            switch portIn {
            case .single(let record): !scope.covers(record.number) || !predates(record)
            case .order(let order): !order.numbers.allSatisfy(scope.covers) || !predates(order)
            }
        }
    }

    func customer(_ id: CustomerID) -> CustomerRecord? {
        records.local(RegisterKeys.key(id), as: CustomerRecord.self)?.record
    }

    func users(of id: CustomerID) -> [AccountRecord] { records.tables.accounts.ownUsers(of: id) }

    /// Whether one of the old carrier's customers has an enabled user who is not linked to the receiving carrier.
    func hasUnlinkedUser(_ id: CustomerID) -> Bool {
        records.tables.accounts.users(of: id).contains {
            !$0.isDisabled && !$0.customers.contains(scope.successor(of: id))
        }
    }

    /// Copies the latest version of each customer to the receiving carrier, and links its users to the copy.
    ///
    /// - Returns: The versions that the receiving carrier now has. `known` is the result of earlier calls.
    func copy(_ ids: Set<CustomerID>, known: [CustomerID: Provenance]) async throws -> [CustomerID: Provenance] {
        let keys = ids.sorted { $0.code < $1.code }.map { RegisterKeys.key($0) }
        let (step, seals) = (step, records.tables.companies.keys != nil)
        var copied: [CustomerID: Provenance] = [:]
        var copies: [Command<CustomerRecord>] = []
        let source = records.source(ofValuesFor: scope.target)
        for case let customer? in try await source.read(keys, as: CustomerRecord.self) {
            let successor = scope.successor(of: customer.id)
            if !customer.isRemoved || self.customer(successor) != nil { copied[customer.id] = customer.provenance }
            guard !customer.isRemoved, known[customer.id] != customer.provenance else { continue }
            // The versions are compared with a record that was read in the same way.
            let earlier =
                self.customer(successor)?.isRemoved != false
                ? []
                : try await versions(of: customer.id, in: source.registers)
                    + versions(of: successor, in: records.registers)
            let isRepeated = earlier.isEmpty ? false : try await repeatsSealedCopy(customer)
            copies.append(
                Command(key: RegisterKeys.key(successor)) { current, _ in
                    let decision = step.copy(customer, over: current, earlier: earlier)
                    guard seals, let current, !current.isRemoved, case .write(var copy) = decision,
                        (earlier + [customer, current]).contains(where: { $0.name.isSealed || $0.isWholeCopy })
                    else { return decision }
                    if isRepeated, !current.isWholeCopy {
                        (copy.name, copy.reference, copy.contact) = (current.name, current.reference, current.contact)
                        return .write(copy)
                    }
                    // This node can't compare the fields. The buyer's history gets both records, for `Resealer` to merge.
                    (copy.name, copy.reference, copy.contact) = (customer.name, customer.reference, customer.contact)
                    copy.provenance.source?.append(CustomerRecord.wholeMark)
                    return .write(copy)
                }
            )
        }
        // The users come first, so that they get the notices of any number that the copy is given.
        let users = copied.keys.flatMap(records.tables.accounts.users).sorted { $0.mail < $1.mail }
        let links = users.compactMap { user -> Command<AccountRecord>? in
            guard let id = user.customers.first(where: { copied[$0] != nil }), case .write = step.link(user, of: id)
            else { return nil }
            return Command(key: RegisterKeys.key(user.mail)) { current, _ in step.link(current, of: id) }
        }
        for answer in await records.run(links) { _ = try answer.finalRefusal() }
        for answer in await records.run(copies) { _ = try answer.get() }
        return copied
    }

    /// Refuses to move a customer whose carrier's own edits are only in its history, which the merger would erase.
    func refusal(ofMoving ids: [CustomerID]) async -> Refusal? {
        for id in records.mayHaveSealedValues ? ids : [] {
            guard let record = customer(id), record.isWholeCopy, !record.isRemoved else { continue }
            let earlier = try? await versions(of: id, in: records.stored)
            if earlier?.allSatisfy({ $0.provenance.operation == .mergeCarriers }) == true { continue }
            let rule =
                "must wait until the customer \(id) of an earlier merger has been handed over"
                + (earlier == nil ? ", or every node has answered for its history" : "")
                + (records.hasCompanyKey(scope.source) || earlier == nil
                    ? "" : ", which needs a company key; without one, edit that customer at a node of its seller")
            return .field(FieldError(field: "from", value: "\(scope.source)", rule: rule))
        }
        return nil
    }

    /// Whether a buyer without a key has had this very record before. No resealing would put its edits back.
    private func repeatsSealedCopy(_ customer: CustomerRecord) async throws -> Bool {
        guard customer.name.isSealed, !records.hasCompanyKey(scope.target) else { return false }
        return try await versions(of: scope.successor(of: customer.id), in: records.stored).contains {
            $0.name == customer.name
        }
    }

    /// Throws if a version may still arrive, because a merge without it could drop an edit.
    private func versions(of id: CustomerID, in registers: any Registers) async throws -> [CustomerRecord] {
        let key = RegisterKeys.key(id)
        guard let last = registers.local(key)?.version.number else { return [] }
        let history = await registers.fetchHistory(key, last - min(last, Self.historyDepth) + 1...last)
        guard history.isFinal else { throw Setback.temporary("a node has not sent the history of \(id)") }
        return history.versions.compactMap { CustomerRecord(content: $0.content) }
    }
}

extension CustomerRecord {
    static let wholeMark: String = ", split customer"
    /// Whether a merger wrote the seller's record over the buyer's, and `Resealer` has yet to merge them.
    var isWholeCopy: Bool { provenance.source?.hasSuffix(Self.wholeMark) == true }
}
