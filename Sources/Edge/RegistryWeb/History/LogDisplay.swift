import Algorithms
import Formats
import Numbering
import Registry
import RegistryHTTP

/// An entry of the log, as a row of its page and as lines of a download.
struct LogDisplay {
    /// The page of a record whose history the reader can't open. A path that ends in a slash takes the record's ID.
    private static let others: [LogEntry.Kind: (noun: String, path: String)] = [
        .membership: ("Cluster", "/cluster"), .companies: ("Companies", "/companies"),
        .policy: ("Policy", "/policy"),
        .country: ("Numbering plan", "/countries/"), .fields: ("Custom fields", ""), .hook: ("Webhook", "/hooks"),
        .portOrder: ("Port order", "/port-orders/"), .portReversal: ("Reversal", "/port-reversals/"),
        .merger: ("Merger", "/mergers/"), .certificate: ("Certificate", ""), .identityProvider: ("Single sign-on", ""),
        .customer: ("Customer", ""), .apiKey: ("API key", ""), .account: ("Account", ""),
    ]

    private let entry: LogEntry
    private let request: PageRequest
    private let event: Display

    init(_ entry: LogEntry, _ request: PageRequest) {
        (self.entry, self.request, event) = (entry, request, HistoryDisplay.event(entry.change, request.site))
    }

    private var author: Provenance { entry.change.initiator ?? entry.change.provenance }

    private var headline: String {
        let verb: String = entry.change.version == 1 ? "added" : "updated"
        return switch entry.subject {
        case _ where entry.change.provenance.operation == .eraseData:
            Operation.eraseData.eventName
                + (author.source == Provenance.holdOverrideMark ? " despite a legal hold" : "")
        case .other(.membership, _): entry.name?.capitalizedFirst ?? ""
        case .number, .other(.portOrder, _): event["operation"] as? String ?? ""
        case .other(let kind, _): Self.others[kind].map { "\($0.noun) \(verb)" } ?? ""
        case .customer: "Customer " + verb
        case .block: "Block " + verb
        case .areaCode: "Area code " + verb
        case .carrier: "Carrier " + verb
        case .apiKey: "API key " + verb
        case .account: "Account " + verb
        }
    }

    private var link: (text: String, path: String) {
        switch entry.subject {
        case .other(let kind, let id):
            let (noun, path) = Self.others[kind] ?? ("", "")
            if path.isEmpty, let ocn = OCN(id) { return (request.site.carrier(ocn), "/ocns/\(ocn)") }
            return (kind == .hook ? "\(noun) \(id)" : noun, path.hasSuffix("/") ? path + id : path)
        case .number(let number):
            return (
                request.site.configuration.national(number), request.site.numberDisplay(number)["path"] as? String ?? ""
            )
        case .customer(let id): return (entry.name ?? id.description, "/activity?customer=\(id)")
        case .block(let block): return (block.written, "/blocks/\(block)")
        case .areaCode(let code): return (request.country.written(code), "/area-codes/\(code)")
        case .carrier(let ocn): return (request.site.carrier(ocn), "/ocns/\(ocn)")
        case .apiKey(let id): return (entry.name ?? id, "/keys")
        case .account(let mail): return (entry.name ?? mail.text, "")
        }
    }

    /// A customer's name is stored in two fields.
    private var fields: [TableChange] {
        // A block is changing only until the nodes have confirmed that.
        let noise: [String] = entry.subject.parts.kind == "block" ? ["block", "status"] : Log.counters
        return entry.change.changes.filter { !(HistoryDisplay.internals + noise).contains($0.field) }
            .map { change in
                if case .other(.policy, _) = entry.subject, let setting = try? PolicySetting.named(change.field) {
                    let words: [String?] = [change.old, change.new].map { $0.map { setting.words($0) } }
                    return TableChange(field: change.field, old: words[0], new: words[1])
                }
                guard case .customer = entry.subject, change.field == "reference" else { return change }
                return TableChange(field: "accountNumber", old: change.old, new: change.new)
            }
            .uniqued { [FieldWords.label($0.field), $0.old, $0.new] }
    }

    private var changes: [Display] {
        guard case .number = entry.subject else {
            return HistoryDisplay.rows(fields, request.site)
        }
        return HistoryDisplay.rows(ofNumber: entry.change.changes, LossWords(request: request), request.site)
    }

    private var jobTitle: String { entry.job?.summary.map(JobPages.title) ?? "Job: " + headline }

    func job(undoing: Bool) -> Display? {
        guard let job = entry.job else { return nil }
        let canUndo: Bool = undoing && PageHandler.admits(request.caller, .operation(.importNumbers))
        return [
            "name": jobTitle, "file": job.summary?.file ?? "", "href": ActivityPages.path(job: job.id),
            "undo": job.summary.flatMap { canUndo && $0.isUndoable ? BulkPages.undoPath($0.id) : nil } ?? "",
        ]
    }

    /// The job that made this change, with its author and time.
    var origin: Display { event.merging(job(undoing: false) ?? [:]) { $1 } }

    var row: Display {
        var row: Display = event
        let isNamed: Bool = entry.change.initiator == nil && entry.change.actorName != nil
        row["byAuthor"] = isNamed ? "/activity?author=" + author.actor.percentEncoded : ""
        row["person"] = isNamed && MailAddress(author.actor) != nil ? entry.change.actorName ?? "" : ""
        row["company"] = entry.company ?? ""
        if let total = entry.job?.total {
            (row["whole"], row["total"]) = (job(undoing: true), total.words("record"))
            return row
        }
        (row["operation"], row["changes"]) = (headline, changes)
        (row["text"], row["href"]) = (link.text, link.path)
        if request.query["job"] == nil, entry.job?.summary != nil { row["partOf"] = job(undoing: false) }
        return row
    }

    /// One line for each field that changed, or for a whole job.
    var lines: [[String]] {
        let actor: String = (event["actor"] as? String ?? "") + (entry.company.map { " (\($0))" } ?? "")
        let start: [String] = [entry.change.provenance.time.description, actor]
        let end: [String] = [entry.job?.id ?? "", entry.job?.summary?.file ?? ""]
        if let total = entry.job?.total { return [start + [jobTitle, total.words("record"), "", "", ""] + end] }
        let words = LossWords(request: request)
        let cells: [[String]] = fields.map { change in
            [FieldWords.label(change.field)] + [change.old, change.new].map { words.shown($0 ?? "", in: change.field) }
        }
        return (cells.isEmpty ? [["", "", ""]] : cells).map { start + [headline, link.text] + $0 + end }
    }
}
