import Numbering
import Replication
import Synchronization
import Wire

/// Sign-ups that are waiting for the subscriber to verify a contact address.
///
/// Pending sign-ups are kept in this node's memory. A user who does not finish on this node within ten minutes must
/// start over, and can do so on any node.
final class PendingSubscriptions: Sendable {
    /// Identifies a sign-up by number and contact.
    struct Key: Hashable, Sendable {
        let number: TelephoneNumber
        let contact: MailAddress
    }

    /// The maximum number of pending sign-ups. When the limit is exceeded, the oldest sign-ups are dropped.
    static let capacity = 1_000

    private let entries = Mutex<[Key: OneTimeCode]>([:])

    func put(_ code: OneTimeCode, for key: Key, at now: Timestamp) {
        entries.withLock { entries in
            if entries.count >= Self.capacity {
                entries = entries.filter { $0.value.isUsable(at: now) }
                if entries.count >= Self.capacity,
                    let oldest = entries.min(by: { $0.value.expiresAt < $1.value.expiresAt })
                {
                    entries[oldest.key] = nil
                }
            }
            entries[key] = code
        }
    }

    /// Uses up one verification attempt and returns the hash of the sign-up's code, or `nil` if there is no usable
    /// code.
    func hash(for key: Key, at now: Timestamp) -> [UInt8]? {
        entries.withLock { entries in
            guard var code = entries[key], code.isUsable(at: now) else { return nil }
            code.triesLeft -= 1
            entries[key] = code
            return code.hash
        }
    }

    func remove(_ key: Key) {
        entries.withLock { $0[key] = nil }
    }
}

/// A new subscriber's request for a number from the carrier that operates this node.
public struct Subscription: Sendable {
    public var number: TelephoneNumber
    /// The carrier that operates this node.
    public var registrar: OCN
    /// The email address that receives the verification code and appears in the number's history.
    public var contact: MailAddress

    public init(number: TelephoneNumber, registrar: OCN, contact: MailAddress) {
        self.number = number
        self.registrar = registrar
        self.contact = contact
    }

    fileprivate var key: PendingSubscriptions.Key { .init(number: number, contact: contact) }

    fileprivate var caller: Caller { Caller(role: .subscriber, ocn: registrar, actor: contact.text) }
}

extension Accounts {
    /// Sends a verification code for a sign-up. The number is not reserved: the first user to complete a sign-up gets
    /// the number.
    ///
    /// The result includes the verification code only on trial installations, where messages are stored instead of
    /// sent.
    package func requestSubscription(_ subscription: Subscription, from origin: RequestOrigin)
        async throws(RequestFailure) -> IssuedCode
    {
        try secrets.refuseOften(.code, .account(subscription.contact), origin)
        if let company = try await records.custody().otherCompany(of: subscription.registrar) {
            throw .rejected(.otherCompany(company))
        }
        // If the sign-up is already known to fail, report that before asking the user for a verification code.
        let request = records.ownRequest(of: subscription.caller)
        _ = try await dryRunNumbers.allocate(subscription.number, to: subscription.registrar, changes: .none, request)
        let code = AccessCode(identifiers: records.identifiers)
        let hash = try await secrets.hasher.hash(code.secret)
        let now = records.now
        let expiresAt = now.adding(milliseconds: OneTimeCode.lifetime)
        subscriptions.put(
            OneTimeCode(purpose: .contact, hash: hash, expiresAt: expiresAt),
            for: subscription.key,
            at: now
        )
        messenger.send(.accessCode(code: code.text, expires: expiresAt), to: .mail(subscription.contact, name: ""))
        return IssuedCode(expiresAt: expiresAt, code: messenger is DevelopmentOutbox ? code : nil)
    }

    /// Completes a sign-up: checks the code, allocates the number and sets the login password.
    ///
    /// `request` supplies the form's request ID. The caller in `request` is ignored.
    package func subscribe(
        _ subscription: Subscription,
        code text: String,
        password: String,
        changes: NumberChanges,
        id: RequestID,
        from origin: RequestOrigin
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        let name = LogInName.number(subscription.number)
        try refuse(PasswordRule.refusal(of: password, for: name))
        try secrets.refuseOften(.code, .account(subscription.contact), origin)
        let start = ContinuousClock.now
        let compared = subscriptions.hash(for: subscription.key, at: records.now)
        let isRight = try await secrets.hasher.matches(AccessCode(text)?.secret ?? "", compared)
        guard isRight, compared != nil else {
            await secrets.pause(since: start)
            throw .rejected(.wrongCode)
        }
        let newHash = try await secrets.hasher.hash(password)
        // Reveal that the email address already has a number only now, after the user has proven ownership of the
        // address.
        guard await !hasNumber(subscription.contact, besides: subscription.number) else {
            throw .rejected(.denied(.quotaReached))
        }
        // The password is set as part of the allocation, because a subscriber cannot use a password reset to recover a
        // number that has no password.
        let taken = try await numbers.allocate(
            subscription.number,
            to: subscription.registrar,
            changes: changes,
            contact: subscription.contact,
            password: newHash,
            RegistryRequest(id: id, caller: subscription.caller)
        )
        subscriptions.remove(subscription.key)
        return taken
    }

    /// Whether this node knows of a number whose subscriber has verified this email address. See rule A2 of
    /// `docs/concepts/RULES.md`.
    private func hasNumber(_ mail: MailAddress, besides wanted: TelephoneNumber) async -> Bool {
        // Sign-ups on several nodes at once can each pass this check. Each needs its own verification code, and counts
        // against the registrar's quota if the number is in the open pool.
        let start = RegistryIndex.numbers(byContact: mail)
        let rows = await records.registers.scan(index: start).first(100)
        return rows.contains { row in
            guard let number = TelephoneNumber(utf8: row[start.count...]), number != wanted,
                let record = records.local(RegisterKeys.key(number), as: NumberRecord.self)?.record
            else { return false }
            return record.contacts.mail?.address == .mail(mail) && record.admitsLogIn(at: records.now)
        }
    }
}
