import Numbering

/// A private value as it is encoded in a record: either plain fields, or one field with `SealedText`.
package struct PrivateValue: Equatable, Sendable {
    static let markCount: Int = MemoryLayout<UInt32>.size
    private static let markBytes: [UInt8] = Array(SealedText.mark.utf8)
    private static let mark: UInt32 = markBytes.withUnsafeBytes { $0.loadUnaligned(as: UInt32.self) }
    /// Ciphertext shows a value's length only to a multiple of this.
    private static let paddingUnit: Int = 16

    package let slot: PrivateLayout.Slot
    let fields: [UInt8]
    let textCount: Int?

    /// What follows the mark, or `nil` if the value is plain.
    package var sealedText: ArraySlice<UInt8>? { textCount.map { fields.suffix($0) } }

    /// The fields and then zeros, with which no field starts.
    package var plaintext: [UInt8] {
        fields + repeatElement(0, count: (Self.paddingUnit - fields.count % Self.paddingUnit) % Self.paddingUnit)
    }

    package func sealed(as text: [UInt8]) -> Self {
        Self(slot: slot, fields: Self.field(slot.firstField, Self.markBytes + text), textCount: text.count)
    }

    /// Returns `nil` if the plaintext was sealed for other fields.
    package func opened(as plaintext: [UInt8]) -> Self? {
        plaintext.withUnsafeBytes { source in
            var reader = ProtobufReader(source)
            while reader.position < source.count, source[reader.position] != 0 {
                guard let tag = try? reader.tag(), slot.has(tag), (try? reader.skip(tag)) != nil else { return nil }
            }
            return Self(slot: slot, fields: Array(reader.bytes(since: 0)), textCount: nil)
        }
    }

    /// Whether content may have a sealed value. This is quick enough for every read.
    package static func mayBeSealed(in content: UnsafeRawBufferPointer) -> Bool {
        UnsafeRawBufferPointer(rebasing: content.dropLast()).has(markBytes)
    }

    static func isSealed(_ value: UnsafeRawBufferPointer) -> Bool {
        value.count > markCount && value.loadUnaligned(as: UInt32.self) == mark
    }

    static func field(_ number: UInt32, _ value: [UInt8]) -> [UInt8] {
        var writer = ProtobufWriter(capacity: value.count + 16)
        writer.presentBytes(number, value)
        return writer.bytes
    }
}
