/// The data that the gaining carrier provides for the losing carrier's customer service record (CSR) validation.
///
/// The details are the subscriber's personal data, so only the port's two carriers and system administrators can see
/// them. Source: 47 CFR 52.36(b) for the fields that can be validated.
package struct PortDetails: Hashable, Sendable {
    /// The subscriber's name at the losing carrier.
    package private(set) var name: String?
    package var accountNumber: String?
    /// The postal code on the subscriber's bill.
    package private(set) var postalCode: String?
    /// The date of the letter of authorization (LOA), such as `2026-12-24`.
    package private(set) var authorizedOn: String?
    /// An HTTPS link to the LOA and a recent bill. The registry stores no documents and never follows the link.
    package private(set) var documentsURL: String?
    /// The losing carrier's remarks on rejecting or disputing a single port. They often quote the details, so they are
    /// shown and erased with them. A port order has an `answer` of its own.
    package var answer: String?
    /// The carriers' remarks, oldest first. They are shown and erased with the details too.
    package var conversation: [PortRemark] = []
    /// How often the details were corrected while the port awaited an answer.
    package var corrections: UInt32 = 0

    /// Each correction is another guess at an account number, and gives the losing carrier more time.
    package static let correctionLimit: UInt32 = 3

    /// The maximum length of a carrier's remarks.
    package static let remarksLength = 500

    /// An empty set of details.
    package static let none = PortDetails()

    private init() {}

    /// Validates the details. Empty texts are treated as absent.
    ///
    /// - Throws: `FieldError` with the API name of the invalid field.
    package init(
        name: String? = nil,
        accountNumber: String? = nil,
        postalCode: String? = nil,
        authorizedOn: String? = nil,
        documentsURL: String? = nil
    ) throws(FieldError) {
        self.name = try Self.text(name, "name", atMost: 100)
        self.accountNumber = try Self.text(accountNumber, "accountNumber", atMost: 40)
        self.postalCode = try Self.text(postalCode, "postalCode", atMost: 12)
        let day = try Self.text(authorizedOn, "authorisedOn", atMost: 10)
        if let day, CivilDate(day) == nil {
            throw FieldError(field: "authorisedOn", value: day, rule: "must be a date, such as 2026-12-24")
        }
        self.authorizedOn = day
        let link = try Self.text(documentsURL, "documentsURL", atMost: 500)
        if let link, !link.hasPrefix("https://") || link == "https://" || link.contains(where: \.isWhitespace) {
            throw FieldError(field: "documentsURL", value: link, rule: "must be a link that starts with https://")
        }
        self.documentsURL = link
    }

    /// Validates stored details, in the order of their fields. Sealed texts were validated before they were sealed.
    package init(stored texts: [String?]) throws(FieldError) {
        let plain = texts.map { $0?.unlessSealed }
        try self.init(
            name: plain[0],
            accountNumber: plain[1],
            postalCode: plain[2],
            authorizedOn: plain[3],
            documentsURL: plain[4]
        )
        answer = try Self.text(plain[5], "answer", atMost: Self.remarksLength)
        guard plain != texts else { return }
        (name, accountNumber, postalCode) = (texts[0], texts[1], texts[2])
        (authorizedOn, documentsURL, answer) = (texts[3], texts[4], texts[5])
    }

    /// Returns these details with every missing one taken from `earlier`.
    package func completed(from earlier: PortDetails) -> PortDetails {
        var details = self
        details.name = name ?? earlier.name
        details.accountNumber = accountNumber ?? earlier.accountNumber
        details.postalCode = postalCode ?? earlier.postalCode
        details.authorizedOn = authorizedOn ?? earlier.authorizedOn
        details.documentsURL = documentsURL ?? earlier.documentsURL
        return details
    }

    /// Replaces the details that `given` has, and keeps what the carriers have said about them.
    mutating func correct(with given: PortDetails) {
        var details = given.completed(from: self)
        (details.answer, details.conversation, details.corrections) = (answer, conversation, corrections)
        self = details
    }

    /// Corrects the details of a port that awaits its answer, and returns whether anything has changed.
    mutating func count(correction given: PortDetails) throws(Refusal) -> Bool {
        let former: PortDetails = self
        correct(with: given)
        guard self != former else { return false }
        guard corrections < Self.correctionLimit else {
            let rule: String =
                "can't be corrected more than \(Self.correctionLimit) times; cancel the port and request it again"
            throw .invalid("details", "", rule)
        }
        corrections += 1
        return true
    }

    /// The details without the conversation and the count of corrections.
    package var withoutConversation: PortDetails {
        var details = self
        (details.conversation, details.corrections) = ([], 0)
        return details
    }

    /// Whether a request with these details can be rejected for `cause`. A port cannot be rejected for a mismatch in a
    /// field that the request did not provide.
    ///
    /// `hasPasscode` indicates whether the subscriber's PIN was provided.
    package func permits(_ cause: PortCause, hasPasscode: Bool = false) -> Bool {
        switch cause {
        case .accountNumberMismatch: accountNumber != nil
        case .postalCodeMismatch: postalCode != nil
        case .passcodeMismatch: hasPasscode
        default: true
        }
    }

    /// The cause for rejecting a number that belongs to somebody other than these details describe.
    package var causeOfMismatch: PortCause { accountNumber == nil ? .notAuthorised : .accountNumberMismatch }

    /// Validates a single line of text that the two carriers exchange. Returns `nil` if the text is empty.
    package static func text(_ text: String?, _ field: String, atMost count: Int) throws(FieldError) -> String? {
        guard let text, !text.isEmpty else {
            return nil
        }
        if let rule = FieldText.problem(in: text, length: 1...count) {
            throw FieldError(field: field, value: text, rule: rule)
        }
        return FieldText.withPlainSpaces(text)
    }

    /// Adds the details to a request digest. Empty details add nothing, so that a request without details has the same
    /// digest as in older releases.
    func combine(into digest: inout RequestDigest) {
        guard self != .none else {
            return
        }
        for text in [name, accountNumber, postalCode, authorizedOn] {
            digest.combine(private: text)
        }
        if let documentsURL { digest.combine(private: documentsURL) }
    }
}
