/// Adds an OCN, or updates it from a draft.
///
/// A carrier sets its own routing, and its OCN managers set its contacts and who may start a port-in. Only the registry
/// can change the other fields.
///
/// Deactivating an OCN stops allocations to that carrier, but numbers can still be ported away from it.
/// Deactivation runs in two phases to ensure that no allocation is still in progress.
package struct PutOCN: Sendable {
    package var context: CommandContext
    package var ocn: OCN
    package var draft: OCNDraft
    /// Whether the OCN must already have a record. If this property is `false`, a missing OCN is added.
    package var mustExist: Bool

    /// The maximum number of contacts.
    package static let maximumContactCount = 10
    /// The maximum number of names in other countries' lists.
    package static let maximumListingCount = 50

    package init(context: CommandContext, ocn: OCN, draft: OCNDraft, mustExist: Bool = false) {
        self.context = context
        self.ocn = ocn
        self.draft = draft
        self.mustExist = mustExist
    }

    /// Decides the outcome from the OCN's current record and version (`nil` and 0 if it has no record).
    package func decide(current: OCNRecord?, version: UInt64) -> Decision<OCNRecord> {
        let operation = operation
        var digest = context.digest(of: operation)
        draft.combine(into: &digest)
        return context.decideOnce(operation, digest, in: current, version: version) { () throws(Refusal) in
            try context.require(operation, on: .init(ocn: ocn))
            if mustExist, current == nil {
                throw .notFound
            }
            let provenance: Provenance = context.provenance(of: operation, after: current?.provenance)
            var record: OCNRecord = current ?? OCNRecord(ocn: ocn, company: "", provenance: provenance)
            record.provenance = provenance
            record.company = draft.company ?? record.company
            record.state = draft.state ?? record.state
            record.companyType = draft.companyType ?? record.companyType
            record.isActive = draft.isActive ?? record.isActive
            record.contacts = draft.contacts ?? record.contacts
            record.routing = draft.routing(after: record.routing)
            record.acceptsSubscriberPorts = draft.acceptsSubscriberPorts ?? record.acceptsSubscriberPorts
            record.listedAs = draft.listedAs ?? record.listedAs
            try refuse(Self.refusal(of: record) ?? context.mismatch(with: version, of: current?.provenance))
            if record.isActive {
                record.deactivation = nil
            } else if current?.isActive ?? false {
                record.deactivation = Deactivation(began: version + 1)
            }
            return .write(record)
        }
    }

    private var operation: Operation {
        if mustExist, draft.isRouting {
            return .setRouting
        }
        // A system administrator's API key with the `manageOCNs` scope can also change an OCN's contacts.
        return mustExist && draft.isForPortDesk && context.caller.role != .systemAdministrator
            ? .manageAccounts : .manageOCNs
    }

    private static func refusal(of record: OCNRecord) -> Refusal? {
        guard record.ocn.isAllocatable else {
            return .invalid("ocn", record.ocn.description, "must identify a single company")
        }
        if let problem = FieldText.problem(in: record.company, length: 1...100) {
            return .invalid("company", record.company, problem)
        }
        guard record.listedAs.count <= maximumListingCount else {
            return .invalid("listedAs", "\(record.listedAs.count)", "must have at most \(maximumListingCount) entries")
        }
        for listing in record.listedAs {
            if let problem = CarrierNames.problem(in: listing) { return .invalid("listedAs", listing, problem) }
        }
        if let state = record.state, state.utf8.count != 2 || !state.utf8.allSatisfy(FieldText.isCapital) {
            return .invalid("state", state, "must be 2 capital letters")
        }
        guard record.contacts.count <= maximumContactCount else {
            return .invalid("contacts", "\(record.contacts.count)", "must have at most \(maximumContactCount) entries")
        }
        for contact in record.contacts {
            if let problem = FieldText.problem(in: contact.name, length: 1...100) {
                return .invalid("contacts.name", contact.name, problem)
            }
            if let problem = FieldText.problem(in: contact.mail, length: 0...254) {
                return .invalid("contacts.mail", contact.mail, problem)
            }
        }
        guard record.routing.areas.count <= CarrierRouting.maximumAreaCount else {
            return .invalid(
                "routingNumbers",
                "\(record.routing.areas.count)",
                "must have at most \(CarrierRouting.maximumAreaCount) entries"
            )
        }
        return nil
    }
}
