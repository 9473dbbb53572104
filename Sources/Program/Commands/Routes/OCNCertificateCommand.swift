import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 ocn certificate`.
struct OCNCertificateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "certificate",
        abstract: "Manage a carrier's STIR/SHAKEN call signing certificates.",
        subcommands: [
            OCNCertificateAdd.self, OCNCertificateList.self, OCNCertificateShow.self, OCNCertificateRemove.self,
            OCNCertificateHistory.self,
        ]
    )

    static func printer(_ output: OutputOptions) -> RecordPrinter {
        RecordPrinter("fingerprint", columns: ["status", "notAfter", "url"], output)
    }

    /// Prints a certificate. The table format omits the PEM text, which is available at the certificate's URL.
    static func show(_ certificate: Model<API.SigningCertificate>, _ output: OutputOptions) {
        var shown = certificate
        if output.format == .table { shown[json: \.pem] = nil }
        printer(output).show(shown)
    }
}

/// `e164 ocn certificate add`.
struct OCNCertificateAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Add a call signing certificate. The carrier's existing certificates remain active.",
        discussion: """
            The certificate's TNAuthList must contain only one entry: a service provider code that matches the OCN. \
            When you sign calls, set the x5u header to the URL that this command prints. To rotate certificates, add \
            the new one, start signing with it, and remove the old one a day later.

            Example:
              e164 ocn certificate add 9104 shaken.pem
            """
    )

    @Argument(help: "The OCN, such as 9104 or 073H.")
    var ocn: String

    @Argument(
        help: ArgumentHelp("The certificate and its chain, in PEM, DER or .p7b format.", valueName: "file"),
        completion: .file(extensions: ["pem", "crt", "cer", "der", "p7b"])
    )
    var file: String

    @OptionGroup var write: WriteOptions

    func run() async throws {
        let chain = try CertificateFile.read(file)
        try await write.run { client in
            let added = try await client.v1.certificates.create(ocn, id: write.request.id) { $0.certificate = chain }
            OCNCertificateCommand.show(added, write.output)
        }
    }
}

/// `e164 ocn certificate list`.
struct OCNCertificateList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List a carrier's active certificates and their x5u URLs.",
        example: "e164 ocn certificate list 9104"
    )

    @Argument(help: "The OCN, such as 9104 or 073H.")
    var ocn: String

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            try await OCNCertificateCommand.printer(output).list(client.v1.certificates.list.pages(ocn))
        }
    }
}

/// `e164 ocn certificate show`.
struct OCNCertificateShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a certificate.",
        example: "e164 ocn certificate show 9104 7f0c2a91"
    )

    @Argument(help: "The OCN, such as 9104 or 073H.")
    var ocn: String

    @Argument(help: "The certificate's fingerprint, or a prefix of at least 8 hex digits.")
    var fingerprint: String

    @OptionGroup var show: ShowOptions

    func run() async throws {
        try await show.run(\.certificates.show, (ocn, fingerprint), printing: OCNCertificateCommand.show)
    }
}

/// `e164 ocn certificate remove`.
struct OCNCertificateRemove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Permanently remove a certificate and add it to the revocation list.",
        example: "e164 ocn certificate remove 9104 7f0c2a91"
    )

    @Argument(help: "The OCN, such as 9104 or 073H.")
    var ocn: String

    @Argument(help: "The certificate's fingerprint, or a prefix of at least 8 hex digits.")
    var fingerprint: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        try await options.run { client in
            let question = "Remove the certificate? Calls signed with it will be rejected."
            let removed = try await options.send(client.v1.certificates.remove, (ocn, fingerprint), asking: question)
            OCNCertificateCommand.show(removed, options.output)
        }
    }
}

/// `e164 ocn certificate history`.
struct OCNCertificateHistory: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show who added a certificate and who removed it.",
        example: "e164 ocn certificate history 9104 7f0c2a91"
    )

    @Argument(help: "The OCN, such as 9104 or 073H.")
    var ocn: String

    @Argument(help: "The certificate's fingerprint, or a prefix of at least 8 hex digits.")
    var fingerprint: String

    @OptionGroup var table: TableHistoryOptions

    func run() async throws { try await table.run(\.certificates.history, (ocn, fingerprint)) }
}
