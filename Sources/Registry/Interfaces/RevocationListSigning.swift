public import Numbering

/// Signs revocation lists. The node provides the implementation and the key.
public protocol RevocationListSigning: Sendable {
    /// The list in DER (RFC 5280, section 5); `nil` when it can't be signed, which the node's log explains.
    func sign(_ list: RevocationList) async -> [UInt8]?
}

/// Signs nothing.
public struct NoRevocationList: RevocationListSigning {
    public init() {}

    public func sign(_ list: RevocationList) async -> [UInt8]? { nil }
}
