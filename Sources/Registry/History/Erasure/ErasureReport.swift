import Numbering
import Paxos
import Wire

/// What an erasure removed or, in a dry run, would remove.
public struct ErasureReport: Hashable, Sendable {
    /// The kinds of data that were found. Empty if there was nothing left to erase.
    public var subjects: Set<ErasureRule.Subject> = []
    /// How many versions of the record had data removed.
    public var versions = 0
    /// How many versions still have data about a former owner or a finished port.
    public var remainingVersions = 0
    /// How many accounts were erased along with a customer.
    public var accounts = 0
    /// How many other records had an erased account's email address removed.
    public var otherRecords = 0
    /// Whether a dry run ended its search for the other records early, and so counted none.
    package var lacksOtherRecords: Bool = false
    /// The record's version before the erasure.
    public var baseVersion: UInt64 = 0
    /// Whether the record is a number under a legal hold.
    package var isOnHold = false
}
