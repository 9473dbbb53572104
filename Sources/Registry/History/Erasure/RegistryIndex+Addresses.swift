import Glibc
import Numbering
import Paxos
import Replication
import Wire

/// Index rows that find the records in which any version names an email address, for an erasure.
///
/// They come from the stored bytes, so that no field can be forgotten. Those don't show where an address begins and ends.
/// So a row has what stands on each side of an at sign, read outward, and an address gives the start of its rows.
extension RegistryIndex {
    private static let atSign: UInt8 = UInt8(ascii: "@")
    private static let longestSide: Int = 12

    static func forEachAddressRow(of key: RegisterKey, _ version: Version, _ body: (UnsafeRawBufferPointer) -> Void) {
        version.content.withUnsafeBytes { content in
            guard let start = content.baseAddress else { return }
            var next: Int = 0
            while let found = UnsafeRawPointer(memchr(start + next, Int32(atSign), content.count - next)) {
                next = found - start + 1
                let label: [UInt8] = label(in: content[next...])
                guard !label.isEmpty, case let name = name(in: content[..<(next - 1)]), !name.isEmpty,
                    keepsHistory(of: key)
                else { continue }
                // An erased account keeps its address in its key and its record, but must not keep it here.
                let own: MailAddress? = RegisterKeys.plainAddress(key)
                if let own, isField(own, around: next - 1, in: content) { continue }
                let record: RegisterKey = own.map { RegisterKeys.key($0.pseudonym) } ?? key
                (IndexPrefix.address.bytes + label + [atSign] + name + [0] + record.bytes).withUnsafeBytes(body)
            }
        }
    }

    /// Whether the at sign at a place belongs to a field with just this address, which follows its length.
    private static func isField(_ address: MailAddress, around place: Int, in content: UnsafeRawBufferPointer) -> Bool {
        let bytes: [UInt8] = Array(address.text.utf8)
        let start: Int = place - (bytes.firstIndex(of: atSign) ?? 0) - 1
        return start >= 0 && content[start...].starts(with: [UInt8(bytes.count)] + bytes)
    }

    /// Returns a row prefix for the records that may name an address.
    static func records(naming address: MailAddress) -> [UInt8] {
        let sides: [ArraySlice<UInt8>] = Array(address.text.utf8).split(separator: atSign)
        let start: [UInt8] = IndexPrefix.address.bytes + label(in: sides[1])
        // Only a period shows where the first label ends.
        return sides[1].contains(UInt8(ascii: ".")) ? start + [atSign] + name(in: sides[0]) : start
    }

    /// Returns the registers that a row may stand for. It names an account by its pseudonym.
    static func records(ofAddressRow row: [UInt8], among accounts: AccountTable) -> [RegisterKey] {
        guard let end = row.firstIndex(of: 0),
            let key = row[(end + 1)...].withUnsafeBytes({ RegisterKey(checking: $0) })
        else { return [] }
        guard RegisterKeys.kind(of: key) == .account, let pseudonym = MailAddress(key.text.dropFirst()),
            let known = accounts[pseudonym]?.record.mail, known != pseudonym
        else { return [key] }
        return [key, RegisterKeys.key(known)]
    }

    /// The start of a domain's first label.
    private static func label(in bytes: some Collection<UInt8>) -> [UInt8] {
        Array(bytes.prefix(longestSide).prefix { isPlain($0) })
    }

    /// The end of a local part, backward.
    private static func name(in bytes: some BidirectionalCollection<UInt8>) -> [UInt8] {
        Array(bytes.reversed().prefix(longestSide).prefix { isPlain($0) || ".!#$%&'*+/=?^_`{|}~".utf8.contains($0) })
    }

    /// A stored address has no capitals.
    private static func isPlain(_ byte: UInt8) -> Bool {
        (0x61...0x7A).contains(byte) || (0x30...0x39).contains(byte) || byte == UInt8(ascii: "-")
    }
}
