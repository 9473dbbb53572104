import Paxos
import Replication

/// A version of a forked record that the record continued without, stored in a register of its own.
public struct DisplacedValue: Hashable, Sendable {
    public let key: RegisterKey
    public let version: Version

    public init(key: RegisterKey, version: Version) {
        self.key = key
        self.version = version
    }

    /// The key of the value's own register.
    public var entry: RegisterKey { RegisterKeys.key(displaced: version.hash, of: key) }

    /// The encoded value, in the layout of the message `Displaced`.
    public var content: [UInt8] {
        var writer = ProtobufWriter(capacity: version.content.count + 320)
        writer.write(1, key)
        writer.varint(2, version.number)
        writer.fixed64(3, version.hash.high)
        writer.fixed64(4, version.hash.low)
        writer.bytes(5, version.content)
        return writer.bytes
    }

    /// Returns `nil` for any other content, such as that which replaces the value once the fork is resolved.
    public init?(content: [UInt8]) {
        let decoded = content.withUnsafeBytes { source in
            var reader = ProtobufReader(source)
            return try? reader.displacedValue()
        }
        guard let decoded else { return nil }
        self = decoded
    }
}

extension ProtobufReader {
    fileprivate mutating func displacedValue() throws(WireError) -> DisplacedValue {
        var key: RegisterKey?
        var (number, high, low): (UInt64, UInt64, UInt64) = (0, 0, 0)
        var content: [UInt8] = []
        while let tag = try tag() {
            switch tag {
            case .bytes(1): key = try registerKey()
            case .varint(2): number = try varint()
            case .fixed64(3): high = try fixed64()
            case .fixed64(4): low = try fixed64()
            case .bytes(5): content = [UInt8](try bytes())
            default: try skip(tag)
            }
        }
        guard let key, number > 0 else { throw .missing("key") }
        let version = Version(number: number, base: .none, content: content, hash: ValueHash(high: high, low: low))
        return DisplacedValue(key: key, version: version)
    }
}
