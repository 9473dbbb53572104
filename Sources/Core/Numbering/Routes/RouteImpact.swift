/// How many numbers in service a change gives another route, and how many it leaves without one.
package struct RouteImpact: Hashable, Sendable {
    package var changed: Int
    package var lost: Int
    /// Whether every number was examined. Otherwise, the counts are lower bounds.
    package var isExact: Bool

    package init(changed: Int = 0, lost: Int = 0, isExact: Bool = true) {
        (self.changed, self.lost, self.isExact) = (changed, lost, isExact)
    }

    package mutating func add(_ other: RouteImpact) {
        self = RouteImpact(changed: changed + other.changed, lost: lost + other.lost, isExact: isExact && other.isExact)
    }

    package static func numbers(_ count: Int) -> String { "\(count) number\(count == 1 ? "" : "s") in service" }

    /// What to tell a user before the change. There are no sentences if it affects no calls.
    package var sentences: [String] {
        [
            lost == 0
                ? nil : "\(Self.numbers(lost)) will have no route, so \(lost == 1 ? "its" : "their") calls will fail.",
            changed == 0 ? nil : "\(Self.numbers(changed)) will get another route.",
            isExact ? nil : "There are too many numbers to check them all, so more routes may change.",
        ].compactMap(\.self)
    }

    /// The same, after a list of the fields that the change removes or replaces. A lost LRN would look like lost calls.
    package func sentences(losing fields: [String]) -> [String] {
        sentences.isEmpty && fields.contains("routingNumber") ? ["No number in service changes its route."] : sentences
    }

    /// Names some numbers by one of them.
    package static func naming(_ first: String, of count: Int) -> String {
        count > 1 ? "\(first) and \(count - 1) more" : first
    }
}
