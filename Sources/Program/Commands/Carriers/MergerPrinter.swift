import Numbering
import RegistryClient
import RegistryContract

/// Prints a merger's counts and conflicts, and follows its progress.
struct MergerPrinter {
    let output: OutputOptions

    func show(_ merger: Model<API.Merger>) {
        guard output.format == .table, !output.quiet else {
            return RecordPrinter("id", columns: [], output).show(merger)
        }
        RecordPrinter.warn(merger.json)
        for line in Self.lines(merger) { StandardOutput.write(line: line) }
    }

    /// Follows a merger, and exits with a failure status if the old carrier has records left.
    func follow(_ id: String, _ client: RegistryClient) async throws {
        var bar = ProgressBar(noun: "numbers", isQuiet: output.quiet)
        var merger = try await client.v1.mergers.show(id)
        let first = merger.moved.numbers
        while merger.state == .running {
            let (count, total) = (merger.moved.numbers, merger.planned.numbers)
            bar.show(count: count, countHere: count - first, fraction: Double(count) / Double(max(count, total, 1)))
            // A node does not announce progress, so poll.
            try await Task.sleep(for: .milliseconds(300))
            merger = try await client.v1.mergers.show(id)
        }
        bar.end()
        show(merger)
        guard merger.state != .stopped else {
            throw ExitStatus.refused.error("The merger was stopped before it had moved everything.")
        }
        guard let remaining = merger.remaining, Self.kinds.contains(where: { $0.count(remaining) > 0 }) else { return }
        throw ExitStatus.refused.error("\(merger.from) still has records. Repeat the merger with --dry-run to see why.")
    }

    private static let kinds: [(MergerCounts.Kind, name: String, count: @Sendable (Model<API.MergerTotals>) -> Int)] = [
        (.blocks, "blocks", { $0.blocks }), (.numbers, "numbers", { $0.numbers }),
        (.customers, "customers", { $0.customers }), (.users, "customers' users", { $0.users }),
        (.ports, "ports", { $0.ports }), (.portOrders, "port orders", { $0.portOrders }),
    ]

    static func lines(_ merger: Model<API.Merger>) -> [String] {
        let part = merger.blocks.isEmpty ? "" : " (\(merger.blocks.map(\.written).joined(separator: ", ")))"
        var table = TextTable(["records", "planned", "moved", "remaining"])
        let hidesCounts = merger.hidesCounts == true
        for (kind, name, count) in kinds where !hidesCounts || kind.isPublic {
            let moved = merger.state == .planned ? "" : "\(count(merger.moved))"
            table.add([name, "\(count(merger.planned))", moved, merger.remaining.map { "\(count($0))" } ?? ""])
        }
        let conflicts = merger.conflicts.flatMap { conflict in
            let more = conflict.count > conflict.examples.count ? ", ..." : ""
            return [
                "",
                "\(conflict[text: \.kind] ?? "") (\(conflict.count)\(conflict.blocking ? ", blocking" : "")): \(conflict.detail)",
                "  " + conflict.examples.joined(separator: ", ") + more,
            ]
        }
        let title = "Merger of \(merger.from)\(part) into \(merger.to): \(merger[text: \.state] ?? "")"
        let note =
            hidesCounts
            ? ["Customers and ports move too. They belong to another member company, so they are not counted here."]
            : []
        return [title] + table.lines() + note + conflicts
    }
}
