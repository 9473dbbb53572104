import Algorithms
import Formats
import Numbering
import Registry
import RegistryHTTP

/// An entry of the log, as a row of its page and as lines of a download.
struct LogModel {
    private let entry: LogEntry
    private let request: PageRequest
    private let event: Model

    init(_ entry: LogEntry, _ request: PageRequest) {
        (self.entry, self.request, event) = (entry, request, HistoryModel.event(entry.change, request.site))
    }

    private var author: Provenance { entry.change.initiator ?? entry.change.provenance }

    private var headline: String {
        let verb: String = entry.change.version == 1 ? "added" : "updated"
        return switch entry.subject {
        case _ where entry.change.provenance.operation == .eraseData: Operation.eraseData.eventName
        case .number: event["operation"] as? String ?? ""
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
        case .number(let number):
            (request.site.configuration.national(number), request.site.numberModel(number)["path"] as? String ?? "")
        case .customer(let id): (entry.name ?? id.description, "/activity?customer=\(id)")
        case .block(let block): (block.written, "/blocks/\(block)")
        case .areaCode(let code): (request.country.written(code), "/area-codes/\(code)")
        case .carrier(let ocn): (request.site.carrier(ocn), "/ocns/\(ocn)")
        case .apiKey(let id): (entry.name ?? id, "/keys")
        case .account(let mail): (entry.name ?? mail.text, "")
        }
    }

    /// A customer's name is stored in two fields.
    private var fields: [TableChange] {
        entry.change.changes.filter { !(HistoryModel.internals + Log.counters).contains($0.field) }
            .map { change in
                guard case .customer = entry.subject, change.field == "reference" else { return change }
                return TableChange(field: "accountNumber", old: change.old, new: change.new)
            }
            .uniqued { [FieldWords.label($0.field), $0.old, $0.new] }
    }

    private var changes: [Model] {
        guard case .number = entry.subject else {
            return HistoryModel.rows(fields, request.site)
        }
        return HistoryModel.rows(ofNumber: entry.change.changes, LossWords(request: request), request.site)
    }

    private var jobTitle: String { entry.job?.summary.map(JobPages.title) ?? "Job: " + headline }

    func job(undoing: Bool) -> Model? {
        guard let job = entry.job else { return nil }
        let canUndo: Bool = undoing && PageRoute.admits(request.caller, .operation(.importNumbers))
        return [
            "name": jobTitle, "file": job.summary?.file ?? "", "href": ActivityPages.path(job: job.id),
            "undo": job.summary.flatMap { canUndo && $0.isUndoable ? OrderPages.undoPath($0.id) : nil } ?? "",
        ]
    }

    /// The job that made this change, with its author and time.
    var origin: Model { event.merging(job(undoing: false) ?? [:]) { $1 } }

    var row: Model {
        var row: Model = event
        let isNamed: Bool = entry.change.initiator == nil && entry.change.actorName != nil
        row["byAuthor"] = isNamed ? "/activity?author=" + author.actor.percentEncoded : ""
        row["person"] = isNamed && MailAddress(author.actor) != nil ? entry.change.actorName ?? "" : ""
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
        let start: [String] = [entry.change.provenance.time.description, event["actor"] as? String ?? ""]
        let end: [String] = [entry.job?.id ?? "", entry.job?.summary?.file ?? ""]
        if let total = entry.job?.total { return [start + [jobTitle, total.words("record"), "", "", ""] + end] }
        let words = LossWords(request: request)
        let cells: [[String]] = fields.map { change in
            [FieldWords.label(change.field)] + [change.old, change.new].map { words.shown($0 ?? "", in: change.field) }
        }
        return (cells.isEmpty ? [["", "", ""]] : cells).map { start + [headline, link.text] + $0 + end }
    }
}
