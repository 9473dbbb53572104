/// Replaces the recovery code of the caller's own account.
public struct SetRecoveryCode: Sendable {
    public var context: CommandContext
    /// The SHA-256 hash of the new code.
    public var hash: [UInt8]

    public init(context: CommandContext, hash: [UInt8]) {
        self.context = context
        self.hash = hash
    }

    /// Decides the outcome from the account's current record and version (`nil` and 0 if it has no record).
    public func decide(current: AccountRecord?, version: UInt64) -> Decision<AccountRecord> {
        var digest = context.digest(of: .setPasskey)
        digest.combine("recovery code")
        if let answer = context.replay(of: .setPasskey, digest: digest, in: current) { return answer }
        guard let current, !current.isDisabled, !current.passkeys.isEmpty else { return .refuse(.notFound) }
        if let denial = context.denial(of: .setPasskey, resource: current.resource) { return .refuse(denial) }
        var record = current
        context.sign(&record, operation: .setPasskey, digest: digest, version: version, previous: current.provenance)
        record.recoveryCode = hash
        return .write(record)
    }
}
