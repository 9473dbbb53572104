import Numbering

/// Converts a query's filters to and from names and text values, so that a job can store them.
extension HoldingsQuery {
    var filters: [(name: String, value: String)] {
        let all: [(name: String, value: String?)] = [
            // Always include one filter, so that a job that selects all numbers can be distinguished from a job that
            // has no query.
            ("all", "numbers"), ("ocn", ocn?.description), ("area", areaCode?.description),
            ("block", block?.description), ("state", state?.rawValue), ("type", type?.rawValue), ("text", text?.text),
            ("reference", reference), ("customer", customer?.text), ("tag", tag),
            ("range", range.map { "\($0.lowerBound.digits)-\($0.upperBound.digits)" }), ("custom", custom?.text),
            ("route", lacksRoute ? "none" : nil), ("released-by", release?.id.text),
        ]
        return all.compactMap { name, value in value.map { (name, $0) } }
    }

    /// Restores a query. Returns `nil` if a filter is unknown, because ignoring the filter would match too many
    /// numbers.
    init?(filters: [[String]], limit: Int) {
        self.init(limit: limit)
        for filter in filters {
            guard filter.count == 2, read(filter[0], filter[1]) else { return nil }
        }
        isByNumber = true
    }

    private mutating func read(_ name: String, _ value: String) -> Bool {
        if (name, value) == ("route", "none") { lacksRoute = true }
        return switch name {
        case "route": lacksRoute
        case "all": true
        case "ocn": Self.set(&ocn, OCN(value))
        case "area": Self.set(&areaCode, AreaCode(value))
        case "block": Self.set(&block, BlockPrefix(value))
        case "state": Self.set(&state, NumberState(rawValue: value))
        case "type": Self.set(&type, LineType(rawValue: value))
        case "text": Self.set(&text, SearchText(value))
        case "reference": Self.set(&reference, value)
        case "customer": Self.set(&customer, CustomerName(value))
        case "custom": Self.set(&custom, CustomFilter(value))
        case "range": Self.set(&range, Self.range(value))
        case "released-by": Self.set(&release, RequestID(value).map(ReleaseFilter.init))
        case "tag": Self.set(&tag, value)
        default: false
        }
    }

    private static func range(_ text: String) -> ClosedRange<TelephoneNumber>? {
        let ends = text.split(separator: "-").compactMap { TelephoneNumber(digits: $0) }
        return ends.count == 2 && ends[0] <= ends[1] ? ends[0]...ends[1] : nil
    }

    private static func set<Value>(_ filter: inout Value?, _ value: Value?) -> Bool {
        filter = value
        return value != nil
    }
}
