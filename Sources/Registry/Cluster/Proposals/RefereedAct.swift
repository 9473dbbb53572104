import Formats
import Numbering

/// What a neutral operator would decide, and a majority of the companies decides instead. The names of the actions and
/// their arguments are a stored format.
enum RefereedAct: Sendable {
    enum NumberStep: Sendable {
        case transfer(OCN, lrn: TelephoneNumber?)
        case lock(NumberLocks), unlock(NumberLocks)
        case quarantine, resume, release
    }

    /// `company` had the number or block when the act was proposed. The vote doesn't hold against another.
    case number(TelephoneNumber, NumberStep, company: String?)
    case block(BlockPrefix, BlockChange, company: String?)
    case reverse(PortAddress, PortReversalRecord.Cause, portedAt: Timestamp)
    case carrier(OCN, isActive: Bool)
    case areaCode(AreaCode, AreaCodeDraft)
    case plan(CountryRecord)
    case addField(CustomField)
    case updateField(String, choices: [String]?, help: String?)
    case removeField(String)
    case resolveFork(value: String)

    func stored(with preview: [Proposal.Difference]) -> Proposal.Request { .init(parts, preview: preview) }

    private typealias Parts = Proposal.Request.Parts

    private var parts: Parts {
        switch self {
        case .number(let number, let step, let company):
            var parts = Self.parts(of: step, on: number)
            parts.arguments.merge(["number": number.digits, "company": company]) { $1 }
            return parts
        case .block(let block, let change, let company):
            let purpose =
                switch change {
                case .grant: "grant"
                case .transfer: "transfer"
                case .donate: "donate"
                case .reclaim: "reclaim"
                case .correct: "correct"
                }
            let arguments = [
                "block": block.description, "purpose": purpose, "ocn": change.holder?.description, "company": company,
            ]
            return (
                "takeBlock", arguments,
                change.holder.map { "Give block \(block.written) to carrier \($0)" }
                    ?? "Take back block \(block.written)"
            )
        case .reverse(let subject, let cause, let portedAt):
            let name = if case .order = subject { "port order" } else { "the port of" }
            return (
                "reverse",
                [
                    "subject": subject.description, "cause": cause.rawValue,
                    "portedAt": "\(portedAt.millisecondsSinceEpoch)",
                ], "Reverse \(name) \(subject)"
            )
        case .carrier(let ocn, let isActive):
            return (
                "setCarrier", ["ocn": ocn.description, "active": "\(isActive)"],
                "\(isActive ? "Activate" : "Deactivate") carrier \(ocn)"
            )
        case .areaCode(let code, let draft):
            let verb = draft.status.map { $0 == .open ? "Open" : "Close" } ?? "Change"
            return ("setAreaCode", Self.arguments(code, draft), "\(verb) area code \(code.written)")
        case .plan(let record):
            // The author's address could not be erased from the encoded record.
            var plan = CountryRecord(plan: record.plan, provenance: record.provenance)
            (plan.provenance.actor, plan.provenance.time, plan.provenance.node) = ("proposal", .epoch, 1)
            return (
                "setPlan", ["plan": URLSafeBase64.encode(plan.content(over: nil))],
                "Set the numbering plan of \(record.plan.title)"
            )
        case .addField(let field):
            let arguments = [
                "name": field.name, "type": field.kind.rawValue, "choices": field.choices.listed,
                "description": field.help,
                "privacy": field.handling.privacy.rawValue, "survivesPort": "\(field.handling.survivesPort)",
            ]
            return ("addField", arguments, "Add the custom field \(field.name) for all carriers")
        case .updateField(let name, let choices, let help):
            return (
                "updateField", ["name": name, "choices": choices?.listed, "description": help],
                "Change the custom field \(name)"
            )
        case .removeField(let name): return ("removeField", ["name": name], "Remove the custom field \(name)")
        case .resolveFork(let value):
            return ("resolveFork", ["value": value], "Resolve a fork by keeping the value \(value)")
        }
    }

    private static func parts(of step: NumberStep, on number: TelephoneNumber) -> Parts {
        switch step {
        case .transfer(let ocn, let lrn):
            ("transfer", ["ocn": ocn.description, "lrn": lrn?.digits], "Transfer \(number) to carrier \(ocn)")
        case .lock(let locks): ("lock", ["locks": "\(locks.rawValue)"], "Lock \(number) with \(locks.names.listed)")
        case .unlock(let locks):
            ("unlock", ["locks": "\(locks.rawValue)"], "Remove \(locks.names.listed) from \(number)")
        case .quarantine: ("quarantine", [:], "Quarantine \(number)")
        case .resume: ("resume", [:], "End the quarantine of \(number)")
        case .release: ("release", [:], "Release the quarantined number \(number)")
        }
    }

    /// An argument that is left out is unchanged, and an empty one is removed.
    private static func arguments(_ code: AreaCode, _ draft: AreaCodeDraft) -> [String: String?] {
        var arguments: [String: String?] = [
            "areaCode": code.description, "status": draft.status?.rawValue, "kind": draft.kind?.rawValue,
        ]
        for (name, text) in [
            ("place", draft.place), ("country", draft.country), ("timeZone", draft.timeZone),
            ("overlay", draft.overlay),
        ] {
            arguments[name] = text.map { $0 ?? "" }
        }
        arguments["position"] = draft.position.map {
            $0.map { "\($0.latitudeMicrodegrees) \($0.longitudeMicrodegrees)" } ?? ""
        }
        arguments["aging"] = draft.agingPolicy.map { "\($0.residentialDays) \($0.businessDays)" }
        return arguments
    }

    /// Returns `nil` for any other action.
    init?(_ stored: Proposal.Request) throws(RequestFailure) {
        let given = ProposalArguments(values: stored.arguments)
        let (company, choices) = (given.values["company"], given.values["choices"].map(CustomField.choices))
        switch stored.action {
        case "takeBlock":
            self = .block(try given.required("block") { BlockPrefix($0) }, try given.blockChange(), company: company)
        case "reverse":
            let subject: PortAddress = try given.required("subject") { text in
                Identifier(uuid: text).map { .order($0) } ?? TelephoneNumber(e164: text).map { .number($0) }
            }
            self = .reverse(
                subject,
                try given.required("cause", PortReversalRecord.Cause.init(rawValue:)),
                portedAt: Timestamp(millisecondsSinceEpoch: try given.required("portedAt") { UInt64($0) })
            )
        case "setCarrier":
            self = .carrier(try given.required("ocn") { OCN($0) }, isActive: try given.required("active") { Bool($0) })
        case "setAreaCode": self = .areaCode(try given.required("areaCode") { AreaCode($0) }, try given.areaCodeDraft())
        case "setPlan":
            self = .plan(try given.required("plan") { URLSafeBase64.decode($0).flatMap(CountryRecord.init(content:)) })
        case "addField":
            let handling = FieldHandling(
                try given.required("privacy", FieldPrivacy.init(rawValue:)),
                survivesPort: try given.flag("survivesPort") == true
            )
            self = .addField(
                CustomField(
                    name: try given.text("name"),
                    kind: try given.required("type", CustomField.Kind.init(rawValue:)),
                    choices: choices ?? [],
                    handling: handling,
                    help: try given.text("description")
                )
            )
        case "updateField":
            self = .updateField(try given.text("name"), choices: choices, help: given.values["description"])
        case "removeField": self = .removeField(try given.text("name"))
        case "resolveFork": self = .resolveFork(value: try given.text("value"))
        default:
            guard let step = try given.numberStep(stored.action) else { return nil }
            self = .number(try given.required("number") { TelephoneNumber(digits: $0) }, step, company: company)
        }
    }
}

extension ProposalArguments {
    fileprivate func numberStep(_ action: String) throws(RequestFailure) -> RefereedAct.NumberStep? {
        switch action {
        case "transfer":
            .transfer(try required("ocn") { OCN($0) }, lrn: try optional("lrn") { TelephoneNumber(digits: $0) })
        case "lock": .lock(NumberLocks(rawValue: try required("locks") { UInt8($0) }))
        case "unlock": .unlock(NumberLocks(rawValue: try required("locks") { UInt8($0) }))
        case "quarantine": .quarantine
        case "resume": .resume
        case "release": .release
        default: nil
        }
    }

    fileprivate func blockChange() throws(RequestFailure) -> BlockChange {
        switch (try text("purpose"), try optional("ocn") { OCN($0) }) {
        case ("grant", let ocn?): .grant(ocn)
        case ("transfer", let ocn?): .transfer(ocn)
        case ("donate", nil): .donate
        case ("reclaim", nil): .reclaim
        case ("correct", let ocn): .correct(ocn)
        default: throw .unreadable
        }
    }

    fileprivate func areaCodeDraft() throws(RequestFailure) -> AreaCodeDraft {
        func pair(_ text: String) -> (Int32, Int32)? {
            text.items { Int32($0) }.flatMap { $0.count == 2 ? ($0[0], $0[1]) : nil }
        }
        var draft = AreaCodeDraft()
        draft.status = try optional("status", AreaCodeStatus.init(rawValue:))
        draft.kind = try optional("kind", AreaCodeKind.init(rawValue:))
        draft.place = try removable("place") { $0 }
        draft.country = try removable("country") { $0 }
        draft.timeZone = try removable("timeZone") { $0 }
        draft.overlay = try removable("overlay") { $0 }
        draft.position = try removable("position") {
            pair($0).flatMap { GeographicPosition(latitudeMicrodegrees: $0, longitudeMicrodegrees: $1) }
        }
        draft.agingPolicy = try optional("aging") {
            pair($0).flatMap { AgingPolicy(residentialDays: Int($0), businessDays: Int($1)) }
        }
        return draft
    }
}
