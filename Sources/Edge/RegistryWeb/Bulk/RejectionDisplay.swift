import Formats
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// Why some rows of an import were rejected, with the first of them.
enum RejectionDisplay {
    static func make(_ reason: ImportOutcome.Reason, _ site: Site) -> Display {
        let first: ImportReport.RowFailure = reason.examples[0].failure
        var title: String = first.kind
        if case .rejected(.field(let error)) = first.reason {
            title = label(error) + title.dropFirst("The \(error.field)".count)
        }
        let examples: [Display] = reason.examples.prefix(3).map { failure, row in
            let own: String = detail(failure, site) ?? title
            return ["line": "\(failure.line)", "text": row, "detail": own == title ? "" : site.readable(own)]
        }
        return [
            "reason": site.readable(title), "advice": first.advice ?? "", "figure": ProgressText.grouped(reason.count),
            "examples": examples,
        ]
    }

    private static func label(_ error: FieldError) -> String {
        error.field == NumberField.state.name ? "The status" : FieldWords.label(error.field)
    }

    /// The reason with the row's own values.
    private static func detail(_ failure: ImportReport.RowFailure, _ site: Site) -> String? {
        switch failure.reason {
        case .malformed, .unknown, .unavailable: nil
        case .duplicate, .contested: failure.model.detail
        case .contradicts(let other): "Line \(other) has the same number with another customer, status or route."
        case .rejected(.field(let error)):
            label(error) + (error.value.isEmpty ? "" : " “\(error.value)”") + " \(error.rule)."
        case .rejected(let refusal): Explanation(refusal, site: site).sentence
        }
    }
}
