import Formats
import Numbering
import RegistryClient
import RegistryContract

extension Confirmation {
    /// Shows the consequences of a change, and returns only if the user confirms or this is a dry run.
    ///
    /// With a `question`, the change always needs a confirmation, so a script must pass `--yes`. Without one, the user
    /// is asked only on a terminal, and only if there are consequences.
    func review(_ question: String? = nil, isDryRun: Bool = false, _ consequences: () async throws -> [String])
        async throws
    {
        guard isDryRun || hasAudience else {
            if let question { try ask(question) }
            return
        }
        let lines = try await Self.unlessWithheld(consequences) ?? []
        for line in lines { Terminal.say(line) }
        if !isDryRun, question != nil || !lines.isEmpty { try ask(question ?? "Continue?") }
    }

    /// Returns `nil` if a dry run is refused because it would show another company's record. The change can still be proposed.
    static func unlessWithheld<Value>(_ dryRun: () async throws -> Value) async throws -> Value? {
        do {
            return try await dryRun()
        } catch ClientError.refused(let problem) where problem.members["needsVote"] != nil {
            return nil
        }
    }

    /// Reviews a request, showing the node's preview of its losses.
    func review<Path, Input, Output>(
        _ call: EndpointCall<Path, Input, Output>,
        _ path: Path,
        asking question: String? = nil,
        version: Int? = nil,
        id: RequestID?,
        isDryRun: Bool,
        _ fill: (inout Model<Input>) -> Void = { _ in }
    ) async throws {
        try await review(question, isDryRun: isDryRun) {
            var report = LossReport()
            report.add(try await call.preview(path, version: version, id: id, fill))
            return await report.lines(call.client)
        }
    }

    /// Reviews a request whose own response says what it does, showing the response to a dry run. `more` are the
    /// consequences that the response lacks.
    func review(
        resultOf request: ClientRequest,
        _ client: RegistryClient,
        asking question: String,
        delay: String? = nil,
        more: () async throws -> [String] = { [] }
    ) async throws {
        try await review(question, isDryRun: client.configuration.isDryRun) {
            // The command prints the response to its own dry run.
            guard !client.configuration.isDryRun else { return try await more() }
            var request = request
            request.askForDryRun()
            let result = try await Terminal.explaining(delay: delay) { try await client.value(request) }
            return try await LossReport.lines(ofDryRun: result) + more()
        }
    }
}
