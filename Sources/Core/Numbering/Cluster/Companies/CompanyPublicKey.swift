/// The public half of a key under which a member company's private data is sealed.
package struct CompanyPublicKey: Hashable, Sendable {
    package static let byteCount: Int = 32

    package let bytes: [UInt8]

    package init?(_ bytes: some Sequence<UInt8>) {
        self.bytes = Array(bytes)
        guard self.bytes.count == Self.byteCount else { return nil }
    }

    package var name: CompanyKeyName { CompanyKeyName(startOf: bytes[...]) }
}

/// The first bytes of a public key, by which sealed values and messages name it.
package struct CompanyKeyName: Hashable, Sendable, CustomStringConvertible {
    package static let byteCount: Int = 4

    private let value: UInt32

    package init(startOf bytes: ArraySlice<UInt8>) {
        value = bytes.prefix(Self.byteCount).reduce(0) { $0 << 8 | UInt32($1) }
    }

    /// Eight hexadecimal digits.
    package var description: String { Hexadecimal.padded(value) }
}
