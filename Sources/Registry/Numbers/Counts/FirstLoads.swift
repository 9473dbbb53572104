import Numbering
import Wire

/// Tells the inventory that carriers brought along from what they have sold since, among the numbers of one thousand.
///
/// A billing file has both, and doesn't say which is which. So a carrier's first load is what it imported in the first
/// days. A migration that states when each number was assigned loses only the sales of those days.
struct FirstLoads {
    /// Long enough to fix the rejected rows and import the file again.
    private static let days: Int = 7

    private var starts: [OCN?: Timestamp] = [:]

    init(_ numbers: [NumberUse]) {
        for use in numbers where !use.isAllocated && !use.isPorted && use.state.isBilled {
            starts[use.ocn] = min(use.createdAt, starts[use.ocn] ?? .latest)
        }
    }

    func contain(_ use: NumberUse) -> Bool {
        !use.isAllocated && starts[use.ocn].map { use.createdAt < $0.adding(days: Self.days) } == true
    }
}
