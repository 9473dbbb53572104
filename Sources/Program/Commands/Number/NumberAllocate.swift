import ArgumentParser
import Formats
import RegistryClient

/// `e164 number allocate`.
struct NumberAllocate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "allocate",
        abstract: "Allocate numbers to a carrier.",
        discussion: """
            If two carriers request a number at the same time, exactly one gets it, and the other is told which \
            carrier did. Several numbers, or --count, are placed as one order with a result for each number. The exit \
            status is 0 if all of them were allocated.

            Examples:
              e164 number allocate +12125550123 --set cnam="JANE DOE" --set type=mobile
              e164 number allocate +12125550123 --ocn 9104
              e164 number allocate --count 10 --area-code 212
            """
    )

    @Argument(help: "The phone numbers, in any common format.")
    var numbers: [String] = []

    @Option(help: "Allocate this many available numbers that match the search options.")
    var count: Int?

    @OptionGroup(title: "Search (with --count)") var search: SearchOptions

    @Option(help: ArgumentHelp("The carrier to act for. Defaults to the API key's carrier.", valueName: "ocn"))
    var ocn: String?

    @OptionGroup var fields: FieldOptions

    @Flag(help: "If any number can't be allocated, allocate none.")
    var allOrNothing = false

    @OptionGroup var request: RequestOptions
    @OptionGroup var rehearsal: RehearsalOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func validate() throws {
        guard numbers.isEmpty != (count == nil) else {
            throw ValidationError("Specify either phone numbers or --count.")
        }
        guard
            count == nil || search.areaCode != nil || search.block != nil || search.near != nil
                || search.zip != nil || search.place != nil
        else {
            throw ValidationError("--count requires --area-code, --block, --near, --zip or --place.")
        }
    }

    func run() async throws {
        try await client.run(change: rehearsal.apply) { client in
            if count == nil, numbers.count == 1 {
                let record = try await client.allocate(
                    numbers[0],
                    ocn: ocn,
                    fields: try fields.members(),
                    id: request.id
                )
                RecordPrinter("number", columns: NumberCommand.columns, output).show(record)
            } else {
                try await order(client)
            }
        }
    }

    private func order(_ client: RegistryClient) async throws {
        let matching = count.map { count in
            JSONValue.object(
                omittingNil: [("count", .number("\(count)"))]
                    + search.filters.map { ($0.name, .string(ifPresent: $0.value)) }
            )
        }
        let order = JSONValue.object(omittingNil: [
            ("operation", "allocate"),
            ("numbers", count == nil ? .array(numbers.map { .string($0) }) : nil),
            ("matching", matching),
            ("ocn", .string(ifPresent: ocn)),
            ("fields", .object(try fields.members())),
            ("allOrNothing", .bool(allOrNothing)),
        ])
        let report = try await client.order(order, id: request.id)
        guard report["total"] == nil else {
            return try await OrderFollower(client: client, output: output).follow(report["id"]?.text ?? "")
        }
        try OrderPrinter(options: output).show(report, wanted: count ?? numbers.count)
    }
}
