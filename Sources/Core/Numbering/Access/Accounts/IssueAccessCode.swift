/// Stores a one-time code for setting a password, replacing any earlier code.
///
/// The code is issued either for an invitation from an authorized caller or for a password reset, which anyone can
/// request. The code is sent only to the user whose password is to be set.
///
/// A reset code for a number without a subscriber account is never sent, and `SetPassword` does not accept it. The
/// unsent code is still stored, because the version of a number's record is public, and an unchanged version would
/// reveal that there is no account.
package struct IssueAccessCode: Sendable {
    package var context: CommandContext
    package var purpose: OneTimeCode.Purpose
    /// The code's slow salted hash.
    package var hash: [UInt8]
    /// The subscriber's contact to send the code to, or `nil` to send the code to the subscriber's telephone number.
    /// Accounts do not use this property.
    package var contact: ContactKind?
    /// Whether a message can be delivered to the user. If no message can be delivered, an invitation works only if its
    /// code is shown to the inviter.
    package var isDeliverable = true
    package var custody = Custody.unlimited

    package init(context: CommandContext, purpose: OneTimeCode.Purpose, hash: [UInt8]) {
        self.context = context
        self.purpose = purpose
        self.hash = hash
    }

    /// Issues a one-time code for an account.
    package func decide(current: AccountRecord?, version: UInt64) -> Decision<AccountRecord> {
        let operation = operation(invitation: current?.administration ?? .manageAccounts)
        let isFirst = purpose == .invitation && current?.isInUse == false
        let lifetime = isFirst ? OneTimeCode.firstInvitationLifetime : OneTimeCode.lifetime
        return decide(current: current, version: version, operation: operation, lifetime: lifetime) { record in
            guard purpose != .invitation || context.caller.role.mayAdminister(record.role) else {
                return .denied(.roleNotPermitted(context.caller.role, operation))
            }
            guard !record.isDisabled else { return .disabled }
            return refusalOfDelivery(mayShow: mayShowCode(of: record), custody.otherCompany(of: record))
        }
    }

    /// Issues a one-time code for a number's subscriber.
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        decide(current: current, version: version, operation: operation(invitation: .inviteSubscriber)) { record in
            guard record.admitsLogIn(at: context.now) else {
                return .state(record.effectiveState(at: context.now))
            }
            // This comes first, because it is the one refusal of a reset that a stranger is told.
            let otherCompany = custody.otherCompany(of: record.ocn)
            if purpose == .passwordReset, let otherCompany { return .otherCompany(otherCompany) }
            guard contact.map({ record.contacts[$0] != nil }) ?? true else {
                return .notFound
            }
            if purpose == .invitation, let refusal = record.refusalOfInvitation(at: context.now) { return refusal }
            // An unusable password reset code must not replace a pending invitation.
            if purpose == .passwordReset, !record.admitsReset, let code = record.accessCode,
                code.purpose == .invitation, code.isUsable(at: context.now)
            {
                return .notFound
            }
            return refusalOfDelivery(mayShow: mayShowCode(of: record), otherCompany)
        }
    }

    /// Whether the inviter may see the invitation code, which would let the inviter log in as the subscriber.
    package func mayShowCode(of record: NumberRecord) -> Bool {
        record.password == nil && context.caller.refusalOfGranting(.subscriber) == nil
    }

    /// Whether the inviter may see the code, which would let the inviter log in to the account.
    ///
    /// System administrators may see the code for a staff account that is in use. Showing the code is the way to
    /// recover a password on clusters that do not send email.
    package func mayShowCode(of record: AccountRecord) -> Bool {
        let isRecovery = context.caller.role == .systemAdministrator && !record.role.isServed
        return (!record.isInUse || isRecovery) && context.caller.refusalOfGranting(record.role) == nil
    }

    private func refusalOfDelivery(mayShow: Bool, _ otherCompany: String?) -> Refusal? {
        if purpose == .invitation, mayShow { return nil }
        return otherCompany.map { .otherCompany($0) } ?? (isDeliverable ? nil : .codeUndeliverable)
    }

    private func operation(invitation: Operation) -> Operation {
        purpose == .invitation ? invitation : .setPassword
    }

    /// Whether a reset repeats the ID of one whose code has expired. All strangers share their IDs, so it is a new request.
    private func isLateReset(in record: (some LogInRecord)?) -> Bool {
        guard purpose == .passwordReset,
            let first = record?.requests.entry(for: context.requestID, of: context.requester)
        else { return false }
        return first.time.adding(milliseconds: OneTimeCode.lifetime) <= context.now
    }

    private func decide<Record: LogInRecord>(
        current: Record?,
        version: UInt64,
        operation: Operation,
        lifetime: Int64 = OneTimeCode.lifetime,
        refusal: (Record) -> Refusal?
    ) -> Decision<Record> {
        // The request digest omits the code's hash, because a new code is generated each time a client retries.
        var digest = context.digest(of: operation)
        digest.combine("code")
        digest.combine(purpose.rawValue)
        if !isLateReset(in: current), let answer = context.replay(of: operation, digest: digest, in: current) {
            return answer
        }
        guard let current else {
            return .refuse(context.denialOfNothing(operation) ?? .notFound)
        }
        if let refusal = context.denial(of: operation, resource: current.resource) ?? refusal(current)
            ?? context.mismatch(with: version, of: current.provenance)
        {
            return .refuse(refusal)
        }
        // Anyone can request a password reset, so such requests must not delay an invitation.
        if let code = current.accessCode, let until = code.replacementDelay(at: context.now),
            purpose != .invitation || code.purpose != .passwordReset
        {
            return .refuse(.rateLimited(until: until))
        }
        var record = current
        context.sign(
            &record,
            operation: operation,
            digest: digest,
            version: version,
            previous: current.provenance,
            isAttempt: purpose == .passwordReset
        )
        record.accessCode = OneTimeCode(
            purpose: purpose,
            hash: hash,
            expiresAt: record.provenance.time.adding(milliseconds: lifetime)
        )
        return .write(record)
    }
}

extension CommandContext {
    /// Returns the refusal for a missing record, without revealing its absence to an unauthorized caller.
    func denialOfNothing(_ operation: Operation) -> Refusal? {
        denial(
            of: operation,
            resource: AuthorizationTable.Resource(ocn: caller.ocn, number: caller.number, account: caller.account)
        )
    }

    /// Returns the record, after checking that it exists and that the caller may perform the operation on it.
    func existing<Record>(
        _ current: Record?,
        for operation: Operation,
        on resource: (Record) -> AuthorizationTable.Resource
    ) throws(Refusal) -> Record {
        guard let current else { throw denialOfNothing(operation) ?? .notFound }
        try require(operation, on: resource(current))
        return current
    }
}
