/// Creates a webhook.
package struct AddHook: Sendable {
    package var context: CommandContext
    package var id: String
    /// The carrier whose numbers the webhook covers, or `nil` for all carriers.
    package var ocn: OCN?
    package var address: WebAddress
    /// The event kinds to subscribe to: at least one, in any order.
    package var kinds: [NumberEvent.Kind]
    /// The encrypted signing secret.
    package var secret: [UInt8]

    package init(
        context: CommandContext,
        id: String,
        ocn: OCN?,
        address: WebAddress,
        kinds: [NumberEvent.Kind],
        secret: [UInt8]
    ) {
        self.context = context
        self.id = id
        self.ocn = ocn
        self.address = address
        self.kinds = kinds
        self.secret = secret
    }

    /// Decides the outcome from the webhook's current record and version (`nil` and 0 if it has no record).
    package func decide(current: HookRecord?, version: UInt64) -> Decision<HookRecord> {
        // The request digest omits the signing secret, because a new secret is generated each time a client retries.
        var digest = context.digest(of: .manageHooks)
        digest.combine(ocn?.description)
        digest.combine(private: address.text)
        for kind in HookRecord.sorted(kinds) { digest.combine(kind.rawValue) }
        return context.decideOnce(.manageHooks, digest, in: current, version: version) { () throws(Refusal) in
            try context.require(.manageHooks, on: .init(ocn: ocn))
            try refuse(HookRecord.refusal(of: kinds))
            guard current == nil else { throw .exists }
            let provenance = context.provenance(of: .manageHooks, after: nil)
            var record = HookRecord(
                id: id,
                ocn: ocn,
                url: address.text,
                subscriptions: HookRecord.sorted(kinds).map { .init($0, since: provenance.time) },
                secret: secret,
                createdAt: provenance.time,
                madeBy: context.caller.actor,
                provenance: provenance
            )
            if ocn == nil { record.company = context.caller.boundary?.company }
            return .write(record)
        }
    }
}

extension HookRecord {
    static func sorted(_ kinds: [NumberEvent.Kind]) -> [NumberEvent.Kind] {
        NumberEvent.Kind.allCases.filter(kinds.contains)
    }

    static func refusal(of kinds: [NumberEvent.Kind]) -> Refusal? {
        let names = NumberEvent.Kind.allCases.map(\.rawValue).joined(separator: ", ")
        return kinds.isEmpty
            ? .invalid("kinds", "", "must include at least one of \(names)") : nil
    }
}
