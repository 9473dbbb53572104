/// Makes the caller the owner of a carrier's API key, so that the key outlasts the account that created it.
package struct AdoptAPIKey: Sendable {
    private let context: CommandContext

    package init(context: CommandContext) { self.context = context }

    /// Decides the outcome from the API key's current record and version.
    package func decide(current: APIKeyRecord, version: UInt64) -> Decision<APIKeyRecord> {
        var digest: RequestDigest = context.digest(of: .manageAPIKeys)
        digest.combine("adopt")
        return context.decideOnce(.manageAPIKeys, digest, in: current, version: version) { () throws(Refusal) in
            let caller: Caller = context.caller
            try context.require(.manageAPIKeys, on: .init(ocn: current.ocn))
            // A stolen key could otherwise bring back one with more scopes.
            guard let account = caller.account, caller.keyID == nil else {
                throw .invalid("adopt", "", "needs a person's login, and not an API key")
            }
            guard current.ocn != nil, caller.role.mayGrant(current.role), current.isUsable(at: context.now) else {
                throw .invalid(
                    "adopt",
                    "",
                    "needs a carrier's key that is not revoked or expired, with a role that you can grant"
                )
            }
            try refuse(context.mismatch(with: version))
            var record: APIKeyRecord = current
            record.owner = account
            return .write(record)
        }
    }
}
