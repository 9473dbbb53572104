import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 customer`.
struct CustomerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "customer",
        abstract: "Manage your company's customers.",
        subcommands: [
            CustomerList.self, CustomerShow.self, CustomerAdd.self, CustomerUpdate.self,
            CustomerRemove.self,
            CustomerPIN.self, CustomerPorts.self, CustomerStop.self, CustomerLock.self, CustomerUnlock.self,
            CustomerHistory.self,
        ]
    )

    static let columns = ["id", "name", "reference", "contact", "updatedAt"]
}

/// `e164 customer list`.
struct CustomerList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List your customers, sorted by name.",
        example: "e164 customer list --text acme"
    )

    @Option(help: ArgumentHelp("List only customers whose name or reference contains this text.", valueName: "text"))
    var text: String?

    @OptionGroup var list: PagedListOptions

    func run() async throws {
        try await list.run(\.customers.list, id: "id", columns: CustomerCommand.columns) { $0.text = text }
    }
}

/// `e164 customer show`.
struct CustomerShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a customer. To list a customer's numbers, use `e164 number list --customer`.",
        example: "e164 customer show A-1077"
    )

    @Argument(help: "The customer's ID, or your own reference for the customer.")
    var customer: String

    @OptionGroup var show: ShowOptions

    func run() async throws { try await show.run(\.customers.show, customer, id: "id") }
}

/// `e164 customer history`.
struct CustomerHistory: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show every version of a customer's record.",
        example: "e164 customer history A-1077"
    )

    @Argument(help: "The customer's ID, or your own reference for the customer.")
    var customer: String

    @OptionGroup var table: TableHistoryOptions

    func run() async throws { try await table.run(\.customers.history, customer) }
}
