/// Replaces the recovery code of the caller's own account.
package struct SetRecoveryCode: Sendable {
    package var context: CommandContext
    /// The SHA-256 hash of the new code.
    package var hash: [UInt8]

    package init(context: CommandContext, hash: [UInt8]) {
        self.context = context
        self.hash = hash
    }

    /// Decides the outcome from the account's current record and version (`nil` and 0 if it has no record).
    package func decide(current: AccountRecord?, version: UInt64) -> Decision<AccountRecord> {
        var digest = context.digest(of: .setPasskey)
        digest.combine("recovery code")
        return context.decideOnce(.setPasskey, digest, in: current, version: version) { () throws(Refusal) in
            guard let current, !current.isDisabled, !current.passkeys.isEmpty else { throw .notFound }
            try context.require(.setPasskey, on: current.resource)
            var record = current
            record.recoveryCode = hash
            return .write(record)
        }
    }
}
