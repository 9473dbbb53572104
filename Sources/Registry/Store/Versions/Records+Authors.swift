import Numbering

extension Records {
    /// Returns the author of a change, limited to the details that this reader of the history or the change feed may
    /// see.
    ///
    /// Another company's administrator is named only if one of the `carriers` that it acted on is no
    /// other member's. There, `nil` stands for a shared record.
    func visible(_ provenance: Provenance, to reader: Caller, actingOn carriers: [OCN?] = []) -> Provenance {
        let author = author(named: provenance.actor)
        if tables.companies.isShared, provenance.role.isForAllCarriers, !provenance.isByNode,
            let charter = knownCharter, charter.companies.count > 1
        {
            let own = charter.company(of: reader)
            let isColleague = author.map { charter.company(of: $0) == own } ?? false
            guard isColleague || carriers.contains(where: { [nil, own].contains(charter.company(of: $0)) }) else {
                return provenance.withholding(author)
            }
        }
        return provenance.visible(to: reader, author: author)
    }

    /// The same for a version of a number. A port's step is its author's own business, and a free number was anybody's.
    func visibleAuthor(of record: NumberRecord, to reader: Caller) -> Provenance {
        let provenance: Provenance = record.showsHold(to: reader) ? record.provenance : record.provenance.concealingHold
        return switch provenance.operation {
        case .requestPort, .refusePIN, .resubmitPort, .setRouting, .approvePort, .rejectPort, .disputePort, .cancelPort,
            .restorePort, .completePort, .reversePort, .handOverNumber:
            visible(provenance, to: reader)
        default: visible(provenance, to: reader, actingOn: record.state == .available ? [] : [record.ocn])
        }
    }

    /// Whether another member company wrote this version for a member's carrier, or freed the number with it.
    func isOtherCompanysWork(_ record: NumberRecord, for reader: Caller) -> Bool {
        guard reader.enforcedBoundary != nil, record.state == .available || reader.isBarred(from: record.ocn) else {
            return false
        }
        return author(named: record.provenance.actor).map { reader.isBarred(from: $0) } ?? true
    }

    /// Returns the name of a person or API key, if it belongs to the reader's carrier or the reader oversees it.
    package func name(ofActor actor: String, for reader: Caller) -> String? {
        guard let author = author(named: actor),
            reader.role == .systemAdministrator ? !reader.isBarred(from: author) : reader.isCarrier(author.ocn)
        else { return nil }
        let key: String? = author.keyID.flatMap { tables.apiKey($0)?.record.name }
        return (key ?? author.account.flatMap { tables.account($0)?.record.name })?.unlessSealed
    }

    /// Returns the API key or account that an actor names, even if it no longer works.
    func author(named actor: String) -> Caller? { tables.author(named: actor) }
}

extension ReferenceData {
    func author(named actor: String) -> Caller? {
        let prefix = APIKeyRecord.actorPrefix
        if actor.hasPrefix(prefix) { return apiKey(String(actor.dropFirst(prefix.count)))?.record.caller }
        return MailAddress(actor).flatMap { account($0)?.record.caller }
    }
}
