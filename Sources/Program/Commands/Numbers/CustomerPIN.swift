import ArgumentParser
import FileImport
import Formats
import NumberingLists
import RegistryClient
import RegistryContract

/// `e164 customer pin`.
struct CustomerPIN: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pin",
        abstract: "Get one porting PIN for some or all of a customer's numbers.",
        discussion: """
            For up to a week, anyone who has the PIN can use it once for each number that it covers. The PIN is shown \
            only once.

            Examples:
              e164 customer pin A-1077
              e164 customer pin A-1077 --number +12125550123 --number +12125550124
              e164 customer pin A-1077 --file numbers.csv
            """
    )

    @Argument(help: "The customer's ID, or your own reference for the customer. Defaults to the logged-in customer.")
    var customer: String?

    @Option(
        name: .customLong("number"),
        help: ArgumentHelp("A phone number for the PIN to cover. Can be repeated.", valueName: "number")
    )
    var numbers: [String] = []

    @Option(
        help: ArgumentHelp("Read the numbers from this file, which can be a table or a plain list.", valueName: "file"),
        completion: .file()
    )
    var file: String?

    @OptionGroup var list: NumberFileOptions

    @OptionGroup var confirmation: Confirmation
    @OptionGroup var write: WriteOptions

    /// The maximum number of phone numbers per request.
    private static let limit = API.Customer.numbersPerRequest

    func run() async throws {
        try await write.run { client in
            var texts = try NumberArguments.expanded(numbers)
            if let file {
                var source = try await list.open(file, client)
                texts += try source.next(atMost: Self.limit + 1)
                guard !texts.isEmpty else { throw UsageProblem("\(file) has no numbers") }
            }
            guard texts.count <= Self.limit else {
                throw UsageProblem("specify at most \(Self.limit) numbers at a time")
            }
            let (create, id) = (client.v1.customers.createPIN, try await name(client))
            let listed = texts.isEmpty ? nil : texts
            try await confirmation.review(create, id, id: write.request.id, isDryRun: write.dryRun.isOn) {
                $0.numbers = listed
            }
            guard !write.dryRun.isOn else { return }
            let issued = try await create(id, id: write.request.id) { $0.numbers = listed }
            RecordPrinter("pin", columns: ["pin"], write.output).show(
                .object((issued.json.members ?? []).filter { $0.name != "without" || write.output.format == .json })
            )
            let without = issued.without
            for result in without.prefix(20) {
                let reason = result.detail ?? result.code ?? result[text: \.outcome] ?? "?"
                Terminal.say("\(result.number) is not covered by the PIN: \(reason)")
            }
            if without.count > 20 { Terminal.say("... and \(without.count - 20) more. Use --format json to see all.") }
            if issued.pin == nil, without.isEmpty {
                Terminal.say("A PIN is shown only once. To get a new PIN, run the command again without --request-id.")
            }
        }
    }

    private func name(_ client: RegistryClient) async throws -> String {
        if let customer { return customer }
        guard let own = try await client.v1.sessions.whoAmI().identity.customer else {
            throw UsageProblem("specify a customer")
        }
        return own
    }
}
