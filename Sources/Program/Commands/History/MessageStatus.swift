import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// `e164 message status`.
struct MessageStatus: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "Show each node's message providers and their health.",
        discussion: """
            Each node's message counts are reset when the node restarts. The exit status is 1 if any provider is \
            failing.

            Example:
              e164 message status
            """
    )

    private static let columns = ["node", "channel", "by", "state", "sent", "refused", "failed", "problem", "since"]

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        var rows: [[String]] = []
        var views: [JSONValue] = []
        var isWell = true
        try await client.run { client in
            for (node, answer) in await client.v1.messages.services.answers() {
                switch answer {
                case .success(let services):
                    let items = services.items
                    rows += items.map { Self.row($0, node) }
                    views += items.map { .object([.init("node", .string(node))] + ($0.json.members ?? [])) }
                    isWell = isWell && !items.contains { $0.state == "fails" }
                case .failure(.refused(let problem)) where problem.status == 404:
                    rows.append([node, "", "", "none", "", "", "", "\(problem)", ""])
                    views.append(["node": .string(node), "state": "none"])
                case .failure(.refused(let problem)): throw ClientError.refused(problem)
                case .failure(let error):
                    rows.append([node, "", "", "unknown", "", "", "", "\(error)", ""])
                    views.append(["node": .string(node), "state": "unknown"])
                }
            }
        }
        PrintedRows(columns: Self.columns, rows: rows).write(as: output.format, json: .array(views))
        guard isWell else { throw ExitStatus.refused.code }
    }

    private static func row(_ service: Model<API.MessageService>, _ node: String) -> [String] {
        [node, service.channel, service.name, service.state]
            + [service.sent, service.refused, service.failed].map(String.init)
            + [service.problem ?? "", Problem.plainTime(service[text: \.problemSince] ?? "")]
    }
}
