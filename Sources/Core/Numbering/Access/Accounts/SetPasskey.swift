/// Adds a passkey to the caller's own account. The device's response must be verified before running this command.
package struct AddPasskey: Sendable {
    package var context: CommandContext
    /// The passkey to add. The passkey's `createdAt` is replaced by the time of the change.
    package var passkey: Passkey
    package var proof: Proof

    /// What entitles the user to add a passkey.
    package enum Proof: Hashable, Sendable {
        case session
        /// The password alone, which is enough only for the first passkey.
        case password
        /// The password and the recovery code with this hash. Adding the passkey uses up the code.
        case recoveryCode([UInt8])
    }

    package init(context: CommandContext, passkey: Passkey, proof: Proof = .session) {
        self.context = context
        self.passkey = passkey
        self.proof = proof
    }

    /// Decides the outcome from the account's current record and version (`nil` and 0 if it has no record).
    package func decide(current: AccountRecord?, version: UInt64) -> Decision<AccountRecord> {
        var digest = context.digest(of: .setPasskey)
        digest.combine(passkey.name)
        return context.decideOnce(.setPasskey, digest, in: current, version: version) { () throws(Refusal) in
            guard let current, !current.isDisabled else { throw .notFound }
            try context.require(.setPasskey, on: current.resource)
            if let problem = FieldText.problem(in: passkey.name, length: 1...100) {
                throw .invalid("name", passkey.name, problem)
            }
            guard !current.passkeys.contains(where: { $0.id == passkey.id }) else { throw .exists }
            guard current.passkeys.count < Passkey.limit else {
                let rule = "would exceed the limit of \(Passkey.limit) passkeys; remove an existing passkey first"
                throw .invalid("name", passkey.name, rule)
            }
            var record = current
            switch proof {
            case .session: break
            case .password: guard current.passkeys.isEmpty else { throw .wrongCredentials }
            case .recoveryCode(let hash):
                guard current.recoveryCode == hash else { throw .wrongCredentials }
                record.recoveryCode = nil
            }
            var added = passkey
            added.createdAt = context.time(after: record)
            record.passkeys.append(added)
            return .write(record)
        }
    }
}

/// Removes one of the caller's own passkeys, or all passkeys of another user who has lost them.
package struct RemovePasskeys: Sendable {
    package var context: CommandContext
    /// The passkey to remove. `nil` removes all of the account's passkeys, which requires permission to manage the
    /// account.
    package var id: [UInt8]?

    package init(context: CommandContext, id: [UInt8]?) {
        self.context = context
        self.id = id
    }

    /// Decides the outcome from the account's current record and version (`nil` and 0 if it has no record).
    package func decide(current: AccountRecord?, version: UInt64) -> Decision<AccountRecord> {
        let operation: Operation = id == nil ? .manageAccounts : .setPasskey
        var digest = context.digest(of: operation)
        digest.combine(id.map { "passkey \($0)" } ?? "passkeys")
        return context.decideOnce(operation, digest, in: current, version: version) { () throws(Refusal) in
            let current = try context.existing(current, for: operation, on: \.resource)
            guard id != nil || context.caller.role.mayAdminister(current.role) else {
                throw .denied(.roleNotPermitted(context.caller.role, operation))
            }
            var record = current
            record.passkeys.removeAll { id == nil || $0.id == id }
            guard record.passkeys != current.passkeys else { throw .notFound }
            if record.passkeys.isEmpty { record.recoveryCode = nil }
            // Anyone who has the lost device may be logged in with it, so end all sessions.
            record.sessionGeneration &+= id == nil ? 1 : 0
            return .write(record)
        }
    }
}
