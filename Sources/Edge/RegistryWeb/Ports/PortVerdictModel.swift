import Numbering
import Registry

/// Shows a port request beside the losing carrier's own record.
enum PortVerdictModel {
    private static let shownGroups = 10
    private static let shownRanges = 3

    static func make(_ verdict: PortVerdict, _ details: PortDetails, _ site: Site) -> Model {
        let rows = verdict.groups.prefix(shownGroups).map { group -> Model in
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

    /// The forms that answer the matching and the mismatched part of an order. They list their numbers, so that a click
    /// acts on what the page showed.
    static func answers(_ verdict: PortVerdict, _ order: PortOrderRecord) -> Model {
        func part(_ numbers: [TelephoneNumber]) -> Any {
            guard !numbers.isEmpty, order.state == .requested, verdict.result != .match else { return "" }
            return [
                "size": CountWords.grouped(numbers.count), "lines": numbers.map(\.description).joined(separator: "\n"),
            ] as Model
        }
        let cause: PortCause = order.details.accountNumber == nil ? .notAuthorised : .accountNumberMismatch
        return [
            "matching": part(verdict.numbers { $0 == .match }),
            "mismatched": part(verdict.numbers(where: \.isMismatch)),
            "cause": cause.rawValue, "causeText": PortWords.cause(cause),
        ]
    }

    /// The verdict in a row of the queue, which is empty if there is nothing to tell.
    static func brief(_ verdict: PortVerdict) -> String {
        let (matching, wrong) = (verdict.numbers { $0 == .match }.count, verdict.numbers(where: \.isMismatch).count)
        if verdict.result == .unchecked {
            let customers = verdict.groups.compactMap(\.customer).count
            return matching > 0 ? "Partly checked" : customers > 1 ? "\(customers) customers" : ""
        }
        return matching > 0 && wrong > 0
            ? "\(CountWords.grouped(matching)) matching, \(CountWords.grouped(wrong)) not" : words(verdict.result)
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
