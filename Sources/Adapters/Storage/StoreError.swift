/// Why a store can't be used. The message says what an operator should do.
public struct StoreError: Error, Hashable, Sendable, CustomStringConvertible {
    public enum Code: Hashable, Sendable {
        /// The directory is missing or empty.
        case missing
        /// The directory has contents but is not a complete store.
        case notAStore
        /// `Store.format` was given a directory that is not empty.
        case notEmpty
        /// The store belongs to another cluster or another node.
        case wrongIdentity
        /// The store was written by a later version of this program.
        case newerFormat
        /// Another process, or another part of this one, has the store open.
        case inUse
        /// The data on disk differs from what was written.
        case corrupted
        /// An earlier write failed, so the disk may not hold everything that was acknowledged.
        case failedBefore
        /// The disk is too full to open the store.
        case noRoom
        /// A system call failed.
        case system
        /// The write queue has exceeded its limit.
        case overflow
        /// A store can't be copied for a new node. Both stores remain usable.
        case uncopyable
    }

    public let code: Code
    public let message: String
    /// The error from the disk or the database. The text is empty if the error comes from one of the store's own
    /// checks.
    public let cause: String

    public init(_ code: Code, _ message: String, cause: String = "") {
        self.code = code
        self.message = message
        self.cause = cause
    }

    public var description: String { message }
}
