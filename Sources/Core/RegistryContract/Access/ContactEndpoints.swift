import Numbering

/// The endpoints for subscribers' contacts.
public struct ContactEndpoints: EndpointGroup {
    public let show = Endpoint<String, API.NoQuery, API.Contacts>(
        .get, "/v1/numbers/{number}/contact", "Show a subscriber's contact information", .returnsVersion,
        problems: [.number, .rule, .notAssigned, .notHolder], scope: .needs(.setContact)
    )
    /// This endpoint sends a secret code in a message, so it has no dry run.
    public let create = Endpoint<String, API.ContactDraft, API.ContactClaim>(
        .post, "/v1/numbers/{number}/contact", "Add a subscriber contact and send it a verification code",
        [.takesVersion, .returnsSecret, .hashesSecret], statuses: [202], problems: ProblemSets.contact,
        scope: .needs(.setContact)
    )
    public let verify = Endpoint<String, API.ContactCode, API.Contacts>(
        .post, "/v1/numbers/{number}/contact/verify", "Verify a subscriber contact with its code",
        [.returnsVersion, .hashesSecret], problems: ProblemSets.contact + [.wrongCode], scope: .needs(.verifyContact)
    )
    public let remove = Endpoint<(String, String), API.Nothing, API.Contacts>(
        .delete, "/v1/numbers/{number}/contact/{kind}", "Remove a subscriber's email address or phone number",
        .versioned, problems: ProblemSets.contact, scope: .needs(.removeContact)
    )
}
