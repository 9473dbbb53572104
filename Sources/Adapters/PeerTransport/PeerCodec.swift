public import Replication

/// Converts between a batch of messages and the bytes of a frame. Both functions run on event loops and must not block.
public struct PeerCodec: Sendable {
    public let encode: @Sendable (_ messages: [PeerMessage]) -> [UInt8]
    /// Decodes a frame. Throws if no compatible version of `encode` could have produced it, which ends the session.
    public let decode: @Sendable (_ frame: [UInt8]) throws -> [PeerMessage]

    public init(
        encode: @escaping @Sendable (_ messages: [PeerMessage]) -> [UInt8],
        decode: @escaping @Sendable (_ frame: [UInt8]) throws -> [PeerMessage]
    ) {
        self.encode = encode
        self.decode = decode
    }
}
