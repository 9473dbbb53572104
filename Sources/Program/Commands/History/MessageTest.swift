import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// `e164 message test`.
struct MessageTest: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "test",
        abstract: "Send a test message from each node and show the results.",
        discussion: """
            An email or SMS provider may accept a message without delivering it, so check that the test message \
            arrives. The exit status is 1 \
            if any node could not send the test message.

            Examples:
              e164 message test ops@example.net
              e164 message test +12125550188 --voice
            """
    )

    private static let columns = ["node", "channel", "state", "problem"]

    @Argument(help: "Your email address or phone number.")
    var address: String

    @Flag(help: "Call the number instead of sending an SMS.")
    var voice = false

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func validate() throws {
        guard !voice || !address.contains("@") else { throw ValidationError("--voice requires a phone number.") }
    }

    func run() async throws {
        var rows: [[String]] = []
        var views: [JSONValue] = []
        var states: [String] = []
        try await client.run { client in
            for (index, node) in client.configuration.nodes.enumerated() {
                let answer = await client.v1.messages.test.answer(at: index) {
                    $0 = Model(address: address, isVoice: voice)
                }
                switch answer {
                case .success(let message):
                    rows.append([node, message.channel, message.state, message.problem ?? ""])
                    states.append(message.state)
                    views.append(.object([.init("address", .string(node))] + (message.json.members ?? [])))
                case .failure(.refused(let problem)) where problem.status != 404: throw ClientError.refused(problem)
                case .failure(let error):
                    rows.append([node, "", "failed", "\(error)"])
                    views.append(["address": .string(node), "state": "failed", "problem": .string("\(error)")])
                }
            }
        }
        PrintedRows(columns: Self.columns, rows: rows).write(as: output.format, json: .array(views))
        guard states.count(where: { $0 == "sent" || $0 == "sending" }) == rows.count else {
            throw ExitStatus.refused.code
        }
    }
}
