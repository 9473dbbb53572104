/// Bulk work: requests with consecutive IDs, which start as the cluster has room for them.
public struct Batch: Sendable {
    let first: UInt64
    let items: [(key: RegisterKey, change: Change)]
    let isRead: Bool
    /// How many microseconds the batch may take. It gets longer if work keeps moving.
    let timeout: UInt64

    package init(first: UInt64, _ items: [(key: RegisterKey, change: Change)], isRead: Bool, timeout: UInt64) {
        (self.first, self.items, self.isRead, self.timeout) = (first, items, isRead, timeout)
    }
}
