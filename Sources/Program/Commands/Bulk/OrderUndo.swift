import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// `e164 order undo`.
struct OrderUndo: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "undo",
        abstract: "Undo an order or an import of the last 30 days.",
        discussion: """
            Each number and customer returns to what it was before the job. One that has changed again since is left \
            alone, and the exit status is then 1. PINs, passwords, certificates, stopped ports and erased data don't \
            come back. A number that the job allocated over ten minutes ago is released, and ages.

            Examples:
              e164 order undo billing-2026-01 --dry-run
              e164 order undo billing-2026-01
            """
    )

    @Argument(help: "The job's ID, which `e164 order list` and `e164 log` show.")
    var id: String

    @OptionGroup var dryRun: DryRunOptions
    @OptionGroup var confirmation: Confirmation
    @OptionGroup var request: RequestOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    static func explain(_ id: String) { Terminal.say("To undo this, run: e164 order undo \(id)") }

    func run() async throws {
        try await client.run { client in
            let follower = OrderFollower(client: client, output: output)
            func place(isDryRun: Bool) async throws -> String {
                let response = try await client.v1.orders.place(id: isDryRun ? nil : request.id) {
                    ($0.operation, $0.undoes, $0.dryRun) = (.undo, id, isDryRun)
                }
                return response.job?.id ?? ""
            }
            var question: String = "Undo the job \(id)?"
            if confirmation.hasAudience, !dryRun.isOn {
                let trial: Model<API.OrderJob> = try await follower.wait(for: place(isDryRun: true))
                Terminal.say("To see what would change, run: e164 log --job \(id)")
                question = Self.summary(of: trial, isTrial: true) + " " + question
            }
            try confirmation.ask(question, unless: dryRun)
            let job: Model<API.OrderJob> = try await follower.wait(for: place(isDryRun: dryRun.isOn))
            try await follower.end(job, summary: Self.summary(of: job, isTrial: dryRun.isOn))
        }
    }

    private static func summary(of job: Model<API.OrderJob>, isTrial: Bool) -> String {
        let (verb, counts) = (isTrial ? "to restore" : "restored", job.counts)
        let numbers: String =
            "Numbers \(verb): \(isTrial ? counts.possible : counts.done). Left alone: \(counts.rejected)."
        let customers: [String] = job.customers.map { ["Customers \(verb): \($0.done). Left alone: \($0.left)."] } ?? []
        return ([numbers] + customers + (isTrial ? job.routes?.impact.sentences ?? [] : [])).joined(separator: " ")
    }
}
