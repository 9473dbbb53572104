/// Takes back the removal of a customer that got a number or a port at the same moment.
package struct RestoreCustomer: Sendable {
    private let context: CommandContext

    package init(context: CommandContext) {
        self.context = context
    }

    /// Decides the outcome from the customer's current record and version.
    package func decide(current: CustomerRecord?, version: UInt64) -> Decision<CustomerRecord> {
        guard var record = current else { return .refuse(.notFound) }
        guard record.isRestorable else { return .repeated(record) }
        record.isRemoved = false
        // A retry of the removal must not be told that it has succeeded.
        let removal = version - record.provenance.trailingAttempts
        record.requests = RequestRing(record.requests.entries.filter { $0.version != removal })
        record.provenance = context.provenance(of: .manageCustomers, after: record.provenance)
        return .write(record)
    }
}

extension CustomerRecord {
    /// Whether the latest change was a removal by the carrier, and not a merger or an erasure.
    package var isRestorable: Bool { isRemoved && provenance.operation == .manageCustomers }
}
