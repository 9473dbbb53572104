import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

struct FieldCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "field",
        abstract: "Add your own fields to numbers.",
        subcommands: [FieldAdd.self, FieldList.self, FieldUpdate.self, FieldRemove.self]
    )

    static let columns = ["name", "type", "choices", "privacy", "survivesPort", "ocn", "isRemoved"]
}

/// The parts of a field that can change.
struct FieldDetailOptions: ParsableArguments {
    @Option(help: ArgumentHelp("All values of a choice, separated by commas.", valueName: "values"))
    var choices: String?

    @Option(
        name: .customLong("description"),
        help: ArgumentHelp("What the field is for. The console shows it as help.", valueName: "text")
    )
    var about: String?
}

struct FieldAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Add a custom field.",
        discussion: """
            A system administrator adds a field for the whole registry. A carrier adds a private one. Set its values \
            as you set any other field's, such as with `e164 number update --set`.

            Examples:
              e164 field add emergency_address_id --type text
              e164 field add tier --type choice --choices gold,silver
              e164 field add listed --type yes-no --privacy public --survives-port
            """
    )

    @Argument(help: "The field's name, such as cost_center.")
    var name: String

    @Option(help: ArgumentHelp("The type: text, number, yes-no or choice. [default: text]", valueName: "type"))
    var type: String?

    @Option(
        help: ArgumentHelp(
            "Who sees the values: public (everyone), shared (all carriers and the owner), personal (the carrier, the owner and the registry), audited (the carrier and the registry) or private (the carrier). [default: audited, or private for a carrier]",
            valueName: "class"
        )
    )
    var privacy: String?

    @Flag(help: "Keep a value when its number is ported.")
    var survivesPort = false

    @OptionGroup var details: FieldDetailOptions
    @OptionGroup var options: ChangeOptions

    func run() async throws {
        try await options.run(\.fields.create, (), id: "name") {
            ($0.name, $0.survivesPort, $0.about) = (name, survivesPort, details.about)
            $0.choices = details.choices.map(CustomField.choices(in:))
            $0[text: \.type] = type
            $0[text: \.privacy] = privacy
        }
    }
}

struct FieldList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the custom fields that you can use.",
        example: "e164 field list"
    )

    @OptionGroup var list: PagedListOptions

    func run() async throws { try await list.run(\.fields.list, id: "name", columns: FieldCommand.columns) }
}

struct FieldUpdate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Change a custom field's choices or description.",
        example: "e164 field update tier --choices gold,silver,bronze"
    )

    @Argument(help: "The field's name.")
    var name: String

    @OptionGroup var details: FieldDetailOptions
    @OptionGroup var options: ChangeOptions

    func validate() throws {
        guard details.choices ?? details.about != nil else {
            throw ValidationError("Specify --choices or --description.")
        }
    }

    func run() async throws {
        try await options.run(\.fields.update, name, id: "name") {
            ($0.choices, $0.about) = (details.choices.map(CustomField.choices(in:)), details.about)
        }
    }
}

struct FieldRemove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Remove a custom field. Its values stay until you clear them.",
        example: "e164 field remove tier"
    )

    @Argument(help: "The field's name.")
    var name: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        let question = "Remove the field \(name)? Numbers keep their values, but imports and exports leave them out."
        try await options.run(\.fields.remove, name, id: "name", asking: question)
    }
}
