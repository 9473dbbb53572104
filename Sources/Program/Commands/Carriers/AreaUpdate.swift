import ArgumentParser
import RegistryClient
import RegistryContract

/// The editable fields of an area code.
struct AreaDetails: ParsableArguments {
    @Option(help: "The status: open or closed.")
    var status: String?

    @Option(help: "The type of area code, such as geographic or non-geographic.")
    var kind: String?

    @Option(
        help: """
            The state or province that the area code serves, such as NY. For a non-geographic area code, give the name \
            of the service, such as Toll-free.
            """
    )
    var place: String?

    @Option(help: "The two-letter country code, such as US.")
    var country: String?

    @Option(help: "The latitude in degrees.")
    var latitude: Double?

    @Option(help: "The longitude in degrees. West is negative.")
    var longitude: Double?

    @Option(
        help: "The time zone, such as America/New_York or E (for Eastern). Without one, the country's plan supplies it."
    )
    var timeZone: String?

    @Option(help: "All the area codes that serve the same region (an overlay), such as 212/332/646/917.")
    var overlay: String?

    var members: Model<API.AreaCodeChange> {
        Model {
            $0[text: \.status] = status
            $0[text: \.kind] = kind
            $0[text: \.place] = place
            $0[text: \.country] = country
            $0.latitude = latitude
            $0.longitude = longitude
            $0[text: \.timeZone] = timeZone
            $0[text: \.overlay] = overlay
        }
    }

    func validate() throws {
        guard (latitude == nil) == (longitude == nil) else {
            throw ValidationError("--latitude and --longitude must be used together.")
        }
    }
}

/// `e164 area add`.
struct AreaAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Add an area code.",
        discussion: """
            The program knows the time zones of +1 area codes as of \(PublishedTables.areaCodesDate). \
            Add a newer one with --time-zone, or its deadlines and calls follow Eastern time.

            Example:
              e164 area add 212 --place NY --country US --latitude 40.75 --longitude=-73.98
            """
    )

    @Argument(help: "The area code, such as 212. For an area code outside +1, include the country code, as in 44-20.")
    var areaCode: String

    @OptionGroup var details: AreaDetails
    @OptionGroup var replacement: ReplacementOptions
    @OptionGroup var confirmation: Confirmation
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run { client in
            let record = try await replacement.add(
                "Area code \(areaCode)",
                edit: "e164 area update",
                with: client.v1.areaCodes.create,
                id: write.request.id,
                confirmation
            ) {
                $0[text: \.areaCode] = areaCode
                $0.fields = details.members
            } show: {
                try await client.v1.areaCodes.show(areaCode)
            }
            RecordPrinter("areaCode", columns: AreaCommand.columns, write.output).show(record)
        }
    }
}

/// `e164 area update`.
struct AreaUpdate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Change an area code's status or details.",
        example: "e164 area update 212 --status closed"
    )

    @Argument(help: "The area code, such as 212. For an area code outside +1, include the country code, as in 44-20.")
    var areaCode: String

    @OptionGroup var details: AreaDetails

    @OptionGroup var options: ChangeOptions

    func validate() throws {
        guard details.members != Model() else { throw ValidationError("Specify at least one option to change.") }
    }

    func run() async throws {
        try await AreaCommand.change(areaCode, details.members, options)
    }
}
