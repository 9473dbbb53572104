import Formats
import Numbering
import Registry

/// Shows a port request beside the losing carrier's own record.
enum PortVerdictDisplay {
    private static let shownGroups = 10
    private static let shownRanges = 3

    static func make(_ verdict: PortVerdict, _ details: PortDetails, _ site: Site) -> Display {
        let rows = verdict.groups.prefix(shownGroups).map { group -> Display in
            [
                "href": group.customer.map { "/customers/\($0.id)" } ?? "", "customerName": group.customer?.name ?? "",
                "account": group.customer?.reference ?? "", "ranges": site.ranges(group.numbers, limit: shownRanges),
                "result": words(group.result), "resultTag": tag(group.result),
            ]
        }
        let hidden = verdict.groups.count - shownGroups
        return [
            "sentences": verdict.summary, "groups": rows, "askedName": details.name ?? "",
            "askedAccount": details.accountNumber ?? "",
            "moreGroups": hidden > 0 ? CountWords.counted(hidden, "more customer") : "",
        ]
    }

    /// The form that answers an order as its verdict suggests, unless all numbers match. It lists its numbers, so that a
    /// click acts on what the page showed.
    static func answer(_ verdict: PortVerdict, _ order: PortRecord, due: String) -> PortAction? {
        let (matching, wrong) = (verdict.numbers { $0 == .match }, verdict.numbers(where: \.isMismatch))
        guard order.state == .requested, verdict.result != .match, !(matching + wrong).isEmpty else { return nil }
        let cause = order.details.causeOfMismatch
        // Only a first approval rejects the others.
        let rejects = !wrong.isEmpty && (matching.isEmpty || order.agreed.isEmpty)
        let label =
            if matching.isEmpty {
                "Reject " + PortWords.count(wrong.count)
            } else if rejects {
                "Approve \(ProgressText.grouped(matching.count)), reject \(ProgressText.grouped(wrong.count))"
            } else {
                "Approve " + PortWords.count(matching.count)
            }
        let sentences = [
            matching.isEmpty ? nil : "The matching numbers port out on \(due).",
            rejects
                ? "The mismatched numbers stay, and the gaining carrier sees the reason: \(PortWords.cause(cause))."
                : nil,
            matching.count + (rejects ? wrong.count : 0) < order.asked.count
                ? "The others still need your answer." : nil,
        ]
        return PortAction(
            label: label,
            path: "/port-orders/\(order.id.uuid)/\(matching.isEmpty ? "reject" : "approve")",
            style: .main,
            question: sentences.compactMap(\.self).joined(separator: " "),
            fields: [
                "cause": cause.rawValue, "reschedulings": "\(order.reschedulings)",
                "csv": (matching.isEmpty ? wrong : matching).map(\.description).joined(separator: "\n"),
            ]
        )
    }

    /// The verdict in a row of the queue, which is empty if there is nothing to tell.
    static func brief(_ verdict: PortVerdict) -> String {
        let (matching, wrong) = (verdict.numbers { $0 == .match }.count, verdict.numbers(where: \.isMismatch).count)
        if verdict.result == .unchecked {
            let customers = verdict.groups.compactMap(\.customer).count
            return matching > 0 ? "Partly checked" : customers > 1 ? "\(customers) customers" : ""
        }
        return matching > 0 && wrong > 0
            ? "\(ProgressText.grouped(matching)) matching, \(ProgressText.grouped(wrong)) not" : words(verdict.result)
    }

    static func tag(_ result: PortMatch) -> String { result == .match ? "tag-ok" : result.isMismatch ? "tag-bad" : "" }

    private static func words(_ result: PortMatch) -> String {
        switch result {
        case .match: "Matches"
        case .otherCustomer: "Another customer"
        case .wrongAccount: "Wrong account"
        case .wrongName: "Name differs"
        case .unchecked: "Not checked"
        }
    }
}
