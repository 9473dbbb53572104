/// Records a login attempt and decides whether it succeeds.
///
/// The password is compared before the command runs, because hashing is slow and decisions must be fast. Attempts on
/// one record are processed one at a time. If 1,000 wrong guesses arrive at once, even on different nodes, five are
/// counted and the lockout rejects the others. The node must generate the request ID, so that a client cannot reuse an
/// ID to try many passwords as a single request.
package struct LogIn: Sendable {
    package var context: CommandContext
    /// The hash that the password was compared with, or `nil` if the record had no password.
    package var comparedHash: [UInt8]?
    package var isCorrect: Bool

    package init(context: CommandContext, comparedHash: [UInt8]?, isCorrect: Bool) {
        self.context = context
        self.comparedHash = comparedHash
        self.isCorrect = isCorrect
    }

    /// Decides the outcome from the user's current account or number record and its version (`nil` and 0 if there is no
    /// record).
    ///
    /// A wrong password is always recorded before the caller learns that it was wrong. A correct password is recorded
    /// only when it resets the count of failed attempts.
    package func decide<Record: LogInRecord>(current: Record?, version: UInt64) -> Decision<Record> {
        let digest = context.digest(of: .logIn)
        return context.decideOnce(.logIn, digest, in: current, version: version, isAttempt: true) {
            () throws(Refusal) in
            // Attempts are counted even if the user has no password. The version of a number's record is public, and an
            // unchanged version would reveal that no password is set.
            guard let current, current.password == comparedHash, comparedHash != nil || !isCorrect,
                current.admitsLogIn(at: context.now)
            else {
                throw .wrongCredentials
            }
            try context.require(.logIn, on: current.resource)
            if let until = current.passwordAttempts.lockOut(at: context.now) {
                throw .lockedOut(until: until)
            }
            guard !isCorrect || current.passwordAttempts != .none else {
                return .repeated(current)
            }
            var record = current
            if isCorrect {
                record.passwordAttempts = .none
            } else {
                record.passwordAttempts.fail(at: context.time(after: record))
            }
            return .write(record)
        }
    }
}
