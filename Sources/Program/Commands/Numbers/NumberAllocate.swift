import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// `e164 number allocate`.
struct NumberAllocate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "allocate",
        abstract: "Allocate numbers to a carrier.",
        discussion: """
            If two carriers request a number at the same time, exactly one carrier gets the number, and the other is \
            told who holds it. If you specify several numbers or use --count, the command places one order and reports \
            a result for each number. The exit status is 0 if all the requested numbers were allocated.

            Examples:
              e164 number allocate +12125550123 --set cnam="JANE DOE" --set type=mobile
              e164 number allocate +12125550123 --ocn 9104
              e164 number allocate --count 10 --area-code 212
              e164 number allocate --consecutive 10 --area-code 212
            """
    )

    @Argument(help: ArgumentHelp(NumberArguments.help))
    var numbers: [String] = []

    @Option(help: "Allocate this many available numbers that match the search options.")
    var count: Int?

    @Option(help: ArgumentHelp("Like --count, but allocate consecutive numbers, all or nothing.", valueName: "count"))
    var consecutive: Int?

    @OptionGroup(title: "Search (with --count)") var search: SearchOptions

    @Option(help: ArgumentHelp("The carrier to act for. Defaults to the API key's carrier.", valueName: "ocn"))
    var ocn: String?

    @OptionGroup var fields: FieldOptions

    @Flag(help: "Allocate the numbers only if all of them can be allocated.")
    var allOrNothing = false

    @OptionGroup var write: WriteOptions

    /// How many numbers the registry picks.
    private var quantity: Int? { count ?? consecutive }

    func validate() throws {
        guard count == nil || consecutive == nil else {
            throw ValidationError("Specify either --count or --consecutive.")
        }
        guard numbers.isEmpty != (quantity == nil) else {
            throw ValidationError("Specify either phone numbers or --count.")
        }
        if quantity == nil { try search.requireNoCountry() }
        guard
            quantity == nil || search.country != nil || search.areaCode != nil || search.block != nil
                || search.near != nil
                || search.zip != nil || search.place != nil
        else {
            let option = count == nil ? "--consecutive" : "--count"
            throw ValidationError("\(option) requires --area-code, --block, --near, --zip, --place or --country.")
        }
    }

    func run() async throws {
        let numbers = try NumberArguments.expanded(numbers)
        try await write.run { client in
            if quantity == nil, numbers.count == 1 {
                let values = JSONValue.object(try fields.members())
                let record = try await client.v1.numbers.allocate(numbers[0], id: write.request.id) {
                    $0 = Model(unchecked: values)
                    if let ocn { $0[text: \.ocn] = ocn }
                }
                RecordPrinter("number", columns: NumberCommand.columns, write.output).show(record)
            } else {
                try await order(numbers, client)
            }
        }
    }

    private func order(_ numbers: [String], _ client: RegistryClient) async throws {
        let values = JSONValue.object(try fields.members())
        let response = try await client.v1.orders.place(id: write.request.id) {
            $0.operation = .allocate
            $0.numbers = quantity == nil ? numbers : nil
            $0.matching = quantity.map { search.matching($0, isConsecutive: consecutive != nil) }
            $0[text: \.ocn] = ocn
            $0[json: \.fields] = values
            $0.allOrNothing = allOrNothing
        }
        try await OrderFollower(client: client, output: write.output).show(
            response,
            wanted: quantity ?? numbers.count,
            isSearch: quantity != nil
        )
    }
}
