/// Updates or removes a webhook. Properties that are `nil` are left unchanged.
package struct ChangeHook: Sendable {
    package var context: CommandContext
    package var address: WebAddress?
    package var kinds: [NumberEvent.Kind]?
    package var state: HookState?
    /// A new encrypted signing secret. The secret that it replaces stays valid for 24 hours.
    package var secret: [UInt8]?

    package init(
        context: CommandContext,
        address: WebAddress? = nil,
        kinds: [NumberEvent.Kind]? = nil,
        state: HookState? = nil,
        secret: [UInt8]? = nil
    ) {
        self.context = context
        self.address = address
        self.kinds = kinds
        self.state = state
        self.secret = secret
    }

    /// Decides the outcome from the webhook's current record and version (`nil` and 0 if it has no record).
    package func decide(current: HookRecord?, version: UInt64) -> Decision<HookRecord> {
        context.decideOnce(.manageHooks, digest, in: current, version: version) { () throws(Refusal) in
            guard let current else { throw .notFound }
            try context.require(.manageHooks, on: .init(ocn: current.ocn))
            guard current.state != .removed else { throw .notFound }
            try refuse(kinds.flatMap(HookRecord.refusal) ?? context.mismatch(with: version))
            var record = current
            apply(to: &record, at: context.time(after: record))
            return .write(record)
        }
    }

    private func apply(to record: inout HookRecord, at time: Timestamp) {
        if let address { record.url = address.text }
        if let kinds {
            let present = record.subscriptions
            record.subscriptions = HookRecord.sorted(kinds).map { kind in
                present.first { $0.kind == kind } ?? .init(kind, since: time)
            }
        }
        if let secret {
            record.formerSecret = .init(sealed: record.secret, until: time.adding(milliseconds: HookRecord.overlap))
            record.secret = secret
        }
        guard let state, state != record.state else { return }
        record.state = state
        switch state {
        // Events that occurred while the webhook was inactive are not delivered.
        case .active: record.subscriptions = record.subscriptions.map { .init($0.kind, since: time) }
        case .paused, .gone: break
        case .removed:
            record.url = ""
            record.secret = []
            record.formerSecret = nil
        }
    }

    /// The request digest, which covers whether the request sets a new signing secret, but not the secret itself.
    private var digest: RequestDigest {
        var digest = context.digest(of: .manageHooks)
        digest.combine(private: address?.text)
        digest.combine(kinds.map { HookRecord.sorted($0).map(\.rawValue).joined(separator: ",") })
        digest.combine(state?.rawValue)
        digest.combine(secret == nil ? nil : "secret")
        return digest
    }
}
