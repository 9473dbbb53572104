import Numbering
import RegistryHTTP

/// Folds consecutive numbers into ranges.
extension Site {
    func words(_ run: ClosedRange<TelephoneNumber>) -> String {
        configuration.national(run.lowerBound)
            + (run.lowerBound == run.upperBound ? "" : " to " + configuration.national(run.upperBound))
    }

    func ranges(_ numbers: [TelephoneNumber], limit: Int) -> String {
        let runs = numbers.runs
        return runs.prefix(limit).map(words).joined(separator: ", ") + (runs.count > limit ? " and others" : "")
    }

    /// The rows of the `outcome-table` partial. Consecutive numbers with the same outcome share a row.
    ///
    /// A row whose numbers are the visitor's (`isListed`) links to them in Numbers, where they can be changed together.
    func folded(_ rows: [OutcomeRow]) -> [Display] {
        var folded: [(run: ClosedRange<TelephoneNumber>, row: OutcomeRow)] = []
        for row in rows {
            if let (run, last) = folded.last, run.upperBound.advanced(by: 1) == row.number,
                (last.outcome, last.detail, last.changes) == (row.outcome, row.detail, row.changes)
            {
                folded[folded.count - 1].run = run.lowerBound...row.number
            } else {
                folded.append((row.number...row.number, row))
            }
        }
        return folded.map { run, row in
            let count = Int(run.upperBound.value - run.lowerBound.value) + 1
            let list = row.isListed ? "/numbers?q=" + run.typed.percentEncoded : ""
            return [
                "text": words(run), "href": count == 1 ? "/numbers/\(row.number)" : list,
                "size": count == 1 ? "" : CountWords.counted(count, "number"),
                "outcome": row.outcome, "class": row.tag, "detail": row.detail,
                "changes": row.changes.map { $0 as Display },
            ]
        }
    }
}

/// What became of one number of a list.
struct OutcomeRow {
    let number: TelephoneNumber
    let outcome: String
    let tag: String
    var detail = ""
    var changes: [[String: String]] = []
    var isListed = false

    /// The row for an entry that is no number.
    static func invalid(_ text: String, _ detail: String) -> Display {
        [
            "text": text, "href": "", "size": "", "outcome": "invalid", "class": "tag-bad", "detail": detail,
            "changes": "",
        ]
    }
}
