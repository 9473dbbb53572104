import Numbering
import Paxos
import Replication

/// Where a record names an account by its email address. The field numbers are those of `proto/records.proto`.
package enum AddressLayout {
    private static let ending: [UInt8] = Array(MailAddress.pseudonymEnding.utf8)
    private static let accountField: UInt32 = 3

    /// Whether content may have a pseudonym. This is quick enough for every read.
    package static func mayHavePseudonym(_ content: [UInt8]) -> Bool {
        content.withUnsafeBytes { $0.has(ending) }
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
        try ProtobufReader.splicing(source) { tag, _, reader throws(WireError) in
            var value: [UInt8]?
            if hasAuthor, tag == .bytes(1) {
                let provenance: UnsafeRawBufferPointer = try reader.bytes()
                let role: UInt64 = ProtobufReader.first(.varint(3), in: provenance) { try $0.varint() } ?? 0
                guard Role(wireCode: role)?.hasReadableAddress == false else { return nil }
                value = try rewriting(provenance, field: 2, hasAuthor: false, replacement)
            } else if tag.field == field, tag == .bytes(tag.field) {
                value = MailAddress(try reader.string()).flatMap(replacement).map { Array($0.text.utf8) }
            } else {
                try reader.skip(tag)
            }
            return value.map { PrivateValue.field(tag.field, $0) }
        }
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
