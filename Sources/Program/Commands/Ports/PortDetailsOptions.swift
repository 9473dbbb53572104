import ArgumentParser
import RegistryContract

/// The details that the losing carrier validates against its customer service record (CSR).
struct PortDetailsOptions: ParsableArguments {
    @Option(help: ArgumentHelp("The subscriber's name in the losing carrier's records.", valueName: "text"))
    var name: String?

    @Option(help: ArgumentHelp("The subscriber's account number with the losing carrier.", valueName: "text"))
    var account: String?

    @Option(help: ArgumentHelp("The billing ZIP or postal code.", valueName: "code"))
    var postalCode: String?

    @Option(help: ArgumentHelp("The date of the letter of authorization (LOA), such as 2026-12-24.", valueName: "day"))
    var loaDate: String?

    @Option(
        name: .customLong("documents-url"),
        help: ArgumentHelp("An HTTPS link to the LOA and a recent bill, for the losing carrier.", valueName: "url")
    )
    var documentsURL: String?

    var model: Model<API.ServiceRecordDraft> {
        Model {
            $0.name = name
            $0.accountNumber = account
            $0.postalCode = postalCode
            $0.authorizedOn = loaDate
            $0.documentsURL = documentsURL
        }
    }
}
