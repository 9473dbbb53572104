import Numbering
import ArgumentParser
import RegistryClient
import RegistryContract

/// Options shared by `ocn add` and `ocn update`.
struct OCNDetails: ParsableArguments {
    @Option(help: ArgumentHelp("The carrier's state or province, such as NY.", valueName: "state"))
    var state: String?

    @Option(help: ArgumentHelp("The carrier type, such as CLEC or WIRELESS.", valueName: "type"))
    var companyType: String?

    @Option(
        help: ArgumentHelp(
            "The OCN's status: active or inactive. An inactive OCN keeps its numbers but can't receive new ones.",
            valueName: "status"
        )
    )
    var status: String?

    @Option(
        help: ArgumentHelp(
            "What a country's lists call the carrier, such as FR:FRTE. Can be repeated, and replaces all such names.",
            valueName: "country:name"
        )
    )
    var listedAs: [String] = []

    @Option(
        help: ArgumentHelp(
            "The carrier's default LRN, which routes the numbers that are ported to it. An empty value clears it.",
            valueName: "number"
        )
    )
    var lrn: String?

    @Option(
        help: ArgumentHelp(
            """
            The carrier's LRN for one area code. To make an area code use the default LRN again, leave out the number, \
            as in 917=. Can be repeated.
            """,
            valueName: "area=number"
        )
    )
    var areaRouting: [String] = []

    @Flag(
        inversion: .prefixedNo,
        help:
            "Whether subscribers can port to this carrier on their own, and other carriers can transfer numbers to it. Off at first."
    )
    var subscriberPorts: Bool?

    func members(company: String?, contacts: OCNContactOptions) throws -> Model<API.CarrierChange> {
        let contacts = try contacts.values()
        let areaLRNs = try areaRouting.map { try FieldOptions.sides($0, form: "area=number, such as 917=+19175550000") }
        return Model {
            $0.company = company
            $0[text: \.state] = state
            $0[text: \.companyType] = companyType
            $0[text: \.status] = status
            $0.contacts = contacts
            if !listedAs.isEmpty { $0.listedAs = listedAs.filter { !$0.isEmpty } }
            $0[text: \.lrn] = lrn
            $0.declinesSubscriberPorts = subscriberPorts.map(!)
            if !areaLRNs.isEmpty { $0.areaLRNs = areaLRNs.map { ($0.0, $0.1) } }
        }
    }
}

/// `e164 ocn add`.
struct OCNAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Add an OCN.",
        discussion: """
            Examples:
              e164 ocn add --company "Example Telecom" --listed-as "GB:Example Telecom Ltd"
              e164 ocn add 9104 --company "Verizon New York, Inc." --state NY --company-type RBOC
              e164 ocn add 073H --company "Telnyx LLC" --lrn +13125550000 --subscriber-ports
            """
    )

    @Argument(help: "The OCN, which consists of four digits or capital letters. With --listed-as, it is optional.")
    var ocn: String?

    @Option(help: ArgumentHelp("The company's name.", valueName: "name"))
    var company: String

    @OptionGroup var details: OCNDetails
    @OptionGroup var contacts: OCNContactOptions
    @OptionGroup var replacement: ReplacementOptions
    @OptionGroup var confirmation: Confirmation
    @OptionGroup var write: WriteOptions

    func validate() throws {
        guard ocn != nil || !details.listedAs.isEmpty else {
            throw ValidationError("Specify the OCN. For a carrier that has none, use --listed-as, as in GB:Example.")
        }
    }

    /// Returns the given OCN, or else the one that an import would give the carrier.
    private func code(_ client: RegistryClient) async throws -> String {
        if let ocn { return ocn }
        let listing = details.listedAs[0]
        var free = CarrierNames.candidates(for: listing)
        for try await carrier in client.v1.carriers.list.items() {
            if carrier.listedAs?.includes(listing: listing) == true { return "\(carrier.ocn)" }
            free.removeAll { $0 == carrier.ocn }
        }
        guard let code = free.first else { throw UsageProblem("No OCN could be generated, so specify one.") }
        return "\(code)"
    }

    func run() async throws {
        let members = try details.members(company: company, contacts: contacts)
        try await write.run { client in
            let ocn = try await code(client)
            let record = try await replacement.add(
                "OCN \(ocn)",
                edit: "e164 ocn update",
                with: client.v1.carriers.create,
                id: write.request.id,
                confirmation
            ) {
                $0[text: \.ocn] = ocn
                $0.fields = members
            } show: {
                try await client.v1.carriers.show(ocn)
            }
            RecordPrinter("ocn", columns: OCNCommand.columns, write.output).show(record)
            // An API key may lack the scope to list them.
            try? await warnIfUnclaimed(record.ocn, client)
        }
    }

    private func warnIfUnclaimed(_ ocn: OCN, _ client: RegistryClient) async throws {
        var isShared = false
        for try await member in client.v1.companies.list.items() {
            if member.carriers.contains(ocn) { return }
            isShared = true
        }
        guard isShared else { return }
        Terminal.say(
            "Carrier \(ocn) belongs to no member company, and gets no credentials until `e164 company update` lists it."
        )
    }
}

/// `e164 ocn update`.
struct OCNUpdate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Update an OCN.",
        discussion: """
            A carrier can set its own LRNs. Its OCN managers can also set its contacts and --subscriber-ports, but \
            not in the same command as other changes. Only system administrators can change anything else.

            Examples:
              e164 ocn update 9104 --status inactive
              e164 ocn update 9104 --lrn +12125550000 --area-routing 917=+19175550000
              e164 ocn update 9104 --contact "Port Desk <ports@carrier-a.example> +12125550100"
            """
    )

    @Argument(help: "The OCN, such as 9104 or 073H.")
    var ocn: String

    @Option(help: ArgumentHelp("The company's name.", valueName: "name"))
    var company: String?

    @OptionGroup var details: OCNDetails
    @OptionGroup var contacts: OCNContactOptions

    @OptionGroup var options: ChangeOptions

    func validate() throws {
        let changes: Model<API.CarrierChange> = try details.members(company: company, contacts: contacts)
        guard changes != Model() else { throw ValidationError("Specify at least one field to change.") }
    }

    func run() async throws {
        try await OCNCommand.change(ocn, try details.members(company: company, contacts: contacts), options)
    }
}
