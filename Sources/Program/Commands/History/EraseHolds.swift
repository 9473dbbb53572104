import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 erase list-holds`.
struct EraseHolds: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list-holds",
        abstract: "List the numbers under a legal hold, whose data can't be erased.",
        discussion: """
            Place a hold with `e164 number lock NUMBER --lock legal_hold`, and lift it with \
            `e164 number unlock NUMBER --lock legal_hold`. System administrators and auditors can list holds. A \
            system administrator can erase despite one with --override-hold.

            Example:
              e164 erase list-holds
            """
    )

    @OptionGroup var list: PagedListOptions

    func run() async throws {
        try await list.run(\.erasure.holds, id: "number", columns: ["number", "state", "ocn"])
    }
}
