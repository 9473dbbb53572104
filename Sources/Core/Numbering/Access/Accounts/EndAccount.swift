/// Disables an account that another company may be able to use, and removes every way to log in to it. Enabling it
/// again therefore gives nobody access until its user is invited.
package struct EndAccount: Sendable {
    private let context: CommandContext
    /// The account's `sessionGeneration` when it was found. Ending it changes that, so a late repeat has no effect.
    private let generation: UInt32

    package init(context: CommandContext, generation: UInt32) {
        (self.context, self.generation) = (context, generation)
    }

    package func decide(current: AccountRecord?, version: UInt64) -> Decision<AccountRecord> {
        guard var record = current else { return .refuse(.notFound) }
        guard !record.hasEnded, record.sessionGeneration == generation else { return .repeated(record) }
        if let denial = context.denial(of: record.administration, resource: record.resource) { return .refuse(denial) }
        (record.password, record.passkeys, record.recoveryCode, record.providerName) = (nil, [], nil, nil)
        (record.accessCode, record.isDisabled) = (nil, true)
        record.sessionGeneration &+= 1
        record.provenance = context.provenance(of: record.administration, after: record.provenance)
        return .write(record)
    }
}

extension AccountRecord {
    package var hasEnded: Bool { isErased || isDisabled && !isInUse && accessCode == nil && recoveryCode == nil }
}
