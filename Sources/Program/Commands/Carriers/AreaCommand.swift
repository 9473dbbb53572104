import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 area`.
struct AreaCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "area",
        abstract: "Manage area codes (NPAs).",
        subcommands: [
            AreaList.self, AreaShow.self, AreaAdd.self, AreaUpdate.self,
            AreaOpen.self, AreaClose.self,
            AreaHistory.self,
            AreaImport.self,
        ]
    )

    static let columns = ["areaCode", "status", "kind", "place", "country", "timeZone", "overlay", "version"]

    /// Updates the given fields of an area code and prints the result.
    static func change(
        _ areaCode: String,
        _ members: Model<API.AreaCodeChange>,
        _ options: ChangeOptions,
        asking question: String? = nil
    ) async throws {
        let printer = RecordPrinter("areaCode", columns: columns, options.output)
        try await options.change(\.areaCodes.update, areaCode, polling: \.areaCodes.show, printer, asking: question) {
            $0 = members
        }
    }
}

/// `e164 area list`.
struct AreaList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List area codes.",
        example: "e164 area list --all"
    )

    @OptionGroup var list: PagedListOptions

    func run() async throws { try await list.run(\.areaCodes.list, id: "areaCode", columns: AreaCommand.columns) }
}

/// `e164 area show`.
struct AreaShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show an area code.",
        example: "e164 area show 212"
    )

    @Argument(help: "The area code, such as 212. For an area code outside +1, include the country code, as in 44-20.")
    var areaCode: String

    @OptionGroup var show: ShowOptions

    func run() async throws { try await show.run(\.areaCodes.show, areaCode, id: "areaCode") }
}
