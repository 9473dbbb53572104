import Numbering

/// The fields that sealing adds to a record (`proto/erasure.proto`). The decoders skip them, and the next version keeps them.
package enum ExtensionField: UInt32 {
    case sealedThrough = 1_002
    case address = 1_003
    case move = 1_004

    /// Returns 0 if the content lacks the field.
    package func number(in content: [UInt8]) -> UInt64 {
        content.withUnsafeBytes { ProtobufReader.first(.varint(rawValue), in: $0) { try $0.varint() } } ?? 0
    }

    /// Returns the text, which may be `SealedText`.
    package func text(in content: [UInt8]) -> String? { ProtobufReader.string(rawValue, in: content) }

    /// Replaces the field. The value 0 removes it.
    package func setting(_ number: UInt64, in content: [UInt8]) -> [UInt8] {
        replacing(in: content) { $0.varint(rawValue, number) }
    }

    package func setting(text: String?, in content: [UInt8]) -> [UInt8] {
        replacing(in: content) { $0.optionalString(rawValue, text) }
    }

    private func replacing(in content: [UInt8], _ write: (inout ProtobufWriter) -> Void) -> [UInt8] {
        var writer = ProtobufWriter(capacity: content.count + 64)
        writer.fields(ProtobufReader.fields(of: content) { $0 != rawValue })
        write(&writer)
        return writer.bytes
    }
}
