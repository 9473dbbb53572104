import ArgumentParser
import RegistryClient
import RegistryContract

/// A customer's editable fields, other than the name.
struct CustomerDetails: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Your own ID for the customer, such as a billing ID. Pass an empty value to clear the reference.",
            valueName: "id"
        )
    )
    var reference: String?

    @Option(
        help: ArgumentHelp("The contact person's name. Pass an empty value to clear the contact.", valueName: "name")
    )
    var contact: String?

    @Option(help: ArgumentHelp("The contact's email address, which also receives notices.", valueName: "address"))
    var email: String?

    @Option(help: ArgumentHelp("The contact's telephone number.", valueName: "number"))
    var telephone: String?

    func validate() throws {
        guard contact != nil || (email == nil && telephone == nil) else {
            throw ValidationError("--email and --telephone require --contact.")
        }
    }

    var model: Model<API.CustomerDetails> {
        Model {
            $0[text: \.reference] = reference
            guard let contact else { return }
            let person = Model<API.CustomerContactDraft> {
                $0.name = contact
                $0.mail = email
                $0.telephone = telephone
            }
            $0.contact = contact.isEmpty ? .clear : .set(person)
        }
    }
}

/// `e164 customer add`.
struct CustomerAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Add a customer.",
        discussion: """
            To link a number to the customer, set the number's customer field to the customer's ID or reference: e164 \
            number update +12125550123 --set customer=A-1077

            Example:
              e164 customer add "Acme Inc." --reference A-1077 --contact "Jane Doe" --email jane@acme.example
            """
    )

    @Argument(help: "The customer's name.")
    var name: String

    @OptionGroup var details: CustomerDetails
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run { client in
            let record = try await client.v1.customers.create(id: write.request.id) {
                $0.name = name
                $0.details = details.model
            }
            RecordPrinter("id", columns: CustomerCommand.columns, write.output).show(record)
        }
    }
}

/// `e164 customer update`.
struct CustomerUpdate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Change a customer's details.",
        discussion: """
            Example:
              e164 customer update A-1077 --name "Acme Corporation"
            """
    )

    @Argument(help: "The customer's ID, or your own reference for the customer.")
    var customer: String

    @Option(help: "The customer's name.")
    var name: String?

    @OptionGroup var details: CustomerDetails
    @OptionGroup var options: ChangeOptions

    func validate() throws {
        guard name != nil || details.reference != nil || details.contact != nil else {
            throw ValidationError("Specify at least one option to change.")
        }
    }

    func run() async throws {
        try await options.run(\.customers.update, customer, id: "id") {
            $0.name = name
            $0.details = details.model
        }
    }
}

/// `e164 customer remove`.
struct CustomerRemove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Remove a customer that has no numbers, and close its accounts.",
        discussion: """
            Before you remove a customer, move its numbers to another customer, or clear their customer field, as \
            the first command does.

            Example:
              e164 order place update --customer A-1077 --set customer=
              e164 customer remove A-1077
            """
    )

    @Argument(help: "The customer's ID, or your own reference for the customer.")
    var customer: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        let question = "Remove \(customer)? The customer's users will no longer be able to log in."
        try await options.run(\.customers.remove, customer, id: "id", asking: question)
    }
}
