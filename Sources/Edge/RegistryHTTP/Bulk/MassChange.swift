import Numbering
import Registry

/// How many of a file's rows release their numbers or take them from their customers. Many are a sign of slipped rows.
struct MassChange {
    /// A sample of this size tells a tenth of the rows from a fifth, except once in a billion files.
    static let sampleSize: Int = 500
    private static let alwaysAllowed: Int = 20

    private(set) var rows: Int = 0
    private var released: Int = 0
    private var moved: Int = 0

    mutating func add(_ report: ImportReport, rows: Int) {
        (self.rows, released, moved) = (self.rows + rows, released + report.released.count, moved + report.moved)
    }

    init() {}

    init(_ outcome: ImportOutcome) { (rows, released, moved) = (outcome.rows, outcome.released, outcome.report.moved) }

    static func isPossible(in rows: Int) -> Bool { rows > alwaysAllowed }

    /// Whether a file with this sample needs an exact count.
    var isSuspect: Bool { (released + moved) * 10 > rows }

    /// What to say if the file is over the limit.
    var finding: String? {
        guard released + moved > Self.alwaysAllowed, (released + moved) * 5 > rows else { return nil }
        let effects: [String] =
            (released > 0 ? ["release \(released) numbers"] : [])
            + (moved > 0 ? ["take \(moved) numbers from their customers"] : [])
        return
            "The file's \(rows) rows would \(effects.joined(separator: " and ")). Check that its rows have not slipped."
    }
}
