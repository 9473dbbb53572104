import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/erase`: chooses a record, shows what an erasure would remove, and carries it out after a confirmation.
///
/// Every step of an erasure is a POST request, so that no email address ends up in a URL.
struct ErasurePages: Sendable {
    let erasures: Erasures
    /// A dry-run version of the erasure service, used to preview what would be erased.
    let dryRun: Erasures
    private let longErasures: LongErasures = LongErasures()

    private enum Kind: String, CaseIterable {
        case number
        case customer
        case portOrder
        case account

        var label: String {
            switch self {
            case .number: "Telephone number"
            case .customer: "Removed customer (name, account number or ID)"
            case .portOrder: "Finished port order (ID)"
            case .account: "Disabled account (email address)"
            }
        }

        var kept: String {
            switch self {
            case .number: "The current subscriber's data is kept, along with the number's carriers, statuses and dates."
            case .customer: "The customer's ID is kept. Erase the customer's former numbers separately."
            case .portOrder: "The carriers, numbers, dates and outcome are kept."
            case .account:
                "The account's API keys are revoked. The account's email address remains on disk as a record ID."
            }
        }
    }

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/erase", .operation(.eraseData)) { request in try await page(request) },
            PageHandler(.post, "/erase/review", .operation(.eraseData), handle: review),
            PageHandler(.post, "/erase", .operation(.eraseData), handle: confirm),
        ]
    }

    private func review(_ request: PageRequest) async throws -> Response {
        try await request.failing(on: { try await page($0, problem: $1) }) {
            let (kind, record, erase) = try await Self.erasure(request, with: dryRun)
            let report = try await erase { _ in false }
            let customer = kind == .customer ? CustomerID(record) : nil
            let known = try customer.flatMap { request.site.customers.known($0, caller: try request.person()) }
            let heading = known.flatMap { $0.isErased ? nil : $0.choice } ?? record
            let subjects = ErasureRule.Subject.allCases.filter(report.subjects.contains)
            let review: Display = [
                "kind": kind.rawValue, "record": record, "heading": heading, "kept": kind.kept,
                "version": "\(report.baseVersion)", "hasData": !subjects.isEmpty || report.lacksOtherRecords,
                "hasItems": !subjects.isEmpty, "counts": Self.counts(report),
                "items": subjects.map { ["text": $0.details] as Display }, "hasRemaining": report.remainingVersions > 0,
                "lacksOthers": report.lacksOtherRecords,
            ]
            return try await page(request, review: review)
        }
    }

    private func confirm(_ request: PageRequest) async throws -> Response {
        try await request.failing(on: { try await page($0, problem: $1) }) {
            let erase = try await Self.erasure(request, with: erasures).erase
            guard let report = try await longErasures.run(for: request.person(), erase) else {
                return request.redirect("/erase")
            }
            return request.redirect("/erase", notice: Self.outcome(report))
        }
    }

    private func display(of progress: LongErasures.Progress, _ request: PageRequest) throws -> Display {
        switch progress {
        case .searched(let versions): return ["searched": ProgressText.grouped(versions)]
        case .ended(.success(let report)): return ["outcome": Self.outcome(report)]
        case .ended(.failure(let failure)): return ["failure": AlertDisplay.make(try request.explanation(of: failure))]
        }
    }

    private func page(_ request: PageRequest, review: Display? = nil, problem: Explanation? = nil) async throws
        -> Response
    {
        var display: Display = [
            "record": request.form["record"] ?? "", "overridesHold": request.form.flag("overrideHold"),
            "canOverride": request.caller?.role == .systemAdministrator,
            "kinds": Kind.allCases.map { kind -> Display in
                ["value": kind.rawValue, "label": kind.label, "isChosen": kind.rawValue == request.form["kind"]]
            },
        ]
        if let review {
            display["review"] = review
        } else {
            display["long"] = try longErasures.progress(for: request.person()).map { try self.display(of: $0, request) }
            display["erasable"] = try await ErasableRecords(erasures: erasures, request: request).display()
            if let held = try? await erasures.holds.list(caller: request.person()), !held.isEmpty {
                display["holds"] =
                    [
                        "size": CountWords.counted(held.count, "number"),
                        "numbers": held.prefix(100).map { ["digits": "\($0.number)"] as Display },
                    ] as Display
            }
        }
        return request.page("erase", title: "Erase personal data", display, problem: problem)
    }

    /// `record` names what was erased. For a customer it is the ID, so that a confirmation erases what was reviewed.
    private static func erasure(_ request: PageRequest, with erasures: Erasures) async throws -> (
        Kind, record: String, erase: LongErasures.Erase
    ) {
        guard let kind = request.form["kind"].flatMap(Kind.init(rawValue:)), let text = request.form["record"] else {
            throw Explanation.field("record", "is required")
        }
        var command = try request.command()
        command.overridesHold = request.form.flag("overrideHold")
        switch kind {
        case .number:
            request.country.reading = NationalReading([text], request)
            guard let number = try? request.site.configuration.api.number(text) else {
                throw Explanation.field("record", "must be a telephone number")
            }
            return (kind, text, { [command] _ in try await erasures.erase(number, command) })
        case .customer:
            let name = try await ErasableRecords(erasures: erasures, request: request).customer(named: text)
            return (kind, name.text, { [command] in try await erasures.erase(name, command, watcher: $0) })
        case .portOrder:
            guard let id = Identifier(uuid: text) else {
                throw Explanation.field("record", "must be a port order's ID")
            }
            return (kind, text, { [command] _ in try await erasures.erase(portOrder: id, command) })
        case .account:
            guard let mail = MailAddress(text) else { throw Explanation.field("record", "must be an email address") }
            return (kind, text, { [command] in try await erasures.erase(account: mail, command, watcher: $0) })
        }
    }

    private static func outcome(_ report: ErasureReport) -> String {
        report.subjects.isEmpty ? "There was nothing left to erase." : "Erased data from \(counts(report))."
    }

    /// Summarizes what an erasure affects, such as "3 versions, 1 account, 12 other records".
    private static func counts(_ report: ErasureReport) -> String {
        var counts = [(report.versions, "version")]
        if report.accounts > 0 { counts.append((report.accounts, "account")) }
        if report.otherRecords > 0 { counts.append((report.otherRecords, "other record")) }
        return counts.map(CountWords.counted).joined(separator: ", ")
    }
}

extension ErasureRule.Subject {
    /// The short label that a record's history shows for this kind of erased data.
    fileprivate var words: String {
        switch self {
        case .formerSubscribers: "former subscribers' data"
        case .portDetails: "port details"
        case .customer: "the customer's data"
        case .portOrder: "the order's details"
        case .account: "the account's data"
        case .emailAddress: "an email address"
        case .carrierNotes: "a former carrier's notes"
        }
    }

    fileprivate var details: String {
        switch self {
        case .formerSubscribers:
            "Former subscribers: caller name, location, contacts, billing fields, notes, tags, reference and customer"
        case .portDetails:
            "Finished ports: subscriber name, account number, postal code, authorization date, link to documents and remarks"
        case .carrierNotes: "From before a port: the former carrier's notes, tags, reference and billing fields"
        case .customer: "The customer's name, account number and contact"
        case .portOrder: "The order's subscriber name, account number, postal code, PON and remarks"
        case .account: "Account names, passwords, passkeys and identity provider links"
        case .emailAddress:
            "Email addresses in sessions, API keys, and the history of records that the accounts changed"
        }
    }
}

extension HistoryErasure {
    /// The timeline's erasure note for a version, or `nil` if there is none.
    var sentence: String? {
        var sentences = ordered.map { rule in
            let scope = rule.carrier.map { " of carrier \($0)" } ?? ""
            return "Erased \(rule.subject.words)\(scope) through version \(rule.through)."
        }
        if !removed.isEmpty {
            sentences.append("Erased from this version: \(removed.map(\.words).joined(separator: ", ")).")
        }
        return sentences.isEmpty ? nil : sentences.joined(separator: " ")
    }
}
