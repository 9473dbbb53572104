extension Provenance {
    /// Returns the provenance without the details about the change's author that `reader` is not allowed to see.
    ///
    /// The author, the request ID and the source file are shown or withheld together, because the author chooses the
    /// request ID and the file name, and either could identify the author.
    ///
    /// - Parameters:
    ///   - reader: The caller who is reading the history or the change feed.
    ///   - author: The account or API key that `actor` names; `nil` if `actor` is neither an account nor an API key.
    /// - Returns: The unchanged provenance if `reader` may see the author, and otherwise a copy that identifies the
    ///   author only by role or, for a carrier's staff, by OCN.
    package func visible(to reader: Caller, author: Caller?) -> Provenance {
        isAttributed(to: reader, author: author) ? self : withholding(author)
    }

    package func withholding(_ author: Caller?) -> Provenance {
        var shown = self
        shown.actor = author?.carrier.map { "OCN \($0)" } ?? role.words
        shown.requestID = Self.withheld
        shown.source = nil
        return shown
    }

    private func isAttributed(to reader: Caller, author: Caller?) -> Bool {
        switch role {
        case .subscriber:
            // The actor of a sign-up is the subscriber's email address, which is private, so show the actor only if it
            // is a telephone number.
            TelephoneNumber(e164: actor) != nil
        case .customer:
            author.map { reader.isCarrier($0.ocn) || $0.customer != nil && $0.customer == reader.customer } ?? false
        case .carrier, .ocnManager:
            NumberProperty.provenance.access.admits(
                reader,
                with: author.map { Stake(of: reader, in: $0.ocn) } ?? Stake()
            )
        case .systemAdministrator, .auditor:
            // Nodes and API keys are not people, so their names are not personal data.
            reader.role.isForAllCarriers || MailAddress(actor) == nil
        }
    }

    private static let withheld: RequestID = {
        guard let id = RequestID("withheld") else { preconditionFailure("a word is a request ID") }
        return id
    }()
}
