import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// An error, worded for the console's user.
package struct Explanation: Error, Sendable {
    package var status: HTTPResponse.Status
    /// The API's problem code.
    package var code: String
    /// What happened.
    var title: String
    /// Additional detail about the error, which can be empty.
    var detail = ""
    /// Whether anything changed, and what to do next. The advice can be empty.
    var advice = ""
    /// The form field that caused the error, if any.
    var field: String?
    /// The columns of a list that the form offers to ignore.
    var doubtedColumns: [String] = []
    /// Whether the change may have taken effect.
    var isUnknown = false
    /// The requested number, if it is already allocated. The error page then suggests similar numbers.
    var takenNumber: TelephoneNumber?
    /// Whether the change was saved as a proposal, which is no failure.
    var isProposed: Bool { code == ProblemCode.approvalNeeded.rawValue }

    init(_ status: HTTPResponse.Status, _ code: String, _ title: String, detail: String = "", advice: String = "") {
        self.status = status
        self.code = code
        self.title = title
        self.detail = detail
        self.advice = advice
    }

    /// The title and the detail as one text, for a table cell.
    var sentence: String { detail.isEmpty ? title : title + " " + detail }

    /// An invalid form field and the rule that its value breaks.
    static func field(_ name: String, _ rule: String) -> Explanation {
        let title = "\(FieldWords.label(name)) \(name == "routingNumber" ? PageCountry.terms(rule) : rule)".asSentence
        return invalid(title, field: name)
    }

    /// A form that can't be accepted as it is.
    static func invalid(_ title: String, detail: String = "", field: String? = nil) -> Explanation {
        var explanation = Explanation(
            .unprocessableContent,
            "field",
            title,
            detail: detail,
            advice: "Nothing was changed."
        )
        explanation.field = field
        return explanation
    }

    /// Explains an API problem. The API's texts speak of records, headers and quorums, so many are replaced.
    init(_ problem: Problem) {
        self.init(problem.code.status, problem.code.rawValue, problem.code.title + ".", advice: "Nothing was changed.")
        detail = problem.detail.capitalizedFirst.asSentence
        for member in problem.members where member.name == "field" {
            if case .string(let name) = member.value { field = name }
        }
        if let error = problem.fieldError { say(Self.field(error.field, error.rule).title) }
        switch problem.code {
        case .unknownOutcome:
            isUnknown = true
            say("We can't confirm yet whether this change was saved.")
            advice = "Checking …"
        case .noQuorum, .overloaded, .diskFull, .clockOff, .noStorage, .stopping, .notReady:
            say("The registry can't do this right now.", title)
            advice = "Nothing was changed. Try again in a moment, or use another node."
        case .forked:
            say("This record has two conflicting values.")
            advice = "Nothing was changed. A system administrator must first pick one of them."
        case .rateLimited: advice = "Nothing was changed. Wait a minute, then try again."
        case .versionMismatch:
            say("This record changed after you opened it.")
            advice = "Nothing was changed. Review the current values and your entries, then submit again."
        case .noSuchResource: say("We couldn't find that.", "It may have been removed, or its name or ID is mistyped.")
        case .exists: say("This has already been added.", "Look for it in the list.")
        case .requestIDReused: say("This form was already used for another change.", "Reload the page and try again.")
        default: break
        }
    }

    /// Explains what a page, a parser or a service threw, or returns `nil` if the error is unexpected. `reader` and `zone` are
    /// for the wording of a refusal.
    init?(_ error: any Error, site: Site, reader: Caller? = nil, zone: CivilZone? = nil) {
        switch error {
        case let explanation as Explanation: self = explanation
        case let problem as Problem: self = Explanation(problem)
        case let error as FieldError: self = Explanation(Problem(error))
        case let refusal as Refusal: self = Explanation(refusal, site: site, reader: reader, zone: zone)
        case RequestFailure.rejected(let refusal):
            self = Explanation(refusal, site: site, reader: reader, zone: zone)
        case RequestFailure.tooLarge(let count, let limit):
            self = .field("count", "is \(count), but the limit is \(limit)")
        case let failure as RequestFailure: self = Explanation(Problem(failure, requestID: nil))
        default: return nil
        }
    }

    /// Replaces the title and the detail.
    mutating func say(_ title: String, _ detail: String = "") {
        self.title = title
        self.detail = detail
    }

    static let notFound = Explanation(
        .notFound,
        "not-found",
        "Page not found.",
        detail: "The URL may be mistyped, or the page may no longer exist.",
        advice: "Try the search box above."
    )
}

extension String {
    var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }
    /// The text with a period, unless it already ends a sentence, as `Acme Inc.` does.
    var asSentence: String { last == "." || last == "?" ? self : self + "." }
    var lowercasedFirst: String {
        // Keep acronyms such as OCN and PIN uppercase.
        dropFirst().first?.isUppercase == true ? self : prefix(1).lowercased() + dropFirst()
    }
}
