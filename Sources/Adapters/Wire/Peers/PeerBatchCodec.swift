import Replication

/// Encodes and decodes batches of peer messages, in the layout of `proto/peer.proto`.
///
/// A version's hash is not transmitted. The receiver computes each version's hash, so a hash always matches its
/// content.
///
/// The codec is handwritten because generated code is several times slower. Allocating one telephone number takes six
/// peer messages, so the cost of a message limits how many numbers per second a cluster can allocate.
public enum PeerBatchCodec {
    /// The maximum size of a version's content, in bytes.
    public static let contentByteLimit = 64 << 10
    /// The maximum number of messages in one batch. Senders must respect this limit, because the receiver rejects
    /// larger batches.
    public static let messageLimit = 1 << 14
    /// The maximum number of entries in a page of the replication log.
    public static let feedEntryLimit = 1 << 14
    /// The maximum number of versions in one history message.
    public static let historyVersionLimit = 1 << 12
    /// The maximum number of stores that a heartbeat reports on: the members and previous voters of two epochs.
    public static let seenLimit = 255
    /// The maximum size of a batch, in bytes.
    public static let batchByteLimit = 32 << 20
    /// An upper bound on every round, position, version number and timestamp, so that incrementing these values never
    /// overflows. The ends of a range may exceed it, because `.max` means "to the end".
    public static let counterLimit: UInt64 = 1 << 62

    public static func encode(_ messages: [PeerMessage]) -> [UInt8] {
        var writer = ProtobufWriter(capacity: 64 * (messages.count + 1))
        var next = 0
        while next < messages.count {
            if let (run, places) = RangeRun.places(messages, from: next) {
                writer.message(1) { $0.write(run, places, of: messages, from: next) }
                next += places.count
            } else {
                writer.message(1) { $0.write(messages[next]) }
                next += 1
            }
        }
        return writer.bytes
    }

    /// Decodes a batch. Messages of an unknown kind are skipped and treated as lost.
    public static func decode(_ bytes: [UInt8]) throws(WireError) -> [PeerMessage] {
        try decode(bytes.span.bytes)
    }

    /// Decodes a batch directly from a buffer, such as `ByteBuffer.readableBytesSpan`.
    public static func decode(_ bytes: RawSpan) throws(WireError) -> [PeerMessage] {
        try bytes.withUnsafeBytes { (source) throws(WireError) in
            try check(source.count, "batch.bytes", limit: batchByteLimit)
            var reader = ProtobufReader(source)
            return try reader.batch()
        }
    }
}

extension ProtobufReader {
    fileprivate mutating func batch() throws(WireError) -> [PeerMessage] {
        var messages: [PeerMessage] = []
        // Estimate the number of messages by assuming that each is as short as a small message with its length prefix.
        messages.reserveCapacity(min(byteCount / 24, PeerBatchCodec.messageLimit))
        var count = 0
        var room = PeerBatchCodec.batchByteLimit
        while let tag = try tag() {
            guard tag == .bytes(1) else {
                try skip(tag)
                continue
            }
            count += 1
            try check(count, "batch.messages", limit: PeerBatchCodec.messageLimit)
            var reader = try message()
            try reader.peerMessages(into: &messages, room: &room)
        }
        return messages
    }
}

func check(_ count: Int, _ field: String, limit: Int) throws(WireError) {
    guard count <= limit else { throw .tooLarge(field, count: count, limit: limit) }
}
