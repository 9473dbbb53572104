import Numbering
import Replication
import Wire

extension Sealer {
    /// Sealing adds a third and more, and later ports and erasures need room too.
    private static let numberByteLimit: Int = 36 << 10

    /// A variant of a command that neither sets nor clears a value that this node can't read.
    func guarding<Record>(_ command: Command<Record>) -> Command<Record> {
        guard directory != nil, let layout = PrivateLayout.of(command.key) else { return command }
        return command.refusing { current, next in
            // These only move values that are stored already.
            guard let parties = next.parties, !next.provenance.isByNode,
                ![.mergeCarriers, .reversePort, .resolveFork].contains(next.provenance.operation)
            else { return nil }
            return otherCompany(from: current, to: next, parties, layout).map { .sealed(company: $0) }
                ?? Self.refusalOfSize(from: current, to: next)
        }
    }

    /// Returns a company whose key this node would need for the parties' values.
    func otherCompany(among parties: Parties, ofPort: Bool) -> String? {
        guard let (one, other) = directory?.readers(among: parties, ofPort: ofPort) else { return nil }
        return keyring.key(between: one.key, and: other.key) == nil ? one.company : nil
    }

    private func otherCompany<Record: StoredRecord>(
        from current: Record?,
        to next: Record,
        _ parties: Parties,
        _ layout: PrivateLayout
    ) -> String? {
        let (owner, porter) = (otherCompany(among: parties, ofPort: false), otherCompany(among: parties, ofPort: true))
        let isEdit =
            current?.parties?.carrier == parties.carrier
            && [.updateNumber, .takeOverNumber, .manageCustomers].contains(next.provenance.operation)
        guard isEdit || owner != nil || porter != nil else { return nil }
        let (old, new) = (
            layout.values(in: current?.content(over: nil) ?? []), layout.values(in: next.content(over: nil))
        )
        for value in new where value.sealedText == nil && !old.contains(value) {
            if let company = value.slot.isPorts ? porter : owner { return company }
        }
        // A value that nobody can read any more may be overwritten.
        for value in old where isEdit && !value.slot.isPorts && !new.contains(value) {
            if let envelope = Envelope(value), let holder = directory?.holder(reading: envelope) {
                return holder.company
            }
        }
        return nil
    }

    private static func refusalOfSize<Record: StoredRecord>(from current: Record?, to next: Record) -> Refusal? {
        guard let number = next as? NumberRecord, !number.custom.isEmpty,
            next.content(over: nil).count > numberByteLimit,
            case let old = current as? NumberRecord,
            !number.custom.allSatisfy({ old?.custom.contains($0) == true })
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

extension Records {
    var sealer: Sealer { Sealer(keyring: keyring, directory: tables.companies.keys) }

    /// Returns the refusal of a request that needs a carrier's private data, unless this node can read that.
    package func refusalOfPrivateData(of carrier: OCN?) -> Refusal? {
        sealer.otherCompany(among: Parties(carrier: carrier), ofPort: false).map { .sealed(company: $0) }
    }
}
