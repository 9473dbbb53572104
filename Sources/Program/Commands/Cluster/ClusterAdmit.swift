import ArgumentParser
import Formats
import Foundation
import RegistryClient
import RegistryContract
import TextDecoding

/// `e164 cluster admit`.
package struct ClusterAdmit: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "admit",
        abstract: "Admit the node of a join request to a shared cluster.",
        discussion: """
            Get the fingerprint from the joining company another way than the file, such as by phone. A majority of the \
            companies must approve. Before a new company's node is added, the members' nodes seal all their private data, \
            and the command shows how far they are. What others made for the new company's carriers ends, such as API keys. \
            The node becomes a voter once it has caught up.

            If a member company has no working node, a request that its CA has signed counts as its approval. Its first \
            node after a restore needs no other company's. To approve a replacement, it must join with the same --replace.

            Examples:
              e164 cluster admit request.txt --fingerprint 7Q4M-K2XD-9F3T-0BNW-5HCA-R8JE
              e164 cluster admit request.txt --fingerprint 7Q4M-K2XD-9F3T-0BNW-5HCA-R8JE --replace 3
            """
    )

    private static let longestFile = 32 << 10

    @Argument(help: "The request.txt that `e164 cluster join` wrote.")
    var file: String

    @Option(help: "The request's fingerprint, as the joining company told it to you.")
    var fingerprint: String

    @Option(
        help: ArgumentHelp("A node to remove when the new one becomes a voter.", valueName: "node"),
        transform: NodeNumber.parse
    )
    var replace: Int?

    @OptionGroup var review: ReviewOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    package init() {}

    package func run() async throws {
        try await client.run { client in
            guard let bytes = try? FileHandle(forReadingAtPath: file)?.read(upToCount: Self.longestFile) else {
                throw UsageProblem("\(file) is empty or can't be read.")
            }
            let text: String = TextDecoder.armoredText(of: bytes)
            // The whole file is sent, so it must not be request.key.
            guard text.contains("nodeKey:") else { throw UsageProblem("\(file) is not a join request.") }
            let draft = Model<API.AdmissionDraft> {
                ($0.request, $0.fingerprint, $0.replacing) = (text, fingerprint, replace)
            }
            let dryRun = client.v1.companies.admit.adjusted { $0.askForDryRun() }
            let isConfirmed = try await review.review("Admit this node?") {
                try await dryRun { $0 = draft }.previewLines
            }
            guard isConfirmed else { return }
            let proposal = try await client.v1.companies.admit { $0 = draft }
            ProposalCommand.show(try await ProposalCommand.follow(proposal, client, output), output)
        }
    }
}
