import ArgumentParser

/// The options that a port-in and a port order have in common.
struct PortDraftOptions: ParsableArguments {
    @Argument(help: ArgumentHelp(NumberArguments.help))
    var numbers: [String] = []

    @Option(
        help: ArgumentHelp("Read the numbers from this file, which can be a table or a plain list.", valueName: "file"),
        completion: .file()
    )
    var file: String?

    @OptionGroup var list: PortOrderFileOptions

    @Flag(name: .customLong("with-pin"), help: "Prompt for the customer's PIN.")
    var withPIN = false

    @Option(
        help: ArgumentHelp("Read the PIN from this file. Use - for standard input.", valueName: "file"),
        completion: .file()
    )
    var pinFile: String?

    @Option(help: ArgumentHelp("The gaining carrier. Defaults to the API key's carrier.", valueName: "ocn"))
    var ocn: String?

    @Option(help: ArgumentHelp("Your own reference, such as a purchase order number.", valueName: "text"))
    var reference: String?

    @OptionGroup(title: "Customer service record (CSR) validation") var details: PortDetailsOptions
    @OptionGroup(title: PortRoutingOptions.title) var routing: PortRoutingOptions

    @Option(help: ArgumentHelp("Remarks for the losing carrier.", valueName: "text"))
    var remarks: String?

    @Flag(help: "Skip numbers that are not portable and place the order for the remaining numbers.")
    var leaveOut = false

    @Flag(help: "Check the numbers without placing the order. The exit status is 1 if any of them is not portable.")
    var dryRun = false

    var hasNumbers: Bool { !numbers.isEmpty || file != nil || withPIN || pinFile != nil }

    static let noNumbers = ValidationError(
        "Specify phone numbers, --file, or --with-pin to order every number that a customer's PIN covers."
    )

    func validate() throws {
        guard numbers.isEmpty || file == nil else {
            throw ValidationError("Specify phone numbers or --file, not both.")
        }
    }

    func readPIN() throws -> String? { withPIN || pinFile != nil ? try PortPIN.read(pinFile) : nil }
}
