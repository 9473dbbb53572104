import ArgumentParser
import Commands
import Formats
import Foundation
import Node
import RegistryClient
import RegistryContract

/// `e164 cluster certificate`.
struct ClusterCertificateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "certificate",
        abstract: "Check when the cluster's certificates expire, and renew them.",
        subcommands: [ClusterCertificateList.self, ClusterCertificateRenew.self]
    )
}

/// `e164 cluster certificate list`.
struct ClusterCertificateList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "Show when the node and CA certificates expire.",
        discussion: """
            Asks the nodes which certificates they use. If you specify a directory, the command reads the certificate \
            files in that directory instead of asking the nodes. Every trusted CA is listed.

            Examples:
              e164 cluster certificate list
              e164 cluster certificate list my-cluster
            """
    )

    @Argument(help: "The directory from `e164 cluster create`, or one node's directory.")
    var directory: String?

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        if let directory {
            do {
                try show(ClusterCertificates(in: directory).list().map { Self.row($0, now: Date()) })
            } catch let error as ConfigurationError {
                throw ExitStatus.refused.error("\(error)")
            }
        } else {
            try await client.run { client in try await ask(client) }
        }
    }

    private func ask(_ client: RegistryClient) async throws {
        var rows: [[String]] = []
        var failures: [ClientError] = []
        let views = await client.clusterViews()
        let former = FormerNodes(views)
        for view in views {
            guard !former.contains(view.node) else {
                Terminal.say("\(view.node): \(FormerNodes.explanation)")
                continue
            }
            switch view.answer {
            case .success(let status): rows += Self.rows(status)
            case .failure(let error):
                Terminal.complain("\(view.node): \(error)")
                failures.append(error)
            }
        }
        show(rows)
        if rows.isEmpty, let error = failures.first { throw ExitStatus(error).code }
    }

    // MARK: - Rows

    static let columns = ["certificate", "ends", "days", "file", "note"]

    private static let previous = "previous CA, still trusted"

    private func show(_ rows: [[String]]) {
        if output.quiet {
            for row in rows { StandardOutput.write(line: row[3]) }
            return
        }
        let json = rows.map { row in
            JSONValue.object(omittingNil: [
                ("certificate", .string(row[0])), ("ends", .string(row[1])), ("days", .number(row[2])),
                ("file", .string(row[3])), ("note", row[4].isEmpty ? nil : .string(row[4])),
            ])
        }
        PrintedRows(columns: Self.columns, rows: rows).write(as: output.format, json: .array(json))
    }

    private static func rows(_ status: Model<API.Cluster>) -> [[String]] {
        status.certificates.map { certificate in
            [
                "node \(status.node)" + (certificate.use == "node" ? "" : ", \(certificate.use)"),
                String("\(certificate.endsAt)".prefix(10)), "\(certificate.daysLeft)", certificate.file,
                certificate.isPrevious ? previous : "",
            ]
        }
    }

    static func row(_ entry: ClusterCertificates.Entry, now: Date) -> [String] {
        let days = (entry.end.timeIntervalSince(now) / 86_400).rounded(.down)
        return [
            entry.node.map { "node \($0)" } ?? "authority",
            String(entry.end.ISO8601Format().prefix(10)),
            "\(Int(days))",
            entry.file,
            entry.isPrevious ? previous : entry.isCopy ? "copy; the node may use another" : "",
        ]
    }
}
