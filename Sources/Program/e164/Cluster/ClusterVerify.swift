import ArgumentParser
import Commands
import Formats
import RegistryClient

/// `e164 cluster verify`.
struct ClusterVerify: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify",
        abstract: "Compare the nodes' data record by record, and repair differences.",
        discussion: """
            One node compares digests of its records with those of every other member. A difference that lasts \
            several seconds is reported and repaired with a quorum read. Conflicting values for the same write \
            should be impossible, so they raise an alarm and are not repaired. Nodes also run this check \
            (anti-entropy) slowly and continuously in the background.

            The exit status is 0 if all members were compared and no differences remain, and 1 otherwise.

            Examples:
              e164 cluster verify
              e164 cluster verify --format json
            """
    )

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let report = try await ClusterVerify.report(client)
            try show(report)
        }
    }

    /// Starts the job on the first node that responds, and polls that node until it finishes.
    private static func report(_ client: RegistryClient) async throws -> JSONValue {
        var bar = ProgressBar(noun: "records")
        defer { bar.end() }
        var last: ClientError?
        for node in client.configuration.nodes.indices {
            var answer = await client.startVerification(at: node)
            while case .success(let report) = answer, report["state"]?.text == "running" {
                let checked = report["checked"]?.integer ?? 0
                bar.show(count: checked, countHere: checked, fraction: ClusterVerify.fraction(report))
                try await Task.sleep(for: .milliseconds(100))
                answer = await client.verification(at: node)
            }
            switch answer {
            case .success(let report): return report
            case .failure(.refused(let problem)): throw ClientError.refused(problem)
            case .failure(let error): last = error
            }
        }
        throw last ?? UsageProblem("No nodes are configured.")
    }

    /// Estimates progress. The number of changes is an upper bound on the number of records, which is not tracked.
    private static func fraction(_ report: JSONValue) -> Double {
        guard let most = report["atMost"]?.integer, most > 0 else { return 0 }
        return min(1, Double(report["checked"]?.integer ?? 0) / Double(most))
    }

    private func show(_ report: JSONValue) throws {
        let findings = report["findings"]?.elements ?? []
        if !findings.isEmpty || output.format != .table {
            PrintedRows(columns: Self.columns, rows: findings.map(Self.row)).write(as: output.format, json: report)
        }
        let count = { (name: String) in report[name]?.integer ?? 0 }
        let compared = report["compared"]?.elements?.compactMap(\.text) ?? []
        let missing = report["missing"]?.elements?.compactMap(\.text) ?? []
        Terminal.say(
            """
            Node \(report["node"]?.text ?? "") compared \(ProgressText.grouped(count("checked"))) records \
            with nodes \(compared.joined(separator: ", ")): \(count("differences")) differed, \
            \(count("repaired")) were repaired.
            """
        )
        if count("conflicts") > 0 {
            Terminal.complain("ALARM: \(count("conflicts")) records have conflicting values")
        }
        if !missing.isEmpty { Terminal.complain("not compared: nodes \(missing.joined(separator: ", "))") }
        guard missing.isEmpty, count("repaired") == count("differences") else { throw ExitStatus.refused.code }
    }

    private static let columns = ["key", "neighbour", "kind", "here", "there", "mended"]

    private static func row(_ finding: JSONValue) -> [String] {
        ["key", "neighbour", "kind", "here", "there"].map { finding[$0]?.text ?? "" }
            + [finding["isRepaired"]?.bool == true ? "yes" : "no"]
    }
}
