import HTTPTypes

extension HTTPFields {
    /// As the subscript, which joins values even where there is one: on every request's way that took longer than its decision.
    func value(_ name: HTTPField.Name) -> String? {
        let wanted = name.canonicalName
        var found: String?
        for field in self where field.name.canonicalName.utf8.count == wanted.utf8.count {
            guard field.name.canonicalName == wanted else { continue }
            guard found == nil else { return self[name] }
            found = field.value
        }
        return found
    }
}

extension HTTPField.Name {
    static let idempotencyKey = known("Idempotency-Key")
    /// Set where a request took effect at an earlier attempt.
    static let idempotencyReplayed = known("Idempotency-Replayed")
    /// Set where nothing was written because that was asked.
    static let dryRun = known("Dry-Run")
    static let requestID = known("Request-Id")

    static func known(_ name: String) -> HTTPField.Name {
        guard let name = HTTPField.Name(name) else { preconditionFailure("\(name) is a valid header name") }
        return name
    }
}
