/// The synchronous reads that a replica makes from its store during a step.
public protocol StoreReader {
    /// Returns the register's durable row, or `nil` if this node has never accepted a version of it.
    ///
    /// The result must reflect every write that was reported durable. A row that fails its checksum must stop the
    /// process, and must never be reported as missing or as an older version.
    func register(_ key: RegisterKey) -> StoredRegister?
    /// Returns the rows for `keys` in the same order, using a single batched lookup if the store supports it.
    func registers(_ keys: [RegisterKey]) -> [StoredRegister?]
    /// Returns the registers in `range` that have a row, or `nil` if there are too many to list within a step. The
    /// result must reflect every write that was reported durable.
    func touched(in range: RegisterRange) -> RangeMap?
}

extension StoreReader {
    public func registers(_ keys: [RegisterKey]) -> [StoredRegister?] { keys.map(register) }
}
