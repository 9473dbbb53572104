import Formats
import Numbering
import NumberingLists
import RegistryClient
import RegistryContract

/// Prints a port, and the numbers that need attention.
struct PortPrinter {
    static let noNumbers = UsageProblem("The file contains no phone numbers.")
    static let tooManyNumbers = UsageProblem(
        "A port can have at most \(PortRecord.maximumCount) numbers. "
            + "Split the list, and give each part the same due date."
    )

    private static let stateColumns = ["state", "cause", "obstacles"]
    private static let routingColumns = PortRouting.Changes.fields.map(\.name)
    /// How many numbers a summary names.
    private static let sampleSize = 10

    let output: OutputOptions

    func show(_ status: Model<API.PortStatus>) {
        if let number = status.number { show(status, of: number) } else { show(order: status) }
        guard output.format == .table, !output.quiet else { return }
        if let remarks = status.conversation {
            Terminal.say("Remarks:")
            RecordPrinter("at", columns: ["at", "by", "text"], output).show(list: remarks.map(\.json))
        }
        if let desk = status.otherDesk {
            Terminal.say("The other carrier's port desk:")
            RecordPrinter("name", columns: ["name", "mail", "telephone"], output).show(list: desk.map(\.json))
        }
    }

    private func show(_ status: Model<API.PortStatus>, of number: Model<API.Number>) {
        let columns: [String] = [
            "number", "state", "gaining", "losing", "hasPIN", "respondBy", "dueAt", "cause", "changedAt",
        ]
        let printer = RecordPrinter("number", columns: columns, output)
        guard output.format != .json else { return printer.show(status) }
        // Include the local times, so the reader can see which time zone a deadline is in.
        let extras = ["warnings"] + (output.format == .table ? ["verdict", "verdictDetail"] : [])
        let local = (status.json.members ?? []).filter {
            $0.name.hasSuffix("Local") && status.completesAt != nil || extras.contains($0.name)
        }
        // The carrier's default LRN would only confuse a reader if the port has its own.
        let routing = number.port?.routing
        let hidden = ["routing"] + (output.format == .table && routing?.routingNumber != nil ? ["routingNumber"] : [])
        let own: [JSONValue.Member] = [
            .init("number", number[json: \.number] ?? .null), .init("ocn", number[json: \.ocn] ?? .null),
        ]
        let members = (number.port?.json.members ?? []).filter { !hidden.contains($0.name) }
        printer.show(.object(own + members + local + (routing?.flattened ?? [])))
    }

    private func show(order: Model<API.PortStatus>) {
        let numbers: [Model<API.PortOrderNumber>] = order.numbers ?? []
        let printer = RecordPrinter(
            "id",
            columns: ["id", "state", "gaining", "losing", "numbers", "dueAtLocal", "reference"],
            output
        )
        guard !output.quiet, output.format != .json else { return printer.show(order) }
        guard output.format == .table else {
            RecordPrinter.warn(order.json)
            return list(numbers, Self.stateColumns + Self.routingColumns)
        }
        let apart = ["numbers", "counts", "routing", "conversation", "otherDesk", "status", "completes_at"]
        let members = (order.json.members ?? []).filter { !apart.contains($0.name) }
        let count = JSONValue.Member("numbers", .number("\(numbers.count)"))
        printer.show(.object(members + [count] + (order.routing?.flattened ?? [])))
        // An order can have 20,000 numbers, so list only those whose state differs from the order's.
        let state = order.state
        let others = numbers.filter { $0.state != state }
        let causes = Set(numbers.filter { $0.state == state }.compactMap { $0[text: \.cause] })
        if !causes.isEmpty { Terminal.say("Cause: " + causes.sorted().joined(separator: ", ")) }
        if !others.isEmpty { list(others, Self.stateColumns) }
        let hasMatches = numbers.contains { $0.verdict == .match }
        let mismatches = numbers.filter { $0.verdict?.isMismatch == true || hasMatches && $0.verdict == .unchecked }
        if !mismatches.isEmpty { list(mismatches, ["verdict"]) }
        let routed = numbers.filter { $0.routing != nil }
        if !routed.isEmpty {
            Terminal.say("With their own routing: \(routed.count) of the \(numbers.count) numbers.")
            list(Array(routed.prefix(Self.sampleSize)), Self.routingColumns)
            if routed.count > Self.sampleSize { Terminal.say("Use --format csv to list all.") }
        }
        let reversed = numbers.filter { $0.reversed == true }
        if !reversed.isEmpty { Terminal.say("Reversed: \(reversed.count) of the \(numbers.count) numbers.") }
    }

    /// A row has only its number's own routing, so that the table can be edited and read again.
    private func list(_ numbers: [Model<API.PortOrderNumber>], _ columns: [String]) {
        let rows = numbers.map { number -> JSONValue in
            let row: JSONValue = [
                "number": .string(number.number), "state": .string(number.state),
                "cause": number[json: \.cause] ?? .null, "obstacles": .string(Self.text(number.obstacles)),
                "verdict": number[json: \.verdict] ?? .null,
            ]
            return (number.routing?.texts ?? []).reduce(row) { $0.setting($1.name, $1.value) }
        }
        RecordPrinter("number", columns: ["number"] + columns, output).show(list: rows)
    }

    /// Describes why a number is not portable.
    static func text(_ obstacles: [Model<API.PortObstacle>]) -> String {
        obstacles.map { [$0.title, $0.detail].compactMap(\.self).joined(separator: ": ") }.joined(separator: "; ")
    }
}
