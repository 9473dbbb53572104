import Numbering
import Registry

/// A record's versions as a timeline, newest first.
enum HistoryDisplay {
    /// The fields that are folded away, because they mean nothing to most readers.
    static let internals: [String] = [NumberField.id, .gusi, .number, .createdAt].map(\.name)

    static func make(ofNumber history: RecordHistory, _ request: PageRequest, limit: Int) -> [Display] {
        let (site, words) = (request.site, LossWords(request: request))
        return history.entries.reversed().prefix(limit).map { entry in
            var display = frame(entry, site)
            display["changes"] = rows(ofNumber: entry.changes, words, site)
            display["internals"] = entry.changes.filter { internals.contains($0.field) && $0.new != nil }.map {
                row($0, words, site)
            }
            return display
        }
    }

    static func make(_ history: RecordHistory, _ site: Site, limit: Int) -> [Display] {
        history.entries.reversed().prefix(limit).map { entry in
            var display = frame(entry, site)
            display["changes"] = rows(entry.changes, site)
            return display
        }
    }

    /// The rows of the `changes` partial.
    static func rows(ofNumber changes: [TableChange], _ words: LossWords, _ site: Site) -> [Display] {
        changes.filter { !internals.contains($0.field) }.map { row($0, words, site) }
    }

    static func rows(_ changes: [TableChange], _ site: Site) -> [Display] {
        let hasTypes = PageCountry.current.plan.has(.americanTerms)
        return changes.filter { hasTypes || $0.field != "companyType" }.map { change -> Display in
            let texts = [change.old, change.new].map {
                shown(
                    $0,
                    of: change.field == "routingNumber"
                        ? .routingNumber : change.field.hasSuffix("At") ? .createdAt : nil,
                    site
                )
            }
            return [
                "field": change.field, "label": FieldWords.label(change.field), "old": texts[0],
                "new": texts[1], "hasOld": change.old != nil, "hasNew": change.new != nil,
                "isSecret": false,
            ]
        }
    }

    private static func row(_ change: TableChange, _ words: LossWords, _ site: Site) -> Display {
        let texts = [change.old, change.new].map { text in
            shown(text.map { words.shown($0, in: change.field) }, of: NumberField(rawValue: change.field), site)
        }
        return [
            "field": change.field, "label": FieldWords.label(change.field),
            "old": texts[0], "new": texts[1],
            "hasOld": change.old != nil, "hasNew": change.new != nil,
            "isSecret": change.isSecret,
        ]
    }

    private static func frame(_ entry: HistoryEntry, _ site: Site) -> Display {
        var display = event(entry, site)
        display["version"] = "\(entry.version)"
        if let sentence = entry.erasure.sentence { display["erasure"] = sentence }
        return display
    }

    /// An account's address as it is, and an API key by its `name`, or else by its ID.
    static func name(ofActor actor: String, _ name: String? = nil) -> String {
        let prefix = APIKeyRecord.actorPrefix
        return actor.hasPrefix(prefix)
            ? "API key " + (name.map { "“\($0)”" } ?? String(actor.dropFirst(prefix.count))) : actor
    }

    /// Who did what, and when.
    static func event(_ entry: HistoryEntry, _ site: Site) -> Display {
        let (provenance, outcome) = (entry.provenance, entry.portOutcome)
        let author = entry.initiator ?? provenance
        let isOwn = author.isByNode || provenance.isResealed
        // The staff of another carrier appear as that carrier.
        let carrier = author.actor.hasPrefix("OCN ") ? OCN(author.actor.dropping(prefix: "OCN ")) : nil
        var display: Display = [
            "operation": outcome?.eventName ?? provenance.operation.eventName,
            "actor": isOwn ? "the registry" : carrier.map(site.carrier) ?? name(ofActor: author.actor, entry.actorName),
            "role": isOwn || author.actor == author.role.words ? "" : author.role.label,
            "node": "n\(provenance.node)", "time": site.timeDisplay(provenance.time),
            "requestID": provenance.requestID.text,
        ]
        // Anyone can request a password reset, so a reset request must not be displayed as a password change.
        if provenance.operation == .setPassword, provenance.trailingAttempts > 0 {
            display["operation"] = "Password change requested or attempted"
        }
        if isOwn, provenance.operation == .releaseNumber { display["operation"] = "Reservation or aging period ended" }
        if provenance.isResealed {
            display["operation"] = "Private data sealed for its company"
        } else if let source = provenance.source {
            display["source"] =
                [.unlockNumber, .eraseData, .reclaimNumber].contains(provenance.operation) ? source : "from " + source
        }
        return display
    }

    private static func shown(_ text: String?, of field: NumberField?, _ site: Site) -> String {
        switch field {
        case .stateUntil, .createdAt: site.replacingTimestamps(in: text ?? "", site.pageZone)
        case .routingNumber:
            text.flatMap { TelephoneNumber(e164: $0) }.map(PageCountry.current.written(lrn:)) ?? shown(text)
        default: shown(text)
        }
    }

    private static func shown(_ text: String?) -> String {
        guard let text else { return "" }
        return text.count > 160 ? text.prefix(160) + "…" : text
    }

    /// Describes whether the history's hash chain is intact.
    static func chain(_ history: RecordHistory) -> Display {
        let text: String
        switch history.flaw {
        case nil: text = "Chain verified: no change is missing or altered."
        case .missing(let version): text = "Version \(version) was not found on any reachable node."
        case .wrongHash(let version): text = "Version \(version) does not match its hash."
        case .brokenChain(let version): text = "Version \(version) does not link to the previous version."
        case .unreadable(let version): text = "Version \(version) can't be read by this node."
        }
        return ["isWhole": history.flaw == nil, "text": text]
    }
}

extension PortOutcome {
    fileprivate var eventName: String {
        switch self {
        case .ported: "Ported"
        case .autoApproved: "Port auto-approved"
        case .rescheduled: "Port schedule updated"
        case .amended: "Port updated"
        case .expired: "Port expired"
        case .stopped: "Port stopped"
        }
    }
}

extension Numbering.Operation {
    /// The operation as a history entry, such as `Port requested`.
    var eventName: String {
        switch self {
        case .allocateNumber: "Allocated"
        case .updateNumber: "Updated"
        case .releaseNumber: "Released"
        case .reserveNumber: "Reserved"
        case .reclaimNumber: "Reclaimed"
        case .suspendNumber: "Suspended"
        case .resumeNumber: "Service resumed"
        case .lockNumber: "Locked"
        case .unlockNumber: "Unlocked"
        case .setIntermediate: "Marked as intermediate"
        case .setAdministrative: "Marked as administrative"
        case .quarantineNumber: "Quarantined"
        case .takeOverNumber: "Migrated from another system"
        case .setRouting: "Routing updated"
        case .manageCertificates: "Certificates updated"
        case .importNumbers: "Imported"
        case .manageBlocks: "Block updated"
        case .manageAreaCodes: "Area code updated"
        case .manageOCNs: "Carrier updated"
        case .inviteSubscriber: "Subscriber invited"
        case .setContact: "Contact added"
        case .verifyContact: "Contact verified"
        case .removeContact: "Contact removed"
        case .setPassword: "Password set"
        case .setPIN: "\(PageCountry.pin) set"
        case .clearPIN: "\(PageCountry.pin) cleared"
        case .requestPort: "Port requested"
        case .refusePIN: "Wrong \(PageCountry.pin) entered"
        case .handOverNumber: "Ported out"
        case .approvePort: "Port approved"
        case .rejectPort: "Port rejected"
        case .disputePort: "Port disputed"
        case .cancelPort: "Port canceled"
        case .restorePort: "Port restored"
        case .resubmitPort: "Port resubmitted"
        case .completePort: "Port completed"
        case .reversePort: "Port reversed"
        case .mergeCarriers: "Moved by a carrier merger"
        case .managePolicy: "Policy changed"
        case .resolveFork: "Value picked after a fork"
        case .eraseData: "Personal data erased"
        default: words.capitalizedFirst
        }
    }

    /// The operation as an action, such as `allocate number`, derived from its name.
    var words: String {
        var words = ""
        for letter in rawValue {
            if letter.isUppercase, words.last?.isUppercase == false { words += " " }
            words.append(letter)
        }
        return words.lowercased().replacingOCN
    }
}

extension String {
    fileprivate var replacingOCN: String {
        split(separator: " ").map {
            [
                "api": "API", "ocns": PageCountry.current.plan.has(.americanTerms) ? "OCNs" : "carriers",
                "pin": PageCountry.pin,
            ][String($0)] ?? String($0)
        }
        .joined(
            separator: " "
        )
    }
}
