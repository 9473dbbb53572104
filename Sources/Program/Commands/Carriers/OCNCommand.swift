import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 ocn`.
struct OCNCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "ocn",
        abstract: "Manage OCNs, the companies that can hold numbers.",
        subcommands: [
            OCNList.self, OCNShow.self, OCNAdd.self, OCNUpdate.self,
            OCNActivate.self, OCNDeactivate.self,
            OCNContacts.self, OCNHistory.self, OCNImport.self, OCNCertificateCommand.self,
            OCNIdentityProviderCommand.self,
        ]
    )

    static let columns = ["ocn", "company", "state", "companyType", "status", "version", "routingNumber"]

    /// Updates the given fields of an OCN and prints the result.
    static func change(
        _ ocn: String,
        _ members: Model<API.CarrierChange>,
        _ options: ChangeOptions,
        asking question: String? = nil
    ) async throws {
        let printer = RecordPrinter("ocn", columns: columns, options.output)
        try await options.change(\.carriers.update, ocn, polling: \.carriers.show, printer, asking: question) {
            $0 = members
        }
    }
}

/// `e164 ocn list`.
struct OCNList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List OCNs.",
        example: "e164 ocn list --format csv"
    )

    @OptionGroup var list: PagedListOptions

    func run() async throws { try await list.run(\.carriers.list, id: "ocn", columns: OCNCommand.columns) }
}

/// `e164 ocn show`.
struct OCNShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show an OCN.",
        example: "e164 ocn show 9104"
    )

    @Argument(help: "The OCN, such as 9104 or 073H.")
    var ocn: String

    @OptionGroup var show: ShowOptions

    func run() async throws { try await show.run(\.carriers.show, ocn, id: "ocn") }
}
