import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// Prints the result for each number in an order.
struct OrderPrinter {
    let options: OutputOptions

    func explain(_ undo: Model<API.OrderUndo>?) {
        guard let id = undo?.undoes ?? undo?.held?.releasedBy, !options.quiet else { return }
        OrderUndo.explain(id)
    }

    /// Prints the results and exits with the status of the worst one. `wanted` defaults to the count of results.
    func show(_ report: Model<API.OrderReport>, wanted: Int? = nil, isSearch: Bool = false) throws {
        let results = report.results
        let wanted = wanted ?? results.count
        let outcomes = results.map(\.outcome)
        if options.quiet {
            for (result, outcome) in zip(results, outcomes) where outcome == .done || outcome == .possible {
                StandardOutput.write(line: result.number)
            }
        } else {
            // In a long table, the skipped numbers would hide the ones that stopped the order.
            let isLong = options.format == .table && results.count > 20
            let rows = results.filter { !isLong || $0.outcome != .skipped }.map {
                [$0.number, $0[text: \.outcome] ?? "", $0.code == nil ? "" : "\(Problem(item: $0.json))"]
            }
            PrintedRows(columns: ["number", "outcome", "reason"], rows: rows).write(
                as: options.format,
                json: report.json
            )
        }
        let possible = outcomes.count { $0 == .possible }
        let done = outcomes.count { $0 == .done } + possible
        Terminal.say(
            possible > 0 ? "\(done) of \(wanted) possible; nothing was written." : "\(done) of \(wanted) done."
        )
        RecordPrinter.warn(report.json)
        explain(report.undo)
        if isSearch, results.count < wanted {
            Terminal.say("Only \(results.count) available numbers match the search and fit the carrier's quota.")
            Terminal.say("Check the search. Other orders may also have taken numbers at the same time.")
        }
        if outcomes.contains(.unknown) {
            throw ExitStatus.unknown.error(
                "The outcome is unknown for some numbers. Retry with --request-id \(report.id)"
            )
        }
        if outcomes.contains(.unavailable) { throw ExitStatus.unavailable.code }
        if done < wanted { throw ExitStatus.refused.code }
    }
}
