import Numbering

/// The context that accompanies every command: the caller and the request ID.
public struct RegistryRequest: Hashable, Sendable {
    public var id: RequestID
    public var caller: Caller
    /// The version that the caller expects (`If-Match`). Use 0 to require that no record exists, or `nil` to accept any
    /// version.
    public var expectedVersion: UInt64?
    /// Whether a system administrator has chosen to erase data that is under a legal hold.
    package var overridesHold = false
    /// Whether the request carries out a change that the member companies have approved.
    var isApproved = false

    public init(id: RequestID, caller: Caller, expectedVersion: UInt64? = nil) {
        self.id = id
        self.caller = caller
        self.expectedVersion = expectedVersion
    }
}
