import Numbering

/// The context that accompanies every command: the caller and the request ID.
public struct RegistryRequest: Hashable, Sendable {
    public var id: RequestID
    package var caller: Caller
    /// The version that the caller expects (`If-Match`). Use 0 to require that no record exists, or `nil` to accept any
    /// version.
    public var expectedVersion: UInt64?
    /// Whether a system administrator has chosen to erase data that is under a legal hold.
    package var overridesHold = false
    /// Whether the request carries out a change that the member companies have approved.
    var isApproved = false
    /// See `asJob`.
    var job: JobMark?

    package init(id: RequestID, caller: Caller, expectedVersion: UInt64? = nil) {
        self.id = id
        self.caller = caller
        self.expectedVersion = expectedVersion
    }

    /// The same request by `Caller.proposing`.
    var proposing: RegistryRequest {
        var request = self
        request.caller = caller.proposing
        return request
    }

    /// The same request as it runs once a majority has approved it.
    package var approved: RegistryRequest {
        var request = self
        (request.caller, request.isApproved) = (caller.unbounded, true)
        return request
    }
}
