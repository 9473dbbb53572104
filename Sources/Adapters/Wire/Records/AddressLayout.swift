import Glibc
import Numbering
import Paxos
import Replication

/// Where a record names an account by its email address. The field numbers are those of `proto/records.proto`.
package enum AddressLayout {
    private static let ending: [UInt8] = Array(MailAddress.pseudonymEnding.utf8)
    private static let accountField: UInt32 = 3

    /// Whether content may have a pseudonym. This is quick enough for every read.
    package static func mayHavePseudonym(_ content: [UInt8]) -> Bool {
        content.withUnsafeBytes { source in
            guard var position = source.baseAddress else { return false }
            let end: UnsafeRawPointer = position + source.count
            while let found = UnsafeRawPointer(memchr(position, Int32(ending[0]), end - position)) {
                if end - found >= ending.count, memcmp(found, ending, ending.count) == 0 { return true }
                position = found + 1
            }
            return false
        }
    }

    /// An account's own address.
    package static func address(ofAccount content: [UInt8]) -> MailAddress? {
        ProtobufReader.string(accountField, in: content).flatMap { MailAddress($0) }
    }

    package static func setting(_ address: MailAddress, ofAccount content: [UInt8]) -> [UInt8] {
        content.withUnsafeBytes { try? rewriting($0, field: accountField, hasAuthor: false) { _ in address } }
            ?? content
    }

    /// Replaces the addresses for which `replacement` returns one: the author's, unless its role has a readable one, and
    /// that of the account that the record belongs to. Returns `nil` if there is none.
    package static func rewriting(
        _ content: [UInt8],
        of kind: RegisterKind,
        _ replacement: (MailAddress) -> MailAddress?
    )
        -> [UInt8]?
    {
        guard content.contains(ending[0]) else { return nil }
        let field: UInt32? =
            switch kind {
            case .session: 4
            case .hook, .blockRequest: 12
            case .apiKey: 13
            default: nil
            }
        return content.withUnsafeBytes { try? rewriting($0, field: field, hasAuthor: true, replacement) }
    }

    private static func rewriting(
        _ source: UnsafeRawBufferPointer,
        field: UInt32?,
        hasAuthor: Bool,
        _ replacement: (MailAddress) -> MailAddress?
    ) throws(WireError) -> [UInt8]? {
        var (reader, result, start, copied) = (ProtobufReader(source), [UInt8](), 0, 0)
        while let tag = try reader.tag() {
            defer { start = reader.position }
            var value: [UInt8]?
            if hasAuthor, tag == .bytes(1) {
                let provenance: UnsafeRawBufferPointer = try reader.bytes()
                guard try role(in: provenance)?.hasReadableAddress == false else { continue }
                value = try rewriting(provenance, field: 2, hasAuthor: false, replacement)
            } else if tag.field == field, tag == .bytes(tag.field) {
                value = MailAddress(try reader.string()).flatMap(replacement).map { Array($0.text.utf8) }
            } else {
                try reader.skip(tag)
            }
            guard let value else { continue }
            result += source[copied..<start] + PrivateValue.field(tag.field, value)
            copied = reader.position
        }
        return copied > 0 ? result + source[copied...] : nil
    }

    private static func role(in provenance: UnsafeRawBufferPointer) throws(WireError) -> Role? {
        var reader = ProtobufReader(provenance)
        while let tag = try reader.tag() {
            if tag == .varint(3) { return Role(wireCode: try reader.varint()) }
            try reader.skip(tag)
        }
        return .carrier
    }
}

extension Role {
    /// Every company must see who can vote or audit, and any node must be able to warn a carrier's managers of a port.
    package var hasReadableAddress: Bool { isForAllCarriers || self == .ocnManager }
}

extension MailAddress {
    /// The same in every cluster, and the address itself if that is a pseudonym or erased.
    package var pseudonym: MailAddress {
        guard !isPseudonym, self != .erased else { return self }
        return pseudonym(hash: VersionHash.hash(number: 0, base: .none, content: Array(text.utf8)).description)
    }
}

extension RegisterKeys {
    /// Returns the address in an account's key, unless that is a pseudonym.
    package static func plainAddress(_ key: RegisterKey) -> MailAddress? {
        guard key.kindByte == UInt8(ascii: "u"), let address = MailAddress(key.text.dropFirst()) else { return nil }
        return address.isPseudonym ? nil : address
    }
}
