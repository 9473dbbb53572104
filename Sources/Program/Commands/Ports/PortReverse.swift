import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// `e164 port reverse`.
struct PortReverse: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reverse",
        abstract: "Ask to reverse a mistaken port.",
        discussion: """
            Either carrier can ask, and the other answers with `e164 port approve` or `reject`. A system administrator's request \
            takes effect immediately. The number returns to the losing carrier as it was, except for its PIN, password \
            and certificate.
            Examples:
              e164 port reverse +12125550123 --cause wrong-number
              e164 port reverse 0190f3c2-7b1d-7c3a-9d52-6b1c8e4f2a10 --dry-run
            """
    )

    @Argument(help: PortOptions.subjectHelp)
    var subject: String

    @Option(
        help: ArgumentHelp(
            "Why the port was a mistake: " + PortReversalRecord.Cause.allCases.map(\.rawValue).joined(separator: ", ")
                + ".",
            valueName: "cause"
        )
    )
    var cause = PortReversalRecord.Cause.other.rawValue

    @OptionGroup var confirmation: Confirmation
    @OptionGroup var write: WriteOptions

    func run() async throws {
        let question = "Reverse \(PortOptions.isID(subject) ? "port" : "the port of") \(subject)?"
        try await write.run { client in
            let reversals = client.v1.portReversals
            let call = PortOptions.isID(subject) ? reversals.requestForOrder : reversals.requestForNumber
            let planned = call.request(subject, id: write.request.id) { $0[text: \.cause] = cause }
            try await confirmation.review(resultOf: planned, client, asking: question) {
                let preview = try await call.preview(subject, id: write.request.id) { $0[text: \.cause] = cause }
                return preview?.routes?.impact.sentences ?? []
            }
            try PortReversalCommand.show(
                try await call(subject, id: write.request.id) { $0[text: \.cause] = cause },
                write.output
            )
        }
    }
}
