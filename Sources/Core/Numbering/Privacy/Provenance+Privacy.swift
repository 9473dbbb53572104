extension Provenance {
    /// Who made the change, as far as a reader may know.
    ///
    /// The author, the request ID and the source file are shown or withheld together, because the author chooses the other two.
    ///
    /// - Parameters:
    ///   - reader: Who reads the history or the change feed.
    ///   - author: The account or API key that `actor` names; `nil` if it names neither.
    /// - Returns: This provenance, or one that gives only the author's role and, for a carrier's staff, the OCN.
    public func visible(to reader: Caller, author: Caller?) -> Provenance {
        guard !isAttributed(to: reader, author: author) else { return self }
        var shown = self
        shown.actor = author?.carrier.map { "OCN \($0)" } ?? role.words
        shown.requestID = Self.withheld
        shown.source = nil
        return shown
    }

    private func isAttributed(to reader: Caller, author: Caller?) -> Bool {
        switch role {
        case .subscriber:
            // A sign-up is recorded under its email address, which is a contact.
            TelephoneNumber(e164: actor) != nil
        case .customer:
            author.map { reader.isCarrier($0.ocn) || $0.customer != nil && $0.customer == reader.customer } ?? false
        case .carrier, .ocnManager:
            NumberProperty.provenance.access.admits(reader, with: Stake(isCarrier: reader.isCarrier(author?.ocn)))
        case .systemAdministrator, .auditor:
            // The registry's nodes and API keys are not people.
            reader.role.isForAllCarriers || MailAddress(actor) == nil
        }
    }

    private static let withheld: RequestID = {
        guard let id = RequestID("withheld") else { preconditionFailure("a word is a request ID") }
        return id
    }()
}
