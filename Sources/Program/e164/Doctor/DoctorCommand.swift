import ArgumentParser
import Commands
import Formats
import Foundation
import RegistryClient
import Server

/// `e164 doctor`.
struct DoctorCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "doctor",
        abstract: "Diagnose problems and write a report for support.",
        discussion: """
            Run this command on a node's machine with --config to check the node's files, permissions, certificates, \
            disk and clock, and its connections to the other nodes. The node doesn't need to be running. The command \
            also checks the health of the running nodes, and reports more detail if you provide an API key.

            The report goes to standard output. Review the report before you share it: it contains no secrets, but it \
            does contain names, addresses and any log lines from --log. The exit status is 1 if a problem is found.

            Examples:
              e164 doctor
              e164 doctor --config /etc/e164/node.yaml --log node.log > report.txt
            """
    )

    /// The configuration path of the installed service.
    private static let installed = "/etc/e164/node.yaml"

    @Option(
        help: ArgumentHelp(
            """
            A node's configuration file on this machine. Defaults to the configuration file of the installed e164 \
            service.
            """,
            valueName: "file"
        )
    )
    var config: String?

    @Option(
        help: ArgumentHelp(
            "The node's log file. The last lines of the log are included in the report.",
            valueName: "file"
        )
    )
    var log: String?

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        var findings = MachineExamination.findings
        var node: NodeExamination?
        let service = FileManager.default.isReadableFile(atPath: Self.installed) ? Self.installed : nil
        if let config = config ?? (client.nodes.isEmpty ? service : nil) {
            let examined = await NodeExamination(configuration: config)
            findings += examined.findings
            node = examined
        }
        var tail: LogTail?
        if let log {
            tail = LogTail(file: log)
            findings += tail?.findings ?? [.wrong("log", "\(log) can't be read")]
        }
        do {
            try await client.run { [node] configuration in
                guard let node, !node.nodes.isEmpty else { return }
                // Send a saved API key only to the nodes that it was saved for.
                if Set(configuration.nodes).isDisjoint(with: node.nodes), client.apiKey == nil {
                    configuration.apiKey = nil
                }
                configuration.nodes = node.nodes
                configuration.authorityFile = configuration.authorityFile ?? node.authorityFile
            } _: { client in
                findings += await Self.examineMembers(client)
            }
        } catch {
            // The error has already been printed, and the rest of the report is still useful.
            findings.append(.wrong("cluster", "the nodes could not be queried"))
        }
        write(findings, node, tail)
        let count = findings.count { $0.verdict == .wrong }
        guard count > 0 else { return Terminal.say("No problems found.") }
        throw ExitStatus.refused.error(count == 1 ? "1 problem found" : "\(count) problems found")
    }

    /// Examines the present members, whichever nodes the client was given.
    private static func examineMembers(_ client: RegistryClient) async -> [Finding] {
        guard client.configuration.apiKey != nil else { return await ClusterExamination.findings(client) }
        let views = await client.clusterViews()
        let former = FormerNodes(views)
        let addresses = views.map(\.node)
        let present = addresses.filter { !former.contains($0) }
        return addresses.filter(former.contains).map { .notable("node", "\($0): \(FormerNodes.explanation)") }
            + (await client.asking(present) { await ClusterExamination.findings($0) } ?? [])
    }

    private func write(_ findings: [Finding], _ node: NodeExamination?, _ tail: LogTail?) {
        guard output.format == .table, !output.quiet else { return writeRows(findings, node, tail) }
        StandardOutput.write(line: "e164 doctor, \(Date().formatted(.iso8601))\n")
        let width = findings.map(\.subject.count).max() ?? 0
        for finding in findings {
            let subject = finding.subject.padding(toLength: width, withPad: " ", startingAt: 0)
            let verdict = finding.verdict.rawValue.padding(toLength: 5, withPad: " ", startingAt: 0)
            StandardOutput.write(line: "\(verdict)  \(subject)  \(finding.text)")
            if let advice = finding.advice {
                StandardOutput.write(line: String(repeating: " ", count: width + 9) + "-> " + advice)
            }
        }
        write("Configuration, without secrets", node?.configuration ?? [])
        write("The end of \(log ?? "")", tail?.lines ?? [])
    }

    /// Writes machine-readable output. With `--quiet`, prints only the subjects that have problems.
    private func writeRows(_ findings: [Finding], _ node: NodeExamination?, _ tail: LogTail?) {
        if output.quiet {
            for finding in findings where finding.verdict == .wrong { StandardOutput.write(line: finding.subject) }
            return
        }
        let columns = ["verdict", "subject", "text", "advice"]
        let rows = findings.map { [$0.verdict.rawValue, $0.subject, $0.text, $0.advice ?? ""] }
        PrintedRows(columns: columns, rows: rows).write(
            as: output.format,
            json: .object(omittingNil: [
                (
                    "findings",
                    .array(rows.map { row in .object(omittingNil: zip(columns, row).map { ($0, .string($1)) }) })
                ),
                ("configuration", .array((node?.configuration ?? []).map { .string($0) })),
                ("log", .array((tail?.lines ?? []).map { .string($0) })),
            ])
        )
    }

    private func write(_ title: String, _ lines: [String]) {
        guard !lines.isEmpty else { return }
        StandardOutput.write(line: "\n\(title):\n")
        for line in lines { StandardOutput.write(line: "  \(line)") }
    }
}
