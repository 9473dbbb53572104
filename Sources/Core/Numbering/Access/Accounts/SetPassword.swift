/// Sets a password, given either a code that was sent to the user or the current password.
///
/// As in `LogIn`, the submitted code or password is compared before the command runs, and the node must generate the
/// request ID. Setting the password ends all sessions, clears any lockout and invalidates any unused one-time code.
package struct SetPassword: Sendable {
    /// Whether the user submitted a one-time code or the current password.
    package enum Proof: Sendable {
        case accessCode
        case password

        /// The refusal for a proof that is wrong.
        package var refusal: Refusal {
            switch self {
            case .accessCode: .wrongCode
            case .password: .wrongCredentials
            }
        }
    }

    package var context: CommandContext
    package var proof: Proof
    /// The hash that the submitted code or password was compared with, or `nil` if the record had no such hash.
    package var comparedHash: [UInt8]?
    package var isCorrect: Bool
    /// The new password's hash.
    package var newHash: [UInt8]

    package init(
        context: CommandContext,
        proof: Proof,
        comparedHash: [UInt8]?,
        isCorrect: Bool,
        newHash: [UInt8]
    ) {
        self.context = context
        self.proof = proof
        self.comparedHash = comparedHash
        self.isCorrect = isCorrect
        self.newHash = newHash
    }

    /// Decides the outcome from the user's current account or number record and its version (`nil` and 0 if there is no
    /// record).
    ///
    /// A wrong code or password is recorded because it counts as an attempt. To tell whether the password was set,
    /// check whether the resulting record contains `newHash`.
    package func decide<Record: LogInRecord>(current: Record?, version: UInt64) -> Decision<Record> {
        let digest = context.digest(of: .setPassword)
        if let answer = context.replay(of: .setPassword, digest: digest, in: current) {
            return answer
        }
        guard let current else {
            return .refuse(proof.refusal)
        }
        if let refusal = refusal(by: current) {
            return .refuse(refusal)
        }
        var record = current
        let isGranted = isCorrect && opens(current)
        let time = max(context.now, current.updatedAt)
        if isGranted { replacePassword(of: &record, at: time) } else { countFailure(in: &record, at: time) }
        context.sign(
            &record,
            operation: .setPassword,
            digest: digest,
            version: version,
            previous: current.provenance,
            isAttempt: !isGranted
        )
        return .write(record)
    }

    private func refusal(by current: some LogInRecord) -> Refusal? {
        if let denial = context.denial(of: .setPassword, resource: current.resource) {
            return denial
        }
        guard current.admitsLogIn(at: context.now), let comparedHash else {
            return proof.refusal
        }
        switch proof {
        case .accessCode:
            guard let code = current.accessCode, code.isUsable(at: context.now), code.hash == comparedHash else {
                return proof.refusal
            }
            // Anyone can send this request, so the response must not reveal that the number has a pending port.
            return code.purpose == .invitation && current.refusalOfInvitation(at: context.now) != nil
                ? proof.refusal : nil
        case .password:
            if let until = current.passwordAttempts.lockOut(at: context.now) {
                return .lockedOut(until: until)
            }
            return current.password == comparedHash ? nil : proof.refusal
        }
    }

    /// Whether the stored one-time code may be used to set the password. A reset code is treated as wrong if the user
    /// is not allowed to reset the password. Earlier releases sent reset codes even to users who were not allowed to
    /// reset their password.
    private func opens(_ record: some LogInRecord) -> Bool {
        proof == .password || record.admitsReset || record.accessCode?.purpose != .passwordReset
    }

    private func countFailure(in record: inout some LogInRecord, at time: Timestamp) {
        switch proof {
        case .accessCode: record.accessCode?.triesLeft -= 1
        case .password: record.passwordAttempts.fail(at: time)
        }
    }

    private func replacePassword(of record: inout some LogInRecord, at time: Timestamp) {
        if proof == .accessCode { record.noteCodeRedeemed(at: time) }
        record.replacePassword(by: newHash)
        record.accessCode = nil
    }
}
