import Numbering

/// Signs revocation lists. The node provides the implementation and the key.
package protocol RevocationListSigning: Sendable {
    /// Returns the signed list in DER (RFC 5280, section 5). Returns `nil` if signing fails, and the node logs the
    /// reason.
    func sign(_ list: RevocationList) async -> [UInt8]?
}

/// Signs nothing.
public struct NoRevocationList: RevocationListSigning {
    public init() {}

    package func sign(_ list: RevocationList) async -> [UInt8]? { nil }
}
