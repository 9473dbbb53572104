import Foundation
import TestTiers

/// A rule that the registry must keep. Associated values separate faults that probably have different causes.
enum Rule: Hashable, CustomStringConvertible {
    case theft(String)
    case brokenApproval(String)
    case shortenedTime(String)
    case unauthorizedChange(route: String)
    case staleCredential(String)
    case uninvitedSubscriber
    case escalation(String)
    case revocation(String)
    case missingNotice(of: String, to: String)
    case misdirectedNotice
    case leak(String, to: String)
    case erasedValue(String, in: String)
    case dryRun(String)
    case staleMirror(String)
    case customField(String)
    case merger(String)
    case reversal(String)
    case reclaim(String)
    case routing(String)
    case unaskedChange(of: String, by: String)
    case wrongSwitch(String)
    case leftBehind(String)
    case roundTrip
    case wrongCount(isAfterCrash: Bool)
    case retry(route: String)
    case unfenced(String)
    case serverError(route: String)

    var description: String {
        switch self {
        case .theft(let how): "A number changed carrier \(how)."
        case .shortenedTime(let how): "Somebody lost time to answer or stop a port: \(how)."
        case .brokenApproval(let how): "An approved port \(how)."
        case .unauthorizedChange(let route): "Somebody changed what is not theirs to change, with \(route)."
        case .staleCredential(let kind): "The registry accepted \(kind) that is no longer valid."
        case .uninvitedSubscriber: "Somebody became a subscriber without an invitation."
        case .escalation(let what): "An API key granted \(what) than it has."
        case .revocation(let what): "The revocation of an API key \(what)."
        case .missingNotice(let event, let recipient): "No notice of \(event) went to \(recipient)."
        case .misdirectedNotice: "A notice went to a former owner."
        case .leak(let kind, let role): "A value of the kind \(kind) reached \(role)."
        case .erasedValue(let kind, let place): "An erased value of the kind \(kind) is still in \(place)."
        case .dryRun(let what): "A dry run \(what)."
        case .staleMirror(let name): "A mirror of the snapshot and the feed differs from GET in \(name)."
        case .customField(let name): "The custom field \(name) differs from its built-in twin."
        case .merger(let what): "A merger \(what)."
        case .reversal(let what): "A port reversal \(what)."
        case .reclaim(let how): "A released number came back \(how)."
        case .routing(let field): "A port gave a number another \(field) than its gaining carrier had asked for."
        case .unaskedChange(let what, let cause): "A number in service changed its \(what) through \(cause), unasked."
        case .wrongSwitch(let whose): "A number's calls go to a switch of \(whose)."
        case .leftBehind(let what): "A refused or failed request left behind \(what)."
        case .wrongCount(let isAfterCrash):
            "The kept counts differ from a recount\(isAfterCrash ? " after a crash" : "")."
        case .roundTrip: "The import of an unedited export changed or rejected a row."
        case .retry(let route): "Repeating \(route) changed what it had done."
        case .unfenced(let cause): "A deactivation would not have waited for \(cause). Run it in Records.deciding."
        case .serverError(let route): "\(route) answered with an internal error."
        }
    }
}

/// A broken rule, as the oracle reports it.
struct Finding {
    let rule: Rule
    let detail: String
    /// The numbers, marked values and ids whose steps explain it.
    let subjects: [String]
}

/// A broken rule, with what is needed to understand and reproduce it.
struct Violation: CustomStringConvertible {
    let rule: Rule
    let description: String

    init(_ finding: Finding, seed: UInt64, trace: [String]) {
        rule = finding.rule
        // A run of a single seed is for debugging, and shows the steps that are usually left out.
        let showsAll = Budget.chosenSeeds?.count == 1
        let related = trace.dropLast().filter { step in
            let isChange = !step.contains(": GET ") && !step.contains(" -> 4")
            return (showsAll || isChange) && finding.subjects.contains { step.contains($0) }
        }
        description = """
            \(rule) \(finding.detail)
            To reproduce: E164_TEST_SEED=\(seed) scripts/test --filter ModelTests
            \(((showsAll ? related : related.suffix(20)) + trace.suffix(1)).joined(separator: "\n"))
            """
    }
}
