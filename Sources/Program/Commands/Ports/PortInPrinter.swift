import Formats
import Numbering
import RegistryClient
import RegistryContract

/// Prints what a port-in does with each group of its numbers.
struct PortInPrinter {
    let output: OutputOptions

    /// How many ranges, or numbers that are not portable, a summary names.
    private static let sampleSize = 10

    func show(_ report: Model<API.PortInReport>, isDryRun: Bool) {
        let printer = RecordPrinter(
            "number",
            columns: ["number", "losing", "state", "order", "dueAt", "obstacles"],
            output
        )
        let placed = report.groups.filter { $0.problem == nil && $0.state != "not-placed" }
        if output.format == .json, !output.quiet {
            printer.show(report)
        } else {
            RecordPrinter.warn(report.json)
            if output.quiet {
                for group in placed { StandardOutput.write(line: group.order ?? group.numbers[0].description) }
            } else if output.format == .csv {
                printer.show(list: Self.rows(report))
            } else {
                for line in Self.lines(report) { StandardOutput.write(line: line) }
            }
        }
        guard placed.isEmpty else { return }
        let hasRest =
            !report.notPortable.isEmpty && !report.groups.isEmpty && report.groups.allSatisfy { $0.problem == nil }
        Terminal.say(
            isDryRun
                ? "Dry run: nothing was placed."
                : "Nothing was placed." + (hasRest ? " To port the other numbers, pass --leave-out." : "")
        )
    }

    static func lines(_ report: Model<API.PortInReport>) -> [String] {
        var lines = report.groups.flatMap(lines(of:))
        if let customer = report.newCustomer {
            lines.append("New customer: " + ListedCustomer(name: customer.name, reference: customer.reference).label)
        }
        let others = report.notPortable
        if !others.isEmpty {
            lines.append(
                "Not portable: \(others.count)" + (others.count > sampleSize ? " (--format csv lists all)" : "")
            )
        }
        lines += others.prefix(sampleSize).map { "  \($0.number)  \(PortPrinter.text($0.obstacles))" }
        return lines.map { TextTable.printable($0) }
    }

    private static func lines(of group: Model<API.PortInGroup>) -> [String] {
        let (runs, count) = (group.numbers.runs, group.numbers.count)
        let ranges = runs.prefix(sampleSize).map(\.typed)
        var facts: [(String, String?)] = [
            ("numbers", ranges.joined(separator: ", ") + (runs.count > sampleSize ? ", ..." : ""))
        ]
        if let problem = group.problem {
            facts.append(("refused", PortPrinter.text([problem])))
        } else {
            let targets = (group.routing?.reachability ?? []).map(\.uri) + group.routingNumbers.map(\.description)
            let approval =
                group.hasPIN
                ? "by PIN"
                : "by the losing carrier" + (group.silence == .approves ? ", or automatic if it doesn't answer" : "")
            facts += [
                ("state", group.state), ("order", group.order), ("account", group.accountNumber),
                ("name", group.name), ("postal code", group.postalCode), ("approval", approval),
            ]
            facts += [
                ("due", group.dueAtLocal ?? "at once if the PIN is right, unless a hold period applies"),
                ("calls go to", targets.joined(separator: ", ")),
            ]
        }
        var table = TextTable(["field", "value"])
        for case (let name, let value?) in facts where !value.isEmpty { table.add([name, value]) }
        let title = group.losing.map {
            "From \(group.company ?? "carrier") (\($0)): one \(group.kind) for \(count) number\(count == 1 ? "" : "s")"
        }
        return [title ?? "The PIN's numbers"] + table.lines(withHeader: false).map { "  " + $0 }
    }

    private static func rows(_ report: Model<API.PortInReport>) -> [JSONValue] {
        let grouped = report.groups.flatMap { group in
            let row = group.json.setting("numbers", .null).setting(
                "obstacles",
                .string(PortPrinter.text([group.problem].compactMap(\.self)))
            )
            return group.numbers.map { row.setting("number", .string($0.description)) }
        }
        return grouped
            + report.notPortable.map { $0.json.setting("obstacles", .string(PortPrinter.text($0.obstacles))) }
    }
}
