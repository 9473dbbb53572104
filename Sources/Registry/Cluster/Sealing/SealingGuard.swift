import Numbering
import Replication
import Wire

/// Keeps a node from setting or clearing private data that it can't read.
struct SealingGuard: WriteGuard {
    func restricting<Record>(_ commands: [Command<Record>], in records: Records) -> [Command<Record>] {
        guard records.mayHaveSealedValues else { return commands }
        let sealer: Sealer = records.sealer
        return commands.map { sealer.guarding($0) }
    }
}

extension Sealer {
    /// Sealing adds a third and more, and later ports and erasures need room too.
    private static let numberByteLimit: Int = 36 << 10

    private static let edits: [Operation] = [
        .updateNumber, .takeOverNumber, .manageCustomers, .verifyContact, .removeContact,
    ]

    /// A variant of a command that neither sets nor clears a value that this node can't read.
    fileprivate func guarding<Record>(_ command: Command<Record>) -> Command<Record> {
        // A majority or a merger changes credentials at any node.
        guard ![.account, .apiKey, .session].contains(RegisterKeys.kind(of: command.key)),
            let layout = PrivateLayout.of(command.key)
        else {
            return command
        }
        return command.refusing { current, next in
            // These only move values that are stored already.
            guard let parties = next.parties, !next.provenance.isByNode,
                ![.mergeCarriers, .reversePort, .resolveFork].contains(next.provenance.operation)
            else { return nil }
            return refusal(from: current, to: next, parties, layout) ?? refusalOfSize(from: current, to: next)
        }
    }

    /// Returns a company whose key this node would need for the parties' values.
    func otherCompany(among parties: Parties, ofPort: Bool) -> String? {
        guard let (one, other) = directory?.readers(among: parties, ofPort: ofPort) else { return nil }
        return keyring.key(between: one.key, and: other.key) == nil ? one.company : nil
    }

    private func refusal<Record: StoredRecord>(
        from current: Record?,
        to next: Record,
        _ parties: Parties,
        _ layout: PrivateLayout
    ) -> Refusal? {
        let (owner, porter) = (otherCompany(among: parties, ofPort: false), otherCompany(among: parties, ofPort: true))
        let isEdit =
            current?.parties?.carrier == parties.carrier
            && Self.edits.contains(next.provenance.operation)
        guard isEdit || owner != nil || porter != nil else { return nil }
        let former = current?.content(over: nil) ?? []
        guard owner != nil || porter != nil || former.withUnsafeBytes(PrivateValue.mayBeSealed) else { return nil }
        let (old, new) = (layout.values(in: former), layout.values(in: next.content(over: nil)))
        for value in new where value.sealedText == nil && !old.contains(value) {
            if value.slot.isPersonal, directory?.sealsEverything != true { continue }
            if let company = value.slot.isPorts ? porter : owner { return .sealed(company: company) }
        }
        guard isEdit else { return nil }
        // A number's new carrier must not depend on its former one to hand a value over before it can replace it.
        return old.filter { !$0.slot.isPorts && !new.contains($0) && (owner != nil || !$0.slot.isPersonal) }
            .compactMap { Envelope($0) }.compactMap(refusal).first
    }

    /// Returns the refusal of a request that needs a value, unless this node has its key or has given that up. A key
    /// that no member lists may still turn up.
    func refusal(ofReading envelope: Envelope) -> Refusal? {
        guard !keyring.hasKey(among: envelope.readers) else { return nil }
        let names = envelope.readers.map(\.description)
        if names.contains(where: keyring.lost.contains) { return nil }
        if let holder = directory?.holder(reading: envelope) { return .sealed(company: holder.company) }
        let rule =
            "needs a value that is sealed under the key \(names.joined(separator: " or ")); the node's operator must add that key to company.key, or declare it lost"
        return .field(FieldError(field: "change", value: "", rule: rule))
    }

    private func refusalOfSize<Record: StoredRecord>(from current: Record?, to next: Record) -> Refusal? {
        guard directory != nil, let number = next as? NumberRecord, !number.custom.isEmpty,
            next.content(over: nil).count > Self.numberByteLimit, number.addsLongValue(to: current as? NumberRecord)
        else { return nil }
        return .field(
            FieldError(
                field: "custom",
                value: "",
                rule: "would make the number's record too large; shorten or clear some values"
            )
        )
    }
}

extension NumberRecord {
    /// The limit leaves room for all other values. It must not stop a port from completing.
    fileprivate func addsLongValue(to old: NumberRecord?) -> Bool {
        !custom.allSatisfy { old?.custom.contains($0) == true } || ![nil, old?.certificate].contains(certificate)
            || ocn == old?.ocn && !reachability.allSatisfy { old?.reachability.contains($0) == true }
    }
}

extension Records {
    var sealer: Sealer { Sealer(addresses, directory: tables.companies.keys) }

    package var addresses: AddressBook { AddressBook(keyring: keyring, tables: tables, stored: stored) }

    /// Returns the refusal of a request that needs a carrier's private data, unless this node can read that.
    package func refusalOfPrivateData(of carrier: OCN?) -> Refusal? {
        sealer.otherCompany(among: Parties(carrier: carrier), ofPort: false).map { .sealed(company: $0) }
    }
}
