import ArgumentParser
import Numbering
import Synchronization

/// Options shared by commands that write.
struct RequestOptions: ParsableArguments {
    @Option(
        name: .customLong("request-id"),
        help: ArgumentHelp(
            """
            An idempotency key that makes it safe to retry the request. By default, the command generates a request \
            ID, and prints the ID if the request's outcome is unknown.
            """,
            valueName: "id"
        )
    )
    var requestID: String?

    /// The request ID that the user gave, or `nil` if one should be generated.
    var id: RequestID? { requestID.flatMap { RequestID($0) } }

    /// Whether the running command has this option. Only such a command validates it.
    static let isOffered: Atomic<Bool> = Atomic(false)

    func validate() throws {
        Self.isOffered.store(true, ordering: .relaxed)
        guard requestID == nil || id != nil else {
            throw ValidationError("--request-id must be 1 to 64 printable characters without spaces")
        }
    }
}
