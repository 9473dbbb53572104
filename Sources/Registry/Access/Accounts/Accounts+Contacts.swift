import Numbering
import Replication
import Wire

extension Accounts {
    /// Returns a number's contacts from a quorum read, for its subscriber, its carrier and system administrators.
    ///
    /// A pending contact whose verification code is no longer usable is omitted.
    package func contacts(
        of number: TelephoneNumber,
        caller: Caller
    ) async throws(RequestFailure) -> Versioned<SubscriberContacts> {
        try refuse(records.earlyDenial(of: .setContact, number, caller))
        let entry = try await numbers.held(number)
        guard records.denial(of: .setContact, caller: caller, resource: entry.record.resource) == nil else {
            throw .rejected(.notHolder)
        }
        let sealed: SubscriberContacts.Sealed = entry.record.contacts.sealed
        try refuse([sealed.mail, sealed.telephone].compactMap { $0.flatMap(records.refusal(ofReading:)) }.first)
        return entry.map { shown($0.contacts) }
    }

    /// Sets a subscriber's contact address and sends a verification code to it. The contact takes effect once it has
    /// been verified.
    ///
    /// - Returns: The code's expiration time, never the code itself.
    package func setContact(
        of number: TelephoneNumber,
        to address: ContactAddress,
        _ request: RegistryRequest,
        from origin: RequestOrigin
    ) async throws(RequestFailure) -> IssuedCode {
        try refuse(records.earlyDenial(of: .setContact, number, request.caller))
        let recipient = MessageRecipient(address)
        guard messenger.reaches(recipient) else {
            let rule = "cannot be reached; this node is not configured to send that kind of message"
            throw .invalid(address.kind.rawValue, rule: rule)
        }
        // Rate-limit the messages that each contact address receives, no matter how many phone numbers the caller has.
        try secrets.refuseOften(.code, .number(number), origin)
        try secrets.refuseOften("code to \(address)")
        let code = AccessCode(identifiers: records.identifiers)
        let hash = try await secrets.hasher.hash(code.secret)
        let set = SetContact(context: records.context(request), number: number, address: address, hash: hash)
        let entry = try await records.run(RegisterKeys.key(number), set.decide)
        let claim = entry.record.contacts.claim
        let expiresAt = claim?.code.expiresAt ?? records.now
        // If the stored hash differs, another attempt of this request has already generated and sent the code.
        if let claim, claim.code.hash == hash {
            messenger.send(.accessCode(code: code.text, expires: expiresAt), to: recipient)
        }
        return IssuedCode(expiresAt: expiresAt, code: nil, isReplay: entry.isReplay)
    }

    /// Verifies a subscriber's contact address with the code that was sent to it.
    ///
    /// A wrong code counts toward the limit on attempts. `.wrongCode` does not reveal whether a verification is
    /// pending.
    package func verifyContact(
        of number: TelephoneNumber,
        code text: String,
        by caller: Caller,
        from origin: RequestOrigin
    ) async throws(RequestFailure) -> Versioned<SubscriberContacts> {
        try refuse(records.earlyDenial(of: .verifyContact, number, caller))
        try secrets.refuseOften(.code, .number(number), origin)
        let start = ContinuousClock.now
        let key = RegisterKeys.key(number)
        let compared = try await records.read(key, as: NumberRecord.self)?.contacts.claim?.code.hash
        let isCorrect = try await secrets.hasher.matches(AccessCode(text)?.secret ?? "", compared)
        let verify = VerifyContact(
            context: records.context(records.ownRequest(of: caller)),
            number: number,
            comparedHash: compared,
            isCorrect: isCorrect
        )
        do throws(RequestFailure) {
            let entry = try await records.run(key, verify.decide)
            if isCorrect { return entry.map { shown($0.contacts) } }
        } catch {
            guard case .wrongCode? = error.refusal else { throw error }
        }
        await secrets.pause(since: start)
        throw .rejected(.wrongCode)
    }

    /// Removes a contact, along with any pending contact of the same kind.
    package func removeContact(
        _ kind: ContactKind,
        of number: TelephoneNumber,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<SubscriberContacts> {
        let remove = RemoveContact(context: records.context(request), number: number, kind: kind)
        return try await records.run(RegisterKeys.key(number), remove.decide).map { shown($0.contacts) }
    }

    private func shown(_ contacts: SubscriberContacts) -> SubscriberContacts {
        var contacts = contacts
        if let claim = contacts.claim, !claim.code.isUsable(at: records.now) { contacts.claim = nil }
        return contacts
    }
}

extension MessageRecipient {
    init(_ address: ContactAddress) {
        switch address {
        case .mail(let mail): self = .mail(mail, name: "")
        case .sms(let number): self = .sms(number)
        case .voice(let number): self = .voice(number)
        }
    }
}

extension NumberRecord {
    /// The recipients of notifications about the subscriber's login: the number itself and its contacts.
    var recipients: [MessageRecipient] {
        [.telephone(number)] + contacts.addresses.map { MessageRecipient($0) }
    }
}
