import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// `e164 number update`.
struct NumberUpdate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Update a number's fields.",
        discussion: """
            A number that moves to another customer loses its SIP addresses, certificate, caller name, location, PIN and \
            contacts. If calls should still go to a SIP address, add --keep-reachability or set a new one. On a terminal, \
            the command shows what would be lost and asks first. In a script, check with --dry-run.

            Examples:
              e164 number update +12125550123 --set cnam="JOHN DOE" --set location_zip=10025
              e164 number update +12125550123 --clear notes --if-version 3
              e164 number update +12125550123 --add-tag audit --remove-tag fax
              e164 number update +12125550123 --certificate chain.pem
            """
    )

    @Argument(help: "The phone number, in any common format.")
    var number: String

    @OptionGroup var fields: FieldOptions
    @OptionGroup var tags: TagOptions
    @OptionGroup var customerChange: CustomerChangeOptions

    @Option(
        help: ArgumentHelp(
            "A certificate chain that proves the right to use the number (RFC 9060), in PEM, DER or .p7b format.",
            valueName: "file"
        ),
        completion: .file(extensions: ["pem", "crt", "cer", "der", "p7b"])
    )
    var certificate: String?

    @Option(help: ArgumentHelp("Clear this field. Can be repeated.", valueName: "field"))
    var clear: [String] = []

    @OptionGroup var options: ChangeOptions

    func validate() throws {
        guard !fields.assignments.isEmpty || !tags.members.isEmpty || !clear.isEmpty || certificate != nil else {
            throw ValidationError(
                "Specify what to change with --set, --clear, --add-tag, --remove-tag or --certificate."
            )
        }
    }

    func run() async throws {
        let chain = try certificate.map { [JSONValue.Member("certificate", .string(try CertificateFile.read($0)))] }
        let cleared = clear.map { JSONValue.Member($0, .null) }
        let members = try fields.members() + tags.members + customerChange.members + cleared + (chain ?? [])
        try await options.run(\.numbers.update, number, id: "number") {
            $0 = Model(unchecked: .object(members))
        }
    }
}
