import ArgumentParser
import Commands
import Formats
import RegistryClient

/// `e164 cluster backup`.
struct ClusterBackup: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Write a backup of all committed data to a node's local disk.",
        discussion: """
            The cluster keeps running. The backup includes everything acknowledged before it started, and may include \
            some later changes. The file is written to the directory set by `backups` in node.yaml, or by default to \
            "backups" next to node.yaml. Only the node's user can read it, because it contains the salted hashes of \
            all secrets. Copy it to another machine. Sessions and cluster membership are not included.

            Use a backup with `e164 cluster restore` if the whole cluster is lost. Never restore a single node from a \
            backup, because it would lose writes that it has acknowledged. Use `e164 cluster replace` instead.

            Examples:
              e164 cluster backup
              e164 cluster backup --node https://a.example.net:8441 --format json
            """
    )

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let report = try await ClusterBackup.report(client)
            try show(report)
        }
    }

    /// Starts the job on the first node that responds, and polls that node until it finishes.
    private static func report(_ client: RegistryClient) async throws -> JSONValue {
        var bar = ProgressBar(noun: "records")
        defer { bar.end() }
        var last: ClientError?
        for node in client.configuration.nodes.indices {
            var answer = await client.startBackup(at: node)
            while case .success(let report) = answer, report["state"]?.text == "running" {
                let written = report["registers"]?.integer ?? 0
                let most = max(1, report["atMost"]?.integer ?? 0)
                bar.show(count: written, countHere: written, fraction: min(1, Double(written) / Double(most)))
                try await Task.sleep(for: .milliseconds(100))
                answer = await client.backup(at: node)
            }
            switch answer {
            case .success(let report): return report
            case .failure(.refused(let problem)): throw ClientError.refused(problem)
            case .failure(let error): last = error
            }
        }
        throw last ?? UsageProblem("No nodes are configured.")
    }

    private func show(_ report: JSONValue) throws {
        let columns = ["node", "state", "file", "registers", "versions", "missingVersions", "bytes", "digest"]
        let row = columns.map { report[$0]?.text ?? "" }
        switch output.format {
        case .json:
            StandardOutput.write(line: report.prettyText)
        case .csv:
            var writer = CSVWriter()
            writer.write(columns)
            writer.write(row)
            StandardOutput.write(writer.bytes)
        case .table:
            if report["state"]?.text == "done" { StandardOutput.write(line: report["file"]?.text ?? "") }
        }
        guard report["state"]?.text == "done" else {
            Terminal.complain("The backup failed: \(report["problem"]?.text ?? "the node has no record of it")")
            throw ExitStatus.refused.code
        }
        let count = { (name: String) in ProgressText.grouped(report[name]?.integer ?? 0) }
        Terminal.say(
            "Node \(report["node"]?.text ?? "") wrote \(count("registers")) records "
                + "with \(count("versions")) versions, "
                + "\(count("bytes")) bytes; digest \(report["digest"]?.text ?? "")."
        )
        if report["missingVersions"]?.integer ?? 0 > 0 {
            Terminal.complain(
                "\(count("missingVersions")) earlier versions are missing because no reachable node has them."
            )
        }
    }
}
